/**
 * Changes joined text into the result of a clean merge.
 *
 * Invariant: an inserted character is credited to the author of the character that it copies, so erasure finds it.
 */

import { simpleDiffString } from 'lib0/diff'
import * as Y from 'yjs'

import { splitWords } from '../../../../buckets/text/hunks.ts'
import { wordPatches, type Patch } from '../../../../buckets/text/patches.ts'
import { subtract } from '../../../../buckets/text/similarity.ts'
import {
  encodeUpdate,
  getRepairs,
  getWriters,
  type TextName,
} from '../../../common/collaboration/document.ts'
import { readBase } from '../base.ts'
import { parseVersion } from '../versions.ts'
import { applyPatches, deriveClient, patchText, writeAs } from '../yjs-items.ts'
import {
  findLineRange,
  isUnchanged,
  readTexts,
  sliceSegments,
  type Segment,
} from './align-sides.ts'
import {
  isSameText,
  mapSides,
  mergeCleanly,
  removeWhitespace,
  type JoinedPassage,
} from './passages.ts'

/** Each adds a client to the state vector, so a larger repair uses one client per author. */
const separateInsertionsMax = 20

/** The numbers of words before and after a word that identify its source, from the strongest evidence to the weakest. */
const contexts = [
  [12, 12],
  [3, 3],
  [1, 1],
  [3, 0],
  [0, 3],
  [1, 0],
  [0, 1],
  [0, 0],
] as const

/** Records that a Yjs client's text is an account's. */
export type Credit = (client: number, account: string) => void

interface Insertion {
  /** The offset in the joined text. */
  readonly index: number
  /** Empty for a copy of saved text. */
  readonly account: string
  text: string
}

export interface Repair {
  readonly patches: readonly Patch[]
  /** The text of the patches, divided by author. */
  readonly insertions: readonly Insertion[]
}

interface Word {
  readonly text: string
  readonly from: number
  readonly to: number
  /** Its index in `all`, the words of its text. */
  readonly at: number
  readonly all: readonly string[]
}

export const isRepair = (doc: Y.Doc, client: number): boolean => getRepairs(doc).has(String(client))

function locateWords(whole: string): readonly Word[] {
  const all: string[] = []
  let to = 0
  return splitWords(whole).flatMap((text) => {
    to += text.length
    return text.trim() === ''
      ? []
      : { text, from: to - text.length, to, at: all.push(text) - 1, all }
  })
}

/** Prefers deletions, which keep the ids and the authors of the other characters. */
function listPatches({ range: [start], text, sides }: JoinedPassage): readonly Patch[] {
  // They can differ in whitespace, and each server has them in another order.
  const [merged = ''] = sides.toSorted()
  return wordPatches(text, merged).map(([from, to, words]) => {
    const { index, remove, insert } = simpleDiffString(text.slice(from, to), words)
    const at = start + from
    return insert === '' ? [at + index, at + index + remove, ''] : [at, start + to, words]
  })
}

/**
 * The merge may have a word in another passage than the joined text does. Repairing only one of the two would lose or
 * duplicate the word.
 *
 * @param skipped - passages that differ from the merge, but stay as they are.
 */
export function isHalfOfMove(
  { patches }: Repair,
  segments: readonly Segment[],
  skipped: readonly JoinedPassage[],
): boolean {
  if (patches.length === 0 || skipped.length === 0) return false
  const readWordTexts = (text: string): string[] => locateWords(text).map((word) => word.text)
  // The join can run two sides' words together, so each side's part is read as well.
  function listReadings(from: number, to: number): string[][] {
    const visible = sliceSegments(segments, from, to).filter((each) => each.joined !== '')
    const { joined, sides } = readTexts(visible)
    return [joined, ...sides].map(readWordTexts)
  }
  const deleted = new Set(patches.flatMap(([from, to]) => listReadings(from, to).flat()))
  const inserted = new Set(patches.flatMap(([, , text]) => readWordTexts(text)))
  return skipped.some(({ range, text, sides }) =>
    sides.map(readWordTexts).some((merged) => {
      const missing = subtract(merged, readWordTexts(text))
      const surplus = listReadings(...range).flatMap((words) => subtract(words, merged))
      return missing.some((word) => deleted.has(word)) || surplus.some((word) => inserted.has(word))
    }),
  )
}

