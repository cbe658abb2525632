/** Checks that the ring places the replicas of a key on distinct nodes, as far as the number of nodes allows. */

import { StoreError } from '../../../common/errors.ts'
import { limits } from '../../../common/limits.ts'
import type { RiakKv } from '../../../riak/riak-kv.ts'
import { RingReader } from '../../../riak/ring-reader.ts'
import type { CheckContext } from './check.ts'
import { hasNoPreflists } from './cluster.ts'
import { note, ok, type Findings } from './finding.ts'

const replicas = 3
/** Three nodes cannot divide a power of two evenly, so two preflists at the end of their best ring repeat a node. */
const unavoidablePreflists = 2
/** Below this share of the preflists, a better ring is not worth the transfers. */
const poorShareMin = 1 / 8
/** If the nodes' partition counts differ by more, transfers are still in progress. */
const imbalanceMax = 2

export async function checkRingPlacement({ riak, isEmbedded }: CheckContext): Promise<Findings> {
  return isEmbedded ? [] : assessRingPlacement(await findPartitionOwners(riak))
}

/** @param owners - of each partition, if known. */
export function assessRingPlacement(owners: readonly (string | undefined)[]): Findings {
  const known = owners.filter((owner) => owner !== undefined)
  const counts = [...Map.groupBy(known, (owner) => owner).values()].map(({ length }) => length)
  const imbalance = Math.max(...counts) - Math.min(...counts) - (owners.length - known.length)
  if (counts.length < replicas || imbalance > imbalanceMax) return []
  const wrapped = [...owners, ...owners]
  const preflists = owners
    .map((_, first) => wrapped.slice(first, first + replicas))
    .filter((preflist) => !preflist.includes(undefined))
  if (preflists.length === 0) return []
  const total = preflists.length
  const repeating = preflists.filter((preflist) => new Set(preflist).size < replicas).length
  if (repeating <= unavoidablePreflists || repeating < poorShareMin * total) {
    return [ok(`ring: ${total - repeating} of ${total} preflists are on three distinct nodes`)]
  }
  return [
    note(
      `ring: ${repeating} of ${total} preflists have two replicas on one node: one disk can acknowledge their writes, and while that node is down, their missing pages return 503 instead of 404`,
      'follow "Improve the ring" in cluster/README.md: it reassigns the partitions with choose_claim_v4 (Riak 3.0.16, or 3.2.1 and later). On three nodes of any version, adding a fourth also works\n' +
        'this moves most partitions: back up first, and start when traffic is low, all nodes are up and no transfers are pending',
    ),
  ]
}

/** If a request fails, the owners that have not been found yet are undefined. */
export async function findPartitionOwners(riak: RiakKv): Promise<readonly (string | undefined)[]> {
  const reader = new RingReader()
  try {
    await reader.read((at) => riak.preflist(at), limits.storeConcurrency)
  } catch (error) {
    if (!(error instanceof StoreError)) throw error
    if (hasNoPreflists(error)) return []
  }
  return reader.owners
}
