/** Small in-memory caches. */

import { LRUCache } from 'lru-cache'

import type { Clock } from './ports.ts'

/** Creates an LRU cache with at most `max` entries. */
export function latestEntries<V extends object | string | number | boolean>(
  max: number,
): LRUCache<string, V> {
  // Use `maxSize`, because the `max` option preallocates memory for every entry.
  return new LRUCache({ maxSize: max, sizeCalculation: () => 1 })
}

interface CacheEntry<T> {
  readonly result: Promise<T>
  readonly version: string
  readonly untilMs: number
}

/** A TTL cache of promises. Concurrent callers share one load (single-flight), and failures are not cached. */
export class KeptAnswers<T> {
  readonly #clock: Clock
  readonly #ms: number
  readonly #known: LRUCache<string, CacheEntry<T>>

  /** @param options.max - the maximum number of entries. @param options.ms - the time to live. */
  constructor(clock: Clock, keptFor: { readonly max: number; readonly ms: number }) {
    this.#clock = clock
    this.#ms = keptFor.ms
    this.#known = latestEntries(keptFor.max)
  }

  /** @param version - an entry cached under a different version is ignored. */
  of(key: string, ask: () => Promise<T>, version: string = ''): Promise<T> {
    const nowMs = this.#clock.monotonicMs()
    const before = this.#known.get(key)
    if (before?.version === version && nowMs < before.untilMs) return before.result
    const kept = { result: ask(), version, untilMs: nowMs + this.#ms }
    this.#known.set(key, kept)
    kept.result.catch(() => {
      if (this.#known.peek(key) === kept) this.#known.delete(key)
    })
    return kept.result
  }

  /** Invalidates one key. */
  drop(key: string): void {
    this.#known.delete(key)
  }

  clear(): void {
    this.#known.clear()
  }
}
