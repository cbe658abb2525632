/**
 * The claimant: the one member that decides who owns which partition.
 *
 * Pure. Operators stage changes; a plan shows the result; only the plan that was last shown is committed.
 *
 *     stage ─▶ plan ─▶ commit ─▶ transfers ─▶ installed one by one ─▶ members that left are removed
 *                 │               └ as members report that they are complete
 *                 └ simulates the same steps to their end
 *
 * Invariants: ownership changes only in a ring that every member has seen, and by the claimant alone; partitions move
 * only by transfers, except those of a lost member. New transfers begin only when all others are over.
 * Not here: who is reachable and gossip (`ring-manager.ts`); who should own what (`claim.ts`).
 *
 * Source: basho/riak_core src/riak_core_claimant.erl.
 */

import { compareText } from '../../common/encoding/text.ts'
import { claim, type ChooseClaim } from './claim.ts'
import {
  tickClock,
  recordRingChange,
  futureState,
  isReady,
  ringMembers,
  getMemberStatus,
  withMember,
  type MemberStatus,
  type RingState,
  type Transfer,
} from './ring-state.ts'

export type Change =
  | { readonly kind: 'join' }
  | { readonly kind: 'leave' }
  | { readonly kind: 'force-remove' }
  | { readonly kind: 'replace' | 'force-replace'; readonly by: string }
  | { readonly kind: 'set-location'; readonly place: string }

/** Member → its change; joins are staged in the ring itself. */
export type Staged = ReadonlyMap<string, Change>

export type StagingError =
  | 'not-member'
  | 'only-member'
  | 'already-leaving'
  | 'is-claimant'
  | 'already-replacement'
  | 'invalid-replacement'

export interface Transition {
  readonly before: RingState
  readonly after: RingState
}

export interface Plan {
  /** In order of the members' names. */
  readonly changes: readonly (readonly [node: string, change: Change])[]
  /** The transitions after the commit. Each starts when the previous one's transfers have completed. */
  readonly transitions: readonly Transition[]
}

/** Bounds the simulation in case a plan does not converge. */
const transitionsMax = 16

/** @returns why the change is not possible, or undefined. */
export function validateStagedChange(
  state: RingState,
  staged: Staged,
  node: string,
  change: Exclude<Change, { readonly kind: 'join' }>,
): StagingError | undefined {
  const status = getMemberStatus(state, node)
  const isClaimant = state.claimant === node
  const isForced = change.kind === 'force-remove' || change.kind === 'force-replace'
  if (isForced && isClaimant) return 'is-claimant'
  if (status === 'invalid') return 'not-member'
  if (change.kind === 'set-location') return undefined
  if (change.kind === 'leave' || change.kind === 'force-remove') {
    if (ringMembers(state).length === 1) return 'only-member'
    const mayLeave = status === 'valid' || status === 'joining'
    return change.kind === 'leave' && !mayLeave ? 'already-leaving' : undefined
  }
  if (change.kind === 'replace' && status === 'leaving') return 'already-leaving'
  const isTaken = [...staged].some(([, other]) => 'by' in other && other.by === change.by)
  if (isTaken) return 'already-replacement'
  const isNew = getMemberStatus(state, change.by) === 'joining' && !staged.has(change.by)
  return isNew ? undefined : 'invalid-replacement'
}

/** Drops changes that have become impossible since they were staged. */
export function pruneStaged(state: RingState, staged: Staged): Staged {
  const isPossible = ([node, change]: readonly [string, Change]): boolean => {
    if (getMemberStatus(state, node) === 'invalid') return false
    if (!('by' in change)) return true
    return getMemberStatus(state, change.by) === 'joining' && !staged.has(change.by)
  }
  return new Map([...staged].filter(isPossible))
}

/** @param state - every member must have seen it. */
export function makePlan(state: RingState, staged: Staged, chooseClaim: ChooseClaim = claim): Plan {
  const joins = ringMembers(state, 'joining').map((node) => [node, { kind: 'join' }] as const)
  const changes = [...new Map<string, Change>([...joins, ...pruneStaged(state, staged)])].toSorted(
    ([a], [b]) => compareText(a, b),
  )
  const transitions: Transition[] = []
  if (changes.length === 0) return { changes, transitions }
  let before = state
  let after = commitStaged(state, staged, chooseClaim)
  while (!isSamePlan(before, after) && transitions.length < transitionsMax) {
    transitions.push({ before, after })
    before = futureState(after)
    after = nextRing(before, chooseClaimant(before), chooseClaim)
  }
  return { changes, transitions }
}

/** The ring after a commit of the staged changes, joins included. */
export function commitStaged(
  state: RingState,
  staged: Staged,
  chooseClaim: ChooseClaim = claim,
): RingState {
  const { claimant } = state
  const possible = [...pruneStaged(state, staged)]
  const changed = possible.reduce((ring, [node, change]) => applyChange(ring, node, change), state)
  const joined = ringMembers(changed, 'joining').reduce(
    (ring, node) => withMember(ring, claimant, node, { status: 'valid' }),
    changed,
  )
  const replaced = possible.flatMap(([node, change]) =>
    change.kind === 'replace' ? [[node, change.by] as const] : [],
  )
  return withOwners(joined, claimant, new Map(replaced), chooseClaim)
}

