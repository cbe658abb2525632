/**
 * Opens LevelDB, either directly or as a read-only view.
 *
 * LevelDB writes on open, to turn its log into a table. On a full or read-only disk, a temporary directory of symlinks
 * to the store's files is opened instead. LevelDB never modifies a finished file, so the store is unaffected.
 */

import {
  mkdir,
  mkdtemp,
  open,
  readdir,
  readFile,
  rm,
  stat,
  statfs,
  symlink,
} from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join, resolve } from 'node:path'
import { ClassicLevel } from 'classic-level'
import { diskFull, diskReadOnly, noPermission, OperationError } from '../errors.ts'
import { defaultMemory, type MemoryBudget } from '../memory-budget.ts'

/** The free space required to reopen LevelDB, beyond what log recovery writes. */
const freeBytesMin = 8_388_608

/** LevelDB memory settings, in bytes unless stated otherwise. */
interface DiskMemory {
  /** The block cache, unless the memory budget allows less. The same applies to the write buffer. */
  readonly cache: number
  /** Writes are collected up to this size, then written to a file; meanwhile a second buffer is used. */
  readonly writeBuffer: number
  /** The table file size. A compaction maps about a dozen files into memory. */
  readonly file: number
  /** Number of files that stay mapped into memory. */
  readonly openFiles: number
}

/** A larger write buffer saves writes of values that change often. */
const serverMemory: DiskMemory = {
  cache: Infinity,
  writeBuffer: Infinity,
  file: 16 * 1_048_576,
  openFiles: 1_000,
}
/** CLI commands rarely reread data. An export of 1,300 files is 10% slower with 200 open files than with 300. */
const commandMemory: DiskMemory = {
  cache: 8 * 1_048_576,
  writeBuffer: 16 * 1_048_576,
  file: 2 * 1_048_576,
  openFiles: 300,
}

export interface LevelOptions {
  /** Created if it is missing. */
  readonly folder: string
  /** Selects the memory settings. Defaults to `server`. */
  readonly lifetime?: 'server' | 'command'
  readonly memory?: MemoryBudget
  readonly writeBufferBytes?: number
}

/** Table indexes hold one key per block in memory: 2% of the store at this size, 8% at the default 4 KiB. */
const blockBytes = 16 * 1_024

export type Db = ClassicLevel<Uint8Array, Uint8Array>

/**
 * @throws OperationError `BLOG_UNAVAILABLE` if another process has the folder open, `BLOG_UNREADABLE_VALUE` if it is
 *   damaged or may not be read or written; the message names the folder.
 */
export async function openLevel(options: LevelOptions): Promise<Db> {
  const { folder, lifetime = 'server', memory: budget = defaultMemory } = options
  const memory = lifetime === 'server' ? serverMemory : commandMemory
  const db: Db = new ClassicLevel(folder, {
    keyEncoding: 'view',
    valueEncoding: 'view',
    cacheSize: Math.min(memory.cache, budget.diskCache),
    writeBufferSize:
      options.writeBufferBytes ?? Math.min(memory.writeBuffer, budget.diskWriteBuffer),
    maxFileSize: memory.file,
    maxOpenFiles: memory.openFiles,
    blockSize: blockBytes,
  })
  try {
    await db.open()
  } catch (error) {
    throw openingError(folder, error)
  }
  return db
}

function openingError(folder: string, error: unknown): OperationError {
  const cause = error instanceof Error ? error.cause : undefined
  const isLocked = cause instanceof Error && 'code' in cause && cause.code === 'LEVEL_LOCKED'
  if (isLocked) {
    const message = `the data folder ${folder} is in use by another process`
    return new OperationError('BLOG_UNAVAILABLE', message, 'definite', { cause: error })
  }
  const reason = cause instanceof Error ? cause.message : String(error)
  const message = `the data folder ${folder} cannot be opened: ${reason}`
  return new OperationError('BLOG_UNREADABLE_VALUE', message, 'definite', { cause: error })
}

