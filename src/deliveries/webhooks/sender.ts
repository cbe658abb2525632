/** The worker of one webhook. Events are stored before they are sent, so a retry after a crash has the same id. */

import type {
  DeliveryAttempt,
  Outbox,
  PendingEvent,
  StoredWebhook,
} from '../../../buckets/webhooks/bucket.ts'
import { ignoreStoreError, StoreError } from '../../common/errors.ts'
import type { Clock, Log, WebhookClient } from '../../common/ports.ts'
import { warnOnError, type JobGroup, type JobRun } from '../../common/jobs/job-runner.ts'
import { backoffMs, type Backoff } from '../../common/concurrency/backoff.ts'
import type { Blog, OpenOutbox } from '../../store/blog/blog.ts'
import { countFreeSlots, enqueue, findDue, recordAttempt, restart } from './outbox.ts'
import { findPublicUrl, type PublicUrlOptions } from './public-url.ts'
import { sendEvent } from './send-event.ts'

/** The pause between requests to a receiver that is down or overloaded. */
const receiverBackoff: Backoff = { firstMs: 1_000, maxMs: 60_000 }
const unavailableStatuses: ReadonlySet<number | null> = new Set([null, 429, 502, 503, 504])
/** Outcomes are stored after sending for this long. A crash repeats the unrecorded events. */
const batchMs = 1_000
const pageSize = 100
/** An idle worker still reads the feed this often, for entries that other servers have added. */
const idleMs = 10_000

export interface SenderOptions extends PublicUrlOptions {
  readonly clock: Clock
  readonly log: Log
  readonly blog: Pick<Blog, 'webhooks' | 'changeLog' | 'jobRunner' | 'posts'>
  readonly client: WebhookClient
  /** How often each webhook reads the feed. */
  readonly feedPollMs?: number
}

/**
 * @param deadlineMs - monotonic. Set if no further run follows soon, so that `site.changed` is sent as soon as the feed
 *   has been read.
 */
export function createSender(
  options: SenderOptions,
  webhook: StoredWebhook,
  deadlineMs: number = Infinity,
): JobGroup {
  const { blog, clock, log, feedPollMs } = options
  const { dispatch } = blog.webhooks
  const audience = webhook.includePrivate ? 'all' : 'public'
  const isOnce = deadlineMs < Infinity
  const breaker = { failures: 0, openUntilMs: -Infinity }
  /** Set by a round that left nothing to send. */
  let idle: { readonly token: unknown; readonly untilMs: number } | undefined

  const exists = async (): Promise<boolean> =>
    (await dispatch.targets()).some(({ id }) => id === webhook.id)
  const mayContinue = (round: JobRun): boolean =>
    !round.isOver() && clock.monotonicMs() < deadlineMs

  /** @returns whether the feed has more changes. */
  async function readFeed(outbox: OpenOutbox): Promise<boolean> {
    const limit = Math.min(pageSize, countFreeSlots(outbox.value))
    if (limit === 0) return false
    try {
      const since = outbox.value.cursor
      const request = { audience, since, limit, acceptsDelay: !isOnce } as const
      const page = await blog.changeLog.read({ ...request, waitsForRewind: true })
      await outbox.save(enqueue(outbox.value, webhook, page, clock.nowMs()))
      return page.hasMore
    } catch (error) {
      if (!(error instanceof StoreError) || error.code !== 'BLOG_CURSOR_EXPIRED') throw error
      await outbox.save(restart(outbox.value, clock.nowMs()))
      return true
    }
  }

  function observeAttempt({ id, status, error, attempt }: DeliveryAttempt): void {
    breaker.failures = unavailableStatuses.has(status) ? breaker.failures + 1 : 0
    if (breaker.failures > 0) {
      breaker.openUntilMs = clock.monotonicMs() + backoffMs(receiverBackoff, breaker.failures)
    }
    if (error === null) return
    // The URL is not logged, because it often contains a token.
    const fields = { webhook: webhook.id, delivery: id, attempt, error }
    log.write(attempt === 1 ? 'warn' : 'debug', 'a webhook delivery failed', fields)
  }

  /** An unreadable post does not hold up the queue. */
  async function addUrl(event: PendingEvent): Promise<PendingEvent> {
    const { postId } = event.data
    if (postId === undefined) return event
    const url = await findPublicUrl(options, postId).catch(ignoreStoreError)
    return url === undefined ? event : { ...event, data: { ...event.data, url } }
  }

  async function sendBatch(before: Outbox, round: JobRun, isFlush: boolean): Promise<Outbox> {
    const endMs = clock.monotonicMs() + batchMs
    let outbox = before
    while (clock.monotonicMs() < endMs && clock.monotonicMs() >= breaker.openUntilMs) {
      const due = findDue(outbox, clock.nowMs(), isFlush)
      if (due === undefined) break
      const event = await addUrl(due)
      if (!(await exists()) || !mayContinue(round)) break
      const result = await sendEvent(options, webhook, event, round.signal)
      if (round.signal.aborted) break
      observeAttempt(result.attempt)
      outbox = recordAttempt(outbox, result, clock.nowMs())
    }
    return outbox
  }

  async function deliver(round: JobRun): Promise<void> {
    const token = blog.changeLog.readToken(audience)
    const startedMs = clock.monotonicMs()
    if (token !== undefined && idle?.token === token && startedMs < idle.untilMs) return
    idle = undefined
    let hasWork = true
    while (hasWork && mayContinue(round) && (await exists())) {
      const outbox = await dispatch.openOutbox(webhook.id)
      // Queued events are sent even if the feed is unavailable.
      const feedRead = readFeed(outbox)
      hasWork = (await feedRead.catch(ignoreStoreError)) === true
      const next = await sendBatch(outbox.value, round, isOnce && !hasWork)
      if (next !== outbox.value && (await exists())) {
        await outbox.save(next)
        hasWork = true
      }
      // Rethrows the feed's error, so that the worker backs off.
      if (!hasWork) await feedRead
      if (!hasWork && next.pending.length === 0) idle = { token, untilMs: startedMs + idleMs }
    }
  }

  return blog.jobRunner.define('send-webhook', {
    everyMs: feedPollMs,
    run: deliver,
    onError: warnOnError(blog.jobRunner, log, 'sending webhooks failed and will be retried'),
  })
}
