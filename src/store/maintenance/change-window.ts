/**
 * Finds changed objects of one bucket type by comparing successive `changed_int` queries.
 *
 * A write may arrive with an old timestamp (clock skew, handoff, replication), so the queried range is bounded by the
 * number of objects instead of by time. Both ranges also include everything stamped since the previous scan.
 *
 *     shallow scan   the 100 most recently changed objects
 *     deep scan      the 2,000 most recently changed objects
 */

import { createLruCache } from '../../kernel/promise-cache.ts'
import { limits } from '../../kernel/limits.ts'
import { pageChanges } from '../../riak/index-pages.ts'
import type { StoreCore } from '../objects/core.ts'

const shallowObjects = 100
const deepObjects = 2_000
const deepIntervalMs = 14_000
/** The first scan begins this long before the server's start: the index can only be read in ascending order. */
const lookbackMs = 86_400_000
/** A change is reported again after this delay, because its listings are written after the object itself. */
const repeatMs = 5_000
/** Longer than `repeatMs`, so that each change is found twice at any write rate. */
const overlapMs = 10_000

interface Reported {
  /** One for each sibling. */
  readonly timestamps: readonly number[]
  /** Monotonic. */
  readonly repeatAtMs: number
}

interface Scan {
  readonly keys: readonly string[]
  /** Call it once the keys are reported; otherwise the next scan returns them again. */
  commit(): void
}

export class ChangeWindow {
  readonly #core: StoreCore
  readonly #type: string
  readonly #reported = createLruCache<Reported>(limits.sweepRemembered)
  /** Nothing cached is older than the server, so the first scan only records changes up to this time. */
  #baselineMs: number
  #shallowFromMs: number
  #deepFromMs: number
  /** Monotonic. */
  #deepDueMs = -Infinity

  constructor(core: StoreCore, type: 'posts' | 'comments') {
    this.#core = core
    this.#type = type
    this.#baselineMs = core.clock.nowMs()
    this.#shallowFromMs = this.#deepFromMs = this.#baselineMs - lookbackMs
  }

  /** Excludes a write of this server. */
  ignore(key: string, changedMs: number): void {
    this.#reported.set(key, { timestamps: [changedMs], repeatAtMs: Infinity })
  }

  /** @throws StoreError */
  async scan(): Promise<Scan> {
    const { clock } = this.#core
    const [nowMs, atMs] = [clock.nowMs(), clock.monotonicMs()]
    const isDeep = atMs >= this.#deepDueMs
    const found = await this.#query(isDeep ? this.#deepFromMs : this.#shallowFromMs)
    const changes = new Map<string, Reported>()
    for (const [key, timestamps] of found) {
      const before = this.#reported.get(key)
      if (timestamps.every((ms) => ms <= this.#baselineMs)) {
        this.#reported.set(key, { timestamps, repeatAtMs: Infinity })
      } else if (before === undefined || timestamps.some((ms) => !before.timestamps.includes(ms))) {
        changes.set(key, { timestamps, repeatAtMs: atMs + repeatMs })
      } else if (atMs >= before.repeatAtMs) changes.set(key, { ...before, repeatAtMs: Infinity })
    }
    const newestFirst = Array.from(found.values(), (all) => Math.max(...all)).sort((a, b) => b - a)
    const narrow = (fromMs: number, count: number): number =>
      Math.min(Math.max(fromMs, (newestFirst[count] ?? -Infinity) + 1), nowMs - overlapMs)
    return {
      keys: [...changes.keys()],
      commit: () => {
        for (const [key, change] of changes) this.#reported.set(key, change)
        this.#baselineMs = -Infinity
        this.#shallowFromMs = narrow(this.#shallowFromMs, shallowObjects)
        this.#deepFromMs = narrow(this.#deepFromMs, deepObjects)
        if (isDeep) this.#deepDueMs = atMs + deepIntervalMs
      },
    }
  }

  async #query(fromMs: number): Promise<ReadonlyMap<string, readonly number[]>> {
    const { riak, site } = this.#core
    const found = new Map<string, readonly number[]>()
    for await (const page of pageChanges(riak, { type: this.#type, bucket: site }, fromMs)) {
      for (const { key, changedMs } of page) found.set(key, [...(found.get(key) ?? []), changedMs])
    }
    return found
  }
}
