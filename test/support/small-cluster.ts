/**
 * Several nodes' vnodes in one process, each on its own memory disk, under one ring: for what a single
 * node cannot show (replicas that are away, lost, or stale). Messages are function calls, which a test may
 * hold back, repeat or lose (`carry`); a node that is down takes none.
 */

import { expect } from 'vitest'
import { readCounterValue, type DataOp } from '../../src/embedded/datatype/data-values.ts'
import { emptyData } from '../../src/embedded/datatype/data-type.ts'
import type { Buckets } from '../../src/embedded/ring/buckets.ts'
import type { PropValue } from '../../src/embedded/ring/bucket-props.ts'
import { claimFresh } from './fresh-ring.ts'
import { runGet } from '../../src/embedded/quorum/get-fsm.ts'
import { runPut } from '../../src/embedded/quorum/put-fsm.ts'
import { resolvePlacement } from '../../src/embedded/quorum/request.ts'
import type { PreflistEntry, VnodeRef } from '../../src/embedded/ring/preflist.ts'
import type {
  NodeGetOptions,
  NodeGetResult,
  NodePutOptions,
} from '../../src/embedded/objects/requests.ts'
import { VnodeActors } from '../../src/embedded/vnode/actor.ts'
import { VnodeBackend } from '../../src/embedded/vnode/backend.ts'
import { objectKey, partitionRange } from '../../src/embedded/objects/disk-keys.ts'
import { LocalVnodes } from '../../src/embedded/vnode/local-vnodes.ts'
import type { RiakObject } from '../../src/embedded/objects/riak-object.ts'
import type {
  OnPutEvent,
  VnodePut,
  VnodeTransport,
} from '../../src/embedded/vnode/vnode-transport.ts'
import { seededRandom } from '../../src/simulator/world/seeded-random.ts'
import type { Random, DiskChange } from '../../src/kernel/ports.ts'
import { LabDisk } from './lab-disk.ts'
import { expectIndexes } from './lab-invariants.ts'
import { openBuckets } from './open-buckets.ts'
import { fakeClock, type FakeClock } from './fake-clock.ts'

interface Host {
  readonly disk: LabDisk
  readonly backend: VnodeBackend
  readonly vnodes: LocalVnodes
}

export interface SmallClusterOptions {
  readonly nodes?: readonly string[]
  readonly props?: Readonly<Record<string, PropValue>>
  readonly deleteMode?: 'keep' | 'immediate' | number
  readonly ringSize?: number
}

const quiet = { write: () => undefined }

/** On its way from one node to another. */
export interface Message {
  readonly from: string
  readonly to: string
  readonly kind: 'get' | 'put' | 'coordinate' | 'reap' | 'answer'
}

export class SmallCluster {
  readonly clock: FakeClock = fakeClock()
  /** How messages between nodes travel: as often and as late as it calls `deliver`. */
  carry: (message: Message, deliver: () => void) => void = (_, deliver) => deliver()
  /** Repairs that reads have begun, in stale vnodes. */
  repaired = 0
  private readonly random: Random = seededRandom(7)
  private readonly hosts = new Map<string, Host>()
  private readonly down = new Set<string>()
  private readonly buckets: Buckets
  private readonly options: SmallClusterOptions
  private readonly ring
  private stamp = 0

  private constructor(options: SmallClusterOptions, buckets: Buckets) {
    this.options = options
    this.buckets = buckets
    this.ring = claimFresh(options.ringSize ?? 8, options.nodes ?? ['a', 'b', 'c'])
  }

  static async open(options: SmallClusterOptions = {}): Promise<SmallCluster> {
    const buckets = await openBuckets()
    await buckets.types.create('t', new Map(Object.entries(options.props ?? {})))
    await buckets.types.activate('t')
    const cluster = new SmallCluster(options, buckets)
    for (const node of cluster.ring.members) await cluster.start(node, new LabDisk())
    return cluster
  }

  get nodes(): readonly string[] {
    return this.ring.members
  }

  /** (Re)open a node's vnodes from a disk. */
  private async start(node: string, disk: LabDisk): Promise<void> {
    const actors = new VnodeActors(disk, this.random, node)
    await actors.load(this.ring.size)
    const backend = new VnodeBackend(disk, quiet)
    const vnodes = new LocalVnodes({
      node,
      backend,
      actors,
      clock: this.clock,
      log: quiet,
      deleteMode: this.options.deleteMode ?? 3_000,
      keptBytes: 0,
      counters: { onGet: () => undefined, onPut: () => undefined },
    })
    this.hosts.set(node, { disk, backend, vnodes })
  }

  private host(node: string): Host {
    const host = this.hosts.get(node)
    if (host === undefined) throw new Error(`no node ${node}`)
    return host
  }

  stop(node: string): void {
    this.down.add(node)
  }

  up(node: string): void {
    this.down.delete(node)
  }

  /** `kill -9`: nothing that the node has begun goes on. */
  crash(node: string): void {
    this.host(node).disk.takeOut()
    this.stop(node)
  }

