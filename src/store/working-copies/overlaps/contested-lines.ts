/** Yjs knows on which line each edit was made, whereas the merge guesses that from similar words. */

import { listIndexes } from '../../../../buckets/text/hunks.ts'
import { findSimilarPairs } from '../../../../buckets/text/similarity.ts'
import { findWords } from '../../../../buckets/text/tokens.ts'
import { groupBy } from '../../../common/group-by.ts'
import { firstServerClient } from '../yjs-items.ts'
import {
  assignSide,
  findLineRange,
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
  const pairs = findSimilarPairs(
    cuts.map(({ words }) => words),
    pastes.map(({ words }) => words),
  ).flatMap(({ from, to, similarity }) => {
    const [cut, paste] = [cuts[from], pastes[to]]
    return cut && paste ? { cut, paste, similarity } : []
  })
  const copies = groupBy(
    pairs.flatMap(({ cut, paste, similarity }) =>
      similarity < versionSimilarityMin ? [] : [cut, paste],
    ),
    (line) => line,
  )
  const retyped = new Set(
    pairs.flatMap(({ cut, paste }) => (cut.edit === paste.edit ? [cut.edit] : [])),
  )
  return pairs.map(({ cut, paste }) => {
    // Text that was retyped in place has not moved, and its lines may be renumbered.
    const isCertain =
      !retyped.has(cut.edit) ||
      (cut.edit === paste.edit && [cut, paste].every((line) => (copies.get(line) ?? []).length < 2))
    return { from: cut.edit, to: paste.edit, isCut: cut.isLong && paste.isLong && isCertain }
  })
}

/** Yjs keeps both sides' insertions at one position, in any order. That can repeat text, or put words after a new line. */
function hasCrossedInsertions(edit: Edit): boolean {
  const { base, sides, joined } = readTexts(edit)
  const hasNewLine = findWords(base).length === 0 && joined.includes('\n')
  return (
    sides.every((side) => side !== base && side !== '') && (sides[0] === sides[1] || hasNewLine)
  )
}

/**
 * Ana changes “Step 1” to “Step 2”, and writes a new “Step 1”. If Ben's edit touches her own, neither the join nor the merge
 * can tell which of her lines he means.
 */
export function hasAmbiguousLine(segments: readonly Segment[]): boolean {
  const { sides, joined } = readTexts(segments)
  const present = mapSides((side) => new Set(sides[side].split('\n')))
  return splitEdits(segments).some((edit) => {
    if (mapSides((side) => listChanges(edit, side).length).includes(0)) return false
    const from = edit[0]?.index ?? 0
    const to = from + readTexts(edit).joined.length
    const lines = sliceSegments(segments, ...findLineRange(joined, from, to))
    const texts = readTexts(lines)
    return mapSides((side) => {
      const { deleted, inserted } = readChanged(lines, side)
      if (deleted === '' || inserted === '') return false
      const repeated = texts.base.split('\n').filter((line) => present[side].has(line))
      return findSimilarPairs(
        repeated.map((line) => findWords(line)),
        texts.sides[side].split('\n').map((line) => findWords(line)),
      ).some(({ similarity }) => similarity >= versionSimilarityMin && similarity < 1)
    }).includes(true)
  })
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
  const moved = new Set(outgoing.flatMap(({ from, to, isCut }) => (isCut ? [from, to] : [])))
  return {
    segments: edits.flatMap((edit) =>
      targets.has(edit) || sources.has(edit) ? edit : edit.map((each) => assignSide(each)),
    ),
    movable: edits
      .filter((edit) => moved.has(edit) || isDerived(edit) || hasCrossedInsertions(edit))
      .flat(),
  }
}
