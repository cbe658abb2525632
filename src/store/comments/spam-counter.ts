/**
 * Counts spam comments, in one Riak counter for all servers.
 *
 * The number may be a little off: an increment that failed is not repeated, because it may have been stored, and a
 * decision counts again where the server did not find the earlier one.
 * Comments do not wait for the counter.
 */

import { counterType } from '../../../buckets/bucket-types.ts'
import type { CommentStatus } from '../../../buckets/comments/schema.ts'
import { ignoreStoreError, logStoreError } from '../../kernel/errors.ts'
import { limits } from '../../kernel/limits.ts'
import type { Location } from '../../kernel/location.ts'
import type { StoreCore } from '../objects/core.ts'

export class SpamCounter {
  readonly #core: StoreCore
  readonly #at: Location
  readonly #running = new Set<Promise<void>>()

  constructor(core: StoreCore) {
    this.#core = core
    this.#at = { type: counterType.type, bucket: core.site, key: 'spam-killed' }
  }

  /** Call it when a comment gets a status. @param before - undefined: it is new. */
  moved(before: CommentStatus | undefined, now: CommentStatus): void {
    const difference = step(before, now)
    if (difference !== 0) this.add(difference)
  }

  add(amount: number): void {
    const { riak, log } = this.#core
    const counting = riak.updateCounter(this.#at, amount).then(
      () => undefined,
      (error: unknown) => logStoreError(log, 'warn', 'a spam comment was not counted', error),
    )
    this.#running.add(counting)
    void counting.finally(() => this.#running.delete(counting))
  }

  /** @returns undefined if it cannot be read soon. Every page waits for it. */
  async read(): Promise<{ readonly killed: number } | undefined> {
    const { riak, cluster } = this.#core
    try {
      const killed = await riak.fetchCounter(this.#at, { timeoutMs: limits.unsettledReadTimeoutMs })
      if (killed === undefined && !cluster.isSettled()) return undefined
      return { killed: Math.max(0, killed ?? 0) }
    } catch (error) {
      ignoreStoreError(error)
      return undefined
    }
  }

  async idle(): Promise<void> {
    await Promise.all(this.#running)
  }
}

/** Spam stays counted when it is deleted, so a deleted comment that becomes spam is not counted again. */
function step(before: CommentStatus | undefined, now: CommentStatus): -1 | 0 | 1 {
  if (now === 'spam') return before === 'spam' || before === 'deleted' ? 0 : 1
  return before === 'spam' && now !== 'deleted' ? -1 : 0
}
