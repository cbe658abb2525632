/** The read before a write that has no effect on a stale value, and whose request does not name the current one. */

import type { Bucket } from '../../../buckets/bucket.ts'
import { foundObject } from '../../common/cluster/lookup.ts'
import type { StoreCore } from './core.ts'
import type { MergedObject } from './merged-object.ts'
import { isConfirmed } from './replica-reader.ts'

/** Costs one read, unless several nodes have failed. The key's primaries must then confirm the value or its absence. */
export async function readCurrent<T>(
  { objects, cluster }: Pick<StoreCore, 'objects' | 'cluster'>,
  bucket: Bucket<T>,
  key: string,
): Promise<{ readonly found: MergedObject<T> | undefined; readonly mayBeStale: boolean }> {
  const found = await objects.read(bucket, key, 'edit')
  if (!cluster.mayMissWrites()) return { found, mayBeStale: false }
  const latest = await objects.lookUp(bucket, key, 'latest')
  const known = foundObject(latest) ?? found
  // The lookup probes the ring, which may trace the failure to a single node.
  if (isConfirmed(latest) || !cluster.mayMissWrites()) return { found: known, mayBeStale: false }
  // Together, even primaries that have just recovered have every write that reached one of them.
  const all = await objects.readPrimaries(bucket, key, 'all')
  if (all === 'unreachable') return { found: known, mayBeStale: true }
  return { found: all ?? known, mayBeStale: false }
}
