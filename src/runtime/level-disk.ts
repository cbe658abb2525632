/**
 * The `Disk` port on LevelDB. One process at a time can open a folder.
 *
 * Reads of a few values are synchronous: a value in memory takes some microseconds, a switch to another thread fifty.
 * If such reads are slow on average, because they come from the disk or values are large, reads go to LevelDB's threads
 * for some time.
 *
 * An import mostly reads keys that do not exist. After some hundred such reads LevelDB merges a file with the next level,
 * so that an import of 100,000 posts would write everything twenty times. A disk that was empty when it was opened keeps a
 * filter of the keys that were written since (`WrittenKeys`), and does not ask LevelDB for others.
 *
 * If a write fails, because the disk is full for example, half of it may be in LevelDB's log. LevelDB goes on writing
 * behind it, and finds none of that when it is opened the next time. So it gets no more writes until it was opened again,
 * which begins a new log. The next write does that, if the folder can be written. Until then it can be read.
 */

import { DiskRefusalError } from '../kernel/errors.ts'
import type { Disk, DiskChange, DiskRange, Log } from '../kernel/ports.ts'
import {
  assertWritable,
  closeView,
  openedAs,
  openLevel,
  openView,
  writeRefusal,
  type Db,
  type LevelOptions,
} from './open-level.ts'
import { noBytes } from '../kernel/bytes.ts'

/** Up to so many values are read synchronously, more in LevelDB's threads. */
const diskReadsAtOnceMax = 8
/** If synchronous reads take longer on average, reads go to LevelDB's threads for a while. */
const diskSlowReadMicros = 200
/** Reads stay with those threads for this many times the average. */
const diskSlowReadRest = 1_000
/** After the disk was full, LevelDB is opened again at most so often. */
const diskOpenPauseMs = 1_000

export interface LevelDiskOptions extends LevelOptions {
  /** If synchronous reads take longer on average, they move to LevelDB's threads. Default `diskSlowReadMicros`. */
  readonly slowReadMs?: number
  /** Told when the folder takes no more writes, and when it does again. */
  readonly log?: Log
}

/** A scan reads so many entries ahead: at first few, because it may stop early, then more. */
const readAheadEntriesMin = 16
const readAheadEntriesMax = 512
const readAheadBytes = 262_144

/** The weight of one read in the average. */
const readShare = 1 / 32

/**
 * Opens the folder, if it holds a store also where it is full or read-only: then writes are refused until it takes them.
 *
 * @throws as `openLevel`.
 */
export async function openLevelDisk(options: LevelDiskOptions): Promise<Disk> {
  const { folder } = options
  try {
    const db = await openLevel(options)
    const isNew = (await db.keys({ limit: 1 }).all()).length === 0
    return new LevelDisk(options, db, await openedAs(folder), isNew ? new WrittenKeys() : undefined)
  } catch (error) {
    const opened = await openedAs(folder).catch(() => undefined)
    if (writeRefusal(folder, error) === undefined || opened === undefined) throw error
    const view = await openView(options).catch(() => {
      throw error
    })
    return new LevelDisk(options, view, opened, undefined, asError(error))
  }
}

type Values = readonly (Uint8Array | undefined)[]

class LevelDisk implements Disk {
  private readonly options: LevelDiskOptions
  private readonly slowReadMs: number
  private db: Db
  /** Filter of the keys that were written; only if the store was empty when it was opened. */
  private written: WrittenKeys | undefined

  /** Moving average of synchronous reads: a single slow one does not count. */
  private readMs = 0
  /** Until then reads are asynchronous, monotonic ms. */
  private slowUntilMs = 0
  private isClosed = false
  /** What `openedAs` said when this process opened the folder. */
  private openedAs: string
  /** Why the folder takes no writes. */
  private refusal: Error | undefined
  /** When it was last tried to open it again, monotonic ms. */
  private openedAtMs = -Infinity
  private opening: Promise<void> | undefined

  /** @param refusal - `db` is a view of the folder. */
  constructor(
    options: LevelDiskOptions,
    db: Db,
    openedAs: string,
    written?: WrittenKeys,
    refusal?: Error,
  ) {
    this.options = options
    this.slowReadMs = options.slowReadMs ?? diskSlowReadMicros / 1_000
    this.db = db
    this.openedAs = openedAs
    this.written = written
    if (refusal !== undefined) this.refuse(refusal)
  }

  async get(key: Uint8Array): Promise<Uint8Array | undefined> {
    return (await this.getMany([key]))[0]
  }

  async getMany(keys: readonly Uint8Array[]): Promise<Values> {
    const { written } = this
    if (written === undefined) return this.read(keys)
    const isWritten = keys.map((key) => written.mayHave(key))
    const asked = keys.filter((_, at) => isWritten[at])
    const values = asked.length === 0 ? [] : await this.read(asked)
    let at = 0
    return isWritten.map((isOne) => (isOne ? values[at++] : undefined))
  }

