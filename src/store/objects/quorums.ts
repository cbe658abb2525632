/**
 * The quorums and timeouts for each type of read and write.
 *
 * `pr` and `pw` fail requests while primaries are down, when the store must stay available. They are used only if the
 * caller sets them, to confirm "not found", and in the first attempt to claim a lease. Even `pr=all` proves nothing while
 * handoff may be pending (measured on Riak 3.2.3).
 *
 * The timeouts assume that responses take milliseconds. While all nodes are slow, the client raises them up to
 * `maxTimeoutMs`, so that one attempt suffices (`../../riak/client/hedging.ts`).
 */

import { OperationError, StoreError, type StoreErrorCode } from '../../common/errors.ts'
import { limits } from '../../common/limits.ts'
import type { GetOptions, PutOptions } from '../../riak/riak-kv.ts'
import type { ReadTuning, WriteTuning } from '../blog/blog.ts'

/** After this timeout, a quorum write is retried with w=dw=1. */
const quorumWriteTimeoutMs = 1_000
/** The final attempt waits longer than a read, so that a busy disk does not fail an edit. */
export const lastWriteTimeoutMs = 15_000
/** After this timeout, a quorum read before a write is retried with r=1. */
const quorumReadTimeoutMs = 1_000
/** Timeout of r=1 reads for pages and for objects that usually do not exist. */
const anyVnodeTimeoutMs = 1_000
/** Timeout for querying all vnodes after a quorum finds nothing. */
const absenceTimeoutMs = 500
/** After a recent timeout, this caps every request that has a lower-quorum fallback. */
const shortTimeoutMs = 400
/**
 * How long a page waits for all vnodes while replicas may be stale. After a timeout, pages briefly skip that attempt.
 */
const allForPageTimeoutMs = 100

export type ReadPurpose =
  /** A public page. The first vnode that has the object is enough. */
  | 'page'
  /**
   * The object usually does not exist and a false "not found" is harmless, because writes merge and settings have
   * defaults. A timeout counts as "not found".
   */
  | 'expectAbsent'
  /** A public page while nodes are down or recovering, when some vnodes are stale. */
  | 'unsettledPage'
  /** A read for an editor, or before a write: must find everything that a quorum has acknowledged. */
  | 'edit'
  /** Like `edit`, before a write that merges safely even after a false "not found". */
  | 'merge'
  /** Like `edit`, but always waits for every reachable replica, because handoff may take any time. */
  | 'latest'
  /** Like `latest`, before sending a newsletter. Weaker evidence confirms a value that is found (`chooseMailQuorum`). */
  | 'mail'
  /** Like `merge`, but first tries a quorum of primaries, which overlaps that of every `primaryWrite`. */
  | 'claim'

/** The reads that try to confirm a value. */
export type ConfirmingPurpose = Extract<ReadPurpose, 'latest' | 'mail'>

export interface ReadPlan {
  /** Tried before all others. It may fail for as long as a node is down. */
  readonly preferred?: GetOptions
  /** Tried first while vnodes may be stale, waiting for all of them. Skipped after a recent timeout. */
  readonly ifStale?: GetOptions
  readonly first: GetOptions
  /** Skips `first` if it timed out recently. A page reads ten objects and would otherwise wait ten times. */
  readonly failsFast?: boolean
  /** The last resort, if an earlier attempt failed and none found the object. */
  readonly ifFailed?: GetOptions
  /** Accepts the first "not found". Otherwise absence is confirmed with `allPrimaries` or `everyVnode`. */
  readonly mayMiss?: boolean
  /** A timeout counts as "not found". */
  readonly isBestEffort?: boolean
}

