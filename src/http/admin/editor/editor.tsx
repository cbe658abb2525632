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
import { checkKind } from '../../content-types/validate-fields.ts'
import { existing, WebError, logFailure } from '../../request/problem.ts'
import { useAdminWords, counted, useSpeech, reasonWords } from '../../words/speech.ts'
import { fill, fillWith } from '../../words/words.ts'
import {
  adminPage,
  isAskedByScript,
  type AdminFormContext,
  type AdminContext,
} from '../common/admin-page.tsx'
import { faultsOf } from '../common/field.tsx'
import { noteSeen, demandWriter, postIdOf, readOwnPost, readOwnOrNew } from '../common/own-post.ts'
import { demandPost, reaches } from '../common/signed-in.ts'
import {
  crosspostPath,
  editorPath,
  importPath,
  postsPath,
  conflictsPath,
} from '../common/addresses.ts'
import { readForSave, recordAccess } from './edit-access.ts'
import { EditorPage, type EditorState } from './editor-page.tsx'
import {
  inputOf,
  readBasis,
  readDeed,
  readMark,
  readTyped,
  statusAfter,
  typedOf,
} from './post-form.ts'
import { Pending } from '../differences/differences.tsx'
import { Others, readOthers } from './others.tsx'
import { saveAnswer, openSave, outcomeOf, SaveNotice, sealSave } from './save-notice.tsx'
import { keepTyped, readVersions } from './typed-kept.ts'
import {
  readUnfinished,
  UnfinishedTexts,
  newestText,
  readOlder,
  readUnsaved,
  Unsaved,
  type UnsavedProps,
} from './unsaved.tsx'
import { Notice, linkTo } from '../common/parts.tsx'

function page(visit: AdminContext, shown: EditorState, status = 200): Promise<Response> {
  const { post } = shown
  const { locale: speech } = visit
  const words = speech.admin.editor
  return adminPage(visit, {
    title: post === undefined ? words.write : fill(words.edit, { title: post.title }),
    status,
    isFullWidth: true,
    script: visit.web.assets.editorScript.path,
    scriptMessages: ['uploading', 'writing'],
    children: <EditorPage {...shown} visit={visit} />,
  })
}

function Conflicts({ post }: { post: PostView }): Child {
  const { id, conflicts } = post
  if (conflicts.length === 0) return null
  const speech = useSpeech()
  const words = useAdminWords().editor
  const settle = <a href={conflictsPath(id)}>{counted(speech, words.settle, conflicts.length)}</a>
  return (
    <div class="notice bad">
      <p>{fillWith(words.conflicts, { settle })}</p>
    </div>
  )
}

/** The welcome notice for the first post of a new blog. */
function greeting({ web, c, signedIn, locale: speech }: AdminContext): Child {
  if (c.req.query('new') !== 'first') return null
  const { firstWords, firstWordsImport } = speech.admin.editor
  const site = <strong>{web.frames.known().settings.title}</strong>
  const phrase = reaches(signedIn.role, 'admin') ? firstWordsImport : firstWords
  return <Notice>{fillWith(phrase, { site, import: linkTo(importPath) })}</Notice>
}

/** Shows the outcome of the last save, or else any open conflicts. */
function postNotices({ web, c }: AdminContext, post: PostView): Child {
  const outcome = openSave(c.req.query('done') ?? '', web.config.secret)
  const saved = outcome && <SaveNotice outcome={outcome} post={post} nowMs={web.clock.nowMs()} />
  return [saved ?? <Conflicts post={post} />, <Pending post={post} />]
}

/** Selects the autosave for `?draft=`: an id, `older` for the most recently archived one, or `saved` for none. */
function askedText(
  asked: string,
  texts: readonly DraftVersion[],
  older: readonly DraftVersion[],
): DraftVersion | undefined {
  return asked === 'older' ? older[0] : [...texts, ...older].find(({ id }) => id === asked)
}

