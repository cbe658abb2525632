/**
 * Finds the drafts that were recently submitted for review.
 *
 * A submission is identified by the revision that put the draft in review, so later saves and retries belong to the same
 * one. It is derived from the post's history: a save stores nothing for it.
 */

import { hashId } from '../../../buckets/canonical-json.ts'
import { byClock } from '../../../buckets/lattice.ts'
import { adminListField, posts, statusIndexPrefix } from '../../../buckets/posts/bucket.ts'
import type { PostValue, Revision } from '../../../buckets/posts/schema.ts'
import { limits } from '../../common/limits.ts'
import { createLruCache } from '../../common/concurrency/promise-cache.ts'
import { systemActors } from '../../common/blog/reserved-names.ts'
import type { Submission } from '../blog/comment-operations.ts'
import { unsettled } from '../objects/cluster-state.ts'
import type { StoreCore } from '../objects/core.ts'
import { paginateByIndex } from '../objects/index-pagination.ts'
import { matchesFilter } from './admin-post-list.ts'
import type { History } from './history.ts'
import type { MergedPost } from './merged-post.ts'
import type { PostSource } from './post-source.ts'

/** Bounds the reads of one poll. The most recently saved drafts come first. */
const submissionsMax = 500

interface SubmissionOptions extends StoreCore {
  readonly posts: PostSource
  readonly history: History
}

type SubmittingRevision = Pick<Revision, 'id' | 'author' | 'savedAtMs'>

/** @returns `ModeratorEmails.submissions`. */
export function openSubmissions(options: SubmissionOptions): () => Promise<readonly Submission[]> {
  const { riak, site, clock, history } = options
  const failedItems = options.jobRunner.failedItems('email-moderators')
  /** By post and heads, so that a poll does not read an unchanged history again. */
  const known = createLruCache<SubmittingRevision>(submissionsMax)

  const read = async (postId: string, sinceMs: number): Promise<Submission | undefined> => {
    const merged = (await options.posts.find(postId, 'edit'))?.merged
    if (merged?.isDerivable !== true || !matchesFilter('review', merged.post, clock.nowMs()))
      return undefined
    const key = `${postId}/${merged.post.revision}`
    const revision = known.get(key) ?? (await findSubmittingRevision(history, merged))
    if (revision === undefined) return undefined
    const { id, author, savedAtMs } = revision
    known.set(key, { id, author, savedAtMs })
    if (savedAtMs < sinceMs || author === systemActors.importer) return undefined
    return {
      id: hashId([postId, id]).slice(0, 16),
      postId,
      title: merged.post.title,
      by: author,
      createdAt: new Date(savedAtMs).toISOString(),
    }
  }

  return async () => {
    const sinceMs = Math.max(0, clock.nowMs() - limits.emailRetryPeriodMs)
    const { found } = await paginateByIndex<Submission>({
      riak,
      clock,
      index: { type: posts.type, bucket: site, field: adminListField },
      prefix: statusIndexPrefix('review'),
      sinceMs,
      limit: submissionsMax,
      isSearch: false,
      read: async ({ key }) =>
        (await failedItems.attempt(key, () => read(key, sinceMs))) ?? 'nothing',
    })
    return found
  }
}

/**
 * Finds the revision that put the draft in review. If two tabs submitted it concurrently, the earlier one counts.
 *
 * @throws StoreError
 */
async function findSubmittingRevision(
  history: History,
  { value, bases }: MergedPost,
): Promise<SubmittingRevision | undefined> {
  const inReview = new Map<string, Revision>()
  const ids = new Set(value.heads.map(({ id }) => id))
  for (const id of ids) {
    const revision = bases.get(id) ?? (await history.find(value, id))
    if (revision === undefined && !(await history.canTrustAbsence()))
      throw unsettled(`revision ${id}`)
    if (revision?.fields.inReview !== true) continue
    // After this many saves in review, the submission is no longer news.
    if (inReview.size >= limits.postAncestorsMax) return { ...revision, savedAtMs: 0 }
    inReview.set(id, revision)
    for (const parent of revision.parents) ids.add(parent)
  }
  const submitting = [...inReview.values()].filter(({ parents }) =>
    parents.every((id) => !inReview.has(id)),
  )
  // A stale save can descend from a submission that was since cancelled and repeated.
  const cancelled = listAncestors(value, submitting)
  return submitting.sort(byClock).find(({ id }) => !cancelled.has(id))
}

function listAncestors(value: PostValue, revisions: readonly Revision[]): ReadonlySet<string> {
  const parentsById = new Map(value.ancestors.map(({ id, parents }) => [id, parents]))
  const ids = new Set(revisions.flatMap(({ parents }) => parents))
  for (const id of ids) for (const parent of parentsById.get(id) ?? []) ids.add(parent)
  return ids
}
