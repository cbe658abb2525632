/** Finds the objects whose records may be out of date, and passes them to the announcer. */

import { timeMsMax } from '../../../buckets/lattice.ts'
import { sleep } from '../../kernel/async.ts'
import { PaceStopped } from '../../kernel/background-pace.ts'
import { limits } from '../../kernel/limits.ts'
import { createLruCache } from '../../kernel/promise-cache.ts'
import { pageChanges } from '../../riak/index-pages.ts'
import { Announcer } from './announcer.ts'
import type { IndexEntry, Position } from './feed-store.ts'
import type { FeedContext } from './observe.ts'

const sourceTypes = ['posts', 'comments'] as const
type SourceType = (typeof sourceTypes)[number]

/** The recent range is bounded by count instead of time, so that it includes writes from slow clocks. */
const recentObjects = 100
/** It also covers this long before the previous scan, for writes that were in flight. */
const overlapMs = 10_000
/** Leaves the cluster time for other queries during a long scan. */
const pagePauseMs = 50
const rememberedMax = 10_000

const formatEntry = ({ order, source }: IndexEntry): string => `${order}/${source}`
const listSources = (entries: readonly IndexEntry[]): string[] =>
  entries.map(({ source }) => source)

export class Scanner {
  readonly #context: FeedContext
  readonly #announcer: Announcer
  readonly #recentFromMs: Record<SourceType, number>
  /** Index entries that `scanRecent` has already compared. */
  readonly #compared = createLruCache<true>(rememberedMax)
  readonly #hints = new Set<string>()

  constructor(context: FeedContext) {
    this.#context = context
    this.#announcer = new Announcer(context)
    const fromMs = context.clock.nowMs() - overlapMs
    this.#recentFromMs = { posts: fromMs, comments: fromMs }
  }

  /** Includes a post in the next `scanRecent`, even if its `changed_int` is old. */
  hint(postId: string): void {
    if (this.#hints.size < recentObjects) this.#hints.add(`posts/${postId}`)
  }

  /** Checks recent changes and scheduled posts. If there are none, it costs three index queries. */
  async scanRecent(): Promise<void> {
    const hints = [...this.#hints]
    this.#hints.clear()
    await this.#announcer.check(hints)
    for await (const page of this.#pageRecords('due', this.#context.clock.nowMs())) {
      await this.#announcer.check(page)
    }
    for (const type of sourceTypes) {
      await this.#scan(type, this.#recentFromMs[type], async (page) => {
        const fresh = page.filter((entry) => !this.#compared.has(formatEntry(entry)))
        await this.#checkUnrecorded(type, fresh)
        for (const entry of fresh) this.#compared.set(formatEntry(entry), true)
      })
    }
  }

  /** Compares the indexes from this time on. The newest objects are also read, because a merge may not change `changed_int`. */
  async scanDeep(sinceMs: number): Promise<void> {
    for (const type of sourceTypes) {
      const fromMs = (await this.#fitsOnePage(type)) ? 0 : sinceMs
      const newest = await this.#scan(type, fromMs, (page) => this.#checkUnrecorded(type, page))
      await this.#announcer.check(listSources(newest))
    }
  }

  /** Reads every object that has changed since this time. */
  async audit(sinceMs: number): Promise<void> {
    for (const type of sourceTypes) {
      for await (const page of this.#pageSources(type, sinceMs)) {
        await this.#announcer.check(listSources(page))
      }
    }
  }

  async repeatUnconfirmed(): Promise<void> {
    for await (const page of this.#pageRecords('unconfirmed', timeMsMax)) {
      await this.#announcer.check(page, 'unconfirmed')
      // These records are still unconfirmed, and have moved to the end of the range.
      if (!this.#context.store.isReliable()) return
    }
  }

  /** Raises the head over records whose writer failed before it could. */
  async releaseInterrupted(): Promise<void> {
    const { store } = this.#context
    const after = { order: (await store.readHead())?.sequence ?? 0 }
    const range = { after, until: { order: timeMsMax }, limit: limits.sweepPageKeys }
    const last = (await store.query('sequence', range)).at(-1)
    if (last !== undefined) await store.raiseHead({ sequence: last.order })
  }

  async #fitsOnePage(type: SourceType): Promise<boolean> {
    const first = await this.#pageSources(type, 0).next()
    return first.done === true || first.value.length < limits.sweepPageKeys
  }

  /** Visits each page, then adjusts the recent range. @returns the newest entries. */
  async #scan(
    type: SourceType,
    fromMs: number,
    visit: (page: readonly IndexEntry[]) => Promise<void>,
  ): Promise<readonly IndexEntry[]> {
    const latestMs = this.#context.clock.nowMs() - overlapMs
    let newest: readonly IndexEntry[] = []
    for await (const page of this.#pageSources(type, fromMs)) {
      await visit(page)
      newest = [...newest, ...page].slice(-recentObjects)
    }
    const oldestMs = newest.at(-recentObjects)?.order ?? Math.min(fromMs, this.#recentFromMs[type])
    this.#recentFromMs[type] = Math.min(oldestMs, latestMs)
    return newest
  }

  async #checkUnrecorded(type: SourceType, entries: readonly IndexEntry[]): Promise<void> {
    const [first, until] = [entries[0], entries.at(-1)]
    if (first === undefined || until === undefined) return
    // A prefix of the first source sorts just before it. A truncated result only causes additional reads.
    const after = { order: first.order, source: first.source.slice(0, -1) }
    const range = { after, until, limit: 2 * limits.sweepPageKeys }
    const recorded = new Set((await this.#context.store.query(type, range)).map(formatEntry))
    const unrecorded = entries.filter((entry) => !recorded.has(formatEntry(entry)))
    await this.#announcer.check(listSources(unrecorded))
  }

  async *#pageSources(type: SourceType, fromMs: number): AsyncGenerator<readonly IndexEntry[]> {
    const { riak, site, clock, isStopped } = this.#context
    for await (const page of pageChanges(riak, { type, bucket: site }, Math.floor(fromMs))) {
      if (isStopped()) throw new PaceStopped()
      yield page.map(({ key, changedMs }) => ({ order: changedMs, source: `${type}/${key}` }))
      if (page.length === limits.sweepPageKeys) await sleep(clock, pagePauseMs)
    }
  }

  async *#pageRecords(index: 'due' | 'unconfirmed', order: number): AsyncGenerator<string[]> {
    const limit = limits.sweepPageKeys
    let after: Position | undefined = { order: 0 }
    while (after !== undefined) {
      const page = await this.#context.store.query(index, { after, until: { order }, limit })
      yield listSources(page)
      after = page[limit - 1]
    }
  }
}