const oneVnode: GetOptions = { r: 1, notFoundOk: false }
// A vnode that has the object responds within milliseconds, so do not wait long for an unresponsive one.
export const everyVnode: GetOptions = {
  ...oneVnode,
  timeoutMs: absenceTimeoutMs,
  everywhere: true,
}
const anyVnode: GetOptions = { ...oneVnode, timeoutMs: anyVnodeTimeoutMs }
/**
 * Two of three replicas can share a node, because no ring divides evenly by three ("Not all replicas will be on
 * distinct nodes"). If that node was restored from a backup, a quorum can be stale. Riak then drops the following
 * write, whose counter the third replica has already seen.
 */
const allVnodes: GetOptions = {
  r: 'all',
  notFoundOk: true,
  timeoutMs: absenceTimeoutMs,
  everywhere: true,
}

/** With `notfound_ok=false`, Riak would report "not found" without checking how many primaries responded. */
export const allPrimaries: GetOptions = {
  r: 'all',
  pr: 'all',
  notFoundOk: true,
  timeoutMs: absenceTimeoutMs,
}

/** Like `allPrimaries`, for a write that has a fallback and must not wait long for an unresponsive primary. */
export const allPrimariesBriefly: GetOptions = { ...allPrimaries, timeoutMs: allForPageTimeoutMs }

/** For reads with `pr`, which fail immediately if Riak knows that too many primaries are down. */
export const primaryVnodes: GetOptions = { ...everyVnode, notFoundOk: true }

// A quorum sees every acknowledged write while its vnodes are up. It fails with two of three nodes down, and may return
// a false "not found" just after they recover. The last attempt accepts any response and uses the full request timeout,
// so that saves on a busy cluster can still read their post.
const edit: ReadPlan = {
  ifStale: allVnodes,
  first: { r: 'quorum', notFoundOk: true, timeoutMs: quorumReadTimeoutMs },
  ifFailed: { r: 1, notFoundOk: true, everywhere: true },
}

const readPlans: Readonly<Record<ReadPurpose, ReadPlan>> = {
  // A recovered vnode may be empty. With notfound_ok=false its "not found" does not count towards r, so the read
  // continues until one vnode has the object or two lack it. Without basic_quorum, it would wait for an unresponsive
  // third.
  page: { first: { ...oneVnode, basicQuorum: true } },
  expectAbsent: {
    ifStale: { ...oneVnode, timeoutMs: allForPageTimeoutMs },
    first: { ...anyVnode, basicQuorum: true },
    isBestEffort: true,
  },
  // A recovered node responds as fast as the others but with stale values, so read a quorum. If that times out, any
  // vnode with the object is enough.
  unsettledPage: {
    ifStale: { ...allVnodes, timeoutMs: allForPageTimeoutMs },
    first: { r: 'quorum', notFoundOk: true, timeoutMs: limits.unsettledReadTimeoutMs },
    failsFast: true,
    ifFailed: anyVnode,
  },
  edit,
  latest: edit,
  mail: edit,
  merge: { ...edit, mayMiss: true },
  claim: { ...edit, mayMiss: true, preferred: { ...edit.first, pr: 'quorum' } },
}

export interface PutTuning extends WriteTuning {
  /** Tried before the usual attempts. Its failure is not recorded as a fault. */
  readonly preferred?: PutOptions
}

/** It fails for as long as a node with two of the key's primaries is down, which is no sign of a new failure. */
export const primaryWrite: PutOptions = {
  w: 'quorum',
  pw: 'quorum',
  timeoutMs: quorumWriteTimeoutMs,
}

/** A quorum can be two vnodes of one node, which may crash before it has sent the write to the third. */
export const allVnodesWrite: PutOptions = { w: 'all', timeoutMs: shortTimeoutMs }

const writePlan: readonly PutOptions[] = [
  // Two of three vnodes acknowledge. They share a disk if the ring or a fallback puts both on one node.
  { w: 'quorum', timeoutMs: quorumWriteTimeoutMs },
  // One vnode is enough to accept an edit. Resending the same bytes is harmless if an earlier attempt was stored.
  // `pw=0` overrides a `pw` of the bucket type, which a partition may not meet.
  { w: 1, dw: 1, pw: 0, timeoutMs: quorumWriteTimeoutMs },
  // The node may have forwarded the write to an unresponsive coordinator, and waits longer for it than the timeouts
  // above.
  { w: 1, dw: 1, pw: 0, timeoutMs: lastWriteTimeoutMs },
]

