/**
 * Responsive images: the widths in which uploads are offered.
 *
 *     /media/boat-7v3m9g2qf8t4.jpg       the original
 *     /media/800/boat-7v3m9g2qf8t4.jpg   an 800 px WebP, generated on first request (`files/resized-images.ts`)
 */

import { parseMediaId } from '../../../../buckets/media/urls.ts'
import { limits } from '../../../common/limits.ts'

/** 240 is for avatars and the media library, 1200 for 3x phone screens, and 1600 for large 2x screens. */
const imageWidths = [240, 480, 800, 1_200, 1_600] as const
type ImageWidth = (typeof imageWidths)[number]

export function isImageWidth(width: number): width is ImageWidth {
  return (imageWidths as readonly number[]).includes(width)
}

/** @param path - the original's path, from `mediaPath`. */
export function resizedImagePath(path: string, width: ImageWidth): string {
  return path.replace(/[^/]+$/, (name) => `${width}/${name}`)
}

/**
 * A 1,200 px JPEG, for clients without WebP, such as Outlook.
 * @param path - the original's path or URL.
 */
export function portableImagePath(path: string): string {
  return `${resizedImagePath(path, 1_200)}?format=jpeg`
}

/**
 * @param url - an uploaded photo, or its `portableImagePath`. Any other URL is returned unchanged.
 * @throws if images are not offered in this width.
 */
export function toResizedUrl(url: string, width: number): string {
  if (!isImageWidth(width)) throw new Error(`the width must be one of ${imageWidths.join(', ')}`)
  const original = url.replace(/\/1200(\/[^/]+)\?format=jpeg$/, '$1')
  const [path = ''] = /\/media\/.*\.(?:jpe?g|png|webp|avif)$/i.exec(original) ?? []
  return parseMediaId(path) === undefined ? url : resizedImagePath(original, width)
}

/** Whether files of this type can be resized. */
export function isPhoto(contentType: string): boolean {
  return /^image\/(?:jpeg|png|webp|avif)$/.test(contentType)
}

/**
 * Whether resizing is worthwhile. Excludes vector, animated and small images.
 * @param bytes - the start of the file.
 */
export function isScalable(bytes: Uint8Array): boolean {
  if (bytes.length < limits.scaledBytesMin) return false
  const head = Buffer.from(bytes.subarray(0, 4_096)).toString('latin1')
  if (head.startsWith('\xff\xd8\xff')) return true
  if (head.startsWith('\x89PNG')) return !head.includes('acTL')
  if (/^RIFF[^]{4}WEBP/.test(head)) return !head.slice(12).startsWith('VP8X') || !isAnimated(bytes)
  return head.slice(4, 12) === 'ftypavif'
}

/** Reads the animation flag of an extended WebP header. */
function isAnimated(bytes: Uint8Array): boolean {
  return ((bytes[20] ?? 0) & 2) !== 0
}

/**
 * Wraps an image in a `<picture>` with its resized variants. Browsers without WebP load the original.
 *
 * @param tag - a sanitised `<img>` with a width.
 * @param path - the original's path. The third argument holds the original's dimensions.
 */
export function withSrcset(
  tag: string,
  path: string,
  { width, height }: { readonly width: number; readonly height: number },
): string {
  const set: string[] = []
  for (const variantWidth of imageWidths) {
    if (variantWidth < 480) continue
    set.push(`${resizedImagePath(path, variantWidth)} ${Math.min(variantWidth, width)}w`)
    if (variantWidth >= width) break
  }
  const displayWidth = Number(/\swidth="(\d+)"/.exec(tag)?.[1] ?? width)
  // A large landscape image may be wider than the text column. A taller one would overflow the viewport.
  const isWide = displayWidth >= 1_200 && width >= 1.3 * height
  // The text column is 42 em wide, at the browser's default font size.
  const sizes = `${isWide ? '(min-width: 60em) 1100px, ' : ''}(min-width: 44em) ${Math.min(displayWidth, 672)}px, 92vw`
  const shape = isWide ? ' class="wide"' : height > width ? ' class="tall"' : ''
  return `<picture${shape}><source type="image/webp" srcset="${set.join(', ')}" sizes="${sizes}">${tag}</picture>`
}

/** Replaces the original in each `<picture>` with a resized JPEG, for clients that ignore `srcset`. */
export function withPortableImages(html: string): string {
  return html.replace(
    /(<source type="image\/webp"[^>]*><img [^>]*?\bsrc=")([^"]+)/g,
    (_match, before: string, path: string) => before + portableImagePath(path),
  )
}
