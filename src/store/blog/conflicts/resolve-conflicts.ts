/**
 * Resolves conflicts between saves. The admin passes the plan to its publish step, and other callers save it directly.
 *
 * Invariant: the save depends only on the revision that the caller saw, so a repeated call is a retry, and later saves
 * are merged with it.
 */

import { z } from 'zod'

import { normaliseFields, normaliseText } from '../../../../buckets/posts/fields/post-fields.ts'
import { reversesRetraction } from '../../../../buckets/posts/retractions.ts'
import { InvalidInputError, OperationError } from '../../../common/errors.ts'
import type { Heads } from '../../../common/blog/heads.ts'
import type { Clock } from '../../../common/ports.ts'
import type {
  ConflictView,
  PostInput,
  Posts,
  PostView,
  SaveOptions,
  SaveResult,
  WriteTuning,
} from '../blog.ts'
import {
  allowsCustomText,
  applyResolutions,
  canKeepBoth,
  findLaterText,
  getStoredId,
  withLaterText,
  type Choice,
} from './resolution.ts'
import { unavailableConflictPrefix, type ConflictResolution } from '../revision-views.ts'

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

interface ResolutionPlan {
  /** The post and its conflicts as the user saw them. */
  readonly post: PostView
  readonly conflicts: readonly ConflictView[]
  /** The save. It omits the choices that do not apply. */
  readonly input: PostInput
  readonly options: Omit<SaveOptions, 'by' | 'mode'> & { readonly resolves: readonly string[] }
}

/**
 * @param seen.showsLaterText - the user saw the conflicts through `withLaterText`.
 * @returns undefined if the post does not exist.
 * @throws OperationError `BLOG_NOT_A_REVISION`, or `BLOG_UNSETTLED` if the revision is unavailable.
 */
export async function planResolutions(
  posts: Pick<Posts, 'conflictsAt'>,
  postId: string,
  choices: ReadonlyMap<string, Choice>,
  seen: { readonly ifMatch: Heads; readonly showsLaterText?: boolean },
): Promise<ResolutionPlan | undefined> {
  const { ifMatch, showsLaterText } = seen
  const base = await posts.conflictsAt(postId, ifMatch)
  if (base === undefined) return undefined
  const { post } = base
  const conflicts = base.conflicts.map((each) =>
    showsLaterText ? withLaterText(post, each) : each,
  )
  const applicable = conflicts.filter((conflict) => {
    const choice = choices.get(getStoredId(conflict))
    return choice !== undefined && explainRejection(post, conflict, choice) === undefined
  })
  const { input, resolves } = applyResolutions(post, applicable, choices)
  // The base and the conflicts identify the request. Without any key, each attempt at a deletion would be a new one.
  const options = {
    ifMatch,
    resolves,
    needsOpenConflicts: true,
    idempotencyKey: 'resolve',
  } as const
  return { post, conflicts, input, options }
}

const changedSince =
  'the shown text was changed by another edit or resolution; keep shown, and update the post'

function explainRejection(
  post: PostView,
  conflict: ConflictView,
  { resolution }: Choice,
): string | undefined {
  if (resolution === 'shown') return undefined
  if (resolution === 'both' && !canKeepBoth(conflict))
    return 'both sides can be kept only in the body or summary, and if neither is empty; keep shown or hidden'
  if (resolution === 'own' && !allowsCustomText(conflict))
    return `${conflict.part ?? conflict.field} accepts no text; keep shown or hidden`
  return findLaterText(post, conflict) === undefined ? undefined : changedSince
}

/** Whether a plan's save failed because another save has resolved one of its conflicts. */
export const isAlreadyResolved = (error: unknown): boolean =>
  error instanceof InvalidInputError && error.issues.some(({ field }) => field === 'resolutions')

/**
 * Applies every resolution or none, and never makes the post more public.
 *
 * @returns undefined if the post does not exist.
 * @throws InvalidInputError; OperationError `BLOG_NOT_A_REVISION`, or `BLOG_UNSETTLED` if a needed revision is unavailable.
 */
export async function resolveConflicts(
  { posts, clock }: { readonly posts: Posts; readonly clock: Clock },
  postId: string,
  resolutions: readonly ConflictResolution[],
  options: ResolveOptions,
): Promise<SaveResult | undefined> {
  const choices = new Map(resolutions.map((each) => [each.id, toChoice(each)]))
  const plan = await planResolutions(posts, postId, choices, options)
  if (plan === undefined) return undefined
  const { post, conflicts } = plan

  const findProblem = (id: string, choice: Choice): string | undefined => {
    if (id.startsWith(unavailableConflictPrefix))
      return 'the hidden text was unavailable when you read this conflict; read the conflicts again'
    const conflict = conflicts.find((each) => getStoredId(each) === id)
    if (conflict === undefined)
      return 'this revision of the post has no such conflict; read the post and its conflicts again'
    if (!plan.options.resolves.includes(id)) {
      assertReadable(conflict)
      return explainRejection(post, conflict, choice) ?? changedSince
    }
    if (choice.resolution === 'shown' || conflict.field === 'body') return undefined
    return isMorePublic(post, applyResolutions(post, [conflict], choices).input, clock.nowMs())
      ? 'the hidden side would make the post more public; keep shown, and then update the post'
      : undefined
  }
  const issues = [...choices].flatMap(([id, choice], index) => {
    const message = findProblem(id, choice)
    return message === undefined ? [] : [{ field: `resolutions.${index}`, message }]
  })
  if (issues.length > 0) throw new InvalidInputError(issues)
  return posts.save(postId, plan.input, { ...options, ...plan.options, mode: 'change' })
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