/** Lists unfinished posts above a new post, and autosaves above an existing one. */
async function aboutUnsaved(
  visit: AdminContext,
  props: Omit<UnsavedProps, 'postId'>,
): Promise<Child> {
  const isNew = visit.c.req.query('new') !== undefined && props.post === undefined
  if (isNew && props.versions.length === 0) {
    return <UnfinishedTexts texts={await readUnfinished(visit)} />
  }
  return <Unsaved {...props} postId={postIdOf(visit)} />
}

/** Copies the fields of the post `?like=`, except those that must be unique to it. Stores nothing. */
async function copied({ web, c, signedIn }: AdminContext): Promise<PostInput> {
  const id = c.req.query('like')
  if (id === undefined) return {}
  const post = existing(await web.blog.posts.read(id))
  demandPost(signedIn, post)
  return { ...post, slug: '', aliases: [], publishedAt: null, relations: [], pinned: false }
}

export async function show(visit: AdminContext): Promise<Response> {
  const { web, c, signedIn } = visit
  const post = await readOwnOrNew(visit, c.req.query('new') !== undefined)
  // A crosspost's body is edited on its original site.
  if (post?.carries !== undefined) return c.redirect(crosspostPath(post.id), 303)
  recordAccess(visit, post)
  const [versions, older, others] = await Promise.all([
    readUnsaved(visit, post),
    readOlder(visit),
    post === undefined ? undefined : readOthers(visit, post.id),
  ])
  const asked = c.req.query('draft')
  const chosen =
    asked === undefined ? newestText(versions, post) : askedText(asked, versions, older)

  const stored = post ?? {
    ...defaultFields,
    ...(await copied(visit)),
    author: signedIn.displayName,
  }
  const hasOlder = older.some((version) => version !== chosen)
  const response = await page(visit, {
    post,
    typed: typedOf(chosen?.fields ?? stored, web.frames.known().settings.timeZone),
    was: chosen?.basedOn.join('.') ?? post?.revision ?? '',
    held: chosen?.id ?? '',
    mark: chosen?.mark ?? '',
    others: others === undefined ? null : <Others writers={others} />,
    unsaved: await aboutUnsaved(visit, { versions, post, chosen, hasOlder }),
    notices: post === undefined ? greeting(visit) : postNotices(visit, post),
  })
  // Adds the cookie.
  return c.newResponse(response.body, response)
}

/** Builds the fields to save, limited to those that this user may change. @throws InvalidInputError */
async function inputFrom(
  { web, form, signedIn }: AdminFormContext,
  post: PostView | undefined,
): Promise<PostInput> {
  const { kinds } = (await web.frames.load()).settings
  const { author, ...input } = inputOf(readTyped(form), kinds, post)
  const { type = '', data: typed } = input
  const data = typed && { data: checkKind(kinds, type, typed, `data.${type}`) }
  const isChosen = reaches(signedIn.role, 'editor') && author !== undefined
  const after = statusAfter(readDeed(form), web.clock.nowMs())
  return { ...input, ...data, ...(isChosen ? { author } : {}), ...after }
}

/** Creates or updates the post. If the first save is submitted twice, the second updates the same post. */
async function store(visit: AdminFormContext): Promise<SaveResult> {
  const { web, form, signedIn } = visit
  const id = postIdOf(visit)
  const by = signedIn.name
  const was = readBasis(form)
  const read = was.length === 0 ? undefined : await readForSave(visit)
  if (read?.isAbsent === true) throw new WebError('BLOG_GONE', reason('erased'))
  const input = await inputFrom(visit, read?.post)
  if (read === undefined) {
    try {
      return await web.blog.posts.create({ author: signedIn.displayName, ...input }, { by, id })
    } catch (error) {
      const isThere = error instanceof OperationError && error.code === 'BLOG_KEY_REUSED'
      if (!isThere) throw error
      // Check permissions before writing.
      await readOwnPost(visit)
    }
  }
  const together = await writtenTogether(visit, was)
  const how = { ifMatch: was, mode: 'change', by, isForm: true, ...together } as const
  return existing(await web.blog.posts.save(id, input, how))
}

const writersMsMax = 1_000

