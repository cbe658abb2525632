/**
 * The ring: which node owns which partition.
 *
 * Pure. A ring never changes in place; a new one replaces it.
 *
 *     size 8, members a b c:   0a 1b 2c 3a 4b 5c 6a 7b   (a closed circle of 2^160)
 *
 * Invariants: every partition has one owner, who is a member; the size is a power of two.
 * Not here: gossip, joins and transfers between nodes; node liveness (passed to `preflist.ts`).
 *
 * Source: basho/riak_core src/riak_core_ring.erl.
 */

import { assert } from '../../common/errors.ts'

export interface Ring {
  readonly size: number
  /** Partition id → the node's name. */
  readonly owners: readonly string[]
  /** Valid members, ascending. */
  readonly members: readonly string[]
  /** The one member that decides on changes of ownership. */
  readonly claimant: string
}

const ringSizeMax = 1_024

export function isRingSize(size: number): boolean {
  return Number.isInteger(size) && size >= 8 && size <= ringSizeMax && (size & (size - 1)) === 0
}

/**
 * @param members - defaults to all owners.
 * @throws {AssertionError} if an invariant is violated.
 */
export function makeRing(
  owners: readonly string[],
  claimant: string,
  members: readonly string[] = [...new Set(owners)].toSorted(),
): Ring {
  assert(isRingSize(owners.length), 'the ring size is a power of two from 8 to 1024')
  assert(members.includes(claimant), 'the claimant is a member')
  return { size: owners.length, owners, members, claimant }
}

/** One node's current knowledge of who owns what. */
export interface RingView {
  ring(): Ring
  isIncomingPartition(partition: number): boolean
}

/**
 * @returns the partition's owner, if `self` is only a fallback for it. A node that is receiving a partition is no fallback,
 *   because other nodes may already know it as the owner.
 */
export function findOtherOwner(
  view: RingView,
  self: string,
  partition: number,
): string | undefined {
  const owner = view.ring().owners[partition]
  return owner === self || view.isIncomingPartition(partition) ? undefined : owner
}

/** How many partitions each member owns. */
export function ownership(ring: Ring): readonly (readonly [node: string, partitions: number])[] {
  return ring.members.map((node) => [node, ring.owners.filter((owner) => owner === node).length])
}
