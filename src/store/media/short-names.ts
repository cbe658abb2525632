/** Short URLs, which identify a file by a prefix of its hash. */

import { toShortHash, isMediaId, buildShortName } from '../../../buckets/media/urls.ts'
import { shortNameKey, shortNames } from '../../../buckets/media/bucket.ts'
import type { StoreCore } from '../objects/core.ts'
import { isHash } from '../../common/encoding/ids.ts'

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
export async function readShortNameHolder(
  { objects }: Pick<StoreCore, 'objects'>,
  hash: string,
): Promise<string | undefined> {
  const key = shortNameKey(toShortHash(hash))
  return (await objects.readSource(shortNames, key, 'edit'))?.value?.hashes[0]
}

/** @returns the file's short name, or undefined if another file owns the prefix. */
export async function claimShortName(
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
