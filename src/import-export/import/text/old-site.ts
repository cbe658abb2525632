/** Where the old site was served, and which URLs belong to it. */

import { parseUrl } from '../../../common/encoding/text.ts'
import { limits } from '../../../common/limits.ts'
import { extractIdQuery, extractPath, normalizeHost } from './slugs.ts'

export interface OldSiteUrl {
  /** Undefined if it is unknown or a placeholder. */
  readonly origin: string | undefined
  /** Without `www.`. */
  readonly hosts: ReadonlySet<string>
  /** The hosts that are only a configuration's placeholder. */
  readonly placeholders: ReadonlySet<string>
  /** The path of a site in a subdirectory, without a slash at either end. */
  readonly basePath: string
}

const placeholderHost = /^(?:www\.)?example\.\w+$|^localhost$/

/**
 * @param urls - most likely first. One may be only a path.
 * @param configured - those of them that come from a generator's configuration, which may have a placeholder.
 */
export function parseOldSiteUrl(
  urls: readonly string[],
  configured: readonly string[] = [],
): OldSiteUrl {
  const parse = (url: string): URL | undefined =>
    /^(?:https?:)?\/\//i.test(url) ? parseUrl(withScheme(url)) : undefined
  const isReal = (url: string): boolean =>
    !configured.includes(url) || !placeholderHost.test(parse(url)?.hostname ?? '')
  const paths = urls
    .filter((url) => /^(?:https?:)?\//i.test(url))
    // A feed may name its home page's file, or itself, as its site.
    .map((url) => extractPath(withScheme(url)).replace(/(?:^|\/)[^/]*\.(?:html?|php|xml)$/, ''))
  const toHosts = (list: readonly string[]): ReadonlySet<string> =>
    new Set(list.flatMap((url) => parse(url)?.host ?? []).map(normalizeHost))
  return {
    origin: urls.filter(isReal).flatMap((url) => parse(url)?.origin ?? [])[0],
    hosts: toHosts(urls),
    placeholders: toHosts(urls).difference(toHosts(urls.filter(isReal))),
    basePath: paths.find((path) => path !== '') ?? '',
  }
}

export const withScheme = (url: string): string => url.replace(/^\/\//, 'https://')

export const toAlias = (url: string): string =>
  extractIdQuery(url) ?? extractPath(url).replace(/(?:^|\/)index\.html$/, '')

export const isAliasPath = (path: string): boolean =>
  path !== '' &&
  path.length <= limits.aliasCharsMax &&
  !/\p{Cc}|(?:^|\/)\.{1,2}(?:\/|$)/u.test(path)

/** The blog serves these paths without looking for a redirect. */
export const builtInPath: RegExp =
  /^(?:|archive(?:\/\d{4}(?:\/\d\d)?)?|search|subscribe|tags|(?:tags|authors)\/[^/]+|(?:admin|api)(?:\/.*)?)$/i

export const withBasePath = (alias: string, basePath: string): string =>
  basePath === '' || alias.startsWith('?') ? alias : `${basePath}/${alias}`.replace(/\/$/, '')

/** The base path as the start of a link: `/blog`, or empty at the root. */
export const toLinkPrefix = (basePath = ''): string => basePath && `/${encodeURI(basePath)}`

/** Removes the base path from a link that starts with it. A template may have doubled the slash after it. */
export function stripLinkPrefix(target: string, basePath: string): string {
  const prefix = toLinkPrefix(basePath)
  return target.startsWith(`${prefix}/`) ? target.slice(prefix.length).replace(/^\/+/, '/') : target
}

/**
 * @param path - the result of `extractPath`.
 * @returns undefined if the path is outside the base path.
 */
export function withoutBasePath(path: string, basePath: string): string | undefined {
  if (basePath === '') return path
  return `${path}/`.startsWith(`${basePath}/`) ? path.slice(basePath.length + 1) : undefined
}

/**
 * Removes the old site's origin from a URL.
 * @returns undefined for the URL of another site.
 */
export function stripOrigin(target: string, { hosts, basePath }: OldSiteUrl): string | undefined {
  const url = parseUrl(withScheme(target))
  if (url === undefined) return target
  const isOwn =
    hosts.has(normalizeHost(url.host)) &&
    withoutBasePath(extractPath(url.href), basePath) !== undefined
  return isOwn ? url.pathname + url.search + url.hash : undefined
}
