/**
 * One epoch of a working copy: the editors' Yjs document (`src/common/collaboration/document.ts`), its base (`base.ts`), and
 * `writers`, a Y.Map from each Yjs client with unsaved changes to its account.
 *
 * Invariant: every change advances the state vector, so a vector identifies a state. Yjs deletions do not, so each is
 * accompanied by a write to `writers` or `ticks`.
 */

import * as Y from 'yjs'

import { hashId } from '../../../buckets/canonical-json.ts'
import type { StoredDocument } from '../../../buckets/collaboration/copies.ts'
import { sortedUnique } from '../../../buckets/lattice.ts'
import { mergeKeepingBoth, type CombinedText } from '../../../buckets/text/merge-both.ts'
import { mergeText } from '../../../buckets/text/merge-text.ts'
import { wordPatches, type Patch } from '../../../buckets/text/patches.ts'
import { groupBy } from '../../common/group-by.ts'
import type { Random } from '../../common/ports.ts'
import { oneLine } from '../../common/text.ts'
import { zoneName } from '../../common/time-zone.ts'
import {
  applyUpdate,
  encodeUpdate,
  encodeVector,
  formatVersion,
  getFieldArray,
  isTextName,
  readChangedFields,
  readFieldEntries,
  removeFieldEntries,
  textNames,
  writeFieldEntries,
  type TextName,
} from '../../common/collaboration/document.ts'
import type { DocumentUpdate, FieldValues, SyncState } from '../../common/collaboration/protocol.ts'
import type { PostFormValues } from '../blog/form-values.ts'
import {
  formatBase,
  hashBody,
  isOnLosingBranch,
  readBase,
  recordStep,
  revertLosingSteps,
  toBase,
  type Base,
  type SavedContent,
} from './base.ts'
import { Checkpoint } from './checkpoint.ts'
import {
  dropRecords,
  listDeletedText,
  listUnrevertedSteps,
  markReverted,
  planRevert,
  recordDeletedText,
} from './deleted-text.ts'
import { repeatsRetainedText } from './divergence.ts'
import { findMergeBase, type AttributedText } from './merge-base.ts'
import { mergeEntries, type FieldMerge } from './merge-entries.ts'
import { includesVector, parseVersion, type Generation, type Vector } from './versions.ts'
import {
  applyPatches,
  countServerWrites,
  deleteByClient,
  firstRecordClient,
  firstServerClient,
  includesEntry,
  listSources,
  writeAs,
} from './yjs-items.ts'

/** Part of each derived client id. Increase it when the same inputs write other Yjs items than in an earlier release. */
const writeVersion = 2

type Texts = Readonly<Record<TextName, string>>

/** An immutable summary of the document. */
export interface Content {
  readonly version: string
  readonly base: Base
  /** The title, the body, and the other form fields that were changed. */
  readonly changes: FieldValues & Texts
  readonly isChanged: boolean
  readonly writers: readonly string[]
}

export class CopyDocument {
  readonly epoch: string
  readonly #random: Random
  readonly #doc = new Y.Doc()
  readonly #writers = this.#doc.getMap('writers')
  /** One client id per map key, so that Yjs merges the tombstones of repeated writes. */
  readonly #clients = new Map<string, number>()
  #updates = 0
  #content: Content | undefined
  #deletions = 0
  #checkpoint: Checkpoint | undefined
  #stored: StoredDocument | undefined

