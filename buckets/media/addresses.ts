/**
 * Addresses of uploaded files, and how texts are searched for them.
 *
 *     /media/boat-7v3m9g2qf8t4.jpg       the file's name, and digits of the hash of its bytes
 *     /media/800/boat-7v3m9g2qf8t4.jpg   the same picture, 800 px wide
 *     /media/HASH/boat.jpg               valid for ever: older texts have it, and files that no later version has stored
 *     /media/HASH/800/boat.jpg
 *
 * The *mark* of a file is what its address names it by: the digits, or the whole hash. The digits hold 60 bits: among a
 * million files, the chance that two have the same is one in two million (`bucket.ts` says what holds then).
 */

import { decodeUri } from '../../src/kernel/text.ts'
import { slugify } from '../names.ts'
import { contentTypeOf, fileEndings } from './file-types.ts'

const hash = '[0-9a-f]{64}'
const digits = '[0-9a-v]{12}'
const words = '(?:[a-z0-9-]{0,60}-)?'
const ending = `\\.(?:${fileEndings.join('|')}|bin)`

/** Matches the last part of a short address. */
export const shortNamePattern: string = words + digits + ending

const inText = new RegExp(
  `/media/(?:(${hash})/[^/\\s"'<>()]*|${words}(${digits})${ending}(?![\\w-]))`,
  'g',
)
const asPath = new RegExp(`^/media/(?:(${hash})/[^/\\s"'<>]+|${words}(${digits})${ending})$`)

const wholeMark = new RegExp(`^(?:${hash}|${digits})$`)

/** Matches where the address of a file begins, in a text. @param before - pattern of what stands before `media/`. */
export function beginningOfAddress(before: string): RegExp {
  const file = `(?:${hash}/|${words}${digits}${ending}(?![\\w-]))`
  return new RegExp(`(?<=[(<"'=\\s])${before}media/(?=${file})`, 'g')
}

/** @param mark - digits stay as they are. */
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
function partsOf(name: string): readonly [words: string, ending: string] {
  const last = contentTypeOf(name) === undefined ? '' : name.slice(name.lastIndexOf('.'))
  const plain = slugify(name.slice(0, name.length - last.length)).replace(/[^a-z0-9]+/g, '-')
  return [plain.slice(0, wordsCharsMax).replace(/^-+|-+$/g, ''), last.toLowerCase() || '.bin']
}

/** @param file.name - with its ending. */
export function shortNameOf(file: { readonly hash: string; readonly name: string }): string {
  const [plain, last] = partsOf(file.name)
  return (plain === '' ? '' : `${plain}-`) + digitsOf(file.hash) + last
}

/** The address of a file, escaped so that it can be used within parentheses and quotes. */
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

/** Whether it can be the mark of a file. */
export function isMark(text: string): boolean {
  return wholeMark.test(text)
}

/** @returns undefined for a path that is no address of a file. */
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
 * The name of a file in an address of any site, for comparing: `/media/boat-7v3m9g2qf8t4.jpg` and
 * `https://old.example/img/Boat.jpg?w=3` have `boat.jpg`. Undefined where no letter or digit of it is left.
 */
export function nameInAddress(address: string): string | undefined {
  const last = decodeUri(/([^/?#]*)(?:[?#].*)?$/.exec(address)?.[1] ?? '')
  const isShort = markOf(address)?.length === 12
  const [plain, end] = partsOf(isShort ? last.replace(new RegExp(`-?${digits}(?=\\.)`), '') : last)
  return plain === '' ? undefined : plain + end
}
