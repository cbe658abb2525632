/** The dispatcher's record of a call and of its tries: each try sends it to one node. */

import { OperationError, type StoreError, type StoreErrorCode } from '../../kernel/errors.ts'
import type { Timer } from '../../kernel/ports.ts'
import { callKinds, type CallKind } from '../riak-kv.ts'
import type { Link, PbRequest } from './connection.ts'
import type { NodePool } from './node-pool.ts'

export interface Call<T = unknown> {
  readonly kind: CallKind
  /** The timeout for Riak, ms; the call ends at most `riakGraceMs` later. */
  readonly timeoutMs: number
  /** It may be sent twice without harm. */
  readonly isRepeatable: boolean
  /** Memory that it needs while it waits, roughly. */
  readonly bytes: number
  /** Address of a node that is asked only if no other is free. */
  readonly avoid?: string | undefined
  /** A read that finds nothing, or too few vnodes, goes on to the next node, until each has been asked. */
  readonly everywhere?: boolean | undefined
  /** Names of the nodes that store the object, if one of them should be asked. */
  readonly owners?: readonly string[] | undefined
  /** Made anew for each try. @param timeoutMs - the time that is left. @throws for options that cannot be sent. */
  readonly request: (timeoutMs: number) => PbRequest<T>
}

/** A call at one node. */
export interface Try {
  readonly job: Job
  readonly pool: NodePool
  readonly sentMs: number
  link?: Link
  /** Runs until its answer is late. */
  watch?: Timer
  isLate: boolean
}

export type Result = { readonly value: unknown } | { readonly error: StoreError }

/** The rank of a node that a job should avoid: behind all nodes with late answers. */
export const lastRank: number = Number.MAX_SAFE_INTEGER

/** A call that was submitted, and how far it is. */
export class Job {
  readonly call: Call
  readonly deadlineMs: number
  readonly settle: (result: Result) => void
  deadline: Timer | undefined
  state: 'waiting' | 'in flight' | 'settled' = 'waiting'
  /** Limits the wait for another node than the one to avoid; set once. */
  parking: Timer | undefined
  /** Limits the wait for a node while none answers. */
  lastChance: Timer | undefined
  attempts = 0
  /** Tries without an answer yet, at most two; also after the call is settled. */
  tries: readonly Try[] = []
  /** The error of one of two nodes, while the other may still have a value. */
  error: StoreError | undefined
  /** The node of its last try. */
  pool: NodePool | undefined
  /** Nodes that cannot answer it. */
  readonly #missedBy: NodePool[] = []

  constructor(call: Call, deadlineMs: number, settle: Job['settle']) {
    this.call = call
    this.deadlineMs = deadlineMs
    this.settle = settle
  }

  /** 0: the node may be asked; the higher, the later. */
  rank(pool: NodePool, isSlow: boolean): number {
    const { owners, avoid } = this.call
    const late = pool.lateCount + (isSlow ? 1 : 0)
    const isOwner = owners?.includes(pool.company?.node ?? '') === true
    const isAvoided = pool.name === avoid
    if (pool === this.pool || this.#missedBy.includes(pool) || (isAvoided && !isOwner))
      return lastRank
    if (owners === undefined) return late
    // One that waits for silent owners is late, too, and yet the only one that can store the write at once.
    return (isOwner ? Number(isAvoided) : 2) + late / (late + 1)
  }

  /** Notes that this node cannot answer it. @returns whether another one should be asked. */
  noteMiss(pool: NodePool, pools: readonly NodePool[]): boolean {
    // A node is asked again only where no other had time.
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
