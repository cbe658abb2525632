/** The mailer against a local SMTP server. */

import { once } from 'node:events'
import { Socket, type AddressInfo } from 'node:net'
import { text } from 'node:stream/consumers'
import { SMTPServer, type SMTPServerOptions } from 'smtp-server'
import { afterEach, beforeEach, describe, expect, onTestFinished, test, vi } from 'vitest'

import {
  EmailDeferred,
  EmailRejected,
  openMailer,
  type Mailer,
} from '../../src/deliveries/mail/mailer.ts'
import { isFullRun } from '../support/rounds.ts'

let server: SMTPServer
let port: number
let received: { readonly to: readonly string[]; readonly mail: string }[]

beforeEach(async () => {
  received = []
  server = new SMTPServer({
    disabledCommands: ['STARTTLS'],
    allowInsecureAuth: true,
    onAuth({ username, password }, _session, done) {
      if (username === 'me@blog.example' && password === 'a:b@c') done(null, { user: 'me' })
      else done(new Error('wrong password'))
    },
    onRcptTo({ address }, _session, done) {
      if (address.startsWith('gone')) done(new Error(`no ${address} here`))
      else done()
    },
    onData(stream, { envelope }, done) {
      void text(stream).then((mail) => {
        received.push({ to: envelope.rcptTo.map(({ address }) => address), mail })
        done()
      })
    },
  })
  const listening = server.listen(0, '127.0.0.1')
  await once(listening, 'listening')
  port = (listening.address() as AddressInfo).port
})

afterEach(async () => {
  await new Promise<void>((resolve) => {
    server.close(() => resolve())
  })
})

const mailerAs = (credentials: string) =>
  openMailer({ url: `smtp://${credentials}@127.0.0.1:${port}`, from: 'me@blog.example' })

const email = { id: 'comments.01A', blog: 'Bäckerei', subject: 'Neu', text: 'Grüße\n' }

test('sends a deterministic Message-ID and encodes non-ASCII text', async () => {
  await mailerAs('me%40blog.example:a%3Ab%40c').send(email, 'ann@a.example')
  const [{ to, mail } = { to: [], mail: '' }] = received
  expect(to).toEqual(['ann@a.example'])
  expect(mail).toContain('Message-ID: <comments.01A@blog.example>')
  expect(mail).toContain('Gr=C3=BC=C3=9Fe')
})

test('sets the To and one-click List-Unsubscribe headers', async () => {
  const leave = `https://blog.example/mail?key=${'longer-than-one-line.'.repeat(5)}`
  const mailer = mailerAs('me%40blog.example:a%3Ab%40c')
  await mailer.send({ ...email, leave }, 'ann@a.example')
  expect(received[0]?.mail).toContain('To: ann@a.example')
  expect(received[0]?.mail).toContain(`List-Unsubscribe: <${leave}>`)
  expect(received[0]?.mail).toContain('List-Unsubscribe-Post: List-Unsubscribe=One-Click')
})

test('distinguishes a rejected recipient from a server failure and redacts the address', async () => {
  const rejected = mailerAs('me%40blog.example:a%3Ab%40c').send(email, 'gone@a.example')
  await expect(rejected).rejects.toThrow(EmailRejected)
  await expect(rejected).rejects.toThrow(/550 no … here/)
  const authFailure = mailerAs('me%40blog.example:wrong').send(email, 'ann@a.example')
  await expect(authFailure).rejects.not.toThrow(EmailRejected)
})

test('prevents header injection through the blog title', async () => {
  const title = 'Blog\r\nX-Own: yes\r\n\r\nText'
  await mailerAs('me%40blog.example:a%3Ab%40c').send(
    { ...email, blog: title, subject: `1 comment waits for you: ${title}` },
    'ann@a.example',
  )
  expect(received[0]?.mail).not.toMatch(/^X-Own/m)
})

test("verify() reports the server's authentication error", async () => {
  await expect(mailerAs('me%40blog.example:wrong').verify()).rejects.toThrow('wrong password')
})

test('does not send a password to a remote server without TLS', async () => {
  // 0.0.0.0 reaches this machine but does not count as loopback.
  const url = `smtp://me%40blog.example:a%3Ab%40c@0.0.0.0:${port}`
  await expect(openMailer({ url, from: 'me@blog.example' }).verify()).rejects.toThrow(
    /STARTTLS|TLS/,
  )
})

