/**
 * The jobs that keep a site's index up to date. They share one lease, which only saves work: see `copy-posts.ts`.
 *
 *     index-recent-posts   copies the latest changes, scheduled posts that are due, and posts whose public fields changed
 *     sync-search-index    catches up from the index's checkpoint; builds a new index and then switches the alias
 */

import { sha256 } from '../../common/encoding/ids.ts'
import { combineJobs, type JobGroup, type JobRun } from '../../common/jobs/job-runner.ts'
import type { JobName } from '../../common/jobs/job-table.ts'
import type { Clock, Log } from '../../common/ports.ts'
import type { Blog, ChangeBatch, ChangeSubscription } from '../../store/blog/blog.ts'
import { primaryLanguage } from '../text/stems.ts'
import { isRejection, OpenSearchError, type OpenSearchConnection } from './connection.ts'
import { copyChanges, type CopyOptions } from './copy-posts.ts'
import { indexFormat } from './documents.ts'
import { SiteIndexes, type Progress, type SiteIndex } from './site-indexes.ts'

interface FeederDeps {
  readonly blog: Pick<
    Blog,
    | 'site'
    | 'postScan'
    | 'events'
    | 'follower'
    | 'jobRunner'
    | 'localState'
    | 'ring'
    | 'settings'
    | 'declaredFields'
  >
  readonly clock: Clock
  readonly log: Log
  readonly connection: OpenSearchConnection
  readonly alias: string
}

/** How often to look for changes that this server was not told about, and for scheduled posts. */
const recentPollMs = 5_000
/** The pause between complete passes over the live index. */
const passPauseMs = 60_000
const requestTimeoutMs = 30_000
/** The time at which this store first used OpenSearch. It tells its indexes from those of a store that it replaced. */
const storeMarkKey = 'search/first-use'

/** The complete passes over one index. */
interface Feed {
  readonly changes: ChangeSubscription
  progress: Progress
  run: JobRun
  hasSkipped: boolean
  /** Monotonic. */
  nextPassMs: number
}

export class OpenSearchFeeder implements JobGroup {
  readonly #deps: FeederDeps
  readonly #indexes: SiteIndexes
  readonly #jobs: JobGroup
  readonly #recent: ChangeSubscription
  /** By index name. */
  readonly #feeds = new Map<string, Feed>()
  readonly #stopping = new AbortController()
  #nextRecentMs = -Infinity
  #live: SiteIndex | undefined
  #unsubscribe: (() => void) | undefined
  /** The jobs whose last run has failed. */
  readonly #failing = new Set<JobName>()

