/**
 * Emails commenters who asked to be notified of replies. Every server polls, and the lease holder sends.
 *
 *     a comment is published ─▶ its author opted in but is unconfirmed ─▶ confirmation email, at most one a day
 *                       └─────▶ it replies to a confirmed commenter ────▶ notification
 *
 * Invariants: an unconfirmed address receives only the confirmation email. A comment leaves the outbox once the mail
 * server has accepted or rejected both emails. Until then, only the outstanding email is retried.
 */

import { KeyedQueue } from '../kernel/async.ts'
import { StoreError } from '../kernel/errors.ts'
import { createLruCache } from '../kernel/promise-cache.ts'
import { limits } from '../kernel/limits.ts'
import type {
  ReplyNotifications,
  MailedComment,
  PublishedComment,
  ReaderChoices,
} from '../store/blog/blog.ts'
import type { AnswerLetters, Letter } from './letters.ts'
import { LetterDeferred, LetterRefused, type Mailer } from './mailer.ts'
import {
  createRounds,
  withLease,
  type MailRounds,
  type Round,
  type RoundsOptions,
} from './rounds.ts'
import { sendSideBySide } from './side-by-side.ts'
import { isAboutMailbox } from './smtp-replies.ts'

/** How many recipients the rate limiter tracks. */
const answerReadersMax = 2_000
/** The hourly limit per recipient. Further emails are delayed. */
export const answerMailsAnHour = 10
export const answerMailHourMs = 3_600_000

export interface AnswerMailOptions extends RoundsOptions {
  readonly answers: ReplyNotifications
  readonly letters: AnswerLetters
  readonly mailer: Mailer
}

/** Whether to ask the comment's author to confirm their email address. */
export function mustAsk(
  { wantsAnswers, email }: MailedComment,
  { wants, askedMs }: ReaderChoices,
  nowMs: number,
): boolean {
  const wasAsked = nowMs - askedMs < limits.replyConfirmationIntervalMs
  return wantsAnswers && email !== '' && wants === undefined && !wasAsked
}

/** Whether to notify the parent comment's author of a reply. */
export function mustTell(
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

export function createAnswerMail(options: AnswerMailOptions): MailRounds {
  const { answers, letters, mailer, clock, log } = options
  /** Emails per recipient in the last hour. This only prevents floods, so it is not persisted. */
  const lately = createLruCache<{ readonly sinceMs: number; count: number }>(answerReadersMax)
  /** Serialises confirmation emails per address. */
  const asking = new KeyedQueue()

  /** @returns true if no retry is needed. @throws Error if the mail server is unavailable. */
  const isSettled = async (
    { comment }: PublishedComment,
    letter: Letter,
    to: string,
    signal: AbortSignal,
  ): Promise<boolean> => {
    try {
      await mailer.send(letter, to, signal)
      return true
    } catch (error) {
      if (!(error instanceof LetterRefused || error instanceof LetterDeferred)) throw error
      const about = { comment: comment.id, error: error.message }
      // Any other rejection may be the sender's quota, which a newsletter can use up.
      const isRefused = error instanceof LetterRefused && isAboutMailbox(error.message)
      log.write(
        'warn',
        `the mail server ${isRefused ? 'rejected' : 'deferred'} an email to a reader`,
        about,
      )
      return isRefused
    }
  }

  /** @returns true if no retry is needed. */
  const ask = async (published: PublishedComment, signal: AbortSignal): Promise<boolean> => {
    const { comment } = published
    if (!comment.wantsAnswers) return true
    if (!mustAsk(comment, await answers.choicesOf(comment.reader), clock.nowMs())) return true
    const letter = await letters.question(published)
    if (!(await isSettled(published, letter, comment.email, signal))) return false
    // If the email was rejected, their next comment triggers a new one.
    await answers.asked(comment.reader)
    return true
  }

  /** @returns true if no retry is needed. */
  const tell = async (published: PublishedComment, signal: AbortSignal): Promise<boolean> => {
    const { answered } = published
    if (answered === undefined || !answered.wantsAnswers) return true
    if (!mustTell(published, await answers.choicesOf(answered.reader))) return true
    const to = answered.email
    const nowMs = clock.monotonicMs()
    const known = lately.get(to)
    const isNewHour = known === undefined || nowMs - known.sinceMs >= answerMailHourMs
    const had = isNewHour ? { sinceMs: nowMs, count: 0 } : known
    if (had.count >= answerMailsAnHour) return false
    lately.set(to, { ...had, count: had.count + 1 })
    return isSettled(published, await letters.answer(published), to, signal)
  }

  const follow = async (key: string, signal: AbortSignal): Promise<void> => {
    const published = await answers.read(key)
    const ageMs = (): number => clock.nowMs() - (published?.publishedMs ?? 0)
    if (published === undefined || ageMs() > limits.emailRetryPeriodMs) return answers.markSent(key)
    const { mailed } = published
    const isAsked =
      mailed === 'question' ||
      (await asking.run(published.comment.reader, () => ask(published, signal)))
    const isTold = mailed === 'answer' || (await tell(published, signal))
    if (isAsked && isTold) return answers.markSent(key)
    // Exponential backoff: each delay equals the time elapsed so far, including time spent sending.
    const atMs = clock.nowMs() + Math.max(limits.mailRetryMs, ageMs())
    await answers.markSent(key, {
      atMs,
      mailed: isAsked ? 'question' : isTold ? 'answer' : undefined,
    })
  }

  const pass = async ({ isOver, signal }: Round): Promise<void> => {
    if ((await answers.due()).length === 0) return
    const send = async (key: string): Promise<boolean> => {
      await follow(key, signal).catch((error: unknown) => {
        // A corrupt comment must not block the others.
        const isDamaged = error instanceof StoreError && error.code === 'BLOG_UNREADABLE_VALUE'
        if (!isDamaged) throw error
        log.write('warn', 'skipped notifications for an unreadable comment', { key })
      })
      return false
    }
    // Query again, because another server may have sent them meanwhile.
    const due = (): Promise<readonly string[]> => answers.due()
    await withLease(answers.work, clock, () =>
      sendSideBySide({ clock, atOnce: () => 1, isOver, due, send }),
    )
  }

  const failure = 'reply notifications failed and will be retried'
  // Send the confirmation email immediately after a comment.
  return createRounds({ ...options, onDue: (hurry) => answers.onDue(hurry) }, failure, pass)
}
