/** Passes objects whose records may be out of date to the announcer: those that the follower delivers, and due records. */

import { timeMsMax } from '../../../buckets/lattice.ts'
import { sleep } from '../../common/concurrency/async.ts'
import { PaceStopped } from '../../common/jobs/background-pace.ts'
import { limits } from '../../common/limits.ts'
import { dayMs } from '../../common/time/time-zone.ts'
import type { ChangeBatch, ChangeFollower, ChangeSubscription, SourceType } from '../blog/blog.ts'
import { Announcer } from './announcer.ts'
import type { IndexEntry, Position } from './feed-store.ts'
import type { FeedContext } from './observe.ts'

/** Leaves the cluster time for other queries during a long scan. */
const pagePauseMs = 50
const hintsMax = 100

const formatEntry = ({ order, source }: IndexEntry): string => `${order}/${source}`
const listSources = (entries: readonly IndexEntry[]): string[] =>
  entries.map(({ source }) => source)

export class Scanner {
  readonly changes: ChangeSubscription
  readonly #context: FeedContext
  readonly #announcer: Announcer
  readonly #hints = new Set<string>()

  constructor(context: FeedContext, follower: ChangeFollower) {
    const { store, clock } = context
    this.#context = context
    this.#announcer = new Announcer(context)
    this.changes = follower.follow({
      types: ['posts', 'comments'],
      includesImports: true,
      comparesEntries: true,
      // The daily audit advances this checkpoint, which is stored in the feed's head.
      checkpoint: {
        async read() {
          const { auditedMs = 0, importedMs = 0 } = (await store.readHead()) ?? {}
          return { throughMs: Math.min(auditedMs, clock.nowMs()) - dayMs, importedMs }
        },
        save: ({ importedMs = 0 }) => store.raiseHead({ importedMs }),
      },
      handle: (batch) => this.#check(batch),
    })
  }

  /** Includes a post in the next `scanRecent`, even if its `changed_int` is old. */
  hint(postId: string): void {
    if (this.#hints.size < hintsMax) this.#hints.add(`posts/${postId}`)
  }

  /** Checks recent changes and scheduled posts. If there are none, it costs three index queries. */
  async scanRecent(): Promise<void> {
    const hints = [...this.#hints]
    this.#hints.clear()
    await this.#announcer.check(hints)
    for await (const page of this.#pageRecords('due', this.#context.clock.nowMs())) {
      await this.#announcer.check(page)
    }
    await this.changes.catchUpRecent()
  }

  /** When the next scheduled post must be checked, in epoch ms, or Infinity. */
  async findNextDueMs(): Promise<number> {
    const range = { after: { order: 0 }, until: { order: timeMsMax }, limit: 1 }
    const [first] = await this.#context.store.query('due', range)
    return first?.order ?? Infinity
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

  async #check({ type, changes, isRecheck }: ChangeBatch): Promise<boolean> {
    const { clock, isStopped } = this.#context
    if (isStopped()) throw new PaceStopped()
    const entries = changes.map(({ key, changedMs }) => ({
      order: changedMs,
      source: `${type}/${key}`,
    }))
    const due = isRecheck ? entries : await this.#findUnrecorded(type, entries)
    await this.#announcer.check(listSources(due))
    if (changes.length === limits.sweepPageKeys) await sleep(clock, pagePauseMs)
    return true
  }

  async #findUnrecorded(
    type: SourceType,
    entries: readonly IndexEntry[],
  ): Promise<readonly IndexEntry[]> {
    const first = entries[0]
    const until = entries.at(-1)
    if (first === undefined || until === undefined) return []
    // A prefix of the first source sorts just before it. A truncated result only causes additional reads.
    const after = { order: first.order, source: first.source.slice(0, -1) }
    const range = { after, until, limit: 2 * limits.sweepPageKeys }
    const recorded = new Set((await this.#context.store.query(type, range)).map(formatEntry))
    return entries.filter((entry) => !recorded.has(formatEntry(entry)))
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
