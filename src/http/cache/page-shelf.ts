/**
 * Pages in bounded memory, and which of them depend on what. Those that are asked for again stay longest.
 *
 *     new ─▶ newcomers (a quarter of the bytes) ─ asked for again, later ─▶ regulars (the rest)
 *                 └ the least recently asked for leaves      ▲ └ the least recently asked for: a newcomer again
 *
 * So a crawler that fetches every post once only evicts newcomers, and the front page stays. A second request within
 * seconds does not make a page a regular: crawlers do that, too. With one LRU, readers of 20,000 posts miss up to a
 * fifth more often (simulated: popularity by Zipf's law, four crawlers' requests to one of a reader).
 */

import { LRUCache } from 'lru-cache'

import type { CachedPage } from './cached-page.ts'

/** Cache of pages. */
export const pageCacheBytesMax = 67_108_864
/** A page that is requested again after this long is kept in the cache longer than one that was requested once. */
export const pageRegularMs = 5_000
/** A separate cache for "not found", so that wrong addresses do not replace other pages. */
export const missingPagesBytesMax = 8_388_608

export interface Shelved {
  readonly bytes: number
  /** Monotonic ms: since when a page of this key has been here. */
  readonly sinceMs: number
}

export class PageShelf<V extends Shelved> {
  readonly #newcomers: LRUCache<string, V>
  readonly #regulars: LRUCache<string, V>
  readonly #onGone: (key: string, value: V) => void

  /** @param onGone - the value is held no longer: evicted, removed, or replaced by another. */
  constructor(bytesMax: number, onGone: (key: string, value: V) => void) {
    const sizeCalculation = (value: V): number => value.bytes
    const newcomersBytes = Math.floor(bytesMax / 4)
    const newcomers = new LRUCache<string, V>({
      maxSize: newcomersBytes,
      sizeCalculation,
      dispose: (value, key, reason) => {
        if (reason !== 'delete') onGone(key, value)
      },
    })
    this.#newcomers = newcomers
    this.#regulars = new LRUCache<string, V>({
      maxSize: bytesMax - newcomersBytes,
      sizeCalculation,
      dispose: (value, key, reason) => {
        if (reason === 'set') onGone(key, value)
        else if (reason === 'evict') newcomers.set(key, value)
      },
    })
    this.#onGone = onGone
  }

  /** Without counting as asked for. */
  peek(key: string): V | undefined {
    return this.#regulars.peek(key) ?? this.#newcomers.peek(key)
  }

  /** @param nowMs - monotonic: who asks for a page that has been here for a while makes it a regular. */
  get(key: string, nowMs: number): V | undefined {
    const regular = this.#regulars.get(key)
    if (regular) return regular
    const newcomer = this.#newcomers.get(key)
    // defence: crawlers
    if (newcomer && nowMs - newcomer.sinceMs >= pageRegularMs) {
      this.#newcomers.delete(key)
      this.#regulars.set(key, newcomer)
    }
    return newcomer
  }

  /** Keys of those that people come back to, the one asked for last first. */
  regulars(): IterableIterator<string> {
    return this.#regulars.keys()
  }

  /** The most used first. */
  entries(): readonly (readonly [string, V])[] {
    return [...this.#regulars.entries(), ...this.#newcomers.entries()]
  }

  /** In the place of what was kept under this key, or as a newcomer. */
  set(key: string, value: V): void {
    const shelf = this.#regulars.has(key) ? this.#regulars : this.#newcomers
    shelf.set(key, value)
  }

  delete(key: string): void {
    const value = this.peek(key)
    if (value === undefined) return
    this.#regulars.delete(key)
    this.#newcomers.delete(key)
    this.#onGone(key, value)
  }
}

export interface KeptEntry extends Shelved {
  readonly page: CachedPage
  readonly dependsOn: readonly string[]
  /** Wall ms. */
  readonly madeAtMs: number
  /** Made before this server was started: shown only while the store is away, with its date. */
  readonly isRestored?: true
  /** False: a part of it could not be read, or was changed a moment before. */
  readonly isWhole: boolean
  /** Monotonic ms. */
  readonly keptAtMs: number
  /** How often all pages had been outdated when its rendering began. */
  readonly edition: number
  /** The page is shown for this long, and never once more while it is made again; absent: as usual. */
  readonly briefMs?: number
  /** Wall ms of the next scheduled publication, which changes the page. */
  readonly expiresAtMs: number
  /** What it depends on has changed: shown only while the store is away. */
  isSuperseded?: true
  /** Monotonic ms of the last rendering, where that failed. */
  failedAtMs?: number
}

/** All pages that are kept, and which of them depend on what. */
export class KeptPages {
  readonly #pages: PageShelf<KeptEntry>
  readonly #missing: LRUCache<string, KeptEntry>
  readonly #dependents = new Map<string, Set<string>>()

  /** @param share - the part of the usual memory that it may take. */
  constructor(share = 1) {
    const forget = (key: string, entry: KeptEntry): void => this.#forget(key, entry)
    this.#pages = new PageShelf(pageCacheBytesMax * share, forget)
    this.#missing = new LRUCache({
      maxSize: missingPagesBytesMax * share,
      sizeCalculation: (entry) => entry.bytes,
      dispose: (entry, key) => forget(key, entry),
    })
  }

  /** Without counting as asked for, and without missing ones. */
  peek(key: string): KeptEntry | undefined {
    return this.#pages.peek(key)
  }

  get(key: string, nowMs: number): KeptEntry | undefined {
    return this.#pages.get(key, nowMs) ?? this.#missing.get(key)
  }

  regulars(): IterableIterator<string> {
    return this.#pages.regulars()
  }

  entries(): readonly (readonly [string, KeptEntry])[] {
    return this.#pages.entries()
  }

  put(key: string, entry: KeptEntry, isMissing: boolean): void {
    if (isMissing) {
      this.#pages.delete(key)
      this.#missing.set(key, entry)
    } else {
      this.#missing.delete(key)
      this.#pages.set(key, entry)
    }
    // A page larger than the whole cache was not taken.
    if ((isMissing ? this.#missing : this.#pages).peek(key) !== entry) return
    for (const dependency of entry.dependsOn) {
      const keys = this.#dependents.get(dependency) ?? new Set()
      this.#dependents.set(dependency, keys.add(key))
    }
  }

  delete(key: string): void {
    this.#pages.delete(key)
  }

  /** All that the kept pages depend on. */
  dependencies(): IterableIterator<string> {
    return this.#dependents.keys()
  }

  /** What a page depends on has changed. @param mayStandIn - it may still be shown while the store is away. */
  supersede(dependency: string, mayStandIn: boolean): void {
    for (const key of [...(this.#dependents.get(dependency) ?? [])]) {
      const entry = this.#pages.peek(key)
      this.#missing.delete(key)
      if (!entry) continue
      if (mayStandIn) entry.isSuperseded = true
      else this.#pages.delete(key)
    }
  }

  #forget(key: string, entry: KeptEntry): void {
    for (const dependency of entry.dependsOn) {
      const keys = this.#dependents.get(dependency)
      keys?.delete(key)
      if (keys?.size === 0) this.#dependents.delete(dependency)
    }
  }
}
