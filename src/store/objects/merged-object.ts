/** An object as it was read: its siblings merged into one value, and whether that must be written back. */

import { LRUCache } from 'lru-cache'
import type { Bucket } from '../../../buckets/bucket.ts'
import { equalBytes } from '../../kernel/bytes.ts'
import { OperationError, StoreError } from '../../kernel/errors.ts'
import { createLruCache } from '../../kernel/promise-cache.ts'
import { limits } from '../../kernel/limits.ts'
import { formatLocation, type Location } from '../../kernel/location.ts'
import type { Log } from '../../kernel/ports.ts'
import type { CausalContext, IndexEntry, Sibling, Fetched } from '../../riak/riak-kv.ts'
import type { SiblingState } from '../blog/blog.ts'

/** Number of objects remembered so that each sibling warning is logged once. */
const loggedObjectsMax = 1_000

/** An object as it was returned by a read or a put. */
export interface MergedObject<T> {
  readonly context: CausalContext
  /** The merge of all readable siblings. Undefined if there are only tombstones or unparsable values. */
  readonly value: T | undefined
  /** How many siblings there were, including tombstones and unreadable ones. */
  readonly siblings: number
  /** False if a sibling differs from the merged value or there are too many, so that it should be written back. */
  readonly isUniform: boolean
  readonly tombstones: number
  readonly unreadable: readonly { readonly sibling: Sibling; readonly reason: string }[]
  /** Size of the largest sibling. */
  readonly byteLength: number
  /** Secondary index entries of all siblings, as Riak keeps them. */
  readonly indexes: readonly IndexEntry[]
}

/** An object as it is after a put. */
export interface Stored<T> extends MergedObject<T> {
  readonly value: T
}

/** Whether `a` and `b` are stored as the same bytes. */
export function isSame<T>(bucket: Bucket<T>, a: T, b: T): boolean {
  if (a === b) return true
  return equalBytes(bucket.encode(a), bucket.encode(b))
}

/** Whether a put of `next` can be skipped, because the value, siblings and index entries are already correct. */
export function isAlreadyStored<T>(bucket: Bucket<T>, next: T, found: MergedObject<T>): boolean {
  if (!found.isUniform || found.unreadable.length > 0 || found.value === undefined) return false
  return isSame(bucket, next, found.value) && isIndexed(bucket, found)
}

/** Whether the stored object has all index entries that its value should have: older versions wrote fewer. */
export function isIndexed<T>(bucket: Bucket<T>, found: MergedObject<T>): boolean {
  if (found.value === undefined) return true
  const stored = new Set(found.indexes.map(({ field, value }) => `${field}=${value}`))
  return bucket.indexes(found.value).every(({ field, value }) => stored.has(`${field}=${value}`))
}

export function fromSingleSibling<T>(
  context: CausalContext,
  value: T,
  sibling: Sibling,
): MergedObject<T> {
  return {
    context,
    value,
    siblings: 1,
    isUniform: true,
    tombstones: 0,
    unreadable: [],
    byteLength: sibling.value.length,
    indexes: sibling.indexes,
  }
}

/** @throws OperationError `BLOG_UNREADABLE_VALUE` if the object exists but no sibling can be parsed. */
export function assertReadable<T>(at: Location, found: MergedObject<T>): void {
  const [first] = found.unreadable
  if (found.value !== undefined || first === undefined) return
  throw new OperationError(
    'BLOG_UNREADABLE_VALUE',
    `${formatLocation(at)} cannot be read: ${first.reason}`,
  )
}

// A cache of parsed values, since parsing dominates a read's client-side cost. Page reads are also conditional, so an
// unchanged object is not transferred.
//
// Invariant: a cached value is used only if the vtag and vector clock match, or the caller knows that nothing has
// changed. Values are shared and must not be mutated (all types in `buckets/` are deeply readonly).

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
    const cached = this.#values.get(cacheKey(bucket, key))
    return cached?.bucket === bucket ? (cached as Parsed<T>) : undefined
  }

  set<T>(key: string, parsed: Parsed<T>): void {
    this.#values.set(cacheKey(parsed.bucket, key), parsed)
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

// Counts the siblings that reads and puts find. Many siblings mean that something writes without reading first.
//
// Riak rejects a put that would leave more than 100 siblings (`object.siblings.maximum`), but never one that replaces
// them. An object with many is logged once.

export class SiblingStats {
  readonly #log: Log
  readonly #logged = createLruCache<true>(loggedObjectsMax)
  #largest = 0
  #merges = 0
  #rejected = 0

  constructor(log: Log) {
    this.#log = log
  }

  /** @param at - the object's location, for the log. */
  record(at: () => string, count: number): void {
    this.#largest = Math.max(this.#largest, count)
    if (count < 2) return
    this.#merges++
    if (count < limits.siblingsLogThreshold) return
    const location = at()
    if (this.#logged.get(location) === true) return
    this.#logged.set(location, true)
    this.#log.write('warn', 'an object has many siblings; its next write will resolve them', {
      at: location,
      siblings: count,
    })
  }

  recordRejection(): void {
    this.#rejected++
  }

  state(): SiblingState {
    return { largest: this.#largest, merges: this.#merges, refused: this.#rejected }
  }
}

/** Whether Riak rejected a put for too many siblings, in which case nothing was stored. */
export function isSiblingLimit(error: unknown): boolean {
  return error instanceof StoreError && error.message.includes('{too_many_siblings,')
}
