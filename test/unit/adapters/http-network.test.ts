import type { Socket } from 'node:net'
import { afterEach, describe, expect, test } from 'vitest'
import type { HttpResponse, HttpRequest, Listening } from '../../../src/common/ports.ts'
import {
  httpNetwork,
  riakHttpPipelinedMax,
  riakHttpHeaderBytesMax,
  type HttpOptions,
} from '../../../src/common/adapters/http-network.ts'
import { exchange } from '../../support/http-exchange.ts'
import { until } from '../../support/program.ts'
import { openRaw, type Peer } from '../../support/raw-http.ts'

const opened: Listening[] = []
const sockets: Socket[] = []

afterEach(async () => {
  for (const socket of sockets.splice(0)) socket.destroy()
  for (const listening of opened.splice(0)) await listening.close()
})

async function listen(
  handler: (request: HttpRequest) => HttpResponse | Promise<HttpResponse>,
  options: HttpOptions & { readonly bodyBytesMax?: number } = {},
): Promise<number> {
  const { bodyBytesMax = 1_000, ...rest } = options
  const at = { host: '127.0.0.1', port: 0, bodyBytesMax }
  const listening = await httpNetwork(rest).listenHttp(at, (request) =>
    Promise.resolve(handler(request)),
  )
  opened.push(listening)
  return listening.port
}

async function raw(port: number, bytes = ''): Promise<Peer> {
  const peer = await openRaw(port)
  sockets.push(peer.socket)
  peer.socket.write(bytes)
  return peer
}

const text = (body: string, status = 200): HttpResponse => ({
  status,
  headers: [['Content-Type', 'text/plain']],
  body: Buffer.from(body),
})

const get = (path: string, more = ''): string => `GET ${path} HTTP/1.1\r\nHost: x\r\n${more}\r\n`

