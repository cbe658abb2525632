/**
 * This node's vnodes, which handle gets, puts, read repair and tombstone reaping.
 *
 *     put ──▶ lock the key ──▶ read ──▶ merge, increment, prune ──▶ one batch ──▶ reply ──▶ unlock
 *
 * Identical replicas share an instance, so merging, encoding and comparison can short-circuit.
 *
 * Invariants: writes to a key's local replicas are serialised; `stored` is sent only once the object is on disk; reads
 * return only what is on disk (`backend.ts`). See also `quorum/` and `objects/riak-object.ts`.
 *
 * Source: basho/riak_kv src/riak_kv_vnode.erl `do_put/7`, `prepare_put/3`, `do_delete/2`.
 */

import { equalVclocks, prune, startEpoch, type Vclock } from '../objects/vclock.ts'
import { assert, DiskRefusalError, errorMessage } from '../../common/errors.ts'
import { limits } from '../../common/limits.ts'
import type { Clock, DiskChange, Log } from '../../common/ports.ts'
import { KeyedQueue, Listeners } from '../../common/concurrency/async.ts'
import { NotPresentError } from '../datatype/version-vector.ts'
import type { VnodeRef } from '../ring/preflist.ts'
import { hasAmnesia, highestActor, type VnodeActors } from './actor.ts'
import {
  objectChanges,
  type VnodeBackend,
  ReplicaCache,
  type Replicas,
  type StoredReplicas,
} from './backend.ts'
import { objectKey, bkeyName, type Bkey } from '../objects/disk-keys.ts'
import { indexChanges, type IndexChanges } from '../objects/index-entries.ts'
import { encodeObject } from '../objects/object-codec.ts'
import {
  coordinatedUpdate,
  coordinatedPut,
  equalObjects,
  isDeleted,
  replicaPut,
  type RiakObject,
} from '../objects/riak-object.ts'
import type {
  GetReply,
  OnPutEvent,
  VnodePut,
  VnodeRead,
  VnodeTransport,
  OnGetReply,
} from './vnode-transport.ts'

export interface LocalVnodesOptions {
  readonly node: string
  readonly backend: VnodeBackend
  readonly actors: VnodeActors
  readonly clock: Clock
  readonly log: Log
  readonly deleteMode: 'keep' | 'immediate' | number
  readonly objectCacheBytes: number
  readonly counters: VnodeCounters
}

/** Counters for `riak-admin status`. */
export interface VnodeCounters {
  onGet(): void
  /** @param postings - index entries written and removed. */
  onPut(postings: number): void
}

/** Called after an object changes on disk. Handoff and the hash trees use it to track writes. */
export type OnChanged = (
  partition: number,
  at: Bkey,
  before: RiakObject | undefined,
  after: RiakObject | undefined,
) => void

interface StoreStep {
  readonly kind: 'store'
  readonly object: RiakObject
  /** Shared between replicas that store the same object. */
  readonly bytes: Buffer
  /** What the vnode held before, and the index entries that are added and removed. */
  readonly before: RiakObject | undefined
  readonly terms: IndexChanges
  readonly changes: readonly DiskChange[]
}

type Step =
  | StoreStep
  /** The vnode already has this object; nothing is written. */
  | { readonly kind: 'keep'; readonly object: RiakObject }
  | { readonly kind: 'reject'; readonly reason: string }

/** The reply from a vnode whose queue is full. */
const overload = { kind: 'failed', reason: 'overload' } as const

/** Returns Riak's error term if the object exceeds the sibling or size limit. */
function checkObjectLimits({ values }: RiakObject, { length }: Buffer): string | undefined {
  if (values.length > limits.siblingsMax) return `{too_many_siblings,${values.length}}`
  return length > limits.riakObjectBytesMax ? `{too_large,${length}}` : undefined
}

export class LocalVnodes implements VnodeTransport {
  private readonly options: LocalVnodesOptions
  /** Replicas of one key share its lock, whatever their partition. */
  private readonly keyQueue = new KeyedQueue()
  private readonly queues = new VnodeQueues()
  private readonly watchers = new Listeners<Parameters<OnChanged>>()
  private readonly cache: ReplicaCache
  private isStopped = false

  constructor(options: LocalVnodesOptions) {
    this.options = options
    this.cache = new ReplicaCache(options.objectCacheBytes)
  }

  /** `onChanged` runs after each change is on disk and before it is acknowledged. */
  watch(onChanged: OnChanged): void {
    this.watchers.add(onChanged)
  }

