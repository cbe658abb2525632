/** Walks the history of a post along parent links, so that clocks play no part. */

import { ignoreStoreError } from '../../../../common/errors.ts'
import type { Posts, RevisionView } from '../../../../store/blog/blog.ts'

/** In breadth-first order. Undefined: the revision is unavailable, or beyond the limit. */
export type History = ReadonlyMap<string, RevisionView | undefined>

/**
 * @param from - revisions as in `PostView.revision`.
 * @param options.descends - whether to visit the parents of a revision.
 */
export async function walkHistory(
  posts: Posts,
  postId: string,
  from: readonly string[],
  {
    limit = 100,
    descends = () => true,
  }: { readonly limit?: number; readonly descends?: (revision: RevisionView) => boolean },
): Promise<History> {
  const history = new Map<string, RevisionView | undefined>()
  const queue = new Set(from.flatMap((revision) => revision.split('.')))
  for (const id of queue) {
    const revision =
      history.size < limit ? await posts.revisionAt(postId, id).catch(ignoreStoreError) : undefined
    history.set(id, revision)
    if (revision !== undefined && descends(revision))
      for (const parent of revision.parents) queue.add(parent)
  }
  return history
}
