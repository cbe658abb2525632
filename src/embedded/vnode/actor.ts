/**
 * Actor IDs, which identify a vnode in a key's vector clock.
 *
 *     8 bytes    node hash:32 │ random:32            the vnode's base ID
 *     12 bytes   base ID │ epoch:32                  a per-key actor epoch
 *
 * A vnode that lost its copy of a key, or whose entry was pruned from the clock, would count from 1 again. Its
 * new write would then look like an old one: acknowledged, and dropped by the other replicas (kv679). So it
 * counts under a new epoch, a number from a leased range. The lease is written to the disk before any number
 * of it is used, and no number is used twice.
 *
 * Invariant: no pair of actor id and counter is ever used for two writes.
 *
 * Source: basho/riak_kv src/riak_kv_vnode.erl `maybe_new_key_epoch/4`.
 */

import { createHash } from 'node:crypto'
import { z } from 'zod'
import { equalBytes } from '../../common/encoding/bytes.ts'
import type { Dot, Vclock } from '../objects/vclock.ts'
import { AssertionError, assert, OperationError } from '../../common/errors.ts'
import type { Random, Disk, DiskChange } from '../../common/ports.ts'
import { metaKeys, parseRecord } from '../objects/meta-keys.ts'

const baseBytes = 8
/** The number of epochs in one lease (Riak's counter_lease). */
const leaseSize = 10_000
const epochMax = 0xffff_ffff

/** The entry with the highest epoch that a vnode has in a clock. */
export interface HighestActor {
  readonly actor: Uint8Array
  /** 0 for the base ID. */
  readonly epoch: number
  readonly counter: number
}

function readEpoch(actor: Uint8Array): number {
  return actor.length === baseBytes ? 0 : Buffer.from(actor).readUInt32BE(baseBytes)
}

/** The entry of the highest epoch among those of the vnode `base`. */
export function highestActor(base: Uint8Array, clock: Vclock): HighestActor | undefined {
  const isOwnDot = (dot: Dot): boolean => {
    const { actor } = dot
    const isSized = actor.length === baseBytes || actor.length === baseBytes + 4
    return isSized && equalBytes(actor.subarray(0, baseBytes), base)
  }
  let highest: HighestActor | undefined
  for (const dot of clock.filter(isOwnDot)) {
    const epoch = readEpoch(dot.actor)
    if (highest === undefined || epoch > highest.epoch) {
      highest = { actor: dot.actor, epoch, counter: dot.counter }
    }
  }
  return highest
}

/**
 * Whether the incoming clock has events from this vnode that its stored object lacks, which means that the vnode lost
 * data.
 */
export function hasAmnesia(
  base: Uint8Array,
  stored: Vclock | undefined,
  incoming: Vclock,
): boolean {
  const theirs = highestActor(base, incoming)
  if (theirs === undefined) return false
  const ours = stored === undefined ? undefined : highestActor(base, stored)
  if (ours === undefined || theirs.epoch > ours.epoch) return true
  return theirs.epoch === ours.epoch && theirs.counter > ours.counter
}

interface VnodeState {
  readonly id: Uint8Array
  /** The last epoch used. */
  counter: number
  /** The highest epoch covered by the lease on disk. */
  lease: number
}

/** Shown by `vnode-status`. */
export interface VnodeIdentity extends Readonly<VnodeState> {
  readonly leaseSize: number
  readonly isLeasing: boolean
}

const recordSchema = z.object({ id: z.string(), lease: z.number() })
type VnodeRecord = z.infer<typeof recordSchema>

function parseVnodeRecord(value: Uint8Array): VnodeRecord {
  const { data } = recordSchema.safeParse(parseRecord(value, 'vnode status'))
  if (data !== undefined) return data
  throw new OperationError('BLOG_UNREADABLE_VALUE', 'a vnode status on the disk is damaged')
}

export class VnodeActors {
  private readonly disk: Disk
  private readonly random: Random
  private readonly nodeHash: Buffer
  private readonly states = new Map<number, VnodeState>()
  private readonly leasing = new Map<number, Promise<void>>()

