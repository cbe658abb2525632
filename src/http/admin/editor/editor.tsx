/**
 * `/admin/posts/ID`: the post editor.
 *
 *     /admin/posts/new ─303─▶ /admin/posts/ID     allocates an id; nothing is stored yet
 *     GET                                         shows the form
 *     POST             ─303─▶ the same URL        saves, and shows the outcome
 *
 * Invariant: a save states its base revisions and is merged with concurrent saves. A form that cannot be saved is shown
 * again with all of its input.
 */

import type { Child } from 'hono/jsx'

import { defaultFields } from '../../../../buckets/post-fields.ts'
import { waitAtMost } from '../../../kernel/async.ts'
import {
  ErasedPostError,
  InvalidInputError,
  OperationError,
  StoreError,
} from '../../../kernel/errors.ts'
import { reason } from '../../../kernel/faults.ts'
import { isId } from '../../../kernel/ids.ts'
import type { DraftVersion, PostInput, PostView, SaveResult } from '../../../store/blog/blog.ts'
import { validateCustomFields } from '../../content-types/validate-fields.ts'
import { requireFound, WebError, logFailure } from '../../request/problem.ts'
import { useAdminMessages, formatPlural, useLocale, localiseReason } from '../../i18n/locale.ts'
import { fill, fillWith } from '../../i18n/messages.ts'
import {
  adminPage,
  wantsJson,
  type AdminFormContext,
  type AdminContext,
} from '../common/admin-page.tsx'
import { toFieldErrors } from '../common/field.tsx'
import {
  recordSeenRevision,
  requireSameUser,
  getPostId,
  readEditablePost,
  readEditableOrNewPost,
} from '../common/post-access.ts'
import { requirePostAccess, hasRole } from '../common/signed-in.ts'
import { crosspostPath, editorPath, importPath, postsPath, conflictsPath } from '../common/paths.ts'
import { confirmPublication } from '../publishing/confirmation.ts'
import { readForSave, recordAccess } from './edit-access.ts'
import { EditorPage, type EditorState } from './editor-page.tsx'
import {
  toPostInput,
  readBaseRevisions,
  readSaveAction,
  readSnapshot,
  readFormValues,
  statusAfter,
  toFormValues,
} from './post-form.ts'
import { SyncNotice } from '../diff/diff-view.tsx'
import { PresenceNotice, readOtherEditors } from './presence.tsx'
import {
  buildSaveResponse,
  openSave,
  buildSaveOutcome,
  SaveNotice,
  sealSave,
} from './save-notice.tsx'
import { storeAutosave, readVersions } from './store-autosave.ts'
import {
  readUnfinished,
  UnfinishedPosts,
  autosaveToLoad,
  readArchivedAutosaves,
  readAutosaves,
  AutosaveNotice,
  type AutosaveNoticeProps,
} from './autosave-notices.tsx'
import { Notice, linkTo } from '../common/components.tsx'

function renderEditor(context: AdminContext, state: EditorState, status = 200): Promise<Response> {
  const { post } = state
  const { locale } = context
  const messages = locale.admin.editor
  return adminPage(context, {
    title: post === undefined ? messages.write : fill(messages.edit, { title: post.title }),
    status,
    isFullWidth: true,
    script: context.web.assets.editorScript.path,
    scriptMessages: ['uploading', 'writing'],
    children: <EditorPage {...state} context={context} />,
  })
}

function Conflicts({ post }: { post: PostView }): Child {
  const { id, conflicts } = post
  if (conflicts.length === 0) return null
  const locale = useLocale()
  const messages = useAdminMessages().editor
  const settle = (
    <a href={conflictsPath(id)}>{formatPlural(locale, messages.settle, conflicts.length)}</a>
  )
  return (
    <div class="notice bad">
      <p>{fillWith(messages.conflicts, { settle })}</p>
    </div>
  )
}

/** The welcome notice for the first post of a new blog. */
function greeting({ web, c, signedIn, locale }: AdminContext): Child {
  if (c.req.query('new') !== 'first') return null
  const { firstWords, firstWordsImport } = locale.admin.editor
  const site = <strong>{web.layoutCache.cached().settings.title}</strong>
  const message = hasRole(signedIn.role, 'admin') ? firstWordsImport : firstWords
  return <Notice>{fillWith(message, { site, import: linkTo(importPath) })}</Notice>
}

/** Shows the outcome of the last save, or else any open conflicts. */
function postNotices({ web, c }: AdminContext, post: PostView): Child {
  const outcome = openSave(c.req.query('done') ?? '', web.config.secret)
  const saved = outcome && <SaveNotice outcome={outcome} post={post} nowMs={web.clock.nowMs()} />
  return [saved ?? <Conflicts post={post} />, <SyncNotice post={post} />]
}

