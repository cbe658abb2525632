/**
 * Adds width and height to the pictures in a text, so that the page does not move while they load.
 *
 * Only for uploaded pictures, whose first bytes say it. Pictures on other servers are not fetched: a page must not wait
 * for them. Where smaller copies can be made, the browser is offered them (`picture-set.ts`).
 */

import { disableTypes, imageSize } from 'image-size'

import { parseMediaId } from '../../../buckets/media/urls.ts'
import type { Log, ImageScaler } from '../../kernel/ports.ts'
import type { Media } from '../../store/blog/blog.ts'
import { isTurnedSideways } from '../metadata/turn.ts'
import { createLruCache } from '../../kernel/promise-cache.ts'
import { isScalable, withSmaller } from './picture-set.ts'

/** Pictures of a text whose width and height are looked up. */
export const picturesSized = 100
const pictureSizesMax = 10_000

export interface PictureSize {
  readonly width: number
  readonly height: number
}

export interface PictureSizes {
  /** @param html - made by `sanitize.ts`. @returns it with known sizes; `isWhole` false: a picture was not readable. */
  put(html: string): Promise<{ readonly html: string; readonly isWhole: boolean }>
}

/** Formats that no browser shows. */
disableTypes([
  ...(['cur', 'dds', 'icns', 'j2c', 'jp2', 'jxl', 'jxl-stream', 'ktx', 'pnm', 'psd'] as const),
  ...(['tga', 'tiff'] as const),
])

/** A quarter turn, by EXIF: browsers show the picture upright. */
const turned = new Set([5, 6, 7, 8])

/** @returns undefined for bytes that are no picture, or one without a size of its own. */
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
  /** Its address names no other site. */
  readonly isHere: boolean
}

/** `size` null: the file has none. */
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

  /** @returns false: ask again next time. */
  async function read({ mark, isHere }: PictureMark): Promise<boolean> {
    try {
      const bytes = await deps.media.beginning(mark)
      // The file may still arrive, by an import for example; one of another site will not.
      if (bytes === undefined) return !isHere
      known.set(mark, { size: sizeOfPicture(bytes) ?? null, isScalable: isScalable(bytes) })
      return true
    } catch (error) {
      deps.log.write('debug', 'the size of a picture could not be read', {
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
        return mark === undefined ? [] : [{ tag, mark, isHere: host === undefined }]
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
