/**
 * Saves the editor's form as a revision.
 *
 * Invariant: the revision holds the submitted fields and nothing else. The working copy, which may have changed since,
 * supplies the co-authors, and can cause the publish step to be shown again.
 */

import { mergeText } from '../../../../../buckets/text/merge-text.ts'
import { ignoreStoreError, OperationError } from '../../../../common/errors.ts'
import { reason } from '../../../../common/faults.ts'
import type { PostView, PreparedSave, SaveResult } from '../../../../store/blog/blog.ts'
import { getTimeZone, previewFields } from '../../queries/current-draft.ts'
import { requireFound, WebError } from '../../request/problem.ts'
import { editorPath } from '../common/paths.ts'
import { wantsJson, type AdminFormContext } from '../common/admin-page.tsx'
import { attempt } from '../common/best-effort.ts'
import { getPostId, readEditableOrNewPost, readEditablePost } from '../common/post-access.ts'
import { reversesUnseenStatus, toPostsVersion } from '../common/seen.ts'
import { hasRole } from '../common/signed-in.ts'
import type { IntendedSave } from '../publishing/consequences.ts'
import {
  findLaterEdits,
  readBaseline,
  type EditorForm,
  type LaterEdits,
} from '../publishing/later-edits.ts'
import { findApplied, isEmailOverridden, readPlan } from '../publishing/plan.ts'
import {
  isDateChanged,
  isStepCurrent,
  legacyVersion,
  readLastAudience,
  saveOrPublish,
} from '../publishing/publish.ts'
import { readAutosaves } from './autosave-notices.tsx'
import { buildInput } from './build-input.ts'
import { readForSave, requireCopyAccess } from './edit-access.ts'
import { createDraftIfEdited, findEmptyRevision } from './first-edit.ts'
import {
  readBaseRevisions,
  readFormValues,
  readSaveAction,
  readSnapshot,
  statusAfter,
} from './post-form.ts'
import { isSameText, readVersions, storeAutosave } from './store-autosave.ts'

/** A longer version string is not stored. The save is then merged into the working copy by comparing text. */
const versionCharsMax = 48_000

export const discardedError = (): WebError => new WebError('BLOG_DISCARDED', reason('discarded'))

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
  // The confirmation page and a rejected form both resubmit the version.
  if (prepared?.version !== undefined) {
    form.set('copy', prepared.version)
    form.set('synced', 'yes')
  }
  return prepared ?? { ...unprepared, version: unsynced === undefined ? shown : undefined }
}

/** Whether the post's conflicts are only between simultaneous saves of its working copy. Another save resolves those. */
export async function isMergedInCopy(context: AdminFormContext, post: PostView): Promise<boolean> {
  if (post.conflicts.length === 0) return false
  const { web, signedIn } = context
  const { workingCopies } = web.blog
  const copy = await attempt(context, workingCopies.read(post.id, getTimeZone(web)))
  const prepared =
    copy &&
    (await attempt(context, workingCopies.prepareSave(post.id, signedIn.name, copy.version)))
  return post.conflicts.every(({ id }) => prepared?.resolves.includes(id))
}

/** The path that leads back to the editor. It has the selected audience, unless that is the default. */
export function formatEditorPath(
  context: AdminFormContext,
  post: PostView | undefined,
  ...query: readonly string[]
): string {
  const audience = readLastAudience(context)
  const isDefault = audience === undefined || (audience === 'email' && post?.webOnly !== true)
  const search = (isDefault ? query : [...query, `audience=${audience}`]).join('&')
  return editorPath(getPostId(context)) + (search && `?${search}`)
}

/** A date from the publish step is not in the working copy yet. */
export function markDateUnsynced(context: AdminFormContext): void {
  if (!isDateChanged(context) || !context.form.has('synced')) return
  context.form.delete('synced')
  context.form.set('merged', 'yes')
}

/** Merges the form into the working copy. Once it is marked as `merged`, only its date can be new. */
export async function mergeForm(context: AdminFormContext): Promise<void> {
  const { web, form, signedIn } = context
  const values = readFormValues(form)
  const changes = form.has('merged') ? { at: values.at, zone: values.zone } : values
  const edit = { changes, basedOn: readBaseRevisions(form) }
  await web.blog.workingCopies.merge(getPostId(context), signedIn.name, edit)
  form.set('merged', 'yes')
  const held = readVersions(form, 'held')
  if (held.length > 0)
    await attempt(context, web.blog.drafts.settle(getPostId(context), signedIn.name, held))
}

