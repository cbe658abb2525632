/**
 * Restarts the five-minute wait after a recovery if handoff is still pending near its end. Other servers learn of that as
 * of any failure. If the status of handoff is unknown, the wait ends as usual.
 */

import { listOverlapping } from '../objects/cluster-trust.ts'
import type { StoreCore } from '../objects/core.ts'

/** Leaves time for the check, and for every server to read its result (`failure-gossip.ts`). */
const leadMs = 100_000
const retryMs = 30_000

export interface HandoffCheckOptions extends Pick<StoreCore, 'clock' | 'cluster' | 'log'> {
  /** Whether partitions are known to await handoff to a reachable node. */
  readonly isHandoffPending?: (() => Promise<boolean>) | undefined
}

export class HandoffCheck {
  readonly #options: HandoffCheckOptions
  /** Monotonic. */
  #checkedMs = -Infinity

  constructor(options: HandoffCheckOptions) {
    this.#options = options
  }

  async runIfDue(): Promise<void> {
    const { cluster, log, isHandoffPending } = this.#options
    const { nowMs, history } = cluster.snapshot()
    if (isHandoffPending === undefined || nowMs - this.#checkedMs < retryMs) return
    const recovering = [...history.failedNodes]
      .map(([node, { latestMs }]) => ({ node, ageMs: nowMs - latestMs }))
      .filter(({ node, ageMs }) => ageMs < cluster.unsettledMs && !history.downSinceMs.has(node))
    const agesMs = [cluster.failureAgeMs() ?? Infinity, ...recovering.map(({ ageMs }) => ageMs)]
    const dueAgeMs = cluster.unsettledMs - leadMs
    if (!agesMs.some((ageMs) => ageMs >= dueAgeMs && ageMs < cluster.unsettledMs)) return
    this.#checkedMs = nowMs
    if (!(await isHandoffPending())) return

    const nodes = recovering.map(({ node }) => node)
    if (cluster.phase() === 'rebalancing') {
      cluster.record({ kind: 'moved', nodes })
      // Fallbacks may be among the pending transfers.
      cluster.record({ kind: 'nodes-failed', nodes: listOverlapping(cluster.snapshot()) })
      return
    }
    log.write('warn', 'handoff is still pending, so the cluster stays unsettled', { nodes })
    cluster.record({ kind: 'failed' })
    cluster.record({ kind: 'nodes-failed', nodes })
  }
}
