/**
 * A segmented LRU cache of pages, bounded by bytes, with an index of their dependencies.
 *
 *     new ─▶ probation (a quarter of the bytes) ─ requested again later ─▶ protected (the rest)
 *                 └ least recently used: evicted                             └ least recently used: back to probation
 *
 * A crawler that fetches every post once evicts only pages on probation. A second request within seconds does not
 * promote a page, because crawlers send those too. With a plain LRU, readers of 20,000 posts get up to 20% more misses
 * (simulated with Zipf popularity and four crawler requests per reader request).
 */

import { LRUCache } from 'lru-cache'

import type { CachedPage } from './cached-page.ts'

export const pageCacheBytesMax = 67_108_864
/** A page that is requested again after this long is promoted to the protected segment. */
export const pageRegularMs = 5_000
/** 404 pages have a separate cache, so that unknown URLs do not evict real pages. */
export const missingPagesBytesMax = 8_388_608

export interface Shelved {
  readonly bytes: number
  /** The monotonic time at which this key entered the cache. */
  readonly sinceMs: number
}

export class PageShelf<V extends Shelved> {
  readonly #newcomers: LRUCache<string, V>
  readonly #regulars: LRUCache<string, V>
  readonly #onGone: (key: string, value: V) => void

  /** @param onRemove - called when a value is evicted, deleted or replaced. */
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

  /** Returns the value without updating its recency. */
  peek(key: string): V | undefined {
    return this.#regulars.peek(key) ?? this.#newcomers.peek(key)
  }

  /** Returns the value, and promotes it if it is old enough. @param nowMs - monotonic time. */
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

  /** The keys of the protected segment, most recently used first. */
  regulars(): IterableIterator<string> {
    return this.#regulars.keys()
  }

  /** The most used first. */
  entries(): readonly (readonly [string, V])[] {
    return [...this.#regulars.entries(), ...this.#newcomers.entries()]
  }

  /** Replaces the value in its current segment. A new key starts on probation. */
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
  /** Epoch ms. */
  readonly madeAtMs: number
  /** Set if the page was loaded from disk. It is served only during a store outage, with its date. */
  readonly isRestored?: true
  /** False if part of the page could not be read or had just changed. */
  readonly isWhole: boolean
  /** Monotonic ms. */
  readonly keptAtMs: number
  /** The number of `outdate` calls before the render began. */
  readonly edition: number
  /** A shorter lifetime, without stale-while-revalidate. */
  readonly briefMs?: number
  /** Epoch ms of the next scheduled publication that changes the page. */
  readonly expiresAtMs: number
  /** Set if a dependency has changed. The page is then served only during a store outage. */
  isSuperseded?: true
  /** The monotonic time of the last render, if it failed. */
  failedAtMs?: number
}

/** All cached pages, indexed by key and by dependency. */
export class KeptPages {
  readonly #pages: PageShelf<KeptEntry>
  readonly #missing: LRUCache<string, KeptEntry>
  readonly #dependents = new Map<string, Set<string>>()

  /** @param share - the fraction of the default memory limit to use. */
  constructor(share = 1) {
    const forget = (key: string, entry: KeptEntry): void => this.#forget(key, entry)
    this.#pages = new PageShelf(pageCacheBytesMax * share, forget)
    this.#missing = new LRUCache({
      maxSize: missingPagesBytesMax * share,
      sizeCalculation: (entry) => entry.bytes,
      dispose: (entry, key) => forget(key, entry),
    })
  }

  /** Returns the entry without updating its recency. Ignores 404 pages. */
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
    // The LRU rejects a page that exceeds its total size.
    if ((isMissing ? this.#missing : this.#pages).peek(key) !== entry) return
    for (const dependency of entry.dependsOn) {
      const keys = this.#dependents.get(dependency) ?? new Set()
      this.#dependents.set(dependency, keys.add(key))
    }
  }

  delete(key: string): void {
    this.#pages.delete(key)
  }

  /** The dependencies of all cached pages. */
  dependencies(): IterableIterator<string> {
    return this.#dependents.keys()
  }

  /** Invalidates the dependent pages. @param keepAsFallback - they may still be served during a store outage. */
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
