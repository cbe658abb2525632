/**
 * Counts spam comments in a Riak counter shared by all servers. Comments do not wait for it.
 *
 * The count is approximate. A failed increment is not retried, because it may have been applied, and a decision is
 * counted twice if the server missed the earlier one.
 */

import { counterType } from '../../../buckets/bucket-types.ts'
import type { CommentStatus } from '../../../buckets/comments/schema.ts'
import { ignoreStoreError, logStoreError } from '../../common/errors.ts'
import { limits } from '../../common/limits.ts'
import type { Location } from '../../common/cluster/location.ts'
import type { StoreCore } from '../objects/core.ts'

export const spamCounterKey = 'spam-killed'

export class SpamCounter {
  readonly #core: StoreCore
  readonly #location: Location
  readonly #running = new Set<Promise<void>>()

  constructor(core: StoreCore) {
    this.#core = core
    this.#location = { type: counterType.type, bucket: core.site, key: spamCounterKey }
  }

  /** @param before - undefined for a new comment. */
  recordStatusChange(before: CommentStatus | undefined, after: CommentStatus): void {
    const difference = counterDelta(before, after)
    if (difference !== 0) this.add(difference)
  }

  add(amount: number): void {
    const { riak, log } = this.#core
    const counting = riak.updateCounter(this.#location, amount).then(
      () => undefined,
      (error: unknown) => logStoreError(log, 'warn', 'failed to update the spam counter', error),
    )
    this.#running.add(counting)
    void counting.finally(() => this.#running.delete(counting))
  }

  /** Like `add`, but waits for the write, and throws if it fails. */
  async restore(amount: number): Promise<void> {
    await this.#core.riak.updateCounter(this.#location, amount)
  }

  /**
   * Uses a short timeout, because every page waits for it.
   * @returns undefined if the counter is unavailable.
   */
  async read(): Promise<{ readonly killed: number } | undefined> {
    const { riak, cluster } = this.#core
    try {
      const killed = await riak.fetchCounter(this.#location, {
        timeoutMs: limits.unsettledReadTimeoutMs,
      })
      if (killed === undefined && !cluster.isCaughtUp()) return undefined
      return { killed: Math.max(0, killed ?? 0) }
    } catch (error) {
      ignoreStoreError(error)
      return undefined
    }
  }

  /**
   * Like `read`, but waits longer and has the primary replicas confirm a missing counter. A command cannot rely on
   * `isCaughtUp`, because a new process may not know how long a node has been down.
   */
  async readForBackup(): Promise<{ readonly killed: number } | undefined> {
    const { riak, objects } = this.#core
    try {
      const killed = await riak.fetchCounter(this.#location)
      if (killed !== undefined) return { killed: Math.max(0, killed) }
      const { status } = await objects.lookUpSiblings(this.#location, 'edit')
      return status === 'absent' ? { killed: 0 } : await this.read()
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
function counterDelta(before: CommentStatus | undefined, after: CommentStatus): -1 | 0 | 1 {
  if (after === 'spam') return before === 'spam' || before === 'deleted' ? 0 : 1
  return before === 'spam' && after !== 'deleted' ? -1 : 0
}