/** Selects the autosave for `?draft=`: an id, `older` for the most recently archived one, or `saved` for none. */
function selectAutosave(
  requested: string,
  texts: readonly DraftVersion[],
  older: readonly DraftVersion[],
): DraftVersion | undefined {
  return requested === 'older' ? older[0] : [...texts, ...older].find(({ id }) => id === requested)
}

/** Lists unfinished posts above a new post, and autosaves above an existing one. */
async function autosaveNotice(
  context: AdminContext,
  props: Omit<AutosaveNoticeProps, 'postId'>,
): Promise<Child> {
  const isNew = context.c.req.query('new') !== undefined && props.post === undefined
  if (isNew && props.versions.length === 0) {
    return <UnfinishedPosts texts={await readUnfinished(context)} />
  }
  return <AutosaveNotice {...props} postId={getPostId(context)} />
}

/** Copies the fields of the post `?like=`, except those that must be unique to it. Stores nothing. */
async function readDuplicatedFields({ web, c, signedIn }: AdminContext): Promise<PostInput> {
  const id = c.req.query('like')
  if (id === undefined) return {}
  const post = requireFound(await web.blog.posts.read(id))
  requirePostAccess(signedIn, post)
  return { ...post, slug: '', aliases: [], publishedAt: null, relations: [], pinned: false }
}

export async function show(context: AdminContext): Promise<Response> {
  const { web, c, signedIn } = context
  const post = await readEditableOrNewPost(context, c.req.query('new') !== undefined)
  // A crosspost's body is edited on its original site.
  if (post?.carries !== undefined) return c.redirect(crosspostPath(post.id), 303)
  recordAccess(context, post)
  const [versions, older, others] = await Promise.all([
    readAutosaves(context, post),
    readArchivedAutosaves(context),
    post === undefined ? undefined : readOtherEditors(context, post.id),
  ])
  const requested = c.req.query('draft')
  const chosen =
    requested === undefined
      ? autosaveToLoad(versions, post)
      : selectAutosave(requested, versions, older)

  const stored = post ?? {
    ...defaultFields,
    ...(await readDuplicatedFields(context)),
    author: signedIn.displayName,
  }
  const hasOlder = older.some((version) => version !== chosen)
  const response = await renderEditor(context, {
    post,
    typed: toFormValues(chosen?.fields ?? stored, web.layoutCache.cached().settings.timeZone),
    was: chosen?.basedOn.join('.') ?? post?.revision ?? '',
    held: chosen?.id ?? '',
    mark: chosen?.mark ?? '',
    others: others === undefined ? null : <PresenceNotice writers={others} />,
    unsaved: await autosaveNotice(context, { versions, post, chosen, hasOlder }),
    notices: post === undefined ? greeting(context) : postNotices(context, post),
  })
  // Adds the cookie.
  return c.newResponse(response.body, response)
}

/** Builds the fields to save, limited to those that this user may change. @throws InvalidInputError */
async function buildInput(
  { web, form, signedIn }: AdminFormContext,
  post: PostView | undefined,
): Promise<PostInput> {
  const { kinds } = (await web.layoutCache.load()).settings
  const { author, ...input } = toPostInput(readFormValues(form), kinds, post)
  const { type = '', data: typed } = input
  const data = typed && { data: validateCustomFields(kinds, type, typed, `data.${type}`) }
  const isChosen = hasRole(signedIn.role, 'editor') && author !== undefined
  const after = statusAfter(readSaveAction(form), web.clock.nowMs())
  return { ...input, ...data, ...(isChosen ? { author } : {}), ...after }
}

/** Creates or updates the post. If the first save is submitted twice, the second updates the same post. */
async function createOrUpdate(context: AdminFormContext): Promise<SaveResult | Response> {
  const { web, form, signedIn } = context
  const id = getPostId(context)
  const by = signedIn.name
  const baseRevisions = readBaseRevisions(form)
  const read = baseRevisions.length === 0 ? undefined : await readForSave(context)
  if (read?.isAbsent === true) throw new WebError('BLOG_GONE', reason('erased'))
  const typed = await buildInput(context, read?.post)
  const decision = await confirmPublication(context, [{ id, post: read?.post, input: typed }])
  if (decision instanceof Response) return decision
  const input = { ...typed, ...decision }
  if (read === undefined) {
    try {
      return await web.blog.posts.create({ author: signedIn.displayName, ...input }, { by, id })
    } catch (error) {
      const exists = error instanceof OperationError && error.code === 'BLOG_KEY_REUSED'
      if (!exists) throw error
      // Check permissions before writing.
      await readEditablePost(context)
    }
  }
  const collaboration = await readCollaboration(context, baseRevisions)
  const options = {
    ifMatch: baseRevisions,
    mode: 'change',
    by,
    isForm: true,
    ...collaboration,
  } as const
  return requireFound(await web.blog.posts.save(id, input, options))
}

const writersMsMax = 1_000