  /** A node's disk, to be troubled. */
  disk(node: string): LabDisk {
    return this.host(node).disk
  }

  isDown(node: string): boolean {
    return this.down.has(node)
  }

  /** What is on the disk is all there is. */
  async restart(node: string): Promise<void> {
    const { disk } = this.host(node)
    this.crash(node)
    await this.start(node, new LabDisk(disk))
    this.up(node)
  }

  /** Lose every object of a node; with `forget` also the vnodes' own ids. */
  async wipe(node: string, forget = false): Promise<void> {
    const { disk } = this.host(node)
    if (forget) {
      await this.start(node, new LabDisk())
      return
    }
    const changes: DiskChange[] = []
    for (const kind of ['o', 'i'] as const) {
      for (let partition = 0; partition < this.ring.size; partition++) {
        for await (const [key] of disk.scan(partitionRange(kind, partition))) {
          changes.push({ kind: 'del', key })
        }
      }
    }
    await disk.write(changes)
    // An emptied disk comes with a start: a node keeps in memory what it has read.
    await this.start(node, disk)
  }

  private at(key: string) {
    return { type: Buffer.from('t'), bucket: Buffer.from('b'), key: Buffer.from(key) }
  }

  private get cluster() {
    const isUp = (node: string): boolean => !this.down.has(node)
    return { ring: this.ring, isUp, buckets: this.buckets }
  }

  /** The vnodes as the node `from` reaches them. */
  private transport(from: string): VnodeTransport {
    const send = (to: string, kind: Message['kind'], deliver: (vnodes: LocalVnodes) => void) => {
      const arrive = (): void => {
        if (!this.down.has(to)) deliver(this.host(to).vnodes)
      }
      if (to === from) arrive()
      else this.carry({ from, to, kind }, arrive)
    }
    const answer = (vnode: VnodeRef, deliver: () => void): void => {
      if (this.down.has(vnode.node)) return
      if (vnode.node === from) deliver()
      else this.carry({ from: vnode.node, to: from, kind: 'answer' }, deliver)
    }
    const told =
      (on: OnPutEvent): OnPutEvent =>
      (vnode, event) => {
        answer(vnode, () => on(vnode, event))
      }
    return {
      get: (to, at, on) => {
        for (const vnode of to) {
          send(vnode.node, 'get', (vnodes) => {
            vnodes.get([vnode], at, (_, found) => {
              answer(vnode, () => on(vnode, found))
            })
          })
        }
      },
      getMany: () => Promise.reject(new Error('no keyspace is read here')),
      put: (to, put, on) => {
        send(to.node, 'put', (vnodes) => vnodes.put(to, put, told(on)))
      },
      coordinate: (to, along, put, on) => {
        send(to.node, 'coordinate', (vnodes) => vnodes.coordinate(to, along, put, told(on)))
      },
      reap: (to, at, tombstone) => {
        send(to.node, 'reap', (vnodes) => vnodes.reap(to, at, tombstone))
      },
    }
  }

  preflist(key: string): readonly PreflistEntry[] {
    return resolvePlacement(this.cluster, this.at(key), {}).preflist
  }

  /** @param by - the node that receives the request. */
  get(
    key: string,
    options: NodeGetOptions & { readonly by?: string } = {},
  ): Promise<NodeGetResult> {
    const { by = this.preflist(key)[0]?.node ?? 'a', ...how } = options
    const machinery = {
      cluster: this.cluster,
      transport: this.transport(by),
      clock: this.clock,
      onRepair: (stale: number) => {
        this.repaired += stale
      },
    }
    return runGet(machinery, this.at(key), how)
  }

  /** @param by - the node that receives the request. */
  async put(
    key: string,
    text: string | undefined,
    context?: RiakObject,
    options: NodePutOptions & { readonly by?: string } = {},
  ): Promise<RiakObject> {
    const makeObject = (): RiakObject => {
      const indexes =
        text === undefined ? [] : [{ field: 'v_bin', value: Buffer.from(text.slice(0, 20)) }]
      const value = { value: Buffer.from(text ?? ''), isTombstone: text === undefined, indexes }
      return { vclock: context?.vclock ?? [], values: [{ ...value, ...this.nextStamp() }] }
    }
    return this.run(key, makeObject, options)
  }

  /** Raise the counter of a type with `datatype=counter`. @returns its value as the put saw it. */
  async count(
    key: string,
    amount: number,
    options: NodePutOptions & { readonly by?: string } = {},
  ): Promise<bigint> {
    const op = { form: 'counter', by: BigInt(amount) } as const
    return readCounterValue((await this.update(key, op, options)).values, 'counter')
  }

  /** Change a data type. */
  update(
    key: string,
    op: DataOp,
    options: NodePutOptions & { readonly by?: string } = {},
  ): Promise<RiakObject> {
    const makeObject = (): RiakObject => {
      const value = { ...emptyData(op.form), isTombstone: false }
      return { vclock: [], values: [{ ...value, ...this.nextStamp() }] }
    }
    return this.run(key, makeObject, options, op)
  }

