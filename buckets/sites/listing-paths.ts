/**
 * The paths of listings, and the conventional paths that other blog platforms give them, such as `/rss.xml` and
 * `/category/news`. The server redirects those, and an import rewrites links to them.
 *
 * A generator's paths belong in its site reader: those listed here serve sources without a configuration, and blogs
 * that were imported before feed redirects were stored.
 */

import { isBlank } from '../../src/common/encoding/text.ts'
import { limits } from '../../src/common/limits.ts'
import { tagKey } from '../names.ts'
import type { FeedRedirect } from './feed-redirects.ts'

export function tagPath(tag: string): string {
  // defence: tag-url-encoding
  return `/tags/${encodeURIComponent(tag)}`
}

/** Normalises a tag from a URL to its key. Undefined if it cannot be a valid tag. */
export function parseTagSegment(text: string): string | undefined {
  const key = tagKey(text)
  // Lower-casing can make a string longer.
  return isBlank(text) || key.length > limits.tagCharsMax * 4 ? undefined : key
}

export const authorPath = (key: string): string => `/authors/${encodeURIComponent(key)}`

export const feedPath = ({ tag, format }: FeedRedirect): string =>
  `${tag === undefined ? '' : tagPath(tag)}/feed.${format}`

const legacyPathsByTarget: Readonly<Record<string, readonly string[]>> = {
  // WordPress, Jekyll, Blogger, Movable Type.
  '/feed.atom': [
    ...['atom', 'atom.xml', 'feed.xml', 'feed/atom', 'feeds/posts/default', 'feed/index'],
    ...['blog/feed.xml', 'blog/atom.xml', 'feeds/all.atom.xml', 'wp-atom.php'],
  ],
  // WordPress, Hugo, Ghost, Hexo, Gatsby, Wix, Pelican.
  '/feed.rss': [
    ...['feed', 'rss', 'rss.xml', 'rss2.xml', 'index.xml', 'index.rss', 'feed/rss', 'feed/rss2'],
    ...['wp-rss2.php', 'wp-feed.php', 'blog-feed.xml', 'feeds/all.rss.xml'],
    ...['feed.php', 'blog/feed', 'blog/rss', 'blog/rss.xml', 'blog/index.xml', 'posts/index.xml'],
    ...['podcast.xml', 'podcast.rss', 'podcast/feed', 'podcast/index.xml', 'feed/mp3'],
  ],
  '/feed.json': ['feed/json', 'index.json'],
  '/sitemap.xml': ['sitemap', 'sitemap_index.xml', 'sitemap-index.xml', 'wp-sitemap.xml'],
  '/': ['index.html', 'index.htm', 'index.php', 'home', 'blog', 'posts'],
  '/archive': ['archive', 'archives', 'archive.html', 'archives.html', 'blog/archive'],
  '/tags': ['tags', 'tag', 'categories', 'category', 'topics', 'tags.html'],
  '/about': ['about', 'about.html', 'about-me', 'about/me'],
}

const redirects: ReadonlyMap<string, string> = new Map(
  Object.entries(legacyPathsByTarget).flatMap(([path, names]) => names.map((name) => [name, path])),
)

const feedSuffix = String.raw`(/feed/json|(?:/feed)?/(?:feed|rss2?|rdf|atom|(?:index|feed|rss2?|atom)\.(?:xml|rss|atom|json)))?$`
/** WordPress nests categories: the last one is used. Blogger has `search/label`, Tumblr `tagged`, Pelican `.html`. */
const tagPattern = new RegExp(
  String.raw`^(?:blog/)?(?:tags?|category|categories|topics?|labels?|search/label|tagged)/((?:[^/]+/)*?)(?!index\.xml)([^/]+?)(?:\.html)?${feedSuffix}`,
)
/** Tag feeds of Blogger and Pelican. */
const tagFeedPattern = /^feeds\/(?:posts\/default\/-\/([^/]+)|([^/]+)\.atom\.xml)$/
/** WordPress and Ghost. */
const authorPattern = new RegExp(String.raw`^authors?/([\p{L}\p{N}_-]+)${feedSuffix}`, 'u')
const datePattern = /^(?:blog\/|archives?\/)?(\d{4})(?:\/(\d{1,2})(?:\/\d{1,2})?)?$/
/** `/page/2`, `/category/news/page/2`. */
const paginationPattern = /^(?:(.+)\/)?page\/(\d{1,6})$/

/** Normalises WordPress's `/?p=42` and `/?page_id=42` to the alias that an import stores. Undefined for other URLs. */
export function parseLegacyIdQuery(target: string): string | undefined {
  const query = /^\/\?([^#]*)/.exec(target)?.[1]
  if (query === undefined) return undefined
  const found = /(?:^|&)(p|page_id)=(\d{1,12})(?:&|$)/.exec(query)
  return found === null ? undefined : `?${found[1] ?? 'p'}=${found[2] ?? ''}`
}

export const stripIndexFile = (path: string): string => path.replace(/\/index\.html?$/, '')

export const toFeedFile = (name?: string): string =>
  name === undefined ? '' : `/feed.${/atom|json/.exec(name)?.[0] ?? 'rss'}`

/**
 * @param path - decoded, without leading or trailing slashes.
 * @param tags - imported tag aliases.
 * @returns a local path, or undefined if no rule matches.
 */
export function resolveLegacyPath(
  path: string,
  tags: ReadonlyMap<string, string> = new Map(),
): string | undefined {
  path = stripIndexFile(path)
  const [isNumbered, listing = '', number = ''] = paginationPattern.exec(path) ?? []
  if (isNumbered !== undefined) {
    const target = listing === '' ? '/' : resolveLegacyPath(listing, tags)
    return target === undefined || /\.\w+$/.test(target) ? target : `${target}?page=${number}`
  }
  const lower = path.toLowerCase()
  const known = redirects.get(lower)
  if (known !== undefined) return known
  if (/^feed\/podcast(?:\/[^/]+)?$/.test(lower)) return '/feed.rss'
  const [, label, file = label] = tagFeedPattern.exec(lower) ?? []
  if (file !== undefined) return resolveLegacyPath(`tag/${file}/feed/atom`, tags)
  const [, parents = '', last, feed] = tagPattern.exec(lower) ?? []
  if (last !== undefined) {
    const name = lower.startsWith('tags/') ? parents + last : last
    const tag = tags.get(name) ?? parseTagSegment(name)
    return tag && tagPath(tag) + toFeedFile(feed)
  }
  const [, author, authorFeed] = authorPattern.exec(path) ?? []
  if (author !== undefined) return authorPath(author) + toFeedFile(authorFeed)
  const [isDate, year = '', month] = datePattern.exec(path) ?? []
  if (isDate === undefined) return undefined
  if (month === undefined) return `/archive/${year}`
  const monthNumber = Number(month)
  return monthNumber >= 1 && monthNumber <= 12
    ? `/archive/${year}/${month.padStart(2, '0')}`
    : undefined
}
