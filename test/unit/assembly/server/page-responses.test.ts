import { type IncomingHttpHeaders, request } from 'node:http'
import { connect } from 'node:net'
import { afterEach, beforeEach, describe, expect, test } from 'vitest'
import { type PageServer, startPageServer } from '../../../../src/assembly/server/http-server.ts'
import { type BlogApp, createApp } from '../../../../src/web/http/app.tsx'
import { openTestBlog } from '../../../support/test-app.ts'
import { until } from '../../../support/program.ts'
import { fillSampleBlog } from '../../../support/sample-blog.ts'
import { fakeClock, type FakeClock } from '../../../support/fake-clock.ts'

interface RawResponse {
  readonly status: number | undefined
  /** The raw headers in order, without Date. */
  readonly headers: readonly string[]
  readonly body: string
}

describe('page responses over HTTP', () => {
  let server: PageServer
  let app: BlogApp
  let clock: FakeClock
  beforeEach(async () => {
    clock = fakeClock()
    const blog = openTestBlog(clock)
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

  const send = (path: string, headers: IncomingHttpHeaders, method = 'GET'): Promise<RawResponse> =>
    new Promise((resolve, reject) => {
      const to = { host: '127.0.0.1', port: server.port, path, method, headers, agent: false }
      const sent = request(to, (response) => {
        const chunks: Buffer[] = []
        response.on('data', (chunk: Buffer) => chunks.push(chunk))
        response.on('end', () => {
          const { rawHeaders, statusCode } = response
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
  const sorted = ({ headers, ...rest }: RawResponse): RawResponse => ({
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
      const first = await send(path, headers)
      const again = await send(path, headers)
      expect(first.status).toBe(status)
      expect(sorted(again)).toEqual(sorted(first))
      expect(first.headers).toContain('x-content-type-options: nosniff')
      expect(first.headers).toContain('referrer-policy: strict-origin-when-cross-origin')
    }
  })

  test('a cached page has Content-Length and is not chunked', async () => {
    await send('/posts/short', {})
    const { headers, body } = await send('/posts/short', {})
    const { length } = Buffer.from(body, 'base64')
    expect(headers).toContain(`content-length: ${length}`)
    expect(headers.join()).not.toMatch(/transfer-encoding/i)
  })

  test('an unchanged page is 304 with the headers of the page, and without a body or its length', async () => {
    const full = await send('/posts/short', {})
    const etag = full.headers.find((pair) => pair.startsWith('etag: '))?.slice(6)
    const unchanged = await send('/posts/short', { 'if-none-match': etag })
    expect(unchanged.status).toBe(304)
    expect(unchanged.body).toBe('')
    const bodyHeader = /^(?:content-length|transfer-encoding): /i
    const expected = full.headers.filter((pair) => !bodyHeader.test(pair)).toSorted()
    expect(unchanged.headers.toSorted()).toEqual(expected)
  })

  test('HEAD has the headers of GET and no body', async () => {
    const full = await send('/posts/short', {})
    const head = await send('/posts/short', {}, 'HEAD')
    expect(head.body).toBe('')
    expect(head.headers.toSorted()).toEqual(full.headers.toSorted())
  })

  test('a page that bypasses the cache has the same body and is marked no-store', async () => {
    const shared = await send('/posts/short', {})
    const personal = await send('/posts/short', { cookie: 'ringpost_fresh=1' })
    const decodeBody = ({ body }: RawResponse): string => Buffer.from(body, 'base64').toString()
    expect(decodeBody(personal)).toBe(decodeBody(shared))
    expect(personal.headers).toContain('cache-control: private, no-store')
    expect(personal.headers).toContain('x-content-type-options: nosniff')
  })

  /** Pipelines requests so that they arrive in one turn. @returns their paths in response order. */
  const sendBurst = async (paths: readonly string[]): Promise<readonly string[]> => {
    const completed: string[] = []
    const originalFetch = app.fetch
    app.fetch = async (incoming, ...more) => {
      const response = await originalFetch(incoming, ...more)
      completed.push(new URL(incoming.url).pathname)
      return response
    }
    const socket = connect(server.port, '127.0.0.1').resume()
    // Accept the cached encoding, because decompressing would take an unpredictable number of turns.
    const headers = 'Host: x\r\nAccept-Encoding: gzip\r\n\r\n'
    socket.write(paths.map((path) => `GET ${path} HTTP/1.1\r\n${headers}`).join(''))
    await until('all are answered', 10_000, () => completed.length === paths.length)
    socket.destroy()
    return completed
  }
  const uncached = Array.from({ length: 30 }, () => '/api/tags')

  test('a cached page does not queue behind uncached requests', async () => {
    await send('/archive', {})
    expect((await sendBurst([...uncached, '/archive'])).indexOf('/archive')).toBeLessThan(2)
  })

  test('refreshing an expired page does not queue behind uncached requests', async () => {
    await send('/archive', {})
    clock.advance(6_000)
    expect((await sendBurst([...uncached, '/archive'])).indexOf('/archive')).toBeLessThan(2)
  })
})
