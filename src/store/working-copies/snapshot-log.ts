/**
 * Takes, lists and evicts the snapshots of one working copy. A snapshot is stored before the list that references it.
 */

import { hashId } from '../../../buckets/canonical-json.ts'
import {
  mergeSnapshotEntries,
  snapshotKey,
  snapshots,
  type SnapshotEntry,
  type SnapshotValue,
} from '../../../buckets/collaboration/copies.ts'
import { sortedUnique } from '../../../buckets/lattice.ts'
import { wordPatches } from '../../../buckets/text/patches.ts'
import { ignoreStoreError } from '../../common/errors.ts'
import { findFootnotes } from '../../content/syntax/footnotes.ts'
import type { StoreCore } from '../objects/core.ts'
import { removeObjects } from '../objects/remove.ts'
import type { Content, ReplacedContent } from './content.ts'
import type { CopyDocument } from './copy-document.ts'
import { expandOverlaps } from './overlaps/snapshot-overlaps.ts'
import { parseVersion } from './versions.ts'
import { firstRecordClient } from './yjs-items.ts'

/** Each reason has its own limit, so that routine snapshots never evict the others. */
export const snapshotsPerReasonMax = 10
/** An open offer may be the only copy of acknowledged typing, so these are counted separately. */
const openOffersPerReasonMax = 200
export const snapshotIntervalMs = 300_000
/** A snapshot precedes the deletion of this many characters, or of most of a shorter text. */
const largeDeletionChars = 200
const smallDeletionChars = 10

/** @param deletions - an upper bound on the deleted characters, which spares ordinary typing the diff. */
export function isLargeDeletion(before: string, after: string, deletions: number): boolean {
  const threshold = Math.min(largeDeletionChars, Math.max(smallDeletionChars, before.length / 2))
  if (deletions < threshold) return false
  return wordPatches(before, after).reduce((sum, [from, to]) => sum + to - from, 0) >= threshold
}

const isOpenOffer = ({ offeredTo, dismissedBy }: SnapshotEntry): boolean =>
  offeredTo.some((account) => !dismissedBy.includes(account))

export class SnapshotLog {
  readonly #core: StoreCore
  readonly #postId: string
  #entries: readonly SnapshotEntry[] = []
  /** Snapshots that are not in the stored list yet. They are retained after a failed round. */
  readonly #pending = new Map<string, { entry: SnapshotEntry; value: SnapshotValue }>()
  #evicted: readonly string[] = []

  constructor(core: StoreCore, postId: string) {
    this.#core = core
    this.#postId = postId
  }

  /** Sorted by id, as they are stored. */
  get entries(): readonly SnapshotEntry[] {
    return this.#entries
  }

  newestFirst(): readonly SnapshotEntry[] {
    return this.#entries.toSorted((a, b) => b.atMs - a.atMs)
  }

