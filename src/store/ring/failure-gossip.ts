/**
 * Shares failure times between servers through stored watermarks: one for each node, and one for the whole cluster,
 * which is the only one that earlier releases know.
 *
 * At startup, a server computes each failure's age from its watermark. Afterwards it watches for changes, which is
 * independent of clock skew.
 *
 * Invariant: a server publishes only failures that it observed, or servers would keep each other unsettled forever.
 */

import { measureFailureAge } from '../objects/cluster-trust.ts'
import type { StoreCore } from '../objects/core.ts'
import { singleMarkName, type Watermarks } from '../objects/watermark.ts'

const intervalMs = 60_000
const nodePrefix = 'node/'

type FailureGossipOptions = Pick<StoreCore, 'clock' | 'cluster'> & {
  readonly failures: Watermarks
}

export class FailureGossip {
  readonly #options: FailureGossipOptions
  /** The highest watermarks read or written. */
  readonly #known = new Map<string, number>()
  /** Monotonic. */
  #readMs = -Infinity
  #writtenMs = -Infinity
  /** Failures up to this monotonic time are published. */
  #publishedMs = -Infinity

  constructor(options: FailureGossipOptions) {
    this.#options = options
  }

  /** At most one read and one write a minute. @throws StoreError */
  async exchange(): Promise<void> {
    await this.#receive()
    await this.#publish()
  }

  async #receive(): Promise<void> {
    const { clock, cluster, failures } = this.#options
    const now = clock.monotonicMs()
    const sinceMs = now - this.#readMs
    if (sinceMs < intervalMs) return
    const marks = await failures.read()
    this.#readMs = now
    for (const [name, markMs] of marks) {
      if (!this.#advance(name, markMs)) continue
      // The watermark advanced since the last read, which bounds the age regardless of the other server's clock.
      const ageMs = Math.min(Math.max(0, clock.nowMs() - markMs), sinceMs + intervalMs)
      if (name === singleMarkName) cluster.record({ kind: 'failed', isRemote: true }, ageMs)
      else
        cluster.record(
          { kind: 'nodes-failed', nodes: [name.slice(nodePrefix.length)], isRemote: true },
          ageMs,
        )
    }
  }

  async #publish(): Promise<void> {
    const { clock, cluster, failures } = this.#options
    const now = clock.monotonicMs()
    const observed = [
      [singleMarkName, now - measureFailureAge(cluster.snapshot(), 'localMs')] as const,
      ...[...cluster.snapshot().history.failedNodes].map(
        ([node, { localMs }]) => [nodePrefix + node, localMs] as const,
      ),
    ].filter(([, atMs]) => atMs > this.#publishedMs)
    if (observed.length === 0 || now - this.#writtenMs < intervalMs) return
    // A failed write counts too, so a degraded store gets at most one attempt a minute.
    this.#writtenMs = now
    const nowMs = clock.nowMs()
    const marks = new Map(
      observed.map(([name, atMs]) => {
        // The watermark must move even if a fast clock has left it in the future.
        const knownMs = this.#known.get(name) ?? 0
        return [name, knownMs > nowMs ? knownMs + 1 : nowMs - Math.round(now - atMs)]
      }),
    )
    await failures.raise(marks)
    this.#publishedMs = now
    for (const [name, markMs] of marks) this.#advance(name, markMs)
  }

  /** @returns whether the watermark is higher than the known one. */
  #advance(name: string, markMs: number): boolean {
    const isHigher = markMs > (this.#known.get(name) ?? 0)
    if (isHigher) this.#known.set(name, markMs)
    return isHigher
  }
}
