/** Tests the limits on deliberately slow clients, with timeouts shortened to fractions of a second. */

import type { IncomingMessage } from 'node:http'
import type { Socket } from 'node:net'
import { afterEach, expect, test, vi } from 'vitest'

import { startPageServer, defaultHttpLimits } from '../../../../src/assembly/server/http-server.ts'
import type {
  FetchHandler,
  PageServer,
  PageServerBounds,
} from '../../../../src/assembly/server/http-server.ts'
import { limits } from '../../../../src/common/limits.ts'
import { adminRoutes } from '../../../../src/web/http/admin/routes.ts'
import { addAccount, openTestApp, startSession } from '../../../support/test-app.ts'
import { parseRawResponses, openRaw, type Peer } from '../../../support/raw-http.ts'
import { until } from '../../../support/program.ts'

const longTimeoutMs = 600_000
const relaxedLimits: PageServerBounds = {
  httpHeadersMs: longTimeoutMs,
  httpRequestMs: longTimeoutMs,
  httpUploadMs: longTimeoutMs,
  httpKeepAliveMs: longTimeoutMs,
  httpSilenceMs: longTimeoutMs,
  httpCheckEveryMs: 20,
  httpConnectionsMax: 100,
}

let server: PageServer | undefined
const sockets: Socket[] = []
afterEach(async () => {
  vi.useRealTimers()
  for (const socket of sockets.splice(0)) socket.destroy()
  await server?.close()
  server = undefined
})

/** Starts a server that reads each body and responds with its length. */
async function start(
  bounds: Partial<PageServerBounds>,
  reply: FetchHandler['fetch'] = async (request) =>
    new Response(String((await request.arrayBuffer()).byteLength)),
): Promise<void> {
  server = await startPageServer({ host: '127.0.0.1', port: 0 }, { ...relaxedLimits, ...bounds })
  server.attach({ fetch: reply })
}

/** Serves the real app. The returned `headers` are those of an administrator. */
async function startApp(bounds: Partial<PageServerBounds>) {
  const app = openTestApp({ imports: { last: () => undefined, begin: () => Promise.resolve() } })
  await addAccount(app.blog, 'ann', 'admin')
  const { cookie } = await startSession(app.blog, 'ann')
  const received: IncomingMessage[] = []
  /** By URL, the socket's idle timeout when the app responded. */
  const idleTimeouts = new Map<string | undefined, number | undefined>()
  await start(bounds, async (request, bindings) => {
    const { incoming } = bindings as { incoming: IncomingMessage }
    received.push(incoming)
    const response = await app.fetch(request, bindings)
    idleTimeouts.set(incoming.url, incoming.socket.timeout)
    return response
  })
  return {
    app,
    received,
    idleTimeouts,
    headers: `Cookie: ${cookie}\r\nSec-Fetch-Site: same-origin\r\n`,
  }
}

async function open(): Promise<Peer> {
  const peer = await openRaw(server?.port ?? 0)
  sockets.push(peer.socket)
  return peer
}

const isServed = async (): Promise<void> => {
  const reply = await fetch(`http://127.0.0.1:${server?.port}/`)
  expect(reply.status).toBe(200)
  await reply.text()
}

/** Writes a chunk repeatedly until the connection closes. */
function drip(peer: Peer, piece: string): () => void {
  const timer = setInterval(() => {
    if (!peer.isClosed) peer.socket.write(piece)
  }, 10)
  return () => clearInterval(timer)
}

test('clients that send nothing hit the header timeout while others are served', async () => {
  await start({ httpHeadersMs: 100 })
  const silent = await Promise.all(Array.from({ length: 20 }, open))
  await isServed()
  await until('all are closed', 10_000, () => silent.every(({ isClosed }) => isClosed))
})

test('endless headers hit the header timeout', async () => {
  await start({ httpHeadersMs: 200 })
  const peer = await open()
  peer.socket.write('GET / HTTP/1.1\r\nHost: x\r\n')
  const stop = drip(peer, 'X-More: y\r\n')
  await until('it is closed', 10_000, () => peer.isClosed)
  stop()
  expect(parseRawResponses(peer.said).map(({ status }) => status)).toEqual([408])
  await isServed()
})

test('an endless body hits the request timeout', async () => {
  await start({ httpRequestMs: 300, httpHeadersMs: 300 })
  const peers = [
    ['Content-Length: 1000000', 'x'],
    ['Transfer-Encoding: chunked', '1\r\nx\r\n'],
  ] as const
  for (const [header, piece] of peers) {
    const peer = await open()
    peer.socket.write(`POST / HTTP/1.1\r\nHost: x\r\n${header}\r\n\r\n`)
    const stop = drip(peer, piece)
    await until('it is closed', 10_000, () => peer.isClosed)
    stop()
    // A partial body must not be treated as complete.
    expect(peer.said).not.toContain('HTTP/1.1 200')
  }
  await isServed()
})

