/**
 * Stores an empty thread for each published post, so that a missing thread means "unavailable" and never "no comments".
 * Otherwise every post without comments would show an error while nodes are down.
 *
 * This costs one put on first publication, which merges with any existing thread. Imports defer it, because imported
 * comments write the thread anyway.
 */

import { emptyDirectory } from '../../../buckets/listings/listing.ts'
import { threads } from '../../../buckets/threads/bucket.ts'
import { publicThreadName } from '../../../mapreduce/rows.ts'
import { mapConcurrent } from '../../common/concurrency/async.ts'
import { ignoreStoreError } from '../../common/errors.ts'
import { createLruCache } from '../../common/concurrency/promise-cache.ts'
import { limits } from '../../common/limits.ts'
import type { StoreCore } from '../objects/core.ts'
import type { Objects } from '../objects/objects.ts'

export class EmptyThreads {
  readonly #objects: Objects
  /** Posts that are known to have a thread. */
  readonly #known = createLruCache<true>(limits.acknowledgedRemembered)
  /** New posts whose thread is written by the next `flush`. */
  readonly #deferred = new Set<string>()
  readonly #opening = new Map<string, Promise<unknown>>()

  constructor({ objects, events }: Pick<StoreCore, 'objects' | 'events'>) {
    this.#objects = objects
    events.onReset(() => this.#known.clear())
  }

  /**
   * @param isNewPost - this request created the post, so the read is skipped.
   * @returns whether the thread was written.
   */
  async open(postId: string, isNewPost: boolean): Promise<boolean> {
    if (this.#known.get(postId) === true) return false
    const key = publicThreadName(postId)
    // A corrupt thread counts as existing. Reading it triggers a rebuild.
    const exists =
      !isNewPost && (await this.#objects.read(threads, key, 'expectAbsent')) !== undefined
    // An empty thread must not stand in for an unreachable one. The sweeper tries again.
    if (!exists && !isNewPost && (await this.#objects.mayExist(threads, key, 1))) return false
    if (!exists) await this.#objects.putWithoutReturn(threads, key, emptyDirectory(), undefined)
    this.#known.set(postId, true)
    return !exists
  }

  /** @param postId - a post created by this request: the next `flush` writes its thread. */
  openLater(postId: string): void {
    this.#deferred.add(postId)
  }

  /**
   * Called before comments are written to a thread.
   * @returns whether the post is new, without thread or comments.
   */
  async takeNew(postId: string): Promise<boolean> {
    if (this.#deferred.delete(postId)) return true
    // Wait for a write in progress, because concurrent puts would create siblings.
    await this.#opening.get(postId)
    return false
  }

  /** @throws StoreError: threads that were not written are tried again by the next `flush`. */
  async flush(): Promise<void> {
    await mapConcurrent([...this.#deferred], limits.storeConcurrency, async (postId) => {
      if (!this.#deferred.delete(postId)) return
      const opening = this.open(postId, true)
      this.#opening.set(postId, opening.catch(ignoreStoreError))
      try {
        await opening
      } catch (error) {
        this.#deferred.add(postId)
        throw error
      } finally {
        this.#opening.delete(postId)
      }
    })
  }
}
