/** Reads request bodies with a size limit. Hono's `bodyLimit` would make an extra copy of each. */

import type { Context } from 'hono'

import type { Reason } from '../../../common/validation/faults.ts'
import { isJsonObject } from '../../../common/encoding/json.ts'
import type { Env } from './env.ts'
import { limitJsonValues, parseForm } from './parse-body.ts'
import { WebError } from './problem.ts'

/** Reports a connection that broke during the body as a client error. */
export function throwTruncatedBody(): never {
  throw new WebError(
    'BLOG_BAD_FORM',
    'The connection closed before the body was complete. Send it again.',
  )
}

/**
 * Rejects an excessive declared length before reading, and an undeclared one as soon as it passes the limit.
 *
 * @param options.expected - bytes to preallocate, which avoids copying a file as it arrives.
 * @throws WebError BLOG_BODY_TOO_LARGE with the message `options.tooLargeMessage`, or BLOG_BAD_FORM.
 */
export async function readBody(
  request: Request,
  bytesMax: number,
  options: { readonly expected?: number; readonly tooLargeMessage?: string | Reason } = {},
): Promise<Buffer> {
  const { expected = 0, tooLargeMessage = `The body must not exceed ${bytesMax} bytes.` } = options
  const tooLarge = (): WebError => new WebError('BLOG_BODY_TOO_LARGE', tooLargeMessage)
  const declared = request.headers.get('content-length')
  // defence: declared-length
  if (declared !== null && Number(declared) > bytesMax) throw tooLarge()
  let buffer = Buffer.allocUnsafeSlow(expected)
  let length = 0
  if (request.body === null) return buffer.subarray(0, 0)
  for await (const value of readChunks(request.body)) {
    const needed = length + value.byteLength
    // defence: body-size-limit
    if (needed > bytesMax) throw tooLarge()
    if (needed > buffer.length) {
      const larger = Buffer.allocUnsafeSlow(Math.min(bytesMax, Math.max(needed, 2 * buffer.length)))
      buffer.copy(larger, 0, 0, length)
      buffer = larger
    }
    buffer.set(value, length)
    length = needed
  }
  return buffer.subarray(0, length)
}

async function* readChunks(body: AsyncIterable<Uint8Array>): AsyncGenerator<Uint8Array> {
  try {
    yield* body
  } catch {
    throwTruncatedBody()
  }
}

/**
 * Reads a form or JSON body. Streaming costs 10% of a comment request, and is skipped if Node.js enforces the declared
 * length.
 */
async function readBuffered({ req, env }: Context<Env>, bytesMax: number): Promise<Uint8Array> {
  const isFromNode = (env as Env['Bindings'] | undefined)?.incoming !== undefined
  const isBounded = isFromNode && Number(req.header('content-length')) <= bytesMax
  if (!isBounded) return readBody(req.raw, bytesMax)
  return new Uint8Array(await req.raw.arrayBuffer().catch(throwTruncatedBody))
}

/** @throws WebError BLOG_NOT_JSON, BLOG_BODY_TOO_LARGE, BLOG_BAD_JSON */
export async function readJsonObject(
  c: Context<Env>,
  bytesMax: number,
): Promise<Readonly<Record<string, unknown>>> {
  const type = (c.req.header('content-type') ?? '').split(';')[0]?.trim().toLowerCase() ?? ''
  if (!/^application\/(?:[\w.+-]+\+)?json$/.test(type)) {
    throw new WebError('BLOG_NOT_JSON', 'Send the header Content-Type: application/json.')
  }
  const bytes = await readBuffered(c, bytesMax)
  limitJsonValues(bytes)
  let value: unknown
  try {
    value = JSON.parse(new TextDecoder('utf-8', { fatal: true }).decode(bytes))
  } catch (error) {
    throw new WebError('BLOG_BAD_JSON', error instanceof Error ? error.message : '')
  }
  if (isJsonObject(value)) return value
  throw new WebError('BLOG_BAD_JSON', 'The body must be one JSON object.')
}

/** A form as browsers send it (`application/x-www-form-urlencoded`). */
export async function readFields(c: Context<Env>, bytesMax: number): Promise<URLSearchParams> {
  return parseForm(await readBuffered(c, bytesMax))
}

/** As `readFields`, but keeps only the first value of each field. */
export async function readForm(
  c: Context<Env>,
  bytesMax: number,
): Promise<ReadonlyMap<string, string>> {
  const fields = new Map<string, string>()
  for (const [name, value] of await readFields(c, bytesMax)) {
    if (!fields.has(name)) fields.set(name, value)
  }
  return fields
}
