/** The changes of a bulk action, and the inverse of a change of status. */

import { isSameJson } from '../../../../../buckets/canonical-json.ts'
import { normaliseFields, pickPostFields } from '../../../../../buckets/posts/fields/post-fields.ts'
import type { PostInput, PostView } from '../../../../store/blog/blog.ts'

/** A change of one post. `tag` and `untag` are comma-separated lists, as in the editor; other tags stay as they are. */
export type Change = PostInput & {
  readonly tag?: string
  readonly untag?: string
}

/**
 * The earlier value of every field that a change of status replaced.
 *
 * @param content - that of the working copy, if it was saved too. It is the draft, so an undo keeps it.
 * @param saved - the post after the change.
 */
export function invertStatusChange(
  post: PostView,
  content: PostInput | undefined,
  status: PostView['status'],
  saved: PostView,
): Change {
  const before = normaliseFields(content ?? {}, pickPostFields(post))
  // `saved` may include concurrent edits, which are not the action's to undo.
  const after = new Map(Object.entries(normaliseFields({ status }, before)))
  const cleared = Object.entries(before).filter(
    ([name, value]) => !isSameJson(value, after.get(name)),
  )
  const { revisedAt, publishedAt, webOnly = false } = before
  const isAudienceChanged = status === 'published' && webOnly !== (saved.webOnly ?? false)
  return {
    ...Object.fromEntries(cleared),
    // Publishing sets the date if it is missing, and the publish step sets the audience.
    ...(publishedAt === null && { publishedAt }),
    ...(isAudienceChanged && { webOnly }),
    // Every save removes the modification time of an imported post.
    ...(revisedAt !== undefined && content === undefined && { revisedAt }),
  }
}
