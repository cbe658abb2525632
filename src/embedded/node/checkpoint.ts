/**
 * Copies a consistent snapshot of a running node's disk to an empty disk.
 *
 * The copy contains every write acknowledged before it started, with its index entries. Later batches are included
 * atomically or not at all.
 *
 * Vnode IDs (`m:vnode`) are omitted, as if Riak's vnode status files were lost, so a node started from the copy is a
 * new actor. Otherwise it could reuse a dot that the original issued after the snapshot, and replicas would silently
 * drop that write (kv679).
 *
 * Source: basho/riak_kv src/riak_kv_vnode_status_mgr.erl; basho/riak_kv#679; LevelDB's snapshots.
 */

import { noBytes } from '../../common/encoding/bytes.ts'
import type { Disk, DiskChange, DiskRange } from '../../common/ports.ts'
import { entryValue } from '../vnode/backend.ts'
import { rangeUnder } from '../objects/disk-keys.ts'
import { metaKeys } from '../objects/meta-keys.ts'

/** A checkpoint is copied in batches of this size. */
const checkpointBatchBytes = 1_048_576

export interface CheckpointSize {
  readonly records: number
  /** Total size of keys and values. */
  readonly bytes: number
}

/** Greater than every key on the disk: all begin with a letter. */
const keyUpperBound = Uint8Array.of(0xff)

/**
 * Disk errors propagate.
 * @param into - an empty disk. The caller closes it, and deletes it on failure.
 */
export async function copyDisk(from: Disk, into: Disk): Promise<CheckpointSize> {
  const identities = metaKeys.allVnodes()
  let changes: DiskChange[] = []
  let batchBytes = 0
  let records = 0
  let bytes = 0
  for await (const [key, value] of from.scan({ gte: noBytes, lt: keyUpperBound })) {
    const isIdentity =
      Buffer.compare(key, identities.gte) >= 0 && Buffer.compare(key, identities.lt) < 0
    if (isIdentity) continue
    // Stored index entries may have an empty value.
    changes.push({ kind: 'put', key, value: value.length === 0 ? entryValue : value })
    records += 1
    batchBytes += key.length + value.length
    if (batchBytes < checkpointBatchBytes) continue
    await into.write(changes, { sync: false })
    bytes += batchBytes
    changes = []
    batchBytes = 0
  }
  await into.write(changes, { sync: true })
  return { records, bytes: bytes + batchBytes }
}

/**
 * Whether the disk is a newly opened checkpoint, which has objects but no vnode IDs. Call this before a node assigns
 * them. The result is stored until `finishRestore`, in case the start fails.
 */
export async function beginRestore(disk: Disk): Promise<boolean> {
  const key = metaKeys.restored()
  if ((await disk.get(key)) !== undefined) return true
  const objects = rangeUnder(Buffer.from('o'))
  if ((await hasKeys(disk, metaKeys.allVnodes())) || !(await hasKeys(disk, objects))) return false
  // A disk that rejects this write cannot store vnode IDs either.
  await disk.write([{ kind: 'put', key, value: entryValue }], { sync: true }).catch(() => undefined)
  return true
}

export function finishRestore(disk: Disk): Promise<void> {
  return disk.write([{ kind: 'del', key: metaKeys.restored() }], { sync: true })
}

async function hasKeys(disk: Disk, range: DiskRange): Promise<boolean> {
  for await (const _ of disk.scan({ ...range, keysOnly: true })) return true
  return false
}
