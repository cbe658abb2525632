/** The methods that `SiteStore` adds to `Store`, on an in-memory node. */

import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest'

import { systemClock } from '../../../src/common/adapters/system-clock.ts'
import type { ContentType, Post, PostChange, SiteStore } from '../../../src/index.ts'
import { createStore } from '../../../src/library/create-store.ts'
import type { Blog } from '../../../src/store/blog/blog.ts'
import { interceptRiak, lost } from '../../support/intercept-riak.ts'
import { blogOn, memoryRiak, recordingLog } from '../../support/open-blog.ts'
import { searchOn } from '../../support/open-search.ts'

const beforeSearchStart = vi.fn<() => Promise<void>>()
let blog: Blog
let store: SiteStore
let failingType: string | undefined

beforeEach(async () => {
  const clock = systemClock()
  failingType = undefined
  const riak = interceptRiak(memoryRiak(), {
    beforePut({ type }) {
      if (type === failingType) throw lost()
    },
  })
  blog = await blogOn(riak, { isSingleNode: true, clock })
  store = createStore(blog, {
    clock,
    log: recordingLog(),
    disconnect: () => blog.stop(),
    async startSearch() {
      await beforeSearchStart()
      const search = searchOn(blog, { clock })
      search.start()
      return search
    },
  })
})
afterEach(() => store.close())

const publish = (fields: PostChange = {}) =>
  store.posts.create({ title: 'Boats', status: 'published', ...fields })

test('a search starts the index again after a failed start', async () => {
  const { id } = await publish()
  beforeSearchStart.mockRejectedValueOnce(new Error('no threads left'))
  await expect(store.search({ q: 'boats' })).rejects.toThrow('no threads left')
  expect((await store.search({ q: 'boats' })).posts).toMatchObject([{ id }])
})

test('updating with a search result keeps its other fields and later saves', async () => {
  const fields = { body: 'Red boats.', summary: 'Short', type: 'boat', data: { masts: 2 } }
  const post = await publish(fields)
  const result = (await store.search({ q: 'boats' })).posts[0]!
  const later = { body: 'Blue boats.', status: 'draft' } as const
  await store.posts.update(post, later)
  const saved = await store.posts.update(result, { ...result, title: 'Ships' })
  expect(saved).toMatchObject({ ...fields, ...later, title: 'Ships' })
  await expect(store.posts.update(saved, { snippet: 'Text' } as never)).rejects.toThrow('snippet')
})

test('posts.list applies an order with a status, or rejects it', async () => {
  for (const title of ['2092', '2093', '2091'])
    await publish({ title, slug: title, publishedAt: `${title}-01-01T00:00:00Z` })
  const { posts } = await store.posts.list({ status: 'scheduled', order: 'oldest' })
  expect(posts.map(({ title }) => title)).toEqual(['2091', '2092', '2093'])
  const lookup = await store.posts.list({ status: 'scheduled', slug: '2092', order: 'newest' })
  expect(lookup.posts).toHaveLength(1)
  for (const query of [
    { status: 'scheduled', order: 'newest' },
    { status: 'published', order: 'oldest' },
    { status: 'draft', type: 'boat', order: 'data.masts' },
  ] as const)
    await expect(store.posts.list(query)).rejects.toThrow('order: cannot be applied with status')
})

test('a day in publishedAt, from and before starts in the time zone of the site', async () => {
  await blog.changeSettings({ timeZone: 'Asia/Tokyo' }, 'ann')
  const { id, publishedAt } = await publish({ publishedAt: '2020-05-08' })
  expect(publishedAt).toBe('2020-05-07T15:00:00.000Z')
  expect((await store.posts.list({ from: '2020-05-08' })).posts).toMatchObject([{ id }])
  expect((await store.posts.list({ before: '2020-05-08' })).posts).toEqual([])
})

