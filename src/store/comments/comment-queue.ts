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
import { containsAll, wordsOf } from '../../kernel/text.ts'
import type { Blog, Comments, QueuedCheck, QueuedComment, QueuedPost } from '../blog/blog.ts'
import type { StoreCore } from '../objects/core.ts'
import { idOfKey, postOfKey } from '../objects/keys.ts'
import { countPlaces, keptCounts, readPlaced, walkPlaces } from '../objects/place-walk.ts'
import type { PostSource } from '../posts/post-source.ts'
import { showComment, type CommentSource } from './comment-source.ts'
import { seenToken } from './seen-token.ts'
import { ignoreStoreError } from '../../kernel/errors.ts'

export interface QueueOptions extends StoreCore {
  readonly source: CommentSource
  readonly posts: PostSource
  readonly onChange: Blog['onChange']
}

export type CommentQueue = Pick<Comments, 'queue' | 'queueCount'>

export function openCommentQueue(options: QueueOptions): CommentQueue {
  const { riak, site, clock, cluster, source, posts } = options
  const index = { type: commentBucket.type, bucket: site, field: queueField }
  const counts = keptCounts(clock)
  options.onChange(({ kind }) => {
    if (kind === 'comment') counts.clear()
  })

  return {
    async queue({ status, limit, cursor, find = '', sinceMs }) {
      const words = wordsOf(find)
      // Each post is read once for all its comments on the page.
      const titles = new Map<string, Promise<QueuedPost | undefined>>()
      const { found, unread, ...page } = await walkPlaces({
        riak,
        clock,
        index,
        shelf: status,
        sinceMs,
        limit,
        cursor,
        isSearch: words.length > 0,
        read: async ({ key }) => {
          const postId = postOfKey(key)
          if (!titles.has(postId)) titles.set(postId, readTitle(posts, postId))
          // Reads a quorum, so that moderators see what was just decided.
          const [value, post] = await Promise.all([
            readPlaced(cluster, () => source.read(key, 'edit')),
            titles.get(postId),
          ])
          if (typeof value === 'string') return value
          const comment = showQueued(value, post)
          return comment.status === status && contains(comment, words) ? comment : 'nothing'
        },
      })
      return { ...page, comments: found, unread: unread.map(idOfKey) }
    },
    queueCount: (status) => counts.of(status, () => countPlaces(riak, index, status)),
  }
}

/** @returns undefined if the post cannot be read. The queue works without its title. */
async function readTitle(posts: PostSource, id: string): Promise<QueuedPost | undefined> {
  const fields = (await posts.read(id, 'page').catch(ignoreStoreError))?.merged?.view.fields
  if (fields === undefined) return undefined
  const { title, slug, kind, status } = fields
  return { title, slug, kind, status }
}

function showQueued(value: CommentValue, post: QueuedPost | undefined): QueuedComment {
  const { moderation, check, report } = value
  const judged = textHash(value.text)
  return {
    ...showComment(value),
    seen: seenToken(value),
    decision: {
      status: moderation.status,
      by: moderation.by,
      at: new Date(moderation.clock).toISOString(),
      isOfThisText: moderation.judged === judged,
    },
    post,
    check: check === undefined ? undefined : showCheck(check, judged),
    report: report === undefined ? undefined : { want: report.want, state: report.state },
  }
}

function showCheck(check: CommentCheck, textHashNow: string): QueuedCheck {
  const { atMs, said, reason, would, isLogOnly, traps, visitor } = check
  const isOfThisText = check.of === textHashNow
  return { atMs, said, reason, would, isLogOnly, traps, visitor, isOfThisText }
}

/** Whether every search term occurs in a field visible to moderators. */
function contains(comment: QueuedComment, words: readonly string[]): boolean {
  const { id, author, email, url, body, post, check } = comment
  const address = check?.visitor?.address ?? ''
  return containsAll([id, author, email, url, body, address, post?.title ?? ''], words)
}
