/** Handles comment submissions. Every error page includes the submitted text. */

import type { Context } from 'hono'

import { isPublic } from '../../../../buckets/posts/fields/post-fields.ts'
import { isSlug } from '../../../../buckets/names.ts'
import {
  ignoreStoreError,
  InvalidInputError,
  ProvisionalAbsenceError,
} from '../../../common/errors.ts'
import { limits } from '../../../common/limits.ts'
import type { CommentView, PostView, ReadTuning } from '../../../store/blog/blog.ts'
import { holdUnlessOpen } from '../../../store/blog/input/comment-target.ts'
import { withHeaders, type Page } from '../cache/cached-page.ts'
import {
  deriveIdempotencyKey,
  parseCommentDraft,
  localiseCommentErrors,
  validateCommentDraft,
  toCommentInput,
  isHoneypotFilled,
  buildCommentPreview,
} from '../comments/comment-draft.ts'
import { CommentForm, type CommentDraft } from '../comments/comment-form.tsx'
import type { VisitorState } from '../comments/comment-section.tsx'
import { acknowledgeComment, readVisitorState, type Senders } from '../comments/own-comments.ts'
import {
  classifyStamp,
  createFormStamp,
  mayBePublicElsewhere,
  readCommentTarget,
  requireCommentsOpen,
  reuseOrCreateStamp,
  signPostId,
  verifyTicket,
} from '../comments/admission.ts'
import { postPath } from '../urls/links.ts'
import type { AppContext, Writer } from '../context/app-context.ts'
import { formatPlural } from '../i18n/locale.ts'
import type { Messages } from '../i18n/messages.ts'
import { errorPage, messagePage, UnsavedText } from '../pages/error-pages.tsx'
import { postPage } from '../pages/post.tsx'
import type { Env } from '../request/env.ts'
import { describeError, requireFound, WebError, logFailure } from '../request/problem.ts'
import { readForm } from '../request/read-body.ts'
import { checkSameSite } from '../request/security.ts'
import { identifySender, type CommentRateLimits, type RateLimit } from '../request/sender.ts'

type CommentSubmission = Awaited<ReturnType<typeof readSubmission>>

async function readSubmission(web: AppContext, c: Context<Env>, writer: Writer | undefined) {
  const form = await readForm(c, limits.formBytesMax)
  const slug = c.req.param('slug') ?? ''
  const draft = parseCommentDraft(form)
  return {
    web,
    c,
    slug,
    path: postPath({ slug, kind: 'post' }),
    sender: identifySender(c, web.config.trustProxy),
    draft: writer === undefined ? draft : withAccountIdentity(draft, writer),
    writer,
    /** The post id from a valid ticket. */
    knownId: verifyTicket(form.get('ticket') ?? '', web.config.secret),
    isHoneypotFilled: isHoneypotFilled(form),
    isPreview: form.has('preview'),
  }
}

/** A signed-in user comments under their display name and gets no reply notifications. */
function withAccountIdentity(draft: CommentDraft, { displayName }: Writer): CommentDraft {
  return { ...draft, author: displayName, email: '', url: '', wantsAnswers: false }
}

/** The errors, status and headers of a redisplayed form. */
interface FormState extends Pick<VisitorState, 'errors' | 'status'> {
  readonly headers?: Page['headers']
}

function buildPreview(
  { web, draft, isPreview }: CommentSubmission,
  { errors }: FormState,
): CommentView | undefined {
  return isPreview && errors === undefined ? buildCommentPreview(draft, web.clock) : undefined
}

/** Shows the post with the submitted form, or only the form if the post is unreadable. */
async function redisplayForm(
  submission: CommentSubmission,
  formState: FormState,
): Promise<Response> {
  const { web, c, draft } = submission
  const { headers = {}, ...rest } = formState
  try {
    const post = await requirePublicPost(submission)
    const visitorState = await readVisitorState(web, c, post.id)
    const visitor = {
      ...visitorState,
      ...rest,
      preview: buildPreview(submission, formState),
      draft,
    }
    const page = await postPage(web, post, visitor)
    return await web.pages.privately(c, withHeaders(page, headers))
  } catch (error) {
    return showFormOnly(submission, formState, error)
  }
}

