/**
 * Applies the choices in a submitted form.
 *
 * Invariant: resolving an overlap changes only the working copy, and resolving a saved conflict saves nothing from the
 * working copy. A choice that makes the post more public leads to the publish step.
 */

import { ignoreStoreError, ignoreUnsettled } from '../../../../common/errors.ts'
import { getHeads, isSameHeads, parseHeads, type Heads } from '../../../../common/blog/heads.ts'
import type { PostView } from '../../../../store/blog/blog.ts'
import type { Choice } from '../../../../store/blog/conflicts/resolution.ts'
import {
  isAlreadyResolved,
  planResolutions,
} from '../../../../store/blog/conflicts/resolve-conflicts.ts'
import { requireFound } from '../../request/problem.ts'
import type { AdminFormContext } from '../common/admin-page.tsx'
import { getPostId, recordKnownRevision } from '../common/post-access.ts'
import { saveOrPublish } from '../publishing/publish.ts'
import { addIdentical, listMoveChoices } from './duplicates.ts'
import { readSavedConflicts } from './edit-conflicts.ts'
import { parseResolveAction, readChoices } from './resolution-form.ts'

export interface ResolveOutcome {
  /** The number of conflicts that were resolved. */
  readonly count: number
  /**
   * `unpublished`: readers do not see the result until somebody clicks Update.
   * `superseded`: another choice has already resolved the conflict.
   */
  readonly status: 'done' | 'unpublished' | 'failed' | 'superseded'
  /** The choices for saved conflicts that could not be applied. */
  readonly unapplied?: ReadonlyMap<string, Choice>
}

/** @returns undefined if the revision is unavailable, or a choice does not apply to every end of its move. */
async function planChoices(
  { web }: AdminFormContext,
  postId: string,
  choices: ReadonlyMap<string, Choice>,
  ifMatch: Heads,
): ReturnType<typeof planResolutions> {
  const plan = (all: typeof choices) =>
    planResolutions(web.blog.posts, postId, all, { ifMatch, showsLaterText: true }).catch(
      ignoreUnsettled,
    )
  const submitted = await plan(choices)
  const ends = listMoveChoices(choices, submitted?.conflicts ?? [])
  if (ends.length === 0) return submitted
  const extended = await plan(new Map([...choices, ...ends]))
  return ends.every(([id]) => extended?.options.resolves.includes(id)) ? extended : undefined
}

/** @param displayed - the post as the user's page showed it. */
async function saveChoices(
  context: AdminFormContext,
  post: PostView,
  choices: ReadonlyMap<string, Choice>,
  displayed: { readonly was: Heads; readonly isLive: boolean },
): Promise<Response | ResolveOutcome> {
  const { was, isLive } = displayed
  const openIds = new Set(post.conflicts.map(({ id }) => id))
  // One resolved conflict must not fail the form's other choices. If all are resolved, this may be a retry.
  const open = new Map([...choices].filter(([id]) => openIds.has(id)))
  const ifMatch = was.length === 0 ? getHeads(post) : was
  const plan = await planChoices(context, post.id, open.size > 0 ? open : choices, ifMatch)
  const report = (resolved: readonly string[]): ResolveOutcome => {
    const unapplied = new Map(
      [...choices].filter(
        ([id, { resolution }]) => resolution !== 'later' && !resolved.includes(id),
      ),
    )
    // Without a plan, this server may not have received the conflict yet.
    const mayBeOpen = plan === undefined || [...unapplied.keys()].some((id) => openIds.has(id))
    const failure = mayBeOpen ? 'failed' : 'superseded'
    return { count: resolved.length, status: unapplied.size > 0 ? failure : 'done', unapplied }
  }
  if (plan === undefined || plan.options.resolves.length === 0) return report([])
  const { input } = plan
  const chosen = plan.options.resolves
  const listed =
    post.conflicts.length > chosen.length
      ? await readSavedConflicts(context, post).catch(ignoreStoreError)
      : []
  const options = { ...plan.options, resolves: addIdentical(chosen, listed ?? []) }
  // The page showed both versions, but the post may have been published since.
  const isUpdate = isLive || isSameHeads(was, getHeads(post))
  const keepsFootnotes =
    post.status === 'published' &&
    post.conflicts.some(({ id, field }) => field === 'body' && !options.resolves.includes(id))
  const save = { id: post.id, post, input, options, isUpdate, keepsFootnotes }
  const result = await saveOrPublish(context, [save], {
    onError(error) {
      if (!isAlreadyResolved(error)) throw error
    },
  })
  if (result instanceof Response) return result
  const [saved] = result
  // Another save has resolved a conflict. If the form had several choices, the user can still retry the others.
  if (saved === undefined)
    return { ...report([]), ...(choices.size === 1 && { status: 'superseded' }) }
  recordKnownRevision(context, saved.post)
  return report(chosen.filter((id) => choices.has(id)))
}

async function isOverlapClosed(context: AdminFormContext, id: string): Promise<boolean> {
  const { workingCopies } = context.web.blog
  const copy = await workingCopies.read(getPostId(context), 'UTC').catch(ignoreStoreError)
  // An overlap that gains a third version stays open under a new id.
  return copy?.overlaps.every((each) => each.id !== id && each.versions.length <= 2) ?? false
}

/**
 * The caller checks that the user may edit the post.
 * @returns the publish step, or else the outcome.
 */
export async function submitChoices(
  context: AdminFormContext,
  post: PostView | undefined,
): Promise<Response | ResolveOutcome> {
  const { web, form, signedIn } = context
  const button = form.get('resolve')
  if (button === null) {
    const displayed = { was: parseHeads(context.field('was')), isLive: form.has('live') }
    return saveChoices(context, requireFound(post), readChoices(form), displayed)
  }
  const action = parseResolveAction(button)
  if (action === undefined) return { count: 0, status: 'failed' }
  if ('resolution' in action) {
    const { id, resolution, text = '', was, isLive } = action
    const choices = new Map([[id, { resolution, customText: text }]])
    const displayed = { was: parseHeads(was), isLive }
    const outcome = await saveChoices(context, requireFound(post), choices, displayed)
    // The user has not typed a button's text, so a failure need not show it again.
    return outcome instanceof Response ? outcome : { count: outcome.count, status: outcome.status }
  }
  const { id, edit } = action
  if (!(await web.blog.workingCopies.resolveOverlap(getPostId(context), signedIn.name, id, edit)))
    return { count: 0, status: (await isOverlapClosed(context, id)) ? 'superseded' : 'failed' }
  return { count: 1, status: post?.status === 'published' ? 'unpublished' : 'done' }
}
