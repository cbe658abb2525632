/**
 * An open-loop arrival process: requests arrive at a fixed average rate and queue for a free connection.
 *
 * In a closed loop, a slow server sets the pace and hides queueing delay (coordinated omission). Here latency counts
 * from each request's scheduled time.
 */

import type { Below } from './blog-data.ts'

/** A power of two, to avoid modulo bias. */
const drawnBelow = 2 ** 30

export class Arrivals {
  readonly #meanGapMs: number
  readonly #below: Below
  #nextMs: number
  /** The scheduled times of queued requests, ascending. The queue starts at `#first`. */
  #line: number[] = []
  #first = 0

  /** @param perSecond - the mean rate of the Poisson process. */
  constructor(perSecond: number, below: Below, beganMs: number) {
    this.#meanGapMs = 1_000 / perSecond
    this.#below = below
    this.#nextMs = beganMs + this.#gapMs()
  }

  /** Enqueues all requests that are due. @returns the queue length. */
  come(nowMs: number): number {
    for (; this.#nextMs <= nowMs; this.#nextMs += this.#gapMs()) this.#line.push(this.#nextMs)
    return this.#line.length - this.#first
  }

  /** Dequeues the oldest request. @returns its scheduled time, or undefined if the queue is empty. */
  take(): number | undefined {
    const due = this.#line[this.#first]
    if (due === undefined) return undefined
    this.#first++
    if (this.#first === this.#line.length) {
      this.#line = []
      this.#first = 0
    }
    return due
  }

  /** How long each queued request has waited, in ms. */
  waiting(nowMs: number): readonly number[] {
    return this.#line.slice(this.#first).map((due) => nowMs - due)
  }

  #gapMs(): number {
    const drawn = (this.#below(drawnBelow) + 1) / drawnBelow
    return -Math.log(drawn) * this.#meanGapMs
  }
}
