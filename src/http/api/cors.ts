/**
 * Cross-origin access to the API. Any page may read public content and errors. No page may send a token or cookies.
 *
 * Source: fetch.spec.whatwg.org, "CORS protocol".
 */

import type { MiddlewareHandler } from 'hono'

import type { Env } from '../request/env.ts'

/** Browsers do not accept `*` for a request with cookies. */
export const corsHeaders: Readonly<Record<string, string>> = {
  'access-control-allow-origin': '*',
  'access-control-expose-headers':
    'ETag, Location, Retry-After, Allow, Ringpost-Ignored, Preference-Applied',
}

const preflightCacheSeconds = 600

function allowPreflight(origin: string, methods: string): Response {
  const headers = {
    'access-control-allow-origin': origin,
    'access-control-allow-methods': methods,
    'access-control-allow-headers':
      'Cache-Control, Content-Type, Idempotency-Key, If-None-Match, Prefer',
    'access-control-max-age': String(preflightCacheSeconds),
    vary: 'origin, access-control-request-method',
  }
  return new Response(null, { status: 204, headers })
}

/** Handles preflights, and adds the CORS headers to errors. Other responses get them from `cacheHeaders`. */
export function allowCrossOrigin(): MiddlewareHandler<Env> {
  return async (c, next) => {
    if (c.req.method === 'OPTIONS') {
      const method = c.req.header('access-control-request-method')
      if (method === 'GET' || method === 'HEAD') return allowPreflight('*', 'GET, HEAD')
    }
    await next()
    if (c.res.status >= 400) {
      for (const [name, value] of Object.entries(corsHeaders)) c.res.headers.set(name, value)
    }
    return undefined
  }
}
