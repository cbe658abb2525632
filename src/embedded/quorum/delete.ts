/**
 * A delete writes a tombstone, then reads all replicas, which reaps the tombstone if every primary has it.
 *
 *     clock given? ─no─▶ get (r, pr) ─▶ clock ─▶ put tombstone (w, pw, dw) ─▶ reply ─2 ms▶ get R=all
 *
 * Invariant: a delete removes only the values its vector clock has seen. Concurrent writes survive.
 *
 * Source: basho/riak_kv src/riak_kv_delete.erl.
 */

import type { Vclock } from '../objects/vclock.ts'
import type { BucketSettings } from '../ring/bucket-props.ts'
import type {
  NodeDeleteOptions,
  NodeGetOptions,
  NodeGetResult,
  NodePutOptions,
} from '../objects/requests.ts'
import { resolveN, resolveQuorum } from './request.ts'

/** Riak waits this long between the tombstone and the read that may reap it. */
export const tombstonePauseMs = 2

export interface DeleteSteps {
  get(options: NodeGetOptions): Promise<NodeGetResult>
  putTombstone(vclock: Vclock, options: NodePutOptions): Promise<void>
  /** Schedules a background read of all replicas. */
  reapSoon(options: NodeGetOptions): void
}

/**
 * `rw` is the default for `w`, and also for `r` unless `w` is given. An oversized quorum is rejected only when it is
 * used, so not if there is nothing to delete.
 *
 * @param vclock - the client's decoded vector clock. If absent, the object is read first.
 * @returns `notfound` if there was nothing to delete, in which case no tombstone is written.
 * @throws RiakError
 */
export async function runDelete(
  steps: DeleteSteps,
  settings: BucketSettings,
  vclock: Vclock | undefined,
  options: NodeDeleteOptions,
): Promise<'deleted' | 'notfound'> {
  const { r, w, pr, pw, dw, nVal, sloppyQuorum, timeoutMs = 0 } = options
  const rw = resolveQuorum('rw', options.rw, settings, resolveN(nVal, settings))
  // For a delete, a timeout of 0 is treated as unset.
  const shared = { timeoutMs: timeoutMs <= 0 ? undefined : timeoutMs, sloppyQuorum, nVal }
  let clock = vclock
  if (clock === undefined) {
    const found = await steps.get({ ...shared, r: r ?? (w === undefined ? rw : undefined), pr })
    if (found.kind !== 'found') return 'notfound'
    clock = found.object.vclock
  }
  await steps.putTombstone(clock, { ...shared, w: w ?? rw, pw, dw })
  steps.reapSoon({ ...shared, r: 'all' })
  return 'deleted'
}
