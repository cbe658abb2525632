/**
 * Checks the text that Yjs has joined from two concurrent states, in each passage that both have changed.
 *
 *     it equals the three-way merge      nothing happens
 *     it repeats an identical edit       one copy is deleted
 *     otherwise                          the passage is an overlap
 *
 * The order of the sides does not matter, so servers that make the same join make the same changes.
 */

import * as Y from 'yjs'

import { sortedUnique } from '../../../../buckets/lattice.ts'
import { splitWords } from '../../../../buckets/text/hunks.ts'
import { applyUpdate, textNames, type TextName } from '../../../common/collaboration/document.ts'
import { groupBy } from '../../../common/group-by.ts'
import type { Overlap } from '../../blog/blog.ts'
import type { Content } from '../content.ts'
import { indexDeletedText } from '../deleted-text.ts'
import { readVector, type Vector } from '../versions.ts'
import { applyPatches, deriveClient, isDeletedEntry, writeAs } from '../yjs-items.ts'
import {
  alignSides,
  listChanges,
  listRuns,
  listSharedPassages,
  type Run,
  type Segment,
} from './align-sides.ts'
import { isSameText, listChoices, mapSides, mergeCleanly, type Pair } from './passages.ts'
import { collectOverlaps, createOverlap, readRecords, type Authors } from './records.ts'

/** The most spaces to insert into one passage. Each adds a client to the state vector. */
const spacesMax = 10

export interface Side extends Readonly<Record<TextName, readonly Run[]>> {
  readonly vector: Vector
}

export function readSide(doc: Y.Doc, vector: Vector = readVector(doc)): Side {
  const read = (name: TextName) => listRuns(doc.getText(name), vector)
  return { vector, title: read('title'), body: read('body') }
}

/** @param updates - together, a whole document. */
export function decodeSide(updates: readonly string[]): Side {
  const doc = new Y.Doc()
  for (const update of updates) applyUpdate(doc, update)
  return readSide(doc)
}

/** The content with the title and body that one side had before the join. */
export function withSide(content: Content, side: Side): Content {
  const read = (name: TextName): string => side[name].map(({ text }) => text).join('')
  const changes = { ...content.changes, title: read('title'), body: read('body') }
  return { ...content, changes, overlaps: [] }
}

function readTexts(segments: readonly Segment[]) {
  const concat = (read: (segment: Segment) => string): string => segments.map(read).join('')
  return {
    base: concat(({ base }) => base),
    sides: mapSides((side) => concat(({ sides }) => sides[side])),
    joined: concat(({ joined }) => joined),
  }
}

function mergeSegments(segments: readonly Segment[]): string | undefined {
  const { base, sides } = readTexts(segments)
  return mergeCleanly(base, sides)
}

const isInsertion = ({ base, joined }: Segment): boolean => base === '' && joined !== ''

/** @returns the insertions without which the joined text is `merged`, or undefined if there are no such insertions. */
function findRepeats(segments: readonly Segment[], merged: string): readonly Segment[] | undefined {
  const [lower = [], higher = []] = mapSides((side) =>
    listChanges(segments, side).filter(isInsertion),
  ).toSorted((a, b) => (a[0]?.client ?? 0) - (b[0]?.client ?? 0))
  // Each place is a stretch of changes with no unchanged space in it.
  let place = 0
  const places = [
    ...groupBy(segments, ({ base, joined }) =>
      base !== '' && /\s/.test(joined) ? (place += 2) - 1 : place,
    ).values(),
  ]
  const identical = new Set(places.filter((each) => isSameText(...readTexts(each).sides)).flat())
  const [lowerCopies, higherCopies] = mapSides((at) =>
    (at === 0 ? lower : higher).filter((each) => identical.has(each)),
  )
  return [[], higherCopies, lowerCopies, higher, lower].find((candidates) => {
    const dropped = new Set(candidates)
    return isSameText(merged, readTexts(segments.filter((each) => !dropped.has(each))).joined)
  })
}

/** Typing inserts at one place. Formatting inserts at two, and a paragraph break between them would expose its delimiters. */
function insertsAtOnePlace(segments: readonly Segment[], side: 0 | 1): boolean {
  const isOwn = (segment: Segment): boolean => isInsertion(segment) && segment.sides[side] !== ''
  return segments
    .slice(segments.findIndex(isOwn), segments.findLastIndex(isOwn))
    .every(({ base }) => base === '')
}

/** Whether each side has only typed at one place, and the join has left every word whole. */
function onlyAddsWords(segments: readonly Segment[]): boolean {
  const { base, sides, joined } = readTexts(segments)
  const replaces = segments.some(
    (each, at) =>
      isInsertion(each) && [at - 1, at + 1].some((next) => segments[next]?.joined === ''),
  )
  const kept = readTexts(segments.filter((each) => !isInsertion(each))).joined
  const words = new Set(sides.flatMap(splitWords))
  return (
    !replaces &&
    kept === base &&
    mapSides((side) => insertsAtOnePlace(segments, side)).every(Boolean) &&
    splitWords(joined).every((word) => word.trim() === '' || words.has(word))
  )
}

const isOneWord = (left: string, right: string): boolean =>
  /^\S\S$/.test(left + right) && splitWords(left + right).length === 1

