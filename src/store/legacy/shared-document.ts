/**
 * A server's in-memory instance of a shared document, the Yjs document in which earlier releases shared a post's body.
 *
 *     requests ──▶ one round for all waiters: read ─▶ apply updates and saves ─▶ put ─▶ respond
 *
 * Invariant: a response is built only when the whole document is stored. A window resends whatever a response lacks, so
 * switching servers or a stale read loses nothing.
 *
 * A round reads and writes only recent updates. Earlier ones are periodically moved to a second object, `<key>-older`.
 * With a single object, ten writers on a 20,000-keystroke document saturated a CPU core.
 */

import * as Y from 'yjs'

import { hashId } from '../../../buckets/canonical-json.ts'
import { classifyRevision } from '../../../buckets/posts/bucket.ts'
import type { Revision } from '../../../buckets/posts/schema.ts'
import type { View } from '../../../buckets/posts/view.ts'
import { collaborationPrefix } from '../../../buckets/collaboration/presence.ts'
import {
  toBase64,
  getBodyText,
  fromBase64,
  isPlainTextUpdate,
  mergeArchiveSummaries,
  emptyUpdate,
  createSeedDoc,
  sharedDocuments,
  type ArchiveSummary,
  type SharedDocumentValue,
} from '../../../buckets/legacy/shared-document.ts'
import { sleep } from '../../common/async.ts'
import { ignoreStoreError, InvalidInputError } from '../../common/errors.ts'
import { createLruCache } from '../../common/promise-cache.ts'
import type {
  SharedDocumentUpdate,
  SharedDocumentRequest,
  SharedDocumentSave,
  EditorSyncRequest,
} from '../blog/blog.ts'
import type { StoreCore } from '../objects/core.ts'
import type { MergedObject } from '../objects/merged-object.ts'
import type { History } from '../posts/history.ts'
import type { MergedPost } from '../posts/merged-post.ts'
import { hasAll, SavedStates, encodeState, type State } from './saved-states.ts'

/** Limit on the Yjs-encoded updates, so that their base64 form fits in one object. */
export const sharedDocumentBytesMax = 720_000
/** How long an unsaved shared document is retained after its last use. */
const unsavedRetentionMs = 2_592_000_000
/** Polling interval for other servers' updates. */
const readEveryMs = 250
/** Minimum interval between puts. Updates in between are batched. */
const putEveryMs = 100
/** Recent updates are moved to the older object once they exceed this size. */
const latestBytesMax = 8_000
/** They are also moved at this interval, because a server across a partition may have dropped that object. */
const moveEveryMs = 60_000
/**
 * Number of stamps with cached deltas. Computing a delta makes Yjs walk the whole document and repeat all deletions.
 */
const stampsMax = 16

type Core = Pick<StoreCore, 'objects' | 'clock'> & {
  readonly history: History
}
type SyncRequest = Pick<EditorSyncRequest, 'account' | 'was'> & {
  readonly shared: SharedDocumentRequest
}

interface Waiter {
  readonly report: SyncRequest | undefined
  readonly respond: () => void
  readonly fail: (error: unknown) => void
}

interface UnsavedText {
  readonly accounts: ReadonlySet<string>
  readonly body: string
  readonly basedOn: readonly string[]
}

/** The stored state. */
interface Summary {
  readonly stamp: string
  readonly state: State
  /** Excludes the updates in the older object. */
  readonly update: Uint8Array
}

export class SharedDocument {
  readonly #core: Core
  readonly #first: Revision
  readonly #key: string
  readonly #olderKey: string
  readonly #doc: Y.Doc
  readonly #seedVector: ReadonlyMap<number, number>
  readonly #seedStamp: string
  readonly #saves: SavedStates
  readonly #changesSince = createLruCache<Uint8Array[]>(stampsMax)
  #post: MergedPost
  #writers: Readonly<Record<string, string>> = {}
  #older: ArchiveSummary | undefined
  #summary: Summary | undefined
  #isSaved = true
  /** The heads and stamp for which `#isSaved` was computed. */
  #checkedVersion = ''
  /** Monotonic times of the last successful round's start, the last put, and the last put of the older object. */
  #readAtMs = -Infinity
  #putAtMs = -Infinity
  #movedAtMs = -Infinity
  #isClosed = false
  #isBusy = false
  #waiters: Waiter[] = []

