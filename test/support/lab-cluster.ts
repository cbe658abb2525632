/**
 * Runs several complete nodes in one process, with in-memory disks and network.
 *
 *     open()   the test controls ring ownership directly
 *     form()   the nodes join and gossip as real nodes do
 */

import { expect, vi } from 'vitest'

import { laboratoryTimers, type ClusterTimers } from '../../src/embedded/ring/cluster-timers.ts'
import type { HandoffRing } from '../../src/embedded/handoff/handoff-manager.ts'
import { openRiakNode, type EmbeddedRiakNode } from '../../src/embedded/node/node.ts'
import type { NodeOptions } from '../../src/embedded/node/node-options.ts'
import { openPeers, type Peers } from '../../src/embedded/peers/peers.ts'
import type { PropValue } from '../../src/embedded/ring/bucket-props.ts'
import type { Plan } from '../../src/embedded/ring/claimant.ts'
import { claimFresh } from './fresh-ring.ts'
import { makeRing, type Ring } from '../../src/embedded/ring/ring.ts'
import type { NodeGetOptions, NodePutOptions } from '../../src/embedded/objects/requests.ts'
import { objectKey } from '../../src/embedded/objects/disk-keys.ts'
import { decodeObject } from '../../src/embedded/objects/object-codec.ts'
import { seededRandom } from '../../src/testing/simulator/world/seeded-random.ts'
import { LabDisk } from './lab-disk.ts'
import { memoryNetwork } from './memory-network.ts'
import { bucketId, bytes, text, withType } from './open-embedded.ts'
import { realClock } from './real-clock.ts'

/** Ten times the duration seen on a busy machine. */
export const waitOptions = { timeout: 20_000, interval: 20 }
const toNodeName = (name: string): string => `${name}@lab`
const silentLog = { write: () => undefined }
const fastTimers: ClusterTimers = {
  ...laboratoryTimers,
  handoffTickMs: 50,
  vnodeInactivityMs: 200,
  exchangeTickMs: 10,
  treeBuildMs: 1,
  redialMs: 100,
  gossipMs: 200,
  claimantTickMs: 50,
}
export const labBucket = bucketId('t', 'b')

export interface LabMember {
  readonly node: EmbeddedRiakNode
  readonly peers: Peers
  readonly disk: LabDisk
}

export interface LabOptions {
  /** Five by default. */
  readonly nodes?: number
  /** Defaults to `a@lab`, `b@lab` and so on. */
  readonly names?: readonly string[]
  /** The initial ring owners, all nodes by default. Only applies to `open()`. */
  readonly owners?: readonly string[]
  /** The exact initial ring. Overrides `owners`. */
  readonly ring?: Ring
  readonly timers?: Partial<ClusterTimers>
  readonly modules?: NodeOptions['modules']
  readonly deleteMode?: NodeOptions['deleteMode']
  /** The read cache size. With 0, every read reaches the disk and its injected faults. */
  readonly objectCacheBytes?: number
  /** Properties of the bucket type `t`, whose bucket `b` holds all test data. */
  readonly props?: Readonly<Record<string, PropValue>>
}

export class LabCluster {
  readonly names: readonly string[]
  readonly members: LabMember[] = []
  readonly options: LabOptions
  /** Wall clock skew by node name. Tests may change it at any time. */
  readonly clockSkewMs = new Map<string, number>()
  /** Nodes that were notified of their removal from the cluster. */
  readonly removed: string[] = []
  #ring: Ring | undefined
  #next: Ring | undefined
  /** Partitions whose data has reached the new owner, even if the ring does not show it yet. See `reown`. */
  readonly arrived: Set<number> = new Set()
  #defersRingChange = false
  /** The number of handoff ticks by node. */
  readonly ticks: Map<string, number> = new Map()
  #timers: ClusterTimers
  readonly #network = memoryNetwork()
  readonly #stopped = new Set<number>()
  /** Pending shutdowns of killed nodes. */
  readonly #shutdowns: Promise<unknown>[] = []
  #starts = 0

  private constructor(options: LabOptions) {
    this.options = options
    this.names =
      options.names ??
      ['a', 'b', 'c', 'd', 'e', 'f', 'g'].slice(0, options.nodes ?? 5).map(toNodeName)
    this.#timers = { ...fastTimers, ...options.timers }
  }

  /** Starts a cluster whose ring the test changes with `reown`. */
  static async open(options: LabOptions = {}): Promise<LabCluster> {
    const cluster = new LabCluster(options)
    cluster.#ring = options.ring ?? claimFresh(64, options.owners ?? cluster.names)
    await cluster.#startAll()
    await cluster.linked()
    for (const { node } of cluster.members) await withType(node, 't', options.props)
    return cluster
  }

  /** Starts standalone nodes, each with its own ring. See `join`. */
  static async alone(options: LabOptions = {}): Promise<LabCluster> {
    const cluster = new LabCluster(options)
    await cluster.#startAll()
    return cluster
  }

