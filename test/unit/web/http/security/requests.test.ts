/**
 * Cache poisoning, header injection, path traversal and secrets in logs. See `same-site.test.ts` for CSRF and
 * `admin/next-path.test.ts` for sign-in redirects.
 */

import { beforeAll, describe, expect, test } from 'vitest'

import { recordingLog } from '../../../../support/open-blog.ts'
import { fillSampleBlog } from '../../../../support/sample-blog.ts'
import { withSearch } from '../../../../support/open-search.ts'
import {
  addAccount,
  openTestApp,
  startSession,
  testPassword,
  writeToken,
  type TestApp,
} from '../../../../support/test-app.ts'

async function openSample(options: Parameters<typeof openTestApp>[0] = {}): Promise<TestApp> {
  const app = openTestApp({ ...withSearch, ...options })
  await fillSampleBlog(app.blog)
  return app
}

/** Serves the tests that neither write nor need an empty cache. */
let honest: TestApp
beforeAll(async () => {
  honest = await openSample()
})

const shared = [
  '/',
  '/posts/everything',
  '/tags/riak',
  '/archive/2016',
  '/feed.atom',
  '/feed.rss',
  '/feed.json',
  '/sitemap.xml',
  '/robots.txt',
  '/none',
]

describe('cache poisoning', () => {
  // Each test is the first to request its path from one of these.
  let byHeader: TestApp
  let byQuery: TestApp
  beforeAll(async () => {
    byHeader = await openSample()
    byQuery = await openSample()
  })

  test.each(shared)('spoofed host headers do not affect %s', async (path) => {
    const spoofedHeaders = {
      host: 'evil.example',
      'x-forwarded-host': 'evil.example',
      'x-forwarded-proto': 'gopher',
      'x-forwarded-port': '64666',
      'x-original-url': '/evil',
      'x-rewrite-url': '/evil',
      forwarded: 'host=evil.example;proto=gopher',
      origin: 'https://evil.example',
      referer: 'https://evil.example/',
    }
    const poisoned = await (await byHeader.get(path, spoofedHeaders)).text()
    expect(poisoned).not.toMatch(/evil|gopher|:64666/)
    expect(await (await byHeader.get(path)).text()).toBe(poisoned)
    expect(await (await honest.get(path)).text()).toBe(poisoned)
  })

  test.each(shared)('unknown query parameters do not affect %s', async (path) => {
    const first = await (await byQuery.get(`${path}?evil="><evil>&utm_source=evil`)).text()
    expect(first).not.toContain('evil')
    expect(await (await byQuery.get(path)).text()).toBe(first)
  })

  test('personalised pages do not enter the cache', async () => {
    const queries = ['reply=x', 'comment=held', 'comment=deleted', 'comments=c1', 'a=b&reply=x']
    for (const query of queries) {
      const app = await openSample()
      await app.get(`/posts/everything?${query}`)
      await app.get(`/posts/everything?${query}`, { cookie: 'ringpost_own=x' })
      const next = await app.get('/posts/everything')
      expect(next.headers.get('cache-control')).toContain('public')
      expect(await next.text()).toBe(await (await honest.get('/posts/everything')).text())
    }
  })

  test('redirects stay on this site regardless of Host', async () => {
    for (const path of [
      '/2017/12/everything.html',
      '/posts/short/',
      '//evil.example/',
      '/\\evil',
    ]) {
      const { status, headers } = await honest.get(path, { host: 'evil.example' })
      const location = headers.get('location')
      if (location === null) expect(status, path).toBeGreaterThanOrEqual(400)
      else expect(location, path).toMatch(/^\/(?![/\\])|^https:\/\/blog\.example\//)
    }
  })
})

describe('CRLF injection', () => {
  const breaks = [
    '%0d%0aset-cookie:%20evil=1',
    '%0aset-cookie:%20evil=1',
    '%E5%98%8A%E5%98%8Devil:1',
  ]

  test.each(breaks)('adds no header through paths, tags or file names: %s', async (text) => {
    const app = await openSample()
    const { file } = await app.blog.media.put({
      bytes: new TextEncoder().encode('<svg/>'),
      name: 'a.svg',
      contentType: 'image/svg+xml',
      by: 'ann',
    })
    const paths = [
      `/${text}`,
      `/posts/${text}`,
      `/posts/${text}/`,
      `/Tags/${text}`,
      `/archive/2016/${text}/`,
      `/tags/RIAK${text}`,
      `/tags/${text}/feed.atom`,
      `/media/${file.hash}/a${text}.svg`,
      `/posts/short?reply=${text}`,
      `/search?q=${text}`,
      `/admin/login?next=/admin${text}`,
    ]
    for (const path of paths) {
      const { headers, status } = await app.get(path)
      // Node.js would throw on such a header, so a 500 means that the app tried to set one.
      expect(status, path).not.toBe(500)
      expect(headers.get('set-cookie') ?? '', path).not.toContain('evil')
      for (const [name, value] of headers) {
        expect(name, path).not.toBe('evil')
        expect(value, path).not.toMatch(/[\r\n]/)
      }
    }
  })

  test('an old slug with a line break redirects without one', async () => {
    const app = await openSample()
    const { post } = await app.blog.posts.create(
      { title: 'a', slug: 'a\r\nset-cookie: evil=1', body: 'x', status: 'published' },
      { by: 'import' },
    )
    await app.blog.posts.save(
      post.id,
      { slug: 'b\r\nset-cookie: evil=1' },
      { ifMatch: '*', mode: 'change', by: 'import' },
    )
    const { headers, status } = await app.get('/posts/a%0d%0aset-cookie:%20evil=1')
    expect(status).toBeLessThan(500)
    expect(headers.get('set-cookie')).toBeNull()
    expect(headers.get('location') ?? '').not.toMatch(/[\r\n]/)
  })
})

describe('path traversal', () => {
  const traversals = [
    '../package.json',
    '..%2fpackage.json',
    '%2e%2e/%2e%2e/package.json',
    '..%5c..%5cpackage.json',
    '%252e%252e%252fpackage.json',
    'style.css/../../app.tsx',
    '....//package.json',
    '/etc/passwd',
    '%2fetc%2fpasswd',
    'a%00.css',
  ]
  test.each(traversals)(
    'fails under assets, media, posts, archive and sitemap paths: %s',
    async (traversal) => {
      const roots = [
        '/assets',
        '/media',
        '/media/0123456789abcdef',
        '/posts',
        '/archive',
        '/sitemap-',
      ]
      for (const root of roots) {
        const response = await honest.get(`${root}/${traversal}`)
        expect([400, 404], `${root}/${traversal}`).toContain(response.status)
        expect(await response.text()).not.toMatch(/"dependencies"|root:|createApp/)
      }
    },
  )
})

describe('logging', () => {
  test('omits passwords, cookies, tokens and commenter data, even at debug level', async () => {
    const log = recordingLog()
    const app = await openSample({ log, trustProxy: 1 })
    await addAccount(app.blog, 'vilem', 'admin')
    const { cookie } = await startSession(app.blog, 'vilem')
    const from = { 'x-forwarded-for': '203.0.113.77', 'sec-fetch-site': 'same-origin' }
    await app.form('/admin/login', { name: 'vilem', password: testPassword }, from)
    await app.form('/admin/login', { name: 'vilem', password: 'wrong-but-secret' }, from)
    await app.get('/admin', { cookie, ...from })
    await app.get('/admin/setup?token=setup-token-secret', from)
    await app.send('POST', '/api/posts', { title: '' })
    await app.get('/api/posts', { authorization: 'Bearer wrong-token-secret' })
    const comment = { author: 'Ada', email: 'ada@secret.example', body: 'secret words' }
    // Failed sign-ins log the IP address so that it can be blocked. Comments must not.
    const commenter = { ...from, 'x-forwarded-for': '198.51.100.99' }
    await app.form('/posts/short/comments', comment, commenter)
    const crash = () => Promise.reject(new Error('the store broke'))
    app.blog.riak.hooks.beforePut = crash
    const again = { ...comment, body: 'secret again' }
    expect((await app.form('/posts/short/comments', again, commenter)).status).toBe(500)
    app.blog.riak.hooks.beforeGet = crash
    expect((await app.get('/posts/not-seen-yet?token=query-secret')).status).toBe(500)

    const written = JSON.stringify(log.lines, (_, value: unknown) =>
      value instanceof Error ? `${value.message} ${value.stack}` : value,
    )
    expect(log.lines.length).toBeGreaterThan(5)
    expect(written).not.toContain(testPassword)
    expect(written).not.toContain(cookie.split('=')[1])
    expect(written).not.toContain(writeToken)
    expect(written).not.toMatch(/secret|198\.51\.100\.99/)
  })
})
