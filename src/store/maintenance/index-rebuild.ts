/**
 * `index rebuild`: rederives the source of every difference and every key that MapReduce could not resolve, then
 * removes orphaned entries.
 *
 * Invariant: every write comes from a source read from a quorum. If a listing is damaged, all its posts are rederived.
 */

import { commentClock } from '../../../buckets/comments/bucket.ts'
import type { Entry } from '../../../buckets/listing-schema.ts'
import { compareFreshness, entryKey, newestByKey } from '../../../buckets/listing.ts'
import { laterOpenClaims } from '../../../buckets/slugs/bucket.ts'
import { toBatches, mapConcurrent } from '../../kernel/async.ts'
import { unpaced, type Pace } from '../../kernel/background-pace.ts'
import { StoreError, ignoreStoreError } from '../../kernel/errors.ts'
import { groupBy } from '../../kernel/group-by.ts'
import { limits } from '../../kernel/limits.ts'
import type { IndexDifference } from '../blog/blog.ts'
import { locateInCatalog } from '../listings/catalog-counts.ts'
import { tagCatalog } from '../listings/listings.ts'
import { backfillLibraryIndex } from '../media/media-library.ts'
import { postOfKey } from '../objects/keys.ts'
import { collectExpectations, expectSource, emptyExpectations } from './expectations.ts'
import type { Expectations } from './expectations.ts'
import {
  catalogDifferences,
  claimDifferences,
  inspectListings,
  derivedNames,
  type IndexJobsOptions,
  type DerivedNames,
} from './index-compare.ts'
import type { ListingInspection } from './index-compare.ts'
import type { SourceType } from './rederiver.ts'
import { unindexedSources } from './unindexed.ts'

export async function rebuildIndexes(
  options: IndexJobsOptions,
  progress: (done: number) => void,
  pace: Pace = unpaced,
): Promise<{ readonly posts: number; readonly written: number }> {
  let written = 0
  const rederive = async (type: SourceType, keys: readonly string[]): Promise<void> => {
    for (const batch of toBatches(keys, limits.sweepBatch)) {
      const results = await pace(() => options.rederiver.run(type, batch))
      written += results.filter(({ isWritten }) => isWritten === true).length
    }
  }
  const expected = await collectExpectations(options, progress, pace, rederive)
  const names = await pace(() => derivedNames(options, expected))
  // Rebuild a missing listing even while nodes are down.
  const mode = { pace, mayBeUnsettled: true }
  const inspect = (kind: keyof DerivedNames) =>
    inspectListings(options, expected, { kind, names: names[kind] }, mode)
  const listings = await inspect('listings')
  const threads = await inspect('threads')
  const claims = await claimDifferences(options, expected, 'rows', pace)
  const suspects = findSuspectSources(expected, [...listings, ...threads], claims)
  for (const type of ['posts', 'comments'] as const) {
    const unindexed = await unindexedSources(options, type, pace)
    await rederive(type, [...new Set([...suspects[type], ...unindexed])])
  }
  for (const inspection of [...listings, ...threads]) {
    if (inspection.extras.size > 0) written += await pace(() => removeOrphans(options, inspection))
    if (inspection.differences.length > 0)
      written += await pace(() => raiseOutranked(options, inspection))
    for (const sort of inspection.inconsistent) {
      // A write without changes still recounts the segment and moves its misplaced entries.
      const { writer } = options[inspection.kind]
      const touch = () => writer.renew(inspection.name, { id: '', sort }, () => undefined, 'fresh')
      if ((await pace(touch)).isWritten) written++
    }
  }
  written += await pace(() => recount(options, listings))
  written += await backfillLibraryIndex(options, pace)
  return { posts: expected.posts, written }
}

/** The sources of all differences, and all sources of damaged listings. */
function findSuspectSources(
  expected: Expectations,
  inspections: readonly ListingInspection[],
  claims: readonly IndexDifference[],
): { readonly posts: ReadonlySet<string>; readonly comments: ReadonlySet<string> } {
  const posts = new Set<string>()
  const comments = new Set<string>()
  for (const { kind, name, differences, isIntact, split } of inspections) {
    const expectedEntries = expected[kind].get(name)
    const known = new Set([...(expectedEntries?.values() ?? [])].map(({ id }) => id))
    // Writing one entry of an object with siblings is enough to merge them.
    const representatives = split.map((ids) => ids.find((id) => known.has(id)))
    const differing = [...differences.map(({ id }) => id), ...representatives]
    for (const id of isIntact ? differing : known) {
      if (id === undefined || !known.has(id)) continue
      if (kind === 'listings') posts.add(id)
      else comments.add(`${postOfKey(name)}/${id}`)
    }
  }
  for (const { id } of claims) posts.add(id)
  for (const slugClaims of expected.claims.values()) {
    // If two posts claim the same slug, rederiving them gives the loser a new one.
    const losingClaims = laterOpenClaims({ schema: 1, claims: slugClaims })
    if (losingClaims.length > 0) for (const { postId } of slugClaims) posts.add(postId)
  }
  return { posts, comments }
}

/** Removes entries without a matching source, such as those of erased or corrupt posts. */
async function removeOrphans(
  options: IndexJobsOptions,
  { kind, name, extras }: ListingInspection,
): Promise<number> {
  const { reader, writer } = options[kind]
  const stored = await unlessUnreadable<Entry<unknown>>(() => reader.rawEntries(name, 'edit'))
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
  { kind, name }: ListingInspection,
): Promise<number> {
  const { reader, writer } = options[kind]
  const stored = await reader.inspect(name, 'edit').catch(ignoreStoreError)
  const byId = groupBy([...newestByKey(stored?.entries ?? []).values()], ({ id }) => id)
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

/** Corrects the counts of tags and months. */
async function recount(
  options: IndexJobsOptions,
  inspections: readonly ListingInspection[],
): Promise<number> {
  const { listings, counts } = options
  const known = new Map(inspections.map(({ name, count }) => [name, count]))
  // These were counted before the repair, so their counts may have changed.
  const suspects = inspections.filter(
    ({ isIntact, differences }) => !isIntact || differences.length > 0,
  )
  const miscounted = await findMiscounted(options, known)
  let written = 0
  for (const name of new Set([...suspects.map(({ name }) => name), ...miscounted])) {
    if (locateInCatalog(name) === undefined) continue
    const entries = await unlessUnreadable(() => listings.reader.all(name, 'edit'))
    if (await counts.set(name, entries)) written++
  }
  for (const name of await unlessUnreadable(() => counts.findLegacyCounts())) {
    if (await counts.recount(name)) written++
  }
  return written
}

/** Names of the listings with a wrong catalog count, or all of them if the catalog is unreadable. */
async function findMiscounted(
  options: IndexJobsOptions,
  counts: ReadonlyMap<string, number>,
): Promise<readonly string[]> {
  const differences = await catalogDifferences(options, counts)
  return differences.flatMap(({ kind, object, id }) => {
    const prefix = object.endsWith(tagCatalog) ? 'tag/' : 'month/'
    return kind === 'unreadable'
      ? [...counts.keys()].filter((name) => name.startsWith(prefix))
      : [prefix + id]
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
