import { beforeAll, expect, test } from 'vitest'

import { trackedSavesMax } from '../../../../../src/store/queries/stable-paging.ts'
import { day, openQueryBlog, type QueryBlog } from '../../../../support/query-blog.ts'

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
  ['tag=t&fields=title,url', 4, 0],
  ['tag=t', 4 + 20, 0],
  ['author=ann&order=oldest&include=commentCount', 4 + 40, 0],
  ['from=2020-03-01&before=2021-01-01&view=summary', 6, 0],
  ['tag=t&author=nobody', 4, 0],
  ['kind=page', 1, 1],
  ['type=rare&kind=post', 1, 1],
  ['type=rare', 1, 2],
  // A day needs the site's time zone.
  ['type=book&kind=post&before=2020-06-01', 20 + 1, 2],
  // With a token, the rows are loaded only after a scan has left the page short. One read and one query take a snapshot.
  ['type=book&kind=post&tag=none', 128 + 1, 3 + 2 + 1],
  // The query after a load rereads the latest 100 posts, which its replica may have lacked.
  ['type=book&data.isbn=none&total=true', 1 + 1 + 100, 3 + 1],
  ['tag=t&fields=title&total=true', 4, 0],
  ['status=published', 20, 2],
  ['status=published&tag=none', 2_048, 12],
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

test('a page of an index scan checks a bounded number of saves, and reports when there were more', async () => {
  const query = 'status=published&view=summary'
  const cursor = (await site.list(query)).next!.replace(/~\d+$/, '~0')
  let reads = 0
  site.hooks.beforeGet = () => {
    reads++
  }
  const page = await site.list(`${query}&cursor=${cursor}`)
  expect(page.incomplete).toBe(true)
  expect(reads).toBeLessThanOrEqual(trackedSavesMax + 20)
  expect(await site.list(`${query}&cursor=${page.next}`)).not.toHaveProperty('incomplete')
})

test.each(['order=newest', 'order=oldest', 'tag=t&author=ann'])(
  'a crafted snapshot costs a page of ?%s at most 20 post reads, and skips no post',
  async (filter) => {
    const query = `${filter}&fields=slug&limit=100`
    const expected = await site.walk(query)
    const first = await site.list(query)
    const slugs = first.posts.map(({ slug }) => slug)
    let reads = 0
    site.hooks.beforeGet = () => {
      reads++
    }
    for (let next = first.next; next !== null; reads = 0) {
      const page = await site.list(`${query}&cursor=${next.replace(/~\d+$/, '~0')}`, site.auth)
      expect(reads).toBeLessThanOrEqual(4 + 20)
      expect(page).not.toHaveProperty('incomplete')
      slugs.push(...page.posts.map(({ slug }) => slug))
      next = page.next
    }
    expect(slugs).toEqual(expected)
  },
)

test('a post that moved within an old segment before paging began is listed at its new date', async () => {
  const { posts } = await site.list('slug=p10')
  site.clock.advance(1_000)
  await site.edit(posts[0]!.id!, { publishedAt: day(12).replace('T00', 'T12') })
  const slugs = await site.walk('fields=slug&limit=100')
  expect(slugs.slice(-14, -9)).toEqual(['p13', 'p10', 'p12', 'p11', 'p9'])
})

test('posts that move between segments during paging keep their places', async () => {
  const query = 'fields=slug&limit=100'
  const expected = await site.walk(query)
  const moves = Object.entries({ p590: 3, p20: 700, p450: 50, p60: 460 })
  const slugs = await site.walk(query, async () => {
    for (const [slug, date] of moves.splice(0, 2)) {
      const { posts } = await site.list(`slug=${slug}`)
      await site.edit(posts[0]!.id!, { publishedAt: day(date) })
    }
  })
  expect(slugs).toEqual(expected)
})
