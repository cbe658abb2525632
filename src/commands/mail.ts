/** Mail of a server to the moderators and readers of a site. */

import { createSubscriberLetters, type RenderedPosts } from '../http/app.tsx'
import { createAnswerLetters } from '../http/comments/answer-letters.ts'
import { sleep } from '../kernel/async.ts'
import type { Clock } from '../kernel/ports.ts'
import { createAnswerMail } from '../mail/answer-mail.ts'
import { createCommentMail } from '../mail/comment-mail.ts'
import {
  LetterRefused,
  openBulkMailer,
  openMailer,
  type MailAccount,
  type Mailer,
} from '../mail/mailer.ts'
import type { MailRounds } from '../mail/rounds.ts'
import { createPostMail } from '../mail/subscribers/post-mail.ts'
import { createQuestionMail } from '../mail/subscribers/question-mail.ts'
import type { Blog } from '../store/blog/blog.ts'
import { note, ok, wrong, type Finding } from './checks/finding.ts'
import type { Environment } from './machine/environment.ts'
import type { Machine } from './machine/machine.ts'

/** @returns undefined where this server sends no mail. */
export function openMail(
  { mail }: Environment,
  { clock, random, log }: Machine,
  site: {
    readonly blog: Blog
    /** Public address of the blog. */
    readonly url: string
    /** Signs the links in mails. */
    readonly secret: string
    readonly rendered: RenderedPosts
  },
): MailRounds | undefined {
  if (mail === undefined) return undefined
  const { blog, url } = site
  const { answers } = blog
  const shared = { mailer: openMailer(mail), clock, random, log }
  const letters = createSubscriberLetters(site)
  const bulk = { blog, letters, openMailer: () => openBulkMailer(mail), clock, random, log }
  const all = [
    createCommentMail({ ...shared, blog, url }),
    createAnswerMail({ ...shared, answers, letters: createAnswerLetters(site) }),
    createQuestionMail(bulk),
    createPostMail(bulk),
  ]
  return {
    start() {
      for (const each of all) each.start()
    },
    async stop() {
      await Promise.all(all.map((each) => each.stop()))
    },
    async once() {
      for (const each of all) await each.once()
    },
  }
}

/** Pauses before a letter that somebody waits for is sent again: greylisting commonly asks for five minutes. */
const letterPausesMs = [60_000, 300_000]

/** For letters that are worth nothing later, such as a link for a new password: they wait in memory only. */
export function letterSender(
  account: MailAccount,
  clock: Clock,
): { readonly send: Mailer['send']; stop(): void } {
  const mailer = openMailer(account)
  const ending = new AbortController()
  return {
    async send(letter, to) {
      for (const pauseMs of [...letterPausesMs, undefined]) {
        try {
          await mailer.send(letter, to, ending.signal)
          return
        } catch (error) {
          if (pauseMs === undefined || error instanceof LetterRefused) throw error
          await sleep(clock, pauseMs)
          ending.signal.throwIfAborted()
        }
      }
    },
    stop: () => ending.abort(),
  }
}

/** Whether the mail server takes our sign-in. */
export async function judgeMail(account: MailAccount | undefined): Promise<Finding> {
  if (account === undefined) {
    return note('SMTP_URL is not set: nobody gets mail about new comments')
  }
  try {
    await openMailer(account).verify()
    return ok(`the mail server takes the sign-in of SMTP_URL; mail comes from ${account.from}`)
  } catch (error) {
    const reason = error instanceof Error ? error.message : String(error)
    return wrong(
      `no mail can be sent: ${reason}`,
      /certificate/i.test(reason)
        ? 'name the host in SMTP_URL as its certificate does; if the authority is your own, set NODE_EXTRA_CA_CERTS to its file'
        : 'compare SMTP_URL with what the mail provider says of name, password, host and port',
    )
  }
}
