/**
 * Chooses the posts of a subscriber's next email. Pure.
 *
 * Invariant: the watermark `toldMs` passes a post that the subscriber is owed only if the post is sent or recorded as missed.
 */

import { limits } from '../../../common/limits.ts'
import type { MissedPost, Subscriber } from '../../../store/blog/blog.ts'
import type { DuePost } from './schedule.ts'

export interface EmailPlan {
  /** The posts to send, as the records to store if the email fails. May be empty. */
  readonly posts: readonly MissedPost[]
  /** Posts that are postponed or abandoned. */
  readonly skipped: readonly MissedPost[]
  readonly isRetry: boolean
  /** The watermark afterwards. */
  readonly toldMs: number
}

function firstEmail<T>({ state }: Subscriber, posts: readonly T[]): readonly T[] {
  return state === 'each' && posts.length <= limits.singleEmailsMax ? posts.slice(0, 1) : posts
}

/** @param stalledMs - posts announced until then caused a pause, so newer ones go first. */
export function planEmail(
  subscriber: Subscriber,
  due: readonly DuePost[],
  stalledMs: number,
  nowMs: number,
): EmailPlan {
  const { importedMs = 0, legacyRejectedMs, missed = [], state } = subscriber
  const ahead = due.filter(({ atMs }) => atMs > subscriber.toldMs)
  // A requeued post is ahead of subscribers who have already had it.
  const owed = ahead.filter(
    ({ id, publishedMs = Infinity }) =>
      publishedMs >= importedMs && !missed.some((post) => post.id === id),
  )
  const current = owed.filter(({ isExpired }) => !isExpired)
  const preferred = current.filter(({ atMs }) => state === 'weekly' || atMs > stalledMs)
  const posts = firstEmail(subscriber, preferred.length > 0 ? preferred : current)
  const last = posts.at(-1) ?? ahead.findLast(({ isExpired }) => !isExpired)
  if (last === undefined) return planRetry(subscriber, due, nowMs)

  const record = ({ id }: DuePost, retryMs: number | null): MissedPost => ({
    id,
    sinceMs: nowMs,
    failures: 0,
    retryMs,
    isSent: false,
  })
  const passed = owed.filter((post) => post.atMs <= last.atMs && !posts.includes(post))
  return {
    posts: posts.map((post) => record(post, nowMs)),
    skipped: [
      ...passed.map((post) => record(post, post.isExpired ? null : nowMs)),
      ...due.filter(({ atMs }) => atMs === legacyRejectedMs).map((post) => record(post, null)),
    ],
    isRetry: false,
    toldMs: last.atMs,
  }
}

function planRetry(subscriber: Subscriber, due: readonly DuePost[], nowMs: number): EmailPlan {
  const isExpired = ({ id, sinceMs }: MissedPost): boolean =>
    nowMs - sinceMs > limits.emailRetryPeriodMs &&
    !due.some((post) => post.id === id && !post.isExpired)
  const waiting = (subscriber.missed ?? [])
    .filter(({ retryMs }) => retryMs !== null && retryMs <= nowMs)
    .sort((a, b) => (a.retryMs ?? 0) - (b.retryMs ?? 0))
  return {
    posts: firstEmail(
      subscriber,
      waiting.filter((post) => !isExpired(post)),
    ),
    skipped: waiting.filter(isExpired).map((post) => ({ ...post, retryMs: null })),
    isRetry: true,
    toldMs: subscriber.toldMs,
  }
}
