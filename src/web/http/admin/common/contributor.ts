/**
 * Restricts contributors to drafts. Their admin and app requests get a store whose saves cannot publish, so no route has
 * to check the role itself.
 */

import { ignoreUnsettled } from '../../../../common/errors.ts'
import { reason } from '../../../../common/validation/faults.ts'
import type { Posts, PostInput } from '../../../../store/blog/blog.ts'
import { WebError } from '../../request/problem.ts'

/** @param createError - creates the error for a save that is not permitted. */
export function restrictToDrafts(
  posts: Posts,
  createError = (): Error => new WebError('BLOG_ROLE_TOO_LOW', reason('draftsOnly')),
): Posts {
  const requireUnpublished = (post: PostInput | undefined): void => {
    if (post?.status === 'published') throw createError()
  }
  return {
    ...posts,
    async create(input, options) {
      requireUnpublished(input)
      return posts.create(input, options)
    },
    async save(id, input, options) {
      requireUnpublished(input)
      const post = await posts.read(id, { seen: [] }).catch(ignoreUnsettled)
      requireUnpublished(post)
      // The post may be published on replicas that this server has not read. An explicit draft status is a retraction,
      // so the merge then yields a draft instead of publishing text that nobody has reviewed.
      return posts.save(id, { ...input, status: input.status ?? post?.status ?? 'draft' }, options)
    },
  }
}
