/** Compares stored listings, threads, slugs and catalogs with the state expected from their sources. */

import { postListings } from '../../../buckets/indexes/bucket.ts'
import { latestLiveEntries } from '../../../buckets/listings/listing-pages.ts'
import type { Entry } from '../../../buckets/listings/listing-schema.ts'
import { newestByKey } from '../../../buckets/listings/listing.ts'
import { laterOpenClaims, slugs as slugBucket, type Claim } from '../../../buckets/slugs/bucket.ts'
import { threads as threadBucket } from '../../../buckets/threads/bucket.ts'
import { mapPaced, type Pace } from '../../common/jobs/background-pace.ts'
import { isUnsettledError, StoreError } from '../../common/errors.ts'
import { formatLocation } from '../../common/cluster/location.ts'
import type { IndexDifference } from '../blog/blog.ts'
import { monthCatalog, tagCatalog } from '../listings/listings.ts'
import { claimOfRow, type Slugs } from '../posts/slugs.ts'
import type { Expectations, ExpectedEntry, IndexRun, SourceReader } from './expectations.ts'
import { slugJob } from './row-jobs.ts'
import { postOfKey } from '../objects/keys.ts'
import { locateInCatalog } from '../listings/catalog-counts.ts'
import type { Lists } from '../listings/lists.ts'
import type { Rederiver } from './rederiver.ts'

/** The entries of one listing or thread that belong to a range of sources. */
interface ListingSlice {
  readonly kind: 'listings' | 'threads'
  readonly name: string
  readonly includes: (sourceKey: string) => boolean
}

interface ListingHealth {
  /** False if the directory or a segment is missing or corrupt. */
  readonly isIntact: boolean
  /** The entry ids of each directory or segment that has siblings. */
  readonly split: readonly (readonly string[])[]
  /** First sort keys of the objects with a wrong count or with misplaced entries. */
  readonly inconsistent: readonly string[]
}

export interface ListingInspection extends ListingSlice, ListingHealth {
  readonly differences: readonly IndexDifference[]
  /** Keys of orphaned entries, which have no matching source. */
  readonly extras: ReadonlySet<string>
}

/** The key of the post or comment from which an entry is derived. */
export function toSourceKey({ kind, name }: Omit<ListingSlice, 'includes'>, id: string): string {
  return kind === 'listings' ? id : `${postOfKey(name)}/${id}`
}

/** Scans a whole listing, but retains only the slice's entries, without their data. */
export async function readSlice(
  options: IndexJobsOptions,
  slice: ListingSlice,
): Promise<ListingHealth & { readonly entries: readonly Entry<null>[] }> {
  const entries: Entry<null>[] = []
  const split: string[][] = []
  const inconsistent: string[] = []
  let isIntact = true
  for await (const part of options[slice.kind].reader.scan(slice.name)) {
    const included = part.entries.filter(({ id }) => slice.includes(toSourceKey(slice, id)))
    for (const entry of included) entries.push({ ...entry, data: null })
    if (part.state === 'damaged') isIntact = false
    if (part.state === 'siblings') split.push(included.map(({ id }) => id))
    if (part.inconsistentAt !== undefined) inconsistent.push(part.inconsistentAt)
  }
  return { entries, isIntact, split, inconsistent }
}

/** @returns the listings that need a repair. */
export async function inspectListings(
  options: IndexJobsOptions,
  expected: Expectations,
  { pace, mayBeUnsettled }: IndexRun,
  { names, ...slice }: Omit<ListingSlice, 'name'> & { readonly names: ReadonlySet<string> },
): Promise<readonly ListingInspection[]> {
  const inspections = await mapPaced(pace, [...names].sort(), async (name) => {
    const found = await inspectListing(
      options,
      expected,
      { ...slice, name },
      mayBeUnsettled === true,
    )
    const isHealthy = found.isIntact && found.differences.length + found.split.length === 0
    return isHealthy ? undefined : found
  })
  return inspections.filter((inspection) => inspection !== undefined)
}

