/** A `LabCluster` of three nodes with Protocol Buffers listeners, for blog servers in other processes. */

import { hash } from 'node:crypto'
import { bucketTypes } from '../../buckets/bucket-types.ts'
import { startPbListener, type PbListener } from '../../src/embedded/listen/pb/pb-listener.ts'
import type { EmbeddedRiakNode } from '../../src/embedded/node/node.ts'
import { riakTimers } from '../../src/embedded/ring/cluster-timers.ts'
import { faultyNetwork } from './faulty-network.ts'
import { claimFresh } from './fresh-ring.ts'
import { LabCluster } from './lab-cluster.ts'
import { blogModules } from './open-blog.ts'
import { withType } from './open-embedded.ts'
import { realClock } from './real-clock.ts'

const names = ['c1@127.0.0.1', 'c2@127.0.0.1', 'c3@127.0.0.1']
/** Small enough that one key in eight has two primaries on the same node. */
const ringSize = 16

export interface ListeningClusterOptions {
  /**
   * The share of keys that are falsely not found during and after an outage, in addition to those that really are.
   * `captures/quorum` shows 6–30% on Riak 3.2.3.
   */
  readonly falseShare?: number
  /** How long that continues after a node has recovered. */
  readonly recoveryMs?: number
}

export class ListeningCluster {
  /** The number of injected false not-found responses. */
  falseNotFounds = 0
  readonly #lab: LabCluster
  readonly #options: ListeningClusterOptions
  readonly #networks = names.map(() => faultyNetwork())
  readonly #ports = names.map(() => 0)
  readonly #listeners = new Map<number, PbListener>()
  readonly #failedNodes = new Set<string>()
  /** Keys that have been found since the last failure or recovery, which triggers read repair. */
  readonly #repairedKeys = new Set<string>()
  #degradedUntilMs = 0

  private constructor(lab: LabCluster, options: ListeningClusterOptions) {
    this.#lab = lab
    this.#options = options
  }

  static async open(options: ListeningClusterOptions): Promise<ListeningCluster> {
    const { tickMs, exchangeTickMs } = riakTimers
    const ring = claimFresh(ringSize, names)
    const timers = { tickMs, exchangeTickMs }
    const lab = await LabCluster.open({ names, ring, timers, modules: blogModules })
    const cluster = new ListeningCluster(lab, options)
    for (const n of names.keys()) await cluster.#listen(n)
    return cluster
  }

  /** `127.0.0.1:port` of each node, stable across restarts. */
  get addresses(): readonly string[] {
    return this.#ports.map((port) => `127.0.0.1:${port}`)
  }

  get isDegraded(): boolean {
    return this.#lab.running().length < names.length || performance.now() < this.#degradedUntilMs
  }

  /** Finishes requests in flight, then refuses connections. */
  async stop(n: number): Promise<void> {
    await this.#closeListener(n)
    await this.#lab.stop(n)
  }

  /** Resets all connections immediately and refuses new ones. */
  async kill(n: number): Promise<void> {
    this.#networks[n]!.resetAll()
    await Promise.all([this.#closeListener(n), this.#lab.kill(n)])
  }

  async start(n: number, { isEmpty = false } = {}): Promise<void> {
    this.#degradedUntilMs = performance.now() + (this.#options.recoveryMs ?? 130_000)
    this.#repairedKeys.clear()
    await (isEmpty ? this.#lab.lose(n) : this.#lab.start(n))
    await this.#listen(n)
  }

  /** Responds to neither clients nor other nodes, which take a minute to detect it. */
  freeze(n: number): void {
    this.#networks[n]!.freeze()
    this.#lab.at(n).peers.lag(riakTimers.tickMs)
  }

  async thaw(n: number): Promise<void> {
    // Reconnect, or new messages would queue behind the delayed ones.
    this.#lab.isolate(n)
    await this.#lab.heal()
    this.#networks[n]!.thaw()
  }

  /** Delays all data between the node and its clients. 0 removes the delay. */
  delay(n: number, ms: number): void {
    this.#networks[n]!.delay(ms)
  }

  async close(): Promise<void> {
    this.#lab.isolate(...names.keys())
    await Promise.all([...this.#listeners.keys()].map((n) => this.kill(n)))
    await this.#lab.close()
  }

  async #listen(n: number): Promise<void> {
    const { node } = this.#lab.at(n)
    for (const { type, props } of bucketTypes) await withType(node, type, { ...props })
    this.#injectFalseNotFounds(node)
    const listener = await startPbListener({
      node,
      network: this.#networks[n]!,
      clock: realClock(),
      log: { write: () => undefined },
      host: '127.0.0.1',
      port: this.#ports[n]!,
    })
    this.#ports[n] = listener.port
    this.#listeners.set(n, listener)
  }

  async #closeListener(n: number): Promise<void> {
    this.#failedNodes.add(names[n]!)
    this.#repairedKeys.clear()
    await this.#listeners.get(n)?.close()
    this.#listeners.delete(n)
  }

  /** Spares only the reads that wait for primaries on two nodes that never failed. */
  #injectFalseNotFounds(node: EmbeddedRiakNode): void {
    const get = node.get.bind(node)
    node.get = async (bucket, key, options) => {
      const result = await get(bucket, key, options)
      if (result.kind === 'notfound' || !this.isDegraded) return result
      const owners = node.preflist(bucket, key).map((replica) => replica.node)
      const intact = new Set(owners.filter((owner) => !this.#failedNodes.has(owner)))
      const { r, pr = 0, notFoundOk = true } = options
      const needsTwoPrimaries = pr === 'all' || pr === 'quorum' || Number(pr) >= 2
      const isReliable = notFoundOk && r === 'all' && needsTwoPrimaries && intact.size >= 2
      const name = Buffer.concat([bucket.type, key]).toString()
      const draw = hash('sha256', `${name} ${notFoundOk}`, 'buffer').readUInt32BE() / 2 ** 32
      if (isReliable || draw >= (this.#options.falseShare ?? 0)) this.#repairedKeys.add(name)
      if (this.#repairedKeys.has(name)) return result
      this.falseNotFounds++
      return { kind: 'notfound' }
    }
  }
}
