/**
 * Tells what other servers write, as if it had been written here.
 *
 *     a page or a search is asked for ─▶ for a minute, every 0.8 s: what changed since the last look?
 *       └─▶ not created here ─▶ `onChange`, `walk.onSeen`; once more after 5 s, when its listings are surely written
 *
 * Nobody asks: nothing is read. After a failed look, or while nodes are away and an index query may miss changes,
 * the feed is not current, and pages are kept for seconds only.
 */

import { eachBounded, recurring, type Recurring, Listeners } from '../../kernel/async.ts'
import { logStoreError } from '../../kernel/errors.ts'
import { latestEntries } from '../../kernel/kept-answers.ts'
import { limits } from '../../kernel/limits.ts'
import { pageChanges } from '../../riak/index-pages.ts'
import type { Blog, ChangeFeed, PostNews, StoreChange } from '../blog/blog.ts'
import type { OwnWriteListener, StoreCore } from '../objects/core.ts'
import { HighMark, restoredMark } from '../objects/high-mark.ts'
import { postOfKey } from '../objects/keys.ts'
import { postChange } from '../posts/deriver.ts'
import { postNews, type PostSource } from '../posts/post-source.ts'

/** At this pace, nine of ten changes are told within a second of their writing. */
const lookEveryMs = 800
/** The feed is current for this long after the beginning of a look. */
const currentMs = 3_000
const followedMs = 60_000
/** What was read is read again after this time, for whatever the feed has missed. */
const trustedMs = 30_000
/** Another server writes the listings of a post a moment after the post itself. */
const toldAgainMs = 5_000
/** Clocks may differ by this much. Longer than `toldAgainMs`, so that each change is met a second time. */
const overlapMs = 10_000
/** Where more posts have changed at once, reading all pages again is cheaper than reading each of these posts. */
const toldOneByOneMax = 50

interface ToldChange {
  readonly changedMs: number
  readonly atMs: number
  readonly isToldAgain: boolean
}

export interface ChangeFeedOptions extends StoreCore {
  readonly source: PostSource
  readonly onOwnWrite: (listener: OwnWriteListener) => unknown
  readonly emit: (change: StoreChange) => void
  readonly onChange: Blog['onChange']
  readonly onErased: (listener: () => void) => unknown
  readonly tellSearch: (news: PostNews) => void
  /** Tells changed settings by itself. */
  readonly readSettings: () => Promise<unknown>
}

export function openChangeFeed(options: ChangeFeedOptions): ChangeFeed & Pick<Recurring, 'stop'> {
  const { riak, site, clock, cluster, log, source, emit, tellSearch, readSettings } = options
  const many = new Listeners()
  const looked = new Listeners()
  const told = latestEntries<ToldChange>(limits.sweepRemembered)
  // This server has kept no page that is older than this moment, so the first look begins now.
  let lookedMs = clock.nowMs() + 1 + overlapMs
  const restored = new HighMark(options.objects, restoredMark)
  let restoredMs = clock.nowMs() - overlapMs
  /** Monotonic ms: when the last look began that read everything. */
  let lookedAtMs = -Infinity
  let currentUntilMs = -Infinity
  let followedUntilMs = -Infinity
  let isStopped = false
  const changedAtMs = { post: -Infinity, comment: -Infinity, settings: -Infinity }
  options.onChange(({ kind }) => (changedAtMs[kind] = clock.monotonicMs()))
  const allChanged = (): number => (changedAtMs.post = changedAtMs.comment = clock.monotonicMs())
  options.onOwnWrite((name, changedMs) => told.set(name, { changedMs, atMs: 0, isToldAgain: true }))
  options.onErased(allChanged)
  many.add(allChanged)

  /** Keys that changed elsewhere, and were not told yet. */
  async function changedElsewhere(type: 'posts' | 'comments'): Promise<Map<string, ToldChange>> {
    const latest = new Map<string, number>()
    for await (const page of pageChanges(riak, { type, bucket: site }, lookedMs - overlapMs)) {
      // Siblings are there with a time each.
      for (const { key, changedMs } of page) {
        latest.set(key, Math.max(changedMs, latest.get(key) ?? 0))
      }
    }
    const atMs = clock.monotonicMs()
    const changes = new Map<string, ToldChange>()
    for (const [key, changedMs] of latest) {
      const before = told.get(`${type}/${key}`)
      const isTold = before?.changedMs === changedMs
      if (isTold && (before.isToldAgain || atMs - before.atMs < toldAgainMs)) continue
      changes.set(key, { changedMs, atMs, isToldAgain: isTold })
    }
    return changes
  }

  async function tellPost(id: string): Promise<void> {
    const merged = (await source.read(id, 'edit'))?.merged
    // An erased post names no page any more that showed it.
    if (merged === undefined) many.tell()
    else {
      emit(postChange(merged))
      tellSearch(postNews(merged))
    }
  }

  async function look(): Promise<void> {
    const begunMs = clock.nowMs()
    const begunAtMs = clock.monotonicMs()
    const [posts, comments, restoredAtMs] = await Promise.all([
      changedElsewhere('posts'),
      changedElsewhere('comments'),
      restored.read('expectAbsent'),
      readSettings(),
    ])
    const areMany = posts.size > toldOneByOneMax
    if (areMany || restoredAtMs > restoredMs) many.tell()
    restoredMs = Math.max(restoredMs, restoredAtMs)
    if (!areMany) await eachBounded([...posts.keys()], limits.storeConcurrency, tellPost)
    for (const postId of new Set([...comments.keys()].map(postOfKey))) {
      emit({ kind: 'comment', postId })
    }
    for (const [key, change] of posts) told.set(`posts/${key}`, change)
    for (const [key, change] of comments) told.set(`comments/${key}`, change)
    lookedMs = begunMs
    lookedAtMs = begunAtMs
    currentUntilMs = cluster.isSettled() ? begunAtMs + currentMs : -Infinity
  }

  const looks = recurring(
    clock,
    () => lookEveryMs,
    async () => {
      if (clock.monotonicMs() > followedUntilMs) return
      try {
        await look()
      } catch (error) {
        logStoreError(
          log,
          'debug',
          'the store could not say what other servers have written',
          error,
        )
      }
      looked.tell()
    },
  )

  /** Goes on for a minute. */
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

    unchangedSinceMs(kind) {
      const nowMs = clock.monotonicMs()
      const oldestMs = nowMs - (nowMs < currentUntilMs ? trustedMs : limits.pageFreshMs)
      // Listings follow a write by a moment: what is read until then may be old.
      return Math.max(oldestMs + 1, changedAtMs[kind] + limits.pageUnrestMs)
    },

    onMany: many.add,
  }
}
