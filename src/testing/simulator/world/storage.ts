/** Storage that outlives a process: a node's disk and a server's files. A crashed process can no longer write to it. */

import { rangeUnder } from '../../../embedded/objects/disk-keys.ts'
import { decodeObject } from '../../../embedded/objects/object-codec.ts'
import type { RiakObject } from '../../../embedded/objects/riak-object.ts'
import { descends } from '../../../embedded/objects/vclock.ts'
import { latin1 } from '../../../common/encoding/bytes.ts'
import type { Disk, DiskChange, AtomicFile } from '../../../common/ports.ts'
import { MemoryDisk } from '../../../common/adapters/memory-disk.ts'
import type { Process } from './host.ts'

/** An object's key on disk starts with `o` and a two-byte partition number. */
const objectPrefixBytes = 3

const never = (): Promise<never> => new Promise(() => undefined)

export class ObservedDisk extends MemoryDisk {
  readonly #onChange: (change: DiskChange) => void

  constructor(onChange: (change: DiskChange) => void) {
    super(() => Promise.resolve())
    this.#onChange = onChange
  }

  override write(changes: readonly DiskChange[]): Promise<void> {
    changes.forEach(this.#onChange)
    return super.write(changes)
  }
}

export function mountDisk(disk: Disk, owner: Process): Disk {
  return {
    get: (key) => disk.get(key),
    getMany: (keys) => disk.getMany(keys),
    scan: (range) => disk.scan(range),
    write: (changes, options) => (owner.isRunning() ? disk.write(changes, options) : never()),
    close: () => Promise.resolve(),
  }
}

export function mountFile(
  files: Map<string, Uint8Array>,
  name: string,
  owner: Process,
): AtomicFile {
  return {
    read: () => Promise.resolve(files.get(name)),
    replace: (bytes) =>
      owner.isRunning() ? Promise.resolve(void files.set(name, Uint8Array.from(bytes))) : never(),
  }
}

/** @returns the replicas on these disks, by bucket type, bucket and key. */
export async function readReplicas(disks: readonly Disk[]): Promise<Map<string, RiakObject[]>> {
  const replicas = new Map<string, RiakObject[]>()
  for (const disk of disks) {
    for await (const [key, bytes] of disk.scan(rangeUnder(Buffer.from('o')))) {
      const name = latin1(key.subarray(objectPrefixBytes))
      replicas.getOrInsert(name, []).push(decodeObject(bytes))
    }
  }
  return replicas
}

/** Whether every write on `disk` is also on one of the others, so that the guarantee covers its loss. */
export async function isReplicated(disk: Disk, others: readonly Disk[]): Promise<boolean> {
  const elsewhere = await readReplicas(others)
  return [...(await readReplicas([disk]))].every(([name, replicas]) =>
    replicas.every(({ vclock }) =>
      elsewhere.get(name)?.some((other) => descends(other.vclock, vclock)),
    ),
  )
}
