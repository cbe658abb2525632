/**
 * The vnode storage backend: objects, index entries and ordered folds on top of the `Disk` port (in memory or LevelDB).
 *
 * Invariants: an object and its index entries change atomically. A corrupt object is treated as missing, so a later
 * merge or repair replaces it under a new epoch.
 *
 * Source: basho/riak_kv src/riak_kv_backend.erl, riak_kv_eleveldb_backend.erl.
 */

import { utf8 } from '../../common/encoding/bytes.ts'
import type { Disk, DiskChange, DiskRange, Log } from '../../common/ports.ts'
import type { VnodeRef } from '../ring/preflist.ts'
import {
  KeyReader,
  afterPrefix,
  bucketRange,
  indexKey,
  objectKey,
  partitionRange,
  termRange,
  typeRange,
  type Bkey,
} from '../objects/disk-keys.ts'
import type { IndexChanges } from '../objects/index-entries.ts'
import { ObjectCodecError, decodeObject } from '../objects/object-codec.ts'
import { isDeleted, type RiakObject } from '../objects/riak-object.ts'
import type { FoldedTerm, KeyFold, TermFold, VnodeFolds, BucketFold } from './vnode-transport.ts'
import { LRUCache } from 'lru-cache'

/** The value of an index entry, which is never read. `DiskChange` says why it is not empty. */
export const entryValue: Uint8Array = Uint8Array.of(0)
const zero = Buffer.of(0)

export interface StoredObject {
  readonly at: Bkey
  readonly bytes: Uint8Array
}

/**
 * The changes that replace an object and its index entries.
 * @param bytes - undefined removes it.
 */
export function objectChanges(
  partition: number,
  at: Bkey,
  bytes: Uint8Array | undefined,
  { added, removed }: IndexChanges,
): readonly DiskChange[] {
  const change = (key: Uint8Array, value: Uint8Array | undefined): DiskChange =>
    value === undefined ? { kind: 'del', key } : { kind: 'put', key, value }
  return [
    change(objectKey(partition, at), bytes),
    ...added.map((term) => change(indexKey(partition, at, term), entryValue)),
    ...removed.map((term) => change(indexKey(partition, at, term), undefined)),
  ]
}

type ScheduleTask = (task: () => void) => void

export class VnodeBackend implements VnodeFolds {
  private readonly disk: Disk
  private readonly log: Log
  private readonly commits: GroupCommit

  /**
   * @param sync - whether to fsync each write.
   * @param afterTurn - see `GroupCommit`.
   */
  constructor(disk: Disk, log: Log, sync = false, afterTurn?: ScheduleTask) {
    this.disk = disk
    this.log = log
    this.commits = new GroupCommit(disk, sync, afterTurn)
  }

  /** Resolves once the changes are on disk. If it rejects, either all or none of them were written. */
  write(changes: readonly DiskChange[]): Promise<void> {
    return this.commits.write(changes)
  }

  /** Resolves when no write is under way. */
  idle(): Promise<void> {
    return this.commits.idle()
  }

  /** Reads one object from each partition. Identical replicas share an instance. Rejects on disk errors. */
  async readReplicas(partitions: readonly number[], at: Bkey): Promise<Replicas> {
    const copies = await this.disk.getMany(partitions.map((partition) => objectKey(partition, at)))
    const objects: (RiakObject | undefined)[] = []
    for (const [n, bytes] of copies.entries()) {
      const before = n > 0 ? copies[n - 1] : undefined
      const isSame = bytes && before && Buffer.compare(bytes, before) === 0
      objects.push(isSame === true ? objects[n - 1] : this.decode(partitions[n] ?? 0, at, bytes))
    }
    return objects
  }

  /** Reads many objects, each from its own partition, in order. Rejects with the disk's own errors. */
  async readMany(
    reads: readonly { readonly partition: number; readonly at: Bkey }[],
  ): Promise<readonly (RiakObject | undefined)[]> {
    const found = await this.disk.getMany(
      reads.map(({ partition, at }) => objectKey(partition, at)),
    )
    return reads.map(({ partition, at }, n) => this.decode(partition, at, found[n]))
  }

  private decode(
    partition: number,
    at: Bkey,
    bytes: Uint8Array | undefined,
  ): RiakObject | undefined {
    if (bytes === undefined) return undefined
    try {
      return decodeObject(bytes)
    } catch (error) {
      if (!(error instanceof ObjectCodecError)) throw error
      this.log.write('error', 'stored object is corrupt and is treated as missing', {
        partition,
        bucket: utf8(at.bucket),
        key: utf8(at.key),
        reason: error.message,
      })
      return undefined
    }
  }

