/** Decides whether an imported post keeps its canonical URL. */

import { limits } from '../../../common/limits.ts'
import { normaliseWebUrl, parseUrl } from '../../../common/encoding/text.ts'
import type { Note } from './notes.ts'
import { extractIdQuery, extractPath, normalizeHost } from './slugs.ts'

/** Ignores the scheme and `www.`. A site with a path does not include the rest of its host. */
function isOnSite(url: string, siteUrl: string): boolean {
  const [host, siteHost] = [url, siteUrl].map((each) => normalizeHost(parseUrl(each)?.host ?? ''))
  const base = extractPath(siteUrl)
  return host === siteHost && (base === '' || `${extractPath(url)}/`.startsWith(`${base}/`))
}

interface Resolved {
  readonly url: string
  readonly note?: Note
}

interface Named {
  readonly slug: string
  readonly aliases: readonly string[]
}

/** A page of the old site has a new URL here, so only the author can restore a reference to another one. */
function dropLocalUrl(url: string, post: Named | undefined): Resolved {
  const path = extractIdQuery(url) ?? extractPath(url)
  if (post === undefined || post.aliases.includes(path) || path.split('/').at(-1) === post.slug)
    return { url: '' }
  const advice = `${url.slice(0, 200)} is another page of the site: set its new URL in the editor`
  return { url: '', note: { kind: 'skipped: canonical URLs', text: advice } }
}

/**
 * @param siteUrls - the URLs of this site and of the imported one.
 * @param post - if given, a dropped URL that is not its own is reported.
 * @returns an empty URL unless the value is the URL of a page on another site.
 */
export function resolveCanonicalUrl(
  value: string,
  siteUrls: readonly string[],
  post?: Named,
): Resolved {
  const text = value.trim()
  if (text === '') return { url: '' }
  if (/^\/(?!\/)/.test(text)) return dropLocalUrl(text, post)
  // Without a scheme, `boats.html` would be read as a host.
  const url = /^(?:https?:)?\/\//i.test(text) ? normaliseWebUrl(text) : undefined
  if (url === undefined || url.length > limits.urlCharsMax) {
    const advice = `${text.slice(0, 200)} is not a complete http(s) URL, or is too long: set it in the editor`
    return { url: '', note: { kind: 'skipped: canonical URLs', text: advice } }
  }
  if (siteUrls.some((siteUrl) => isOnSite(url, siteUrl))) return dropLocalUrl(url, post)
  const advice = siteUrls.some((siteUrl) => isOnSite(url, parseUrl(siteUrl)?.origin ?? ''))
    ? `${url.slice(0, 200)} is outside the blog's path`
    : `${url.slice(0, 200)}: if that is the old site, repeat the import with --old-site`
  return { url, note: { kind: 'canonical URLs on other sites', text: advice } }
}
