/**
 * Computes the expected contents of listings, threads and slugs from a range of posts or comments. Uses the same functions as
 * the write path, in MapReduce jobs if the cluster supports them.
 */

import { comments as commentBucket } from '../../../buckets/comments/bucket.ts'
import type { IndexProgress } from '../../../buckets/indexes/jobs.ts'
import { entryKey, sortKey } from '../../../buckets/listings/listing.ts'
import { posts as postBucket } from '../../../buckets/posts/bucket.ts'
import type { ListingMembership } from '../../../buckets/posts/schema.ts'
import type { Claim } from '../../../buckets/slugs/bucket.ts'
import { commentRows, postRows, type CommentRow, type PostRow } from '../../../mapreduce/rows.ts'
import { toBatches } from '../../common/concurrency/async.ts'
import { mapPaced, unpaced, type Pace } from '../../common/jobs/background-pace.ts'
import { isSingleObjectError } from '../../common/errors.ts'
import { limits } from '../../common/limits.ts'
import { formatLocation } from '../../common/cluster/location.ts'
import type { IndexDifference } from '../blog/blog.ts'
import type { CommentSource } from '../comments/comment-source.ts'
import {
  currentMemberships,
  isTargetListing,
  relationsByListing,
  selectBacklinkListings,
} from '../listings/relations.ts'
import type { StoreCore } from '../objects/core.ts'
import { idOfKey } from '../objects/keys.ts'
import type { MergedPost } from '../posts/merged-post.ts'
import type { PostSource } from '../posts/post-source.ts'
import { claimOfRow, claimRows, type KeyedClaim } from '../posts/slugs.ts'
import type { SourceType } from './rederiver.ts'
import { commentJob, postJob, type RowJobs } from './row-jobs.ts'

/** An entry that a listing must have. */
export interface ExpectedEntry {
  readonly id: string
  readonly clock: number
  readonly version: string
  readonly present: boolean
  /** A stored backlink may have been derived by other rules, so any stored entry of this version is correct. */
  readonly isBacklink?: boolean
}

export interface Expectations {
  /** Listing name → entry key → entry. */
  readonly listings: Map<string, Map<string, ExpectedEntry>>
  readonly threads: Map<string, Map<string, ExpectedEntry>>
  /** Slug → claims, one for each post. */
  readonly claims: Map<string, readonly Claim[]>
  /** The last row's entry, shared by the same post's other listings to save memory. */
  last: { readonly key: string; readonly entry: ExpectedEntry } | undefined
  /** Ids of posts and comments whose state is unknown. Their entries are not reported as missing or extra. */
  readonly unresolved: Set<string>
  /** Posts and comments that cannot be read. */
  readonly unreadable: IndexDifference[]
}

export interface SourceReader extends StoreCore {
  readonly rowJobs: RowJobs
  readonly source: PostSource
  readonly commentSource: CommentSource
}

export function emptyExpectations(): Expectations {
  return {
    listings: new Map(),
    threads: new Map(),
    claims: new Map(),
    last: undefined,
    unresolved: new Set(),
    unreadable: [],
  }
}

/** The settings and progress of one verification or rebuild. */
export interface IndexRun {
  readonly pace: Pace
  /** Updated in place. */
  readonly progress: IndexProgress
  /** Receives the number of posts and comments processed so far. */
  readonly onProgress: ((done: number) => void) | undefined
  /** Receives the keys that no job resolved, before they are read. */
  readonly onUnresolved?: (type: SourceType, keys: readonly string[]) => Promise<void>
  /** Treats a listing that is not found but may exist as damaged, instead of throwing. */
  readonly mayBeUnsettled?: true
}

export function createIndexRun(
  pace: Pace = unpaced,
  onProgress?: IndexRun['onProgress'],
): IndexRun {
  const counters = { keysMapped: 0, keysRead: 0, listingsRead: 0, differences: 0, repairs: 0 }
  return { pace, onProgress, progress: { phase: 'posts', ...counters } }
}

/** Processes the keys with MapReduce, falling back to individual reads. */
export async function collectExpectations(
  reader: SourceReader,
  type: SourceType,
  keys: readonly string[],
  { pace, progress, onProgress, onUnresolved }: IndexRun,
): Promise<Expectations> {
  const expected = emptyExpectations()
  const report = (): void => onProgress?.(progress.keysMapped + progress.keysRead)
  for (const page of toBatches(keys, limits.sweepPageKeys)) {
    const unread = await pace(() => expectPage(reader, expected, type, page))
    progress.keysMapped += page.length - unread.length
    if (unread.length < page.length) report()
    if (unread.length > 0) await onUnresolved?.(type, unread)
    await mapPaced(pace, unread, async (key) => {
      await expectSource(reader, expected, type, key)
      progress.keysRead++
      report()
    })
  }
  return expected
}

