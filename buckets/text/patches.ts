/** Word-level patches between two texts, which leave the text between changes untouched. */

import { diffTokens, splitLines, splitWords, stepsMax, type Budget } from './hunks.ts'

/** Characters [from, to) of the older text, in UTF-16 units, become `text`. */
export type Patch = readonly [from: number, to: number, text: string]

/** Returns patches in ascending order. Apply them from last to first. */
export function wordPatches(before: string, after: string): readonly Patch[] {
  if (before === after) return []
  const budget = { steps: stepsMax }
  const lines = refinePatch(splitLines, before, [0, before.length, after], { steps: stepsMax })
  return lines.flatMap((patch) => refinePatch(splitWords, before, patch, budget))
}

/** Splits a patch into smaller ones, or returns it unchanged if the budget runs out. */
export function refinePatch(
  split: (text: string) => readonly string[],
  before: string,
  patch: Patch,
  budget: Budget,
): readonly Patch[] {
  const [from, to, text] = patch
  const old = split(before.slice(from, to))
  const next = split(text)
  const starts = [from]
  for (const token of old) starts.push((starts.at(-1) ?? from) + token.length)
  return (
    diffTokens(old, next, budget)?.map(({ base, side }) => [
      starts[base[0]] ?? to,
      starts[base[1]] ?? to,
      next.slice(...side).join(''),
    ]) ?? [patch]
  )
}