/** Finds where one side's word runs into the other's, as in "67". Each result lists the segments from one to the other. */
function findFusedWords(segments: readonly Segment[]): readonly (readonly Segment[])[] {
  const { sides } = readTexts(segments)
  const offsets: [number, number] = [0, 0]
  const fused = []
  let last: { readonly at: number; readonly side: number; readonly char: string } | undefined
  for (const [at, segment] of segments.entries()) {
    const { joined } = segment
    const side = segment.sides[0] === '' ? 1 : 0
    const isBoundary = (offset: number): boolean =>
      isInsertion(segment) && !isOneWord(sides[side].charAt(offset - 1), sides[side].charAt(offset))
    if (
      last?.side === 1 - side &&
      isBoundary(offsets[side]) &&
      isOneWord(last.char, joined.charAt(0))
    )
      fused.push(segments.slice(last.at, at + 1))
    for (const each of [0, 1] as const) offsets[each] += segment.sides[each].length
    if (joined !== '')
      last = isBoundary(offsets[side]) ? { at, side, char: joined.slice(-1) } : undefined
  }
  return fused
}

/** The client id is a hash of the neighbouring characters' ids, so that every server inserts the very same space. */
function separateWords(
  doc: Y.Doc,
  field: TextName,
  fused: readonly Segment[],
  index: number,
): void {
  const ends = fused.slice(0, -1).map(({ client, clock, length }) => [client, clock + length])
  const starts = fused.slice(1).map(({ client, clock }) => [client, clock])
  const client = deriveClient(['space', ...[ends, starts].flatMap((ids) => [ids[0], ids.at(-1)])])
  writeAs(doc, client, () => doc.getText(field).insert(index, ' '))
}

/**
 * Call after reverting the insertions of losing steps (`../base.ts`).
 *
 * @param authors - who made each side's changes anywhere in the document.
 * @param mayBeLive - these may be the first keystrokes of live typing, which often cross at the end of the text.
 */
export function checkJoin(
  doc: Y.Doc,
  sides: Pair<Side>,
  authors: Pair<Authors>,
  mayBeLive: boolean,
): Overlap[] {
  const [steps, writers] = [doc.getMap('steps'), doc.getMap('writers')]
  const reported = mayBeLive ? readRecords(doc) : []
  const deletedBySteps = indexDeletedText(doc)
  const isReverted = ({ client }: Segment): boolean => isDeletedEntry(steps, String(client))
  const isImported = (change: Segment): boolean =>
    change.base === ''
      ? steps.has(String(change.client)) || isReverted(change)
      : deletedBySteps.get(change.client)?.has(change.clock) === true

  function findAuthors(typed: readonly Segment[], all: Authors): Authors {
    const inserters = typed
      .filter(isInsertion)
      .map(({ client }) => writers.get(String(client)))
      .filter((account) => typeof account === 'string')
    return typed.length > 0 && inserters.length === 0
      ? all
      : { ...all, writers: sortedUnique(inserters) }
  }

  function checkField(field: TextName): Overlap[] {
    const text = doc.getText(field)
    const aligned = alignSides(
      text,
      mapSides((side) => sides[side][field]),
      mapSides((side) => sides[side].vector),
    )
    const initialLength = text.length
    /** Passages are handled in order, so every change so far lies before the segment. */
    const locate = (segment?: Segment): number =>
      (segment?.index ?? 0) + text.length - initialLength
    return collectOverlaps(listSharedPassages(aligned), (segments) => {
      const changes = mapSides((side) => listChanges(segments, side))
      const typed = mapSides((side) => changes[side].filter((change) => !isImported(change)))
      // Outside edits are merged with each other as revisions.
      if (typed.flat().length === 0) return undefined
      const merged = mergeSegments(segments)
      if (mayBeLive && merged === undefined && onlyAddsWords(segments)) return undefined
      if (merged !== undefined) {
        // What a losing step inserted is missing until it is imported again.
        const kept = segments.filter((each) => each.base !== '' || !isReverted(each))
        const expected = kept.length < segments.length ? mergeSegments(kept) : merged
        const repeats = findRepeats(kept, expected ?? merged)
        if (repeats !== undefined) {
          if (repeats.length > 0)
            applyPatches(
              text,
              repeats.map((each) => [locate(each), locate(each) + each.length, '']),
            )
          return undefined
        }
      }
      const [start, texts] = [locate(segments[0]), readTexts(segments)]
      // Each further keystroke would add another pair of versions.
      const isReported = reported.some(
        (each) =>
          each.field === field &&
          each.range[0] <= start &&
          start + texts.joined.length <= each.range[1],
      )
      if (isReported) return undefined
      for (const fused of findFusedWords(segments).slice(0, spacesMax)) {
        const index = locate(fused.at(-1))
        separateWords(doc, field, fused, index)
        texts.joined = `${texts.joined.slice(0, index - start)} ${texts.joined.slice(index - start)}`
      }
      const cause = changes
        .map((all) => all.find(isInsertion) ?? all[0])
        .map((first) => [first?.client, first?.clock].join())
        .sort()
      const by = mapSides((side) => findAuthors(typed[side], authors[side]))
      return createOverlap(field, listChoices({ ...texts, start }), by, cause)
    })
  }

  return textNames.flatMap(checkField)
}