  /** Every object of a partition in order, as its bytes. */
  async *objects(partition: number): AsyncGenerator<StoredObject> {
    for await (const [key, bytes] of this.disk.scan(partitionRange('o', partition))) {
      const reader = new KeyReader(key)
      yield { at: { type: reader.part(), bucket: reader.part(), key: reader.rest() }, bytes }
    }
  }

  async *tombstones(partition: number): AsyncGenerator<readonly [Bkey, RiakObject]> {
    for await (const { at, bytes } of this.objects(partition)) {
      const object = this.decode(partition, at, bytes)
      if (object !== undefined && isDeleted(object)) yield [at, object]
    }
  }

  async isEmpty(partition: number): Promise<boolean> {
    return (await this.firstKey(partitionRange('o', partition))) === undefined
  }

  async *keys(vnode: VnodeRef, fold: KeyFold): AsyncGenerator<Uint8Array> {
    const fullRange = bucketRange(vnode.partition, fold.of)
    const at = (key: Uint8Array): Buffer => objectKey(vnode.partition, { ...fold.of, key })
    const from = fold.from === undefined ? fullRange.gte : at(fold.from)
    const range = {
      gte: fold.after === undefined ? from : maxKey(from, Buffer.concat([at(fold.after), zero])),
      lt: fold.to === undefined ? fullRange.lt : Buffer.concat([at(fold.to), zero]),
    }
    const skipped = fullRange.gte.length
    for await (const [key] of this.scan(range)) yield key.subarray(skipped)
  }

  async *terms(vnode: VnodeRef, fold: TermFold): AsyncGenerator<FoldedTerm> {
    const { partition } = vnode
    const fullRange = termRange(partition, fold.of, fold.field, fold.from, fold.to)
    const { of, field, after } = fold
    const last = after && indexKey(partition, { ...of, key: after.key }, { ...after, field })
    const next = last === undefined ? fullRange.gte : Buffer.concat([last, zero])
    for await (const [key] of this.scan({ gte: maxKey(fullRange.gte, next), lt: fullRange.lt })) {
      const reader = new KeyReader(key)
      for (let part = 0; part < 3; part++) reader.part()
      yield { term: reader.part(), key: reader.rest() }
    }
  }

  async *buckets(vnode: VnodeRef, { type, after }: BucketFold): AsyncGenerator<Uint8Array> {
    const fullRange = typeRange(vnode.partition, type)
    const afterBucket = (bucket: Uint8Array): Buffer =>
      afterPrefix(bucketRange(vnode.partition, { type, bucket }).gte)
    let gte = after === undefined ? fullRange.gte : afterBucket(after)
    for (;;) {
      const first = await this.firstKey({ gte, lt: fullRange.lt })
      if (first === undefined) return
      const reader = new KeyReader(first)
      reader.part()
      const bucket = reader.part()
      yield bucket
      gte = afterBucket(bucket)
    }
  }

  private async firstKey(range: DiskRange): Promise<Uint8Array | undefined> {
    for await (const [key] of this.disk.scan({ ...range, limit: 1, keysOnly: true })) return key
    return undefined
  }

  /** Skips the disk where the range is empty. */
  private async *scan(
    range: DiskRange,
  ): AsyncGenerator<readonly [key: Uint8Array, value: Uint8Array]> {
    if (Buffer.compare(range.gte, range.lt) >= 0) return
    yield* this.disk.scan({ ...range, keysOnly: true })
  }
}

function maxKey(a: Uint8Array, b: Uint8Array): Uint8Array {
  return Buffer.compare(a, b) >= 0 ? a : b
}

/*
 * Group commit: writes that arrive while a batch is on its way to the disk go together into the next batch, as
 * one atomic write.
 *
 *     write ──▶ gathered ──▶ one batch in flight ──▶ disk, and with sync one fsync for all
 *
 * Invariants: the changes of one `write` are never split; a failed batch fails the writers in it and no others.
 *
 * Source: basho/eleveldb write batches.
 */

/** A larger batch would delay its first writer more than the saved sync is worth. */
const batchBytesMax = 4 * 1_048_576

interface PendingWrite {
  readonly changes: readonly DiskChange[]
  readonly bytes: number
  readonly resolve: () => void
  readonly reject: (error: unknown) => void
}

function totalBytes(changes: readonly DiskChange[]): number {
  let bytes = 0
  for (const change of changes) {
    bytes += change.key.length + (change.kind === 'put' ? change.value.length : 0)
  }
  return bytes
}

export class GroupCommit {
  private readonly disk: Disk
  private readonly sync: boolean
  private readonly waiting: PendingWrite[] = []
  private sending: Promise<void> | undefined
  private readonly afterTurn: ScheduleTask

  /** @param afterTurn - schedules the flush. Writes made before it runs join the batch. */
  constructor(disk: Disk, sync: boolean, afterTurn: ScheduleTask = queueMicrotask) {
    this.disk = disk
    this.sync = sync
    this.afterTurn = afterTurn
  }

