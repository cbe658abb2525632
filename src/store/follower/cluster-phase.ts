/** What the followers and the change feed can expect of a coverage query. */

import { limits } from '../../common/limits.ts'
import type { ClusterState } from '../objects/cluster-state.ts'

export type ClusterPhase =
  /** Queries find every write, and reads are current. */
  | 'healthy'
  /** Steady with one node down: the same, except for writes that only that node has. */
  | 'one-down'
  /** Settled, but a node has lost data. This can last for days. */
  | 'incomplete'
  /** All nodes are back, and handoff may be in progress. */
  | 'healing'
  /** A request has just timed out, which alone is not a fault. */
  | 'suspect'
  | 'degraded'

export function readPhase(cluster: ClusterState): ClusterPhase {
  if (cluster.isSettled()) return cluster.mayReadOldValues() ? 'incomplete' : 'healthy'
  if (cluster.isSteady()) return 'one-down'
  // `isHealing` is also true for a timeout long after a fault.
  if (cluster.isHealing() && (cluster.failureAgeMs() ?? 0) < limits.unsettledMs) return 'healing'
  return cluster.hasRecentTimeout() ? 'suspect' : 'degraded'
}
