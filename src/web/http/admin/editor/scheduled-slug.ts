/** A slug that was derived from the title keeps following it until the scheduled post is public. */

import { slugify } from '../../../../../buckets/names.ts'
import { isPublic } from '../../../../../buckets/posts/fields/post-fields.ts'
import { mapConcurrent } from '../../../../common/concurrency/async.ts'
import { limits } from '../../../../common/limits.ts'
import type { PostInput, PostView } from '../../../../store/blog/blog.ts'
import { matchesTitle } from '../../../../store/blog/input/draft-slug.ts'
import type { AdminContext } from '../common/admin-page.tsx'
import { attempt } from '../common/best-effort.ts'

/** A post with more revisions is assumed to have been public. */
const revisionsMax = 100

/** Whether the history proves that the post was scheduled, was never public, and that nobody typed its slug. */
async function hasAutomaticPrivateSlug({ web }: AdminContext, post: PostView): Promise<boolean> {
  const { posts } = web.blog
  const history = await posts.revisions(post.id, { limit: revisionsMax })
  if (history?.next !== null || post.isPending || post.isUnconfirmed === true) return false
  const all = await mapConcurrent(history.revisions, limits.storeConcurrency, ({ id }) =>
    posts.revisionAt(post.id, id),
  )
  return (
    all.some((revision) => revision?.fields.status === 'published') &&
    all.every((revision) => {
      if (revision === undefined) return false
      const { id, fields } = revision
      const child = history.revisions.find(({ parents }) => parents.includes(id))
      const isTyped =
        fields.slug === post.slug && (fields.slugSource === 'user' || !matchesTitle(fields))
      return !isTyped && !isPublic(fields, child ? Date.parse(child.savedAt) : web.clock.nowMs())
    })
  )
}

/** Returns the slug for the new title, unless the post must keep its URL. */
export async function followScheduledTitle(
  context: AdminContext,
  { title = '', slug }: PostInput,
  post: PostView,
): Promise<Pick<PostInput, 'slug'>> {
  const isRetitled = slug === post.slug && slugify(title) !== slugify(post.title)
  const isFuture = Date.parse(post.publishedAt ?? '') > context.web.clock.nowMs()
  const follows =
    isRetitled && isFuture && (await attempt(context, hasAutomaticPrivateSlug(context, post)))
  return follows === true ? { slug: slugify(title) || post.id.toLowerCase() } : {}
}
