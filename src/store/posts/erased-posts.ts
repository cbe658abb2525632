/**
 * Keeps erased posts erased: merges what a node returned with, and deletes revisions and unsaved texts that were
 * stored beside the post since.
 *
 *     sweep, save, import ──▶ the post is erased ──▶ put its mark alone ──▶ delete revisions, drafts
 *
 * Not here: erasing a post, with its addresses, listings and files (`../erasing`).
 */

import { drafts } from '../../../buckets/drafts/bucket.ts'
import { posts as postBucket } from '../../../buckets/posts/bucket.ts'
import { revisions, type PostValue } from '../../../buckets/posts/schema.ts'
import { presence, togetherPrefix } from '../../../buckets/collaboration/presence.ts'
import { mentionsPrefix, sentMentions } from '../../../buckets/webmentions/bucket.ts'
import { eachBounded } from '../../kernel/async.ts'
import { latestEntries } from '../../kernel/kept-answers.ts'
import { limits } from '../../kernel/limits.ts'
import type { StoreCore } from '../objects/core.ts'
import { isAsFound, type MergedObject } from '../objects/merged-object.ts'
import { keysUnder, removeObjects } from '../objects/remove.ts'
import type { History } from './history.ts'

const anyStored = { r: 1, notFoundOk: false, head: true, deletedContext: false } as const

export class ErasedPosts {
  readonly #core: StoreCore
  readonly #history: History
  readonly #tellErased: (postId: string) => void
  /** Erased posts that this server knows of: its pages were made without them. */
  readonly #known = latestEntries<true>(limits.acknowledgedRemembered)

  constructor(core: StoreCore, history: History, tellErased: (postId: string) => void) {
    this.#core = core
    this.#history = history
    this.#tellErased = tellErased
  }

  /** Whether this server has met the post as erased. */
  has(id: string): boolean {
    return this.#known.get(id) === true
  }

  /** @returns whether anything had to be written or deleted. */
  async settle(id: string, found: MergedObject<PostValue>): Promise<boolean> {
    const { value } = found
    const isWhole = value === undefined || isAsFound(postBucket, value, found)
    // Without unreadable siblings: they would be copied to quarantine before they are replaced.
    if (!isWhole)
      await this.#core.objects.putUnion(postBucket, id, value, { ...found, unreadable: [] })
    const removed = await this.clean(id)
    return !isWhole || removed > 0
  }

  /** Deletes what is stored beside the post. @returns how many objects. */
  async clean(id: string): Promise<number> {
    this.#history.forget(id)
    let removed = 0
    const dependents = [
      [revisions.type, id],
      [drafts.type, id],
      [presence.type, togetherPrefix(id)],
    ] as const
    for (const [type, prefix] of dependents) {
      const keys = await keysUnder(this.#core, type, prefix)
      removed += await this.#countStored(type, keys)
      await removeObjects(this.#core, type, keys)
    }
    // They name the pages that the post linked to.
    const mentions = [mentionsPrefix + id]
    if ((await this.#countStored(sentMentions.type, mentions)) > 0) {
      await removeObjects(this.#core, sentMentions.type, mentions)
    }
    if (removed > 0 || this.#known.get(id) !== true) this.#tellErased(id)
    this.#known.set(id, true)
    return removed
  }

  /** Riak lists the keys of deleted objects until all replicas have the deletion, or for ever. */
  async #countStored(type: string, keys: readonly string[]): Promise<number> {
    const { riak, site } = this.#core
    const stored = await eachBounded(keys, limits.storeConcurrency, (key) =>
      riak.get({ type, bucket: site, key }, anyStored),
    )
    return stored.filter((found) => found !== undefined).length
  }
}
