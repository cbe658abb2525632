/** Responses during a store outage. */

import { beforeEach, describe, expect, test } from 'vitest'

import { pageStaleMs } from '../../../../src/web/http/cache/page-cache.ts'
import { OperationError } from '../../../../src/common/errors.ts'
import { limits } from '../../../../src/common/limits.ts'
import { fillSampleBlog } from '../../../support/sample-blog.ts'
import { withSearch } from '../../../support/open-search.ts'
import { openTestApp, type TestApp } from '../../../support/test-app.ts'

const outage = new OperationError('BLOG_UNAVAILABLE', 'no node answers')
const unsettled = new OperationError('BLOG_UNSETTLED', 'nodes are away')

let app: TestApp
let ids: ReadonlyMap<string, string>

beforeEach(async () => {
  app = openTestApp()
  ids = await fillSampleBlog(app.blog)
  app.clock.advance(limits.listingLagMs)
})

/** Uncached paths that need the store. */
const unseen = [
  '/?page=2',
  '/posts/short',
  '/pages/about',
  '/tags',
  '/tags/riak',
  '/archive',
  '/archive/2016',
  '/archive/2016/03',
  '/feed.atom',
  '/feed.rss',
  '/feed.json',
  '/tags/riak/feed.atom',
  '/posts/short/comments.atom',
  '/sitemap.xml',
  '/sitemap-2016.xml',
  '/some/old/address',
  `/media/${'a'.repeat(64)}/a.png`,
]

describe.each([
  ['unavailable', outage],
  ['unsettled', unsettled],
])('while the store is %s', (_state, failure) => {
  test.each(unseen)('%s is an uncacheable 503 with Retry-After', async (path) => {
    app.blog.riak.faults.fail({}, failure)
    for (const method of ['GET', 'HEAD']) {
      const response = await app.send(method, path, undefined, { token: '' })
      expect([method, response.status, response.headers.get('retry-after')]).toEqual([
        method,
        503,
        '5',
      ])
      expect(response.headers.get('cache-control')).toContain('no-store')
      expect(response.headers.get('etag')).toBeNull()
      const text = await response.text()
      if (method === 'GET')
        expect(text).toContain('This page could not be loaded. Try again in a few seconds')
      else expect(text).toBe('')
    }
  })

  test.each(['GET', 'HEAD'])(
    'an uncached home page is a 503 with an explanation (%s)',
    async (method) => {
      app.blog.riak.faults.fail({}, failure)
      for (const headers of [{}, { cookie: 'ringpost_x=1' }]) {
        const response = await app.fetch(new Request('https://blog.example/', { method, headers }))
        expect([response.status, response.headers.get('retry-after')]).toEqual([503, '5'])
        expect(response.headers.get('cache-control')).toBe('private, no-store')
        const text = await response.text()
        if (method === 'GET') expect(text).toContain('Posts are temporarily unavailable')
      }
      app.blog.riak.faults.clear()
      expect(await (await app.get('/')).text()).toContain('Everything at once')
    },
  )

  test.each(['/subscribe', '/opensearch.xml', '/search', '/about'])(
    '%s is a 503 until the settings have been read',
    async (path) => {
      const fresh = openTestApp(withSearch)
      fresh.blog.riak.faults.fail({}, failure)
      const response = await fresh.get(path)
      expect([response.status, response.headers.get('retry-after')]).toEqual([503, '5'])
      expect(response.headers.get('cache-control')).toContain('no-store')
      fresh.blog.riak.faults.clear()
      fresh.clock.advance(pageStaleMs)
      expect((await fresh.get(path)).status).not.toBe(503)
    },
  )

  test('robots.txt is served unchanged', async () => {
    const before = await (await app.get('/robots.txt')).text()
    const fresh = openTestApp()
    fresh.blog.riak.faults.fail({}, failure)
    const response = await fresh.get('/robots.txt')
    expect([response.status, await response.text()]).toEqual([200, before])
  })

  test.each(['/api/posts', '/api/tags', '/api/tags/riak', '/api/posts/01HZZZZZZZ0000000000000001'])(
    '%s is an uncacheable problem+json response with Retry-After',
    async (path) => {
      app.blog.riak.faults.fail({}, failure)
      const response = await app.get(path)
      expect(response.status).toBe(503)
      expect(response.headers.get('content-type')).toBe('application/problem+json')
      expect(response.headers.get('retry-after')).toBe('5')
      expect(response.headers.get('cache-control')).toBe('private, no-store')
    },
  )

  test('a cached feed is served unchanged with Ringpost-Stale', async () => {
    const before = await (await app.get('/feed.atom')).text()
    app.blog.riak.faults.fail({}, failure)
    app.clock.advance(pageStaleMs)
    const response = await app.get('/feed.atom')
    expect([response.status, response.headers.get('ringpost-stale')]).toEqual([200, '1'])
    expect(response.headers.get('cache-control')).toBe('private, no-cache')
    expect(await response.text()).toBe(before)
  })

  test('a stale page has a different ETag from the fresh one', async () => {
    const page = (await app.get('/')).headers.get('etag') ?? ''
    app.blog.riak.faults.fail({}, failure)
    app.clock.advance(pageStaleMs)
    const copy = await app.get('/', { 'if-none-match': page })
    expect([copy.status, copy.headers.get('ringpost-stale')]).toEqual([200, '1'])
    const again = await app.get('/', { 'if-none-match': copy.headers.get('etag') ?? '' })
    expect([again.status, again.headers.get('ringpost-stale')]).toEqual([304, '1'])
    const head = await app.send('HEAD', '/', undefined, { token: '' })
    expect([head.status, head.headers.get('ringpost-stale'), await head.text()]).toEqual([
      200,
      '1',
      '',
    ])
  })

  test('a personalised page falls back to the cached public page with a notice', async () => {
    await app.get('/posts/short')
    app.blog.riak.faults.fail({}, failure)
    for (const [path, cookie] of [
      ['/posts/short', 'ringpost_held=01HZZZZZZZ0000000000000009'],
      ['/posts/short?reply=x', ''],
      ['/posts/short?comment=held', ''],
    ] as const) {
      const response = await app.get(path, cookie === '' ? {} : { cookie })
      expect([path, response.status, response.headers.get('ringpost-stale')]).toEqual([
        path,
        200,
        '1',
      ])
      expect(await response.text()).toContain('The database is temporarily unavailable')
    }
    const other = await app.get('/posts/node-v8', { cookie: 'ringpost_x=1' })
    expect(other.status).toBe(503)
  })

  test('a page is served stale after a comment change but not after a post change', async () => {
    for (const path of ['/posts/short', '/posts/node-v8']) await app.get(path)
    const comment = { author: 'Ada', body: 'New' }
    await app.blog.comments.add(ids.get('node-v8') ?? '', comment, { verdict: 'approved' })
    const change = { ifMatch: '*', mode: 'change', by: 'ann' } as const
    await app.blog.posts.save(ids.get('short') ?? '', { body: 'Changed.' }, change)
    app.blog.riak.faults.fail({}, failure)
    app.clock.advance(pageStaleMs)
    const shown = async (path: string): Promise<[number, string | null]> => {
      const response = await app.get(path)
      return [response.status, response.headers.get('ringpost-stale')]
    }
    expect(await shown('/posts/short')).toEqual([503, null])
    expect(await shown('/posts/node-v8')).toEqual([200, '1'])
  })

  test('a failed personalised render does not mark the public page as stale', async () => {
    await app.get('/posts/short')
    app.blog.riak.faults.fail({}, failure)
    await app.get('/posts/short', { cookie: 'ringpost_x=1' })
    expect((await app.get('/posts/short')).headers.get('ringpost-stale')).toBeNull()
  })
})

