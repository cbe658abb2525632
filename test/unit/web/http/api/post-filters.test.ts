import { beforeAll, describe, expect, test } from 'vitest'

import type { PostJson } from '../../../../../src/web/http/api/post-schemas.ts'
import { lost } from '../../../../support/intercept-riak.ts'
import { day, openQueryBlog, type QueryBlog } from '../../../../support/query-blog.ts'
import { removeIndex } from '../../../../support/remove-index.ts'

describe('post filters', () => {
  let site: QueryBlog
  beforeAll(async () => {
    site = await openQueryBlog()
    const { publish, edit, blog } = site
    const recipe = { tags: ['Good Food'], author: 'Ana Lund', type: 'recipe' }
    await publish('soup', { ...recipe, publishedAt: '1965-01-01T00:00:00Z' })
    await publish('cake', { ...recipe, author: 'Bo', publishedAt: day(2), pinned: true })
    const { id } = await publish('ships', { author: 'Bo and Ana Lund', publishedAt: day(3) })
    await edit(id, { slug: 'boats' })
    await publish('about', { kind: 'page', publishedAt: day(4) })
    await publish('menu', { ...recipe, kind: 'page', publishedAt: day(5), pinned: true })
    for (const kind of ['post', 'page'] as const) {
      const fields = { ...recipe, kind, publishedAt: day(2), pinned: true }
      await publish(`draft-${kind}`, { ...fields, status: 'draft' })
      await publish(`unlisted-${kind}`, { ...fields, unlisted: true })
      await publish(`scheduled-${kind}`, { ...fields, publishedAt: day(9_000) })
      await edit((await publish(`deleted-${kind}`, fields)).id, { status: 'deleted' })
    }
    await blog.settle()
  })

  test.each([
    ['', 'boats cake soup'],
    ['order=oldest', 'soup cake boats'],
    ['order=asc', 'soup cake boats'],
    ['order=desc', 'boats cake soup'],
    ['slug=Boats', 'boats'],
    ['slug=ships', 'boats'],
    ['slug=about', 'about'],
    ['slug=about&kind=post', ''],
    ['slug=boats&tag=good-food', ''],
    ['slug=unlisted-post', 'unlisted-post'],
    ['slug=draft-post', ''],
    ['slug=scheduled-page', ''],
    ['slug=deleted-post', ''],
    ['slug=no/such', ''],
    ['tag=Good%20Food', 'cake soup'],
    ['tag=none', ''],
    ['excludeTag=Good%20Food', 'boats'],
    ['excludeTag=none,good-food&kind=page', 'about'],
    ['excludeTag=none', 'boats cake soup'],
    ['excludeTag=good-food&type=recipe', ''],
    ['excludeTag=good-food&slug=cake', ''],
    ['pinned=true', 'cake'],
    ['pinned=true&page=1', 'cake'],
    ['pinned=false', 'boats soup'],
    ['pinned=true&author=ana-lund', ''],
    ['pinned=true&tag=good-food', 'cake'],
    ['pinned=false&tag=good-food', 'soup'],
    ['pinned=true&kind=page', 'menu'],
    ['pinned=true&type=recipe', 'menu cake'],
    ['pinned=false&type=recipe', 'soup'],
    ['pinned=false&type=recipe&kind=post&page=1', 'soup'],
    ['pinned=true&status=draft', 'draft-page draft-post'],
    ['pinned=false&status=draft', ''],
    ['author=Ana%20Lund', 'boats soup'],
    ['author=!', ''],
    ['by=bo', 'boats cake'],
    ['tag=good-food&author=ana-lund', 'soup'],
    ['kind=page', 'menu about'],
    ['kind=page&order=oldest&before=2099-01-01', 'about menu'],
    ['kind=page&type=recipe', 'menu'],
    ['kind=page&tag=good-food', 'menu'],
    ['kind=page&from=2030-01-01', ''],
    ['type=recipe', 'menu cake soup'],
    ['type=recipe&kind=post', 'cake soup'],
    ['type=recipe&order=oldest', 'soup cake menu'],
    ['type=recipe&author=ana-lund&total=true', 'menu soup'],
    ['type=recipe&author=bo', 'cake'],
    ['type=recipe&from=2020-01-02', 'menu cake'],
    ['type=recipe&before=2020-01-02&order=oldest', 'soup'],
    ['from=2020-01-02&before=2020-01-03', 'cake'],
    ['from=2020-01-03T01:00:00%2B01:00&before=2099-01-01', 'boats'],
  ])('?%s returns "%s", with or without a token', async (query, slugs) => {
    for (const view of ['whole', 'summary']) {
      expect((await site.walk(`${query}&view=${view}&limit=1`)).join(' ')).toBe(slugs)
    }
    expect(await site.list(query, site.auth)).toEqual(await site.list(query))
  })

  test.each([
    ['status=draft&slug=draft-post', 'draft-post'],
    ['status=draft&slug=cake', ''],
    ['status=draft&tag=good-food', 'draft-page draft-post'],
    ['status=scheduled&type=recipe&kind=page', 'scheduled-page'],
    ['status=published&author=bo&before=2020-01-03', 'cake'],
    ['status=deleted&by=ann&find=deleted-page', 'deleted-page'],
  ])('?%s returns "%s", and requires a token', async (query, slugs) => {
    expect((await site.walk(`${query}&limit=1`)).join(' ')).toBe(slugs)
    expect((await site.request(`/api/posts?${query}`)).status).toBe(401)
  })

  test.each([
    ['', 'order=date', 'order must be'],
    ['', 'find=soup', '/api/search'],
    ['author=bo', 'by=a', 'either author or by'],
    ['by=bo', 'author=', 'author must have'],
    ['status=draft', 'by=', 'by must have'],
    ['', 'type=', 'type must have'],
    ['', 'tag=', 'tag must have'],
    ['', 'pr=0', 'pr must be'],
    ['', 'include=editors', 'commentCount'],
    ['', 'fields=title,content', 'excerpt'],
  ])('?%s rejects %s', async (valid, invalid, detail) => {
    const response = await site.request(`/api/posts?${valid}&${invalid}`, { headers: site.auth })
    expect([response.status, await response.text()]).toEqual([400, expect.stringContaining(detail)])
  })

  test.each(['', '&kind=page', '&status=published'])(
    'an empty date range%s matches no post',
    async (filter) => {
      for (const from of ['2020-01-02', '2020-01-05'])
        expect(await site.walk(`from=${from}&before=2020-01-02${filter}`)).toEqual([])
    },
  )

  test.each([
    ['tag=&kind=note', 'kind must be'],
    ['status=draft&before=2020-1-1', 'before must be a date'],
    ['from=2020-02-30', 'from must be a date'],
    ['before=2020-01-03T01:00:00+01:00', '%2B'],
    ['slug=', 'slug must have'],
    ['status=draft&tag=', 'tag must have'],
    ['status=draft&by=', 'by must have'],
    ['by=%20', 'by must have'],
    ['status=draft&find=%20', 'find must not be empty'],
    ['slug=&order=date&tag=', 'slug must have'],
    ['pr=most', 'pr must be'],
    ['kind=page&cursor=zzz~1', 'zzz'],
  ])('?%s is rejected with an explanation', async (query, detail) => {
    const response = await site.request(`/api/posts?${query}`, { headers: site.auth })
    expect(response.status).toBe(400)
    expect(await response.text()).toContain(detail)
  })

  test('/api/tags/{tag} accepts the same filters', async () => {
    const response = await site.request('/api/tags/good-food?author=bo&fields=title')
    expect(await response.json()).toMatchObject({ tag: 'good-food', posts: [{ title: 'cake' }] })
  })

  test('summaries report whether a post is unlisted', async () => {
    expect((await site.list('slug=unlisted-page&view=summary')).posts).toMatchObject([
      { unlisted: true, url: 'https://blog.example/pages/unlisted-page' },
    ])
  })
})

