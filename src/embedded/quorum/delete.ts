/**
 * A delete: a put of a tombstone over what is there, then a read of all replicas, which reaps the
 * tombstone if every primary holds it.
 *
 *     clock given? ─no─▶ get (r, pr) ─▶ clock ─▶ put tombstone (w, pw, dw) ─▶ reply ─2 ms▶ get R=all
 *
 * Invariant: a delete covers only what its clock has seen; what was written beside it survives.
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
  /** Starts a read of all replicas later; nobody waits for it. */
  reapSoon(options: NodeGetOptions): void
}

/**
 * `rw` stands for `r` and `w` where the request does not name them, but not for `r` beside a
 * `w`. A quorum that is too large is refused only when it is used: not where nothing is found to delete.
 *
 * @param vclock - the client's clock, decoded; absent: the clock of what a read finds.
 * @returns `notfound` where there was nothing to delete: no tombstone is written then.
 * @throws RiakError in Riak's words.
 */
export async function runDelete(
  steps: DeleteSteps,
  settings: BucketSettings,
  vclock: Vclock | undefined,
  options: NodeDeleteOptions,
): Promise<'deleted' | 'notfound'> {
  const { r, w, pr, pw, dw, nVal, sloppyQuorum, timeoutMs = 0 } = options
  const rw = resolveQuorum('rw', options.rw, settings, resolveN(nVal, settings))
  // A timeout of 0 means none for a delete.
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