/**
 * The merge can mistake one line for another, as when headings are renumbered. A repair may therefore change the words
 * of a line only if it has `movable` text, or if the line's own versions require that.
 *
 * @returns an empty repair if the join is right, or undefined if that is uncertain.
 */
export function keepWordsOnTheirLines(
  repair: Repair,
  segments: readonly Segment[],
  movable: readonly Segment[],
): Repair | undefined {
  const { joined } = readTexts(segments)
  function readLine(from: number, to = from) {
    const [start, end] = findLineRange(joined, from, to)
    const line = readTexts(sliceSegments(segments, start, end))
    const merged = mergeCleanly(line.base, line.sides)
    const isRight = merged !== undefined && isSameText(merged, line.joined)
    const needsRepair = merged !== undefined && !isRight && !line.base.includes('\n')
    return {
      isRight,
      mayChange: needsRepair || sliceSegments(movable, start - 1, end + 1).length > 0,
    }
  }
  const isSafe = ([from, to, text]: Patch): boolean =>
    removeWhitespace(text) === removeWhitespace(joined.slice(from, to)) ||
    readLine(from, to).mayChange
  if (repair.patches.every(isSafe)) return repair
  const isJoinRight =
    movable.length === 0 &&
    segments.every((each) => isUnchanged(each) || readLine(each.index).isRight)
  return isJoinRight ? { patches: [], insertions: [] } : undefined
}

/** The words of a side that a repair can have copied: all except those that stay where both sides have them. */
function listSourceWords(
  doc: Y.Doc,
  segments: readonly Segment[],
  side: 0 | 1,
  isPatched: Uint8Array,
): readonly (Word & { readonly authors: readonly string[] })[] {
  const saved = parseVersion(readBase(doc).savedVersion)?.vector
  const authors: string[] = []
  const isSource: boolean[] = []
  for (const { client, clock, index, base, sides, joined } of segments) {
    const writer = getWriters(doc).get(String(client))
    const savedEnd = saved?.get(client) ?? 0
    for (let at = 0; at < sides[side].length; at++) {
      authors.push(typeof writer === 'string' && clock + at >= savedEnd ? writer : '')
      isSource.push(base === '' || joined === '' || isPatched[index + at] === 1)
    }
  }
  return locateWords(segments.map(({ sides }) => sides[side]).join(''))
    .filter(({ from, to }) => isSource.slice(from, to).includes(true))
    .map((word) => ({ ...word, authors: authors.slice(word.from, word.to) }))
}

/** @returns the author of each character of the words, by offset, or undefined if a word has no unique source. */
function traceWords(
  words: readonly Word[],
  sides: readonly ReturnType<typeof listSourceWords>[],
): ReadonlyMap<number, string> | undefined {
  const traced = new Map<number, string>()
  const pending = new Set(words)
  for (const [before, after] of contexts) {
    const toKey = ({ all, at, text }: Word): string =>
      `${text} ${all.slice(Math.max(0, at - before), at + after + 1).join(' ')}`
    const wanted = new Set([...pending].map(({ text }) => text))
    const sources = Map.groupBy(
      sides.flat().filter(({ text }) => wanted.has(text)),
      toKey,
    )
    for (const [key, same] of Map.groupBy([...pending], toKey)) {
      const [source, ...others] = sources.get(key) ?? []
      if (source === undefined) continue
      // If both sides have typed the same phrase, either is its author.
      const alternatives = others.filter(({ all }) => all === source.all || before + after === 0)
      if (alternatives.some(({ authors }) => authors.join() !== source.authors.join()))
        return undefined
      for (const word of same) {
        for (const [at, account] of source.authors.entries()) traced.set(word.from + at, account)
        pending.delete(word)
      }
    }
  }
  return pending.size === 0 ? traced : undefined
}

