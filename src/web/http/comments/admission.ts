/**
 * Checks for accepting a comment: the post is public and open, and the form has a signed ticket and timestamp.
 *
 * The ticket is the signed post id. It proves that this site showed the post, so a comment can be accepted while the
 * post is unreadable. It is the same for every visitor, so the page can be cached.
 */

import type { CommentStamp } from '../../../../buckets/comments/schema.ts'
import { StoreError } from '../../../common/errors.ts'
import { dayMs } from '../../../common/time/time-zone.ts'
import type { PostView, ReadTuning, SiteSettings } from '../../../store/blog/blog.ts'
import { classifyCommentTarget } from '../../../store/blog/input/comment-target.ts'
import type { AppContext } from '../context/app-context.ts'
import { WebError } from '../request/problem.ts'
import { verifySignature, createSignature } from '../request/security.ts'

/** A comment submitted sooner than this after the form was first used is assumed to come from a bot. */
export const commentStampMsMin = 3_000
/** A comment form is valid for this long. */
export const commentStampMsMax = 86_400_000

const ticketPurpose = 'comment on'

export function signPostId(postId: string, secret: string): string {
  return `${postId}.${createSignature(ticketPurpose, postId, secret)}`
}

/** @returns the post id, or undefined if the signature is invalid. */
export function verifyTicket(ticket: string, secret: string): string | undefined {
  const [postId = '', signature = ''] = ticket.split('.')
  return postId !== '' && verifySignature(signature, ticketPurpose, postId, secret)
    ? postId
    : undefined
}

const stampPurpose = 'comment form opened on'

const signedText = (postId: string, time: string): string => `${postId} at ${time}`

/**
 * Creates a signed timestamp (the `stamp` field) that shows how long the comment form was open. Personalised pages
 * include it in the form. On cached pages, the script fetches it when the form is first used. People take more than a
 * few seconds, and a bot that submits the cached form has no stamp.
 *
 *     <ms since 1970, base 36>.<signature over it and the post's id>
 *
 * Invariants: no cached page contains a stamp. A bad stamp holds a comment for moderation but never rejects it.
 */
export function createFormStamp(postId: string, nowMs: number, secret: string): string {
  const time = nowMs.toString(36)
  return `${time}.${createSignature(stampPurpose, signedText(postId, time), secret)}`
}

/** @param postId - the form's post. A stamp for another post counts as forged. */
export function classifyStamp(
  stamp: string,
  postId: string,
  nowMs: number,
  secret: string,
): Exclude<CommentStamp, 'exempt'> {
  if (stamp === '') return 'absent'
  const [time = '', signature = '', ...rest] = stamp.split('.')
  if (rest.length > 0 || !/^[0-9a-z]{1,10}$/.test(time)) return 'forged'
  if (!verifySignature(signature, stampPurpose, signedText(postId, time), secret)) return 'forged'
  const ageMs = nowMs - Number.parseInt(time, 36)
  // May be negative: another server's clock can be a little ahead.
  if (ageMs < commentStampMsMin) return 'young'
  return ageMs > commentStampMsMax ? 'old' : 'good'
}

/** Returns the signed timestamp for a redisplayed form: the submitted one if it is still valid, otherwise a new one. */
export function reuseOrCreateStamp(
  stamp: string,
  postId: string,
  nowMs: number,
  secret: string,
): string {
  const state = classifyStamp(stamp, postId, nowMs, secret)
  return state === 'good' || state === 'young' ? stamp : createFormStamp(postId, nowMs, secret)
}

/** Undefined while the post is unreadable. Only the site settings can close its comments then. */
type CommentTarget = Pick<PostView, 'commentsClosed' | 'publishedAt'> | undefined

export function areCommentsClosed(
  settings: SiteSettings,
  post: CommentTarget,
  nowMs: number,
): boolean {
  if (settings.comments === 'closed' || post?.commentsClosed === true) return true
  if (settings.commentDays === null || post?.publishedAt == null) return false
  return nowMs >= Date.parse(post.publishedAt) + settings.commentDays * dayMs
}

/** @throws WebError BLOG_COMMENTS_CLOSED */
export async function requireCommentsOpen(web: AppContext, post: CommentTarget): Promise<void> {
  const settings = await web.layoutCache.settings()
  if (areCommentsClosed(settings, post, web.clock.nowMs()))
    throw new WebError('BLOG_COMMENTS_CLOSED')
}

/** Whether a URL without a public post may have one on nodes that are unreachable or awaiting handoff. */
export function mayBePublicElsewhere({ blog }: AppContext): boolean {
  return !blog.ring.state().isSettled
}

/** Reads the post for `classifyCommentTarget`. An unreadable post is treated like one that may be stale. */
export async function readCommentTarget(
  web: AppContext,
  postId: string,
  tuning?: ReadTuning,
): Promise<PostView | 'gone' | 'hidden' | undefined> {
  try {
    const post = await web.blog.posts.read(postId, tuning)
    return classifyCommentTarget(post, web.clock.nowMs(), web.blog.ring.state())
  } catch (error) {
    if (error instanceof StoreError) return undefined
    throw error
  }
}

export async function isKnownToBeOpen(web: AppContext, postId: string): Promise<boolean> {
  const post = await readCommentTarget(web, postId)
  if (typeof post !== 'object') return false
  return !areCommentsClosed(await web.layoutCache.settings(), post, web.clock.nowMs())
}
