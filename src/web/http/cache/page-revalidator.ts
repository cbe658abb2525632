/**
 * Removes retracted content from the page cache without waiting for a reader, so that an outage cannot bring it back.
 *
 * Each round polls the change watcher, then renders the pages that it cannot confirm as current: those that are
 * invalidated, restored from disk or incomplete, and those that were cached before or during a gap in its reports.
 */

import { StoreError } from '../../../common/errors.ts'
import type { Clock, Log } from '../../../common/ports.ts'
import type { Job, JobRunner } from '../../../common/jobs/job-runner.ts'
import type { PageCache } from './page-cache.ts'
import type { PageCacheEntry } from './segmented-lru.ts'

const pagesPerRound = 100
const roundMsMax = 10_000
/** Without the change watcher, pages are re-rendered at this age, which means every second round. */
const unverifiedMsMax = 25_000

interface RevalidatorOptions {
  readonly cache: Pick<PageCache, 'entries' | 'evict'>
  readonly jobRunner: JobRunner
  readonly clock: Clock
  readonly log: Log
  readonly isStoreReachable: () => Promise<boolean>
  /**
   * Invalidates the pages that other servers have changed.
   * @returns false if it may have missed some.
   */
  readonly pollChanges: () => Promise<boolean>
  /** Renders the page into the cache. */
  readonly render: (key: string) => Promise<Response>
  readonly afterRound: () => Promise<void>
}

const isInvalid = (entry: PageCacheEntry): boolean =>
  entry.isSuperseded === true || entry.isRestored === true

/** Invalid pages first, then the one whose last attempt is the oldest. */
const queuePosition = (entry: PageCacheEntry): number =>
  entry.failedAtMs ?? (isInvalid(entry) ? Number.MIN_SAFE_INTEGER : entry.cachedAtMs)

export class PageRevalidator {
  readonly #options: RevalidatorOptions
  readonly #rounds: Job
  /** The change watcher has had no gap since this monotonic time. */
  #reportsCompleteSinceMs = Infinity
  #isStopped = false

  constructor(options: RevalidatorOptions) {
    this.#options = options
    this.#rounds = options.jobRunner.define('revalidate-pages', {
      clock: options.clock,
      run: () => this.#round(),
      onError(error) {
        const level = error instanceof StoreError ? 'debug' : 'error'
        options.log.write(level, 'cached pages could not be revalidated', { error })
      },
    })
  }

  start(): void {
    if (!this.#isStopped) this.#rounds.start()
  }

  /** Does not wait for a render in progress: the store may be unresponsive. */
  stop(): void {
    this.#isStopped = true
    void this.#rounds.stop()
  }

  async #round(): Promise<void> {
    const { cache, clock, isStoreReachable, pollChanges, afterRound } = this.#options
    const completeSinceMs = this.#reportsCompleteSinceMs
    this.#reportsCompleteSinceMs = Infinity
    if (!(await isStoreReachable())) return
    // A blog without readers has only its front page cached, and sends no index queries.
    if (cache.entries().some(([key]) => key !== '/') && (await pollChanges())) {
      this.#reportsCompleteSinceMs = Math.min(completeSinceMs, clock.monotonicMs())
    }
    await this.#renderDue()
    if (!this.#isStopped) await afterRound()
  }

  async #renderDue(): Promise<void> {
    const { cache, clock, render } = this.#options
    const startMs = clock.monotonicMs()
    const verifiedSinceMs = Math.min(this.#reportsCompleteSinceMs, startMs - unverifiedMsMax)
    const isDue = (entry: PageCacheEntry): boolean =>
      isInvalid(entry) ||
      entry.omitted !== undefined ||
      !entry.isComplete ||
      entry.failedAtMs !== undefined ||
      entry.cachedAtMs < verifiedSinceMs
    const due = cache.entries().filter(([, entry]) => isDue(entry))
    due.sort(([, a], [, b]) => queuePosition(a) - queuePosition(b))
    let hasFailed = false
    for (const [index, [key, entry]] of due.entries()) {
      if (this.#isStopped) return
      if (index < pagesPerRound && clock.monotonicMs() - startMs < roundMsMax) {
        const { status, headers } = await render(key)
        if (status === 503 || headers.has('ringpost-stale')) hasFailed = true
        // The old entry remains if the new response is not cacheable.
        else cache.evict(key, entry)
      } else if (isInvalid(entry) && !hasFailed) cache.evict(key, entry)
    }
  }
}
