/** Gives letters to the server that SMTP_URL names. */

import type { Transporter } from 'nodemailer'

import { isLoopback } from '../kernel/text.ts'
import type { Letter } from './letters.ts'
import { isMailboxMissing } from './smtp-replies.ts'

/** For the greeting of the mail server (RFC 5321 §4.5.3.2.1). */
const mailGreetingMs = 300_000
/** `ringpost doctor` waits this long for the mail server. */
const mailVerifyMs = 60_000
/** Time for each answer of a mail server. After the text it needs the longest, to check it (RFC 5321 §4.5.3.2.6). */
export const mailAnswerMs = 600_000

export interface MailAccount {
  /** `smtps://NAME:PASSWORD@HOST:PORT`, or `smtp:` where the connection is encrypted later. */
  readonly url: string
  readonly from: string
  /** Limits the posts that a site sends to its subscribers. */
  readonly rate?: MailRate
}

export interface MailRate {
  readonly count: number
  readonly periodMs: number
}

/** A 5yz reply. It may be about the recipient, the message or the sender's quota. */
export class LetterRefused extends Error {}

/** The reply says that the recipient's mailbox does not exist. */
export class AddressRefused extends LetterRefused {}

/**
 * The mail server does not take this letter now (a 4yz reply), or did not say whether it took it. Others need not wait.
 *
 * A connection that ends after the text counts as a 451 reply (RFC 5321 §3.8). The letter may arrive twice then, with the
 * same `Message-ID`.
 */
export class LetterDeferred extends Error {}

export interface Mailer {
  /**
   * Resolves when the server has accepted the letter.
   *
   * @param signal - ends the connection when it is aborted.
   * @throws LetterRefused, LetterDeferred, or another Error where the server takes no letter at all.
   */
  send(letter: Letter, to: string, signal?: AbortSignal): Promise<void>
  /** Signs in, and sends nothing. @throws Error */
  verify(): Promise<void>
}

export interface BulkMailer extends Pick<Mailer, 'send'> {
  /** Closes its idle connections. It can still send afterwards. */
  close(): void
}

export function openMailer(account: MailAccount): Mailer {
  return {
    send: async (...letter) => (await openLine(account, false)).send(...letter),
    async verify() {
      await (await connect(account.url, mailVerifyMs, mailVerifyMs)).verify()
    },
  }
}

/** Keeps its connections from letter to letter: providers limit how often one may sign in. */
export function openBulkMailer(account: MailAccount): BulkMailer {
  const idle: BulkMailer[] = []
  return {
    async send(...letter) {
      const line = idle.pop() ?? (await openLine(account, true))
      await line.send(...letter).finally(() => idle.push(line))
    },
    close() {
      for (const line of idle.splice(0)) line.close()
    },
  }
}

/** Sends one letter at a time. @param staysOpen - the connection serves the next letter, too. */
async function openLine({ url, from }: MailAccount, staysOpen: boolean): Promise<BulkMailer> {
  const transporter = await connect(url, mailGreetingMs, mailAnswerMs, staysOpen)
  let isTextSent = false
  transporter.use('stream', ({ message }, done) => {
    // The text is read once the server has asked for it.
    message.processFunc((body) => body.once('resume', () => (isTextSent = true)))
    done()
  })
  return {
    async send({ id, blog, subject, text, html, leave }, to, signal) {
      isTextSent = false
      try {
        await transporter.sendMail({
          from: { name: blog, address: from },
          to: [to],
          messageId: `<${id}@${from.slice(from.lastIndexOf('@') + 1)}>`,
          subject,
          text,
          html,
          headers: {
            // Nobody who is away answers it.
            'auto-submitted': 'auto-generated',
            ...(leave === undefined ? {} : leaveHeaders(leave)),
          },
          signal,
        })
      } catch (error) {
        throw letterError(error, isTextSent)
      }
    },
    close: () => transporter.close(),
  }
}

/** RFC 8058: the mail program sends a POST there, without a question. */
function leaveHeaders(url: string) {
  return {
    // Not folded: some DKIM signers fail on a line break after the colon (nodemailer#1654). `URL` strips line breaks.
    'list-unsubscribe': { prepared: true, value: `<${new URL(url).href}>` },
    'list-unsubscribe-post': 'List-Unsubscribe=One-Click',
  }
}

/** Tells what happened to one letter from a server that is away, or takes nothing from us. */
function letterError(error: unknown, isTextSent: boolean): unknown {
  if (!(error instanceof Error)) return error
  const isReply =
    'code' in error &&
    ['EENVELOPE', 'EMESSAGE'].includes(String(error.code)) &&
    'command' in error &&
    error.command !== 'MAIL FROM'
  // An address that is none has no reply.
  const isPermanent = !('permanent' in error) || error.permanent === true
  const message = withoutAddresses(error.message)
  if (isReply && isPermanent) {
    const reply = 'response' in error ? withoutAddresses(String(error.response)) : ''
    const isGone = error.command === 'RCPT TO' && isMailboxMissing(reply)
    return isGone ? new AddressRefused(message) : new LetterRefused(message)
  }
  return isReply || isTextSent ? new LetterDeferred(message) : error
}

/** The answer of a mail server names the recipient, whom no log must name. */
function withoutAddresses(text: string): string {
  return text.replace(/[^\s<>"@]+@[^\s<>"@]+/g, '…')
}

/** Nodemailer is loaded with the first letter: most servers send none in their first minute. */
async function connect(
  url: string,
  greetingMs: number,
  answerMs: number,
  staysOpen = false,
): Promise<Transporter> {
  const { createTransport } = await import('nodemailer')
  const { hostname, port, protocol, username } = new URL(url)
  const isHere = isLoopback(hostname.replace(/^\[|\]$/g, ''))
  const hasName = username !== ''
  // Elsewhere, a password crosses no network that others can read, and `smtps:` asks for a server that proves its name.
  const mustEncrypt = !isHere && (hasName || protocol === 'smtps:')
  return createTransport({
    url,
    // Port 587, nodemailer's choice, serves only programs that sign in (RFC 6409 §4.3).
    ...(isHere && !hasName && port === '' && protocol === 'smtp:' ? { port: 25 } : {}),
    // Whether a letter is sent again is for us to say.
    ...(staysOpen ? { pool: true, maxConnections: 1, maxRequeues: 0 } : {}),
    requireTLS: mustEncrypt,
    // Where plain text would do, so does a certificate that nobody knows, such as that of a new Postfix (RFC 7435).
    opportunisticTLS: !mustEncrypt,
    tls: { rejectUnauthorized: mustEncrypt },
    // The time for the connection includes that for the greeting.
    connectionTimeout: greetingMs,
    greetingTimeout: greetingMs,
    socketTimeout: answerMs,
    disableFileAccess: true,
    disableUrlAccess: true,
  })
}
