/**
 * Imitates Riak's default claim (`choose_claim_v2`) on three nodes. It spaces a node's partitions four apart, so one node
 * appears twice in every four, and half of the preflists have two replicas on one node.
 */

import { claim, type ChooseClaim } from '../../../embedded/ring/claim.ts'

export const poorRingNodes = 3

/** Each third of the ring repeats one of these sequences of members. */
const sequences = [
  [0, 1, 1, 2],
  [0, 1, 2, 2],
  [0, 1, 2, 0],
]

/** After a join or leave, the ring is the usual one. */
export const poorClaim: ChooseClaim = (request) => {
  const { owners, members, down = [] } = request
  if (members.length !== poorRingNodes || down.length > 0) return claim(request)
  const rounds = owners.length / 4
  return Array.from({ length: rounds }, (_, round) => Math.floor((3 * round + 2) / rounds))
    .flatMap((third) => sequences[third] ?? [])
    .map((member) => members[member] ?? '')
}
