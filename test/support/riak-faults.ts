/**
 * The faults that a `RiakInterceptor` injects. A real cluster shows each of these faults while nodes are down.
 *
 * @example kv.faults.inject({ call: 'put', type: 'slugs' }, { kind: 'lose-answer' })
 */

import { OperationError, type StoreError } from '../../src/common/errors.ts'
import type { CallKind } from '../../src/riak/riak-kv.ts'

export type Fault =
  /** The call fails with this error and has no effect. */
  | { readonly kind: 'fail'; readonly error: StoreError }
  /** The call takes effect but its response is lost: `BLOG_TIMEOUT`, indefinite for writes. */
  | { readonly kind: 'lose-answer' }
  /** The call is delayed. If it misses its deadline, the caller gets `BLOG_TIMEOUT`, but it still takes effect. */
  | { readonly kind: 'delay'; readonly delayMs: number }
  /** A read returns "not found" for an existing object, like a primary that has just recovered. */
  | { readonly kind: 'not-found' }

/** Selects the affected calls. Omitted fields match everything. */
export interface FaultMatch {
  readonly call?: CallKind
  readonly type?: string
  readonly bucket?: string
  readonly key?: string | ((key: string) => boolean)
  /** The number of calls to affect, 1 by default. `Infinity` lasts until the fault is removed. */
  readonly times?: number
  /** Let this many matching calls pass first. */
  readonly skip?: number
}

export interface CallTarget {
  readonly call: CallKind
  readonly type?: string
  readonly bucket?: string
  readonly key?: string
}

interface Plan {
  readonly match: FaultMatch
  readonly fault: Fault
  skip: number
  left: number
}

export class RiakFaults {
  readonly #plans: Plan[] = []

  /** @returns an idempotent function that removes the fault. */
  inject(match: FaultMatch, fault: Fault): () => void {
    const plan: Plan = { match, fault, skip: match.skip ?? 0, left: match.times ?? 1 }
    this.#plans.push(plan)
    return () => this.#remove(plan)
  }

  /** Every matching call fails until `clear`. */
  fail(match: FaultMatch, error: StoreError): void {
    this.inject({ ...match, times: Infinity }, { kind: 'fail', error })
  }

  /** The next call of this kind fails; short for `inject({ call }, { kind: 'fail', error })`. */
  failNext(call: CallKind, error: StoreError): void {
    this.inject({ call }, { kind: 'fail', error })
  }

  /** Calls of these kinds fail with `BLOG_UNAVAILABLE` until `clear`, although the client reports its nodes as up. */
  makeUnavailable(...calls: readonly CallKind[]): void {
    const error = new OperationError('BLOG_UNAVAILABLE', 'no node is reachable')
    for (const call of calls) this.fail({ call }, error)
  }

  /** Removes all faults. */
  clear(): void {
    this.#plans.length = 0
  }

  /**
   * Consumes one use of the oldest fault that matches this call.
   *
   * @param requiresKey - only matches faults that name a key. Used for job inputs, since the job itself already counted
   *   as a call.
   */
  take(target: CallTarget, requiresKey = false): Fault | undefined {
    for (const plan of [...this.#plans]) {
      if (requiresKey && plan.match.key === undefined) continue
      if (!matchesCall(plan.match, target)) continue
      if (plan.skip > 0) {
        plan.skip--
        continue
      }
      plan.left--
      if (plan.left <= 0) this.#remove(plan)
      return plan.fault
    }
    return undefined
  }

  #remove(plan: Plan): void {
    const at = this.#plans.indexOf(plan)
    if (at >= 0) this.#plans.splice(at, 1)
  }
}

function matchesCall(match: FaultMatch, target: CallTarget): boolean {
  if (match.call !== undefined && match.call !== target.call) return false
  if (match.type !== undefined && match.type !== target.type) return false
  if (match.bucket !== undefined && match.bucket !== target.bucket) return false
  if (match.key === undefined) return true
  if (target.key === undefined) return false
  return typeof match.key === 'string' ? match.key === target.key : match.key(target.key)
}
