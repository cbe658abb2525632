/**
 * Whether a comment is taken: its post is public and open, and its form carries a signed ticket and stamp.
 *
 * The ticket is the post's id. It proves that this site showed the post, so that a comment is taken even while
 * the post cannot be read. It is the same for every visitor, so that the page can be cached.
 */

import type { CommentStamp } from '../../../buckets/comments/schema.ts'
import { isPublic } from '../../../buckets/post-fields.ts'
import { StoreError } from '../../kernel/errors.ts'
import { dayMs } from '../../kernel/time-zone.ts'
import type { PostView, ReadTuning, SiteSettings } from '../../store/blog/blog.ts'
import type { Web } from '../context/app-context.ts'
import { WebError } from '../request/problem.ts'
import { isSignedBy, signatureOf } from '../request/security.ts'

/** A comment that is sent sooner after the form was first used comes from a program. */
export const commentStampMsMin = 3_000
/** A comment form is valid for this long. */
export const commentStampMsMax = 86_400_000

const ofTicket = 'comment on'

export function signPostId(postId: string, secret: string): string {
  return `${postId}.${signatureOf(ofTicket, postId, secret)}`
}

/** @returns the post id; undefined where the signature is wrong. */
export function openTicket(ticket: string, secret: string): string | undefined {
  const [postId = '', signed = ''] = ticket.split('.')
  return postId !== '' && isSignedBy(signed, ofTicket, postId, secret) ? postId : undefined
}

const ofStamp = 'comment form opened on'

const signedText = (postId: string, time: string): string => `${postId} at ${time}`

/**
 * A signed time that shows how long somebody had the comment form open. Pages for one visitor carry it in the form (a
 * preview, a reply, a form with errors); on cached pages the script asks for it when the form is first used. People take
 * longer than a few seconds; a program that sends the form of a cached page has no stamp.
 *
 *     <ms since 1970, base 36>.<signature over it and the post's id>
 *
 * Invariant: no cached page holds a stamp. A comment is never refused for its stamp, only held for a moderator.
 */
export function makeStamp(postId: string, nowMs: number, secret: string): string {
  const time = nowMs.toString(36)
  return `${time}.${signatureOf(ofStamp, signedText(postId, time), secret)}`
}

/** @param postId - of the post that the form belongs to: a stamp of another post is forged. */
export function judgeStamp(
  stamp: string,
  postId: string,
  nowMs: number,
  secret: string,
): Exclude<CommentStamp, 'exempt'> {
  if (stamp === '') return 'absent'
  const [time = '', signed = '', ...rest] = stamp.split('.')
  if (rest.length > 0 || !/^[0-9a-z]{1,10}$/.test(time)) return 'forged'
  if (!isSignedBy(signed, ofStamp, signedText(postId, time), secret)) return 'forged'
  const ageMs = nowMs - Number.parseInt(time, 36)
  // May be negative: another server's clock can be a little ahead.
  if (ageMs < commentStampMsMin) return 'young'
  return ageMs > commentStampMsMax ? 'old' : 'good'
}

/** The stamp for a form that is shown again: the one that came with it, as long as that is valid. */
export function keepStamp(stamp: string, postId: string, nowMs: number, secret: string): string {
  const state = judgeStamp(stamp, postId, nowMs, secret)
  return state === 'good' || state === 'young' ? stamp : makeStamp(postId, nowMs, secret)
}

/** undefined: the post cannot be read just now, so only the settings can close its comments. */
type Commented = Pick<PostView, 'commentsClosed' | 'publishedAt'> | undefined

export function areClosed(settings: SiteSettings, post: Commented, nowMs: number): boolean {
  if (settings.comments === 'closed' || post?.commentsClosed === true) return true
  if (settings.commentDays === null || post?.publishedAt == null) return false
  return nowMs >= Date.parse(post.publishedAt) + settings.commentDays * dayMs
}

/** @throws WebError BLOG_COMMENTS_CLOSED */
export async function demandOpen(web: Web, post: Commented): Promise<void> {
  const settings = await web.frames.settings()
  if (areClosed(settings, post, web.clock.nowMs())) throw new WebError('BLOG_COMMENTS_CLOSED')
}

/**
 * @returns `gone` if it is deleted, `hidden` if it is not published; undefined while it cannot be read: comments are taken all
 *   the same.
 */
export async function commentedPost(
  web: Web,
  postId: string,
  tuning?: ReadTuning,
): Promise<PostView | 'gone' | 'hidden' | undefined> {
  try {
    const post = await web.blog.posts.read(postId, tuning)
    if (post === undefined || post.status === 'deleted') return 'gone'
    return isPublic(post, web.clock.nowMs()) ? post : 'hidden'
  } catch (error) {
    if (error instanceof StoreError) return undefined
    throw error
  }
}