  load(stored: readonly SnapshotEntry[]): void {
    const pending = [...this.#pending.values()].map(({ entry }) => entry)
    this.#entries = mergeSnapshotEntries(stored, pending)
    this.#evicted = []
  }

  /** Does nothing if the content is already saved as a revision. */
  take(
    reason: SnapshotEntry['reason'],
    { changes: joined, base, isChanged, overlaps, replacedBy, ...content }: ReplacedContent,
    details: Partial<Pick<SnapshotEntry, 'offeredTo' | 'ends' | 'isOverlap'>> = {},
  ): void {
    if (!isChanged) return
    const writers = sortedUnique([...content.writers, ...content.footnoteWriters])
    const expanded = expandOverlaps(joined, overlaps)
    const value: SnapshotValue = {
      schema: 1,
      changes: { ...joined, ...expanded.texts },
      basedOn: base.heads,
      writers,
      ...(overlaps.length > 0 && { overlaps: expanded.overlaps }),
      ...(replacedBy && { replacedBy }),
    }
    // Servers that take the same snapshot choose the same id.
    const id = hashId([reason, value, details.offeredTo ?? [], details.ends ?? '']).slice(0, 24)
    // Stay ahead of skewed clocks, or the new snapshot could be the first to be evicted.
    const atMs = Math.max(this.#core.clock.nowMs(), ...this.#entries.map((each) => each.atMs + 1))
    const entry = { id, reason, atMs, writers, offeredTo: [], dismissedBy: [], ...details }
    this.#pending.set(id, { entry, value })
    this.#entries = mergeSnapshotEntries(this.#entries, [entry])
  }

  /** @param sinceMs - when the content was last known to be saved. */
  takeIfDue(content: Content, sinceMs: number): void {
    const lastMs = Math.max(sinceMs, ...this.#entries.map(({ atMs }) => atMs))
    if (this.#core.clock.nowMs() - lastMs >= snapshotIntervalMs) this.take('periodic', content)
  }

  /**
   * Takes a recovery snapshot of a superseded document, for the accounts whose changes are missing from its epoch's
   * final snapshots.
   */
  retire(document: CopyDocument): void {
    const known = this.#entries.flatMap(({ id, ends }) => {
      const version = parseVersion(ends)
      return version?.epoch === document.epoch ? [{ id, vector: version.vector }] : []
    })
    const offeredTo = document.writersAfter(known.map(({ vector }) => vector))
    const { content } = document
    // A save clears the writers of the footnotes that it omits.
    const mayLoseFootnotes =
      known.length === 0 && findFootnotes(content.changes.body).some(({ isUsed }) => !isUsed)
    if (offeredTo.length === 0 && !mayLoseFootnotes) return
    this.take('superseded', content, { offeredTo, ends: content.version })
    // Restoring an earlier state of the same typing as well would repeat it.
    for (const { id, vector } of known) {
      const input = new Map([...vector].filter(([client]) => client < firstRecordClient))
      if (document.includes(input)) for (const account of offeredTo) this.dismiss(id, account)
    }
  }

  dismiss(id: string, account: string): void {
    const dismissed = this.#entries
      .filter((entry) => entry.id === id && entry.offeredTo.includes(account))
      .map((entry) => ({ ...entry, dismissedBy: [account] }))
    this.#entries = mergeSnapshotEntries(this.#entries, dismissed)
  }

  /** Call when no overlap is open. */
  dismissOverlaps(): void {
    for (const { id, offeredTo } of this.#entries.filter(
      (each) => each.isOverlap && isOpenOffer(each),
    ))
      for (const account of offeredTo) this.dismiss(id, account)
  }

  evict(matches: (entry: SnapshotEntry) => boolean): void {
    const ids = this.#entries.filter(matches).map(({ id }) => id)
    this.#entries = this.#entries.filter(({ id }) => !ids.includes(id))
    this.#evicted = [...this.#evicted, ...ids]
    for (const id of ids) this.#pending.delete(id)
  }

  /** Applies the limit and stores the new snapshots. Call before storing `entries`. */
  async prepare(): Promise<void> {
    const excess = [...Map.groupBy(this.newestFirst(), ({ reason }) => reason).values()].flatMap(
      (all) => [
        ...all.filter(isOpenOffer).slice(openOffersPerReasonMax),
        ...all.filter((entry) => !isOpenOffer(entry)).slice(snapshotsPerReasonMax),
      ],
    )
    this.evict((entry) => excess.includes(entry))
    for (const [id, { value }] of this.#pending) {
      await this.#core.objects.mergeInto(snapshots, snapshotKey(this.#postId, id), value)
    }
  }

  /** Call after storing `entries`. */
  async commit(): Promise<void> {
    this.#pending.clear()
    const keys = this.#evicted.map((id) => snapshotKey(this.#postId, id))
    await removeObjects(this.#core, snapshots.type, keys).catch(ignoreStoreError)
  }
}
