/**
 * Merges repeated submissions of one comment. A server that does not find the comment stores a retry with its own time
 * and verdict. The first submission wins, and no submission overrides an edit or a later decision. Pure.
 */

import { nextClock } from '../lattice.ts'
import type { CommentValue } from './schema.ts'

/** Thread entries of any further submissions are removed by the next index rebuild. */
const submissionsMax = 16

type Part = 'text' | 'moderation'
type Submitted = Pick<CommentValue, 'createdAtMs' | 'submittedAtMs'>

/** Whether this part is unchanged since the comment was submitted. */
export function isAsSubmitted(value: CommentValue, part: Part): boolean {
  return value[part].clock <= nextClock(value.createdAtMs, [])
}

/**
 * Picks the version whose part wins: a changed part beats a submitted one, and an earlier submission beats a later one.
 * Returns undefined if the parts must be merged.
 */
export function pickOverSubmission(
  a: CommentValue,
  b: CommentValue,
  part: Part,
): CommentValue | undefined {
  const order = (value: CommentValue): number =>
    isAsSubmitted(value, part) ? value.createdAtMs : -Infinity
  if (order(a) === order(b)) return undefined
  return order(a) < order(b) ? a : b
}

export function mergeSubmissionTimes(a: Submitted, b: Submitted): Submitted {
  const times = new Set([a, b].flatMap((value) => [value.createdAtMs, ...retryTimes(value)]))
  const submittedAtMs = [...times].sort((one, other) => one - other).slice(0, submissionsMax)
  const createdAtMs = Math.min(a.createdAtMs, b.createdAtMs)
  return times.size === 1 ? { createdAtMs } : { createdAtMs, submittedAtMs }
}

/** Times of all submissions but the first. Each may have left a thread entry under its own sort key. */
export function retryTimes({ createdAtMs, submittedAtMs = [] }: Submitted): readonly number[] {
  return submittedAtMs.filter((atMs) => atMs !== createdAtMs)
}
