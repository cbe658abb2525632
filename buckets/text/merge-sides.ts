/**
 * Merges like `mergeText`, but returns the result for each way to decide the conflicts, so that an author can choose
 * one without losing unrelated edits. Pure. With ¶ as a paragraph break:
 *
 *               input                      result
 *     base      Red boats. ¶ At dawn.      Red boats. ¶ At noon.
 *     earlier   Blue boats. ¶ At noon.     Blue boats. ¶ At noon.
 *     later     Green boats. ¶ At dawn.    Green boats. ¶ At noon.
 */

import { align } from './alignment.ts'
import type { Range } from './hunks.ts'
import { parseLines } from './lines.ts'
import { mergeLine, showSide } from './merge-text.ts'
import { laterWins, mergeUnits, type Conflict } from './merge-units.ts'
import { joinPieces, type Piece } from './pieces.ts'
import { createBudgets, mapThree, mergeTrivially, type Three } from './regions.ts'
import { chooseShownSides } from './shown-sides.ts'

/** A conflict, as characters [from, to) of each result. It spans all of its linked regions. */
export type ConflictSpan = Three<Range> & Conflict

export interface MergedSides {
  /** Each has all clean edits, and its own text in every conflict. */
  readonly texts: Three<string>
  readonly conflicts: readonly ConflictSpan[]
}

/** Treats all differences as one conflict. */
export function leaveUnmerged(texts: Three<string>): MergedSides {
  const ranges = mapThree((name): Range => [0, texts[name].length])
  return { texts, conflicts: [{ ...ranges, ...laterWins }] }
}

/** Finds the characters of each region. A region without pieces ends before it starts, at its two neighbours. */
function locateRegions(text: string, regions: readonly (readonly Piece[])[]): readonly Range[] {
  const visible = /\S/g
  let end = 0
  return regions.map((pieces) => {
    visible.lastIndex = end
    const start = visible.exec(text)?.index ?? text.length
    for (const piece of pieces) end = text.indexOf(piece.text, end) + piece.text.length
    return [start, end]
  })
}

export function mergeForEachSide(versions: Three<string>): MergedSides {
  const trivial = mergeTrivially(versions)
  if (trivial !== undefined) return { texts: mapThree(() => trivial), conflicts: [] }
  const budgets = createBudgets()
  const alignment = align(versions, parseLines, createBudgets())
  if (alignment === undefined) return leaveUnmerged(versions)
  const merged = mergeUnits(alignment, (line) => mergeLine(line, budgets))
  const outcomes = chooseShownSides(alignment, merged)
  const pieces = mapThree((name) =>
    outcomes.map((outcome) =>
      'pieces' in outcome ? outcome.pieces : showSide(alignment, outcome.region, name),
    ),
  )
  const texts = mapThree((name) => joinPieces(alignment.texts, pieces[name].flat(), '\n'))
  const located = mapThree((name) => locateRegions(texts[name], pieces[name]))
  const conflicts = new Map<unknown, ConflictSpan>()
  for (const [at, outcome] of outcomes.entries()) {
    if ('pieces' in outcome) continue
    const { links, shown } = outcome
    const first = conflicts.get(links)
    const ranges = mapThree((name): Range => {
      const [from, to] = located[name][at] ?? [0, 0]
      return [first?.[name][0] ?? from, to]
    })
    conflicts.set(links, { ...ranges, shown })
  }
  return { texts, conflicts: [...conflicts.values()] }
}
