/**
 * A post can be stored as only a working copy, without a revision. It is listed among its owner's drafts, and nobody
 * else's, until the owner opens it and it gets a revision.
 */

import { limits } from '../../common/limits.ts'
import { parseSearchTerms } from '../../common/encoding/text.ts'
import type { AdminPostList, AdminPostQuery, PostView, WorkingCopies } from '../blog/blog.ts'
import { withWorkingCopy } from '../blog/actions/current-draft.ts'
import { matchesSearch, withoutBody } from '../posts/admin-post-list.ts'

export function includeUnsavedDrafts(
  list: AdminPostList,
  workingCopies: Pick<WorkingCopies, 'listByWriter'>,
): AdminPostList {
  async function readUnsaved({
    statusFilter,
    by,
    viewer,
    cursor,
  }: Omit<AdminPostQuery, 'limit'>): Promise<readonly PostView[]> {
    if (statusFilter !== 'draft' || cursor !== undefined) return []
    if (viewer === undefined || (by ?? viewer) !== viewer) return []
    const page = { limit: limits.queueSearchedMax, isNew: true }
    const { copies } = await workingCopies.listByWriter(viewer, page)
    return copies.map((copy) => withWorkingCopy(undefined, copy))
  }

  return {
    ...list,
    async page(request) {
      const [page, unsaved] = await Promise.all([list.page(request), readUnsaved(request)])
      const terms = parseSearchTerms(request.find ?? '')
      const entries = unsaved
        .filter((post) => (request.kind ?? post.kind) === post.kind && matchesSearch(post, terms))
        .filter(({ id }) => !page.posts.some((post) => post.id === id))
        .map((post) => ({ ...withoutBody(post), savedBy: '', conflicts: 0 }))
      return { ...page, posts: [...entries, ...page.posts] }
    },
    async count(statusFilter, by, viewer) {
      const [saved, unsaved] = await Promise.all([
        list.count(statusFilter, by),
        readUnsaved({ statusFilter, by, viewer }),
      ])
      return { ...saved, count: saved.count + unsaved.length }
    },
  }
}
