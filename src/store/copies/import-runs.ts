/**
 * Notices an import that was interrupted: its last posts may be stored without being listed.
 *
 *     begun  ──────▶ ended         everything that it wrote is listed
 *     begun  ──╳                   the next import derives existing posts again
 *
 * Both are stored times that only grow, so any server can set them. Imports that run at the same time share
 * them: after the first has ended, the sweeper completes what another leaves undone.
 *
 * If no other process uses the store, and nothing changed since the last such import, then everything is derived when
 * the import ends. That time is stored as `sweep/whole`, and a server that starts later skips everything before it.
 */

import type { ImportRuns } from '../blog/blog.ts'
import type { PostDeriver } from '../posts/deriver.ts'
import { HighMark } from '../objects/high-mark.ts'
import { pageChanges } from '../../riak/index-pages.ts'
import type { StoreCore } from '../objects/core.ts'

/** Key of the time up to which everything is derived. */
export const wholeMark = 'sweep/whole'
/**
 * Key of the time when all posts of older versions recorded the listings that are new to them (`../upkeep/sweeper.ts`).
 * A new kind of listing needs a new key.
 */
export const relatedMark = 'relate/coauthors'

export function openImportRuns({
  riak,
  site,
  objects,
  clock,
  deriver,
  listMany,
  isAlone,
}: Pick<StoreCore, 'riak' | 'site' | 'objects' | 'clock'> & {
  readonly deriver: PostDeriver
  readonly listMany: () => Promise<void>
  readonly isAlone: boolean
}): ImportRuns {
  const begun = new HighMark(objects, 'import/begun')
  const ended = new HighMark(objects, 'import/ended')
  const read = async (): Promise<{ readonly begunMs: number; readonly endedMs: number }> => {
    const [begunMs, endedMs] = await Promise.all([begun.read(), ended.read()])
    return { begunMs, endedMs }
  }
  const whole = new HighMark(objects, wholeMark)
  const related = new HighMark(objects, relatedMark)
  let isWholeBefore = false
  let isEmptyBefore = false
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
      const wholeMs = await whole.read()
      isWholeBefore = isAlone && !(await hasChangedSince(wholeMs + 1))
      isEmptyBefore = isWholeBefore && wholeMs === 0
      const { begunMs, endedMs } = await read()
      if (begunMs <= endedMs) await begun.raise(Math.max(clock.nowMs(), endedMs + 1))
    },

    async end() {
      await deriver.idle()
      await listMany()
      if (isWholeBefore) await whole.raise(clock.nowMs())
      if (isEmptyBefore) await related.raise(clock.nowMs())
      const { begunMs, endedMs } = await read()
      if (begunMs > endedMs) await ended.raise(begunMs)
    },
  }
}
