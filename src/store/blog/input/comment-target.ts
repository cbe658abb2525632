/** Decides whether the state of a post accepts, holds or rejects a comment. Shared by the store, the API and the forms. */

import { isPublic } from '../../../../buckets/posts/fields/post-fields.ts'
import type { PostView } from '../blog.ts'

/**
 * @param post - undefined if the post is known not to exist.
 * @returns the post if it is public, `gone` if it is deleted or missing, `hidden` if it is unpublished, and undefined if
 *   the value may be stale. In that last case, the comment is accepted and held.
 */
export function classifyCommentTarget(
  post: PostView | undefined,
  nowMs: number,
  cluster: { readonly isSettled: boolean },
): PostView | 'gone' | 'hidden' | undefined {
  if (post?.isUnconfirmed === true) return undefined
  if (post === undefined || post.status === 'deleted') return 'gone'
  if (isPublic(post, nowMs)) return post
  // It may have been published on nodes that are unreachable or awaiting handoff.
  return cluster.isSettled ? 'hidden' : undefined
}

/** Holds a comment unless its post is known to accept it. An unreadable post may be closed or retracted. */
export function holdUnlessOpen<Verdict extends string>(
  verdict: Verdict,
  isOpen: boolean,
): Verdict | 'pending' {
  return verdict === 'approved' && !isOpen ? 'pending' : verdict
}
