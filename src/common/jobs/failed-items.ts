/**
 * Isolates the items of a job that fail on their own, and names them in the log and on `/admin/cluster`.
 *
 * The list is only a report. An item is retried because it stays in its outbox, or because the change follower delivers
 * it again.
 */

import { errorMessage, isSingleObjectError, type StoreErrorCode } from '../errors.ts'
import type { JobName } from './job-table.ts'
import type { Clock, Log } from '../ports.ts'
import { chooseLogLevel } from '../cluster/unsettled.ts'

/** How many failed items a job tracks. More indicate a general failure. */
export const failedItemsMax = 1_000
/** An item that has not failed again for this long has expired, or was completed by another server. */
const retentionMs = 900_000
/** Further items are logged at debug level, because a partition can fail hundreds together. */
const warningsMax = 20

export interface FailedItem {
  readonly key: string
  readonly error: string
}

interface FailedItemsOptions {
  readonly clock: Clock
  readonly log: Log
  readonly countFailure?: (code: StoreErrorCode) => boolean
}

export class FailedItems {
  readonly #job: JobName
  readonly #options: FailedItemsOptions
  /** `atMs` is the monotonic time of the last failure. */
  readonly #items = new Map<string, FailedItem & { readonly atMs: number }>()

  constructor(job: JobName, options: FailedItemsOptions) {
    this.#job = job
    this.#options = options
  }

  /**
   * @returns undefined if the item has failed.
   * @throws any error that does not concern a single object.
   */
  async attempt<T>(key: string, work: () => Promise<T>): Promise<T | undefined> {
    try {
      const result = await work()
      this.delete(key)
      return result
    } catch (error) {
      if (!isSingleObjectError(error)) throw error
      this.add(key, error)
      return undefined
    }
  }

  add(key: string, cause: unknown): void {
    const error = errorMessage(cause)
    if (!this.#items.has(key)) {
      const count = this.list().length
      if (count >= failedItemsMax) return
      const usualLevel = chooseLogLevel(this.#options, cause)
      const level = count < warningsMax ? usualLevel : 'debug'
      this.#options.log.write(level, 'an item failed and will be retried', {
        job: this.#job,
        key,
        error,
      })
    }
    this.#items.set(key, { key, error, atMs: this.#options.clock.monotonicMs() })
  }

  delete(key: string): void {
    this.#items.delete(key)
  }

  /** The longest failing first. */
  list(): readonly FailedItem[] {
    const expiredMs = this.#options.clock.monotonicMs() - retentionMs
    for (const { key, atMs } of this.#items.values()) if (atMs < expiredMs) this.delete(key)
    return [...this.#items.values()]
  }
}
