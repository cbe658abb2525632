/** Runs a cluster's ring managers in one process. Transfers complete immediately. */

import { onTestFinished } from 'vitest'
import { laboratoryTimers } from '../../src/embedded/ring/cluster-timers.ts'
import type { Peers } from '../../src/embedded/peers/peers.ts'
import { openRingManager, type RingManager } from '../../src/embedded/ring/ring-manager.ts'
import { isReady, ringMembers, getMemberStatus } from '../../src/embedded/ring/ring-state.ts'
import { seededRandom } from '../../src/testing/simulator/world/seeded-random.ts'
import { MemoryDisk } from '../../src/common/adapters/memory-disk.ts'
import { createPeerFixture, type PeerFixture } from './peer-fixture.ts'
import { devs } from './ring-states.ts'

export interface RingNode {
  readonly name: string
  readonly disk: MemoryDisk
  readonly peers: Peers
  readonly ring: RingManager
}

export class RingFixture {
  readonly peers: PeerFixture = createPeerFixture()
  readonly nodes = new Map<string, RingNode>()
  /** Nodes that were notified of their removal from the cluster. */
  readonly removed: string[] = []
  /** Set to false to stall transfers. */
  isMoving = true
  #starts = 0

  /** Starts `count` standalone nodes. */
  async start(count: number): Promise<readonly RingNode[]> {
    const started: RingNode[] = []
    for (const name of devs(count)) started.push(await this.open(name))
    return started
  }

  /** (Re)start one node. */
  async open(
    name: string,
    disk: MemoryDisk = new MemoryDisk(),
    isAlone = false,
  ): Promise<RingNode> {
    const peers = await this.peers.open(name)
    const ring = await openRingManager({
      name,
      disk,
      clock: this.peers.clock,
      random: seededRandom(++this.#starts + 100),
      log: { write: () => undefined },
      cluster: {
        peers,
        timers: laboratoryTimers,
        isAlone,
        directory: (other) => Promise.resolve(this.nodes.get(other)?.peers.address),
        onRemoved: () => {
          this.removed.push(name)
        },
      },
    })
    onTestFinished(() => ring.stop())
    const node = { name, disk, peers, ring }
    this.nodes.set(name, node)
    ring.onChange(() => {
      if (this.isMoving) for (const { partition } of ring.transfers()) ring.transferred(partition)
    })
    return node
  }

  async kill({ ring, peers }: RingNode): Promise<void> {
    await ring.stop()
    await peers.close()
  }

  /** Starts nodes, joins them and waits for the transfers. */
  async cluster(count: number): Promise<readonly RingNode[]> {
    const nodes = await this.start(count)
    const [first, ...others] = nodes
    for (const { ring } of others) await this.soon(ring.join(first!.name))
    await this.soon(first!.ring.callClaimant({ op: 'plan' }))
    await this.soon(first!.ring.callClaimant({ op: 'commit' }))
    await this.settled(nodes)
    return nodes
  }

  /** Waits until the nodes share a converged ring with no pending transfers. */
  settled(nodes: readonly RingNode[]): Promise<void> {
    const names = nodes.map(({ name }) => name).toSorted()
    return this.peers.until(
      () =>
        nodes.every(({ ring }) => {
          const state = ring.state()
          const hasSameMembers = ringMembers(state).join() === names.join()
          const isQuiet =
            state.transfers.length === 0 && ring.ring().owners.join() === state.owners.join()
          return (
            hasSameMembers &&
            isQuiet &&
            names.every((name) => getMemberStatus(state, name) === 'valid')
          )
        }) && nodes.some(({ ring }) => isReady(ring.state())),
    )
  }

  /** Advances the clock until the promise settles. */
  async soon<T>(promise: Promise<T>): Promise<T> {
    let isSettled = false
    const onSettled = (): void => {
      isSettled = true
    }
    promise.then(onSettled, onSettled)
    await this.peers.until(() => isSettled)
    return promise
  }
}
