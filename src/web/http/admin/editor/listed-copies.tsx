/** Working copies in the post list. */

import { mapConcurrent } from '../../../../common/concurrency/async.ts'
import { ignoreStoreError } from '../../../../common/errors.ts'
import { limits } from '../../../../common/limits.ts'
import type { AdminPostEntry, WorkingCopyView } from '../../../../store/blog/blog.ts'
import { getShownValues } from '../../../../store/blog/actions/current-draft.ts'
import { getTimeZone } from '../../queries/current-draft.ts'
import type { AdminContext } from '../common/admin-page.tsx'
import { draftName } from '../common/post-name.ts'

/** The working copies that have unsaved changes, by post id. Unreadable ones are omitted. */
export async function readChangedCopies(
  { web }: AdminContext,
  posts: readonly AdminPostEntry[],
): Promise<ReadonlyMap<string, WorkingCopyView>> {
  const found = await mapConcurrent(posts, limits.storeConcurrency, ({ id }) =>
    web.blog.workingCopies.readChanged(id, getTimeZone(web)).catch(ignoreStoreError),
  )
  return new Map(found.filter((copy) => copy !== undefined).map((copy) => [copy.postId, copy]))
}

/** Labels a draft that has no title, and gives it the time and author of its last autosave. */
export function withDraftChanges(
  { locale, signedIn }: AdminContext,
  post: AdminPostEntry,
  copy: WorkingCopyView | undefined,
): AdminPostEntry {
  if (post.status === 'published') return post
  const saved = { title: post.title, body: '' }
  const title = draftName(copy ? getShownValues(copy, saved) : saved, locale.admin)
  if (copy === undefined || post.status !== 'draft') return { ...post, title }
  return {
    ...post,
    title,
    savedAt: new Date(copy.changedAtMs).toISOString(),
    savedBy: copy.writers.find((account) => account !== signedIn.name) ?? '',
  }
}
