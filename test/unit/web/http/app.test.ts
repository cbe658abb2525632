import { describe, expect, test, vi } from 'vitest'

import { pageStaleMs } from '../../../../src/web/http/cache/page-cache.ts'
import { OperationError } from '../../../../src/common/errors.ts'
import { limits } from '../../../../src/common/limits.ts'
import { blogOn } from '../../../support/open-blog.ts'
import { fillSampleBlog } from '../../../support/sample-blog.ts'
import { openTestApp, writeToken, type TestApp } from '../../../support/test-app.ts'
import type { PostPageJson } from '../../../../src/web/http/api/post-schemas.ts'
import { metricsHeaders } from '../../../support/metrics-token.ts'

async function openSample(options: Parameters<typeof openTestApp>[0] = {}): Promise<TestApp> {
  const app = openTestApp(options)
  await fillSampleBlog(app.blog)
  // Move past the period after a write in which pages are cached only briefly.
  app.clock.advance(limits.listingLagMs)
  return app
}

const outage = new OperationError('BLOG_UNAVAILABLE', 'no node answers')
const storeReads = (app: TestApp): number =>
  Object.values(app.blog.riak.counts()).reduce((sum, each) => sum + each, 0)

describe('page caching', () => {
  test('responds with 304 to a matching ETag without reading the store', async () => {
    const app = await openSample()
    const first = await app.get('/posts/everything')
    const etag = first.headers.get('etag') ?? ''
    expect(etag).toMatch(/^"[^"]+"$/)
    const reads = storeReads(app)
    const second = await app.get('/posts/everything', { 'if-none-match': etag })
    expect([second.status, await second.text()]).toEqual([304, ''])
    expect(second.headers.get('etag')).toBe(etag)
    expect(storeReads(app)).toBe(reads)
  })

  test('sends the full page for an outdated or unrelated ETag', async () => {
    const app = await openSample()
    const before = (await app.get('/posts/short')).headers.get('etag') ?? ''
    const other = (await app.get('/posts/everything')).headers.get('etag') ?? ''
    const lookup = await app.blog.posts.bySlug('short')
    if (lookup.kind !== 'post') throw new Error('the sample has a short post')
    const change = { body: 'Another text.' } as const
    await app.blog.posts.save(lookup.post.id, change, { ifMatch: '*', mode: 'change', by: 'v' })
    for (const clientEtag of [before, other, '"x"', 'W/"x"', `${other}, "x"`]) {
      // Rendered, and from memory.
      for (let time = 0; time < 2; time++) {
        const response = await app.get('/posts/short', { 'if-none-match': clientEtag })
        expect([clientEtag, response.status]).toEqual([clientEtag, 200])
        expect(await response.text()).toContain('Another text.')
      }
    }
  })

  test('keeps its ETag when it is rendered again without a change', async () => {
    const app = await openSample()
    const etag = (await app.get('/')).headers.get('etag')
    app.clock.advance(pageStaleMs)
    expect((await app.get('/')).headers.get('etag')).toBe(etag)
  })

  test('allows stale-while-revalidate and stale-if-error in downstream caches', async () => {
    const app = await openSample()
    const header = (await app.get('/')).headers.get('cache-control')
    expect(header).toMatch(/^public, max-age=0, stale-while-revalidate=\d+, stale-if-error=\d+$/)
  })

  test('disables stale-while-revalidate shortly before a scheduled publication', async () => {
    const app = await openSample()
    const publishedAt = new Date(app.clock.nowMs() + 10_000).toISOString()
    await app.blog.posts.create(
      { title: 'Soon', body: 'x', slug: 'soon', status: 'published', publishedAt },
      { by: 'x' },
    )
    const before = await app.get('/')
    expect(before.headers.get('cache-control')).toContain('stale-while-revalidate=0')
    expect(await before.text()).not.toContain('Soon')
    app.clock.advance(10_000)
    expect(await (await app.get('/')).text()).toContain('Soon')
  })

  test('negotiates the encoding and uses a different ETag for each', async () => {
    const app = await openSample()
    const plain = await app.get('/archive')
    const zipped = await app.get('/archive', { 'accept-encoding': 'gzip, deflate' })
    expect(zipped.headers.get('content-encoding')).toBe('gzip')
    expect(zipped.headers.get('vary')).toContain('accept-encoding')
    expect(zipped.headers.get('etag')).not.toBe(plain.headers.get('etag'))
    const { gunzipSync } = await import('node:zlib')
    expect(gunzipSync(Buffer.from(await zipped.arrayBuffer())).toString()).toBe(await plain.text())
    const rejected = await app.get('/archive', { 'accept-encoding': 'gzip;q=0' })
    expect(rejected.headers.get('content-encoding')).toBeNull()
  })

  test('compresses with Brotli in the background', async () => {
    const app = await openSample()
    const sendRequest = async (): Promise<string | null> => {
      const response = await app.get('/archive', { 'accept-encoding': 'gzip, br' })
      await response.arrayBuffer()
      return response.headers.get('content-encoding')
    }
    expect(await sendRequest()).toBe('gzip')
    await expect.poll(sendRequest, { timeout: 5_000 }).toBe('br')
  })

  test('responds to HEAD with the GET headers and no body', async () => {
    const app = await openSample()
    for (const path of ['/', '/posts/everything', '/feed.atom', '/api/posts', '/healthz']) {
      const get = await app.get(path)
      const head = await app.send('HEAD', path, undefined, { token: '' })
      expect([path, head.status, await head.text()]).toEqual([path, get.status, ''])
      expect(head.headers.get('content-type')).toBe(get.headers.get('content-type'))
      expect(head.headers.get('etag')).toBe(get.headers.get('etag'))
    }
  })

  test('ignores tracking parameters and request headers', async () => {
    const app = await openSample()
    const first = await (await app.get('/posts/short', { 'user-agent': 'A', host: 'evil' })).text()
    const reads = storeReads(app)
    const second = await (await app.get('/posts/short?utm_source=x&fbclid=y')).text()
    expect(second).toBe(first)
    expect(storeReads(app)).toBe(reads)
    expect(first).not.toContain('evil')
  })
})

