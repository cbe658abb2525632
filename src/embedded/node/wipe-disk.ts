/** Deletes a stopped node's data, but keeps its ring and bucket types. */

import type { Disk, DiskChange } from '../../common/ports.ts'
import { rangeUnder } from '../objects/disk-keys.ts'
import { metaKeys } from '../objects/meta-keys.ts'

/** Records deleted in one write. */
const batchRecords = 10_000

/** Sets whether the node refetches its missing replicas when it next starts. */
export function setRepairMarker(disk: Disk, needsRepair: boolean): Promise<void> {
  const key = metaKeys.missingCopies()
  const change: DiskChange = needsRepair
    ? { kind: 'put', key, value: Uint8Array.of(1) }
    : { kind: 'del', key }
  return disk.write([change], { sync: true })
}

/**
 * @param needsRepair - whether the node should refetch the data from its peers. Pass false when wiping the entire
 *   cluster, which also deletes per-bucket properties.
 * @returns the number of records deleted.
 */
export async function wipeDisk(disk: Disk, needsRepair = true): Promise<number> {
  const objects = rangeUnder(Buffer.from('o'))
  const indexEntries = rangeUnder(Buffer.from('i'))
  // Write the marker first, so that an interrupted wipe also triggers repair.
  await setRepairMarker(disk, needsRepair)
  let count = 0
  const ranges = [objects, indexEntries, metaKeys.allVnodes(), metaKeys.allTrees()]
  if (!needsRepair) ranges.push(metaKeys.allProps())
  for (const range of ranges) {
    let changes: DiskChange[] = []
    for await (const [key] of disk.scan({ ...range, keysOnly: true })) {
      changes.push({ kind: 'del', key })
      if (changes.length < batchRecords) continue
      await disk.write(changes, { sync: false })
      count += changes.length
      changes = []
    }
    await disk.write(changes, { sync: true })
    count += changes.length
  }
  return count
}