  private async read(keys: readonly Uint8Array[]): Promise<Values> {
    if (this.db.status !== 'open') await this.openAgain()
    if (keys.length > diskReadsAtOnceMax) return this.db.getMany([...keys])
    const values: (Uint8Array | undefined)[] = []
    let startMs = performance.now()
    for (const key of keys) {
      if (startMs < this.slowUntilMs) return this.db.getMany([...keys])
      values.push(this.db.getSync(key))
      const endMs = performance.now()
      this.noteRead(endMs - startMs, endMs)
      startMs = endMs
    }
    return values
  }

  private noteRead(tookMs: number, nowMs: number): void {
    this.readMs += (tookMs - this.readMs) * readShare
    if (this.readMs <= this.slowReadMs) return
    this.slowUntilMs = nowMs + this.readMs * diskSlowReadRest
    this.readMs = 0
  }

  async write(changes: readonly DiskChange[], options: { readonly sync: boolean }): Promise<void> {
    for (let tries = 1; ; tries++) {
      if (this.refusal !== undefined) await this.openAgain()
      if (this.refusal === undefined) {
        await this.put(changes, options).catch((error: unknown) => this.refuse(asError(error)))
      }
      const { refusal } = this
      if (refusal === undefined) return
      if (tries === 2) throw refusal
    }
  }

  private refuse(error: Error): void {
    const { folder, log } = this.options
    const known = writeRefusal(folder, error)
    const message = known === undefined ? error.message : `${known.what}; ${known.advice}`
    if (message === this.refusal?.message) return
    log?.write('error', 'the disk takes no writes', { reason: message })
    this.refusal = known === undefined ? error : new DiskRefusalError(message, { cause: error })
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

  /** Tries it once in `diskOpenPauseMs` at most. Reads and writes wait for it. */
  private openAgain(): Promise<void> {
    this.opening ??= this.reopen().finally(() => {
      this.opening = undefined
    })
    return this.opening
  }

  /** Closes what can be read only where the folder can be written. */
  private async reopen(): Promise<void> {
    const isRested = performance.now() - this.openedAtMs > diskOpenPauseMs
    if (this.isClosed || !isRested) return
    this.openedAtMs = performance.now()
    const { options, db } = this
    const { folder, log } = options
    try {
      await assertWritable(folder)
      if ((await openedAs(folder)) !== this.openedAs) throw changedByOthers(folder)
      if (db.location === folder) await db.close()
      this.db = await openLevel(options)
      this.openedAs = await openedAs(folder)
      this.refusal = undefined
      log?.write('info', 'the disk takes writes again', { folder })
      if (db.location !== folder) await closeView(db)
    } catch (error) {
      this.refuse(asError(error))
      if (this.db.status !== 'open') this.db = await openView(options)
    }
  }

  async *scan(range: DiskRange): AsyncGenerator<readonly [key: Uint8Array, value: Uint8Array]> {
    const { gte, lt, limit = -1, keysOnly = false } = range
    if (this.db.status !== 'open') await this.openAgain()
    const buffer = { highWaterMarkBytes: readAheadBytes }
    const iterator = this.db.iterator({ gte, lt, limit, values: !keysOnly, ...buffer })
    try {
      for (let ahead = readAheadEntriesMin; ; ahead = Math.min(ahead * 4, readAheadEntriesMax)) {
        const entries = await iterator.nextv(ahead)
        if (entries.length === 0) return
        for (const [key, value] of entries) yield [key, keysOnly ? noBytes : value]
      }
    } finally {
      await iterator.close()
    }
  }

  async close(): Promise<void> {
    this.isClosed = true
    this.written = undefined
    await this.opening?.catch(() => undefined)
    if (this.db.location === this.options.folder) await this.db.close()
    else await closeView(this.db)
  }
}

/** This process must start again: what it remembers of the store, such as ids that it may use, would be wrong. */
function changedByOthers(folder: string): DiskRefusalError {
  const message = `another program has written to ${folder} since it took no writes: start this one again`
  return new DiskRefusalError(message)
}

function asError(error: unknown): Error {
  return error instanceof Error ? error : new Error(String(error))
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
    let hash = hashOf(key)
    const step = stepOf(hash)
    for (let probe = 0; probe < probes; probe++) {
      const at = hash & (bits - 1)
      this.#bits[at >>> 3] = (this.#bits[at >>> 3] ?? 0) | (1 << (at & 7))
      hash += step
    }
  }

  mayHave(key: Uint8Array): boolean {
    let hash = hashOf(key)
    const step = stepOf(hash)
    for (let probe = 0; probe < probes; probe++) {
      const at = hash & (bits - 1)
      if (((this.#bits[at >>> 3] ?? 0) & (1 << (at & 7))) === 0) return false
      hash += step
    }
    return true
  }
}

/** FNV-1a with its bits mixed, because only the low ones are used. Unsigned, 32 bits. */
function hashOf(key: Uint8Array): number {
  let hash = 0x811c9dc5
  for (let at = 0; at < key.length; at++) hash = Math.imul(hash ^ (key[at] ?? 0), 0x01000193)
  hash = Math.imul(hash ^ (hash >>> 16), 0x85ebca6b)
  return (hash ^ (hash >>> 13)) >>> 0
}

function stepOf(hash: number): number {
  return ((hash >>> 17) | (hash << 15)) >>> 0
}
