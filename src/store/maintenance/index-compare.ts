/** Compares stored listings, threads, slugs and catalogs with the state expected from their sources. */

import { postListings } from '../../../buckets/indexes/bucket.ts'
import { latestLiveEntries } from '../../../buckets/listing-pages.ts'
import type { Entry } from '../../../buckets/listing-schema.ts'
import { newestByKey } from '../../../buckets/listing.ts'
import { slugs as slugBucket, type Claim } from '../../../buckets/slugs/bucket.ts'
import { threads as threadBucket, filledField } from '../../../buckets/threads/bucket.ts'
import { toBatches } from '../../kernel/async.ts'
import { mapPaced, type Pace } from '../../kernel/background-pace.ts'
import { StoreError } from '../../kernel/errors.ts'
import { limits } from '../../kernel/limits.ts'
import { formatLocation } from '../../kernel/location.ts'
import type { IndexDifference } from '../blog/blog.ts'
import type { ListingHealth } from '../listings/listing-reader.ts'
import { monthCatalog, tagCatalog, isPostListing } from '../listings/listings.ts'
import { claimOfRow, type Slugs } from '../posts/slugs.ts'
import type { Expectations, ExpectedEntry, SourceReader } from './expectations.ts'
import { slugJob } from './row-jobs.ts'
import { groupBy } from '../../kernel/group-by.ts'
import { pageIndex, pageKeys } from '../../riak/index-pages.ts'
import { locateInCatalog } from '../listings/catalog-counts.ts'
import type { Lists } from '../listings/lists.ts'
import type { Rederiver } from './rederiver.ts'

export interface ListingInspection extends ListingHealth {
  readonly kind: 'listings' | 'threads'
  readonly name: string
  readonly differences: readonly IndexDifference[]
  /** How many entries are present. */
  readonly count: number
  /** Keys of orphaned entries, which have no matching source. */
  readonly extras: ReadonlySet<string>
}

/** @param mode.mayBeUnsettled - treats a listing that is not found but may exist as damaged, instead of throwing. */
export async function inspectListings(
  options: IndexJobsOptions,
  expected: Expectations,
  selection: { readonly kind: 'listings' | 'threads'; readonly names: readonly string[] },
  mode: { readonly pace: Pace; readonly mayBeUnsettled: boolean },
): Promise<readonly ListingInspection[]> {
  return mapPaced(mode.pace, selection.names, (name) =>
    inspectListing(options, expected, { kind: selection.kind, name }, mode.mayBeUnsettled),
  )
}

async function inspectListing(
  options: IndexJobsOptions,
  expected: Expectations,
  at: { readonly kind: 'listings' | 'threads'; readonly name: string },
  mayBeUnsettled: boolean,
): Promise<ListingInspection> {
  const type = at.kind === 'listings' ? postListings.type : threadBucket.type
  const object = formatLocation({ type, bucket: options.site, key: at.name })
  const expectedEntries = expected[at.kind].get(at.name) ?? new Map<string, ExpectedEntry>()
  const isUnresolved = (id: string): boolean => expected.unresolved.has(id)
  const damaged = {
    ...at,
    count: 0,
    extras: new Set<string>(),
    isIntact: false,
    split: [],
    inconsistent: [],
  }
  try {
    const { entries, ...health } = await options[at.kind].reader.inspect(at.name, 'edit')
    const stored = newestByKey(entries)
    const visible = new Set(latestLiveEntries(entries).map(({ id }) => id))
    const differences = [
      ...compareListing(object, expectedEntries, { stored, visible }, isUnresolved),
    ]
    if (health.inconsistent.length > 0) {
      const detail = 'a segment has a wrong count or misplaced entries'
      differences.push({ kind: 'stale', object, id: '', detail })
    }
    const extras = findOrphans(stored, expectedEntries, isUnresolved)
    return { ...at, ...health, differences, extras, count: visible.size }
  } catch (error) {
    if (!(error instanceof StoreError)) throw error
    if (mayBeUnsettled && error.code === 'BLOG_UNSETTLED') return { ...damaged, differences: [] }
    return { ...damaged, differences: [unreadable(object, error)] }
  }
}

