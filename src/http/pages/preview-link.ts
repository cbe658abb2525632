/**
 * A link by which somebody without an account reads one text before it is published.
 *
 *     /preview/<post id>?key=<day on which it ends, since 1970>.<signature over both>
 *
 * Nothing is stored: every server can check the signature, and the link ends by itself.
 */

import { isSignedBy, signatureOf } from '../request/security.ts'
import { dayMs } from '../../kernel/time-zone.ts'

/** Preview links of unpublished posts are valid for so many days. */
export const previewLinkDays = 7

const purpose = 'preview 1'

export interface PreviewLink {
  readonly path: string
  /** Epoch ms. */
  readonly untilMs: number
}

/** The same link all day long. */
export function previewLink(postId: string, nowMs: number, secret: string): PreviewLink {
  const day = Math.floor(nowMs / dayMs) + previewLinkDays + 1
  const key = `${day}.${signatureOf(purpose, `${postId} ${day}`, secret)}`
  return { path: `/preview/${postId}?key=${key}`, untilMs: day * dayMs }
}

/** @returns when the link ends; undefined where it has ended or its signature is wrong. */
export function openPreviewLink(
  postId: string,
  key: string,
  nowMs: number,
  secret: string,
): number | undefined {
  const [, day = '', signature = ''] = /^(\d{1,9})\.([\w-]{27})$/.exec(key) ?? []
  const untilMs = Number(day) * dayMs
  if (!isSignedBy(signature, purpose, `${postId} ${day}`, secret)) return undefined
  return untilMs > nowMs ? untilMs : undefined
}
