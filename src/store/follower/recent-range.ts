/**
 * The range of `changed_int` that holds the most recently changed objects.
 *
 * A write may arrive with an old timestamp (clock skew, handoff, replication), so the range is bounded by the number of
 * objects instead of by time. It also includes everything stamped since shortly before the previous scan.
 */

import { limits } from '../../common/limits.ts'

export const recentObjects = 100

export class RecentRange {
  readonly #objects: number
  #fromMs: number

  /** @param startMs - where the first scan begins: the index can only be read in ascending order. */
  constructor(startMs: number, objects: number = recentObjects) {
    this.#fromMs = startMs - limits.writeInFlightMs
    this.#objects = objects
  }

  get fromMs(): number {
    return this.#fromMs
  }

  /** Adjusts the range after a scan from `fromMs` that found these timestamps, in ascending order. */
  update(scan: {
    readonly fromMs: number
    readonly startedMs: number
    readonly timestamps: readonly number[]
  }): void {
    const oldestMs = scan.timestamps.at(-this.#objects) ?? Math.min(scan.fromMs, this.#fromMs)
    this.#fromMs = Math.min(oldestMs, scan.startedMs - limits.writeInFlightMs)
  }
}
