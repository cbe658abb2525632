/**
 * Content-addressed storage for uploaded files, split into chunks that fit in Riak objects.
 *
 *     media/<hash>           manifest: type, names, upload time
 *     media/<hash>/0 … n     chunks
 *     media/<hash>/w480 …    resized images (WebP, or JPEG with the suffix `.jpeg`)
 *     media/short/<prefix>   short URL lookup
 *
 * The chunks and short URL are acknowledged before the manifest is written, so any file that is found can be read. See
 * `buckets/media` for types and names, and `media-library.ts` for listing.
 */

import { toShortHash, isMediaId, buildShortName } from '../../../buckets/media/urls.ts'
import {
  isDeletedFile,
  media as mediaBucket,
  shortHashForPath,
  shortNameKey,
  shortNames,
  type MediaValue,
} from '../../../buckets/media/bucket.ts'
import { hashId } from '../../../buckets/canonical-json.ts'
import { writeRetractable } from '../../../buckets/retractable.ts'
import { mapConcurrent, nextTurn } from '../../kernel/async.ts'
import { OperationError } from '../../kernel/errors.ts'
import { Issues } from '../../kernel/input-issues.ts'
import { createLruCache } from '../../kernel/promise-cache.ts'
import { limits } from '../../kernel/limits.ts'
import type { Clock } from '../../kernel/ports.ts'
import { systemActors } from '../../kernel/reserved-names.ts'
import type { Media, MediaFile, MediaInput } from '../blog/blog.ts'
import { unsettled } from '../objects/cluster-state.ts'
import type { StoreCore } from '../objects/core.ts'
import { readCurrent } from '../objects/current-value.ts'
import type { Objects } from '../objects/read-merge-write.ts'
import { removeObjects } from '../objects/remove.ts'
import { isSiblingLimit } from '../objects/sibling-stats.ts'
import { findUsage } from './file-usage.ts'
import { readLibrary } from './media-library.ts'
import { stripThumbnailSuffix } from '../../../buckets/media/file-types.ts'
import { equalBytes } from '../../kernel/bytes.ts'
import { Sha256, isHash } from '../../kernel/ids.ts'

/** Size of the cache of files whose hash has been verified and need not be checked again. */
const verifiedCacheSize = 10_000
/** Size of the cache from short ids to hashes. */
const shortIdCacheSize = 10_000

const contentTypePattern = /^[\w.+-]+\/[\w.+-]+(?:\s*;\s*[\w-]+=[\w.+-]+)*$/

type FileMetadata = Pick<
  MediaValue,
  'contentType' | 'names' | 'added' | 'pixels' | 'uploadKeys' | 'deleted'
>

interface Stored {
  readonly value: MediaValue
  readonly isNew: boolean
  readonly isWritten: boolean
}

/** Extends `Media` for export and restore. */
export interface StoredMedia extends Media {
  /** Stores an exported file, skipping the validation in `put`. */
  restore(bytes: Uint8Array, value: MediaValue): Promise<Stored>
  /** Yields the chunks in order. @throws OperationError `BLOG_UNSETTLED` if one is not found. */
  chunks(value: MediaValue): AsyncIterable<Uint8Array>
}

