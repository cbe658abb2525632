/** The token in a moderation form that records what the moderator saw: `<text hash>-<status initial><retraction hash>`. */

import { effectiveStatus, textHash } from '../../../buckets/comments/bucket.ts'
import { isRetracted, isStricter } from '../../../buckets/comments/decisions.ts'
import type { CommentStatus, CommentValue } from '../../../buckets/comments/schema.ts'
import { toVersion } from '../../../buckets/displayed-version.ts'

export function toModerationToken(value: CommentValue): string {
  const retraction = isRetracted(value) ? toVersion([value.decisions]) : ''
  return `${textHash(value.text).slice(0, 16)}-${effectiveStatus(value).charAt(0)}${retraction}`
}

/** Whether a decision is about another text, or would reverse a retraction that it has not seen. */
export function isStaleDecision(
  value: CommentValue,
  status: CommentStatus,
  token: string,
): boolean {
  const [seenText, seenState = ''] = token.split('-')
  const [text, state = ''] = toModerationToken(value).split('-')
  if (seenText !== text) return true
  // A different status is checked through `CommentSelection.was`, so that a caller can reuse the token.
  return (
    isStricter(effectiveStatus(value), status) &&
    isRetracted(value) &&
    seenState[0] === state[0] &&
    seenState !== state
  )
}

/** Whether a decision would make the comment more public, although its text or status is none that the user has seen. */
export function reversesUnseenDecision(
  value: CommentValue,
  status: CommentStatus,
  tokens: readonly string[],
): boolean {
  return isStricter(effectiveStatus(value), status) && !tokens.includes(toModerationToken(value))
}
