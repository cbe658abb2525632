/**
 * Keeps the search index up to date with the store, and saves it.
 *
 *     startup          load the snapshot and follow changes from its checkpoint; without a snapshot, read all posts,
 *                      throttled to half the time under traffic, saving periodically
 *     a write          index the post from its event; other servers' writes have events while there is traffic
 *     a type's fields  reread the posts that were indexed with other custom fields than are public now
 *     every half hour  catch up from the checkpoint in case an event was missed, then save
 *     after a fault    catch up, which rereads the posts that may have late writes
 *     a cache reset    stop the thread and ignore the snapshot; list all posts again once handoff has finished
 *     an erasure       deletes the snapshot; catch up, then save
 *     thread exit      start again
 *
 * An interrupted build resumes without rereading indexed posts.
 */

import type { DeclaredFields } from '../../buckets/posts/fields/declared-fields.ts'
import { Listeners, toBatches, waitAtMost } from '../common/concurrency/async.ts'
import { backoffMs, type Backoff } from '../common/concurrency/backoff.ts'
import { ignoreStoreError, StoreError } from '../common/errors.ts'
import type { Job, JobRun } from '../common/jobs/job-runner.ts'
import { limits } from '../common/limits.ts'
import type { ChangeBatch, ChangeSubscription, Checkpoint, PostUpdate } from '../store/blog/blog.ts'
import {
  PaceStopped,
  proportionalPace,
  type StoppablePace,
} from '../common/jobs/background-pace.ts'
import { loadDeclaredFields } from '../store/blog/declared-fields.ts'
import type { IndexState } from './engine.ts'
import type { SearchIndexerDeps } from './indexer-deps.ts'
import { batchSearchPosts, toSearchPost } from './search-post.ts'
import { startSearchThread, type SearchThread } from './search-thread.ts'

/** How often the index is saved; later changes are read again after a restart. */
const searchSaveMs = 1_800_000
/** The save interval during the initial build. */
const searchSaveBuildingMs = 60_000
/** The pause before a new thread, while threads keep exiting within `maxMs` of their start. */
const restartBackoff: Backoff = { firstMs: 1_000, maxMs: 60_000 }
/** The queue limit for changed posts. Overflow triggers a rescan. */
const defaultPendingChangesMax = 1_000

export const fullIndexProblem =
  'the search index is full: older posts are found only by title, tags and author'
export const fullIndexAdvice =
  'set RINGPOST_SEARCH_URL to use OpenSearch (docs/opensearch.md), or raise RINGPOST_MEMORY_MB if it is below 768'

export interface SearchIndexerState extends IndexState {
  /** Whether all posts have been indexed. If `isFull`, the oldest are indexed without their text. */
  readonly isComplete: boolean
  /** The number of posts written since the initial build that are not searchable yet. */
  readonly unread: number
  /** The approximate number of posts in the blog, if known. */
  readonly archive: number | undefined
  /** With OpenSearch, the time since the index was last known to have every change. */
  readonly lagMs?: number
}

/** The longest a search waits for other servers' changes. */
const catchUpWaitMs = 250

const emptyState: IndexState = { posts: 0, known: 0, bytes: 0, isFull: false }

interface StartedThread {
  readonly thread: SearchThread
  readonly changes: ChangeSubscription
  /** Monotonic. */
  readonly startedMs: number
}

export class SearchIndexer {
  readonly #job: Job
  readonly #deps: SearchIndexerDeps
  /** The running thread. It is also assigned to `#thread` once the index has loaded. */
  #started: StartedThread | undefined
  #thread: SearchThread | undefined
  #index: IndexState = emptyState
  /** All posts have been read once. */
  #isComplete = false
  /** Posts that are still to be read. */
  #unread = 0
  #totalPosts: number | undefined
  #checkpoint: Checkpoint = { throughMs: 0 }
  /** The last cache reset before the index was built. Undefined while the index is empty. */
  #resetAtMs: number | undefined
  /** When to list all posts again after a recent cache reset, epoch ms. The checkpoint waits until then. */
  #rescanAtMs = Infinity
  /** The saved index predates a cache reset. */
  #isFileObsolete = false
  /** The index has nothing that was erased before the file's purge count reached this. */
  #purges: number | undefined
  #savedAtMs = -Infinity
  #isSaved = true
  /** Changed posts that wait to be indexed, by id. */
  readonly #pending = new Map<string, PostUpdate>()
  /** Whether changes were missed, which requires catching up from the checkpoint. */
  #isBehind = false
  /** Whether the running catch-up began with `#isBehind`, as opposed to a routine one. */
  #isReadingMissed = false
  /** The declared fields that the documents were last compared with. */
  #comparedFields: DeclaredFields | undefined
  /** Whether that comparison may have missed a document. */
  #mustCompareFields = false
  readonly #runEnded = new Listeners()
  /** Unlike the job's own pace, it pauses only while the server has traffic. */
  readonly #pace: StoppablePace
  #isStopping = false
  #isFailing = false
  #exitsInRow = 0

