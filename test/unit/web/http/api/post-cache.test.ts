import { expect, test, vi } from 'vitest'

import { freshOnlyMs } from '../../../../../src/web/http/cache/cache-entries.ts'
import { OperationError } from '../../../../../src/common/errors.ts'
import { limits } from '../../../../../src/common/limits.ts'
import { lost } from '../../../../support/intercept-riak.ts'
import { openQueryBlog } from '../../../../support/query-blog.ts'

async function openCachingBlog() {
  const site = await openQueryBlog()
  const { id } = await site.publish('a', { tags: ['t'], body: 'Text. '.repeat(200) })
  const queries = vi.spyOn(site.blog.listings, 'query')
  /** Caches a response, and checks that it is cached. */
  async function warm(path: string, headers: Record<string, string> = {}): Promise<Response> {
    site.clock.advance(limits.listingLagMs)
    await site.blog.changes.poll()
    const response = await site.request(path, { headers })
    queries.mockClear()
    await site.request(path, { headers })
    expect(queries).not.toHaveBeenCalled()
    return response
  }
  return { ...site, id, queries, warm }
}

test.each(['/api/posts?slug=a&_=1', '/api/tags/t'])(
  'a cache hit for %s has the same headers and bytes as a miss',
  async (path) => {
    const { warm, request } = await openCachingBlog()
    const headers = { 'accept-encoding': 'gzip' }
    const miss = await warm(path, headers)
    const hit = await request(path, { headers })
    expect([...hit.headers]).toEqual([...miss.headers])
    expect(Buffer.from(await hit.arrayBuffer())).toEqual(Buffer.from(await miss.arrayBuffer()))
    const conditional = { ...headers, 'if-none-match': hit.headers.get('etag')! }
    expect((await request(path, { headers: conditional })).status).toBe(304)
    expect((await request(path)).headers.has('content-encoding')).toBe(false)
  },
)

test('a token, no-cache and a read quorum bypass the cache', async () => {
  const { warm, list, auth, queries, request } = await openCachingBlog()
  await warm('/api/posts?slug=a')
  for (const headers of [auth, { 'cache-control': 'no-cache' }]) {
    await list('slug=a', headers)
  }
  for (const query of ['r=1', 'r=1', 'status=draft']) await list(query)
  expect(queries).toHaveBeenCalledTimes(5)
  expect((await request('/api/posts?status=draft')).status).toBe(401)
})

test.each(['this', 'another'])(
  'unpublishing on %s server invalidates the cache',
  async (server) => {
    const site = await openCachingBlog()
    await site.warm('/api/posts?slug=a')
    await (server === 'this' ? site : await openQueryBlog(site)).edit(site.id, { status: 'draft' })
    if (server === 'another') await site.blog.changes.poll()
    expect(await site.walk('slug=a')).toEqual([])
  },
)

test('a new comment invalidates cached comment counts', async () => {
  const { warm, list, blog, id } = await openCachingBlog()
  await warm('/api/posts?fields=commentCount')
  await blog.comments.add(id, { author: 'Guest', body: 'Hello' }, { verdict: 'approved' })
  expect((await list('fields=commentCount')).posts).toEqual([{ id, commentCount: 1 }])
})

test.each(['post', 'page'] as const)(
  'a cached list expires when a scheduled %s is due',
  async (kind) => {
    const { warm, walk, publish, clock } = await openCachingBlog()
    const dueMs = Math.ceil((clock.nowMs() + limits.listingLagMs) / 1_000) * 1_000
    await publish('later', { kind, publishedAt: new Date(dueMs).toISOString() })
    expect(await (await warm(`/api/posts?kind=${kind}`)).text()).not.toContain('later')
    clock.advance(dueMs - clock.nowMs())
    expect(await walk(`kind=${kind}`)).toContain('later')
  },
)

test('the cache is not used while the change feed fails', async () => {
  const { warm, list, hooks, clock, queries } = await openCachingBlog()
  await warm('/api/posts?slug=a')
  hooks.beforeQuery = () => Promise.reject(lost())
  clock.advance(3_000)
  await list('slug=a')
  expect(queries).toHaveBeenCalledOnce()
})

test('concurrent requests share one query, whatever their cache buster', async () => {
  const { warm, request, queries } = await openCachingBlog()
  await warm('/api/posts')
  const requests = Array.from({ length: 20 }, (_, n) => request(`/api/posts?limit=5&_=${n}`))
  await Promise.all(requests)
  expect(queries).toHaveBeenCalledOnce()
  expect(
    (await request('/api/posts?limit=5', { headers: { prefer: 'handling=strict' } })).status,
  ).toBe(200)
  expect((await request('/api/posts?limit=5&per_page=5')).status).toBe(400)
  expect(queries).toHaveBeenCalledOnce()
})

test('a cached list is not served for another filter', async () => {
  const { warm, walk } = await openCachingBlog()
  await warm('/api/posts')
  expect(await walk('tag=other')).toEqual([])
})

test('an expired list is not served during an outage', async () => {
  const { warm, request, blog, clock, queries } = await openCachingBlog()
  await warm('/api/posts')
  clock.advance(freshOnlyMs)
  await blog.changes.poll()
  queries.mockRejectedValue(new OperationError('BLOG_UNAVAILABLE', 'no node'))
  expect((await request('/api/posts')).status).toBe(503)
})

test('a lookup by slug stays cached when another post is published', async () => {
  const { warm, list, publish, queries } = await openCachingBlog()
  await warm('/api/posts?slug=a')
  await publish('b')
  await list('slug=a')
  expect(queries).not.toHaveBeenCalled()
})

test('a list without html, excerpt and cover renders no Markdown', async () => {
  const { blog, publish, list } = await openCachingBlog()
  const body = `![Boat](/media/${'a'.repeat(64)}/boat.png)`
  await publish('b', { body })
  // Rendering reads the size of each image.
  const reads = vi.spyOn(blog.media, 'beginning')
  expect((await list('fields=body')).posts[0]?.body).toBe(body)
  expect(reads).not.toHaveBeenCalled()
  await list('fields=excerpt')
  expect(reads).toHaveBeenCalled()
})

test('no-cache bypasses the cache in any letter case', async () => {
  const { warm, list, queries } = await openCachingBlog()
  await warm('/api/posts?slug=a')
  await list('slug=a', { 'cache-control': 'max-age=0, No-Cache' })
  expect(queries).toHaveBeenCalledOnce()
})
