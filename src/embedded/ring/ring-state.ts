/**
 * The gossiped ring state: members, partition owners, transfers, and which members have seen the latest change. States
 * are immutable.
 *
 *     clock     changes by each member               orders states and detects concurrent changes
 *     version   ownership changes by each claimant   decides whose ownership wins
 *     seen      each member's last known clock       the ring is ready when all are equal
 *
 * Invariants: every partition has one owner; a member's status has its own clock, so that changes of two
 * members never conflict; `reconcile` gives the same owners on both sides.
 * Not here: who may change what (`claimant.ts`), gossip and storage (`ring-manager.ts`).
 *
 * Source: basho/riak_core src/riak_core_ring.erl (`reconcile/2`, `ring_ready/1`, `future_ring/1`).
 */

import { assert } from '../../common/errors.ts'
import type { NetworkAddress } from '../../common/ports.ts'
import { sortedEntries } from '../../common/encoding/text.ts'
import { makeRing, type Ring } from './ring.ts'

/** `invalid` is a tombstone for a former member, so that stale gossip cannot re-add it. */
export type MemberStatus = 'joining' | 'valid' | 'leaving' | 'exiting' | 'down' | 'invalid'

export interface Member {
  readonly status: MemberStatus
  readonly clock: RingClock
  /** Where the other nodes reach the member. */
  readonly address: NetworkAddress
  /** The member's location, such as a rack or room (`cluster location`). */
  readonly place: string | undefined
}

/** An ownership transfer of one partition. */
export interface Transfer {
  readonly partition: number
  readonly from: string
  readonly to: string
  /** The receiver has the whole partition; the claimant may change the owner. */
  readonly isComplete: boolean
}

export interface RingState {
  /** A random id of the cluster. */
  readonly cluster: string
  readonly clock: RingClock
  readonly version: RingClock
  readonly claimant: string
  /** Partition → node. */
  readonly owners: readonly string[]
  /** Sorted by name. */
  readonly members: ReadonlyMap<string, Member>
  /** Ascending by partition. */
  readonly transfers: readonly Transfer[]
  readonly seen: ReadonlyMap<string, RingClock>
}

/** Creates a single-node ring with `size` partitions. */
export function freshState(
  node: string,
  address: NetworkAddress,
  cluster: string,
  size: number,
): RingState {
  const clock = tickClock(new Map(), node)
  const member: Member = { status: 'valid', clock, address, place: undefined }
  return {
    cluster,
    clock,
    version: clock,
    claimant: node,
    owners: Array<string>(size).fill(node),
    members: new Map([[node, member]]),
    transfers: [],
    seen: new Map([[node, clock]]),
  }
}

/** Returns the sorted names of members with any of these statuses. The default is every status except `invalid`. */
export function ringMembers(state: RingState, ...statuses: readonly MemberStatus[]): string[] {
  const wanted = (status: MemberStatus): boolean =>
    statuses.length === 0 ? status !== 'invalid' : statuses.includes(status)
  return [...state.members].filter(([, { status }]) => wanted(status)).map(([name]) => name)
}

export function getMemberStatus(state: RingState, node: string): MemberStatus {
  return state.members.get(node)?.status ?? 'invalid'
}

export function ownedPartitions(state: RingState, node: string): number[] {
  return [...state.owners.keys()].filter((partition) => state.owners[partition] === node)
}

/** Increments the ring clock for `node` and marks the state as seen by it. */
export function recordRingChange(state: RingState, node: string): RingState {
  return markSeen({ ...state, clock: tickClock(state.clock, node) }, node)
}

function markSeen(state: RingState, node: string): RingState {
  const seen = mergeClocks(state.seen.get(node) ?? new Map(), state.clock)
  return { ...state, seen: sorted([...state.seen, [node, seen]]) }
}

/**
 * Updates one member. Follow it with `recordRingChange`.
 * @param actor - the node making the change.
 */
export function withMember(
  state: RingState,
  actor: string,
  name: string,
  change: Partial<Omit<Member, 'clock'>>,
): RingState {
  const before = state.members.get(name)
  const address = change.address ?? before?.address
  assert(address !== undefined, 'a new member has an address')
  const member: Member = {
    status: change.status ?? before?.status ?? 'joining',
    clock: tickClock(before?.clock ?? new Map(), actor),
    address,
    place: 'place' in change ? change.place : before?.place,
  }
  return { ...state, members: sorted([...state.members, [name, member]]) }
}

