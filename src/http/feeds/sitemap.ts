/**
 * `/robots.txt` and the sitemaps: `/sitemap.xml` (the index), `/sitemap-YYYY.xml` (a year's posts) and
 * `/sitemap-site.xml` (everything else). Long files continue in `-2.xml` and so on.
 *
 * `lastmod` is included only if it is known without reading all posts. A wrong value would make crawlers miss changes.
 */

import { limits } from '../../kernel/limits.ts'
import type { PostEntry, PostView } from '../../store/blog/blog.ts'
import type { Page } from '../cache/cached-page.ts'
import { isoSeconds } from '../i18n/locale.ts'
import { monthPath, pagePath, postPath, tagPath } from '../urls/links.ts'
import { monthDependencies } from '../pages/archive.tsx'
import { missingPage } from '../pages/error-pages.tsx'
import type { LayoutData } from '../page-data/layout-data.ts'
import type { AppContext } from '../context/app-context.ts'
import { feedHeaders } from './atom.ts'
import { xmlText as x } from './feed-source.ts'
import { OperationError } from '../../kernel/errors.ts'
import { proportionalPace, type Pace } from '../../kernel/background-pace.ts'
import { toBatches, waitAtMost } from '../../kernel/async.ts'
import { compareText } from '../../kernel/text.ts'

/* Static pages appear in no listing, so they are found by one full scan of all posts and then by incremental scans. */

/** How long a request waits for the initial scan. */
const sitemapWaitMs = 10_000

type SitePage = Pick<PostView, 'id' | 'slug' | 'kind' | 'updatedAt'> & {
  /** Epoch ms of its publication. */
  readonly shownFromMs: number
}

interface SitemapState {
  readonly pages: Map<string, SitePage>
  /** All changes before this epoch time have been scanned. */
  sinceMs: number
  /** The time of the last restore that the scan covers. */
  restoredMs?: number
  resetAtMs?: number
  /** Recently changed posts and their change times. Scans overlap, and the next one skips these. */
  recentChanges: ReadonlyMap<string, number>
  reading?: Promise<void>
}

const stateByBlog = new WeakMap<AppContext['blog'], SitemapState>()

/** @returns published and scheduled pages. @throws OperationError `BLOG_TIMEOUT` during a long initial scan. */
async function sitePages(web: AppContext): Promise<readonly SitePage[]> {
  const { blog, clock } = web
  const state: SitemapState = stateByBlog.get(blog) ?? {
    pages: new Map(),
    sinceMs: 0,
    recentChanges: new Map(),
  }
  stateByBlog.set(blog, state)
  state.reading ??= scanChanges(web, state, proportionalPace(clock).pace).finally(() => {
    delete state.reading
  })
  let failure: unknown = new OperationError('BLOG_TIMEOUT', 'The sitemap is still being built.')
  const waited = await waitAtMost(clock, sitemapWaitMs, state.reading, (error) => {
    failure = error
  })
  if (waited.kind === 'trailing') throw failure
  return [...state.pages.values()].sort((a, b) => compareText(a.slug, b.slug))
}

async function scanChanges(
  { blog, clock }: AppContext,
  state: SitemapState,
  pace: Pace,
): Promise<void> {
  const startMs = clock.nowMs()
  const recentChanges = new Map<string, number>()
  const { lateSinceMs = Infinity } = blog.ring.state()
  const resetAtMs = await blog.localState.resetAtMs()
  if (resetAtMs > (state.resetAtMs ?? 0)) {
    state.resetAtMs = resetAtMs
    state.pages.clear()
    state.recentChanges = new Map()
    state.sinceMs = 0
  }
  const restoredMs = await blog.postScan.restoredAtMs()
  if (restoredMs > (state.restoredMs ?? 0)) state.sinceMs = 0
  const sinceMs = Math.min(state.sinceMs - limits.sweepOverlapMs, lateSinceMs)
  for await (const changes of blog.postScan.changedSince(sinceMs)) {
    const changedMs = new Map(changes.map((each) => [each.id, each.changedMs]))
    for (const [id, atMs] of changedMs) {
      if (state.recentChanges.get(id) !== atMs) continue
      recentChanges.set(id, atMs)
      changedMs.delete(id)
    }
    for (const ids of toBatches([...changedMs.keys()], limits.sweepBatch)) {
      const found = await pace(() => blog.postScan.readMany(ids))
      for (const { post } of found.values()) {
        const isPublished = post.status === 'published' && post.unlisted !== true
        if (post.kind !== 'page' || !isPublished) state.pages.delete(post.id)
        else state.pages.set(post.id, asPage(post))
        const atMs = changedMs.get(post.id) ?? 0
        if (atMs >= startMs - limits.sweepOverlapMs) recentChanges.set(post.id, atMs)
      }
    }
  }
  state.sinceMs = startMs
  state.restoredMs = Math.max(state.restoredMs ?? 0, restoredMs)
  state.recentChanges = recentChanges
}

