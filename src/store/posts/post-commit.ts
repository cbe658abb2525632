/**
 * Writes a post and its revisions in an order in which no revision is lost.
 *
 *     revisions ◀──1── heads that the new value no longer has
 *     posts     ◀──2── the new value, in the place of what was read
 *     revisions ◀──2── the new head, at the same time
 */

import { listPostTexts } from '../../../buckets/posts/fields/post-text.ts'
import { droppedHeads, fitHeads, posts as postBucket } from '../../../buckets/posts/bucket.ts'
import { isReference, type Revision, type PostValue } from '../../../buckets/posts/schema.ts'
import { limits } from '../../common/limits.ts'
import type { Log } from '../../common/ports.ts'
import type { WriteTuning } from '../blog/blog.ts'
import { isSame, type MergedObject } from '../objects/merged-object.ts'
import type { Objects } from '../objects/objects.ts'
import type { History } from './history.ts'
import type { MergedPost } from './merged-post.ts'
import type { PostSource } from './post-source.ts'

interface PutOptions {
  /** This save's new revisions, which are also stored in `revisions`. */
  readonly newRevisions: readonly Revision[]
  readonly tuning?: WriteTuning | undefined
}

export class PostCommitter {
  readonly #source: PostSource
  readonly #objects: Objects
  readonly #history: History
  readonly #log: Log
  readonly #pendingCopies = new Set<Promise<void>>()

  constructor(options: { objects: Objects; history: History; source: PostSource; log: Log }) {
    this.#source = options.source
    this.#objects = options.objects
    this.#history = options.history
    this.#log = options.log
  }

  /** Waits for pending writes to the revision history, which can outlast a save whose post write failed. */
  async idle(): Promise<void> {
    await Promise.all(this.#pendingCopies)
  }

  /**
   * Replaces the value that was read. If the put returns siblings, they are merged and written once more.
   *
   * @param next - must record its slugs and listing memberships (`PostSource.complete`).
   * @returns the stored post, and whether a concurrent write was merged in.
   */
  async commit(
    id: string,
    next: PostValue,
    before: MergedObject<PostValue> | undefined,
    options: PutOptions,
  ): Promise<{ readonly merged: MergedPost; readonly hadConcurrentWrite: boolean }> {
    const stored = await this.#putInOrder(id, next, before, options)
    const merged = await this.#source.merged(stored.value ?? next)
    if (stored.isUniform && isSame(postBucket, merged.value, stored.value ?? next)) {
      return { merged, hadConcurrentWrite: joinHeadIds(merged.value) !== joinHeadIds(next) }
    }
    const union = this.#source.complete(merged)
    const rewritten = await this.#putInOrder(id, union.value, stored, {
      newRevisions: [],
      tuning: options.tuning,
    })
    const last = rewritten.value === undefined ? union : await this.#source.merged(rewritten.value)
    return { merged: last, hadConcurrentWrite: true }
  }

  async #putInOrder(
    id: string,
    next: PostValue,
    before: MergedObject<PostValue> | undefined,
    options: PutOptions,
  ): Promise<MergedObject<PostValue>> {
    const fitted = isSmall(next) ? { value: next, referenced: [] } : fitHeads(next)
    const retainedIds = new Set(fitted.value.heads.map((head) => head.id))
    const isDropped = (revision: Revision): boolean => !retainedIds.has(revision.id)
    await Promise.all([
      this.#history.storeAll(id, [
        ...(before?.value === undefined ? [] : droppedHeads([before.value], fitted.value)),
        ...fitted.referenced,
      ]),
      ...options.newRevisions
        .filter(isDropped)
        .map((revision) => this.#storeRevision(id, revision, options.tuning)),
    ])
    const [stored] = await Promise.all([
      this.#objects.put(postBucket, id, fitted.value, before, options.tuning),
      ...options.newRevisions
        .filter((revision) => !isDropped(revision))
        .map((revision) => this.#copyRevision(id, revision)),
    ])
    return stored
  }

  /** The post also holds this revision, so after a failure the next save can store it. */
  #copyRevision(id: string, revision: Revision): Promise<void> {
    const copy = this.#storeRevision(id, revision, undefined).catch(this.#logRevisionFailure(id))
    this.#pendingCopies.add(copy)
    return copy.finally(() => this.#pendingCopies.delete(copy))
  }

  #storeRevision(id: string, revision: Revision, tuning: WriteTuning | undefined): Promise<void> {
    return this.#history.store(id, revision, { isNew: true, tuning })
  }

  #logRevisionFailure(postId: string): (error: unknown) => undefined {
    return (error) => {
      this.#log.write(
        'warn',
        'failed to copy a revision to the history; the next save will retry',
        {
          postId,
          error: String(error),
        },
      )
    }
  }
}

/** Whether the post fits in one object even with worst-case JSON escaping. */
function isSmall(value: PostValue): boolean {
  const chars = value.heads
    .flatMap((head) => (isReference(head) ? [] : listPostTexts(head.fields)))
    .reduce((sum, text) => sum + text.length, 0)
  return chars * 6 < limits.postBytesMax / 4 && value.heads.length < 10
}

function joinHeadIds(value: PostValue): string {
  return value.heads
    .map((head) => head.id)
    .sort()
    .join('.')
}
