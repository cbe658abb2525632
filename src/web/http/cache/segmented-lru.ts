/**
 * A segmented LRU cache of pages, bounded by bytes, with an index of their dependencies.
 *
 *     new ─▶ probation (the remaining bytes) ─ requested again later ─▶ protected (up to three quarters)
 *                 └ least recently used: evicted                          └ least recently used: back to probation
 *
 * A crawler that fetches every post once evicts only pages on probation. A second request within seconds does not
 * promote a page, because crawlers send those too. With a plain LRU, readers of 20,000 posts get up to 20% more misses
 * (simulated with Zipf popularity and four crawler requests per reader request).
 */

import { LRUCache } from 'lru-cache'

import type { CachedPage, MemoEntry, OutdatedBy, QueryBlock } from './cached-page.ts'

/** A page that is requested again after this long is promoted to the protected segment. */
export const pagePromotionMs = 5_000
/** 404 pages have this share of the memory, so that unknown URLs do not evict real pages. */
export const missingPagesShare: number = 1 / 32

interface SegmentEntry {
  readonly bytes: number
  /** The monotonic time at which this key entered the cache. */
  readonly sinceMs: number
}

export class SegmentedLru<V extends SegmentEntry> {
  readonly #probation: LRUCache<string, V>
  readonly #protected: LRUCache<string, V>
  readonly #bytesMax: number
  readonly #onRemove: (key: string, value: V) => void

