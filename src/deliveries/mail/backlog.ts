/** Counts the emails that are waiting in each queue. */

import { limits } from '../../common/limits.ts'
import type { Clock } from '../../common/ports.ts'
import type { Blog } from '../../store/blog/blog.ts'
import { countUnreportedComments } from './comment-mail.ts'
import { readSchedule, waitingReaders } from './subscribers/schedule.ts'

/** Bounds the index queries for a long subscriber list. */
const countedSubscribersMax = 10_000

/** A counting function for each queue. They throw StoreError. */
export type BacklogCounters = Readonly<Record<string, () => Promise<number>>>

async function countDistinct(readers: AsyncIterable<string>): Promise<number> {
  const distinct = new Set<string>()
  for await (const reader of readers) if (distinct.add(reader).size >= countedSubscribersMax) break
  return distinct.size
}

export function emailBacklogCounters(blog: Blog, clock: Clock): BacklogCounters {
  const lastRetryMs = (): number => clock.nowMs() + limits.emailRetryPeriodMs
  return {
    moderator_email: () => countUnreportedComments(blog),
    reply_email: () => blog.monitoring.replyBacklog(),
    confirmation_email: () => countDistinct(blog.subscribers.due('question', lastRetryMs())),
    async newsletter_email() {
      const { isOn, posts } = await blog.newsletter.read()
      if (!isOn) return 0
      const schedule = await readSchedule({ blog, clock }, posts)
      return countDistinct(waitingReaders(blog.subscribers, schedule, lastRetryMs()))
    },
  }
}
