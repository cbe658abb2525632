/** Bodies that may hold files, and may hold their own token. */

import { limits } from '../../../kernel/limits.ts'
import type { Web } from '../../common/web.ts'
import { WebError } from '../../request/problem.ts'
import { brokeOff } from '../../request/read-body.ts'
import { bearerToken, demandGrant, demandHolder, toUpload } from './rights.ts'

/** The token of a large body stands within so many bytes of its beginning. */
const tokenWithinBytes = 16_384

/**
 * Reads no more than a post's form from a stranger. Beyond that the token must allow uploads, and the bytes count among
 * those of all uploads while `act` runs.
 */
export async function withBody<T>(
  web: Web,
  request: Request,
  bytesMax: number,
  act: (body: Buffer) => Promise<T>,
): Promise<T> {
  const tooLarge = new WebError('BLOG_BODY_TOO_LARGE', `At most ${bytesMax} bytes are taken here.`)
  const declared = Number(request.headers.get('content-length') ?? bytesMax)
  if (declared > bytesMax) throw tooLarge
  const reader = (request.body as ReadableStream<Uint8Array> | null)?.getReader()
  const pieces: Uint8Array[] = []
  let length = 0
  const endsWithin = async (bytes: number): Promise<boolean> => {
    while (length <= bytes) {
      const piece = (await reader?.read().catch(brokeOff))?.value
      if (piece === undefined) return true
      pieces.push(piece)
      length += piece.length
    }
    return false
  }
  const whole = (): Promise<T> => act(Buffer.concat(pieces.splice(0)))
  if (await endsWithin(Math.min(bytesMax, limits.postFormBytesMax))) return whole()
  if (length > bytesMax) throw tooLarge
  const start = Buffer.concat(pieces, tokenWithinBytes).toString('latin1')
  const token = bearerToken(request.headers) ?? /ringpost_[\w-]{43,47}/.exec(start)?.[0]
  demandGrant(await demandHolder(web, token), toUpload)
  return web.uploads.hold(declared, async () => {
    if (!(await endsWithin(bytesMax))) throw tooLarge
    return whole()
  })
}