  constructor(deps: FeederDeps) {
    const { blog, connection, alias } = deps
    this.#deps = deps
    this.#indexes = new SiteIndexes(
      alias,
      connection.sender({ timeoutMs: requestTimeoutMs, signal: this.#stopping.signal }),
    )
    this.#recent = blog.follower.follow({
      types: ['posts'],
      checkpoint: { read: () => Promise.resolve({ throughMs: 0 }), save: () => Promise.resolve() },
      handle: (batch) => this.#copyToAll(batch),
    })
    this.#jobs = combineJobs([
      this.#define('sync-search-index', (run) => this.#sync(run)),
      this.#define('index-recent-posts', () => this.#indexRecent()),
    ])
  }

  start(): void {
    this.#unsubscribe ??= this.#subscribe()
    this.#jobs.start()
  }

  /** Final. Requests in flight are cancelled, because each can be repeated. */
  stop(): Promise<void> {
    this.#unsubscribe?.()
    this.#stopping.abort()
    return this.#jobs.stop()
  }

  once(): Promise<void> {
    return this.#jobs.once()
  }

  /**
   * Creates an empty index, which the holder of the lease fills and activates.
   * @throws OpenSearchError, StoreError
   */
  async beginRebuild(): Promise<SiteIndex> {
    return this.#create(
      (await this.#indexes.list()).at(-1),
      await this.#readSignature(),
      'requested',
    )
  }

  #subscribe(): () => void {
    const { events } = this.#deps.blog
    const makeDue = (): void => void (this.#nextRecentMs = -Infinity)
    const unsubscribers = [
      events.on('seen', makeDue),
      events.subscribe({
        settings: makeDue,
        many: null,
        post: null,
        comment: null,
        erased: null,
        crosspost: null,
      }),
    ]
    return () => unsubscribers.forEach((unsubscribe) => unsubscribe())
  }

  #define(name: JobName, work: (run: JobRun) => Promise<void>): JobGroup {
    const { blog, log } = this.#deps
    return blog.jobRunner.define(name, {
      run: async (run) => {
        await work(run)
        this.#failing.delete(name)
      },
      onError: (error) => {
        if (this.#stopping.signal.aborted) return
        const level = this.#failing.size === 0 ? 'warn' : 'debug'
        this.#failing.add(name)
        log.write(level, 'search indexing failed and will be retried', {
          site: blog.site,
          why: String(error),
        })
      },
    })
  }

  async #indexRecent(): Promise<void> {
    const { blog, clock } = this.#deps
    if (clock.monotonicMs() < this.#nextRecentMs && !this.#failing.has('index-recent-posts')) return
    this.#nextRecentMs = clock.monotonicMs() + recentPollMs
    await this.#recent.catchUpRecent()
    const index = (await this.#indexes.list()).findLast(({ isLive }) => isLive)
    if (index === undefined) return
    // Only the holder of the lease indexes posts, and it may have no traffic that refreshes its settings.
    await blog.settings()
    const due = await this.#indexes.findDue(index, clock.nowMs(), blog.declaredFields())
    if (due.length > 0)
      await this.#copyToAll({ changes: due.map((key) => ({ key, changedMs: 0 })), isRecheck: true })
  }

  /** Rejected posts count as copied, because the complete passes retry them. */
  async #copyToAll(batch: Omit<ChangeBatch, 'type'>): Promise<boolean> {
    let isCopied = true
    for (const index of await this.#indexes.list()) {
      if ((await copyChanges(await this.#copyOptions(index), batch)) === false) isCopied = false
    }
    return isCopied
  }

  async #copyOptions(index: SiteIndex): Promise<CopyOptions> {
    const { blog, clock } = this.#deps
    return {
      blog,
      clock,
      index,
      indexes: this.#indexes,
      siteLanguage: (await blog.settings()).language,
    }
  }

  async #sync(run: JobRun): Promise<void> {
    const { blog, log } = this.#deps
    const existing = await this.#indexes.list()
    let newest = existing.at(-1)
    if (newest === undefined)
      newest = await this.#create(newest, await this.#readSignature(), 'there is no index')
    // Unless the cluster is steady, the signature may be based on old values.
    else if (blog.ring.isSteady()) newest = await this.#replaceIfOutdated(newest)
    const live = existing.findLast(({ isLive }) => isLive) ?? newest
    const others = existing.filter(({ name }) => name !== live.name && name !== newest.name)
    // Without an older index, searches use the new one while it is being built.
    if (!live.isLive || others.length > 0) await this.#indexes.activate(live, others)
    for (const name of this.#feeds.keys())
      if (name !== live.name && name !== newest.name) this.#feeds.delete(name)
    this.#live = live
    const isRebuilding = newest.name !== live.name
    if (isRebuilding) await this.#maintainLive(run)
    const isComplete = await this.#passIfDue(newest, run)
    if (!isRebuilding || !isComplete) return
    await this.#indexes.activate(newest, [live])
    log.write('info', 'switched to the new search index', { site: blog.site, index: newest.name })
  }

  /** @returns the index to fill. If OpenSearch rejects a new one, the old one is kept up to date. */
  async #replaceIfOutdated(index: SiteIndex): Promise<SiteIndex> {
    const { blog, alias } = this.#deps
    const failedItems = blog.jobRunner.failedItems('sync-search-index')
    const signature = await this.#readSignature()
    const why =
      'the index is from before a cache reset, language change or upgrade, or from another store'
    try {
      const newest =
        index.signature === signature ? index : await this.#create(index, signature, why)
      failedItems.delete(alias)
      return newest
    } catch (error) {
      if (!isRejection(error)) throw error
      failedItems.add(alias, `cannot replace the outdated search index: ${error.message}`)
      return index
    }
  }

  /** A damaged index must not prevent the rebuild that replaces it. */
  async #maintainLive(run: JobRun): Promise<void> {
    try {
      if (this.#live !== undefined) await this.#passIfDue(this.#live, run)
    } catch (error) {
      if (!(error instanceof OpenSearchError)) throw error
    }
  }

  async #readSignature(): Promise<string> {
    const { blog, clock } = this.#deps
    const mark = blog.follower.storedCheckpoint(storeMarkKey, 'site')
    if ((await mark.read()).throughMs === 0) await mark.save({ throughMs: clock.nowMs() })
    const [{ throughMs }, resetAtMs, { language }] = await Promise.all([
      mark.read(),
      blog.localState.resetAtMs(),
      blog.settings(),
    ])
    const inputs = [indexFormat, throughMs, resetAtMs, primaryLanguage(language)]
    return sha256(inputs.join('/')).slice(0, 8)
  }

  async #create(newest: SiteIndex | undefined, signature: string, why: string): Promise<SiteIndex> {
    const { blog, clock, log } = this.#deps
    const generation = Math.max(Math.floor(clock.nowMs()), (newest?.generation ?? 0) + 1)
    const index = await this.#indexes.create(generation, signature)
    log.write('info', 'building a new search index', { site: blog.site, index: index.name, why })
    return index
  }

  /** @returns whether a pass has run, and has indexed every post of a steady cluster that OpenSearch accepts. */
  async #passIfDue(index: SiteIndex, run: JobRun): Promise<boolean> {
    const { clock } = this.#deps
    const feed = this.#feeds.get(index.name) ?? this.#follow(index, run)
    if (clock.monotonicMs() < feed.nextPassMs && !feed.changes.isRecheckDue()) return false
    const startedMs = clock.nowMs()
    feed.progress = await this.#indexes.readProgress(index)
    Object.assign(feed, { run, hasSkipped: false })
    const { isComplete } = await feed.changes.catchUp({ pace: run.pace })
    if (feed.hasSkipped)
      throw new OpenSearchError(`OpenSearch rejected some writes to ${index.name}`)
    await this.#indexes.saveProgress(index, { ...feed.progress, syncedAtMs: startedMs })
    // A new index is activated after its first complete pass, which is repeated if that fails.
    if (!isComplete || index.name === this.#live?.name)
      feed.nextPassMs = clock.monotonicMs() + passPauseMs
    return isComplete
  }

  #follow(index: SiteIndex, run: JobRun): Feed {
    const changes = this.#deps.blog.follower.follow({
      types: ['posts'],
      includesImports: true,
      comparesEntries: true,
      checkpoint: {
        read: () => Promise.resolve(feed.progress),
        save: (checkpoint) => Promise.resolve(void (feed.progress = checkpoint)),
      },
      handle: async (batch) => {
        if (index.name !== this.#live?.name) await this.#maintainLive(feed.run)
        const result = await copyChanges(
          { ...(await this.#copyOptions(index)), pace: feed.run.pace },
          batch,
        )
        feed.hasSkipped ||= result === false
        return result
      },
    })
    const feed: Feed = {
      changes,
      run,
      progress: { throughMs: 0 },
      hasSkipped: false,
      nextPassMs: -Infinity,
    }
    this.#feeds.set(index.name, feed)
    return feed
  }
}