  constructor(disk: Disk, random: Random, nodeName: string) {
    this.disk = disk
    this.random = random
    this.nodeHash = createHash('sha1').update(nodeName).digest().subarray(0, 4)
  }

  /**
   * Loads or creates every vnode's state, and leases epochs for all of them in one durable write. If that write fails,
   * each vnode takes out its lease on first use.
   */
  async load(ringSize: number): Promise<void> {
    const records = new Map<number, VnodeRecord>()
    for await (const [key, value] of this.disk.scan(metaKeys.allVnodes())) {
      records.set(metaKeys.partitionOf(key), parseVnodeRecord(value))
    }
    const used = new Set([...records.values()].map((record) => record.id))
    const changes: DiskChange[] = []
    for (let partition = 0; partition < ringSize; partition++) {
      const record = records.get(partition)
      const needsNewId = record === undefined || record.lease + leaseSize > epochMax
      const id = needsNewId ? this.freshId(used) : Buffer.from(record.id, 'hex')
      const counter = needsNewId ? 0 : record.lease
      this.states.set(partition, { id, counter, lease: counter })
      changes.push(this.record(partition, id, counter + leaseSize))
    }
    const isLeased = await this.disk.write(changes, { sync: true }).then(
      () => true,
      () => false,
    )
    if (isLeased) for (const state of this.states.values()) state.lease += leaseSize
  }

  /** The vnode's 8-byte base ID. */
  id(partition: number): Uint8Array {
    return this.state(partition).id
  }

  identity(partition: number): VnodeIdentity {
    const { id, counter, lease } = this.state(partition)
    return { id, counter, lease, leaseSize, isLeasing: this.leasing.has(partition) }
  }

  /** @returns an actor id that was never used, 12 bytes. */
  async newEpoch(partition: number): Promise<Uint8Array> {
    const state = this.state(partition)
    if (state.counter >= state.lease) {
      await this.extend(partition)
      return this.newEpoch(partition)
    }
    state.counter++
    if (state.lease - state.counter < leaseSize / 5) {
      // Extends the lease early. If this fails, the next caller that needs the lease tries again and gets the error.
      this.extend(partition).catch(() => undefined)
    }
    const actor = Buffer.alloc(baseBytes + 4)
    actor.set(state.id)
    actor.writeUInt32BE(state.counter, baseBytes)
    return actor
  }

  private state(partition: number): VnodeState {
    const state = this.states.get(partition)
    assert(state !== undefined, 'the partition is on the ring')
    return state
  }

  private record(partition: number, id: Uint8Array, lease: number): DiskChange {
    const value = JSON.stringify({ id: Buffer.from(id).toString('hex'), lease })
    return { kind: 'put', key: metaKeys.vnode(partition), value: Buffer.from(value) }
  }

  private freshId(used: Set<string>): Buffer {
    for (let attempt = 0; attempt < 1_000; attempt++) {
      const id = Buffer.concat([this.nodeHash, this.random.bytes(4)])
      const text = id.toString('hex')
      if (used.has(text)) continue
      used.add(text)
      return id
    }
    throw new AssertionError('could not generate a unique vnode ID')
  }

  /** Single-flight: concurrent callers share one lease extension. */
  private extend(partition: number): Promise<void> {
    return this.leasing.getOrInsertComputed(partition, () =>
      this.writeLease(partition).finally(() => this.leasing.delete(partition)),
    )
  }

  private async writeLease(partition: number): Promise<void> {
    const state = this.state(partition)
    if (state.lease + leaseSize > epochMax) {
      const used = new Set(
        [...this.states.values()].map(({ id }) => Buffer.from(id).toString('hex')),
      )
      const id = this.freshId(used)
      await this.disk.write([this.record(partition, id, leaseSize)], { sync: true })
      this.states.set(partition, { id, counter: 0, lease: leaseSize })
      return
    }
    const lease = state.lease + leaseSize
    await this.disk.write([this.record(partition, state.id, lease)], { sync: true })
    state.lease = lease
  }
}
