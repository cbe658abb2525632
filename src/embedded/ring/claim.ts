/**
 * The claim algorithm: assigns partitions to members when the membership changes.
 *
 * Pure, and deterministic: the same ring and members give the same owners on every node.
 *
 *     a b c d a b c d a b c d …        e joins:   a b c d e b c d a e c d a b …
 *     └─────┘ no owner twice                      it takes its share, a little from each
 *
 * Invariants: partition counts differ by at most one, and an optimal ring is left unchanged. Any three consecutive
 * partitions have distinct owners. With five or more members any four do (`target_n_val` 4), so the fallback for a
 * failed member is a fourth node. With four members that holds only after a full rebalance, which on a join would move
 * three quarters of the data. Three members cannot divide a power of two evenly, so two preflists at the end of the
 * ring repeat a member.
 *
 * Source: basho/riak_core src/riak_core_claim.erl (what must hold; the search is our own).
 */

import { assert } from '../../common/errors.ts'
import { compareText } from '../../common/encoding/text.ts'

const targetN = 4
const replicas = 3
/** Two replicas on one node cost more than two in one location (`cluster location`). */
const nodeWeight = 100
const locationWeight = 10
const moveWeight = 4
/** The search ends after this many swaps without an improvement. */
const stallStepsMax = 200
/** Tabu search: a swapped partition is frozen for this many steps to avoid cycles. */
const tabuSteps = 9
/** Misplaced partitions that are tried in each step; the best swap is taken. */
const candidatesPerStep = 4

/** Each member's location (rack or room); a member without one counts as a location of its own. */
export type MemberLocations = ReadonlyMap<string, string>

/**
 * Assigns the partitions of an empty ring.
 *
 * It starts with four members and simulates the others joining one by one. Unlike plain round-robin, this lets a member
 * leave later without moving much data.
 */
export function initialClaim(size: number, members: readonly string[]): string[] {
  let owners = roundRobin(size, members.slice(0, targetN))
  for (let count = targetN + 1; count <= members.length; count++) {
    const assignment = new Assignment({ owners, members: members.slice(0, count) })
    assignment.balance()
    if (assignment.cost() > 0) return roundRobin(size, members)
    owners = assignment.owners
  }
  return owners
}

/**
 * Assigns partitions round-robin. If they do not divide evenly, evenly spaced rounds skip one member. With three or
 * fewer members the last round is short instead.
 */
function roundRobin(size: number, members: readonly string[]): string[] {
  const count = members.length
  if (count <= replicas) return Array.from({ length: size }, (_, id) => members[id % count] ?? '')
  const rounds = Math.ceil(size / count)
  const spare = rounds * count - size
  const leftOut = (round: number): number => Math.floor((round * spare) / rounds)
  return Array.from({ length: rounds }, (_, round) => {
    const from = count - leftOut(round + 1)
    const to = count - leftOut(round)
    return members.filter((_member, index) => index < from || index >= to)
  }).flat()
}

export interface Claim {
  /** Partition → owner, who may no longer be a member. */
  readonly owners: readonly string[]
  /** Members that may own partitions; at least one. */
  readonly members: readonly string[]
  /** Members that are down: they keep what they own and get nothing new. */
  readonly down?: readonly string[]
  readonly locations?: MemberLocations
}

/** A claim algorithm, like Riak's `choose_claim_fun`. It must leave its own result unchanged. */
export type ChooseClaim = (request: Claim) => readonly string[]

/** @returns the owners after a membership change, moving as few partitions as possible. */
export function claim(request: Claim): readonly string[] {
  const { owners, members, down = [] } = request
  assert(members.length > 0, 'at least one member must be able to own partitions')
  const current = new Assignment(request)
  if (down.length > 0) {
    current.balance()
    current.spread()
    return current.owners
  }
  const { size: locationCount } = request.locations ?? new Map()
  const patterns = [
    relabel(initialClaim(owners.length, members), owners, members),
    ...(locationCount > 0
      ? [roundRobin(owners.length, interleaveByLocation(members, request.locations))]
      : []),
  ]
  const rebalanced = patterns.map((pattern) => {
    const assignment = new Assignment(request)
    assignment.setOwners(pattern)
    return assignment
  })
  if (current.isBalanced() && rebalanced.every((assignment) => current.cost() <= assignment.cost()))
    return owners
  current.balance()
  current.spread()
  const [best = current] = [...rebalanced, current].toSorted(
    (a, b) => a.cost() - b.cost() || a.moved() - b.moved(),
  )
  return best.owners
}