test('a filter with status finds a post behind 150 later ones on the first page', async () => {
  const { publish, list } = await openQueryBlog()
  await publish('ferry', { status: 'draft', tags: ['sea'] })
  for (let n = 0; n < 150; n++) await publish(`note-${n}`, { status: 'draft' })
  expect(await list('status=draft&tag=sea')).toMatchObject({
    posts: [{ slug: 'ferry' }],
    next: null,
  })
})

describe('post fields', () => {
  const body = 'See [this](/posts/b) and [that](#end).\n\n![Boat](/boat.png)'

  test('URLs come from the public URL, and html has absolute ones on request', async () => {
    const { publish, request, list } = await openQueryBlog()
    const { id } = await publish('a', { body })
    const response = await request(`https://other.example/api/posts/${id}?urls=absolute`)
    const post = (await response.json()) as PostJson
    expect(post).toMatchObject({
      url: 'https://blog.example/posts/a',
      cover: 'https://blog.example/boat.png',
      excerpt: 'See this and that.',
    })
    expect(post.html).toMatch(
      /"https:\/\/blog.example\/posts\/b".*"#.*"https:\/\/blog.example\/boat/s,
    )
    expect((await list('urls=absolute')).posts).toEqual([post])
    expect((await list('')).posts[0]?.html).toContain('href="/posts/b"')
  })

  test('fields replaces the default fields, and include adds to them', async () => {
    const { publish, list } = await openQueryBlog()
    const { id } = await publish('a', { body: 'Text', summary: 'Short' })
    expect((await list('fields=title,cover')).posts).toEqual([{ id, title: 'a', cover: null }])
    const [summary] = (await list('view=summary')).posts
    const { posts } = await list('view=summary&include=excerpt')
    expect(posts).toEqual([{ ...summary, excerpt: 'Short' }])
  })

  test('commentCount counts approved comments and is covered by the ETag', async () => {
    const { publish, request, list, blog } = await openQueryBlog()
    const { id, revision } = await publish('a')
    const path = `/api/posts/${id}?include=commentCount`
    const etag = (await request(path)).headers.get('etag')!
    for (const verdict of ['approved', 'pending'] as const) {
      await blog.comments.add(id, { author: 'Guest', body: verdict }, { verdict })
    }
    const response = await request(path, { headers: { 'if-none-match': `${etag}, "${revision}"` } })
    expect(await response.json()).toMatchObject({ commentCount: 1 })
    expect((await list('fields=commentCount')).posts).toEqual([{ id, commentCount: 1 }])
    expect((await list('')).posts[0]).not.toHaveProperty('commentCount')
  })

  test('the byline is writable, and a post can be sent back unchanged', async () => {
    const { request, auth, walk } = await openQueryBlog()
    const headers = {
      ...auth,
      'content-type': 'application/json',
      'if-match': '*',
    }
    const send = async (method: string, path: string, json?: object): Promise<PostJson> => {
      const init = { method, headers, body: json ? JSON.stringify(json) : null }
      return (await (await request(`/api/posts${path}`, init)).json()) as PostJson
    }
    expect((await send('POST', '', { title: 'Default' })).author).toBe('robot')
    const fields = { title: 'A', body, status: 'published' }
    const post = await send('POST', '', { ...fields, author: 'Ana' })
    const read = await send('GET', `/${post.id}?include=commentCount&urls=absolute`)
    expect(await send('PUT', `/${post.id}`, read)).toEqual(post)
    expect((await send('PUT', `/${post.id}`, fields)).author).toBe('Ana')
    await send('PATCH', `/${post.id}`, { author: 'Bo' })
    expect([await walk('author=ana'), await walk('author=bo')]).toEqual([[], ['a']])
  })
})

