import { expect, test } from 'vitest'

import { canonicalBytes } from '../../../../../buckets/canonical-json.ts'
import type { Directory } from '../../../../../buckets/listings/listing-schema.ts'
import { segmentKey } from '../../../../../buckets/listings/listing.ts'
import { limits } from '../../../../../src/common/limits.ts'
import { overrideLimits } from '../../../../support/limits.ts'
import { day, openQueryBlog } from '../../../../support/query-blog.ts'

/** Twelve posts in several segments. Every second one has a tag, and every third is by Bo. */
async function openSegmentedBlog() {
  overrideLimits({ segmentBytesMax: 1_024 })
  const site = await openQueryBlog()
  for (let n = 1; n <= 12; n++) {
    const fields = { tags: n % 2 === 0 ? ['t'] : ['u'], author: n % 3 === 0 ? 'Bo' : 'Ann' }
    await site.publish(`p${n}`, { ...fields, type: 'book', publishedAt: day(n) })
  }
  return site
}

test('total counts the visible posts of all pages, or is absent', async () => {
  const { publish, list, walk, request, riak } = await openSegmentedBlog()
  for (const hidden of [
    { status: 'draft' },
    { unlisted: true },
    { kind: 'page' },
    { publishedAt: '2099-01-01T00:00:00Z' },
  ] as const)
    await publish('hidden', { tags: ['t'], author: 'Bo', ...hidden })
  const expected = {
    'order=newest': 12,
    'order=oldest&before=2100-01-01': 12,
    'tag=t': 6,
    'author=bo': 4,
    'from=2020-01-03&before=2020-01-10': 7,
    'from=2090-01-01': 0,
    'tag=none': 0,
    'slug=p1': 1,
    'kind=page': 1,
    'status=draft': 1,
    'tag=t,u': undefined,
    'tag=t&author=ann': undefined,
    'type=book': 12,
    'status=published': undefined,
  }
  for (const [filter, total] of Object.entries(expected)) {
    const query = `${filter}&limit=3&total=true&view=summary`
    expect((await list(query)).total, filter).toBe(total)
    await walk(query, async ({ next }) => {
      expect((await list(`${query}&cursor=${next}`)).total, filter).toBe(total)
    })
  }
  expect(await (await request('/api/tags/t?limit=1&total=true')).json()).toHaveProperty('total', 6)
  for (const query of ['', 'total=false']) expect(await list(query)).not.toHaveProperty('total')
  riak.setHealth(1, 3)
  expect(await list('total=true&limit=1')).not.toHaveProperty('total')
})

test.each(['stale count', 'corrupt segment'])('a %s leaves the total absent', async (fault) => {
  const { riak, list } = await openSegmentedBlog()
  const at = { type: 'indexes', bucket: 'blog', key: 'all' }
  const replace = async (key: string, value: unknown) => {
    const { context } = (await riak.get({ ...at, key }))!
    const content = { value: canonicalBytes(value), contentType: 'application/json' }
    await riak.put({ ...at, key }, content, { context })
  }
  const stored = Buffer.from((await riak.get(at))!.siblings[0]!.value)
  const directory = JSON.parse(stored.toString()) as Directory<unknown>
  const segments = directory.segments.map((ref) => ({ ...ref, count: 9, clock: ref.clock + 1 }))
  if (fault === 'stale count') await replace('all', { ...directory, segments })
  else await replace(segmentKey('all', segments[0]!.id), 'corrupt')
  expect(await list('total=true&order=oldest&limit=1&r=quorum')).not.toHaveProperty('total')
})

test('a cached total and its ETag follow changes on other pages', async () => {
  const { publish, edit, request, list, clock, blog } = await openQueryBlog()
  await publish('first', { publishedAt: day(1) })
  await publish('second', { publishedAt: day(2) })
  const { id } = await publish('third', { publishedAt: day(3) })
  const dueMs = clock.nowMs() + limits.listingLagMs + 500
  await publish('scheduled', { publishedAt: new Date(dueMs).toISOString() })
  clock.advance(limits.listingLagMs)
  await blog.changes.poll()
  let etag = ''
  const revalidate = async (): Promise<unknown> => {
    const headers = { 'if-none-match': etag }
    const response = await request('/api/posts?order=oldest&limit=1&total=true', { headers })
    etag = response.headers.get('etag')!
    return response.status === 304 ? 304 : response.json()
  }
  expect(await revalidate()).toHaveProperty('total', 3)
  expect(await revalidate()).toBe(304)
  expect(await list('order=oldest&limit=1')).not.toHaveProperty('total')
  clock.advance(500)
  expect(await revalidate()).toHaveProperty('total', 4)
  await edit(id, { status: 'draft' })
  expect(await revalidate()).toHaveProperty('total', 3)
})
