/** The revisions that imports save. */

import type { PostFields } from '../../../../buckets/posts/fields/post-fields.ts'
import { systemActors } from '../../../common/blog/reserved-names.ts'
import type { Posts, PostView, SaveResult } from '../../../store/blog/blog.ts'
import { listRevisions } from '../../../store/blog/list-revisions.ts'

export interface Imported {
  readonly revisionId: string
  readonly fields: PostFields
}

/**
 * Finds the newest imported revision, skipping later edits by authors.
 * @returns undefined if there is none.
 */
export async function lastImported(posts: Posts, id: string): Promise<Imported | undefined> {
  for await (const { id: revisionId, by } of listRevisions(posts, id)) {
    if (by !== systemActors.importer) continue
    const fields = await posts.revision(id, revisionId)
    return fields === undefined ? undefined : { revisionId, fields }
  }
  return undefined
}

/**
 * Applies a user's publication to the last imported revision, because a draft that is based on a draft would not
 * unpublish the post. Readers see no change.
 */
export function adoptPublication(
  posts: Posts,
  post: PostView,
  last: Imported,
): Promise<SaveResult | undefined> {
  const publishedAt = last.fields.publishedAt ?? post.publishedAt
  const options = { ifMatch: [last.revisionId], mode: 'change', by: systemActors.importer } as const
  return posts.save(post.id, { status: 'published', publishedAt }, options)
}