describe('mailer without authentication', () => {
  let smtpServer: SMTPServer | undefined
  const start = async (options: SMTPServerOptions, from = 'me@blog.example'): Promise<Mailer> => {
    smtpServer = new SMTPServer({ authOptional: true, disabledCommands: ['STARTTLS'], ...options })
    smtpServer.on('error', () => undefined)
    const listening = smtpServer.listen(0, '127.0.0.1')
    await once(listening, 'listening')
    const url = `smtp://127.0.0.1:${(listening.address() as AddressInfo).port}`
    return openMailer({ url, from })
  }
  const reply = (responseCode: number) => Object.assign(new Error('a reason'), { responseCode })

  afterEach(async () => {
    await new Promise<void>((resolve) =>
      smtpServer ? smtpServer.close(() => resolve()) : resolve(),
    )
  })

  test('uses STARTTLS even with a self-signed certificate', async () => {
    let isEncrypted = false
    const mailer = await start({
      disabledCommands: [],
      onData(stream, session, done) {
        isEncrypted = session.secure
        stream.resume().once('end', () => done())
      },
    })
    await mailer.send(email, 'ann@a.example')
    expect(isEncrypted).toBe(true)
  })

  test('waits up to ten minutes for each SMTP reply', async () => {
    const setSocketTimeout = vi.spyOn(Socket.prototype, 'setTimeout')
    onTestFinished(() => setSocketTimeout.mockRestore())
    await (await start({})).send(email, 'ann@a.example')
    expect(setSocketTimeout.mock.calls.map(([ms]) => ms)).toContain(600_000)
  })

  test.runIf(isFullRun)(
    'waits 25 s for the server to accept a message',
    { timeout: 60_000 },
    async () => {
      let messageCount = 0
      const mailer = await start({
        onData(stream, _session, done) {
          messageCount += 1
          stream.resume().once('end', () => setTimeout(done, 25_000))
        },
      })
      await mailer.send(email, 'ann@a.example')
      expect(messageCount).toBe(1)
    },
  )

  test('defers the email when sending is aborted', async () => {
    const stop = new AbortController()
    const mailer = await start({
      onData(stream) {
        stream.resume().once('end', () => stop.abort())
      },
    })
    await expect(mailer.send(email, 'ann@a.example', stop.signal)).rejects.toThrow(EmailDeferred)
  })

  test.each([
    ['450 after RCPT', { onRcptTo: (_to, _session, done) => done(reply(450)) }, EmailDeferred],
    ['550 after RCPT', { onRcptTo: (_to, _session, done) => done(reply(550)) }, EmailRejected],
    [
      '451 after DATA',
      {
        onData: (stream, _session, done) =>
          void stream.resume().once('end', () => done(reply(451))),
      },
      EmailDeferred,
    ],
    [
      '554 after DATA',
      {
        onData: (stream, _session, done) =>
          void stream.resume().once('end', () => done(reply(554))),
      },
      EmailRejected,
    ],
  ] satisfies [string, SMTPServerOptions, typeof EmailRejected][])(
    'treats %s as a failure of that email only',
    async (_reply, options, expected) => {
      const mailer = await start(options)
      await expect(mailer.send(email, 'ann@a.example')).rejects.toThrow(expected)
    },
  )

  test('defers the email when the connection drops after DATA', async () => {
    const sockets: Socket[] = []
    const mailer = await start({
      onData(stream) {
        stream.resume().once('end', () => sockets.forEach((socket) => socket.destroy()))
      },
    })
    smtpServer?.server.on('connection', (socket: Socket) => sockets.push(socket))
    await expect(mailer.send(email, 'ann@a.example')).rejects.toThrow(EmailDeferred)
  })

  test.each(['"me@blog.example"', 'me@blog.example,'])('corrects the sender %s', async (from) => {
    const senders: string[] = []
    const mailer = await start(
      {
        onMailFrom({ address }, _session, done) {
          senders.push(address)
          done()
        },
      },
      from,
    )
    await mailer.send(email, 'ann@a.example')
    expect(senders).toEqual(['me@blog.example'])
  })

  test('treats a malformed sender as a configuration error, not as a rejected email', async () => {
    const mailer = await start({}, 'mailto:me@blog.example')
    const error = await captureSendError(mailer)
    expect(error).not.toBeInstanceOf(EmailRejected)
    expect(String(error)).toContain('MAIL_FROM is malformed')
  })

  test('treats a rejected sender or an early disconnect as a server failure', async () => {
    const mailer = await start({ onMailFrom: (_from, _session, done) => done(reply(550)) })
    expect(await captureSendError(mailer)).not.toBeInstanceOf(EmailRejected)
    smtpServer?.server.on('connection', (socket: Socket) => socket.destroy())
    expect(await captureSendError(mailer)).not.toBeInstanceOf(EmailDeferred)
  })
})

async function captureSendError(mailer: Mailer): Promise<unknown> {
  const failure: unknown = await mailer
    .send(email, 'ann@a.example')
    .catch((error: unknown) => error)
  expect(failure).toBeInstanceOf(Error)
  return failure
}
