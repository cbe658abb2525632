/**
 * The `Disk` port on LevelDB. One process at a time can open a folder.
 *
 * Small reads are synchronous: a cached value takes a few microseconds, while a thread switch takes fifty. If they
 * become slow on average (cache misses or large values), reads move to LevelDB's threads for a while.
 *
 * An import mostly reads missing keys. A few hundred misses trigger a seek compaction, so importing 100,000 posts would
 * rewrite everything twenty times. A store that was empty when opened therefore keeps a Bloom filter of written keys
 * (`WrittenKeys`) and skips LevelDB for all others.
 *
 * A failed write, e.g. on a full disk, may leave a partial record in LevelDB's log, and anything appended after it
 * would be lost on recovery. The store therefore becomes read-only until it is reopened with a new log. The next write
 * attempts that.
 */

import { asError, DiskRefusalError } from '../errors.ts'
import type { Disk, DiskChange, DiskRange, Log } from '../ports.ts'
import {
  assertWritable,
  closeView,
  readManifestName,
  openLevel,
  openView,
  diagnoseWriteFailure,
  type Db,
  type LevelOptions,
} from './open-level.ts'
import { noBytes } from '../encoding/bytes.ts'
import { compactLevel, firstKey, type CompactionSizes } from './compact-level.ts'

/** Reads of up to this many keys are synchronous. */
const syncReadKeysMax = 8
/** If synchronous reads take longer on average, reads go to LevelDB's threads for a while. */
const diskSlowReadMicros = 200
/** Reads stay asynchronous for this multiple of the average read time. */
const slowReadBackoffFactor = 1_000
/** The minimum interval between attempts to reopen LevelDB. */
const diskOpenPauseMs = 1_000

export interface LevelDiskOptions extends LevelOptions {
  /** If synchronous reads take longer on average, they move to LevelDB's threads. Default `diskSlowReadMicros`. */
  readonly slowReadMs?: number
  /** Logs when the directory becomes unwritable and when it recovers. */
  readonly log?: Log
}

export interface CompactableDisk extends Disk {
  /**
   * Removes deleted and overwritten values from the files.
   * @param prepare - runs first, but only if there is room for the compaction.
   */
  compact(prepare?: () => Promise<void>): Promise<CompactionSizes>
}

/** A scan's read-ahead starts small, because it may stop early, and then grows. */
const readAheadEntriesMin = 16
const readAheadEntriesMax = 512
const readAheadBytes = 262_144

/** The weight of one read in the average. */
const readWeight = 1 / 32

/**
 * Opens the store. An existing store on a full or read-only disk opens for reading, and rejects writes until the disk
 * recovers.
 *
 * @throws as `openLevel`.
 */
export async function openLevelDisk(options: LevelDiskOptions): Promise<CompactableDisk> {
  const { folder } = options
  try {
    const db = await openLevel(options)
    const isNew = (await db.keys({ limit: 1 }).all()).length === 0
    return new LevelDisk(
      options,
      db,
      await readManifestName(folder),
      isNew ? new WrittenKeys() : undefined,
    )
  } catch (error) {
    const opened = await readManifestName(folder).catch(() => undefined)
    if (diagnoseWriteFailure(folder, error) === undefined || opened === undefined) throw error
    const view = await openView(options).catch(() => {
      throw error
    })
    return new LevelDisk(options, view, opened, undefined, asError(error))
  }
}

type Values = readonly (Uint8Array | undefined)[]

class LevelDisk implements CompactableDisk {
  private readonly options: LevelDiskOptions
  private readonly slowReadMs: number
  private db: Db
  private readonly scans = new Set<object>()
  /** Filter of the keys that were written; only if the store was empty when it was opened. */
  private written: WrittenKeys | undefined

