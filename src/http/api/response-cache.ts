/**
 * Caches anonymous post lists as finished responses, so a hit needs no reads, hashing or compression.
 *
 * An entry is valid while the change watcher is current and has reported no post change since shortly before the request
 * began. Unlike a page, a response is never served stale during an outage.
 */

import type { Context, MiddlewareHandler } from 'hono'
import { LRUCache } from 'lru-cache'

import type { AppContext } from '../context/app-context.ts'
import type { Env } from '../request/env.ts'
import { matchesIfNoneMatch } from '../request/headers.ts'
import { headerReader } from '../cache/serve-page.ts'

/** The memory limits for the first site and for each additional one. */
const cacheBytesMax = { first: 16_777_216, additional: 1_048_576 }
/** Approximate memory used by an entry's headers. */
const metadataBytes = 2_048

interface Validity {
  /** When a scheduled post changes the response, in epoch ms. */
  readonly expiresAtMs: number
  readonly hasCommentCounts: boolean
}

interface CachedResponse extends Validity {
  /** Monotonic. */
  readonly startedMs: number
  readonly body: Buffer<ArrayBuffer>
  readonly headers: Readonly<Record<string, string>>
}

const cacheable = new WeakMap<Context<Env>, Validity>()

/** Called by a handler whose response depends only on its URL, on posts and optionally on comments. */
export function allowCaching(c: Context<Env>, validity: Validity): void {
  cacheable.set(c, validity)
}

/** Register it before the middleware that adds headers. @param onHit - records a request that skips the rest. */
export function cacheApiResponses(
  { blog: { changes }, clock, crossposts, isAdditionalSite }: AppContext,
  onHit: (status: number) => void,
): MiddlewareHandler<Env> {
  const maxSize = cacheBytesMax[isAdditionalSite ? 'additional' : 'first']
  const entries = new LRUCache<string, CachedResponse>({
    maxSize,
    maxEntrySize: maxSize / 4,
    sizeCalculation: ({ body }, key) => body.length + 2 * key.length + metadataBytes,
  })
  const isValid = (validity: Validity, startedMs: number): boolean =>
    changes.isCurrent() &&
    // The change watcher does not report writes to a crosspost's original.
    !crossposts.isInUse() &&
    clock.nowMs() < validity.expiresAtMs &&
    startedMs >= changes.unchangedSinceMs('post') &&
    (!validity.hasCommentCounts || startedMs >= changes.unchangedSinceMs('comment'))

  return async (c, next) => {
    const header = headerReader(c.req.raw, c.env)
    const isShared = header('authorization') === undefined && header('prefer') === undefined
    if (c.req.method !== 'GET' || !isShared) return next()
    const key = `${c.req.url} ${header('accept-encoding') ?? ''}`
    if (header('cache-control')?.includes('no-cache') === true) entries.delete(key)
    const cached = entries.get(key)
    if (cached && isValid(cached, cached.startedMs)) {
      const response = respond(cached, header('if-none-match'))
      onHit(response.status)
      return response
    }
    const startedMs = clock.monotonicMs()
    await next()
    const validity = cacheable.get(c)
    if (c.res.status !== 200 || !validity || !isValid(validity, startedMs)) return undefined
    const body = Buffer.from(await c.res.clone().arrayBuffer())
    const headers = { ...Object.fromEntries(c.res.headers), 'content-length': String(body.length) }
    entries.set(key, { ...validity, startedMs, body, headers })
    return undefined
  }
}

function respond({ body, headers }: CachedResponse, ifNoneMatch: string | undefined): Response {
  if (ifNoneMatch !== undefined) {
    const [, tag = ''] = headers['etag']?.split('"') ?? []
    if (matchesIfNoneMatch(ifNoneMatch, [tag])) {
      const { 'content-length': _length, 'content-encoding': _encoding, ...others } = headers
      return new Response(null, { status: 304, headers: others })
    }
  }
  return new Response(body, { status: 200, headers })
}
