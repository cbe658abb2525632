/**
 * Emits other servers' writes as local change events.
 *
 * After a page or search request, the feed polls every 0.8 s for a minute. Each change goes to `onChange` and
 * `walk.onSeen`, and again after 5 s, when its listings have been written.
 *
 * Without readers, only `poll` queries the store. After a failed poll, or while nodes are down and index queries may
 * miss changes, the feed is not current and pages are cached for only seconds.
 */

import { eachBounded, recurring, type Recurring, Listeners } from '../../kernel/async.ts'
import { logStoreError } from '../../kernel/errors.ts'
import { limits } from '../../kernel/limits.ts'
import type { Blog, ChangeFeed, PostNews, StoreChange } from '../blog/blog.ts'
import type { OwnWriteListener, StoreCore } from '../objects/core.ts'
import { HighMark, restoredMark } from '../objects/high-mark.ts'
import { postOfKey } from '../objects/keys.ts'
import { postChange } from '../posts/deriver.ts'
import { postNews, type PostSource } from '../posts/post-source.ts'
import { ChangeWindow } from './change-window.ts'

/** At this interval, nine in ten changes are reported within a second. */
const lookEveryMs = 800
/** The feed is current for this long after a poll starts. */
const currentMs = 3_000
const followedMs = 60_000
/** Cached reads expire after this long, in case the feed missed a change. */
const trustedMs = 30_000
/** Above this many changed posts, invalidating all pages is cheaper than reading each post. */
const toldOneByOneMax = 50

export interface ChangeFeedOptions extends StoreCore {
  readonly source: PostSource
  readonly onOwnWrite: (listener: OwnWriteListener) => unknown
  readonly emit: (change: StoreChange) => void
  readonly onChange: Blog['onChange']
  readonly onErased: (listener: () => void) => unknown
  readonly notifySearch: (news: PostNews) => void
  /** Emits its own event if the settings changed. */
  readonly readSettings: () => Promise<unknown>
}

export function openChangeFeed(
  options: ChangeFeedOptions,
): ChangeFeed & Pick<Recurring, 'stop'> & { readonly invalidateAll: () => void } {
  const { clock, cluster, log, source, emit, notifySearch, readSettings } = options
  const many = new Listeners()
  const looked = new Listeners()
  const windows = {
    posts: new ChangeWindow(options, 'posts'),
    comments: new ChangeWindow(options, 'comments'),
  }
  const restored = new HighMark(options.objects, restoredMark)
  const startedMs = clock.nowMs()
  let restoredMs: number | undefined
  /** Monotonic start time of the last successful poll. */
  let lookedAtMs = -Infinity
  let currentUntilMs = -Infinity
  let followedUntilMs = -Infinity
  let isStopped = false
  const changedAtMs = { post: -Infinity, comment: -Infinity, settings: -Infinity }
  options.onChange(({ kind }) => (changedAtMs[kind] = clock.monotonicMs()))
  const allChanged = (): number => (changedAtMs.post = changedAtMs.comment = clock.monotonicMs())
  options.onOwnWrite((name, changedMs) => {
    const type = name.startsWith('posts/') ? 'posts' : 'comments'
    windows[type].ignore(name.slice(type.length + 1), changedMs)
  })
  options.onErased(allChanged)
  many.add(allChanged)

  async function tellPost(id: string): Promise<void> {
    const merged = (await source.read(id, 'edit'))?.merged
    // A tombstone does not record which pages showed the post, so invalidate all of them.
    if (merged === undefined) many.tell()
    else {
      emit(postChange(merged))
      notifySearch(postNews(merged))
    }
  }

  async function look(): Promise<void> {
    const begunAtMs = clock.monotonicMs()
    const [posts, comments, restoredAtMs] = await Promise.all([
      windows.posts.scan(),
      windows.comments.scan(),
      restored.read('expectAbsent'),
      readSettings(),
    ])
    const areMany = posts.keys.length > toldOneByOneMax
    if (areMany || restoredAtMs > (restoredMs ?? startedMs - 1)) many.tell()
    restoredMs = Math.max(restoredMs ?? 0, restoredAtMs)
    if (!areMany) await eachBounded(posts.keys, limits.storeConcurrency, tellPost)
    for (const postId of new Set(comments.keys.map(postOfKey))) {
      emit({ kind: 'comment', postId })
    }
    posts.commit()
    comments.commit()
    lookedAtMs = begunAtMs
    currentUntilMs = cluster.isSettled() ? begunAtMs + currentMs : -Infinity
  }

  let inFlight: Promise<void> | undefined
  const pollOnce = (): Promise<void> =>
    (inFlight ??= look()
      .catch((error: unknown) => {
        logStoreError(log, 'debug', 'the change feed could not be polled', error)
      })
      .finally(() => {
        inFlight = undefined
        looked.tell()
      }))

  const looks = recurring(
    clock,
    () => lookEveryMs,
    async () => {
      if (clock.monotonicMs() <= followedUntilMs) await pollOnce()
    },
  )

  /** Keeps polling for another minute. */
  function follow(nowMs: number): void {
    if (nowMs > followedUntilMs && !isStopped) {
      looks.start(0)
      looks.hurry()
    }
    followedUntilMs = nowMs + followedMs
  }

  return {
    async stop() {
      isStopped = true
      await looks.stop()
    },

    isCurrent(isForReader = true) {
      const nowMs = clock.monotonicMs()
      if (isForReader) follow(nowMs)
      return nowMs < currentUntilMs
    },

    async caughtUp() {
      const nowMs = clock.monotonicMs()
      follow(nowMs)
      if (nowMs < lookedAtMs + lookEveryMs || isStopped) return
      await new Promise<void>((resolve) => {
        const forget = looked.add(() => {
          forget()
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
      const oldestMs = nowMs - (nowMs < currentUntilMs ? trustedMs : limits.pageFreshMs)
      // Listings lag slightly behind a write, so reads just after it may be stale.
      return Math.max(oldestMs + 1, changedAtMs[kind] + limits.pageUnrestMs)
    },

    onMany: many.add,
    invalidateAll: many.tell,
  }
}
