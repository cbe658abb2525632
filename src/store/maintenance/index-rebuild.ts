/**
 * `index rebuild`: rederives the source of every difference and every key that MapReduce could not resolve, then
 * removes orphaned entries.
 *
 * Invariant: every write comes from a source read from a quorum. If a listing is damaged, all its posts are rederived.
 */

import { commentClock } from '../../../buckets/comments/bucket.ts'
import type { Entry } from '../../../buckets/listings/listing-schema.ts'
import { compareFreshness, entryKey, newestByKey } from '../../../buckets/listings/listing.ts'
import { toBatches, mapConcurrent } from '../../common/concurrency/async.ts'
import { mapPaced, type Pace } from '../../common/jobs/background-pace.ts'
import { StoreError, ignoreStoreError, ignoreUnsettled } from '../../common/errors.ts'
import { limits } from '../../common/limits.ts'
import { sortedEntries } from '../../common/encoding/text.ts'
import { locateInCatalog } from '../listings/catalog-counts.ts'
import { backfillLibraryIndex } from '../media/media-library.ts'
import { postOfKey } from '../objects/keys.ts'
import { expectSource, emptyExpectations, type IndexRun } from './expectations.ts'
import { checksumPosts } from './index-checksums.ts'
import {
  catalogDifferences,
  readSlice,
  toCountedListing,
  toSourceKey,
  type IndexJobsOptions,
  type ListingInspection,
} from './index-compare.ts'
import { compareCommentRanges, comparePostRanges, type RangeComparison } from './index-ranges.ts'
import type { SourceType } from './rederiver.ts'
import { unindexedSources } from './unindexed.ts'

export async function rebuildIndexes(
  options: IndexJobsOptions,
  baseRun: IndexRun,
): Promise<{ readonly posts: number; readonly written: number }> {
  const { pace, progress } = baseRun
  const rederive = async (type: SourceType, keys: readonly string[]): Promise<void> => {
    for (const batch of toBatches(keys, limits.sweepBatch)) {
      const results = await pace(() => options.rederiver.run(type, batch))
      progress.repairs += results.filter(({ isWritten }) => isWritten === true).length
    }
  }
  /** Tags and months that were counted before their repair. */
  const repaired = new Set<string>()
  const repair = async (comparison: RangeComparison): Promise<void> => {
    await rederive(comparison.type, findSuspectSources(comparison))
    for (const inspection of comparison.inspections) {
      progress.repairs += await repairListing(options, inspection, pace)
      if (locateInCatalog(inspection.name) !== undefined) repaired.add(inspection.name)
    }
  }

  // Rebuild a missing listing even while nodes are down.
  const run: IndexRun = { ...baseRun, onUnresolved: rederive, mayBeUnsettled: true }
  const sums = await checksumPosts(options, run)
  await comparePostRanges(options, sums, run, repair)
  await compareCommentRanges(options, run, repair)
  progress.phase = 'catalogs'
  for (const type of ['posts', 'comments'] as const) {
    await rederive(type, await unindexedSources(options, type, pace))
  }
  const miscounted = await pace(() => findMiscounted(options, sums.counts))
  progress.repairs += await recount(options, new Set([...repaired, ...miscounted]), pace)
  progress.repairs += await backfillLibraryIndex(options, pace)
  return { posts: sums.postCount, written: progress.repairs }
}

/** The keys of the sources of all differences, and of all sources of damaged listings. */
function findSuspectSources({ expected, inspections, claims }: RangeComparison): readonly string[] {
  const keys = new Set<string>()
  for (const inspection of inspections) {
    const { kind, name, differences, isIntact, split } = inspection
    // In date order, so that a batch writes to few segments.
    const entries = sortedEntries(expected[kind].get(name) ?? [])
    const known = new Set(entries.map(([, { id }]) => id))
    // Writing one entry of an object with siblings is enough to merge them.
    const representatives = split.map((ids) => ids.find((id) => known.has(id)))
    const differing = new Set([...differences.map(({ id }) => id), ...representatives])
    for (const id of known)
      if (!isIntact || differing.has(id)) keys.add(toSourceKey(inspection, id))
  }
  // If two posts claim the same slug, rederiving them gives the loser a new one.
  return [...new Set([...keys, ...claims.differences.map(({ id }) => id), ...claims.contested])]
}

/**
 * Repairs what rederiving the sources cannot.
 * @returns the number of writes.
 */
async function repairListing(
  options: IndexJobsOptions,
  inspection: ListingInspection,
  pace: Pace,
): Promise<number> {
  const { kind, name, extras, differences, inconsistent } = inspection
  let written = 0
  if (extras.size > 0) written += await pace(() => removeOrphans(options, inspection))
  if (differences.length > 0) written += await pace(() => raiseOutranked(options, inspection))
  for (const sort of inconsistent) {
    // A write without changes still recounts the segment and moves its misplaced entries.
    const touch = () => options[kind].writer.renew(name, { id: '', sort }, () => undefined, 'fresh')
    if ((await pace(touch)).isWritten) written++
  }
  return written
}

