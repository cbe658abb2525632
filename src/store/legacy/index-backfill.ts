/**
 * Adds the listing and index entries that stored posts and comments lack. It runs at startup, before the first sweep.
 */

import type { Bucket } from '../../../buckets/bucket.ts'
import { comments as commentBucket } from '../../../buckets/comments/bucket.ts'
import { authorKeys } from '../../../buckets/names.ts'
import { posts as postBucket } from '../../../buckets/posts/bucket.ts'
import { mapConcurrent, sleep, toBatches } from '../../common/concurrency/async.ts'
import { mapPaced, type Pace } from '../../common/jobs/background-pace.ts'
import { ignoreStoreError, ignoreUnsettled } from '../../common/errors.ts'
import { limits } from '../../common/limits.ts'
import { pageKeys } from '../../riak/index-pages.ts'
import { listingBackfillKey } from '../backups/import-runs.ts'
import type { ChangeBatch, ChangeFollower } from '../blog/blog.ts'
import type { CatalogCounts } from '../listings/catalog-counts.ts'
import type { Rederiver } from '../maintenance/rederiver.ts'
import { unindexedSources } from '../maintenance/unindexed.ts'
import type { StoreCore } from '../objects/core.ts'
import { isIndexed } from '../objects/merged-object.ts'
import { Watermark } from '../objects/watermark.ts'
import type { PostSource } from '../posts/post-source.ts'
import { openBackfillRun } from './backfill-run.ts'

/** Key of the time up to which all saved posts and comments are in the admin post list and the moderation queue. */
const adminIndexedKey = 'sweep/admin-index'

interface BackfillOptions extends StoreCore {
  readonly follower: ChangeFollower
  readonly source: PostSource
  readonly rederiver: Rederiver
  readonly counts: CatalogCounts
}

export async function backfillIndexes(
  options: BackfillOptions,
  pace: Pace,
  shouldStop: () => boolean,
): Promise<void> {
  const { counts } = options
  await backfillListings(options, shouldStop)
  if (shouldStop()) return
  await backfillAdminIndexes(options, pace, shouldStop)
  // A blog without tags has no tag catalog, but that cannot be confirmed while nodes are down.
  const counted = await counts.findLegacyCounts().catch(ignoreUnsettled)
  for (const batch of toBatches(counted ?? [], limits.sweepBatch)) {
    if (shouldStop()) return
    await mapConcurrent(batch, limits.storeConcurrency, (name) => counts.recount(name))
  }
}

/** Without these entries, older posts and comments are missing from the admin post list and the moderation queue. */
async function backfillAdminIndexes(
  options: BackfillOptions,
  pace: Pace,
  shouldStop: () => boolean,
): Promise<void> {
  const run = await openBackfillRun(options, adminIndexedKey, pace)
  const delivered = { posts: 0, comments: 0 }
  const comparedTypes = new Set<string>()

  /** Reads a few objects. For many, it is cheaper to compare all keys with the index, which also covers later batches. */
  async function findUnindexed({ type, changes }: ChangeBatch): Promise<readonly string[]> {
    if (comparedTypes.has(type)) return []
    delivered[type] += changes.length
    if (run.isFirst || delivered[type] >= limits.sweepPageKeys) {
      comparedTypes.add(type)
      return unindexedSources(options, type, pace)
    }
    const keys = changes.map(({ key }) => key)
    const due = await mapPaced(pace, keys, (key) =>
      type === 'posts'
        ? mayLackEntries(options, postBucket, key)
        : mayLackEntries(options, commentBucket, key),
    )
    return keys.filter((_, at) => due[at])
  }

  await run.scan({
    types: ['posts', 'comments'],
    async handle(batch) {
      if (shouldStop()) return false
      const keys = await findUnindexed(batch)
      const results = await options.rederiver.run(batch.type, keys, shouldStop)
      // After a failure, the checkpoint stays where it is until the next start.
      return results.length === keys.length && results.every(({ error }) => error === undefined)
    },
  })
}

async function mayLackEntries<T>(
  { objects }: StoreCore,
  bucket: Bucket<T>,
  key: string,
): Promise<boolean> {
  const found = await objects.read(bucket, key, 'page').catch(ignoreStoreError)
  return found === undefined || !isIndexed(bucket, found)
}

/** Adds older posts to the author and relation listings, once. It reads every post, and rederives those that lack one. */
async function backfillListings(
  options: BackfillOptions,
  shouldStop: () => boolean,
): Promise<void> {
  const { objects, riak, site, clock, source, rederiver } = options
  const mark = new Watermark(objects, listingBackfillKey)
  if ((await mark.read()) > 0) return
  let isComplete = true
  const isDue = async (id: string): Promise<boolean> => {
    try {
      const read = await source.read(id, 'page')
      if (read?.merged === undefined) return false
      // A post keeps its membership of a combined author page even if the stored listing lacks its entry.
      return (
        !source.isComplete(read.merged) || authorKeys(read.merged.view.fields.author).length > 1
      )
    } catch (error) {
      ignoreStoreError(error)
      isComplete = false
      return false
    }
  }
  for await (const page of pageKeys(riak, { type: 'posts', bucket: site })) {
    for (const keys of toBatches(page, limits.sweepBatch)) {
      if (shouldStop()) return
      const startedMs = clock.monotonicMs()
      const due = await mapConcurrent(keys, limits.storeConcurrency, isDue)
      const done = await rederiver.run(
        'posts',
        keys.filter((_, at) => due[at]),
      )
      isComplete &&= done.every(({ isWritten }) => isWritten !== undefined)
      // Limit the duty cycle to 50%, as sweeps do.
      const pauseMs = Math.min(clock.monotonicMs() - startedMs, limits.sweepPauseMsMax)
      if (pauseMs >= 1) await sleep(clock, pauseMs)
    }
  }
  // After any failure, the migration runs again at the next startup.
  if (isComplete) await mark.raise(clock.nowMs())
}
