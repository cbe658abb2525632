/**
 * Reads an export's files by name from a folder or zip, without extracting them or reading outside the archive.
 *
 *     folder   symlinks and other non-regular files are rejected
 *     zip      see `zip-reader.ts`; a repacked zip may have a top-level folder
 */

import { constants } from 'node:fs'
import { lstat, open, realpath, stat } from 'node:fs/promises'
import { join, resolve, sep } from 'node:path'

import { limits } from '../../common/limits.ts'
import { ArchiveError, readArchiveChunks, type ArchiveReader } from './archive.ts'
import { isSafeName, manifestName, readManifest, type ReadManifest } from './format.ts'
import { openZip, type ZipReader } from './zip-reader.ts'
import { systemCode } from '../../common/errors.ts'
import { readSmallFile } from './lines.ts'

/** @throws ArchiveError, or a system error if the path does not exist. */
export async function openArchive(path: string): Promise<ArchiveReader> {
  const stats = await stat(path)
  if (stats.isDirectory()) return createFolderReader(await realpath(path))
  if (stats.isFile()) return createZipReader(await openZip(path))
  throw new ArchiveError('it is neither a folder nor a file')
}

function createFolderReader(root: string): ArchiveReader {
  return {
    warnings: [],
    async read(name) {
      if (!isSafeName(name))
        throw new ArchiveError(`${JSON.stringify(name)} is not a valid file name`)
      const path = join(root, ...name.split('/'))
      const found = await lstat(path).catch(ignoreNotFound)
      if (found === undefined) return undefined
      // defence: folder-symlinks
      if (!found.isFile()) throw new ArchiveError(`${name} is not a regular file`)
      // A parent folder may be a symlink.
      const real = await realpath(path)
      if (!real.startsWith(root.endsWith(sep) ? root : root + sep) || real !== resolve(path)) {
        throw new ArchiveError(`the path to ${name} contains a symbolic link`)
      }
      const handle = await open(path, constants.O_RDONLY | constants.O_NOFOLLOW)
      return readArchiveChunks(handle.createReadStream({ highWaterMark: limits.exportBlockBytes }))
    },
    close: () => Promise.resolve(),
  }
}

function ignoreNotFound(error: unknown): undefined {
  const code = systemCode(error)
  if (code === 'ENOENT' || code === 'ENOTDIR') return undefined
  throw error
}

/** The export is at the root of the zip, or in a single top-level folder. */
function createZipReader(zip: ZipReader): ArchiveReader {
  const folders = zip.files
    .filter(({ name }) => name.endsWith(manifestName))
    .map(({ name }) => name.slice(0, -manifestName.length))
    .filter((folder) => /^(?:[^/]+\/)?$/.test(folder) && folder !== '__MACOSX/')
  const [folder = ''] = folders.length === 1 ? folders : []
  return { ...zip, read: (name) => zip.read(folder + name) }
}

/**
 * Reads the manifest of an archive.
 * @throws ArchiveError
 */
export async function readArchiveManifest(archive: ArchiveReader): Promise<ReadManifest> {
  const chunks = await archive.read(manifestName)
  return chunks === undefined ? { kind: 'other' } : readManifest(await readSmallFile(chunks))
}

/**
 * Reads the manifest of a folder or zip.
 * @throws as `openArchive` does.
 */
export async function readManifestAt(path: string): Promise<ReadManifest> {
  const archive = await openArchive(path)
  return readArchiveManifest(archive).finally(() => archive.close())
}
