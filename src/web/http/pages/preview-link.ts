/**
 * Signed links that let someone without an account read an unpublished post.
 *
 *     /preview/<post id>?key=<expiry in days since 1970>.<signature of both>
 *
 * They are stateless: any server can verify them, and they expire automatically.
 */

import { verifySignature, createSignature } from '../request/security.ts'
import { dayMs } from '../../../common/time-zone.ts'

export const previewLinkDays = 7

const purpose = 'preview 1'

export interface PreviewLink {
  readonly path: string
  /** Epoch ms. */
  readonly untilMs: number
}

/** Returns the same link throughout a UTC day. */
export function previewLink(postId: string, nowMs: number, secret: string): PreviewLink {
  const day = Math.floor(nowMs / dayMs) + previewLinkDays + 1
  const key = `${day}.${createSignature(purpose, `${postId} ${day}`, secret)}`
  return { path: `/preview/${postId}?key=${key}`, untilMs: day * dayMs }
}

/** @returns the expiry time, or undefined if the link is expired or invalid. */
export function verifyPreviewLink(
  postId: string,
  key: string,
  nowMs: number,
  secret: string,
): number | undefined {
  const [, day = '', signature = ''] = /^(\d{1,9})\.([\w-]{27})$/.exec(key) ?? []
  const untilMs = Number(day) * dayMs
  if (!verifySignature(signature, purpose, `${postId} ${day}`, secret)) return undefined
  return untilMs > nowMs ? untilMs : undefined
}
