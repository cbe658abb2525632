/** Mail as a mail server receives it. */

import { once } from 'node:events'
import type { AddressInfo, Socket } from 'node:net'
import { text } from 'node:stream/consumers'
import { SMTPServer, type SMTPServerOptions } from 'smtp-server'
import { afterEach, beforeEach, describe, expect, test } from 'vitest'

import { EmailDeferred, EmailRejected, openMailer, type Mailer } from '../../src/mail/mailer.ts'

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

const mailerAs = (signIn: string) =>
  openMailer({ url: `smtp://${signIn}@127.0.0.1:${port}`, from: 'me@blog.example' })

const letter = { id: 'comments.01A', blog: 'Bäckerei', subject: 'Neu', text: 'Grüße\n' }

test('a letter has a name by which it is recognised, and only text that mail may have', async () => {
  await mailerAs('me%40blog.example:a%3Ab%40c').send(letter, 'ann@a.example')
  const [{ to, mail } = { to: [], mail: '' }] = received
  expect(to).toEqual(['ann@a.example'])
  expect(mail).toContain('Message-ID: <comments.01A@blog.example>')
  expect(mail).toContain('Gr=C3=BC=C3=9Fe')
})

test('a reader is written to by name, and can end such mail by a button', async () => {
  const leave = `https://blog.example/mail?key=${'longer-than-one-line.'.repeat(5)}`
  const mailer = mailerAs('me%40blog.example:a%3Ab%40c')
  await mailer.send({ ...letter, leave }, 'ann@a.example')
  expect(received[0]?.mail).toContain('To: ann@a.example')
  expect(received[0]?.mail).toContain(`List-Unsubscribe: <${leave}>`)
  expect(received[0]?.mail).toContain('List-Unsubscribe-Post: List-Unsubscribe=One-Click')
})

test('a refused address is told from a mail server that is away, and not named', async () => {
  const refused = mailerAs('me%40blog.example:a%3Ab%40c').send(letter, 'gone@a.example')
  await expect(refused).rejects.toThrow(EmailRejected)
  await expect(refused).rejects.toThrow(/550 no … here/)
  const away = mailerAs('me%40blog.example:wrong').send(letter, 'ann@a.example')
  await expect(away).rejects.not.toThrow(EmailRejected)
})

test('a title with line breaks adds no header', async () => {
  const title = 'Blog\r\nX-Own: yes\r\n\r\nText'
  await mailerAs('me%40blog.example:a%3Ab%40c').send(
    { ...letter, blog: title, subject: `1 comment waits for you: ${title}` },
    'ann@a.example',
  )
  expect(received[0]?.mail).not.toMatch(/^X-Own/m)
})

test('a wrong password is what the mail server says it is', async () => {
  await expect(mailerAs('me%40blog.example:wrong').verify()).rejects.toThrow('wrong password')
})

test('no password goes to a server elsewhere that does not encrypt', async () => {
  // This machine, by an address that does not say so.
  const url = `smtp://me%40blog.example:a%3Ab%40c@0.0.0.0:${port}`
  await expect(openMailer({ url, from: 'me@blog.example' }).verify()).rejects.toThrow(
    /STARTTLS|TLS/,
  )
})

describe('a mail server without a password', () => {
  let own: SMTPServer | undefined
  const start = async (options: SMTPServerOptions): Promise<Mailer> => {
    own = new SMTPServer({ authOptional: true, disabledCommands: ['STARTTLS'], ...options })
    own.on('error', () => undefined)
    const listening = own.listen(0, '127.0.0.1')
    await once(listening, 'listening')
    const url = `smtp://127.0.0.1:${(listening.address() as AddressInfo).port}`
    return openMailer({ url, from: 'me@blog.example' })
  }
  const reply = (responseCode: number) => Object.assign(new Error('a reason'), { responseCode })

  afterEach(async () => {
    await new Promise<void>((resolve) => (own ? own.close(() => resolve()) : resolve()))
  })

  test('gets mail also where its certificate is its own', async () => {
    let isEncrypted = false
    const mailer = await start({
      disabledCommands: [],
      onData(stream, session, done) {
        isEncrypted = session.secure
        stream.resume().once('end', () => done())
      },
    })
    await mailer.send(letter, 'ann@a.example')
    expect(isEncrypted).toBe(true)
  })

  test('may take its time to check the text', { timeout: 60_000 }, async () => {
    let letters = 0
    const mailer = await start({
      onData(stream, _session, done) {
        letters += 1
        stream.resume().once('end', () => setTimeout(done, 25_000))
      },
    })
    await mailer.send(letter, 'ann@a.example')
    expect(letters).toBe(1)
  })

  test('is not waited for when this program stops', async () => {
    const stop = new AbortController()
    const mailer = await start({
      onData(stream) {
        stream.resume().once('end', () => stop.abort())
      },
    })
    await expect(mailer.send(letter, 'ann@a.example', stop.signal)).rejects.toThrow(EmailDeferred)
  })

  test.each([
    [
      '450 to the recipient',
      { onRcptTo: (_to, _session, done) => done(reply(450)) },
      EmailDeferred,
    ],
    [
      '550 to the recipient',
      { onRcptTo: (_to, _session, done) => done(reply(550)) },
      EmailRejected,
    ],
    [
      '451 to the text',
      {
        onData: (stream, _session, done) =>
          void stream.resume().once('end', () => done(reply(451))),
      },
      EmailDeferred,
    ],
    [
      '554 to the text',
      {
        onData: (stream, _session, done) =>
          void stream.resume().once('end', () => done(reply(554))),
      },
      EmailRejected,
    ],
  ] satisfies [string, SMTPServerOptions, typeof EmailRejected][])(
    'says %s, and others get their mail',
    async (_reply, options, expected) => {
      const mailer = await start(options)
      await expect(mailer.send(letter, 'ann@a.example')).rejects.toThrow(expected)
    },
  )

  test('hangs up after the text: it may have the letter, which is sent again later', async () => {
    const sockets: Socket[] = []
    const mailer = await start({
      onData(stream) {
        stream.resume().once('end', () => sockets.forEach((socket) => socket.destroy()))
      },
    })
    own?.server.on('connection', (socket: Socket) => sockets.push(socket))
    await expect(mailer.send(letter, 'ann@a.example')).rejects.toThrow(EmailDeferred)
  })

  test('hangs up before the text, or takes nothing from this blog: all letters wait', async () => {
    const refusing = await start({ onMailFrom: (_from, _session, done) => done(reply(550)) })
    expect(await failureOf(refusing)).not.toBeInstanceOf(EmailRejected)
    own?.server.on('connection', (socket: Socket) => socket.destroy())
    expect(await failureOf(refusing)).not.toBeInstanceOf(EmailDeferred)
  })
})

async function failureOf(mailer: Mailer): Promise<unknown> {
  const failure: unknown = await mailer
    .send(letter, 'ann@a.example')
    .catch((error: unknown) => error)
  expect(failure).toBeInstanceOf(Error)
  return failure
}