describe('the content index', () => {
  async function publishUnindexed({ publish, riak }: QueryBlog, slug: string): Promise<void> {
    const { id } = await publish(slug, { kind: 'page' })
    await removeIndex(riak, { type: 'posts', bucket: 'blog', key: id }, 'content_bin')
  }

  test('is backfilled after an upgrade, and again after a rollback', async () => {
    const site = await openQueryBlog()
    await publishUnindexed(site, 'first')
    expect(await site.walk('kind=page')).toEqual(['first'])
    await publishUnindexed(site, 'second')
    expect(await (await openQueryBlog(site)).walk('kind=page')).toEqual(['second', 'first'])
  })

  test('is usable in a second process if the first backfill found no posts', async () => {
    const site = await openQueryBlog()
    await site.walk('kind=page')
    await site.publish('about', { kind: 'page' })
    const { hooks, list } = await openQueryBlog(site)
    hooks.beforeQuery = (field) => (field === 'changed_int' ? Promise.reject(lost()) : undefined)
    expect(await list('kind=page')).toMatchObject({ posts: [{ slug: 'about' }], incomplete: true })
  })

  async function openWithCheckedPage() {
    const site = await openQueryBlog()
    const { id } = await site.publish('about', { kind: 'page' })
    site.clock.advance(1_000)
    await site.publish('newest')
    await site.walk('kind=page')
    return { ...(await openQueryBlog(site)), at: { type: 'posts', bucket: 'blog', key: id } }
  }

  test('is queried without rereading the posts before the checkpoint', async () => {
    const { hooks, list, at } = await openWithCheckedPage()
    const keys: string[] = []
    hooks.get = (next, { key }) => {
      keys.push(key)
      return next()
    }
    expect(await list('type=recipe')).toEqual({ posts: [], next: null })
    expect(keys).not.toContain(at.key)
  })

  test.each<[string, (site: QueryBlog) => unknown]>([
    ['after a restore', ({ blog }) => blog.backups.noteRestored()],
    [
      'when a server starts',
      ({ blog }) => {
        blog.sweeper.start()
      },
    ],
    [
      'if the checkpoint is in the future',
      ({ blog, clock }) =>
        blog.follower
          .storedCheckpoint('sweep/content-index', 'site')
          .save({ throughMs: clock.nowMs() + 60_000 }),
    ],
  ])('is backfilled before the checkpoint %s', async (_, prepare) => {
    const site = await openWithCheckedPage()
    await removeIndex(site.riak, site.at, 'content_bin')
    await prepare(site)
    expect(await site.walk('kind=page')).toEqual(['about'])
  })

  test('is repaired by the sweeper after an older server saves a page', async () => {
    const site = await openQueryBlog()
    expect(await site.walk('kind=page')).toEqual([])
    await publishUnindexed(await openQueryBlog(site), 'about')
    await site.blog.sweeper.sweepOnce(0)
    expect(await site.walk('kind=page')).toEqual(['about'])
  })

  test('responds with 503 until the first backfill succeeds', async () => {
    const site = await openQueryBlog()
    await publishUnindexed(site, 'about')
    site.hooks.beforeQuery = (field) =>
      field === 'changed_int' ? Promise.reject(lost()) : undefined
    expect((await site.request('/api/posts?kind=page')).status).toBe(503)
    site.hooks.beforeQuery = undefined
    expect(await site.walk('kind=page')).toEqual(['about'])
  })
})

