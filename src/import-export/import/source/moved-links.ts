/**
 * Resolves each link as a browser did on the old site, and rewrites it for this blog. For `https://a.example/blog/`:
 *
 *     /blog/2020/tea.html, ../tea.html  ──▶  /posts/tea                  an imported item
 *     /blog/, /blog/category/news/      ──▶  /, /tags/news               a listing or feed
 *     /about/                           ──▶  https://a.example/about/    outside the path, and also a route here
 *     /pricing/, /blog/other            ──▶  unchanged
 *
 * The result does not depend on where this blog is served. A body is rewritten only once, because a route that was
 * written here would then count as a link outside the path.
 */

import { contentTypeFromName } from '../../../../buckets/media/file-types.ts'
import { parseMediaId } from '../../../../buckets/media/urls.ts'
import { resolveLegacyPath } from '../../../../buckets/sites/listing-paths.ts'
import { isBlogPath } from '../../../common/blog/base-path.ts'
import { parseUrl } from '../../../common/encoding/text.ts'
import { protectBrackets } from '../../../content/syntax/escape-markdown.ts'
import { replaceOutside } from '../../../content/syntax/fences.ts'
import { replaceDestinations } from '../text/links.ts'
import { literalRanges } from '../text/literals.ts'
import type { Note } from '../text/notes.ts'
import {
  toAlias,
  toLinkPrefix,
  withBasePath,
  withoutBasePath,
  withScheme,
  type OldSiteUrl,
} from '../text/old-site.ts'
import { extractIdQuery, extractPath, normalizeHost } from '../text/slugs.ts'
import { lostUrls } from './import-source.ts'

export const movedLinks = 'links between posts rewritten to their new URLs'

/** The old and new URLs of an import. */
export interface MovedUrls {
  readonly site: OldSiteUrl
  /**
   * @param alias - includes the base path.
   * @returns the new path of a post or feed, or the old URL of the file that an attachment page showed.
   */
  readonly find: (alias: string) => string | undefined
  /** Tag keys, keyed by the slug in their old URLs. */
  readonly tags?: ReadonlyMap<string, string>
  /** See `Site.addsBasePath`. */
  readonly addsBasePath?: boolean | undefined
  /** Whether a link names a source file, which the caller resolves afterwards. */
  readonly isSourceFile?: (path: string) => boolean
}

interface LinkingPost {
  /** Its URL on the old site, with the base path. Without it, relative links are kept. */
  readonly oldUrl?: string | undefined
  /** Its new path. An autolink to it is kept, because it leads to the full text of a truncated post. */
  readonly path?: string | undefined
}

