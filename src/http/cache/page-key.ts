/**
 * The key under which a page is cached: what of an address changes the page.
 *
 * Invariant: two addresses with one key show the same page, and parameters that nobody knows change no key: trackers,
 * and whoever wants to fill the cache, get the page that is kept.
 */

import { limits } from '../../kernel/limits.ts'
import { WebError } from '../request/problem.ts'

/** Parameters that make a post's page one visitor's own. */
const personalParameter = /[?&](?:reply|comment|comments|preview)=/
const postPath = /^\/(?:posts|pages)\//
const pageParameter = /[?&]page=([^&#]*)/
/**
 * Addresses of other blog programs: `/?s=tea`, `/index.php?p=4`, `/blog?format=rss`. A month is `m=201603`; `m=1` is
 * Blogger's for phones.
 */
const meantByQuery = new RegExp(
  [
    String.raw`^/\?(?:.*&)?(?:(?:s|feed|tag|category_name)=|m=\d{4}(?:\d\d){0,2}(?:&|$))`,
    String.raw`^/index\.php\?.`,
    String.raw`^/[\w-]*\?(?:.*&)?format=rss(?:&|$)`,
  ].join('|'),
)
/** Listings: the only pages of which there is a second one. */
const listingPath = /^\/(?:$|tags\/(?!.*\/feed\.).+$|authors\/[^/]+$|archive\/\d{4}\/\d{2}$)/

/**
 * The key of a shared page: its path, with the page number of a listing or the words of a search. Everything else in a query
 * changes nothing.
 *
 * @param target - path and query, as requested.
 * @returns undefined for a visitor's own page, and where the address leads to another one.
 */
export function sharedKey(target: string): string | undefined {
  // Nearly all addresses are plain paths, and the rest of this takes 3 % of a cached page's time (`load.peak`).
  if (!/[?&#%]/.test(target)) return target
  if (isMeantByQuery(target)) return undefined
  // A search with so many words is refused, and the page that says so is not kept.
  if (target.startsWith('/search?') && isTooLong(searchWords(queryOf(target)))) return undefined
  // defence: personal-pages
  return postPath.test(target) && personalParameter.test(target) ? undefined : everybodysKey(target)
}

/** The key of the shared page at this address, also where the address asks for a visitor's own. */
export function everybodysKey(target: string): string {
  const end = target.search(/[?#]/)
  const path = normalPath(end === -1 ? target : target.slice(0, end))
  if (path === '/search') return searchPath(searchWords(queryOf(target)), pageText(target) ?? '1')
  const old = oldQuery(target)
  if (old !== undefined) return `/${old}`
  // defence: endless-addresses
  if (end === -1 || !listingPath.test(path)) return path
  const page = pageText(target)
  return page === undefined || page === '1' ? path : `${path}?page=${page}`
}

function queryOf(target: string): string {
  const start = target.indexOf('?')
  const end = target.indexOf('#')
  return start === -1 ? '' : target.slice(start, end === -1 ? undefined : end)
}

/** `/?p=42` and `/?page_id=42` of WordPress, as an import keeps them. @returns undefined for the front page itself. */
export function oldQuery(target: string): string | undefined {
  const query = /^\/\?([^#]*)/.exec(target)?.[1]
  if (query === undefined) return undefined
  const found = /(?:^|&)(p|page_id)=(\d{1,12})(?:&|$)/.exec(query)
  return found === null ? undefined : `?${found[1] ?? 'p'}=${found[2] ?? ''}`
}

/** Whether the query alone says which page is meant (`../routes/old-addresses.ts`). */
export function isMeantByQuery(target: string): boolean {
  return target.includes('?') && meantByQuery.test(target)
}

/** @throws WebError BLOG_NOT_FOUND for anything that is no page number. */
export function pageNumber(target: string): number {
  const text = pageText(target)
  if (text === undefined) return 1
  if (!/^[1-9]\d{0,6}$/.test(text)) throw new WebError('BLOG_NOT_FOUND')
  return Number(text)
}

/** What an address says after `page=`; undefined: nothing. */
export function pageText(target: string): string | undefined {
  return pageParameter.exec(target)?.[1]
}

/** `/posts/%66oo` is `/posts/foo`, to the router as well (RFC 3986 §6.2.2). Not dots: `/%2e%2e/` may mean a folder. */
function normalPath(path: string): string {
  return path.replace(/%([0-9A-Fa-f]{2})/g, (written, hex: string) => {
    const character = String.fromCharCode(parseInt(hex, 16))
    // defence: spelt-addresses
    return /[A-Za-z0-9_~-]/.test(character) ? character : written.toUpperCase()
  })
}

// The query of `/search` in one normal form, for the page, its cache key and its links.

/** @param query - the query of the address, with or without its question mark. */
export function searchWords(query: string): string {
  return tidyWords(new URLSearchParams(query).get('q') ?? '')
}

export function tidyWords(text: string): string {
  return text.normalize('NFC').replace(/\s+/g, ' ').trim()
}

export function isTooLong(words: string): boolean {
  return words.length > limits.searchQueryCharsMax
}

/** Also the key under which the page is cached. */
export function searchPath(words: string, page: number | string): string {
  const asked = words === '' ? '' : `q=${encodeURIComponent(words)}`
  const more = String(page) === '1' ? '' : `page=${page}`
  const query = [asked, more].filter((each) => each !== '').join('&')
  return query === '' ? '/search' : `/search?${query}`
}
