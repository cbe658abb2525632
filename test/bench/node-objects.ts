/**
 * Bulk-loads objects into a stopped embedded node. It produces the bytes that vnodes would write and sorts them first,
 * so that LevelDB has nothing to compact.
 *
 *     put ─▶ three replicas with index entries ─▶ one file per partition ─▶ LevelDB, in key order
 */

import { closeSync, openSync, readFileSync, readdirSync, rmSync, writeSync } from 'node:fs'
import { join } from 'node:path'
import { indexChanges } from '../../src/embedded/objects/index-entries.ts'
import { encodeObject } from '../../src/embedded/objects/object-codec.ts'
import { gregorianEpochSeconds } from '../../src/embedded/objects/vclock.ts'
import { firstPrimary, hashKey } from '../../src/embedded/ring/preflist.ts'
import { VnodeActors } from '../../src/embedded/vnode/actor.ts'
import { objectChanges } from '../../src/embedded/vnode/backend.ts'
import type { Location } from '../../src/common/cluster/location.ts'
import type { Disk, DiskChange } from '../../src/common/ports.ts'
import type { IndexEntry } from '../../src/riak/riak-kv.ts'
import { openLevelDisk } from '../../src/common/adapters/level-disk.ts'
import { seededRandom } from '../../src/testing/simulator/world/seeded-random.ts'

const ringSize = 64
const replicas = 3
const batchEntries = 1_000
/** Spool files in `riak/` are named after their writer and the first three key bytes (kind and partition). */
const unsorted = /^unsorted-\w+-(\d+)$/

function openDisk(dataFolder: string): Promise<Disk> {
  return openLevelDisk({ folder: join(dataFolder, 'riak/dev1/leveldb') })
}

/** Allocates one hex actor id per vnode, valid for the first write of any number of keys. */
export async function allocateActors(dataFolder: string): Promise<readonly string[]> {
  const disk = await openDisk(dataFolder)
  const actors = new VnodeActors(disk, seededRandom(3), 'dev1@127.0.0.1')
  await actors.load(ringSize)
  const ids: string[] = []
  for (let partition = 0; partition < ringSize; partition++) {
    ids.push(Buffer.from(await actors.newEpoch(partition)).toString('hex'))
  }
  await disk.close()
  return ids
}

/** Sorts all spool files and writes them to LevelDB. */
export async function storeSorted(dataFolder: string): Promise<void> {
  const folder = join(dataFolder, 'riak')
  const starts = new Map<number, string[]>()
  for (const name of readdirSync(folder)) {
    const start = Number(unsorted.exec(name)?.[1])
    if (start > 0) starts.set(start, [...(starts.get(start) ?? []), join(folder, name)])
  }
  const disk = await openDisk(dataFolder)
  for (const [, files] of [...starts].sort(([a], [b]) => a - b)) {
    const changes = files.flatMap((file) => readChanges(readFileSync(file)))
    changes.sort((a, b) => Buffer.compare(a.key, b.key))
    for (let at = 0; at < changes.length; at += batchEntries) {
      await disk.write(changes.slice(at, at + batchEntries), { sync: false })
    }
    for (const file of files) rmSync(file)
  }
  await disk.close()
}

interface Spool {
  readonly file: number
  readonly buffer: Buffer
  end: number
}

/** A record header holds the key and value lengths. */
const headBytes = 8
/** More than the largest object. */
const spoolBytes = 2 * 1_048_576

export class NodeObjects {
  readonly #folder: string
  readonly #writer: string
  readonly #actors: readonly Buffer[]
  readonly #spools = new Map<number, Spool>()
  #micros: number

  /** @param writer - a unique name, since several writers run concurrently. */
  constructor(dataFolder: string, writer: string, actors: readonly string[], nowMs: number) {
    this.#folder = join(dataFolder, 'riak')
    this.#writer = writer
    this.#actors = actors.map((hex) => Buffer.from(hex, 'hex'))
    this.#micros = nowMs * 1_000
  }

  /** Must be called only once per object. */
  put(
    { type, bucket, key }: Location,
    bytes: Uint8Array,
    indexes: readonly IndexEntry[] = [],
  ): void {
    const at = { type: Buffer.from(type), bucket: Buffer.from(bucket), key: Buffer.from(key) }
    const first = firstPrimary(hashKey(at, at.key, 'chash_std_keyfun'), ringSize)
    const micros = this.#micros++
    const seconds = Math.floor(micros / 1e6)
    const actor = this.#actors[first] ?? Buffer.alloc(0)
    const dot = { actor, counter: 1, timestamp: seconds + gregorianEpochSeconds }
    const value = {
      value: bytes,
      contentType: 'application/json',
      indexes: indexes.map((entry) => ({ field: entry.field, value: Buffer.from(entry.value) })),
      isTombstone: false,
      vtag: `${this.#writer}${micros}`,
      lastModified: { seconds, micros: micros % 1e6 },
      dot,
    }
    const object = { vclock: [dot], values: [value] }
    const stored = encodeObject(object)
    const terms = indexChanges(undefined, object)
    for (let replica = 0; replica < replicas; replica++) {
      this.#add(objectChanges((first + replica) % ringSize, at, stored, terms))
    }
  }

  close(): void {
    for (const spool of this.#spools.values()) {
      flush(spool)
      closeSync(spool.file)
    }
  }

  #add(changes: readonly DiskChange[]): void {
    for (const change of changes) {
      if (change.kind === 'del') throw new Error('unexpected delete for a new object')
      const { key, value } = change
      const spool = this.#getSpool(((key[0] ?? 0) << 16) | ((key[1] ?? 0) << 8) | (key[2] ?? 0))
      if (spool.end + headBytes + key.length + value.length > spoolBytes) flush(spool)
      let at = spool.buffer.writeUInt32BE(key.length, spool.end)
      at = spool.buffer.writeUInt32BE(value.length, at)
      spool.buffer.set(key, at)
      spool.buffer.set(value, at + key.length)
      spool.end = at + key.length + value.length
    }
  }

  #getSpool(start: number): Spool {
    const existing = this.#spools.get(start)
    if (existing !== undefined) return existing
    const file = openSync(join(this.#folder, `unsorted-${this.#writer}-${start}`), 'w')
    const spool = { file, buffer: Buffer.allocUnsafe(spoolBytes), end: 0 }
    this.#spools.set(start, spool)
    return spool
  }
}

function flush(spool: Spool): void {
  writeSync(spool.file, spool.buffer, 0, spool.end)
  spool.end = 0
}

function readChanges(bytes: Buffer): (DiskChange & { readonly kind: 'put' })[] {
  const changes: (DiskChange & { readonly kind: 'put' })[] = []
  for (let at = 0; at < bytes.length;) {
    const valueAt = at + headBytes + bytes.readUInt32BE(at)
    const end = valueAt + bytes.readUInt32BE(at + 4)
    const key = bytes.subarray(at + headBytes, valueAt)
    changes.push({ kind: 'put', key, value: bytes.subarray(valueAt, end) })
    at = end
  }
  return changes
}