/** An autolink: `<https://a.example/b>`, or a URL alone on its line, as for an embedded post. */
const autolink =
  /(?<!\][(:]\s{0,9})<(https?:\/\/[^\s<>]+)>|^(?<!(?:\]:|[([>])[ \t]{0,9}\n)(https?:\/\/[^\s<>]+)$/gm

/** Leaves links to images and other media to `keepFileTarget`, because the import may have the file. */
export function rewriteLinks(
  body: string,
  urls: MovedUrls,
  notes: Note[],
  { oldUrl, path: selfPath }: LinkingPost = {},
): string {
  const text = replaceDestinations(body, (target) => moveLink(target, urls, notes, oldUrl))
  if (urls.site.hosts.size === 0 || !text.includes('://')) return text
  return replaceOutside(text, literalRanges(text), autolink, ([, marked, alone]) => {
    const target = marked ?? alone ?? ''
    const path = moveLink(target, urls, []) === selfPath ? undefined : moveLink(target, urls, notes)
    return path === undefined
      ? undefined
      : `[${protectBrackets(target.replace(/[\\`*_~[\]]/g, '\\$&'))}](${path})`
  })
}

const isFullUrl = (target: string): boolean => /^(?:https?:)?\/\//i.test(target)

/** @returns undefined to keep the link. */
function moveLink(
  target: string,
  urls: MovedUrls,
  notes: Note[],
  pageUrl?: string,
): string | undefined {
  const local = toOldPath(target, urls, pageUrl)
  if (local === undefined) return undefined
  const path = extractPath(local)
  const inner = withoutBasePath(path, urls.site.basePath)
  const [, query = '', fragment = ''] = /^[^?#]*([^#]*)(.*)$/s.exec(local) ?? []
  const id = extractIdQuery(local)
  // A post may use a placeholder as an example, so only a known URL on it is the old site's.
  const isExample = urls.site.placeholders.has(normalizeHost(parseUrl(target)?.host ?? ''))
  if (inner === '' && id === undefined && !isExample) return `/${query}${fragment}`
  // Outside the path, an id is that of another WordPress site, unless the host is a former one of this site.
  const isOwnId = inner !== undefined || isOnFormerHost(target, urls.site)
  const found = id !== undefined && !isOwnId ? undefined : urls.find(toAlias(local))
  // That is already a route of this page.
  if (found === '/pages/about' && target === '/about') return undefined
  if (found !== undefined) {
    if (isFullUrl(found)) return found
    notes.push({ kind: movedLinks, text: `${target.slice(0, 200)} is now ${found}` })
    // WordPress's "more" anchors do not exist here.
    return /^#more-\d+$/.test(fragment) ? found : found + fragment
  }
  if (isExample || contentTypeFromName(path) !== undefined) return undefined
  // `index.php?…` may be any page of a CMS.
  const isItem = id !== undefined || (query !== '' && path.endsWith('index.php'))
  const listing = inner === undefined || isItem ? undefined : findListing(inner, urls)
  if (listing !== undefined)
    return listing + (listing.includes('?') ? query.replace('?', '&') : query) + fragment
  if (isFullUrl(target) || urls.site.basePath === '') return undefined
  // The caller may still find a post for a relative link.
  if (inner !== undefined && !target.startsWith('/')) return undefined
  return keepTarget(local, urls, notes) ?? local
}

/** @returns the path, query and fragment that a browser requested, or undefined if that was not on the old site's host. */
function toOldPath(target: string, urls: MovedUrls, pageUrl?: string): string | undefined {
  if (isFullUrl(target)) {
    const [, host = '', rest = ''] = /\/\/([^/?#]*)\/*(.*)$/s.exec(target) ?? []
    return urls.site.hosts.has(normalizeHost(host)) ? `/${rest}` : undefined
  }
  if (urls.isSourceFile?.(extractPath(target)) === true) return undefined
  if (target.startsWith('/')) return addBasePath(target, urls)
  if (!pageUrl || /^(?:[a-z][a-z\d+.-]*:|[#?{\s])/i.test(target)) return undefined
  const url = parseUrl(target, parseUrl(pageUrl, 'http://localhost'))
  return url && url.pathname + url.search + url.hash
}

function addBasePath(target: string, { site: { basePath }, addsBasePath }: MovedUrls): string {
  const isOutside = withoutBasePath(extractPath(target), basePath) === undefined
  return addsBasePath === true && isOutside ? toLinkPrefix(basePath) + target : target
}

function isOnFormerHost(target: string, { origin = '' }: OldSiteUrl): boolean {
  const [host, current] = [withScheme(target), origin].map((url) => parseUrl(url)?.host)
  return host !== undefined && normalizeHost(host) !== normalizeHost(current ?? '')
}

/** @param path - without the base path. */
export function findListing(path: string, { tags }: Pick<MovedUrls, 'tags'>): string | undefined {
  if (/^(?:feed\.(?:atom|rss|json)|sitemap\.xml)$/.test(path)) return `/${path}`
  const listing = resolveLegacyPath(path, tags)
  // An About page that was not imported is not this blog's.
  if (listing === '/about') return undefined
  // A parenthesis could end a Markdown link, and an apostrophe an attribute.
  return listing?.replace(/['()]/g, (char) => `%${char.charCodeAt(0).toString(16)}`)
}

/** @returns the full URL for a path that this blog would otherwise answer itself. */
function keepTarget(local: string, urls: MovedUrls, notes: Note[]): string | undefined {
  const { origin, basePath } = urls.site
  const path = extractPath(local)
  const isRedirected =
    withoutBasePath(path, basePath) === undefined &&
    (resolveLegacyPath(path) ?? urls.find(withBasePath(toAlias(local), basePath))) !== undefined
  if (!isRedirected && !isBlogPath(local)) return undefined
  const text = local.slice(0, 200)
  if (origin === undefined) {
    const advice = `${text}: the old site's host is unknown, so import again with --old-site`
    notes.push({ kind: lostUrls.captured, text: advice })
    return undefined
  }
  notes.push({
    kind: "links outside the old blog's path, now with a full URL",
    text: `${text} is now ${origin}${text}`,
  })
  return origin + local
}

/** @returns the new link to an image or other media file that was not imported, or undefined to keep it. */
export function keepFileTarget(target: string, urls: MovedUrls, notes: Note[]): string | undefined {
  const isFile = /^\/(?!\/)/.test(target) && contentTypeFromName(extractPath(target)) !== undefined
  if (!isFile || urls.site.basePath === '' || parseMediaId(target) !== undefined) return undefined
  const local = addBasePath(target, urls)
  return keepTarget(local, urls, notes) ?? local
}
