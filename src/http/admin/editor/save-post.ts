/**
 * Saves the editor's form as a revision.
 *
 * Invariant: the revision holds the submitted fields and nothing else. The working copy, which may have changed since,
 * only supplies the co-authors.
 */

import { OperationError } from '../../../kernel/errors.ts'
import { reason } from '../../../kernel/faults.ts'
import type {
  CreateOptions,
  PostInput,
  PostView,
  PreparedSave,
  SaveResult,
} from '../../../store/blog/blog.ts'
import { validateCustomFields } from '../../content-types/validate-fields.ts'
import { getTimeZone } from '../../queries/current-draft.ts'
import { requireFound, WebError } from '../../request/problem.ts'
import { editorPath } from '../common/paths.ts'
import type { AdminContext, AdminFormContext } from '../common/admin-page.tsx'
import { attempt } from '../common/best-effort.ts'
import { getPostId, readEditableOrNewPost, readEditablePost } from '../common/post-access.ts'
import { hasRole } from '../common/signed-in.ts'
import { confirmPublication } from '../publishing/confirmation.ts'
import { readForSave, requireCopyAccess } from './edit-access.ts'
import {
  readBaseRevisions,
  readFormValues,
  readSaveAction,
  readSnapshot,
  statusAfter,
  toPostInput,
  type PostFormValues,
} from './post-form.ts'

/** A longer version string is not stored. The save is then merged into the working copy by comparing text. */
const versionCharsMax = 48_000

export const discardedError = (): WebError => new WebError('BLOG_DISCARDED', reason('discarded'))

/** Builds the fields to save, limited to those that this user may change. @throws InvalidInputError */
export async function buildInput(
  { web, signedIn }: AdminContext,
  values: PostFormValues,
  post: PostView | undefined,
): Promise<PostInput> {
  const { kinds } = (await web.layoutCache.load()).settings
  const { author, ...input } = toPostInput(values, kinds, post)
  const { type = '', data: submitted } = input
  const data = submitted && { data: validateCustomFields(kinds, type, submitted, `data.${type}`) }
  const isChosen = hasRole(signedIn.role, 'editor') && author !== undefined
  return { ...input, ...data, ...(isChosen ? { author } : {}) }
}

/** A form without base revisions has had no permission check yet, but its id may be in use. */
async function requireOwnId(context: AdminFormContext): Promise<void> {
  const { web, signedIn } = context
  if (hasRole(signedIn.role, 'editor')) return
  const copy = await attempt(
    context,
    web.blog.workingCopies.read(getPostId(context), getTimeZone(web)),
  )
  if (copy !== undefined && copy.owner !== signedIn.name)
    requireCopyAccess(context, await readEditableOrNewPost(context, true), copy.owner)
}

async function prepare(context: AdminFormContext): Promise<PreparedSave> {
  const { web, form, signedIn } = context
  const shown = form.get('copy') ?? ''
  const unprepared = { isDiscarded: false, writers: [], resolves: [] }
  // A tab running an older release sends the state of its shared document instead.
  if (shown === '' || shown.length > versionCharsMax)
    return { ...unprepared, version: readSnapshot(form) || undefined }
  const unsynced = form.has('synced') ? undefined : readFormValues(form)
  const lookup = web.blog.workingCopies.prepareSave(
    getPostId(context),
    signedIn.name,
    shown,
    unsynced,
  )
  const prepared = await attempt(context, lookup)
  // The confirmation page and a rejected form both resubmit this field.
  if (prepared?.version !== undefined) form.set('copy', prepared.version)
  return prepared ?? { ...unprepared, version: unsynced === undefined ? shown : undefined }
}

/**
 * Creates or updates the post. If the first save is submitted twice, the second updates the same post.
 *
 * @returns a response instead if the user has to confirm first.
 */
export async function savePost(context: AdminFormContext): Promise<SaveResult | Response> {
  const { web, form, signedIn } = context
  const id = getPostId(context)
  const ifMatch = readBaseRevisions(form)
  const read = ifMatch.length === 0 ? undefined : await readForSave(context)
  if (read?.isAbsent === true) throw new WebError('BLOG_GONE', reason('erased'))
  if (read === undefined) await requireOwnId(context)
  const post = read?.post
  // Somebody has published the draft meanwhile, so a save would go live. The text stays in the working copy.
  if (form.has('ifDraft') && post?.status === 'published')
    return context.c.json({ next: editorPath(id) })
  const after = statusAfter(readSaveAction(form), web.clock.nowMs())
  const content = await buildInput(context, readFormValues(form), post)
  const { isDiscarded, version, writers, resolves } = await prepare(context)
  // Unpublishing and deleting still take effect after a discard, but the discarded text is not saved.
  const isRetraction =
    after.status === 'deleted' || (after.status === 'draft' && post?.status === 'published')
  if (isDiscarded && !isRetraction) throw discardedError()
  const submitted = isDiscarded ? after : { ...content, ...after }
  const decision = await confirmPublication(context, [{ id, post, input: submitted, writers }])
  if (decision instanceof Response) return decision

  const input = { ...submitted, ...decision }
  const together = version === undefined ? undefined : { mark: version, writers }
  const options = { by: signedIn.name, together }
  const saved =
    (read === undefined ? await create(context, input, options) : undefined) ??
    requireFound(
      await web.blog.posts.save(id, input, {
        ...options,
        ifMatch,
        mode: 'change',
        isForm: true,
        resolves,
      }),
    )
  if (version !== undefined)
    await attempt(context, web.blog.workingCopies.finishSave(id, version, saved.post.revision))
  return saved
}

/** @returns undefined if the post exists already. */
async function create(
  context: AdminFormContext,
  input: PostInput,
  options: CreateOptions,
): Promise<SaveResult | undefined> {
  const { web, signedIn } = context
  try {
    return await web.blog.posts.create(
      { author: signedIn.displayName, ...input },
      { ...options, id: getPostId(context) },
    )
  } catch (error) {
    if (!(error instanceof OperationError && error.code === 'BLOG_KEY_REUSED')) throw error
    // Check permissions before writing.
    await readEditablePost(context)
    return undefined
  }
}