/** @returns undefined if it is uncertain who wrote a word that the repair would insert. */
export function planRepair(
  doc: Y.Doc,
  segments: readonly Segment[],
  passages: readonly JoinedPassage[],
): Repair | undefined {
  const patches = passages.flatMap(listPatches)
  if (patches.every(([, , text]) => text === '')) return { patches, insertions: [] }
  const joined = segments.map((each) => each.joined).join('')
  const repaired = patchText(joined, patches)
  const isPatched = new Uint8Array(joined.length)
  const isInserted = new Uint8Array(repaired.length)
  let shift = 0
  const added = patches.map(([from, to, text]) => {
    const start = from + shift
    isPatched.fill(1, from, to)
    isInserted.fill(1, start, start + text.length)
    shift += text.length - (to - from)
    return { index: from, start, text }
  })
  const authors = traceWords(
    locateWords(repaired).filter(({ from, to }) => isInserted.subarray(from, to).includes(1)),
    mapSides((side) => listSourceWords(doc, segments, side, isPatched)),
  )
  if (authors === undefined) return undefined
  const insertions: Insertion[] = []
  for (const { index, start, text } of added) {
    // Whitespace goes with the word before it, or else with the first one.
    let account = authors.get(start + Math.max(0, text.search(/\S/))) ?? ''
    for (let at = 0; at < text.length; at++) {
      account = authors.get(start + at) ?? account
      const last = insertions.at(-1)
      if (last?.index === index && last.account === account) last.text += text.charAt(at)
      else insertions.push({ index, account, text: text.charAt(at) })
    }
  }
  return { patches, insertions }
}

/** The ids between which Yjs inserts: directly before the next visible character. */
function findNeighbours(doc: Y.Doc, text: Y.Text, index: number): readonly unknown[] {
  const right = Y.createRelativePositionFromTypeIndex(text, index).item
  if (right === null) return [Y.getTypeChildren(text).at(-1)?.lastId, right]
  const { id, left } = Y.getItem(doc.store, right)
  return [right.clock > id.clock ? Y.createID(right.client, right.clock - 1) : left?.lastId, right]
}

/** An insertion's client id is a hash of its Yjs item, so that even servers in different states insert the text once. */
export function applyRepair(
  doc: Y.Doc,
  field: TextName,
  { patches, insertions }: Repair,
  credit: Credit,
): void {
  if (patches.length === 0) return
  const text = doc.getText(field)
  const isSeparate = insertions.length <= separateInsertionsMax
  const toKey = (each: Insertion): unknown => (isSeparate ? each : each.account)
  const applied = new Set<unknown>()
  for (const [key, account] of new Map(insertions.map((each) => [toKey(each), each.account]))) {
    let shift = 0
    const batch = insertions.flatMap((each): Patch[] => {
      if (applied.has(toKey(each))) shift += each.text.length
      return toKey(each) === key ? [[each.index + shift, each.index + shift, each.text]] : []
    })
    const items = isSeparate
      ? batch.map(([index, , insert]) => [findNeighbours(doc, text, index), insert])
      : [encodeUpdate(doc), batch]
    const client = deriveClient(['repair', field, JSON.stringify(items)])
    writeAs(doc, client, () => {
      applyPatches(text, batch)
      getRepairs(doc).set(String(client), true)
    })
    if (account !== '') credit(client, account)
    applied.add(key)
  }
  let inserted = 0
  applyPatches(
    text,
    patches.map(([from, to, { length }]) => [from + (inserted += length), to + inserted, '']),
  )
}
