/**
 * Redirects for the conventional URLs of other blog platforms, such as `/?s=tea` and `/2017/12/name/feed`.
 *
 * These rules do not read the store. Every target is a local path, either fixed or with one tag or slug segment.
 * Imported aliases and feed redirects take precedence. The rules for listings are in `listing-paths.ts`.
 */

import { isSlug } from '../../../../buckets/names.ts'
import { isLanguage } from '../../../common/validation/languages.ts'
import { decodeUri } from '../../../common/encoding/text.ts'
import { resolveLegacyPath, tagPath, toFeedFile } from '../../../../buckets/sites/listing-paths.ts'
import { dayMs } from '../../../common/time/time-zone.ts'
import type { PostFields } from '../../../../buckets/posts/fields/post-fields.ts'

/** Whether a path that looks like a listing's index file may be a post's instead: `1984/index.html`. */
export const mayBePostIndex = (path: string): boolean =>
  /^(?:blog\/)?(?:\d+\/\d+\/)?[^/]+\/index\.html$/.test(path)

/**
 * Resolves the URLs of one language of a multilingual site, such as `de` and `de/index.xml`. The importer tags
 * translations with their language, so that tag replaces the language's home page and feeds.
 */
export function resolveLanguagePath(
  path: string,
  hasTag: (tag: string) => boolean,
): string | undefined {
  const [, language = '', rest = 'home'] =
    /^([a-z]{2}(?:-[a-z]{2,4})?)(?:\/(.+))?$/.exec(path.toLowerCase()) ?? []
  const target = isLanguage(language) ? resolveLegacyPath(rest) : undefined
  if (target === '/') return hasTag(language) ? tagPath(language) : undefined
  return target?.startsWith('/feed.') && hasTag(language) ? tagPath(language) + target : target
}

/** Returns the redirect target for a query that `isLegacyQuery` accepts. */
export function resolveLegacyQuery(
  { pathname, searchParams: query }: URL,
  tags?: ReadonlyMap<string, string>,
): string {
  const terms = query.get('s')
  if (terms !== null) return `/search?q=${encodeURIComponent(terms)}`
  const path = decodeUri(pathname).replace(/^\/|\/$/g, '')
  const feed = query.get('feed') ?? query.get('format') ?? (path || undefined)
  const tag = query.get('tag')
  const category = query.get('category_name') ?? query.get('category')
  const author = query.get('author_name')
  const selected = tag
    ? `tags/${tag}`
    : category
      ? `category/${category}`
      : author
        ? `author/${author}`
        : path
  const [listing = ''] =
    /^\/(?:tags|authors)\/[^/?]+/.exec(resolveLegacyPath(selected, tags) ?? '') ?? []
  if (listing || feed !== undefined) return listing + toFeedFile(feed)
  if ((tag ?? category) !== null) return '/tags'
  const [, year = '', month] = /^(\d{4})(\d{2})?(?:\d{2})?$/.exec(query.get('m') ?? '') ?? []
  return resolveLegacyPath(month === undefined ? year : `${year}/${month}`) ?? '/archive'
}

/**
 * Returns the post's path for a sub-resource such as its feed, a comment page or a WordPress attachment page.
 *
 *     2017/12/name/feed, 2017/12/name/comment-page-2, 2017/12/name/a-picture  ──▶  2017/12/name
 */
export function getParentPath(path: string): string | undefined {
  const parent = (subresourcePattern.exec(path) ?? /^(.+)\/[^/.]+$/.exec(path))?.[1]
  // The home page of a language is not the parent of everything in that language.
  if (/^[a-z]{2}(?:-[a-z]{2,4})?$/.test(parent ?? '') && isLanguage(parent ?? '')) return undefined
  return parent === undefined || reservedPrefixes.test(path.toLowerCase()) ? undefined : parent
}

const subresourcePattern =
  /^(.+?)\/(?:(feed)(?:\/(?:atom|rss2?|rdf))?|amp|embed|trackback|comment-page-\d{1,6})$/

/** Detects a known sub-resource suffix, which takes precedence over a post with that slug. */
export function classifySubresource(path: string): 'feed' | 'other' | undefined {
  const match = subresourcePattern.exec(path)
  return match === null ? undefined : match[2] === 'feed' ? 'feed' : 'other'
}

/** Prefixes that are never post URLs. Scanners request many of them, so they skip the slug lookup. */
const reservedPrefixes =
  /^(?:admin|api|assets|media|search|tags|metrics|\.well-known|wp-[a-z]+)(?:\/|$)/
const pageEnding = /\.(?:html?|php|aspx?|md)$/
const fileEnding = /\.[a-z]{2,5}$/

/**
 * On most platforms, the last path segment is the slug: `/2017/12/name/`, `/blog/name.html`, `/en/blog/release/name`.
 *
 * @param path - decoded, without leading or trailing slashes.
 */
export function guessSlug(path: string): string | undefined {
  const lower = path.normalize('NFC').toLowerCase()
  if (reservedPrefixes.test(lower)) return undefined
  const parts = lower.split('/')
  const last = (parts.at(-1) === 'index.html' ? parts.at(-2) : parts.at(-1)) ?? ''
  const slug = last.replace(pageEnding, '')
  return isSlug(slug) && !fileEnding.test(slug) ? slug : undefined
}

/**
 * Static hosts serve one page at `name`, `name.html` and `name/index.html`.
 * @returns the other form that may be an alias.
 */
export function listEquivalentPaths(path: string): readonly string[] {
  if (reservedPrefixes.test(path)) return []
  if (path.endsWith('.html')) return [path.replace(/(?:\/index)?\.html$/, '')]
  return fileEnding.test(path) ? [] : [`${path}.html`]
}

/** Whether a path has a date or a language prefix that is not known to be the post's. */
export function contradictsPost(path: string, post: Partial<PostFields>): boolean {
  const [, prefix = ''] = /^([a-z]{2})(?:-[a-z]{2,4})?\//.exec(path.toLowerCase()) ?? []
  if (isLanguage(prefix) && prefix !== (post.language || 'en').split('-')[0]) return true
  const [date] = /(?<=^|\/)(?:19|20)\d\d(?:[/-]\d\d?){0,2}(?=\/)/.exec(path) ?? []
  if (date === undefined) return false
  const start = date.replaceAll('/', '-').replace(/\b\d\b/g, '0$&')
  const ms = Date.parse(post.publishedAt ?? '')
  // The old site may have used any time zone.
  return (
    Number.isNaN(ms) ||
    ![ms - dayMs, ms, ms + dayMs].some((at) => new Date(at).toISOString().startsWith(start))
  )
}
