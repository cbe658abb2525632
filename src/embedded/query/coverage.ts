/**
 * Coverage queries: lists keys and buckets by folding over the vnodes of a coverage plan.
 *
 *     plan ──▶ fold of vnode ──▶ is the key's first primary this vnode's? ──▶ batch ──▶ client
 *
 * Invariants: each key is returned once, even after the bucket's N has changed; at most one batch is read ahead of the
 * consumer.
 *
 * Source: basho/riak_kv src/riak_kv_keys_fsm.erl, riak_kv_buckets_fsm.erl, riak_kv_coverage_filter.erl.
 */

import { noBytes, latin1 } from '../../common/encoding/bytes.ts'
import type { Clock } from '../../common/ports.ts'
import type { BucketSettings } from '../ring/bucket-props.ts'
import { firstPrimary, hashKey, type IsUp } from '../ring/preflist.ts'
import { noSuchType } from '../ring/buckets.ts'
import { RiakError, type BucketId, type ListOptions } from '../objects/requests.ts'
import type { Cluster } from '../quorum/request.ts'
import type { VnodeFolds } from '../vnode/vnode-transport.ts'
import { planCoverage, type CoveringVnode } from './coverage-plan.ts'

export interface QueryDeps {
  readonly cluster: Cluster
  readonly folds: VnodeFolds
  readonly clock: Clock
  /** Whether a node is up and has all its replicas. Defaults to `cluster.isUp`. */
  readonly isCovering?: IsUp | undefined
}

/** Keys per batch, which comes to a few kilobytes. */
export const batchSize = 100

/** Riak's default for listings, 5 minutes. */
export const listTimeoutMsDefault = 300_000

/** Ends a query that takes too long; checked between its steps. */
export class Deadline {
  private readonly clock: Clock
  private readonly endsAtMs: number

  /** @param timeoutMs - 0 or undefined disables the timeout. */
  constructor(clock: Clock, timeoutMs: number | undefined) {
    this.clock = clock
    this.endsAtMs =
      timeoutMs === undefined || timeoutMs === 0 ? Infinity : clock.monotonicMs() + timeoutMs
  }

  /** @throws RiakError `timeout`. */
  check(): void {
    if (this.clock.monotonicMs() >= this.endsAtMs) throw new RiakError('timeout')
  }
}

/**
 * Applies an overall timeout to a stream.
 * @param timeoutMs - 0 or undefined disables it.
 * @throws RiakError `timeout`.
 */
export async function* withStreamTimeout<T, R>(
  clock: Clock,
  timeoutMs: number | undefined,
  batches: AsyncGenerator<T, R, undefined>,
): AsyncGenerator<T, R, undefined> {
  if (timeoutMs === undefined || timeoutMs === 0) return yield* batches
  // Replaced for each batch. Racing against one long-lived promise would retain every batch until it settled.
  let onTimeout = (): void => undefined
  let timedOut = false
  const timer = clock.after(timeoutMs, () => {
    timedOut = true
    onTimeout()
  })
  const next = (): Promise<IteratorResult<T, R>> =>
    new Promise((resolve, reject) => {
      onTimeout = () => reject(new RiakError('timeout'))
      if (timedOut) onTimeout()
      else batches.next().then(resolve, reject)
    })
  try {
    for (;;) {
      const step = await next()
      if (step.done === true) return step.value
      yield step.value
    }
  } finally {
    timer.cancel()
    // Not awaited: the vnode may hang.
    batches.return(undefined as never).catch(() => undefined)
  }
}

/** @throws RiakError if the bucket type is unknown. */
export function settingsFor(deps: QueryDeps, of: BucketId): BucketSettings {
  const settings = deps.cluster.buckets.settings(of)
  if (settings === undefined) throw noSuchType(of.type)
  return settings
}

/** @throws RiakError if the available nodes do not cover every partition. */
export function coverageFor(deps: QueryDeps, n: number): readonly CoveringVnode[] {
  const { ring, isUp } = deps.cluster
  const { isCovering = isUp } = deps
  const plan = planCoverage(ring, n, isCovering)
  if (plan === undefined) throw new RiakError('insufficient_vnodes_available')
  return plan
}

/** Whether the plan reads this key from this vnode. */
export function isCovered(
  deps: QueryDeps,
  of: BucketId,
  settings: BucketSettings,
  covered: CoveringVnode,
): (key: Uint8Array) => boolean {
  const { size } = deps.cluster.ring
  return (key) => covered.firsts.has(firstPrimary(hashKey(of, key, settings.keyFun), size))
}

/** Lists each key in a bucket once, unordered. Includes tombstones that have not been reaped. */
export async function* listKeys(
  deps: QueryDeps,
  of: BucketId,
  options: ListOptions,
): AsyncGenerator<readonly Uint8Array[], undefined, undefined> {
  const settings = settingsFor(deps, of)
  const deadline = new Deadline(deps.clock, options.timeoutMs ?? listTimeoutMsDefault)
  for (const covered of coverageFor(deps, settings.nVal)) {
    const coversKey = isCovered(deps, of, settings, covered)
    for await (const batch of inBatches(
      deps.folds.keys(covered.vnode, { of }),
      batchSize,
      coversKey,
    )) {
      yield batch
      deadline.check()
    }
    deadline.check()
  }
}

/** Groups items into non-empty batches. */
export async function* inBatches<T>(
  items: AsyncIterable<T>,
  size: number,
  isWanted: (item: T) => boolean = () => true,
): AsyncGenerator<T[], undefined, undefined> {
  let batch: T[] = []
  for await (const item of items) {
    if (isWanted(item)) batch.push(item)
    if (batch.length < size) continue
    yield batch
    batch = []
  }
  if (batch.length > 0) yield batch
}

/** Lists each non-empty bucket of a type once. It queries all live vnodes, because buckets may differ in N. */
export async function* listBuckets(
  deps: QueryDeps,
  type: Uint8Array,
  options: ListOptions,
): AsyncGenerator<readonly Uint8Array[], undefined, undefined> {
  settingsFor(deps, { type, bucket: noBytes })
  const deadline = new Deadline(deps.clock, options.timeoutMs ?? listTimeoutMsDefault)
  const visited = new Set<string>()
  const { ring, isUp } = deps.cluster
  for (const [partition, node] of ring.owners.entries()) {
    if (!isUp(node)) continue
    const fresh: Uint8Array[] = []
    for await (const bucket of deps.folds.buckets({ partition, node }, { type })) {
      const id = latin1(bucket)
      if (visited.has(id)) continue
      visited.add(id)
      fresh.push(bucket)
    }
    if (fresh.length > 0) yield fresh
    deadline.check()
  }
}
