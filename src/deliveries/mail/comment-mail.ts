/**
 * Emails each moderator about new comments.
 *
 *     every minute ─▶ unsent comments ─▶ one email per moderator ─▶ mark those that all moderators have received
 *
 * Invariant: a comment stays unsent until the mail server has accepted or rejected its email to every moderator.
 */

import { limits } from '../../common/limits.ts'
import type { Blog, QueuedComment } from '../../store/blog/blog.ts'
import { composeModeratorEmail } from './moderator-email.ts'
import { EmailDeferred, EmailRejected, type Mailer } from './mailer.ts'
import { warnOnError, type JobGroup, type JobRun } from '../../common/job-runner.ts'
import type { Clock, Log } from '../../common/ports.ts'
import { sendConcurrently } from './concurrent-send.ts'
import { hasFullCoverage } from '../../store/blog/data-loss.ts'

/** The minimum interval between emails. */
export const moderatorEmailIntervalMs = 900_000

export interface CommentMailOptions {
  readonly clock: Clock
  readonly log: Log
  readonly blog: Pick<
    Blog,
    | 'authors'
    | 'health'
    | 'jobRunner'
    | 'moderatorEmails'
    | 'replyNotifications'
    | 'ring'
    | 'settings'
  >
  readonly mailer: Mailer
  /** The blog's public URL. */
  readonly url: string
}

export function createCommentMail(options: CommentMailOptions): JobGroup {
  const { blog, mailer, url, clock, log } = options
  const { replyNotifications, moderatorEmails } = blog
  const failedItems = blog.jobRunner.failedItems('email-moderators')

  /** @returns the ids of those comments that this moderator no longer waits for. */
  const notifyModerator = async (
    email: string,
    comments: readonly QueuedComment[],
    signal: AbortSignal,
  ): Promise<readonly string[]> => {
    const progress = await replyNotifications.newsOf(email)
    const sent = comments.map(({ id }) => id).filter((id) => progress.sent?.includes(id))
    const unsent = comments.filter(({ id }) => !sent.includes(id))
    // A retry covers the same comments as the original email, so it has the same id.
    const deferred = unsent.filter(({ id }) => progress.letter?.ids?.includes(id))
    const retry = deferred.length > 0 ? progress.letter : undefined
    const batch = retry === undefined ? unsent : deferred
    if (batch.length === 0 || clock.nowMs() < (retry?.againMs ?? 0)) return sent
    const ids = batch.map(({ id }) => id)
    const firstAttemptMs = retry?.untilMs ?? clock.nowMs()
    try {
      const { title } = await blog.settings()
      await mailer.send(composeModeratorEmail(batch, { title, url }), email, signal)
      log.write('info', 'sent a comment notification to a moderator', { comments: batch.length })
    } catch (error) {
      const waitedMs = clock.nowMs() - firstAttemptMs
      if (error instanceof EmailDeferred && waitedMs < limits.emailRetryPeriodMs) {
        const againMs = clock.nowMs() + Math.max(limits.mailRetryMs, waitedMs)
        const letter = { untilMs: firstAttemptMs, againMs, ids }
        await replyNotifications.noteNews(email, { toldMs: progress.toldMs, sent, letter })
        return sent
      }
      if (!(error instanceof EmailRejected || error instanceof EmailDeferred)) throw error
      log.write('warn', 'the mail server rejected an email to a moderator', {
        error: error.message,
      })
    }
    const newestMs = Math.max(...batch.map(({ createdAt }) => Date.parse(createdAt)))
    const toldMs = Math.min(Math.max(progress.toldMs, newestMs), clock.nowMs())
    await replyNotifications.noteNews(email, { toldMs, sent: [...sent, ...ids] })
    return [...sent, ...ids]
  }

  const notifyModerators = async ({ rest, isOver, signal }: JobRun): Promise<void> => {
    const comments = await moderatorEmails.unsent()
    if (comments.length === 0) return
    const unread: string[] = []
    const moderators = await listModerators(blog, unread)
    for (const name of unread) failedItems.add(name, 'the account cannot be read')
    const recipients = new Map(moderators.map(({ email, name }) => [email, name]))
    if (recipients.size + unread.length === 0) {
      // During an outage, the accounts may only appear to be missing.
      if (await hasFullCoverage(blog)) await moderatorEmails.markSent(comments)
      return
    }
    // An unreadable or unlisted account may belong to a moderator, so no comment is marked as sent until it is repaired.
    const hasLostData = blog.ring.state().incompleteNodes !== undefined
    let sentToAll = unread.length === 0 && !hasLostData ? comments : []
    const send = async (email: string): Promise<boolean> => {
      const name = recipients.get(email) ?? ''
      recipients.delete(email)
      const sent =
        (await failedItems.attempt(name, () => notifyModerator(email, comments, signal))) ?? []
      sentToAll = sentToAll.filter(({ id }) => sent.includes(id))
      return false
    }
    await sendConcurrently({
      clock,
      concurrency: () => 1,
      isOver,
      due: () => [...recipients.keys()],
      send,
    })
    if (recipients.size > 0) return
    await moderatorEmails.markSent(sentToAll)
    rest(sentToAll.length === comments.length ? moderatorEmailIntervalMs : limits.mailRetryMs)
  }

  return blog.jobRunner.define('email-moderators', {
    isDue: () => moderatorEmails.enable(),
    run: notifyModerators,
    onError: warnOnError(log, 'moderator notifications failed and will be retried'),
  })
}

async function listModerators(blog: CommentMailOptions['blog'], unread: string[] = []) {
  // The email address of a pending invitation may be mistyped.
  return (await blog.authors.list(unread)).filter(
    ({ role, email, hasPassword }) =>
      (role === 'admin' || role === 'editor') && email !== '' && hasPassword,
  )
}

/** Counts the comments that the next email to moderators will report. @throws StoreError */
export async function countUnreportedComments(blog: CommentMailOptions['blog']): Promise<number> {
  const { length } = await blog.moderatorEmails.unsent()
  return length > 0 && (await listModerators(blog)).length > 0 ? length : 0
}
