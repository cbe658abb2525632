/**
 * `index rebuild`: rederives the source of every difference and every key that MapReduce could not resolve, then
 * removes orphaned entries.
 *
 * Invariant: every write comes from a source read from a quorum. If a listing is damaged, all its posts are rederived.
 */

import { commentClock } from '../../../buckets/comments/bucket.ts'
import type { Entry } from '../../../buckets/listing-schema.ts'
import { compareFreshness, entryKey, newestByKey } from '../../../buckets/listing.ts'
import { losers } from '../../../buckets/slugs/bucket.ts'
import { batchesOf, eachBounded } from '../../kernel/async.ts'
import { unpaced, type Pace } from '../../kernel/background-pace.ts'
import { StoreError, ignoreStoreError } from '../../kernel/errors.ts'
import { groupBy } from '../../kernel/group-by.ts'
import { limits } from '../../kernel/limits.ts'
import type { IndexDifference } from '../blog/blog.ts'
import { countedAt } from '../listings/catalog-counts.ts'
import { tagCatalog } from '../listings/listings.ts'
import { fillLibrary } from '../media/media-library.ts'
import { postOfKey } from '../objects/keys.ts'
import { collectExpectations, expectSource, noExpectations } from './expectations.ts'
import type { Expectations } from './expectations.ts'
import {
  catalogDifferences,
  claimDifferences,
  lookAtListings,
  derivedNames,
  type IndexJobsOptions,
  type Names,
} from './index-look.ts'
import type { ListingLook } from './index-look.ts'
import type { SourceType } from './rederiver.ts'
import { unindexedSources } from './unindexed.ts'

export async function rebuildIndexes(
  options: IndexJobsOptions,
  progress: (done: number) => void,
  pace: Pace = unpaced,
): Promise<{ readonly posts: number; readonly written: number }> {
  let written = 0
  const rederive = async (type: SourceType, keys: readonly string[]): Promise<void> => {
    for (const batch of batchesOf(keys, limits.sweepBatch)) {
      const results = await pace(() => options.rederiver.run(type, batch))
      written += results.filter(({ isWritten }) => isWritten === true).length
    }
  }
  const expected = await collectExpectations(options, progress, pace, rederive)
  const names = await pace(() => derivedNames(options, expected))
  // Rebuild a missing listing even while nodes are down.
  const how = { pace, mayBeUnsettled: true }
  const lookAt = (kind: keyof Names) =>
    lookAtListings(options, expected, { kind, names: names[kind] }, how)
  const listings = await lookAt('listings')
  const threads = await lookAt('threads')
  const claims = await claimDifferences(options, expected, 'rows', pace)
  const doubtful = doubtfulSources(expected, [...listings, ...threads], claims)
  for (const type of ['posts', 'comments'] as const) {
    const unindexed = await unindexedSources(options, type, pace)
    await rederive(type, [...new Set([...doubtful[type], ...unindexed])])
  }
  for (const look of [...listings, ...threads]) {
    if (look.extras.size > 0) written += await pace(() => takeOut(options, look))
    if (look.differences.length > 0) written += await pace(() => raiseOutranked(options, look))
    for (const sort of look.inconsistent) {
      // A write without changes still recounts the segment and moves its misplaced entries.
      const { writer } = options[look.kind]
      const touch = () => writer.renew(look.name, { id: '', sort }, () => undefined, 'fresh')
      if ((await pace(touch)).isWritten) written++
    }
  }
  written += await pace(() => recount(options, listings))
  written += await fillLibrary(options, pace)
  return { posts: expected.posts, written }
}

/** The sources of all differences, and all sources of damaged listings. */
function doubtfulSources(
  expected: Expectations,
  looks: readonly ListingLook[],
  claims: readonly IndexDifference[],
): { readonly posts: ReadonlySet<string>; readonly comments: ReadonlySet<string> } {
  const posts = new Set<string>()
  const comments = new Set<string>()
  for (const { kind, name, differences, isWhole, split } of looks) {
    const wanted = expected[kind].get(name)
    const known = new Set([...(wanted?.values() ?? [])].map(({ id }) => id))
    // Writing one entry of an object with siblings is enough to merge them.
    const ofEach = split.map((ids) => ids.find((id) => known.has(id)))
    const differing = [...differences.map(({ id }) => id), ...ofEach]
    for (const id of isWhole ? differing : known) {
      if (id === undefined || !known.has(id)) continue
      if (kind === 'listings') posts.add(id)
      else comments.add(`${postOfKey(name)}/${id}`)
    }
  }
  for (const { id } of claims) posts.add(id)
  for (const ofKey of expected.claims.values()) {
    // If two posts claim the same slug, rederiving them gives the loser a new one.
    const rivals = losers({ schema: 1, claims: ofKey })
    if (rivals.length > 0) for (const { postId } of ofKey) posts.add(postId)
  }
  return { posts, comments }
}

