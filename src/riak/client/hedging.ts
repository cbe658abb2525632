/**
 * Decides when to hedge a request and how long to wait before a retry, so that requests stay fast while one node is slow
 * or hung, and a cluster whose nodes are all slow is not sent more work.
 *
 * A response is late once it exceeds the median node's `riakLatePercent` latency percentile for that kind of call. A
 * single slow node does not move this threshold.
 *
 * One token bucket is the budget for hedges and retries. It gains `riakHedgePercent` of a token with each request.
 *
 *                   some node is fast                  all nodes are slow
 *     hedge         takes a token                      never
 *     timeout       as requested; the retry is free    ten times the mean latency; the retry takes a token
 *     no tokens     no hedges                          calls wait for `maxTimeoutMs`
 *
 * The two cases differ in the responses that do arrive. With a hung node, a request gets a fast response or none, so a
 * retry helps. If every node responds slowly, a retry only adds load. The budget never prevents a retry: it delays the
 * timeout that causes one.
 *
 * Source: Dean, Barroso, "The Tail at Scale", CACM 56(2), 2013, "Hedged requests".
 */

import { limits } from '../../common/limits.ts'
import type { Clock, Timer } from '../../common/ports.ts'
import { callKinds, type CallKind, type LatencySummary, type NodeTimes } from '../riak-kv.ts'
import { deadline } from './connection.ts'
import type { Call } from './job.ts'

/** The latency percentile after which a response is late. */
const riakLatePercent = 90
/** The lower bound of the threshold, because this process may itself pause that long. */
export const riakLateMsMin = 25
/** The upper bound of the threshold. */
export const riakLateMsMax = 200
/** How long a repeatedly late node is deprioritised for that kind of call. */
export const riakSlowMs = 5_000
/** The percentage of requests that may be hedged or retried. */
const riakHedgePercent = 5
/** The burst size, enough for all requests in flight at a node that hangs. */
const riakHedgesMax = 64

/** The threshold is recalculated after this many responses. */
const recalculateEvery = 16
/** A node counts as slow after this many consecutive late responses. */
const slowAfter = 3
/** The weight of a response in its node's moving average. */
const meanWeight = 0.5
/** Longer latencies count as this much, so that the average recovers within a few responses. */
const meanSampleMsMax = 1_500
/** A node's average is discarded after this long without a response. */
const meanExpiryMs = 30_000
/** By Markov's inequality, at most a tenth of all latencies exceed ten times their mean. */
const timeoutFactor = 10

type TimedCall = Pick<Call, 'kind' | 'timeoutMs' | 'maxTimeoutMs'>

/** Whether this kind of call has uniform latency, so that a slow response indicates a slow node. */
export function tracksLatency(kind: CallKind): boolean {
  return kind === 'put' || callKinds[kind] === 'short read'
}

/** One node's latencies for one kind of call. */
interface NodeStats {
  readonly latencies: LatencyHistogram
  /** The number of consecutive late responses, and the time of the last response. */
  readonly latest: { late: number; atMs: number }
  /** The exponential moving average of the latency, and when it was last updated. */
  readonly mean: { ms: number; atMs: number }
}

/** Latency statistics for one kind of call. */
interface CallStats {
  /** By address. */
  readonly nodes: Map<string, NodeStats>
  /** Responses since the threshold was last calculated. */
  newSamples: number
  thresholdMs: number
}

const createCallStats = (): CallStats => ({
  nodes: new Map(),
  newSamples: 0,
  thresholdMs: riakLateMsMax,
})

const createNodeStats = (): NodeStats => ({
  latencies: new LatencyHistogram(),
  latest: { late: 0, atMs: 0 },
  mean: { ms: 0, atMs: -Infinity },
})

export class HedgingPolicy {
  readonly #clock: Clock
  readonly #statsByKind = new Map<CallKind, CallStats>()
  #tokens: number = riakHedgesMax

  constructor(clock: Clock) {
    this.#clock = clock
  }

