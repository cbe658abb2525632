/**
 * Emits other servers' writes as local change events.
 *
 * After a page or search request, the feed polls every 0.8 s for a minute. Each change is emitted when it is
 * found, and again after 5 s, when its listings have been written.
 *
 * It also polls while a `watch` listener is subscribed.
 *
 * Otherwise, only `poll` queries the store. After a failed poll, or while nodes are down and index queries may
 * miss changes, the feed is not current and pages are cached for only seconds.
 */

import { mapConcurrent, Listeners } from '../../kernel/async.ts'
import { logStoreError } from '../../kernel/errors.ts'
import { limits } from '../../kernel/limits.ts'
import type { Job } from '../../kernel/job-runner.ts'
import { jobTable } from '../../kernel/job-table.ts'
import type { ChangeFeed, StoreChange } from '../blog/blog.ts'
import type { StoreCore } from '../objects/core.ts'
import { Watermark, restoredAtKey } from '../objects/watermark.ts'
import { postOfKey } from '../objects/keys.ts'
import { postChange } from '../posts/deriver.ts'
import { toPostUpdate } from '../posts/merged-post.ts'
import type { PostSource } from '../posts/post-source.ts'
import { ChangeWindow } from './change-window.ts'

/** At this interval, nine in ten changes are reported within a second. */
const pollIntervalMs = jobTable['poll-changes'].everyMs
/** The feed is current for this long after a poll starts. */
const currentMs = 3_000
const keepAliveMs = 60_000
/** Cached reads expire after this long, in case the feed missed a change. */
const cacheTtlMs = 30_000
/** Above this many changed posts, invalidating all pages is cheaper than reading each post. */
const individualEventsMax = 50

export interface ChangeFeedOptions extends StoreCore {
  readonly source: PostSource
  /** Emits its own event if the settings changed. */
  readonly readSettings: () => Promise<unknown>
}

interface OpenedChangeFeed extends ChangeFeed, Pick<Job, 'stop'> {
  /** Polls until the listener is removed, and reports every post individually, even in bulk changes and erasures. */
  readonly watch: (listener: (change: StoreChange) => void) => () => void
}

export function openChangeFeed(options: ChangeFeedOptions): OpenedChangeFeed {
  const { clock, cluster, log, source, events, readSettings } = options
  const pollListeners = new Listeners()
  const windows = {
    posts: new ChangeWindow(options, 'posts'),
    comments: new ChangeWindow(options, 'comments'),
  }
  const restored = new Watermark(options.objects, restoredAtKey)
  const startedMs = clock.nowMs()
  let restoredMs: number | undefined
  /** Monotonic start time of the last successful poll. */
  let polledAtMs = -Infinity
  let currentUntilMs = -Infinity
  let activeUntilMs = -Infinity
  let isStopped = false
  const changedAtMs = { post: -Infinity, comment: -Infinity, settings: -Infinity }
  const changed = ({ kind }: StoreChange): number => (changedAtMs[kind] = clock.monotonicMs())
  const all = (): number => (changedAtMs.post = changedAtMs.comment = clock.monotonicMs())
  events.subscribe({
    post: changed,
    comment: changed,
    settings: null,
    erased: all,
    many: all,
    crosspost: null,
  })
  events.on('created', ({ type, key, changedMs }) => windows[type].ignore(key, changedMs))

  const watchers = new Set<(change: StoreChange) => void>()
  const notify = (change: StoreChange): void => watchers.forEach((each) => each(change))
  const notifyMissing = (id: string | undefined): void => {
    if (id !== undefined) notify({ kind: 'post', id, slugs: [], listings: [] })
  }
  events.subscribe({
    post: notify,
    comment: notify,
    settings: notify,
    erased: ({ postId }) => notifyMissing(postId),
    many: ({ missingPostId }) => notifyMissing(missingPostId),
    crosspost: null,
  })

  async function emitPostChange(id: string): Promise<void> {
    const merged = (await source.read(id, 'edit'))?.merged
    // A tombstone does not record which pages showed the post, so invalidate all of them.
    if (merged === undefined) events.emit({ kind: 'many', missingPostId: id })
    else {
      events.emit(postChange(merged))
      if (merged.post.isUnconfirmed !== true)
        events.emit({ kind: 'seen', update: toPostUpdate(merged) })
    }
  }

  async function scanChanges(): Promise<void> {
    const begunAtMs = clock.monotonicMs()
    const [posts, comments, restoredAtMs] = await Promise.all([
      windows.posts.scan(),
      windows.comments.scan(),
      restored.read('expectAbsent'),
      readSettings(),
    ])
    const isBulk = posts.keys.length > individualEventsMax
    if (isBulk || restoredAtMs > (restoredMs ?? startedMs - 1)) events.emit({ kind: 'many' })
    restoredMs = Math.max(restoredMs ?? 0, restoredAtMs)
    if (!isBulk || watchers.size > 0)
      await mapConcurrent(posts.keys, limits.storeConcurrency, emitPostChange)
    for (const postId of new Set(comments.keys.map(postOfKey))) {
      events.emit({ kind: 'comment', postId })
    }
    posts.commit()
    comments.commit()
    polledAtMs = begunAtMs
    currentUntilMs = cluster.isSettled() ? begunAtMs + currentMs : -Infinity
  }

  let inFlight: Promise<void> | undefined
  const pollOnce = (): Promise<void> =>
    (inFlight ??= scanChanges()
      .catch((error: unknown) => {
        logStoreError(log, 'debug', 'the change feed could not be polled', error)
      })
      .finally(() => {
        inFlight = undefined
        pollListeners.emit()
      }))

  const pollTask = options.jobRunner.define('poll-changes', {
    isDue: () => watchers.size > 0 || clock.monotonicMs() <= activeUntilMs,
    run: pollOnce,
  })

  /** Keeps polling for another minute. */
  function keepAlive(nowMs: number): void {
    if (nowMs > activeUntilMs && !isStopped) {
      pollTask.start()
      pollTask.wake()
    }
    activeUntilMs = nowMs + keepAliveMs
  }

  return {
    async stop() {
      isStopped = true
      await pollTask.stop()
    },

    isCurrent(isForReader = true) {
      const nowMs = clock.monotonicMs()
      if (isForReader) keepAlive(nowMs)
      return nowMs < currentUntilMs
    },

    async caughtUp() {
      const nowMs = clock.monotonicMs()
      keepAlive(nowMs)
      if (nowMs < polledAtMs + pollIntervalMs || isStopped) return
      await new Promise<void>((resolve) => {
        const unsubscribe = pollListeners.add(() => {
          unsubscribe()
          resolve()
        })
      })
    },

    async poll() {
      if (!isStopped) await pollOnce()
      return clock.monotonicMs() < currentUntilMs
    },

    unchangedSinceMs(kind) {
      const nowMs = clock.monotonicMs()
      const oldestMs = nowMs - (nowMs < currentUntilMs ? cacheTtlMs : limits.pageFreshMs)
      // Listings lag slightly behind a write, so reads just after it may be stale.
      return Math.max(oldestMs + 1, changedAtMs[kind] + limits.listingLagMs)
    },

    watch(listener) {
      watchers.add(listener)
      if (!isStopped) pollTask.start()
      return () => watchers.delete(listener)
    },

    // oxlint-disable-next-line typescript/no-deprecated -- Kept for earlier releases.
    onMany: (listener) => events.on('many', () => listener()),
  }
}
