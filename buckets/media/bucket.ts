/**
 * Uploaded bytes, stored by their hash.
 *
 *     media/<site>/<hash>        MediaValue (JSON): what it is and how many chunks
 *     media/<site>/<hash>/<i>    chunk i (0-based) as raw bytes
 *     media/<site>/short/…       from the digits in a short address to the hash
 *
 * Chunks are put before the value that names them.
 */

import { z } from 'zod'
import { mediaType } from '../bucket-types.ts'
import { clockSchema, hashSchema, jsonCodec, newestFirst, type Bucket } from '../bucket.ts'
import { largerJson, textSet, withUnknown } from '../lattice.ts'
import { sha256 } from '../../src/kernel/ids.ts'
import { digitsOf } from './addresses.ts'

export interface MediaValue {
  readonly schema: 1
  /** SHA-256 (hex) of the whole. */
  readonly hash: string
  readonly byteLength: number
  readonly chunkCount: number
  /** Bytes of every chunk but the last. */
  readonly chunkBytes: number
  readonly contentType: string
  /** File names it was uploaded under, sorted. */
  readonly names: readonly string[]
  /** In its address (`addresses.ts`). Absent: it only has the long one. */
  readonly shortName?: string | undefined
  /** The first upload; absent: not known. */
  readonly added?: MediaAdded | undefined
  /** Width and height of a picture, after it was turned upright. Absent: not known, or not a picture. */
  readonly pixels?: readonly [width: number, height: number] | undefined
  /** Paths on the site that it was imported from, without a slash at either end; sorted. */
  readonly formerly?: readonly string[] | undefined
}

export interface MediaAdded {
  /** Epoch ms. */
  readonly atMs: number
  /** An account, or a token's name. */
  readonly by: string
}

const mediaSchema: z.ZodType<MediaValue> = z.looseObject({
  schema: z.literal(1),
  hash: hashSchema,
  byteLength: z.int().nonnegative(),
  chunkCount: z.int().nonnegative(),
  chunkBytes: z.int().positive(),
  contentType: z.string(),
  names: z.array(z.string()),
  shortName: z.string().optional(),
  added: z.looseObject({ atMs: clockSchema, by: z.string() }).readonly().optional(),
  pixels: z.tuple([z.int().positive(), z.int().positive()]).readonly().optional(),
  formerly: z.array(z.string()).optional(),
})

/** Merges what is known of an uploaded file: all names are kept, and the time of the first upload. */
export function mergeMedia(a: MediaValue, b: MediaValue): MediaValue {
  // A version with another chunk size may have stored the same bytes. Hash, length and chunks belong
  // together, so take all of them from one side.
  const shape = shapeOf(a) >= shapeOf(b) ? a : b
  const added = firstOf(a.added, b.added)
  // Both lead to the file.
  const shortName = [a.shortName, b.shortName].filter((name) => name !== undefined).sort()[0]
  const pixels = a.pixels && b.pixels ? largerJson(a.pixels, b.pixels) : (a.pixels ?? b.pixels)
  const formerly = textSet([...(a.formerly ?? []), ...(b.formerly ?? [])])
  return withUnknown(a, b, {
    schema: 1,
    hash: shape.hash,
    byteLength: shape.byteLength,
    chunkCount: shape.chunkCount,
    chunkBytes: shape.chunkBytes,
    contentType: a.contentType >= b.contentType ? a.contentType : b.contentType,
    names: textSet([...a.names, ...b.names]),
    ...(shortName === undefined ? {} : { shortName }),
    ...(added === undefined ? {} : { added }),
    ...(pixels === undefined ? {} : { pixels }),
    ...(formerly.length === 0 ? {} : { formerly }),
  })
}

function shapeOf(value: MediaValue): string {
  return [value.hash, value.byteLength, value.chunkCount, value.chunkBytes].join(' ')
}

function firstOf(a: MediaAdded | undefined, b: MediaAdded | undefined): MediaAdded | undefined {
  if (a === undefined || b === undefined) return a ?? b
  if (a.atMs !== b.atMs) return a.atMs < b.atMs ? a : b
  return largerJson(a, b)
}

export const libraryField = 'added_bin'

export const libraryShelf = 'all'

/**
 * Index term of an uploaded file, for the list of files, last added first. Uses the time of
 * the first upload, which never changes. Files without a time come last.
 */
export function libraryPlace({ hash, added }: Pick<MediaValue, 'hash' | 'added'>): string {
  return newestFirst(libraryShelf, added?.atMs ?? 0, hash)
}

/** Uploaded files, key `<hash>`. Chunks have the key `<hash>/<number>`, and are raw bytes. */
export const media: Bucket<MediaValue> = {
  ...mediaType,
  ...jsonCodec('media', mediaSchema),
  merge: mergeMedia,
  tombstone: 'deletion',
  indexes: (value) => [{ field: libraryField, value: libraryPlace(value) }],
}

/**
 * From the digits in the address of a file to the hash of its bytes (`addresses.ts`).
 *
 *     media/<site>/short/<digits>   ShortNameValue
 *
 * It is put before the file's own value, which then has a `shortName`: so a short address that was shown leads somewhere.
 * A file whose digits belong to another one keeps its long address. Only where two such files are stored while the network
 * is broken, both get a short one; afterwards every server takes the smaller hash.
 *
 * An imported file is also found by the digits of its former path: `wp-content/uploads/2020/cat.jpg`.
 */

export interface ShortNameValue {
  readonly schema: 1
  /** Sorted. */
  readonly hashes: readonly string[]
}

const shortNameSchema: z.ZodType<ShortNameValue> = z.looseObject({
  schema: z.literal(1),
  hashes: z.array(hashSchema).min(1),
})

/** With a slash, as chunks have one: whoever lists files passes over it. */
export function shortNameKey(digits: string): string {
  return `short/${digits}`
}

/** @param path - as in `MediaValue.formerly`. */
export function digitsOfPath(path: string): string {
  return digitsOf(sha256(`formerly ${path}`))
}

export const shortNames: Bucket<ShortNameValue> = {
  ...mediaType,
  ...jsonCodec('short name', shortNameSchema),
  merge: (a, b) => withUnknown(a, b, { schema: 1, hashes: textSet([...a.hashes, ...b.hashes]) }),
  tombstone: 'deletion',
  indexes: () => [],
}
