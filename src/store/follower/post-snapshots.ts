/**
 * Finds the posts that any server has saved between two snapshots of `changed_int`, for a cache that must miss none.
 *
 * A save leaves a timestamp no earlier than its server's clock, and `ClockMonitor` keeps each clock near Riak's. So a
 * snapshot reaches back by the largest difference between two clocks. Only a save that adds a second head can leave the
 * timestamp unchanged, and the caller must find that itself.
 */

import { limits } from '../../common/limits.ts'
import { dayMs } from '../../common/time/time-zone.ts'
import { toChangesQuery } from '../../riak/index-pages.ts'
import type { StoreCore } from '../objects/core.ts'
import { readLatest, restoredAtKey } from '../objects/watermark.ts'
import { recentObjects, RecentRange } from './recent-range.ts'

export interface PostSnapshot {
  /** The id of each index entry, by its timestamp and id, oldest first. */
  readonly entries: ReadonlyMap<string, string>
  readonly isTruncated: boolean
  readonly restoredMs: number
}

/**
 * @param sinceMs - the snapshot covers every save after this time by this server's clock.
 * @throws StoreError
 */
type TakeSnapshot = (sinceMs: number, entriesMax: number) => Promise<PostSnapshot>

export function openPostSnapshots(core: StoreCore): TakeSnapshot {
  const { riak, site, clock, cluster, objects } = core
  // Only processes on its own machine can reach the embedded node.
  const skewMs = cluster.isSingleNode ? 0 : 2 * limits.clockSkewMsMax
  // The latest changes are always included, in case a wrong clock could not be corrected.
  const recent = new RecentRange(clock.nowMs() - dayMs)
  return async (sinceMs, maxResults) => {
    const startedMs = clock.nowMs()
    const fromMs = Math.min(recent.fromMs, sinceMs - skewMs - limits.writeInFlightMs)
    const [{ entries, continuation }, restoredMs] = await Promise.all([
      riak.queryIndex({ ...toChangesQuery({ type: 'posts', bucket: site }, fromMs), maxResults }),
      readLatest(objects, [restoredAtKey]),
    ])
    recent.update({ fromMs, startedMs, timestamps: entries.map(({ term }) => Number(term)) })
    return {
      entries: new Map(entries.map(({ key, term = '' }) => [`${term}/${key}`, key])),
      isTruncated: continuation !== undefined,
      restoredMs,
    }
  }
}

/** @returns undefined if any post may have changed. Restored posts keep their timestamps. */
export function listSavedPosts(
  before: PostSnapshot | undefined,
  after: PostSnapshot,
): readonly string[] | undefined {
  if (after.isTruncated || before?.restoredMs !== after.restoredMs) return undefined
  return listNewEntries(before, after).map(([, id]) => id)
}

/** Omits the latest new entries, so that the next comparison finds them again. They may not be on every replica yet. */
export function omitLatest(before: PostSnapshot | undefined, after: PostSnapshot): PostSnapshot {
  const entries = new Map(after.entries)
  for (const [entry] of listNewEntries(before, after).slice(-recentObjects)) entries.delete(entry)
  return { ...after, entries }
}

const listNewEntries = (before: PostSnapshot | undefined, after: PostSnapshot) =>
  [...after.entries].filter(([entry]) => before?.entries.has(entry) !== true)