export function hasReadQuorum(tuning: ReadTuning | undefined): boolean {
  return (tuning?.r ?? tuning?.pr) !== undefined
}

/**
 * Whether the caller set a write quorum. Such a write is sent even if its value is already stored, because that value
 * may come from an earlier attempt that did not meet the quorum.
 */
export function hasWriteQuorum(tuning: WriteTuning | undefined): boolean {
  return (tuning?.w ?? tuning?.dw ?? tuning?.pw) !== undefined
}

/** An explicit `r` or `pr` gives a single attempt with that quorum, which fails if it is not met. */
export function planRead(purpose: ReadPurpose, tuning: ReadTuning = {}): ReadPlan {
  const plan = readPlans[purpose]
  if (!hasReadQuorum(tuning)) return plan
  const { r = 'quorum', pr } = tuning
  const { notFoundOk } = plan.first
  const first = {
    r,
    ...(pr === undefined ? {} : { pr }),
    ...(notFoundOk === undefined ? {} : { notFoundOk }),
  }
  return { first, mayMiss: true }
}

/**
 * The attempts for a write, in order. An explicit `w`, `dw` or `pw` gives a single attempt, which fails with an
 * indefinite outcome if the quorum is not met.
 */
export function planWrite(tuning: PutTuning = {}): readonly PutOptions[] {
  if (!hasWriteQuorum(tuning))
    return tuning.preferred ? [tuning.preferred, ...writePlan] : writePlan
  const { w = 'quorum', dw, pw } = tuning
  return [{ w, ...(dw === undefined ? {} : { dw }), ...(pw === undefined ? {} : { pw }) }]
}

/** Caps the timeout while a vnode is unresponsive. Healthy ones respond within milliseconds. */
export function withShortTimeout<T extends GetOptions | PutOptions>(options: T): T {
  const { timeoutMs = 0 } = options
  return timeoutMs > shortTimeoutMs ? { ...options, timeoutMs: shortTimeoutMs } : options
}

/** Whether a request with fewer vnodes, or through another node, might succeed. */
export function isRetryableError(error: unknown): boolean {
  if (!(error instanceof StoreError)) return false
  return retryableCodes.has(error.code)
}

const retryableCodes: ReadonlySet<StoreErrorCode> = new Set([
  'BLOG_QUORUM_UNMET',
  'BLOG_TIMEOUT',
  'BLOG_UNAVAILABLE',
  'BLOG_OVERLOADED',
])

export function isTimeout(error: unknown): boolean {
  return error instanceof StoreError && error.code === 'BLOG_TIMEOUT'
}

/** Whether a request failed because too few vnodes responded in time. */
export function isTimeoutOrUnmetQuorum(error: unknown): boolean {
  if (!(error instanceof StoreError)) return false
  return error.code === 'BLOG_TIMEOUT' || error.code === 'BLOG_QUORUM_UNMET'
}

/** Options that steer a retry away from the node that failed. */
export function avoidFailedNode(error: unknown): { readonly avoid?: string } {
  const node = error instanceof StoreError ? error.node : undefined
  return node === undefined ? {} : { avoid: node }
}

/** Returns the second error, marked indefinite if the first attempt may have been stored. */
export function preserveIndefinite(first: unknown, second: unknown): unknown {
  const mayBeStored = first instanceof StoreError && first.outcome === 'indefinite'
  if (!mayBeStored || !(second instanceof StoreError) || second.outcome === 'indefinite') {
    return second
  }
  const { code, message, node } = second
  return new OperationError(code, message, 'indefinite', { cause: second, node })
}