export function openMedia(options: StoreCore): StoredMedia {
  const { objects, cluster, clock, random } = options
  const verified = createLruCache<true>(verifiedCacheSize)
  const hashes = createLruCache<string>(shortIdCacheSize)

  const findHash = async (fileId: string): Promise<string | undefined> => {
    const hash = hashes.get(fileId) ?? (await resolveFileHash(options, fileId, 'page'))
    if (hash !== undefined && hash !== fileId) hashes.set(fileId, hash)
    return hash
  }

  const readChunk = async (value: MediaValue, chunk: number): Promise<Uint8Array> => {
    const key = `${value.hash}/${chunk}`
    const found = await objects.fetch(objects.at(mediaBucket.type, key), 'page')
    const last = value.byteLength - value.chunkBytes * (value.chunkCount - 1)
    const byteLength = chunk === value.chunkCount - 1 ? last : value.chunkBytes
    const sibling = found?.siblings.find((candidate) => candidate.value.length === byteLength)
    // The manifest was found, so the chunk exists.
    if (sibling === undefined) throw unsettled(`chunk ${key}`)
    return sibling.value
  }

  /** Includes deleted files. */
  const readManifest = async (
    fileId: string,
    use: 'page' | 'edit',
  ): Promise<MediaValue | undefined> => {
    const hash = await findHash(fileId)
    if (hash === undefined) return undefined
    return (await objects.find(mediaBucket, hash, use, `media ${hash}`))?.value
  }

  const readValue = async (fileId: string): Promise<MediaValue | undefined> => {
    const value = await readManifest(fileId, 'page')
    return isDeletedFile(value) ? undefined : value
  }

  /** Replaces only the deletions in `seen`. */
  const writeDeleted = (seen: MediaValue | undefined, value: boolean, by: string) =>
    writeRetractable(
      seen?.deleted,
      { value, clock: clock.nowMs(), by },
      random.uint32().toString(36),
    )

  /** @param shorten - called if the file has no short name yet. */
  const store = async (
    bytes: Uint8Array,
    describe: (known: MediaValue | undefined, mayBeDeleted: boolean) => FileMetadata,
    shorten: (hash: string) => Promise<string | undefined>,
  ): Promise<Stored> => {
    const hash = await hashIncrementally(bytes, clock)
    const { found, mayBeStale } = await readCurrent(options, mediaBucket, hash)
    const known = found?.value
    // A file that has left no trace counts as new, so that a first upload stays available.
    const mayBeDeleted =
      mayBeStale && (known !== undefined || (await readShortNameHolder(options, hash)) === hash)
    const { contentType, names, added, pixels, uploadKeys, deleted } = describe(known, mayBeDeleted)
    const defaultChunkBytes = limits.mediaChunkBytesMax
    const byteLength = bytes.length
    const { chunkCount, chunkBytes } = known ?? {
      chunkCount: Math.max(1, Math.ceil(byteLength / defaultChunkBytes)),
      chunkBytes: defaultChunkBytes,
    }
    if (known === undefined) {
      const chunks = Array.from({ length: chunkCount }, (_, chunk) => chunk)
      await mapConcurrent(chunks, limits.storeConcurrency, (chunk) => {
        const part = bytes.subarray(chunk * chunkBytes, (chunk + 1) * chunkBytes)
        return putChunk(objects, `${hash}/${chunk}`, part)
      })
    }
    const shortName = known?.shortName ?? (await shorten(hash))
    const { value, isWritten } = await objects.mergeInto(mediaBucket, hash, {
      schema: 1,
      hash,
      byteLength,
      chunkCount,
      chunkBytes,
      contentType,
      names,
      ...(shortName === undefined ? {} : { shortName }),
      ...(added === undefined ? {} : { added }),
      ...(pixels === undefined ? {} : { pixels }),
      ...(uploadKeys === undefined ? {} : { uploadKeys }),
      ...(deleted === undefined ? {} : { deleted }),
    })
    const isRestored = isDeletedFile(known) && !isDeletedFile(value)
    return { value, isNew: known === undefined || isRestored, isWritten }
  }

  /** Adds redirects from a file's former paths. Idempotent. */
  const addRedirects = async (hash: string, paths: readonly string[]): Promise<void> => {
    const value = (await objects.read(mediaBucket, hash, 'edit'))?.value
    const newPaths = paths.filter((path) => value?.formerly?.includes(path) !== true)
    if (value === undefined || newPaths.length === 0) return
    await mapConcurrent(newPaths, limits.storeConcurrency, (path) =>
      objects.mergeInto(shortNames, shortNameKey(shortHashForPath(path)), {
        schema: 1,
        hashes: [hash],
      }),
    )
    await objects.mergeInto(mediaBucket, hash, { ...value, formerly: newPaths })
  }

  async function* streamVerified(value: MediaValue): AsyncGenerator<Uint8Array> {
    const hasher = verified.get(value.hash) === undefined ? new Sha256() : undefined
    for (let chunk = 0; chunk < value.chunkCount; chunk++) {
      const bytes = await readChunk(value, chunk)
      hasher?.update(bytes)
      if (hasher !== undefined && chunk === value.chunkCount - 1) {
        if (hasher.digest() !== value.hash) {
          const message = `media ${value.hash}: the content does not match its hash`
          throw new OperationError('BLOG_UNREADABLE_VALUE', message)
        }
        verified.set(value.hash, true)
      }
      yield bytes
    }
  }

  async function* part(value: MediaValue, start: number, end: number): AsyncGenerator<Uint8Array> {
    for (let at = start; at < end;) {
      const chunk = Math.floor(at / value.chunkBytes)
      const from = chunk * value.chunkBytes
      yield (await readChunk(value, chunk)).subarray(at - from, end - from)
      at = from + value.chunkBytes
    }
  }

  return {
    async put(input) {
      checkMedia(input)
      const { name, contentType, by, size, idempotencyKey } = input
      const uploadKeys = idempotencyKey === undefined ? undefined : [hashId([by, idempotencyKey])]
      const describe = (known: MediaValue | undefined, mayBeDeleted: boolean): FileMetadata => {
        const isRetry = uploadKeys?.some((key) => known?.uploadKeys?.includes(key)) === true
        const mustRestore = !isRetry && by !== systemActors.importer
        const restores = mustRestore && isDeletedFile(known)
        if (mustRestore && mayBeDeleted && !restores) {
          throw new OperationError(
            'BLOG_UNSETTLED',
            `${name} was uploaded before, and may have been deleted on nodes that are down or recovering; upload it again later`,
          )
        }
        return {
          contentType,
          names: [name],
          added: { atMs: clock.nowMs(), by },
          pixels: size && [size.width, size.height],
          uploadKeys,
          deleted: restores ? writeDeleted(known, false, by) : undefined,
        }
      }
      const { value, isNew } = await store(input.bytes, describe, (hash) =>
        claimShortName(options, { hash, name }),
      )
      return { file: toMediaFile(value), isNew }
    },

    async remove(fileId, by) {
      const seen = await readManifest(fileId, 'edit')
      if (seen === undefined) {
        cluster.assertAbsenceIsFinal('media', fileId)
        return undefined
      }
      // Written even if the file looks deleted: it may have been restored on an unreachable replica.
      await objects.mergeInto(mediaBucket, seen.hash, {
        ...seen,
        deleted: writeDeleted(seen, true, by),
      })
      return toMediaFile(seen)
    },

    usage: (fileId, cursor) => findUsage(options, fileId, cursor),

    async restore(bytes, value) {
      const stored = await store(
        bytes,
        () => value,
        async (hash) => {
          const { shortName, names } = value
          if (shortName === undefined) return undefined
          const claimedName = await claimShortName(options, { hash, name: names[0] ?? '' })
          return claimedName && shortName
        },
      )
      await addRedirects(value.hash, value.formerly ?? [])
      return stored
    },

    addRedirects,

    async findByFormerPath(path) {
      for (const candidate of new Set([path, stripThumbnailSuffix(path)])) {
        const value = await readValue(shortHashForPath(candidate))
        if (value !== undefined) return toMediaFile(value)
      }
      return undefined
    },

    async *chunks(value) {
      for (let chunk = 0; chunk < value.chunkCount; chunk++) yield await readChunk(value, chunk)
    },

    async beginning(fileId) {
      const value = await readValue(fileId)
      return value && readChunk(value, 0)
    },

    async open(fileId) {
      const value = await readValue(fileId)
      if (value === undefined) return undefined
      const { byteLength } = value
      return {
        ...toMediaFile(value),
        bytes: (start = 0, end = byteLength) =>
          start === 0 && end === byteLength ? streamVerified(value) : part(value, start, end),
      }
    },

    async readResized(fileId, width, format) {
      const hash = (await readValue(fileId))?.hash
      if (hash === undefined) return undefined
      const found = await objects.fetch(
        objects.at(mediaBucket.type, resizedKey(hash, width, format)),
        'page',
      )
      return found?.siblings.find(({ value }) => value.length > 0)?.value
    },

    async storeResized(fileId, width, bytes, format) {
      if (bytes.length === 0 || bytes.length > limits.mediaChunkBytesMax) return
      const hash = await findHash(fileId)
      if (hash === undefined) return
      const key = resizedKey(hash, width, format)
      await putBytes(objects, key, bytes)
      // An erasure deletes the manifest and then all keys under it. If the manifest still exists, the erasure will see
      // this key.
      if ((await objects.read(mediaBucket, hash, 'edit'))?.value !== undefined) return
      await removeObjects(options, mediaBucket.type, [key])
    },

    page: (request) => readLibrary(options, toMediaFile, request),
  }
}

