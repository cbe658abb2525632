/** Handles comment submissions. Every error page includes the submitted text. */

import type { Context } from 'hono'

import { isPublic } from '../../../buckets/post-fields.ts'
import { isSlug } from '../../../buckets/names.ts'
import { InvalidInputError } from '../../kernel/errors.ts'
import { limits } from '../../kernel/limits.ts'
import type { CommentView, PostView, ReadTuning } from '../../store/blog/blog.ts'
import { withHeaders, type Page } from '../cache/cached-page.ts'
import {
  draftOf,
  faultWords,
  faultsOfDraft,
  inputOf,
  isHoneypotFilled,
  previewOf,
} from '../comments/comment-draft.ts'
import { CommentForm, type CommentDraft } from '../comments/comment-form.tsx'
import type { Visit } from '../comments/comment-section.tsx'
import { thanks, visitOf, type Senders } from '../comments/own-comments.ts'
import {
  demandOpen,
  judgeStamp,
  keepStamp,
  makeStamp,
  openTicket,
  signPostId,
  commentedPost,
} from '../comments/admission.ts'
import { postPath } from '../urls/links.ts'
import type { Web, Writer } from '../context/app-context.ts'
import { counted } from '../words/speech.ts'
import type { Words } from '../words/words.ts'
import { errorPage, NotSaved } from '../pages/error-pages.tsx'
import { postPage } from '../pages/post.tsx'
import type { Env } from '../request/env.ts'
import { describeError, existing, WebError, logFailure } from '../request/problem.ts'
import { readForm } from '../request/read-body.ts'
import { checkSameSite } from '../request/security.ts'
import { senderOf, type CommentBudgets, type RateLimit } from '../request/sender.ts'

type CommentSubmission = Awaited<ReturnType<typeof readSent>>

async function readSent(web: Web, c: Context<Env>, writer: Writer | undefined) {
  const form = await readForm(c, limits.formBytesMax)
  const slug = c.req.param('slug') ?? ''
  const draft = draftOf(form)
  return {
    web,
    c,
    slug,
    path: postPath({ slug, kind: 'post' }),
    sender: senderOf(c, web.config.trustProxy),
    draft: writer === undefined ? draft : draftOfWriter(draft, writer),
    writer,
    /** The post id from a valid ticket. */
    knownId: openTicket(form.get('ticket') ?? '', web.config.secret),
    isHoneypotFilled: isHoneypotFilled(form),
    isPreview: form.has('preview'),
  }
}

/** A signed-in user comments under their display name and gets no reply notifications. */
function draftOfWriter(draft: CommentDraft, { displayName }: Writer): CommentDraft {
  return { ...draft, author: displayName, email: '', url: '', wantsAnswers: false }
}

/** The errors, status and headers of a redisplayed form. */
interface Again extends Pick<Visit, 'errors' | 'status'> {
  readonly headers?: Page['headers']
}

function previewIn(
  { web, draft, isPreview }: CommentSubmission,
  { errors }: Again,
): CommentView | undefined {
  return isPreview && errors === undefined ? previewOf(draft, web.clock) : undefined
}

/** Shows the post with the submitted form, or only the form if the post is unreadable. */
async function showAgain(sent: CommentSubmission, again: Again): Promise<Response> {
  const { web, c, draft } = sent
  const { headers = {}, ...rest } = again
  try {
    const post = await postAt(sent)
    const usual = await visitOf(web, c, post.id)
    const visit = { ...usual, ...rest, preview: previewIn(sent, again), draft }
    const page = await postPage(web, post, visit)
    return await web.pages.privately(c, withHeaders(page, headers))
  } catch (reading) {
    return formAlone(sent, again, reading)
  }
}

async function formAlone(sent: CommentSubmission, again: Again, error: unknown): Promise<Response> {
  const { web, c, path, draft, knownId } = sent
  logFailure(web, c, error)
  if (error instanceof WebError && isFinal(error)) {
    return web.pages.privately(c, errorPage(web, error, <NotSaved typed={draft.body} />))
  }
  const { secret } = web.config
  const stamp = knownId && keepStamp(draft.stamp, knownId, web.clock.nowMs(), secret)
  const form = (
    <CommentForm
      action={`${path}/comments`}
      ticket={knownId === undefined ? '' : signPostId(knownId, secret)}
      draft={{ ...draft, stamp: stamp ?? '' }}
      errors={again.errors}
      preview={previewIn(sent, again)}
      sendsMail={web.config.sendsMail === true}
      cancel={path}
    />
  )
  return web.pages.privately(c, errorPage(web, error, form))
}

/** Whether a retry cannot succeed. */
const isFinal = ({ code }: WebError): boolean =>
  code === 'BLOG_GONE' || code === 'BLOG_NOT_FOUND' || code === 'BLOG_COMMENTS_CLOSED'

/** @throws WebError BLOG_GONE, BLOG_NOT_FOUND */
async function postAt({ web, slug }: CommentSubmission): Promise<PostView> {
  const found = isSlug(slug) ? await web.blog.posts.bySlug(slug) : undefined
  if (found?.kind === 'gone') throw new WebError('BLOG_GONE')
  if (found?.kind !== 'post' || !isPublic(found.post, web.clock.nowMs())) {
    throw new WebError('BLOG_NOT_FOUND')
  }
  return found.post
}

