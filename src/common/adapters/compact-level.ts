/** Rewrites all of a LevelDB store's files, so that none contains a value that was deleted or overwritten earlier. */

import { readdir, stat, statfs } from 'node:fs/promises'
import { join } from 'node:path'
import { setTimeout } from 'node:timers/promises'
import { ignoreMissing } from '../errors.ts'
import type { Db } from './open-level.ts'

/** Reserved keys that enclose all of a node's keys, which begin with a letter. */
export const firstKey: Uint8Array = Uint8Array.of(0)
const lastKey = Uint8Array.of(0xff)

/** A client that has stopped reading can keep a scan open. */
const scanWaitMsMax = 60_000
const scanPollMs = 20
/** Stays free for the writes that continue during a compaction. */
const reservedBytes = 8_388_608

export interface CompactionSizes {
  readonly bytesBefore: number
  readonly bytesAfter: number
}

/**
 * Reads and writes can continue meanwhile.
 *
 * @param scans - the open iterators, which the caller keeps up to date.
 * @throws Error if the disk is too full or fails, or a scan does not finish. No data is lost.
 */
export async function compactLevel(
  db: Db,
  scans: ReadonlySet<object>,
  prepare?: () => Promise<void>,
): Promise<CompactionSizes> {
  // Running out of space would make LevelDB reject writes.
  // defence: compaction-room
  await assertSpaceForCopy(db.location)
  await prepare?.()
  // LevelDB retains the values that an open scan can see.
  await waitForScans(scans)
  const bytesBefore = await measureFolder(db.location)
  await db.compactRange(firstKey, lastKey)

  // That skips files of the last level that no newer file overlaps, although they can hold old values too.
  // A new file with the two outermost keys overlaps them all.
  await assertSpaceForCopy(db.location)
  await db.batch().put(firstKey, firstKey).put(lastKey, lastKey).write()
  await db.compactRange(firstKey, lastKey)

  // A replaced file that a scan was reading is deleted by the next compaction, however small.
  await waitForScans(scans)
  await db.compactRange(lastKey, lastKey)

  // `compactRange` reports no errors, but after one this write fails.
  await db.batch().del(firstKey).del(lastKey).write()
  return { bytesBefore, bytesAfter: await measureFolder(db.location) }
}

/** Ignores scans that start during the wait. */
async function waitForScans(scans: ReadonlySet<object>): Promise<void> {
  const earlier = [...scans]
  const deadlineMs = performance.now() + scanWaitMsMax
  while (earlier.some((scan) => scans.has(scan))) {
    if (performance.now() > deadlineMs)
      throw new Error('a query or backup is still reading the old files; wait until it is done')
    await setTimeout(scanPollMs)
  }
}

/** The disk space that must be freed before the store can be compacted, or 0. */
export async function measureMissingBytes(folder: string): Promise<number> {
  const { bavail, bsize } = await statfs(folder)
  return Math.max(0, (await measureFolder(folder)) + reservedBytes - bavail * bsize)
}

async function assertSpaceForCopy(folder: string): Promise<void> {
  const missingBytes = await measureMissingBytes(folder)
  if (missingBytes === 0) return
  throw new Error(
    `there is no room to rewrite the files; free ${Math.ceil(missingBytes / 1e6)} MB of disk space`,
  )
}

async function measureFolder(folder: string): Promise<number> {
  let bytes = 0
  for (const name of await readdir(folder))
    bytes += (await stat(join(folder, name)).catch(ignoreMissing))?.size ?? 0
  return bytes
}