/** A status in `formState` is the outcome of the submission, so a failure to render the post does not replace it. */
async function showFormOnly(
  submission: CommentSubmission,
  formState: FormState,
  error: unknown,
): Promise<Response> {
  const { web, c, path, draft, knownId } = submission
  logFailure(web, c, error)
  if (error instanceof WebError && isFinal(error)) {
    return web.pages.privately(c, errorPage(web, error, <UnsavedText text={draft.body} />))
  }
  const { secret } = web.config
  const stamp = knownId && reuseOrCreateStamp(draft.stamp, knownId, web.clock.nowMs(), secret)
  const form = (
    <CommentForm
      action={`${path}/comments`}
      ticket={knownId === undefined ? '' : signPostId(knownId, secret)}
      draft={{ ...draft, stamp: stamp ?? '' }}
      errors={formState.errors}
      preview={buildPreview(submission, formState)}
      sendsMail={web.config.sendsMail === true}
      cancel={path}
    />
  )
  const { status, headers = {} } = formState
  if (status === undefined) return web.pages.privately(c, errorPage(web, error, form))
  const title = web.layoutCache.cached().locale.messages.commentForm.comment
  const page = messagePage(web, { title }, form, { status, dependsOn: [], isCacheable: false })
  return web.pages.privately(c, withHeaders(page, headers))
}

/** Whether a retry cannot succeed. */
const isFinal = ({ code }: WebError): boolean =>
  code === 'BLOG_GONE' || code === 'BLOG_NOT_FOUND' || code === 'BLOG_COMMENTS_CLOSED'

/** @throws WebError BLOG_GONE, BLOG_NOT_FOUND; ProvisionalAbsenceError */
async function requirePublicPost({ web, slug }: CommentSubmission): Promise<PostView> {
  const found = isSlug(slug) ? await web.blog.posts.bySlug(slug) : undefined
  if (found?.kind === 'gone') throw new WebError('BLOG_GONE')
  if (found?.kind === 'post' && isPublic(found.post, web.clock.nowMs())) return found.post
  if (found && mayBePublicElsewhere(web)) throw new ProvisionalAbsenceError('post', slug)
  throw new WebError('BLOG_NOT_FOUND')
}

interface Target {
  readonly postId: string
  readonly isReadable: boolean
}

/** @throws WebError BLOG_GONE, BLOG_NOT_FOUND, BLOG_COMMENTS_CLOSED */
async function findPost(submission: CommentSubmission): Promise<Target> {
  const { web, knownId } = submission
  if (knownId === undefined) {
    const post = await requirePublicPost(submission)
    await requireCommentsOpen(web, post)
    return { postId: post.id, isReadable: true }
  }
  const admit = async (tuning?: ReadTuning): Promise<Target> => {
    const post = await readCommentTarget(web, knownId, tuning)
    if (post === 'gone') throw new WebError('BLOG_GONE')
    if (post === 'hidden') throw new WebError('BLOG_NOT_FOUND')
    await requireCommentsOpen(web, post)
    return { postId: knownId, isReadable: post !== undefined }
  }
  // A cached post is enough to accept a comment but not to reject one: another server may just have opened comments.
  return admit({ unchangedSinceMs: web.blog.changes.unchangedSinceMs('post') }).catch(() => admit())
}

/** @returns undefined if the spam check discarded the comment. */
async function storeComment(
  submission: CommentSubmission,
  { postId, isReadable }: Target,
  senders: Senders,
) {
  const { web, path, draft } = submission
  const input = toCommentInput(draft)
  const stamp = classifyStamp(draft.stamp, postId, web.clock.nowMs(), web.config.secret)
  const { verdict, ...moderation } =
    submission.writer === undefined
      ? await web.spam.judge(input, {
          ...submission.sender,
          postId,
          permalink: web.links.absolute(path),
          traps: { honeypot: submission.isHoneypotFilled, stamp },
        })
      : { verdict: 'approved' as const, account: submission.writer.name }
  if (verdict === 'discard') return undefined
  const options = {
    ...moderation,
    verdict: holdUnlessOpen(verdict, isReadable),
    wantsAnswers: draft.wantsAnswers ?? false,
    postIsKnown: true,
    listsHeldLater: true,
  }
  const { comments } = web.blog
  const idempotencyKey = deriveIdempotencyKey(draft, web.config.secret)
  if (idempotencyKey !== undefined) {
    const { comment, changed } = requireFound(
      await comments.add(postId, input, { ...options, idempotencyKey, keyKind: 'form' }),
    )
    // The key proves ownership only of the comment stored under it, not of one that matched by content.
    const own = changed
      ? comment
      : await comments.withKey(postId, idempotencyKey).catch(ignoreStoreError)
    return { comment, isOwn: own?.id === comment.id }
  }
  const sender = { ...submission.sender, email: draft.email }
  try {
    const added = requireFound(await comments.add(postId, input, options))
    if (added.changed) senders.note(postId, draft, sender)
    // Only the original sender may edit the comment.
    const isOwn = added.changed || senders.isFirst(postId, draft, sender)
    return { comment: added.comment, isOwn }
  } catch (error) {
    if (describeError(error).problem.status >= 500) senders.note(postId, draft, sender)
    throw error
  }
}

