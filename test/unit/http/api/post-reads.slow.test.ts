import { beforeAll, expect, test } from 'vitest'

import { trackedSavesMax } from '../../../../src/store/queries/stable-paging.ts'
import { day, openQueryBlog, type QueryBlog } from '../../../support/query-blog.ts'

const postCount = 600
let site: QueryBlog

beforeAll(async () => {
  site = await openQueryBlog()
  for (let n = 0; n < postCount; n++) {
    const post = { title: `p${n}`, status: 'published', publishedAt: day(n), tags: ['t'] } as const
    // Long summaries spread the listings over many segments.
    const fields = { summary: 'word '.repeat(90), type: n === 5 ? 'rare' : 'book' }
    const by = n % 250 === 0 ? 'bo' : 'ann'
    await site.blog.posts.create({ ...post, ...fields }, { by, isOneOfMany: true })
  }
  await site.blog.posts.flushListings()
  await site.publish('about', { kind: 'page' })
  await site.list('kind=page', site.auth)
}, 60_000)

test.each([
  ['slug=p7', 2, 0],
  ['tag=t&fields=title,url', 4, 1],
  ['tag=t', 4 + 20, 1],
  ['author=ann&order=oldest&include=commentCount', 4 + 40, 1],
  ['from=2020-03-01&before=2021-01-01&view=summary', 6, 1],
  ['tag=t&author=nobody', 4, 1],
  ['kind=page', 1, 1],
  ['type=rare', 1, 1],
  ['type=book&before=2020-06-01', 20, 2],
  ['type=book&tag=none', 128, 3],
  ['status=published', 20, 2],
  ['status=published&tag=none', 128, 3],
])('a page of ?%s takes at most %i reads and %i index queries', async (query, reads, queries) => {
  let cursor = ''
  for (let page = 0; page < 2; page++) {
    const made = { reads: 0, queries: 0 }
    site.hooks.beforeGet = () => {
      made.reads++
    }
    site.hooks.beforeQuery = () => {
      made.queries++
    }
    const { next } = await site.list(query + cursor, site.auth)
    expect(made.reads).toBeGreaterThan(0)
    expect(made.reads).toBeLessThanOrEqual(reads)
    expect(made.queries).toBeLessThanOrEqual(queries)
    if (next !== null) cursor = `&cursor=${next}`
  }
})

test.each(['tag=t', 'type=book'])(
  'short pages of ?%s&author=bo reach every match',
  async (query) => {
    expect(await site.walk(`${query}&author=bo`)).toEqual(['p500', 'p250', 'p0'])
    expect(await site.walk(`${query}&author=bo&order=oldest`)).toEqual(['p0', 'p250', 'p500'])
  },
)

test('oldest-first paging crosses segment boundaries', async () => {
  const expected = Array.from({ length: postCount }, (_, n) => `p${n}`)
  expect(await site.walk('order=oldest&limit=100&fields=slug')).toEqual(expected)
})

test('a page checks a bounded number of saves, and reports when there were more', async () => {
  const cursor = (await site.list('view=summary')).next!.replace(/~\d+$/, '~0')
  let reads = 0
  site.hooks.beforeGet = () => {
    reads++
  }
  const page = await site.list(`view=summary&cursor=${cursor}`, site.auth)
  expect(page.incomplete).toBe(true)
  expect(reads).toBeLessThanOrEqual(trackedSavesMax + 4)
  expect(await site.list(`view=summary&cursor=${page.next}`)).not.toHaveProperty('incomplete')
})