test('while a node is down, finding no public post is a 503 response', async () => {
  const { publish, riak, request, list, walk } = await openQueryBlog()
  await publish('about', { kind: 'page' })
  await publish('boats')
  expect(await list('kind=page')).not.toHaveProperty('incomplete')
  riak.setHealth(2, 3)
  for (const query of ['slug=none', 'tag=none', 'author=none', 'type=none']) {
    expect((await request(`/api/posts?${query}`)).status, query).toBe(503)
  }
  expect(await walk('slug=boats')).toEqual(['boats'])
  expect(await list('kind=page')).toMatchObject({ posts: [{ slug: 'about' }], incomplete: true })
  expect(await list('status=draft')).toMatchObject({ posts: [], incomplete: true })
})

test('while a node is down, an empty last page is marked incomplete', async () => {
  const { publish, riak, list } = await openQueryBlog()
  await publish('contact', { kind: 'page', author: 'Bo' })
  await publish('about', { kind: 'page', author: 'Ana' })
  const query = 'kind=page&author=ana&limit=1'
  const { next } = await list(query)
  riak.setHealth(2, 3)
  const last = await list(`${query}&cursor=${encodeURIComponent(next!)}`)
  expect(last).toEqual({ posts: [], next: null, incomplete: true })
})

describe('the tag filter', () => {
  let site: QueryBlog
  beforeAll(async () => {
    site = await openQueryBlog()
    await site.publish('one', { tags: ['sea'] })
    await site.publish('two', { tags: ['sea', 'land'] })
    await site.publish('three', { tags: ['land'], author: 'Bo' })
    await site.publish('comma', { tags: ['Land, Sea'] })
    await site.publish('about', { tags: ['legal'], kind: 'page' })
    await site.publish('draft', { tags: ['ocean'], status: 'draft' })
    const renames = { water: 'ocean', ocean: 'sea', land: 'sea', law: 'legal', a: 'b', b: 'a' }
    await site.blog.addTagRedirects(new Map(Object.entries(renames)))
  })

  test.each([
    ['follows a rename', 'tag=Ocean', 'two one'],
    ['follows a chain of renames', 'tag=water', 'two one'],
    ['follows the rename of a tag that only pages have', 'tag=law&kind=page', 'about'],
    ['ends a cycle of renames', 'tag=a', ''],
    ['prefers a former name that is in use again', 'tag=land', 'three two'],
    ['finds a draft that has a former name', 'tag=ocean&status=draft', 'draft'],
    ['matches any tag of a list', 'tag=water,land,none', 'three two one'],
    ['combines a list with other filters', 'tag=sea,land&author=bo', 'three'],
    ['prefers a tag that contains a comma to a list', 'tag=Land,%20Sea', 'comma'],
  ])('%s', async (_title, query, slugs) => {
    expect((await site.walk(`${query}&limit=1`)).join(' ')).toBe(slugs)
  })
})
