/**
 * Content-addressed storage for uploads.
 *
 *     media/<site>/<hash>        MediaValue (JSON): metadata and chunk count
 *     media/<site>/<hash>/<i>    chunk i (0-based) as raw bytes
 *     media/<site>/short/…       maps a short hash to the full hash
 *
 * Chunks are written before the metadata that refers to them.
 */

import { z } from 'zod'
import { mediaType } from '../bucket-types.ts'
import {
  clockSchema,
  hashSchema,
  jsonCodec,
  newestFirstTerm,
  registerSchema,
  type Bucket,
} from '../bucket.ts'
import { largerJson, type Register } from '../lattice.ts'
import {
  bounded,
  highest,
  largerString,
  optional,
  same,
  stringSet,
  struct,
  type Merge,
} from '../merge-rules.ts'
import { retractable, retractableSchema, type Retractable } from '../retractable.ts'
import { sha256 } from '../../src/common/encoding/ids.ts'
import { toShortHash } from './urls.ts'

export interface MediaValue {
  readonly schema: 1
  /** The SHA-256 of the file, in hex. */
  readonly hash: string
  readonly byteLength: number
  readonly chunkCount: number
  /** Bytes of every chunk but the last. */
  readonly chunkBytes: number
  readonly contentType: string
  /** Raised by an upload that restores the deleted file, whose names replace those of lower generations. Absent means 0. */
  readonly generation?: number | undefined
  /** Its names in this generation, sorted. Concurrent first uploads each add one, as did every upload up to 0.7.0. */
  readonly names: readonly string[]
  /** The file name in its short URL (`urls.ts`). Absent if it has only a long URL. */
  readonly shortName?: string | undefined
  /** The first upload, if known. */
  readonly added?: MediaAdded | undefined
  /** The users who have uploaded it, sorted. Use `listUploaders`. */
  readonly uploaders?: readonly string[] | undefined
  /** Image dimensions after applying the EXIF orientation. Absent if unknown or not an image. */
  readonly pixels?: readonly [width: number, height: number] | undefined
  /** Paths on the site that it was imported from, without a slash at either end; sorted. */
  readonly formerly?: readonly string[] | undefined
  /** A deletion wins over uploads that have not seen it. Absent if the file was never deleted. */
  readonly deleted?: Retractable<Register<boolean>> | undefined
  /** Hashed idempotency keys of its uploads, sorted, so that a late retry does not restore a deleted file. */
  readonly uploadKeys?: readonly string[] | undefined
}

const uploadKeysMax = 64

export const isDeletedFile = (value: MediaValue | undefined): boolean =>
  value?.deleted?.value === true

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
  generation: z.int().positive().optional(),
  names: z.array(z.string()),
  shortName: z.string().optional(),
  added: z.looseObject({ atMs: clockSchema, by: z.string() }).readonly().optional(),
  uploaders: z.array(z.string()).optional(),
  pixels: z.tuple([z.int().positive(), z.int().positive()]).readonly().optional(),
  formerly: z.array(z.string()).optional(),
  deleted: retractableSchema(registerSchema(z.boolean())).optional(),
  uploadKeys: z.array(z.string()).optional(),
})

/** A version with another chunk size may have stored the same bytes, so these fields come from one side. */
type Layout = Pick<MediaValue, 'hash' | 'byteLength' | 'chunkCount' | 'chunkBytes'>

function mergeLayouts(a: Layout, b: Layout): Layout {
  const { hash, byteLength, chunkCount, chunkBytes } = layoutKey(a) >= layoutKey(b) ? a : b
  return { hash, byteLength, chunkCount, chunkBytes }
}

function layoutKey(value: Layout): string {
  return [value.hash, value.byteLength, value.chunkCount, value.chunkBytes].join(' ')
}

const mergeFields = struct<MediaValue, keyof Layout>(
  {
    schema: same,
    contentType: largerString,
    generation: optional(Math.max),
    names: stringSet,
    // Both names resolve to the file, so either will do.
    shortName: optional((a, b) => (a <= b ? a : b)),
    uploaders: optional(stringSet),
    added: optional(highest<MediaAdded>(({ atMs }) => -atMs)),
    pixels: optional(largerJson),
    formerly: stringSet,
    deleted: optional(retractable<Register<boolean>>(({ value }) => Number(value))),
    uploadKeys: bounded(uploadKeysMax, stringSet),
  },
  mergeLayouts,
)

/** Merges file metadata, keeping the names of the latest generation and the time of the first upload. */
export const mergeMedia: Merge<MediaValue> = (a, b) =>
  mergeFields(dropReplacedNames(a, b), dropReplacedNames(b, a))

function dropReplacedNames(value: MediaValue, other: MediaValue): MediaValue {
  // defence: deleted-file-names
  if ((value.generation ?? 0) < (other.generation ?? 0))
    return { ...value, names: [], shortName: undefined }
  return value
}

/** The users who uploaded the file. For a file of 0.6.0, it is the first uploader's name, which may be a token's. */
export function listUploaders({ uploaders, added }: MediaValue): readonly string[] {
  return uploaders ?? (added === undefined ? [] : [added.by])
}

export const libraryField = 'added_bin'

export const libraryPrefix = 'all'

/**
 * The index term for the media library, newest first. It uses the time of the first upload, which never changes. Files
 * without a time sort last.
 */
export function libraryTerm({ hash, added }: Pick<MediaValue, 'hash' | 'added'>): string {
  return newestFirstTerm(libraryPrefix, added?.atMs ?? 0, hash)
}

/** Uploaded files, key `<hash>`. Chunks have the key `<hash>/<number>`, and are raw bytes. */
export const media: Bucket<MediaValue> = {
  ...mediaType,
  ...jsonCodec('media', mediaSchema),
  merge: mergeMedia,
  indexes: (value) => [{ field: libraryField, value: libraryTerm(value) }],
}

/**
 * Maps the short hash in a media URL to the full content hash (`urls.ts`).
 *
 *     media/<site>/short/<short hash>   ShortNameValue
 *
 * It is written before the file's metadata gets a `shortName`, so every published short URL resolves. A file whose
 * short hash is taken keeps its long URL. If two colliding files are uploaded during a partition, both get the short
 * URL, and every server later resolves it to the smaller hash.
 *
 * An imported file is also mapped from a short hash of its original path, e.g. `wp-content/uploads/2020/cat.jpg`.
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

/** The key contains a slash, like a chunk key, so that file listings skip it. */
export function shortNameKey(shortHash: string): string {
  return `short/${shortHash}`
}

/** @param path - as in `MediaValue.formerly`. */
export function shortHashForPath(path: string): string {
  return toShortHash(sha256(`formerly ${path}`))
}

export const shortNames: Bucket<ShortNameValue> = {
  ...mediaType,
  ...jsonCodec('short name', shortNameSchema),
  merge: struct<ShortNameValue>({ schema: same, hashes: stringSet }),
  indexes: () => [],
}
