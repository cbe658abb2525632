/**
 * Finds new entries of one bucket type by comparing successive `changed_int` queries.
 *
 *     shallow scan   the 100 most recently changed objects
 *     deep scan      the 2,000 most recently changed objects
 */

import { limits } from '../../common/limits.ts'
import { createLruCache } from '../../common/concurrency/promise-cache.ts'
import { dayMs } from '../../common/time/time-zone.ts'
import { pageChanges } from '../../riak/index-pages.ts'
import type { ChangedKey, SourceType } from '../blog/blog.ts'
import type { StoreCore } from '../objects/core.ts'
import { RecentRange } from './recent-range.ts'

const deepObjects = 2_000
const deepIntervalMs = 14_000

export interface NewEntries {
  readonly type: SourceType
  readonly changes: readonly ChangedKey[]
  /** Call it once they are reported; otherwise they are returned again. */
  readonly commit: () => void
}

export class ChangeWindow {
  readonly #core: StoreCore
  readonly #type: SourceType
  /** The timestamps that were last found for each key, one for each sibling. */
  readonly #known = createLruCache<readonly number[]>(limits.sweepRemembered)
  readonly #shallow: RecentRange
  readonly #deep: RecentRange
  #baselineMs: number
  /** Monotonic. */
  #deepDueMs = -Infinity

  /**
   * @param startedMs - when this server started. The range begins a day earlier.
   * @param baselineMs - the first scan only records changes up to this time. Nothing cached is older than the server.
   */
  constructor(
    core: StoreCore,
    type: SourceType,
    startedMs: number,
    baselineMs: number = startedMs,
  ) {
    this.#core = core
    this.#type = type
    this.#baselineMs = baselineMs
    this.#shallow = new RecentRange(startedMs - dayMs)
    this.#deep = new RecentRange(startedMs - dayMs, deepObjects)
  }

  /** The next scan covers at least the timestamps from this one on. */
  get fromMs(): number {
    return this.#shallow.fromMs
  }

  /** @throws StoreError */
  async scan(mustBeDeep: boolean): Promise<NewEntries> {
    const { clock } = this.#core
    const startedMs = clock.nowMs()
    const atMs = clock.monotonicMs()
    const isDeep = mustBeDeep || atMs >= this.#deepDueMs
    const { fromMs } = isDeep ? this.#deep : this.#shallow
    const entries = await this.#query(fromMs)
    const { changes, commit } = this.compare(entries)
    return {
      type: this.#type,
      changes: changes.filter(({ changedMs }) => changedMs > this.#baselineMs),
      commit: () => {
        commit()
        this.#baselineMs = -Infinity
        const scan = { fromMs, startedMs, timestamps: entries.map(({ changedMs }) => changedMs) }
        this.#shallow.update(scan)
        if (!isDeep) return
        this.#deep.update(scan)
        this.#deepDueMs = atMs + deepIntervalMs
      },
    }
  }

  /** Selects the new ones from entries that this or another server has found. */
  compare(entries: readonly ChangedKey[]): NewEntries {
    const changes = entries.filter(
      ({ key, changedMs }) => this.#known.get(key)?.includes(changedMs) !== true,
    )
    return {
      type: this.#type,
      changes,
      commit: () => {
        const found = new Map(changes.map(({ key }): [string, number[]] => [key, []]))
        for (const { key, changedMs } of entries) found.get(key)?.push(changedMs)
        for (const [key, timestamps] of found) this.#known.set(key, timestamps)
      },
    }
  }

  async #query(fromMs: number): Promise<readonly ChangedKey[]> {
    const { riak, site } = this.#core
    const entries: ChangedKey[] = []
    for await (const page of pageChanges(riak, { type: this.#type, bucket: site }, fromMs)) {
      entries.push(...page)
    }
    return entries
  }
}
