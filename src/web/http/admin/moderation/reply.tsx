/** Replies from the moderation queue. Replying to a pending comment approves it first. */

import type { Child } from 'hono/jsx'

import type { CommentSelection, CommentStatus } from '../../../../store/blog/blog.ts'
import { holdUnlessOpen } from '../../../../store/blog/input/comment-target.ts'
import { readCommentTarget, requireCommentsOpen } from '../../comments/admission.ts'
import { validateComment } from '../../comments/comment-draft.ts'
import { useAdminMessages, useMessages, formatPlural } from '../../i18n/locale.ts'
import { describeError, isStoreOutage, logFailure, WebError } from '../../request/problem.ts'
import { Form } from '../../pages/form.tsx'
import { adminPage, type AdminFormContext } from '../common/admin-page.tsx'
import { Notice } from '../common/components.tsx'
import { Hidden, TextArea } from '../common/field.tsx'
import {
  parseSelections,
  queuePath,
  readView,
  viewPath,
  type QueueView,
} from './moderation-form.ts'

export const replyFormPath: string = `${queuePath}/reply`

/** Spam and deleted comments must be restored first. */
export const acceptsReplies = (status: CommentStatus): boolean =>
  status === 'pending' || status === 'approved'

const formId = 'reply-form'

function ReplyButton({ status, form }: { status: CommentStatus; form?: string }): Child {
  const { approveAndReply } = useAdminMessages().moderation
  const { submit } = useMessages().commentForm
  return (
    <button type="submit" class="strong" form={form}>
      {status === 'pending' ? approveAndReply : submit}
    </button>
  )
}

/** The controls below a comment. They belong to the {@link ReplyForm}, which cannot be nested in the queue's form. */
export function ReplyControls(props: { label: string; view: QueueView; anchor: string }): Child {
  const { label, view, anchor } = props
  return (
    <div class="field reply">
      <label for="body">{label}</label>
      <textarea id="body" name="body" form={formId} required autofocus></textarea>
      <p class="acts">
        <ReplyButton status={view.status} form={formId} />
        <a href={`${viewPath(view)}#${anchor}`}>{useAdminMessages().erasing.cancel}</a>
      </p>
    </div>
  )
}

/** Hidden fields that lead back to the same part of the queue. */
export function ViewFields({ view }: { view: QueueView }): Child {
  return <Hidden status={view.status} find={view.find || undefined} cursor={view.cursor} />
}

/** @param parent - the comment as the moderator saw it, from `encodeSelection`. */
export function ReplyForm(props: { parent: string; view: QueueView; children?: Child }): Child {
  const { parent, view, children } = props
  return (
    <Form id={formId} action={replyFormPath} autocomplete="on">
      <Hidden parent={parent} />
      <ViewFields view={view} />
      {children}
    </Form>
  )
}

interface Rejection {
  readonly status: number
  readonly message: string
}

/**
 * Safe to repeat: the store treats the same text within ten minutes as one comment.
 * @returns the reply's status.
 */
async function storeReply(
  { web, signedIn, locale }: AdminFormContext,
  parent: CommentSelection & { readonly postId: string },
  body: string,
): Promise<CommentStatus | Rejection> {
  const { comments } = web.blog
  const { commentErrors } = locale.messages
  const input = { author: signedIn.displayName, body, parent: parent.id }
  const [invalid] = validateComment(input, locale).values()
  if (invalid !== undefined) return { status: 422, message: invalid }
  const post = await readCommentTarget(web, parent.postId)
  if (typeof post === 'string') return { status: 404, message: commentErrors.notStored }
  await requireCommentsOpen(web, post)
  if (parent.was === 'pending') {
    const approved = await comments.moderate(parent.id, 'approved', signedIn.name, parent)
    if (approved?.status !== 'approved') {
      return { status: 409, message: formatPlural(locale, locale.admin.moderation.changed, 1) }
    }
  }
  const added = await comments.add(parent.postId, input, {
    verdict: holdUnlessOpen('approved', post !== undefined),
    account: signedIn.name,
    postIsKnown: true,
  })
  if (added === undefined) return { status: 404, message: commentErrors.notStored }
  const { status } = added.comment
  return acceptsReplies(status) ? status : { status: 422, message: commentErrors.alreadyDeleted }
}

function toRejection({ web, c, locale }: AdminFormContext, error: unknown): Rejection {
  const { commentErrors, comments } = locale.messages
  const { status, code } = describeError(error).problem
  if (code === 'BLOG_COMMENTS_CLOSED') return { status, message: comments.closed }
  logFailure(web, c, error)
  return { status, message: commentErrors[isStoreOutage(error) ? 'notStoredNow' : 'notStored'] }
}

/** A rejected reply is shown on a page of its own, which needs no read that could fail and lose the text. */
export async function submitReply(context: AdminFormContext): Promise<Response> {
  const { c, form, field, locale } = context
  const view = readView((name) => form.get(name))
  const [parent] = parseSelections([field('parent')], view)
  if (parent?.postId === undefined || !acceptsReplies(view.status)) {
    throw new WebError('BLOG_BAD_PARAMETER', 'Choose a pending or approved comment to reply to.')
  }
  const body = (form.get('body') ?? '').replace(/\r\n?/g, '\n')
  const result = await storeReply(context, { ...parent, postId: parent.postId }, body).catch(
    (error: unknown) => toRejection(context, error),
  )
  if (typeof result === 'string') {
    return c.redirect(`${viewPath(view, { done: 'replied', as: result })}#outcome`, 303)
  }
  return adminPage(context, {
    title: locale.admin.moderation.reply,
    status: result.status,
    children: (
      <ReplyForm parent={field('parent')} view={view}>
        <Notice isBad>{result.message}</Notice>
        <TextArea name="body" label={locale.messages.commentForm.comment} value={body} rows={6} />
        <p class="acts">
          <ReplyButton status={view.status} />
          <a href={viewPath(view)}>{locale.admin.menu.comments.label}</a>
        </p>
      </ReplyForm>
    ),
  })
}