test('posts.list filters by custom fields, and returns a total on request', async () => {
  const { id } = await publish({ type: 'boat', data: { masts: 2, isOld: true } })
  await publish({ type: 'boat', data: { masts: 3 } })
  const data = { masts: 2, isOld: true, name: undefined }
  expect((await store.posts.list({ type: 'boat', data })).posts).toMatchObject([{ id }])
  await expect(store.posts.list({ data })).rejects.toThrow('data: requires type')
  for (const empty of [{ tag: '' }, { author: '' }, { type: '' }, { data: { brand: '' } }])
    await expect(store.posts.list({ type: 'boat', ...empty })).rejects.toThrow('must not be empty')
  expect(await store.posts.list({ limit: 1, total: true })).toHaveProperty('total', 2)
  expect(await store.posts.list()).not.toHaveProperty('total')
})

test('posts.list filters by a range and sorts by a field of a declared type', async () => {
  const properties = {
    masts: { type: 'number' },
    built: { type: 'string', format: 'date' },
  } as const
  await store.contentTypes.set({
    name: 'boat',
    schema: { type: 'object', title: 'Boat', properties },
  })
  for (const masts of [2, 0, 3, 1])
    await publish({ title: `${masts}`, type: 'boat', data: { masts, built: `190${masts}-01-01` } })
  const data = { masts: { gt: 0, lt: undefined }, built: { lte: '1903-01-01' } }
  const query = { type: 'boat', data, order: '-data.masts', limit: 2, total: true } as const
  const first = await store.posts.list(query)
  expect(first).toMatchObject({ posts: [{ title: '3' }, { title: '2' }], total: 3 })
  const second = await store.posts.list({ ...query, cursor: first.next })
  expect(second).toMatchObject({ posts: [{ title: '1' }], next: null, total: 3 })
  for (const built of [new Date(), { gte: new Date() }, { after: '1900-01-01' }, { gte: 1900 }])
    await expect(store.posts.list({ type: 'boat', data: { built } } as never)).rejects.toThrow(
      'built',
    )
  await expect(store.posts.list({ order: 'data.masts' })).rejects.toThrow('declared content type')
})

test('queries treat undefined as omitted', async () => {
  await publish()
  const paging = { limit: undefined, cursor: undefined }
  const page = await store.posts.list({
    ...{ ...paging, status: undefined, tag: undefined, author: undefined, kind: undefined },
    ...{ type: undefined, from: undefined, before: undefined, order: undefined },
    ...{ total: undefined, data: { masts: undefined } },
  })
  expect(page).toEqual(await store.posts.list())
  expect((await store.comments.queue({ ...paging, status: undefined })).comments).toEqual([])
  expect((await store.changes.list({ since: 'now', limit: undefined })).changes).toEqual([])
  expect((await store.search({ ...paging, q: '' })).posts).toEqual([])
  expect((await store.search({ q: undefined as never })).posts).toEqual([])
})

