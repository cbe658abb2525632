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

import {
  committed,
  isSamePlan,
  makePlan,
  refusal,
  stillPossible,
  type Change,
  type Plan,
  type StageRefusal,
  type Staged,
} from './claimant.ts'
import { changedBy, membersOf, withMember, type RingState } from './ring-state.ts'

export type ClaimantRequest =
  | { readonly op: 'stage'; readonly node: string; readonly change: StagedChange }
  | { readonly op: 'plan' | 'commit' | 'clear' }

export type StagedChange = Exclude<Change, { readonly kind: 'join' }>

export type ClaimantAnswer =
  | { readonly kind: 'done' }
  | { readonly kind: 'planned'; readonly plan: Plan }
  | { readonly kind: 'refused'; readonly reason: ClaimantRefusal }

export type ClaimantRefusal = StageRefusal | 'not-ready' | 'nothing-planned' | 'plan-changed'

/** The claimant's access to the ring. */
export interface RingKeeper {
  readonly self: string
  ring(): RingState
  /** Waits briefly for all members to agree on the ring. @returns false on timeout. */
  converged(): Promise<boolean>
  change(next: (ring: RingState) => RingState): Promise<void>
}

const done: ClaimantAnswer = { kind: 'done' }
const refused = (reason: ClaimantRefusal): ClaimantAnswer => ({ kind: 'refused', reason })

export class StagedChanges {
  readonly #keeper: RingKeeper
  #staged: Staged = new Map()
  /** The ring that the last shown plan leads to. */
  #planned: RingState | undefined

  constructor(keeper: RingKeeper) {
    this.#keeper = keeper
  }

  /** Discards the staged changes and the plan. */
  reset(): void {
    this.#staged = new Map()
    this.#planned = undefined
  }

  answer(request: ClaimantRequest): Promise<ClaimantAnswer> {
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

  #stage(node: string, change: StagedChange): ClaimantAnswer {
    const ring = this.#keeper.ring()
    const reason = refusal(ring, this.#staged, node, change)
    if (reason !== undefined) return refused(reason)
    this.#staged = stillPossible(ring, new Map([...this.#staged, [node, change]]))
    return done
  }

  async #plan(): Promise<ClaimantAnswer> {
    if (!(await this.#keeper.converged())) return refused('not-ready')
    const ring = this.#keeper.ring()
    const plan = makePlan(ring, this.#staged)
    if (plan.changes.length > 0) this.#planned = committed(ring, this.#staged)
    return { kind: 'planned', plan }
  }

  async #commit(): Promise<ClaimantAnswer> {
    const planned = this.#planned
    if (planned === undefined) return refused('nothing-planned')
    if (!(await this.#keeper.converged())) return refused('not-ready')
    const { self } = this.#keeper
    const outcome = { isSame: false }
    await this.#keeper.change((ring) => {
      const next = committed(ring, this.#staged)
      outcome.isSame = ring.claimant === self && isSamePlan(planned, next)
      return outcome.isSame ? changedBy(next, self) : ring
    })
    if (!outcome.isSame) return refused('plan-changed')
    this.reset()
    return done
  }

  async #clear(): Promise<ClaimantAnswer> {
    this.reset()
    const { self } = this.#keeper
    await this.#keeper.change((ring) => {
      const joining = membersOf(ring, 'joining')
      if (joining.length === 0) return ring
      const without = joining.reduce(
        (left, node) => withMember(left, self, node, { status: 'invalid' }),
        ring,
      )
      return changedBy(without, self)
    })
    return done
  }
}