describe('page invalidation', () => {
  test('a new post appears immediately on every affected page', async () => {
    const app = await openSample()
    const paths = ['/', '/tags/fresh', '/feed.atom', '/archive/2026/11', '/posts/new-one']
    for (const path of paths) expect(await (await app.get(path)).text()).not.toContain('Brand new')
    const post = {
      title: 'Brand new',
      body: 'x',
      slug: 'new-one',
      status: 'published',
      tags: ['fresh'],
    }
    expect((await app.send('POST', '/api/posts', post)).status).toBe(201)
    for (const path of paths) {
      const response = await app.get(path)
      expect([path, response.status]).toEqual([path, 200])
      expect(await response.text()).toContain('Brand new')
    }
  })

  test('a new comment invalidates only its post’s page', async () => {
    const app = await openSample()
    const before = await (await app.get('/posts/short')).text()
    await app.get('/posts/everything')
    const id = /value="(\w+)\./.exec(before)?.[1] ?? ''
    await app.send('POST', `/api/posts/${id}/comments`, { author: 'Eve', body: 'new remark' })
    const reads = storeReads(app)
    await app.get('/posts/everything')
    expect(storeReads(app)).toBe(reads)
    expect(await (await app.get('/posts/short')).text()).toContain('new remark')
  })
})

describe('cache bypass', () => {
  test.each([
    ['a token', { authorization: `Bearer ${writeToken}` }],
    ['a Ringpost cookie', { cookie: 'a=b; ringpost_session=x' }],
  ])('a request with %s gets a private, uncached page', async (_who, headers) => {
    const app = await openSample()
    await app.get('/')
    const reads = storeReads(app)
    const response = await app.get('/', headers)
    expect(response.headers.get('cache-control')).toBe('private, no-store')
    expect(storeReads(app)).toBeGreaterThan(reads)
  })

  test('an unrelated cookie does not bypass the cache', async () => {
    const app = await openSample()
    await app.get('/')
    const reads = storeReads(app)
    await app.get('/', { cookie: '_ga=1' })
    expect(storeReads(app)).toBe(reads)
  })
})

