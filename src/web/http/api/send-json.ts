/** Sends JSON with compression and conditional GET support. */

import type { Context } from 'hono'

import { anyPost, PageBody, type Page } from '../cache/cached-page.ts'
import type { Env } from '../request/env.ts'
import { matchesIfNoneMatch } from '../request/headers.ts'

/**
 * A successful GET gets a weak ETag from the hash of its body, unless `headers` has one. An ETag is the same in every
 * content encoding, because clients compare a post's ETag with its `revision`.
 *
 * @param json - pass a `PageBody` to hash and compress a cached response only once.
 * @param headers - must have a `vary` that includes `accept-encoding`.
 */
export async function sendJson(
  { req }: Context<Env>,
  json: string | PageBody,
  status: number,
  headers: Readonly<Record<string, string>>,
): Promise<Response> {
  const body = typeof json === 'string' ? new PageBody(json, true) : json
  const all = { ...headers }
  if (status === 200 && /^(?:GET|HEAD)$/.test(req.method)) {
    const [, tag = ''] = (all['etag'] ??= `W/"${body.tag}"`).split('"')
    if (matchesIfNoneMatch(req.header('if-none-match'), [tag])) {
      return new Response(null, { status: 304, headers: all })
    }
  }
  // The response to a POST may hold a new secret next to user input, which compression could leak (BREACH).
  const accepted = req.method === 'POST' ? undefined : req.header('accept-encoding')
  const { encoding, bytes } = await body.encoded(accepted)
  all['content-type'] = 'application/json'
  all['content-length'] = String(bytes.length)
  if (encoding !== 'identity') all['content-encoding'] = encoding
  return new Response(bytes as Buffer<ArrayBuffer>, { status, headers: all })
}

/** When a cached response stops being valid. */
export type Validity = Pick<Page, 'dependsOn' | 'expiresAtMs'>

/**
 * The same 200 response as `sendJson` sends, for the page cache.
 * @param validity - undefined prevents caching.
 */
export function toJsonPage(
  json: string,
  headers: Readonly<Record<string, string>>,
  validity: Validity | undefined,
): Page {
  const body = new PageBody(json, validity === undefined)
  return {
    status: 200,
    headers: { ...headers, 'content-type': 'application/json', etag: `W/"${body.tag}"` },
    body,
    isFreshOnly: true,
    ...(validity ?? { dependsOn: [anyPost], isCacheable: false }),
  }
}
