/**
 * Computes the expected contents of listings, threads and slugs from every post and comment. Uses the same functions as
 * the write path, in MapReduce jobs if the cluster supports them.
 *
 * All rows are held in memory: some 800 bytes for a post in four listings.
 */

import { comments as commentBucket } from '../../../buckets/comments/bucket.ts'
import { entryKey } from '../../../buckets/listing.ts'
import { posts as postBucket } from '../../../buckets/posts/bucket.ts'
import type { Claim } from '../../../buckets/slugs/bucket.ts'
import { commentRows, postRows, type CommentRow, type PostRow } from '../../../mapreduce/rows.ts'
import { mapPaced, unpaced, type Pace } from '../../kernel/background-pace.ts'
import { isSingleObjectError } from '../../kernel/errors.ts'
import { formatLocation } from '../../kernel/location.ts'
import { pageKeys } from '../../riak/index-pages.ts'
import type { IndexDifference } from '../blog/blog.ts'
import type { CommentSource } from '../comments/comment-source.ts'
import { currentMemberships, isTargetListing, relationsByListing } from '../listings/relations.ts'
import type { StoreCore } from '../objects/core.ts'
import { idOfKey } from '../objects/keys.ts'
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
  posts: number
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
    posts: 0,
  }
}

/**
 * Processes pages of keys with MapReduce, falling back to individual reads.
 *
 * @param visit - receives the keys that no job resolved, before they are read.
 */
export async function collectExpectations(
  reader: SourceReader,
  progress: (done: number) => void,
  pace: Pace = unpaced,
  visit?: (type: SourceType, keys: readonly string[]) => Promise<void>,
): Promise<Expectations> {
  const expected = emptyExpectations()
  let done = 0
  for (const type of ['posts', 'comments'] as const) {
    for await (const keys of pageKeys(reader.riak, { type, bucket: reader.site })) {
      if (type === 'posts') expected.posts += keys.length
      const unread = await pace(() => expectPage(reader, expected, type, keys))
      done += keys.length - unread.length
      if (unread.length < keys.length) progress(done)
      if (unread.length > 0) await visit?.(type, unread)
      await mapPaced(pace, unread, async (key) => {
        await expectSource(reader, expected, type, key)
        progress(++done)
      })
    }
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

export async function expectPost(
  reader: SourceReader,
  expected: Expectations,
  id: string,
): Promise<void> {
  const read = await unlessUnreadable(reader, expected, postBucket.type, id, () =>
    reader.source.read(id, 'edit'),
  )
  if (read?.merged === undefined) return
  const { value, view } = read.merged
  if (view.isPending) {
    expected.unresolved.add(id)
    return
  }
  const memberships = currentMemberships(view.fields, relationsByListing(view.fields, value.places))
  for (const row of postRows({ ...value, fields: view.fields, clock: view.clock }, memberships)) {
    expectRow(expected, 'listings', row)
  }
  for (const row of claimRows(read.merged)) expectClaim(expected, row)
}

export async function expectComment(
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
