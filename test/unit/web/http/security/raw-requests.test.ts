/**
 * Raw requests to the HTTP server: path traversal, header injection, `Host` spoofing and request smuggling.
 * `requests.test.ts` covers what `fetch` can send.
 */

import { afterAll, beforeAll, beforeEach, describe, expect, test } from 'vitest'

import {
  startPageServer,
  httpHeaderBytesMax,
  type PageServer,
} from '../../../../../src/assembly/server/http-server.ts'
import {
  parseRawResponses,
  buildRawRequest,
  sendRaw,
  type RawResponse,
} from '../../../../support/raw-http.ts'
import { openTestApp } from '../../../../support/test-app.ts'

const servers: PageServer[] = []
let port: number

async function startBlog(): Promise<number> {
  const app = openTestApp()
  await app.blog.posts.create(
    { title: 'Short', body: 'A few words.', tags: ['riak'], status: 'published' },
    { by: 'ann' },
  )
  await app.blog.settle()
  const server = await startPageServer({ host: '127.0.0.1', port: 0 })
  servers.push(server)
  server.attach({ fetch: app.fetch })
  return server.port
}

beforeAll(async () => {
  port = await startBlog()
})
afterAll(async () => {
  for (const server of servers.splice(0)) await server.close()
})

async function sendRequest(
  target: string,
  more: readonly string[] = [],
  at = port,
): Promise<RawResponse> {
  const responses = parseRawResponses(await sendRaw(at, buildRawRequest('GET', target, more)))
  expect(responses, target).toHaveLength(1)
  return responses[0]!
}

const getHeader = (response: RawResponse, name: string): string | undefined =>
  response.headers.find(([each]) => each === name)?.[1]

describe('path traversal', () => {
  test.each([
    '/../../../../../../etc/passwd',
    '/assets/../../../../../../etc/passwd',
    '/assets/../../package.json',
    '/assets/%2e%2e/%2e%2e/%2e%2e/package.json',
    '/assets/..%2f..%2f..%2fpackage.json',
    '/assets/..\\..\\package.json',
    '/assets/..;/..;/package.json',
    '/assets//etc/passwd',
    '/media/../../../../etc/passwd',
    `/media/${'a'.repeat(64)}/../../../../etc/passwd`,
    '/media/..%c0%af..%c0%afetc/passwd',
    '/posts/..%00/package.json',
    '/sitemap-../../package.xml',
    'file:///etc/passwd',
    '../package.json',
    '//etc/passwd',
    '/\\etc\\passwd',
  ])('%s exposes no file and causes no server error', async (target) => {
    const { status, body } = await sendRequest(target)
    expect([301, 400, 404]).toContain(status)
    expect(body).not.toMatch(/"dependencies"|root:/)
  })
})

describe('CRLF injection', () => {
  const breaks = ['%0d%0a', '%0D%0ASet-Cookie:%20evil=1', '%0a', '%0d', '%E5%98%8D%E5%98%8A', '%00']
  const targets = breaks.flatMap((way) => [
    `/${way}evil:1`,
    `/posts/x${way}evil:1/`,
    `/tags/RIAK${way}evil:1`,
    `/tags/riak${way}evil:1/feed/`,
    `/?page=2${way}evil:1`,
    `/search/?q=${way}evil:1`,
    `/POSTS/x?a=${way}evil:1`,
    `/2017/12/x${way}evil:1.html`,
    `/media/${'a'.repeat(64)}/x${way}evil:1.png`,
    `/admin/x?${way}evil:1`,
    `/admin/login?next=/admin/${way}evil:1`,
  ])

  test('an encoded line break adds no header and does not split the response', async () => {
    const known =
      /^(?:content-|access-control-allow-origin$|cache-control$|date$|connection$|etag$|vary$|location$|referrer-policy$|cross-origin-|permissions-policy$|x-content-type-options$|strict-transport-security$|allow$|x-robots-tag$|transfer-encoding$|keep-alive$)/
    for (const target of targets) {
      const { status, headers } = await sendRequest(target)
      expect(status, target).toBeLessThan(500)
      expect(headers.filter(([name]) => !known.test(name))).toEqual([])
    }
  })

  test('a literal line break in the request line adds no response header', async () => {
    for (const bare of ['\r\n', '\n', '\r', '\0', '\v']) {
      const rawResponse = await sendRaw(port, buildRawRequest('GET', `/tags/RIAK${bare}evil: 1`))
      for (const { status, headers } of parseRawResponses(rawResponse)) {
        expect([301, 400]).toContain(status)
        expect(JSON.stringify(headers)).not.toContain('evil')
      }
    }
  })

  test('file names are percent-encoded in Content-Disposition', async () => {
    const app = openTestApp()
    const { file } = await app.blog.media.put({
      bytes: new TextEncoder().encode('x'),
      name: 'x.png',
      contentType: 'image/png',
      by: 'ann',
    })
    for (const name of [
      'a%0d%0aevil:1.png',
      '%22;evil=1;a=%22.png',
      'a%E2%80%AEgnp.exe',
      "'.png",
    ]) {
      const { status, headers } = await app.get(`/media/${file.hash}/${name}`)
      const shown = headers.get('content-disposition') ?? ''
      expect([name, status]).toEqual([name, 200])
      expect(shown).toMatch(/^inline; filename\*=UTF-8''[\w.!~%-]+$/)
    }
  })
})

