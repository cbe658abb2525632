/**
 * An open-loop arrival process: requests arrive at a fixed average rate and queue for a free connection.
 *
 * In a closed loop, a slow server sets the pace and hides queueing delay (coordinated omission). Here latency counts
 * from each request's scheduled time.
 */

import type { RandomInt } from './blog-data.ts'

/** A power of two, to avoid modulo bias. */
const randomRange = 2 ** 30

export class Arrivals {
  readonly #meanGapMs: number
  readonly #randomInt: RandomInt
  #nextMs: number
  /** The scheduled times of queued requests, ascending. The queue starts at `#first`. */
  #queue: number[] = []
  #first = 0

  /** @param perSecond - the mean rate of the Poisson process. */
  constructor(perSecond: number, randomInt: RandomInt, startMs: number) {
    this.#meanGapMs = 1_000 / perSecond
    this.#randomInt = randomInt
    this.#nextMs = startMs + this.#gapMs()
  }

  /** Enqueues all requests that are due. @returns the queue length. */
  enqueueDue(nowMs: number): number {
    for (; this.#nextMs <= nowMs; this.#nextMs += this.#gapMs()) this.#queue.push(this.#nextMs)
    return this.#queue.length - this.#first
  }

  /** Dequeues the oldest request. @returns its scheduled time, or undefined if the queue is empty. */
  take(): number | undefined {
    const due = this.#queue[this.#first]
    if (due === undefined) return undefined
    this.#first++
    if (this.#first === this.#queue.length) {
      this.#queue = []
      this.#first = 0
    }
    return due
  }

  /** How long each queued request has waited, in ms. */
  waiting(nowMs: number): readonly number[] {
    return this.#queue.slice(this.#first).map((due) => nowMs - due)
  }

  #gapMs(): number {
    const uniform = (this.#randomInt(randomRange) + 1) / randomRange
    return -Math.log(uniform) * this.#meanGapMs
  }
}
