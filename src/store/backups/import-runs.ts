/**
 * Detects an interrupted import, whose last posts may be stored but not listed.
 *
 *     begun  ──────▶ ended         everything that it wrote is listed
 *     begun  ──╳                   the next import derives existing posts again
 *
 * Both times are monotonic watermarks that any server can raise. Concurrent imports share them; after the first ends,
 * the sweeper completes anything the others leave unfinished.
 *
 * If this process has exclusive use of the store and nothing has changed since the last such import, all derived
 * objects are complete when the import ends. That time is stored as `sweep/whole`, and the startup sweep skips
 * everything before it.
 */

import { limits } from '../../common/limits.ts'
import type { ImportRuns } from '../blog/blog.ts'
import type { PostDeriver } from '../posts/deriver.ts'
import {
  contentIndexedKey,
  fieldsIndexedKey,
  importEndedKey,
  Watermark,
} from '../objects/watermark.ts'
import { pageChanges } from '../../riak/index-pages.ts'
import type { StoreCore } from '../objects/core.ts'

/** Key of the time up to which everything is derived. */
const fullyDerivedKey = 'sweep/whole'
/**
 * Key of the time when the sweeper finished backfilling new listings for older posts. Each new listing type needs a new
 * key.
 */
export const listingBackfillKey = 'relate/bylines'

/** Everything that changed before this time is derived. A time in the future comes from a wrong clock, and counts as 0. */
export async function readFullyDerivedMs({
  objects,
  clock,
}: Pick<StoreCore, 'objects' | 'clock'>): Promise<number> {
  const storedMs = await new Watermark(objects, fullyDerivedKey).read()
  return storedMs === 0 || storedMs > clock.nowMs() + limits.sweepOverlapMs ? 0 : storedMs + 1
}

export function openImportRuns({
  riak,
  site,
  objects,
  clock,
  deriver,
  flushListings,
  isAlone,
}: Pick<StoreCore, 'riak' | 'site' | 'objects' | 'clock'> & {
  readonly deriver: PostDeriver
  readonly flushListings: () => Promise<void>
  readonly isAlone: boolean
}): ImportRuns {
  const begun = new Watermark(objects, 'import/begun')
  const ended = new Watermark(objects, importEndedKey)
  const read = async (): Promise<{ readonly begunMs: number; readonly endedMs: number }> => {
    const [begunMs, endedMs] = await Promise.all([begun.read(), ended.read()])
    return { begunMs, endedMs }
  }
  const fullyDerived = new Watermark(objects, fullyDerivedKey)
  const backfills = [listingBackfillKey, contentIndexedKey, fieldsIndexedKey].map(
    (key) => new Watermark(objects, key),
  )
  let wasFullyDerived = false
  let wasEmpty = false
  const hasChangedSince = async (sinceMs: number): Promise<boolean> => {
    for (const type of ['posts', 'comments']) {
      for await (const page of pageChanges(riak, { type, bucket: site }, sinceMs)) {
        if (page.length > 0) return true
      }
    }
    return false
  }
  return {
    async isOneOpen() {
      const { begunMs, endedMs } = await read()
      return begunMs > endedMs
    },

    async begin() {
      const fullyDerivedMs = await fullyDerived.read()
      wasFullyDerived = isAlone && !(await hasChangedSince(fullyDerivedMs + 1))
      wasEmpty = wasFullyDerived && fullyDerivedMs === 0
      const { begunMs, endedMs } = await read()
      if (begunMs <= endedMs) await begun.raise(Math.max(clock.nowMs(), endedMs + 1))
    },

    async end() {
      await deriver.idle()
      await flushListings()
      if (wasFullyDerived) await fullyDerived.raise(clock.nowMs())
      if (wasEmpty) await Promise.all(backfills.map((each) => each.raise(clock.nowMs())))
      const { begunMs, endedMs } = await read()
      if (begunMs > endedMs) await ended.raise(begunMs)
    },
  }
}
