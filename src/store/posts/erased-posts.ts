/**
 * Keeps erased posts erased. When a sweep, save or import finds a tombstone, this drops any stale siblings and deletes
 * revisions and autosaves stored since. The erasure itself is in `../erasing`.
 */

import { posts as postBucket } from '../../../buckets/posts/bucket.ts'
import type { PostValue } from '../../../buckets/posts/schema.ts'
import { listPostRanges } from '../../../buckets/registry/lookup.ts'
import { mapConcurrent } from '../../common/concurrency/async.ts'
import { createLruCache } from '../../common/concurrency/promise-cache.ts'
import { limits } from '../../common/limits.ts'
import type { StoreCore } from '../objects/core.ts'
import { isAlreadyStored, type MergedObject } from '../objects/merged-object.ts'
import { keysUnder, removeObjects } from '../objects/remove.ts'
import type { History } from './history.ts'

const existenceCheck = { r: 1, notFoundOk: false, head: true, deletedContext: false } as const

export class ErasedPosts {
  readonly #core: StoreCore
  readonly #history: History
  /** Erased posts for which this server has already invalidated its pages. */
  readonly #known = createLruCache<true>(limits.acknowledgedRemembered)

  constructor(core: StoreCore, history: History) {
    this.#core = core
    this.#history = history
    // Only one server cleans up after an erasure, but each caches revisions.
    core.events.subscribe({
      erased: ({ postId }) => history.forget(postId),
      many: ({ missingPostId }) => {
        // A bulk erasure or a restore removes revisions without naming their posts.
        if (missingPostId === undefined) history.forgetAll()
      },
      post: null,
      comment: null,
      settings: null,
      crosspost: null,
    })
    core.events.onReset(() => this.#known.clear())
  }

  /** Whether this server has seen the post's tombstone. */
  has(id: string): boolean {
    return this.#known.get(id) === true
  }

  /** @returns whether anything had to be written or deleted. */
  async settle(id: string, found: MergedObject<PostValue>): Promise<boolean> {
    const { value } = found
    const isClean = value === undefined || isAlreadyStored(postBucket, value, found)
    // Omit unreadable siblings, which would otherwise be copied to quarantine.
    if (!isClean)
      await this.#core.objects.putUnion(postBucket, id, value, { ...found, unreadable: [] })
    const removed = await this.clean(id)
    return !isClean || removed > 0
  }

  /**
   * Deletes the records that the registry declares as deleted with their post.
   * @returns how many there were.
   */
  async clean(id: string): Promise<number> {
    this.#history.forget(id)
    let removed = 0
    for (const { type, key, isPrefix } of listPostRanges(id)) {
      const keys = isPrefix ? await keysUnder(this.#core, type, key) : [key]
      const stored = await this.#countStored(type, keys)
      if (isPrefix || stored > 0) await removeObjects(this.#core, type, keys)
      removed += stored
    }
    if (removed > 0 || this.#known.get(id) !== true)
      this.#core.events.emit({ kind: 'erased', postId: id })
    this.#known.set(id, true)
    return removed
  }

  /** Reads each key, because Riak lists deleted keys until all replicas have the deletion, or indefinitely. */
  async #countStored(type: string, keys: readonly string[]): Promise<number> {
    const { riak, site } = this.#core
    const stored = await mapConcurrent(keys, limits.storeConcurrency, (key) =>
      riak.get({ type, bucket: site, key }, existenceCheck),
    )
    return stored.filter((found) => found !== undefined).length
  }
}