  constructor(core: Core, post: MergedPost, first: Revision) {
    this.#core = core
    this.#post = post
    this.#first = first
    this.#key = `${collaborationPrefix(post.value.id)}/${first.id}`
    this.#olderKey = `${this.#key}-older`
    this.#doc = createSeedDoc(first.fields.body)
    this.#seedVector = Y.snapshot(this.#doc).sv
    this.#seedStamp = this.#summarise().stamp
    this.#saves = new SavedStates(this.#doc, first)
    this.#doc.on('update', (update: Uint8Array) => {
      this.#summary = undefined
      for (const changes of this.#changesSince.values()) changes.push(update)
    })
  }

  /** @throws InvalidInputError if the request is not a valid Yjs text update. */
  exchange(post: MergedPost, report: SyncRequest): Promise<SharedDocumentUpdate> {
    validateRequest(report.shared)
    return this.#enqueue(post, report, () => this.#buildUpdate(report))
  }

  /** `isCurrent`: includes the latest saves. `isLarge`: should be replaced by a new shared document once saved. */
  status(post: MergedPost): Promise<Record<'isCurrent' | 'isSaved' | 'isLarge', boolean>> {
    return this.#enqueue(post, undefined, () => ({
      isCurrent: this.#saves.includes(this.#post.view.heads) && !this.#isFull(),
      isSaved: this.#isSaved,
      isLarge: this.#bytes() > sharedDocumentBytesMax / 8,
    }))
  }

  aboutSave(post: MergedPost, mark: string, was: readonly string[]): Promise<SharedDocumentSave> {
    return this.#enqueue(post, undefined, () => {
      const accounts = this.#saves.clientsSince(was, mark).flatMap((id) => this.#writers[id] ?? [])
      const joined = post.view.conflicts.filter((conflict) => this.#saves.hasBothSides(conflict))
      return { writers: [...new Set(accounts)].sort(), resolves: joined.map(({ id }) => id) }
    })
  }

  /** Empties the stored value if it is fully saved or long abandoned. Concurrent writes survive. */
  async drop(post: MergedPost): Promise<void> {
    const { objects, clock } = this.#core
    const found = await objects.readSource(sharedDocuments, this.#key, 'edit')
    if (found?.value === undefined || found.value.update === emptyUpdate) return
    const older = await this.#readOlder()
    Y.applyUpdate(this.#doc, fromBase64(found.value.update))
    this.#post = post
    await this.#applySaves()
    const atMs = clock.nowMs()
    const isSaved = this.#isSaved && hasAll(this.#doc, clocksIn(found.value.older))
    if (!isSaved && atMs - found.value.atMs < unsavedRetentionMs) return
    const empty = { schema: 1, update: emptyUpdate, stamp: '', writers: {}, atMs } as const
    if (older !== undefined) await objects.put(sharedDocuments, this.#olderKey, empty, older)
    const { isClosed } = found.value
    await objects.put(
      sharedDocuments,
      this.#key,
      { ...empty, ...(isClosed && { isClosed }) },
      found,
    )
  }

  /** Reads the stored text. `accounts` is empty if all of it is saved. `stamp` identifies the stored updates. */
  async readUnsaved(): Promise<UnsavedText & { stamp: string }> {
    const found = await this.#core.objects.readSource(sharedDocuments, this.#key, 'edit')
    const values = [found, await this.#readOlder()].flatMap((each) => each?.value ?? [])
    const stamp = hashId(values.map(({ update }) => update))
    return { ...(await this.unsavedWithout(values, () => false)), stamp }
  }

  /**
   * Returns the text of the stored `values` without the unsaved input of erased accounts, and the accounts that still
   * have unsaved changes.
   */
  async unsavedWithout(
    values: readonly SharedDocumentValue[],
    isErased: (account: string) => boolean,
  ): Promise<UnsavedText> {
    for (const { update } of values) Y.applyUpdate(this.#doc, fromBase64(update))
    await this.#applySaves()
    const { heads, fields } = this.#post.view
    const basedOn = this.#saves.includes(heads) ? heads : [this.#first.id]
    const writers = values.flatMap((value) => Object.entries(value.writers))
    const erased = writers.filter(([, account]) => isErased(account)).map(([id]) => Number(id))
    const body = this.#saves.textWithout(basedOn, new Set(erased))
    const others = writers.map(([, account]) => account).filter((account) => !isErased(account))
    return { accounts: new Set(this.#isSaved || body === fields.body ? [] : others), body, basedOn }
  }

  #enqueue<T>(
    post: MergedPost,
    report: SyncRequest | undefined,
    buildResponse: () => T,
  ): Promise<T> {
    const isFresh = this.#core.clock.monotonicMs() - this.#readAtMs < readEveryMs
    const isKnown = isFresh && post.forAuthors.revision === this.#post.forAuthors.revision
    this.#post = post
    return new Promise((resolve, fail) => {
      if (isKnown && !this.#isBusy && report?.shared.typed === undefined)
        return resolve(buildResponse())
      this.#waiters.push({ report, respond: () => resolve(buildResponse()), fail })
      if (!this.#isBusy) void this.#drain()
    })
  }

  async #drain(): Promise<void> {
    const { clock } = this.#core
    this.#isBusy = true
    while (this.#waiters.length > 0) {
      const pauseMs = this.#putAtMs + putEveryMs - clock.monotonicMs()
      if (pauseMs > 0) await sleep(clock, pauseMs)
      const waiters = this.#waiters.splice(0)
      const beganMs = clock.monotonicMs()
      try {
        await this.#round(waiters.flatMap(({ report }) => report ?? []))
        this.#readAtMs = beganMs
        // Read-only requests that arrived during the round can share its result.
        const later = this.#waiters.splice(0)
        for (const waiter of later)
          (waiter.report?.shared.typed ? this.#waiters : waiters).push(waiter)
        for (const { respond } of waiters) respond()
      } catch (error) {
        this.#readAtMs = -Infinity
        for (const { fail } of waiters) fail(error)
      }
    }
    this.#isBusy = false
  }

  async #round(reports: readonly SyncRequest[]): Promise<void> {
    if (this.#isFull()) return
    const { objects, clock } = this.#core
    const found = await objects.readSource(sharedDocuments, this.#key, 'merge')
    const stored = found?.value
    if (stored?.isClosed === true) {
      this.#isClosed = true
      this.#writers = {}
      return
    }
    this.#setOlder(stored?.older)
    if (!this.#hasOlder()) await this.#readOlder()
    if (!this.#hasOlder()) this.#movedAtMs = -Infinity
    if (stored !== undefined && stored.stamp !== this.#summarise().stamp) {
      Y.applyUpdate(this.#doc, fromBase64(stored.update))
      // Updates with missing dependencies fire no event, but must still be written back.
      this.#summary = undefined
    }
    this.#writers = { ...this.#writers, ...stored?.writers }
    for (const { shared, account } of reports) {
      const { typed } = shared
      if (typed === undefined || !hasAll(this.#doc, decodeVector(typed.since))) continue
      Y.applyUpdate(this.#doc, fromBase64(typed.update))
      const hasTyped = Y.getState(this.#doc.store, typed.client) > 0
      if (hasTyped) this.#writers = { [typed.client]: account, ...this.#writers }
    }
    await this.#applySaves()
    const { stamp, state, update } = this.#summarise()
    const isEmpty = stored === undefined || stored.update === emptyUpdate
    if (this.#isFull() || stamp === (isEmpty ? this.#seedStamp : stored.stamp)) return
    this.#putAtMs = clock.monotonicMs()
    const isDue = this.#older !== undefined && this.#putAtMs - this.#movedAtMs > moveEveryMs
    // Subtract the delete set, which both the update and the snapshot contain.
    if (isDue || update.length - state.length > latestBytesMax) await this.#moveToOlder()
    if (this.#isFull()) return
    const value = { ...stored, ...this.#valueWith(this.#summarise().update) }
    const older = this.#older === undefined ? {} : { older: this.#older }
    // Siblings are merged by the next round's read.
    await objects.putWithoutReturn(sharedDocuments, this.#key, { ...value, ...older }, found)
  }

  #valueWith(update: Uint8Array): SharedDocumentValue {
    const { stamp } = this.#summarise()
    const atMs = this.#core.clock.nowMs()
    return { schema: 1, update: toBase64(update), stamp, writers: this.#writers, atMs }
  }

  #setOlder(older: ArchiveSummary | undefined): void {
    if (JSON.stringify(older) !== JSON.stringify(this.#older)) this.#summary = undefined
    this.#older = older
  }

  #hasOlder(): boolean {
    return hasAll(this.#doc, clocksIn(this.#older))
  }

  async #readOlder(): Promise<MergedObject<SharedDocumentValue> | undefined> {
    const found = await this.#core.objects.readSource(sharedDocuments, this.#olderKey, 'merge')
    if (found?.value !== undefined) Y.applyUpdate(this.#doc, fromBase64(found.value.update))
    return found
  }

  async #moveToOlder(): Promise<void> {
    const { objects, clock } = this.#core
    const found = await this.#readOlder()
    const all = Y.encodeStateAsUpdate(this.#doc, Y.encodeStateVector(new Map(this.#seedVector)))
    if (all.length <= sharedDocumentBytesMax) {
      await objects.putWithoutReturn(sharedDocuments, this.#olderKey, this.#valueWith(all), found)
    }
    // Merge, because anything that the read missed is still stored.
    const clocks = Object.fromEntries(Y.snapshot(this.#doc).sv)
    const moved = { clocks, bytes: all.length }
    this.#setOlder(mergeArchiveSummaries(this.#older ?? moved, moved))
    this.#movedAtMs = clock.monotonicMs()
  }

  async #applySaves(): Promise<void> {
    const { value, view } = this.#post
    const now = `${view.heads.join()} ${this.#summarise().stamp}`
    if (now === this.#checkedVersion && this.#saves.includes(view.heads)) return
    const { history } = this.#core
    const revision = (id: string): Promise<Revision | undefined> =>
      history.find(value, id).catch(ignoreStoreError)
    const viewAt = async (ids: readonly string[]): Promise<View | undefined> => {
      const heads = (await Promise.all(ids.map(revision))).filter((head) => head !== undefined)
      if (heads.length < ids.length) return undefined
      return history.viewAt(value, heads).catch(ignoreStoreError)
    }
    await this.#saves.follow(view.heads, { revision, view: viewAt })
    const text = getBodyText(this.#doc)
    const matchesPost =
      text.length === view.fields.body.length && text.toJSON() === view.fields.body
    this.#checkedVersion = now
    this.#isSaved = matchesPost || this.#isNothingNew()
  }

  #isNothingNew(): boolean {
    const { stamp, state } = this.#summarise()
    return stamp === this.#seedStamp || this.#saves.hasSaved(state)
  }

  #summarise(): Summary {
    if (this.#summary !== undefined) return this.#summary
    const state = encodeState(this.#doc)
    const since = Y.encodeStateVector(new Map([...clocksIn(this.#older), ...this.#seedVector]))
    const update = Y.encodeStateAsUpdate(this.#doc, since)
    const stamp = hashId(toBase64(state)).slice(0, 32)
    this.#changesSince.set(stamp, [])
    return (this.#summary = { stamp, state, update })
  }

  #bytes(): number {
    return (this.#older?.bytes ?? 0) + this.#summarise().update.length
  }

  /**
   * Editors leave a full document and continue with their own copy. A closed document is reported as full for the same
   * effect.
   */
  #isFull(): boolean {
    return this.#isClosed || this.#bytes() > sharedDocumentBytesMax
  }

  #buildUpdate({ shared, was }: SyncRequest): SharedDocumentUpdate {
    if (this.#isFull()) return { stamp: '', isFull: true, isSaved: false }
    const { stamp, state } = this.#summarise()
    const status = { stamp, isFull: false, isSaved: this.#isSaved }
    const start = shared.joining && this.#saves.diffFromBase(was, shared.joining)
    if (shared.joining !== undefined && start === undefined) return status
    const { revision } = this.#post.forAuthors
    const { heads } = this.#post.view
    const isIncluded = this.#saves.includes([...was, ...heads])
    // This server's copy of the post may be older than the window's.
    const isLater = was.every((id) => classifyRevision(this.#post.value, id) !== undefined)
    const isDue = isLater && (isIncluded ? shared.basis !== revision : this.#isSaved)
    const has = shared.has === '' ? undefined : fromBase64(shared.has)
    const changes = this.#changesSince.peek(shared.stamp)
    const missingUpdates = (): string =>
      toBase64(changes ? Y.mergeUpdates(changes) : Y.encodeStateAsUpdate(this.#doc, has))
    return {
      ...status,
      ...(shared.stamp === stamp
        ? {}
        : { change: { update: missingUpdates(), snapshot: toBase64(state) } }),
      ...(isDue ? { basis: { post: this.#post.forAuthors, isIncluded } } : {}),
      ...(start === undefined ? {} : { start }),
    }
  }
}

function clocksIn(older: ArchiveSummary | undefined): ReadonlyMap<number, number> {
  return new Map(Object.entries(older?.clocks ?? {}).map(([id, clock]) => [Number(id), clock]))
}

function decodeVector(base64: string): ReadonlyMap<number, number> {
  return base64 === '' ? new Map() : Y.decodeStateVector(fromBase64(base64))
}

function validateRequest({ has, typed }: SharedDocumentRequest): void {
  try {
    for (const vector of [has, typed?.since ?? '']) decodeVector(vector)
    if (typed === undefined || isPlainTextUpdate(typed.update)) return
  } catch {
    // Falls through to the error below.
  }
  throw new InvalidInputError([{ field: 'update', message: 'must be a valid Yjs text update' }])
}
