/** Stores overlaps in the working copy's Yjs document, so that they always travel together with the joined text. */

import { fromBase64, toBase64 } from 'lib0/buffer'
import * as Y from 'yjs'
import { z } from 'zod'

import {
  getOverlapRecords,
  getResolvedOverlaps,
  textNames,
  type ResolvedValue,
  type TextName,
} from '../../../common/collaboration/document.ts'
import { sha256 } from '../../../common/encoding/ids.ts'
import type { Overlap, OverlapVersion } from '../../blog/blog.ts'
import { keepBoth } from '../../blog/conflicts/keep-both.ts'
import { unknownText } from './align-sides.ts'
import { findPassage } from './find-passage.ts'
import { isSameText, mapSides, mergeCleanly, type Pair, type JoinedPassage } from './passages.ts'

/** Far below the limit on a document's history, of which the records are a part. */
export const overlapBytesMax = 400_000
export const overlapsMax = 100

export type Authors = Omit<OverlapVersion, 'text'>

/** `text` is what the passage had when the overlap was found. */
export interface OverlapRecord extends Overlap {
  /** Everybody whose autosaved text it may contain. */
  readonly accounts: readonly string[]
}

const strings = z.array(z.string())
const recordSchema = z.object({
  field: z.enum(textNames),
  /** The passage's start and end, as Yjs relative positions. */
  anchors: z.tuple([z.string(), z.string()]),
  text: z.string(),
  versions: z.array(z.object({ text: z.string(), writers: strings, revisions: strings })),
  combined: z.string(),
  base: z.string().optional(),
  /** No other passage resembled it, so it can be found again after a move. */
  isUnique: z.boolean().optional(),
  accounts: strings,
})

/** Unlike canonical JSON, this distinguishes lone surrogates. */
export const createId = (...inputs: readonly unknown[]): string =>
  sha256(JSON.stringify(inputs)).slice(0, 24)

/** @param cause - identifies the edits. Their text does not, because two different resolutions recreate it. */
export function createOverlap(
  field: TextName,
  { range, text, base, sides, shown }: JoinedPassage,
  authors: Pair<Authors>,
  cause: unknown,
): Overlap {
  const both = mapSides((side) => ({ ...authors[side], text: sides[side] }))
  const versions = shown === 0 ? both.toReversed() : both
  return {
    id: createId(field, cause, sides.toSorted()),
    field,
    range,
    text,
    versions,
    combined:
      mergeCleanly(base, sides) ??
      keepBoth({ base, versions: versions.map((each) => each.text) }).text,
    ...(!base.includes(unknownText) && { base }),
  }
}

/** Keeps one more than the limit, because one record then stands for all further passages. */
export const limitOverlaps = <T>(all: readonly T[]): readonly T[] => all.slice(0, overlapsMax + 1)

function readRecord(
  doc: Y.Doc,
  id: string,
  texts: Readonly<Record<TextName, string>>,
): OverlapRecord | undefined {
  try {
    const { anchors, isUnique, ...record } = recordSchema.parse(
      JSON.parse(String(getOverlapRecords(doc).get(id))),
    )
    const [from = 0, to = 0] = anchors.map((anchor) => {
      const position = Y.decodeRelativePosition(fromBase64(anchor))
      return Y.createAbsolutePositionFromRelativePosition(position, doc)?.index
    })
    const whole = texts[record.field]
    const isCut = isUnique === true && whole.slice(from, to).trim() === ''
    const moved = isCut ? findPassage(record, whole) : undefined
    return { ...record, id, range: moved ?? [from, Math.max(from, to)] }
  } catch {
    // A faulty client has damaged the record.
    return undefined
  }
}

/** The open records, with the ranges that their passages have now. */
export function readRecords(doc: Y.Doc): readonly OverlapRecord[] {
  const ids = [...getOverlapRecords(doc).keys()].filter((id) => !getResolvedOverlaps(doc).has(id))
  if (ids.length === 0) return []
  const texts = { title: doc.getText('title').toJSON(), body: doc.getText('body').toJSON() }
  return ids.sort().flatMap((id) => readRecord(doc, id, texts) ?? [])
}

function encodeRecord(doc: Y.Doc, record: OverlapRecord): string {
  const { field, range, text, versions, combined, base, accounts } = record
  // Each anchor is attached to the character outside the passage, so typing at either end extends it.
  const anchors = range.map((index, at) => {
    const position = Y.createRelativePositionFromTypeIndex(doc.getText(field), index, at - 1)
    return toBase64(Y.encodeRelativePosition(position))
  })
  const isUnique = findPassage(record, doc.getText(field).toJSON())?.[0] === range[0]
  return JSON.stringify({ field, anchors, text, versions, combined, base, isUnique, accounts })
}

/** The record still stops publishing, but holds no text and no names. */
function storeWithoutVersions(doc: Y.Doc, overlap: Overlap): void {
  const record = { ...overlap, text: '', versions: [], combined: '', base: undefined, accounts: [] }
  getOverlapRecords(doc).set(overlap.id, encodeRecord(doc, record))
}

/** @returns false if some did not fit. A single record without versions then stands for all of those. */
export function addRecords(
  doc: Y.Doc,
  overlaps: readonly Overlap[],
  accounts: readonly string[],
): boolean {
  const records = getOverlapRecords(doc)
  let bytes = Buffer.byteLength([...records.values()].join(''))
  for (const overlap of overlaps) {
    if (records.has(overlap.id) || getResolvedOverlaps(doc).has(overlap.id)) continue
    const json = encodeRecord(doc, { ...overlap, accounts })
    bytes += Buffer.byteLength(json)
    if (records.size >= overlapsMax || bytes > overlapBytesMax) {
      for (const { id, versions } of readRecords(doc)) if (versions.length === 0) records.delete(id)
      storeWithoutVersions(doc, overlap)
      return false
    }
    records.set(overlap.id, json)
  }
  return true
}

/** Also deletes the records that another server has added again since they were resolved. */
export function closeRecords(
  doc: Y.Doc,
  ids: readonly string[] = [],
  value: ResolvedValue = true,
): void {
  for (const id of ids) getResolvedOverlaps(doc).set(id, value)
  for (const id of getOverlapRecords(doc).keys())
    if (getResolvedOverlaps(doc).has(id)) getOverlapRecords(doc).delete(id)
}

/** Call after deleting the erased accounts' text. An overlap stays open unless that has left one of its versions. */
export function eraseRecords(doc: Y.Doc, isErased: (account: string) => boolean): void {
  for (const record of readRecords(doc).filter(({ accounts }) => accounts.some(isErased))) {
    const text = doc
      .getText(record.field)
      .toJSON()
      .slice(...record.range)
    const others = record.versions.filter(({ writers }) => !writers.some(isErased))
    if (others.every((version) => isSameText(version.text, text))) closeRecords(doc, [record.id])
    else storeWithoutVersions(doc, record)
  }
}
