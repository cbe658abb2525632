/** Builds ring states without a network. */

import { claim } from '../../src/embedded/ring/claim.ts'
import {
  recordRingChange,
  freshState,
  ringMembers,
  reconcile,
  withMember,
} from '../../src/embedded/ring/ring-state.ts'
import type { Member, RingState } from '../../src/embedded/ring/ring-state.ts'

export const memberAddress = (id: number): Member['address'] => ({
  host: '127.0.0.1',
  port: 9_000 + id,
})

/** Builds a balanced, converged ring of `dev1@127.0.0.1` and so on. The first member is the claimant. */
export function buildClusterState(count: number, size = 64): RingState {
  const names = devs(count)
  const [first = ''] = names
  let state = freshState(first, memberAddress(1), 'lab', size)
  const { owners } = state
  for (const [id, name] of names.entries()) {
    state = withMember(state, first, name, { status: 'valid', address: memberAddress(id + 1) })
  }
  return seenByAll(recordRingChange({ ...state, owners: claim({ owners, members: names }) }, first))
}

export function devs(count: number): string[] {
  return Array.from({ length: count }, (_, id) => `dev${id + 1}@127.0.0.1`)
}

/** Marks the ring as seen by all members, as after gossip converges. */
export function seenByAll(state: RingState): RingState {
  return ringMembers(state).reduce((ring, name) => reconcile(ring, ring, name).state, state)
}