test('only authorised uploads outlast the request timeout', async () => {
  const { app, headers, received } = await startApp({})
  const { token } = await app.blog.tokens.create({ name: 'app', scope: 'write' })
  const verifications = vi.spyOn(app.blog.apps, 'holder')
  const uploads = [
    ...adminRoutes.filter(({ upload }) => upload !== undefined).map(({ path }) => path),
    ...['/api/media?name=a.png', '/micropub', '/micropub/media', '/xmlrpc'],
  ]
  const others = ['/admin/settings', '/api/posts', '/micropub?anonymous', '/xmlrpc?anonymous']
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] })
  for (const path of [...uploads, ...others]) {
    // MetaWeblog has its token in the body, which is verified once the body is too large for a form.
    const body = path === '/xmlrpc' ? token.padEnd(limits.postFormBytesMax + 1) : '--b'
    const credentials = path.startsWith('/admin') ? headers : `Authorization: Bearer ${token}\r\n`
    const { socket } = await open()
    socket.write(
      `POST ${path} HTTP/1.1\r\nHost: x\r\n${path.endsWith('anonymous') ? '' : credentials}` +
        `Content-Type: ${path === '/api/posts' ? 'application/json' : 'multipart/form-data; boundary=b'}\r\n` +
        `Content-Length: ${body.length + 1}\r\n\r\n${body}`,
    )
  }
  await vi.waitFor(() => {
    const reading = received.filter(({ readableDidRead }) => readableDidRead)
    expect(reading.map(({ url }) => url).sort()).toEqual([...uploads, ...others].sort())
    expect(verifications.mock.settledResults).toHaveLength(3)
  }, 10_000)
  vi.advanceTimersByTime(longTimeoutMs)
  const closed = received.filter(({ socket }) => socket.destroyed)
  expect(closed.map(({ url }) => url).sort()).toEqual(others.sort())
})

test('an endless upload hits the upload timeout', async () => {
  const { headers } = await startApp({ httpUploadMs: 200, httpHeadersMs: 200 })
  const peer = await open()
  peer.socket.write(
    `POST /admin/media HTTP/1.1\r\nHost: x\r\n${headers}Content-Length: 10\r\n\r\nhalf`,
  )
  await until('it is closed', 10_000, () => peer.isClosed)
  expect(parseRawResponses(peer.said).map(({ status }) => status)).toEqual([408])
})

test('connections with a missing or truncated body are closed', async () => {
  await start({ httpRequestMs: 200, httpHeadersMs: 200 })
  const never = await open()
  never.socket.write('POST / HTTP/1.1\r\nHost: x\r\nContent-Length: 10\r\n\r\n')
  const half = await open()
  half.socket.end('POST / HTTP/1.1\r\nHost: x\r\nContent-Length: 10\r\n\r\nhalf')
  await until('both are closed', 10_000, () => never.isClosed && half.isClosed)
  expect(never.said + half.said).not.toContain('HTTP/1.1 200')
  await isServed()
})

test('an idle connection is closed after the keep-alive timeout', async () => {
  await start({ httpKeepAliveMs: 100 })
  const peer = await open()
  peer.socket.write('GET / HTTP/1.1\r\nHost: x\r\n\r\n')
  await until('it is closed', 10_000, () => peer.isClosed)
  expect(parseRawResponses(peer.said).map(({ status }) => status)).toEqual([200])
})

test('an export download may take longer to start than other responses', async () => {
  const { headers, idleTimeouts } = await startApp({ httpUploadMs: 2 * longTimeoutMs })
  for (const path of ['/admin/export', '/admin/posts']) {
    const { socket } = await open()
    socket.write(
      `POST ${path} HTTP/1.1\r\nHost: x\r\n${headers}Content-Type: application/x-www-form-urlencoded\r\nContent-Length: 0\r\n\r\n`,
    )
  }
  await until('both are handled', 10_000, () => idleTimeouts.size === 2)
  expect(Object.fromEntries(idleTimeouts)).toEqual({
    '/admin/export': 2 * longTimeoutMs,
    '/admin/posts': longTimeoutMs,
  })
})

test('a client that does not read its response is disconnected, freeing its slot', async () => {
  // More than the buffers of two sockets hold.
  const long = 'x'.repeat(32_000_000)
  await start({ httpSilenceMs: 300, httpConnectionsMax: 1 }, () => new Response(long))
  const peer = await open()
  peer.socket.pause()
  peer.socket.write('GET / HTTP/1.1\r\nHost: x\r\n\r\n')
  await until('the next client is served', 10_000, async () => {
    const reply = await fetch(`http://127.0.0.1:${server?.port}/`).catch(() => undefined)
    return (await reply?.text().catch(() => ''))?.length === 32_000_000
  })
})

test('a slow response that keeps streaming is not interrupted', async () => {
  const [silenceMs, pauseMs] = [500, 20]
  // The pauses alone add up to more than the timeout.
  const pieces = (1.6 * silenceMs) / pauseMs
  const reply = (): Response => {
    let left = pieces
    const body = new ReadableStream<Uint8Array>({
      async pull(controller) {
        await new Promise((done) => setTimeout(done, pauseMs))
        if (left-- > 0) controller.enqueue(new TextEncoder().encode('x'.repeat(1_000)))
        else controller.close()
      },
    })
    return new Response(body)
  }
  await start({ httpSilenceMs: silenceMs }, reply)
  const got = await fetch(`http://127.0.0.1:${server?.port}/`)
  expect((await got.text()).length).toBe(pieces * 1_000)
})

test('connections beyond the limit are refused until one closes', async () => {
  await start({ httpConnectionsMax: 3 })
  const there = await Promise.all([open(), open(), open()])
  const more = await open()
  await until('it is refused', 10_000, () => more.isClosed)
  expect(more.said).toBe('')
  there[0].socket.destroy()
  await until('a slot is free', 10_000, () =>
    isServed().then(
      () => true,
      () => false,
    ),
  )
})

test('the default timeouts are 15 s for headers and 60 s for requests and stalled clients', () => {
  const { httpHeadersMs, httpRequestMs, httpKeepAliveMs, httpSilenceMs } = defaultHttpLimits
  expect([httpHeadersMs, httpRequestMs, httpSilenceMs]).toEqual([15_000, 60_000, 60_000])
  expect(defaultHttpLimits.httpConnectionsMax).toBe(8_192)
  // Proxies keep connections for 60 s and must close them first.
  expect(httpKeepAliveMs).toBeGreaterThan(60_000)
})
