/**
 * A signed cookie lists the comments that a visitor may still edit, and lets them see their pending comments. It needs
 * no server-side state.
 *
 *     ringpost_own=<comment id>-<until, s since 1970, base 36>[.<id>-<until> …].<signature>
 *
 * The cookie bypasses the page cache, so it is scoped to one post and expires with the edit window.
 *
 * Invariant: resubmitting someone else's comment does not grant the right to edit it. Duplicates are detected by author
 * and body, which are public. The sender is identified by the form's idempotency key or, without one, by IP address,
 * user agent and email address.
 */

import type { Context } from 'hono'
import { generateCookie } from 'hono/cookie'

import type { CommentVisitor } from '../../../../buckets/comments/schema.ts'
import { shortHash } from '../../../common/encoding/ids.ts'
import { createLruCache } from '../../../common/concurrency/promise-cache.ts'
import type { CommentInput, CommentView } from '../../../store/blog/blog.ts'
import { commentAnchor } from '../urls/links.ts'
import type { AppContext } from '../context/app-context.ts'
import { cookieOptions, readCookie, usesHttps } from '../request/cookies.ts'
import type { Env } from '../request/env.ts'
import { verifySignature, createSignature } from '../request/security.ts'
import type { EditableComment, CommentOutcome, VisitorState } from './comment-section.tsx'

/** Cache of senders of new comments, to recognise repeated requests. */
const commentSendersMax = 10_000
/** An author may change or delete a comment for this long. */
export const commentEditMs = 600_000
/** The maximum number of comments in the cookie. The newest are kept. */
export const ownCommentsMax = 8

export interface OwnComment {
  readonly id: string
  /** The end of the edit window, in epoch ms rounded to seconds. */
  readonly untilMs: number
}

const cookieName = 'ringpost_own'
const purpose = 'own comments'
/** A longer cookie is not ours and is not parsed. */
const cookieCharsMax = 64 * (ownCommentsMax + 1)

function parseEntry(text: string): OwnComment | undefined {
  const [, id, until] = /^([0-9A-Z]{26})-([0-9a-z]{1,8})$/.exec(text) ?? []
  if (id === undefined || until === undefined) return undefined
  return { id, untilMs: Number.parseInt(until, 36) * 1_000 }
}

/** @returns the comments that are still editable, or none if the signature is invalid. */
export function readOwnComments(
  cookie: string | undefined,
  nowMs: number,
  secret: string,
): readonly OwnComment[] {
  const found = readCookie(cookie, cookieName)
  if (found === undefined || found.length > cookieCharsMax) return []
  const at = found.lastIndexOf('.')
  const listed = found.slice(0, Math.max(0, at))
  if (!verifySignature(found.slice(at + 1), purpose, listed, secret)) return []
  return listed
    .split('.')
    .flatMap((entry) => parseEntry(entry) ?? [])
    .filter(({ untilMs }) => untilMs > nowMs)
}

/**
 * Builds the `Set-Cookie` value. An empty list expires the cookie.
 * @param options.path - the post's path.
 */
export function ownCommentsCookie(
  own: readonly OwnComment[],
  options: {
    readonly path: string
    readonly isHttps: boolean
    readonly nowMs: number
    readonly secret: string
  },
): string {
  const newest = own.slice(-ownCommentsMax)
  const listed = newest
    .map(({ id, untilMs }) => `${id}-${(untilMs / 1_000).toString(36)}`)
    .join('.')
  const untilMs = newest.reduce((max, entry) => Math.max(max, entry.untilMs), 0)
  const seconds = Math.max(0, Math.ceil((untilMs - options.nowMs) / 1_000))
  const value = listed === '' ? '' : `${listed}.${createSignature(purpose, listed, options.secret)}`
  return generateCookie(cookieName, value, cookieOptions({ ...options, seconds }))
}

/** Returns the end of the edit window. Resubmitting the comment does not extend it. */
export function editableUntilMs(createdAt: string, nowMs: number): number {
  // `createdAt` may come from a server whose clock is ahead.
  const fromMs = Math.min(Date.parse(createdAt), nowMs)
  return Math.floor((fromMs + commentEditMs) / 1_000) * 1_000
}

/** Distinguishes a comment's original sender from someone who copied it. */
type Sender = Pick<CommentVisitor, 'address' | 'userAgent'> & { readonly email: string }

/** Remembers who sent which comment first, for double clicks and retries. In bounded memory only. */
export interface Senders {
  /** Records the sender. Call it only for a new or possibly unsaved comment, which nobody can have copied yet. */
  note(postId: string, content: CommentInput, sender: Sender): void
  /** Whether this sender was the first, as far as is known. */
  isFirst(postId: string, content: CommentInput, sender: Sender): boolean
}

