/** Which announced posts are due, and which subscribers are waiting for one. */

import { limits } from '../../../common/limits.ts'
import { wallMs } from '../../../common/time/time-zone.ts'
import type { Announcement, Frequency, Newsletter, Subscribers } from '../../../store/blog/blog.ts'
import type { SubscriberMailOptions } from './deliver.ts'

const hourMs = 3_600_000
const weekMs = 168 * hourMs
/** The first Sunday of 1970, at 08:00. */
const firstSundayMs = 80 * hourMs
const frequencies = ['each', 'weekly'] as const

export interface DuePost extends Announcement {
  readonly dueMs: number
  /** Its delivery has made no progress for five days. */
  readonly isExpired: boolean
}

/** The earliest first. */
export interface Schedule extends Readonly<Record<Frequency, readonly DuePost[]>> {
  /** The due posts that their primaries did not confirm, including those that appear to be withdrawn. */
  readonly unconfirmed: readonly Announcement[]
}

/** Undefined if the post cannot be read now. */
export type PostLookup = Awaited<ReturnType<Newsletter['lookUpPost']>> | undefined

export function lookUpPost(
  { jobRunner, newsletter }: SubscriberMailOptions['blog'],
  id: string,
): Promise<PostLookup> {
  return jobRunner.failedItems('email-newsletter').attempt(id, () => newsletter.lookUpPost(id))
}

/** The next Sunday at 08:00 in this time zone. */
function weeklyMs(afterMs: number, zone: string): number {
  const weeks = Math.floor((wallMs(afterMs, zone) - firstSundayMs) / weekMs) + 1
  const sundayMs = firstSundayMs + weeks * weekMs
  return sundayMs - (wallMs(sundayMs, zone) - sundayMs)
}

/** Leaves out posts that were withdrawn while they are due. */
export async function readSchedule(
  { blog, clock }: Pick<SubscriberMailOptions, 'blog' | 'clock'>,
  announced: readonly Announcement[],
): Promise<Schedule> {
  const schedule: Record<Frequency, DuePost[]> = { each: [], weekly: [] }
  const unconfirmed: Announcement[] = []
  const mailed = announced.filter(({ isMailed }) => isMailed)
  const zone = mailed.length === 0 ? 'UTC' : (await blog.settings()).timeZone
  const nowMs = clock.nowMs()
  for (const post of mailed) {
    let isPublic: boolean | undefined
    for (const frequency of frequencies) {
      // An announcement may be ahead of this server's clock.
      const dueMs = frequency === 'each' ? Math.min(post.atMs, nowMs) : weeklyMs(post.atMs, zone)
      if (dueMs > nowMs) continue
      const isExpired = nowMs - Math.max(dueMs, post.renewedMs ?? 0) > limits.emailRetryPeriodMs
      if (!isExpired && isPublic === undefined) {
        const found = await lookUpPost(blog, post.id)
        isPublic = found === undefined || found.post !== undefined
        if (found?.isConfirmed !== true) unconfirmed.push(post)
      }
      if (isPublic !== false) schedule[frequency].push({ ...post, dueMs, isExpired })
    }
  }
  return { ...schedule, unconfirmed }
}

/** @returns 0 if no post is due. */
export function newestDueMs({ each, weekly }: Schedule): number {
  return Math.max(0, ...[...each, ...weekly].map((post) => (post.isExpired ? 0 : post.dueMs)))
}

/** First attempts, then the retries that are due by `untilMs`. */
export async function* waitingReaders(
  subscribers: Subscribers,
  schedule: Schedule,
  untilMs: number,
): AsyncGenerator<string> {
  for (const frequency of frequencies) {
    const newest = schedule[frequency].findLast(({ isExpired }) => !isExpired)
    if (newest !== undefined) yield* subscribers.due(frequency, newest.atMs - 1)
  }
  yield* subscribers.due('again', untilMs)
  yield* subscribers.due('retry', untilMs)
}
