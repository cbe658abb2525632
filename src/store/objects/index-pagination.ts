/**
 * Keyset pagination over a secondary index, for the moderation queue, admin post list, autosaves and media library.
 *
 *     index terms under a prefix ──▶ read each object ──still matches?──▶ page
 *
 * The last term is the cursor, so concurrent changes do not shift pages. Index entries are only hints, because siblings
 * and recovered nodes leave stale ones.
 */

import { isTermWithPrefix, rangeEndSince, termRange } from '../../../buckets/bucket.ts'
import { isSingleObjectError } from '../../common/errors.ts'
import { PromiseCache } from '../../common/concurrency/promise-cache.ts'
import { compareText } from '../../common/encoding/text.ts'
import { limits } from '../../common/limits.ts'
import type { Clock } from '../../common/ports.ts'
import type { IndexQuery, RiakKv } from '../../riak/riak-kv.ts'
import type { BoundedCount } from '../blog/blog.ts'
import { unknownCursor } from './keys.ts'
import { mapConcurrent } from '../../common/concurrency/async.ts'

const countCacheSize = 100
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

export interface IndexPageQuery<T> {
  readonly riak: RiakKv
  readonly clock: Clock
  readonly index: Index
  readonly prefix: string
  /** Terms with these prefixes are included in order, as if they had `prefix`. */
  readonly mergedPrefixes?: readonly string[]
  /** Start after this term. */
  readonly from?: string | undefined
  /** Stop after this term. */
  readonly to?: string | undefined
  /** Return a short page after reading about this many objects. */
  readonly searchedMax?: number | undefined
  /** Stop at objects older than this. Requires a newest-first index. */
  readonly sinceMs?: number | undefined
  readonly limit: number
  readonly cursor?: string | undefined
  /** Most objects will not match, so read larger batches and return a short page after a time limit. */
  readonly isSearch: boolean
  /** @returns `nothing` if the object does not belong on the page, or `unread` if it is unavailable. */
  readonly read: (position: IndexPosition) => Promise<T | 'nothing' | 'unread'>
}

export interface IndexedPage<T> {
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
export async function paginateByIndex<T>(query: IndexPageQuery<T>): Promise<IndexedPage<T>> {
  const { clock, prefix, limit, cursor, from, searchedMax = limits.queueSearchedMax } = query
  if (cursor !== undefined && !isTermWithPrefix(prefix, cursor)) throw unknownCursor(cursor)
  const untilMs = clock.monotonicMs() + limits.queueSearchMs
  const found = new Map<string, T>()
  const unread: string[] = []
  let at = cursor === undefined || cursor < (from ?? '') ? from : cursor
  let searched = 0
  const page = (next: string | null): IndexedPage<T> => {
    return { found: [...found.values()], next, searched, unread }
  }
  for (;;) {
    // Batches grow with the number of objects skipped, such as deleted files, so that each does not cost a query.
    const skipped = Math.min(searched - found.size, queueSearchBatch, searchedMax - searched)
    const batch = query.isSearch ? queueSearchBatch : Math.max(limit - found.size, skipped)
    const positions = await positionsAfter(query, at, batch + 1)
    const batchPositions = positions.slice(0, batch)
    const read = await mapConcurrent(batchPositions, limits.storeConcurrency, query.read)
    for (const [index, position] of batchPositions.entries()) {
      const item = read[index]
      at = position.term
      searched++
      if (item === 'unread') unread.push(position.key)
      else if (item !== undefined && item !== 'nothing') found.set(position.key, item)
      if (found.size === limit) return page(index + 1 === positions.length ? null : at)
    }
    if (positions.length <= batch) return page(null)
    const isOverBudget = searched >= searchedMax || clock.monotonicMs() >= untilMs
    if (isOverBudget) return page(at ?? null)
  }
}

/**
 * Reads an indexed object without letting one failure hide the others.
 *
 * @param read - returns undefined for an absent object, and throws if that is unknown.
 */
export async function readIndexedObject<T>(
  read: () => Promise<T | undefined>,
): Promise<T | 'nothing' | 'unread'> {
  try {
    return (await read()) ?? 'nothing'
  } catch (error) {
    if (isSingleObjectError(error)) return 'unread'
    throw error
  }
}

async function positionsAfter(
  { riak, index, prefix, mergedPrefixes = [], sinceMs, to }: IndexPageQuery<unknown>,
  after: string | undefined,
  countMax: number,
): Promise<readonly IndexPosition[]> {
  if (to !== undefined && after !== undefined && after >= to) return []
  const range = termRange(prefix, after)
  const end = sinceMs === undefined ? (to ?? range.to) : rangeEndSince(prefix, sinceMs)
  const readRange = async (actual: string): Promise<readonly IndexPosition[]> => {
    const { entries } = await riak.queryIndex({
      ...index,
      from: actual + range.from.slice(prefix.length),
      to: actual + end.slice(prefix.length),
      returnTerms: true,
      maxResults: countMax,
    })
    return entries.map(({ key, term = '' }) => ({ key, term: prefix + term.slice(actual.length) }))
  }
  if (mergedPrefixes.length === 0) return readRange(prefix)
  const ranges = await Promise.all([prefix, ...mergedPrefixes].map(readRange))
  const merged = ranges.flat().sort((a, b) => compareText(a.term, b.term))
  return merged.slice(0, countMax)
}

/** Counts are cached because every admin page shows them. */
export function createCountCache(clock: Clock): PromiseCache<BoundedCount> {
  return new PromiseCache(clock, { max: countCacheSize, ms: queueCountMs })
}

/**
 * Counts the objects under an index prefix, up to `queueCountMax`.
 *
 * @param countKeys - counts only some of the keys that were found.
 */
export async function countByIndex(
  riak: RiakKv,
  index: Index,
  prefix: string,
  from?: string,
  countKeys?: (keys: readonly string[]) => Promise<number>,
): Promise<BoundedCount> {
  const { entries } = await riak.queryIndex({
    ...index,
    ...termRange(prefix, from),
    maxResults: queueCountMax + 1,
  })
  const keys = new Set(entries.map(({ key }) => key))
  const isMore = keys.size > queueCountMax
  const counted = [...keys].slice(0, queueCountMax)
  return { count: (await countKeys?.(counted)) ?? counted.length, isMore }
}
