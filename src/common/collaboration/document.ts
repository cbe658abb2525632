/**
 * The stored format of a working copy's Yjs document: the texts `title` and `body`, and twelve maps and arrays.
 *
 * Their types say what is written. A faulty client can write anything, so readers validate. Unknown names are
 * preserved and ignored. The files named below are in `src/store/working-copies`.
 */

import { fromBase64, toBase64 } from 'lib0/buffer'
import * as Y from 'yjs'

import type { FieldValues } from './protocol.ts'

export const textNames = ['title', 'body'] as const
export type TextName = (typeof textNames)[number]

export const isTextName = (name: string): name is TextName => name === 'title' || name === 'body'

/** An entry from the start of an epoch has no base, and other stored entries may lack one. */
export type FieldEntry = readonly [name: string, value: string, base?: unknown]

/** What an editor had seen when it changed a field. */
interface FieldBase {
  /** The saved value. */
  readonly value: string
  /** The saved content type, on which custom fields depend. */
  readonly kind: string
  /** The time zone in which dates were shown. */
  readonly zone: string
  /** Hashes of the latest unsaved values that the entry replaces. A save of one of them is not a concurrent change. */
  readonly seen: readonly unknown[]
}

const replacedHashesMax = 64

/** A program may read such a field and save it after an author has reverted it. Its entry therefore stays, with `seen`. */
export const isContentField = (name: string): boolean => /^(?:summary$|data\.)/.test(name)

/**
 * A `FieldEntry` for each other form field that differs from the saved post. Concurrent changes to a field leave several
 * entries, which a server resolves.
 */
export const getFieldArray = (doc: Y.Doc): Y.Array<unknown> => doc.getArray('fields')
/** Written only to advance the state vector, which a deletion alone does not. */
const getTicks = (doc: Y.Doc): Y.Map<true> => doc.getMap('ticks')

// Only servers write the rest.

/** Yjs client with unsaved changes, `seed N` for those that an epoch starts with, or `restored NAME` → account. */
export const getWriters = (doc: Y.Doc): Y.Map<string> => doc.getMap('writers')
/** Step → the previous step (`base.ts`). A losing step leaves a tombstone. */
export const getSteps = (doc: Y.Doc): Y.Map<string> => doc.getMap('steps')
/** Step → `Base` as JSON, until it has a successor. */
export const getBases = (doc: Y.Doc): Y.Map<string> => doc.getMap('bases')
/** Step → `DeletedText[]` as JSON, or '' once the record is dropped (`deleted-text.ts`). */
export const getStepDeletions = (doc: Y.Doc): Y.Map<string> => doc.getMap('deletions')
/** The deletion log: `Removal` as JSON, oldest first (`removals.ts`). */
export const getRemovals = (doc: Y.Doc): Y.Array<unknown> => doc.getArray('removals')
/** Yjs client → the submission that it wrote (`forms.ts`). */
export const getSubmissions = (doc: Y.Doc): Y.Map<object> => doc.getMap('forms')
/** First character's id → `Entry` (`footnote-writers.ts`). */
export const getFootnoteWriters = (doc: Y.Doc): Y.Map<object> => doc.getMap('footnote-writers')
/** The Yjs clients that inserted text in a repair (`overlaps/repair.ts`). */
export const getRepairs = (doc: Y.Doc): Y.Map<true> => doc.getMap('repairs')
/** Overlap id → its record as JSON, until it is resolved (`overlaps/records.ts`). */
export const getOverlapRecords = (doc: Y.Doc): Y.Map<string> => doc.getMap('overlaps')
/** Resolved ids stay, because another server may record the same overlap later. */
export const getResolvedOverlaps = (doc: Y.Doc): Y.Map<ResolvedValue> => doc.getMap('resolved')
/** The value of a resolved id that is not an author's choice. */
export const checkedPaste = 'paste'
export type ResolvedValue = true | typeof checkedPaste

export function isFieldEntry(entry: unknown): entry is FieldEntry {
  return Array.isArray(entry) && typeof entry[0] === 'string' && typeof entry[1] === 'string'
}

export function readFieldEntries(doc: Y.Doc): readonly FieldEntry[] {
  return getFieldArray(doc).toArray().filter(isFieldEntry)
}

