/** A page costs a constant number of requests, whatever the number of posts. */

import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import type { Directory } from '../../../buckets/listings/listing-schema.ts'
import { parseJsonBytes } from '../../../src/common/encoding/json.ts'
import type { Blog } from '../../../src/store/blog/blog.ts'
import { fill, type Filled, requests } from '../../support/filled-blog.ts'
import { isFullRun, rounds } from '../../support/rounds.ts'

const small = 10
const large = rounds(600, 10_000)
/** The page in the middle, at ten posts a page. */
const middle = large / 20

describe(`Riak requests per page (${small} and ${large} posts)`, () => {
  const filled: Filled[] = []
  beforeAll(async () => {
    filled.push(await fill(small), await fill(large))
  }, 300_000)
  afterAll(async () => {
    for (const { blog } of filled) await blog.stop()
  })

  test.each([
    ['the home page', 4, (blog: Blog) => blog.listings.page({ kind: 'all' }, { limit: 5 })],
    [
      'the second page',
      4,
      (blog: Blog) => blog.listings.page({ kind: 'all' }, { limit: 5, page: 2 }),
    ],
    ['a tag', 4, (blog: Blog) => blog.listings.page({ kind: 'tag', tag: 'all' }, { limit: 30 })],
    [
      'a month',
      4,
      (blog: Blog) => blog.listings.page({ kind: 'month', month: '2001-01' }, { limit: 30 }),
    ],
    ['the tag cloud', 1, (blog: Blog) => blog.listings.tags()],
    ['resolving a slug', 2, (blog: Blog) => blog.posts.bySlug('post-7')],
    [
      'the thread of a nonexistent post',
      2,
      (blog: Blog) => blog.comments.ofPost('01HZ0000000000000000000000', { limit: 100 }),
    ],
  ])(
    '%s takes at most %i requests, without index queries or key listings',
    async (_what, atMost, read) => {
      for (const { riak, blog } of filled) {
        const queries = riak.counts()['queryIndex']
        expect(await requests(riak, () => read(blog))).toBeLessThanOrEqual(atMost)
        expect(riak.counts()['queryIndex']).toBe(queries)
        expect(riak.counts()['listKeys']).toBe(0)
      }
    },
  )

  test('an empty thread takes one request', async () => {
    for (const { riak, blog } of filled) {
      const found = await blog.posts.bySlug('post-7')
      const id = found.kind === 'post' ? found.post.id : ''
      expect(await requests(riak, () => blog.comments.ofPost(id, { limit: 100 }))).toBe(1)
    }
  })

  test('a middle page returns the right posts in at most four requests', async () => {
    const { riak, blog } = filled[1]!
    const cost = await requests(riak, async () => {
      const page = await blog.listings.page({ kind: 'all' }, { limit: 10, page: middle })
      expect(page.entries.map(({ title }) => title)).toEqual(
        Array.from({ length: 10 }, (_, n) => `Post ${large - 1 - 10 * (middle - 1) - n}`),
      )
      expect(page.total).toBe(large)
    })
    expect(cost).toBeLessThanOrEqual(4)
    const directory = await riak.get({ type: 'indexes', bucket: 'blog', key: 'all' })
    const { segments } = parseJsonBytes(directory!.siblings[0]!.value) as Directory<unknown>
    expect(segments.length).toBeGreaterThan(4)
  })

  test('following the cursors returns every post once', async () => {
    const { blog } = filled[1]!
    const seen = new Set<string>()
    let returned = 0
    let cursor: string | null = null
    do {
      const page: Awaited<ReturnType<Blog['listings']['page']>> = await blog.listings.page(
        { kind: 'all' },
        { limit: 100, ...(cursor === null ? {} : { cursor }) },
      )
      for (const { id } of page.entries) seen.add(id)
      returned += page.entries.length
      cursor = page.next
    } while (cursor !== null)
    expect(returned).toBe(large)
    expect(seen.size).toBe(large)
  })

  // `integration/index-jobs-pb.test.ts` tests the same with fewer posts.
  test.runIf(isFullRun)(
    'verify and rebuild of 10,000 posts read no post or slug individually',
    async () => {
      const { riak, blog } = filled[1]!
      const before = riak.counts()
      expect(await blog.jobs.verify()).toEqual([])
      expect(await blog.jobs.rebuild()).toEqual({ posts: large, written: 0 })
      const after = riak.counts()
      const sent = (call: string): number => after[call]! - before[call]!
      // Verify and rebuild each run ten jobs for posts and ten for slugs.
      expect(sent('mapReduce')).toBe(40)
      // `$bucket` queries for sources and derived objects, plus the admin index, in pages of 1,000. A full last page is
      // followed by an empty one.
      expect(sent('queryIndex')).toBeLessThanOrEqual(2 * (11 + 22 + 1 + 1 + 1) + 8)
      // The remaining reads are the 148 listings and their segments.
      expect(sent('get')).toBeLessThan(2_000)
      expect(sent('put')).toBe(0)
    },
    120_000,
  )

  test('tag and month counts match the posts', async () => {
    const { blog } = filled[1]!
    const tags = await blog.listings.tags()
    expect(tags.find(({ tag }) => tag === 'all')?.count).toBe(large)
    expect(tags.find(({ tag }) => tag === 't3')?.count).toBe(large / 10)
    const months = await blog.listings.months()
    expect(months.reduce((sum, { count }) => sum + count, 0)).toBe(large)
    expect(months[0]!.month > months.at(-1)!.month).toBe(true)
  })
})
