/** A local SMTP server that records the emails it receives. */

import { once } from 'node:events'
import { text } from 'node:stream/consumers'
import { SMTPServer } from 'smtp-server'

export interface ReceivedMail {
  readonly to: readonly string[]
  /** Header names are lowercase. */
  readonly headers: ReadonlyMap<string, string>
  readonly text: string
}

export interface MailServer {
  readonly received: readonly ReceivedMail[]
  stop(): Promise<void>
}

export async function startMailServer(port: number): Promise<MailServer> {
  const received: ReceivedMail[] = []
  const server = new SMTPServer({
    disabledCommands: ['STARTTLS', 'AUTH'],
    onData(stream, { envelope }, done) {
      void text(stream).then((mail) => {
        received.push({ to: envelope.rcptTo.map(({ address }) => address), ...parseMail(mail) })
        done()
      })
    },
  })
  await once(server.listen(port, '127.0.0.1'), 'listening')
  return {
    received,
    stop: () =>
      new Promise((resolve) => {
        server.close(() => resolve())
      }),
  }
}

/** Parses a single-part email as Ringpost sends it (RFC 5322, RFC 2045 §6.7). */
function parseMail(mail: string): Pick<ReceivedMail, 'headers' | 'text'> {
  const end = mail.indexOf('\r\n\r\n')
  const lines = mail
    .slice(0, end)
    .replace(/\r\n[ \t]+/g, ' ')
    .split('\r\n')
  const headers = new Map(
    lines.map((line) => {
      const at = line.indexOf(':')
      return [line.slice(0, at).toLowerCase(), line.slice(at + 1).trim()] as const
    }),
  )
  const body = mail.slice(end + 4)
  const isQuoted = headers.get('content-transfer-encoding') === 'quoted-printable'
  return { headers, text: (isQuoted ? decodeQuotedPrintable(body) : body).replaceAll('\r\n', '\n') }
}

function decodeQuotedPrintable(body: string): string {
  const bytes = body
    .replace(/=\r\n/g, '')
    .replace(/=([0-9A-F]{2})/g, (_, hex: string) => String.fromCharCode(Number.parseInt(hex, 16)))
  return Buffer.from(bytes, 'latin1').toString('utf8')
}
