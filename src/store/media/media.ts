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

import {
  isDeletedFile,
  listUploaders,
  media as mediaBucket,
  shortHashForPath,
  type MediaValue,
} from '../../../buckets/media/bucket.ts'
import { sortedUnique } from '../../../buckets/lattice.ts'
import { hashId } from '../../../buckets/canonical-json.ts'
import { writeRetractable } from '../../../buckets/retractable.ts'
import { OperationError } from '../../common/errors.ts'
import { Issues } from '../../common/validation/input-issues.ts'
import { createLruCache } from '../../common/concurrency/promise-cache.ts'
import { limits } from '../../common/limits.ts'
import { systemActors } from '../../common/blog/reserved-names.ts'
import type { Media, MediaFile, MediaInput } from '../blog/blog.ts'
import type { StoreCore } from '../objects/core.ts'
import { removeObjects } from '../objects/remove.ts'
import { findUsage } from './file-usage.ts'
import { readLibrary } from './media-library.ts'
import { stripThumbnailSuffix } from '../../../buckets/media/file-types.ts'
import { putBytes, readChunk, streamRange, streamVerified } from './chunks.ts'
import { claimShortName, resolveFileHash } from './short-names.ts'
import { addRedirects, storeFile, type FileMetadata, type Stored } from './store-file.ts'

/** Size of the cache of files whose hash has been verified and need not be checked again. */
const verifiedCacheSize = 10_000
/** Size of the cache from short ids to hashes. */
const shortIdCacheSize = 10_000

const contentTypePattern = /^[\w.+-]+\/[\w.+-]+(?:\s*;\s*[\w-]+=[\w.+-]+)*$/

/** Extends `Media` for export and restore. */
export interface StoredMedia extends Media {
  /** Stores an exported file, skipping the validation in `put`. */
  restore(bytes: Uint8Array, value: MediaValue): Promise<Stored>
  /**
   * Yields the chunks in order.
   * @throws OperationError `BLOG_UNSETTLED` if one is not found.
   */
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

  /** Replaces only the deletions in `previous`. */
  const writeDeleted = (previous: MediaValue | undefined, value: boolean, by: string) =>
    writeRetractable(
      previous?.deleted,
      { value, clock: clock.nowMs(), by },
      random.uint32().toString(36),
    )

  return {
    async put(input) {
      checkMedia(input)
      const { name, contentType, by, size, idempotencyKey, isByToken = false } = input
      const uploadKeys = idempotencyKey === undefined ? undefined : [hashId([by, idempotencyKey])]
      const describe = (known: MediaValue | undefined, mayBeDeleted: boolean): FileMetadata => {
        const isRetry = uploadKeys?.some((key) => known?.uploadKeys?.includes(key)) === true
        const mustRestore = !isRetry && by !== systemActors.importer
        const restores = mustRestore && isDeletedFile(known)
        if (restores) input.assertMayRestore?.()
        if (mustRestore && mayBeDeleted && !restores) {
          throw new OperationError(
            'BLOG_UNSETTLED',
            `${name} was uploaded before, and may have been deleted on nodes that are down or recovering; upload it again later`,
          )
        }
        const uploaders = [...(known ? listUploaders(known) : []), ...(isByToken ? [] : [by])]
        const generation = restores ? (known?.generation ?? 0) + 1 : known?.generation
        let names: readonly string[] = [name]
        // defence: copy-keeps-file-name
        if (known !== undefined && !restores) names = known.names
        return {
          contentType,
          generation,
          names,
          added: { atMs: clock.nowMs(), by },
          uploaders: by === systemActors.importer ? undefined : sortedUnique(uploaders),
          pixels: size && [size.width, size.height],
          uploadKeys,
          deleted: restores ? writeDeleted(known, false, by) : undefined,
        }
      }
      const { value, isNew } = await storeFile(options, input.bytes, describe, (file) =>
        claimShortName(options, file),
      )
      return { file: toMediaFile(value), isNew }
    },

    async remove(fileId, by) {
      const previous = await readManifest(fileId, 'edit')
      if (previous === undefined) {
        cluster.assertAbsenceIsFinal('media', fileId)
        return undefined
      }
      // Written even if the file looks deleted: it may have been restored on an unreachable replica.
      await objects.mergeInto(mediaBucket, previous.hash, {
        ...previous,
        deleted: writeDeleted(previous, true, by),
      })
      return toMediaFile(previous)
    },

    usage: (fileId, cursor) => findUsage(options, fileId, cursor),

    async restore(bytes, value) {
      const stored = await storeFile(
        options,
        bytes,
        () => value,
        async (file) => value.shortName && (await claimShortName(options, file)) && value.shortName,
      )
      await addRedirects(objects, value.hash, value.formerly ?? [])
      return stored
    },

    addRedirects: (hash, paths) => addRedirects(objects, hash, paths),

    async findByFormerPath(path) {
      for (const candidate of new Set([path, stripThumbnailSuffix(path)])) {
        const value = await readValue(shortHashForPath(candidate))
        if (value !== undefined) return toMediaFile(value)
      }
      return undefined
    },

    async *chunks(value) {
      for (let chunk = 0; chunk < value.chunkCount; chunk++)
        yield await readChunk(objects, value, chunk)
    },

    async beginning(fileId) {
      const value = await readValue(fileId)
      return value && readChunk(objects, value, 0)
    },

    async open(fileId) {
      const value = await readValue(fileId)
      if (value === undefined) return undefined
      const { byteLength } = value
      return {
        ...toMediaFile(value),
        bytes: (start = 0, end = byteLength) =>
          start === 0 && end === byteLength
            ? streamVerified(objects, value, verified)
            : streamRange(objects, value, start, end),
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