  private run(
    key: string,
    makeObject: () => RiakObject,
    options: NodePutOptions & { readonly by?: string },
    dataOp?: DataOp,
  ): Promise<RiakObject> {
    const { by = this.preflist(key)[0]?.node ?? 'a', ...how } = options
    const machinery = {
      cluster: this.cluster,
      transport: this.transport(by),
      clock: this.clock,
      node: by,
    }
    return runPut(machinery, this.at(key), makeObject, how, dataOp)
  }

  /** Time passes until it is answered. @returns nothing where that is an error. */
  async answered<T>(asked: Promise<T>): Promise<T | undefined> {
    let answer: { readonly value: T | undefined } | undefined
    asked.then(
      (value) => {
        answer = { value }
      },
      () => {
        answer = { value: undefined }
      },
    )
    for (;;) {
      await this.settle()
      if (answer !== undefined) return answer.value
      this.clock.advance(50)
    }
  }

  /** What a node adds to a value: a tag and a time of its own. */
  private nextStamp() {
    this.stamp++
    const lastModified = { seconds: 1_000, micros: this.stamp }
    return { vtag: `tag${this.stamp}`, lastModified, dot: undefined }
  }

  /** Hand an object to one vnode as a handoff or a repair does. */
  hand(to: VnodeRef, key: string, object: RiakObject): Promise<void> {
    const settings = this.buckets.settings(this.at(key))
    if (settings === undefined) throw new Error('the type is active')
    const put: VnodePut = {
      at: this.at(key),
      object,
      settings,
      startedAt: 63_962_765_518,
      isRepair: true,
    }
    return new Promise((resolve, reject) => {
      this.host(to.node).vnodes.put(to, put, (_, event) => {
        if (event.kind === 'stored') resolve()
        if (event.kind === 'failed') reject(new Error(event.reason))
      })
    })
  }

  /**
   * The end of a story: everybody is up, hints go home, and reads repair until there is nothing to repair. Then
   * every disk is held to what `lab-invariants.ts` asks of whole nodes.
   *
   * @returns what all primaries hold, byte for byte, and nobody else.
   */
  async converged(key: string): Promise<RiakObject | undefined> {
    for (const node of this.nodes) this.up(node)
    for (const node of this.nodes) await this.giveBack(node, key)
    for (let before = -1; before !== this.repaired;) {
      before = this.repaired
      await this.get(key, { r: 'all' })
      await this.settle()
    }
    const [first, ...others] = this.preflist(key)
    if (first === undefined) throw new Error('somebody owns it')
    const bytes = await this.bytes(first, key)
    for (const other of others) expect(await this.bytes(other, key)).toEqual(bytes)
    await this.expectDisks(key, bytes === undefined ? 0 : others.length + 1)
    return this.stored(first, key)
  }

  private async expectDisks(key: string, replicas: number): Promise<void> {
    let found = 0
    for (const [node, { disk }] of this.hosts) {
      const held = await disk.objects()
      found += held.filter(({ at }) => Buffer.from(at.key).toString() === key).length
      await expectIndexes(node, disk)
      if (!this.mayPrune) expect(disk.setBack, 'replicas whose clock went back').toEqual([])
    }
    expect(found, `copies of ${key}`).toBe(replicas)
  }

  private get mayPrune(): boolean {
    return this.options.props?.['big_vclock'] !== undefined
  }

  /** Hinted handoff of one key: to the owner, then gone from here. */
  async giveBack(node: string, key: string): Promise<void> {
    for (const [partition, owner] of this.ring.owners.entries()) {
      const vnode = { partition, node }
      const kept = owner === node ? undefined : await this.stored(vnode, key)
      if (kept === undefined) continue
      await this.hand({ partition, node: owner }, key, kept)
      await this.host(node).vnodes.drop(vnode, this.at(key), kept.vclock)
    }
  }

  /** What one vnode holds, past every quorum. */
  async stored(to: VnodeRef, key: string): Promise<RiakObject | undefined> {
    const copies = await this.host(to.node).backend.readReplicas([to.partition], this.at(key))
    return copies[0]
  }

  async bytes(to: VnodeRef, key: string): Promise<Uint8Array | undefined> {
    return this.host(to.node).disk.kept.get(objectKey(to.partition, this.at(key)))
  }

  /** Let everything that waits only for other promises happen. */
  async settle(): Promise<void> {
    for (let turn = 0; turn < 200; turn++) await Promise.resolve()
  }
}

export function textsOf(object: RiakObject | undefined): string[] {
  return (object?.values ?? []).map((value) =>
    value.isTombstone ? '(deleted)' : Buffer.from(value.value).toString(),
  )
}

export function found(result: NodeGetResult): RiakObject {
  if (result.kind === 'notfound') throw new Error('not found')
  return result.object
}
