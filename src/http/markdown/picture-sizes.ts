/**
 * Adds width and height to a post's images to prevent layout shift, and a `srcset` if they can be resized.
 *
 * Only uploads are measured. Remote images are not fetched, because a page must not wait for them.
 */

import { disableTypes, imageSize } from 'image-size'

import { parseMediaId } from '../../../buckets/media/urls.ts'
import type { Log, ImageScaler } from '../../kernel/ports.ts'
import type { Media } from '../../store/blog/blog.ts'
import { isTurnedSideways } from '../metadata/turn.ts'
import { createLruCache } from '../../kernel/promise-cache.ts'
import { isScalable, withSmaller } from './picture-set.ts'

/** The maximum number of size lookups per post. */
export const picturesSized = 100
const pictureSizesMax = 10_000

export interface PictureSize {
  readonly width: number
  readonly height: number
}

export interface PictureSizes {
  /** Adds the known sizes to sanitised HTML. `isWhole` is false if an image could not be read. */
  put(html: string): Promise<{ readonly html: string; readonly isWhole: boolean }>
}

/** Formats that no browser shows. */
disableTypes([
  ...(['cur', 'dds', 'icns', 'j2c', 'jp2', 'jxl', 'jxl-stream', 'ktx', 'pnm', 'psd'] as const),
  ...(['tga', 'tiff'] as const),
])

/** Exif orientations that swap width and height. */
const turned = new Set([5, 6, 7, 8])

/** @returns undefined if the bytes are not an image with an intrinsic size. */
export function sizeOfPicture(bytes: Uint8Array): PictureSize | undefined {
  try {
    const { width, height, orientation = 1 } = imageSize(bytes)
    if (!(width >= 1 && height >= 1 && width < 100_000 && height < 100_000)) return undefined
    const w = Math.round(width)
    const h = Math.round(height)
    const isTurned = turned.has(orientation) || isTurnedSideways(bytes)
    return isTurned ? { width: h, height: w } : { width: w, height: h }
  } catch {
    return undefined
  }
}

const picture = /<img src="(https?:\/\/[^"/]+)?(\/media\/[^"]+)"[^>]*>/g
const hasSize = /\s(?:width|height)="/
const hasOwnSet = /\ssrcset="/

interface PictureMark {
  readonly mark: string
  /** Whether the URL has no host. */
  readonly isLocal: boolean
}

/** `size` is null if the file has no intrinsic size. */
interface PictureFacts {
  readonly size: PictureSize | null
  readonly isScalable: boolean
}

export function createPictureSizes(deps: {
  readonly media: Pick<Media, 'beginning'>
  readonly log: Log
  readonly pictures?: ImageScaler
}): PictureSizes {
  const known = createLruCache<PictureFacts>(pictureSizesMax)

  /** @returns false if the lookup should be retried later. */
  async function read({ mark, isLocal }: PictureMark): Promise<boolean> {
    try {
      const bytes = await deps.media.beginning(mark)
      // A local file may still arrive, for example from an import. A remote one will not.
      if (bytes === undefined) return !isLocal
      known.set(mark, { size: sizeOfPicture(bytes) ?? null, isScalable: isScalable(bytes) })
      return true
    } catch (error) {
      deps.log.write('debug', 'failed to read an image size', {
        mark,
        error: String(error),
      })
      return false
    }
  }

  return {
    async put(html) {
      const found = [...html.matchAll(picture)].flatMap(([tag, host, path = '']) => {
        const mark = parseMediaId(path)
        return mark === undefined ? [] : [{ tag, mark, isLocal: host === undefined }]
      })
      if (found.length === 0) return { html, isWhole: true }
      const canScale = (await deps.pictures?.canScale()) ?? false
      const unknown = new Map<string, PictureMark>()
      for (const each of found) {
        const isAsked = !hasSize.test(each.tag) || (canScale && !hasOwnSet.test(each.tag))
        if (isAsked && !known.has(each.mark)) unknown.set(each.mark, each)
      }
      const asked = [...unknown.values()].slice(0, picturesSized)
      const isWhole = (await Promise.all(asked.map(read))).every(Boolean)
      const sized = html.replace(picture, (tag: string, _host: string, path: string) => {
        const { size = null, isScalable = false } = known.get(parseMediaId(path) ?? '') ?? {}
        if (size === null) return tag
        const sizes = ` width="${size.width}" height="${size.height}"`
        const whole = hasSize.test(tag)
          ? tag
          : tag.replace(/^<img src="[^"]*"/, (start) => start + sizes)
        const isOffered = canScale && isScalable && !hasOwnSet.test(tag)
        return isOffered ? withSmaller(whole, path, size) : whole
      })
      return { html: sized, isWhole }
    },
  }
}