  /** Moving average of synchronous reads: a single slow one does not count. */
  private readMs = 0
  /** Until then reads are asynchronous, monotonic ms. */
  private slowUntilMs = 0
  private isClosed = false
  /** The manifest name when this process opened the store. */
  private manifestName: string
  /** Why the store is not writable. */
  private writeError: Error | undefined
  /** The time of the last attempt to reopen, in monotonic ms. */
  private openedAtMs = -Infinity
  private opening: Promise<void> | undefined

  /** @param writeError - if set, `db` is a read-only view. */
  constructor(
    options: LevelDiskOptions,
    db: Db,
    manifestName: string,
    written?: WrittenKeys,
    writeError?: Error,
  ) {
    this.options = options
    this.slowReadMs = options.slowReadMs ?? diskSlowReadMicros / 1_000
    this.db = db
    this.manifestName = manifestName
    this.written = written
    if (writeError !== undefined) this.disableWrites(writeError)
  }

  async get(key: Uint8Array): Promise<Uint8Array | undefined> {
    return (await this.getMany([key]))[0]
  }

  async getMany(keys: readonly Uint8Array[]): Promise<Values> {
    const { written } = this
    if (written === undefined) return this.read(keys)
    const isWritten = keys.map((key) => written.mayHave(key))
    const candidates = keys.filter((_, index) => isWritten[index])
    const values = candidates.length === 0 ? [] : await this.read(candidates)
    let index = 0
    return isWritten.map((mayExist) => (mayExist ? values[index++] : undefined))
  }

  private async read(keys: readonly Uint8Array[]): Promise<Values> {
    if (this.db.status !== 'open') await this.tryReopen()
    if (keys.length > syncReadKeysMax) return this.db.getMany([...keys])
    const values: (Uint8Array | undefined)[] = []
    let startMs = performance.now()
    for (const key of keys) {
      if (startMs < this.slowUntilMs) return this.db.getMany([...keys])
      values.push(this.db.getSync(key))
      const endMs = performance.now()
      this.recordReadTime(endMs - startMs, endMs)
      startMs = endMs
    }
    return values
  }

  private recordReadTime(tookMs: number, nowMs: number): void {
    this.readMs += (tookMs - this.readMs) * readWeight
    if (this.readMs <= this.slowReadMs) return
    this.slowUntilMs = nowMs + this.readMs * slowReadBackoffFactor
    this.readMs = 0
  }

  async write(changes: readonly DiskChange[], options: { readonly sync: boolean }): Promise<void> {
    for (let tries = 1; ; tries++) {
      if (this.writeError !== undefined) await this.tryReopen()
      if (this.writeError === undefined) {
        await this.put(changes, options).catch((error: unknown) =>
          this.disableWrites(asError(error)),
        )
      }
      const { writeError } = this
      if (writeError === undefined) return
      if (tries === 2) throw writeError
    }
  }

  private disableWrites(error: Error): void {
    const { folder, log } = this.options
    const known = diagnoseWriteFailure(folder, error)
    const message = known === undefined ? error.message : `${known.description}; ${known.advice}`
    if (message === this.writeError?.message) return
    log?.write('error', 'the disk is not writable', { reason: message })
    this.writeError = known === undefined ? error : new DiskRefusalError(message, { cause: error })
  }

  private async put(changes: readonly DiskChange[], options: { readonly sync: boolean }) {
    const batch = this.db.batch()
    for (const change of changes) {
      this.written?.add(change.key)
      if (change.kind === 'put') batch.put(change.key, change.value)
      else batch.del(change.key)
    }
    await batch.write({ sync: options.sync })
  }

  /** Reopens at most once per `diskOpenPauseMs`. Concurrent reads and writes share the attempt. */
  private tryReopen(): Promise<void> {
    this.opening ??= this.reopen().finally(() => {
      this.opening = undefined
    })
    return this.opening
  }

