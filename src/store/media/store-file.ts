/** Writes a file: its chunks and short name, then its manifest. */

import {
  isDeletedFile,
  media as mediaBucket,
  shortHashForPath,
  shortNameKey,
  shortNames,
  type MediaValue,
} from '../../../buckets/media/bucket.ts'
import { mapConcurrent, nextTurn } from '../../common/concurrency/async.ts'
import { limits } from '../../common/limits.ts'
import type { Clock } from '../../common/ports.ts'
import type { StoreCore } from '../objects/core.ts'
import { readCurrent } from '../objects/current-value.ts'
import type { Objects } from '../objects/objects.ts'
import { Sha256 } from '../../common/encoding/ids.ts'
import { putChunk } from './chunks.ts'
import { readShortNameHolder } from './short-names.ts'

export type FileMetadata = Pick<
  MediaValue,
  | 'contentType'
  | 'generation'
  | 'names'
  | 'added'
  | 'uploaders'
  | 'pixels'
  | 'uploadKeys'
  | 'deleted'
>

export interface Stored {
  readonly value: MediaValue
  readonly isNew: boolean
  readonly isWritten: boolean
}

/** @param shorten - called if the file has no short name yet, or starts a new generation of names. */
export async function storeFile(
  options: StoreCore,
  bytes: Uint8Array,
  describe: (known: MediaValue | undefined, mayBeDeleted: boolean) => FileMetadata,
  shorten: (file: { readonly hash: string; readonly name: string }) => Promise<string | undefined>,
): Promise<Stored> {
  const { objects, clock } = options
  const hash = await hashIncrementally(bytes, clock)
  const { found, mayBeStale } = await readCurrent(options, mediaBucket, hash)
  const known = found?.value
  // A file that has left no trace counts as new, so that a first upload stays available.
  const mayBeDeleted =
    mayBeStale && (known !== undefined || (await readShortNameHolder(options, hash)) === hash)
  const { contentType, generation, names, added, uploaders, pixels, uploadKeys, deleted } =
    describe(known, mayBeDeleted)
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
  const isRenamed = (generation ?? 0) > (known?.generation ?? 0)
  const shortName =
    (isRenamed ? undefined : known?.shortName) ?? (await shorten({ hash, name: names[0] ?? '' }))
  const { value, isWritten } = await objects.mergeInto(mediaBucket, hash, {
    schema: 1,
    hash,
    byteLength,
    chunkCount,
    chunkBytes,
    contentType,
    ...(generation === undefined ? {} : { generation }),
    names,
    ...(shortName === undefined ? {} : { shortName }),
    ...(added === undefined ? {} : { added }),
    ...(uploaders === undefined ? {} : { uploaders }),
    ...(pixels === undefined ? {} : { pixels }),
    ...(uploadKeys === undefined ? {} : { uploadKeys }),
    ...(deleted === undefined ? {} : { deleted }),
  })
  const isRestored = isDeletedFile(known) && !isDeletedFile(value)
  return { value, isNew: known === undefined || isRestored, isWritten }
}

/** Adds redirects from a file's former paths. Idempotent. */
export async function addRedirects(
  objects: Objects,
  hash: string,
  paths: readonly string[],
): Promise<void> {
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
