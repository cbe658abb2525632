/** Tests the limits on deliberately slow clients, with timeouts shortened to fractions of a second. */

import type { Socket } from 'node:net'
import { afterEach, expect, test } from 'vitest'

import { startPageServer, defaultHttpLimits } from '../../../../src/cli/server/http-server.ts'
import type { PageServer, PageServerBounds } from '../../../../src/cli/server/http-server.ts'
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
  for (const socket of sockets.splice(0)) socket.destroy()
  await server?.close()
  server = undefined
})

/** Starts a server that reads each body and responds with its length. */
async function start(
  bounds: Partial<PageServerBounds>,
  reply: (request: Request) => Response | Promise<Response> = async (request) =>
    new Response(String((await request.arrayBuffer()).byteLength)),
): Promise<void> {
  server = await startPageServer({ host: '127.0.0.1', port: 0 }, { ...relaxedLimits, ...bounds })
  server.attach({ fetch: reply })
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

test('only uploads get the longer upload timeout', async () => {
  await start({ httpRequestMs: 200 })
  const begin = async (path: string): Promise<Peer> => {
    const peer = await open()
    peer.socket.write(`POST ${path} HTTP/1.1\r\nHost: x\r\nContent-Length: 10\r\n\r\nhalf `)
    return peer
  }
  const [file, text] = [await begin('/api/media?name=a.png'), await begin('/api/mediate')]
  await until('the ordinary request times out', 10_000, () => text.isClosed)
  file.socket.write('whole')
  await until('the upload completes', 10_000, () => file.said.endsWith('10'))
  await server?.close()
  await start({ httpUploadMs: 200, httpHeadersMs: 200 })
  const endless = await begin('/admin/media')
  await until('the upload times out', 10_000, () => endless.isClosed)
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
  let pack: () => void = () => undefined
  const packed = new Promise<void>((resolve) => (pack = resolve))
  await start({ httpSilenceMs: 200 }, () => packed.then(() => new Response('PK')))
  const send = async (path: string): Promise<Peer> => {
    const peer = await open()
    peer.socket.write(`POST ${path} HTTP/1.1\r\nHost: x\r\nContent-Length: 0\r\n\r\n`)
    return peer
  }
  const [download, other] = [await send('/admin/export'), await send('/admin/posts')]
  await until('the ordinary request times out', 10_000, () => other.isClosed)
  pack()
  await until('the export arrives', 10_000, () => download.said.endsWith('PK'))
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