  /** Keeps the current handle open for reads until the directory is known to be writable. */
  private async reopen(): Promise<void> {
    const mayRetry = performance.now() - this.openedAtMs > diskOpenPauseMs
    if (this.isClosed || !mayRetry) return
    this.openedAtMs = performance.now()
    const { options, db } = this
    const { folder, log } = options
    try {
      await assertWritable(folder)
      if ((await readManifestName(folder)) !== this.manifestName)
        throw concurrentWriterError(folder)
      if (db.location === folder) await db.close()
      this.db = await openLevel(options)
      this.manifestName = await readManifestName(folder)
      this.writeError = undefined
      log?.write('info', 'the disk is writable again', { folder })
      if (db.location !== folder) await closeView(db)
    } catch (error) {
      this.disableWrites(asError(error))
      if (this.db.status !== 'open') this.db = await openView(options)
    }
  }

  async *scan(range: DiskRange): AsyncGenerator<readonly [key: Uint8Array, value: Uint8Array]> {
    const { gte, lt, limit = -1, keysOnly = false } = range
    if (this.db.status !== 'open') await this.tryReopen()
    const buffer = { highWaterMarkBytes: readAheadBytes }
    const iterator = this.db.iterator({ gte, lt, limit, values: !keysOnly, ...buffer })
    this.scans.add(iterator)
    try {
      for (let ahead = readAheadEntriesMin; ; ahead = Math.min(ahead * 4, readAheadEntriesMax)) {
        const entries = await iterator.nextv(ahead)
        if (entries.length === 0) return
        for (const [key, value] of entries) yield [key, keysOnly ? noBytes : value]
      }
    } finally {
      await iterator.close().finally(() => this.scans.delete(iterator))
    }
  }

  async compact(prepare?: () => Promise<void>): Promise<CompactionSizes> {
    // Reopens the store if an earlier write or compaction failed, and throws if it is still not writable.
    await this.write([{ kind: 'del', key: firstKey }], { sync: false })
    return compactLevel(this.db, this.scans, prepare)
  }

  async close(): Promise<void> {
    this.isClosed = true
    this.written = undefined
    await this.opening?.catch(() => undefined)
    if (this.db.location === this.options.folder) await this.db.close()
    else await closeView(this.db)
  }
}

/** A restart is required, because cached state such as reserved ids may be out of date. */
function concurrentWriterError(folder: string): DiskRefusalError {
  const message = `another process wrote to ${folder} while it was not writable: restart this process`
  return new DiskRefusalError(message)
}

/*
 * A Bloom filter (Bloom 1970; four hashes derived from one, as in LevelDB's `util/bloom.cc`, after Kirsch and
 * Mitzenmacher 2006).
 */

/** 4 MiB. A power of two. */
const bits = 2 ** 25
const probes = 4

/** The keys that were written. With four million of them, `mayHave` is also true for 3 % of all others. */
export class WrittenKeys {
  readonly #bits = new Uint8Array(bits / 8)

  add(key: Uint8Array): void {
    let hash = hashKey(key)
    const step = probeStep(hash)
    for (let probe = 0; probe < probes; probe++) {
      const index = hash & (bits - 1)
      this.#bits[index >>> 3] = (this.#bits[index >>> 3] ?? 0) | (1 << (index & 7))
      hash += step
    }
  }

  mayHave(key: Uint8Array): boolean {
    let hash = hashKey(key)
    const step = probeStep(hash)
    for (let probe = 0; probe < probes; probe++) {
      const index = hash & (bits - 1)
      if (((this.#bits[index >>> 3] ?? 0) & (1 << (index & 7))) === 0) return false
      hash += step
    }
    return true
  }
}

/** FNV-1a with its bits mixed, because only the low ones are used. Unsigned, 32 bits. */
function hashKey(key: Uint8Array): number {
  let hash = 0x811c9dc5
  for (let index = 0; index < key.length; index++)
    hash = Math.imul(hash ^ (key[index] ?? 0), 0x01000193)
  hash = Math.imul(hash ^ (hash >>> 16), 0x85ebca6b)
  return (hash ^ (hash >>> 13)) >>> 0
}

function probeStep(hash: number): number {
  return ((hash >>> 17) | (hash << 15)) >>> 0
}
