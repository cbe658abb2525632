/** Decides whether a clock is wrong, for servers and for `doctor`. */

import { limits } from './limits.ts'

/**
 * @param skewsMs - the difference from each node's clock.
 * @returns the skew that most nodes reach in one direction, if it is over the limit.
 */
export function findMajoritySkew(skewsMs: readonly number[]): number | undefined {
  const majority = Math.floor(skewsMs.length / 2) + 1
  const descending = skewsMs.toSorted((a, b) => b - a)
  const [aheadMs = 0, behindMs = 0] = [descending[majority - 1], descending.at(-majority)]
  if (aheadMs > limits.clockSkewMsMax) return aheadMs
  return behindMs < -limits.clockSkewMsMax ? behindMs : undefined
}
