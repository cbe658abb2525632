/**
 * Keeps the search index up to date with the store, and saves it.
 *
 *     start            load the saved index, then read everything that changed since its mark. Without one, read all posts
 *                      in pages, resting half of the time while readers come, and save in between
 *     a write          the store passes the post on, also what other servers write while somebody reads: index it
 *     every half hour  read everything that changed since the mark, in case something was missed; save
 *     a cache reset    end the thread, and ignore the saved index
 *     the thread ends  begin from the start
 *
 * Posts are read in the order of their last change, oldest first. So an interrupted first reading continues
 * where it was, and posts that the index has already are not read again.
 *
 * Invariant: every change up to the mark is in the index. Not here: searching (`search.ts`).
 */

import { toBatches, waitAtMost } from '../kernel/async.ts'
import { StoreError } from '../kernel/errors.ts'
import { limits } from '../kernel/limits.ts'
import type { Clock, Log, Threads, Timer, AtomicFile } from '../kernel/ports.ts'
import type { Blog, PostUpdate } from '../store/blog/blog.ts'
import { PaceStopped, proportionalPace, type StoppablePace } from '../kernel/background-pace.ts'
import type { IndexState } from './engine.ts'
import { batches, searchPost } from './search-post.ts'
import { startSearchThread, type SearchThread } from './search-thread.ts'

/** How often the index is saved; later changes are read again after a restart. */
const searchSaveMs = 1_800_000
/** The same while the index is built for the first time. */
const searchSaveBuildingMs = 60_000
/** Pause after an error of the store; doubles with each error. */
const searchRetryMsMin = 1_000
const searchRetryMsMax = 60_000
/** When the store is back, posts are found after this long at most. */
const searchAwayMsMax = 4_000
/** Changed posts that wait to be indexed; further ones are read again later. */
const searchNewsMax = 1_000

export interface KeeperDeps {
  readonly blog: Pick<Blog, 'site' | 'postScan' | 'listings' | 'changes'> &
    Partial<Pick<Blog, 'localState'>>
  readonly clock: Clock
  readonly log: Log
  readonly threads: Threads
  readonly file: AtomicFile
  /** The program that runs in the thread. */
  readonly program: URL
  /** How many requests readers have made so far: while none come, all posts are read without rests. */
  readonly asked?: (() => number) | undefined
  /** Largest size of the index; default `searchIndexBytesMax`. */
  readonly bytesMax?: number | undefined
  /** Maximum number of changed posts queued for indexing. Default: `searchNewsMax`. */
  readonly pendingChangesMax?: number | undefined
}

export interface KeptState extends IndexState {
  /** All posts have been read: a word that is not found is in no post. */
  readonly isWhole: boolean
  /** After the first reading: posts that were written since, and cannot be found yet. */
  readonly unread: number
  /** Approximate number of posts in the blog; undefined: not known. */
  readonly archive: number | undefined
}

/** A search waits no longer than this for what other servers have written. */
const lookWaitMs = 250

const nothing: IndexState = { posts: 0, known: 0, bytes: 0, isFull: false }

export class SearchKeeper {
  readonly #deps: KeeperDeps
  /** The thread that runs. `#thread` is the same one after it has loaded the index. */
  #started: SearchThread | undefined
  #thread: SearchThread | undefined
  #index: IndexState = nothing
  /** All posts have been read once. */
  #isWhole = false
  /** Posts that are still to be read. */
  #unread = 0
  #archive: number | undefined
  #markMs = 0
  /** The last cache reset before the index was built; undefined: it is still empty. */
  #resetAtMs: number | undefined
  /** The saved index predates a cache reset. */
  #isFileObsolete = false
  #savedAtMs = -Infinity
  #isSaved = true
  /** Changed posts that wait to be indexed, by id. */
  readonly #news = new Map<string, PostUpdate>()
  /** Some changes were missed: everything since the mark must be read again. */
  #isBehind = false
  #pace: StoppablePace | undefined
  #running: Promise<void> | undefined
  #isStopping = false
  /** Ends a rest. */
  #wake: (() => void) | undefined
  /** Whether a changed post ends it, too. */
  #isListening = false
  #unsubscribers: (() => void)[] = []

  constructor(deps: KeeperDeps) {
    this.#deps = deps
  }

  /** Undefined while no thread has loaded the index. */
  get thread(): SearchThread | undefined {
    return this.#thread
  }

  state(): KeptState {
    const unread = this.#isWhole ? this.#unread : 0
    return {
      ...this.#index,
      isWhole: this.#isWhole && unread === 0,
      unread,
      archive: this.#archive,
    }
  }

