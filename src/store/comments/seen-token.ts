/** The token in a moderation form that records what the moderator saw: `<text hash>-<status initial><retraction hash>`. */

import { hashId } from '../../../buckets/canonical-json.ts'
import { effectiveStatus, textHash } from '../../../buckets/comments/bucket.ts'
import { isRetracted } from '../../../buckets/comments/decisions.ts'
import type { CommentStatus, CommentValue } from '../../../buckets/comments/schema.ts'

export function seenToken(value: CommentValue): string {
  const retraction = isRetracted(value) ? hashId(value.decisions).slice(0, 8) : ''
  return `${textHash(value.text).slice(0, 16)}-${effectiveStatus(value).charAt(0)}${retraction}`
}

/** Whether a decision is about another text, or would approve the comment despite a retraction that it has not seen. */
export function isStaleDecision(
  value: CommentValue,
  status: CommentStatus,
  token: string,
): boolean {
  const [seenText, seenState = ''] = token.split('-')
  const [text, state = ''] = seenToken(value).split('-')
  if (seenText !== text) return true
  // A different status is checked through `CommentSelection.was`, so that Undo can reuse the token.
  return (
    status === 'approved' && isRetracted(value) && seenState[0] === state[0] && seenState !== state
  )
}
