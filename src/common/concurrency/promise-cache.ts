/** Small in-memory caches. */

import { LRUCache } from 'lru-cache'

import type { Clock } from '../ports.ts'

/** Creates an LRU cache with at most `max` entries. */
export function createLruCache<V extends object | string | number | boolean>(
  max: number,
): LRUCache<string, V> {
  // Use `maxSize`, because the `max` option preallocates memory for every entry.
  return new LRUCache({ maxSize: max, sizeCalculation: () => 1 })
}

interface CacheEntry<T> {
  readonly result: Promise<T>
  readonly untilMs: number
}

/** A TTL cache of promises. Concurrent callers share one load (single-flight), and failures are not cached. */
export class PromiseCache<T> {
  readonly #clock: Clock
  readonly #ttlMs: number
  readonly #entries: LRUCache<string, CacheEntry<T>>

  /**
   * @param options.max - the maximum number of entries.
   * @param options.ms - the time to live.
   */
  constructor(clock: Clock, options: { readonly max: number; readonly ms: number }) {
    this.#clock = clock
    this.#ttlMs = options.ms
    this.#entries = createLruCache(options.max)
  }

  getOrLoad(key: string, load: () => Promise<T>): Promise<T> {
    const nowMs = this.#clock.monotonicMs()
    const cached = this.#entries.get(key)
    if (cached !== undefined && nowMs < cached.untilMs) return cached.result
    const entry = { result: load(), untilMs: nowMs + this.#ttlMs }
    this.#entries.set(key, entry)
    entry.result.catch(() => {
      if (this.#entries.peek(key) === entry) this.#entries.delete(key)
    })
    return entry.result
  }

  /** Invalidates one key. */
  drop(key: string): void {
    this.#entries.delete(key)
  }

  clear(): void {
    this.#entries.clear()
  }
}