export function createSenders(): Senders {
  const firstSenders = createLruCache<string>(commentSendersMax)
  const commentHash = (
    postId: string,
    { author, body, parent, email, url }: CommentInput,
  ): string => shortHash(JSON.stringify([postId, author, body, parent, email, url]))
  const senderHash = ({ address, userAgent, email }: Sender): string =>
    shortHash(JSON.stringify([address, userAgent, email]))
  return {
    note(postId, content, sender) {
      const key = commentHash(postId, content)
      if (!firstSenders.has(key)) firstSenders.set(key, senderHash(sender))
    },
    isFirst: (postId, content, sender) =>
      firstSenders.get(commentHash(postId, content)) === senderHash(sender),
  }
}

// After submitting or editing a comment, the visitor is redirected to the post, which shows the outcome.

/**
 * @param path - the post's path.
 * @param own - the comments for the cookie. Undefined leaves the cookie unchanged.
 */
export function redirectToPost(
  web: AppContext,
  c: Context<Env>,
  path: string,
  to: string,
  own: readonly OwnComment[] | undefined,
): Response {
  const headers = new Headers({ 'cache-control': 'private, no-store', location: path + to })
  if (own !== undefined) {
    const cookie = ownCommentsCookie(own, {
      path,
      isHttps: usesHttps(c.req.raw, web.links),
      nowMs: web.clock.nowMs(),
      secret: web.config.secret,
    })
    headers.append('set-cookie', cookie)
  }
  return new Response(null, { status: 303, headers })
}

/** Returns the redirect's query and fragment. Spam appears as held, so spammers learn nothing. */
export function redirectAfterComment(comment: CommentView | undefined): string {
  if (comment?.status !== 'approved') return '?comment=held#comment-notice'
  return `?comment=shown#${commentAnchor(comment.id)}`
}

/** @param accepted - undefined if the comment was discarded. The response still looks like a success. */
export function acknowledgeComment(
  web: AppContext,
  c: Context<Env>,
  path: string,
  accepted: { readonly comment: CommentView; readonly isOwn: boolean } | undefined,
): Response {
  const to = redirectAfterComment(accepted?.comment)
  if (accepted?.isOwn !== true) return redirectToPost(web, c, path, to, undefined)
  const nowMs = web.clock.nowMs()
  const { id, createdAt } = accepted.comment
  const untilMs = editableUntilMs(createdAt, nowMs)
  const others = readOwnComments(c.req.header('cookie'), nowMs, web.config.secret)
  const own = [...others.filter((entry) => entry.id !== id), { id, untilMs }]
  return redirectToPost(web, c, path, to, own)
}

const outcomes: readonly CommentOutcome[] = ['held', 'shown', 'deleted']

/** The visitor's comments on a post, without deleted ones and those that cannot be read now. */
async function loadEditableComments(
  web: AppContext,
  c: Context<Env>,
  postId: string,
): Promise<readonly EditableComment[]> {
  const listed = readOwnComments(c.req.header('cookie'), web.clock.nowMs(), web.config.secret)
  const read = await Promise.all(
    listed.map(async ({ id, untilMs }) => {
      const comment = await web.blog.comments.read(id, postId).catch(() => undefined)
      const isShown = comment !== undefined && comment.status !== 'deleted'
      return isShown ? [{ comment, untilMs }] : []
    }),
  )
  return read.flat()
}

/**
 * Reads the visitor-specific state from the query and cookies.
 * @returns undefined if the public page applies.
 */
export async function readVisitorState(
  web: AppContext,
  c: Context<Env>,
  postId: string,
): Promise<VisitorState | undefined> {
  const { reply: replyTo, comments: commentsAfter, comment } = c.req.query()
  const requestedOutcome = outcomes.find((entry) => entry === comment)
  const [own, writer] = await Promise.all([
    loadEditableComments(web, c, postId),
    web.writer(c.req.raw.headers),
  ])
  // The URL may still contain `held` after the comment has been approved.
  const isDecided = own.length > 0 && own.every((entry) => entry.comment.status === 'approved')
  const sent = requestedOutcome === 'held' && isDecided ? undefined : requestedOutcome
  const hasNoParameters = [replyTo, commentsAfter, sent].every((entry) => entry === undefined)
  if (hasNoParameters && own.length === 0 && writer === undefined) return undefined
  return { own, replyTo, commentsAfter, sent, writer: writer?.displayName }
}