  constructor(epoch: string, random: Random) {
    this.epoch = epoch
    this.#random = random
    this.#doc.on('update', (_update, _origin, _doc, { deleteSet }) => {
      this.#updates++
      for (const { len } of [...deleteSet.clients.values()].flat()) this.#deletions += len
      this.#content = this.#stored = undefined
    })
  }

  /** Starts an epoch. The same arguments give the same document on every server. */
  static seed(
    random: Random,
    { discards, compactions }: Generation,
    { base, changes, writers }: Pick<Content, 'base' | 'changes' | 'writers'>,
  ): CopyDocument {
    const hash = hashId([base, Object.entries(changes), writers]).slice(0, 16)
    const document = new CopyDocument(`${discards}-${compactions}-${base.clock}-${hash}`, random)
    const doc = document.#doc
    writeAs(doc, firstServerClient, () => {
      recordStep(doc, base)
      for (const [name, value] of Object.entries(changes)) {
        if (isTextName(name)) doc.getText(name).insert(0, value)
        else getFieldArray(doc).push([[name, value]])
      }
      for (const [at, account] of writers.entries()) document.#writers.set(`seed ${at}`, account)
    })
    return document
  }

  static fromSaved(random: Random, saved: SavedContent, discards = 0): CopyDocument {
    const { title, body } = saved.fields
    const content = { base: toBase(saved), changes: { title, body }, writers: [] }
    return CopyDocument.seed(random, { discards, compactions: 0 }, content)
  }

  get content(): Content {
    if (this.#content !== undefined) return this.#content
    const doc = this.#doc
    const base = readBase(doc)
    const [title, body] = [doc.getText('title').toJSON(), doc.getText('body').toJSON()]
    const fields = readChangedFields(doc)
    const isChanged =
      Object.keys(fields).some((name) => name !== 'zone') ||
      oneLine(title) !== base.fields.title ||
      hashBody(body) !== base.bodyHash
    return (this.#content = {
      version: formatVersion(this.epoch, doc),
      base,
      changes: { ...fields, title, body },
      isChanged,
      writers: isChanged ? this.writersAfter([]) : [],
    })
  }

  /** A running count of deleted characters and entries. */
  get deletions(): number {
    return this.#deletions
  }

  encode(): string {
    return encodeUpdate(this.#doc)
  }

  toStored(): StoredDocument {
    if (this.#stored !== undefined) return this.#stored
    const writers = this.writersAfter([])
    const stored =
      this.#checkpoint?.extend(writers) ??
      (this.#checkpoint = new Checkpoint(this.#doc, writers)).stored
    return (this.#stored = { epoch: this.epoch, ...stored })
  }

  /** Whether the uncompressed document exceeds a size. Growth since the checkpoint may go unnoticed. */
  isLargerThan(bytes: number): boolean {
    const measure = (): number => {
      this.toStored()
      return this.#checkpoint?.bytes ?? 0
    }
    if (measure() <= bytes) return false
    // The checkpoint may hold text that has since been deleted.
    this.#checkpoint = this.#stored = undefined
    return measure() > bytes
  }

  get vector(): Vector {
    return Y.decodeStateVector(Y.encodeStateVector(this.#doc))
  }

  get hasBrowserEdits(): boolean {
    return [...this.vector.keys()].some((client) => client < firstServerClient)
  }

  includes(vector: Vector): boolean {
    return includesVector(this.vector, vector)
  }

  /** The accounts with unsaved changes that none of these states includes. */
  writersAfter(vectors: readonly Vector[]): readonly string[] {
    const unseen = [...this.#writers].filter(
      ([client]) => !vectors.some((vector) => includesEntry(vector, this.#writers, client)),
    )
    return sortedUnique(unseen.map(([, account]) => account).filter((a) => typeof a === 'string'))
  }

  values(zone: string): PostFormValues {
    const saved = this.#savedValues(zone)
    return { ...saved, ...this.content.changes, zone: saved.zone }
  }

  /** @param since - the client's state vector, or empty. */
  toState(since: string, zone: string): SyncState {
    const vector = encodeVector(this.#doc)
    const { body: _body, ...saved } = this.#savedValues(zone)
    const update = since === vector ? '' : encodeUpdate(this.#doc, since)
    return { epoch: this.epoch, update, vector, was: this.content.base.heads.join('.'), saved }
  }

  /** Applies an update from the store, or from an editor of `account`. */
  apply(
    { update, editedBy = [] }: Partial<DocumentUpdate> & { update: string },
    account = '',
  ): void {
    const [before, serverWrites] = [this.#updates, countServerWrites(this.#doc)]
    applyUpdate(this.#doc, update)
    // Valid updates never depend on missing ones.
    this.#doc.store.pendingStructs = this.#doc.store.pendingDs = null
    if (this.#updates === before || account === '') return
    // Changes that an editor only relays from another server come with that server's record of their author.
    const isRelayed = countServerWrites(this.#doc) > serverWrites
    const clients = editedBy.length > 0 || isRelayed ? editedBy : [this.#getClient(`@${account}`)]
    for (const client of clients) this.#credit(client, account)
  }

  /** Sets form fields on behalf of an account. Servers that make the same edit to the same state insert its text once. */
  edit(account: string, changes: FieldValues): void {
    const [doc, before] = [this.#doc, this.#updates]
    const zone = zoneName(changes['zone'] ?? '') ?? 'UTC'
    const saved = { ...this.#savedValues(zone), zone }
    const current: FieldValues = this.values(zone)
    const changed = Object.entries(changes).filter(
      ([name, value]) => name !== 'zone' && name !== 'exact' && value !== (current[name] ?? ''),
    )
    if (changed.length === 0) return
    const patches = changed
      .filter(([name]) => isTextName(name))
      .map(([name, value]) => [name, wordPatches(current[name] ?? '', value)] as const)
    // Unlike canonical JSON, this accepts lone surrogates.
    const client = this.#deriveClient(JSON.stringify([account, saved, changed, patches]))
    writeAs(doc, client, () => {
      for (const [name, each] of patches) applyPatches(doc.getText(name), each)
      writeFieldEntries(
        doc,
        saved,
        Object.fromEntries(changed.filter(([name]) => !isTextName(name))),
      )
    })
    if (this.#updates !== before) this.#credit(client, account)
  }

  /** Like `edit`, but also reverts the fields that `changes` lacks. */
  replace(account: string, changes: FieldValues): void {
    this.#tidy(() => removeFieldEntries(this.#doc, ([name]) => !Object.hasOwn(changes, name)))
    this.edit(account, changes)
  }

  /** The title and body with the differences between `from` and `to` merged in. */
  mergeTexts(from: Texts, to: Texts): { readonly texts: Texts; readonly hasOverlap: boolean } {
    const { changes } = this.content
    const title = mergeTitle(from.title, changes.title, to.title)
    const body = mergeKeepingBoth(from.body, changes.body, to.body)
    return {
      texts: { title: title.text, body: body.text },
      hasOverlap: title.hasOverlap || body.hasOverlap,
    }
  }

  /** Merges an outside edit. @returns the unsaved content that it overlapped, or undefined if it cannot be merged. */
  importEdit(
    from: SavedContent,
    to: SavedContent,
    hiddenLines: readonly string[],
  ): readonly Content[] | undefined {
    const before = this.content
    const base = toBase(to, before.base.savedVersion)
    const body = findMergeBase(from.fields.body, this.#attributeBody(), to.fields.body, hiddenLines)
    const { texts, hasOverlap } = this.mergeTexts({ ...from.fields, body }, to.fields)
    const edit = { from: from.fields.body, to: to.fields.body }
    const merge = { from: before.changes.body, to: texts.body }
    if (hiddenLines.length > 0 && repeatsRetainedText(this.savedBody, edit, merge)) return undefined
    const merges = mergeEntries(readFieldEntries(this.#doc), before.base, base)
    const patches = {
      title: wordPatches(before.changes.title, texts.title),
      body: wordPatches(before.changes.body, texts.body),
    }
    const deleted = listDeletedText(this.#doc, patches.body)
    this.#step(base, patches)
    this.#tidy(() => recordDeletedText(this.#doc, deleted))
    const overlaps = this.#applyMerges(before, merges)
    // Retained text is matched by similarity, so its authors check the result.
    return overlaps.length === 0 && (hasOverlap || body !== from.fields.body) ? [before] : overlaps
  }

  /** Advances the base to include a revision that was saved from `version` of this document. */
  adoptSave(to: SavedContent, version: string): void {
    this.#step(toBase(to, version), {}, () => this.#forgetChanges(version))
  }

  /** The body without unsaved insertions. */
  get savedBody(): string {
    const { text, sources } = this.#attributeBody()
    return text
      .split('')
      .filter((_, at) => sources[at] !== undefined)
      .join('')
  }

  isOnLosingBranch(vector: Vector): boolean {
    return isOnLosingBranch(this.#doc, vector)
  }

  get hasUnrevertedSteps(): boolean {
    return listUnrevertedSteps(this.#doc).length > 0
  }

  /** Restores what losing steps deleted. @param saved - the content of the base. @returns false if that is impossible. */
  revertDeletions(saved: SavedContent): boolean {
    const plan = planRevert(this.#doc, saved.fields.body, this.#findSavedEnds())
    if (plan === undefined) return false
    this.#tidy(() => markReverted(this.#doc))
    if (plan.patches.length === 0) return true
    // This step inherits the record, because it may lose as well.
    this.#step(this.content.base, { body: plan.patches })
    this.#tidy(() => recordDeletedText(this.#doc, plan.deleted))
    return true
  }

  /** For a save that produced no revision, because its changes had no effect. */
  markSaved(version: string): void {
    this.#tidy(() => this.#forgetChanges(version))
  }

  resolveSteps(): void {
    this.#tidy(() => revertLosingSteps(this.#doc))
  }

  /** Merges field changes that are concurrent with each other or with a save. @returns the content that overlapped. */
  resolveFields(): readonly Content[] {
    const before = this.content
    const merges = mergeEntries(readFieldEntries(this.#doc), before.base, before.base)
    const overlaps = this.#applyMerges(before, merges)
    if (!this.content.isChanged) this.#tidy(() => this.#writers.clear())
    return overlaps
  }

  /** Deletes the names and unsaved input of erased accounts. */
  eraseWriters(isErased: (account: string) => boolean): void {
    const doc = this.#doc
    const saved = parseVersion(this.content.base.savedVersion)?.vector
    const clients = [...this.#writers.keys()].filter((client) =>
      isErased(String(this.#writers.get(client))),
    )
    this.#tidy(() => {
      for (const sequence of [getFieldArray(doc), ...textNames.map((name) => doc.getText(name))]) {
        deleteByClient(sequence, (client) =>
          clients.includes(String(client)) ? [saved?.get(client) ?? 0, Infinity] : undefined,
        )
      }
      for (const client of clients) this.#writers.delete(client)
      if (clients.length > 0) dropRecords(doc, 0)
    })
  }

  /** Returns the clock at which each client's unsaved insertions begin. */
  #findSavedEnds(): (client: number) => number {
    const saved = parseVersion(this.content.base.savedVersion)?.vector
    return (client) =>
      this.#writers.has(client === firstServerClient ? 'seed 0' : String(client))
        ? (saved?.get(client) ?? 0)
        : Infinity
  }

  #attributeBody(): AttributedText {
    const sources = listSources(this.#doc.getText('body'), this.#findSavedEnds())
    return { text: this.content.changes.body, sources }
  }

  #savedValues(zone: string): PostFormValues {
    const { base, changes } = this.content
    return formatBase(base, zoneName(changes['zone'] ?? zone))
  }

  /** @returns as many variants of `before` as it takes to hold every overlapping value. */
  #applyMerges(before: Content, merges: readonly FieldMerge[]): readonly Content[] {
    const [doc, { base }] = [this.#doc, this.content]
    const winners = new Map(merges.map((merge) => [merge.name, merge]))
    this.#tidy(() => {
      // A winning entry stays, so that its author's next keystroke replaces it instead of conflicting with a copy.
      removeFieldEntries(
        doc,
        ([name, value]) =>
          value !== (winners.get(name)?.value ?? value) && winners.get(name)?.needsEntry === false,
      )
      for (const [zone, group] of groupBy(
        merges.filter(({ needsEntry }) => needsEntry),
        (merge) => merge.zone,
      ))
        writeFieldEntries(
          doc,
          formatBase(base, zone),
          Object.fromEntries(group.map(({ name, value }) => [name, value])),
        )
    })
    const length = merges.reduce((max, { overlaps }) => Math.max(max, overlaps.length), 0)
    return Array.from({ length }, (_, at) => {
      const values = merges.flatMap(({ name, overlaps }) =>
        overlaps.slice(at, at + 1).map((value) => [name, value] as const),
      )
      return { ...before, changes: { ...before.changes, ...Object.fromEntries(values) } }
    })
  }

  /** The client id is a hash of the inputs, so servers that are in the same state take the very same step. */
  #step(
    base: Base,
    edits: Partial<Record<TextName, readonly Patch[]>>,
    deleteSaved?: () => void,
  ): void {
    const patches = textNames.map((name) => [name, edits[name] ?? []] as const)
    writeAs(this.#doc, this.#deriveClient(base, patches), () => {
      recordStep(this.#doc, base)
      for (const [name, each] of patches) applyPatches(this.#doc.getText(name), each)
      deleteSaved?.()
    })
  }

  #forgetChanges(version: string): void {
    const vector = parseVersion(version)?.vector ?? new Map<number, number>()
    deleteByClient(getFieldArray(this.#doc), (client) => [0, vector.get(client) ?? 0])
    for (const client of Array.from(this.#writers.keys()))
      if (includesEntry(vector, this.#writers, client)) this.#writers.delete(client)
  }

  /** Runs a change that may consist only of deletions. */
  #tidy(change: () => void): void {
    const [client, before] = [this.#getClient('ticks'), this.#updates]
    writeAs(this.#doc, client, change)
    if (this.#updates !== before)
      writeAs(this.#doc, client, () => this.#doc.getMap('ticks').set('', true))
  }

  #credit(client: number, account: string): void {
    const key = String(client)
    writeAs(this.#doc, this.#getClient(key), () => this.#writers.set(key, account))
  }

  #getClient(key: string): number {
    const client = this.#clients.get(key) ?? this.#createClient()
    this.#clients.set(key, client)
    return client
  }

  /** @param inputs - everything besides the document that determines what the client writes. */
  #deriveClient(...inputs: readonly unknown[]): number {
    const hash = hashId([writeVersion, this.encode(), ...inputs])
    return firstServerClient + Number.parseInt(hash.slice(0, 12), 16)
  }

  #createClient(): number {
    return firstRecordClient + this.#random.uint32() * 2 ** 16 + (this.#random.uint32() >>> 16)
  }
}

/** Two versions of a title are never joined. If they conflict and neither contains the other, theirs wins. */
function mergeTitle(base: string, ours: string, theirs: string): CombinedText {
  const { text, hasOverlap } = mergeKeepingBoth(base, ours, theirs)
  const isJoined =
    text !== ours && text !== theirs && mergeText(base, ours, theirs).conflicts.length > 0
  return hasOverlap || isJoined ? { text: theirs, hasOverlap: true } : { text, hasOverlap }
}
