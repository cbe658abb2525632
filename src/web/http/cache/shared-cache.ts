/**
 * Response headers for a caching proxy or CDN (RINGPOST_SHARED_CACHE_SECONDS).
 *
 * Invariant: a shared cache may serve a response for at most twice the configured time. A 404 does not always replace
 * the copy of an unpublished post, so the stale directives must be bounded too.
 */

import type { MiddlewareHandler } from 'hono'

import type { Env } from '../request/env.ts'
import { withHeaders, type Page } from './cached-page.ts'

/** @returns undefined for a private or short-lived response, whose header stays as it is. */
function buildCacheControl(header: string | null | undefined, seconds: number): string | undefined {
  const directives = header?.split(', ') ?? []
  if (!directives.includes('public') || directives.includes('must-revalidate')) return undefined
  const bounded = directives.flatMap((directive) => {
    const [name, value] = directive.split('=')
    if (name === 'stale-if-error') return []
    return name === 'stale-while-revalidate'
      ? `${name}=${Math.min(Number(value), seconds)}`
      : directive
  })
  // Without this directive, CloudFront serves expired responses for as long as the origin is down.
  return [...bounded, 'stale-if-error=0', `s-maxage=${seconds}`].join(', ')
}

/** `Vary` stops a cache that has no rule for Ringpost's cookies from serving the public page to a signed-in user. */
export function withSharedCaching(page: Page, seconds: number): Page {
  const header = seconds > 0 ? buildCacheControl(page.headers['cache-control'], seconds) : undefined
  if (header === undefined) return page
  return withHeaders(page, {
    'cache-control': header,
    vary: 'accept-encoding, cookie, authorization',
  })
}

/** Applies the limit to files, so that a shared cache does not serve deleted media for a year. */
export function limitSharedCaching(seconds: number): MiddlewareHandler<Env> {
  return async (c, next) => {
    await next()
    const current = c.res.headers.get('cache-control')
    if (current?.includes('immutable') !== true) return
    c.res.headers.set('cache-control', buildCacheControl(current, seconds) ?? current)
  }
}
