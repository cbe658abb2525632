/**
 * Decides what becomes of the old site's redirect rules, whatever their source.
 *
 *     permanent, from one path to a published post  ──▶  an alias, which follows the post's slug and its erasure
 *     any other from one path or a prefix           ──▶  the redirect table
 *     the rest                                      ──▶  the report
 */

import { followRedirects, toRulePath, type Redirect } from '../../../../buckets/sites/redirects.ts'
import type { RedirectRule } from './redirect-rule.ts'
import {
  builtInPath,
  stripLinkPrefix,
  stripOrigin,
  toAlias,
  withoutBasePath,
  withScheme,
  type OldSiteUrl,
} from '../text/old-site.ts'
import { extractPath, postPath } from '../text/slugs.ts'
import { lostUrls, type SourceListener, type SourcePost } from './import-source.ts'
import { findListing, type MovedUrls } from './moved-links.ts'

type Post = Pick<SourcePost, 'kind' | 'slug' | 'status'>

/** The posts of an import by their old paths, which include the base path. */
export interface OldPosts<P extends Post> extends Pick<MovedUrls, 'site' | 'tags'> {
  /** Finds drafts too. */
  readonly findPost: (alias: string) => P | undefined
  /** @returns the reason if the path will not lead to the post. */
  readonly addAlias: (alias: string, post: P) => string | undefined
}

const outside = "it is outside the old blog's path"

/** @returns the rules for the table. */
export function planRedirects<P extends Post>(
  rules: readonly RedirectRule[],
  old: OldPosts<P>,
  listener: SourceListener,
): readonly Redirect[] {
  const { site } = old
  const findPost = (url: string): P | undefined =>
    url.startsWith('/') ? old.findPost(toAlias(url)) : undefined
  const first = new Map<string, Redirect>()
  const located = rules.map((rule) => {
    const local = stripOrigin(rule.from, { ...site, basePath: '' })
    const from = toRulePath(toAlias(local ?? ''))
    const to = toOwnPath(rule.to, site) ?? withScheme(rule.to)
    const problem = rule.problem ?? findScopeProblem(local, site)
    // Hosts apply the first rule that matches.
    if (problem === undefined) first.getOrInsert(from, { ...rule, from, to })
    return { ...rule, from, to, problem, isIndex: rule.from.endsWith('/index.html') }
  })
  // A post's own URL ends a chain, also below a prefix that has a rule.
  const end = { to: '', status: 301 } as const
  const findRule = (id: string) => (findPost(id)?.status === 'published' ? end : first.get(id))
  const table = new Map<string, Redirect>()

  /** @returns why the rule is not imported. */
  const apply = (rule: (typeof located)[number]): string | undefined => {
    const { from, to, status } = rule
    if (toRulePath(first.get(from)?.to ?? '') !== toRulePath(to))
      return 'an earlier rule has the same path'
    const chain = to.startsWith('/') ? followRedirects(findRule, to.replace(/[?#].*/s, '')) : []
    const later = chain?.filter((hop) => hop !== end)
    const hops = [rule, ...(later ?? [])]
    const post = hops.map((hop) => findPost(hop.to)).findLast(Boolean)
    if (post !== undefined && post.status !== 'published') return 'its target is not published'
    const path = from.slice(1)
    const inner = withoutBasePath(path, site.basePath)
    if (post && !from.endsWith('*') && hops.every((hop) => hop.status === 301)) {
      const limit = `${outside}, so it works only if this blog has no path`
      return old.addAlias(path, post) ?? (inner === undefined ? limit : undefined)
    }
    if (inner === undefined) return outside
    // A rule can replace a missing tag or author.
    const isFixed =
      /^[^/A-Z]+$/.test(inner) &&
      (builtInPath.test(inner) || findListing(inner, old) === `/${inner}`)
    if (findPost(from)?.status === 'published' || isFixed)
      return 'this blog has a page at that path'
    const target = later?.length === 0 ? moveTarget(to, old) : leaveOldPath(to, site)
    if (target === undefined) return "the old site's host is unknown: import again with --old-site"
    if (later === undefined && !to.endsWith('*')) return 'it leads into a loop'
    // `/rss` must not lose its built-in redirect to a path that nothing answers.
    const isKnown =
      post || later?.length || !target.startsWith('/') || findListing(toAlias(target), old)
    if (!isKnown && toAlias(target) !== '' && findListing(inner, old) && !from.endsWith('*'))
      return 'its target was not imported, and this blog redirects the path itself'
    const isFile = rule.isIndex || [path, extractPath(to)].some((each) => /\.\w+$/.test(each))
    const isPrefix = rule.includesChildren === true && !post && !isFile && !/[?#]/.test(target)
    const ends = rule.isIndex ? ['', '/index.html'] : [isPrefix ? '/*' : '']
    const moved = { to: isPrefix ? target.replace(/\/?$/, '/*') : target, status }
    // This blog may or may not stay under the old path.
    for (const each of ends.flatMap((end) => [inner + end, path + end]))
      table.getOrInsert(each, { from: `/${each}`, ...moved })
    return undefined
  }

  for (const rule of located) {
    const problem = rule.problem ?? apply(rule)
    if (problem === undefined) continue
    const text = rule.text === '' ? problem : `${rule.text}: ${problem}`
    listener.noted(rule.origin, { kind: lostUrls.rules, text })
  }
  return [...table.values()]
}

function findScopeProblem(from: string | undefined, { basePath }: OldSiteUrl): string | undefined {
  if (from === undefined) return 'it applies to another host, unless --old-site names it'
  const path = toAlias(from).replace(/\/?\*$/, '')
  return path === '' || path === basePath
    ? 'it applies to the home page or the whole site'
    : undefined
}

/** @returns undefined for a URL that is not the old blog's. */
const toOwnPath = (url: string, site: OldSiteUrl): string | undefined =>
  stripOrigin(url, site)?.replace(/^\/?/, '/')

/** A path outside the old blog gets its host. Undefined if that is unknown. */
function leaveOldPath(url: string, { origin, basePath }: OldSiteUrl): string | undefined {
  if (!url.startsWith('/')) return url
  const inner = withoutBasePath(extractPath(url), basePath)
  if (inner === undefined) return origin && origin + url
  return inner === '' ? url.replace(/^[^?#]*/, '/') : stripLinkPrefix(url, basePath)
}

/**
 * The URL in this blog of a rule's or a menu's target.
 * @returns undefined if the target is outside the old blog's path, on an unknown host.
 */
export function moveTarget<P extends Post>(url: string, old: OldPosts<P>): string | undefined {
  const local = toOwnPath(url, old.site)
  if (local === undefined) return withScheme(url)
  const inner = withoutBasePath(extractPath(local), old.site.basePath)
  const post = old.findPost(toAlias(local))
  const listing = inner === undefined || local.endsWith('*') ? undefined : findListing(inner, old)
  const path = post ? postPath(post.kind, post.slug) : listing
  const rest = local.replace(/^[^?#]*/, '')
  if (path === undefined) return leaveOldPath(local, old.site)
  return path + (path.includes('?') ? rest.replace(/^\?/, '&') : rest)
}