describe('store failures', () => {
  test('serves cached pages with a notice, and 503 with Retry-After for the rest', async () => {
    const app = await openSample()
    await app.get('/')
    app.blog.riak.faults.fail({}, outage)
    app.clock.advance(pageStaleMs)
    const old = await app.get('/')
    expect(old.status).toBe(200)
    expect(old.headers.get('ringpost-stale')).toBe('1')
    const html = await old.text()
    expect(html).toContain('Everything at once')
    expect(html).toContain('The database is temporarily unavailable')
    const other = await app.get('/posts/note-1')
    expect([other.status, other.headers.get('retry-after')]).toEqual([503, '5'])
    expect(await other.text()).toMatch(/temporarily unavailable/i)
    expect(other.headers.get('cache-control')).toBe('private, no-store')
    app.blog.riak.faults.clear()
    expect((await app.get('/posts/note-1')).status).toBe(200)
  })

  test('responds with 503 instead of 404 while absence cannot be confirmed', async () => {
    const app = await openSample()
    app.blog.riak.faults.fail(
      { type: 'slugs' },
      new OperationError('BLOG_UNSETTLED', 'just returned'),
    )
    expect((await app.get('/posts/whatever')).status).toBe(503)
  })

  test('caches a 404 for at most a second', async () => {
    const app = await openSample()
    const missing = await app.get('/posts/later')
    expect(missing.status).toBe(404)
    // Downstream caches must not serve it stale either.
    expect(missing.headers.get('cache-control')).toBe(
      'public, max-age=1, must-revalidate, stale-if-error=0',
    )
    // Simulate a write on another server, which emits no local event.
    const other = await blogOn(app.blog.riak)
    const publishedAt = '2020-01-01T00:00:00.000Z'
    await other.posts.create(
      { title: 'L', body: 'x', slug: 'later', status: 'published', publishedAt },
      { by: 'x' },
    )
    expect((await app.get('/posts/later')).status).toBe(404)
    app.clock.advance(limits.missingPageFreshMs)
    expect((await app.get('/posts/later')).status).toBe(200)
  })

  test('the home page shows the summary of an unreadable post', async () => {
    const app = await openSample()
    app.blog.riak.faults.fail({ type: 'posts' }, outage)
    const html = await (await app.get('/')).text()
    expect(html).toContain('Soon is a kind of now.')
    expect(html.match(/<article class="entry">/g)).toHaveLength(5)
  })

  test('feeds and API listings skip a post that has not replicated yet', async () => {
    const app = await openSample()
    const listed = async () => (await (await app.get('/api/posts')).json()) as PostPageJson
    const { posts } = await listed()
    const id = posts[1]?.id ?? ''
    app.blog.riak.faults.fail(
      { type: 'posts', key: id },
      new OperationError('BLOG_UNSETTLED', 'not found'),
    )
    const without = await listed()
    expect([without.posts.length, without.unread]).toEqual([posts.length - 1, [id]])
    const feed = (await (await app.get('/feed.json')).json()) as { items: readonly unknown[] }
    expect(feed.items).toHaveLength(posts.length - 1)
    app.blog.riak.faults.fail({ type: 'posts' }, new OperationError('BLOG_UNSETTLED', 'not found'))
    expect((await app.get('/feed.atom')).status).toBe(503)
  })

  test('logs the details of an internal error but hides them from the page', async () => {
    const app = await openSample()
    app.blog.riak.hooks.get = (next, { type }) =>
      type === 'slugs' ? Promise.reject(new TypeError('undefined is not a secret')) : next()
    const response = await app.get('/posts/short')
    expect(response.status).toBe(500)
    expect(await response.text()).not.toContain('secret')
    expect(app.logged.join()).toContain('secret')
  })
})