/** Stores a form that `prepare` could not, because the user may leave the publish step without submitting it. */
async function storeForStep(context: AdminFormContext, post: PostView | undefined): Promise<void> {
  const { web, form, field } = context
  if (form.has('synced') || field('confirmed') !== '' || field('copy') === '') return
  // Unless the post is new, it is unreachable or the form lacks its base.
  if (!post && (field('was') !== '' || (await readEditableOrNewPost(context, true)))) return
  const values = readFormValues(form)
  const readCopy = () => web.blog.workingCopies.read(getPostId(context), values.zone)
  const before = await readCopy()
  // Merging a conflict duplicates text, and a later removal of one occurrence would go unnoticed.
  if (before && mergeText(post?.body ?? '', before.values.body, values.body).conflicts.length > 0) {
    form.set('held', (await storeAutosave(context, post, await readAutosaves(context, post))) ?? '')
    return
  }
  await mergeForm(context)
  const copy = await readCopy()
  if (copy?.basedOn.join('.') !== field('was') || !isSameText(copy.values, values)) return
  form.set('copy', copy.version)
  form.set('synced', 'yes')
}

/**
 * Moves a form that is based on an earlier revision onto the working copy, which has both the form's changes and the
 * later saves. The publish step then shows, and publishes, the merged post.
 */
async function rebaseForm(context: AdminFormContext, post: PostView): Promise<void> {
  const { web, form } = context
  const { workingCopies } = web.blog
  const changes = readFormValues(form)
  const { isDiscarded, version } = await prepare(context)
  if (isDiscarded) throw discardedError()
  if (version === undefined || (form.get('copy') ?? '') === '') await mergeForm(context)
  const { copy } = await workingCopies.open(post.id, post, changes.zone)
  for (const name of Object.keys(changes)) form.delete(name)
  const fields = { ...copy.values, was: copy.basedOn.join('.'), copy: copy.version, synced: 'yes' }
  for (const [name, value] of Object.entries(fields)) form.set(name, value)
  form.delete('shownAt')
}

function readEditorForm(context: AdminFormContext, post: PostView | undefined): EditorForm {
  const { form, field } = context
  const version = form.has('synced') ? field('copy') : undefined
  return { id: getPostId(context), post, values: readFormValues(form), version }
}

/** Finds the edits that were made while the publish step was open, unless its plan has been applied already. */
async function findEditsSinceStep(
  context: AdminFormContext,
  post: PostView | undefined,
): Promise<LaterEdits | undefined> {
  if (['', legacyVersion].includes(context.field('confirmed'))) return undefined
  const [planned] = readPlan(context) ?? []
  // Without a plan, the changes that an earlier submission made cannot be told from later edits.
  if (!planned && post?.status === 'published' && !isStepCurrent(context, [{ post }]))
    return undefined
  const finding = findLaterEdits(context, readEditorForm(context, post), planned?.baseline)
  const edits = await attempt(context, finding)
  return edits && planned && (await findApplied(context, planned)) ? undefined : edits
}

/**
 * Updates a form that is about to be published with the changes that its user has to review.
 *
 * @returns a redirect instead if only the editor can show them.
 */
async function updateForm(
  context: AdminFormContext,
  post: PostView | undefined,
): Promise<Response | Pick<IntendedSave, 'reviewed' | 'isEditedSinceStep'>> {
  const { web, c, form, field, signedIn } = context
  const action = readSaveAction(form)
  const status = statusAfter(action, web.clock.nowMs()).status ?? post?.status
  if (status !== 'published' || !hasRole(signedIn.role, 'author')) return {}
  const was = field('was')
  const isStaleDraft = post !== undefined && post.revision !== was && post.status !== 'published'
  const [planned] = readPlan(context) ?? []
  const needsRebase =
    (isStaleDraft && !wantsJson(c) && !isStepCurrent(context, [{ post }])) ||
    (planned && isEmailOverridden(context, planned, post) && !(await findApplied(context, planned)))
  const edits = await findEditsSinceStep(context, post)
  if (edits === undefined && !needsRebase) return {}

  const reviewed = previewFields(web, readFormValues(form), post)
  for (const [name, value] of Object.entries(edits?.changes ?? {})) form.set(name, value)
  if (edits?.changes['at'] !== undefined) form.delete('shownAt')
  if (post !== undefined && (needsRebase || edits?.isInCopy === true)) {
    await rebaseForm(context, post)
    // The step does not show an unpublishing or a deletion, but the editor does.
    const seen = toPostsVersion([{ revision: was }])
    if (was !== '' && (await reversesUnseenStatus(web.blog.posts, post, 'published', seen)))
      return c.redirect(formatEditorPath(context, post, 'outdated'), 303)
  }
  return { reviewed, isEditedSinceStep: edits !== undefined }
}

