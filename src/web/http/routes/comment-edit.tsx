/**
 * For ten minutes, a comment's author, identified by a signed cookie, may edit or delete it. An edit is spam-checked
 * like a new comment.
 *
 * The body and the moderation status are separate registers. A moderator's decision applies to the body they saw, and
 * an edited body needs a new decision.
 */

import type { Context } from 'hono'

import { toVersion } from '../../../../buckets/displayed-version.ts'
import { ignoreStoreError, InvalidInputError } from '../../../common/errors.ts'
import { limits } from '../../../common/limits.ts'
import { systemActors } from '../../../common/blog/reserved-names.ts'
import { holdUnlessOpen } from '../../../store/blog/input/comment-target.ts'
import { withHeaders } from '../cache/cached-page.ts'
import {
  readCommentBody,
  localiseCommentErrors,
  validateComment,
  isHoneypotFilled,
  buildCommentPreview,
  type Form,
} from '../comments/comment-draft.ts'
import {
  classifyStamp,
  reuseOrCreateStamp,
  isKnownToBeOpen,
  readCommentTarget,
} from '../comments/admission.ts'
import { redirectToPost, redirectAfterComment, readOwnComments } from '../comments/own-comments.ts'
import { postPath } from '../urls/links.ts'
import type { AppContext } from '../context/app-context.ts'
import { formatPlural } from '../i18n/locale.ts'
import {
  EditForm,
  editClosedPage,
  editGonePage,
  editPage,
  type EditProps,
} from '../pages/comment-edit.tsx'
import { errorPage } from '../pages/error-pages.tsx'
import { identifySender, type CommentRateLimits } from '../request/sender.ts'
import type { Env } from '../request/env.ts'
import { describeError, logFailure } from '../request/problem.ts'
import { readForm } from '../request/read-body.ts'
import { checkSameSite } from '../request/security.ts'

/** A comment that this visitor may change. */
type Edit = Exclude<Awaited<ReturnType<typeof openEdit>>, Response>

/** Shows the error together with the submitted text. */
function notSaved(
  web: AppContext,
  c: Context<Env>,
  error: unknown,
  props: EditProps,
): Promise<Response> {
  logFailure(web, c, error)
  const { notSaved: message } = web.layoutCache.cached().locale.messages.commentErrors
  const form = <EditForm {...props} errors={new Map([['form', message]])} />
  return web.pages.privately(c, errorPage(web, error, form))
}

function buildFormProps(
  { web, path, comment, untilMs }: Edit,
  submitted: Pick<EditProps, 'body' | 'stamp' | 'displayedVersion'>,
  rest: Partial<EditProps> = {},
): EditProps {
  const stamp = reuseOrCreateStamp(
    submitted.stamp,
    comment.postId,
    web.clock.nowMs(),
    web.config.secret,
  )
  const { body, displayedVersion } = submitted
  const { id } = comment
  return {
    path,
    id,
    untilMs,
    body,
    displayedVersion,
    errors: new Map(),
    preview: undefined,
    ...rest,
    stamp,
  }
}

