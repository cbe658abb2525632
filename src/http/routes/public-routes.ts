/** The public routes. Those registered with `page` use the page cache. */

import type { Context, Hono } from 'hono'

import { authorKey } from '../../../buckets/names.ts'
import { StoreError } from '../../kernel/errors.ts'
import type { Page } from '../cache/cached-page.ts'
import { pageNumber, isMeantByQuery, oldQuery } from '../cache/page-key.ts'
import { mailPath, subscriptionPath } from '../comments/mail-link.ts'
import { createSenders } from '../comments/own-comments.ts'
import { webmentionPath, tagAsked, tagPath, authorPath } from '../urls/links.ts'
import type { Web } from '../context/app-context.ts'
import { atomFeed } from '../feeds/atom.ts'
import { readFeed, type Feed } from '../feeds/feed-source.ts'
import { jsonFeed } from '../feeds/json-feed.ts'
import { rssFeed } from '../feeds/rss.ts'
import { sitemapIndex, robotsText, sitemapOfSite, sitemapOfYear } from '../feeds/sitemap.ts'
import { aboutPage, ownWords } from '../pages/about.tsx'
import { archivePage, yearPage, monthPage } from '../pages/archive.tsx'
import { frontAwayPage, missingPage } from '../pages/error-pages.tsx'
import { homePage } from '../pages/home.tsx'
import {
  authorPage,
  tagsPage,
  tagPage,
  authorName,
  nameOfTag,
  tagAlike,
} from '../pages/listings.tsx'
import { subscribePage } from '../pages/subscribe.tsx'
import type { Env } from '../request/env.ts'
import { isUnreachable } from '../request/problem.ts'
import type { CommentBudgets } from '../request/sender.ts'
import { showCommentEdit, receiveCommentEdit } from './comment-edit.tsx'
import { receiveComment, answerStamp } from './comment-post.tsx'
import { showMailChoices, receiveMailChoice } from './mail-choices.ts'
import { meantBy } from './old-addresses.ts'
import {
  pageOfSlug,
  answerPreview,
  feedOfComments,
  backToComments,
  pageOfComment,
  aliasPage,
  redirectPage,
} from './post-routes.tsx'
import { Askers, answerSearch, openSearchDescription } from './search-routes.tsx'
import { subscribeHandler, showSubscription, receiveSubscription } from './subscriptions.tsx'
import { mentionHandler } from './webmention.ts'

type MakePage<P extends string> = (c: Context<Env, P>, isOwn: boolean) => Promise<Page>

