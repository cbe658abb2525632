/**
 * A cache of parsed values, since parsing dominates a read's client-side cost. Page reads are also conditional, so an
 * unchanged object is not transferred.
 *
 * Invariant: a cached value is used only if the vtag and vector clock match, or the caller knows that nothing has
 * changed. Values are shared and must not be mutated (all types in `buckets/` are deeply readonly).
 */

import { LRUCache } from 'lru-cache'
import type { Bucket } from '../../../buckets/bucket.ts'
import { equalBytes } from '../../common/encoding/bytes.ts'
import type { Fetched } from '../../riak/riak-kv.ts'
import type { MergedObject } from './merged-object.ts'

interface Parsed<T> {
  /** The bucket that parsed it: a bucket type may have several, one for each form of key. */
  readonly bucket: Bucket<T>
  readonly vtag: string
  readonly found: MergedObject<T>
  /** Monotonic start time of the last read that confirmed this value. */
  readAtMs: number
}

export class ParsedValueCache {
  /** Keyed by bucket type and key. */
  readonly #values: LRUCache<string, Parsed<unknown>>
  readonly #resident = new Map<string, Parsed<unknown>>()

  /** @param bytesMax - limit on the total stored size of the cached values. */
  constructor(bytesMax: number) {
    this.#values = new LRUCache({
      maxSize: bytesMax,
      // One large value must not evict all others.
      maxEntrySize: Math.floor(bytesMax / 8),
      sizeCalculation: ({ found }) => found.byteLength,
    })
  }

  /** @returns undefined unless this bucket's codec parsed it. */
  get<T>(bucket: Bucket<T>, key: string): Parsed<T> | undefined {
    const cached = (bucket.isResident ? this.#resident : this.#values).get(cacheKey(bucket, key))
    return cached?.bucket === bucket ? (cached as Parsed<T>) : undefined
  }

  set<T>(key: string, parsed: Parsed<T>): void {
    const values = parsed.bucket.isResident ? this.#resident : this.#values
    values.set(cacheKey(parsed.bucket, key), parsed)
  }
}

/** Whether the cache entry was parsed from exactly this version of the object. */
export function isParsedFrom<T>(
  { vtag, found }: Parsed<T>,
  { context, siblings }: Fetched,
): boolean {
  return siblings.length === 1 && siblings[0]?.vtag === vtag && equalBytes(found.context, context)
}

function cacheKey(bucket: Bucket<unknown>, key: string): string {
  return `${bucket.type}/${key}`
}
