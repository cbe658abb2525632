/**
 * Which Riak nodes are down, and when each last failed. A node that was down, cut off or given other partitions may
 * lack data until handoff ends, so its "not found" is no evidence for `limits.unsettledMs`.
 */

import { limits } from '../../common/limits.ts'
import type { Clock } from '../../common/ports.ts'

export class NodeHistory {
  readonly #clock: Clock
  /** Monotonic time of each node's last failure, as seen by this server and by any server. */
  readonly #observedMs = new Map<string, number>()
  readonly #failedMs = new Map<string, number>()
  /** The nodes that the last probe found down, and since when. */
  #downSinceMs: ReadonlyMap<string, number> = new Map()

  constructor(clock: Clock) {
    this.#clock = clock
  }

  /** Records the result of a probe. All other nodes are up. */
  setDown(nodes: readonly string[]): void {
    const nowMs = this.#clock.monotonicMs()
    // Include the nodes that were down at the previous probe, because they may have returned only now.
    this.recordFailures([...nodes, ...this.#downSinceMs.keys()])
    this.#downSinceMs = new Map(nodes.map((node) => [node, this.#downSinceMs.get(node) ?? nowMs]))
  }

  recordFailures(nodes: readonly string[]): void {
    const nowMs = this.#clock.monotonicMs()
    for (const node of nodes) {
      this.#observedMs.set(node, nowMs)
      this.#failedMs.set(node, nowMs)
    }
  }

  /** Records a failure reported by another server. */
  recordRemoteFailure(node: string, ageMs: number): void {
    const atMs = this.#clock.monotonicMs() - ageMs
    this.#failedMs.set(node, Math.max(this.#failedMs.get(node) ?? -Infinity, atMs))
  }

  /** The monotonic time of each node's last failure that this server saw itself. */
  observed(): ReadonlyMap<string, number> {
    return this.#observedMs
  }

  isDown(node: string): boolean {
    return this.#downSinceMs.has(node)
  }

  isTrusted(node: string): boolean {
    return !this.isDown(node) && !this.#isRecent(this.#failedMs.get(node))
  }

  /** Time since any node failed. Infinity if none has. */
  failureAgeMs(): number {
    return this.#clock.monotonicMs() - Math.max(...this.#failedMs.values())
  }

  listUntrusted(): readonly string[] {
    return [...this.#failedMs.keys()].filter((name) => !this.isTrusted(name))
  }

  /** Whether one node has been down for `limits.unsettledMs`, and all others are trusted. */
  isOneDownForLong(): boolean {
    const [node, second] = this.listUntrusted()
    if (node === undefined || second !== undefined) return false
    return this.isDown(node) && !this.#isRecent(this.#downSinceMs.get(node))
  }

  #isRecent(atMs = -Infinity): boolean {
    return this.#clock.monotonicMs() - atMs < limits.unsettledMs
  }
}
