/**
 * Operators' membership changes, kept by the claimant until they are committed.
 *
 *     any node ──request──▶ the claimant ──▶ staged, planned ──commit──▶ the ring
 *
 * Invariants: only the plan that was last shown is committed, and only while every member that is not down has
 * seen the ring and is reachable: a claimant that is partitioned commits nothing. Staged changes are lost with
 * the claimant, as in Riak; joins are part of the ring.
 *
 * Source: basho/riak_core src/riak_core_claimant.erl.
 */

import type { ChooseClaim } from './claim.ts'
import {
  commitStaged,
  isSamePlan,
  makePlan,
  validateStagedChange,
  pruneStaged,
  type Change,
  type Plan,
  type StagingError,
  type Staged,
} from './claimant.ts'
import { recordRingChange, ringMembers, withMember, type RingState } from './ring-state.ts'

export type ClaimantRequest =
  | { readonly op: 'stage'; readonly node: string; readonly change: StagedChange }
  | { readonly op: 'plan' | 'commit' | 'clear' }

export type StagedChange = Exclude<Change, { readonly kind: 'join' }>

export type ClaimantResponse =
  | { readonly kind: 'done' }
  | { readonly kind: 'planned'; readonly plan: Plan }
  | { readonly kind: 'refused'; readonly reason: ClaimantError }

export type ClaimantError = StagingError | 'not-ready' | 'nothing-planned' | 'plan-changed'

export interface RingAccess {
  readonly self: string
  readonly chooseClaim?: ChooseClaim | undefined
  ring(): RingState
  /**
   * Waits briefly for all members to agree on the ring.
   * @returns false on timeout.
   */
  converged(): Promise<boolean>
  change(next: (ring: RingState) => RingState): Promise<void>
}

const done: ClaimantResponse = { kind: 'done' }
const reject = (reason: ClaimantError): ClaimantResponse => ({ kind: 'refused', reason })

export class StagedChanges {
  readonly #access: RingAccess
  #staged: Staged = new Map()
  /** The ring that the last shown plan leads to. */
  #planned: RingState | undefined

  constructor(access: RingAccess) {
    this.#access = access
  }

  /** Discards the staged changes and the plan. */
  reset(): void {
    this.#staged = new Map()
    this.#planned = undefined
  }

  handle(request: ClaimantRequest): Promise<ClaimantResponse> {
    switch (request.op) {
      case 'stage':
        return Promise.resolve(this.#stage(request.node, request.change))
      case 'plan':
        return this.#plan()
      case 'commit':
        return this.#commit()
      case 'clear':
        return this.#clear()
    }
  }

  #stage(node: string, change: StagedChange): ClaimantResponse {
    const ring = this.#access.ring()
    const reason = validateStagedChange(ring, this.#staged, node, change)
    if (reason !== undefined) return reject(reason)
    this.#staged = pruneStaged(ring, new Map([...this.#staged, [node, change]]))
    return done
  }

  async #plan(): Promise<ClaimantResponse> {
    if (!(await this.#access.converged())) return reject('not-ready')
    const ring = this.#access.ring()
    const plan = makePlan(ring, this.#staged, this.#access.chooseClaim)
    if (plan.changes.length > 0)
      this.#planned = commitStaged(ring, this.#staged, this.#access.chooseClaim)
    return { kind: 'planned', plan }
  }

  async #commit(): Promise<ClaimantResponse> {
    const planned = this.#planned
    if (planned === undefined) return reject('nothing-planned')
    if (!(await this.#access.converged())) return reject('not-ready')
    const { self } = this.#access
    const outcome = { isSame: false }
    await this.#access.change((ring) => {
      const next = commitStaged(ring, this.#staged, this.#access.chooseClaim)
      outcome.isSame = ring.claimant === self && isSamePlan(planned, next)
      return outcome.isSame ? recordRingChange(next, self) : ring
    })
    if (!outcome.isSame) return reject('plan-changed')
    this.reset()
    return done
  }

  async #clear(): Promise<ClaimantResponse> {
    this.reset()
    const { self } = this.#access
    await this.#access.change((ring) => {
      const joining = ringMembers(ring, 'joining')
      if (joining.length === 0) return ring
      const without = joining.reduce(
        (state, node) => withMember(state, self, node, { status: 'invalid' }),
        ring,
      )
      return recordRingChange(without, self)
    })
    return done
  }
}
