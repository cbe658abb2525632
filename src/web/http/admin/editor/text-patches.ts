/** Computes patches from the submitted text to the merged one. Only early 0.1 editors apply them, to preserve the caret. */

import { diffTokens, stepsMax, splitLines } from '../../../../../buckets/text/hunks.ts'

/** Characters [from, to) of the text that was sent, in UTF-16 units, become `text`. */
export type Patch = readonly [from: number, to: number, text: string]

/** The patches are in ascending order; applied from the last to the first they give `after`. */
export function computePatches(before: string, after: string): readonly Patch[] {
  if (before === after) return []
  const lines = { before: splitLines(before), after: splitLines(after) }
  const hunks = diffTokens(lines.before, lines.after, { steps: stepsMax })
  if (hunks === undefined) return [trimPatch(before, [0, before.length, after])]
  const starts = [0]
  for (const line of lines.before) starts.push((starts.at(-1) ?? 0) + line.length)
  return hunks.map(({ base, side }) =>
    trimPatch(before, [
      starts[base[0]] ?? before.length,
      starts[base[1]] ?? before.length,
      lines.after.slice(...side).join(''),
    ]),
  )
}

/** Removes the common prefix and suffix, which may contain the caret. Never splits a surrogate pair. */
function trimPatch(before: string, [from, to, text]: Patch): Patch {
  const maxLength = Math.min(to - from, text.length)
  let head = 0
  while (head < maxLength && before[from + head] === text[head]) head++
  if (head > 0 && /[\ud800-\udbff]/.test(text.charAt(head - 1))) head--
  let tail = 0
  while (tail < maxLength - head && before[to - 1 - tail] === text[text.length - 1 - tail]) tail++
  if (tail > 0 && /[\udc00-\udfff]/.test(text.charAt(text.length - tail))) tail--
  return [from + head, to - tail, text.slice(head, text.length - tail)]
}