  get<V extends VnodeRef>(to: readonly V[], at: Bkey, notify: OnGetReply<V>): void {
    if (this.queues.isFull(to)) {
      for (const vnode of to) notify(vnode, overload)
      return
    }
    const reply = (objects: readonly (RiakObject | undefined)[]): void => {
      for (const [n, vnode] of to.entries()) {
        this.options.counters.onGet()
        notify(vnode, toReply(objects[n]))
      }
    }
    this.queues.enter(to)
    const leave = (): void => this.queues.leave(to)
    const replicas = this.read(to, at).finally(leave)
    replicas.then(reply, (error: unknown) => {
      const reason = this.diskFailure('get', error)
      for (const vnode of to) notify(vnode, { kind: 'failed', reason })
    })
  }

  async getMany(reads: readonly VnodeRead[]): Promise<readonly GetReply[]> {
    const locations = reads.map(({ vnode, at }) => ({ partition: this.localPartition(vnode), at }))
    try {
      const objects = await this.options.backend.readMany(locations)
      for (let n = 0; n < objects.length; n++) this.options.counters.onGet()
      return objects.map(toReply)
    } catch (error) {
      const reason = this.diskFailure('get', error)
      return reads.map(() => ({ kind: 'failed', reason }))
    }
  }

  coordinate(
    to: VnodeRef,
    otherReplicasOnNode: readonly VnodeRef[],
    put: VnodePut,
    notify: OnPutEvent,
  ): void {
    const vnodes = [to, ...otherReplicasOnNode]
    if (this.queues.isFull(vnodes)) {
      for (const vnode of vnodes) notify(vnode, overload)
      return
    }
    for (const vnode of vnodes) notify(vnode, { kind: 'received' })
    this.writeLocked(vnodes, put.at, notify, async (replicas) => {
      const first = await this.prepareCoordinated(to, replicas[0], put)
      if (first.kind !== 'store') return [first]
      const merged = { ...put, object: first.object }
      const others = otherReplicasOnNode.map((vnode, n) =>
        this.prepareReplica(vnode, replicas[n + 1], merged, first),
      )
      return [first, ...(await Promise.all(others))]
    })
  }

  put(to: VnodeRef, put: VnodePut, notify: OnPutEvent): void {
    if (this.queues.isFull([to])) {
      notify(to, overload)
      return
    }
    notify(to, { kind: 'received' })
    this.writeLocked([to], put.at, notify, async ([stored]) => [
      await this.prepareReplica(to, stored, put, undefined),
    ])
  }

  reap(to: VnodeRef, at: Bkey, tombstone: RiakObject): void {
    const { deleteMode, clock, log } = this.options
    if (deleteMode === 'keep') return
    const remove = (): void => {
      // Skip the reap if the object has been written since the replicas agreed on the tombstone.
      this.removeUnchanged(to, at, tombstone.vclock, isDeleted).catch((error: unknown) => {
        log.write('error', 'a tombstone could not be reaped', { error })
      })
    }
    if (deleteMode === 'immediate') remove()
    else clock.after(deleteMode, remove)
  }

  /** @param listReplicas - must return only vnodes of this node. */
  async reapAll(ringSize: number, listReplicas: (at: Bkey) => readonly VnodeRef[]): Promise<void> {
    const { backend, deleteMode } = this.options
    if (deleteMode === 'keep') return
    for (let partition = 0; partition < ringSize && !this.isStopped; partition++) {
      for await (const [at, object] of backend.tombstones(partition)) {
        const vnodes = listReplicas(at)
        // A replica that has missed the deletion would bring the object back.
        if ((await this.read(vnodes, at)).some((each) => each && !isDeleted(each))) continue
        await Promise.all(
          vnodes.map((to) => this.removeUnchanged(to, at, object.vclock, isDeleted)),
        )
      }
    }
  }

  /** Waits for in-flight requests, then rejects new ones. */
  async stop(): Promise<void> {
    await this.keyQueue.idle()
    this.isStopped = true
    await this.options.backend.idle()
  }

  private localPartition(vnode: VnodeRef): number {
    assert(vnode.node === this.options.node, 'the vnode lives on this node')
    return vnode.partition
  }

  private async read(vnodes: readonly VnodeRef[], at: Bkey): Promise<Replicas> {
    const name = bkeyName(at)
    const partitions = vnodes.map((vnode) => this.localPartition(vnode))
    const cached = this.cache.get(name, partitions)
    if (cached !== undefined) return cached
    const fillCache = this.cache.beginRead(name, partitions)
    const replicas = await this.options.backend.readReplicas(partitions, at)
    fillCache(replicas)
    return replicas
  }

  /** Forces reads to go to the disk, which may have lost objects that are still cached. */
  clearCache(): void {
    this.cache.clear()
  }