  /** Resolves once the changes are on disk. If it rejects, either all or none of them were written. */
  write(changes: readonly DiskChange[]): Promise<void> {
    return new Promise((resolve, reject) => {
      this.waiting.push({ changes, bytes: totalBytes(changes), resolve, reject })
      this.sending ??= new Promise((onIdle) => this.sendSoon(onIdle))
    })
  }

  /** Resolves when no write is waiting or in flight. */
  async idle(): Promise<void> {
    while (this.sending !== undefined) await this.sending
  }

  private sendSoon(onIdle: () => void): void {
    this.afterTurn(() => void this.send(onIdle))
  }

  private async send(onIdle: () => void): Promise<void> {
    const batch = this.takeBatch()
    const changes = batch.flatMap((waiting) => waiting.changes)
    try {
      await this.disk.write(changes, { sync: this.sync })
      for (const { resolve } of batch) resolve()
    } catch (error) {
      for (const { reject } of batch) reject(error)
    }
    if (this.waiting.length > 0) this.sendSoon(onIdle)
    else {
      this.sending = undefined
      onIdle()
    }
  }

  private takeBatch(): readonly PendingWrite[] {
    let bytes = 0
    let count = 0
    for (const waiting of this.waiting) {
      bytes += waiting.bytes
      if (count > 0 && bytes > batchBytesMax) break
      count++
    }
    return this.waiting.splice(0, count)
  }
}

/*
 * A write-through LRU cache of decoded objects.
 *
 * Invariant: it holds only what is on disk. All object writes go through `LocalVnodes`, which reports each one on
 * completion. A disk read that overlaps a write is not cached.
 *
 * Source: basho/eleveldb `cache_size`: Riak leaves this to LevelDB, which keeps bytes.
 */

/** One entry per partition, undefined if the partition lacks the object. */
export type Replicas = readonly (RiakObject | undefined)[]

/** An object that was written to several partitions. */
export interface StoredReplicas {
  readonly partitions: readonly number[]
  readonly bytes: Uint8Array
}

interface CacheEntry {
  readonly partitions: readonly number[]
  /** Written bytes are decoded on first read. */
  copies: Replicas | Uint8Array
}

/** Approximate memory overhead per value. */
const overheadBytes = 1_024

function estimateEntryBytes({ copies }: CacheEntry): number {
  if (copies instanceof Uint8Array) return copies.length + 2 * overheadBytes
  let bytes = overheadBytes
  // Identical replicas share an instance, so count them once.
  for (const object of new Set(copies)) {
    for (const { value } of object?.values ?? []) bytes += value.length + overheadBytes
  }
  return bytes
}

export class ReplicaCache {
  readonly #cache: LRUCache<string, CacheEntry>
  /** Keeps one large object from evicting all others. */
  readonly #entryBytesMax: number
  /** The number of completed writes. */
  #writes = 0

  /** @param bytesMax - 0 disables the cache. */
  constructor(bytesMax: number) {
    this.#entryBytesMax = Math.floor(bytesMax / 8)
    this.#cache = new LRUCache({
      // Every entry is larger than 1.
      maxSize: Math.max(1, bytesMax),
      maxEntrySize: this.#entryBytesMax,
      sizeCalculation: estimateEntryBytes,
    })
  }

  /** @returns undefined unless the replicas of all these partitions are cached. */
  get(name: string, partitions: readonly number[]): Replicas | undefined {
    const entry = this.#cache.get(name)
    if (entry === undefined) return undefined
    const indexes = partitions.map((partition) => entry.partitions.indexOf(partition))
    if (indexes.includes(-1)) return undefined
    if (entry.copies instanceof Uint8Array) {
      const object = decodeObject(entry.copies)
      entry.copies = entry.partitions.map(() => object)
    }
    const { copies } = entry
    return indexes.map((index) => copies[index])
  }

  /** Call this before a disk read, then pass the result to the returned callback. */
  beginRead(name: string, partitions: readonly number[]): (copies: Replicas) => void {
    const writes = this.#writes
    return (copies) => {
      if (writes === this.#writes) this.#cache.set(name, { partitions, copies })
    }
  }

  clear(): void {
    this.#cache.clear()
  }

  /** @param stored - the value now on disk, or undefined if it is deleted or unknown. */
  recordWrite(name: string, stored: StoredReplicas | undefined): void {
    this.#writes += 1
    if (stored === undefined || stored.bytes.length > this.#entryBytesMax) {
      this.#cache.delete(name)
      return
    }
    // Cache the bytes, because the object would retain the entire message it arrived in.
    this.#cache.set(name, { partitions: stored.partitions, copies: stored.bytes })
  }
}
