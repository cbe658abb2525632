/** Builds ring states that match the members, ownership and transfers in captured `riak admin` output. */

import { claimFresh } from './fresh-ring.ts'
import type { Change, Plan, Transition } from '../../src/embedded/ring/claimant.ts'
import { recordRingChange, withMember } from '../../src/embedded/ring/ring-state.ts'
import type { MemberStatus, RingState, Transfer } from '../../src/embedded/ring/ring-state.ts'
import { memberAddress, buildClusterState, seenByAll } from './ring-states.ts'

export const dev = (id: number): string => `dev${id}@127.0.0.1`

type Moves = readonly (readonly [from: number, to: number, count: number])[]

export interface RingShape {
  /** The final owners, with equal shares. The first one gets any remaining partitions. */
  readonly owners: readonly number[]
  /** Pending transfers. */
  readonly moves?: Moves
  /** Members that are not `valid` or own no partitions. */
  readonly statuses?: Readonly<Record<number, MemberStatus>>
  readonly places?: Readonly<Record<number, string>>
  readonly claimant?: number
}

/** Computes the owners before the given moves. */
function undoMoves(owners: readonly string[], moves: Moves): { owners: string[]; ids: number[] } {
  const before = [...owners]
  const ids: number[] = []
  for (const [from, to, count] of moves) {
    for (let left = count, id = 0; left > 0; id++) {
      if (id >= owners.length) throw new Error(`dev${to} has not got ${count} partitions more`)
      if (owners[id] !== dev(to) || ids.includes(id)) continue
      before[id] = dev(from)
      ids.push(id)
      left--
    }
  }
  return { owners: before, ids }
}

export function buildRing({
  owners,
  moves = [],
  statuses = {},
  places = {},
  claimant = owners[0] ?? 1,
}: RingShape): RingState {
  const future = claimFresh(64, owners.map(dev)).owners
  const now = undoMoves(future, moves)
  const transfers = now.ids
    .toSorted((a, b) => a - b)
    .map((partition): Transfer => {
      const [from, to] = [now.owners[partition] ?? '', future[partition] ?? '']
      return { partition, from, to, isComplete: false }
    })
  const ids = new Set([
    ...owners,
    ...moves.map(([from]) => from),
    ...Object.keys(statuses).map(Number),
  ])
  let ring: RingState = {
    ...buildClusterState(1),
    members: new Map(),
    seen: new Map(),
    claimant: dev(claimant),
  }
  for (const id of ids) {
    ring = withMember(ring, dev(id), dev(id), {
      status: statuses[id] ?? 'valid',
      address: memberAddress(id),
      place: places[id],
    })
  }
  return seenByAll(recordRingChange({ ...ring, owners: now.owners, transfers }, dev(claimant)))
}

/** @param reassigned - partitions that change owner immediately, without a transfer. */
export function transitionTo(shape: RingShape, reassigned: Moves = []): Transition {
  const after = buildRing(shape)
  return { before: { ...after, owners: undoMoves(after.owners, reassigned).owners }, after }
}

export function buildPlan(
  changes: readonly (readonly [number, Change])[],
  ...transitions: readonly Transition[]
): Plan {
  return { changes: changes.map(([id, change]) => [dev(id), change]), transitions }
}