function findOrphans(
  stored: ReadonlyMap<string, Entry<unknown>>,
  expectedEntries: ReadonlyMap<string, unknown>,
  isUnresolved: (id: string) => boolean,
): ReadonlySet<string> {
  const extras = new Set<string>()
  for (const [key, { id, present }] of stored) {
    if (present && !expectedEntries.has(key) && !isUnresolved(id)) extras.add(key)
  }
  return extras
}

/** @param mode - `rows` uses MapReduce if possible, and `reading` reads each slug from a quorum. */
export async function claimDifferences(
  options: IndexJobsOptions,
  expected: Expectations,
  mode: 'rows' | 'reading',
  pace: Pace,
): Promise<readonly IndexDifference[]> {
  const found: IndexDifference[] = []
  for (const page of toBatches([...expected.claims], limits.sweepPageKeys)) {
    found.push(...(await claimPage(options, new Map(page), mode, pace)))
  }
  return found
}

async function claimPage(
  { site, slugs, rowJobs }: IndexJobsOptions,
  page: ReadonlyMap<string, readonly Claim[]>,
  mode: 'rows' | 'reading',
  pace: Pace,
): Promise<readonly IndexDifference[]> {
  const found: IndexDifference[] = []
  const compare = (key: string, stored: readonly Claim[]): void => {
    const object = formatLocation({ type: slugBucket.type, bucket: site, key })
    found.push(...compareClaims(object, page.get(key) ?? [], stored))
  }
  let unread: readonly string[] = [...page.keys()]
  if (mode === 'rows') {
    const result = await pace(() => rowJobs.page(slugJob, unread))
    const byKey = groupBy(result.rows.map(claimOfRow), ({ key }) => key)
    const isUnread = new Set(result.unread)
    for (const key of page.keys()) {
      if (!isUnread.has(key)) compare(key, byKey.get(key)?.map(({ claim }) => claim) ?? [])
    }
    unread = result.unread
  }
  await mapPaced(pace, unread, async (key) => {
    compare(key, (await slugs.readFresh(key))?.claims ?? [])
  })
  return found
}

/**
 * @param counts - the entry count of each listing read. @param onlyIds - the tags and months to compare; all by
 *   default.
 */
export async function catalogDifferences(
  options: IndexJobsOptions,
  counts: ReadonlyMap<string, number>,
  onlyIds?: ReadonlySet<string>,
): Promise<readonly IndexDifference[]> {
  return [
    ...(await inspectCatalog(options, tagCatalog, counts, onlyIds)),
    ...(await inspectCatalog(options, monthCatalog, counts, onlyIds)),
  ]
}

async function inspectCatalog(
  { site, catalogs }: IndexJobsOptions,
  catalog: string,
  listingCounts: ReadonlyMap<string, number>,
  onlyIds: ReadonlySet<string> | undefined,
): Promise<readonly IndexDifference[]> {
  const object = formatLocation({ type: postListings.type, bucket: site, key: catalog })
  const counts = new Map<string, number>()
  for (const [name, count] of listingCounts) {
    const at = locateInCatalog(name)
    if (at?.catalog === catalog) counts.set(at.id, count)
  }
  try {
    const stored = await catalogs.reader.all(catalog, 'edit')
    const ids = [...counts.keys(), ...stored.map((entry) => entry.id)]
    const selected = onlyIds === undefined ? ids : ids.filter((id) => onlyIds.has(id))
    return compareCatalog(object, selected, counts, stored)
  } catch (error) {
    return [unreadable(object, error)]
  }
}

function unreadable(object: string, error: unknown): IndexDifference {
  if (!(error instanceof StoreError) || error.code !== 'BLOG_UNREADABLE_VALUE') throw error
  return { kind: 'unreadable', object, id: '', detail: error.message }
}

// Compares stored with expected entries. Pure.

/**
 * @param object - the location, such as `indexes/<site>/tag/release`.
 * @param stored - the newest version of each entry, by key.
 * @param visible - the ids that readers see.
 * @param isUnresolved - whether a source's state is unknown.
 */