async function inspectListing(
  options: IndexJobsOptions,
  expected: Expectations,
  at: ListingSlice,
  mayBeUnsettled: boolean,
): Promise<ListingInspection> {
  const type = at.kind === 'listings' ? postListings.type : threadBucket.type
  const object = formatLocation({ type, bucket: options.site, key: at.name })
  const expectedEntries = expected[at.kind].get(at.name) ?? new Map<string, ExpectedEntry>()
  const isUnresolved = (id: string): boolean => expected.unresolved.has(id)
  const damaged = {
    ...at,
    extras: new Set<string>(),
    isIntact: false,
    split: [],
    inconsistent: [],
  }
  try {
    const { entries, ...health } = await readSlice(options, at)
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
    return { ...at, ...health, differences, extras }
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

export interface ClaimInspection {
  readonly differences: readonly IndexDifference[]
  /** Ids of the posts that claim a slug with several open claims. */
  readonly contested: readonly string[]
}

/** @param mode - `rows` uses MapReduce if possible, and `reading` reads each slug from a quorum. */
export async function inspectClaims(
  { site, slugs, rowJobs }: IndexJobsOptions,
  { claims }: Expectations,
  mode: 'rows' | 'reading',
  pace: Pace,
): Promise<ClaimInspection> {
  const differences: IndexDifference[] = []
  const contested: string[] = []
  const compare = (key: string, stored: readonly Claim[]): void => {
    const object = formatLocation({ type: slugBucket.type, bucket: site, key })
    const expected = claims.get(key) ?? []
    differences.push(...compareClaims(object, expected, stored))
    // The other post may be in another range. If its claim is not stored, that range finds a difference.
    if (laterOpenClaims({ schema: 1, claims: stored }).length > 0)
      contested.push(...expected.map(({ postId }) => postId))
  }
  let unread: readonly string[] = [...claims.keys()]
  if (mode === 'rows') {
    const result = await pace(() => rowJobs.page(slugJob, unread))
    const byKey = Map.groupBy(result.rows.map(claimOfRow), ({ key }) => key)
    const isUnread = new Set(result.unread)
    for (const key of claims.keys()) {
      if (!isUnread.has(key)) compare(key, byKey.get(key)?.map(({ claim }) => claim) ?? [])
    }
    unread = result.unread
  }
  await mapPaced(pace, unread, async (key) => {
    compare(key, (await slugs.readFresh(key))?.claims ?? [])
  })
  return { differences, contested }
}

/** The listing that a catalog difference refers to. For an unreadable catalog, the prefix of all its listings. */
export function toCountedListing({ object, id }: IndexDifference): string {
  return `${object.endsWith(tagCatalog) ? 'tag' : 'month'}/${id}`
}

/** @param counts - the entry count of each listing. */
export async function catalogDifferences(
  options: IndexJobsOptions,
  counts: ReadonlyMap<string, number>,
  { mayBeUnsettled }: Pick<IndexRun, 'mayBeUnsettled'> = {},
): Promise<readonly IndexDifference[]> {
  return [
    ...(await inspectCatalog(options, tagCatalog, counts, mayBeUnsettled === true)),
    ...(await inspectCatalog(options, monthCatalog, counts, mayBeUnsettled === true)),
  ]
}

async function inspectCatalog(
  { site, catalogs }: IndexJobsOptions,
  catalog: string,
  listingCounts: ReadonlyMap<string, number>,
  mayBeUnsettled: boolean,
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
    return compareCatalog(object, ids, counts, stored)
  } catch (error) {
    const isUnknown = isUnsettledError(error)
    // A blog without tags has no tag catalog, but that cannot be confirmed until the cluster has settled.
    if (mayBeUnsettled && isUnknown && counts.size === 0) return []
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
    const { id, version, present, isBacklink = false } = expectedEntries
    if (isBacklink && entry?.version === version && entry.present !== present) continue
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

/**
 * @param ids - the tags or months to compare.
 * @param counts - entry counts of the listings that exist.
 */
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
  /** How many posts or comments are compared at a time. */
  readonly rangeKeys: number
}
