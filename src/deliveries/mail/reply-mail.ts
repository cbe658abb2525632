/**
 * Emails commenters who asked to be notified of replies. Every server polls, and the lease holder sends.
 *
 *     a comment is published ─▶ its author opted in but is unconfirmed ─▶ confirmation email, at most one a day
 *                       └─────▶ it replies to a confirmed commenter ────▶ notification
 *
 * Invariants: an unconfirmed address receives only the confirmation email, and replies to it wait in the outbox. A
 * comment leaves the outbox once the mail server has accepted or rejected both emails. Until then, only the outstanding
 * email is retried. A possibly stale read never cancels an email.
 */

import { KeyedQueue } from '../../common/concurrency/async.ts'
import { isSingleObjectError, type StoreError } from '../../common/errors.ts'
import { createLruCache } from '../../common/concurrency/promise-cache.ts'
import { limits } from '../../common/limits.ts'
import type {
  ReplyNotifications,
  MailedComment,
  PublishedComment,
  ReaderChoices,
} from '../../store/blog/blog.ts'
import type { ReplyTemplates, EmailMessage } from './email-message.ts'
import { EmailDeferred, EmailRejected, type Mailer } from './mailer.ts'
import {
  warnOnError,
  type JobGroup,
  type JobRun,
  type JobRunner,
} from '../../common/jobs/job-runner.ts'
import type { Clock, Log } from '../../common/ports.ts'
import { sendConcurrently } from './concurrent-send.ts'
import { isAboutMailbox } from './smtp-replies.ts'

/** How many recipients the rate limiter tracks. */
const trackedRecipientsMax = 2_000
/** The hourly limit per recipient. Further emails are delayed. */
export const replyEmailsPerHour = 10
export const replyRateWindowMs = 3_600_000

interface ReplyMailOptions {
  readonly clock: Clock
  readonly log: Log
  readonly jobRunner: JobRunner
  readonly notifications: ReplyNotifications
  readonly templates: ReplyTemplates
  readonly mailer: Mailer
}

/** Whether to ask the comment's author to confirm their email address. */
export function needsConfirmation(
  { wantsAnswers, email }: MailedComment,
  { wants, askedMs }: ReaderChoices,
  nowMs: number,
): boolean {
  const wasAsked = nowMs - askedMs < limits.replyConfirmationIntervalMs
  return wantsAnswers && email !== '' && wants === undefined && !wasAsked
}

/** Whether to notify the parent comment's author of a reply. */
function shouldNotify(
  { comment, answered }: Pick<PublishedComment, 'comment' | 'answered'>,
  { wants, stopped }: ReaderChoices,
): boolean {
  if (answered === undefined || !answered.wantsAnswers || answered.email === '') return false
  const isRemoved = answered.status === 'deleted' || answered.status === 'spam'
  const isOwn = comment.reader === answered.reader
  // Opting in on a later comment overrides the opt-out for this post.
  const stoppedMs = stopped.get(comment.postId) ?? -Infinity
  const { seenOptOut = Date.parse(answered.createdAt) - 1 } = answered
  return wants === true && !isRemoved && !isOwn && stoppedMs <= seenOptOut
}

