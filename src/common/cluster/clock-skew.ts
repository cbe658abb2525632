/** Decides whether a clock is wrong, for servers and for `doctor`. */

import { limits } from '../limits.ts'

/**
 * @param skewsMs - the difference from each node's clock.
 * @returns the skew that most nodes reach in one direction, if it is over the limit.
 */
export function findMajoritySkew(skewsMs: readonly number[]): number | undefined {
  const majority = Math.floor(skewsMs.length / 2) + 1
  const descending = skewsMs.toSorted((a, b) => b - a)
  const aheadMs = descending[majority - 1] ?? 0
  const behindMs = descending.at(-majority) ?? 0
  if (aheadMs > limits.clockSkewMsMax) return aheadMs
  return behindMs < -limits.clockSkewMsMax ? behindMs : undefined
}