function asPage({ id, slug, kind, updatedAt, publishedAt }: PostView): SitePage {
  return { id, slug, kind, updatedAt, shownFromMs: Date.parse(publishedAt ?? updatedAt) }
}

/** The protocol allows 50,000 URLs per file. The margin covers posts that are added after counting. */
const urlsPerFile = 45_000

const namespace = 'http://www.sitemaps.org/schemas/sitemap/0.9'
/** The protocol's limit. */
const urlsMax = 50_000

function xmlPage(
  { nextPublicationMs: expiresAtMs }: Pick<LayoutData, 'nextPublicationMs'>,
  lines: readonly string[],
  dependsOn: readonly string[],
  isMissing: boolean = false,
): Page {
  return {
    status: 200,
    headers: feedHeaders('application/xml; charset=utf-8', isMissing),
    isMissing,
    body: ['<?xml version="1.0" encoding="utf-8"?>', ...lines, ''].join('\n'),
    dependsOn,
    expiresAtMs,
  }
}

const entry = (
  web: AppContext,
  element: 'sitemap' | 'url',
  path: string,
  changed: string | undefined,
): string => {
  const lastmod = changed === undefined ? '' : `<lastmod>${isoSeconds(changed)}</lastmod>`
  return `<${element}><loc>${x(web.links.absolute(path))}</loc>${lastmod}</${element}>`
}

interface SitemapUrl {
  readonly path: string
  /** ISO 8601. Undefined if finding it would require reading all posts. */
  readonly changed?: string | undefined
}

/** The nth file of a part of the sitemap; the first has no number. */
function fileName(part: string, file: number): string {
  return file > 1 ? `/sitemap-${part}-${file}.xml` : `/sitemap-${part}.xml`
}

function urlSet(web: AppContext, addresses: readonly SitemapUrl[]): readonly string[] {
  return [
    `<urlset xmlns="${namespace}">`,
    ...addresses.map(({ path, changed }) => entry(web, 'url', path, changed)),
    '</urlset>',
  ]
}

export async function sitemapIndex(web: AppContext): Promise<Page> {
  const site = await listSiteUrls(web)
  const { months } = site
  const years = [...new Set(months.map(({ month }) => month.slice(0, 4)))].sort().reverse()
  const files = Math.ceil(site.addresses.length / urlsPerFile)
  return xmlPage(
    site,
    [
      `<sitemapindex xmlns="${namespace}">`,
      ...Array.from({ length: files }, (_, at) =>
        entry(web, 'sitemap', fileName('site', at + 1), at === 0 ? site.changed : undefined),
      ),
      ...years.flatMap((year) =>
        splitYear(months, year).map((_, at) =>
          entry(web, 'sitemap', fileName(year, at + 1), undefined),
        ),
      ),
      '</sitemapindex>',
    ],
    ['months', ...site.dependsOn],
    months.length === 0,
  )
}

interface MonthCount {
  /** `yyyy-mm`. */
  readonly month: string
  readonly count: number
}

/** Lists every URL except posts: the home page, static pages, tags, months, years and their pagination. */
async function listSiteUrls(web: AppContext) {
  const { listings } = web.blog
  const layout = await web.layoutCache.load()
  const { newest, settings } = layout
  const [tags, months, all, allPages] = await Promise.all([
    listings.tags(),
    listings.months(settings.timeZone),
    listings.page({ kind: 'all' }, { limit: 1 }),
    sitePages(web),
  ])
  const nowMs = web.clock.nowMs()
  const pages = allPages.filter(({ shownFromMs }) => shownFromMs <= nowMs)
  const later = [layout.nextPublicationMs ?? Infinity, ...allPages.map((page) => page.shownFromMs)]
  const nextMs = Math.min(...later.filter((each) => each > nowMs))
  const isEmpty = newest.length === 0
  const [changed] = newest.map(({ updatedAt }) => updatedAt).toSorted((a, b) => (a > b ? -1 : 1))
  const paths = [
    ...(isEmpty ? [] : ['/archive', '/tags']),
    ...(settings.about === '' && settings.colophon === '' ? [] : ['/about']),
    ...listPagePaths('/', all.total, limits.homePosts).slice(1),
    ...tags.flatMap(({ tag, count }) => listPagePaths(tagPath(tag), count, limits.listingPosts)),
    ...new Set(months.map(({ month }) => `/archive/${month.slice(0, 4)}`)),
    ...months.flatMap(({ month, count }) =>
      listPagePaths(monthPath(month), count, limits.listingPosts),
    ),
  ]
  const addresses: readonly SitemapUrl[] = [
    { path: '/', changed },
    ...pages.map((page) => ({ path: postPath(page), changed: page.updatedAt })),
    ...paths.map((path) => ({ path })),
  ]
  return {
    addresses,
    changed,
    months,
    dependsOn: ['tags', 'months', 'settings', 'listing:all'],
    nextPublicationMs: nextMs === Infinity ? undefined : nextMs,
    isEmpty: isEmpty && pages.length === 0,
  }
}

