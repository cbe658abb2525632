/** Webhooks from the built server to a receiver that verifies them with the `standardwebhooks` library. */

import { once } from 'node:events'
import { readdirSync, readFileSync } from 'node:fs'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { join } from 'node:path'
import { text } from 'node:stream/consumers'
import { Webhook } from 'standardwebhooks'
import { expect, onTestFinished, test } from 'vitest'

import { createPost, createToken, run, serve, stage, until } from '../support/program.ts'

const { env, path, remember, forget } = stage('webhooks')

test('a delivery interrupted by kill -9 is repeated with the same id and body', async () => {
  const requests: { body: string; headers: Record<string, string> }[] = []
  let isResponding = false
  const receiver = createServer((request, response) => {
    void text(request).then((body) => {
      requests.push({ body, headers: request.headers as Record<string, string> })
      if (isResponding) response.end()
    })
  })
  await once(receiver.listen(0, '127.0.0.1'), 'listening')
  onTestFinished(() => receiver.close().closeAllConnections())
  const host = `127.0.0.1:${(receiver.address() as AddressInfo).port}`
  const start = async () =>
    remember(
      await serve({ ...env(), RINGPOST_WEBHOOK_HOSTS: host, RINGPOST_URL: 'https://blog.example' }),
    )

  const first = await start()
  const token = await createToken(first.env, 'admin')
  await createPost(first.url, token, { title: 'History' })
  const created = await fetch(`${first.url}/api/webhooks`, {
    method: 'POST',
    headers: { authorization: `Bearer ${token}`, 'content-type': 'application/json' },
    body: JSON.stringify({ url: `http://${host}/hook` }),
  })
  expect(created.status).toBe(201)
  const { secret } = (await created.json()) as { secret: string }
  const findRequests = (id: string) => requests.filter(({ body }) => body.includes(id))
  const inFlight = await createPost(first.url, token, { title: 'In flight' })
  const interrupted = await until('the first attempt', 60_000, () => findRequests(inFlight.id)[0])
  const unsent = await createPost(first.url, token, { title: 'Not queued yet' })
  await first.kill('SIGKILL')
  forget(first)

  isResponding = true
  const second = await start()
  const repeated = await until('the second attempt', 90_000, () => findRequests(inFlight.id)[1])
  const next = await until('the next event', 60_000, () => findRequests(unsent.id)[0])
  expect(repeated).toMatchObject({
    body: interrupted.body,
    headers: { 'webhook-id': interrupted.headers['webhook-id'] },
  })
  const events = [repeated, next].map(({ body, headers }) =>
    new Webhook(secret).verify(body, headers),
  )
  expect(events).toMatchObject(
    [inFlight, unsent].map(({ id }) => ({ type: 'post.created', data: { id } })),
  )

  const folder = join(path(), 'export')
  expect(await remember(run(['export', folder], second.env)).ended).toBe(0)
  const exported = readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map((entry) => readFileSync(join(entry.parentPath, entry.name), 'utf8'))
    .join()
  expect(exported).toContain('In flight')
  expect(exported + first.output() + second.output()).not.toContain(secret)
}, 240_000)
