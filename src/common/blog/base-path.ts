/**
 * Serves a blog under a path, such as `https://example.com/blog/`.
 *
 * Code and stored text always use paths as if the blog were at the root: `/posts/tea`. The base path (`/blog`, or empty
 * at the root) is removed from requests and added to responses.
 *
 * Invariant: a base path is never a blog path itself, so adding it twice is the same as adding it once.
 */

/** The blog's routes. A test compares them with the router. */
const routes = [
  '(?:admin|api|archive|assets|authors|indieauth|media|micropub|pages|posts|preview|tags)(?:/|$)',
  '(?:about|mail|search|subscribe|subscription|webmention|xmlrpc|healthz|readyz|metrics)/?$',
  String.raw`(?:feed\.(?:atom|rss|json)|(?:sitemap[\w-]*|opensearch|rsd|wlwmanifest)\.xml|robots\.txt|favicon\.ico)$`,
  String.raw`\.well-known/oauth-authorization-server$`,
]
const blogPath = new RegExp(`^/(?:$|${routes.join('|')})`)

/** Whether a URL is a path that the blog serves. Others, such as `/pricing`, belong to the site around it. */
export const isBlogPath = (url: string): boolean => blogPath.test(url.replace(/[?#].*/s, ''))

export const basePathRule =
  'may contain only a-z, A-Z, 0-9 and -._~/ and must not be a route of the blog, such as /posts'

/** @returns the URL's path without a trailing slash, or undefined if it breaks `basePathRule`. */
export function parseBasePath({ pathname }: URL): string | undefined {
  const base = pathname.replace(/\/$/, '')
  return /^(?:\/[\w.~-]+)*$/.test(base) && !isBlogPath(base) ? base : undefined
}

/** Returns any other URL unchanged. */
export const addBasePath = (base: string, url: string): string =>
  base !== '' && isBlogPath(url) ? base + url : url

/** @param path - from a post or a setting, so it may belong to the site around the blog. */
export const toAbsoluteUrl = (publicUrl: string, path: string): string =>
  (isBlogPath(path) ? publicUrl : new URL(publicUrl).origin) + path

/** @param target - a path, with or without a query. It is returned unchanged if it is outside the base path. */
export function removeBasePath(base: string, target: string): string {
  if (base === '' || !target.startsWith(base)) return target
  const rest = target.slice(base.length)
  if (rest.startsWith('/')) return rest
  return rest === '' || rest.startsWith('?') ? `/${rest}` : target
}

const urlAttributes = new Set(['href', 'src', 'action', 'formaction', 'poster', 'cite'])

/** @param html - rendered or sanitised HTML, which escapes `<` in text and double-quotes attributes. */
export function addBasePathToHtml(base: string, html: string): string {
  if (base === '') return html
  const add = (url: string): string => addBasePath(base, url)
  return html.replace(/<[a-z][^>]*>/g, (tag) =>
    tag.replace(/ ([\w-]+)="([^"]*)"/g, (attribute, name: string, value: string) => {
      if (name === 'srcset') return ` srcset="${value.replace(/(?<=^|,\s*)\/\S*/g, add)}"`
      return urlAttributes.has(name) ? ` ${name}="${add(value)}"` : attribute
    }),
  )
}

export function addBasePathToCss(base: string, css: string): string {
  if (base === '') return css
  return css.replace(/(?<=url\(\s*["']?)\/[^\s"')]*/g, (url) => addBasePath(base, url))
}
