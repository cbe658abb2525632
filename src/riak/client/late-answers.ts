/**
 * Finds requests whose answers are late, and limits how many of them are sent to a second node. Pages stay quick in this
 * way although one node is slow or hangs.
 *
 * An answer is late after the usual time of its kind: the time in which `riakLatePercent` of the answers arrive, for the
 * median node. A single slow node does not change it.
 *
 * At most `riakHedgePercent` of the requests are sent twice, with a reserve of `riakHedgesMax`. The reserve is enough
 * for a node that hangs, and a cluster that is slow as a whole gets only a few per cent more requests.
 *
 
 * Source: Dean, Barroso, "The Tail at Scale", CACM 56(2), 2013, "Hedged requests".
 */

import type { Clock, Timer } from '../../kernel/ports.ts'
import type { CallKind, AnswerTimes, NodeTimes } from '../riak-kv.ts'
import { deadline } from './connection.ts'

/** An answer is late after the time in which this share of the answers arrives … */
const riakLatePercent = 90
/** … but not before this, because this process may pause for as long … */
export const riakLateMsMin = 25
/** … and always after this. */
export const riakLateMsMax = 200
/** A node whose answers are late again and again gets requests of that kind only after this pause. */
export const riakSlowMs = 5_000
/** Share of the reads that may be sent to a second node because the first is late … */
const riakHedgePercent = 5
/** … and a reserve, for all requests at a node that stops answering. */
const riakHedgesMax = 64

/** The usual time is calculated anew after so many answers. */
const newsMax = 16
/** A node is slow after so many late answers without a prompt one between them. */
const slowAfter = 3

/** For one kind of request. */
interface Line {
  readonly latencies: readonly Latency[]
  /** For each node: how many of its latest answers were late, one after the other, and when the last one came. */
  readonly latest: readonly { late: number; atMs: number }[]
  /** Answers since the usual time was last calculated. */
  news: number
  usualMs: number
}

export class LateAnswers {
  readonly #clock: Clock
  readonly #nodeCount: number
  readonly #lines = new Map<CallKind, Line>()
  #saved: number = riakHedgesMax

  constructor(clock: Clock, nodeCount: number) {
    this.#clock = clock
    this.#nodeCount = nodeCount
  }

  /** Call it when a request is sent, and cancel the timer when it is answered. */
  watch(kind: CallKind, onLate: () => void): Timer {
    return deadline(this.#clock, this.#line(kind).usualMs, onLate)
  }

  /** Node `node` (its number) answered after `ms`. */
  answered(kind: CallKind, node: number, ms: number): void {
    const line = this.#line(kind)
    line.latencies[node]?.add(ms)
    const latest = line.latest[node]
    if (latest !== undefined) {
      latest.late = ms > line.usualMs ? latest.late + 1 : 0
      latest.atMs = this.#clock.monotonicMs()
    }
    if (++line.news < newsMax) return
    line.news = 0
    line.usualMs = usual(line.latencies)
  }

  /** Whether a node was late again and again with this kind; after `riakSlowMs` it may show that it no longer is. */
  isSlow(kind: CallKind, node: number): boolean {
    const latest = this.#lines.get(kind)?.latest[node]
    if (latest === undefined || latest.late < slowAfter) return false
    return this.#clock.monotonicMs() - latest.atMs < riakSlowMs
  }

  /** @param addresses - of the nodes, by their numbers. */
  times(addresses: readonly string[]): readonly NodeTimes[] {
    const of = (kind: CallKind, node: number): AnswerTimes | undefined => {
      const latency = this.#lines.get(kind)?.latencies[node]
      const [median, slow] = [latency?.within(0.5), latency?.within(0.95)]
      return median === undefined || slow === undefined ? undefined : { median, slow }
    }
    return addresses.map((address, node) => {
      const [reads, writes] = [of('get', node), of('put', node)]
      return { address, ...(reads && { reads }), ...(writes && { writes }) }
    })
  }

  /** Call this for each request that could be sent twice: the allowance grows by its share. */
  earn(): void {
    this.#saved = Math.min(riakHedgesMax, this.#saved + riakHedgePercent / 100)
  }

  /** Whether one more request may be sent twice; reduces the allowance if so. */
  mayAsk(): boolean {
    if (this.#saved < 1) return false
    this.#saved--
    return true
  }

  #line(kind: CallKind): Line {
    let line = this.#lines.get(kind)
    if (line === undefined) {
      line = {
        latencies: Array.from({ length: this.#nodeCount }, () => new Latency()),
        latest: Array.from({ length: this.#nodeCount }, () => ({ late: 0, atMs: 0 })),
        news: 0,
        usualMs: riakLateMsMax,
      }
      this.#lines.set(kind, line)
    }
    return line
  }
}

/** @returns the usual time, ms, of the median node (of two, the quicker one). */
function usual(latencies: readonly Latency[]): number {
  const known = latencies
    .map((latency) => latency.within(riakLatePercent / 100))
    .filter((ms) => ms !== undefined)
    .toSorted((a, b) => a - b)
  const middle = known[Math.floor((known.length - 1) / 2)] ?? riakLateMsMax
  return Math.min(riakLateMsMax, Math.max(riakLateMsMin, middle))
}

/** Steps for each doubling of the time. */
const stepsPerDoubling = 4
/** Shorter times are counted as this one, ms. */
const shortestMs = 0.25
/** Up to 0.25 ms · 2^(72/4), a minute. */
const stepCount = 73
const keptMax = 1_024
/** `within` needs so many answers. */
const keptMin = 16

/** How long recent answers took, in steps of 19 %. After `keptMax` answers all counts are halved. */
export class Latency {
  readonly #counts = new Float64Array(stepCount)
  #total = 0

  add(ms: number): void {
    const step = Math.ceil(stepsPerDoubling * Math.log2(ms / shortestMs))
    const at = Math.min(stepCount - 1, Math.max(0, step))
    this.#counts[at] = (this.#counts[at] ?? 0) + 1
    this.#total++
    if (this.#total < keptMax) return
    for (let i = 0; i < stepCount; i++) this.#counts[i] = (this.#counts[i] ?? 0) / 2
    this.#total /= 2
  }

  /** @param share - between 0 and 1. @returns ms in which that share of the answers came; undefined: too few yet. */
  within(share: number): number | undefined {
    if (this.#total < keptMin) return undefined
    let sum = 0
    for (let step = 0; step < stepCount; step++) {
      sum += this.#counts[step] ?? 0
      if (sum >= share * this.#total) return shortestMs * 2 ** (step / stepsPerDoubling)
    }
    return shortestMs * 2 ** ((stepCount - 1) / stepsPerDoubling)
  }
}
