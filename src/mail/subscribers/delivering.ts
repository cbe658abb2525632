/** What questions and posts have in common: one server sends for all, side by side, and tells how each letter ended. */

import { StoreError } from '../../kernel/errors.ts'
import { limits } from '../../kernel/limits.ts'
import type { Blog, SharedWork, Subscriber } from '../../store/blog/blog.ts'
import type { Letter, SubscriberLetters } from '../letters.ts'
import { AddressRefused, LetterDeferred, LetterRefused, type BulkMailer } from '../mailer.ts'
import { withLease, type Round, type RoundsOptions } from '../rounds.ts'
import { sendSideBySide } from '../side-by-side.ts'

const lettersAtOnce = 4
/** After so many failures in a row that name no letter, the mail server counts as away. */
const failuresMax = 8
/** So much of a mail server's reply is stored. */
const replyCharsMax = 300

export interface SubscriberMailOptions extends RoundsOptions {
  readonly blog: Pick<Blog, 'subscribers' | 'newsletter' | 'settings'>
  readonly letters: SubscriberLetters
  /** Called for each round that has something to send. */
  readonly openMailer: () => BulkMailer
}

export interface Outcome {
  /** When the letter is sent again; null: it was taken, or refused for good. */
  readonly againMs: number | null
  /** Why it was not taken; empty: it was. */
  readonly reply: string
  readonly isDropped: boolean
}

/** @param sinceMs - since when the letter has waited: the next pause is as long. */
export type Deliver = (letter: Letter, to: string, sinceMs: number) => Promise<Outcome>

export interface Duty {
  readonly work: SharedWork
  /** Readers. */
  readonly due: () => AsyncIterable<string>
  /** @returns whether a letter was tried. */
  readonly send: (subscriber: Subscriber, deliver: Deliver) => Promise<boolean>
}

export async function isAnyDue({ due }: Pick<Duty, 'due'>): Promise<boolean> {
  return (await due()[Symbol.asyncIterator]().next()).done !== true
}

/** Without what Nodemailer says around it. */
function replyOf(error: unknown): string {
  return (error instanceof Error ? error.message : String(error))
    .replace(/^Can't send mail - all recipients were rejected: /, '')
    .replace(/^Reached maximum number of retries after /, 'The ')
    .slice(0, replyCharsMax)
}

/** @throws Error where the mail server is away, or the store. */
export async function deliverAll(
  { blog, openMailer, clock, log }: SubscriberMailOptions,
  { isOver, signal }: Round,
  { work, due, send }: Duty,
): Promise<void> {
  const mailer = openMailer()
  const counts = { taken: 0, deferred: 0, refused: 0 }
  let failures: unknown[] = []
  let atOnce = lettersAtOnce
  /** The last one that was no acceptance. */
  let reply = ''

  const deliver: Deliver = async (letter, to, sinceMs) => {
    try {
      await mailer.send(letter, to, signal)
      failures = []
      counts.taken += 1
      return { againMs: null, reply: '', isDropped: false }
    } catch (error) {
      const isRefused = error instanceof LetterRefused
      const isAboutLetter = isRefused || error instanceof LetterDeferred
      if (isAboutLetter) failures = []
      else {
        // It may allow one connection only, or hang up on this recipient: the others are tried before it counts as away.
        failures.push(error)
        atOnce = 1
      }
      counts[isRefused ? 'refused' : 'deferred'] += 1
      reply = replyOf(error)
      // Each pause is as long as all that was waited before; a server that is back is found sooner.
      const waitedMs = Math.max(limits.mailRetryMs, clock.nowMs() - sinceMs)
      const pauseMs = isAboutLetter ? waitedMs : Math.min(waitedMs, limits.mailAwayMsMax)
      const againMs = isRefused ? null : clock.nowMs() + pauseMs
      return { againMs, reply, isDropped: error instanceof AddressRefused }
    }
  }

  const sendTo = async (reader: string): Promise<boolean> => {
    try {
      const subscriber = await blog.subscribers.read(reader)
      return (
        subscriber !== undefined && subscriber.email !== '' && (await send(subscriber, deliver))
      )
    } catch (error) {
      const code = error instanceof StoreError ? error.code : undefined
      if (code !== 'BLOG_UNREADABLE_VALUE' && code !== 'BLOG_UNSETTLED') throw error
      log.write('warn', 'a subscriber cannot be read, and is left for later', { code })
      return false
    }
  }

  await withLease(work, clock, () =>
    sendSideBySide({
      clock,
      due,
      send: sendTo,
      atOnce: () => atOnce,
      isOver: () => isOver() || failures.length >= failuresMax,
    }),
  ).finally(() => {
    mailer.close()
    if (reply !== '')
      log.write('warn', 'not all letters to subscribers were taken', { ...counts, reply })
    else if (counts.taken > 0) log.write('info', 'letters to subscribers were sent', counts)
  })
  if (failures.length >= failuresMax) throw failures[0]
}
