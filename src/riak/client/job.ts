/** The dispatcher's state for a call and its attempts. */

import { OperationError, type StoreError, type StoreErrorCode } from '../../common/errors.ts'
import type { Timer } from '../../common/ports.ts'
import { callKinds, type CallKind } from '../riak-kv.ts'
import type { PooledConnection, PbRequest } from './connection.ts'
import type { NodePool } from './node-pool.ts'

/** Extra time after a call's timeout, so that Riak's own timeout error can arrive. */
export const riakGraceMs = 500

export interface Call<T = unknown> {
  readonly kind: CallKind
  /** The timeout for Riak, ms; the call ends at most `riakGraceMs` later. */
  readonly timeoutMs: number
  /** The longest timeout while all nodes are slow. Set for calls that the caller retries after a timeout. */
  readonly maxTimeoutMs?: number | undefined
  /** Whether the call is idempotent. */
  readonly isRepeatable: boolean
  /** The approximate memory it holds while queued. */
  readonly bytes: number
  /** The address of a node to use only if no other is free. */
  readonly avoid?: string | undefined
  /** On "not found" or an unmet quorum, try each remaining node in turn. */
  readonly everywhere?: boolean | undefined
  /** As in `GetOptions`. */
  readonly skipsMembershipCheck?: boolean | undefined
  /** As in `GetOptions`. */
  readonly isBulk?: boolean | undefined
  /** The names of the preferred nodes, which own the object's replicas. */
  readonly owners?: readonly string[] | undefined
  /** Looks up `owners` before a write is hedged. */
  readonly findOwners?: (() => Promise<Call['owners']>) | undefined
  /**
   * Builds the request for one attempt.
   * @param timeoutMs - the remaining time.
   * @throws for unsupported options.
   */
  readonly request: (timeoutMs: number) => PbRequest<T>
}

/** One attempt at a call, on one node. */
export interface Attempt {
  readonly job: Job
  readonly pool: NodePool
  readonly sentMs: number
  link?: PooledConnection
  /** Fires when the response is overdue. */
  hedgeTimer?: Timer
  isLate: boolean
}

export type Result = { readonly value: unknown } | { readonly error: StoreError }

/** The rank of a node to avoid, after all slow nodes. */
export const lastRank: number = Number.MAX_SAFE_INTEGER

/** A submitted call and its progress. */
export class Job {
  readonly call: Call
  readonly deadlineMs: number
  readonly settle: (result: Result) => void
  deadline: Timer | undefined
  state: 'waiting' | 'in flight' | 'settled' = 'waiting'
  /** Limits the wait for an alternative to the avoided node. Set only once. */
  parkTimer: Timer | undefined
  /** Limits the wait while all nodes are down. */
  probeTimer: Timer | undefined
  attempts = 0
  /** Attempts still awaiting a response (at most two), even after the call has settled. */
  pendingAttempts: readonly Attempt[] = []
  /** The first error, held while a hedged attempt may still succeed. */
  error: StoreError | undefined
  /** The node of the latest attempt. */
  pool: NodePool | undefined
  owners: Call['owners']
  /** Nodes that could not serve the call. */
  readonly #missedBy: NodePool[] = []

  constructor(call: Call, deadlineMs: number, settle: Job['settle']) {
    this.call = call
    this.owners = call.owners
    this.deadlineMs = deadlineMs
    this.settle = settle
  }

  /** Ranks a node for this job. Lower is better, and 0 is ideal. */
  rank(pool: NodePool, isSlow: boolean): number {
    const { owners, call } = this
    const late = pool.lateCount + (isSlow ? 1 : 0)
    const isOwner = owners?.includes(pool.membershipCheck?.node ?? '') === true
    const isAvoided = pool.name === call.avoid
    if (pool === this.pool || this.#missedBy.includes(pool) || (isAvoided && !isOwner))
      return lastRank
    if (owners === undefined) return late
    // Prefer an owner even if it is slow: it may just be waiting for other owners, and only it can store the write
    // immediately.
    return (isOwner ? Number(isAvoided) : 2) + late / (late + 1)
  }

  /**
   * Records that a node could not serve the call.
   * @returns whether to try another.
   */
  recordMiss(pool: NodePool, pools: readonly NodePool[]): boolean {
    // A node is tried twice only if all others were busy.
    if (this.#missedBy.includes(pool)) return false
    this.#missedBy.push(pool)
    this.attempts--
    return pools.some((other) => other.isUp && !this.#missedBy.includes(other))
  }

  /** The outcome is `definite` if nothing was sent, and for reads. */
  failure(code: StoreErrorCode, reason: string): StoreError {
    const { kind } = this.call
    const outcome = this.attempts > 0 && callKinds[kind] === 'write' ? 'indefinite' : 'definite'
    return new OperationError(code, `${kind}: ${reason}`, outcome, { node: this.pool?.name })
  }
}
