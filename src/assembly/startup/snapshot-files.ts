/** The search and page snapshots in the data folder. They are rebuilt if missing, so backups can omit them. */

import { readdir, rm } from 'node:fs/promises'
import { join } from 'node:path'

import { atomicFile } from '../../common/adapters/atomic-file.ts'
import { ignoreMissing } from '../../common/errors.ts'
import type { SnapshotFile } from '../../common/ports.ts'
import type { Environment } from './environment.ts'

export function searchSnapshotPath({
  site,
  dataFolder,
}: Pick<Environment, 'site' | 'dataFolder'>): string {
  return join(dataFolder, 'search', `${site}.index`)
}

export const pageCopiesPath = (dataFolder: string, site: string): string =>
  join(dataFolder, 'pages', `${site}.json`)

/** Deletes those of every site, because a site can show another's posts, and those that are being written. */
export async function deleteSnapshots(dataFolder: string): Promise<void> {
  for (const folder of [join(dataFolder, 'search'), join(dataFolder, 'pages')]) {
    const entries = await readdir(folder, { withFileTypes: true }).catch(ignoreMissing)
    for (const entry of entries ?? [])
      if (entry.isFile()) await rm(join(folder, entry.name), { force: true })
  }
}

/** @param countPurges - must increase before `deleteSnapshots` is called. */
export function openSnapshotFile(
  path: string,
  countPurges: (() => Promise<number>) | undefined,
): SnapshotFile {
  const file = atomicFile(path)
  if (countPurges === undefined) return file
  return {
    read: () => file.read(),
    countPurges,
    async replace(bytes, purges) {
      const isObsolete = async (): Promise<boolean> => purges !== (await countPurges())
      // defence: obsolete-snapshot
      if (await isObsolete()) return
      await file.replace(bytes).catch(async (error: unknown) => {
        // A purge deletes the temporary file too.
        if (!(await isObsolete())) throw error
      })
      if (await isObsolete()) await rm(path, { force: true })
    },
  }
}