function notStored(error: unknown, { commentErrors }: Messages): string {
  const { status } = describeError(error).problem
  return status < 500 ? commentErrors.notStored : commentErrors.notStoredNow
}

/** Over the rate limit, only the form is shown, because rendering the post is the cost being limited. */
function showPreview(submission: CommentSubmission, previews: RateLimit): Promise<Response> {
  const wait = previews.take(submission.sender.addressGroup)
  if (wait === 0) return redisplayForm(submission, {})
  const { locale } = submission.web.layoutCache.cached()
  const message = formatPlural(locale, locale.messages.commentErrors.tooManyPreviews, wait)
  const rejection = new WebError('BLOG_TOO_MANY_REQUESTS', message, { 'retry-after': String(wait) })
  return showFormOnly(submission, { errors: new Map([['form', message]]) }, rejection)
}

export async function receiveComment(
  web: AppContext,
  c: Context<Env>,
  rateLimits: CommentRateLimits,
  senders: Senders,
): Promise<Response> {
  const { headers: requestHeaders } = c.req.raw
  checkSameSite(requestHeaders, web.links)
  const writer = await web.writer(requestHeaders)
  // defence: signed-in-comment-csrf
  checkSameSite(requestHeaders, web.links, { withRights: writer !== undefined })
  const submission = await readSubmission(web, c, writer)
  const { locale } = web.layoutCache.cached()
  const errors = validateCommentDraft(submission.draft, locale)
  if (errors.size > 0) {
    // Bots get the normal success response, so they learn nothing.
    if (submission.isHoneypotFilled) return acknowledgeComment(web, c, submission.path, undefined)
    return redisplayForm(submission, { errors, status: 422 })
  }
  if (submission.isPreview) return showPreview(submission, rateLimits.previews)
  const fail = (error: unknown): Promise<Response> =>
    showFormOnly(
      submission,
      { errors: new Map([['form', notStored(error, locale.messages)]]) },
      error,
    )
  // A comment on a post that does not exist does not count towards the limit.
  const target = await findPost(submission).catch(fail)
  if (target instanceof Response) return target
  const { addressGroup } = submission.sender
  const wait = writer === undefined ? rateLimits.comments.take(addressGroup) : 0
  if (wait > 0) {
    const message = formatPlural(locale, locale.messages.commentErrors.tooManyComments, wait)
    const headers = { 'retry-after': String(wait) }
    return redisplayForm(submission, { errors: new Map([['form', message]]), status: 429, headers })
  }
  try {
    const accepted = await storeComment(submission, target, senders)
    if (accepted?.comment.status === 'deleted') {
      // A resubmission does not restore a deleted comment.
      const errors = new Map([['body', locale.messages.commentErrors.alreadyDeleted]])
      return await redisplayForm(submission, { errors, status: 422 })
    }
    return acknowledgeComment(web, c, submission.path, accepted)
  } catch (error) {
    if (error instanceof InvalidInputError) {
      return redisplayForm(submission, {
        errors: localiseCommentErrors(error, locale),
        status: 422,
      })
    }
    // A retry after a server error does not count towards the rate limit.
    if (describeError(error).problem.status >= 500) rateLimits.comments.refund(addressGroup)
    return fail(error)
  }
}

/** Issues a signed timestamp to the page's script, for the post in the ticket. */
export function handleStampRequest(web: AppContext, c: Context<Env>): Response {
  const { secret } = web.config
  const postId = requireFound(verifyTicket(c.req.query('ticket') ?? '', secret))
  return new Response(createFormStamp(postId, web.clock.nowMs(), secret), {
    headers: { 'content-type': 'text/plain; charset=utf-8', 'cache-control': 'private, no-store' },
  })
}