/** Removes entries without a matching source, such as those of erased or corrupt posts. */
async function removeOrphans(
  options: IndexJobsOptions,
  inspection: ListingInspection,
): Promise<number> {
  const { kind, name, extras } = inspection
  const { writer } = options[kind]
  const stored = await unlessUnreadable(async () => (await readSlice(options, inspection)).entries)
  const suspects = [...newestByKey(stored)].filter(
    ([key, { present }]) => present && extras.has(key),
  )
  const written = await mapConcurrent(
    suspects,
    limits.storeConcurrency,
    async ([key, entry]): Promise<number> => {
      if ((await readSourceState(options, kind, name, entry.id, key)) !== 'unknown key') return 0
      if ((await options.mayBeElsewhere()) && (await isAhead(options, kind, name, entry))) return 0
      const { isWritten } = await writer.renew(
        name,
        entry,
        <D>(current: Entry<D> | undefined) => {
          // Skip an entry that was rewritten in the meantime.
          if (current?.present !== true || current.clock !== entry.clock) return undefined
          return { ...current, clock: current.clock + 1, present: false, data: null }
        },
        'fresh',
      )
      return isWritten ? 1 : 0
    },
  )
  return written.reduce((sum, count) => sum + count, 0)
}

/** Raises the clock of listed entries above the tombstones under their other sort keys, which can hide them. */
async function raiseOutranked(
  options: IndexJobsOptions,
  inspection: ListingInspection,
): Promise<number> {
  const { kind, name } = inspection
  const { writer } = options[kind]
  const stored = await readSlice(options, inspection).catch(ignoreStoreError)
  const byId = Map.groupBy([...newestByKey(stored?.entries ?? []).values()], ({ id }) => id)
  const outranked = [...byId.values()].flatMap((entries) => {
    const newest = entries.reduce((a, b) => (compareFreshness(a, b) < 0 ? b : a))
    return entries
      .filter((entry) => entry.present && !newest.present && compareFreshness(entry, newest) < 0)
      .map((entry) => ({ entry, clock: newest.clock + 1 }))
  })
  const written = await mapConcurrent(
    outranked,
    limits.storeConcurrency,
    async ({ entry, clock }) => {
      if ((await readSourceState(options, kind, name, entry.id, entryKey(entry))) !== 'listed')
        return false
      const raise = <D>(current: Entry<D> | undefined) =>
        current?.present === true && compareFreshness(current, entry) === 0
          ? { ...current, clock }
          : undefined
      return (await writer.renew(name, entry, raise, 'fresh')).isWritten
    },
  )
  return written.filter(Boolean).length
}

/** Reads the source once more: the first read may have missed it, or it was saved since. */
async function readSourceState(
  options: IndexJobsOptions,
  kind: 'listings' | 'threads',
  name: string,
  id: string,
  key: string,
): Promise<'listed' | 'removed' | 'unknown key' | 'unavailable'> {
  const reread = emptyExpectations()
  if (kind === 'listings') await expectSource(options, reread, 'posts', id)
  else await expectSource(options, reread, 'comments', `${postOfKey(name)}/${id}`)
  const isNotFound = reread[kind].size === 0 && reread.unresolved.size === 0
  // While nodes are down, a source that is not found may still exist.
  if ((isNotFound && !options.cluster.isSettled()) || reread.unresolved.has(id))
    return 'unavailable'
  const expected = reread[kind].get(name)?.get(key)
  if (expected === undefined) return 'unknown key'
  return expected.present ? 'listed' : 'removed'
}

/**
 * Whether an entry is newer than its source, which means that it replicated from another data centre first. Removing it
 * would remove it there too.
 */
async function isAhead(
  { source, commentSource }: IndexJobsOptions,
  kind: 'listings' | 'threads',
  name: string,
  { id, clock }: { readonly id: string; readonly clock: number },
): Promise<boolean> {
  if (kind === 'listings') {
    const read = await source.read(id, 'edit')
    return read === undefined || (read.merged !== undefined && read.merged.view.clock < clock)
  }
  const value = await commentSource.read(`${postOfKey(name)}/${id}`, 'edit')
  return value === undefined || (value.erased === undefined && commentClock(value) < clock)
}

/** Corrects the counts of tags and months, and the names of tags. */
async function recount(
  { counts }: IndexJobsOptions,
  names: ReadonlySet<string>,
  pace: Pace,
): Promise<number> {
  const corrected = await mapPaced(pace, [...names], (name) => counts.recountAllSegments(name))
  const legacy =
    (await pace(() => unlessUnreadable(() => counts.findLegacyCounts()).catch(ignoreUnsettled))) ??
    []
  const misnamed = (await counts.findMisnamedTags(pace).catch(ignoreStoreError)) ?? []
  const updated = await mapPaced(pace, [...new Set([...legacy, ...misnamed])], (name) =>
    counts.recount(name),
  )
  return [...corrected, ...updated].filter(Boolean).length
}

/** Names of the listings with a wrong catalog count, or all of them if the catalog is unreadable. */
async function findMiscounted(
  options: IndexJobsOptions,
  counts: ReadonlyMap<string, number>,
): Promise<readonly string[]> {
  const differences = await catalogDifferences(options, counts, { mayBeUnsettled: true })
  return differences.flatMap((difference) => {
    const listing = toCountedListing(difference)
    return difference.kind === 'unreadable'
      ? [...counts.keys()].filter((name) => name.startsWith(listing))
      : [listing]
  })
}

/** Treats an unreadable object as empty: the next write replaces it, after copying its bytes to quarantine. */
async function unlessUnreadable<T>(read: () => Promise<readonly T[]>): Promise<readonly T[]> {
  try {
    return await read()
  } catch (error) {
    if (error instanceof StoreError && error.code === 'BLOG_UNREADABLE_VALUE') return []
    throw error
  }
}
