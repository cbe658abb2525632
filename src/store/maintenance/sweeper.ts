/**
 * Rederives recently changed posts and comments, which completes interrupted writes and merges siblings.
 *
 *     every minute            the last hour's changes, except those this server has derived
 *     every hour              all of the last day's changes
 *     after a partition       for five minutes, also changes this server has derived
 *     after replication lag   for some hours, all changes since replication stalled
 *     at startup              all changes since the watermark, and unindexed legacy objects
 *
 * It works in throttled batches, with jitter so that servers do not sweep simultaneously, and writes only what differs.
 * Posts that an import fully derived are skipped (`../backups/import-runs.ts`).
 *
 * Invariant: the watermark advances only after a complete sweep of a settled cluster, because a node may recover with
 * changes more than an hour old.
 */

import type { LRUCache } from 'lru-cache'

import type { Pace } from '../../kernel/background-pace.ts'
import { limits } from '../../kernel/limits.ts'
import { logStoreError } from '../../kernel/errors.ts'
import type { IndexJobs, Sweeper } from '../blog/blog.ts'
import type { JobRun } from '../../kernel/job-runner.ts'
import { Watermark } from '../objects/watermark.ts'
import { fullyDerivedKey } from '../backups/import-runs.ts'
import type { SourceType, Rederiver } from './rederiver.ts'
import { pageChanges } from '../../riak/index-pages.ts'
import type { StoreCore } from '../objects/core.ts'

/** A sweep checks again the objects that changed in the last `…WindowMs`. */
export const sweepWindowMs = 3_600_000
const deepSweepEveryMs = 3_600_000
const deepSweepWindowMs = 86_400_000

export interface SweeperOptions extends StoreCore {
  readonly rederiver: Rederiver
  /** Runs once, before the first sweep. */
  readonly backfill: (pace: Pace, shouldStop: () => boolean) => Promise<void>
  /** `<type>/<key>` → the `changed_int` that this server has derived. */
  readonly derived: LRUCache<string, number>
  /** Names of damaged listings: rebuilt after the sweep. */
  readonly lost: readonly Set<string>[]
  readonly jobs: IndexJobs
  /** Everything that changed before this stored time has been derived. */
  readonly watermark: Watermark
  /** Writes made in another data centre since this time (epoch ms) may still arrive. */
  readonly lateSinceMs: () => number | undefined
}

interface SweepResult {
  readonly seen: number
  readonly healed: number
  readonly failed: number
  readonly newestMs: number
}

interface SweepRun {
  readonly shouldStop: () => boolean
  /** Called for each post or comment that needed repair. */
  readonly onHealed: () => void
}

const sources: readonly SourceType[] = ['posts', 'comments']

export function openSweeper(options: SweeperOptions): Sweeper {
  const { clock, log, objects, cluster, lost, jobs, watermark, lateSinceMs } = options
  const fullyDerived = new Watermark(objects, fullyDerivedKey)
  let watermarkMs: number | undefined
  /** Read once: it can only change while no server runs. */
  let fullyDerivedMs: number | undefined
  let deepAtMs = clock.monotonicMs() + deepSweepEveryMs
  let isStopping = false
  let isIndexed = false
  let repairedCount = 0

  const run: SweepRun = {
    shouldStop: () => isStopping,
    onHealed: () => {
      repairedCount++
    },
  }

  const pass = async ({ pace }: JobRun): Promise<void> => {
    const startMs = clock.nowMs()
    if (!isIndexed) {
      await options.backfill(pace, run.shouldStop)
      isIndexed = !isStopping
    }
    watermarkMs ??= sanitiseWatermark(await watermark.read(), startMs)
    fullyDerivedMs ??= sanitiseWatermark(await fullyDerived.read(), startMs)
    const isDeep = clock.monotonicMs() >= deepAtMs
    const windowMs = isDeep ? deepSweepWindowMs : sweepWindowMs
    const lateMs = lateSinceMs() ?? Infinity
    const sinceMs = Math.min(startMs - windowMs, watermarkMs - limits.sweepOverlapMs, lateMs)
    const swept = await sweep(options, run, Math.max(sinceMs, fullyDerivedMs + 1), isDeep)
    if (isDeep) deepAtMs = clock.monotonicMs() + deepSweepEveryMs
    if (swept.healed > 0) {
      log.write('info', 'the sweep repaired derived objects', {
        seen: swept.seen,
        healed: swept.healed,
      })
    }
    const reachedMs = Math.min(swept.newestMs, startMs)
    if (swept.failed === 0 && cluster.isSettled() && reachedMs > watermarkMs) {
      await watermark.raise(reachedMs)
      watermarkMs = reachedMs
    }
    const damaged = lost.flatMap((listings) => [...listings])
    if (damaged.length > 0 && !isStopping) {
      log.write('warn', 'rebuilding damaged listings', { listings: damaged })
      for (const listings of lost) listings.clear()
      await jobs.rebuild()
    }
  }

  const job = options.jobRunner.define('repair-changes', {
    run: pass,
    onError: (error) => logStoreError(log, 'warn', 'a sweep failed and will be retried', error),
  })

  return {
    start() {
      isStopping = false
      job.start()
    },

    async stop() {
      isStopping = true
      await job.stop()
    },

    async sweepOnce(sinceMs) {
      const { seen, healed } = await sweep(options, run, sinceMs, true)
      return { seen, healed }
    },

    healed: () => repairedCount,
  }
}

/**
 * Rederives everything changed since `sinceMs`. @param isDeep - includes changes that this server has already derived.
 */
async function sweep(
  { riak, site, cluster, derived, rederiver }: SweeperOptions,
  { shouldStop, onHealed }: SweepRun,
  sinceMs: number,
  isDeep: boolean,
): Promise<SweepResult> {
  let seen = 0
  let healed = 0
  let failed = 0
  let newestMs = 0
  for (const type of sources) {
    for await (const page of pageChanges(riak, { type, bucket: site }, sinceMs)) {
      const due = new Map<string, number>()
      // A write with an earlier clock from the other side of a partition leaves `changed_int` unchanged.
      const areAllDue = isDeep || cluster.isHealing()
      for (const { key, changedMs } of page) {
        seen++
        newestMs = Math.max(newestMs, changedMs)
        const isKnown = derived.get(`${type}/${key}`) === changedMs
        if (areAllDue || !isKnown) due.set(key, Math.max(changedMs, due.get(key) ?? 0))
      }
      for (const { key, isWritten } of await rederiver.run(type, [...due.keys()], shouldStop)) {
        if (isWritten === undefined) failed++
        else if (isWritten) {
          healed++
          onHealed()
        }
        derived.set(`${type}/${key}`, isWritten === undefined ? -1 : (due.get(key) ?? -1))
      }
      if (shouldStop()) return { seen, healed, failed: failed + 1, newestMs }
    }
  }
  return { seen, healed, failed, newestMs }
}

/** A watermark in the future comes from a wrong clock, so sweep the last day instead. */
function sanitiseWatermark(watermarkMs: number, nowMs: number): number {
  return watermarkMs > nowMs + limits.sweepOverlapMs ? nowMs - deepSweepWindowMs : watermarkMs
}
