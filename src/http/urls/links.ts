/**
 * Every address the site shows, made in one place: paths for its own pages, absolute URLs for feeds,
 * `canonical` and `Location`. Built from the configured public address, never from `Host`.
 */

import { tagKey } from '../../../buckets/names.ts'
import { limits } from '../../kernel/limits.ts'
import { isBlank } from '../../kernel/text.ts'

export interface Links {
  /** Without a trailing slash. */
  readonly publicUrl: string
  /** Scheme, host and port. */
  readonly origin: string
  readonly isHttps: boolean
  /** The public URL of a path (which starts with a slash). */
  absolute(path: string): string
}

export function createLinks(publicUrl: string): Links {
  const base = publicUrl.replace(/\/+$/, '')
  const { origin, protocol } = new URL(base)
  const isHttps = protocol === 'https:'
  return { publicUrl: base, origin, isHttps, absolute: (path) => base + path }
}

export function postPath(post: { readonly slug: string; readonly kind: 'post' | 'page' }): string {
  return `/${post.kind}s/${encodeURIComponent(post.slug)}`
}

export function tagPath(tag: string): string {
  // defence: tags-in-addresses
  return `/tags/${encodeURIComponent(tag)}`
}

/** The key of the tag that an address names, in any spelling; undefined: no tag can be called so. */
export function tagAsked(text: string): string | undefined {
  const key = tagKey(text)
  // A few small letters are longer than their capitals.
  return isBlank(text) || key.length > limits.tagCharsMax * 4 ? undefined : key
}

/** `yyyy-mm` → `/archive/yyyy/mm`. */
export function monthPath(month: string): string {
  return `/archive/${month.replace('-', '/')}`
}

/** Where other sites tell that they link to a post. */
export const webmentionPath = '/webmention'

/** Where a comment is found for good, on whichever page of its post's comments it stands. */
export function commentPath(path: string, commentId: string): string {
  return `${path}/comments/${encodeURIComponent(commentId)}`
}

/** The post with the form below it, ready for an answer to the comment. @param after - cursor of the page of comments. */
export function replyPath(path: string, commentId: string, after?: string): string {
  const page = after === undefined ? '' : `comments=${encodeURIComponent(after)}&`
  return `${path}?${page}reply=${encodeURIComponent(commentId)}#body`
}

export function editCommentPath(path: string, commentId: string): string {
  return `${commentPath(path, commentId)}/edit`
}

export function commentAnchor(commentId: string): string {
  return `comment-${commentId.replace(/[^\w-]/g, '_')}`
}

/** The nth page of a listing; the first has no query. */
export function pagePath(path: string, page: number): string {
  return page > 1 ? `${path}?page=${page}` : path
}

/** Where apps sign in and write, and how they learn it from the home page. */
export const appPaths = {
  micropub: '/micropub',
  media: '/micropub/media',
  metadata: '/.well-known/oauth-authorization-server',
  authorize: '/indieauth/authorize',
  token: '/indieauth/token',
  revoke: '/indieauth/revoke',
  consent: '/admin/apps',
  rsd: '/rsd.xml',
  xmlRpc: '/xmlrpc',
} as const

export { responseSymbols } from '../../../buckets/response-symbols.ts'

/** With whole addresses, and with the two links that IndieAuth had before its metadata: many apps know no others. */
export function appLinks(links: Links): readonly Readonly<Record<string, string>>[] {
  return [
    { rel: 'micropub', href: links.absolute(appPaths.micropub) },
    { rel: 'indieauth-metadata', href: links.absolute(appPaths.metadata) },
    { rel: 'authorization_endpoint', href: links.absolute(appPaths.authorize) },
    { rel: 'token_endpoint', href: links.absolute(appPaths.token) },
    { rel: 'EditURI', type: 'application/rsd+xml', href: links.absolute(appPaths.rsd) },
  ]
}

export const authorPath = (key: string): string => `/authors/${encodeURIComponent(key)}`
