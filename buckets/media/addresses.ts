/**
 * Builds media URLs and finds them in text.
 *
 *     /media/boat-7v3m9g2qf8t4.jpg       short form: file name and short hash
 *     /media/800/boat-7v3m9g2qf8t4.jpg   the same image, 800 px wide
 *     /media/HASH/boat.jpg               long form: always valid, and used by older posts and uploads
 *     /media/HASH/800/boat.jpg
 *
 * A media id is the short or full content hash in a URL. A short hash has 60 bits, so the chance of a collision among a
 * million files is one in two million. `bucket.ts` describes how collisions are handled.
 */

import { decodeUri } from '../../src/kernel/text.ts'
import { slugify } from '../names.ts'
import { contentTypeOf, fileEndings } from './file-types.ts'

const hash = '[0-9a-f]{64}'
const digits = '[0-9a-v]{12}'
const words = '(?:[a-z0-9-]{0,60}-)?'
const ending = `\\.(?:${fileEndings.join('|')}|bin)`

/** Matches the last path segment of a short URL. */
export const shortNamePattern: string = words + digits + ending

const inText = new RegExp(
  `/media/(?:(${hash})/[^/\\s"'<>()]*|${words}(${digits})${ending}(?![\\w-]))`,
  'g',
)
const asPath = new RegExp(`^/media/(?:(${hash})/[^/\\s"'<>]+|${words}(${digits})${ending})$`)

const wholeMark = new RegExp(`^(?:${hash}|${digits})$`)

/** Matches the start of a media URL in text. @param before - a pattern for what precedes `media/`. */
export function beginningOfAddress(before: string): RegExp {
  const file = `(?:${hash}/|${words}${digits}${ending}(?![\\w-]))`
  return new RegExp(`(?<=[(<"'=\\s])${before}media/(?=${file})`, 'g')
}

/** Converts a full hash to a short hash. A short hash is returned unchanged. */
export function digitsOf(mark: string): string {
  const isHash = mark.length === 64
  return isHash
    ? BigInt(`0x${mark.slice(0, 15)}`)
        .toString(32)
        .padStart(12, '0')
    : mark
}

const wordsCharsMax = 40

/** `My Boat.JPG` → `my-boat`, `.jpg`. */
function partsOf(name: string): readonly [stem: string, extension: string] {
  const last = contentTypeOf(name) === undefined ? '' : name.slice(name.lastIndexOf('.'))
  const plain = slugify(name.slice(0, name.length - last.length)).replace(/[^a-z0-9]+/g, '-')
  return [plain.slice(0, wordsCharsMax).replace(/^-+|-+$/g, ''), last.toLowerCase() || '.bin']
}

/** @param file.name - includes the extension. */
export function shortNameOf(file: { readonly hash: string; readonly name: string }): string {
  const [plain, last] = partsOf(file.name)
  return (plain === '' ? '' : `${plain}-`) + digitsOf(file.hash) + last
}

/** The URL path of a file, escaped for use inside parentheses and quotes. */
export function mediaPath(file: {
  readonly hash: string
  readonly name: string
  readonly shortName?: string | undefined
}): string {
  if (file.shortName !== undefined) return `/media/${file.shortName}`
  const name = encodeURIComponent(file.name).replace(
    /[!'()*]/g,
    (sign) => `%${sign.charCodeAt(0).toString(16).toUpperCase()}`,
  )
  return `/media/${file.hash}/${name}`
}

export function isMark(text: string): boolean {
  return wholeMark.test(text)
}

/** Returns undefined if the path is not a media URL. */
export function markOf(path: string): string | undefined {
  const found = asPath.exec(path)
  return found?.[1] ?? found?.[2]
}

export function filesIn(text: string): readonly { readonly mark: string; readonly path: string }[] {
  return [...text.matchAll(inText)].map(([path, whole, short]) => ({
    mark: whole ?? short ?? '',
    path,
  }))
}

/**
 * Extracts a normalised file name from any URL, for comparison. Both `/media/boat-7v3m9g2qf8t4.jpg` and
 * `https://old.example/img/Boat.jpg?w=3` give `boat.jpg`. Returns undefined if no letter or digit remains.
 */
export function nameInAddress(address: string): string | undefined {
  const last = decodeUri(/([^/?#]*)(?:[?#].*)?$/.exec(address)?.[1] ?? '')
  const isShort = markOf(address)?.length === 12
  const [plain, end] = partsOf(isShort ? last.replace(new RegExp(`-?${digits}(?=\\.)`), '') : last)
  return plain === '' ? undefined : plain + end
}