  /** @param onRemove - called when a value is evicted, deleted or replaced. */
  constructor(bytesMax: number, onRemove: (key: string, value: V) => void) {
    const sizeCalculation = (value: V): number => value.bytes
    // One large value must not evict all others.
    const maxEntrySize = Math.floor(bytesMax / 4)
    const probation = new LRUCache<string, V>({
      maxSize: bytesMax,
      maxEntrySize,
      sizeCalculation,
      dispose: (value, key, reason) => {
        if (reason !== 'delete') onRemove(key, value)
      },
    })
    this.#probation = probation
    this.#protected = new LRUCache<string, V>({
      maxSize: bytesMax - maxEntrySize,
      maxEntrySize,
      sizeCalculation,
      dispose: (value, key, reason) => {
        if (reason === 'set') onRemove(key, value)
        else if (reason === 'evict') probation.set(key, value)
      },
    })
    this.#bytesMax = bytesMax
    this.#onRemove = onRemove
  }

  /** Returns the value without updating its recency. */
  peek(key: string): V | undefined {
    return this.#protected.peek(key) ?? this.#probation.peek(key)
  }

  /**
   * Returns the value, and promotes it if it is old enough.
   * @param nowMs - monotonic time.
   */
  get(key: string, nowMs: number): V | undefined {
    const promoted = this.#protected.get(key)
    if (promoted) return promoted
    const candidate = this.#probation.get(key)
    // defence: crawlers
    if (candidate && nowMs - candidate.sinceMs >= pagePromotionMs) {
      this.#probation.delete(key)
      this.#protected.set(key, candidate)
    }
    return candidate
  }

  /** The keys of the protected segment, most recently used first. */
  protectedKeys(): IterableIterator<string> {
    return this.#protected.keys()
  }

  /** The most used first. */
  entries(): readonly (readonly [string, V])[] {
    return [...this.#protected.entries(), ...this.#probation.entries()]
  }

  /** Replaces the value in its current segment. A new key starts on probation. */
  set(key: string, value: V): void {
    const segment = this.#protected.has(key) ? this.#protected : this.#probation
    // `LRUCache` would report an oversized replacement as a deletion.
    if (value.bytes > segment.maxEntrySize) return this.delete(key)
    segment.set(key, value)
    const probationBytesMax = this.#bytesMax - this.#protected.calculatedSize
    while (this.#probation.calculatedSize > probationBytesMax) this.#probation.pop()
  }

  delete(key: string): void {
    const value = this.peek(key)
    if (value === undefined) return
    this.#protected.delete(key)
    this.#probation.delete(key)
    this.#onRemove(key, value)
  }
}

export interface PageCacheEntry extends SegmentEntry {
  readonly page: CachedPage
  readonly dependsOn: readonly string[]
  /** Epoch ms. */
  readonly madeAtMs: number
  /** Set if the page was loaded from disk. It is served only during a store outage, with its date. */
  readonly isRestored?: true
  /** False if part of the page could not be read or had just changed. */
  readonly isComplete: boolean
  /** Monotonic ms. */
  readonly cachedAtMs: number
  /** The number of `outdate` calls that the page is known to reflect. */
  edition: number
  /** The number of the last change before the render began. */
  readonly changeNumber: number
  readonly outdatedBy?: OutdatedBy | undefined
  readonly memo?: MemoEntry | undefined
  /** A shorter lifetime, without stale-while-revalidate. */
  readonly briefMs?: number
  /** See `Page.isFreshOnly`. */
  readonly isFreshOnly: boolean
  /** Epoch ms of the next scheduled publication that changes the page. */
  readonly expiresAtMs: number
  /** Set if a dependency has changed. The page is then served only during a store outage. */
  isSuperseded?: true
  readonly blocks?: readonly QueryBlock[] | undefined
  /** Set if only the dependencies of blocks have changed. The page is then served only during an outage, without these. */
  omitted?: readonly QueryBlock[]
  /** The monotonic time of the last render, if it failed. */
  failedAtMs?: number
}

/** Whether a dependency has changed since the page was rendered. */
export const hasChanged = (entry: PageCacheEntry): boolean =>
  entry.isSuperseded === true || entry.omitted !== undefined

/** All cached pages, indexed by key and by dependency. */
export class PageEntries {
  readonly #pages: SegmentedLru<PageCacheEntry>
  readonly #missing: LRUCache<string, PageCacheEntry>
  readonly #dependents = new Map<string, Set<string>>()

  constructor(bytesMax: number) {
    const missingBytes = Math.ceil(bytesMax * missingPagesShare)
    const unindex = (key: string, entry: PageCacheEntry): void => this.#unindex(key, entry)
    this.#pages = new SegmentedLru(bytesMax - missingBytes, unindex)
    this.#missing = new LRUCache({
      maxSize: missingBytes,
      sizeCalculation: (entry) => entry.bytes,
      dispose: (entry, key) => unindex(key, entry),
    })
  }

  /** Returns the entry without updating its recency. Ignores 404 pages. */
  peek(key: string): PageCacheEntry | undefined {
    return this.#pages.peek(key)
  }

  /** As `peek`, for an entry that may be served stale. */
  peekFallback(key: string): PageCacheEntry | undefined {
    const entry = this.#pages.peek(key)
    return entry?.isFreshOnly === true ? undefined : entry
  }

  get(key: string, nowMs: number): PageCacheEntry | undefined {
    return this.#pages.get(key, nowMs) ?? this.#missing.get(key)
  }

  protectedKeys(): IterableIterator<string> {
    return this.#pages.protectedKeys()
  }

  /** The entries that may be served stale, the most used first. */
  fallbacks(): readonly (readonly [string, PageCacheEntry])[] {
    return this.#pages.entries().filter(([, entry]) => !entry.isFreshOnly)
  }

  put(key: string, entry: PageCacheEntry, isMissing: boolean): void {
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

  resize(key: string, bytes: number): void {
    const entry = this.#pages.peek(key)
    if (entry !== undefined) this.put(key, { ...entry, bytes }, false)
  }

  delete(key: string): void {
    this.#pages.delete(key)
  }

  /** The dependencies of all cached pages. */
  dependencies(): IterableIterator<string> {
    return this.#dependents.keys()
  }

  /**
   * Invalidates the dependent pages.
   * @param keepAsFallback - they may still be served during a store outage.
   */
  supersede(dependency: string, keepAsFallback: boolean): void {
    for (const key of [...(this.#dependents.get(dependency) ?? [])]) {
      const entry = this.#pages.peek(key)
      this.#missing.delete(key)
      if (!entry) continue
      const blocks = entry.blocks?.filter(({ dependsOn }) => dependsOn.includes(dependency)) ?? []
      if (blocks.length > 0)
        entry.omitted = [...new Set([...(entry.omitted ?? []), ...(keepAsFallback ? [] : blocks)])]
      else if (keepAsFallback) entry.isSuperseded = true
      else this.#pages.delete(key)
    }
  }

  #unindex(key: string, entry: PageCacheEntry): void {
    for (const dependency of entry.dependsOn) {
      const keys = this.#dependents.get(dependency)
      keys?.delete(key)
      if (keys?.size === 0) this.#dependents.delete(dependency)
    }
  }
}
