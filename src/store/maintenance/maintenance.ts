/**
 * Assembles the jobs that check and repair listings, threads and slugs against their source posts and comments: on
 * demand (`index verify`, `index rebuild`), every minute and every night.
 *
 *     sources ──MapReduce, a page of keys per job──▶ expected ┐
 *     listings, threads, slugs ────────────────────▶ stored ──┴─▶ differences
 *     verify    rechecks each difference with a quorum and reports those that remain
 *     rebuild   rederives the sources of all differences and removes orphaned entries
 *
 * Invariant: a rebuild only merges. Before an entry is removed, its source is read once more; a write made
 * meanwhile has a later clock and wins.
 */

import type { LRUCache } from 'lru-cache'

import { latestJobKey } from '../../../buckets/indexes/jobs.ts'
import { unpaced, type Pace } from '../../common/jobs/background-pace.ts'
import { limits } from '../../common/limits.ts'
import type { ChangeFollower, IndexJobs, IndexScheduler } from '../blog/blog.ts'
import type { CommentDeriver } from '../comments/comment-deriver.ts'
import type { CommentSource } from '../comments/comment-source.ts'
import type { Lists } from '../listings/lists.ts'
import type { StoreCore } from '../objects/core.ts'
import type { PostDeriver } from '../posts/deriver.ts'
import type { PostSource } from '../posts/post-source.ts'
import type { Slugs } from '../posts/slugs.ts'
import type { DataCentres } from '../ring/data-centres.ts'
import { openBackgroundJobs } from './background-jobs.ts'
import { createIndexRun } from './expectations.ts'
import type { IndexJobsOptions } from './index-compare.ts'
import { NightlyIndexScheduler } from './index-scheduler.ts'
import { openRederiver, type Rederiver } from './rederiver.ts'
import { RowJobs } from './row-jobs.ts'
import { openSweeper, type SweeperOptions } from './sweeper.ts'
import { rebuildIndexes } from './index-rebuild.ts'
import { verifyIndexes } from './index-verify.ts'

export interface MaintenanceOptions extends StoreCore, Lists {
  readonly source: PostSource
  readonly commentSource: CommentSource
  readonly slugs: Slugs
  readonly derivers: { readonly posts: PostDeriver; readonly comments: CommentDeriver }
  /** `<type>/<key>` → the `changed_int` that this server has derived. */
  readonly derived: LRUCache<string, number>
  readonly centres: DataCentres
  readonly follower: ChangeFollower
  readonly isSingleNode: boolean
  readonly settle: () => Promise<void>
  /**
   * Erases data that an old disk has reintroduced.
   * @returns the number of objects written.
   */
  readonly eraseAgain: (pace: Pace) => Promise<number>
  /** Adds the index entries that stored objects lack. */
  readonly backfill: (rederiver: Rederiver, pace: Pace, shouldStop: () => boolean) => Promise<void>
  readonly rereadAccess: SweeperOptions['rereadAccess']
  readonly reconcileSubscribers: (pace: Pace) => Promise<void>
}

export interface Maintenance {
  readonly jobs: IndexJobs
  readonly backgroundJobs: ReturnType<typeof openBackgroundJobs>
  readonly sweeper: ReturnType<typeof openSweeper>
  readonly indexScheduler: IndexScheduler
}

export function openMaintenance(options: MaintenanceOptions): Maintenance {
  const { clock, log, centres, derivers } = options
  const rederiver = openRederiver({ ...derivers, clock, log })
  const indexes: IndexJobsOptions = {
    ...options,
    rowJobs: new RowJobs(options),
    rederiver,
    mayBeElsewhere: () => centres.isReplicated(),
    rangeKeys: limits.indexRangeKeys,
  }
  const jobs: IndexJobs = {
    totals: indexes.rowJobs.totals,
    isBlocked: () => indexes.rowJobs.isBlocked,
    rebuild: (progress) => rebuildIndexes(indexes, createIndexRun(unpaced, progress)),
    verify: (progress) => verifyIndexes(indexes, createIndexRun(unpaced, progress)),
  }
  /** A requested job does what it can while a node has lost data, but does not report success. */
  const requireComplete = async <T>(job: Promise<T>): Promise<T> => {
    const result = await job
    await options.cluster.assertNoDataLoss('some posts and comments may not have been checked')
    return result
  }
  const backgroundJobs = openBackgroundJobs({
    ...options,
    key: centres.localKey(latestJobKey),
    execute: (type, run) =>
      type === 'verify'
        ? requireComplete(verifyIndexes(indexes, run, 0))
        : requireComplete(rebuildIndexes(indexes, run)),
  })
  const sweeper = openSweeper({
    ...options,
    rederiver,
    backfill: (pace, shouldStop) => options.backfill(rederiver, pace, shouldStop),
    jobs,
  })
  const scheduler = new NightlyIndexScheduler({
    ...options,
    async verify(pace, returnedMax) {
      const written = await options.eraseAgain(pace)
      if (written > 0) log.write('warn', 'erased data reappeared and was erased again', { written })
      await options.reconcileSubscribers(pace)
      const run = createIndexRun(pace)
      const first = await verifyIndexes(indexes, run, returnedMax)
      return { count: run.progress.differences, first }
    },
    heal: async (pace) => (await rebuildIndexes(indexes, createIndexRun(pace))).written,
  })
  return {
    jobs: {
      ...jobs,
      rebuild: (progress) => requireComplete(jobs.rebuild(progress)),
      verify: (progress) => requireComplete(jobs.verify(progress)),
    },
    backgroundJobs,
    sweeper,
    indexScheduler: scheduler,
  }
}
