/**
 * Emails each moderator about new comments. Every server polls, and the lease holder sends.
 *
 *     every minute ─▶ comments after the watermark? ─▶ acquire the lease ─▶ send ─▶ advance each moderator's watermark
 *
 * Invariant: a watermark advances only after the mail server accepts or rejects the email, which is retried until then.
 */

import { limits } from '../kernel/limits.ts'
import type { Blog, QueuedComment } from '../store/blog/blog.ts'
import { composeModeratorEmail } from './moderator-email.ts'
import { EmailDeferred, EmailRejected, type Mailer } from './mailer.ts'
import { warnOnError, type JobGroup, type JobRun } from '../kernel/job-runner.ts'
import type { Clock, Log } from '../kernel/ports.ts'
import { sendConcurrently } from './concurrent-send.ts'

/** Notifications lag by this much, because other servers may still be storing earlier comments. */
const mailSettleMs = 30_000
/** The minimum interval between emails. */
export const moderatorEmailIntervalMs = 900_000
/** The maximum number of comments of each status per email. */
const mailCommentsMax = 20

export interface CommentMailOptions {
  readonly clock: Clock
  readonly log: Log
  readonly blog: Pick<
    Blog,
    | 'replyNotifications'
    | 'authors'
    | 'comments'
    | 'health'
    | 'jobRunner'
    | 'moderationEmailJob'
    | 'ring'
    | 'settings'
  >
  readonly mailer: Mailer
  /** The blog's public URL. */
  readonly url: string
}

interface CommentBatch {
  /** All moderators have been notified up to this time. */
  readonly sinceMs: number
  /** Later comments go into the next email. */
  readonly untilMs: number
  readonly comments: readonly QueuedComment[]
}

export function createCommentMail(options: CommentMailOptions): JobGroup {
  const { blog, mailer, url, clock, log } = options
  const { replyNotifications, moderationEmailJob } = blog

  /** @returns the moderator's new watermark. */
  const notifyModerator = async (
    email: string,
    { sinceMs, untilMs, comments, signal }: CommentBatch & Pick<JobRun, 'signal'>,
  ): Promise<number> => {
    const progress = await replyNotifications.newsOf(email)
    const toldMs = Math.max(sinceMs, progress.toldMs)
    // A retry covers the same comments as the original email.
    const batchEndMs = progress.letter?.untilMs ?? untilMs
    if (clock.nowMs() < (progress.letter?.againMs ?? 0)) return toldMs
    const unsent = writtenBetween(comments, toldMs, batchEndMs)
    if (unsent.length > 0) {
      try {
        const { title } = await blog.settings()
        await mailer.send(composeModeratorEmail(unsent, { title, url }), email, signal)
        log.write('info', 'sent a comment notification to a moderator', { comments: unsent.length })
      } catch (error) {
        const waitedMs = clock.nowMs() - batchEndMs
        if (error instanceof EmailDeferred && waitedMs < limits.emailRetryPeriodMs) {
          const againMs = clock.nowMs() + Math.max(limits.mailRetryMs, waitedMs)
          await replyNotifications.noteNews(email, {
            toldMs,
            letter: { untilMs: batchEndMs, againMs },
          })
          return toldMs
        }
        if (!(error instanceof EmailRejected || error instanceof EmailDeferred)) throw error
        log.write('warn', 'the mail server rejected an email to a moderator', {
          error: error.message,
        })
      }
    }
    await replyNotifications.noteNews(email, { toldMs: batchEndMs })
    return batchEndMs
  }

  /** @returns undefined if there is nothing to send. */
  const findBatch = async (): Promise<(CommentBatch & { emails: string[] }) | undefined> => {
    const sinceMs = await moderationEmailJob.doneMs()
    // Waits for the comments of another data centre, unless it is unreachable.
    const { otherCentres = [] } = blog.ring.state()
    const lagsMs = otherCentres.map(({ ageMs, isSilent }) => (isSilent ? 0 : Math.ceil(ageMs)))
    const untilMs = clock.nowMs() - mailSettleMs - Math.max(0, ...lagsMs)
    if (sinceMs === 0) {
      // Comments from before the first poll are not reported. During an outage, the watermark may only appear to be
      // missing.
      if ((await blog.health()).isSettled) await moderationEmailJob.done(untilMs)
      return undefined
    }
    const comments = await listCommentsSince(blog, sinceMs)
    if (writtenBetween(comments, sinceMs, untilMs).length === 0) return undefined
    const emails = (await listModerators(blog)).map(({ email }) => email)
    return emails.length === 0 ? undefined : { sinceMs, untilMs, comments, emails }
  }

  const notifyModerators = async ({ rest, isOver, signal }: JobRun): Promise<void> => {
    const batch = await findBatch()
    if (batch === undefined) return
    const { sinceMs, untilMs, comments, emails } = batch
    let watermarkMs = untilMs
    const recipients = new Set(emails)
    const send = async (email: string): Promise<boolean> => {
      recipients.delete(email)
      const toldMs = await notifyModerator(email, { sinceMs, untilMs, comments, signal })
      watermarkMs = Math.min(watermarkMs, toldMs)
      return false
    }
    await sendConcurrently({
      clock,
      concurrency: () => 1,
      isOver,
      due: () => [...recipients],
      send,
    })
    if (recipients.size > 0) return
    if (watermarkMs > sinceMs) await moderationEmailJob.done(watermarkMs)
    rest(watermarkMs === untilMs ? moderatorEmailIntervalMs : limits.mailRetryMs)
  }

  return blog.jobRunner.define('email-moderators', {
    isDue: async () => (await findBatch()) !== undefined,
    run: notifyModerators,
    onError: warnOnError(log, 'moderator notifications failed and will be retried'),
  })
}

function writtenBetween(
  comments: readonly QueuedComment[],
  afterMs: number,
  untilMs: number,
): readonly QueuedComment[] {
  return comments.filter(({ createdAt }) => {
    const atMs = Date.parse(createdAt)
    return atMs > afterMs && atMs <= untilMs
  })
}

async function listCommentsSince(
  blog: CommentMailOptions['blog'],
  sinceMs: number,
): Promise<readonly QueuedComment[]> {
  const limit = mailCommentsMax
  const [waiting, approved] = await Promise.all([
    blog.comments.queue({ status: 'pending', limit, sinceMs }),
    blog.comments.queue({ status: 'approved', limit, sinceMs }),
  ])
  // Skip comments that a signed-in user wrote or approved.
  const unseen = approved.comments.filter(({ decision }) => decision.by === 'check')
  return [...waiting.comments, ...unseen].filter(({ byAccount }) => byAccount !== true)
}

async function listModerators(blog: CommentMailOptions['blog']) {
  // The email address of a pending invitation may be mistyped.
  return (await blog.authors.list()).filter(
    ({ role, email, hasPassword }) =>
      (role === 'admin' || role === 'editor') && email !== '' && hasPassword,
  )
}

/** Counts the comments that the next email to moderators will report. @throws StoreError */
export async function countUnreportedComments(blog: CommentMailOptions['blog']): Promise<number> {
  const sinceMs = await blog.moderationEmailJob.doneMs()
  if (sinceMs === 0) return 0
  const { length } = writtenBetween(await listCommentsSince(blog, sinceMs), sinceMs, Infinity)
  return length > 0 && (await listModerators(blog)).length > 0 ? length : 0
}
