/**
 * The moderation queue: all comments with one status, newest first (`../objects/index-pagination.ts`). Read-only; the
 * sweeper repairs stale index entries.
 *
 * Invariant: pagination returns each comment exactly once, unless its status changes meanwhile.
 */

import {
  comments as commentBucket,
  queueField,
  textHash,
} from '../../../buckets/comments/bucket.ts'
import type { CommentCheck, CommentValue } from '../../../buckets/comments/schema.ts'
import { listOtherBodies } from '../../../buckets/comments/edits.ts'
import { containsAll, parseSearchTerms } from '../../common/encoding/text.ts'
import type { Comments, QueuedCheck, QueuedComment, QueuedPost } from '../blog/blog.ts'
import type { StoreCore } from '../objects/core.ts'
import { idOfKey, postOfKey } from '../objects/keys.ts'
import {
  countByIndex,
  createCountCache,
  readIndexedObject,
  paginateByIndex,
} from '../objects/index-pagination.ts'
import type { PostSource } from '../posts/post-source.ts'
import { toCommentView, type CommentSource } from './comment-source.ts'
import { toModerationToken } from './moderation-token.ts'
import { ignoreStoreError } from '../../common/errors.ts'

export interface QueueOptions extends StoreCore {
  readonly source: CommentSource
  readonly posts: PostSource
}

export type CommentQueue = Pick<Comments, 'queue' | 'queueCount'>

export function openCommentQueue(options: QueueOptions): CommentQueue {
  const { riak, site, clock, source, posts } = options
  const index = { type: commentBucket.type, bucket: site, field: queueField }
  const counts = createCountCache(clock)
  const clear = (): void => counts.clear()
  options.events.subscribe({
    comment: clear,
    erased: clear,
    many: clear,
    post: null,
    settings: null,
    crosspost: null,
  })

  return {
    async queue({ status, limit, cursor, find = '', sinceMs }) {
      const terms = parseSearchTerms(find)
      // Each post is read once for all its comments on the page.
      const titles = new Map<string, Promise<QueuedPost | undefined>>()
      const { found, unread, ...page } = await paginateByIndex({
        riak,
        clock,
        index,
        prefix: status,
        sinceMs,
        limit,
        cursor,
        isSearch: terms.length > 0,
        read: async ({ key }) => {
          const postId = postOfKey(key)
          if (!titles.has(postId)) titles.set(postId, readTitle(posts, postId))
          // Reads a quorum, so that moderators see what was just decided.
          const [value, post] = await Promise.all([
            readIndexedObject(() => source.find(key, 'edit')),
            titles.get(postId),
          ])
          if (typeof value === 'string') return value
          const comment = toQueuedComment(value, post)
          return comment.status === status && matchesSearch(comment, terms) ? comment : 'nothing'
        },
      })
      return { ...page, comments: found, unread: unread.map(idOfKey) }
    },
    queueCount: (status) => counts.getOrLoad(status, () => countByIndex(riak, index, status)),
  }
}

/** @returns undefined if the post cannot be read. The queue works without its title. */
export async function readTitle(posts: PostSource, id: string): Promise<QueuedPost | undefined> {
  const fields = (await posts.read(id, 'page').catch(ignoreStoreError))?.merged?.view.fields
  if (fields === undefined) return undefined
  const { title, slug, kind, status } = fields
  return { title, slug, kind, status }
}

export function toQueuedComment(value: CommentValue, post: QueuedPost | undefined): QueuedComment {
  const { moderation, check, report } = value
  const currentHash = textHash(value.text)
  const otherBodies = listOtherBodies(value)
  return {
    ...toCommentView(value),
    seen: toModerationToken(value),
    ...(otherBodies.length > 0 && { otherBodies }),
    decision: {
      status: moderation.status,
      by: moderation.by,
      at: new Date(moderation.clock).toISOString(),
      isOfThisText: moderation.judged === currentHash,
    },
    post,
    check: check === undefined ? undefined : toQueuedCheck(check, currentHash),
    report: report === undefined ? undefined : { want: report.want, state: report.state },
  }
}

function toQueuedCheck(check: CommentCheck, currentHash: string): QueuedCheck {
  const { atMs, said, reason, would, isLogOnly, traps, visitor } = check
  const isOfThisText = check.of === currentHash
  return { atMs, said, reason, would, isLogOnly, traps, visitor, isOfThisText }
}

/** Whether every search term occurs in a field visible to moderators. */
function matchesSearch(comment: QueuedComment, terms: readonly string[]): boolean {
  const { id, author, email, url, body, post, check } = comment
  const address = check?.visitor?.address ?? ''
  return containsAll([id, author, email, url, body, address, post?.title ?? ''], terms)
}
