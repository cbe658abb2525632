/**
 * Copies of the most read pages on disk: shown by a server that was restarted while the store is away.
 *
 *     page cache ─ every 15 s, at the end  ─▶ file ─ at the start ─▶ page cache: shown only while the store is away
 *          └ a post or a setting was changed: pages of it leave the file at once
 *
 * The front page is always among them; the others are those that people come back to.
 *
 * Invariant: what is kept was shown to everybody; a copy made by another program, or for another address, is
 * never shown; the file is bounded by pages and by bytes.
 * Not here: when a copy is shown (`page-cache.ts`), what is said above it (`serve-page.ts`).
 */

import { promisify } from 'node:util'
import { gunzip } from 'node:zlib'
import { z } from 'zod'

import { limitConcurrency, recurring, type Recurring } from '../../kernel/async.ts'
import type { Clock, Log, AtomicFile } from '../../kernel/ports.ts'
import type { PageCache, PageCopy } from './page-cache.ts'

/** So many of these are saved on disk, and shown after a restart if the store does not answer. */
const pageCopiesMax = 100
/** Their size together, compressed. */
const pageCopiesBytesMax = 4_194_304
/** The size of one of them, uncompressed. */
const pageCopyBytesMax = 16_777_216
/** When they are first saved after a start. */
const pageCopiesFirstMs = 5_000
/** How often the front page is requested, so that it is among the copies. */
export const pageCopiesMs = 60_000
/** Older copies are not shown: the post may have been deleted. */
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
  /** What shapes a page besides stored values: copies with another stamp are not used. */
  readonly stamp: string
  /** Asks for the front page, as a reader would. Never throws. */
  readonly askForFrontPage: () => Promise<void>
}

/** @returns none of a file that cannot be read, or that another program or address has left. */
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

/** What identifies the file's content. */
function tagsOf(copies: ReadonlyMap<string, PageCopy>): string {
  return Array.from(copies.values(), ({ key, tag }) => `${key} ${tag}`).join('\n')
}

export class PageCopies {
  readonly #options: PageCopiesOptions
  /** What the file holds, or will hold once it is written. */
  #copies = new Map<string, PageCopy>()
  /** Pages that were in the file and are still cached: they return to it once they are rendered again. */
  #savedKeys: readonly string[] = []
  /** `tagsOf` what it holds. */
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

  /** Puts the copies into the cache, then writes new ones every minute. Never throws. */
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
      log.write('warn', 'kept copies of pages cannot be read, and are made anew', {
        error: String(error),
      })
    }
    if (!this.#isStopped) this.#turns.start(pageCopiesFirstMs)
  }

  /** Removes the copies of invalidated pages. @param write - `later`: with the next `collect`. */
  changed(write: 'now' | 'later' = 'now'): void {
    const { cache } = this.#options
    const gone = [...this.#copies.keys()].filter((key) => !cache.holds(key))
    for (const key of gone) this.#copies.delete(key)
    if (write === 'now') void this.#write()
  }

  /** Writes the copies a last time. Idempotent. */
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

  /** Writes the file where it holds something else. */
  #write(): Promise<void> {
    const { file, log, stamp } = this.#options
    return this.#inTurn(async () => {
      const tags = tagsOf(this.#copies)
      if (tags === this.#written) return
      try {
        await file.replace(encode(this.#copies.values(), stamp))
        this.#written = tags
      } catch (error) {
        log.write('warn', 'copies of pages could not be kept on disk', { error: String(error) })
      }
    })
  }
}
