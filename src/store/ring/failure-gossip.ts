/**
 * Shares what servers observe through stored watermarks (`failure-marks.ts`).
 *
 *     mark                        the last failure of any kind
 *     node/<node>                 the last failure of a node
 *     many/<node>                 when a node last failed together with another
 *     move/<node>                 when a node last gained or lost a partition
 *     down/<node>, last/<node>    a continuing outage (`outage-marks.ts`)
 *
 * In the stored format, the node's name follows the fifth character, so every prefix has that length.
 *
 * At startup, a server computes each failure's age from its watermark. Afterwards it watches for changes, which is
 * independent of clock skew.
 *
 * Invariant: a server publishes only failures that it observed, or servers would keep each other unsettled forever.
 */

import type { ClusterEvent, Observation } from '../objects/cluster-history.ts'
import {
  findUntrusted,
  isRingKnown,
  listOverlapping,
  measureFailureAge,
} from '../objects/cluster-trust.ts'
import type { StoreCore } from '../objects/core.ts'
import { singleMarkName } from '../objects/watermark.ts'
import type { FailureMarks } from './failure-marks.ts'
import {
  encodeOutage,
  encodeOutageEnd,
  isObserved,
  parseOutages,
  type Outage,
} from './outage-marks.ts'

const intervalMs = 60_000
const nodePrefix = 'node/'
const overlapPrefix = 'many/'
const movePrefix = 'move/'

type Mark = readonly [name: string, timeMs: number]

export interface FailureGossipOptions extends Pick<StoreCore, 'clock' | 'cluster'> {
  readonly failures: Pick<FailureMarks, 'read' | 'raise'>
  /** The time on the Riak nodes, in epoch ms, or undefined if none responds. */
  readonly readNodeTimeMs: () => Promise<number | undefined>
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
  /** Which nodes were down, untrusted and overlapping at the last write. */
  #reportedNodes = ''

  constructor(options: FailureGossipOptions) {
    this.#options = options
  }

  /**
   * At most one read and one write a minute, and a write when a node fails or returns.
   * @throws StoreError
   */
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
      const event = toRemoteEvent(name)
      if (!this.#advance(name, markMs) || event === undefined) continue
      // The watermark advanced since the last read, which bounds the age regardless of the other server's clock.
      cluster.record(event, Math.min(Math.max(0, clock.nowMs() - markMs), sinceMs + intervalMs))
    }
  }

  async #publish(): Promise<void> {
    const { clock, cluster, failures } = this.#options
    const now = clock.monotonicMs()
    const snapshot = cluster.snapshot()
    const nodes = JSON.stringify([
      cluster.listDownNodes(),
      findUntrusted(snapshot),
      listOverlapping(snapshot),
    ])
    if (now - this.#writtenMs < intervalMs && nodes === this.#reportedNodes) return
    const observed = this.#encodeFailures()
    if (observed.length === 0 && this.#listEndedOutages().length === 0) return
    // A failed write counts too, so a degraded store gets at most one attempt a minute.
    this.#writtenMs = now
    this.#reportedNodes = nodes
    const marks = new Map([...observed, ...(await this.#reconcileOutages())])
    await failures.raise(marks)
    this.#publishedMs = now
    for (const [name, markMs] of marks) this.#advance(name, markMs)
  }

  /** What this server has observed since its last write. */
  #encodeFailures(): readonly Mark[] {
    const { clock, cluster } = this.#options
    const snapshot = cluster.snapshot()
    const nowMs = clock.nowMs()
    const listLocal = (prefix: string, nodes: ReadonlyMap<string, Observation>): Mark[] =>
      [...nodes].map(([node, { localMs }]) => [prefix + node, localMs])
    const observed: readonly Mark[] = [
      [singleMarkName, snapshot.nowMs - measureFailureAge(snapshot, 'localMs')],
      ...listLocal(nodePrefix, snapshot.history.failedNodes),
      ...listLocal(overlapPrefix, snapshot.history.overlappingNodes),
      ...listLocal(movePrefix, snapshot.history.movedNodes),
    ]
    return observed
      .filter(([, atMs]) => atMs > this.#publishedMs)
      .map(([name, atMs]) => {
        // The watermark must move even if a fast clock has left it in the future.
        const knownMs = this.#known.get(name) ?? 0
        return [name, knownMs > nowMs ? knownMs + 1 : nowMs - Math.round(snapshot.nowMs - atMs)]
      })
  }

  /**
   * Adopts the stored outages that are still being watched.
   * @returns this server's account of all outages.
   */
  async #reconcileOutages(): Promise<readonly Mark[]> {
    const { cluster, readNodeTimeMs } = this.#options
    if (cluster.listDownNodes().length === 0 && this.#listEndedOutages().length === 0) return []
    const nodeTimeMs = await readNodeTimeMs()
    const ended = this.#listEndedOutages().map((outage) => encodeOutageEnd(outage, nodeTimeMs ?? 0))
    if (nodeTimeMs === undefined) return ended
    for (const outage of parseOutages(this.#known)) {
      if (isObserved(outage, nodeTimeMs))
        cluster.record({ kind: 'outage-reported', node: outage.node }, nodeTimeMs - outage.sinceMs)
    }
    const { history, nowMs } = cluster.snapshot()
    const offsetMs = nodeTimeMs - nowMs
    const ongoing = [...history.downSinceMs].flatMap(([node, sinceMs]) =>
      encodeOutage({ node, sinceMs: sinceMs + offsetMs, lastMs: history.probedMs + offsetMs }),
    )
    return [...ended, ...ongoing]
  }

  #listEndedOutages(): readonly Outage[] {
    const { history } = this.#options.cluster.snapshot()
    if (!isRingKnown(history)) return []
    return parseOutages(this.#known).filter(({ node }) => !history.downSinceMs.has(node))
  }

  /** @returns whether the watermark is higher than the known one. */
  #advance(name: string, markMs: number): boolean {
    const isHigher = markMs > (this.#known.get(name) ?? 0)
    if (isHigher) this.#known.set(name, markMs)
    return isHigher
  }
}

function toRemoteEvent(name: string): ClusterEvent | undefined {
  if (name === singleMarkName) return { kind: 'failed', isRemote: true }
  const nodes = [name.slice(nodePrefix.length)]
  if (name.startsWith(nodePrefix)) return { kind: 'nodes-failed', nodes, isRemote: true }
  if (name.startsWith(overlapPrefix)) return { kind: 'overlap-reported', nodes, isRemote: true }
  return name.startsWith(movePrefix) ? { kind: 'moved', nodes, isRemote: true } : undefined
}
