import { expect, test, vi } from 'vitest'

import { limits } from '../../../../../src/common/limits.ts'
import { overrideLimits } from '../../../../support/limits.ts'
import { day, openQueryBlog, type QueryBlog } from '../../../../support/query-blog.ts'

async function readCounts({ request }: QueryBlog, headers = {}) {
  const { authors, incomplete } = (await (await request('/api/authors', { headers })).json()) as {
    authors: { slug: string; count: number }[]
    incomplete?: true
  }
  return { ...Object.fromEntries(authors.map(({ slug, count }) => [slug, count])), incomplete }
}

test('a post lists the people in its byline, with the pages that exist', async () => {
  const { publish, list, request } = await openQueryBlog()
  await publish('a', { author: 'Ana Lund, Jr. and Åsa & ana lund' })
  await publish('b', { author: '"Smith, Jones & Co"', unlisted: true })
  await publish('c', { author: '' })
  const readAuthors = async (slug: string) =>
    (await list(`slug=${slug}&view=summary`)).posts[0]!.authors!
  const authors = await readAuthors('a')
  expect(authors.map(({ name }) => name)).toEqual(['Ana Lund', 'Åsa'])
  for (const { slug, url } of authors) {
    expect((await request(url!)).status).toBe(200)
    expect((await list(`author=${encodeURIComponent(slug)}`)).posts).toHaveLength(1)
  }
  expect(await readAuthors('b')).toEqual([
    { name: 'Smith, Jones & Co', slug: 'smith-jones-co', url: null },
  ])
  expect(await readAuthors('c')).toEqual([])
})

test('the author list counts only listed posts, even with a token', async () => {
  const { publish, request, auth } = await openQueryBlog()
  await publish('a', { author: 'bo and ana lund', publishedAt: day(1) })
  await publish('b', { author: 'Ana Lund', publishedAt: day(2) })
  for (const hidden of [
    { status: 'draft' },
    { unlisted: true },
    { kind: 'page' },
    { publishedAt: '2099-01-01T00:00:00Z' },
  ] as const)
    await publish('hidden', { author: 'Bo and Secret', ...hidden })
  for (const headers of [{}, auth]) {
    expect(await (await request('/api/authors', { headers })).json()).toEqual({
      authors: [
        {
          name: 'Ana Lund',
          slug: 'ana-lund',
          url: 'https://blog.example/authors/ana-lund',
          count: 2,
        },
        { name: 'bo', slug: 'bo', url: 'https://blog.example/authors/bo', count: 1 },
      ],
    })
  }
  expect((await request('/api/authors?limit=1')).status).toBe(400)
})

test('a reused count follows edits on another server, and scheduled posts', async () => {
  overrideLimits({ segmentBytesMax: 1_024 })
  const site = await openQueryBlog()
  const oldest = await site.publish('oldest', { author: 'Bo', publishedAt: day(1) })
  for (let n = 2; n <= 12; n++) await site.publish(`p${n}`, { author: 'Ann', publishedAt: day(n) })
  const publishedAt = new Date(site.clock.nowMs() + limits.listingLagMs + 500).toISOString()
  await site.publish('due', { author: 'Cy', publishedAt })
  site.clock.advance(limits.listingLagMs)
  await site.blog.changes.poll()
  expect(await readCounts(site)).toEqual({ ann: 11, bo: 1 })
  const gets = vi.fn<NonNullable<QueryBlog['hooks']['beforeGet']>>()
  site.hooks.beforeGet = gets
  await readCounts(site, site.auth)
  expect(gets.mock.calls.filter(([{ key }]) => key.startsWith('all/'))).toEqual([])

  site.clock.advance(500)
  expect(await readCounts(site)).toEqual({ ann: 11, bo: 1, cy: 1 })
  const other = await openQueryBlog(site)
  await other.edit(oldest.id, { status: 'draft' })
  expect(await readCounts(site, site.auth)).toEqual({ ann: 11, cy: 1 })
  for (const author of ['Di', 'Ed']) {
    await other.edit(oldest.id, { status: 'published', author })
    await site.blog.changes.poll()
    expect(await readCounts(site)).toEqual({ ann: 11, cy: 1, [author.toLowerCase()]: 1 })
  }
})

test('the author list is incomplete beyond its limit, and while a node is down', async () => {
  overrideLimits({ countedBylinesMax: 2 })
  const site = await openQueryBlog()
  await site.publish('a', { author: 'Ann' })
  const { id } = await site.publish('b', { author: 'Bo' })
  expect(await readCounts(site)).toEqual({ ann: 1, bo: 1 })
  await site.publish('c', { author: 'Cy' })
  expect(await readCounts(site)).toEqual({ bo: 1, cy: 1, incomplete: true })
  await site.edit(id, { status: 'draft' })
  site.riak.setHealth(1, 3)
  expect(await readCounts(site)).toEqual({ ann: 1, cy: 1, incomplete: true })
})
