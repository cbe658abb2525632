/**
 * `mail.letters`: emails one post to 10,000 subscribers.
 *
 *     CSV ─▶ ringpost serve ─▶ in-process SMTP sink ◀─ baseline: the mailer alone, same email size
 */

import { once } from 'node:events'
import { existsSync } from 'node:fs'
import type { AddressInfo } from 'node:net'
import { join } from 'node:path'
import { setTimeout as rest } from 'node:timers/promises'
import { SMTPServer } from 'smtp-server'

import { mapConcurrent } from '../../src/common/concurrency/async.ts'
import { openBulkMailer } from '../../src/deliveries/mail/mailer.ts'
import { cpuMs } from './machine.ts'
import { residentMib } from './memory.ts'
import type { Context, Suite } from './suite.ts'
import { freshFolder, startProgram, startServe, type RunningServer } from './program.ts'

const name = 'mail.letters'
const count = 10_000
const addresses = Array.from({ length: count }, (_, at) => `reader${at}@example.org`)
const floorCount = 1_000
const waitMsMax = 900_000
const from = 'blog@blog.example'
const body = 'Flour, *water* and salt make a [loaf](/about) that keeps for a week.\n\n'.repeat(70)

export const mailSuite: Suite = {
  names: [name],
  isExtra: true,

  async run({ cleanUp, logProgress, addResult, profileFolder, keep }) {
    const folder = freshFolder('mail')
    cleanUp(folder.remove)
    const data = join(keep ?? folder.path, 'mail')
    const isFilled = existsSync(data)
    // This server sends no email. The next one finds the new post shortly after it starts.
    const writer = await startServe(data)
    cleanUp(writer.stop)
    if (!isFilled) await subscribeAll(writer, logProgress)
    await publish(writer, data)
    await writer.stop()

    const { url, emails } = await startSink(cleanUp)
    const env = { SMTP_URL: url, MAIL_FROM: from }
    const server = await startServe(data, { env, sync: true, profileFolder })
    cleanUp(server.stop)
    const [beforeMs, beforeMib] = [cpuMs(server.pid) ?? 0, residentMib(server.pid) ?? 0]
    let peakMib = 0
    await until(() => {
      peakMib = Math.max(peakMib, residentMib(server.pid) ?? 0)
      return emails.length >= count
    })
    const seconds = ((emails.at(-1)?.atMs ?? 0) - (emails[0]?.atMs ?? 0)) / 1_000
    const cpuMicros = (((cpuMs(server.pid) ?? 0) - beforeMs) * 1_000) / count
    if (new Set(emails.map(({ to }) => to)).size < count)
      throw new Error('an email was delivered twice')
    logProgress(
      `sent in ${seconds.toFixed(0)} s; ${beforeMib.toFixed(0)} MiB before, ${peakMib.toFixed(0)} MiB peak`,
    )

    const mailer = openBulkMailer({ url, from })
    cleanUp(() => mailer.close())
    const half = 'Flour and water.\n'.repeat((emails[0]?.bytes ?? 0) / 2 / 18)
    const email = { id: 'floor', blog: 'Blog', subject: 'Bread', text: half, html: half }
    const floorMs = performance.now()
    await mapConcurrent(addresses.slice(0, floorCount), 4, (to) => mailer.send(email, to))
    const floor = floorCount / secondsSince(floorMs)
    addResult({
      name,
      value: count / seconds,
      unit: 'ops/s',
      p50: Number.NaN,
      p99: Number.NaN,
      floor,
      cpuMicros,
    })
  },
}

async function subscribeAll(
  server: RunningServer,
  logProgress: Context['logProgress'],
): Promise<void> {
  const admin = await signIn(server)
  await admin('/subscribers', new URLSearchParams({ do: 'on' }))
  const file = new FormData()
  file.append('file', new Blob([addresses.join('\n')]), 'readers.csv')
  const beganMs = performance.now()
  await admin('/subscribers/csv', file)
  await until(async () => (await admin('/subscribers')).includes(count.toLocaleString('en')), 5_000)
  logProgress(`${count} subscribers imported in ${secondsSince(beganMs).toFixed(0)} s`)
}

const secondsSince = (ms: number): number => (performance.now() - ms) / 1_000

async function until(condition: () => Promise<boolean> | boolean, everyMs = 1_000): Promise<void> {
  const endMs = performance.now() + waitMsMax
  while (!(await condition())) {
    if (performance.now() > endMs) throw new Error(`not done in ${waitMsMax / 1_000} s`)
    await rest(everyMs)
  }
}

async function startSink(cleanUp: Context['cleanUp']) {
  const emails: { to: string; bytes: number; atMs: number }[] = []
  const sink = new SMTPServer({
    disabledCommands: ['STARTTLS', 'AUTH'],
    disableReverseLookup: true,
    onData(stream, { envelope }, accept) {
      const email = { to: envelope.rcptTo[0]?.address ?? '', bytes: 0, atMs: performance.now() }
      stream.on('data', (chunk: Buffer) => (email.bytes += chunk.length))
      stream.on('end', () => {
        emails.push(email)
        accept()
      })
    },
  })
  const listener = sink.listen(0, '127.0.0.1')
  await once(listener, 'listening')
  cleanUp(() => sink.close(() => undefined))
  return { url: `smtp://127.0.0.1:${(listener.address() as AddressInfo).port}`, emails }
}

async function publish({ url }: RunningServer, dataFolder: string): Promise<void> {
  const args = ['token', 'create', '--name', 'bench', '--scope', 'write']
  const command = startProgram({ args, env: { RINGPOST_DATA: dataFolder } })
  await command.done()
  const [token = ''] = /^\S{30,}$/m.exec(command.output()) ?? []
  const response = await fetch(`${url}/api/posts`, {
    method: 'POST',
    headers: { authorization: `Bearer ${token}`, 'content-type': 'application/json' },
    body: JSON.stringify({ title: 'Bread', body, status: 'published' }),
  })
  if (!response.ok) throw new Error(`creating the post failed with status ${response.status}`)
}

/** Creates the first account. @returns a function that fetches an admin page or submits a form to it. */
async function signIn({ url, waitForOutput }: RunningServer) {
  const [link = ''] = await waitForOutput(/http\S+\/admin\/setup\S+/)
  const password = 'ferns under a quiet granite bridge'
  const headers = { 'sec-fetch-site': 'same-origin', cookie: '' }
  const token = new URL(link).searchParams.get('token') ?? ''
  const form = new URLSearchParams({
    token,
    title: 'Blog',
    language: 'en',
    name: 'ada',
    password,
    again: password,
  })
  const setupResponse = await fetch(link, {
    method: 'POST',
    headers,
    body: form,
    redirect: 'manual',
  })
  headers.cookie = setupResponse.headers
    .getSetCookie()
    .map((cookie) => cookie.split(';')[0])
    .join('; ')
  return async (path: string, fields?: URLSearchParams | FormData): Promise<string> => {
    const init = fields === undefined ? {} : { method: 'POST', body: fields }
    const response = await fetch(`${url}/admin${path}`, { headers, ...init })
    if (!response.ok) throw new Error(`/admin${path} responded with ${response.status}`)
    return response.text()
  }
}
