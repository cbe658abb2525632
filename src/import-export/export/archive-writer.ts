/**
 * Writes the files of an export, one after another, into a folder or a zip.
 *
 * Invariant: the same files in the same order give the same bytes, whatever the date and time zone.
 */

import { createWriteStream } from 'node:fs'
import { mkdir, open } from 'node:fs/promises'
import { dirname, join } from 'node:path'
import { PassThrough, Readable } from 'node:stream'
import { finished, pipeline } from 'node:stream/promises'
import { ZipFile } from 'yazl'

import { systemCode } from '../../common/errors.ts'

export interface ArchiveWriter {
  /**
   * Adds a file. Calls must not overlap.
   *
   * @param isCompressed - whether the data is already compressed, as images are.
   * @throws a system error (such as a full disk), or an error from `chunks`.
   */
  add(name: string, chunks: AsyncIterable<Uint8Array>, isCompressed: boolean): Promise<void>
  /** Flushes everything to the disk. */
  finish(): Promise<void>
  /** Closes open files and leaves the export incomplete. Idempotent. */
  abandon(): Promise<void>
}

/** Files of at least this size are synced immediately. Smaller ones are left to the OS. */
const syncedBytesMin = 1_048_576

/** @param folder - created if missing. */
export function createFolderWriter(folder: string): ArchiveWriter {
  const createdFolders = new Set<string>()
  let lastPath = ''
  return {
    async add(name, chunks) {
      lastPath = join(folder, ...name.split('/'))
      if (!createdFolders.has(dirname(lastPath)))
        await mkdir(dirname(lastPath), { recursive: true, mode: 0o700 })
      createdFolders.add(dirname(lastPath))
      const handle = await open(lastPath, 'wx', 0o600)
      let bytes = 0
      try {
        for await (const chunk of chunks) {
          await handle.writeFile(chunk)
          bytes += chunk.length
        }
        if (bytes >= syncedBytesMin) await handle.sync()
      } finally {
        await handle.close()
      }
    },
    finish: async () => {
      await flush(lastPath, 'r+')
      for (const path of createdFolders) await flush(path, 'r')
    },
    abandon: () => Promise.resolve(),
  }
}

/** The earliest zip timestamp. A fixed time makes exports reproducible. */
const fixedTimestamp = new Date(1980, 0, 1)

/** @param path - must not exist. */
export function createZipWriter(path: string): ArchiveWriter {
  const zip = new ZipFile()
  const file = createWriteStream(path, { flags: 'wx', mode: 0o600 })
  let failure: { readonly error: unknown } | undefined
  let fail: (error: unknown) => void = () => undefined
  const writing = pipeline(zip.outputStream, file).catch((error: unknown) => {
    failure = { error }
    fail(error)
  })
  const add: ArchiveWriter['add'] = async (name, chunks, isCompressed) => {
    if (failure !== undefined) throw failure.error
    const through = new PassThrough()
    zip.addReadStream(through, name, {
      mtime: fixedTimestamp,
      mode: 0o100644,
      compress: !isCompressed,
      forceDosTimestamp: true,
    })
    const feeding = pipeline(Readable.from(chunks, { objectMode: false }), through)
    // When the disk fails nothing reads from `through` any more, and `feeding` would never end.
    const failing = new Promise<never>((_, reject) => {
      fail = reject
    })
    await Promise.race([feeding.then(() => finished(through)), failing])
  }
  return {
    add,
    finish: async () => {
      zip.end()
      await writing
      if (failure !== undefined) throw failure.error
      await flush(path, 'r+')
    },
    abandon: async () => {
      file.destroy()
      await writing
    },
  }
}

/** @param flags - `r` for a folder. Windows can only sync a file that is open for writing. */
async function flush(path: string, flags: 'r' | 'r+'): Promise<void> {
  const handle = await open(path, flags)
  try {
    await handle.sync()
  } catch (error) {
    // Some file systems cannot flush folders.
    if (flags !== 'r' || systemCode(error) !== 'EINVAL') throw error
  } finally {
    await handle.close()
  }
}
