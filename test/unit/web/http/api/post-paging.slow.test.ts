import { expect, test } from 'vitest'

import { tombstoneRetentionMs } from '../../../../../buckets/listings/listing.ts'
import { adminListField } from '../../../../../buckets/posts/bucket.ts'
import { seededRandom } from '../../../../../src/testing/simulator/world/seeded-random.ts'
import type { PostInput } from '../../../../../src/store/blog/blog.ts'
import { lost } from '../../../../support/intercept-riak.ts'
import { variants } from '../../../../support/rounds.ts'
import { day, openQueryBlog } from '../../../../support/query-blog.ts'

const slugs = 'a b c d e f g h'.split(' ')

async function openFilledBlog(fields: PostInput = {}, firstDay = 10) {
  const site = await openQueryBlog()
  const ids: string[] = []
  for (const [n, slug] of slugs.entries()) {
    ids.push((await site.publish(slug, { publishedAt: day(firstDay + n), ...fields })).id)
  }
  return { ...site, ids }
}

test.each<[string, PostInput, number?]>([
  ['order=newest', {}],
  ['order=oldest', {}],
  ['tag=t&author=ann', { tags: ['t'] }],
  ['kind=page', { kind: 'page' }],
  ['type=book&order=oldest', { type: 'book' }],
  ['status=published', {}],
  ['status=draft&by=ann', { status: 'draft' }],
  ['status=scheduled', {}, 9_000],
])('?%s returns each post once while dates are edited', async (query, fields, firstDay = 10) => {
  const { walk, edit, ids } = await openFilledBlog(fields, firstDay)
  const random = seededRandom(7)
  for (const limit of variants(1, [2, 1, 3])) {
    const seen = await walk(`${query}&fields=slug&limit=${limit}`, async (page) => {
      expect(page.posts.length).toBeLessThanOrEqual(limit)
      for (let n = 0; n < limit; n++) {
        const publishedAt = day(firstDay - 8 + (random.uint32() % 24))
        await edit(ids[random.uint32() % ids.length]!, { publishedAt })
      }
    })
    expect(seen.sort()).toEqual(slugs)
  }
})

test('a client that edits every post it receives gets each post once', async () => {
  const { walk, edit } = await openFilledBlog()
  const seen = await walk('status=published&limit=3', async ({ posts }) => {
    for (const { id } of posts) await edit(id!, { body: 'Edited' })
  })
  expect(seen).toEqual(slugs.toReversed())
})

test('a post that is saved while the first page is being read is not skipped', async () => {
  const { walk, edit, hooks, ids } = await openFilledBlog()
  hooks.beforeGet = async ({ type }) => {
    if (type !== 'posts') return
    hooks.beforeGet = undefined
    await edit(ids[0]!, { body: 'Edited' })
  }
  expect(await walk('status=published&limit=3')).toEqual(slugs.toReversed())
})

test.each<PostInput>([{ unlisted: true }, { status: 'draft' }, { publishedAt: day(9_000) }])(
  'a post that is moved and retracted with %j during paging is not returned',
  async (retraction) => {
    const { walk, edit, ids } = await openFilledBlog()
    const retract = () => edit(ids[0]!, { publishedAt: day(99), ...retraction })
    expect(await walk('view=summary&limit=4', retract)).toEqual(slugs.slice(1).reverse())
  },
)

test('cursors from earlier releases still work', async () => {
  const { blog, walk } = await openFilledBlog()
  const listed = await blog.listings.page({ kind: 'all' }, { limit: 6 })
  expect(await walk(`cursor=${listed.next}`)).toEqual(['b', 'a'])
  const saved = await blog.adminPosts.page({ statusFilter: 'published', limit: 6 })
  expect(await walk(`status=published&cursor=${saved.next}`)).toEqual(['b', 'a'])
})

test('an unchanged list has the same cursor later and on another server', async () => {
  const site = await openFilledBlog()
  const { next } = await site.list('limit=2')
  site.clock.advance(5_000)
  expect((await (await openQueryBlog(site)).list('limit=2')).next).toBe(next)
})

test('paging through a listing needs no index query', async () => {
  const { list, edit, hooks, ids } = await openFilledBlog()
  hooks.beforeQuery = () => Promise.reject(lost())
  const { next } = await list('limit=7')
  await edit(ids[0]!, { publishedAt: day(99) })
  const page = await list(`cursor=${next}`)
  expect(page).toMatchObject({ posts: [{ slug: 'a' }], next: null })
  expect(page).not.toHaveProperty('incomplete')
})

test('a page is marked incomplete if a post that may have moved is unreadable', async () => {
  const { list, edit, hooks, ids } = await openFilledBlog()
  const { next } = await list('view=summary&limit=6')
  await edit(ids[0]!, { publishedAt: day(99) })
  hooks.beforeGet = ({ type }) => (type === 'posts' ? Promise.reject(lost()) : undefined)
  const page = await list(`view=summary&cursor=${next}`)
  expect(page).toMatchObject({ posts: [{ slug: 'b' }], incomplete: true })
})

test('a page of an index scan is marked incomplete if the query for recent saves fails', async () => {
  const { list, hooks } = await openFilledBlog({ kind: 'page' })
  const { next } = await list('kind=page&limit=7')
  hooks.beforeQuery = (field) => (field === adminListField ? Promise.reject(lost()) : undefined)
  const page = await list(`kind=page&cursor=${next}`)
  expect(page).toMatchObject({ posts: [{ slug: 'a' }], incomplete: true })
})

test('a cursor whose snapshot is older than the tombstones skips no post', async () => {
  const { list, walk, edit, clock, ids } = await openFilledBlog()
  const { next } = await list('limit=2')
  await edit(ids[0]!, { publishedAt: day(1) })
  clock.advance(tombstoneRetentionMs + 1_000)
  await edit(ids[7]!, { body: 'This write drops the expired tombstone.' })
  expect(await walk(`cursor=${next}`)).toEqual(slugs.slice(0, 6).reverse())
})
