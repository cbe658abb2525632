/**
 * Disk snapshots of the most read pages, for a server that restarts during a store outage.
 *
 *     page cache ─ every 15 s and at shutdown ─▶ file ─ at startup ─▶ page cache, as outage fallbacks
 *          └ a post or setting changes: its pages are removed from the file immediately
 *
 * The file contains the home page and the pages that are requested repeatedly.
 *
 * Invariants: only public pages are saved. Snapshots from another version or public URL are never served. The file is
 * bounded by page count and by size.
 */

import { promisify } from 'node:util'
import { gunzip } from 'node:zlib'
import { z } from 'zod'

import { limitConcurrency } from '../../../common/concurrency/async.ts'
import type { Clock, Log, SnapshotFile } from '../../../common/ports.ts'
import type { Job, JobRunner } from '../../../common/jobs/job-runner.ts'
import type { PageSnapshot } from './cache-entries.ts'
import type { PageCache } from './page-cache.ts'

const snapshotsMax = 100
/** The maximum total size, compressed. */
const totalBytesMax = 4_194_304
/** The maximum size of one page, uncompressed. */
const snapshotBytesMax = 16_777_216
/** Older snapshots are discarded, because the post may have been deleted. */
export const pageSnapshotAgeMsMax = 604_800_000

const decompress = promisify(gunzip)
/** Increment this if older snapshots must not be served, even by the same version. */
const format = 2

const fileSchema = z.object({
  format: z.number(),
  stamp: z.string(),
  pages: z.array(
    z.object({
      key: z.string(),
      tag: z.string(),
      headers: z.record(z.string(), z.string()),
      dependsOn: z.array(z.string()),
      madeAtMs: z.number(),
      gzip: z.base64().transform((text) => Buffer.from(text, 'base64')),
    }),
  ),
})

interface PageSnapshotsOptions {
  readonly cache: Pick<
    PageCache,
    'clear' | 'getSnapshot' | 'hasValid' | 'isCachedOrRendering' | 'protectedKeys' | 'restore'
  >
  readonly jobRunner: JobRunner
  readonly clock: Clock
  readonly log: Log
  readonly file: SnapshotFile
  /** A fingerprint of the rendering inputs other than stored data. Snapshots with another stamp are ignored. */
  readonly stamp: string
  /** Requests the home page as a reader would. Never throws. */
  readonly requestHomePage: () => Promise<void>
}

/** @returns the unexpired snapshots, or none if the file has another format or stamp. */
function parse(bytes: Uint8Array, stamp: string, nowMs: number): readonly PageSnapshot[] {
  const text = Buffer.from(bytes).toString()
  const file = fileSchema.parse(JSON.parse(text))
  if (file.format !== format || file.stamp !== stamp) return []
  return file.pages.filter(({ madeAtMs }) => nowMs - madeAtMs < pageSnapshotAgeMsMax)
}

function encode(snapshots: Iterable<PageSnapshot>, stamp: string): Uint8Array {
  const pages = Array.from(snapshots, (snapshot) => ({
    ...snapshot,
    gzip: snapshot.gzip.toString('base64'),
  }))
  return Buffer.from(JSON.stringify({ format, stamp, pages }))
}

function computeFingerprint(snapshots: ReadonlyMap<string, PageSnapshot>): string {
  return Array.from(snapshots.values(), ({ key, tag }) => `${key} ${tag}`).join('\n')
}

export class PageSnapshots {
  readonly #options: PageSnapshotsOptions
  /** What the file holds, or will hold once it is written. */
  #snapshots = new Map<string, PageSnapshot>()
  /** The keys of previously saved pages that are still cached. They are saved again after their next render. */
  #savedKeys: readonly string[] = []
  /** The fingerprint of the file's current content. */
  #written = ''
  /** The file's purge count when the cache was last empty. */
  #purges: number | undefined
  readonly #enqueueWrite = limitConcurrency(1)
  readonly #schedule: Job
  readonly #startedAtMs: number
  #isStopped = false

