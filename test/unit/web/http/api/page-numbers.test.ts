import { expect, test } from 'vitest'

import { overrideLimits } from '../../../../support/limits.ts'
import { day, openQueryBlog } from '../../../../support/query-blog.ts'

/** Twelve listed posts in several segments, and some that readers must not count. */
async function openSegmentedBlog() {
  overrideLimits({ segmentBytesMax: 1_024 })
  const site = await openQueryBlog()
  for (let n = 1; n <= 12; n++) {
    const fields = { tags: n % 2 === 0 ? ['t'] : ['u'], author: n % 3 === 0 ? 'Bo' : 'Ann' }
    const item = { type: 'book', data: { shelf: n % 2 } }
    await site.publish(`p${n}`, { ...fields, ...item, publishedAt: day(n) })
  }
  const shared = { tags: ['t'], author: 'Bo', type: 'book', publishedAt: day(5) }
  for (const hidden of [
    { status: 'draft' },
    { unlisted: true },
    { publishedAt: '2099-01-01T00:00:00Z' },
  ] as const)
    await site.publish('hidden', { ...shared, ...hidden })
  await site.publish('page', { ...shared, kind: 'page' })
  return site
}

test('numbered pages have the posts that cursors return, and the total even past the end', async () => {
  const { list, walk, request } = await openSegmentedBlog()
  for (const [filter, total] of Object.entries({
    'order=newest': 12,
    'order=oldest': 12,
    'tag=t': 6,
    'tag=none': 0,
    'author=bo': 4,
    'from=2020-01-03&before=2020-01-10': 7,
    'type=book': 13,
    'type=book&kind=post&data.shelf=1&order=oldest': 6,
    'type=book&tag=t&author=bo': 3,
  })) {
    const query = `${filter}&limit=5`
    const all = await walk(query)
    expect(all, filter).toHaveLength(total)
    for (const number of [1, 2, 3, 4, 9_999_999]) {
      const page = await list(`${query}&page=${number}`)
      const slugs = all.slice(5 * (number - 1), 5 * number)
      expect(page, `${filter} ${number}`).toEqual({
        posts: slugs.map((slug) => expect.objectContaining({ slug }) as unknown),
        next: 5 * number < total ? (expect.any(String) as unknown) : null,
        total,
      })
      if (page.next === null) continue
      const continued = await list(`${query}&cursor=${encodeURIComponent(page.next)}`)
      expect(continued.posts[0]?.slug).toBe(all[5 * number])
    }
  }
  expect(await list('page=2&total=false')).toEqual({ posts: [], next: null })
  expect(await (await request('/api/tags/t?limit=4&page=2')).json()).toMatchObject({
    posts: [{ slug: 'p4' }, { slug: 'p2' }],
    total: 6,
  })
})

test('a query that cannot be numbered gets 400', async () => {
  const { request, auth, list } = await openSegmentedBlog()
  const cursor = encodeURIComponent((await list('limit=1')).next!)
  for (const query of [
    ...['page=0', 'page=-1', 'page=1.5', 'page=', 'page=10000000', `page=1&cursor=${cursor}`],
    ...['slug=p1', 'status=draft', 'kind=page', 'tag=t,u', 'tag=t&author=bo'].map(
      (filter) => `page=1&${filter}`,
    ),
  ]) {
    const response = await request(`/api/posts?${query}`, { headers: auth })
    expect(response.status, query).toBe(400)
    expect(await response.json(), query).toHaveProperty('detail', expect.stringContaining('page'))
  }
})

test('a numbered page is incomplete while its counts cannot be trusted', async () => {
  const { list, riak, blog } = await openSegmentedBlog()
  await blog.changeSettings({ title: 'Books' }, 'ann')
  expect(await list('page=2&type=book')).not.toHaveProperty('incomplete')
  riak.setHealth(1, 3)
  for (const query of ['page=2', 'page=2&total=false', 'page=2&type=book']) {
    const page = await list(`${query}&limit=5`)
    expect(page.incomplete, query).toBe(true)
    expect(page).not.toHaveProperty('total')
  }
})
