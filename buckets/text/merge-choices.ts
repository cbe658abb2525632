/**
 * Finds the result of choosing each side of a conflict. A conflict covers whole lines, but a choice decides only the
 * sentences in which the edits collide. Pure.
 *
 *               input                                result
 *     base      It costs 5. We open at six.
 *     earlier   It costs 6. We open at ten.          It costs 6. We open at ten.
 *     later     It costs 7. We open at six.          It costs 7. We open at ten.
 */

import { align } from './alignment.ts'
import { parseLines } from './lines.ts'
import { findLinks } from './links.ts'
import { listPieces, mergeLine } from './merge-text.ts'
import { mergeUnits } from './merge-units.ts'
import { joinPieces } from './pieces.ts'
import { createBudgets, mapBoth, type Both, type Three } from './regions.ts'

/** Linked lines, such as the ends of a move, cannot be decided separately, so they keep their whole sides. */
export function mergeChoices(versions: Three<string>): Both<string> {
  const sides = mapBoth((side) => versions[side])
  const alignment = align(versions, parseLines, createBudgets())
  if (alignment === undefined || findLinks(alignment).length > 0) return sides
  const choices = mapBoth((side) => {
    const budgets = createBudgets()
    const outcomes = mergeUnits(alignment, (line) => mergeLine(line, budgets, side))
    const text = joinPieces(alignment.texts, listPieces(alignment, outcomes, side), '\n')
    return text.trim() === sides[side].trim() ? sides[side] : text
  })
  // If nothing collides here, the conflict has its cause outside these lines.
  return choices.earlier.trim() === choices.later.trim() ? sides : choices
}