/** Removes entries without a matching source, such as those of erased or corrupt posts. */
async function takeOut(
  options: IndexJobsOptions,
  { kind, name, extras }: ListingLook,
): Promise<number> {
  const { reader, writer } = options[kind]
  const stored = await unlessUnreadable<Entry<unknown>>(() => reader.everything(name, 'edit'))
  const doubtful = [...newestByKey(stored)].filter(
    ([key, { present }]) => present && extras.has(key),
  )
  const written = await eachBounded(
    doubtful,
    limits.storeConcurrency,
    async ([key, entry]): Promise<number> => {
      if ((await readSourceState(options, kind, name, entry.id, key)) !== 'unknown key') return 0
      if ((await options.mayBeElsewhere()) && (await isAhead(options, kind, name, entry))) return 0
      const { isWritten } = await writer.renew(
        name,
        entry,
        <D>(now: Entry<D> | undefined) => {
          // Skip an entry that was rewritten in the meantime.
          if (now?.present !== true || now.clock !== entry.clock) return undefined
          return { ...now, clock: now.clock + 1, present: false, data: null }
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
  { kind, name }: ListingLook,
): Promise<number> {
  const { reader, writer } = options[kind]
  const stored = await reader.look(name, 'edit').catch(ignoreStoreError)
  const byId = groupBy([...newestByKey(stored?.entries ?? []).values()], ({ id }) => id)
  const outranked = [...byId.values()].flatMap((entries) => {
    const newest = entries.reduce((a, b) => (compareFreshness(a, b) < 0 ? b : a))
    return entries
      .filter((entry) => entry.present && !newest.present && compareFreshness(entry, newest) < 0)
      .map((entry) => ({ entry, clock: newest.clock + 1 }))
  })
  const written = await eachBounded(
    outranked,
    limits.storeConcurrency,
    async ({ entry, clock }) => {
      if ((await readSourceState(options, kind, name, entry.id, entryKey(entry))) !== 'listed')
        return false
      const raise = <D>(now: Entry<D> | undefined) =>
        now?.present === true && compareFreshness(now, entry) === 0 ? { ...now, clock } : undefined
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
  const again = noExpectations()
  if (kind === 'listings') await expectSource(options, again, 'posts', id)
  else await expectSource(options, again, 'comments', `${postOfKey(name)}/${id}`)
  const isSilent = again[kind].size === 0 && again.unresolved.size === 0
  // While nodes are down, a source that is not found may still exist.
  if ((isSilent && !options.cluster.isSettled()) || again.unresolved.has(id)) return 'unavailable'
  const expected = again[kind].get(name)?.get(key)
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
async function recount(options: IndexJobsOptions, looks: readonly ListingLook[]): Promise<number> {
  const { listings, counts } = options
  const known = new Map(looks.map(({ name, count }) => [name, count]))
  // These were counted before the repair, so their counts may have changed.
  const doubtful = looks.filter(({ isWhole, differences }) => !isWhole || differences.length > 0)
  const unsure = await catalogDoubts(options, known)
  let written = 0
  for (const name of new Set([...doubtful.map(({ name }) => name), ...unsure])) {
    if (countedAt(name) === undefined) continue
    const entries = await unlessUnreadable(() => listings.reader.all(name, 'edit'))
    if (await counts.set(name, entries)) written++
  }
  for (const name of await unlessUnreadable(() => counts.countedByOldPrograms())) {
    if (await counts.recount(name)) written++
  }
  return written
}

/** Names of the listings with a wrong catalog count, or all of them if the catalog is unreadable. */
async function catalogDoubts(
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