describe('posts.resolve', () => {
  async function createConflict(fields: PostChange, earlier: PostChange, later: PostChange) {
    const base = await publish(fields)
    await store.posts.update(base, earlier)
    return store.posts.update(base, later)
  }
  const keepAll = (post: Post, keep: 'shown' | 'hidden' | 'both') =>
    store.posts.resolve(
      post,
      post.conflicts.map(({ id }) => ({ id, keep })),
    )
  const paragraphs = (...texts: string[]) => ({ body: texts.join('\n\nAnd then.\n\n') })
  const invalid = { code: 'BLOG_INVALID_INPUT' }

  test.for([
    ['- tea\n- milk', '- tea\n- oat milk', '- tea', { keep: 'hidden' }, '- tea\n- oat milk'],
    ['- tea\n- milk', '- tea\n- oat milk', '- tea', { keep: 'shown' }, '- tea'],
    ['- tea\n- milk', '- tea\n- oat milk', '- tea', { text: '- soy' }, '- tea\n- soy'],
    ['- a\n  - b', '- a\n  - c', '- a\n  - d', { text: '  - e' }, '- a\n  - e'],
    ['- a\n  - b', '- a\n  - c', '- a\n  - d', { keep: 'both' }, '- a\n  - c\n  - d'],
    ['|a|\n|-|\n|1|', '|a|\n|-|\n|5|', '|a|\n|-|\n|9|', { keep: 'both' }, '|a|\n|-|\n|5|\n|9|'],
    ['```\na\n```', '```\nb\n```', '```\nc\n```', { keep: 'both' }, '```\nb\nc\n```'],
    ['A.\n\nB.\n\nC.', 'A.\n\nBee.\n\nC.', 'A.\n\nC.', { text: 'D.' }, 'A.\n\nD.\n\nC.'],
  ] as const)(
    '%j edited to %j and %j, with %j, becomes %j',
    async ([base, earlier, later, choice, body]) => {
      const post = await createConflict({ body: base }, { body: earlier }, { body: later })
      const resolved = await store.posts.resolve(post, [{ id: post.conflicts[0]!.id, ...choice }])
      expect(resolved).toMatchObject({ body, conflicts: [] })
    },
  )

  test('keeps later edits, conflicts and retractions, and is applied once if repeated', async () => {
    const post = await createConflict(
      paragraphs('Red.', 'One.'),
      paragraphs('Blue.', 'One.'),
      paragraphs('Green.', 'One.'),
    )
    await store.posts.update(post, paragraphs('Green.', 'Two.'))
    const later = await store.posts.update(post, {
      ...paragraphs('Green.', 'Three.'),
      status: 'draft',
    })
    const unseen = later.conflicts.filter(({ id }) => id !== post.conflicts[0]!.id)
    await expect(keepAll({ ...post, conflicts: unseen }, 'shown')).rejects.toMatchObject(invalid)
    const resolved = await keepAll(post, 'both')
    expect(resolved).toMatchObject({
      ...paragraphs('Blue.\n\nGreen.', 'Three.'),
      status: 'draft',
      conflicts: unseen,
    })
    expect(await keepAll(post, 'both')).toEqual(resolved)
  })

  test.for([
    ['hidden', 'both'],
    ['both', 'hidden'],
    ['hidden', 'shown'],
  ] as const)('after keeping %s, rejects a stale choice of %s', async ([first, second]) => {
    const post = await createConflict(
      { body: 'Boil it.' },
      { body: 'Fry it.' },
      { body: 'Bake it.' },
    )
    const [resolved] = await Promise.all([
      keepAll(post, first),
      expect(keepAll(post, second)).rejects.toThrow('already resolved'),
    ])
    expect(await store.posts.get(post.id)).toEqual(resolved)
  })

  test.for<[string, (text: string) => PostChange]>([
    ['title', (title) => ({ title })],
    ['summary', (summary) => ({ summary })],
    ['custom field', (dish) => ({ type: 'recipe', data: { dish } })],
  ])('replaces a %s only if it still has the shown text', async ([, set]) => {
    const post = await createConflict(set('Soup'), set('Stew'), set('Broth'))
    const edited = await store.posts.update(post, set('Chowder'))
    await expect(keepAll(edited, 'hidden')).rejects.toThrow('changed by another edit')
    const reverted = await store.posts.update(edited, set('Broth'))
    expect(await keepAll(reverted, 'hidden')).toMatchObject(set('Stew'))
  })

  test('repeating the choice of a deletion does not delete the restored post', async () => {
    const post = await createConflict({}, { status: 'deleted' }, { body: 'Edited.' })
    const deleted = await keepAll(post, 'hidden')
    expect(deleted.status).toBe('deleted')
    await store.posts.update(deleted, { status: 'published' })
    expect((await keepAll(post, 'hidden')).status).toBe('published')
  })

  test('rejects a date that would publish a postponed post', async () => {
    const post = await createConflict(
      {},
      { publishedAt: '2001-01-01T00:00:00Z' },
      { publishedAt: '2099-01-01T00:00:00Z' },
    )
    await expect(keepAll(post, 'hidden')).rejects.toThrow('more public')
  })

  test('saves nothing if one resolution cannot be applied', async () => {
    const both = (text: string) => ({ title: text, body: text })
    const post = await createConflict(both('Red'), both('Blue'), both('Green'))
    await expect(keepAll(post, 'both')).rejects.toMatchObject(invalid)
    expect(await store.posts.get(post.id)).toEqual(post)
    const edited = await store.posts.update(post, { body: 'Yellow' })
    await expect(keepAll(edited, 'hidden')).rejects.toThrow('changed by another edit')
  })
})

