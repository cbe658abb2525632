import { expect, test, vi } from 'vitest'

import { OperationError } from '../../../../../src/common/errors.ts'
import { limits } from '../../../../../src/common/limits.ts'
import type { PostJson } from '../../../../../src/web/http/api/post-schemas.ts'
import { day, openQueryBlog } from '../../../../support/query-blog.ts'

const include = 'include=previous,next,related'

const toSlugs = ({ previous, next, related }: Partial<PostJson> = {}) => ({
  previous: previous && previous.slug,
  next: next && next.slug,
  related: related?.map(({ slug }) => slug),
})

/** Posts in three months, with hidden ones between them. */
async function openLinkedBlog() {
  const site = await openQueryBlog()
  const ids: Record<string, string> = {}
  for (let n = 1; n <= 7; n++) {
    const tags = n % 2 === 0 ? ['all', 'even'] : ['all']
    ids[`p${n}`] = (await site.publish(`p${n}`, { tags, publishedAt: day(10 * n) })).id
  }
  for (const [slug, fields] of Object.entries({
    draft: { status: 'draft' },
    unlisted: { unlisted: true },
    page: { kind: 'page' },
    scheduled: { publishedAt: '2099-01-01T00:00:00Z' },
  } as const))
    ids[slug] = (await site.publish(slug, { tags: ['even'], publishedAt: day(25), ...fields })).id
  /** Reads the links by id and by slug, which must agree. */
  async function readLinks(slug: string) {
    const byId = await site.request(`/api/posts/${ids[slug]}?${include}`)
    const links = toSlugs((await byId.json()) as PostJson)
    expect(toSlugs((await site.list(`slug=${slug}&${include}`)).posts[0])).toEqual(links)
    return links
  }
  async function outlastListingLag(): Promise<void> {
    site.clock.advance(limits.listingLagMs)
    await site.blog.changes.poll()
  }
  return { ...site, ids, readLinks, outlastListingLag }
}

test('the links are those of the built-in page, and name only listed posts', async () => {
  const { readLinks, request } = await openLinkedBlog()
  for (const slug of ['p1', 'p2', 'p3', 'p4', 'p7', 'unlisted']) {
    const html = await (await request(`/posts/${slug}`)).text()
    const findLink = (rel: string) =>
      new RegExp(`<a (?=[^>]*rel="${rel}")[^>]*href="/posts/(\\w+)"`).exec(html)?.[1] ?? null
    const cards = /<nav class="related".*?<\/nav>/s.exec(html)![0]
    const related = [...cards.matchAll(/href="\/posts\/(\w+)"/g)].map(([, each]) => each)
    const links = await readLinks(slug)
    expect(links, slug).toEqual({ previous: findLink('prev'), next: findLink('next'), related })
    expect(JSON.stringify(links)).not.toMatch(/draft|unlisted|page|scheduled/)
  }
  expect(await readLinks('p3')).toMatchObject({ previous: 'p2', next: 'p4' })
  expect(await readLinks('page')).toEqual({ previous: null, next: null, related: [] })
})

test('links are returned only on request, and only for one post', async () => {
  const { request, list, ids } = await openLinkedBlog()
  expect((await list('slug=p2')).posts[0]).not.toHaveProperty('next')
  expect(Object.keys((await list('slug=p2&fields=next')).posts[0]!)).toEqual(['id', 'next'])
  for (const path of ['/api/posts?include=next', '/api/tags/all?fields=title,related'])
    expect((await request(path)).status, path).toBe(400)
  expect((await request(`/api/posts/${ids['draft']}?${include}`)).status).toBe(404)
})

test.each(['this', 'another'])('cached links follow changes on %s server', async (server) => {
  const site = await openLinkedBlog()
  const writer = server === 'this' ? site : await openQueryBlog(site)
  const path = `/api/posts/${site.ids['p3']}?${include}`
  await site.outlastListingLag()
  await site.readLinks('p3')
  const pages = vi.spyOn(site.blog.listings, 'page')
  const headers = { 'if-none-match': (await site.request(path)).headers.get('etag')! }
  expect((await site.request(path, { headers })).status).toBe(304)
  await site.readLinks('p3')
  expect(pages).not.toHaveBeenCalled()

  await writer.edit(site.ids['p2']!, { status: 'draft' })
  await writer.publish('new', { tags: ['all'], publishedAt: day(31) })
  const withToken = await site.request(path, { headers: site.auth })
  expect(toSlugs((await withToken.json()) as PostJson).next).toBe('new')
  if (server === 'another') await site.blog.changes.poll()
  expect((await site.request(path, { headers })).status).toBe(200)
  const links = await site.readLinks('p3')
  expect(links).toMatchObject({ previous: 'p1', next: 'new' })
  expect(links.related).not.toContain('p2')
})

test('cached links expire when a scheduled post is due', async () => {
  const { clock, publish, readLinks, outlastListingLag } = await openLinkedBlog()
  const dueMs = clock.nowMs() + limits.listingLagMs + 500
  await publish('due', { publishedAt: new Date(dueMs).toISOString() })
  await outlastListingLag()
  expect((await readLinks('p7')).next).toBeNull()
  clock.advance(500)
  expect((await readLinks('p7')).next).toBe('due')
})

test('unreadable links get 503 instead of null', async () => {
  const { hooks, request, ids } = await openLinkedBlog()
  const unsettled = new OperationError('BLOG_UNSETTLED', 'Nodes are recovering.')
  hooks.beforeGet = ({ key }) => (key.startsWith('month/') ? Promise.reject(unsettled) : undefined)
  for (const path of [`/api/posts/${ids['p3']}?`, '/api/posts?slug=p3&']) {
    expect((await request(path + include)).status).toBe(503)
    expect((await request(path)).status).toBe(200)
  }
})

test.each(['PUT', 'PATCH'])('a %s of a post with its links saves nothing', async (method) => {
  const { request, auth, ids, edit } = await openLinkedBlog()
  await edit(ids['p3']!, { author: 'Ann and Bo', body: '![A](/a.png)\n\nText. <!-- Note -->' })
  const path = `/api/posts/${ids['p3']}`
  const send = (body: string) => {
    const headers = { ...auth, 'content-type': 'application/json', 'if-match': '*' }
    return request(path, { method, headers, body })
  }
  for (const headers of [auth, {}]) {
    const read = await request(`${path}?${include}&featuredImage=separate`, { headers })
    const post = (await read.json()) as PostJson
    expect(await (await send(JSON.stringify(post))).json()).toHaveProperty(
      'revision',
      post.revision,
    )
  }
  for (const name of ['minutes', 'featuredImage', 'previous', 'next', 'related'])
    expect(await (await send(`{"title":"T","${name}":null}`)).text()).toContain('is read-only')
})