/** Stored under the hash like chunks, so that listing skips it and erasure finds it. */
const resizedKey = (hash: string, width: number, format?: 'jpeg'): string =>
  `${hash}/w${width}${format === undefined ? '' : `.${format}`}`

async function putBytes(objects: Objects, key: string, bytes: Uint8Array): Promise<void> {
  const at = objects.at(mediaBucket.type, key)
  const found = await objects.fetch(at, 'edit')
  // The same bytes are stored: another put would only add a sibling.
  if (found?.siblings.some((sibling) => equalBytes(sibling.value, bytes)) === true) return
  await objects.send(
    at,
    { value: bytes, contentType: 'application/octet-stream' },
    found === undefined ? {} : { context: found.context },
  )
}

async function putChunk(objects: Objects, key: string, bytes: Uint8Array): Promise<void> {
  try {
    await putBytes(objects, key, bytes)
  } catch (error) {
    // The key contains the hash of the bytes: every sibling holds these very bytes.
    if (!isSiblingLimit(error)) throw error
  }
}

/** Hashes one chunk per event loop turn, because the largest file would block requests for half a second. */
async function hashIncrementally(bytes: Uint8Array, clock: Clock): Promise<string> {
  const hasher = new Sha256()
  for (let at = 0; at < bytes.length; at += limits.mediaChunkBytesMax) {
    if (at > 0) {
      await nextTurn(clock)
    }
    hasher.update(bytes.subarray(at, at + limits.mediaChunkBytesMax))
  }
  return hasher.digest()
}

