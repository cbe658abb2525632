/** Computes patches from the submitted text to the merged one. Only early 0.1 editors apply them, to preserve the caret. */

import { splitLines, stepsMax } from '../../../../../buckets/text/hunks.ts'
import { refinePatch, type Patch } from '../../../../../buckets/text/patches.ts'

/** The patches are in ascending order; applied from the last to the first they give `after`. */
export function computePatches(before: string, after: string): readonly Patch[] {
  if (before === after) return []
  const lines = refinePatch(splitLines, before, [0, before.length, after], { steps: stepsMax })
  return lines.map((patch) => trimPatch(before, patch))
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