  /** Starts nodes and joins them to the first one through the real membership protocol. */
  static async form(options: LabOptions = {}): Promise<LabCluster> {
    const cluster = await LabCluster.alone(options)
    await cluster.join(0, ...Array.from(cluster.names.keys()).slice(1))
    await cluster.makeType()
    return cluster
  }

  /** Creates the bucket type `t` on one node and waits until it is active on all. */
  async makeType(): Promise<void> {
    const { node } = this.at(0)
    await node.bucketTypes.create('t', new Map(Object.entries(this.options.props ?? {})))
    await vi.waitFor(async () => {
      expect(await node.bucketTypes.activate('t')).toEqual({ kind: 'done' })
      for (const { node: member } of this.#joined()) member.buckets.props(labBucket)
    }, waitOptions)
  }

  async #startAll(): Promise<void> {
    for (const name of this.names) this.members.push(await this.#start(name, new LabDisk()))
  }

  async #start(self: string, disk: LabDisk): Promise<LabMember> {
    const real = realClock()
    const nowMs = (): number => real.nowMs() + (this.clockSkewMs.get(self) ?? 0)
    const clock = { ...real, nowMs }
    const shared = { clock, random: seededRandom(++this.#starts), log: silentLog }
    const timers = this.#timers
    const peers = await openPeers({
      ...shared,
      self,
      cookie: bytes('secret'),
      network: this.#network,
      host: '127.0.0.1',
      port: this.names.indexOf(self) + 1,
      timers,
    })
    const directory = async (name: string) => this.members[this.names.indexOf(name)]?.peers.address
    const ring = this.#ring && { ring: this.#ringFor(self) }
    const onRemoved = () => void this.removed.push(self)
    const { deleteMode, objectCacheBytes, modules } = this.options
    const node = await openRiakNode({
      ...shared,
      name: self,
      disk,
      cluster: { peers, timers, directory, onRemoved, ...ring },
      ...(this.#ring && { ringSize: this.#ring.size }),
      ...(modules && { modules }),
      ...(deleteMode === undefined ? {} : { deleteMode }),
      ...(objectCacheBytes === undefined ? {} : { objectCacheBytes }),
    })
    return { node, peers, disk }
  }

  #ringFor(self: string): HandoffRing {
    return {
      ring: () => this.ring(),
      transfers: () => {
        this.ticks.set(self, (this.ticks.get(self) ?? 0) + 1)
        return this.#pendingTransfers(self)
      },
      isIncomingPartition: (partition: number) =>
        this.#next?.owners[partition] === self && this.ring().owners[partition] !== self,
      transferred: (partition: number) => this.#transferred(partition),
    }
  }

  /** The running nodes that are ring members. */
  #joined(): readonly LabMember[] {
    if (this.#ring !== undefined) return this.running()
    const members = this.running().length === 0 ? [] : this.ring().members
    return this.running().filter(({ peers }) => members.includes(peers.self))
  }

  /** Waits until every running member sees exactly the members that it can reach. */
  async linked(): Promise<void> {
    if (this.#ring !== undefined) {
      const addresses = new Map(this.members.map(({ peers }) => [peers.self, peers.address]))
      for (const { peers } of this.running()) peers.setMembers(addresses)
    }
    await vi.waitFor(() => {
      const members = this.#joined()
      const up = members.map(({ peers }) => peers.self)
      const alone = this.running().filter((member) => !members.includes(member))
      for (const { peers } of members) {
        const { cut } = peers.faults()
        const others = alone.map((member) => member.peers.self)
        const seen = this.names.filter((name) => peers.isServing(name) && !others.includes(name))
        expect(seen).toEqual(up.filter((name) => !cut.includes(name)))
      }
    }, waitOptions)
  }

  at(n: number): LabMember {
    const member = this.members[n]
    if (member === undefined) throw new Error(`no node ${n}`)
    return member
  }

  running(): readonly LabMember[] {
    return this.members.filter((_, n) => !this.#stopped.has(n))
  }

  /** The ring as seen by the first running node. */
  ring(): Ring {
    const ring = this.#ring ?? this.running()[0]?.node.ring()
    if (ring === undefined) throw new Error('no node runs')
    return ring
  }

  /** Stages, plans and commits the joins, then waits until the nodes are connected. */
  async join(first: number, ...others: readonly number[]): Promise<void> {
    const { node } = this.at(first)
    for (const n of others) {
      expect(await this.at(n).node.membership.join(node.name)).toBe('done')
    }
    await this.commit(first)
    await this.linked()
  }

  /** Commits the staged changes once the ring has converged. @returns the plan. */
  async commit(n: number): Promise<Plan> {
    const { membership } = this.at(n).node
    let plan: Plan | undefined
    await vi.waitFor(async () => {
      const response = await membership.callClaimant({ op: 'plan' })
      if (response.kind !== 'planned') throw new Error('not planned')
      plan = response.plan
      expect(await membership.callClaimant({ op: 'commit' })).toEqual({ kind: 'done' })
    }, waitOptions)
    if (plan === undefined) throw new Error('not planned')
    return plan
  }

  /** Partitions the first `count` nodes from the others. */
  cut(count: number): void {
    this.part(...Array.from(this.names.keys()).slice(0, count))
  }

  /** Partitions the given nodes from the others. */
  part(...side: readonly number[]): void {
    for (const [n, { peers }] of this.members.entries()) {
      peers.cut(this.names.filter((_, other) => side.includes(n) !== side.includes(other)))
    }
  }

  /** Disconnects each given node from all others. */
  isolate(...alone: readonly number[]): void {
    for (const [n, { peers }] of this.members.entries()) {
      const isCut = (other: number): boolean => alone.includes(n) || alone.includes(other)
      peers.heal()
      peers.cut(this.names.filter((_, other) => other !== n && isCut(other)))
    }
  }

  async heal(): Promise<void> {
    for (const { peers } of this.members) peers.heal()
    await this.linked()
  }

  /** Stops a node gracefully, letting requests in flight finish. */
  async stop(n: number): Promise<void> {
    const { node, peers } = this.at(n)
    this.#stopped.add(n)
    await node.stop()
    await peers.close()
    await this.linked()
  }

  /** Simulates `kill -9`: only data already on disk survives. */
  async kill(n: number): Promise<void> {
    const { node, peers, disk } = this.at(n)
    this.#stopped.add(n)
    disk.detach()
    await peers.close()
    this.#shutdowns.push(node.stop().catch(() => undefined))
    await this.linked()
  }

  /** @param disk - defaults to the node's previous disk. */
  async start(n: number, disk: LabDisk = new LabDisk(this.at(n).disk)): Promise<void> {
    this.members[n] = await this.#start(this.names[n] ?? '', disk)
    this.#stopped.delete(n)
    // Nodes do not gossip metadata when the test controls the ring, so create the type here.
    if (this.#ring !== undefined) await withType(this.at(n).node, 't', this.options.props)
    await this.linked()
  }

  /** Restarts all nodes in turn with new timers, including stopped nodes. */
  async restart(timers: Partial<ClusterTimers>): Promise<void> {
    this.#timers = { ...this.#timers, ...timers }
    for (const n of this.names.keys()) {
      if (!this.#stopped.has(n)) await this.stop(n)
      await this.start(n)
    }
  }

  /** Restarts a node with an empty disk. */
  async lose(n: number): Promise<void> {
    if (!this.#stopped.has(n)) await this.stop(n)
    await this.start(n, new LabDisk())
  }

  /**
   * Reassigns each partition once its data has been transferred. @param defersRingChange - leaves the ring unchanged
   * until `settle`.
   */
  reown(owners: readonly string[], defersRingChange = false): void {
    this.#next = claimFresh(64, owners)
    this.#defersRingChange = defersRingChange
  }

  settle(): void {
    this.#defersRingChange = false
    for (const partition of this.arrived) this.#transferred(partition)
  }

  #pendingTransfers(self: string): readonly { readonly partition: number; readonly to: string }[] {
    const { owners } = this.ring()
    const next = this.#next?.owners ?? owners
    return owners.flatMap((owner, partition) => {
      const to = next[partition]
      return owner === self && to !== undefined && to !== self ? [{ partition, to }] : []
    })
  }

  #transferred(partition: number): void {
    this.arrived.add(partition)
    if (this.#defersRingChange) return
    const to = this.#next?.owners[partition]
    if (to === undefined) return
    const { owners, claimant } = this.ring()
    this.#ring = makeRing(
      owners.map((owner, id) => (id === partition ? to : owner)),
      claimant,
    )
  }

  /** Reads all replicas of a key directly from the disks. */
  async replicas(
    key: string,
  ): Promise<readonly { node: string; partition: number; texts: string[] }[]> {
    const found = []
    for (const { peers, disk } of this.running()) {
      for (let partition = 0; partition < 64; partition++) {
        const at = objectKey(partition, { ...labBucket, key: bytes(key) })
        const stored = await disk.kept.get(at)
        if (stored === undefined) continue
        const texts = decodeObject(stored).values.map(({ value }) => text(value))
        found.push({ node: peers.self, partition, texts: texts.toSorted() })
      }
    }
    return found.toSorted((a, b) => a.partition - b.partition)
  }

  async put(n: number, key: string, value: string, options: NodePutOptions = {}): Promise<void> {
    await this.at(n).node.put(labBucket, bytes(key), { value: bytes(value) }, options)
  }

  async read(n: number, key: string, options: NodeGetOptions = {}): Promise<readonly string[]> {
    const found = await this.at(n).node.get(labBucket, bytes(key), { timeoutMs: 5_000, ...options })
    return found.kind === 'found'
      ? found.object.values.map(({ value }) => text(value)).toSorted()
      : []
  }

  async close(): Promise<void> {
    for (const { node, peers } of this.running()) {
      await node.stop()
      await peers.close()
    }
    await Promise.all(this.#shutdowns)
  }
}