describe('httpNetwork', () => {
  test('passes the method, target, raw headers and body to the handler', async () => {
    const seen: HttpRequest[] = []
    const port = await listen((request) => {
      seen.push(request)
      return text('ok')
    })
    await exchange(port, {
      method: 'PUT',
      target: '/a%2Fb?c=d',
      headers: [
        ['X-Odd-CASE', '1'],
        ['a-b', 'Zo\u00c3\u00ab'],
      ],
      body: 'body \u00ff',
    })
    expect(seen[0]).toMatchObject({ method: 'PUT', target: '/a%2Fb?c=d' })
    expect(seen[0]!.headers).toEqual(
      expect.arrayContaining([
        ['X-Odd-CASE', '1'],
        ['a-b', 'Zo\u00c3\u00ab'],
      ]),
    )
    expect(Buffer.from(seen[0]!.body).toString('latin1')).toBe('body \u00ff')
    expect(seen[0]!.remote).toMatch(/^127\.0\.0\.1:\d+$/)
  })

  test('sends the reason phrase and headers exactly as given', async () => {
    const port = await listen(() => ({
      status: 404,
      reason: 'Object Not Found',
      headers: [
        ['X-B', '1'],
        ['x-a', '2'],
        ['Date', 'Mon, 23 Nov 2026 07:08:27 GMT'],
        ['Content-Length', '2'],
      ],
      body: Buffer.from('no'),
    }))
    const connection = await raw(port, get('/'))
    await until('the response', 10_000, () => connection.said.endsWith('no'))
    expect(connection.said).toBe(
      'HTTP/1.1 404 Object Not Found\r\nX-B: 1\r\nx-a: 2\r\n' +
        'Date: Mon, 23 Nov 2026 07:08:27 GMT\r\nContent-Length: 2\r\n\r\nno',
    )
  })

  test('handles pipelined requests sequentially and in order', async () => {
    let running = 0
    let maxRunning = 0
    const port = await listen(async ({ target, body }) => {
      running++
      maxRunning = Math.max(maxRunning, running)
      // The first takes longest.
      await new Promise((later) => setTimeout(later, target === '/1' ? 30 : 0))
      running--
      return text(`${target}${Buffer.from(body).toString()};`)
    })
    const post = 'POST /2 HTTP/1.1\r\nHost: x\r\nContent-Length: 4\r\n\r\nbody'
    const connection = await raw(port, get('/1') + post + get('/3'))
    await until('three responses', 10_000, () => connection.said.includes('/3;'))
    expect(connection.said.match(/\/\d[a-z]*;/g)).toEqual(['/1;', '/2body;', '/3;'])
    expect(maxRunning).toBe(1)
  })

  test('closes only the connection that exceeds the pipelining limit', async () => {
    let release = (): void => undefined
    const held = new Promise<void>((resolve) => (release = resolve))
    const port = await listen(async ({ target }) => {
      if (target === '/held') await held
      return text('ok')
    })
    const greedy = await raw(port, get('/held') + get('/').repeat(riakHttpPipelinedMax + 1))
    await until('the connection closes', 10_000, () => greedy.isClosed)
    expect((await exchange(port, { target: '/' })).status).toBe(200)
    release()
  })

  test.each([
    ['declared length', { body: 'x'.repeat(1_001) }],
    ['chunked encoding', { body: 'x'.repeat(5_000), isChunked: true }],
  ])('returns 413 for an oversized body without calling the handler (%s)', async (_, sent) => {
    let calls = 0
    const port = await listen(() => {
      calls++
      return text('ok')
    })
    const headers = 'isChunked' in sent ? [['Transfer-Encoding', 'chunked'] as const] : []
    const refused = await exchange(port, { method: 'PUT', target: '/', headers, body: sent.body })
    expect(refused.status).toBe(413)
    expect(refused.header('Connection')).toBe('close')
    expect(calls).toBe(0)
    const response = await exchange(port, { method: 'PUT', target: '/', body: 'x'.repeat(1_000) })
    expect(response.status).toBe(200)
  })

  test('responds to Expect: 100-continue with 100 or 413', async () => {
    const port = await listen(({ body }) => text(String(body.length)))
    const ask = (length: number): string =>
      `PUT / HTTP/1.1\r\nHost: x\r\nContent-Length: ${length}\r\nExpect: 100-continue\r\n\r\n`
    const client = await raw(port, ask(3))
    await until('100 Continue', 10_000, () => client.said.startsWith('HTTP/1.1 100 Continue\r\n'))
    client.socket.write('abc')
    await until('the response', 10_000, () => client.said.endsWith('\r\n\r\n3'))
    const large = await raw(port, ask(1_001))
    await until('413', 10_000, () => large.said.includes(' 413 '))
    expect(large.said).not.toContain('100 Continue')
  })

  test('streams with chunked encoding, or until close for HTTP/1.0', async () => {
    async function* chunks(): AsyncGenerator<Uint8Array> {
      yield Buffer.from('one ')
      yield Buffer.alloc(0)
      await Promise.resolve()
      yield Buffer.from('two')
    }
    const port = await listen(() => ({ status: 200, headers: [], body: chunks() }))
    const response = await exchange(port, { target: '/' })
    expect(response.header('Transfer-Encoding')).toBe('chunked')
    expect(response.body).toBe('one two')
    const old = await raw(port, 'GET / HTTP/1.0\r\n\r\n')
    await until('the end', 10_000, () => old.isClosed)
    expect(old.said).toMatch(/\r\n\r\none two$/)
    expect(old.said).not.toMatch(/transfer-encoding/i)
  })

  test('applies backpressure to a stream and closes it on disconnect', async () => {
    let produced = 0
    let isReturned = false
    async function* endless(): AsyncGenerator<Uint8Array> {
      try {
        for (;;) {
          produced++
          yield Buffer.alloc(65_536)
          await new Promise((turn) => setImmediate(turn))
        }
      } finally {
        isReturned = true
      }
    }
    let isAborted = false
    const port = await listen((request) => {
      request.onAbort(() => (isAborted = true))
      return { status: 200, headers: [], body: endless() }
    })
    const reader = await raw(port, get('/'))
    reader.socket.pause()
    let before = -1
    await until('the stream stalls', 20_000, async () => {
      const isStill = produced === before
      before = produced
      await new Promise((later) => setTimeout(later, 100))
      return isStill && produced === before
    })
    // Sockets and the operating system hold some; without a bound it would be gigabytes by now.
    expect(produced * 65_536).toBeLessThan(64 * 1_048_576)
    reader.socket.destroy()
    await until('the stream is closed', 20_000, () => isReturned && isAborted)
  })

  test('calls each onAbort listener once when the client disconnects', async () => {
    let aborts = 0
    let seen = false
    let release = (): void => undefined
    const held = new Promise<void>((resolve) => (release = resolve))
    const port = await listen(async (request) => {
      request.onAbort(() => aborts++)
      seen = true
      await held
      // A listener added after the abort is called immediately.
      request.onAbort(() => aborts++)
      return text('ok')
    })
    const client = await raw(port, get('/'))
    await until('the request is there', 10_000, () => seen)
    client.socket.destroy()
    await until('the first listener is called', 10_000, () => aborts === 1)
    release()
    await until('the late listener is called', 10_000, () => aborts === 2)
  })

  test('returns 400 and closes the connection for invalid HTTP or oversized headers', async () => {
    const port = await listen(() => text('ok'))
    for (const bytes of [
      'nonsense\r\n\r\n',
      '\u0000\u0001\u0002\r\n\r\n',
      'GET / HTTP/1.1\r\n\r\n',
      get('/', `X: ${'x'.repeat(riakHttpHeaderBytesMax)}\r\n`),
      'PUT / HTTP/1.1\r\nHost: x\r\nContent-Length: 1\r\nContent-Length: 2\r\n\r\nab',
      'PUT / HTTP/1.1\r\nHost: x\r\nTransfer-Encoding: chunked\r\n\r\nzz\r\n',
    ]) {
      const client = await raw(port, bytes)
      await until(`the end of ${JSON.stringify(bytes.slice(0, 40))}`, 10_000, () => client.isClosed)
      expect(client.said === '' || client.said.startsWith('HTTP/1.1 400 ')).toBe(true)
    }
    expect((await exchange(port, { target: '/' })).status).toBe(200)
  })

  test('closes the connection when headers or the body time out', async () => {
    const port = await listen(() => text('ok'), { headersMs: 200, requestMs: 300 })
    const silentHead = await raw(port, 'GET / HTTP/1.1\r\nHos')
    const silentBody = await raw(port, 'PUT / HTTP/1.1\r\nHost: x\r\nContent-Length: 5\r\n\r\nab')
    await until('both end', 20_000, () => silentHead.isClosed && silentBody.isClosed)
    expect((await exchange(port, { target: '/' })).status).toBe(200)
  })

  test('closes an idle connection after the keep-alive timeout', async () => {
    const port = await listen(() => text('ok'), { keepAliveMs: 200 })
    const connection = await raw(port, get('/'))
    await until('the response', 10_000, () => connection.said.endsWith('ok'))
    connection.socket.write(get('/'))
    await until('another', 10_000, () => connection.said.split('\r\n\r\nok').length === 3)
    await until('the connection closes', 20_000, () => connection.isClosed)
  })

  test('closes connections beyond the limit immediately', async () => {
    const port = await listen(() => text('ok'), { connectionsMax: 2 })
    const first = await raw(port)
    await raw(port)
    const third = await raw(port)
    await until('the third is closed', 10_000, () => third.isClosed)
    first.socket.destroy()
    await until('there is room again', 10_000, async () => {
      const answer = await exchange(port, { target: '/' }).catch(() => undefined)
      return answer?.status === 200
    })
  })

  test('close drops idle connections and lets in-flight requests finish', async () => {
    let release = (): void => undefined
    const held = new Promise<void>((resolve) => (release = resolve))
    let seen = false
    const port = await listen(async () => {
      seen = true
      await held
      return text('last')
    })
    const idle = await raw(port)
    const busy = await raw(port, get('/'))
    await until('the request is there', 10_000, () => seen)
    const closed = opened[0]!.close()
    await until('the idle one is closed', 10_000, () => idle.isClosed)
    expect(busy.isClosed).toBe(false)
    release()
    await closed
    await until('the other, too', 10_000, () => busy.isClosed)
    expect(busy.said).toMatch(/^HTTP\/1\.1 200 .*\r\n\r\nlast$/s)
    await expect(exchange(port, { target: '/' })).rejects.toThrow()
  })

  test('close stops waiting for a stuck request after lingerMs', async () => {
    const port = await listen(() => new Promise(() => undefined), { lingerMs: 200 })
    const stuck = await raw(port, get('/'))
    await until('it is there', 10_000, () => stuck.socket.bytesWritten > 0)
    await opened[0]!.close()
    await until('it is closed', 10_000, () => stuck.isClosed)
  })

  test('a failing response closes its connection without crashing the server', async () => {
    async function* broken(): AsyncGenerator<Uint8Array> {
      yield Buffer.from('half')
      await Promise.resolve()
      throw new Error('the source broke')
    }
    const port = await listen(({ target }) => {
      if (target === '/throws') throw new Error('nobody answers')
      return { status: 200, headers: [], body: broken() }
    })
    await expect(exchange(port, { target: '/' })).rejects.toThrow()
    await expect(exchange(port, { target: '/throws' })).rejects.toThrow()
    await expect(exchange(port, { target: '/' })).rejects.toThrow()
  })
})
