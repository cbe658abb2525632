/**
 * An in-memory disk whose data survives a node's crash and restart.
 *
 * It also checks an invariant: the vector clock of a stored object descends from that of the object it replaces.
 */

import { descends } from '../../src/embedded/objects/vclock.ts'
import { KeyReader, afterPrefix, type Bkey } from '../../src/embedded/objects/disk-keys.ts'
import { decodeObject } from '../../src/embedded/objects/object-codec.ts'
import type { RiakObject } from '../../src/embedded/objects/riak-object.ts'
import { OperationError } from '../../src/common/errors.ts'
import type { Disk, DiskChange, DiskRange } from '../../src/common/ports.ts'
import { MemoryDisk } from '../../src/common/adapters/memory-disk.ts'

/** An object as stored in one partition. */
export interface StoredReplica {
  readonly partition: number
  readonly at: Bkey
  readonly bytes: Uint8Array
}

const objects = Buffer.from('o')
const indexes = Buffer.from('i')

export class LabDisk implements Disk {
  readonly kept: MemoryDisk
  /** The `partition/key` of each object that was overwritten by a non-descendant. */
  readonly clockRegressions: string[]
  /** Scans wait for this promise, to simulate a slow start. */
  ready: Promise<void> = Promise.resolve()
  #isDetached = false
  #isFull = false
  #crash:
    | { left: number; readonly cut: 'before' | 'after'; readonly onCrash: () => void }
    | undefined
  /** While set, all operations wait for this promise. */
  #stall: Promise<void> | undefined

  /** @param from - the disk of the node's previous run. */
  constructor(from?: LabDisk) {
    this.kept = from?.kept ?? new MemoryDisk()
    this.clockRegressions = from?.clockRegressions ?? []
  }

  /** Simulates a crash: further reads and writes fail. */
  detach(): void {
    this.#isDetached = true
  }

  /**
   * Loses power just before or after the `count`-th write from now, which is never acknowledged. Then calls the
   * callback.
   */
  crashAt(count: number, cut: 'before' | 'after', told: () => void): void {
    this.#crash = { left: count, cut, onCrash: told }
  }

  /** Blocks all operations until the returned function is called. */
  stall(): () => void {
    let resume = (): void => undefined
    this.#stall = new Promise((resolve) => {
      resume = resolve
    })
    return () => {
      this.#stall = undefined
      resume()
    }
  }

  /** A full disk rejects writes but still serves reads. */
  fill(isFull: boolean): void {
    this.#isFull = isFull
  }

  get(key: Uint8Array): Promise<Uint8Array | undefined> {
    if (this.#stall) return this.#stall.then(() => this.get(key))
    return this.#isDetached ? rejectDetached() : this.kept.get(key)
  }

  getMany(keys: readonly Uint8Array[]): Promise<readonly (Uint8Array | undefined)[]> {
    if (this.#stall) return this.#stall.then(() => this.getMany(keys))
    return this.#isDetached ? rejectDetached() : this.kept.getMany(keys)
  }

  write(changes: readonly DiskChange[]): Promise<void> {
    if (this.#stall) return this.#stall.then(() => this.write(changes))
    if (this.#isDetached) return rejectDetached()
    if (this.#isFull) return Promise.reject(new Error('ENOSPC: no space left on device, write'))
    const puts = changes.filter((change) => change.kind === 'put' && change.key[0] === objects[0])
    const replaced = this.kept.getMany(puts.map(({ key }) => key))
    const crash = this.#crash
    if (crash !== undefined && --crash.left === 0) {
      this.detach()
      crash.onCrash()
      if (crash.cut === 'before') return never
      return this.kept.write(changes).then(() => never)
    }
    // Start the read and the write in the same tick to preserve the write order.
    const written = this.kept.write(changes)
    return replaced.then((values) => {
      for (const [n, before] of values.entries()) if (before) this.#compare(before, puts[n])
      return written
    })
  }

  #compare(before: Uint8Array, change: DiskChange | undefined): void {
    if (change?.kind !== 'put') return
    const [old, now] = [tryDecode(before), tryDecode(change.value)]
    if (old === undefined || (now !== undefined && descends(now.vclock, old.vclock))) return
    const { partition, at } = parseObjectKey(change.key)
    this.clockRegressions.push(`${partition}/${Buffer.from(at.key).toString()}`)
  }

  async *scan(
    range: DiskRange,
  ): AsyncGenerator<readonly [key: Uint8Array, value: Uint8Array], undefined> {
    await this.ready
    await this.#stall
    yield* this.kept.scan(range)
  }

  close(): Promise<void> {
    this.detach()
    return Promise.resolve()
  }

  async objects(): Promise<readonly StoredReplica[]> {
    const replicas: StoredReplica[] = []
    for await (const [key, bytes] of this.kept.scan({ gte: objects, lt: afterPrefix(objects) })) {
      replicas.push({ ...parseObjectKey(key), bytes })
    }
    return replicas
  }

  /** The keys of all index entries, as hexadecimal text. */
  async indexKeys(): Promise<readonly string[]> {
    const found: string[] = []
    for await (const [key] of this.kept.scan({ gte: indexes, lt: afterPrefix(indexes) })) {
      found.push(Buffer.from(key).toString('hex'))
    }
    return found
  }
}

function parseObjectKey(key: Uint8Array): { readonly partition: number; readonly at: Bkey } {
  const reader = new KeyReader(key)
  const at = { type: reader.part(), bucket: reader.part(), key: reader.rest() }
  return { partition: Buffer.from(key).readUInt16BE(1), at }
}

/** Returns undefined for an object that a test has corrupted. */
function tryDecode(bytes: Uint8Array): RiakObject | undefined {
  try {
    return decodeObject(bytes)
  } catch {
    return undefined
  }
}

const never = new Promise<never>(() => undefined)

function rejectDetached(): Promise<never> {
  return Promise.reject(new OperationError('BLOG_UNAVAILABLE', 'the disk was taken out'))
}