/** @throws WebError BLOG_GONE, BLOG_NOT_FOUND, BLOG_COMMENTS_CLOSED */
async function findPost(sent: CommentSubmission): Promise<string> {
  const { web, knownId } = sent
  if (knownId === undefined) {
    const post = await postAt(sent)
    await demandOpen(web, post)
    return post.id
  }
  const admit = async (tuning?: ReadTuning): Promise<void> => {
    const post = await commentedPost(web, knownId, tuning)
    if (post === 'gone') throw new WebError('BLOG_GONE')
    if (post === 'hidden') throw new WebError('BLOG_NOT_FOUND')
    await demandOpen(web, post)
  }
  // A cached post is enough to accept a comment but not to reject one: another server may just have opened comments.
  await admit({ unchangedSinceMs: web.blog.changes.unchangedSinceMs('post') }).catch(() => admit())
  return knownId
}

/** @returns undefined if the spam check discarded the comment. */
async function takeComment(sent: CommentSubmission, postId: string, senders: Senders) {
  const { web, path, draft } = sent
  const input = inputOf(draft)
  const stamp = judgeStamp(draft.stamp, postId, web.clock.nowMs(), web.config.secret)
  const { verdict, ...judged } =
    sent.writer === undefined
      ? await web.spam.classify(input, {
          ...sent.sender,
          postId,
          permalink: web.links.absolute(path),
          traps: { honeypot: sent.isHoneypotFilled, stamp },
        })
      : { verdict: 'approved' as const, account: sent.writer.name }
  if (verdict === 'discard') return undefined
  const sender = { ...sent.sender, email: draft.email }
  try {
    const { wantsAnswers = false } = draft
    const options = { ...judged, verdict, wantsAnswers, postIsKnown: true, listsHeldLater: true }
    const added = existing(await web.blog.comments.add(postId, input, options))
    if (added.changed) senders.note(postId, draft, sender)
    // Only the original sender may edit the comment.
    const isOwn = added.changed || senders.isFirst(postId, draft, sender)
    return { comment: added.comment, isOwn }
  } catch (error) {
    if (describeError(error).problem.status >= 500) senders.note(postId, draft, sender)
    throw error
  }
}

function notStored(error: unknown, { faults }: Words): string {
  const { status } = describeError(error).problem
  return status < 500 ? faults.notStored : faults.notStoredNow
}

/** Over the rate limit, only the form is shown, because rendering the post is the cost being limited. */
function showPreview(sent: CommentSubmission, previews: RateLimit): Promise<Response> {
  const wait = previews.take(sent.sender.addressGroup)
  if (wait === 0) return showAgain(sent, {})
  const { speech } = sent.web.frames.known()
  const words = counted(speech, speech.words.faults.manyPreviews, wait)
  const refused = new WebError('BLOG_TOO_MANY_REQUESTS', words, { 'retry-after': String(wait) })
  return formAlone(sent, { errors: new Map([['form', words]]) }, refused)
}

export async function receiveComment(
  web: Web,
  c: Context<Env>,
  budgets: CommentBudgets,
  senders: Senders,
): Promise<Response> {
  const { headers: asked } = c.req.raw
  checkSameSite(asked, web.links.origin)
  const writer = await web.writer(asked)
  // defence: foreign-comments-of-accounts
  checkSameSite(asked, web.links.origin, { withRights: writer !== undefined })
  const sent = await readSent(web, c, writer)
  const { speech } = web.frames.known()
  const errors = faultsOfDraft(sent.draft, speech)
  if (errors.size > 0) {
    // Bots get the normal success response, so they learn nothing.
    if (sent.isHoneypotFilled) return thanks(web, c, sent.path, undefined)
    return showAgain(sent, { errors, status: 422 })
  }
  if (sent.isPreview) return showPreview(sent, budgets.previews)
  const fail = (error: unknown): Promise<Response> =>
    formAlone(sent, { errors: new Map([['form', notStored(error, speech.words)]]) }, error)
  // A comment on a post that is not there does not count towards the limit.
  const postId = await findPost(sent).catch(fail)
  if (postId instanceof Response) return postId
  const { addressGroup } = sent.sender
  const wait = writer === undefined ? budgets.comments.take(addressGroup) : 0
  if (wait > 0) {
    const words = counted(speech, speech.words.faults.manyComments, wait)
    const headers = { 'retry-after': String(wait) }
    return showAgain(sent, { errors: new Map([['form', words]]), status: 429, headers })
  }
  try {
    const taken = await takeComment(sent, postId, senders)
    if (taken?.comment.status === 'deleted') {
      // An identical comment within ten minutes is a duplicate, even if the first was deleted.
      const errors = new Map([['body', speech.words.faults.alreadyDeleted]])
      return await showAgain(sent, { errors, status: 422 })
    }
    return thanks(web, c, sent.path, taken)
  } catch (error) {
    if (error instanceof InvalidInputError) {
      return showAgain(sent, { errors: faultWords(error, speech), status: 422 })
    }
    // A retry after a server error does not count towards the rate limit.
    if (describeError(error).problem.status >= 500) budgets.comments.giveBack(addressGroup)
    return fail(error)
  }
}

/** Issues a signed timestamp to the page's script, for the post in the ticket. */
export function answerStamp(web: Web, c: Context<Env>): Response {
  const { secret } = web.config
  const postId = existing(openTicket(c.req.query('ticket') ?? '', secret))
  return new Response(makeStamp(postId, web.clock.nowMs(), secret), {
    headers: { 'content-type': 'text/plain; charset=utf-8', 'cache-control': 'no-store' },
  })
}