  /** @param name - the object's cache key. */
  private async write(
    name: string,
    changes: readonly DiskChange[],
    stored?: StoredReplicas,
  ): Promise<void> {
    try {
      await this.options.backend.write(changes)
    } catch (error) {
      // The write may or may not have reached the disk.
      this.cache.recordWrite(name, undefined)
      throw error
    }
    this.cache.recordWrite(name, stored)
  }

  /**
   * Locks the key, prepares each vnode's step, writes them in one batch and sends the replies.
   *
   * @param prepare - computes a step from each vnode's replica, in the order of `vnodes`. If the coordinator rejects
   *   the put, its step is the only one.
   */
  private writeLocked(
    vnodes: readonly VnodeRef[],
    at: Bkey,
    notify: OnPutEvent,
    prepare: (replicas: Replicas) => Promise<readonly Step[]>,
  ): void {
    const name = bkeyName(at)
    const work = async (): Promise<void> => {
      if (this.isStopped) throw new Error('the node is stopping')
      const steps = await prepare(await this.read(vnodes, at))
      const changes = steps.flatMap((step) => (step.kind === 'store' ? step.changes : []))
      if (changes.length > 0) await this.write(name, changes, storedBy(vnodes, steps))
      for (const [n, step] of steps.entries()) {
        const vnode = vnodes[n]
        if (vnode === undefined) break
        if (step.kind === 'store') this.watchers.emit(vnode.partition, at, step.before, step.object)
        if (step.kind === 'reject') notify(vnode, { kind: 'failed', reason: step.reason })
        else notify(vnode, { kind: 'stored', object: step.object })
        this.options.counters.onPut(step.kind === 'store' ? step.changes.length - 1 : 0)
      }
    }
    this.queues.enter(vnodes)
    const leave = (): void => this.queues.leave(vnodes)
    const stored = this.keyQueue.run(name, work).finally(leave)
    stored.catch((error: unknown) => {
      const reason = this.diskFailure('put', error)
      for (const vnode of vnodes) notify(vnode, { kind: 'failed', reason })
    })
  }

  private async prepareCoordinated(
    vnode: VnodeRef,
    stored: RiakObject | undefined,
    put: VnodePut,
  ): Promise<Step> {
    const { object, startedAt, settings, dataOp } = put
    const actor = await this.actorFor(vnode.partition, stored, object)
    let merged: RiakObject
    try {
      merged =
        dataOp === undefined
          ? coordinatedPut(stored, object, actor, startedAt, settings)
          : coordinatedUpdate(stored, object, actor, startedAt, settings, dataOp)
    } catch (error) {
      if (error instanceof NotPresentError) return { kind: 'reject', reason: error.text }
      throw error
    }
    return this.step(vnode, stored, merged, put, undefined)
  }

  /** The actor id under which the coordinator counts this write (`actor.ts`). */
  private async actorFor(
    partition: number,
    stored: RiakObject | undefined,
    incoming: RiakObject,
  ): Promise<Uint8Array> {
    const { actors } = this.options
    const base = actors.id(partition)
    if (stored === undefined || hasAmnesia(base, stored.vclock, incoming.vclock)) {
      return actors.newEpoch(partition)
    }
    // Its entry may have been pruned. Under the base ID it would count from 1 again, as Riak does, and a
    // replica that still has the long clock would drop the write as an old one.
    return highestActor(base, stored.vclock)?.actor ?? actors.newEpoch(partition)
  }

  /** @param shared - the coordinator's step: a replica that stores the same object reuses its bytes. */
  private async prepareReplica(
    vnode: VnodeRef,
    stored: RiakObject | undefined,
    put: VnodePut,
    shared: StoreStep | undefined,
  ): Promise<Step> {
    const { actors } = this.options
    const merged = replicaPut(stored, put.object, put.settings)
    const base = actors.id(vnode.partition)
    const lostData = hasAmnesia(base, stored?.vclock, put.object.vclock)
    if (lostData) {
      const actor = await actors.newEpoch(vnode.partition)
      const vclock = startEpoch(merged.vclock, actor, put.startedAt)
      return this.step(vnode, stored, { ...merged, vclock }, put, undefined)
    }
    if (stored !== undefined && equalObjects(stored, merged)) {
      return { kind: 'keep', object: stored }
    }
    return this.step(vnode, stored, merged, put, shared)
  }