/** Orders the members so that those of one location are far apart. */
function interleaveByLocation(
  members: readonly string[],
  places: MemberLocations = new Map(),
): string[] {
  const groups = Map.groupBy(members, (member) => places.get(member) ?? `of ${member}`)
  const largestFirst = [...groups.values()].toSorted((a, b) => b.length - a.length)
  return members.flatMap((_, turn) => largestFirst.flatMap((group) => group[turn] ?? []))
}

/** Renames a pattern's members so that most partitions keep their owner. */
function relabel(
  pattern: readonly string[],
  owners: readonly string[],
  members: readonly string[],
): string[] {
  const pairs = members.flatMap((of) =>
    members.map((to) => ({
      of,
      to,
      same: pattern.filter((member, id) => member === of && owners[id] === to).length,
    })),
  )
  const names = new Map<string, string>()
  const taken = new Set<string>()
  for (const { of, to } of pairs.toSorted((a, b) => b.same - a.same)) {
    if (names.has(of) || taken.has(to)) continue
    names.set(of, to)
    taken.add(to)
  }
  return pattern.map((member) => names.get(member) ?? member)
}

interface Swap {
  readonly one: number
  readonly other: number
  readonly gain: number
}

/** The assignment that is being changed, and what it costs. */
class Assignment {
  owners: string[]
  private readonly before: readonly string[]
  private readonly locations: MemberLocations
  private readonly members: readonly string[]
  private readonly down: ReadonlySet<string>
  /** The cost of two partitions of the same member, indexed by their distance. */
  private readonly weights: readonly number[]
  private readonly owned = new Map<string, number>()
  /** Each member's target partition count. The remainder goes to those that currently own the most. */
  private readonly share: ReadonlyMap<string, number>

  constructor({ owners: before, members, down = [], locations: places = new Map() }: Claim) {
    this.before = before
    this.owners = [...before]
    this.members = members
    this.down = new Set(down)
    this.locations = places
    const nodes = members.length + down.length
    const inRow = nodes > targetN ? targetN : Math.min(nodes, replicas)
    this.weights = [0, 1, 2, 3].map((distance) => {
      if (distance > 0 && distance < inRow) return (inRow - distance) * nodeWeight
      return distance > 0 && distance < nodes ? 1 : 0
    })
    this.count()
    const fixedShares = down.map((member) => [member, this.ownedBy(member)] as const)
    const left = fixedShares.reduce((size, [, count]) => size - count, before.length)
    const largestFirst = members.toSorted(
      (a, b) => this.ownedBy(b) - this.ownedBy(a) || compareText(a, b),
    )
    const baseShare = Math.floor(left / members.length)
    const remainder = left % members.length
    const shares = largestFirst.map(
      (member, index) => [member, baseShare + (index < remainder ? 1 : 0)] as const,
    )
    this.share = new Map([...fixedShares, ...shares])
  }

  setOwners(owners: string[]): void {
    this.owners = owners
    this.count()
  }

  isBalanced(): boolean {
    return this.owners.every((owner) => this.surplus(owner) <= 0)
  }

  moved(): number {
    return this.owners.filter((owner, id) => owner !== this.before[id]).length
  }

  /** The total cost; each pair counts twice. */
  cost(): number {
    return this.owners.reduce((sum, owner, id) => sum + ruleCost(this.partitionCost(id, owner)), 0)
  }

  /** Greedily moves partitions away from members that have left or exceed their share. */
  balance(): void {
    for (;;) {
      const best = this.bestHandover()
      if (best === undefined) return
      this.assign(best.id, best.to)
    }
  }

