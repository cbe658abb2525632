/** Forms that can reverse a retraction submit the version that their page displayed (`buckets/displayed-version.ts`). */

import { hasSeen, toVersion } from '../../../../../buckets/displayed-version.ts'
import { ignoreStoreError } from '../../../../common/errors.ts'
import { getHeads } from '../../../../common/blog/heads.ts'
import type { Posts, PostView } from '../../../../store/blog/blog.ts'
import type { RevisionSummary } from '../../../../store/blog/revision-views.ts'
import { systemActors } from '../../../../common/blog/reserved-names.ts'

/** A form that is more revisions behind than this is assumed to have missed a retraction. */
const revisionsSearched = 20

const strictness = { published: 0, draft: 1, deleted: 2 } as const

/** A form without a version has seen no retraction. */
export const readDisplayedVersion = (form: URLSearchParams): string => form.get('seen') ?? ''

export const toPostsVersion = (posts: readonly Pick<PostView, 'revision'>[]): string =>
  toVersion(posts.flatMap(getHeads))

/** A save that changes nothing either repeats a retraction or cannot be read. */
function maySetStatus({
  parents,
  changed,
  by,
  settled,
  hasNewData,
  isRelated,
}: RevisionSummary): boolean {
  const isMerge = parents.length > 1 && by === systemActors.merge
  const isEdit = changed.length + settled > 0 || hasNewData === true || isRelated === true
  return parents.length === 0 || changed.includes('status') || !(isEdit || isMerge)
}

/** Whether `status` would make the post more public, although a revision that the user has not seen set its status. */
export async function reversesUnseenStatus(
  posts: Posts,
  post: PostView,
  status: PostView['status'] | undefined,
  displayedVersion: string | undefined,
): Promise<boolean> {
  if (
    displayedVersion === undefined ||
    strictness[status ?? post.status] >= strictness[post.status]
  )
    return false
  const unseen = new Set(getHeads(post).filter((id) => !hasSeen(displayedVersion, id)))
  if (unseen.size === 0) return false
  if (post.status === 'deleted') return true
  const history = await posts
    .revisions(post.id, { limit: revisionsSearched })
    .catch(ignoreStoreError)
  const ancestors = new Set<string>()
  const isSeen = (id: string): boolean => ancestors.has(id) || hasSeen(displayedVersion, id)
  // The history lists each revision before its parents.
  for (const revision of history?.revisions ?? []) {
    if (!isSeen(revision.id) && maySetStatus(revision)) return true
    const target = isSeen(revision.id) ? ancestors : unseen
    for (const parent of revision.parents) target.add(parent)
    unseen.delete(revision.id)
  }
  return ![...unseen].every(isSeen)
}