  private step(
    vnode: VnodeRef,
    before: RiakObject | undefined,
    merged: RiakObject,
    put: VnodePut,
    shared: StoreStep | undefined,
  ): Step {
    const isShared = shared?.object === merged
    const object = isShared || put.isRepair ? merged : pruneObject(merged, put)
    const bytes = isShared ? shared.bytes : encodeObject(object)
    const reason = put.isRepair ? undefined : checkObjectLimits(object, bytes)
    if (reason !== undefined) {
      this.options.log.write('warn', 'put rejected: object limit exceeded', { reason })
      return { kind: 'reject', reason }
    }
    const terms = isShared && shared.before === before ? shared.terms : indexChanges(before, object)
    const changes = objectChanges(vnode.partition, put.at, bytes, terms)
    return { kind: 'store', object, bytes, before, terms, changes }
  }

  /**
   * Deletes this vnode's replica after handoff, unless it has changed since it was sent.
   *
   * @param expectedVclock - the vector clock that was sent, or undefined if the object was corrupt.
   */
  async drop(to: VnodeRef, at: Bkey, expectedVclock: Vclock | undefined): Promise<void> {
    if (expectedVclock !== undefined)
      return this.removeUnchanged(to, at, expectedVclock, () => true)
    const name = bkeyName(at)
    await this.keyQueue.run(name, async () => {
      if (this.isStopped) return
      // Bypass the cache, which may hold an intact version of the corrupt object.
      const [stored] = await this.options.backend.readReplicas([this.localPartition(to)], at)
      if (stored !== undefined) return
      await this.write(name, [{ kind: 'del', key: objectKey(to.partition, at) }])
    })
  }

  private async removeUnchanged(
    to: VnodeRef,
    at: Bkey,
    expectedVclock: Vclock,
    canRemove: (stored: RiakObject) => boolean,
  ): Promise<void> {
    const name = bkeyName(at)
    await this.keyQueue.run(name, async () => {
      if (this.isStopped) return
      const [stored] = await this.read([to], at)
      if (
        stored === undefined ||
        !canRemove(stored) ||
        !equalVclocks(stored.vclock, expectedVclock)
      )
        return
      const terms = indexChanges(stored, undefined)
      await this.write(name, objectChanges(to.partition, at, undefined, terms))
      this.watchers.emit(to.partition, at, stored, undefined)
    })
  }

  private diskFailure(operation: string, error: unknown): string {
    // The disk has already logged why it rejects writes. Pass the reason on to the client.
    if (error instanceof DiskRefusalError) return `disk_failure: ${error.message}`
    const message = errorMessage(error)
    this.options.log.write('error', 'a vnode failed', { operation, message })
    return 'disk_failure'
  }
}

/** Returns the value that all these vnodes stored, or undefined if they differ. */
function storedBy(vnodes: readonly VnodeRef[], steps: readonly Step[]): StoredReplicas | undefined {
  const [first] = steps
  if (first?.kind !== 'store') return undefined
  const { bytes } = first
  const isSame = steps.every((step) => step.kind === 'store' && step.bytes === bytes)
  if (!isSame) return undefined
  return { partitions: vnodes.map(({ partition }) => partition), bytes }
}

function toReply(object: RiakObject | undefined): GetReply {
  return object === undefined ? { kind: 'notfound' } : { kind: 'object', object }
}

function pruneObject(object: RiakObject, { startedAt, settings }: VnodePut): RiakObject {
  const vclock = prune(object.vclock, startedAt, settings.prune)
  return vclock === object.vclock ? object : { ...object, vclock }
}

/*
 * Counts queued requests per vnode, so that a stuck vnode cannot exhaust memory. Requests beyond `vnodeQueueMax` fail
 * with `overload`.
 * Source: basho/riak_core src/riak_core_vnode_proxy.erl (`vnode_overload_threshold`).
 */

/** Requests that may wait for a vnode: Riak's vnode_overload_threshold. */
export const vnodeQueueMax = 10_000

class VnodeQueues {
  /** Queue length by partition. Empty queues have no entry. */
  readonly #waiting = new Map<number, number>()

  isFull(vnodes: readonly VnodeRef[]): boolean {
    if (this.#waiting.size === 0) return false
    return vnodes.some(({ partition }) => (this.#waiting.get(partition) ?? 0) >= vnodeQueueMax)
  }

  enter(vnodes: readonly VnodeRef[]): void {
    for (const { partition } of vnodes) {
      this.#waiting.set(partition, (this.#waiting.get(partition) ?? 0) + 1)
    }
  }

  leave(vnodes: readonly VnodeRef[]): void {
    for (const { partition } of vnodes) {
      const remaining = (this.#waiting.get(partition) ?? 0) - 1
      if (remaining > 0) this.#waiting.set(partition, remaining)
      else this.#waiting.delete(partition)
    }
  }
}
