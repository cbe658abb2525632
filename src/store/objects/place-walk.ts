/**
 * Keyset pagination over a secondary index, for the moderation queue, admin post list, autosaves and media library.
 *
 *     index terms under a prefix ──▶ read each object ──still matches?──▶ page
 *
 * The last term is the cursor, so concurrent changes do not shift pages. Index entries are only hints, because siblings
 * and recovered nodes leave stale ones.
 */

import { isPlaceOf, lastSince, rangeOf } from '../../../buckets/bucket.ts'
import { isOfOneObject } from '../../kernel/errors.ts'
import { KeptAnswers } from '../../kernel/kept-answers.ts'
import { limits } from '../../kernel/limits.ts'
import type { Clock } from '../../kernel/ports.ts'
import type { IndexQuery, RiakKv } from '../../riak/riak-kv.ts'
import type { BoundedCount } from '../blog/blog.ts'
import type { ClusterState } from './cluster-state.ts'
import { unknownCursor } from './keys.ts'
import { eachBounded } from '../../kernel/async.ts'

const countsKept = 100
/** Counting stops here, and the page shows "more than". */
export const queueCountMax = 500
export const queueCountMs = 3_000
/** Number of objects that a search reads per batch. */
export const queueSearchBatch = 64

export interface IndexPosition {
  readonly term: string
  readonly key: string
}

type Index = Pick<IndexQuery, 'type' | 'bucket' | 'field'>

export interface PlaceWalk<T> {
  readonly riak: RiakKv
  readonly clock: Clock
  readonly index: Index
  readonly shelf: string
  /** Start after this term. */
  readonly from?: string | undefined
  /** Stop at objects older than this. Requires a newest-first index. */
  readonly sinceMs?: number | undefined
  readonly limit: number
  readonly cursor?: string | undefined
  /** Most objects will not match, so read larger batches and return a short page after a time limit. */
  readonly isSearch: boolean
  /** @returns `nothing` if the object does not belong on the page, or `unread` if it is unavailable. */
  readonly read: (place: IndexPosition) => Promise<T | 'nothing' | 'unread'>
}

export interface WalkedPage<T> {
  readonly found: readonly T[]
  /** Null at the end. */
  readonly next: string | null
  /** How many objects were read. */
  readonly searched: number
  /** Keys of objects that could not be read. */
  readonly unread: readonly string[]
}

/**
 * @returns each object once, although siblings may have several index entries.
 * @throws OperationError `BLOG_BAD_REQUEST` for a cursor outside the prefix.
 */
export async function walkPlaces<T>(walk: PlaceWalk<T>): Promise<WalkedPage<T>> {
  const { clock, shelf, limit, cursor } = walk
  if (cursor !== undefined && !isPlaceOf(shelf, cursor)) throw unknownCursor(cursor)
  const untilMs = clock.monotonicMs() + limits.queueSearchMs
  const found = new Map<string, T>()
  const unread: string[] = []
  let at = cursor ?? walk.from
  let searched = 0
  const page = (next: string | null): WalkedPage<T> => {
    return { found: [...found.values()], next, searched, unread }
  }
  for (;;) {
    const batch = walk.isSearch ? queueSearchBatch : limit - found.size
    const places = await placesAfter(walk, at, batch + 1)
    const here = places.slice(0, batch)
    const read = await eachBounded(here, limits.storeConcurrency, walk.read)
    for (const [index, place] of here.entries()) {
      const item = read[index]
      at = place.term
      searched++
      if (item === 'unread') unread.push(place.key)
      else if (item !== undefined && item !== 'nothing') found.set(place.key, item)
      if (found.size === limit) return page(index + 1 === places.length ? null : at)
    }
    if (places.length <= batch) return page(null)
    const isEnough = searched >= limits.queueSearchedMax || clock.monotonicMs() >= untilMs
    if (isEnough) return page(at ?? null)
  }
}

/**
 * Reads an indexed object without letting one failure hide the others. A missing object counts as deleted only if the
 * cluster is settled.
 */
export async function readPlaced<T>(
  cluster: ClusterState,
  read: () => Promise<T | undefined>,
): Promise<T | 'nothing' | 'unread'> {
  try {
    return (await read()) ?? (cluster.isSettled() ? 'nothing' : 'unread')
  } catch (error) {
    if (isOfOneObject(error)) return 'unread'
    throw error
  }
}

async function placesAfter(
  { riak, index, shelf, sinceMs }: PlaceWalk<unknown>,
  after: string | undefined,
  countMax: number,
): Promise<readonly IndexPosition[]> {
  const { entries } = await riak.queryIndex({
    ...index,
    ...rangeOf(shelf, after),
    ...(sinceMs === undefined ? {} : { to: lastSince(shelf, sinceMs) }),
    returnTerms: true,
    maxResults: countMax,
  })
  return entries.map(({ key, term = '' }) => ({ key, term }))
}

/** Counts are cached because every admin page shows them. */
export function keptCounts(clock: Clock): KeptAnswers<BoundedCount> {
  return new KeptAnswers(clock, { max: countsKept, ms: queueCountMs })
}

/** Counts the objects under an index prefix, up to `queueCountMax`. */
export async function countPlaces(
  riak: RiakKv,
  index: Index,
  shelf: string,
  from?: string,
): Promise<BoundedCount> {
  const { entries } = await riak.queryIndex({
    ...index,
    ...rangeOf(shelf, from),
    maxResults: queueCountMax + 1,
  })
  const keys = new Set(entries.map(({ key }) => key))
  const isMore = keys.size > queueCountMax
  return { count: isMore ? queueCountMax : keys.size, isMore }
}
