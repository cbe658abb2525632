/** Finds the URL to send with an event. It is read at delivery, so the outbox holds nothing that an erasure must remove. */

import { isListed, type PostFields } from '../../buckets/post-fields.ts'
import type { Clock } from '../kernel/ports.ts'
import type { Blog } from '../store/blog/blog.ts'

const revisionsSearched = 20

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
  if (isListed(post, clock.nowMs())) return postUrl(post)
  const { revisions = [] } = (await posts.revisions(postId, { limit: revisionsSearched })) ?? {}
  for (const { parents, savedAt } of revisions) {
    // The parents of a merge may never have been shown on their own.
    const [parent, ...others] = parents
    if (parent === undefined || others.length > 0) continue
    const fields = await posts.revision(postId, parent)
    if (fields !== undefined && isListed(fields, Date.parse(savedAt))) return postUrl(fields)
  }
  return undefined
}
