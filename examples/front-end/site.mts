/** The pages. They call the API without a token, so they can show only what is public. */

import { readFileSync } from 'node:fs'
import { Hono, type Context } from 'hono'
import { html } from 'hono/html'
import { HTTPException } from 'hono/http-exception'

import type { paths } from './api.js'
import { ApiError, notFound, unavailable, unwrap, type Api, type Schemas } from './client.mts'
import { commentSection, createForms, type Env } from './forms.mts'
import * as view from './views.mts'

const style = readFileSync(new URL('style.css', import.meta.url), 'utf8')

const limit = 5
/** The blog lists no more, whatever `total` is. */
const searchResultsMax = 1_000
const cardFields =
  'title,slug,kind,publishedAt,authors,tags,tagNames,section,pinned,excerpt,minutes,cover,featuredImage'
/** Images then load from the blog, links stay on this site, and the cover is not shown twice. */
const htmlOptions = { urls: 'media', featuredImage: 'separate' } as const

const readPage = (c: Context) => Number(c.req.query('page') ?? 1)
const mayLackPosts = (found: Schemas['Posts']) => Boolean(found.incomplete || found.unread?.length)

export function createSite(api: Api, token: string): Hono<Env> {
  const site = new Hono<Env>()
  const readSettings = () => unwrap(api.GET('/api/settings'))
  const readPosts = (query: NonNullable<paths['/api/posts']['get']['parameters']['query']>) =>
    unwrap(api.GET('/api/posts', { params: { query } }))
  const readTags = () => unwrap(api.GET('/api/tags'))
  const readAuthors = () => unwrap(api.GET('/api/authors'))

  async function listPosts(c: Context, filter: { tag?: string; author?: string }) {
    const page = readPage(c)
    const query = { ...filter, page, limit, total: true, fields: cardFields }
    const isFront = page === 1 && c.req.path === '/'
    const [found, pinned, { timeZone }] = await Promise.all([
      readPosts(query),
      isFront ? readPosts({ pinned: true, limit, fields: cardFields }) : undefined,
      readSettings(),
    ])
    const isMissing = found.posts.length === 0 && !found.next && !mayLackPosts(found)
    if (isMissing && !isFront) throw notFound()
    const posts = new Map([...(pinned?.posts ?? []), ...found.posts].map((post) => [post.id, post]))
    const cards = [...posts.values()].map((post) => view.card(post, timeZone))
    return html`${view.list(cards, mayLackPosts(found))} ${view.pager(c, found, page, limit)}`
  }

  site.get('/', async (c) => view.render(c, 'Latest posts', await listPosts(c, {})))

  // Links in posts use the blog's own path.
  site.on('GET', ['/tags/:tag', '/tag/:tag'], async (c) => {
    const tag = c.req.param('tag')
    const [posts, others, { tags }] = await Promise.all([
      listPosts(c, { tag }),
      readPosts({ excludeTag: tag, limit: 3, view: 'summary' }),
      readTags(),
    ])
    const { name = tag, profile } = tags.find((each) => each.tag === tag) ?? {}
    const content = html`${view.profile(profile)} ${view.searchForm(tags, '', tag)} ${posts}
    ${view.titles('On other topics', others.posts)}`
    return view.render(c, name, content)
  })

  site.get('/authors', async (c) => view.render(c, 'Authors', view.authors(await readAuthors())))

  site.get('/authors/:author', async (c) => {
    const author = c.req.param('author')
    const [posts, { authors }] = await Promise.all([listPosts(c, { author }), readAuthors()])
    const { name = author, profile } = authors.find(({ slug }) => slug === author) ?? {}
    return view.render(c, name, html`${view.profile(profile)} ${posts}`)
  })

  site.get('/search', async (c) => {
    const { q = '', tag = '' } = c.req.query()
    const [{ tags }, { timeZone }] = await Promise.all([readTags(), readSettings()])
    const form = view.searchForm(tags, q, tag)
    if (!q.trim()) return view.render(c, 'Search', form)
    const page = readPage(c)
    const query = { q, ...(tag && { tag }), page, limit }
    const found = await unwrap(api.GET('/api/search', { params: { query } }))
    if (page > 1 && found.posts.length === 0 && !found.next && found.isWhole) throw notFound()
    const total = Math.min(found.total, searchResultsMax)
    const cards = found.posts.map((post) => view.card(post, timeZone, post.snippet))
    const content = html`${form}
    ${found.meant && view.notice(`Showing results for “${found.meant}”.`)}
    ${found.isLoose && view.notice('No post matches every term.')}
    ${view.list(cards, !found.isWhole)} ${view.pager(c, { ...found, total }, page, limit)}`
    return view.render(c, 'Search', content)
  })

  site.get('/events', async (c) => {
    const { timeZone, kinds } = await readSettings()
    if (!kinds.some(({ name }) => name === 'event'))
      return view.render(c, 'Upcoming events', view.list([], false))
    // Whole minutes let the blog cache the response.
    const now = new Date(new Date().setSeconds(0, 0)).toISOString()
    const page = readPage(c)
    const upcoming = { type: 'event', data: { 'startDate[gte]': now }, order: 'data.startDate' }
    const query = { ...upcoming, page, limit, total: true, fields: 'title,slug,kind,data' }
    const found = await readPosts(query)
    if (page > 1 && found.posts.length === 0 && !mayLackPosts(found)) throw notFound()
    const cards = found.posts.map((post) => view.eventCard(post, timeZone))
    const content = html`${view.list(cards, mayLackPosts(found))}
    ${view.pager(c, found, page, limit)}`
    return view.render(c, 'Upcoming events', content)
  })

  // The paths are those of the blog, so that one rule in its proxy redirects every link.
  site.on('GET', ['/posts/:slug', '/pages/:slug'], async (c) => {
    const slug = c.req.param('slug')
    const query = { slug, include: 'previous,next,related', ...htmlOptions }
    const [found, { timeZone }, authors] = await Promise.all([
      readPosts(query),
      readSettings(),
      // The post is still useful without the profiles.
      api.GET('/api/authors'),
    ])
    const [post] = found.posts
    if (!post) throw mayLackPosts(found) ? unavailable() : notFound()
    if (post.slug !== slug || !c.req.path.startsWith(`/${post.kind}s/`)) {
      // A former slug can become current again, so browsers must not cache the redirect.
      c.header('cache-control', 'no-cache')
      return c.redirect(view.postPath(post), 301)
    }
    if (post.unlisted) c.header('x-robots-tag', 'noindex')
    const content = html`${view.article(post, timeZone)}
    ${view.authorProfiles(post, authors.data?.authors ?? [])} ${view.links(post)}
    ${post.kind === 'post' && (await commentSection(c, api, post, timeZone))}`
    return view.render(c, post.title, content, view.postHead(post))
  })

  site.get('/preview/:id', async (c) => {
    c.header('cache-control', 'private, no-store')
    c.header('x-robots-tag', 'noindex')
    const query = { key: c.req.query('key') ?? '', ...htmlOptions }
    const [{ post, isPublic }, { timeZone }] = await Promise.all([
      unwrap(api.GET('/api/posts/{id}/preview', { params: { path: c.req.param(), query } })),
      readSettings(),
    ])
    if (isPublic) return c.redirect(view.postPath(post))
    const notice = view.notice('This is a preview of an unpublished post.')
    return view.render(c, post.title, html`${notice} ${view.article(post, timeZone)}`)
  })

  site.get('/style.css', (c) => c.body(style, 200, { 'content-type': 'text/css' }))
  site.route('/', createForms(api, token))

  site.notFound((c) => view.renderError(c, notFound()))
  site.onError((error, c) => {
    if (error instanceof HTTPException) return error.getResponse()
    return view.renderError(c, error instanceof ApiError ? error : unavailable({ cause: error }))
  })
  return site
}
