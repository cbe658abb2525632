/**
 * Finds and deletes uploaded files that only erased posts reference.
 *
 * A file is in use if its URL appears in another post's heads or working copy, an autosave or a setting. Older revisions
 * and snapshots do not count.
 */

import {
  copies,
  copyKey,
  getPostIdFromKey,
  isCopyKey,
  snapshotKey,
  snapshots,
} from '../../../buckets/collaboration/copies.ts'
import { drafts as draftBucket } from '../../../buckets/drafts/bucket.ts'
import { toShortHash } from '../../../buckets/media/urls.ts'
import {
  media as mediaBucket,
  shortHashForPath,
  shortNameKey,
} from '../../../buckets/media/bucket.ts'
import { posts as postBucket } from '../../../buckets/posts/bucket.ts'
import { mapConcurrent } from '../../common/concurrency/async.ts'
import { mapPaced, unpaced, type Pace } from '../../common/jobs/background-pace.ts'
import { ignoreUnsettled } from '../../common/errors.ts'
import { limits } from '../../common/limits.ts'
import { pageKeys } from '../../riak/index-pages.ts'
import { extractFileIds, readFileReferences } from '../media/file-usage.ts'
import { resolveFileHash } from '../media/short-names.ts'
import type { StoreCore } from '../objects/core.ts'
import { postOfKey } from '../objects/keys.ts'
import { keysUnder, removeObjects } from '../objects/remove.ts'
import type { IsErased } from './erased-entries.ts'

/**
 * @param settings - the serialised site settings.
 * @returns hashes of the files in `fileIds` that nothing else references.
 */
export async function findUnreferencedFiles(
  core: StoreCore,
  fileIds: Iterable<string>,
  isErased: IsErased,
  settings: string,
): Promise<readonly string[]> {
  // Compare by hash prefix, because one post may use a file's short URL and another its long URL.
  const candidates = new Map([...fileIds].map((mark) => [toShortHash(mark), mark]))
  const markUsed = (used: readonly string[]): void => {
    for (const mark of used) candidates.delete(toShortHash(mark))
  }
  markUsed(extractFileIds(settings))
  for (const bucket of [postBucket, draftBucket]) {
    if (candidates.size === 0) return []
    for await (const page of pageKeys(core.riak, { type: bucket.type, bucket: core.site })) {
      const others = page.filter((key) => !isErased(postOfKey(key)))
      await mapConcurrent(others, limits.storeConcurrency, async (key) => {
        markUsed(await readFileReferences(core, bucket.type, key))
      })
    }
  }
  for (const key of (await keysUnder(core, copies.type, 'together')).filter(isCopyKey)) {
    if (isErased(getPostIdFromKey(key))) continue
    const copy = (await core.objects.readSource(copies, key, 'edit'))?.value
    if (copy?.isChanged === true) markUsed(copy.files)
  }
  const hashes = await mapConcurrent([...candidates.values()], limits.storeConcurrency, (mark) =>
    resolveFileHash(core, mark, 'edit').catch(ignoreUnsettled),
  )
  return hashes.filter((hash) => hash !== undefined)
}

/** Ids of the uploaded files in a post's working copy and snapshots. */
export async function readWorkingCopyFiles(
  { objects }: StoreCore,
  postId: string,
): Promise<readonly string[]> {
  const copy = (await objects.read(copies, copyKey(postId), 'edit'))?.value
  const older = await mapConcurrent(
    copy?.snapshots ?? [],
    limits.storeConcurrency,
    async ({ id }) => {
      const snapshot = (await objects.read(snapshots, snapshotKey(postId, id), 'edit'))?.value
      return Object.values(snapshot?.changes ?? {}).flatMap(extractFileIds)
    },
  )
  return [...(copy?.files ?? []), ...older.flat()]
}

/**
 * Deletes erased files that an old disk has reintroduced. Files uploaded again after the erasure are preserved.
 *
 * @param erasedAtMs - erasure times by hash.
 * @returns the number of objects deleted.
 */
export async function removeResurrectedFiles(
  core: StoreCore,
  erasedAtMs: ReadonlyMap<string, number>,
  pace: Pace = unpaced,
): Promise<number> {
  const { objects } = core
  const removed = await mapPaced(pace, [...erasedAtMs], async ([hash, atMs]) => {
    const chunks = await keysUnder(core, mediaBucket.type, hash)
    const resurrected: string[] = []
    for (const key of [hash, ...chunks, shortNameKey(toShortHash(hash))]) {
      const found = await objects.fetch(objects.at(mediaBucket.type, key), 'edit')
      const siblings = found?.siblings.filter(({ isTombstone }) => !isTombstone) ?? []
      if (siblings.some(({ lastModifiedMs }) => lastModifiedMs >= atMs)) return 0
      if (siblings.length > 0) resurrected.push(key)
    }
    await removeObjects(core, mediaBucket.type, resurrected)
    return resurrected.length
  })
  return removed.reduce((sum: number, count) => sum + count, 0)
}

export async function removeFiles(core: StoreCore, hashes: readonly string[]): Promise<void> {
  for (const hash of hashes) {
    const { formerly = [] } =
      (await core.objects.readSource(mediaBucket, hash, 'edit'))?.value ?? {}
    // Delete the manifest first, so that readers never find a file with missing chunks.
    await removeObjects(core, mediaBucket.type, [hash])
    await removeObjects(core, mediaBucket.type, await keysUnder(core, mediaBucket.type, hash))
    const digits = [toShortHash(hash), ...formerly.map(shortHashForPath)]
    await removeObjects(core, mediaBucket.type, digits.map(shortNameKey))
  }
}
