/** A three-way merge for text that is still being edited. It aligns like `mergeText`, but keeps both sides of a conflict. */

import { align, type Alignment, type Unit } from './alignment.ts'
import { rangeSize, trimCommonEnds } from './hunks.ts'
import { parseLines, parseSourceLines } from './lines.ts'
import { mergeLine } from './merge-text.ts'
import { alignTokens, mergePart, mergeTokens } from './merge-tokens.ts'
import { mergeUnit, mergeUnits } from './merge-units.ts'
import { createPiece, joinPieces, type Piece } from './pieces.ts'
import {
  createBudgets,
  mapBoth,
  mapThree,
  mergeTrivially,
  otherSide,
  sideNames,
  type Both,
  type Region,
  type SideName,
  type Three,
} from './regions.ts'
import { isBlank, parseSentences, splitTokens } from './tokens.ts'

export interface CombinedText {
  readonly text: string
  /** The edits conflict, so the result needs review. Two insertions at one position do not count. */
  readonly hasOverlap: boolean
}

/** The lines or sentences that each side inserted at one position. */
type Insertions = Both<readonly string[]>

type Combine = (texts: Three<string>) => string

/**
 * If `ours` changes "100 euros" to "150 euros" and `theirs` to "200 euros", the result is "150 200 euros".
 *
 * @param ours - the text that is being edited. This file calls it `earlier`, whenever it was typed.
 * @param theirs - the incoming edit, called `later`.
 */
export function mergeKeepingBoth(base: string, ours: string, theirs: string): CombinedText {
  const texts = { base, earlier: ours, later: theirs }
  const combined = combineTexts(texts, parseLines)
  if (!combined.hasOverlap) return combined
  // Keeping both versions of a wrapped paragraph also repeats the lines on which the edits do not overlap.
  const { text } = combineTexts(texts, parseSourceLines)
  return countVisible(text) < countVisible(combined.text) ? { text, hasOverlap: true } : combined
}

const countVisible = (text: string): number => text.replace(/[ \t\n]+/g, '').length

function combineTexts(versions: Three<string>, parseText: typeof parseLines): CombinedText {
  const budgets = createBudgets()
  let hasOverlap = false

  // The first token gets a space before it like the others, because it may not stay first.
  const combineTokens = (texts: Three<string>): string =>
    alignTokens(
      mapThree((name) => ` ${texts[name]}`),
      budgets,
    )
      .map((part) => {
        const text = mergePart(part) ?? applyBesideInsertion(part)
        hasOverlap ||= text === undefined && !isBlank(part.base)
        return text ?? concatenate(part)
      })
      .join('')
      .trimStart()

  const combineUnits =
    (parse: typeof parseLines, separator: string, merge: typeof mergeLine, combine: Combine) =>
    (texts: Three<string>): string => {
      const alignment = align(texts, parse, budgets)
      if (alignment === undefined) {
        hasOverlap = true
        return concatenateChanges(texts)
      }
      // The cursor does not follow a move, so further typing would land in the wrong place.
      hasOverlap ||= alignment.units.base.some(
        (unit) => isMovedByThem(alignment, unit) && unit.texts.earlier !== unit.texts.base,
      )
      const pieces = mergeUnits(alignment, (unit) => merge(unit, budgets)).flatMap((outcome) => {
        if ('pieces' in outcome) return outcome.pieces
        const { region, links } = outcome
        // For a unit that stayed in place, `combine` decides.
        hasOverlap ||= links.length > 0 || region.hunks.some((hunk) => rangeSize(hunk.base) > 0)
        return keepUnitsOfBothSides(alignment, region, combine)
      })
      return joinPieces(alignment.texts, pieces, separator)
    }

  const combineSentences = combineUnits(parseSentences, ' ', mergeTokens, combineTokens)
  const combineLines = combineUnits(parseText, '\n', mergeLine, combineSentences)
  const text = mergeTrivially(versions) ?? combineLines(versions)
  return { text, hasOverlap }
}

const isMovedByThem = (alignment: Alignment, unit: Unit): boolean =>
  alignment.isMoved(unit, 'later') && !alignment.isMoved(unit, 'earlier')

