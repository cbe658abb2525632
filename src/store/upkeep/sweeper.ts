/**
 * The sweeper derives changed posts and comments again. So it completes writes that were interrupted, and
 * merges siblings.
 *
 *     every minute   what changed in the last hour, except what this server has derived already
 *     every hour     everything that changed in the last day
 *     after a heal   for five minutes also what this server has derived already
 *     after a cut    everything that changed since another data centre fell silent, for some hours
 *     at the start   everything that changed since the stored mark, and what older versions stored without index entries
 *
 * It works in batches with pauses, at random moments, so that servers do not sweep at the same time. If
 * nothing has to be changed, it writes nothing.
 *
 * Posts that an import has derived completely are skipped (`../copies/import-runs.ts`).
 *
 * Invariant: the mark advances only after a complete sweep, and not while nodes are away, because these may
 * return with changes that are older than an hour.
 */

import type { LRUCache } from 'lru-cache'

import {
  PaceStopped,
  restingPace,
  type Pace,
  type StoppablePace,
} from '../../kernel/background-pace.ts'
import { limits } from '../../kernel/limits.ts'
import { logStoreError, ignoreStoreError, ignoreUnsettled } from '../../kernel/errors.ts'
import type { IndexJobs, Sweeper } from '../blog/blog.ts'
import type { CatalogCounts } from '../listings/catalog-counts.ts'
import { batchesOf, eachBounded, jittered, recurring, sleep } from '../../kernel/async.ts'
import { HighMark } from '../objects/high-mark.ts'
import { wholeMark, relatedMark } from '../copies/import-runs.ts'
import type { SourceType, Rederiver } from './rederiver.ts'
import { pageChanges, pageKeys } from '../../riak/index-pages.ts'
import type { StoreCore } from '../objects/core.ts'
import type { PostSource } from '../posts/post-source.ts'
import { unindexedSources } from './unindexed.ts'

/** Every `…EveryMs` a sweep checks again the objects that changed in the last `…WindowMs`. */
const sweepEveryMs = 60_000
export const sweepWindowMs = 3_600_000
const deepSweepEveryMs = 3_600_000
const deepSweepWindowMs = 86_400_000

export interface SweeperOptions extends RelateOptions {
  /** `<type>/<key>` → the `changed_int` that this server has derived. */
  readonly derived: LRUCache<string, number>
  /** Names of damaged listings: rebuilt after the sweep. */
  readonly lost: readonly Set<string>[]
  readonly counts: CatalogCounts
  readonly jobs: IndexJobs
  /** Everything that changed before this stored time has been derived. */
  readonly mark: HighMark
  /** What another data centre wrote since then may still arrive, epoch ms. */
  readonly lateSinceMs: () => number | undefined
}

interface Swept {
  readonly seen: number
  readonly healed: number
  readonly failed: number
  readonly newestMs: number
}

interface SweepRun {
  readonly shouldStop: () => boolean
  /** Called for each post or comment for which something was missing. */
  readonly onHealed: () => void
}

const sources: readonly SourceType[] = ['posts', 'comments']

export function openSweeper(options: SweeperOptions): Sweeper {
  const { clock, random, log, objects, cluster, lost, jobs, mark, lateSinceMs } = options
  const whole = new HighMark(objects, wholeMark)
  let markMs: number | undefined
  /** Read once: it can only change while no server runs. */
  let wholeMs: number | undefined
  let deepAtMs = clock.monotonicMs() + deepSweepEveryMs
  let isStopping = false
  let background: StoppablePace | undefined
  let isIndexed = false
  let healedSince = 0

  const run: SweepRun = {
    shouldStop: () => isStopping,
    onHealed: () => {
      healedSince++
    },
  }

  const pass = async (): Promise<void> => {
    const startMs = clock.nowMs()
    if (!isIndexed) {
      background = restingPace(clock)
      await indexOlder(options, run, background.pace)
      isIndexed = !isStopping
    }
    markMs ??= trusted(await mark.read(), startMs)
    wholeMs ??= trusted(await whole.read(), startMs)
    const isDeep = clock.monotonicMs() >= deepAtMs
    const windowMs = isDeep ? deepSweepWindowMs : sweepWindowMs
    const lateMs = lateSinceMs() ?? Infinity
    const sinceMs = Math.min(startMs - windowMs, markMs - limits.sweepOverlapMs, lateMs)
    const swept = await sweep(options, run, Math.max(sinceMs, wholeMs + 1), isDeep)
    if (isDeep) deepAtMs = clock.monotonicMs() + deepSweepEveryMs
    if (swept.healed > 0) {
      log.write('info', 'the sweep derived what was missing', {
        seen: swept.seen,
        healed: swept.healed,
      })
    }
    const reachedMs = Math.min(swept.newestMs, startMs)
    if (swept.failed === 0 && cluster.isSettled() && reachedMs > markMs) {
      await mark.raise(reachedMs)
      markMs = reachedMs
    }
    const damaged = lost.flatMap((listings) => [...listings])
    if (damaged.length > 0 && !isStopping) {
      log.write('warn', 'listings were met damaged and are rebuilt', { listings: damaged })
      for (const listings of lost) listings.clear()
      await jobs.rebuild()
    }
  }

  const every = (): number => jittered(random, sweepEveryMs)
  const passes = recurring(clock, every, () =>
    pass().catch((error: unknown) => {
      if (error instanceof PaceStopped) return
      logStoreError(log, 'warn', 'a sweep ended early and is tried again', error)
    }),
  )

  return {
    start() {
      isStopping = false
      passes.start(jittered(random, limits.sweepFirstMs))
    },

    async stop() {
      isStopping = true
      background?.stop()
      await passes.stop()
    },

    async sweepOnce(sinceMs) {
      const { seen, healed } = await sweep(options, run, sinceMs, true)
      return { seen, healed }
    },

    healed: () => healedSince,
  }
}

