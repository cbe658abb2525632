/**
 * Builds media URLs and finds them in text.
 *
 *     /media/boat-7v3m9g2qf8t4.jpg       short form: file name and short hash
 *     /media/800/boat-7v3m9g2qf8t4.jpg   the same image, 800 px wide
 *     /media/HASH/boat.jpg               long form: always valid, and found in stored posts
 *     /media/HASH/800/boat.jpg
 *
 * A media id is the short or full content hash in a URL. A short hash has 60 bits, so the chance of a collision among a
 * million files is one in two million. `bucket.ts` describes how collisions are handled.
 */

import { decodeUri } from '../../src/common/encoding/text.ts'
import { slugify } from '../names.ts'
import { contentTypeFromName, fileExtensions } from './file-types.ts'

const hash = '[0-9a-f]{64}'
const shortHash = '[0-9a-v]{12}'
const stemPattern = '(?:[a-z0-9-]{0,60}-)?'
const extensionPattern = `\\.(?:${fileExtensions.join('|')}|bin)`

/** Matches the last path segment of a short URL. */
export const shortNamePattern: string = stemPattern + shortHash + extensionPattern

const inText = new RegExp(
  `/media/(?:(${hash})/[^/\\s"'<>()]*|${stemPattern}(${shortHash})${extensionPattern}(?![\\w-]))`,
  'g',
)
const asPath = new RegExp(
  `^/media/(?:(${hash})/[^/\\s"'<>]+|${stemPattern}(${shortHash})${extensionPattern})$`,
)

/** A relative path's segments before `/media/`. It has no scheme, host or query. */
const prefixInText = new RegExp(
  `(?<=^|[(<"'\\s])[\\w.~%-]*(?:/[\\w.~%-]+)*?(?<=[\\w.~%-])` +
    `(?=/media/(?:(${hash})/|(?:\\d{3,4}/)?${stemPattern}(${shortHash})${extensionPattern}(?![\\w/-])))`,
  'g',
)

const mediaIdPattern = new RegExp(`^(?:${hash}|${shortHash})$`)

/**
 * Matches the start of a media URL in text.
 * @param before - a pattern for what precedes `media/`.
 */
export function mediaUrlStartPattern(before: string): RegExp {
  const file = `(?:${hash}/|${stemPattern}${shortHash}${extensionPattern}(?![\\w-]))`
  return new RegExp(`(?<=[(<"'=\\s])${before}media/(?=${file})`, 'g')
}

/** Converts a full hash to a short hash. A short hash is returned unchanged. */
export function toShortHash(mediaId: string): string {
  const isHash = mediaId.length === 64
  return isHash
    ? BigInt(`0x${mediaId.slice(0, 15)}`)
        .toString(32)
        .padStart(12, '0')
    : mediaId
}

const stemCharsMax = 40

/** `My Boat.JPG` → `my-boat`, `.jpg`. */
function splitFileName(name: string): readonly [stem: string, extension: string] {
  const last = contentTypeFromName(name) === undefined ? '' : name.slice(name.lastIndexOf('.'))
  const stem = slugify(name.slice(0, name.length - last.length)).replace(/[^a-z0-9]+/g, '-')
  return [stem.slice(0, stemCharsMax).replace(/^-+|-+$/g, ''), last.toLowerCase() || '.bin']
}

/** @param file.name - includes the extension. */
export function buildShortName(file: { readonly hash: string; readonly name: string }): string {
  const [stem, last] = splitFileName(file.name)
  return (stem === '' ? '' : `${stem}-`) + toShortHash(file.hash) + last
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
    (char) => `%${char.charCodeAt(0).toString(16).toUpperCase()}`,
  )
  return `/media/${file.hash}/${name}`
}

export function isMediaId(text: string): boolean {
  return mediaIdPattern.test(text)
}

/** Returns undefined if the path is not a media URL. */
export function parseMediaId(path: string): string | undefined {
  const match = asPath.exec(path)
  return match?.[1] ?? match?.[2]
}

/** Replaces what precedes `/media/` in each relative path that ends like a media URL, such as `/blog`. */
export function replaceMediaPrefixes(
  text: string,
  replace: (prefix: string, mediaId: string) => string,
): string {
  if (!text.includes('/media/')) return text
  return text.replace(prefixInText, (prefix, full: string | undefined, short: string) =>
    replace(prefix, full ?? short),
  )
}

export function findMediaUrls(
  text: string,
): readonly { readonly mark: string; readonly path: string }[] {
  return [...text.matchAll(inText)].map(([path, full, short]) => ({
    mark: full ?? short ?? '',
    path,
  }))
}

/**
 * Extracts a normalised file name from any URL, for comparison. Both `/media/boat-7v3m9g2qf8t4.jpg` and
 * `https://old.example/img/Boat.jpg?w=3` give `boat.jpg`. Returns undefined if no letter or digit remains.
 */
export function fileNameFromUrl(url: string): string | undefined {
  const last = decodeUri(/^(?:[^?#]*\/)?([^?#]*)/.exec(url)?.[1] ?? '')
  const isShort = parseMediaId(url)?.length === 12
  const [stem, end] = splitFileName(
    isShort ? last.replace(new RegExp(`-?${shortHash}(?=\\.)`), '') : last,
  )
  return stem === '' ? undefined : stem + end
}
