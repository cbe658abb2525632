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

import { limitConcurrency, recurring, type Recurring } from '../../kernel/async.ts'
import type { Clock, Log, AtomicFile } from '../../kernel/ports.ts'
import type { PageCache, PageCopy } from './page-cache.ts'

const pageCopiesMax = 100
/** The maximum total size, compressed. */
const pageCopiesBytesMax = 4_194_304
/** The maximum size of one page, uncompressed. */
const pageCopyBytesMax = 16_777_216
/** The delay between startup and the first save. */
const pageCopiesFirstMs = 5_000
/** How often the home page is requested, so that it has a snapshot. */
export const pageCopiesMs = 60_000
/** Older snapshots are discarded, because the post may have been deleted. */
export const pageCopyAgeMsMax = 604_800_000

const unpack = promisify(gunzip)
const format = 1

const fileSchema = z.object({
  format: z.literal(format),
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

export interface PageCopiesOptions {
  readonly cache: Pick<PageCache, 'copyOf' | 'holds' | 'knows' | 'regulars' | 'restore'>
  readonly clock: Clock
  readonly log: Log
  readonly file: AtomicFile
  /** A fingerprint of the rendering inputs other than stored data. Snapshots with another stamp are ignored. */
  readonly stamp: string
  /** Requests the home page as a reader would. Never throws. */
  readonly askForFrontPage: () => Promise<void>
}

/** @returns the unexpired snapshots, or none if the file has another stamp. */
function parse(bytes: Uint8Array, stamp: string, nowMs: number): readonly PageCopy[] {
  const text = Buffer.from(bytes).toString()
  const file = fileSchema.parse(JSON.parse(text))
  if (file.stamp !== stamp) return []
  return file.pages.filter(({ madeAtMs }) => nowMs - madeAtMs < pageCopyAgeMsMax)
}

function encode(copies: Iterable<PageCopy>, stamp: string): Uint8Array {
  const pages = Array.from(copies, (copy) => ({ ...copy, gzip: copy.gzip.toString('base64') }))
  return Buffer.from(JSON.stringify({ format, stamp, pages }))
}

function tagsOf(copies: ReadonlyMap<string, PageCopy>): string {
  return Array.from(copies.values(), ({ key, tag }) => `${key} ${tag}`).join('\n')
}

export class PageCopies {
  readonly #options: PageCopiesOptions
  /** What the file holds, or will hold once it is written. */
  #copies = new Map<string, PageCopy>()
  /** Pages that were in the file and are still cached: they return to it once they are rendered again. */
  #savedKeys: readonly string[] = []
  /** The fingerprint of the file's current content. */
  #written = ''
  readonly #inTurn = limitConcurrency(1)
  readonly #turns: Recurring
  readonly #startedAtMs: number
  #isStopped = false

  constructor(options: PageCopiesOptions) {
    this.#options = options
    this.#startedAtMs = options.clock.nowMs()
    this.#turns = recurring(
      options.clock,
      () => pageCopiesMs,
      () => this.#turn(),
    )
  }

  /** Loads the snapshots into the cache, then saves new ones every minute. Never throws. */
  async start(): Promise<void> {
    const { cache, clock, file, log, stamp } = this.#options
    try {
      const bytes = await file.read()
      const copies = bytes === undefined ? [] : parse(bytes, stamp, clock.nowMs())
      for (const copy of copies) {
        const body = await unpack(copy.gzip, { maxOutputLength: pageCopyBytesMax })
        await cache.restore(copy, body.toString())
        this.#copies.set(copy.key, copy)
      }
      this.#written = tagsOf(this.#copies)
      this.#savedKeys = [...this.#copies.keys()]
    } catch (error) {
      log.write('warn', 'failed to read the page snapshots; they will be recreated', {
        error: String(error),
      })
    }
    if (!this.#isStopped) this.#turns.start(pageCopiesFirstMs)
  }

  /** Removes the snapshots of invalidated pages. @param write - `later` defers the write to the next `collect`. */
  changed(write: 'now' | 'later' = 'now'): void {
    const { cache } = this.#options
    const gone = [...this.#copies.keys()].filter((key) => !cache.holds(key))
    for (const key of gone) this.#copies.delete(key)
    if (write === 'now') void this.#write()
  }

  /** Saves the snapshots one last time. Idempotent. */
  async stop(): Promise<void> {
    if (this.#isStopped) return
    this.#isStopped = true
    void this.#turns.stop()
    await this.collect()
  }

  async #turn(): Promise<void> {
    await this.#options.askForFrontPage()
    if (!this.#isStopped) await this.collect()
  }

  /** Saves the most used pages. While a page is incomplete its last copy stays, unless that predates this process. */
  async collect(): Promise<void> {
    const { cache } = this.#options
    const next = new Map<string, PageCopy>()
    let bytes = 0
    for (const key of new Set(['/', ...cache.regulars(), ...this.#savedKeys])) {
      const last = this.#copies.get(key)
      const isLastValid =
        last !== undefined && last.madeAtMs >= this.#startedAtMs && cache.holds(key)
      const copy = cache.copyOf(key) ?? (isLastValid ? last : undefined)
      if (copy === undefined || bytes + copy.gzip.length > pageCopiesBytesMax) continue
      bytes += copy.gzip.length
      next.set(key, copy)
      if (next.size >= pageCopiesMax) break
    }
    this.#copies = next
    const cachedKeys = this.#savedKeys.filter((key) => cache.knows(key))
    this.#savedKeys = [...new Set([...next.keys(), ...cachedKeys])].slice(0, pageCopiesMax)
    await this.#write()
  }

  /** Writes the file if its content has changed. */
  #write(): Promise<void> {
    const { file, log, stamp } = this.#options
    return this.#inTurn(async () => {
      const tags = tagsOf(this.#copies)
      if (tags === this.#written) return
      try {
        await file.replace(encode(this.#copies.values(), stamp))
        this.#written = tags
      } catch (error) {
        log.write('warn', 'failed to save the page snapshots', { error: String(error) })
      }
    })
  }
}
