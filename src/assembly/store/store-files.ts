/** Removes erased data from the files of the embedded store's data folder. */

import {
  countCompactionRequests,
  readDueCompaction,
  requestCompaction,
} from '../../embedded/index.ts'
import type { StoreFiles } from '../../store/blog/erasure-operations.ts'
import { deleteSnapshots } from '../startup/snapshot-files.ts'

export function openStoreFiles(dataFolder: string): StoreFiles {
  return {
    async purge() {
      // Requested first: from then on, a server discards a snapshot that it took earlier.
      // defence: erasure-compaction
      await requestCompaction(dataFolder)
      // defence: erasure-snapshots
      await deleteSnapshots(dataFolder)
    },
    countPurges: () => countCompactionRequests(dataFolder),
    async oldValues() {
      const due = await readDueCompaction(dataFolder)
      if (due === undefined) return { state: 'removed' }
      if (due.missingBytes === 0) return { state: 'scheduled' }
      return { state: 'no-room', missingMb: Math.ceil(due.missingBytes / 1e6) }
    },
  }
}
