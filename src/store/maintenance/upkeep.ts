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

import type { Pace } from '../../kernel/background-pace.ts'
import { freshId } from '../../kernel/ids.ts'
import type { IndexJobs, Keeper, SharedWork, Sweeper } from '../blog/blog.ts'
import type { CommentDeriver } from '../comments/comment-deriver.ts'
import type { CommentSource } from '../comments/comment-source.ts'
import type { Lists } from '../listings/lists.ts'
import type { StoreCore } from '../objects/core.ts'
import { HighMark } from '../objects/high-mark.ts'
import { Lease } from '../objects/lease.ts'
import type { PostDeriver } from '../posts/deriver.ts'
import type { PostSource } from '../posts/post-source.ts'
import type { Slugs } from '../posts/slugs.ts'
import type { Centres } from '../ring/centres.ts'
import type { IndexJobsOptions } from './index-look.ts'
import { IndexKeeper } from './index-keeper.ts'
import { openRederiver } from './rederiver.ts'
import { RowJobs } from './row-jobs.ts'
import { openSweeper } from './sweeper.ts'
import { rebuildIndexes } from './index-rebuild.ts'
import { verifyIndexes } from './index-verify.ts'

export interface UpkeepOptions extends StoreCore, Lists {
  readonly source: PostSource
  readonly commentSource: CommentSource
  readonly slugs: Slugs
  readonly derivers: { readonly posts: PostDeriver; readonly comments: CommentDeriver }
  /** `<type>/<key>` → the `changed_int` that this server has derived. */
  readonly derived: LRUCache<string, number>
  readonly centres: Centres
  readonly settle: () => Promise<void>
  /** Erases data that an old disk has reintroduced. @returns the number of objects written. */
  readonly eraseAgain: (pace: Pace) => Promise<number>
  readonly reconcileSubscribers: (pace: Pace) => Promise<void>
}

export interface Upkeep {
  readonly jobs: IndexJobs
  readonly sweeper: Sweeper
  readonly keeper: Keeper
  readonly mailing: SharedWork
  readonly answering: SharedWork
}

export function openUpkeep(options: UpkeepOptions): Upkeep {
  const { objects, clock, random, log, centres, derivers } = options
  const rederiver = openRederiver({ ...derivers, clock, log })
  const indexes: IndexJobsOptions = {
    ...options,
    rowJobs: new RowJobs(options),
    rederiver,
    mayBeElsewhere: () => centres.areSeveral(),
  }
  const quiet = (): void => undefined
  const jobs: IndexJobs = {
    rebuild: (progress = quiet) => rebuildIndexes(indexes, progress),
    verify: (progress = quiet) => verifyIndexes(indexes, progress),
  }
  const sweeper = openSweeper({
    ...options,
    rederiver,
    jobs,
    mark: new HighMark(objects, centres.ownKey('sweep/mark')),
    lateSinceMs: () => centres.lateSinceMs(),
  })
  const holder = freshId(clock, random)
  const keeper = new IndexKeeper({
    ...options,
    // The key is versioned: a run by an older server, which checks less, must not postpone this version's first run.
    lease: new Lease({ objects, clock, holder, key: centres.ownKey('keeper/lease-2') }),
    async verify(pace) {
      const written = await options.eraseAgain(pace)
      if (written > 0) log.write('warn', 'erased data reappeared and was erased again', { written })
      await options.reconcileSubscribers(pace)
      return verifyIndexes(indexes, quiet, pace)
    },
    heal: async (pace) => (await rebuildIndexes(indexes, quiet, pace)).written,
  })
  // The leases span all data centres, which share the same moderators and readers.
  const mailing = new Lease({ objects, clock, holder, key: 'mail/lease' })
  const answering = new Lease({ objects, clock, holder, key: 'mail/answers' })
  return { jobs, sweeper, keeper, mailing, answering }
}
