/** A three-way merge for text that is still being edited. Unlike `mergeText`, it keeps both sides of an overlap. */

import { splitLines, splitWords } from './hunks.ts'
import { budgets, threeWay } from './merge-text.ts'

type Sides = readonly [base: string, ours: string, theirs: string]

export interface CombinedText {
  readonly text: string
  /** Both sides changed the same words, so the result needs review. */
  readonly hasOverlap: boolean
}

export function mergeKeepingBoth(...sides: Sides): CombinedText {
  const [base, ours, theirs] = sides
  if (ours === theirs || theirs === base) return { text: ours, hasOverlap: false }
  if (ours === base) return { text: theirs, hasOverlap: false }
  const wordBudgets = budgets()
  return mergeTokens(sides, splitLines, budgets(), (lines) =>
    mergeTokens(lines, splitWords, wordBudgets, combine),
  )
}

function mergeTokens(
  sides: Sides,
  split: (text: string) => readonly string[],
  budget: ReturnType<typeof budgets>,
  resolve: (conflict: Sides) => CombinedText,
): CombinedText {
  const [base = [], ours = [], theirs = []] = sides.map(split)
  const parts = threeWay(base, ours, theirs, budget)?.map((region) => {
    const ourText = ours.slice(...region.earlier).join('')
    const theirText = theirs.slice(...region.later).join('')
    if (region.kind === 'conflict')
      return resolve([base.slice(...region.base).join(''), ourText, theirText])
    return { text: region.kind === 'earlier' ? ourText : theirText, hasOverlap: false }
  }) ?? [resolve(sides)]
  return {
    text: parts.map(({ text }) => text).join(''),
    hasOverlap: parts.some(({ hasOverlap }) => hasOverlap),
  }
}

/** The text around `part`, if `whole` contains it without splitting a word. */
function findSurroundings(whole: string, part: string): readonly [string, string] | undefined {
  const at = whole.endsWith(part) ? whole.length - part.length : whole.indexOf(part)
  if (at < 0) return undefined
  const [before, after] = [whole.slice(0, at), whole.slice(at + part.length)]
  return joinsWords(before, part) || joinsWords(part, after) ? undefined : [before, after]
}

function joinsWords(left: string, right: string): boolean {
  const boundary = left.slice(-1) + right.slice(0, 1)
  return /^\S\S$/.test(boundary) && splitWords(boundary).length === 1
}

function combine([base, ours, theirs]: Sides): CombinedText {
  const aroundOurs = findSurroundings(ours, base)
  const aroundTheirs = findSurroundings(theirs, base)
  // One side only inserted text next to the words that the other side changed.
  if (aroundOurs && !aroundTheirs) return { text: aroundOurs.join(theirs), hasOverlap: false }
  if (aroundTheirs && !aroundOurs) return { text: aroundTheirs.join(ours), hasOverlap: false }
  const hasOverlap = base.trim() !== ''
  if (findSurroundings(theirs, ours.trim())) return { text: theirs, hasOverlap }
  if (findSurroundings(ours, theirs.trim())) return { text: ours, hasOverlap }
  const isSeparated = /\s/.test(ours.slice(-1) + theirs.slice(0, 1))
  return { text: ours + (isSeparated ? '' : ' ') + theirs, hasOverlap }
}
