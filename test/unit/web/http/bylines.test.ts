import { expect, test } from 'vitest'

import type { Listing } from '../../../../buckets/listings/listing-schema.ts'
import { defaultFields } from '../../../../buckets/posts/fields/post-fields.ts'
import { plainText } from '../../../../src/content/markdown/html-fragments.ts'
import { toFormValues, toPostInput } from '../../../../src/store/blog/input/form-values.ts'
import { blogOn, memoryRiak } from '../../../support/open-blog.ts'
import { openTestApp } from '../../../support/test-app.ts'
import { fakeClock } from '../../../support/fake-clock.ts'

test.each([
  ['Ida Moe and Sandy Brand', ['ida-moe', 'sandy-brand']],
  ['Ida, Jo, Jr., & Kim', ['ida', 'jo', 'kim']],
  ['Ida, Jo, and Kim', ['ida', 'jo', 'kim']],
  ['Ida (Fish and Game, Oslo) & AT&T', ['ida-fish-and-game-oslo', 'at-t']],
])('the byline "%s" is shown as written and links to each author', async (author, keys) => {
  const app = openTestApp()
  await app.blog.posts.create(
    { title: 'Cod', body: 'Fish.', author, status: 'published' },
    { by: 'ed' },
  )
  const html = await (await app.get('/posts/cod')).text()
  expect(html.match(/(?<=href="\/authors\/)[^"]+/g)).toEqual(keys)
  expect(plainText(html.slice(html.indexOf('<main')))).toContain(author)
  for (const key of keys) expect((await app.get(`/authors/${key}`)).status).toBe(200)
})

const post = { title: 'Cod', body: 'Fish.', author: 'Fish and Game', status: 'published' } as const

test('a byline with "and" also has a combined page and feed under its full name', async () => {
  const app = openTestApp()
  await app.blog.posts.create(post, { by: 'ed' })
  for (const path of ['/authors/fish-and-game', '/authors/fish-and-game/feed.atom'])
    expect(await (await app.get(path)).text()).toMatch(/<title[^<]*Fish and Game[^]*posts\/cod/)
})

test.each([
  ['split into co-authors', ['ida-lab-oslo', 'jo']],
  ['split at its commas, as in URLs that were already published', ['ida-lab', 'oslo-jo']],
])('a byline has an author page and a feed for each name when %s', async (_how, keys) => {
  const app = openTestApp()
  await app.blog.posts.create({ ...post, author: 'Ida (Lab, Oslo) & Jo' }, { by: 'ed' })
  for (const path of keys.flatMap((key) => [`/authors/${key}`, `/authors/${key}/feed.atom`])) {
    const response = await app.get(path)
    expect(response.status, path).toBe(200)
    expect(await response.text(), path).toContain('/posts/cod')
  }
})

test('a byline in double quotes is one author, and is shown without them', async () => {
  const app = openTestApp()
  await app.blog.posts.create({ ...post, author: '"Fish, Fowl and Game"' }, { by: 'ed' })
  const html = await (await app.get('/posts/cod')).text()
  expect(html.match(/(?<=href="\/authors\/)[^<]+/g)).toEqual([
    'fish-fowl-and-game" rel="author">Fish, Fowl and Game',
  ])
  expect(html).toContain('"name":"Fish, Fowl and Game"')
  const feed = await app.get('/authors/fish-fowl-and-game/feed.atom')
  expect(await feed.text()).toContain('<name>Fish, Fowl and Game</name>')
  expect((await app.get('/authors/game')).status).toBe(404)
})

test.each([
  ['“Fish and Game”', 'Ida', '"Fish and Game"'],
  ['„Fish and Game“', 'Ida', '"Fish and Game"'],
  ['« Fish and Game »', 'Ida', '"Fish and Game"'],
  ['“Fish” and “Game”', 'Ida', '“Fish” and “Game”'],
  ['“Fish and Game”', '“Fish and Game”', '“Fish and Game”'],
])('the editor saves the byline %s in place of %s as %s', (typed, author, saved) => {
  const before = { ...defaultFields, author }
  const values = { ...toFormValues(before, 'UTC'), author: typed }
  expect(toPostInput(values, [], before).author).toBe(saved)
})

test('the first start restores a combined author page that an older server removed', async () => {
  const clock = fakeClock()
  const riak = memoryRiak(clock)
  const before = await blogOn(riak, { clock })
  await before.posts.create(post, { by: 'ed' })
  await before.settle()
  const at = { type: 'indexes', bucket: 'blog', key: 'author/fish-and-game' }
  const { siblings, context } = (await riak.get(at))!
  const listing = JSON.parse(Buffer.from(siblings[0]!.value).toString()) as Listing<unknown>
  const entries = listing.entries.map((entry) => ({
    ...entry,
    clock: entry.clock + 1,
    present: false,
    data: null,
  }))
  const value = Buffer.from(JSON.stringify({ ...listing, entries }))
  await riak.put(at, { ...siblings[0]!, value }, { context })
  clock.advance(7 * 86_400_000)

  const blog = await blogOn(riak, { clock })
  const count = async (): Promise<number> => {
    clock.advance(1_000)
    return (await blog.listings.page({ kind: 'author', author: 'fish-and-game' }, { limit: 5 }))
      .total
  }
  expect(await count()).toBe(0)
  blog.sweeper.start()
  await expect.poll(count, { interval: 10, timeout: 10_000 }).toBe(1)
  void blog.sweeper.stop()
})
