/** Embedded Riak nodes on simulated hosts, and what an operator does to them. */

import { blogTenant } from '../../../assembly/store/tenant.ts'
import { startPbListener } from '../../../embedded/listen/pb/pb-listener.ts'
import { copyDisk } from '../../../embedded/node/checkpoint.ts'
import type { InjectedFaults } from '../../../embedded/node/injected-faults.ts'
import { openRiakNode, type EmbeddedRiakNode, type RiakNode } from '../../../embedded/node/node.ts'
import { setRepairMarker, wipeDisk } from '../../../embedded/node/wipe-disk.ts'
import { openPeers } from '../../../embedded/peers/peers.ts'
import type { BucketPropsMap } from '../../../embedded/ring/bucket-props.ts'
import { ensureBucketTypes } from '../../../embedded/ring/bucket-types.ts'
import { laboratoryTimers, type ClusterTimers } from '../../../embedded/ring/cluster-timers.ts'
import { ClaimantUnreachableError } from '../../../embedded/ring/membership.ts'
import { firstPrimary, hashKey, primaries } from '../../../embedded/ring/preflist.ts'
import type { ClaimantRequest } from '../../../embedded/ring/staged-changes.ts'
import { assert } from '../../../common/errors.ts'
import type { Disk } from '../../../common/ports.ts'
import type { Host } from './host.ts'
import type { Network } from './network.ts'
import { inMemoryCodec } from './peer-codec.ts'
import { poorClaim } from './poor-claim.ts'
import { ReplicaLog } from './replica-log.ts'
import type { Scheduler } from './scheduler.ts'
import { isReplicated, mountDisk, ObservedDisk } from './storage.ts'
import type { ObjectRef } from './system.ts'

export const replicaCount = 3
const peerPort = 1
const pbPort = 8087

/** Slow enough that requests meet undetected failures and unfinished handoff, and faster than Riak's, to keep runs short. */
const timers: ClusterTimers = {
  ...laboratoryTimers,
  tickMs: 8_000,
  redialMs: 2_000,
  gossipMs: 20_000,
  claimantTickMs: 2_000,
  handoffTickMs: 4_000,
  exchangeTickMs: 10_000,
}

/** A node that builds no hash trees takes part in no exchange. */
const withoutAntiEntropy: ClusterTimers = { ...timers, exchangeTickMs: 365 * 86_400_000 }

export interface ClusterNode {
  readonly host: Host
  disk: Disk
  /** The latest process, which may have crashed. */
  riak?: EmbeddedRiakNode
  hasLeft: boolean
  /** Its disk was wiped, and only read repair restores objects until `refill`. */
  needsRefill?: boolean
}

/** A copy of each member's disk. */
export type Checkpoint = ReadonlyMap<ClusterNode, Disk>

export interface ClusterOptions {
  readonly scheduler: Scheduler
  readonly network: Network
  readonly ringSize: number
  readonly poorRing?: boolean | undefined
  readonly createHost: (name: string) => Host
}

export class RiakCluster {
  readonly replicaLog: ReplicaLog
  /** By the name of the node or client whose responses they affect. */
  readonly responseFaults: Map<string, InjectedFaults> = new Map()
  hasWipedDisk = false
  readonly #options: ClusterOptions
  readonly #nodes: ClusterNode[] = []
  readonly #codec = inMemoryCodec()

  constructor(options: ClusterOptions) {
    this.#options = options
    this.replicaLog = new ReplicaLog(options.scheduler)
  }

  /** Includes nodes that have left. */
  get names(): readonly string[] {
    return this.#nodes.map(({ host }) => host.name)
  }

  /** The first one is the claimant, and never leaves. */
  get members(): readonly ClusterNode[] {
    return this.#nodes.filter((node) => !node.hasLeft)
  }

  findOwners({ riak }: ClusterNode, site: string, object: ObjectRef): readonly ClusterNode[] {
    if (riak === undefined) return []
    const ring = riak.ring()
    const bucket = { type: Buffer.from(object.type), bucket: Buffer.from(site) }
    const hash = hashKey(bucket, Buffer.from(object.key), 'chash_std_keyfun')
    const owners = primaries(ring, firstPrimary(hash, ring.size), replicaCount)
    return this.members.filter((member) => owners.some(({ node }) => node === member.riak?.name))
  }