/** Looks up the co-authors of a collaborative save. The save proceeds without them after a timeout or an error. */
async function readCollaboration(context: AdminFormContext, baseRevisions: readonly string[]) {
  const { web, c, form } = context
  const mark = readSnapshot(form)
  if (mark === '') return undefined
  const lookup = web.blog.collaboration.prepareSave(getPostId(context), mark, baseRevisions)
  const read = await waitAtMost(web.clock, writersMsMax, lookup, (error) =>
    logFailure(web, c, error),
  )
  const { writers, resolves } = read.kind === 'done' ? read.value : { writers: [], resolves: [] }
  // A tab that has left the collaboration may be showing only one side of a conflict.
  return { together: { mark, writers }, resolves: form.has('shared') ? resolves : [] }
}

/** Removes the autosaves. If this fails, later requests ignore them because they equal the saved post. */
async function clearAutosaves(
  { web, form, signedIn, c }: AdminFormContext,
  id: string,
): Promise<void> {
  try {
    await web.blog.drafts.settle(id, signedIn.name, readVersions(form, 'held'))
  } catch (error) {
    if (!(error instanceof StoreError)) throw error
    logFailure(web, c, error)
  }
}

export async function save(context: AdminFormContext): Promise<Response> {
  const { web, c, form } = context
  const id = getPostId(context)
  try {
    requireSameUser(context)
    if (form.has('take') || form.has('drop')) return await switchVersion(context)
    if (form.get('step') === 'back') return await showSubmittedForm(context)
    const saved = await createOrUpdate(context)
    if (saved instanceof Response) return saved
    recordSeenRevision(context, saved.post)
    recordAccess(context, saved.post)
    await clearAutosaves(context, id)
    const action = readSaveAction(form)
    const sent = readFormValues(form)
    if (wantsJson(c)) {
      return c.json(await buildSaveResponse(context, saved, sent, action))
    }
    const done = sealSave(await buildSaveOutcome(context, saved, sent, action), web.config.secret)
    return c.redirect(`${editorPath(id)}?done=${done}`, 303)
  } catch (error) {
    if (wantsJson(c)) throw error
    return showRejectedForm(context, error)
  }
}

/** Shows the form again with its input and the reason why it was not saved. */
async function showRejectedForm(context: AdminFormContext, error: unknown): Promise<Response> {
  const { locale } = context
  const messages = locale.admin.editor
  const isOtherUser = error instanceof WebError && error.code === 'BLOG_OTHER_WRITER'
  const isRejected = error instanceof InvalidInputError && !(error instanceof ErasedPostError)
  if (!isOtherUser && !isRejected) throw error
  const why = isRejected
    ? messages.refused
    : fill(messages.otherWriter, { why: localiseReason(locale, error) })
  const errors = isRejected ? toFieldErrors(error, locale) : new Map<string, string>()
  return showSubmittedForm(
    context,
    { errors, notices: <Notice isBad>{why}</Notice> },
    isRejected ? 422 : 409,
  )
}

async function showSubmittedForm(
  context: AdminFormContext,
  problems: Pick<EditorState, 'errors' | 'notices'> = {},
  status = 200,
): Promise<Response> {
  const { form } = context
  const state = {
    post: readBaseRevisions(form).length === 0 ? undefined : (await readForSave(context)).post,
    typed: readFormValues(form),
    was: form.get('was') ?? '',
    held: form.get('held') ?? '',
    mark: readSnapshot(form),
    ...problems,
  }
  return renderEditor(context, state, status)
}

/** Loads another version into the form, or archives an autosave. The form's current content stays in the history. */
async function switchVersion(context: AdminFormContext): Promise<Response> {
  const { web, c, form, signedIn } = context
  const id = getPostId(context)
  const post = readBaseRevisions(form).length === 0 ? undefined : await readEditablePost(context)
  const versions = await readAutosaves(context, post)
  const typed = await storeAutosave(context, post, versions)
  const selected = form.get('take')
  const dropped = form.get('drop')
  // A post that was never saved has no saved version to revert to.
  const isAll = selected === 'saved' || (post === undefined && dropped !== null)
  const toArchive = [
    ...(isAll ? versions.map((version) => version.id) : []),
    ...(typed !== undefined && (isAll || selected !== null) ? [typed] : []),
    ...(dropped === null ? [] : [dropped]),
  ].filter((version) => version !== selected)
  await web.blog.drafts.archive(id, signedIn.name, toArchive)
  const next =
    post === undefined && selected === null
      ? `${postsPath}?thrown=${id}`
      : editorPath(id) + (selected === null ? '' : `?draft=${encodeURIComponent(selected)}`)
  return wantsJson(c) ? c.json({ next }) : c.redirect(next, 303)
}

export function newPost({ web, c }: AdminContext): Promise<Response> {
  const { first, like = '' } = c.req.query()
  const query = (first === undefined ? 'new' : 'new=first') + (isId(like) ? `&like=${like}` : '')
  return Promise.resolve(c.redirect(`${editorPath(web.blog.posts.freshId())}?${query}`, 303))
}
