/** Posts whose outcome a subscriber's watermark does not show: failed ones, and those sent during a fault. Pure. */

import { z } from 'zod'

import { timeMsSchema } from '../bucket.ts'
import { largerJson, timeMsMax, unionBy } from '../lattice.ts'

export interface MissedPost {
  readonly id: string
  /** The time of the first attempt, or of the last resend. */
  readonly sinceMs: number
  /** The number of recipient-specific failures since `sinceMs`. */
  readonly failures: number
  /** Null: no retry is scheduled. */
  readonly retryMs: number | null
  /** The email was accepted. The record stays, so that neither a resend nor a requeued post causes a duplicate. */
  readonly isSent: boolean
}

const retentionMs = 30 * 86_400_000
const missedPostsMax = 100
/** Applies to posts that await a retry, because one digest can have more than `missedPostsMax`. */
const retriedPostsMax = 1_000

export const missedPostSchema: z.ZodType<MissedPost> = z.looseObject({
  id: z.string().min(1),
  sinceMs: timeMsSchema,
  failures: z.int().nonnegative(),
  retryMs: timeMsSchema.nullable(),
  isSent: z.boolean(),
})

/** For each post, keeps the record that has advanced furthest. */
export function mergeMissedPosts(
  a: readonly MissedPost[] = [],
  b: readonly MissedPost[] = [],
): readonly MissedPost[] {
  const furthest = (one: MissedPost, other: MissedPost): MissedPost => {
    const order =
      Number(one.isSent) - Number(other.isSent) ||
      one.sinceMs - other.sinceMs ||
      one.failures - other.failures ||
      (one.retryMs ?? timeMsMax) - (other.retryMs ?? timeMsMax)
    return order === 0 ? largerJson(one, other) : order > 0 ? one : other
  }
  return unionBy(a, b, ({ id }) => id, furthest)
}

/** Prunes the list before it is stored. */
export function pruneMissedPosts(
  posts: readonly MissedPost[],
  nowMs: number,
): readonly MissedPost[] {
  const recent = posts.filter(
    ({ sinceMs, retryMs }) => retryMs !== null || nowMs - sinceMs < retentionMs,
  )
  return mergeMissedPosts(
    recent
      .sort((a, b) => b.sinceMs - a.sinceMs)
      .filter(({ retryMs }, at) => at < (retryMs === null ? missedPostsMax : retriedPostsMax)),
  )
}