  async form(size: number, types: ReadonlyMap<string, BucketPropsMap>): Promise<void> {
    await this.#addNode()
    for (let count = 1; count < size; count++) await this.stageJoin()
    await this.finishTransfers()
    await ensureBucketTypes(this.#claimant().bucketTypes, types)
    await this.#options.scheduler.sleep(2_000)
  }

  /** Does nothing if the node is running or has left. */
  async start(node: ClusterNode): Promise<void> {
    if (node.host.isRunning || node.hasLeft) return
    const owner = node.host.spawn()
    const ports = { ...owner, host: node.host.name, network: this.#options.network.attach(owner) }
    const name = `riak@${node.host.name}`
    const cookie = Buffer.from('simulator')
    const codec = this.#codec
    const peers = await openPeers({ ...ports, self: name, cookie, port: peerPort, timers, codec })
    const chooseClaim = this.#options.poorRing === true ? poorClaim : undefined
    const riak = await openRiakNode({
      ...ports,
      name,
      disk: mountDisk(node.disk, owner),
      ringSize: this.#options.ringSize,
      modules: blogTenant.modules({ name, sync: true }),
      cluster: {
        peers,
        timers: node.needsRefill === true ? withoutAntiEntropy : timers,
        chooseClaim,
        onRemoved: () => this.#retire(node),
      },
    })
    node.riak = riak
    const wrap = (inner: RiakNode, host: string): RiakNode =>
      this.responseFaults.get(host)?.wrap(inner) ?? inner
    const selectNode = (client: string): RiakNode => wrap(wrap(riak, node.host.name), client)
    await startPbListener({ ...ports, node: riak, selectNode, port: pbPort })
  }

  /**
   * Wipes a stopped node's disk.
   * @returns false if it holds the only replica of a write, and is left intact.
   */
  async wipe(node: ClusterNode): Promise<boolean> {
    const others = this.members.filter((other) => other !== node).map(({ disk }) => disk)
    if (!(await isReplicated(node.disk, others))) return false
    this.hasWipedDisk = true
    await wipeDisk(node.disk)
    return true
  }

  /** Makes a stopped, wiped node behave as Riak does for hours: it serves index queries from its empty partitions. */
  async suspendRepair(node: ClusterNode): Promise<void> {
    node.needsRefill = true
    await setRepairMarker(node.disk, false)
  }

  /** Restarts the node, which leaves index queries until it has its replicas again, as with `cluster/refill-node.sh`. */
  async refill(node: ClusterNode): Promise<void> {
    node.host.crash()
    node.needsRefill = false
    await setRepairMarker(node.disk, true)
    await this.start(node)
  }

  /** Copies all disks at one moment, as `ringpost riak checkpoint` copies one. */
  async checkpoint(): Promise<Checkpoint> {
    const copies = this.members.map(async (node) => {
      // The replica log ends with a restore, because it compares replicas within one history.
      const copy = new ObservedDisk(() => undefined)
      await copyDisk(node.disk, copy)
      return [node, copy] as const
    })
    return new Map(await Promise.all(copies))
  }

  /** Stops every node, and starts the checkpoint's members from it. A checkpoint can be restored once. */
  async restore(checkpoint: Checkpoint): Promise<void> {
    for (const node of this.#nodes) this.#retire(node)
    for (const [node, disk] of checkpoint) {
      Object.assign(node, { disk, hasLeft: false })
      await this.start(node)
    }
  }

  async stageJoin(): Promise<void> {
    await this.#join(await this.#addNode())
  }

  /** Does nothing if the node is a member already. */
  async #join({ riak }: ClusterNode): Promise<void> {
    if (riak?.membership.state().members.size === 1)
      await riak.membership.join({ host: 'n0', port: peerPort })
  }

  async stageLeave({ host }: ClusterNode): Promise<void> {
    await this.#request({ op: 'stage', node: `riak@${host.name}`, change: { kind: 'leave' } })
  }

  /** `riak-admin cluster plan` and `commit`. The claimant rejects them while the ring has not converged. */
  async commit(): Promise<void> {
    await this.#options.scheduler.sleep(1_000)
    await this.#request({ op: 'plan' })
    await this.#request({ op: 'commit' })
  }

  /** Commits staged changes and waits until every partition is with its new owner. */
  async finishTransfers(): Promise<void> {
    for (;;) {
      // A fault may have interrupted a join.
      for (const node of this.members.slice(1)) await this.#join(node)
      await this.commit()
      const { transfers, members } = this.#claimant().membership.state()
      const isStable = [...members.values()].every(({ status }) => /^(?:in)?valid$/.test(status))
      if (isStable && transfers.length === 0) return
    }
  }

  async #request(request: ClaimantRequest): Promise<void> {
    if (this.#nodes[0]?.host.isRunning !== true) return
    try {
      await this.#claimant().membership.callClaimant(request)
    } catch (error) {
      if (!(error instanceof ClaimantUnreachableError)) throw error
    }
  }

  #claimant(): EmbeddedRiakNode {
    const riak = this.#nodes[0]?.riak
    assert(riak !== undefined, 'the first node has started')
    return riak
  }

  async #addNode(): Promise<ClusterNode> {
    const host = this.#options.createHost(`n${this.#nodes.length}`)
    const disk = new ObservedDisk((change) => this.replicaLog.record(host.name, change))
    const node = { host, disk, hasLeft: false }
    this.#nodes.push(node)
    await this.start(node)
    return node
  }

  #retire(node: ClusterNode): void {
    node.hasLeft = true
    node.host.crash()
  }
}
