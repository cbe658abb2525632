/** Security headers on every kind of response. */

import { beforeAll, describe, expect, test } from 'vitest'
import {
  addAccount,
  openTestApp,
  readToken,
  startSession,
  type TestApp,
} from '../../../../support/test-app.ts'

async function openBlog(options: Parameters<typeof openTestApp>[0] = {}): Promise<TestApp> {
  const app = openTestApp(options)
  await app.blog.posts.create(
    { title: 'Short', body: 'A few words.', tags: ['riak'], status: 'published' },
    { by: 'ann' },
  )
  await app.blog.settle()
  return app
}

/** Shared by the tests that do not need an empty cache. */
let app: TestApp
beforeAll(async () => {
  app = await openBlog()
})

const pages = ['/', '/posts/short', '/tags', '/archive', '/nowhere', '/admin/login']
const others = ['/feed.atom', '/feed.rss', '/feed.json', '/sitemap.xml', '/robots.txt']
const apiPaths = ['/api/posts', '/api/nowhere', '/healthz', '/readyz']

describe('security headers', () => {
  test.each([...pages, ...others, ...apiPaths])(
    '%s has nosniff, a referrer policy and a CSP that forbids framing',
    async (path) => {
      // Twice: rendered, and from memory.
      for (let time = 0; time < 2; time++) {
        const { headers } = await app.get(path)
        expect(headers.get('x-content-type-options')).toBe('nosniff')
        expect(headers.get('referrer-policy')).toMatch(/^(?:strict-origin|no-referrer|same-origin)/)
        expect(headers.get('cross-origin-opener-policy')).toBe('same-origin')
        const policy = headers.get('content-security-policy') ?? ''
        expect(policy).toContain("default-src 'none'")
        expect(policy).toContain("frame-ancestors 'none'")
        expect(policy).not.toContain('unsafe')
        for (const name of ['server', 'x-powered-by']) expect(headers.get(name)).toBeNull()
      }
    },
  )

  test('the CSP does not break a site served over plain HTTP', async () => {
    for (const publicUrl of ['https://blog.example', 'http://nas.home:3000']) {
      const blog = await openBlog({ publicUrl })
      for (const path of ['/', '/admin/login']) {
        const policy = (await blog.get(path)).headers.get('content-security-policy')
        expect(policy).toContain("img-src 'self' http: https: data:")
        expect(policy).not.toContain('upgrade-insecure-requests')
      }
    }
  })

  test('405 responses have the security headers', async () => {
    for (const path of ['/api/posts', '/', '/healthz']) {
      const { status, headers } = await app.send('PATCH', path, {}, { token: '' })
      expect([path, status]).toEqual([path, 405])
      expect(headers.get('x-content-type-options')).toBe('nosniff')
      expect(headers.get('content-security-policy')).toContain("frame-ancestors 'none'")
    }
  })

  test('HSTS is sent only if the public URL is HTTPS', async () => {
    const plain = await openBlog({ publicUrl: 'http://127.0.0.1:3000' })
    for (const path of ['/', '/posts/short', '/nowhere', '/api/posts', '/admin/login']) {
      const secure = (await app.get(path)).headers.get('strict-transport-security')
      expect([path, secure]).toEqual([path, 'max-age=31536000'])
      expect((await plain.get(path)).headers.get('strict-transport-security')).toBeNull()
    }
  })

  test('an asset opened as a page is sandboxed', async () => {
    const page = await (await app.get('/')).text()
    const icon = /href="(\/assets\/icon\.[^"]+)"/.exec(page)?.[1] ?? ''
    const { status, headers } = await app.get(icon)
    expect([status, headers.get('content-security-policy')]).toEqual([
      200,
      "default-src 'none'; style-src 'unsafe-inline'; img-src data:; sandbox",
    ])
  })
})

describe('untrusted request input', () => {
  test.each([
    { 'x-forwarded-host': 'evil.example' },
    { 'x-forwarded-proto': 'gopher', 'x-forwarded-port': '99' },
    { forwarded: 'host=evil.example;proto=http' },
    { 'x-original-url': '/admin', 'x-rewrite-url': '/admin' },
    { 'x-http-method-override': 'DELETE' },
    { cookie: 'theme=<script>evil()</script>' },
    { 'accept-language': 'evil', 'user-agent': 'evil.example' },
    { 'accept-encoding': 'identity;q=0, evil' },
    { range: 'bytes=0-3' },
  ])('the headers %o do not poison the cache', async (headers) => {
    const target = await openBlog()
    const expected = await app.get('/posts/short?utm_source=evil')
    const poisoned = await target.get('/posts/short', headers)
    expect(poisoned.status).toBe(200)
    const next = await target.get('/posts/short')
    const text = await next.text()
    expect(text).toBe(await expected.text())
    expect(text).not.toContain('evil')
    expect(next.headers.get('etag')).toBe(expected.headers.get('etag'))
    expect(next.headers.get('vary')).toBe('accept-encoding')
  })

  test('a foreign Host appears in no link, redirect or cached page', async () => {
    const target = await openBlog()
    for (const path of ['/', '/feed.atom', '/tags/Riak', '/sitemap.xml']) {
      const response = await target.get(`http://evil.example${path}`)
      const all = `${response.headers.get('location') ?? ''} ${await response.text()}`
      expect(all).not.toContain('evil.example')
      expect(await (await target.get(path)).text()).not.toContain('evil.example')
    }
  })

  test.each([
    '/tags/x%0d%0aset-cookie:%20a=1',
    '/posts/%0d%0aevil:1',
    '/x%0aevil/',
    '//evil.example/',
  ])('%s causes no header injection or open redirect', async (path) => {
    const response = await app.get(`https://blog.example${path}`)
    expect(response.headers.get('set-cookie')).toBeNull()
    expect(response.headers.get('evil')).toBeNull()
    const location = response.headers.get('location') ?? '/'
    expect(new URL(location, 'https://blog.example').origin).toBe('https://blog.example')
    expect(location).not.toMatch(/[\r\n]/)
  })
})

test('CORS allows only feeds and anonymous API requests', async () => {
  const app = openTestApp()
  await addAccount(app.blog, 'ed', 'admin')
  const allowed = async (path: string, headers = {}): Promise<string | null> =>
    (await app.get(path, headers)).headers.get('access-control-allow-origin')
  for (const path of ['/feed.atom', '/feed.json', '/api/posts', '/api/tags']) {
    expect([path, await allowed(path)]).toEqual([path, '*'])
  }
  expect(await allowed('/api/posts', { authorization: `Bearer ${readToken}` })).toBeNull()
  expect(await allowed('/admin', await startSession(app.blog, 'ed'))).toBeNull()
})