  /** Swaps partitions until no member's partitions are too close together, or no swap helps. */
  spread(): void {
    const tabuUntil = new Map<number, number>()
    let sum = 0
    let lowestCost = 0
    let best = [...this.owners]
    for (let step = 0, bestAt = 0; step - bestAt < stallStepsMax; step++) {
      const isFree = (id: number): boolean => (tabuUntil.get(id) ?? 0) <= step
      const swap = this.bestSwap(isFree)
      if (swap === undefined) break
      this.swap(swap.one, swap.other)
      tabuUntil.set(swap.one, step + tabuSteps).set(swap.other, step + tabuSteps)
      sum += swap.gain
      if (sum >= lowestCost) continue
      lowestCost = sum
      best = [...this.owners]
      bestAt = step
    }
    this.setOwners(best)
  }

  private count(): void {
    this.owned.clear()
    for (const owner of this.owners) this.owned.set(owner, this.ownedBy(owner) + 1)
  }

  private ownedBy(member: string): number {
    return this.owned.get(member) ?? 0
  }

  private surplus(owner: string): number {
    const share = this.share.get(owner)
    return share === undefined ? Infinity : this.ownedBy(owner) - share
  }

  private assign(id: number, to: string): void {
    const from = this.owners[id] ?? ''
    this.owned.set(from, this.ownedBy(from) - 1).set(to, this.ownedBy(to) + 1)
    this.owners[id] = to
  }

  private swap(one: number, other: number): void {
    const { owners } = this
    ;[owners[one], owners[other]] = [owners[other] ?? '', owners[one] ?? '']
  }

  /** The cost if `owner` had this partition, with its present neighbours. */
  private partitionCost(id: number, owner: string): number {
    const { owners, weights, locations: places } = this
    const size = owners.length
    const location = places.size === 0 ? undefined : places.get(owner)
    let cost = 0
    for (let distance = 1; distance < targetN; distance++) {
      const weight = weights[distance] ?? 0
      const neighbours = [owners[(id + distance) % size], owners[(id - distance + size) % size]]
      for (const neighbour of neighbours) {
        if (neighbour === owner) cost += weight
        else if (location === undefined || distance >= replicas) continue
        else if (places.get(neighbour ?? '') === location) cost += locationWeight
      }
    }
    return cost
  }

  private bestHandover(): { readonly id: number; readonly to: string } | undefined {
    const recipients = this.members.filter((member) => this.surplus(member) < 0)
    let best: { readonly id: number; readonly to: string } | undefined
    let lowestCost = Infinity
    if (recipients.length === 0) return undefined
    for (const [id, owner] of this.owners.entries()) {
      if (this.surplus(owner) <= 0) continue
      const old = this.share.has(owner) ? this.partitionCost(id, owner) : 0
      for (const to of recipients) {
        const cost = this.partitionCost(id, to) - old
        if (cost >= lowestCost) continue
        lowestCost = cost
        best = { id, to }
      }
    }
    return best
  }

  private bestSwap(isFree: (id: number) => boolean): Swap | undefined {
    const free = [...this.owners.keys()].filter(
      (id) => isFree(id) && !this.down.has(this.owners[id] ?? ''),
    )
    const broken = free.filter((id) => ruleCost(this.partitionCost(id, this.owners[id] ?? '')) > 0)
    let best: Swap | undefined
    for (const one of broken.slice(0, candidatesPerStep)) {
      for (const other of free) {
        if (this.owners[one] === this.owners[other]) continue
        const gain = this.swapCostDelta(one, other)
        if (best === undefined || gain < best.gain) best = { one, other, gain }
      }
    }
    return best
  }

  /** Change of the cost if both swap owners; negative is an improvement. */
  private swapCostDelta(one: number, other: number): number {
    const costNow = (): number => {
      let cost = 0
      for (const id of [one, other]) {
        const owner = this.owners[id] ?? ''
        cost += this.partitionCost(id, owner) + (owner === this.before[id] ? 0 : moveWeight)
      }
      return cost
    }
    const before = costNow()
    this.swap(one, other)
    const gain = costNow() - before
    this.swap(one, other)
    return gain
  }
}

/** Returns the part of a cost that comes from hard constraints, ignoring preferences. */
function ruleCost(cost: number): number {
  return cost - (cost % locationWeight)
}
