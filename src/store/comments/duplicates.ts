/** Recognises retries of a comment that has no idempotency key, by its author, body and time. */

import { commentClock, isDuplicate, moderate, textHash } from '../../../buckets/comments/bucket.ts'
import { isRetracted } from '../../../buckets/comments/decisions.ts'
import type { CommentValue } from '../../../buckets/comments/schema.ts'
import { isAsSubmitted } from '../../../buckets/comments/submissions.ts'
import { nextClock } from '../../../buckets/lattice.ts'
import { derivedId } from '../../kernel/ids.ts'
import { systemActors } from '../../kernel/reserved-names.ts'
import type { CommentSource, WrittenComment } from './comment-source.ts'

/** The same body by the same author on a post counts as one comment within this time. */
export const sameCommentMs = 600_000

interface Options {
  readonly site: string
  readonly source: CommentSource
}

type Submission = Pick<CommentValue, 'postId' | 'text' | 'createdAtMs'>

/** The id shared by equal submissions within one fixed window of `sameCommentMs`. */
export function contentId(site: string, { postId, text, createdAtMs }: Submission): string {
  const window = Math.floor(createdAtMs / sameCommentMs)
  return derivedId(site, 'comment', postId, text.author, text.body, String(window))
}

/** Finds an equal comment in the adjacent windows. A server whose clock is ahead may have stored it in the next one. */
export async function findOriginal(
  { site, source }: Options,
  submission: Submission,
): Promise<CommentValue | undefined> {
  const { postId, createdAtMs } = submission
  const found = await Promise.all(
    [-sameCommentMs, sameCommentMs].map((offsetMs) => {
      const id = contentId(site, { ...submission, createdAtMs: createdAtMs + offsetMs })
      return source.read(`${postId}/${id}`, 'expectAbsent')
    }),
  )
  return found.find(
    (other) =>
      other !== undefined &&
      !isDuplicate(other) &&
      Math.abs(other.createdAtMs - createdAtMs) < sameCommentMs,
  )
}

/**
 * Deletes a retry that got an id of its own because the original was unreachable. One that has been edited or moderated
 * is kept. @returns undefined if the comment is not such a retry.
 */
export async function deleteIfDuplicate(
  options: Options,
  value: CommentValue,
): Promise<WrittenComment | undefined> {
  if (!isUntouched(value) || value.id !== contentId(options.site, value)) return undefined
  const other = await findOriginal(options, value)
  if (other === undefined) return undefined
  // The later duplicate is preferred only if its state would survive another server concurrently deleting it as a
  // duplicate.
  const isOtherPreferred =
    other.createdAtMs < value.createdAtMs || isRetracted(other) || !isAsSubmitted(other, 'text')
  if (!isOtherPreferred) return undefined
  return options.source.update(`${value.postId}/${value.id}`, (current, nowMs) => {
    if (!isUntouched(current)) return current
    const [judged, clock] = [textHash(current.text), nextClock(nowMs, [commentClock(current)])]
    return moderate(current, { status: 'deleted', by: systemActors.server, judged, clock })
  })
}

function isUntouched(value: CommentValue): boolean {
  return isAsSubmitted(value, 'text') && isAsSubmitted(value, 'moderation')
}
