/** An object as it was read: its siblings merged into one value, and whether that must be written back. */

import type { Bucket } from '../../../buckets/bucket.ts'
import { equalBytes } from '../../common/encoding/bytes.ts'
import { OperationError } from '../../common/errors.ts'
import { formatLocation, type Location } from '../../common/cluster/location.ts'
import type { CausalContext, IndexEntry, Sibling } from '../../riak/riak-kv.ts'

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

/**
 * Retried puts leave identical siblings, which every read would transfer and parse again. Two are left alone: two data
 * centres that both collapse them produce two again, and would never stop.
 */
export function hasResolvedSiblings<T>(found: MergedObject<T>): boolean {
  return found.isUniform && found.unreadable.length === 0 && found.siblings <= 2
}

/** Whether a put of `next` can be skipped, because the value, siblings and index entries are already correct. */
export function isAlreadyStored<T>(bucket: Bucket<T>, next: T, found: MergedObject<T>): boolean {
  if (!hasResolvedSiblings(found) || found.value === undefined) return false
  return isSame(bucket, next, found.value) && isIndexed(bucket, found)
}

/** Whether the stored object has all index entries that its value should have. */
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
