/** Paginated iteration over secondary indexes, which avoids Riak's expensive list-keys operation. */

import type { BucketLocation } from '../common/cluster/location.ts'
import type { IndexPage, IndexQuery, RiakKv } from './riak-kv.ts'
import { pacedPages, unpaced, type Pace } from '../common/jobs/background-pace.ts'
import { ChecksumTable, checksum } from '../common/collections/checksum-table.ts'
import { limits } from '../common/limits.ts'

export function pageKeys(
  riak: Pick<RiakKv, 'queryIndex'>,
  target: BucketLocation,
): AsyncGenerator<readonly string[]> {
  return pageIndex(riak, { ...target, field: '$bucket', equals: target.bucket })
}

type TermOrRange = { readonly equals: string } | { readonly from: string; readonly to: string }

/** Yields the keys matching a term or range. Each page is deduplicated, because siblings or vnodes may repeat a key. */
export async function* pageIndex(
  riak: Pick<RiakKv, 'queryIndex'>,
  target: Pick<IndexQuery, 'type' | 'bucket' | 'field'> & TermOrRange,
): AsyncGenerator<readonly string[]> {
  for await (const entries of pageEntries(riak, target))
    yield [...new Set(entries.map(({ key }) => key))]
}

/** Yields the keys changed since `sinceMs`, with their change times. A key may appear once per sibling. */
export async function* pageChanges(
  riak: RiakKv,
  target: BucketLocation,
  sinceMs: number,
): AsyncGenerator<readonly { readonly key: string; readonly changedMs: number }[]> {
  for await (const entries of pageEntries(riak, toChangesQuery(target, sinceMs))) {
    yield entries.map(({ key, term }) => ({ key, changedMs: Number(term) }))
  }
}

export function toChangesQuery(target: BucketLocation, sinceMs: number): IndexQuery {
  // No upper bound, so that writes from a fast clock are included.
  const range = { from: String(Math.max(0, sinceMs)), to: String(Number.MAX_SAFE_INTEGER) }
  return { ...target, field: 'changed_int', ...range, returnTerms: true }
}

export async function* pageEntries(
  riak: Pick<RiakKv, 'queryIndex'>,
  query: IndexQuery,
): AsyncGenerator<IndexPage['entries']> {
  let continuation: Uint8Array | undefined
  do {
    const page = await riak.queryIndex({ ...query, maxResults: limits.sweepPageKeys, continuation })
    if (page.entries.length > 0) yield page.entries
    continuation = page.continuation
  } while (continuation !== undefined)
}

export interface KeyRange {
  readonly keys: readonly string[]
  /** The inclusive upper bound. The final range has none. */
  readonly last: string | undefined
  /** Whether a key is within the bounds, even if it was not listed. */
  readonly includes: (key: string) => boolean
}

/**
 * Splits the key space into consecutive ranges of at most `keysMax` wanted keys. Always yields at least one range.
 *
 * @param pages - in ascending order, as Riak returns the pages of `$bucket` and equality queries.
 */
export async function* groupIntoRanges(
  pages: AsyncIterable<readonly string[]>,
  keysMax: number,
  isWanted: (key: string) => boolean = () => true,
): AsyncGenerator<KeyRange> {
  let keys: string[] = []
  let previous = ''
  for await (const page of pages) {
    for (const key of page) {
      const last = keys.at(-1)
      if (key === last || !isWanted(key)) continue
      if (last !== undefined && keys.length >= keysMax) {
        const start = previous
        yield { keys, last, includes: (other) => other > start && other <= last }
        previous = last
        keys = []
      }
      keys.push(key)
    }
  }
  yield { keys, last: undefined, includes: (other) => other > previous }
}

/** How many keys `unindexedKeys` compares with the index at a time, about 2 MB. */
const comparedKeysMax = 20_000

/**
 * Finds keys that have none of these index entries.
 * @param options.isWanted - filters keys.
 */
export async function unindexedKeys(
  riak: RiakKv,
  target: Pick<IndexQuery, 'type' | 'bucket'>,
  entries: readonly ({ readonly field: string } & TermOrRange)[],
  options: { readonly isWanted?: (key: string) => boolean; readonly pace?: Pace } = {},
): Promise<readonly string[]> {
  const { isWanted = () => true, pace = unpaced } = options
  const listRanges = (filter: typeof isWanted): AsyncGenerator<KeyRange> =>
    groupIntoRanges(pacedPages(pace, pageKeys(riak, target)), comparedKeysMax, filter)
  const scanIndex = async (visit: (key: string) => void): Promise<void> => {
    for (const entry of entries) {
      for await (const keys of pacedPages(pace, pageIndex(riak, { ...target, ...entry }))) {
        keys.forEach(visit)
      }
    }
  }
  // Keys are read before the index, so that objects written in between are not reported.
  const dropIndexed = async (keys: readonly string[]): Promise<readonly string[]> => {
    const remaining = new Set(keys)
    if (remaining.size > 0) await scanIndex((key) => remaining.delete(key))
    return [...remaining]
  }

  // In a large bucket, checksums first rule out the keys that have exactly one index entry.
  let sums: ChecksumTable | undefined
  for await (const { keys, last } of listRanges(isWanted)) {
    if (sums === undefined && last === undefined) return dropIndexed(keys)
    sums ??= new ChecksumTable()
    for (const key of keys) sums.add(key, checksum(key))
  }
  await scanIndex((key) => sums?.add(key, -checksum(key)))
  if (sums?.hasSuspects() !== true) return []
  const unindexed: (readonly string[])[] = []
  for await (const { keys } of listRanges((key) => isWanted(key) && sums.isSuspect(key))) {
    unindexed.push(await dropIndexed(keys))
  }
  return unindexed.flat()
}
