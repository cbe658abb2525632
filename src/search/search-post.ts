/** Converts posts to search documents. */

import { isOmitted } from '../../buckets/posts/fields/post-fields.ts'
import { joinPostText } from '../../buckets/posts/fields/post-text.ts'
import { limits } from '../common/limits.ts'
import type { PostUpdate, PostView } from '../store/blog/blog.ts'
import type { ExcerptSource } from './engine.ts'
import type { SearchPost } from './index/search-index.ts'

/** The maximum number of characters per indexing batch. */
const searchBatchChars = 262_144

export function toSearchPost({ post, changedMs, isErased }: PostUpdate): SearchPost {
  const shownFromMs = getPublishedMs(post)
  // No text of a post that is not public gets into the index.
  const isPublic = shownFromMs !== undefined
  return {
    id: post.id,
    version: hashRevision(post.revision),
    changedMs,
    shownFromMs,
    title: isPublic ? post.title : '',
    tags: isPublic ? post.tags : [],
    author: isPublic ? post.author : '',
    language: post.language ?? '',
    text: isPublic ? joinPostText(post) : '',
    hasMath: post.math === true,
    ...(isErased === undefined ? {} : { isErased }),
  }
}

export function toExcerptSource(post: PostView): ExcerptSource {
  const { id, revision, title, math = false } = post
  return { id, version: hashRevision(revision), title, text: joinPostText(post), hasMath: math }
}

/** Groups posts so that searches do not wait long behind a `put`. */
export function* batchSearchPosts(posts: readonly SearchPost[]): Generator<readonly SearchPost[]> {
  let batch: SearchPost[] = []
  let chars = 0
  for (const post of posts) {
    const isTooMuch = chars + post.text.length > searchBatchChars
    if (batch.length === limits.searchBatchPosts || (batch.length > 0 && isTooMuch)) {
      yield batch
      batch = []
      chars = 0
    }
    batch.push(post)
    chars += post.text.length
  }
  if (batch.length > 0) yield batch
}

/** The publication time, or undefined if the post is unpublished or omitted from listings. */
function getPublishedMs(post: PostView): number | undefined {
  if (post.status !== 'published' || isOmitted(post)) return undefined
  return Date.parse(post.publishedAt ?? post.updatedAt)
}

/** A 48-bit hash of the head revision ids. */
export function hashRevision(revision: string): number {
  return revision
    .split('.')
    .reduce(
      (sum, head) => (sum * 31 + Number.parseInt(head.slice(0, 11), 16)) % 0xffff_ffff_ffff,
      0,
    )
}