/** Looks up the co-authors of a collaborative save. The save proceeds without them after a timeout or an error. */
async function writtenTogether(visit: AdminFormContext, was: readonly string[]) {
  const { web, c, form } = visit
  const mark = readMark(form)
  if (mark === '') return undefined
  const about = web.blog.together.aboutSave(postIdOf(visit), mark, was)
  const read = await waitAtMost(web.clock, writersMsMax, about, (error) =>
    logFailure(web, c, error),
  )
  const { writers, resolves } = read.kind === 'done' ? read.value : { writers: [], resolves: [] }
  // A tab that has left the collaboration may be showing only one side of a conflict.
  return { together: { mark, writers }, resolves: form.has('shared') ? resolves : [] }
}

/** Removes the autosaves. If this fails, later requests ignore them because they equal the saved post. */
async function settleDrafts(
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

export async function save(visit: AdminFormContext): Promise<Response> {
  const { web, c, form } = visit
  const id = postIdOf(visit)
  try {
    demandWriter(visit)
    if (form.has('take') || form.has('drop')) return await choose(visit)
    const saved = await store(visit)
    noteSeen(visit, saved.post)
    recordAccess(visit, saved.post)
    await settleDrafts(visit, id)
    const deed = readDeed(form)
    const sent = readTyped(form)
    if (isAskedByScript(c)) {
      return c.json(await saveAnswer(visit, saved, sent, deed))
    }
    const done = sealSave(await outcomeOf(visit, saved, sent, deed), web.config.secret)
    return c.redirect(`${editorPath(id)}?done=${done}`, 303)
  } catch (error) {
    if (isAskedByScript(c)) throw error
    return giveBack(visit, error)
  }
}

/** Shows the form again with its input and the reason why it was not saved. */
async function giveBack(visit: AdminFormContext, error: unknown): Promise<Response> {
  const { form, locale: speech } = visit
  const words = speech.admin.editor
  const isOthers = error instanceof WebError && error.code === 'BLOG_OTHER_WRITER'
  const isRefused = error instanceof InvalidInputError && !(error instanceof ErasedPostError)
  if (!isOthers && !isRefused) throw error
  const why = isRefused
    ? words.refused
    : fill(words.otherWriter, { why: reasonWords(speech, error) })
  const shown = {
    post: readBasis(form).length === 0 ? undefined : (await readForSave(visit)).post,
    typed: readTyped(form),
    was: form.get('was') ?? '',
    held: form.get('held') ?? '',
    mark: readMark(form),
    errors: isRefused ? faultsOf(error, speech) : new Map<string, string>(),
    notices: <Notice isBad>{why}</Notice>,
  }
  return page(visit, shown, isRefused ? 422 : 409)
}

/** Loads another version into the form, or archives an autosave. The form's current content stays in the history. */
async function choose(visit: AdminFormContext): Promise<Response> {
  const { web, c, form, signedIn } = visit
  const id = postIdOf(visit)
  const post = readBasis(form).length === 0 ? undefined : await readOwnPost(visit)
  const versions = await readUnsaved(visit, post)
  const typed = await keepTyped(visit, post, versions)
  const taken = form.get('take')
  const dropped = form.get('drop')
  // A post that was never saved has no saved version to revert to.
  const isAll = taken === 'saved' || (post === undefined && dropped !== null)
  const away = [
    ...(isAll ? versions.map((version) => version.id) : []),
    ...(typed !== undefined && (isAll || taken !== null) ? [typed] : []),
    ...(dropped === null ? [] : [dropped]),
  ].filter((version) => version !== taken)
  await web.blog.drafts.putAside(id, signedIn.name, away)
  const next =
    post === undefined && taken === null
      ? `${postsPath}?thrown=${id}`
      : editorPath(id) + (taken === null ? '' : `?draft=${encodeURIComponent(taken)}`)
  return isAskedByScript(c) ? c.json({ next }) : c.redirect(next, 303)
}

export function begin({ web, c }: AdminContext): Promise<Response> {
  const { first, like = '' } = c.req.query()
  const asked = (first === undefined ? 'new' : 'new=first') + (isId(like) ? `&like=${like}` : '')
  return Promise.resolve(c.redirect(`${editorPath(web.blog.posts.freshId())}?${asked}`, 303))
}
