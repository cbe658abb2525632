/**
 * Removes erased posts and comments from listings, threads and slugs.
 *
 *     entry {title, summary, …}  ──▶  tombstone {id, time}, which wins over stale replicas
 *     tag with no other posts    ──▶  listing and catalog entry deleted
 *     slug with no other claims  ──▶  deleted
 *
 * Derived objects are read from a quorum and replaced. A concurrent write to the same listing is merged, and the
 * tombstones win by their later clock.
 */

import { catalogs, postListings } from '../../../buckets/indexes/bucket.ts'
import type { Bucket } from '../../../buckets/bucket.ts'
import type { Entry, Listing } from '../../../buckets/listings/listing-schema.ts'
import { countPresent, withSegmentCount, segmentKey } from '../../../buckets/listings/listing.ts'
import { slugs as slugBucket } from '../../../buckets/slugs/bucket.ts'
import { mapConcurrent, prefetch } from '../../common/concurrency/async.ts'
import { ignoreStoreError, ignoreUnsettled } from '../../common/errors.ts'
import { limits } from '../../common/limits.ts'
import { tagCatalog } from '../listings/listings.ts'
import type { StoreCore } from '../objects/core.ts'
import type { MergedObject } from '../objects/merged-object.ts'
import { keysUnder, removeObjects } from '../objects/remove.ts'
import type { Lists } from '../listings/lists.ts'

export type IsErased = (id: string) => boolean

type EntriesOptions = StoreCore & Pick<Lists, 'listings' | 'catalogs' | 'counts'>

/**
 * Replaces erased entries with tombstones that hold only the id and time.
 *
 * @returns the number of objects written, whether the listing held only erased entries, and the keys of its objects.
 */
export async function stripListing<D>(
  core: StoreCore,
  bucket: Bucket<Listing<D>>,
  name: string,
  isErased: IsErased,
): Promise<{ written: number; isEmpty: boolean; keys: readonly string[] }> {
  const { objects, clock } = core
  const segments = await findSegments(core, bucket, name)
  const keys: string[] = []
  let isEmpty = true
  const read = async (key: string) => {
    const found = await objects.read(bucket, key, 'edit')
    // A deleted object is found as a tombstone until all replicas have the deletion.
    if (found !== undefined && found.siblings !== found.tombstones) keys.push(key)
    isEmpty &&= (found?.value?.entries ?? []).every(({ id }) => isErased(id))
    return { key, found }
  }
  const strip = <L extends Listing<D>>(value: L): L => {
    const entries = value.entries.map((entry) =>
      isErased(entry.id) && (entry.data !== null || entry.version !== '')
        ? toTombstone(entry, clock.nowMs())
        : entry,
    )
    const isSame = entries.every((entry, at) => entry === value.entries[at])
    return isSame ? value : { ...value, entries }
  }
  let written = 0
  const put = async (
    key: string,
    next: Listing<D>,
    found: MergedObject<Listing<D>>,
  ): Promise<void> => {
    if (next === found.value && found.isUniform) return
    await objects.putUnion(bucket, key, next, found)
    written += 1
  }
  const { found: stored } = await read(name)
  let directory = stored?.value?.kind === 'directory' ? strip(stored.value) : undefined
  // Segments are streamed, because this runs on every listing before each nightly verification.
  for await (const { key, found } of prefetch(segments, limits.storeConcurrency, read)) {
    if (found?.value?.kind !== 'segment') continue
    const next = strip(found.value)
    await put(key, next, found)
    directory &&= withSegmentCount(
      directory,
      next.from,
      countPresent(directory, next),
      clock.nowMs(),
    )
  }
  if (stored !== undefined && directory !== undefined) await put(name, directory, stored)
  return { written, isEmpty, keys }
}

/** Keys of the segments in the directory and, if the index is available, of those that an interrupted split left behind. */
async function findSegments<D>(
  core: StoreCore,
  bucket: Bucket<Listing<D>>,
  name: string,
): Promise<ReadonlySet<string>> {
  const directory = (await core.objects.read(bucket, name, 'edit'))?.value
  const listed = directory?.kind === 'directory' ? directory.segments : []
  const indexed = core.cluster.isSettled()
    ? await keysUnder(core, bucket.type, name).catch(ignoreStoreError)
    : []
  return new Set([
    ...listed.map(({ id }) => segmentKey(name, id)),
    ...(indexed ?? []).filter((key) => /^\/S-[0-9a-f]+$/.test(key.slice(name.length))),
  ])
}

function toTombstone<D>({ id, sort, clock }: Entry<D>, nowMs: number): Entry<D> {
  return { id, sort, clock: Math.max(clock + 1, nowMs), version: '', present: false, data: null }
}

/**
 * @param names - the names of listings of posts.
 * @returns how many objects were written or deleted.
 */
export async function removeFromListings(
  options: EntriesOptions,
  names: readonly string[],
  isErased: IsErased,
): Promise<number> {
  let written = 0
  const deletedTags = new Set<string>()
  for (const name of names) {
    const stripped = await stripListing(options, postListings, name, isErased)
    written += stripped.written
    options.listings.writer.clearCache()
    // Delete empty author listings too, because their keys name a person. During an outage, a listing may only appear
    // empty.
    if (/^(?:tag|author)\//.test(name) && stripped.isEmpty && options.cluster.hasFullCoverage()) {
      await removeObjects(options, postListings.type, stripped.keys)
      written += stripped.keys.length
      if (name.startsWith('tag/')) deletedTags.add(name.slice('tag/'.length))
    } else if (stripped.written > 0) await options.counts.recount(name).catch(ignoreUnsettled)
  }
  return (
    written + (options.cluster.hasFullCoverage() ? await pruneTagCatalog(options, deletedTags) : 0)
  )
}

/** Removes the catalog entries of tags whose listings were deleted. */
async function pruneTagCatalog(
  options: EntriesOptions,
  deletedTags: ReadonlySet<string>,
): Promise<number> {
  const { objects } = options
  const tagKeys = await keysUnder(options, postListings.type, 'tag')
  const listed = new Set(tagKeys.map((key) => key.slice('tag/'.length)))
  const keys = [tagCatalog, ...(await keysUnder(options, catalogs.type, tagCatalog))]
  let written = 0
  for (const key of keys) {
    const found = await objects.read(catalogs, key, 'edit')
    if (found?.value === undefined) continue
    const entries = found.value.entries.filter(
      ({ id, present }) => !deletedTags.has(id) && (present || listed.has(id)),
    )
    if (entries.length === found.value.entries.length) continue
    await objects.put(catalogs, key, { ...found.value, entries }, found)
    written += 1
  }
  options.catalogs.writer.clearCache()
  return written
}

/**
 * @param keys - keys of the bucket `slugs`.
 * @returns how many were written or deleted.
 */
export async function releaseSlugs(
  core: StoreCore,
  keys: readonly string[],
  isErased: IsErased,
): Promise<number> {
  const { objects, queue } = core
  const released = await mapConcurrent(keys, limits.storeConcurrency, (key) =>
    queue.run(`slugs/${key}`, async () => {
      const found = await objects.read(slugBucket, key, 'edit')
      if (found?.value === undefined) return 0
      const claims = found.value.claims.filter(({ postId }) => !isErased(postId))
      if (claims.length === found.value.claims.length) return 0
      if (claims.length === 0) await removeObjects(core, slugBucket.type, [key])
      else await objects.put(slugBucket, key, { ...found.value, claims }, found)
      return 1
    }),
  )
  return released.reduce((sum: number, count) => sum + count, 0)
}