test('posts and comments are rendered as sanitised HTML', async () => {
  const body = '*Hi* <script>alert(1)</script> [a](javascript:alert(1))'
  for (const { html } of [
    await store.posts.render({ body }),
    await store.comments.render({ body }),
  ]) {
    expect(html).toContain('<em>Hi</em>')
    expect(html).not.toMatch(/<script|href="javascript/)
  }
})

test('an uploaded image is listed, measured and served until it is deleted', async () => {
  const bytes = Buffer.from('R0lGODlhAQABAIAAAAAAAP///yH5BAEAAAAALAAAAAABAAEAAAIBRAA7', 'base64')
  const file = await store.media.upload({ name: 'dot.gif', bytes })
  expect((await store.media.list()).media).toEqual([file])
  expect((await store.posts.render({ body: `![](${file.url})` })).html).toContain('width="1"')
  const request = new Request(`http://localhost${file.url}`)
  const response = await store.media.fetch(request)
  expect(Buffer.from(await response.arrayBuffer())).toEqual(bytes)
  expect(response.headers.get('x-content-type-options')).toBe('nosniff')
  expect(response.headers.get('content-security-policy')).toContain('sandbox')
  await store.media.delete(file.hash)
  expect((await store.media.fetch(request)).status).toBe(404)
})

test('the error for an invalid custom field names it', async () => {
  await expect(publish({ type: 'recipe', data: { serves: NaN } })).rejects.toThrow('"serves"')
})

test('an upload that is not media is invalid input', async () => {
  const upload = store.media.upload({ name: 'a.png', bytes: Buffer.from('<html>') })
  await expect(upload).rejects.toMatchObject({ issues: [{ field: 'file' }] })
})

test('search immediately reflects each write, and finds only listed posts', async () => {
  const q = 'otter'
  const first = await publish({ body: q })
  for (const hidden of [
    { status: 'draft' },
    { unlisted: true },
    { publishedAt: '2099-01-01T00:00:00Z' },
  ] as const)
    await publish({ body: q, ...hidden })
  expect(await store.search({ q })).toMatchObject({
    posts: [{ id: first.id, snippet: '<mark>otter</mark>' }],
    total: 1,
    incomplete: false,
  })
  const second = await publish({ title: q, body: q })
  const { next } = await store.search({ q, limit: 1 })
  expect(await store.search({ q, cursor: next })).toMatchObject({
    posts: [{ id: first.id }],
    next: null,
  })
  await store.posts.delete(first)
  expect(await store.search({ q })).toMatchObject({ posts: [{ id: second.id }], total: 1 })
})

test('search takes filters and a page number, and rejects unusable ones', async () => {
  const { id } = await publish({ tags: ['Sea'], author: 'Ana Lund' })
  await publish({ kind: 'page', type: 'boat' })
  const q = 'boats'
  const found = await store.search({ q, tag: 'Sea', author: 'ana-lund', type: undefined })
  expect(found).toMatchObject({ posts: [{ id }], total: 1 })
  expect((await store.search({ q, kind: 'page', type: 'boat' })).total).toBe(1)
  const { next: cursor } = await store.search({ q, limit: 1 })
  const second = await store.search({ q, limit: 1, page: 2 })
  expect(second).toEqual(await store.search({ q, limit: 1, cursor }))
  for (const query of [{ tag: '' }, { page: 0 }, { page: 2, cursor }, { status: 'draft' }])
    await expect(store.search({ q, ...query })).rejects.toMatchObject({
      code: 'BLOG_INVALID_INPUT',
    })
})

test('search finds a new post whose slug could not be claimed', async () => {
  await store.search({ q: 'boats' })
  failingType = 'slugs'
  await publish()
  expect((await store.search({ q: 'boats' })).total).toBe(1)
})

test('revisions are paged, and each has the fields of its save', async () => {
  const post = await publish({ body: 'One.' })
  await store.posts.update(post, { body: 'Two.' }, { by: 'ann' })
  const page = await store.posts.revisions(post.id, { limit: 1 })
  expect(page?.revisions).toMatchObject([{ by: 'ann', changed: ['body'] }])
  const older = await store.posts.revisions(post.id, { cursor: page?.next })
  expect(await store.posts.revision(post.id, older!.revisions[0]!.id)).toMatchObject({
    body: 'One.',
  })
})

test('a page of comments counts the approved comments of all pages', async () => {
  const { id } = await publish()
  for (const status of ['approved', 'approved', 'pending'] as const)
    await store.comments.add(id, { author: 'Ana', body: 'Hello', status })
  expect((await store.comments.list(id, { limit: 1 })).total).toBe(2)
})

test.for(['nonsense', 'no such cursor!'])(
  'every list explains the invalid cursor %j',
  async (cursor) => {
    const { id } = await publish()
    for (const list of [
      () => store.posts.list({ cursor }),
      () => store.posts.list({ cursor, status: 'draft' }),
      () => store.posts.revisions(id, { cursor }),
      () => store.comments.list(id, { cursor }),
      () => store.comments.queue({ cursor }),
      () => store.media.list({ cursor }),
      () => store.search({ q: 'boats', cursor }),
    ])
      await expect(list()).rejects.toThrow('must be the `next` of the previous page')
    await expect(store.changes.watch({ since: cursor }).next()).rejects.toThrow('since must be')
  },
)

test.for(['its signal aborts', 'the store closes'])(
  'a waiting watcher ends when %s',
  async (cause) => {
    const { id } = await publish()
    const controller = new AbortController()
    const pages = store.changes.watch({ signal: controller.signal })
    expect((await pages.next()).value).toMatchObject({ changes: [{ id }] })
    const waiting = pages.next()
    if (cause === 'the store closes') await store.close()
    else controller.abort()
    expect((await waiting).done).toBe(true)
  },
)

describe('contentTypes', () => {
  const starts = { type: 'string', format: 'date-time', title: 'Starts' } as const
  const event: ContentType = {
    name: 'event',
    schema: { type: 'object', title: 'Event', 'x-kind': 'page', properties: { starts } },
  }

  test('adds, replaces and removes one type, and leaves the others', async () => {
    const book = {
      name: 'book',
      schema: { type: 'object', title: 'Book', properties: {} },
    } as const
    await Promise.all([store.contentTypes.set(event), store.contentTypes.set(book, { by: 'ann' })])
    expect(await store.contentTypes.list()).toEqual({ contentTypes: [book, event] })
    await store.contentTypes.set({ name: 'event', schema: book.schema })
    await store.contentTypes.set({ name: 'book', schema: null })
    expect((await store.contentTypes.list()).contentTypes).toEqual([{ ...book, name: 'event' }])
  })

  test('makes posts.create validate the fields of the type, and apply x-kind', async () => {
    await store.contentTypes.set(event)
    await expect(publish({ type: 'event', data: { starts: 'soon' } })).rejects.toThrow('starts')
    expect(await publish({ type: 'event' })).toMatchObject({ kind: 'page' })
    expect(await publish({ type: 'event', kind: 'post' })).toMatchObject({ kind: 'post' })
  })

  test('posts.update merges custom fields, unless it gets a complete post', async () => {
    const post = await publish({ type: 'note', data: { a: 1, b: 2, c: 3 } })
    const merged = await store.posts.update(post, { data: { a: 4, b: null } })
    expect(merged.data).toEqual({ a: 4, c: 3 })
    expect((await store.posts.update(merged, { ...merged, data: { a: 5 } })).data).toEqual({ a: 5 })
  })

  test.each(
    [
      undefined,
      'event',
      [event],
      { name: 'event' },
      { ...event, name: 'page' },
      { ...event, schema: { ...event.schema, 'x-kind': 'note' } },
      { ...event, schema: { ...event.schema, required: ['starts'] } },
    ].map((type) => ({ type })),
  )('rejects $type, and changes nothing', async ({ type }) => {
    await store.contentTypes.set(event)
    await expect(store.contentTypes.set(type as never)).rejects.toMatchObject({
      code: 'BLOG_INVALID_INPUT',
    })
    expect(await store.contentTypes.list()).toEqual({ contentTypes: [event] })
  })
})

test('lists numbered pages, links and authors of public posts', async () => {
  const add = (title: string, day: number, fields: PostChange = {}) =>
    publish({ title, tags: ['sea'], author: 'Ann', publishedAt: `2020-01-0${day}`, ...fields })
  const first = await add('First', 1)
  await add('Unlisted', 2, { unlisted: true, author: 'Secret' })
  const middle = await add('Middle', 3, { author: 'Ann and Bo' })
  await add('Draft', 4, { status: 'draft', author: 'Secret' })
  const last = await add('Last', 5)
  await blog.settle()

  const page = { posts: [first], next: null, total: 3, incomplete: false }
  expect(await store.posts.list({ page: 2, limit: 2 })).toEqual(page)
  expect(await store.posts.list({ page: 3, limit: 2 })).toEqual({ ...page, posts: [] })
  const { next: cursor } = await store.posts.list({ limit: 1 })
  for (const query of [{ page: 0 }, { page: 1, cursor }, { page: 1, status: 'draft' } as const])
    await expect(store.posts.list(query)).rejects.toMatchObject({ issues: [{ field: 'page' }] })

  const links = await store.posts.links(middle.id)
  expect(links).toMatchObject({ previous: first, next: last })
  expect(links?.related.map(({ title }) => title).sort()).toEqual(['First', 'Last'])
  expect(await store.posts.links(first.id)).toMatchObject({ previous: null, next: middle })
  expect(await store.posts.links('01HZZZZZZZ0000000000000001')).toBeUndefined()

  const [ann, bo] = [
    { name: 'Ann', slug: 'ann' },
    { name: 'Bo', slug: 'bo' },
  ]
  expect(middle.authors).toEqual([ann, bo])
  expect(await store.authors.list()).toEqual({
    authors: [
      { ...ann, count: 3 },
      { ...bo, count: 1 },
    ],
    incomplete: false,
  })
  expect((await store.posts.update(middle, middle)).revision).toBe(middle.revision)
  expect(await store.posts.update(middle, { authors: [] })).toMatchObject({ author: '' })
})

test('renders the leading image as the featured one', async () => {
  expect(
    await store.posts.render({ body: '![A boat](/boat.png "At sea")\n\nText.' }),
  ).toMatchObject({
    featuredImage: { url: '/boat.png', alt: 'A boat', caption: 'At sea' },
    remainingHtml: '<p>Text.</p>\n',
  })
})

test('renames an author, and stores only the edits of a profile or rule that is passed back', async () => {
  const post = await store.posts.create({ title: 'A', authors: ['Ana'], status: 'published' })
  await blog.settle()
  const read = await store.profiles.update('author/Ana', { description: 'Old', image: '/a.png' })
  await store.profiles.update('author/ana', { image: '' })
  expect(await store.authors.rename('ana', 'Anna')).toEqual({ slug: 'anna', changed: 1, failed: 0 })
  await store.profiles.update('author/ana', { ...read, description: 'New' })
  expect(await store.profiles.get('author/anna')).toMatchObject({ description: 'New', image: '' })
  expect(await store.posts.get(post.id)).toMatchObject({ author: 'Anna' })

  const rule = (await store.redirects.list()).redirects[0]!
  await store.redirects.remove(rule.from)
  await store.redirects.set(rule)
  await expect(store.redirects.set({ ...rule, to: '/' })).rejects.toThrow('changed or removed')
  expect(await store.redirects.list()).toEqual({ redirects: [] })
})