describe('operations', () => {
  test('/healthz stays 200 and /readyz becomes 503 during a store outage', async () => {
    const app = openTestApp()
    expect((await app.get('/readyz')).status).toBe(200)
    app.blog.riak.faults.fail({}, outage)
    expect((await app.get('/healthz')).status).toBe(200)
    const ready = await app.get('/readyz')
    expect([ready.status, ready.headers.get('retry-after')]).toEqual([503, '5'])
  })

  test('/metrics counts requests, cache hits and cache misses', async () => {
    const app = await openSample()
    await app.get('/')
    await app.get('/')
    const text = await (await app.get('/metrics', metricsHeaders)).text()
    expect(text).toContain('ringpost_page_cache_total{result="hit"} 1')
    expect(text).toContain('ringpost_page_cache_total{result="miss"} 1')
    expect(text).toMatch(
      /ringpost_http_request_seconds_count\{kind="page",method="GET",status="200"\} 1/,
    )
  })

  test('/metrics reports index verification results once they exist', async () => {
    const app = openTestApp()
    const before = await (await app.get('/metrics', metricsHeaders)).text()
    expect(before).not.toMatch(/^ringpost_index_/m)
    // The scheduler runs on real timers, and waits ten minutes before its first verification.
    vi.spyOn(app.blog.indexScheduler, 'state').mockReturnValue({
      isRunning: false,
      verifiedAtMs: 1_764_000_000_500,
      tookMs: 1_500,
      differences: 0,
      healed: 0,
    })
    const text = await (await app.get('/metrics', metricsHeaders)).text()
    expect(text).toContain('ringpost_index_verified_timestamp_seconds{site="blog"} 1764000000.5')
    expect(text).toContain('ringpost_index_verify_seconds{site="blog"} 1.5')
    expect(text).toContain('ringpost_index_differences{site="blog"} 0')
    expect(text).toContain('ringpost_index_healed{site="blog"} 0')
  })

  test('/metrics exposes counters with a _total suffix', async () => {
    const app = openTestApp()
    app.blog.siblings = () => ({ largest: 3, merges: 17, refused: 2 })
    for (let time = 0; time < 2; time++) {
      const text = await (await app.get('/metrics', metricsHeaders)).text()
      for (const [name, value] of [
        ['sibling_merges', 17],
        ['siblings_refused', 2],
      ] as const) {
        expect(text).toContain(`# TYPE ringpost_${name}_total counter`)
        expect(text).toContain(`ringpost_${name}_total{site="blog"} ${value}\n`)
      }
    }
  })

  test('assets have content-hashed URLs and are immutable', async () => {
    const app = openTestApp()
    const html = await (await app.get('/')).text()
    const path = /href="(\/assets\/icon[^"]*)"/.exec(html)?.[1] ?? ''
    const icon = await app.get(path)
    expect(icon.headers.get('content-type')).toBe('image/svg+xml')
    expect(icon.headers.get('cache-control')).toContain('immutable')
    expect((await app.get('/assets/style.wrong.css')).status).toBe(404)
    expect((await app.get('/favicon.ico')).headers.get('location')).toBe(path)
  })

  test('media files are content-addressed, immutable and sandboxed', async () => {
    const app = openTestApp()
    const bytes = new TextEncoder().encode('<svg xmlns="http://www.w3.org/2000/svg"/>')
    const put = async (contentType: string): Promise<string> =>
      (await app.blog.media.put({ bytes, name: 'x', contentType, by: 'ann' })).file.hash
    const hash = await put('image/svg+xml')
    const svg = await app.get(`/media/${hash}/a.svg`)
    expect(svg.headers.get('content-security-policy')).toContain('sandbox')
    expect(svg.headers.get('cache-control')).toContain('immutable')
    expect((await app.get(`/media/${hash}/a.svg`, { 'if-none-match': `"${hash}-2"` })).status).toBe(
      304,
    )
    await put('text/html')
    const page = await app.get(`/media/${hash}/a.html`)
    expect(page.headers.get('content-type')).toBe('application/octet-stream')
    expect(page.headers.get('content-disposition')).toMatch(/^attachment/)
    expect((await app.get(`/media/${'0'.repeat(64)}/a.png`)).status).toBe(404)
    expect((await app.get('/media/..%2f..%2fx/a.png')).status).toBe(404)
  })
})
