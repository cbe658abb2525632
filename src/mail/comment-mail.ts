/**
 * Emails each moderator about new comments. Every server polls, and the lease holder sends.
 *
 *     every minute ─▶ comments after the watermark? ─▶ acquire the lease ─▶ send ─▶ advance each moderator's watermark
 *
 * Invariant: a watermark advances only after the mail server accepts or rejects the email, which is retried until then.
 */

import { limits } from '../kernel/limits.ts'
import type { Blog, QueuedComment } from '../store/blog/blog.ts'
import { commentLetter } from './comment-letter.ts'
import { LetterDeferred, LetterRefused, type Mailer } from './mailer.ts'
import {
  createRounds,
  withLease,
  type MailRounds,
  type Round,
  type RoundsOptions,
} from './rounds.ts'
import { sendSideBySide } from './side-by-side.ts'

/** Notifications lag by this much, because other servers may still be storing earlier comments. */
const mailSettleMs = 30_000
/** The minimum interval between emails. */
export const mailRestMs = 900_000
/** The maximum number of comments of each status per email. */
const mailCommentsMax = 20

export interface CommentMailOptions extends RoundsOptions {
  readonly blog: Pick<
    Blog,
    | 'replyNotifications'
    | 'authors'
    | 'comments'
    | 'health'
    | 'moderationEmailJob'
    | 'ring'
    | 'settings'
  >
  readonly mailer: Mailer
  /** The blog's public URL. */
  readonly url: string
}

interface News {
  /** All moderators have been notified up to this time. */
  readonly sinceMs: number
  /** Later comments go into the next email. */
  readonly untilMs: number
  readonly news: readonly QueuedComment[]
}

export function createCommentMail(options: CommentMailOptions): MailRounds {
  const { blog, mailer, url, clock, log } = options
  const { replyNotifications, moderationEmailJob } = blog

  const newsSince = async (sinceMs: number): Promise<readonly QueuedComment[]> => {
    const limit = mailCommentsMax
    const [waiting, approved] = await Promise.all([
      blog.comments.queue({ status: 'pending', limit, sinceMs }),
      blog.comments.queue({ status: 'approved', limit, sinceMs }),
    ])
    // Skip comments that a signed-in user wrote or approved.
    const unseen = approved.comments.filter(({ decision }) => decision.by === 'check')
    return [...waiting.comments, ...unseen].filter(({ byAccount }) => byAccount !== true)
  }

  /** @returns the moderator's new watermark. */
  const tellOne = async (
    email: string,
    { sinceMs, untilMs, news, signal }: News & Pick<Round, 'signal'>,
  ): Promise<number> => {
    const known = await replyNotifications.newsOf(email)
    const toldMs = Math.max(sinceMs, known.toldMs)
    // A retry covers the same comments as the original email.
    const letterMs = known.letter?.untilMs ?? untilMs
    if (clock.nowMs() < (known.letter?.againMs ?? 0)) return toldMs
    const theirs = writtenBetween(news, toldMs, letterMs)
    if (theirs.length > 0) {
      try {
        const { title } = await blog.settings()
        await mailer.send(commentLetter(theirs, { title, url }), email, signal)
        log.write('info', 'sent a comment notification to a moderator', { comments: theirs.length })
      } catch (error) {
        const waitedMs = clock.nowMs() - letterMs
        if (error instanceof LetterDeferred && waitedMs < limits.emailRetryPeriodMs) {
          const againMs = clock.nowMs() + Math.max(limits.mailRetryMs, waitedMs)
          await replyNotifications.noteNews(email, {
            toldMs,
            letter: { untilMs: letterMs, againMs },
          })
          return toldMs
        }
        if (!(error instanceof LetterRefused || error instanceof LetterDeferred)) throw error
        log.write('warn', 'the mail server rejected an email to a moderator', {
          error: error.message,
        })
      }
    }
    await replyNotifications.noteNews(email, { toldMs: letterMs })
    return letterMs
  }

  const tell = async ({ rest, isOver, signal }: Round): Promise<void> => {
    const sinceMs = await moderationEmailJob.doneMs()
    // Waits for the comments of another data centre, unless it is unreachable.
    const { otherCentres = [] } = blog.ring.state()
    const lagsMs = otherCentres.map(({ ageMs, isSilent }) => (isSilent ? 0 : Math.ceil(ageMs)))
    const untilMs = clock.nowMs() - mailSettleMs - Math.max(0, ...lagsMs)
    if (sinceMs === 0) {
      // Comments from before the first poll are not reported. During an outage, the watermark may only appear to be
      // missing.
      if ((await blog.health()).isSettled) await moderationEmailJob.done(untilMs)
      return
    }
    const news = await newsSince(sinceMs)
    if (writtenBetween(news, sinceMs, untilMs).length === 0) return
    const moderators = (await blog.authors.list()).filter(
      ({ role, email }) => (role === 'admin' || role === 'editor') && email !== '',
    )
    if (moderators.length === 0) return
    await withLease(moderationEmailJob, clock, async () => {
      // Another server may have sent the emails meanwhile.
      if ((await moderationEmailJob.doneMs()) !== sinceMs) return
      let allToldMs = untilMs
      const recipients = new Set(moderators.map(({ email }) => email))
      const send = async (email: string): Promise<boolean> => {
        recipients.delete(email)
        const toldMs = await tellOne(email, { sinceMs, untilMs, news, signal })
        allToldMs = Math.min(allToldMs, toldMs)
        return false
      }
      await sendSideBySide({ clock, atOnce: () => 1, isOver, due: () => [...recipients], send })
      if (recipients.size > 0) return
      if (allToldMs > sinceMs) await moderationEmailJob.done(allToldMs)
      rest(allToldMs === untilMs ? mailRestMs : limits.mailRetryMs)
    })
  }

  const failure = 'moderator notifications failed and will be retried'
  return createRounds(options, failure, tell)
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