const writeFailures: readonly (readonly [RegExp, reason: string, advice: string])[] = [
  [diskFull, 'its disk is full', 'free 200 MB of disk space'],
  [diskReadOnly, 'its disk is read-only', 'check dmesg for the cause and remount it read-write'],
  [
    noPermission,
    'it is owned by another user',
    'change its owner to the user that runs Ringpost (chown -R)',
  ],
]

/** Why a directory is not writable, and how to fix it. */
export interface WriteFailure {
  readonly description: string
  readonly advice: string
}

/**
 * @param error - a system or LevelDB error.
 * @returns undefined if it has another cause.
 */
export function diagnoseWriteFailure(folder: string, error: unknown): WriteFailure | undefined {
  const failure = writeFailures.find(([pattern]) => pattern.test(String(error)))
  if (failure === undefined) return undefined
  const [, reason, advice] = failure
  return {
    description: `${folder} is not writable: ${reason}`,
    advice: `${advice}; writes will resume automatically`,
  }
}

/** A view creates more files than this only through compaction, which would copy the store. */
const viewFilesMax = 16

/**
 * Opens a read-only view.
 * @throws Error if there is no temporary space for it either.
 */
export async function openView(options: LevelOptions): Promise<Db> {
  let view = ''
  let failure: unknown
  for (const parent of [tmpdir(), '/dev/shm']) {
    try {
      view = await mkdtemp(join(parent, 'ringpost-view-'))
      const names = (await readdir(options.folder)).filter((name) => !/^(?:LOCK|LOG)/.test(name))
      const link = (name: string) => symlink(resolve(options.folder, name), join(view, name))
      await Promise.all(names.map(link))
      const db = await openSkippingIncomplete({ ...options, folder: view }, names)
      await preventCompaction(view)
      return db
    } catch (error) {
      failure = error
      if (view !== '') await rm(view, { recursive: true, force: true })
    }
  }
  throw failure
}

/**
 * Skips files that were incomplete when the disk failed. LevelDB reuses their names and cannot write through the
 * symlink.
 */
async function openSkippingIncomplete(
  options: LevelOptions,
  links: readonly string[],
): Promise<Db> {
  try {
    return await openLevel(options)
  } catch (error) {
    const unfinished = links.find((name) => String(error).includes(`/${name}: `))
    if (unfinished === undefined || diagnoseWriteFailure(options.folder, error) === undefined)
      throw error
    await rm(join(options.folder, unfinished), { force: true })
    return openSkippingIncomplete(
      options,
      links.filter((name) => name !== unfinished),
    )
  }
}

/** LevelDB stops compacting after a write error, so occupy the next table file names with directories. */
async function preventCompaction(view: string): Promise<void> {
  const last = Math.max(...(await readdir(view)).map((name) => Number(/\d+/.exec(name)?.[0] ?? 0)))
  for (let next = last + 1; next <= last + viewFilesMax; next++) {
    await mkdir(join(view, `${String(next).padStart(6, '0')}.ldb`))
  }
}

/** Closes a view and removes its directory. */
export async function closeView(db: Db): Promise<void> {
  await db.close()
  await rm(db.location, { recursive: true, force: true })
}

/** The current manifest name. It changes every time a process opens the store. */
export function readManifestName(folder: string): Promise<string> {
  return readFile(join(folder, 'CURRENT'), 'latin1')
}

/** Throws unless the directory is writable and has room for log recovery. */
export async function assertWritable(folder: string): Promise<void> {
  const probe = join(folder, 'write-probe')
  try {
    const file = await open(probe, 'w', 0o600)
    await file.close()
  } finally {
    await rm(probe, { force: true }).catch(() => undefined)
  }
  const logs = (await readdir(folder)).filter((name) => name.endsWith('.log'))
  const stats = await Promise.all(logs.map((name) => stat(join(folder, name))))
  const { bavail, bsize } = await statfs(folder)
  const logBytes = stats.reduce((sum, { size }) => sum + size, 0)
  if (bavail * bsize > logBytes + freeBytesMin) return
  throw new Error('ENOSPC: not enough space to open the store')
}
