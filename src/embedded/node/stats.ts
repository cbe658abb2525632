/**
 * The node's statistics, by Riak's names: totals, the last minute, and durations of requests.
 *
 * Statistics that this node does not measure are omitted rather than reported as zero.
 *
 * Source: basho/riak_kv src/riak_kv_stat.erl (folsom "slide" histograms over 60 s).
 */

import type { Clock } from '../../common/ports.ts'

const slots = 60
/** Eight buckets per power of two, so percentiles are accurate to within 9%. */
const stepsPerDoubling = 8
const buckets = 32 * stepsPerDoubling

function bucketIndex(value: number): number {
  if (value < 1) return 0
  return Math.min(buckets - 1, 1 + Math.floor(Math.log2(value) * stepsPerDoubling))
}

function bucketMiddle(bucket: number): number {
  return bucket === 0 ? 0 : Math.round(2 ** ((bucket - 0.5) / stepsPerDoubling))
}

interface Slot {
  second: number
  count: number
  sum: number
  max: number
  readonly histogram: Uint32Array
}

/** A histogram over a sliding 60-second window. */
class SlidingHistogram {
  private readonly clock: Clock
  private readonly ring: Slot[] = []
  total = 0

  constructor(clock: Clock) {
    this.clock = clock
  }

  add(value: number): void {
    const second = Math.floor(this.clock.monotonicMs() / 1_000)
    const index = second % slots
    let slot = this.ring[index]
    if (slot?.second !== second) {
      slot = { second, count: 0, sum: 0, max: 0, histogram: new Uint32Array(buckets) }
      this.ring[index] = slot
    }
    slot.count++
    slot.sum += value
    slot.max = Math.max(slot.max, value)
    const bucket = bucketIndex(value)
    slot.histogram[bucket] = (slot.histogram[bucket] ?? 0) + 1
    this.total++
  }

  private recent(): readonly Slot[] {
    const now = Math.floor(this.clock.monotonicMs() / 1_000)
    // Skips slots that were never written.
    return Object.values(this.ring).filter((slot) => slot.second > now - slots)
  }

  /** The number of samples in the last minute. */
  count(): number {
    return this.recent().reduce((count, slot) => count + slot.count, 0)
  }

  sum(): number {
    return this.recent().reduce((sum, slot) => sum + slot.sum, 0)
  }

  /** `{name}_mean`, `_median`, `_95`, `_99`, `_100` of the last minute. */
  summary(name: string): Record<string, number> {
    const recent = this.recent()
    const count = this.count()
    const merged = new Float64Array(buckets)
    for (const { histogram } of recent) {
      for (const [index, n] of histogram.entries())
        if (n > 0) merged[index] = (merged[index] ?? 0) + n
    }
    const max = recent.reduce((largest, slot) => Math.max(largest, slot.max), 0)
    const percentile = (fraction: number): number => {
      let remaining = Math.ceil(count * fraction)
      const index = merged.findIndex((n) => (remaining -= n) <= 0)
      return count === 0 ? 0 : Math.min(Math.round(max), bucketMiddle(index))
    }
    return {
      [`${name}_mean`]: count === 0 ? 0 : Math.round(this.sum() / count),
      [`${name}_median`]: percentile(0.5),
      [`${name}_95`]: percentile(0.95),
      [`${name}_99`]: percentile(0.99),
      [`${name}_100`]: Math.round(max),
    }
  }
}

/** The prefixes of Riak's statistic names. */
type Measure =
  | `${'index_fsm' | Fsm}_time`
  | `${Fsm}_rejected`
  | `node_get_fsm_${'errors' | 'siblings'}`
  | `${'list_fsm' | 'pipeline'}_create`
  | `vnode_${'gets' | 'puts' | 'index_writes_postings'}`
  | 'pipeline_create_error'
  | 'precommit_fail'
  | 'read_repairs'

export type Fsm = 'node_get_fsm' | 'node_put_fsm'

export class NodeStats {
  /** In-flight operations. Riak calls a MapReduce job a pipeline. */
  readonly active: Record<Fsm | 'index_fsm' | 'list_fsm' | 'pipeline', number> = {
    index_fsm: 0,
    list_fsm: 0,
    node_get_fsm: 0,
    node_put_fsm: 0,
    pipeline: 0,
  }
  readonly #clock: Clock
  readonly #measures: { [M in Measure]?: SlidingHistogram } = {}

  constructor(clock: Clock) {
    this.#clock = clock
  }

  add(measure: Measure, value = 1): void {
    this.#histogram(measure).add(value)
  }

  /** @param startMs - a monotonic reading. */
  recordDuration(fsm: Fsm | 'index_fsm', startMs: number): void {
    this.add(`${fsm}_time`, (this.#clock.monotonicMs() - startMs) * 1_000)
  }

  report(): Record<string, number> {
    const { active } = this
    const summary = (measure: Measure): Record<string, number> =>
      this.#histogram(measure).summary(measure)
    const counts = (measure: Measure, name: string = measure): Record<string, number> => ({
      [name]: this.#histogram(measure).count(),
      [`${name}_total`]: this.#histogram(measure).total,
    })
    return {
      index_fsm_active: active.index_fsm,
      index_fsm_complete: this.#histogram('index_fsm_time').count(),
      ...summary('index_fsm_time'),
      list_fsm_active: active.list_fsm,
      ...counts('list_fsm_create'),
      node_get_fsm_active: active.node_get_fsm,
      ...counts('node_get_fsm_errors'),
      ...counts('node_get_fsm_rejected'),
      ...summary('node_get_fsm_siblings'),
      ...summary('node_get_fsm_time'),
      ...counts('node_get_fsm_time', 'node_gets'),
      node_put_fsm_active: active.node_put_fsm,
      ...counts('node_put_fsm_rejected'),
      ...summary('node_put_fsm_time'),
      ...counts('node_put_fsm_time', 'node_puts'),
      pipeline_active: active.pipeline,
      pipeline_create_count: this.#histogram('pipeline_create').total,
      pipeline_create_error_count: this.#histogram('pipeline_create_error').total,
      pipeline_create_error_one: this.#histogram('pipeline_create_error').count(),
      pipeline_create_one: this.#histogram('pipeline_create').count(),
      precommit_fail: this.#histogram('precommit_fail').total,
      ...counts('read_repairs'),
      ...counts('vnode_gets'),
      vnode_index_writes_postings: this.#histogram('vnode_index_writes_postings').sum(),
      ...counts('vnode_puts'),
    }
  }

  #histogram(measure: Measure): SlidingHistogram {
    return (this.#measures[measure] ??= new SlidingHistogram(this.#clock))
  }
}