/** Compares statuses, owners and transfers: what the operator was shown. */
export function isSamePlan(a: RingState, b: RingState): boolean {
  const summary = (state: RingState): string =>
    JSON.stringify([
      ringMembers(state).map((name) => [name, getMemberStatus(state, name)]),
      state.owners,
      state.transfers,
    ])
  return summary(a) === summary(b)
}

/**
 * Performs the next claimant step if `self` is responsible: takes over as claimant, installs completed transfers,
 * starts new ones and removes exiting members.
 *
 * @returns the same object if there is nothing to do.
 */
function nextRing(state: RingState, self: string, chooseClaim: ChooseClaim): RingState {
  const claimed = withClaimant(state, self)
  if (claimed.claimant !== self) return claimed
  const owned = withOwners(claimed, self, new Map(), chooseClaim)
  return ringMembers(owned, 'exiting')
    .filter((name) => name !== self)
    .reduce((ring, name) => withMember(ring, self, name, { status: 'invalid' }), owned)
}

/** Like `nextRing`, for a ring that every member has seen. */
export function advanceRing(
  state: RingState,
  self: string,
  chooseClaim: ChooseClaim = claim,
): RingState {
  if (!isReady(state)) return state
  const next = nextRing(state, self, chooseClaim)
  return next === state ? state : recordRingChange(next, self)
}

/** Returns the current claimant, or the first eligible member if it is down or removed. */
function chooseClaimant(state: RingState): string {
  const eligible = ringMembers(state, 'valid', 'leaving')
  return eligible.includes(state.claimant) ? state.claimant : (eligible[0] ?? state.claimant)
}

function withClaimant(state: RingState, self: string): RingState {
  const claimant = chooseClaimant(state)
  if (claimant === state.claimant || claimant !== self) return state
  return { ...state, claimant, version: tickClock(state.version, self) }
}

function applyChange(state: RingState, node: string, change: Change): RingState {
  const by = state.claimant
  const setStatus = (ring: RingState, name: string, status: MemberStatus): RingState =>
    withMember(ring, by, name, { status })
  switch (change.kind) {
    case 'join':
      return setStatus(state, node, 'valid')
    case 'leave':
    case 'replace':
      // A member that is still joining owns nothing, so it needs no handoff.
      return setStatus(
        state,
        node,
        getMemberStatus(state, node) === 'joining' ? 'invalid' : 'leaving',
      )
    case 'force-remove':
      return setStatus(state, node, 'invalid')
    case 'force-replace': {
      const owners = state.owners.map((owner) => (owner === node ? change.by : owner))
      const version = tickClock(state.version, by)
      return setStatus({ ...state, owners, version }, node, 'invalid')
    }
    case 'set-location': {
      const place = change.place === '' ? undefined : change.place
      return withMember(state, by, node, { place })
    }
  }
}

/** @param replaced - leaving member → the member that gets all of its partitions. */
function withOwners(
  state: RingState,
  by: string,
  replaced: ReadonlyMap<string, string>,
  chooseClaim: ChooseClaim,
): RingState {
  const isRemoved = (name: string): boolean => getMemberStatus(state, name) === 'invalid'
  const isAvailable = (name: string): boolean =>
    !isRemoved(name) && getMemberStatus(state, name) !== 'down'
  const owners = [...state.owners]
  for (const { partition, to, isComplete } of state.transfers) {
    if (isComplete && !isRemoved(to)) owners[partition] = to
  }
  let transfers = state.transfers.filter(
    ({ from, to, isComplete }) => !isComplete && isAvailable(from) && isAvailable(to),
  )
  if (transfers.length === 0 || owners.some(isRemoved)) {
    const target = targetOwners({ ...state, owners, transfers }, replaced, chooseClaim)
    for (const [id, owner] of owners.entries())
      if (isRemoved(owner)) owners[id] = target[id] ?? owner
    if (transfers.length === 0) transfers = transfersTo(state, owners, target)
  }
  const isSame =
    JSON.stringify([owners, transfers]) === JSON.stringify([state.owners, state.transfers])
  return isSame ? state : { ...state, owners, transfers, version: tickClock(state.version, by) }
}

/** The owners after all staged changes and transfers. */
function targetOwners(
  state: RingState,
  replaced: ReadonlyMap<string, string>,
  chooseClaim: ChooseClaim,
): readonly string[] {
  const { owners, transfers } = state
  const members = ringMembers(state, 'valid')
  if (members.length === 0) return owners
  const moved = owners.map((owner) => replaced.get(owner) ?? owner)
  for (const { partition, to } of transfers) moved[partition] = to
  const places = new Map(
    [...state.members].flatMap(([name, { place }]) =>
      place === undefined ? [] : [[name, place] as const],
    ),
  )
  return chooseClaim({
    owners: moved,
    members,
    down: ringMembers(state, 'down'),
    locations: places,
  })
}

function transfersTo(
  state: RingState,
  owners: readonly string[],
  target: readonly string[],
): Transfer[] {
  return [...owners.entries()].flatMap(([partition, from]) => {
    const to = target[partition] ?? from
    const isPossible =
      getMemberStatus(state, from) !== 'down' && getMemberStatus(state, to) !== 'down'
    return to === from || !isPossible ? [] : [{ partition, from, to, isComplete: false }]
  })
}
