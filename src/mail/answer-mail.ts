/**
 * Tells those who wrote a comment of answers to it, if they asked for that. Every server runs one; one sends for all.
 *
 *     a comment is published ─▶ its writer wants mail, and never said so by a link ─▶ ask, once a day at most
 *                       └─────▶ it answers somebody who said so ──────────────────▶ tell them
 *
 * Invariants: an address whose owner has not confirmed it gets that question and nothing else. A comment is noted as told
 * when the mail server has accepted or refused both letters about it; until then, those that it has not are sent again.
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

/** Addresses that are counted. */
const answerReadersMax = 2_000
/** Mails to one address in an hour; more of them wait. */
export const answerMailsAnHour = 10
export const answerMailHourMs = 3_600_000

export interface AnswerMailOptions extends RoundsOptions {
  readonly answers: ReplyNotifications
  readonly letters: AnswerLetters
  readonly mailer: Mailer
}

/** Whether a published comment is reason to ask its writer to confirm the address. */
export function mustAsk(
  { wantsAnswers, email }: MailedComment,
  { wants, askedMs }: ReaderChoices,
  nowMs: number,
): boolean {
  const wasAsked = nowMs - askedMs < limits.replyConfirmationIntervalMs
  return wantsAnswers && email !== '' && wants === undefined && !wasAsked
}

/** Whether whoever wrote the answered comment is told of the answer. */
export function mustTell(
  { comment, answered }: Pick<PublishedComment, 'comment' | 'answered'>,
  { wants, stopped }: ReaderChoices,
): boolean {
  if (answered === undefined || !answered.wantsAnswers || answered.email === '') return false
  const isRemoved = answered.status === 'deleted' || answered.status === 'spam'
  const isOwn = comment.reader === answered.reader
  // Whoever comments again after that, and asks for mail again, gets it.
  const stoppedMs = stopped.get(comment.postId) ?? -Infinity
  const { seenOptOut = Date.parse(answered.createdAt) - 1 } = answered
  return wants === true && !isRemoved && !isOwn && stoppedMs <= seenOptOut
}

export function createAnswerMail(options: AnswerMailOptions): MailRounds {
  const { answers, letters, mailer, clock, log } = options
  /** Addresses that got mail within the last hour, with how much. In memory only: it guards against floods. */
  const lately = createLruCache<{ readonly sinceMs: number; count: number }>(answerReadersMax)
  /** While a question is under way, a second comment with that address waits for it. */
  const asking = new KeyedQueue()

  /** @returns whether the letter needs not be sent again. @throws Error where the mail server takes no letter. */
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
        `the mail server ${isRefused ? 'refused' : 'deferred'} a mail to a reader`,
        about,
      )
      return isRefused
    }
  }

  /** @returns whether the question needs not be sent again. */
  const ask = async (published: PublishedComment, signal: AbortSignal): Promise<boolean> => {
    const { comment } = published
    if (!comment.wantsAnswers) return true
    if (!mustAsk(comment, await answers.choicesOf(comment.reader), clock.nowMs())) return true
    const letter = await letters.question(published)
    if (!(await isSettled(published, letter, comment.email, signal))) return false
    // Where it was refused, their next comment asks again.
    await answers.asked(comment.reader)
    return true
  }

  /** @returns whether the answer needs not be sent again. */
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
    // Each pause is as long as all that was waited before, also for a slow mail server.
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
        // A damaged comment does not keep others waiting.
        const isDamaged = error instanceof StoreError && error.code === 'BLOG_UNREADABLE_VALUE'
        if (!isDamaged) throw error
        log.write('warn', 'a comment cannot be read, so nobody is told of it', { key })
      })
      return false
    }
    // Asked again: another server may have done it meanwhile.
    const due = (): Promise<readonly string[]> => answers.due()
    await withLease(answers.work, clock, () =>
      sendSideBySide({ clock, atOnce: () => 1, isOver, due, send }),
    )
  }

  const failure = 'mail to readers about answers waits, and is tried again'
  // Whoever has just commented finds the question in their mail at once.
  return createRounds({ ...options, onDue: (hurry) => answers.onDue(hurry) }, failure, pass)
}
