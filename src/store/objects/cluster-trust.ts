/**
 * Which nodes' responses are evidence, as pure functions of a server's observations.
 *
 * A node that has returned may be empty, and report "not found" at any quorum until hinted handoff finishes (up to 130 s
 * on Riak 3.2.3). It is therefore not trusted for `unsettledMs`.
 */

import type { Quorum } from '../../riak/riak-kv.ts'
import type { ClusterHistory, Observation } from './cluster-history.ts'

/** Everything that a server knows at one moment. All times are monotonic. */
export interface ClusterSnapshot {
  readonly nowMs: number
  readonly history: ClusterHistory
  /** How long a failure unsettles the cluster: five minutes, except on a test cluster. */
  readonly unsettledMs: number
  /** The embedded store, whose only node holds every replica. */
  readonly isSingleNode: boolean
  /** The client's nodes, and when one was last lost or regained. */
  readonly connections: { readonly up: number; readonly of: number; readonly changedMs: number }
}

export interface KeyOwners {
  /** The node of each primary replica. Empty if the cluster does not support preflists. */
  readonly owners: readonly string[]
  readonly nodeCount: number
}

/** How long a node's failure can still cause errors, reconnections and reports after the last probe that saw it. */
const aftermathMs = 60_000

export function isRingKnown({ ring }: ClusterHistory): boolean {
  return ring === 'one-node' || ring === 'many-nodes'
}

/** Once the ring is known, one connection suffices: probes detect failed members, and a dead host may have left the ring. */
function isDisconnected({ connections, history }: ClusterSnapshot): boolean {
  return connections.up < (isRingKnown(history) ? 1 : connections.of)
}

/** Time since any server, or this one, saw a failure. Infinity if none is known. */
export function measureFailureAge(
  snapshot: ClusterSnapshot,
  observer: keyof Observation = 'latestMs',
): number {
  const { nowMs, history, connections } = snapshot
  if (isDisconnected(snapshot)) return 0
  return nowMs - Math.max(history.failed[observer], connections.changedMs)
}

/** Whether a write may be on an unreachable node or awaiting handoff. A timeout alone is no fault. */
export function hasFault(snapshot: ClusterSnapshot): boolean {
  const { ring } = snapshot.history
  if (isDisconnected(snapshot)) return true
  if (snapshot.isSingleNode || ring === 'one-node') return false
  return ring === 'unknown' || measureFailureAge(snapshot) < snapshot.unsettledMs
}

/** The time until a fault ends. Undefined if there is none, or the last probe had no response from some node. */
export function measureSettleWait(snapshot: ClusterSnapshot): number | undefined {
  const { isResponsive, downSinceMs } = snapshot.history
  const isAllUp = isResponsive && downSinceMs.size === 0 && !isDisconnected(snapshot)
  if (!isAllUp || !hasFault(snapshot)) return undefined
  return snapshot.unsettledMs - measureFailureAge(snapshot)
}

/** @returns `all` after a failure that no probe has traced to a node. */
export function findUntrusted(snapshot: ClusterSnapshot): readonly string[] | 'all' {
  const { nowMs, history } = snapshot
  if (isDisconnected(snapshot) || !isRingKnown(history)) return 'all'
  const nodes = [...history.failedNodes].map(([node, { latestMs }]) => ({
    node,
    ageMs: nowMs - latestMs,
  }))
  const failureAgeMs = measureFailureAge(snapshot)
  const isTraced = nodes.some(({ ageMs }) => ageMs <= failureAgeMs + aftermathMs)
  if (failureAgeMs < snapshot.unsettledMs && !isTraced) return 'all'
  return nodes
    .filter(({ node, ageMs }) => history.downSinceMs.has(node) || ageMs < snapshot.unsettledMs)
    .map(({ node }) => node)
}

/** Whether all reachable replicas of a key may have missed a write. One failed node cannot cause that. */
export function mayMissWrites(snapshot: ClusterSnapshot): boolean {
  if (!hasFault(snapshot)) return false
  const untrusted = findUntrusted(snapshot)
  return untrusted === 'all' || untrusted.length > 1
}

/**
 * The `pr` with which an `r=all` read of a key includes a majority of its primaries, on distinct trusted nodes. Riak does
 * not say which primaries responded, so this requires all that are not known to be down.
 *
 * @returns undefined if no read can include them.
 */
export function choosePrimaryQuorum(
  snapshot: ClusterSnapshot,
  { owners, nodeCount }: KeyOwners,
): Quorum | undefined {
  const { ring, downSinceMs, incompleteNodes } = snapshot.history
  if (owners.length === 0 || ring === 'one-node') return hasFault(snapshot) ? undefined : 'all'
  const untrusted = findUntrusted(snapshot)
  if (untrusted === 'all') return undefined
  const up = owners.filter((node) => !downSinceMs.has(node))
  const isAllUp = up.length === owners.length
  // If a node has lost data, the primary that is down may hold the only remaining replica.
  const trusted = up.filter(
    (node) => !untrusted.includes(node) && (isAllUp || !incompleteNodes.includes(node)),
  )
  const majority = Math.min(Math.floor(owners.length / 2) + 1, nodeCount)
  if (new Set(trusted).size < majority) return undefined
  return isAllUp ? 'all' : up.length
}

/** The nodes that have failed together so recently that a write may still be on fallbacks only. */
export function listOverlapping({
  nowMs,
  history,
  unsettledMs,
}: ClusterSnapshot): readonly string[] {
  const nodes = [...history.overlappingNodes]
    .filter(([, { latestMs }]) => nowMs - latestMs < unsettledMs)
    .map(([node]) => node)
  return nodes.length > 1 ? nodes : []
}

/**
 * `all-primaries`: if nodes have only failed one at a time, every write was sent to a primary, and a partition that moves
 * keeps its data. Together, the primaries then have every write, although none of them is trusted alone.
 *
 * `reachable-primaries`: one node is down and the others have caught up. If it is only cut off, its servers see most of
 * the ring down, and confirm nothing.
 */
export type MailEvidence = 'none' | 'all-primaries' | 'reachable-primaries'

/**
 * Like `choosePrimaryQuorum`, but also accepts the weaker `evidence`. It applies only to a value that is found, and
 * never proves absence.
 */
export function chooseMailQuorum(
  snapshot: ClusterSnapshot,
  key: KeyOwners,
  evidence: MailEvidence,
): Quorum | undefined {
  const majority = choosePrimaryQuorum(snapshot, key)
  if (majority !== undefined || evidence === 'none') return majority
  const { downSinceMs, incompleteNodes } = snapshot.history
  // One failure can hide half of a smaller ring, or all primaries of a key with a single owner.
  if (key.nodeCount < 3 || new Set(key.owners).size < 2) return undefined
  if (findUntrusted(snapshot) === 'all' || incompleteNodes.length > 0) return undefined
  if (listOverlapping(snapshot).length > 0) return undefined
  const up = key.owners.filter((node) => !downSinceMs.has(node))
  if (up.length === key.owners.length) return 'all'
  return evidence === 'reachable-primaries' ? up.length : undefined
}
