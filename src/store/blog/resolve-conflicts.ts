/**
 * Resolves conflicts for callers that have no publish step: the API and the library.
 *
 * Invariants: the save depends only on the revision that the caller saw, so a repeated call is a retry, and later saves
 * are merged with it. Either every resolution applies or none does. It never makes the post more public.
 */

import { z } from 'zod'

import { normaliseFields, normaliseText } from '../../../buckets/posts/fields/post-fields.ts'
import { reversesRetraction } from '../../../buckets/posts/retractions.ts'
import { InvalidInputError, OperationError } from '../../common/errors.ts'
import type { Heads } from '../../common/heads.ts'
import type { Clock } from '../../common/ports.ts'
import type { ConflictView, PostInput, Posts, PostView, SaveResult, WriteTuning } from './blog.ts'
import {
  allowsCustomText,
  applyResolutions,
  canKeepBoth,
  findLaterText,
  getStoredId,
  type Choice,
} from './resolution.ts'
import { unavailableConflictPrefix, type ConflictResolution } from './revision-views.ts'

const conflictId = z.string().describe('The id of the conflict.')

export const resolutionsSchema: z.ZodType<readonly ConflictResolution[]> = z
  .array(
    z.union(
      [
        z.strictObject({ id: conflictId, keep: z.enum(['shown', 'hidden', 'both']) }),
        z.strictObject({ id: conflictId, text: z.string().describe('Replaces the shown text.') }),
      ],
      'must have the id of a conflict, and either keep (shown, hidden or both) or text',
    ),
    'must be an array with one item for each conflict to resolve',
  )
  .refine((all) => new Set(all.map(({ id }) => id)).size === all.length, 'names a conflict twice')

interface ResolveOptions extends WriteTuning {
  /** The revision whose conflicts the caller saw. */
  readonly ifMatch: Heads
  readonly by: string
}

/**
 * @returns undefined if the post does not exist.
 * @throws InvalidInputError; OperationError `BLOG_NOT_A_REVISION`, or `BLOG_UNSETTLED` if a needed revision is unavailable.
 */
export async function resolveConflicts(
  { posts, clock }: { readonly posts: Posts; readonly clock: Clock },
  postId: string,
  resolutions: readonly ConflictResolution[],
  options: ResolveOptions,
): Promise<SaveResult | undefined> {
  const base = await posts.conflictsAt(postId, options.ifMatch)
  if (base === undefined) return undefined
  const { post, conflicts } = base
  const choices = new Map(resolutions.map((each) => [each.id, toChoice(each)]))
  const { input, resolves } = applyResolutions(post, conflicts, choices)

  const findProblem = (id: string, { resolution }: Choice): string | undefined => {
    if (id.startsWith(unavailableConflictPrefix))
      return 'the hidden text was unavailable when you read this conflict; read the conflicts again'
    const conflict = conflicts.find((each) => getStoredId(each) === id)
    if (conflict === undefined)
      return 'this revision of the post has no such conflict; read the post and its conflicts again'
    if (resolution === 'shown') return undefined
    const isReplaceable = resolves.includes(id) && findLaterText(post, conflict) === undefined
    if (!isReplaceable) assertReadable(conflict)
    if (resolution === 'both' && !canKeepBoth(conflict))
      return 'both sides can be kept only in the body or summary, and if neither is empty; keep shown or hidden'
    if (resolution === 'own' && !allowsCustomText(conflict))
      return `${conflict.part ?? conflict.field} accepts no text; keep shown or hidden`
    if (!isReplaceable)
      return 'the shown text was changed by another edit or resolution; keep shown, and update the post'
    if (conflict.field === 'body') return undefined
    return isMorePublic(post, applyResolutions(post, [conflict], choices).input, clock.nowMs())
      ? 'the hidden side would make the post more public; keep shown, and then update the post'
      : undefined
  }
  const issues = [...choices].flatMap(([id, choice], index) => {
    const message = findProblem(id, choice)
    return message === undefined ? [] : [{ field: `resolutions.${index}`, message }]
  })
  if (issues.length > 0) throw new InvalidInputError(issues)
  // The base and the conflicts identify the request. Without any key, each attempt at a deletion would be a new one.
  return posts.save(postId, input, {
    ...options,
    mode: 'change',
    resolves,
    needsOpenConflicts: true,
    idempotencyKey: 'resolve',
  })
}

function toChoice(resolution: ConflictResolution): Choice {
  return 'keep' in resolution
    ? { resolution: resolution.keep, customText: '' }
    : { resolution: 'own', customText: normaliseText(resolution.text) }
}

function assertReadable({ hidden, shown }: ConflictView): void {
  const side = [hidden, shown].find(({ isUnreadable }) => isUnreadable)
  if (side === undefined) return
  throw new OperationError(
    'BLOG_UNSETTLED',
    `revision ${side.revision}, one side of the conflict, is unavailable; retry when all nodes are reachable`,
  )
}

function isMorePublic(post: PostView, input: PostInput, nowMs: number): boolean {
  const next = normaliseFields(input, post)
  const dueMs = (date: string | null) => (date === null ? nowMs : Math.max(nowMs, Date.parse(date)))
  return (
    (next.status === 'published' && post.status !== 'published') ||
    dueMs(next.publishedAt) < dueMs(post.publishedAt) ||
    reversesRetraction(post, { ...next, publishedAt: post.publishedAt })
  )
}
