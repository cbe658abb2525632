/** Yjs knows on which line each edit was made, whereas the merge guesses that from similar words. */

import { listIndexes } from '../../../../buckets/text/hunks.ts'
import { findSimilarPairs } from '../../../../buckets/text/similarity.ts'
import { findWords } from '../../../../buckets/text/tokens.ts'
import { firstServerClient } from '../yjs-items.ts'
import {
  assignSide,
  findLineRange,
  isUnchanged,
  listChanges,
  readChanged,
  readTexts,
  sliceSegments,
  splitEdits,
  type Edit,
  type Segment,
} from './align-sides.ts'
import { cutCharsMin } from './crossed-cuts.ts'
import { findFirst, mapSides } from './passages.ts'

/** A line that is this similar to another may be a version of it. */
const versionSimilarityMin = 0.5

/** The edits that touch a line, or a break between lines, which both sides have touched. */
function findContested(edits: readonly Edit[]): ReadonlySet<Edit> {
  const lines = [...readTexts(edits.flat()).base.matchAll(/\n+|[^\n]+/g)]
  const locate = (offset: number): number => findFirst(lines, ({ index }) => index > offset)
  const touched = mapSides(() => new Set<number>())
  let end = 0
  const changes = edits.flatMap((edit) => {
    const first = locate(end - 1)
    end += readTexts(edit).base.length
    return mapSides((side) => {
      const near = listChanges(edit, side).length > 0 ? listIndexes([first, locate(end) + 1]) : []
      for (const line of near) touched[side].add(line)
      return { edit, near }
    })
  })
  const isContested = (line: number): boolean => touched.every((all) => all.has(line))
  return new Set(changes.filter(({ near }) => near.some(isContested)).map(({ edit }) => edit))
}

/** Pairs a side's deletions with its similar insertions. */
function listPossibleMoves(edits: readonly Edit[], side: 0 | 1) {
  const listLines = (change: 'deleted' | 'inserted') =>
    edits.flatMap((edit) => {
      const lines = readChanged(edit, side)[change].split('\n')
      const isLong = lines.length > 1 || lines.join('').length >= cutCharsMin
      return lines.map((line) => ({ edit, isLong, words: findWords(line) }))
    })
  const cuts = listLines('deleted')
  const pastes = listLines('inserted')
  return findSimilarPairs(
    cuts.map(({ words }) => words),
    pastes.map(({ words }) => words),
  ).flatMap(({ from, to }) => {
    const [cut, paste] = [cuts[from], pastes[to]]
    return cut && paste ? { from: cut.edit, to: paste.edit, isCut: cut.isLong && paste.isLong } : []
  })
}

/** Whether the two sides' changes overlap or touch. */
const isCrossed = (edit: Edit): boolean =>
  mapSides((side) => listChanges(edit, side).length > 0).every(Boolean)

/** Yjs keeps both sides' insertions at one position, in any order. That can repeat text, or put words after a new line. */
function hasCrossedInsertions(edit: Edit): boolean {
  const { base, sides, joined } = readTexts(edit)
  const hasNewLine = findWords(base).length === 0 && joined.includes('\n')
  return (
    sides.every((side) => side !== base && side !== '') && (sides[0] === sides[1] || hasNewLine)
  )
}

/** Edits on the same line have one result. */
function extendToLines(segments: readonly Segment[], edits: readonly Edit[]): Segment[][] {
  const { joined } = readTexts(segments)
  let end = -1
  return edits.flatMap((edit) => {
    const from = edit[0]?.index ?? 0
    const to = from + readTexts(edit).joined.length
    if (to <= end) return []
    const range = findLineRange(joined, from, to)
    end = range[1]
    return [sliceSegments(segments, ...range)]
  })
}

/** The old and new text of each line that a side has replaced with a similar one. */
function listRewordedLines(lines: readonly Segment[], side: 0 | 1): readonly string[] {
  const { deleted, inserted } = readChanged(lines, side)
  if (deleted === '' || inserted === '') return []
  const { base, sides } = readTexts(lines)
  const [before, after] = [base.split('\n'), sides[side].split('\n')]
  return findSimilarPairs(
    before.map((line) => findWords(line)),
    after.map((line) => findWords(line)),
  ).flatMap(({ from, to, similarity }) => {
    const [old = '', now = ''] = [before[from], after[to]]
    return similarity >= versionSimilarityMin && old !== now ? [old, now] : []
  })
}

/**
 * Ana moves “Step 3” up and renumbers the steps, so another heading now reads “Step 3”. If Ben's edit of that line touches
 * her own, neither the join nor the merge can tell which of her lines he means.
 */
export function hasAmbiguousLine(segments: readonly Segment[]): boolean {
  const edits = splitEdits(segments).filter((edit) => !edit.some(isUnchanged))
  const crossed = new Set(
    extendToLines(segments, edits.filter(isCrossed)).flatMap((lines) =>
      readTexts(lines).base.split('\n'),
    ),
  )
  if (crossed.size === 0) return false
  return mapSides((side) => {
    const present = new Set(readTexts(segments).sides[side].split('\n'))
    return extendToLines(segments, edits)
      .flatMap((lines) => listRewordedLines(lines, side))
      .some((line) => crossed.has(line) && present.has(line))
  }).includes(true)
}

/** A server derives its edits from a diff, which may disguise a move. */
const isDerived = (edit: Edit): boolean =>
  edit.some(({ client, base, sides }) => client >= firstServerClient && !base && sides.join(''))

/**
 * Hides all edits from the merge, except in contested lines and where their text may have gone.
 *
 * @returns `movable`: the edits between which a repair may move words. Undefined if no line is contested.
 */
export function narrowToContested(
  aligned: readonly Segment[],
): Record<'segments' | 'movable', readonly Segment[]> | undefined {
  const edits = splitEdits(aligned)
  const contested = findContested(edits)
  if (contested.size === 0) return undefined
  const moves = mapSides((side) => listPossibleMoves(edits, side)).flat()
  const outgoing = moves.filter(({ from }) => contested.has(from))
  const targets = new Set([
    ...contested,
    ...edits.filter(isDerived),
    ...outgoing.map(({ to }) => to),
  ])
  // A target may be the paste of another, similar line.
  const sources = new Set(moves.flatMap(({ from, to }) => (targets.has(to) ? [from] : [])))
  // Only an edit in or next to the cut text has to follow it.
  const crossed = new Set(edits.filter(isCrossed))
  const moved = new Set(
    outgoing.flatMap(({ from, to, isCut }) => (isCut && crossed.has(from) ? [from, to] : [])),
  )
  return {
    segments: edits.flatMap((edit) =>
      targets.has(edit) || sources.has(edit) ? edit : edit.map((each) => assignSide(each)),
    ),
    movable: edits
      .filter((edit) => moved.has(edit) || isDerived(edit) || hasCrossedInsertions(edit))
      .flat(),
  }
}
