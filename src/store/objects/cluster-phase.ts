/**
 * The state machine of the cluster: its phases, and what reads, scans and deliveries do in each.
 *
 *     suspect ◀─a timeout─▶ healthy ──a node fails──▶ degraded ──5 minutes──▶ one-down
 *                            ▲  ▲                        │ it returns            │
 *     rebalancing ◀─a move───┘  └─────5 minutes────── healing ◀──────────────────┘
 *
 * The phase is a pure function of the observed events and the time, so no transition can be missed.
 *
 * Invariant: the cluster is unsettled until the first ring probe completes.
 */

import { limits } from '../../common/limits.ts'
import {
  findUntrusted,
  hasFault,
  measureFailureAge,
  type ClusterSnapshot,
  type MailEvidence,
} from './cluster-trust.ts'

export type ClusterPhase =
  /** All nodes are up, and none has failed for five minutes. */
  | 'healthy'
  /** A request has just timed out, which alone is not a fault. */
  | 'suspect'
  /** A node is down or cut off, or the ring is not known yet. */
  | 'degraded'
  /** Requests are timing out during a fault. */
  | 'unresponsive'
  /** One node has been down for five minutes, and all others are trusted. */
  | 'one-down'
  /** All nodes are back, and handoff may be in progress. */
  | 'healing'
  /** All nodes are up, and a partition has changed owner in the last five minutes. */
  | 'rebalancing'
  /** All nodes are up, but one has lost data. This can last for days. */
  | 'incomplete'

export interface PhasePolicy {
  /** The replicas that a read needs for a current value. */
  readonly reads: 'any' | 'quorum' | 'all'
  /**
   * What it means if a key's primaries find nothing. `final`: the cluster is settled. `provisional`:
   * the node that is down may have the object. `per-key`: only trusted primaries prove anything.
   */
  readonly absence: 'final' | 'provisional' | 'per-key'
  /**
   * What a coverage query, which reads one replica of each key, returns: every key, all but those that exist only on the
   * node that is down, or any subset.
   */
  readonly coverage: 'complete' | 'reachable' | 'partial'
  /**
   * What a follower's pass does with its position: stores it, keeps it in memory, leaves it unchanged, or restarts from the
   * stored one. `recheck` also rereads the changes of the fault.
   */
  readonly scans: 'checkpoint' | 'provisional' | 'hold' | 'restart' | 'recheck'
  /**
   * What a cursor of the change feed does: it advances, holds until a probe has ruled out a fault, or advances now and
   * rewinds once the cluster is healthy.
   */
  readonly deliveries: 'advance' | 'hold' | 'rewind'
  /** What else confirms a value for the newsletter, if its key has no majority of trusted primaries. */
  readonly mail: MailEvidence
}

export const policies: Readonly<Record<ClusterPhase, PhasePolicy>> = {
  healthy: {
    reads: 'any',
    absence: 'final',
    coverage: 'complete',
    scans: 'checkpoint',
    deliveries: 'advance',
    mail: 'none',
  },
  suspect: {
    reads: 'quorum',
    absence: 'per-key',
    coverage: 'partial',
    scans: 'hold',
    deliveries: 'hold',
    mail: 'none',
  },
  degraded: {
    reads: 'all',
    absence: 'per-key',
    coverage: 'partial',
    scans: 'restart',
    deliveries: 'rewind',
    mail: 'all-primaries',
  },
  unresponsive: {
    reads: 'all',
    absence: 'per-key',
    coverage: 'partial',
    scans: 'hold',
    deliveries: 'rewind',
    mail: 'all-primaries',
  },
  'one-down': {
    reads: 'all',
    absence: 'provisional',
    coverage: 'reachable',
    scans: 'provisional',
    deliveries: 'rewind',
    mail: 'reachable-primaries',
  },
  healing: {
    reads: 'all',
    absence: 'per-key',
    coverage: 'partial',
    scans: 'recheck',
    deliveries: 'rewind',
    mail: 'all-primaries',
  },
  rebalancing: {
    reads: 'all',
    absence: 'per-key',
    coverage: 'partial',
    scans: 'recheck',
    deliveries: 'rewind',
    mail: 'all-primaries',
  },
  incomplete: {
    reads: 'all',
    absence: 'final',
    coverage: 'partial',
    scans: 'restart',
    deliveries: 'rewind',
    mail: 'none',
  },
}

export function findPhase(snapshot: ClusterSnapshot): ClusterPhase {
  if (hasFault(snapshot)) return findFaultPhase(snapshot)
  const hasLostData = snapshot.history.incompleteNodes.length > 0
  // The embedded store's only node is settled whenever it responds.
  if (snapshot.isSingleNode || !hasRecentTimeout(snapshot))
    return hasLostData ? 'incomplete' : 'healthy'
  return hasLostData ? 'unresponsive' : 'suspect'
}

function findFaultPhase(snapshot: ClusterSnapshot): ClusterPhase {
  if (isOneDownForLong(snapshot)) return 'one-down'
  if (isRebalancing(snapshot)) return 'rebalancing'
  const ageMs = measureFailureAge(snapshot)
  // While a node is down, every ring probe records a new failure.
  if (ageMs > 2 * limits.ringPollMs && ageMs < snapshot.unsettledMs) return 'healing'
  return hasRecentTimeout(snapshot) ? 'unresponsive' : 'degraded'
}

function isRebalancing({ nowMs, history, connections, unsettledMs }: ClusterSnapshot): boolean {
  if (connections.up === 0 || history.downSinceMs.size > 0) return false
  return [...history.movedNodes.values()].some(({ latestMs }) => nowMs - latestMs < unsettledMs)
}

function isOneDownForLong(snapshot: ClusterSnapshot): boolean {
  const { nowMs, history } = snapshot
  // Unmet quorums are expected while a node is down, but timeouts are not.
  if (nowMs - history.timedOutMs < limits.suspectAfterTimeoutMs) return false
  const untrusted = findUntrusted(snapshot)
  if (untrusted === 'all' || untrusted.length > 1 || history.incompleteNodes.length > 0)
    return false
  return [...history.downSinceMs.values()].some(
    (sinceMs) => nowMs - sinceMs >= snapshot.unsettledMs,
  )
}

/** Whether a vnode timed out or a quorum was not met in the last few seconds. */
export function hasRecentTimeout({ nowMs, history }: ClusterSnapshot): boolean {
  return nowMs - Math.max(history.timedOutMs, history.quorumUnmetMs) < limits.suspectAfterTimeoutMs
}
