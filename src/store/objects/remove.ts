/**
 * Hard-deletes objects from Riak. Used for erasure; ordinary deletion only changes an object's status.
 *
 * Riak keeps a tombstone until all replicas have it, then reaps it (`delete_mode`, 3 s by default). An old disk or
 * backup can resurrect the object, so nothing may rely on its absence.
 */

import { findKind } from '../../../buckets/registry/lookup.ts'
import { assert } from '../../common/errors.ts'
import { limits } from '../../common/limits.ts'
import { mapConcurrent } from '../../common/concurrency/async.ts'
import { pageIndex } from '../../riak/index-pages.ts'
import type { StoreCore } from './core.ts'

type Store = Pick<StoreCore, 'riak' | 'site'>

export async function removeObjects(
  { riak, site }: Store,
  type: string,
  keys: readonly string[],
): Promise<void> {
  for (const key of keys) {
    const kind = findKind({ type, key })
    assert(kind?.deletion !== 'never', `the registry must allow the deletion of ${kind?.name}`)
  }
  await mapConcurrent(keys, limits.storeConcurrency, (key) =>
    riak.delete({ type, bucket: site, key }),
  )
}

/** Lists all keys that start with `<prefix>/`. */
export async function keysUnder(
  { riak, site }: Store,
  type: string,
  prefix: string,
): Promise<readonly string[]> {
  const keys: string[] = []
  // `0` is the next character after `/`.
  const range = { field: '$key', from: `${prefix}/`, to: `${prefix}0` }
  for await (const page of pageIndex(riak, { type, bucket: site, ...range })) {
    keys.push(...page.filter((key) => key.startsWith(`${prefix}/`)))
  }
  return keys
}
