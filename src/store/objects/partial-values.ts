/**
 * Keeps a write from turning "unreachable" into an incomplete value that readers trust.
 *
 *     write: nothing found ──did a primary replica confirm that?──no──▶ store the value with `isPartial`
 *     read:  `isPartial`   ──does a quorum of primaries respond?──yes─▶ merge their value, and clear the flag
 *
 * Invariant: the flag has no effect while a quorum of the key's primaries responds. It therefore cannot outlast a
 * fault, although a stored merge of a partial value with a complete one may still have it.
 */

import type { Bucket } from '../../../buckets/bucket.ts'
import type { MergedObject } from './merged-object.ts'

/**
 * The primaries that must report "not found". One is enough for a key that may be new, so that a single reachable
 * node can start a listing. A key that is known to exist needs a quorum, because that one may have lost its data.
 */
export type PrimaryQuorum = 1 | 'quorum'

/**
 * Completes a partial value if possible. The next write or sweep stores the result.
 *
 * @returns undefined if the value is not partial, and `found` if it remains so.
 */
export async function confirmPartial<T>(
  bucket: Bucket<T>,
  found: MergedObject<T>,
  readPrimaries: () => Promise<MergedObject<T> | 'unreachable' | undefined>,
): Promise<MergedObject<T> | undefined> {
  const cleared = found.value && bucket.clearPartial?.(found.value)
  if (!cleared || cleared === found.value) return undefined
  const primary = await readPrimaries()
  if (primary === 'unreachable') return found
  // The primaries may not have received the partial value yet.
  const value = primary?.value === undefined ? cleared : bucket.merge(cleared, primary.value)
  return { ...(primary ?? found), value, isUniform: false }
}