/** @returns the unresolved keys. These include posts with relations, because jobs do not parse bodies. */
async function expectPage(
  { rowJobs }: SourceReader,
  expected: Expectations,
  type: SourceType,
  keys: readonly string[],
): Promise<readonly string[]> {
  if (type === 'comments') {
    const { rows, unread } = await rowJobs.page(commentJob, keys)
    for (const row of rows) expectRow(expected, 'threads', row)
    return unread
  }
  const { rows, unread } = await rowJobs.page(postJob, keys)
  const related = new Set(rows.flatMap((row) => (isTargetListing(row[0]) ? [row[2]] : [])))
  for (const row of rows) {
    if (related.has(row[2])) continue
    if (row.length === 6) expectRow(expected, 'listings', row)
    else expectClaim(expected, claimOfRow(row))
  }
  return [...unread, ...related]
}

/** Reads a post or comment, and adds its rows. */
export function expectSource(
  reader: SourceReader,
  expected: Expectations,
  type: SourceType,
  key: string,
): Promise<void> {
  return type === 'posts' ? expectPost(reader, expected, key) : expectComment(reader, expected, key)
}

async function expectPost(reader: SourceReader, expected: Expectations, id: string): Promise<void> {
  const read = await unlessUnreadable(reader, expected, postBucket.type, id, () =>
    reader.source.read(id, 'edit'),
  )
  if (read?.merged === undefined) return
  const { value, view } = read.merged
  if (!read.merged.isDerivable) {
    expected.unresolved.add(id)
    return
  }
  const memberships = currentMemberships(view.fields, relationsByListing(view.fields, value.places))
  for (const row of postRows({ ...value, fields: view.fields, clock: view.clock }, memberships)) {
    expectRow(expected, 'listings', row)
  }
  acceptOtherBacklinks(expected, read.merged, memberships)
  for (const row of claimRows(read.merged)) expectClaim(expected, row)
}

/** Releases differ in what they read as a link. The stored result stands until the post is derived again. */
function acceptOtherBacklinks(
  { listings }: Expectations,
  { value, view }: MergedPost,
  memberships: readonly ListingMembership[],
): void {
  const { id, places } = value
  const atMs = Date.parse(view.fields.publishedAt ?? '')
  const key = entryKey({ id, sort: sortKey(atMs, id) })
  for (const name of selectBacklinkListings(view.fields, [...places, ...memberships])) {
    const entry = listings.get(name)?.get(key)
    if (entry === undefined) continue
    const present =
      entry.present && places.some((each) => each.index === name && each.atMs === atMs)
    listings.get(name)?.set(key, { ...entry, present, isBacklink: true })
  }
}

async function expectComment(
  reader: SourceReader,
  expected: Expectations,
  key: string,
): Promise<void> {
  const value = await unlessUnreadable(reader, expected, commentBucket.type, key, () =>
    reader.commentSource.read(key, 'edit'),
  )
  for (const row of value === undefined ? [] : commentRows(value))
    expectRow(expected, 'threads', row)
}

async function unlessUnreadable<T>(
  { site }: SourceReader,
  expected: Expectations,
  type: string,
  key: string,
  read: () => Promise<T>,
): Promise<T | undefined> {
  try {
    return await read()
  } catch (error) {
    if (!isSingleObjectError(error)) throw error
    const id = idOfKey(key)
    expected.unresolved.add(id)
    const object = formatLocation({ type, bucket: site, key })
    expected.unreadable.push({ kind: 'unreadable', object, id, detail: error.message })
    return undefined
  }
}

function expectClaim({ claims }: Expectations, { key, claim }: KeyedClaim): void {
  const others = claims.get(key)?.filter(({ postId }) => postId !== claim.postId) ?? []
  claims.set(key, [...others, claim])
}

function expectRow(
  expected: Expectations,
  kind: 'listings' | 'threads',
  [listing, sort, id, clock, version, present]: PostRow | CommentRow,
): void {
  const entries = expected[kind].get(listing) ?? new Map<string, ExpectedEntry>()
  const key = entryKey({ id, sort })
  const { last } = expected
  const isSame =
    last?.key === key &&
    last.entry.clock === clock &&
    last.entry.version === version &&
    last.entry.present === (present === 1)
  const shared = isSame ? last : { key, entry: { id, clock, version, present: present === 1 } }
  expected.last = shared
  entries.set(shared.key, shared.entry)
  expected[kind].set(listing, entries)
}
