/** What the registry says about a key. A key without a kind is still copied. */

import { resolveSiblings } from '../../../buckets/bucket.ts'
import { findKind, loadBucket } from '../../../buckets/registry/lookup.ts'
import { subscribers, subscriptionState } from '../../../buckets/subscribers/subscriber.ts'
import type { Location } from '../../common/cluster/location.ts'
import type { Content, Sibling } from '../../riak/riak-kv.ts'

type KeyTest = (at: Location) => boolean

/** Describes one cluster, and is not copied. */
export const isClusterLocal: KeyTest = (at) => findKind(at)?.owner === 'cluster'

/** Opening a checkpoint raises this watermark, so it can be ahead of the original store's. */
export const isEpoch: KeyTest = (at) => findKind(at)?.name === 'cache-reset'

export const isPermanent: KeyTest = (at) => findKind(at)?.deletion === 'never'

export const isDeletedOnlyByErasure: KeyTest = (at) => findKind(at)?.deletion === 'erasure'

export const isUserData: KeyTest = (at) => findKind(at)?.isUserData === true

/** Servers delete subscribers who have not confirmed within a month. */
export function mayExpire(at: Location, siblings: readonly Sibling[]): boolean {
  if (findKind(at)?.bucket !== subscribers) return false
  const { value } = resolveSiblings(subscribers, siblings)
  return value !== undefined && subscriptionState(value) === undefined
}

/** @returns undefined for an unknown or opaque kind, or if a value is unreadable. */
export async function mergeValues(
  at: Location,
  siblings: readonly Sibling[],
): Promise<Content | undefined> {
  const bucket = await loadBucket(findKind(at))
  if (bucket === undefined) return undefined
  const { value, unreadable } = resolveSiblings(bucket, siblings)
  if (value === undefined || unreadable.length > 0) return undefined
  return {
    value: bucket.encode(value),
    contentType: 'application/json',
    indexes: bucket.indexes(value),
  }
}