describe('Host spoofing', () => {
  let honest: number
  beforeAll(async () => {
    honest = await startBlog()
  })
  // Start with an empty cache, because a cached page cannot be poisoned.
  beforeEach(async () => {
    port = await startBlog()
  })

  const pages = ['/', '/posts/short', '/feed.atom', '/sitemap.xml', '/robots.txt', '/tags/RIAK']

  test.each([
    ['another', ['Host: evil.example']],
    ['another with a port', ['Host: evil.example:6666']],
    ['ours, and another behind it', ['Host: blog.example', 'Host: evil.example']],
    ['one with a path', ['Host: evil.example/x?y=']],
    ['one with a name before it', ['Host: blog.example@evil.example']],
    ['one with blanks', ['Host: evil.example blog.example']],
    ['none', ['Host:']],
    ['ours, with headers of proxies', ['X-Forwarded-Host: evil.example', 'X-Host: evil.example']],
  ])('the Host header (%s) affects neither the response nor the cache', async (_what, lines) => {
    for (const page of pages) {
      const response = await sendRequest(page, lines)
      expect(response.status).toBeLessThan(500)
      expect(JSON.stringify(response)).not.toContain('evil')
      const next = await sendRequest(page)
      expect(next.body).toBe((await sendRequest(page, [], honest)).body)
      expect(getHeader(next, 'location') ?? '').not.toContain('evil')
    }
  })

  test.each([
    'http://evil.example/posts/short',
    'https://evil.example:1/tags/riak?page=1',
    'http://blog.example@evil.example/',
    '//evil.example/posts/short',
    '/posts/../posts/short?x=evil',
    '/posts/short#evil',
    '/posts/short#?reply=evil',
    '/posts/short?utm_source=evil#&page=2',
  ])('the request target %s does not poison the cache', async (target) => {
    for (let time = 0; time < 2; time++) await sendRequest(target)
    for (const page of ['/', '/posts/short', '/tags/riak']) {
      const { status, body } = await sendRequest(page)
      expect([status, body]).toEqual([200, (await sendRequest(page, [], honest)).body])
      expect(body).not.toContain('evil')
    }
  })
})

describe('request smuggling', () => {
  const inner = 'GET /admin HTTP/1.1\r\nHost: x\r\n\r\n'
  const post = (lines: readonly string[], body: string): string =>
    ['POST /posts/short/comments HTTP/1.1', 'Host: x', ...lines, '', body].join('\r\n')

  test.each([
    [
      'a length and chunks',
      ['Content-Length: 5', 'Transfer-Encoding: chunked'],
      `0\r\n\r\n${inner}`,
    ],
    ['two lengths', ['Content-Length: 0', `Content-Length: ${inner.length}`], inner],
    ['an invalid length', ['Content-Length: +0'], inner],
    ['a list of lengths', ['Content-Length: 0, 5'], inner],
    ['chunks and something else', ['Transfer-Encoding: chunked, identity'], `0\r\n\r\n${inner}`],
    ['chunks by another name', ['Transfer-Encoding: xchunked'], `0\r\n\r\n${inner}`],
    ['a space before the colon', [`Content-Length : ${inner.length}`], inner],
    ['a folded line', ['X: y', ` Content-Length: ${inner.length}`], inner],
    ['an invalid chunk size', ['Transfer-Encoding: chunked'], `x\r\n\r\n0\r\n\r\n${inner}`],
    ['an overflowing chunk size', ['Transfer-Encoding: chunked'], `FFFFFFFFFFFFFFFFF\r\n${inner}`],
  ])('rejects %s and ignores the smuggled request', async (_what, lines, body) => {
    const responses = parseRawResponses(await sendRaw(port, post(lines, body)))
    expect(responses.length).toBeLessThanOrEqual(1)
    for (const { status } of responses) expect(status).toBe(400)
    expect((await sendRequest('/posts/short')).status).toBe(200)
  })
})

describe('HTTP/1.0 health checks without Host', () => {
  test.each([
    ['GET /healthz', 200],
    ['HEAD /healthz', 200],
    ['OPTIONS /', 204],
    ['GET /readyz', 200],
    ['GET /posts/short', 200],
    ['GET /nothing', 404],
  ])('%s responds with %i', async (request, status) => {
    const rawResponse = await sendRaw(port, `${request} HTTP/1.0\r\n\r\n`)
    expect(rawResponse).toMatch(new RegExp(`^HTTP/1\\.1 ${status} `))
    expect(rawResponse).not.toContain('localhost')
  })
})

describe('the header size limit', () => {
  const limit = httpHeaderBytesMax

  test.each([
    ['address', buildRawRequest('GET', `/${'x'.repeat(limit)}`)],
    ['query', buildRawRequest('GET', `/?${'x'.repeat(limit)}`)],
    ['cookie', buildRawRequest('GET', '/', [`Cookie: a=${'x'.repeat(limit)}`])],
    ['header name', buildRawRequest('GET', '/', [`${'x'.repeat(limit)}: 1`])],
    [
      'header list',
      buildRawRequest(
        'GET',
        '/',
        Array.from({ length: limit / 4 }, (_, n) => `x${n}: 1`),
      ),
    ],
  ])('rejects an oversized %s with 431 and keeps serving', async (_what, bytes) => {
    const responses = parseRawResponses(await sendRaw(port, bytes))
    expect(responses.map(({ status }) => status)).toEqual([431])
    expect((await sendRequest('/posts/short')).status).toBe(200)
  })

  test('responds with the 404 page to a 12,000-character URL', async () => {
    for (const target of [`/${'x'.repeat(12_000)}`, `/posts/${'%41'.repeat(4_000)}`]) {
      const { status, body } = await sendRequest(target)
      expect(status).toBe(404)
      expect(body).toContain('<h1')
    }
  })
})
