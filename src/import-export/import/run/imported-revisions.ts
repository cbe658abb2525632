/** The revisions that imports save. */

import type { PostFields } from '../../../../buckets/posts/fields/post-fields.ts'
import { getHeads } from '../../../common/blog/heads.ts'
import { systemActors } from '../../../common/blog/reserved-names.ts'
import type {
  LoggedImport,
  Posts,
  PostView,
  RevisionSummary,
  SaveResult,
} from '../../../store/blog/blog.ts'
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

/** Newest first. */
export async function readHistory(posts: Posts, id: string): Promise<readonly RevisionSummary[]> {
  const history: RevisionSummary[] = []
  for await (const revision of listRevisions(posts, id)) history.push(revision)
  return history
}

/** For each imported revision, the imports that were running when it was saved. */
export function findRuns(
  history: readonly RevisionSummary[],
  runs: readonly LoggedImport[],
): readonly (readonly LoggedImport[])[] {
  return history
    .filter(({ by }) => by === systemActors.importer)
    .map(({ savedAt }) => Date.parse(savedAt))
    .map((ms) => runs.filter(({ sinceMs, untilMs }) => sinceMs <= ms && ms <= untilMs))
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

/**
 * “Save draft” conflicts with the import's publication even if it changed only a setting. Resolves that conflict,
 * unless the post was saved again after `checked`, which `staysDraft` has examined.
 */
export async function publishSavedDraft(
  posts: Posts,
  checked: PostView,
  saved: SaveResult,
): Promise<SaveResult> {
  const { post, own } = saved
  const merge = (await readHistory(posts, post.id)).find(({ id }) => id === post.revision)
  const known = [...getHeads(checked), ...own]
  if (post.isPending || merge?.parents.every((id) => known.includes(id)) !== true) return saved
  const resolves = post.conflicts.filter(({ field }) => field === 'status').map(({ id }) => id)
  // The importer's own revisions are the base of its next save, so they must not contain the blog's edits.
  const options = {
    ifMatch: [merge.id],
    mode: 'change',
    by: systemActors.merge,
    resolves,
  } as const
  const resolved = await posts.save(post.id, { status: 'published' }, options)
  if (resolved === undefined) return saved
  const isClean = resolved.post.conflicts.every(({ id }) =>
    checked.conflicts.some((open) => open.id === id),
  )
  return { ...saved, post: resolved.post, merge: isClean ? 'clean' : 'conflict' }
}
