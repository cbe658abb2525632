/**
 * Counts the siblings that reads and puts find. Many siblings mean that something writes without reading first.
 *
 * Riak rejects a put that would leave more than 100 siblings (`object.siblings.maximum`), but never one that replaces
 * them. An object with many is logged once.
 */

import { StoreError } from '../../common/errors.ts'
import { createLruCache } from '../../common/concurrency/promise-cache.ts'
import { limits } from '../../common/limits.ts'
import type { Log } from '../../common/ports.ts'
import type { SiblingState } from '../blog/blog.ts'

/** Number of objects remembered so that each sibling warning is logged once. */
const loggedObjectsMax = 1_000

export class SiblingStats {
  readonly #log: Log
  readonly #logged = createLruCache<true>(loggedObjectsMax)
  #largest = 0
  #merges = 0
  #rejected = 0

  constructor(log: Log) {
    this.#log = log
  }

  /** @param at - the object's location, for the log. */
  record(at: () => string, count: number): void {
    this.#largest = Math.max(this.#largest, count)
    if (count < 2) return
    this.#merges++
    if (count < limits.siblingsLogThreshold) return
    const location = at()
    if (this.#logged.get(location) === true) return
    this.#logged.set(location, true)
    this.#log.write('warn', 'an object has many siblings; its next write will resolve them', {
      at: location,
      siblings: count,
    })
  }

  recordRejection(): void {
    this.#rejected++
  }

  state(): SiblingState {
    return { largest: this.#largest, merges: this.#merges, refused: this.#rejected }
  }
}

/** Whether Riak rejected a put for too many siblings, in which case nothing was stored. */
export function isSiblingLimit(error: unknown): boolean {
  return error instanceof StoreError && error.subcode === 'too-many-siblings'
}