function toMediaFile(value: MediaValue): MediaFile {
  const { hash, names, shortName, byteLength, contentType, added, pixels } = value
  return {
    hash,
    name: names[0] ?? 'file',
    ...(shortName === undefined ? {} : { shortName }),
    byteLength,
    contentType,
    ...(pixels === undefined ? {} : { width: pixels[0], height: pixels[1] }),
    addedAt: added === undefined ? null : new Date(added.atMs).toISOString(),
    by: added?.by ?? '',
  }
}

function checkMedia(input: MediaInput): void {
  const issues = new Issues()
  issues.line('name', input.name, { charsMax: limits.aliasCharsMax, isRequired: true })
  if (!contentTypePattern.test(input.contentType)) issues.add('contentType', 'must be a media type')
  issues.throwIfAny()
  if (input.bytes.length <= limits.mediaBytesMax) return
  throw new OperationError(
    'BLOG_TOO_LARGE',
    `the file is ${input.bytes.length} bytes; the limit is ${limits.mediaBytesMax}`,
  )
}

// Short URLs, which identify a file by a prefix of its hash.

/**
 * @param fileId - a hash prefix from a URL, or a full hash, which is returned unchanged.
 * @returns undefined if no file has the prefix.
 * @throws OperationError `BLOG_UNSETTLED`
 */
export async function resolveFileHash(
  { objects }: Pick<StoreCore, 'objects'>,
  fileId: string,
  use: 'page' | 'edit',
): Promise<string | undefined> {
  if (isHash(fileId)) return fileId
  if (!isMediaId(fileId)) return undefined
  const found = await objects.find(shortNames, shortNameKey(fileId), use, `media ${fileId}`)
  // On a prefix collision, every server picks the same file.
  return found?.value?.hashes[0]
}

/** @returns the hash of the file that owns this hash's prefix. */
async function readShortNameHolder(
  { objects }: Pick<StoreCore, 'objects'>,
  hash: string,
): Promise<string | undefined> {
  const key = shortNameKey(toShortHash(hash))
  return (await objects.readSource(shortNames, key, 'edit'))?.value?.hashes[0]
}

/** @returns the file's short name, or undefined if another file owns the prefix. */
async function claimShortName(
  { objects }: Pick<StoreCore, 'objects'>,
  file: { readonly hash: string; readonly name: string },
): Promise<string | undefined> {
  const key = shortNameKey(toShortHash(file.hash))
  const holder = await readShortNameHolder({ objects }, file.hash)
  if (holder !== undefined && holder !== file.hash) return undefined
  if (holder === undefined) {
    await objects.mergeInto(shortNames, key, { schema: 1, hashes: [file.hash] })
  }
  return buildShortName(file)
}