export function readFieldBase(entry: FieldEntry): FieldBase | undefined {
  const { value, kind, zone, seen: replacedHashes } = (entry[2] ?? {}) as Record<string, unknown>
  return typeof value === 'string' &&
    typeof kind === 'string' &&
    typeof zone === 'string' &&
    Array.isArray(replacedHashes)
    ? { value, kind, zone, seen: replacedHashes }
    : undefined
}

/** Ignores what a save normalises: whitespace, and in slugs and lists also case, punctuation and order. */
export function hashFieldValue(name: string, value: string): number {
  const words = ['slug', 'tags', 'aliases', 'relations'].includes(name)
    ? value
        .toLowerCase()
        .match(/[\p{L}\p{N}]+/gu)
        ?.sort()
    : value.match(/\S+/g)
  const text = words?.join(' ').normalize() ?? ''
  // FNV-1a.
  let hash = 0x811c9dc5
  for (let at = 0; at < text.length; at++) hash = Math.imul(hash ^ text.charCodeAt(at), 0x01000193)
  return hash
}

export function removeFieldEntries(doc: Y.Doc, matches: (entry: FieldEntry) => boolean): void {
  const array = getFieldArray(doc)
  const isRemoved = array.map((entry) => isFieldEntry(entry) && matches(entry))
  // Each deletion takes linear time, so adjacent entries are deleted together.
  for (let end = isRemoved.length; end > 0; end--) {
    const last = end
    while (isRemoved[end - 1] === true) end--
    if (end < last) array.delete(end, last - end)
  }
}

/** @param isUnsent - the values being replaced have never left this editor, so nobody can save them. */
export function writeFieldEntries(
  doc: Y.Doc,
  saved: FieldValues,
  values: FieldValues,
  isUnsent = false,
): void {
  const { kind = '', zone = 'UTC' } = saved
  const previous = new Map(readFieldEntries(doc).map((entry) => [entry[0], entry]))
  const entries = Object.entries(values).flatMap(([name, value]): FieldEntry[] => {
    const replaced = previous.get(name)
    const isReverted = isContentField(name) && replaced && readFieldBase(replaced)?.value === value
    if (value === (saved[name] ?? '') && isReverted !== true) return []
    const replacedHashes = [
      ...((replaced && readFieldBase(replaced)?.seen) ?? []),
      ...(replaced && !isUnsent ? [hashFieldValue(name, replaced[1])] : []),
    ].slice(-replacedHashesMax)
    const base: FieldBase = { value: saved[name] ?? '', kind, zone, seen: replacedHashes }
    const entry = [name, value, base] as const
    // A date is meaningless without the time zone in which it was entered.
    return name === 'at' ? [entry, ['zone', zone]] : [entry]
  })
  removeFieldEntries(
    doc,
    ([name]) => Object.hasOwn(values, name) || (name === 'zone' && 'at' in values),
  )
  if (entries.length > 0) getFieldArray(doc).push(entries)
}

/** The unsaved value of each field that has one. */
function readChangedFields(doc: Y.Doc): FieldValues {
  const entries = readFieldEntries(doc).filter(([name]) => !isTextName(name))
  return Object.fromEntries(entries.map(([name, value]) => [name, value]))
}

/** Every field except the body. */
export function readFields(doc: Y.Doc, saved: FieldValues): FieldValues {
  return { ...saved, ...readChangedFields(doc), title: doc.getText('title').toJSON() }
}

export function tick(doc: Y.Doc): void {
  getTicks(doc).set('', true)
}

export const encodeVector = (doc: Y.Doc): string => toBase64(Y.encodeStateVector(doc))

/** @param since - a state vector, or empty for the whole document. */
export function encodeUpdate(doc: Y.Doc, since = ''): string {
  return toBase64(Y.encodeStateAsUpdate(doc, since === '' ? undefined : fromBase64(since)))
}

export function applyUpdate(doc: Y.Doc, update: string, origin?: unknown): void {
  if (update !== '') Y.applyUpdate(doc, fromBase64(update), origin)
}

/** Identifies the state of a working copy. A save sends it in the form field `copy`. */
export const formatVersion = (epoch: string, doc: Y.Doc): string => `${epoch}.${encodeVector(doc)}`
