/** Paginated iteration over secondary indexes, which avoids Riak's expensive list-keys operation. */

import type { IndexPage, IndexQuery, RiakKv } from './riak-kv.ts'
import { pacedPages, unpaced, type Pace } from '../kernel/background-pace.ts'
import { limits } from '../kernel/limits.ts'

export function pageKeys(
  riak: Pick<RiakKv, 'queryIndex'>,
  target: { readonly type: string; readonly bucket: string },
): AsyncGenerator<readonly string[]> {
  return pageIndex(riak, { ...target, field: '$bucket', equals: target.bucket })
}

/** Yields the keys matching a term or range. Each page is deduplicated, because siblings or vnodes may repeat a key. */
export async function* pageIndex(
  riak: Pick<RiakKv, 'queryIndex'>,
  target: Pick<IndexQuery, 'type' | 'bucket' | 'field'> &
    ({ readonly equals: string } | { readonly from: string; readonly to: string }),
): AsyncGenerator<readonly string[]> {
  for await (const entries of pageEntries(riak, target))
    yield [...new Set(entries.map(({ key }) => key))]
}

/** Yields the keys changed since `sinceMs`, with their change times. A key may appear once per sibling. */
export async function* pageChanges(
  riak: RiakKv,
  target: { readonly type: string; readonly bucket: string },
  sinceMs: number,
): AsyncGenerator<readonly { readonly key: string; readonly changedMs: number }[]> {
  // No upper bound, so that writes from a fast clock are included.
  const range = { from: String(Math.max(0, sinceMs)), to: String(Number.MAX_SAFE_INTEGER) }
  const query = { ...target, field: 'changed_int', ...range, returnTerms: true }
  for await (const entries of pageEntries(riak, query)) {
    yield entries.map(({ key, term }) => ({ key, changedMs: Number(term) }))
  }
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

/**
 * Finds keys that have none of these index entries, as written by older versions. @param options.isWanted - filters
 * keys.
 */
export async function unindexedKeys(
  riak: RiakKv,
  target: Pick<IndexQuery, 'type' | 'bucket'>,
  entries: readonly ({ readonly field: string } & (
    | { readonly equals: string }
    | { readonly from: string; readonly to: string }
  ))[],
  options: { readonly isWanted?: (key: string) => boolean; readonly pace?: Pace } = {},
): Promise<readonly string[]> {
  const { isWanted = () => true, pace = unpaced } = options
  const unindexed = new Set<string>()
  // Read the keys before the index, so that objects written in between are not reported.
  for await (const keys of pacedPages(pace, pageKeys(riak, target))) {
    for (const key of keys) if (isWanted(key)) unindexed.add(key)
  }
  if (unindexed.size === 0) return []
  for (const entry of entries) {
    for await (const keys of pacedPages(pace, pageIndex(riak, { ...target, ...entry }))) {
      for (const key of keys) unindexed.delete(key)
    }
  }
  return [...unindexed]
}