  /** Called before each search: the first one after a while waits until it is known what other servers have written. */
  async prepare(): Promise<void> {
    const { blog, clock } = this.#deps
    const thread = this.#thread
    if (thread === undefined) return
    const taken = blog.changes.caughtUp().then(() => this.#takeNews(thread))
    await waitAtMost(clock, lookWaitMs, taken, () => undefined)
  }

  /** Returns at once. Idempotent. */
  start(): void {
    if (this.#running !== undefined || this.#isStopping) return
    this.#pace = proportionalPace(this.#deps.clock, this.#deps.asked)
    const { postScan, changes } = this.#deps.blog
    this.#unsubscribers = [
      postScan.onSeen((news) => this.#hear(news)),
      changes.onMany(() => {
        this.#isBehind = true
        if (this.#isListening) this.#wake?.()
      }),
    ]
    this.#running = this.#run()
  }

  /** Saves the index if it has changed. Idempotent. */
  async stop(): Promise<void> {
    this.#isStopping = true
    for (const unsubscribe of this.#unsubscribers.splice(0)) unsubscribe()
    this.#pace?.stop()
    this.#wake?.()
    await this.#running
    if (this.#thread !== undefined && !this.#isSaved) {
      await this.#save(this.#thread).catch((error: unknown) => {
        this.#warn('the search index could not be saved', error)
      })
    }
    await this.#started?.end()
    this.#thread = undefined
  }

  #hear(news: PostUpdate): void {
    if (news.post.isPending) return
    if (this.#news.size >= (this.#deps.pendingChangesMax ?? searchNewsMax)) {
      this.#isBehind = true
      return
    }
    this.#news.set(news.post.id, news)
    if (this.#isListening) this.#wake?.()
  }

  /** Starts a thread, and another one whenever it ends, until `stop`. */
  async #run(): Promise<void> {
    let retryMs: number = searchRetryMsMin
    while (!this.#mustStop()) {
      const thread = startSearchThread(this.#deps, {
        site: this.#deps.blog.site,
        bytesMax: this.#deps.bytesMax,
      })
      this.#started = thread
      const startedMs = this.#deps.clock.monotonicMs()
      const ended = thread.over.then((reason) => {
        if (!this.#isStopping) this.#warn('the search index is made again', reason)
        this.#thread = undefined
        this.#isWhole = false
        this.#wake?.()
      })
      await this.#keep(thread)
      if (this.#mustStop()) return
      await thread.end()
      await ended
      // Wait longer each time if threads end soon after their start.
      const livedMs = this.#deps.clock.monotonicMs() - startedMs
      if (livedMs > searchRetryMsMax) retryMs = searchRetryMsMin
      await this.#rest(retryMs)
      retryMs = Math.min(retryMs * 2, searchRetryMsMax)
    }
  }

  /** Returns when the thread has ended, or after `stop`. */
  async #keep(thread: SearchThread): Promise<void> {
    let retryMs: number = searchRetryMsMin
    let isLoaded = false
    while (!this.#mustStop() && !thread.hasEnded()) {
      try {
        if (!isLoaded) await this.#load(thread)
        isLoaded = true
        await this.#follow(thread)
      } catch (error) {
        if (error instanceof PaceStopped || thread.hasEnded()) return
        this.#isBehind = true
        const event = 'the search could not follow the store and tries again'
        if (!(error instanceof StoreError)) this.#deps.log.write('error', event, { error })
        // Log this only once while the store is away.
        else if (retryMs === searchRetryMsMin) this.#warn(event, error)
        await this.#rest(retryMs)
        retryMs = Math.min(retryMs * 2, searchAwayMsMax)
      }
    }
  }

  async #load(thread: SearchThread): Promise<void> {
    this.#markMs = 0
    this.#index = nothing
    this.#unread = 0
    this.#isBehind = true
    this.#resetAtMs = undefined
    const bytes = await this.#deps.file.read().catch((error: unknown) => {
      this.#warn('the saved search index cannot be read and is made again', error)
      return undefined
    })
    if (bytes !== undefined && !this.#isFileObsolete) {
      const { facts, unusable, state } = await thread.ask('load', { bytes })
      this.#index = state
      if (unusable !== undefined) {
        this.#warn('the saved search index is not used and is made again', unusable)
      }
      this.#resetAtMs = facts && (facts.resetAtMs ?? 0)
      this.#markMs = facts?.markMs ?? 0
      this.#isWhole = facts?.isWhole ?? false
    }
    this.#isSaved = true
    this.#savedAtMs = this.#deps.clock.monotonicMs()
    this.#thread = thread
  }

  /** Keeps the index up to date, and saves it from time to time, until the thread ends. */
  async #follow(thread: SearchThread): Promise<void> {
    while (!this.#mustStop() && !thread.hasEnded()) {
      const sinceSavedMs = this.#deps.clock.monotonicMs() - this.#savedAtMs
      const isDue = sinceSavedMs >= searchSaveMs
      if (this.#isBehind || isDue) await this.#catchUp(thread)
      if (thread.hasEnded()) return
      await this.#takeNews(thread)
      if (isDue && !this.#isSaved) await this.#save(thread)
      if (isDue) this.#savedAtMs = this.#deps.clock.monotonicMs()
      if (this.#news.size > 0 || this.#isBehind) continue
      this.#isListening = true
      await this.#rest(this.#savedAtMs + searchSaveMs - this.#deps.clock.monotonicMs())
      this.#isListening = false
    }
  }

  async #wasReset(): Promise<boolean> {
    const resetAtMs = (await this.#deps.blog.localState?.resetAtMs()) ?? 0
    this.#resetAtMs ??= resetAtMs
    if (resetAtMs <= this.#resetAtMs) return false
    this.#isFileObsolete = true
    this.#news.clear()
    return true
  }

  async #catchUp(thread: SearchThread): Promise<void> {
    const { blog, clock } = this.#deps
    this.#isBehind = false
    if (await this.#wasReset()) return thread.end()
    const begunMs = clock.nowMs()
    if (!this.#isWhole)
      this.#archive = (await blog.listings.page({ kind: 'all' }, { limit: 1 })).total
    const restoredMs = await blog.postScan.restoredAtMs()
    const sinceMs = this.#markMs - limits.sweepOverlapMs
    for await (const page of blog.postScan.changedSince(restoredMs < sinceMs ? sinceMs : 0)) {
      await this.#readPage(thread, page)
      const reachedMs = page.reduce((max, { changedMs }) => Math.max(max, changedMs), 0)
      // A change with a date in the future must not hide later ones.
      this.#markMs = Math.max(this.#markMs, Math.min(reachedMs, begunMs))
      const isDue = clock.monotonicMs() - this.#savedAtMs >= searchSaveBuildingMs
      if (!this.#isWhole && isDue) await this.#save(thread)
      if (this.#mustStop()) return
    }
    this.#markMs = Math.max(this.#markMs, Math.min(restoredMs + limits.sweepOverlapMs + 1, begunMs))
    if (this.#isWhole) return
    this.#isWhole = true
    this.#deps.log.write('info', 'the search has read the whole archive', { ...this.#index })
    await this.#save(thread)
  }

  /** Reads those of the posts that the index does not have in this version. */
  async #readPage(
    thread: SearchThread,
    changes: readonly { readonly id: string; readonly changedMs: number }[],
  ): Promise<void> {
    const unknown = await thread.ask('unknown', { changes })
    this.#unread = unknown.length
    // The thread indexes a batch while the next one is read: only reading slows pages, so only that is followed by a rest.
    let indexing = Promise.resolve()
    try {
      for (const ids of toBatches(unknown, limits.searchBatchPosts)) {
        const found = await this.#pace?.pace(() => this.#deps.blog.postScan.readMany(ids))
        await indexing
        indexing = this.#put(thread, [...(found?.values() ?? [])]).then(() => {
          this.#unread -= ids.length
        })
        indexing.catch(() => undefined)
        await this.#takeNews(thread)
      }
    } finally {
      await indexing
    }
  }

  async #takeNews(thread: SearchThread): Promise<void> {
    while (this.#news.size > 0) {
      const news = [...this.#news.values()].slice(0, limits.searchBatchPosts)
      await this.#put(thread, news)
      // A post that changed again meanwhile stays in the list.
      for (const each of news) {
        if (this.#news.get(each.post.id) === each) this.#news.delete(each.post.id)
      }
    }
  }

  async #put(thread: SearchThread, news: readonly PostUpdate[]): Promise<void> {
    const posts = news.filter(({ post }) => !post.isPending).map(searchPost)
    for (const batch of batches(posts)) {
      const wasFull = this.#index.isFull
      this.#index = await thread.ask('put', { posts: batch })
      this.#isSaved = false
      // The saved index still has its words.
      if (batch.some(({ isErased }) => isErased)) this.#savedAtMs = -Infinity
      if (this.#index.isFull && !wasFull) {
        this.#warn('the search index is full: of further posts only titles and tags can be found', {
          bytes: this.#index.bytes,
        })
      }
    }
  }

  /** If the disk is full, this is logged, and the search goes on. */
  async #save(thread: SearchThread): Promise<void> {
    this.#savedAtMs = this.#deps.clock.monotonicMs()
    const bytes = await thread.ask('save', {
      markMs: this.#markMs,
      isWhole: this.#isWhole,
      resetAtMs: this.#resetAtMs,
    })
    try {
      await this.#deps.file.replace(bytes)
      this.#isFileObsolete = false
      this.#isSaved = true
    } catch (error) {
      this.#warn('the search index could not be saved', error)
    }
  }

  /** Waits for some time, or until `#wake` is called. */
  async #rest(ms: number): Promise<void> {
    if (this.#isStopping) return
    let timer: Timer | undefined
    await new Promise<void>((resolve) => {
      this.#wake = resolve
      timer = this.#deps.clock.after(ms, resolve)
    })
    this.#wake = undefined
    timer?.cancel()
  }

  /** A method, because the value may change during an `await`. */
  #mustStop(): boolean {
    return this.#isStopping
  }

  #warn(event: string, why: unknown): void {
    this.#deps.log.write('warn', event, { why: why instanceof Error ? String(why) : why })
  }
}