describe('unreadable layout data', () => {
  test('limits page caching to a second', async () => {
    app.blog.riak.faults.fail({ key: 'catalog/tags' }, outage)
    const half = await app.get('/posts/short')
    expect(half.status).toBe(200)
    expect(half.headers.get('cache-control')).toBe(
      'public, max-age=1, must-revalidate, stale-if-error=0',
    )
    app.blog.riak.faults.clear()
    app.clock.advance(limits.missingPageFreshMs)
    const whole = await app.get('/posts/short')
    expect(await whole.text()).toContain('Ring of Keys')
    expect(whole.headers.get('cache-control')).toContain('stale-if-error=86400')
  })

  test('causes a 503 while its settings are unknown', async () => {
    app.blog.riak.faults.fail({ type: 'sites' }, outage)
    expect((await app.get('/posts/short')).status).toBe(503)
  })

  test('falls back to the last loaded values', async () => {
    await app.get('/posts/short')
    app.blog.riak.faults.fail({ type: 'sites' }, outage)
    app.clock.advance(pageStaleMs)
    const page = await app.get('/posts/short')
    expect(await page.text()).toContain('Ring of Keys')
    expect(page.headers.get('cache-control')).toContain('stale-if-error=86400')
  })
})

describe('an incomplete page', () => {
  test('is re-rendered after a second, but can be served in an outage', async () => {
    app.blog.riak.faults.fail({ type: 'threads' }, unsettled)
    expect(await (await app.get('/posts/short')).text()).toContain('Comments could not be loaded')
    app.blog.riak.faults.clear()
    app.clock.advance(limits.missingPageFreshMs)
    expect(await (await app.get('/posts/short')).text()).not.toContain('could not be loaded')
    app.blog.riak.faults.fail({ type: 'threads' }, unsettled)
    app.clock.advance(pageStaleMs)
    await app.get('/posts/short')
    app.blog.riak.faults.fail({}, outage)
    app.clock.advance(limits.missingPageFreshMs)
    expect((await app.get('/posts/short')).headers.get('ringpost-stale')).toBe('1')
  })
})

describe('an empty blog', () => {
  test.each(['/', '/archive', '/tags', '/feed.atom', '/feed.rss', '/feed.json', '/sitemap.xml'])(
    'caches %s only briefly, so that posts imported by another process appear',
    async (path) => {
      const empty = openTestApp()
      const before = await empty.get(path)
      expect(before.status).toBe(200)
      expect(before.headers.get('cache-control')).toBe(
        'public, max-age=1, must-revalidate, stale-if-error=0',
      )
      // Simulate a write by another process, which emits no local event.
      empty.blog.riak.copyFrom(app.blog.riak)
      empty.clock.advance(limits.pageFreshMs)
      const after = await empty.get(path)
      expect(await after.text()).not.toBe(await before.text())
      expect(after.headers.get('cache-control')).not.toContain('must-revalidate')
    },
  )
})

test('/about falls back to the settings text while the slug lookup is inconclusive', async () => {
  app.blog.riak.faults.fail({ type: 'slugs' }, unsettled)
  const response = await app.get('/about')
  expect([response.status, response.headers.get('cache-control')]).toEqual([
    200,
    'private, no-store',
  ])
  expect(await response.text()).toContain('I write <strong>programs</strong>')
})
