/** The revisions that imports save. */

import type { PostFields } from '../../../../buckets/posts/fields/post-fields.ts'
import { systemActors } from '../../../common/blog/reserved-names.ts'
import type { Posts, PostView, RevisionSummary, SaveResult } from '../../../store/blog/blog.ts'

export interface Imported {
  readonly revisionId: string
  readonly fields: PostFields
}

const revisionPageSize = 100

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

/** Yields a post's revisions, newest first. */
export async function* listRevisions(posts: Posts, id: string): AsyncGenerator<RevisionSummary> {
  let cursor: string | null = ''
  while (cursor !== null) {
    const page: Awaited<ReturnType<Posts['revisions']>> = await posts.revisions(id, {
      limit: revisionPageSize,
      cursor: cursor || undefined,
    })
    yield* page?.revisions ?? []
    cursor = page?.next ?? null
  }
}
