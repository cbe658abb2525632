/**
 * Serves resized WebP images at `/media/WIDTH/NAME-DIGITS.jpg` and `/media/HASH/WIDTH/NAME`, or JPEG with `?format=jpeg`.
 *
 * A missing variant is generated from the original and stored. If resizing fails, the request is redirected to the
 * original, so the image is still displayed.
 */

import type { Context, Hono } from 'hono'

import { parseMediaId, mediaPath } from '../../../../buckets/media/urls.ts'
import type { Log, ImageScaler } from '../../../common/ports.ts'
import type { Media } from '../../../store/blog/blog.ts'
import { isImageWidth } from '../rendering/image-srcset.ts'
import type { Env } from '../request/env.ts'
import { matchesIfNoneMatch } from '../request/headers.ts'
import { requireFound, WebError } from '../request/problem.ts'
import { limitConcurrency } from '../../../common/concurrency/async.ts'
import { immutableHeaders, requireNotDeleted } from './media.ts'

/** The maximum number of queued resizes. Further requests are redirected to the original. */
export const resizeQueueMax = 64

type VariantStore = Pick<Media, 'open' | 'readResized' | 'storeResized'>

interface Deps {
  readonly blog: { readonly media: VariantStore }
  readonly log: Log
  readonly imageScaler?: ImageScaler
}

/** Creates a single-flight resize function, which returns undefined if the image cannot be resized. */
function createResizer({ blog: { media }, log, imageScaler }: Deps) {
  const inFlight = new Map<string, Promise<Uint8Array | undefined>>()
  /** Resizes run one at a time, because each holds a whole file in memory. */
  const enqueue = limitConcurrency(1)

  async function resize(
    scaler: ImageScaler,
    mediaId: string,
    width: number,
    format: 'jpeg' | undefined,
  ): Promise<Uint8Array | undefined> {
    // Another server may have stored the variant while this job was queued.
    const stored = await media.readResized(mediaId, width, format)
    if (stored !== undefined) return stored
    const chunks: Uint8Array[] = []
    for await (const chunk of requireFound(await media.open(mediaId)).bytes()) chunks.push(chunk)
    const resized = await scaler
      .scale(Buffer.concat(chunks), width, format)
      .catch((error: unknown) => {
        log.write('info', 'failed to resize an image; serving the original', {
          mark: mediaId,
          error: String(error),
        })
      })
    if (!resized) return undefined
    await media.storeResized(mediaId, width, resized, format).catch((error: unknown) => {
      log.write('debug', 'failed to store a resized image', { mark: mediaId, error: String(error) })
    })
    return resized
  }

  return async (
    mediaId: string,
    width: number,
    format: 'jpeg' | undefined,
  ): Promise<Uint8Array | undefined> => {
    if (imageScaler === undefined || !(await imageScaler.canScale())) return undefined
    const key = `${mediaId}/${width}${format ?? ''}`
    const pending = inFlight.get(key)
    if (pending !== undefined) return pending
    // defence: image-queue-limit
    if (inFlight.size >= resizeQueueMax) return undefined
    const job = enqueue(() => resize(imageScaler, mediaId, width, format))
    inFlight.set(key, job)
    return job.finally(() => inFlight.delete(key))
  }
}

export function routeResizedImages(app: Hono<Env>, web: Deps): void {
  const resize = createResizer(web)

  /** @param originalPath - the path of the uploaded image. */
  const serve = async (c: Context<Env>, originalPath: string, width: number): Promise<Response> => {
    const mediaId = parseMediaId(originalPath)
    // `/media/2020/tides.jpg` may be an old URL.
    if (mediaId === undefined) return c.notFound()
    if (!isImageWidth(width)) throw new WebError('BLOG_NOT_FOUND')
    const format = c.req.query('format') === 'jpeg' ? 'jpeg' : undefined
    const tag = `${mediaId}-w${width}${format ?? ''}`
    const headers = immutableHeaders(tag)
    if (matchesIfNoneMatch(c.req.header('if-none-match'), [tag])) {
      await requireNotDeleted(web.blog.media, mediaId)
      return new Response(null, { status: 304, headers })
    }
    const bytes =
      (await web.blog.media.readResized(mediaId, width, format)) ??
      (await resize(mediaId, width, format))
    if (bytes === undefined) {
      return new Response(null, {
        status: 302,
        headers: { location: originalPath, 'cache-control': 'public, max-age=60' },
      })
    }
    return new Response(Buffer.from(bytes) as BodyInit, {
      headers: {
        ...headers,
        'content-type': `image/${format ?? 'webp'}`,
        'content-length': String(bytes.length),
      },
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
