/** Pages through a post's history. */

import type { Posts, RevisionSummary } from './blog.ts'

const revisionPageSize = 100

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
