/**
 * Runs the vnodes of several nodes in one process, with in-memory disks and a shared ring, to test unreachable, lost
 * and stale replicas. Messages are function calls that a test can delay, duplicate or drop through `carry`. A node that
 * is down receives none.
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
import { seededRandom } from '../../src/testing/simulator/world/seeded-random.ts'
import type { Random, DiskChange } from '../../src/common/ports.ts'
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

const silentLog = { write: () => undefined }

/** A message in transit between nodes. */
export interface Message {
  readonly from: string
  readonly to: string
  readonly kind: 'get' | 'put' | 'coordinate' | 'reap' | 'answer'
}

export class SmallCluster {
  readonly clock: FakeClock = fakeClock()
  /** Controls delivery between nodes. It may call `deliver` late, repeatedly or never. */
  carry: (message: Message, deliver: () => void) => void = (_, deliver) => deliver()
  /** The number of read repairs started on stale vnodes. */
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
    const backend = new VnodeBackend(disk, silentLog)
    const vnodes = new LocalVnodes({
      node,
      backend,
      actors,
      clock: this.clock,
      log: silentLog,
      deleteMode: this.options.deleteMode ?? 3_000,
      objectCacheBytes: 0,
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

  /** Simulates `kill -9`, aborting all of the node's work. */
  crash(node: string): void {
    this.host(node).disk.detach()
    this.stop(node)
  }

  /** Returns a node's disk for fault injection. */
  disk(node: string): LabDisk {
    return this.host(node).disk
  }

  isDown(node: string): boolean {
    return this.down.has(node)
  }

  /** Restarts a node with only the state on its disk. */
  async restart(node: string): Promise<void> {
    const { disk } = this.host(node)
    this.crash(node)
    await this.start(node, new LabDisk(disk))
    this.up(node)
  }

  /** Deletes all of a node's objects. `forget` also deletes its vnode ids. */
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
    // Restart the node to clear its read cache.
    await this.start(node, disk)
  }

  private at(key: string) {
    return { type: Buffer.from('t'), bucket: Buffer.from('b'), key: Buffer.from(key) }
  }

  private get cluster() {
    const isUp = (node: string): boolean => !this.down.has(node)
    return { ring: this.ring, isUp, buckets: this.buckets }
  }

  /** The transport that node `from` uses to reach vnodes. */
  private transport(from: string): VnodeTransport {
    const send = (to: string, kind: Message['kind'], deliver: (vnodes: LocalVnodes) => void) => {
      const arrive = (): void => {
        if (!this.down.has(to)) deliver(this.host(to).vnodes)
      }
      if (to === from) arrive()
      else this.carry({ from, to, kind }, arrive)
    }
    const reply = (vnode: VnodeRef, deliver: () => void): void => {
      if (this.down.has(vnode.node)) return
      if (vnode.node === from) deliver()
      else this.carry({ from: vnode.node, to: from, kind: 'answer' }, deliver)
    }
    const relayEvents =
      (on: OnPutEvent): OnPutEvent =>
      (vnode, event) => {
        reply(vnode, () => on(vnode, event))
      }
    return {
      get: (to, at, on) => {
        for (const vnode of to) {
          send(vnode.node, 'get', (vnodes) => {
            vnodes.get([vnode], at, (_, found) => {
              reply(vnode, () => on(vnode, found))
            })
          })
        }
      },
      getMany: () => Promise.reject(new Error('no keyspace is read here')),
      put: (to, put, on) => {
        send(to.node, 'put', (vnodes) => vnodes.put(to, put, relayEvents(on)))
      },
      coordinate: (to, along, put, on) => {
        send(to.node, 'coordinate', (vnodes) => vnodes.coordinate(to, along, put, relayEvents(on)))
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
    const { by = this.preflist(key)[0]?.node ?? 'a', ...requestOptions } = options
    const deps = {
      cluster: this.cluster,
      transport: this.transport(by),
      clock: this.clock,
      onRepair: (stale: number) => {
        this.repaired += stale
      },
    }
    return runGet(deps, this.at(key), requestOptions)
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

  /** Increments a counter data type. @returns the value that the put saw. */
  async count(
    key: string,
    amount: number,
    options: NodePutOptions & { readonly by?: string } = {},
  ): Promise<bigint> {
    const op = { form: 'counter', by: BigInt(amount) } as const
    return readCounterValue((await this.update(key, op, options)).values, 'counter')
  }

  /** Applies a data type operation. */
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
    const { by = this.preflist(key)[0]?.node ?? 'a', ...requestOptions } = options
    const deps = {
      cluster: this.cluster,
      transport: this.transport(by),
      clock: this.clock,
      node: by,
    }
    return runPut(deps, this.at(key), makeObject, requestOptions, dataOp)
  }

  /** Advances the clock until the request settles. @returns undefined if it fails. */
  async answered<T>(request: Promise<T>): Promise<T | undefined> {
    let result: { readonly value: T | undefined } | undefined
    request.then(
      (value) => {
        result = { value }
      },
      () => {
        result = { value: undefined }
      },
    )
    for (;;) {
      await this.settle()
      if (result !== undefined) return result.value
      this.clock.advance(50)
    }
  }

  /** Generates the unique vtag and timestamp that a node adds to a value. */
  private nextStamp() {
    this.stamp++
    const lastModified = { seconds: 1_000, micros: this.stamp }
    return { vtag: `tag${this.stamp}`, lastModified, dot: undefined }
  }

  /** Writes an object to one vnode, as handoff or read repair does. */
  putReplica(to: VnodeRef, key: string, object: RiakObject): Promise<void> {
    const settings = this.buckets.settings(this.at(key))
    if (settings === undefined) throw new Error('the bucket type is not active')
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
   * Brings all nodes up, runs hinted handoff and reads until no repairs remain. Then checks each disk against the
   * invariants in `lab-invariants.ts`.
   *
   * @returns the object, which is identical on all primaries and absent elsewhere.
   */
  async converged(key: string): Promise<RiakObject | undefined> {
    for (const node of this.nodes) this.up(node)
    for (const node of this.nodes) await this.handOff(node, key)
    for (let before = -1; before !== this.repaired;) {
      before = this.repaired
      await this.get(key, { r: 'all' })
      await this.settle()
    }
    const [first, ...others] = this.preflist(key)
    if (first === undefined) throw new Error('the preflist is empty')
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
      if (!this.mayPrune)
        expect(disk.clockRegressions, 'replicas whose vector clock regressed').toEqual([])
    }
    expect(found, `replicas of ${key}`).toBe(replicas)
  }

  private get mayPrune(): boolean {
    return this.options.props?.['big_vclock'] !== undefined
  }

  /** Runs hinted handoff for one key: sends it to the owner and deletes the local replica. */
  async handOff(node: string, key: string): Promise<void> {
    for (const [partition, owner] of this.ring.owners.entries()) {
      const vnode = { partition, node }
      const hinted = owner === node ? undefined : await this.stored(vnode, key)
      if (hinted === undefined) continue
      await this.putReplica({ partition, node: owner }, key, hinted)
      await this.host(node).vnodes.drop(vnode, this.at(key), hinted.vclock)
    }
  }

  /** Reads an object directly from one vnode. */
  async stored(to: VnodeRef, key: string): Promise<RiakObject | undefined> {
    const replicas = await this.host(to.node).backend.readReplicas([to.partition], this.at(key))
    return replicas[0]
  }

  async bytes(to: VnodeRef, key: string): Promise<Uint8Array | undefined> {
    return this.host(to.node).disk.kept.get(objectKey(to.partition, this.at(key)))
  }

  /** Flushes pending microtasks. */
  async settle(): Promise<void> {
    for (let turn = 0; turn < 200; turn++) await Promise.resolve()
  }
}

export function siblingTexts(object: RiakObject | undefined): string[] {
  return (object?.values ?? []).map((value) =>
    value.isTombstone ? '(deleted)' : Buffer.from(value.value).toString(),
  )
}

export function found(result: NodeGetResult): RiakObject {
  if (result.kind === 'notfound') throw new Error('not found')
  return result.object
}