const isAddedUnit = ({ at }: Unit): boolean => at.base === undefined

function listAdded(alignment: Alignment, region: Region): Insertions {
  return mapBoth((side) =>
    alignment
      .unitsIn(region, side)
      .filter(isAddedUnit)
      .map(({ texts }) => texts[side] ?? ''),
  )
}

/** Finds the side whose insertion can be dropped, because the other side's insertion contains it. */
const findRedundant = (added: Insertions): SideName | undefined =>
  sideNames.find((side) =>
    splitAroundPart(added[otherSide(side)].join('\n'), added[side].join('\n')),
  )

/** Keeps every unit that either side wrote or edited, once. */
function keepUnitsOfBothSides(
  alignment: Alignment,
  region: Region,
  combine: Combine,
): readonly Piece[] {
  const added = listAdded(alignment, region)
  const redundant = findRedundant(added)
  const ours = new Set<string | undefined>(redundant ? [] : added.earlier)
  const isKept = (unit: Unit, side: SideName): boolean => {
    const { texts } = unit
    if (isAddedUnit(unit)) {
      // Two different insertions can share short lines, such as code fences.
      const isRepeated = ours.has(texts.later) && alignment.words(unit, side).length > 1
      return side !== redundant && !isRepeated
    }
    if (texts[otherSide(side)] === undefined) return texts[side] !== texts.base
    return side === (isMovedByThem(alignment, unit) ? 'later' : 'earlier')
  }
  return sideNames.flatMap((side) =>
    alignment
      .unitsIn(region, side)
      .filter((unit) => isKept(unit, side))
      .map((unit) => createPiece(mergeUnit(alignment, unit, side, combine), unit.at, region)),
  )
}

/** The text around `part`, if `whole` contains it without splitting a token. */
function splitAroundPart(whole: string, part: string): readonly [string, string] | undefined {
  const at = whole.endsWith(part) ? whole.length - part.length : whole.indexOf(part)
  if (at < 0) return undefined
  const before = whole.slice(0, at)
  const after = whole.slice(at + part.length)
  return joinsTokens(before, part) || joinsTokens(part, after) ? undefined : [before, after]
}

function joinsTokens(left: string, right: string): boolean {
  const boundary = left.slice(-1) + right.slice(0, 1)
  return boundary.length === 2 && !isBlank(boundary) && splitTokens(boundary).length === 1
}

/** Merges the edits if one side only inserted text next to the tokens that the other side changed. */
function applyBesideInsertion(part: Three<string>): string | undefined {
  const around = mapBoth((side) => splitAroundPart(part[side], part.base))
  const side = sideNames.find((name) => around[name] && !around[otherSide(name)])
  if (side === undefined) return undefined
  const [before = '', after = ''] = around[side] ?? []
  const changed = part[otherSide(side)]
  const inserted = splitTokens(`${before} ${after}`).filter((token) => !isBlank(token))
  const tokens = new Set(splitTokens(changed))
  // A token that occurs on both sides may be the same insertion, or another copy of the changed text.
  const isDoubtful =
    inserted.some((token) => tokens.has(token)) || (before + after).includes(part.base.trim())
  return isDoubtful || joinsTokens(before, changed) || joinsTokens(changed, after)
    ? undefined
    : before + changed + after
}

/** For texts that are too large to align: keeps both versions of everything between their common start and end. */
function concatenateChanges(texts: Both<string>): string {
  const tokens = mapBoth((side) => splitTokens(texts[side]))
  const changed = trimCommonEnds(tokens)
  const [from, to] = changed.later
  const both = concatenate(mapBoth((side) => tokens[side].slice(...changed[side]).join('')))
  return tokens.later.toSpliced(from, to - from, both).join('')
}

function concatenate({ earlier, later }: Both<string>): string {
  if (splitAroundPart(later, earlier.trim())) return later
  if (splitAroundPart(earlier, later.trim())) return earlier
  const hasSameEnd = /[.,;:!?]$/.test(earlier) && earlier.at(-1) === later.at(-1)
  const first = hasSameEnd && !later.startsWith('\n') ? earlier.slice(0, -1) : earlier
  return first + (joinsTokens(first, later) ? ' ' : '') + later
}