export function routePublic(app: Hono<Env>, web: Web, budgets: CommentBudgets): void {
  const page = <P extends string>(path: P, make: MakePage<P>): void => {
    app.get(path as string, web.pages.cached(make))
  }

  app.get('/', (c) => answerHome(web, c))
  app.get('/about', (c) => answerAbout(web, c))
  page('/archive', () => archivePage(web))
  page('/archive/:year{\\d{4}}', (c) => yearPage(web, c.req.param('year')))
  page('/archive/:year{\\d{4}}/:month{(?:0[1-9]|1[0-2])}', (c) =>
    monthPage(web, `${c.req.param('year')}-${c.req.param('month')}`, pageNumber(c.req.url)),
  )
  page('/tags', () => tagsPage(web))
  page('/tags/:tag', (c) =>
    pageOfTag(web, c.req.param('tag'), '', (tag) => tagPage(web, tag, pageNumber(c.req.url))),
  )
  page('/tags/:tag/subscribe', (c) =>
    pageOfTag(web, c.req.param('tag'), '/subscribe', (tag) => tagSubscribePage(web, tag)),
  )
  page('/authors/:author', (c) =>
    pageOfAuthor(c.req.param('author'), '', (key) => authorPage(web, key, pageNumber(c.req.url))),
  )

  for (const format of feedFormats) {
    const file = `/${format[0]}` as const
    page(file, () => siteFeed(web, format))
    page(`/tags/:tag${file}`, (c) =>
      pageOfTag(web, c.req.param('tag'), file, (tag) => tagFeed(web, tag, format)),
    )
    page(`/authors/:author${file}`, (c) =>
      pageOfAuthor(c.req.param('author'), file, (key) => authorFeed(web, key, format)),
    )
  }
  page('/sitemap.xml', () => sitemapIndex(web))
  page('/:file{sitemap-(?:site|\\d{4})(?:-[1-9]\\d{0,4})?\\.xml}', (c) =>
    sitemapPart(web, c.req.param('file')),
  )
  page('/robots.txt', () => Promise.resolve(robotsText(web)))

  page('/posts/:slug', (c, isOwn) => pageOfSlug(web, 'post', c, isOwn))
  page('/pages/:slug', (c, isOwn) => pageOfSlug(web, 'page', c, isOwn))
  app.get('/preview/:id{[0-7][0-9A-HJKMNP-TV-Z]{25}}', (c) =>
    answerPreview(web, c, c.req.param('id')),
  )

  const askers = new Askers()
  app.get('/search', (c) => answerSearch(web, c, askers))
  page('/opensearch.xml', () => openSearchDescription(web))

  const senders = createSenders()
  const comment = '/posts/:slug/comments/:id{[0-9A-Z]{26}}'
  page('/posts/:slug/comments.atom', (c) => feedOfComments(web, c.req.param('slug')))
  page('/posts/:slug/comments', (c) => backToComments(c.req.param('slug')))
  page(comment, (c, isOwn) => pageOfComment(web, c, isOwn))
  app.post('/posts/:slug/comments', (c) => receiveComment(web, c, budgets, senders))
  app.get('/posts/:slug/comments/stamp', (c) => answerStamp(web, c))
  app.get(`${comment}/edit`, (c) => showCommentEdit(web, c))
  app.post(`${comment}/edit`, (c) => receiveCommentEdit(web, c, budgets))
  app.post(webmentionPath, mentionHandler(app, web, budgets))

  app.get(mailPath, (c) => showMailChoices(web, c))
  app.post(mailPath, (c) => receiveMailChoice(web, c))
  page('/subscribe', () => subscribePage(web))
  app.post('/subscribe', subscribeHandler(web))
  app.get(subscriptionPath, (c) => showSubscription(web, c))
  app.post(subscriptionPath, (c) => receiveSubscription(web, c))
}

// Handlers of the front page, tags, authors, feeds and sitemaps.

/** Loads the tag aliases only if the URL looks like a tag URL. */
export async function tagsNamedIn(web: Web, address: string): Promise<ReadonlyMap<string, string>> {
  return /tag|categor|topic|label|feeds\//i.test(address) ? web.blog.tagRedirects() : new Map()
}

async function answerHome(web: Web, c: Context<Env>): Promise<Response> {
  const { pathname, search, searchParams } = new URL(c.req.url)
  const old = oldQuery(pathname + search)
  if (old !== undefined) return web.pages.cached(() => aliasPage(web, [old], []))(c)
  if (isMeantByQuery(pathname + search)) {
    return c.redirect(meantBy(searchParams, await tagsNamedIn(web, search)), 301)
  }
  const number = pageNumber(c.req.url)
  try {
    return await web.pages.cached(() => homePage(web, number))(c)
  } catch (error) {
    if (number > 1 || !isUnreachable(error)) throw error
    return web.pages.once(c, frontAwayPage(web, error))
  }
}

async function answerAbout(web: Web, c: Context<Env>): Promise<Response> {
  try {
    return await web.pages.cached(() => aboutPage(web))(c)
  } catch (error) {
    // For minutes after a node failure, the store cannot confirm that no custom about page exists.
    const isUnsettled = error instanceof StoreError && error.code === 'BLOG_UNSETTLED'
    const words = isUnsettled ? await ownWords(web) : undefined
    if (words === undefined) throw error
    return web.pages.privately(c, words)
  }
}

