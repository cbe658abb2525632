import { type IncomingHttpHeaders, request } from 'node:http'
import { connect } from 'node:net'
import { afterEach, beforeEach, describe, expect, test } from 'vitest'
import { type PageServer, startPageServer } from '../../../src/server/http-server.ts'
import { type BlogApp, createApp } from '../../../src/http/app.tsx'
import { openWatchedBlog } from '../../support/watched-blog.ts'
import { until } from '../../support/program.ts'
import { fillSampleBlog } from '../../support/sample-blog.ts'
import { createVirtualClock, type VirtualClock } from '../../support/virtual-clock.ts'

interface Answer {
  readonly status: number | undefined
  /** The raw headers in order, without Date. */
  readonly headers: readonly string[]
  readonly body: string
}

describe('page responses over HTTP', () => {
  let server: PageServer
  let app: BlogApp
  let clock: VirtualClock
  beforeEach(async () => {
    clock = createVirtualClock()
    const blog = openWatchedBlog(clock)
    await fillSampleBlog(blog)
    const log = { write: () => undefined }
    const config = { publicUrl: 'https://blog.example', trustProxy: 0, secret: 'of a test' }
    app = createApp({ blog, clock, log, config })
    server = await startPageServer({ host: '127.0.0.1', port: 0 })
    server.attach(app)
  })
  afterEach(async () => {
    await server.close()
    await app.close()
  })

  const ask = (path: string, headers: IncomingHttpHeaders, method = 'GET'): Promise<Answer> =>
    new Promise((resolve, reject) => {
      const to = { host: '127.0.0.1', port: server.port, path, method, headers, agent: false }
      const sent = request(to, (answer) => {
        const chunks: Buffer[] = []
        answer.on('data', (chunk: Buffer) => chunks.push(chunk))
        answer.on('end', () => {
          const { rawHeaders, statusCode } = answer
          const pairs = rawHeaders.flatMap((name, at) =>
            at % 2 === 0 ? [`${name}: ${rawHeaders[at + 1]}`] : [],
          )
          resolve({
            status: statusCode,
            headers: pairs.filter((pair) => !pair.startsWith('Date:')),
            body: Buffer.concat(chunks).toString('base64'),
          })
        })
      })
      sent.on('error', reject).end()
    })
  const sorted = ({ headers, ...rest }: Answer): Answer => ({
    ...rest,
    headers: headers.toSorted(),
  })

  test.each([
    ['/', 200],
    ['/posts/everything', 200],
    ['/feed.atom', 200],
    ['/tags/Riak', 301],
    ['/posts/nowhere', 404],
  ])('%s is byte-identical whether rendered or cached', async (path, status) => {
    for (const headers of [{}, { 'accept-encoding': 'gzip' }]) {
      const first = await ask(path, headers)
      const again = await ask(path, headers)
      expect(first.status).toBe(status)
      expect(sorted(again)).toEqual(sorted(first))
      expect(first.headers).toContain('x-content-type-options: nosniff')
      expect(first.headers).toContain('referrer-policy: strict-origin-when-cross-origin')
    }
  })

  test('a cached page has Content-Length and is not chunked', async () => {
    await ask('/posts/short', {})
    const { headers, body } = await ask('/posts/short', {})
    const { length } = Buffer.from(body, 'base64')
    expect(headers).toContain(`content-length: ${length}`)
    expect(headers.join()).not.toMatch(/transfer-encoding/i)
  })

  test('an unchanged page is 304 with the headers of the page, and without a body or its length', async () => {
    const whole = await ask('/posts/short', {})
    const etag = whole.headers.find((pair) => pair.startsWith('etag: '))?.slice(6)
    const unchanged = await ask('/posts/short', { 'if-none-match': etag })
    expect(unchanged.status).toBe(304)
    expect(unchanged.body).toBe('')
    const ofTheBody = /^(?:content-length|transfer-encoding): /i
    const expected = whole.headers.filter((pair) => !ofTheBody.test(pair)).toSorted()
    expect(unchanged.headers.toSorted()).toEqual(expected)
  })

  test('HEAD has the headers of GET and no body', async () => {
    const whole = await ask('/posts/short', {})
    const head = await ask('/posts/short', {}, 'HEAD')
    expect(head.body).toBe('')
    expect(head.headers.toSorted()).toEqual(whole.headers.toSorted())
  })

  test('a page that bypasses the cache has the same body and is marked no-store', async () => {
    const shared = await ask('/posts/short', {})
    const own = await ask('/posts/short', { cookie: 'ringpost_fresh=1' })
    const textOf = ({ body }: Answer): string => Buffer.from(body, 'base64').toString()
    expect(textOf(own)).toBe(textOf(shared))
    expect(own.headers).toContain('cache-control: private, no-store')
    expect(own.headers).toContain('x-content-type-options: nosniff')
  })

  /** Pipelines requests so that they arrive in one turn. @returns their paths in response order. */
  const crowd = async (paths: readonly string[]): Promise<readonly string[]> => {
    const answered: string[] = []
    const usual = app.fetch
    app.fetch = async (asked, ...more) => {
      const answer = await usual(asked, ...more)
      answered.push(new URL(asked.url).pathname)
      return answer
    }
    const socket = connect(server.port, '127.0.0.1').resume()
    // Accept the cached encoding, because decompressing would take an unpredictable number of turns.
    const headers = 'Host: x\r\nAccept-Encoding: gzip\r\n\r\n'
    socket.write(paths.map((path) => `GET ${path} HTTP/1.1\r\n${headers}`).join(''))
    await until('all are answered', 10_000, () => answered.length === paths.length)
    socket.destroy()
    return answered
  }
  const uncached = Array.from({ length: 30 }, () => '/api/tags')

  test('a cached page does not queue behind uncached requests', async () => {
    await ask('/archive', {})
    expect((await crowd([...uncached, '/archive'])).indexOf('/archive')).toBeLessThan(2)
  })

  test('refreshing an expired page does not queue behind uncached requests', async () => {
    await ask('/archive', {})
    clock.advance(6_000)
    expect((await crowd([...uncached, '/archive'])).indexOf('/archive')).toBeLessThan(2)
  })
})
