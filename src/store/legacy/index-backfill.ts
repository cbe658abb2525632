/**
 * Adds the listing and index entries that earlier releases did not write. It runs at startup, before the first sweep.
 */

import { authorKeys } from '../../../buckets/names.ts'
import { mapConcurrent, sleep, toBatches } from '../../common/async.ts'
import type { Pace } from '../../common/background-pace.ts'
import { ignoreStoreError, ignoreUnsettled } from '../../common/errors.ts'
import { limits } from '../../common/limits.ts'
import { pageKeys } from '../../riak/index-pages.ts'
import { listingBackfillKey } from '../backups/import-runs.ts'
import type { CatalogCounts } from '../listings/catalog-counts.ts'
import type { Rederiver } from '../maintenance/rederiver.ts'
import { unindexedSources } from '../maintenance/unindexed.ts'
import type { StoreCore } from '../objects/core.ts'
import { Watermark } from '../objects/watermark.ts'
import type { PostSource } from '../posts/post-source.ts'

interface BackfillOptions extends StoreCore {
  readonly source: PostSource
  readonly rederiver: Rederiver
  readonly counts: CatalogCounts
}

/** Without these entries, older posts and comments are missing from the admin post list and the moderation queue. */
export async function backfillIndexes(
  options: BackfillOptions,
  pace: Pace,
  shouldStop: () => boolean,
): Promise<void> {
  const { rederiver, counts } = options
  await backfillListings(options, shouldStop)
  for (const type of ['posts', 'comments'] as const) {
    const unindexed = await unindexedSources(options, type, pace)
    for (const page of toBatches(unindexed, limits.sweepPageKeys)) {
      if (shouldStop()) return
      await rederiver.run(type, page, shouldStop)
    }
  }
  // A blog without tags has no tag catalog, but that cannot be confirmed while nodes are down.
  const counted = await counts.findLegacyCounts().catch(ignoreUnsettled)
  for (const batch of toBatches(counted ?? [], limits.sweepBatch)) {
    if (shouldStop()) return
    await mapConcurrent(batch, limits.storeConcurrency, (name) => counts.recount(name))
  }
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
      // A post keeps its membership of a combined author page even if an older version removed the entry.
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
