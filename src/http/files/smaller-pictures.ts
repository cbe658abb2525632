/**
 * Serves resized WebP images at `/media/WIDTH/NAME-DIGITS.jpg` and `/media/HASH/WIDTH/NAME`.
 *
 * A missing variant is generated from the original and stored. If resizing fails, the request is redirected to the
 * original, so the image is still displayed.
 */

import type { Context, Hono } from 'hono'

import { parseMediaId, mediaPath } from '../../../buckets/media/urls.ts'
import type { Log, ImageScaler } from '../../kernel/ports.ts'
import type { Media } from '../../store/blog/blog.ts'
import { isPictureWidth } from '../markdown/picture-set.ts'
import type { Env } from '../request/env.ts'
import { matchesNone } from '../request/headers.ts'
import { existing, WebError } from '../request/problem.ts'
import { limitConcurrency } from '../../kernel/async.ts'
import { headersForGood } from './media.ts'

/** The maximum number of queued resizes. Further requests are redirected to the original. */
export const scalesWaitingMax = 64

type SmallerMedia = Pick<Media, 'open' | 'readResized' | 'storeResized'>

interface Web {
  readonly blog: { readonly media: SmallerMedia }
  readonly log: Log
  readonly pictures?: ImageScaler
}

/** Creates a single-flight resize function, which returns undefined if the image cannot be resized. */
function createMaker({ blog: { media }, log, pictures }: Web) {
  const underway = new Map<string, Promise<Uint8Array | undefined>>()
  /** Resizes run one at a time, because each holds a whole file in memory. */
  const inTurn = limitConcurrency(1)

  async function make(
    scaler: ImageScaler,
    mark: string,
    width: number,
  ): Promise<Uint8Array | undefined> {
    // Another server may have stored the variant while this job was queued.
    const kept = await media.readResized(mark, width)
    if (kept !== undefined) return kept
    const pieces: Uint8Array[] = []
    for await (const piece of existing(await media.open(mark)).bytes()) pieces.push(piece)
    const made = await scaler.scale(Buffer.concat(pieces), width).catch((error: unknown) => {
      log.write('info', 'failed to resize an image; serving the original', {
        mark,
        error: String(error),
      })
    })
    if (!made) return undefined
    await media.storeResized(mark, width, made).catch((error: unknown) => {
      log.write('debug', 'failed to store a resized image', { mark, error: String(error) })
    })
    return made
  }

  return async (mark: string, width: number): Promise<Uint8Array | undefined> => {
    if (pictures === undefined || !(await pictures.canScale())) return undefined
    const key = `${mark}/${width}`
    const begun = underway.get(key)
    if (begun !== undefined) return begun
    // defence: waiting-pictures
    if (underway.size >= scalesWaitingMax) return undefined
    const making = inTurn(() => make(pictures, mark, width))
    underway.set(key, making)
    return making.finally(() => underway.delete(key))
  }
}

export function routeSmallerPictures(app: Hono<Env>, web: Web): void {
  const make = createMaker(web)

  /** @param originalPath - the path of the uploaded image. */
  const serve = async (c: Context<Env>, whole: string, width: number): Promise<Response> => {
    const mark = parseMediaId(whole)
    if (mark === undefined || !isPictureWidth(width)) throw new WebError('BLOG_NOT_FOUND')
    const tag = `${mark}-w${width}`
    const headers = headersForGood(tag)
    if (matchesNone(c.req.header('if-none-match'), [tag])) {
      return new Response(null, { status: 304, headers })
    }
    const bytes = (await web.blog.media.readResized(mark, width)) ?? (await make(mark, width))
    if (bytes === undefined) {
      return new Response(null, {
        status: 302,
        headers: { location: whole, 'cache-control': 'public, max-age=60' },
      })
    }
    return new Response(Buffer.from(bytes) as BodyInit, {
      headers: { ...headers, 'content-type': 'image/webp', 'content-length': String(bytes.length) },
    })
  }

  app.get('/media/:hash{[0-9a-f]{64}}/:width/:name', (c) => {
    const { hash, width, name } = c.req.param()
    return serve(c, mediaPath({ hash, name }), Number(width))
  })
  app.get('/media/:width{[0-9]{3,4}}/:name', (c) => {
    const { width, name } = c.req.param()
    return serve(c, `/media/${name}`, Number(width))
  })
}
