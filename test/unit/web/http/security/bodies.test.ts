/** Body size limits for every endpoint. For slow bodies, see `server/slow-clients.test.ts`. */

import { beforeAll, beforeEach, describe, expect, onTestFinished, test, vi } from 'vitest'

import { openUpload } from '../../../../../src/web/http/admin/importing/upload-stream.ts'
import { adminRoutes } from '../../../../../src/web/http/admin/routes.ts'
import { openSetup } from '../../../../../src/assembly/startup/first-account.ts'
import { startPageServer } from '../../../../../src/assembly/server/http-server.ts'
import { limits } from '../../../../../src/common/limits.ts'
import { seededRandom } from '../../../../../src/testing/simulator/world/seeded-random.ts'
import { buildRawRequest, openRaw, sendRaw } from '../../../../support/raw-http.ts'
import { openTestApp, writeToken, type TestApp } from '../../../../support/test-app.ts'
import { fakeClock } from '../../../../support/fake-clock.ts'

interface Endpoint {
  readonly method: string
  readonly path: string
  readonly bytesMax: number
  readonly headers: Readonly<Record<string, string>>
}

const json = { 'content-type': 'application/json' }
const form = {
  'content-type': 'application/x-www-form-urlencoded',
  'sec-fetch-site': 'same-origin',
}
const token = { authorization: `Bearer ${writeToken}` }
const chunkBytes = 65_536
const chunk = new Uint8Array(chunkBytes).fill(0x61)

let app: TestApp
let endpoints: readonly Endpoint[]
beforeAll(async () => {
  const { offer } = openSetup({
    clock: fakeClock(),
    random: seededRandom(1),
    onDone: () => Promise.resolve(),
  })
  app = openTestApp({ setup: offer })
  const input = { title: 'Short', status: 'published' } as const
  const { id } = (await app.blog.posts.create(input, { by: 'ann' })).post
  const endpoint = (
    method: string,
    path: string,
    bytesMax: number,
    headers: Readonly<Record<string, string>>,
  ): Endpoint => ({ method, path, bytesMax, headers })
  const { requestBytesMax, formBytesMax, loginFormBytesMax } = limits
  endpoints = [
    endpoint('POST', '/api/posts', requestBytesMax, { ...json, ...token }),
    endpoint('PUT', `/api/posts/${id}`, requestBytesMax, { ...json, ...token, 'if-match': '*' }),
    endpoint('PATCH', `/api/posts/${id}`, requestBytesMax, { ...json, ...token, 'if-match': '*' }),
    endpoint('POST', `/api/posts/${id}/comments`, requestBytesMax, { ...json, ...token }),
    endpoint('POST', `/api/posts/${id}/comments`, formBytesMax, json),
    endpoint('PATCH', `/api/comments/${id}`, formBytesMax, { ...json, ...token }),
    endpoint('POST', '/posts/short/comments', formBytesMax, form),
    endpoint('POST', '/admin/login', loginFormBytesMax, form),
    endpoint('POST', '/admin/setup', loginFormBytesMax, form),
    ...adminRoutes
      .filter(({ post }) => post !== undefined)
      .map(({ path, formBytesMax: own = formBytesMax }) =>
        endpoint('POST', path.replaceAll(/:\w+(?:\{[^/]*\})?/g, id), own, form),
      ),
  ]
})

/** Sends an endless body. @returns the response and the number of bytes read. */
async function sendEndlessBody(
  endpoint: Omit<Endpoint, 'bytesMax'>,
  length?: number,
): Promise<[Response, number]> {
  let bytesRead = 0
  const body = new ReadableStream<Uint8Array>(
    {
      pull(controller) {
        bytesRead += chunkBytes
        controller.enqueue(chunk)
      },
    },
    { highWaterMark: 0 },
  )
  const { method, path, headers } = endpoint
  const request = new Request(`https://blog.example${path}`, {
    method,
    headers: { ...headers, ...(length === undefined ? {} : { 'content-length': String(length) }) },
    body,
    duplex: 'half',
  } as RequestInit)
  return [await app.fetch(request), bytesRead]
}

async function expectTooLarge(response: Response, { path, bytesMax }: Endpoint): Promise<void> {
  expect([path, response.status]).toEqual([path, 413])
  const isApi = path.startsWith('/api/')
  const type = isApi ? 'application/problem+json' : 'text/html'
  expect(response.headers.get('content-type'), path).toContain(type)
  expect(await response.text(), path).toContain(isApi ? `${bytesMax} bytes` : 'Request too large')
}