  constructor(options: PageSnapshotsOptions) {
    this.#options = options
    this.#startedAtMs = options.clock.nowMs()
    this.#schedule = options.jobRunner.define('save-page-snapshots', {
      clock: options.clock,
      run: () => this.#refresh(),
    })
  }

  /** Loads the snapshots into the cache, then saves new ones every minute. Never throws. */
  async start(): Promise<void> {
    const { cache, clock, file, log, stamp } = this.#options
    try {
      this.#purges = await file.countPurges?.()
      const bytes = await file.read()
      const snapshots = bytes === undefined ? [] : parse(bytes, stamp, clock.nowMs())
      for (const snapshot of snapshots) {
        const body = await decompress(snapshot.gzip, { maxOutputLength: snapshotBytesMax })
        await cache.restore(snapshot, body.toString())
        this.#snapshots.set(snapshot.key, snapshot)
      }
      this.#written = computeFingerprint(this.#snapshots)
      this.#savedKeys = [...this.#snapshots.keys()]
    } catch (error) {
      log.write('warn', 'failed to read the page snapshots; they will be recreated', {
        error: String(error),
      })
    }
    if (!this.#isStopped) this.#schedule.start()
  }

  /**
   * Removes the snapshots of invalidated pages.
   * @param write - `later` defers the write to the next `collect`.
   */
  changed(write: 'now' | 'later' = 'now'): void {
    const { cache } = this.#options
    const invalidated = [...this.#snapshots.keys()].filter((key) => !cache.hasValid(key))
    for (const key of invalidated) this.#snapshots.delete(key)
    if (write === 'now') void this.#write()
  }

  /** Saves the snapshots one last time. Idempotent. */
  async stop(): Promise<void> {
    if (this.#isStopped) return
    this.#isStopped = true
    void this.#schedule.stop()
    await this.collect()
  }

  async #refresh(): Promise<void> {
    await this.#options.requestHomePage()
    if (!this.#isStopped) await this.collect()
  }

  /**
   * Saves the most used pages. An incomplete page keeps its previous snapshot, unless an earlier process created that
   * snapshot.
   */
  async collect(): Promise<void> {
    const { cache } = this.#options
    const next = new Map<string, PageSnapshot>()
    let bytes = 0
    for (const key of new Set(['/', ...cache.protectedKeys(), ...this.#savedKeys])) {
      const last = this.#snapshots.get(key)
      const isLastValid =
        last !== undefined && last.madeAtMs >= this.#startedAtMs && cache.hasValid(key)
      const snapshot = cache.getSnapshot(key) ?? (isLastValid ? last : undefined)
      if (snapshot === undefined || bytes + snapshot.gzip.length > totalBytesMax) continue
      bytes += snapshot.gzip.length
      next.set(key, snapshot)
      if (next.size >= snapshotsMax) break
    }
    this.#snapshots = next
    const cachedKeys = this.#savedKeys.filter((key) => cache.isCachedOrRendering(key))
    this.#savedKeys = [...new Set([...next.keys(), ...cachedKeys])].slice(0, snapshotsMax)
    await this.#write()
  }

  /** The erasure may have come from another process, and the change watcher may not have reported it yet. */
  #clearIfPurged(purges: number): void {
    if (purges === this.#purges) return
    this.#purges = purges
    this.#options.cache.clear()
    this.#snapshots.clear()
    this.#written = ''
  }

  /** Writes the file if its content has changed. */
  #write(): Promise<void> {
    const { file, log, stamp } = this.#options
    return this.#enqueueWrite(async () => {
      try {
        // defence: purged-pages
        if (file.countPurges) this.#clearIfPurged(await file.countPurges())
        const tags = computeFingerprint(this.#snapshots)
        if (tags === this.#written) return
        await file.replace(encode(this.#snapshots.values(), stamp), this.#purges)
        this.#written = tags
      } catch (error) {
        log.write('warn', 'failed to save the page snapshots', { error: String(error) })
      }
    })
  }
}