  constructor(deps: SearchIndexerDeps) {
    this.#deps = deps
    this.#pace = proportionalPace(deps.clock, deps.requestCount)
    this.#job = deps.blog.jobRunner.define('update-search-index', {
      clock: deps.clock,
      isDue: async () =>
        this.#thread === undefined ||
        this.#pending.size > 0 ||
        this.#mustCatchUp() ||
        this.#haveFieldsChanged() ||
        (await this.#wasPurged()),
      run: (run) => this.#update(run),
      onDue: (wake) => this.#subscribe(wake),
      onError: (error) => this.#onError(error),
    })
  }

  /** Undefined while no thread has loaded the index. */
  get thread(): SearchThread | undefined {
    return this.#thread
  }

  /** @param outdated - the result of `countOutdated`. */
  state(outdated = 0): SearchIndexerState {
    const unread = this.#isComplete ? Math.max(this.#unread, outdated) : 0
    return {
      ...this.#index,
      isComplete: this.#isComplete && unread === 0,
      unread,
      archive: this.#totalPosts,
    }
  }

  /** Counts the posts that wait to be indexed with these fields, even if the job has not noticed them yet. */
  async countOutdated(declared: DeclaredFields | undefined): Promise<number> {
    if (declared === undefined || declared === this.#comparedFields) return 0
    return (await this.#thread?.request('outdated', { declared }))?.length ?? 0
  }

  /** Called before each search. After an idle period, waits for the change watcher to catch up. */
  async prepare(): Promise<void> {
    const { blog, clock } = this.#deps
    const thread = this.#thread
    if (thread === undefined) return
    const indexed = blog.changes.caughtUp().then(() => this.#indexPending(thread))
    await waitAtMost(clock, catchUpWaitMs, indexed, () => undefined)
  }

  /**
   * Waits for missed changes, unless reading them fails, and for queued ones.
   * @returns whether all are indexed.
   */
  async flush(waitMs: number): Promise<boolean> {
    const isCurrent = () =>
      this.#thread !== undefined &&
      !this.#isBehind &&
      !this.#isReadingMissed &&
      !this.#haveFieldsChanged()
    let unsubscribe = (): void => undefined
    const indexed = new Promise<void>((resolve) => {
      const check = (): void => {
        if (isCurrent() || this.#isFailing) resolve()
      }
      unsubscribe = this.#runEnded.add(check)
      check()
    }).then(() => this.#thread && this.#indexPending(this.#thread))
    const { kind } = await waitAtMost(this.#deps.clock, waitMs, indexed, () => undefined)
    unsubscribe()
    return kind === 'done' && isCurrent()
  }

  /** Starts indexing in the background. Idempotent. */
  start(): void {
    if (!this.#isStopping) this.#job.start()
  }

  /** Saves the index if it has changed. Idempotent. */
  async stop(): Promise<void> {
    this.#isStopping = true
    this.#pace.stop()
    await this.#job.stop()
    if (this.#thread !== undefined && !this.#isSaved) {
      await this.#save(this.#thread).catch((error: unknown) => {
        this.#warn('the search index could not be saved', error)
      })
    }
    await this.#started?.thread.end()
    this.#thread = undefined
  }

  #subscribe(wake: () => void): () => void {
    const { events } = this.#deps.blog
    const unsubscribers = [
      events.on('seen', ({ update }) => {
        this.#enqueue(update)
        wake()
      }),
      events.subscribe({
        many: () => {
          this.#isBehind = true
          wake()
        },
        post: null,
        comment: null,
        settings: wake,
        erased: null,
        crosspost: null,
      }),
    ]
    return () => unsubscribers.forEach((unsubscribe) => unsubscribe())
  }

  #enqueue(changed: PostUpdate): void {
    if (changed.post.isPending) return
    if (this.#pending.size >= (this.#deps.pendingChangesMax ?? defaultPendingChangesMax)) {
      this.#isBehind = true
      return
    }
    this.#pending.set(changed.post.id, changed)
  }

  async #update({ rest }: JobRun): Promise<void> {
    const { thread, changes, startedMs } = (this.#started ??= this.#startThread())
    try {
      if (!thread.hasEnded()) await this.#followChanges(thread, changes)
      this.#isFailing = false
      this.#runEnded.emit()
    } catch (error) {
      if (!thread.hasEnded()) throw error
    }
    if (!thread.hasEnded()) return
    await thread.end()
    await thread.over
    this.#started = this.#thread = undefined
    if (this.#deps.clock.monotonicMs() - startedMs > restartBackoff.maxMs) this.#exitsInRow = 0
    rest(backoffMs(restartBackoff, ++this.#exitsInRow))
  }

  #onError(error: unknown): void {
    const event = 'search indexing failed and will be retried'
    if (!(error instanceof StoreError)) this.#deps.log.write('error', event, { error })
    // Log only once per outage.
    else if (!this.#isFailing) this.#warn(event, error)
    this.#isFailing = true
    this.#isBehind = true
    this.#runEnded.emit()
  }

  #startThread(): StartedThread {
    const { blog, clock, bytesMax, textCharsMax } = this.#deps
    const thread = startSearchThread(this.#deps, { site: blog.site, bytesMax, textCharsMax })
    void thread.over.then((reason) => {
      if (!this.#isStopping) this.#warn('rebuilding the search index', reason)
      this.#thread = undefined
      this.#isComplete = false
      this.#job.wake()
    })
    const changes = blog.follower.follow({
      types: ['posts'],
      includesImports: true,
      comparesEntries: true,
      checkpoint: {
        read: () => Promise.resolve(this.#checkpoint),
        save: (checkpoint) => {
          if (this.#rescanAtMs === Infinity) this.#checkpoint = checkpoint
          return Promise.resolve()
        },
      },
      handle: (batch) => this.#indexBatch(thread, batch),
    })
    return { thread, changes, startedMs: clock.monotonicMs() }
  }

  async #load(thread: SearchThread): Promise<void> {
    await loadDeclaredFields(this.#deps.blog).catch(ignoreStoreError)
    this.#checkpoint = { throughMs: 0 }
    this.#index = emptyState
    this.#unread = 0
    this.#isBehind = true
    this.#resetAtMs = undefined
    this.#purges = await this.#deps.file.countPurges?.()
    const bytes = await this.#deps.file.read().catch((error: unknown) => {
      this.#warn('cannot read the search snapshot; rebuilding the index', error)
      return undefined
    })
    if (bytes !== undefined && !this.#isFileObsolete) {
      const { facts, unusable, state } = await thread.request('load', { bytes })
      this.#index = state
      if (unusable !== undefined) {
        this.#warn('the search snapshot is unusable; rebuilding the index', unusable)
      }
      this.#resetAtMs = facts && (facts.resetAtMs ?? 0)
      this.#checkpoint = { throughMs: facts?.markMs ?? 0, importedMs: facts?.importedMs }
      this.#isComplete = facts?.isWhole ?? false
    }
    this.#isSaved = true
    this.#savedAtMs = this.#deps.clock.monotonicMs()
    this.#thread = thread
  }

  async #followChanges(thread: SearchThread, changes: ChangeSubscription): Promise<void> {
    if (this.#thread === undefined) await this.#load(thread)
    if (this.#isStopping) return
    const purges = await this.#deps.file.countPurges?.()
    const isPurged = purges !== this.#purges
    if (isPurged || this.#mustCatchUp()) {
      const isSaveDue = isPurged || this.#isSaveDue()
      await this.#catchUp(thread, changes)
      if (thread.hasEnded()) return
      await this.#indexPending(thread)
      this.#purges = purges
      if (isPurged) this.#isSaved = false
      if (isSaveDue && !this.#isSaved) await this.#save(thread)
      else if (isSaveDue) this.#savedAtMs = this.#deps.clock.monotonicMs()
    }
    await this.#indexPending(thread)
    await this.#followFields(thread)
  }

  #haveFieldsChanged(): boolean {
    const declared = this.#deps.blog.declaredFields()
    return declared !== undefined && (this.#mustCompareFields || declared !== this.#comparedFields)
  }

  async #followFields(thread: SearchThread): Promise<void> {
    const declared = this.#deps.blog.declaredFields()
    if (declared === undefined || !this.#haveFieldsChanged()) return
    this.#mustCompareFields = false
    const outdated = await thread.request('outdated', { declared })
    this.#unread = outdated.length
    await this.#readPosts(thread, outdated, (count) => (this.#unread -= count))
    this.#comparedFields = declared
  }

  async #wasPurged(): Promise<boolean> {
    return (await this.#deps.file.countPurges?.()) !== this.#purges
  }

  #mustCatchUp(): boolean {
    if (this.#deps.clock.nowMs() >= this.#rescanAtMs) return true
    return this.#isBehind || this.#isSaveDue() || this.#started?.changes.isRecheckDue() === true
  }

  #isSaveDue(): boolean {
    return this.#deps.clock.monotonicMs() - this.#savedAtMs >= searchSaveMs
  }

  #requestSave(): void {
    this.#savedAtMs = -Infinity
    this.#job.wake()
  }

  async #wasReset(): Promise<boolean> {
    const resetAtMs = (await this.#deps.blog.localState?.resetAtMs()) ?? 0
    this.#resetAtMs ??= resetAtMs
    if (resetAtMs <= this.#resetAtMs) return false
    this.#isFileObsolete = true
    this.#pending.clear()
    return true
  }

  async #catchUp(thread: SearchThread, changes: ChangeSubscription): Promise<void> {
    const { blog, clock } = this.#deps
    this.#isReadingMissed = this.#isBehind
    this.#isBehind = false
    this.#mustCompareFields = true
    if (await this.#wasReset()) return thread.end()
    // A restored backup can hold posts on fallback nodes, which index queries miss until handoff. No fault shows that.
    const handoffEndMs = this.#resetAtMs ? this.#resetAtMs + limits.unsettledMs : -Infinity
    this.#rescanAtMs = clock.nowMs() < handoffEndMs ? handoffEndMs : Infinity
    if (!this.#isComplete)
      this.#totalPosts = (await blog.listings.page({ kind: 'all' }, { limit: 1 })).total
    await changes.catchUp()
    this.#isReadingMissed = false
    if (this.#isComplete) return
    this.#isComplete = true
    this.#deps.log.write('info', 'finished building the search index', { ...this.#index })
    await this.#save(thread)
  }

  /** Reads the posts whose current version is not indexed yet, or may not be. */
  async #indexBatch(thread: SearchThread, { changes, isRecheck }: ChangeBatch): Promise<boolean> {
    if (this.#isStopping) throw new PaceStopped()
    const versions = changes.map(({ key, changedMs }) => ({ id: key, changedMs }))
    const unknown = await thread.request('unknown', { changes: versions })
    this.#unread = unknown.length
    await this.#readPosts(thread, unknown, (count) => (this.#unread -= count))
    if (isRecheck) {
      const known = new Set(changes.map(({ key }) => key))
      for (const id of unknown) known.delete(id)
      await this.#readPosts(thread, [...known])
    }
    const sinceSavedMs = this.#deps.clock.monotonicMs() - this.#savedAtMs
    if (!this.#isComplete && sinceSavedMs >= searchSaveBuildingMs) await this.#save(thread)
    return true
  }

  async #readPosts(
    thread: SearchThread,
    postIds: readonly string[],
    onIndexed?: (count: number) => void,
  ): Promise<void> {
    // The thread indexes one batch while the next is read. Only reads slow down pages, so only reads are throttled.
    let indexing = Promise.resolve()
    try {
      for (const ids of toBatches(postIds, limits.searchBatchPosts)) {
        const found = await this.#pace.pace(() => this.#deps.blog.postScan.readMany(ids))
        await indexing
        indexing = this.#put(thread, [...found.values()]).then(() => {
          onIndexed?.(ids.length)
        })
        indexing.catch(() => undefined)
        await this.#indexPending(thread)
      }
    } finally {
      await indexing
    }
  }

  async #indexPending(thread: SearchThread): Promise<void> {
    while (this.#pending.size > 0) {
      const changed = [...this.#pending.values()].slice(0, limits.searchBatchPosts)
      await this.#put(thread, changed)
      // A post that changed again meanwhile stays in the list.
      for (const update of changed) {
        if (this.#pending.get(update.post.id) === update) this.#pending.delete(update.post.id)
      }
    }
  }

  async #put(thread: SearchThread, changed: readonly PostUpdate[]): Promise<void> {
    const declared = this.#deps.blog.declaredFields()
    const merged = changed.filter(({ post }) => !post.isPending)
    const posts = merged.map((update) => toSearchPost(update, declared))
    for (const batch of batchSearchPosts(posts)) {
      const wasFull = this.#index.isFull
      this.#index = await thread.request('put', { posts: batch })
      this.#isSaved = false
      // Save now, because the snapshot still contains the erased post's words.
      if (batch.some(({ isErased }) => isErased)) this.#requestSave()
      if (this.#index.isFull && !wasFull) {
        // `doctor` reads this state from the snapshot.
        this.#requestSave()
        this.#deps.log.write('warn', fullIndexProblem, { advice: fullIndexAdvice })
      }
    }
    if (declared === this.#deps.blog.declaredFields()) return
    this.#mustCompareFields = true
    this.#job.wake()
  }

  /** A write failure is logged and does not affect searching. */
  async #save(thread: SearchThread): Promise<void> {
    this.#savedAtMs = this.#deps.clock.monotonicMs()
    const bytes = await thread.request('save', {
      markMs: this.#checkpoint.throughMs,
      importedMs: this.#checkpoint.importedMs,
      isWhole: this.#isComplete,
      resetAtMs: this.#resetAtMs,
    })
    try {
      await this.#deps.file.replace(bytes, this.#purges)
      this.#isFileObsolete = false
      this.#isSaved = true
    } catch (error) {
      this.#warn('the search index could not be saved', error)
    }
  }

  #warn(event: string, reason: unknown): void {
    this.#deps.log.write('warn', event, { why: reason instanceof Error ? String(reason) : reason })
  }
}