/** Saves the edit. The spam check decides whether it is published or held. */
async function save(edit: Edit, form: Form, rateLimits: CommentRateLimits): Promise<Response> {
  const { web, c, path, comment } = edit
  const displayedVersion = form.get('seen') ?? undefined
  const submitted = {
    body: readCommentBody(form),
    displayedVersion,
    stamp: form.get('stamp') ?? '',
  }
  const { locale } = web.layoutCache.cached()
  const changed = { ...comment, body: submitted.body }
  const redisplay = (status: number, rest: Partial<EditProps>, headers = {}): Promise<Response> => {
    const page = editPage(web, buildFormProps(edit, submitted, rest), status)
    return web.pages.privately(c, withHeaders(page, headers))
  }
  const fault = validateComment(changed, locale).get('body')
  if (fault !== undefined) return redisplay(422, { errors: new Map([['body', fault]]) })
  const sender = identifySender(c, web.config.trustProxy)
  const isPreview = form.has('preview')
  const wait = rateLimits[isPreview ? 'previews' : 'comments'].take(sender.addressGroup)
  if (wait > 0) {
    const { tooManyPreviews, tooManyEdits } = locale.messages.commentErrors
    const message = formatPlural(locale, isPreview ? tooManyPreviews : tooManyEdits, wait)
    return redisplay(429, { errors: new Map([['form', message]]) }, { 'retry-after': String(wait) })
  }
  if (isPreview) return redisplay(200, { preview: buildCommentPreview(changed, web.clock) })
  try {
    const { postId } = comment
    const writer = await web.writer(c.req.raw.headers)
    const stamp = classifyStamp(submitted.stamp, postId, web.clock.nowMs(), web.config.secret)
    const { verdict, ...checkResult } =
      writer === undefined || comment.byAccount !== true
        ? await web.spam.judge(changed, {
            ...sender,
            postId,
            permalink: web.links.absolute(path),
            traps: { honeypot: isHoneypotFilled(form), stamp },
            isEdit: true,
          })
        : { verdict: 'approved' as const, account: writer.name }
    // An edit must not publish a comment that was held because its post was unreadable.
    const isOpen = comment.status === 'approved' || (await isKnownToBeOpen(web, postId))
    const moderation = {
      ...checkResult,
      verdict: verdict === 'discard' ? ('spam' as const) : holdUnlessOpen(verdict, isOpen),
    }
    const change = { body: submitted.body, seen: displayedVersion }
    const edited = await web.blog.comments.edit(comment.id, change, moderation)
    if (edited === undefined) {
      return await web.pages.privately(c, editGonePage(web, path, submitted.body))
    }
    return redirectToPost(web, c, path, redirectAfterComment(edited), undefined)
  } catch (error) {
    if (error instanceof InvalidInputError)
      return redisplay(422, { errors: localiseCommentErrors(error, locale) })
    if (describeError(error).problem.status >= 500) rateLimits.comments.refund(sender.addressGroup)
    return notSaved(web, c, error, buildFormProps(edit, submitted))
  }
}

async function remove({ web, c, path, own, comment }: Edit): Promise<Response> {
  await web.blog.comments.moderate(comment.id, 'deleted', systemActors.author)
  const others = own.filter(({ id }) => id !== comment.id)
  return redirectToPost(web, c, path, '?comment=deleted#comment-notice', others)
}

/** @returns the editable comment, or an error response if this visitor cannot edit it. */
async function openEdit(web: AppContext, c: Context<Env>, form: Form | undefined) {
  const slug = c.req.param('slug') ?? ''
  const path = postPath({ slug, kind: 'post' })
  const id = c.req.param('id') ?? ''
  const own = readOwnComments(c.req.header('cookie'), web.clock.nowMs(), web.config.secret)
  const cookieEntry = own.find((each) => each.id === id)
  const submitted = form === undefined ? '' : readCommentBody(form)
  if (cookieEntry === undefined) {
    return web.pages.privately(c, editClosedPage(web, { path, id, unsavedText: submitted }))
  }
  const { untilMs } = cookieEntry
  try {
    const postId = await web.blog.posts.findOwnerId({ slug }).catch(ignoreStoreError)
    // The cookie authorises the edit, and another post may have taken over the slug.
    const comment =
      (postId === undefined ? undefined : await web.blog.comments.read(id, postId)) ??
      (await web.blog.comments.read(id))
    const exists = comment !== undefined && comment.status !== 'deleted'
    // Deleting the comment is allowed even if its post is gone.
    const isAllowed =
      submitted === '' ||
      (exists && typeof (await readCommentTarget(web, comment.postId)) !== 'string')
    if (!exists || !isAllowed) {
      return await web.pages.privately(c, editGonePage(web, path, submitted))
    }
    return { web, c, path, own, comment, untilMs }
  } catch (error) {
    if (form === undefined || form.has('delete')) throw error
    const stamp = form.get('stamp') ?? ''
    const rest = {
      displayedVersion: form.get('seen') ?? undefined,
      errors: new Map(),
      preview: undefined,
    }
    return notSaved(web, c, error, { path, id, untilMs, stamp, body: submitted, ...rest })
  }
}

export async function showCommentEdit(web: AppContext, c: Context<Env>): Promise<Response> {
  await web.layoutCache.load()
  const edit = await openEdit(web, c, undefined)
  if (edit instanceof Response) return edit
  const { body } = edit.comment
  const form = buildFormProps(edit, { body, displayedVersion: toVersion([body]), stamp: '' })
  return web.pages.privately(c, editPage(web, form))
}

export async function receiveCommentEdit(
  web: AppContext,
  c: Context<Env>,
  rateLimits: CommentRateLimits,
): Promise<Response> {
  checkSameSite(c.req.raw.headers, web.links)
  const form = await readForm(c, limits.formBytesMax)
  const edit = await openEdit(web, c, form)
  if (edit instanceof Response) return edit
  return form.has('delete') ? remove(edit) : save(edit, form, rateLimits)
}