  /** Forgets all other nodes, whose latencies would otherwise affect the threshold for ever. */
  retain(addresses: readonly string[]): void {
    for (const { nodes } of this.#statsByKind.values())
      for (const node of nodes.keys()) if (!addresses.includes(node)) nodes.delete(node)
  }

  /** Call this when sending a request, and cancel the timer when the response arrives. */
  watch(kind: CallKind, onLate: () => void): Timer {
    return deadline(this.#clock, this.#getStats(kind).thresholdMs, onLate)
  }

  /** @param node - the node's address. */
  recordLatency(kind: CallKind, node: string, ms: number): void {
    const stats = this.#getStats(kind)
    const { latencies, latest } = this.#getNodeStats(kind, node)
    latencies.add(ms)
    this.#updateMean(kind, node, ms)
    latest.late = ms > stats.thresholdMs ? latest.late + 1 : 0
    latest.atMs = this.#clock.monotonicMs()
    if (++stats.newSamples < recalculateEvery) return
    stats.newSamples = 0
    stats.thresholdMs = computeThreshold(stats)
  }

  /** Charges the caller's retry to the budget, or counts a timeout that is not retried as a slow response. */
  recordTimeout({ kind, timeoutMs, maxTimeoutMs = 0 }: TimedCall, node: string): void {
    if (maxTimeoutMs > timeoutMs) {
      // A node that still seems fast attracts every first attempt, so it may never get to send a slow response.
      const { mean } = this.#getNodeStats(kind, node)
      if (mean.ms <= riakLateMsMax) mean.atMs = -Infinity
      if (this.#slowClusterMs(kind) !== undefined) this.#tokens = Math.max(0, this.#tokens - 1)
    } else if (timeoutMs >= limits.riakTimeoutMsDefault) {
      // Otherwise a cluster that is slower than every timeout would never count as slow.
      this.#updateMean(kind, node, timeoutMs)
    }
  }

  /** The timeout for a call that is submitted now. */
  chooseTimeoutMs({ kind, timeoutMs, maxTimeoutMs = 0 }: TimedCall): number {
    const meanMs = maxTimeoutMs > timeoutMs ? this.#slowClusterMs(kind) : undefined
    if (meanMs === undefined) return timeoutMs
    if (this.#tokens < 1) return maxTimeoutMs
    return Math.min(maxTimeoutMs, Math.max(timeoutMs, Math.ceil(timeoutFactor * meanMs)))
  }

  /** Whether a node has been repeatedly late with this kind of call. Expires after `riakSlowMs`. */
  isSlow(kind: CallKind, node: string): boolean {
    const latest = this.#statsByKind.get(kind)?.nodes.get(node)?.latest
    if (latest === undefined || latest.late < slowAfter) return false
    return this.#clock.monotonicMs() - latest.atMs < riakSlowMs
  }

  times(addresses: readonly string[]): readonly NodeTimes[] {
    const summarise = (kind: CallKind, node: string): LatencySummary | undefined => {
      const latency = this.#statsByKind.get(kind)?.nodes.get(node)?.latencies
      const median = latency?.quantile(0.5)
      const slow = latency?.quantile(0.95)
      return median === undefined || slow === undefined ? undefined : { median, slow }
    }
    return addresses.map((address) => {
      const reads = summarise('get', address)
      const writes = summarise('put', address)
      return { address, ...(reads && { reads }), ...(writes && { writes }) }
    })
  }

  /** Refills the token bucket. Call it for every request that could be hedged or retried. */
  refill(): void {
    this.#tokens = Math.min(riakHedgesMax, this.#tokens + riakHedgePercent / 100)
  }

  /** Takes a token for one hedged request. Returns false if the budget does not allow it. */
  tryAcquire(kind: CallKind): boolean {
    // Index queries can be slow on a healthy cluster, so gets decide for all reads.
    const isClusterSlow = this.#slowClusterMs(kind === 'put' ? 'put' : 'get') !== undefined
    if (isClusterSlow || this.#tokens < 1) return false
    this.#tokens--
    return true
  }

  #updateMean(kind: CallKind, node: string, ms: number): void {
    const { mean } = this.#getNodeStats(kind, node)
    const nowMs = this.#clock.monotonicMs()
    const beforeMs = nowMs - mean.atMs < meanExpiryMs ? mean.ms : 0
    mean.ms = beforeMs + meanWeight * (Math.min(ms, meanSampleMsMax) - beforeMs)
    mean.atMs = nowMs
  }

  /** The mean latency of the fastest node that has responded recently, if even that node is slow. */
  #slowClusterMs(kind: CallKind): number | undefined {
    const nowMs = this.#clock.monotonicMs()
    let fastestMs: number | undefined
    for (const { mean } of this.#getStats(kind).nodes.values()) {
      const { ms, atMs } = mean
      if (nowMs - atMs >= meanExpiryMs) continue
      if (ms <= riakLateMsMax) return undefined
      fastestMs = Math.min(fastestMs ?? ms, ms)
    }
    return fastestMs
  }

  #getStats(kind: CallKind): CallStats {
    return this.#statsByKind.getOrInsertComputed(kind, createCallStats)
  }

  #getNodeStats(kind: CallKind, node: string): NodeStats {
    return this.#getStats(kind).nodes.getOrInsertComputed(node, createNodeStats)
  }
}

/** The median node's latency percentile, in ms. With two nodes, the faster one is used. */
function computeThreshold({ nodes }: CallStats): number {
  const known = [...nodes.values()]
    .map(({ latencies }) => latencies.quantile(riakLatePercent / 100))
    .filter((ms) => ms !== undefined)
    .toSorted((a, b) => a - b)
  const median = known[Math.floor((known.length - 1) / 2)] ?? riakLateMsMax
  return Math.min(riakLateMsMax, Math.max(riakLateMsMin, median))
}

/** Histogram buckets per doubling of the latency. */
const stepsPerDoubling = 4
/** The upper bound of the first bucket. */
const shortestMs = 0.25
/** Up to 0.25 ms · 2^(72/4), a minute. */
const stepCount = 73
const samplesMax = 1_024
/** The minimum number of samples for `quantile`. */
const samplesMin = 16

/** A log-scale histogram with buckets 19% apart. Counts are halved after `samplesMax` samples, so old data decays. */
export class LatencyHistogram {
  readonly #counts = new Float64Array(stepCount)
  #total = 0

  add(ms: number): void {
    const step = Math.ceil(stepsPerDoubling * Math.log2(ms / shortestMs))
    const index = Math.min(stepCount - 1, Math.max(0, step))
    this.#counts[index] = (this.#counts[index] ?? 0) + 1
    this.#total++
    if (this.#total < samplesMax) return
    for (let i = 0; i < stepCount; i++) this.#counts[i] = (this.#counts[i] ?? 0) / 2
    this.#total /= 2
  }

  /**
   * @param share - between 0 and 1.
   * @returns the latency in ms, or undefined if there are too few samples.
   */
  quantile(share: number): number | undefined {
    if (this.#total < samplesMin) return undefined
    let sum = 0
    for (let step = 0; step < stepCount; step++) {
      sum += this.#counts[step] ?? 0
      if (sum >= share * this.#total) return shortestMs * 2 ** (step / stepsPerDoubling)
    }
    return shortestMs * 2 ** ((stepCount - 1) / stepsPerDoubling)
  }
}
