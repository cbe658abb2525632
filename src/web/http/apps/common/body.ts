/** Reads request bodies that may contain files and the access token. */

import type { Context } from 'hono'

import { limits } from '../../../../common/limits.ts'
import { decodeUri, unique } from '../../../../common/encoding/text.ts'
import type { TokenHolder } from '../../../../store/blog/blog.ts'
import type { AppContext } from '../../context/app-context.ts'
import { extendTimeout, type Env } from '../../request/env.ts'
import { WebError } from '../../request/problem.ts'
import { throwTruncatedBody } from '../../request/read-body.ts'
import { requireGrant, requireToken, uploadGrants } from './permissions.ts'
import { bearerToken } from '../../request/headers.ts'

/** If a body exceeds the post form's size limit, its token must appear within this many bytes of the start. */
const tokenWithinBytes = 16_384
/** Some form encoders escape `_` and `-`. */
const tokenPattern = /ringpost(?:_|%5f)(?:[\w-]|%5f|%2d){43,47}/gi
/** A post may quote other tokens before its own. */
const tokensTriedMax = 4

/**
 * Finds a valid token without parsing the body.
 * @throws AppError
 */
async function authenticate(web: AppContext, request: Request, body: Buffer): Promise<TokenHolder> {
  const inHeader = bearerToken(request.headers)
  if (inHeader !== undefined) return requireToken(web, inHeader)
  const tokens = unique(body.toString('latin1').match(tokenPattern) ?? [])
    .slice(0, tokensTriedMax)
    .map(decodeUri)
  for (const token of tokens.slice(1)) {
    const holder = await web.blog.apps.holder(token)
    if (holder !== undefined) return holder
  }
  return requireToken(web, tokens[0])
}

/**
 * Accepts an unauthenticated body only up to the comment form's size limit. Above the post form's limit, the token
 * must allow uploads, the request gets the upload timeout, and the bytes count towards the limit for all uploads while
 * `act` runs.
 */
export async function withBody<T>(
  web: AppContext,
  { req: { raw: request }, env }: Context<Env>,
  bytesMax: number,
  act: (body: Buffer) => Promise<T>,
): Promise<T> {
  const tooLarge = new WebError(
    'BLOG_BODY_TOO_LARGE',
    `The request body must not exceed ${bytesMax} bytes.`,
  )
  const declared = Number(request.headers.get('content-length') ?? bytesMax)
  if (declared > bytesMax) throw tooLarge
  const reader = (request.body as ReadableStream<Uint8Array> | null)?.getReader()
  const chunks: Uint8Array[] = []
  let length = 0
  const endsWithin = async (bytes: number): Promise<boolean> => {
    while (length <= bytes) {
      const chunk = (await reader?.read().catch(throwTruncatedBody))?.value
      if (chunk === undefined) return true
      chunks.push(chunk)
      length += chunk.length
    }
    return false
  }
  if (await endsWithin(Math.min(bytesMax, limits.postFormBytesMax))) {
    const body = Buffer.concat(chunks.splice(0))
    if (length > limits.formBytesMax) await authenticate(web, request, body)
    return act(body)
  }
  if (length > bytesMax) throw tooLarge
  requireGrant(
    await authenticate(web, request, Buffer.concat(chunks, tokenWithinBytes)),
    uploadGrants,
  )
  extendTimeout(env, 'upload')
  return web.uploads.hold(declared, async () => {
    if (!(await endsWithin(bytesMax))) throw tooLarge
    return act(Buffer.concat(chunks.splice(0)))
  })
}