/** Members that must see a change before the next one: all but those that are down or joining. */
export function awaitedMembers(state: RingState): string[] {
  return ringMembers(state, 'valid', 'leaving', 'exiting')
}

/** Whether all awaited members have seen this state. */
export function isReady(state: RingState): boolean {
  return awaitedMembers(state).every((name) => {
    const seen = state.seen.get(name)
    return seen !== undefined && clocksEqual(seen, state.clock)
  })
}

/** The ring after all transfers, when leaving members have left. */
export function futureState(state: RingState): RingState {
  const owners = [...state.owners]
  for (const { partition, to } of state.transfers) owners[partition] = to
  const future: RingState = { ...state, owners, transfers: [] }
  return ringMembers(future, 'leaving')
    .filter((name) => !owners.includes(name))
    .reduce((ring, name) => withMember(ring, name, name, { status: 'exiting' }), future)
}

/** Returns the view of the ring that requests use. */
export function toRing(state: RingState): Ring {
  const members = ringMembers(state, 'valid', 'leaving', 'exiting', 'down')
  const claimant = members.includes(state.claimant) ? state.claimant : (members[0] ?? '')
  return makeRing(state.owners, claimant, members)
}

export interface Reconciled {
  readonly state: RingState
  /** `seen` means that only the `seen` clocks changed. */
  readonly change: 'none' | 'seen' | 'ring'
}

/** Merges the ring that another member sent into this node's. Both must belong to the same cluster. */
export function reconcile(local: RingState, remote: RingState, self: string): Reconciled {
  assert(local.cluster === remote.cluster, 'rings of two clusters are never merged')
  const clock = mergeClocks(local.clock, remote.clock)
  const seen = mergeSeen(markSeen(local, self).seen, markSeen(remote, self).seen)
  const isOlder = !descendsClock(local.clock, remote.clock)
  const isNewer = !descendsClock(remote.clock, local.clock)
  if (isOlder && !isNewer) return { state: { ...remote, seen }, change: 'ring' }
  if (isOlder === isNewer && !isSameRing(local, remote)) {
    const merged = { ...mergeConcurrent(local, remote), clock, seen }
    return { state: recordRingChange(merged, self), change: 'ring' }
  }
  if (isOlder) return { state: markSeen({ ...local, clock, seen }, self), change: 'ring' }
  if (isSameSeen(local, seen)) return { state: local, change: 'none' }
  return { state: { ...local, seen }, change: 'seen' }
}

/**
 * Restores `self` as a member after it was down or lost its disk.
 * @param local - its previous ring.
 */
export function rejoinRing(ring: RingState, local: RingState, self: string): RingState {
  const isKnown = local.cluster === ring.cluster
  const clock = isKnown ? mergeClocks(local.clock, ring.clock) : ring.clock
  const isLeaving = isKnown && getMemberStatus(local, self) === 'leaving'
  const address = local.members.get(self)?.address
  const status = isLeaving || getMemberStatus(ring, self) === 'leaving' ? 'leaving' : 'valid'
  const change = { status, ...(address === undefined ? {} : { address }) } as const
  return recordRingChange(withMember({ ...ring, clock }, self, self, change), self)
}

/** Decides between two sides that marked each other down: more members, then the smaller claimant's name. */
export function isLargerSide(a: RingState, b: RingState): boolean {
  const left = awaitedMembers(a).length
  const right = awaitedMembers(b).length
  return left === right ? a.claimant < b.claimant : left > right
}

/** Merges concurrent rings, taking ownership from one side and merging each member by its own clock. */
function mergeConcurrent(a: RingState, b: RingState): RingState {
  const members = mergeMembers(a, b)
  const [base, other] = hasNewerOwners(a, b, members) ? [a, b] : [b, a]
  const done = (transfer: Transfer): boolean =>
    other.transfers.some(
      ({ partition, from, to, isComplete }) =>
        isComplete &&
        partition === transfer.partition &&
        from === transfer.from &&
        to === transfer.to,
    )
  const transfers = base.transfers.map((transfer) =>
    done(transfer) ? { ...transfer, isComplete: true } : transfer,
  )
  return { ...base, members, transfers }
}