function compareListing(
  object: string,
  expected: ReadonlyMap<string, ExpectedEntry>,
  {
    stored,
    visible,
  }: { stored: ReadonlyMap<string, Entry<unknown>>; visible: ReadonlySet<string> },
  isUnresolved: (id: string) => boolean,
): readonly IndexDifference[] {
  const differences: IndexDifference[] = []
  for (const [key, expectedEntries] of expected) {
    const entry = stored.get(key)
    const { id } = expectedEntries
    if (entry?.present !== true) {
      if (expectedEntries.present) {
        differences.push({
          kind: 'missing',
          object,
          id,
          detail: 'the source should be listed here',
        })
      }
    } else if (!expectedEntries.present) {
      differences.push({
        kind: 'extra',
        object,
        id,
        detail: 'the source should not be listed here',
      })
      // A later clock with the same version still matches (see `supersedeEntry`).
    } else if (entry.version !== expectedEntries.version || entry.clock < expectedEntries.clock) {
      const detail = `stored version ${entry.version}, source version ${expectedEntries.version}`
      differences.push({ kind: 'stale', object, id, detail })
    } else if (!visible.has(id)) {
      differences.push({ kind: 'missing', object, id, detail: 'a tombstone hides it from readers' })
    }
  }
  for (const [key, { id, present }] of stored) {
    if (!present || expected.has(key) || isUnresolved(id)) continue
    differences.push({ kind: 'extra', object, id, detail: 'the entry has no matching source' })
  }
  return differences
}

function compareClaims(
  object: string,
  expected: readonly Claim[],
  stored: readonly Claim[],
): readonly IndexDifference[] {
  const byPost = new Map(stored.map((claim) => [claim.postId, claim]))
  return expected.flatMap((expectedEntries): readonly IndexDifference[] => {
    const claim = byPost.get(expectedEntries.postId)
    const id = expectedEntries.postId
    if (claim === undefined) {
      return [{ kind: 'missing', object, id, detail: 'the post claims this slug' }]
    }
    const isSame =
      claim.sinceMs === expectedEntries.sinceMs && claim.untilMs === expectedEntries.untilMs
    if (isSame) return []
    return [
      { kind: 'stale', object, id, detail: 'the times of the slug claim differ from the post' },
    ]
  })
}

/** @param ids - the tags or months to compare. @param counts - entry counts of the listings that exist. */
function compareCatalog(
  object: string,
  ids: Iterable<string>,
  counts: ReadonlyMap<string, number>,
  stored: readonly Entry<{ readonly count: number }>[],
): readonly IndexDifference[] {
  const byId = new Map(stored.map((entry) => [entry.id, entry.data?.count ?? 0]))
  return [...new Set(ids)].flatMap((id): readonly IndexDifference[] => {
    const expectedEntries = counts.get(id) ?? 0
    const count = byId.get(id) ?? 0
    if (expectedEntries === count) return []
    const kind = count === 0 ? 'missing' : expectedEntries === 0 ? 'extra' : 'stale'
    return [
      { kind, object, id, detail: `stored count ${count}, the listing holds ${expectedEntries}` },
    ]
  })
}

/** The parts of the store that `verify` and `rebuild` use. */
export interface IndexJobsOptions extends SourceReader, Omit<Lists, 'lost'> {
  readonly settle: () => Promise<void>
  readonly slugs: Slugs
  readonly rederiver: Rederiver
  /** Whether missing data may still be replicating from another data centre. */
  readonly mayBeElsewhere: () => Promise<boolean>
}

export interface DerivedNames {
  readonly listings: readonly string[]
  readonly threads: readonly string[]
}

/** Names of all listings of posts, and of all threads that have entries or should have some. */
export async function derivedNames(
  { riak, site }: Pick<IndexJobsOptions, 'riak' | 'site'>,
  expected: Pick<Expectations, 'listings' | 'threads'>,
): Promise<DerivedNames> {
  const listings = new Set(expected.listings.keys())
  for await (const keys of pageKeys(riak, { type: postListings.type, bucket: site })) {
    for (const key of keys) if (isPostListing(key)) listings.add(key)
  }
  const threads = new Set(expected.threads.keys())
  const filled = { type: threadBucket.type, bucket: site, field: filledField, equals: '1' }
  for await (const keys of pageIndex(riak, filled)) {
    for (const key of keys) threads.add(key)
  }
  return { listings: [...listings].sort(), threads: [...threads].sort() }
}
