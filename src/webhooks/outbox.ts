/** The state transitions of a webhook's outbox, as pure functions. */

import type {
  DeliveryAttempt,
  Outbox,
  PendingEvent,
  StoredWebhook,
} from '../../buckets/webhooks/bucket.ts'
import { derivedId } from '../kernel/ids.ts'
import { backoffMs, type Backoff } from '../kernel/worker.ts'
import type { ChangeEntry, ChangePage } from '../store/blog/blog.ts'
import { recentAttemptsMax } from '../store/blog/webhook-operations.ts'

/** Further changes wait in the feed. */
const pendingMax = 200
const retryBackoff: Backoff = { firstMs: 2_000, maxMs: 3_600_000 }
/** About three days. */
const attemptsMax = 84
/** About half an hour. Events that are always rejected must not occupy the whole queue for days. */
const attemptsMaxWhenCrowded = 11
const creationsMax = 100
const resyncType = 'site.resync'

export function countFreeSlots({ pending }: Outbox): number {
  return Math.max(0, pendingMax - pending.length)
}

/** Queues a page of the feed and advances the cursor. */
export function enqueue(
  before: Outbox,
  webhook: StoredWebhook,
  page: ChangePage,
  nowMs: number,
): Outbox {
  let outbox: Outbox = { ...before, cursor: page.next }
  for (const change of page.changes) {
    // An old timestamp may also be an import or a slow clock, so a skipped change requires a resync.
    outbox =
      change.changedMs < before.skipBeforeMs
        ? { ...outbox, needsResync: true }
        : enqueueChange(outbox, webhook, change)
  }
  // During a fault, a resync could read stale content.
  if (page.hasMore || !page.isSettled) return outbox
  if (outbox.needsResync) {
    const id = `msg_${derivedId(webhook.id, resyncType, page.next, String(outbox.clock))}`
    const resync = { id, type: resyncType, timestampMs: nowMs, data: {}, attempts: 0, dueMs: 0 }
    const pending = [...outbox.pending.filter(({ type }) => type !== resyncType), resync]
    outbox = { ...outbox, pending, needsResync: false }
  }
  return { ...outbox, skipBeforeMs: 0 }
}

function enqueueChange(outbox: Outbox, webhook: StoredWebhook, change: ChangeEntry): Outbox {
  const { id, postId, eventId } = change
  const isRepeatedCreation = change.action === 'created' && outbox.creations.includes(id)
  const action = isRepeatedCreation ? 'updated' : change.action
  let { creations } = outbox
  if (action === 'created') creations = [id, ...creations].slice(0, creationsMax)
  if (action === 'deleted') creations = creations.filter((each) => each !== id)
  const type = `${change.type}.${action}`
  if (!webhook.events.includes(type)) return { ...outbox, creations }

  const event = {
    // The feed repeats a change if clients may have fetched stale content. The cursor gives that repeat a new id, so
    // that the receiver does not discard it.
    id: `msg_${derivedId(webhook.id, type, eventId, outbox.cursor)}`,
    type,
    timestampMs: change.changedMs,
    data: { type: change.type, id, postId, action, eventId },
    attempts: 0,
    dueMs: 0,
  }
  // Retries reorder events, so one that contradicts this change must not be sent after it.
  const consistent = outbox.pending.filter(
    ({ data }) => data['id'] !== id || (data['action'] === 'deleted') === (action === 'deleted'),
  )
  return { ...outbox, pending: [...consistent, event], creations }
}

/** Starts again from the end of the feed. Queued events are dropped, because a restore may have undone them. */
export function restart(outbox: Outbox, nowMs: number): Outbox {
  return { ...outbox, cursor: 'now', pending: [], skipBeforeMs: nowMs, needsResync: true }
}

/** Prefers the event with the fewest attempts, so that failing events do not block new ones. */
export function findDue({ pending }: Outbox, nowMs: number): PendingEvent | undefined {
  // A retry that is further away than its backoff was scheduled by a clock that is ahead.
  const due = pending.filter(
    ({ dueMs, attempts }) => dueMs <= nowMs || dueMs > nowMs + backoffMs(retryBackoff, attempts),
  )
  return due.sort((a, b) => a.attempts - b.attempts)[0]
}

/** Logs an attempt, and removes or reschedules its event. An abandoned event is replaced with a resync. */
export function recordAttempt(before: Outbox, attempt: DeliveryAttempt, nowMs: number): Outbox {
  const outbox = { ...before, recent: [attempt, ...before.recent].slice(0, recentAttemptsMax) }
  const others = outbox.pending.filter(({ id }) => id !== attempt.id)
  if (attempt.error === null) return { ...outbox, pending: others }
  const status = attempt.status ?? 0
  const isRejected = status >= 400 && status < 500 && status !== 408 && status !== 429
  const limit =
    isRejected && outbox.pending.length > pendingMax / 2 ? attemptsMaxWhenCrowded : attemptsMax
  if (attempt.attempt >= limit && attempt.type !== resyncType) {
    return { ...outbox, pending: others, needsResync: true }
  }
  const retry = {
    attempts: attempt.attempt,
    dueMs: nowMs + backoffMs(retryBackoff, attempt.attempt),
  }
  const pending = outbox.pending.map((event) =>
    event.id === attempt.id ? { ...event, ...retry } : event,
  )
  return { ...outbox, pending }
}
