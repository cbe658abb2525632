/** Asks one node for its view of the cluster, on its own connections and whether or not it has been admitted. */

import type { Location } from '../../common/cluster/location.ts'
import { throwLater, waitAtMost } from '../../common/concurrency/async.ts'
import type { Clock } from '../../common/ports.ts'
import type { RingReport } from '../cluster-identity.ts'
import { toStoreError } from '../to-store-error.ts'
import type { ExchangeResult, PbRequest } from './connection.ts'
import { hasPeers, type MembershipCheck } from './membership-check.ts'
import type { NodePool } from './node-pool.ts'
import * as requests from './requests.ts'

/** The timeout for collecting a node's report. */
export const ringGuardMs = 2_000

/** What every node of the cluster must know. */
export interface ClusterRequirements {
  /** The blog's bucket, the same in each type. */
  readonly bucket: string
  /** The blog's bucket types; the first is that of its posts. */
  readonly types: readonly string[]
}

export interface PoolReport extends RingReport {
  readonly pool: NodePool
  /** Undefined if the node has no peers. */
  readonly membershipCheck: MembershipCheck | undefined
}

/** The keys and bucket types that a report covers. */
export interface RingSample {
  readonly keys: readonly Location[]
  readonly types: readonly string[]
}

/** @returns undefined if the node rejects the request, or `timeout` if it does not respond. */
export function fetchReport(
  clock: Clock,
  pool: NodePool,
  { keys, types }: RingSample,
): Promise<PoolReport | 'timeout' | undefined> {
  return withTimeout(clock, async () => {
    const info = await sendRequest(pool, requests.serverInfo())
    if (info.kind !== 'done') return isLost(info) ? 'timeout' : undefined
    const { node } = info.value
    const [ring, lacks] = await Promise.all([
      fetchRing(pool, node, keys),
      findMissingTypes(pool, types),
    ])
    return ring === undefined || lacks === undefined ? 'timeout' : { pool, node, ...ring, lacks }
  })
}

async function fetchRing(
  pool: NodePool,
  self: string,
  keys: readonly Location[],
): Promise<Pick<PoolReport, 'owners' | 'membershipCheck'> | undefined> {
  const owners = new Map<number, string>()
  let membershipCheck: MembershipCheck | undefined
  for (const at of keys) {
    const preflist = await sendRequest(pool, requests.preflist(at))
    if (preflist.kind === 'refused') {
      // Riak 2.0 has no preflist API. A starting node also fails reads, which tells the two apart.
      const read = await sendRequest(pool, requests.get(at, {}, ringGuardMs))
      return isLost(read) ? undefined : { owners, membershipCheck }
    }
    if (preflist.kind !== 'done') return undefined
    if (hasPeers(self, preflist.value)) {
      membershipCheck = { node: self, preflistRequest: requests.preflist(at) }
    }
    for (const { partition, node, isPrimary } of preflist.value) {
      if (isPrimary) owners.set(partition, node)
    }
  }
  return { owners, membershipCheck }
}

async function findMissingTypes(
  pool: NodePool,
  types: readonly string[],
): Promise<readonly string[] | undefined> {
  const lacks: string[] = []
  for (const type of types) {
    const props = await sendRequest(pool, requests.typeProps(type))
    if (isLost(props)) return undefined
    if (props.kind !== 'refused') continue
    if (toStoreError(props.text, 'typeProps').code === 'BLOG_NO_BUCKET_TYPE') lacks.push(type)
  }
  return lacks
}

/** Whether the node finds any post. Undefined if the query fails. */
export async function hasPosts(
  clock: Clock,
  pool: NodePool,
  { bucket, types: [type = 'default'] }: ClusterRequirements,
): Promise<boolean | undefined> {
  const query = { type, bucket, field: '$bucket', equals: bucket, maxResults: 1 }
  const page = await fetchValue(clock, pool, requests.queryIndex(query, ringGuardMs))
  return page && page.entries.length > 0
}

/** @returns undefined if the request fails or times out. */
export async function fetchValue<T>(
  clock: Clock,
  pool: NodePool,
  request: PbRequest<T>,
): Promise<T | undefined> {
  const result = await withTimeout(clock, () => sendRequest(pool, request))
  return result !== 'timeout' && result.kind === 'done' ? result.value : undefined
}

async function withTimeout<T>(clock: Clock, work: () => Promise<T>): Promise<T | 'timeout'> {
  const result = await waitAtMost(clock, ringGuardMs, work(), throwLater)
  return result.kind === 'done' ? result.value : 'timeout'
}

function sendRequest<T>(pool: NodePool, request: PbRequest<T>): Promise<ExchangeResult<T>> {
  return new Promise((end) => pool.sendInAnyState({ request, end }))
}

function isLost({ kind }: ExchangeResult): boolean {
  return kind === 'broken' || kind === 'rejected'
}
