/**
 * The epoch identifies a site's history: within one epoch, stored values only advance. It is the later of two
 * watermarks, or 0 if the site was never restored.
 */

import { nextClock } from '../../../buckets/lattice.ts'
import type { StoreCore } from './core.ts'
import type { Objects } from './objects.ts'
import { cacheResetKey, readLatest, restoredAtKey, Watermark } from './watermark.ts'

/** @throws StoreError */
export function readEpoch(objects: Objects): Promise<number> {
  return readLatest(objects, [restoredAtKey, cacheResetKey])
}

/**
 * Raises one watermark above both, even if this clock is behind.
 *
 * @param knownEpoch - an epoch that the store may have lost.
 * @returns the new epoch.
 * @throws StoreError
 */
export async function startEpoch(
  { objects, clock }: Pick<StoreCore, 'objects' | 'clock'>,
  key: typeof restoredAtKey | typeof cacheResetKey,
  knownEpoch = 0,
): Promise<number> {
  const epoch = nextClock(clock.nowMs(), [await readEpoch(objects), knownEpoch])
  await new Watermark(objects, key).raise(epoch)
  return epoch
}
