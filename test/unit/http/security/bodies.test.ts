/** Body size limits for every endpoint. For slow bodies, see `server/slow-clients.test.ts`. */

import { beforeEach, describe, expect, onTestFinished, test } from 'vitest'

import { openUpload } from '../../../../src/http/admin/importing/upload-stream.ts'
import { adminRoutes } from '../../../../src/http/admin/routes.ts'
import { openSetup } from '../../../../src/bootstrap/first-account.ts'
import { startPageServer } from '../../../../src/server/http-server.ts'
import { limits } from '../../../../src/kernel/limits.ts'
import { seededRandom } from '../../../../src/simulator/world/seeded-random.ts'
import { buildRawRequest, openRaw, sendRaw } from '../../../support/raw-http.ts'
import { fillSampleBlog } from '../../../support/sample-blog.ts'
import { openTestApp, type TestApp } from '../../../support/test-app.ts'
import { createVirtualClock } from '../../../support/virtual-clock.ts'

interface Door {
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
const token = { authorization: 'Bearer W' }
const chunkBytes = 65_536

let app: TestApp
let doors: readonly Door[]
beforeEach(async () => {
  const { offer } = openSetup({
    clock: createVirtualClock(),
    random: seededRandom(1),
    onDone: () => Promise.resolve(),
  })
  app = openTestApp({ setup: offer })
  await fillSampleBlog(app.blog)
  const { posts } = (await (await app.get('/api/posts')).json()) as { posts: { id: string }[] }
  const id = posts[0]?.id ?? ''
  const door = (
    method: string,
    path: string,
    bytesMax: number,
    headers: Readonly<Record<string, string>>,
  ): Door => ({ method, path, bytesMax, headers })
  const { requestBytesMax, formBytesMax, loginFormBytesMax } = limits
  doors = [
    door('POST', '/api/posts', requestBytesMax, { ...json, ...token }),
    door('PUT', `/api/posts/${id}`, requestBytesMax, { ...json, ...token, 'if-match': '*' }),
    door('PATCH', `/api/posts/${id}`, requestBytesMax, { ...json, ...token, 'if-match': '*' }),
    door('POST', `/api/posts/${id}/comments`, requestBytesMax, { ...json, ...token }),
    door('POST', `/api/posts/${id}/comments`, formBytesMax, json),
    door('PATCH', `/api/comments/${id}`, formBytesMax, { ...json, ...token }),
    door('POST', '/posts/short/comments', formBytesMax, form),
    door('POST', '/admin/login', loginFormBytesMax, form),
    door('POST', '/admin/setup', loginFormBytesMax, form),
    ...adminRoutes
      .filter(({ post }) => post !== undefined)
      .map(({ path, formBytesMax: own = formBytesMax }) =>
        door('POST', path.replaceAll(/:\w+(?:\{[^/]*\})?/g, id), own, form),
      ),
  ]
})

/** Sends an endless body. @returns the response and the number of bytes read. */
async function pour(door: Omit<Door, 'bytesMax'>, length?: number): Promise<[Response, number]> {
  let poured = 0
  const body = new ReadableStream<Uint8Array>(
    {
      pull(controller) {
        poured += chunkBytes
        controller.enqueue(new Uint8Array(chunkBytes).fill(0x61))
      },
    },
    { highWaterMark: 0 },
  )
  const { method, path, headers } = door
  const request = new Request(`https://blog.example${path}`, {
    method,
    headers: { ...headers, ...(length === undefined ? {} : { 'content-length': String(length) }) },
    body,
    duplex: 'half',
  } as RequestInit)
  return [await app.fetch(request), poured]
}

async function saysSo(answer: Response, { path, bytesMax }: Door): Promise<void> {
  expect([path, answer.status]).toEqual([path, 413])
  const isApi = path.startsWith('/api/')
  const type = isApi ? 'application/problem+json' : 'text/html'
  expect(answer.headers.get('content-type'), path).toContain(type)
  expect(await answer.text(), path).toContain(isApi ? `${bytesMax} bytes` : 'Request too large')
}

describe('an oversized request body', () => {
  test('is read only up to the limit without Content-Length, and gets a 413', async () => {
    expect(doors.length).toBeGreaterThan(12)
    for (const door of doors) {
      const [answer, poured] = await pour(door)
      await saysSo(answer, door)
      expect(poured, door.path).toBeLessThanOrEqual(door.bytesMax + 2 * chunkBytes)
    }
  })

  test('is not read at all if Content-Length exceeds the limit', async () => {
    for (const door of doors) {
      const [answer, poured] = await pour(door, door.bytesMax + 1)
      await saysSo(answer, door)
      expect(poured, door.path).toBe(0)
    }
  })

  test('is read only up to the limit if Content-Length is understated', async () => {
    for (const door of doors) {
      const [answer, poured] = await pour(door, 10)
      await saysSo(answer, door)
      expect(poured, door.path).toBeLessThanOrEqual(door.bytesMax + 2 * chunkBytes)
    }
  })

  test('causes no write and no password check', async () => {
    app.blog.calls.clear()
    for (const door of doors) await pour(door)
    const verbs = [...app.blog.calls.keys()]
    expect(
      verbs.filter((verb) => /add|create|save|change|verify|edit|moderate/.test(verb)),
    ).toEqual([])
  })
})

test('an aborted request body causes no 500 and no log entry', async () => {
  const files = { 'content-type': 'multipart/form-data; boundary=x', ...token }
  for (const { method, path, headers } of [
    ...doors,
    { method: 'POST', path: '/api/media', headers: files },
    { method: 'POST', path: '/micropub', headers: files },
    { method: 'POST', path: '/xmlrpc.php', headers: { 'content-type': 'text/xml' } },
  ]) {
    const body = new ReadableStream({
      pull: (controller) => controller.error(new Error('aborted')),
    })
    const init = { method, headers, body, duplex: 'half' } as RequestInit
    const answer = await app.fetch(new Request(`https://blog.example${path}`, init))
    expect.soft(answer.status, path).toBeLessThan(500)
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
    const [answer, poured] = await pour({ method: 'POST', path, headers: form })
    expect(answer.status, path).toBeLessThan(500)
    expect(poured, path).toBe(0)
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
      'Authorization: Bearer W',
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
          const answer = Promise.resolve(app.fetch(request, bindings))
          resolve({ status: answer.then(({ status }) => status) })
          return answer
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