/** Derives again what changed since a time. @param isDeep - also what this server has derived already. */
async function sweep(
  { riak, site, cluster, derived, rederiver }: SweeperOptions,
  { shouldStop, onHealed }: SweepRun,
  sinceMs: number,
  isDeep: boolean,
): Promise<Swept> {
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

/** Adds missing index entries at the start, because authors would miss these posts in their list. */
async function indexOlder(
  options: SweeperOptions,
  { shouldStop }: SweepRun,
  pace: Pace,
): Promise<void> {
  const { rederiver, counts } = options
  await relateOlder(options, shouldStop)
  for (const type of sources) {
    const unindexed = await unindexedSources(options, type, pace)
    for (const page of batchesOf(unindexed, limits.sweepPageKeys)) {
      if (shouldStop()) return
      await rederiver.run(type, page, shouldStop)
    }
  }
  // A blog without tags has no catalog of them, which cannot be proved while nodes are away.
  const counted = await counts.countedByOldPrograms().catch(ignoreUnsettled)
  for (const batch of batchesOf(counted ?? [], limits.sweepBatch)) {
    if (shouldStop()) return
    await eachBounded(batch, limits.storeConcurrency, (name) => counts.recount(name))
  }
}

/** A mark in the future comes from a wrong clock: then the last day is swept. */
function trusted(markMs: number, nowMs: number): number {
  return markMs > nowMs + limits.sweepOverlapMs ? nowMs - deepSweepWindowMs : markMs
}

// Posts of older versions are not in the listings of their authors, or of the posts that they link to. They are found once,
// by the first server of this version: each post is read, and only those that lack a listing are derived again.

export interface RelateOptions extends StoreCore {
  readonly source: PostSource
  readonly rederiver: Rederiver
}

async function relateOlder(options: RelateOptions, shouldStop: () => boolean): Promise<void> {
  const { objects, riak, site, clock, source, rederiver } = options
  const mark = new HighMark(objects, relatedMark)
  if ((await mark.read()) > 0) return
  let isWhole = true
  const isDue = async (id: string): Promise<boolean> => {
    try {
      const read = await source.read(id, 'page')
      return read?.merged !== undefined && !source.isComplete(read.merged)
    } catch (error) {
      ignoreStoreError(error)
      isWhole = false
      return false
    }
  }
  for await (const page of pageKeys(riak, { type: 'posts', bucket: site })) {
    for (const keys of batchesOf(page, limits.sweepBatch)) {
      if (shouldStop()) return
      const startedMs = clock.monotonicMs()
      const due = await eachBounded(keys, limits.storeConcurrency, isDue)
      const done = await rederiver.run(
        'posts',
        keys.filter((_, at) => due[at]),
      )
      isWhole &&= done.every(({ isWritten }) => isWritten !== undefined)
      // Works half of the time, as sweeps do.
      const restMs = Math.min(clock.monotonicMs() - startedMs, limits.sweepRestMsMax)
      if (restMs >= 1) await sleep(clock, restMs)
    }
  }
  // What could not be read now is looked for at the next start.
  if (isWhole) await mark.raise(clock.nowMs())
}