/** Returns the path of every page of a listing. */
function listPagePaths(path: string, posts: number, postsEach: number): readonly string[] {
  const count = Math.max(1, Math.ceil(posts / postsEach))
  return Array.from({ length: count }, (_, at) => pagePath(path, at + 1))
}

/** @param file - the 1-based file number. */
export async function siteSitemap(web: AppContext, file: number): Promise<Page> {
  const site = await listSiteUrls(web)
  const { addresses, dependsOn, isEmpty } = site
  const from = (file - 1) * urlsPerFile
  const fileUrls = addresses.slice(from, from + urlsPerFile)
  if (fileUrls.length === 0) return missingPage(web, dependsOn)
  return xmlPage(site, urlSet(web, fileUrls), dependsOn, isEmpty)
}

/** A 1-based page range in a month's listing, with `apiLimitMax` posts per page. `to` may be Infinity. */
interface PageRange {
  readonly month: string
  readonly from: number
  readonly to: number
}

/** Divides a year's posts into files by their counts alone, so that the index and each file agree without reading. */
function splitYear(months: readonly MonthCount[], year: string): readonly (readonly PageRange[])[] {
  const files: PageRange[][] = [[]]
  const pagesMax = Math.floor(urlsPerFile / limits.apiLimitMax)
  let capacity = pagesMax
  for (const { month, count } of months.filter((each) => each.month.startsWith(`${year}-`))) {
    let left = Math.max(1, Math.ceil(count / limits.apiLimitMax))
    for (let from = 1; left > 0;) {
      if (capacity === 0) {
        files.push([])
        capacity = pagesMax
      }
      const taken = Math.min(left, capacity)
      left -= taken
      capacity -= taken
      files.at(-1)?.push({ month, from, to: left === 0 ? Infinity : from + taken - 1 })
      from += taken
    }
  }
  return files
}

async function readPageRange(
  web: AppContext,
  timeZone: string,
  { month, from, to }: PageRange,
): Promise<readonly PostEntry[]> {
  const entries: PostEntry[] = []
  for (let page = from; page <= to; page++) {
    // Crossposts are listed in their original site's sitemap.
    const at = { limit: limits.apiLimitMax, page, isHomeOnly: true }
    const listing = await web.blog.listings.page({ kind: 'month', month, timeZone }, at)
    entries.push(...listing.entries)
    if (listing.next === null) break
  }
  return entries
}

/** @param file - the 1-based file number. */
export async function yearSitemap(web: AppContext, year: string, file: number): Promise<Page> {
  const layout = await web.layoutCache.load()
  const { timeZone } = layout.settings
  const months = await web.blog.listings.months(timeZone)
  const ranges = splitYear(months, year)[file - 1] ?? []
  if (ranges.length === 0) return missingPage(web, ['months', 'settings'])
  const addresses: SitemapUrl[] = []
  for (const range of ranges) {
    for (const post of await readPageRange(web, timeZone, range)) {
      addresses.push({ path: postPath(post), changed: post.updatedAt })
    }
  }
  return xmlPage(layout, urlSet(web, addresses.slice(0, urlsMax)), [
    'months',
    'settings',
    ...new Set(ranges.flatMap(({ month }) => monthDependencies(month, timeZone))),
  ])
}

export function robotsText(web: AppContext): Page {
  return {
    status: 200,
    headers: feedHeaders('text/plain; charset=utf-8'),
    // Search results and pages for one visitor are not to be indexed.
    body: [
      'User-agent: *',
      'Disallow: /admin',
      'Disallow: /api/',
      'Disallow: /search',
      ...['reply', 'comment', 'comments', 'preview'].map((name) => `Disallow: /*?${name}=`),
      '',
      `Sitemap: ${web.links.absolute('/sitemap.xml')}`,
      '',
    ].join('\n'),
    dependsOn: [],
  }
}
