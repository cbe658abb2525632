/** Finds the URL to send with an event. It is read at delivery, so the outbox holds nothing that an erasure must remove. */

import { isListed, type PostFields } from '../../../buckets/posts/fields/post-fields.ts'
import type { Clock } from '../../common/ports.ts'
import type { Blog } from '../../store/blog/blog.ts'

export interface PublicUrlOptions {
  readonly blog: Pick<Blog, 'posts'>
  readonly clock: Clock
  readonly postUrl: (post: Pick<PostFields, 'kind' | 'slug'>) => string
}

/**
 * Returns the URL under which a post is listed, or last was. The current slug of a hidden post may be private.
 *
 * @throws StoreError
 */
export async function findPublicUrl(
  { blog: { posts }, clock, postUrl }: PublicUrlOptions,
  postId: string,
): Promise<string | undefined> {
  const post = await posts.read(postId)
  if (post === undefined) return undefined
  const listed = isListed(post, clock.nowMs()) ? post : await posts.lastListed(postId)
  return listed && postUrl(listed)
}