/**
 * Creates or updates the post. If the first save is submitted twice, the second updates the same post.
 *
 * @returns a response instead if the user has to confirm first.
 */
export async function savePost(context: AdminFormContext): Promise<SaveResult | Response> {
  const { form, field } = context
  markDateUnsynced(context)
  if (readBaseRevisions(form).length > 0) {
    const { post, isAbsent } = await readForSave(context)
    if (isAbsent) throw new WebError('BLOG_GONE', reason('erased'))
    return saveForm(context, { post, isNew: false })
  }
  await requireOwnId(context)
  // The form was captured before its editor learned of the empty first revision, which is its base.
  if (field('copy') !== '') {
    const isSynced = form.has('synced') && field('title') !== ''
    // The publish step has planned a first revision, and an empty one would count as a later edit.
    const isPlanned = readPlan(context)?.[0]?.parents === ''
    const draft =
      (await readEditablePost(context).catch(ignoreStoreError)) ??
      (isPlanned ? undefined : await createDraftIfEdited(context, getPostId(context), isSynced))
    const base = draft && (await findEmptyRevision(context, draft))
    if (base !== undefined) {
      form.set('was', base)
      return saveForm(context, { post: draft, isNew: false })
    }
  }
  try {
    return await saveForm(context, { post: undefined, isNew: true })
  } catch (error) {
    if (!(error instanceof OperationError && error.code === 'BLOG_KEY_REUSED')) throw error
    const post = await readEditablePost(context)
    form.set('was', (post && (await findEmptyRevision(context, post))) ?? '')
    return saveForm(context, { post, isNew: false })
  }
}

async function saveForm(
  context: AdminFormContext,
  { post, isNew }: { readonly post: PostView | undefined; readonly isNew: boolean },
): Promise<SaveResult | Response> {
  const { web, c, form } = context
  const id = getPostId(context)
  // Somebody has published the draft meanwhile, so a save would go live. The text stays in the working copy.
  if (form.has('ifDraft') && post?.status === 'published') return c.json({ next: editorPath(id) })
  const action = readSaveAction(form)
  const isStale = post !== undefined && post.revision !== form.get('was')
  const update = await updateForm(context, post)
  if (update instanceof Response) return update

  const after = statusAfter(action, web.clock.nowMs())
  const values = readFormValues(form)
  // A draft needs no title to be deleted or restored. Its text stays in the working copy.
  const isStatusOnly =
    !isNew && values.title.trim() === '' && (action === 'delete' || action === 'restore')
  const content = isStatusOnly ? {} : await buildInput(context, id, values, isNew ? 'new' : post)
  const { isDiscarded, version, writers, resolves } = await prepare(context)
  // Unpublishing and deleting still take effect after a discard, but the discarded text is not saved.
  const isRetraction =
    after.status === 'deleted' || (after.status === 'draft' && post?.status === 'published')
  if (isDiscarded && !isRetraction) throw discardedError()
  const input = isDiscarded ? after : { ...content, ...after }
  const together = version === undefined || isStatusOnly ? undefined : { mark: version, writers }
  const isMoved = values.slug !== '' && (content.slug ?? values.slug) !== values.slug
  const options = { together, isSlugImplicit: values.slug === '' || isMoved }
  const submitted = { values, action, audience: form.get('audience') }
  const save: IntendedSave = {
    id,
    post,
    writers,
    ...update,
    readBaseline: () => readBaseline(context, readEditorForm(context, post)),
    savedDate: isNew || Number.isNaN(Date.parse(values.exact)) ? undefined : values.exact,
    input,
    options: isNew
      ? options
      : { ...options, ifMatch: readBaseRevisions(form), isForm: true, resolves, submitted },
    isUpdate: !isMoved && (action === 'keep' || (action === 'publish' && !isStale)),
  }
  const beforeStep = () => attempt(context, storeForStep(context, post))
  const result = await saveOrPublish(context, [save], { beforeStep })
  if (result instanceof Response) return result
  const saved = requireFound(result[0])
  if (together !== undefined)
    await attempt(
      context,
      web.blog.workingCopies.finishSave(id, together.mark, saved.post.revision),
    )
  return saved
}
