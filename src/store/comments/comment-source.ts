/** Reads and writes stored comments, and resolves comment ids to keys. */

import {
  commentClock,
  comments as commentBucket,
  effectiveStatus,
  withoutErased,
} from '../../../buckets/comments/bucket.ts'
import type { CommentValue } from '../../../buckets/comments/schema.ts'
import { nextClock } from '../../../buckets/lattice.ts'
import { ignoreStoreError } from '../../common/errors.ts'
import { createLruCache } from '../../common/concurrency/promise-cache.ts'
import { limits } from '../../common/limits.ts'
import { isId } from '../../common/encoding/ids.ts'
import type { CommentView, ReadTuning, WriteTuning } from '../blog/blog.ts'
import type { StoreCore } from '../objects/core.ts'
import { hasWriteQuorum, type ReadPurpose } from '../objects/quorums.ts'
import { isAlreadyStored, type MergedObject } from '../objects/merged-object.ts'

/** Lookup attempts while nodes may lack index entries. Each query may reach any of the 3 replicas. */
const lookupAttemptsMax = 8

export interface WrittenComment {
  readonly value: CommentValue
  readonly isWritten: boolean
}

interface CreateOptions {
  readonly tuning?: WriteTuning
  /** The comment cannot exist yet, so the initial read is skipped. */
  readonly isNew?: boolean
  /** Looks for the same comment under another key. */
  readonly findEarlier?: (() => Promise<CommentValue | undefined>) | undefined
}

/** A `postId` that is not an id names no post, and is ignored. */
const isKeyInPost = (key: string | undefined, postId = ''): boolean =>
  key !== undefined && (!isId(postId) || key.startsWith(`${postId}/`))

export class CommentSource {
  /** See `Comments.setIdSecret`. */
  idSecret: string | undefined
  readonly #core: StoreCore
  /** Comment id → key. The key of a comment never changes. */
  readonly #keys = createLruCache<string>(limits.acknowledgedRemembered)

  constructor(core: StoreCore) {
    this.#core = core
  }

  /**
   * @param postId - avoids a secondary index query, which needs coverage of every partition.
   * @returns the key `<post>/<comment>`, or undefined if the comment does not exist or belongs to another post.
   */
  async findKey(id: string, postId?: string): Promise<string | undefined> {
    // A successful read caches the key.
    if (!isKeyInPost(this.#keys.get(id), postId)) await this.#readInPost(postId, id)
    return this.#findKeyInPost(id, postId)
  }

  async #findKeyInPost(id: string, postId: string | undefined): Promise<string | undefined> {
    const key = await this.#findAnyKey(id)
    return isKeyInPost(key, postId) ? key : undefined
  }

  async #findAnyKey(id: string): Promise<string | undefined> {
    const known = this.#keys.get(id)
    if (known !== undefined) return known
    const { cluster } = this.#core
    // Each query reads one index replica, chosen by Riak. A recovering node's replica may lack the comment.
    const attemptsMax = cluster.policy().reads !== 'any' ? lookupAttemptsMax : 1
    for (let attempt = 0; attempt < attemptsMax; attempt++) {
      const key = await this.#lookUp(id)
      if (key === undefined) continue
      this.#keys.set(id, key)
      return key
    }
    await cluster.assertSteady(`comment ${id}`)
    cluster.assertAbsenceIsFinal('comment', id)
    return undefined
  }