/** Chooses whose ownership wins: the newer version, then a claimant that is still a member, then the smaller name. */
function hasNewerOwners(a: RingState, b: RingState, members: ReadonlyMap<string, Member>): boolean {
  const isNewer = descendsClock(a.version, b.version)
  const isOlder = descendsClock(b.version, a.version)
  if (isNewer !== isOlder) return isNewer
  const isMember = ({ claimant }: RingState): boolean =>
    (members.get(claimant)?.status ?? 'invalid') !== 'invalid'
  if (isMember(a) !== isMember(b)) return isMember(a)
  if (a.claimant !== b.claimant) return a.claimant < b.claimant
  // A claimant should never produce two rings with the same version. If it does, break the tie deterministically.
  return JSON.stringify([a.owners, a.transfers]) <= JSON.stringify([b.owners, b.transfers])
}

/** When status changes are concurrent, the earliest in this list wins. */
const statusPrecedence: readonly MemberStatus[] = [
  'invalid',
  'down',
  'joining',
  'valid',
  'exiting',
  'leaving',
]

/** Each member's newer entry, by its own clock. */
export function mergeMembers(a: RingState, b: RingState): ReadonlyMap<string, Member> {
  const names = [...new Set([...a.members.keys(), ...b.members.keys()])]
  return sorted(
    names.map((name) => {
      const one = a.members.get(name)
      const two = b.members.get(name)
      const member = one === undefined || two === undefined ? (one ?? two) : mergeMember(one, two)
      assert(member !== undefined, 'a merged member must exist in one of the rings')
      return [name, member]
    }),
  )
}

function mergeMember(a: Member, b: Member): Member {
  const clock = mergeClocks(a.clock, b.clock)
  const isNewer = descendsClock(a.clock, b.clock)
  const isOlder = descendsClock(b.clock, a.clock)
  if (isNewer !== isOlder) return { ...(isNewer ? a : b), clock }
  const rank = ({ status }: Member): number => statusPrecedence.indexOf(status)
  const isFirst = rank(a) === rank(b) ? JSON.stringify(a) <= JSON.stringify(b) : rank(a) < rank(b)
  return { ...(isFirst ? a : b), clock }
}

function mergeSeen(
  a: ReadonlyMap<string, RingClock>,
  b: ReadonlyMap<string, RingClock>,
): ReadonlyMap<string, RingClock> {
  const merged = new Map(a)
  for (const [name, clock] of b) merged.set(name, mergeClocks(merged.get(name) ?? new Map(), clock))
  return sorted(merged)
}

function isSameSeen(state: RingState, seen: ReadonlyMap<string, RingClock>): boolean {
  return ringMembers(state).every((name) => {
    const before = state.seen.get(name)
    const now = seen.get(name)
    if (before === undefined || now === undefined) return before === now
    return clocksEqual(before, now)
  })
}

function isSameRing(a: RingState, b: RingState): boolean {
  const fingerprint = (state: RingState): string =>
    JSON.stringify([
      [...state.version],
      state.claimant,
      state.owners,
      state.transfers,
      [...state.members].map(([name, member]) => [name, { ...member, clock: [...member.clock] }]),
    ])
  return fingerprint(a) === fingerprint(b)
}

/*
 * Version vectors of the ring and of cluster metadata: the number of known changes by each node.
 *
 * Pure. Objects have other clocks, in Riak's own format (`../objects/vclock.ts`).
 *
 * Invariant: entries are ascending by name, so that equal clocks print equally.
 *
 * Source: basho/riak_core src/vclock.erl; Parker et al. 1983.
 */

/** Actor → changes, each ≥ 1. */
export type RingClock = ReadonlyMap<string, number>

export function tickClock(clock: RingClock, actor: string): RingClock {
  return sorted([...clock, [actor, (clock.get(actor) ?? 0) + 1]])
}

export function mergeClocks(a: RingClock, b: RingClock): RingClock {
  if (descendsClock(a, b)) return a
  if (descendsClock(b, a)) return b
  const merged = new Map(a)
  for (const [actor, count] of b) merged.set(actor, Math.max(count, merged.get(actor) ?? 0))
  return sorted(merged)
}

/** `a` includes every change in `b`. */
function descendsClock(a: RingClock, b: RingClock): boolean {
  if (a === b) return true
  for (const [actor, count] of b) if ((a.get(actor) ?? 0) < count) return false
  return true
}

function clocksEqual(a: RingClock, b: RingClock): boolean {
  return a === b || (a.size === b.size && descendsClock(a, b) && descendsClock(b, a))
}

export function sorted<T>(entries: Iterable<readonly [string, T]>): ReadonlyMap<string, T> {
  return new Map(sortedEntries(new Map(entries)))
}
