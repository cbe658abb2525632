/** Every URL here leads to this test's own loopback server, so a broken guard could reach nothing else. */

import { once } from 'node:events'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { afterAll, beforeAll, beforeEach, expect, test } from 'vitest'

import {
  createWebhookClient,
  parseWebhookHosts,
} from '../../../src/common/adapters/webhook-client.ts'

let paths: string[]
let port: number
const server = createServer((request, response) => {
  if (request.url === '/hang') return
  if (request.url === '/upgrade') {
    response.writeHead(101, { connection: 'upgrade', upgrade: 'websocket' }).end()
    return
  }
  if (request.url === '/busy') {
    response.writeHead(429, { 'retry-after': '60' }).end()
    return
  }
  paths.push(request.url!)
  response.writeHead(request.url === '/redirect' ? 307 : 204, { location: '/target' }).end()
})
beforeAll(async () => {
  await once(server.listen(0, '127.0.0.1'), 'listening')
  port = (server.address() as AddressInfo).port
})
beforeEach(() => void (paths = []))
afterAll(() => {
  server.close().closeAllConnections()
})

const content = { headers: {}, body: '{}' }
const resolve = () => Promise.resolve([{ address: '127.0.0.1', family: 4 }])
const blocked = { reason: '127.0.0.1 is not a public IP address' }

test.each(['127.0.0.1', '0x7f.1', 'receiver.example'])(
  'blocks the private host %s at creation and on delivery',
  async (host) => {
    const client = createWebhookClient(['other.example', 'receiver.example:1'], { resolve })
    const url = `http://${host}:${port}/`
    expect(await client.isBlocked(new URL(url))).toBe(true)
    expect(await client.post(url, content)).toMatchObject(blocked)
    expect(paths).toEqual([])
  },
)

test('blocks a host that resolves to a private address only after creation', async () => {
  let lookups = 0
  const client = createWebhookClient([], {
    resolve: () => (lookups++ === 0 ? Promise.reject(new Error('ENOTFOUND')) : resolve()),
  })
  const url = `http://receiver.example:${port}/`
  expect(await client.isBlocked(new URL(url))).toBe(false)
  expect(await client.post(url, content)).toMatchObject(blocked)
  expect(paths).toEqual([])
})

test('posts to a listed host, and does not follow its redirects', async () => {
  for (const entry of ['receiver.example', `receiver.example:${port}`]) {
    const client = createWebhookClient([entry], { resolve })
    const url = `http://receiver.example:${port}/redirect`
    expect(await client.isBlocked(new URL(url))).toBe(false)
    expect(await client.post(url, content)).toBe(307)
  }
  expect(paths).toEqual(['/redirect', '/redirect'])
})

test('returns the Retry-After header of a failure', async () => {
  const client = createWebhookClient(['127.0.0.1'], { resolve })
  expect(await client.post(`http://127.0.0.1:${port}/busy`, content)).toMatchObject({
    status: 429,
    retryAfter: '60',
  })
})

test('times out if the receiver does not respond', async () => {
  const client = createWebhookClient(['127.0.0.1'], { resolve, wholeMs: 20 })
  expect(await client.post(`http://127.0.0.1:${port}/hang`, content)).toMatchObject({
    reason: 'the request timed out',
  })
})

test('fails instead of hanging if the receiver switches protocols', async () => {
  const client = createWebhookClient(['127.0.0.1'], { resolve })
  expect(await client.post(`http://127.0.0.1:${port}/upgrade`, content)).toMatchObject({
    isUnreachable: true,
  })
})

test('normalises RINGPOST_WEBHOOK_HOSTS and rejects URLs, ranges and wildcards', () => {
  expect(parseWebhookHosts('Builder:80, ::1,[::1]:9000,')).toEqual([
    'builder:80',
    '[::1]',
    '[::1]:9000',
  ])
  for (const text of ['http://builder', '10.0.0.0/8', '*', 'builder:99999'])
    expect(parseWebhookHosts(text)).toBeUndefined()
})