  async #lookUp(id: string): Promise<string | undefined> {
    const { riak, site: bucket } = this.#core
    const { type } = commentBucket
    const page = await riak.queryIndex({ type, bucket, field: 'id_bin', equals: id })
    return page.entries[0]?.key
  }

  /** @throws OperationError `BLOG_UNREADABLE_VALUE` */
  async read(
    key: string,
    purpose: ReadPurpose,
    tuning?: ReadTuning,
  ): Promise<CommentValue | undefined> {
    return (await this.#read(key, purpose, tuning))?.value
  }

  /**
   * Like `read`, but returns undefined only if the key is absent.
   * @throws OperationError `BLOG_UNSETTLED`
   */
  async find(key: string, purpose: ReadPurpose): Promise<CommentValue | undefined> {
    const found = await this.#core.objects.find(commentBucket, key, purpose, `comment ${key}`)
    return this.#cacheKey(key, found)?.value
  }

  /** Whether a quorum finds a readable comment. */
  async exists(key: string): Promise<boolean> {
    return (await this.#core.objects.read(commentBucket, key, 'edit'))?.value !== undefined
  }

  /** @throws OperationError `BLOG_UNSETTLED` if the comment was not found but may exist. */
  async readById(
    id: string,
    postId?: string,
    tuning?: ReadTuning,
  ): Promise<CommentValue | undefined> {
    const value = await this.#readInPost(postId, id, tuning)
    if (value !== undefined) return value
    const key = await this.#findKeyInPost(id, postId)
    return key === undefined ? undefined : (await this.#readExisting(key, tuning))?.value
  }

  async #readInPost(
    postId: string | undefined,
    id: string,
    tuning?: ReadTuning,
  ): Promise<CommentValue | undefined> {
    if (postId === undefined || !isId(postId)) return undefined
    return this.read(`${postId}/${id}`, 'edit', tuning).catch(ignoreStoreError)
  }

  /**
   * Stores a comment unless it exists.
   * @param initial - may be a promise, so that its reads overlap with this method's.
   */
  create(
    key: string,
    initial: CommentValue | Promise<CommentValue>,
    options: CreateOptions,
  ): Promise<WrittenComment> {
    const { tuning, isNew = false, findEarlier } = options
    return this.#core.queue.run(`comments/${key}`, async () => {
      // These reads only detect retries. If the first misses the comment, the put is merged with it.
      const [found, earlier] = isNew
        ? []
        : await Promise.all([this.#read(key, 'expectAbsent'), findEarlier?.()])
      const stored = earlier ?? found?.value
      if (stored === undefined) return this.#put(key, await initial, found, tuning)
      if (hasWriteQuorum(tuning)) {
        await this.#put(
          `${stored.postId}/${stored.id}`,
          stored,
          earlier ? undefined : found,
          tuning,
        )
      }
      return { value: stored, isWritten: false }
    })
  }

  /**
   * Stores an imported comment.
   * @param transform - merges it with the stored comment, if any.
   */
  restore(
    key: string,
    transform: (known: CommentValue | undefined) => CommentValue | Promise<CommentValue>,
  ): Promise<WrittenComment & { readonly isFresh: boolean }> {
    return this.#core.queue.run(`comments/${key}`, async () => {
      const found = await this.#read(key, 'edit')
      const next = await transform(found?.value)
      if (found?.value !== undefined && isAlreadyStored(commentBucket, next, found)) {
        return { value: found.value, isWritten: false, isFresh: false }
      }
      const written = await this.#put(key, next, found, undefined)
      return { ...written, isFresh: found?.value === undefined }
    })
  }

  update(
    key: string,
    transform: (value: CommentValue, nowMs: number) => CommentValue,
    tuning?: WriteTuning,
  ): Promise<WrittenComment | undefined> {
    return this.#core.queue.run(`comments/${key}`, async () => {
      const found = await this.#readExisting(key)
      if (found?.value === undefined) return undefined
      // An erased comment stays as it is.
      const next = withoutErased(transform(found.value, this.#core.clock.nowMs()))
      if (isAlreadyStored(commentBucket, next, found) && !hasWriteQuorum(tuning))
        return { value: found.value, isWritten: false }
      return this.#put(key, next, found, tuning)
    })
  }

  async #readExisting(
    key: string,
    tuning?: ReadTuning,
  ): Promise<MergedObject<CommentValue> | undefined> {
    const found = await this.#read(key, 'edit', tuning)
    if (found === undefined) await this.#core.cluster.assertSettled(`comment ${key}`)
    return found
  }

  async #read(
    key: string,
    purpose: ReadPurpose,
    tuning?: ReadTuning,
  ): Promise<MergedObject<CommentValue> | undefined> {
    const found = await this.#core.objects.readSource(commentBucket, key, purpose, tuning)
    return this.#cacheKey(key, found)
  }

  /** Comments are usually moderated just after being read, so caching the key saves an index query. */
  #cacheKey(key: string, found: MergedObject<CommentValue> | undefined) {
    if (found?.value !== undefined) this.#keys.set(found.value.id, key)
    return found
  }

  async #put(
    key: string,
    value: CommentValue,
    before: MergedObject<CommentValue> | undefined,
    tuning: WriteTuning | undefined,
  ): Promise<WrittenComment> {
    const { objects, events } = this.#core
    const stored = await objects.putUnion(commentBucket, key, value, before, tuning)
    this.#keys.set(value.id, key)
    if (before?.value === undefined)
      events.emit({ kind: 'created', type: 'comments', key, changedMs: commentClock(value) })
    return { value: stored.value, isWritten: true }
  }
}

export function toCommentView(value: CommentValue): CommentView {
  return {
    id: value.id,
    postId: value.postId,
    parent: value.parent,
    author: value.text.author,
    email: value.text.email,
    url: value.text.url,
    body: value.text.body,
    status: effectiveStatus(value),
    createdAt: new Date(value.createdAtMs).toISOString(),
    updatedAt: updatedAt(value.createdAtMs, commentClock(value)),
    ...(value.account === undefined ? {} : { byAccount: true }),
  }
}

/**
 * @param clock - the clock of the last edit or decision.
 * @returns ISO 8601 UTC.
 */
export function updatedAt(createdAtMs: number, clock: number): string {
  // The clock of a new comment is one step later than its time.
  const isNew = clock <= nextClock(createdAtMs, [])
  return new Date(isNew ? createdAtMs : clock).toISOString()
}