describe('an oversized request body', () => {
  // No such request may cause a write or a password check.
  beforeEach(async () => {
    const { riak, authors } = app.blog
    await app.blog.settle()
    const spies = [
      vi.spyOn(riak, 'put'),
      vi.spyOn(riak, 'delete'),
      vi.spyOn(riak, 'updateCounter'),
      vi.spyOn(authors, 'verify'),
    ]
    return () => {
      for (const spy of spies) expect(spy).not.toHaveBeenCalled()
    }
  })

  test('is read only up to the limit without Content-Length, and gets a 413', async () => {
    expect(endpoints.length).toBeGreaterThan(12)
    for (const endpoint of endpoints) {
      const [response, bytesRead] = await sendEndlessBody(endpoint)
      await expectTooLarge(response, endpoint)
      expect(bytesRead, endpoint.path).toBeLessThanOrEqual(endpoint.bytesMax + 2 * chunkBytes)
    }
  })

  test('is not read at all if Content-Length exceeds the limit', async () => {
    for (const endpoint of endpoints) {
      const [response, bytesRead] = await sendEndlessBody(endpoint, endpoint.bytesMax + 1)
      await expectTooLarge(response, endpoint)
      expect(bytesRead, endpoint.path).toBe(0)
    }
  })

  test('is read only up to the limit if Content-Length is understated', async () => {
    for (const endpoint of endpoints) {
      const [response, bytesRead] = await sendEndlessBody(endpoint, 10)
      await expectTooLarge(response, endpoint)
      expect(bytesRead, endpoint.path).toBeLessThanOrEqual(endpoint.bytesMax + 2 * chunkBytes)
    }
  })
})

test('an aborted request body causes no 500 and no log entry', async () => {
  const files = { 'content-type': 'multipart/form-data; boundary=x', ...token }
  for (const { method, path, headers } of [
    ...endpoints,
    { method: 'POST', path: '/api/media', headers: files },
    { method: 'POST', path: '/micropub', headers: files },
    { method: 'POST', path: '/xmlrpc.php', headers: { 'content-type': 'text/xml' } },
  ]) {
    const body = new ReadableStream({
      pull: (controller) => controller.error(new Error('aborted')),
    })
    const init = { method, headers, body, duplex: 'half' } as RequestInit
    const response = await app.fetch(new Request(`https://blog.example${path}`, init))
    expect.soft(response.status, path).toBeLessThan(500)
  }
  expect(app.logged).toEqual([])
})

test('the body is not read for a URL that accepts none', async () => {
  for (const path of [
    '/',
    '/posts/short',
    '/nowhere',
    '/api/nowhere',
    '/healthz',
    '/admin/logout',
  ]) {
    const [response, bytesRead] = await sendEndlessBody({ method: 'POST', path, headers: form })
    expect(response.status, path).toBeLessThan(500)
    expect(bytesRead, path).toBe(0)
  }
})

test('an aborted import upload fails with BLOG_BAD_FORM', async () => {
  const body = new ReadableStream({ pull: (controller) => controller.error(new Error('aborted')) })
  const headers = { 'content-type': 'multipart/form-data; boundary=x' }
  const init = { method: 'POST', headers, body, duplex: 'half' } as RequestInit
  await expect(openUpload(new Request('https://blog.example', init))).rejects.toMatchObject({
    code: 'BLOG_BAD_FORM',
  })
})

describe('request bodies over a socket', () => {
  const head = (length: string): string =>
    buildRawRequest('POST', '/api/posts', [
      `Authorization: Bearer ${writeToken}`,
      'Content-Type: application/json',
      length,
    ])

  /** @returns its port, and `asked`, which resolves at the first request. */
  async function serve(): Promise<{ port: number; asked: Promise<{ status: Promise<number> }> }> {
    const server = await startPageServer({ host: '127.0.0.1', port: 0 })
    onTestFinished(server.close)
    const asked = new Promise<{ status: Promise<number> }>((resolve) => {
      server.attach({
        fetch(request, bindings) {
          const response = Promise.resolve(app.fetch(request, bindings))
          resolve({ status: response.then(({ status }) => status) })
          return response
        },
      })
    })
    return { port: server.port, asked }
  }

  test('accepts a body with Content-Length', async () => {
    const { port, asked } = await serve()
    const body = JSON.stringify({ title: 'Tea', body: 'Green' })
    await sendRaw(port, head(`Content-Length: ${body.length}`) + body)
    expect(await (await asked).status).toBe(201)
  })

  test('rejects a chunked body as soon as it exceeds the limit', async () => {
    const { port, asked } = await serve()
    const { socket } = await openRaw(port)
    const length = limits.requestBytesMax + 1
    socket.write(
      `${head('Transfer-Encoding: chunked')}${length.toString(16)}\r\n${'a'.repeat(length)}`,
    )
    expect(await (await asked).status).toBe(413)
    socket.destroy()
  })

  test('treats a disconnect during the body as a client error', async () => {
    const { port, asked } = await serve()
    const { socket } = await openRaw(port)
    socket.write(`${head('Content-Length: 100')}{"title":`)
    const { status } = await asked
    socket.destroy()
    expect([await status, app.logged]).toEqual([400, []])
  })
})
