/** Sends email through the server in SMTP_URL. */

import type { Transporter } from 'nodemailer'

import { isLoopback } from '../../common/encoding/text.ts'
import type { EmailMessage } from './email-message.ts'
import { isMailboxMissing } from './smtp-replies.ts'

/** The SMTP greeting timeout (RFC 5321 §4.5.3.2.1). */
const mailGreetingMs = 300_000
/** `ringpost doctor` waits this long for the mail server. */
const mailVerifyMs = 60_000
/** The timeout for each SMTP reply, sized for the reply to the message data (RFC 5321 §4.5.3.2.6). */
export const smtpReplyTimeoutMs = 600_000

export interface MailAccount {
  /** `smtps://NAME:PASSWORD@HOST:PORT`, or `smtp:` for STARTTLS. */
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
export class EmailRejected extends Error {}

/** The reply says that the recipient's mailbox does not exist. */
export class MailboxMissing extends EmailRejected {}

/**
 * A 4yz reply, or an unknown outcome. Other emails can proceed.
 *
 * A disconnect after the message data counts as a 451 reply (RFC 5321 §3.8). The email may then arrive twice, with the
 * same `Message-ID`.
 */
export class EmailDeferred extends Error {}

export interface Mailer {
  /**
   * Resolves when the server has accepted the email.
   *
   * @param signal - closes the connection when aborted.
   * @throws EmailRejected, EmailDeferred, or another Error if the server is unavailable.
   */
  send(email: EmailMessage, to: string, signal?: AbortSignal): Promise<void>
  /**
   * Authenticates without sending.
   * @throws Error
   */
  verify(): Promise<void>
}

export interface BulkMailer extends Pick<Mailer, 'send'> {
  /** Closes its idle connections. It can still send afterwards. */
  close(): void
}

export function openMailer(account: MailAccount): Mailer {
  return {
    send: async (...email) => (await openConnection(account, false)).send(...email),
    async verify() {
      await (await connect(account.url, mailVerifyMs, mailVerifyMs)).verify()
    },
  }
}

/** Reuses connections, because providers rate-limit authentication. */
export function openBulkMailer(account: MailAccount): BulkMailer {
  const idle: BulkMailer[] = []
  return {
    async send(...email) {
      const connection = idle.pop() ?? (await openConnection(account, true))
      await connection.send(...email).finally(() => idle.push(connection))
    },
    close() {
      for (const connection of idle.splice(0)) connection.close()
    },
  }
}

/**
 * Sends one email at a time.
 * @param keepAlive - reuses the connection for the next email.
 */
async function openConnection(account: MailAccount, keepAlive: boolean): Promise<BulkMailer> {
  // Docker's `--env-file` keeps quotes. Nodemailer rejects them, and a trailing separator.
  const from = account.from.replace(/[,;]$/, '').replace(/^"(.*)"$/, '$1')
  const transporter = await connect(account.url, mailGreetingMs, smtpReplyTimeoutMs, keepAlive)
  let isBodySent = false
  transporter.use('stream', ({ message }, done) => {
    // The body stream starts flowing once the server accepts DATA.
    message.processFunc((body) => body.once('resume', () => (isBodySent = true)))
    done()
  })
  return {
    async send({ id, blog, subject, text, html, leave }, to, signal) {
      isBodySent = false
      try {
        await transporter.sendMail({
          from: { name: blog, address: from },
          to: [to],
          messageId: `<${id}@${from.slice(from.lastIndexOf('@') + 1)}>`,
          subject,
          text,
          html,
          headers: {
            // Suppresses out-of-office replies.
            'auto-submitted': 'auto-generated',
            ...(leave === undefined ? {} : buildUnsubscribeHeaders(leave)),
          },
          signal,
        })
      } catch (error) {
        throw classifySendError(error, isBodySent)
      }
    },
    close: () => transporter.close(),
  }
}

/** One-click unsubscribe (RFC 8058). */
function buildUnsubscribeHeaders(url: string) {
  return {
    // Not folded: some DKIM signers fail on a line break after the colon (nodemailer#1654). `URL` strips line breaks.
    'list-unsubscribe': { prepared: true, value: `<${new URL(url).href}>` },
    'list-unsubscribe-post': 'List-Unsubscribe=One-Click',
  }
}

/** Distinguishes the failure of one email from an unavailable server or a rejected sender. */
function classifySendError(error: unknown, isBodySent: boolean): unknown {
  if (!(error instanceof Error)) return error
  // Nodemailer gives this the code of a malformed recipient, but the email can be sent once the sender is corrected.
  if (error.message.startsWith('Invalid sender'))
    return new Error('MAIL_FROM is malformed: set it to one address, such as blog@blog.example')
  const isReply =
    'code' in error &&
    ['EENVELOPE', 'EMESSAGE'].includes(String(error.code)) &&
    'command' in error &&
    error.command !== 'MAIL FROM'
  // A malformed address fails without an SMTP reply.
  const isPermanent = !('permanent' in error) || error.permanent === true
  const message = redactAddresses(error.message)
  if (isReply && isPermanent) {
    const reply = 'response' in error ? redactAddresses(String(error.response)) : ''
    const isGone = error.command === 'RCPT TO' && isMailboxMissing(reply)
    return isGone ? new MailboxMissing(message) : new EmailRejected(message)
  }
  return isReply || isBodySent ? new EmailDeferred(message) : error
}

/** SMTP replies include the recipient's address, which must not be logged. */
function redactAddresses(text: string): string {
  return text.replace(/[^\s<>"@]+@[^\s<>"@]+/g, '…')
}

/** Loads Nodemailer lazily, because most servers send nothing right after startup. */
async function connect(
  url: string,
  greetingMs: number,
  replyMs: number,
  keepAlive = false,
): Promise<Transporter> {
  const { createTransport } = await import('nodemailer')
  const { hostname, port, protocol, username } = new URL(url)
  const isLocal = isLoopback(hostname.replace(/^\[|\]$/g, ''))
  const hasUsername = username !== ''
  // A remote server needs verified TLS if there is a password or the URL is `smtps:`.
  const mustEncrypt = !isLocal && (hasUsername || protocol === 'smtps:')
  return createTransport({
    url,
    // Nodemailer defaults to port 587, which requires authentication (RFC 6409 §4.3).
    ...(isLocal && !hasUsername && port === '' && protocol === 'smtp:' ? { port: 25 } : {}),
    // Disable Nodemailer's retries, because the caller handles them.
    ...(keepAlive ? { pool: true, maxConnections: 1, maxRequeues: 0 } : {}),
    requireTLS: mustEncrypt,
    // If plain text is acceptable, so is an untrusted certificate, such as Postfix's default one (RFC 7435).
    opportunisticTLS: !mustEncrypt,
    tls: { rejectUnauthorized: mustEncrypt },
    // The connection timeout includes the greeting.
    connectionTimeout: greetingMs,
    greetingTimeout: greetingMs,
    socketTimeout: replyMs,
    disableFileAccess: true,
    disableUrlAccess: true,
  })
}
