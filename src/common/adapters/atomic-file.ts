/** The `AtomicFile` port: writes a temporary file, syncs it and renames it. */

import { mkdir, open, rename, rm } from 'node:fs/promises'
import { dirname } from 'node:path'

import { limitConcurrency } from '../concurrency/async.ts'
import type { AtomicFile } from '../ports.ts'
import { ignoreMissing, systemCode } from '../errors.ts'

/** Each chunk is copied from shared memory, and a larger copy would block the event loop. */
const chunkBytes = 1_048_576

/** The file is readable only by its owner. Its directory is created if necessary. */
export function atomicFile(path: string): AtomicFile {
  const serialise = limitConcurrency(1)
  return {
    async read() {
      const handle = await open(path, 'r').catch(ignoreMissing)
      if (handle === undefined) return undefined
      try {
        const { size } = await handle.stat()
        const bytes = new Uint8Array(new SharedArrayBuffer(size))
        let offset = 0
        while (offset < size) {
          const { bytesRead } = await handle.read(bytes, offset, size - offset, offset)
          if (bytesRead === 0) break
          offset += bytesRead
        }
        return bytes.subarray(0, offset)
      } finally {
        await handle.close()
      }
    },

    replace: (bytes) => serialise(() => replaceFile(path, bytes)),
  }
}

async function replaceFile(path: string, bytes: Uint8Array): Promise<void> {
  await mkdir(dirname(path), { recursive: true, mode: 0o700 })
  const temporary = `${path}.new`
  const handle = await open(temporary, 'w', 0o600)
  try {
    for (let offset = 0; offset < bytes.length; offset += chunkBytes) {
      await handle.writeFile(bytes.slice(offset, offset + chunkBytes))
    }
    await handle.sync()
  } catch (error) {
    await rm(temporary, { force: true })
    throw error
  } finally {
    await handle.close()
  }
  await rename(temporary, path)
  await syncFolder(dirname(path))
}

/** Syncs a directory's entries to disk. */
export async function syncFolder(folder: string): Promise<void> {
  const handle = await open(folder, 'r')
  try {
    await handle.sync()
  } catch (error) {
    // Some systems cannot sync folders.
    if (systemCode(error) !== 'EINVAL') throw error
  } finally {
    await handle.close()
  }
}
