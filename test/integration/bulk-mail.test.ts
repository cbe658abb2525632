/** The pooled bulk mailer against a local SMTP server. */

import { once } from 'node:events'
import type { AddressInfo } from 'node:net'
import { SMTPServer } from 'smtp-server'
import { expect, onTestFinished, test } from 'vitest'

import { openBulkMailer } from '../../src/deliveries/mail/mailer.ts'

const replies: Readonly<Record<string, readonly [number, string, string]>> = {
  unknown: [550, '5.1.1 User unknown in local recipient table', 'MailboxMissing'],
  vague: [550, 'Unrouteable address', 'MailboxMissing'],
  full: [552, '5.2.2 Mailbox full', 'EmailRejected'],
  postfix: [554, '5.7.1 Relay access denied', 'EmailRejected'],
  exim: [550, 'relay not permitted', 'EmailRejected'],
  grey: [450, '4.2.0 Greylisted', 'EmailDeferred'],
}

test('the bulk mailer reuses its connection and treats only an unknown mailbox as a bad address', async () => {
  let connections = 0
  const server = new SMTPServer({
    disabledCommands: ['STARTTLS', 'AUTH'],
    disableReverseLookup: true,
    onConnect(_session, done) {
      connections += 1
      done()
    },
    onRcptTo({ address }, _session, done) {
      const [responseCode, text] = replies[address.split('@')[0] ?? ''] ?? []
      done(text === undefined ? undefined : Object.assign(new Error(text), { responseCode }))
    },
    onData: (stream, _session, done) => void stream.resume().on('end', () => done()),
  })
  const listener = server.listen(0, '127.0.0.1')
  await once(listener, 'listening')
  const { port } = listener.address() as AddressInfo
  const mailer = openBulkMailer({ url: `smtp://127.0.0.1:${port}`, from: 'blog@blog.example' })
  onTestFinished(() => {
    mailer.close()
    server.close(() => undefined)
  })
  const send = (name: string): Promise<string> =>
    mailer
      .send({ id: name, blog: 'Blog', subject: 'Bread', text: 'Flour' }, `${name}@example.org`)
      .then(
        () => 'taken',
        (error: unknown) => (error as Error).constructor.name,
      )

  for (const name of ['ana', 'ben', 'cem']) expect(await send(name)).toBe('taken')
  expect(connections).toBe(1)
  for (const [name, [, , outcome]] of Object.entries(replies)) {
    expect(await send(name), name).toBe(outcome)
  }
  expect(await send('ana')).toBe('taken')
})