export type FeedFormat = readonly [file: string, show: (web: Web, feed: Feed) => Page]

const feedFormats: readonly FeedFormat[] = [
  ['feed.atom', atomFeed],
  ['feed.rss', (_web, feed) => rssFeed(feed)],
  ['feed.json', jsonFeed],
]

/** @param requested - a tag in any spelling, including another platform's slug for it. */
async function pageOfTag(
  web: Web,
  asked: string,
  suffix: string,
  show: (tag: string) => Promise<Page>,
): Promise<Page> {
  const tag = tagAsked(asked)
  if (tag === undefined) return missingPage(web, [])
  if (tag !== asked) return redirectPage(tagPath(tag) + suffix, [])
  const page = await show(tag)
  const alike = page.status === 404 ? await tagAlike(web, tag) : undefined
  if (alike === undefined) return page
  return redirectPage(tagPath(alike) + suffix, [...page.dependsOn, 'tags', 'settings'])
}

async function tagFeed(web: Web, tag: string, [file, show]: FeedFormat): Promise<Page> {
  const path = tagPath(tag)
  const at = { path, self: `${path}/${file}`, title: await nameOfTag(web, tag) }
  const feed = await readFeed(web, { kind: 'tag', tag }, at)
  return feed.entries.length === 0 ? missingPage(web, feed.dependsOn) : show(web, feed)
}

/**
 * Serves `/tags/ci/cd`, which some proxies decode from `/tags/ci%2Fcd`. A redirect would loop.
 *
 * @param path - decoded, without a slash at either end.
 * @returns undefined where there is no such tag.
 */
export async function slashedTagPage(
  web: Web,
  path: string,
  number: number,
): Promise<Page | undefined> {
  const [, asked = '', file] = /^tags\/(.+?)(?:\/(feed\.\w+))?$/s.exec(path) ?? []
  const tag = asked.includes('/') ? tagAsked(asked) : undefined
  const format = feedFormats.find(([name]) => name === file)
  if (tag === undefined || (file !== undefined && format === undefined)) return undefined
  const found = await (format ? tagFeed(web, tag, format) : tagPage(web, tag, number))
  return found.status === 200 ? found : undefined
}

async function tagSubscribePage(web: Web, tag: string): Promise<Page> {
  const shown = await tagPage(web, tag, 1)
  if (shown.status !== 200) return shown
  return subscribePage(web, { key: tag, name: await nameOfTag(web, tag) })
}

/** @param requested - an author's name in any spelling. */
async function pageOfAuthor(
  asked: string,
  suffix: string,
  show: (author: string) => Promise<Page>,
): Promise<Page> {
  const author = authorKey(asked.normalize('NFC'))
  const isKey = author === asked || author === ''
  return isKey ? show(author) : redirectPage(authorPath(author) + suffix, [])
}

async function authorFeed(web: Web, author: string, [file, show]: FeedFormat): Promise<Page> {
  const title = await authorName(web, author)
  if (title === undefined) return missingPage(web, ['listing:all'])
  const path = authorPath(author)
  const at = { path, self: `${path}/${file}`, title }
  return show(web, await readFeed(web, { kind: 'author', author }, at))
}

async function siteFeed(web: Web, [file, show]: FeedFormat): Promise<Page> {
  return show(web, await readFeed(web, { kind: 'all' }, { path: '/', self: `/${file}` }))
}

/** @param name - `sitemap-site.xml`, `sitemap-2024.xml`, `sitemap-2024-2.xml`. */
function sitemapPart(web: Web, name: string): Promise<Page> {
  const [, part = '', file = '1'] = name.split(/[-.]/)
  const number = file === 'xml' ? 1 : Number(file)
  return part === 'site' ? sitemapOfSite(web, number) : sitemapOfYear(web, part, number)
}