export function createReplyMail(options: ReplyMailOptions): JobGroup {
  const { notifications, templates, mailer, clock, log } = options
  const failedItems = options.jobRunner.failedItems('email-replies')
  /** Emails per recipient in the last hour. This only prevents floods, so it is not persisted. */
  const recentCounts = createLruCache<{ readonly sinceMs: number; count: number }>(
    trackedRecipientsMax,
  )
  /** Serialises confirmation emails per address. */
  const confirmations = new KeyedQueue()

  /**
   * @returns true if no retry is needed.
   * @throws Error if the mail server is unavailable.
   */
  const trySend = async (
    { comment }: PublishedComment,
    message: EmailMessage,
    to: string,
    signal: AbortSignal,
  ): Promise<boolean> => {
    try {
      await mailer.send(message, to, signal)
      return true
    } catch (error) {
      if (!(error instanceof EmailRejected || error instanceof EmailDeferred)) throw error
      const fields = { comment: comment.id, error: error.message }
      // Any other rejection may be the sender's quota, which a newsletter can use up.
      const isRejected = error instanceof EmailRejected && isAboutMailbox(error.message)
      log.write(
        'warn',
        `the mail server ${isRejected ? 'rejected' : 'deferred'} an email to a reader`,
        fields,
      )
      return isRejected
    }
  }

  /** @returns true if no retry is needed. */
  const sendConfirmation = async (
    published: PublishedComment,
    signal: AbortSignal,
  ): Promise<boolean> => {
    const { comment } = published
    if (!comment.wantsAnswers) return true
    if (!needsConfirmation(comment, await notifications.readChoices(comment.reader), clock.nowMs()))
      return true
    const message = await templates.confirmation(published)
    if (!(await trySend(published, message, comment.email, signal))) return false
    // If the email was rejected, their next comment triggers a new one.
    await notifications.asked(comment.reader)
    return true
  }

  /** @returns true if no retry is needed. */
  const sendNotification = async (
    published: PublishedComment,
    signal: AbortSignal,
  ): Promise<boolean> => {
    const { answered } = published
    if (answered === undefined || !answered.wantsAnswers) return true
    const choices = await notifications.readChoices(answered.reader)
    // The commenter may still confirm.
    if (choices.wants === undefined) return !shouldNotify(published, { ...choices, wants: true })
    if (!shouldNotify(published, choices)) return true
    const to = answered.email
    const nowMs = clock.monotonicMs()
    const previous = recentCounts.get(to)
    const isNewHour = previous === undefined || nowMs - previous.sinceMs >= replyRateWindowMs
    const window = isNewHour ? { sinceMs: nowMs, count: 0 } : previous
    if (window.count >= replyEmailsPerHour) return false
    const isDone = await trySend(
      published,
      await templates.replyNotification(published),
      to,
      signal,
    )
    if (isDone) recentCounts.set(to, { ...window, count: window.count + 1 })
    return isDone
  }

  const processComment = async (key: string, signal: AbortSignal): Promise<void> => {
    const published = await notifications.read(key)
    if (published === undefined && notifications.mayBeStale())
      return notifications.markSent(key, clock.nowMs() + limits.mailRetryMs)
    if (
      published === undefined ||
      clock.nowMs() - published.publishedMs > limits.emailRetryPeriodMs
    )
      return notifications.markSent(key)
    const { mailed, publishedMs, dueMs = publishedMs } = published
    const lateMs = clock.nowMs() - dueMs
    // The two emails have different recipients, so one must not wait for the other.
    const errors: StoreError[] = []
    const postpone = (error: unknown): false => {
      if (!isSingleObjectError(error)) throw error
      errors.push(error)
      return false
    }
    const isConfirmationDone =
      mailed === 'question' ||
      (await confirmations
        .run(published.comment.reader, () => sendConfirmation(published, signal))
        .catch(postpone))
    const isNotificationDone =
      mailed === 'answer' || (await sendNotification(published, signal).catch(postpone))
    if (isConfirmationDone && isNotificationDone) return notifications.markSent(key)
    // Exponential backoff: each delay equals the time elapsed so far, except that by which this attempt was late.
    const elapsedMs = clock.nowMs() - publishedMs - lateMs
    const atMs = clock.nowMs() + Math.max(limits.mailRetryMs, errors.length > 0 ? 0 : elapsedMs)
    await notifications.markSent(key, {
      atMs,
      mailed: isConfirmationDone ? 'question' : isNotificationDone ? 'answer' : undefined,
    })
    if (errors[0] !== undefined) throw errors[0]
  }

  const pass = async ({ isOver, signal }: JobRun): Promise<void> => {
    const send = async (key: string): Promise<boolean> => {
      await failedItems.attempt(key, () => processComment(key, signal))
      return false
    }
    // Query again, because another server may have sent them meanwhile.
    const due = (): Promise<readonly string[]> => notifications.due()
    await sendConcurrently({ clock, concurrency: () => 1, isOver, due, send })
  }

  return options.jobRunner.define('email-replies', {
    isDue: async () => (await notifications.due()).length > 0,
    run: pass,
    // Send the confirmation email immediately after a comment.
    onDue: (wake) => notifications.onDue(wake),
    onError: warnOnError(options.jobRunner, log, 'reply notifications failed and will be retried'),
  })
}
