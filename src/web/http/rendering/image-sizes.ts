/**
 * Adds width and height to a post's images to prevent layout shift, and a `srcset` if they can be resized.
 *
 * Only uploads are measured. Remote images are not fetched, because a page must not wait for them.
 */

import { disableTypes, imageSize } from 'image-size'

import { parseMediaId } from '../../../../buckets/media/urls.ts'
import type { Log, ImageScaler } from '../../../common/ports.ts'
import type { Media } from '../../../store/blog/blog.ts'
import { normaliseJpegHeader } from '../metadata/jpeg.ts'
import { isRotatedSideways } from '../metadata/rotation.ts'
import { createLruCache } from '../../../common/concurrency/promise-cache.ts'
import { isScalable, withSrcset } from './image-srcset.ts'

/** The maximum number of size lookups per post. */
export const imageLookupsMax = 100
const cachedSizesMax = 10_000

export interface ImageDimensions {
  readonly width: number
  readonly height: number
}

interface ImageSizer {
  /** Adds the known sizes to sanitised HTML. `isComplete` is false if an image could not be read. */
  put(html: string): Promise<{ readonly html: string; readonly isComplete: boolean }>
}

/** Formats that no browser shows. */
disableTypes([
  ...(['cur', 'dds', 'icns', 'j2c', 'jp2', 'jxl', 'jxl-stream', 'ktx', 'pnm', 'psd'] as const),
  ...(['tga', 'tiff'] as const),
])

/** Exif orientations that swap width and height. */
const rotatedOrientations = new Set([5, 6, 7, 8])

/** @returns undefined if the bytes are not an image with an intrinsic size. */
export function readImageSize(bytes: Uint8Array): ImageDimensions | undefined {
  try {
    const { width, height, orientation = 1 } = imageSize(normaliseJpegHeader(bytes))
    if (!(width >= 1 && height >= 1 && width < 100_000 && height < 100_000)) return undefined
    const w = Math.round(width)
    const h = Math.round(height)
    const isRotated = rotatedOrientations.has(orientation) || isRotatedSideways(bytes)
    return isRotated ? { width: h, height: w } : { width: w, height: h }
  } catch {
    return undefined
  }
}

/** Allows a base path, but not an image proxy's, which contains a host name or options. A proxy may resize the image. */
const imagePattern = /<img src="(https?:\/\/[^"/]+(?:\/[\w~-]+)*)?(\/media\/[^"]+)"[^>]*>/g
const hasSize = /\s(?:width|height)="/
const hasSrcset = /\ssrcset="/

interface ImageRef {
  readonly hash: string
  /** Whether the URL has no host. */
  readonly isLocal: boolean
}

/** `size` is null if the file has no intrinsic size. */
interface ImageInfo {
  readonly size: ImageDimensions | null
  readonly isScalable: boolean
}

export function createImageSizer(deps: {
  readonly media: Pick<Media, 'beginning'>
  readonly log: Log
  readonly imageScaler?: ImageScaler
}): ImageSizer {
  const cache = createLruCache<ImageInfo>(cachedSizesMax)

  /** @returns false if the lookup should be retried later. */
  async function read({ hash, isLocal }: ImageRef): Promise<boolean> {
    try {
      const bytes = await deps.media.beginning(hash)
      // A local file may still arrive, for example from an import. A remote one will not.
      if (bytes === undefined) return !isLocal
      cache.set(hash, { size: readImageSize(bytes) ?? null, isScalable: isScalable(bytes) })
      return true
    } catch (error) {
      deps.log.write('debug', 'failed to read an image size', {
        mark: hash,
        error: String(error),
      })
      return false
    }
  }

  return {
    async put(html) {
      const found = [...html.matchAll(imagePattern)].flatMap(([tag, host, path = '']) => {
        const hash = parseMediaId(path)
        return hash === undefined ? [] : [{ tag, hash, isLocal: host === undefined }]
      })
      if (found.length === 0) return { html, isComplete: true }
      const canScale = (await deps.imageScaler?.canScale()) ?? false
      const unknown = new Map<string, ImageRef>()
      for (const image of found) {
        const needsLookup = !hasSize.test(image.tag) || (canScale && !hasSrcset.test(image.tag))
        if (needsLookup && !cache.has(image.hash)) unknown.set(image.hash, image)
      }
      const lookups = [...unknown.values()].slice(0, imageLookupsMax)
      const isComplete = (await Promise.all(lookups.map(read))).every(Boolean)
      const sized = html.replace(imagePattern, (tag: string, _host: string, path: string) => {
        const { size = null, isScalable = false } = cache.get(parseMediaId(path) ?? '') ?? {}
        if (size === null) return tag
        const sizes = ` width="${size.width}" height="${size.height}"`
        const sizedTag = hasSize.test(tag)
          ? tag
          : tag.replace(/^<img src="[^"]*"/, (start) => start + sizes)
        const addsSrcset = canScale && isScalable && !hasSrcset.test(tag)
        return addsSrcset ? withSrcset(sizedTag, path, size) : sizedTag
      })
      return { html: sized, isComplete }
    },
  }
}
