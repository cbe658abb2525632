/**
 * Recognises retries of a comment by its sender, parent and body, and by its idempotency key or else its time.
 *
 * A stored comment may have a legacy id, derived from the name and body alone. A retry is also looked up under that id,
 * and one stored there is deleted by the next sweep.
 */

import { commentClock, isDuplicate, moderate, textHash } from '../../../buckets/comments/bucket.ts'
import { isRetracted } from '../../../buckets/comments/decisions.ts'
import type { CommentValue } from '../../../buckets/comments/schema.ts'
import { isAsSubmitted } from '../../../buckets/comments/submissions.ts'
import { nextClock } from '../../../buckets/lattice.ts'
import { derivedId, hmacSha256 } from '../../common/encoding/ids.ts'
import { isSameData } from '../../common/encoding/json.ts'
import { systemActors } from '../../common/blog/reserved-names.ts'
import { compareText } from '../../common/encoding/text.ts'
import type { CommentSource, WrittenComment } from './comment-source.ts'

/** The same body by the same sender under the same parent counts as one comment within this time. */
export const sameCommentMs = 600_000

interface Options {
  readonly site: string
  readonly source: CommentSource
}

type Submission = Pick<CommentValue, 'postId' | 'parent' | 'text' | 'createdAtMs' | 'account'>

const listSenderDetails = ({ text, account = '' }: Submission): readonly string[] => [
  text.email.toLowerCase(),
  text.url,
  account,
]

function legacyId({ site }: Options, { postId, text, createdAtMs }: Submission): string {
  const window = Math.floor(createdAtMs / sameCommentMs)
  return derivedId(site, 'comment', postId, text.author, text.body, String(window))
}

/** Ids are public, so the sender's details are included only as an HMAC, and omitted if there is no secret. */
function listIdParts({ source: { idSecret } }: Options, submission: Submission): readonly string[] {
  const details = listSenderDetails(submission)
  const parts = submission.parent === null ? [] : [submission.parent]
  if (idSecret !== undefined && details.some((detail) => detail !== ''))
    parts.push(hmacSha256(idSecret, JSON.stringify(['commenter', ...details])))
  return parts
}

/** The id shared by equal submissions within one fixed window of `sameCommentMs`. */
export function contentId(options: Options, submission: Submission): string {
  const id = legacyId(options, submission)
  const parts = listIdParts(options, submission)
  return parts.length === 0 ? id : derivedId(id, ...parts)
}

export function keyedId({ site }: Options, postId: string, key: string): string {
  return derivedId(site, 'comment', postId, key)
}

/** The id shared by equal submissions with one key. Clients choose their keys, so two readers may send the same one. */
export function requestId(options: Options, submission: Submission, key: string): string {
  const { postId, text } = submission
  const parts = listIdParts(options, submission)
  return derivedId(keyedId(options, postId, key), text.author, text.body, ...parts)
}

/** Finds an earlier attempt under its legacy id, which derives from the key alone. */
export async function findByKeyAlone(
  options: Options,
  submission: Submission,
  key: string,
): Promise<CommentValue | undefined> {
  const { postId } = submission
  const id = keyedId(options, postId, key)
  const stored = await options.source.read(`${postId}/${id}`, 'expectAbsent')
  if (stored === undefined || stored.erased !== undefined) return stored
  return isSameSubmission(stored, submission) && mayBeSameText(stored, submission)
    ? stored
    : undefined
}

/** An edit replaces the submitted body, but the author is immutable. */
export function mayBeSameText(stored: CommentValue, { text }: Submission): boolean {
  const mayBeSameBody = stored.text.body === text.body || !isAsSubmitted(stored, 'text')
  return mayBeSameBody && stored.text.author === text.author
}

/** Compares what an id may omit. An erased comment matches, so that a retry cannot restore it. */
export function isSameSubmission(stored: CommentValue, submission: Submission): boolean {
  return (
    stored.erased !== undefined ||
    (stored.parent === submission.parent &&
      isSameData(listSenderDetails(stored), listSenderDetails(submission)))
  )
}

/** Includes the next window, because the clock of another server may be ahead. */
function listNearbyIds(
  options: Options,
  submission: Submission,
  deriveId: typeof contentId,
): readonly string[] {
  return [-sameCommentMs, 0, sameCommentMs].map((offsetMs) =>
    deriveId(options, { ...submission, createdAtMs: submission.createdAtMs + offsetMs }),
  )
}

/** Finds the same comment under other ids. */
export async function findDuplicates(
  options: Options,
  value: CommentValue,
): Promise<readonly CommentValue[]> {
  const ids = new Set(
    [contentId, legacyId].flatMap((deriveId) => listNearbyIds(options, value, deriveId)),
  )
  ids.delete(value.id)
  const found = await Promise.all(
    [...ids].map((id) => options.source.read(`${value.postId}/${id}`, 'expectAbsent')),
  )
  return found
    .filter((other) => other !== undefined)
    .filter(
      (other) =>
        !isDuplicate(other) &&
        isSameSubmission(other, value) &&
        Math.abs(other.createdAtMs - value.createdAtMs) < sameCommentMs,
    )
}

/**
 * Deletes a retry that got an id of its own because the original was not found. One that has been edited or moderated
 * is kept.
 * @returns the deleted comment, which is `value` or its duplicate, or undefined if there is none.
 */
export async function deleteDuplicate(
  options: Options,
  value: CommentValue,
): Promise<WrittenComment | undefined> {
  if (!isUntouched(value)) return undefined
  const ownIds = listNearbyIds(options, value, contentId)
  const hasLegacyId = value.id === legacyId(options, value)
  if (!hasLegacyId && !ownIds.includes(value.id)) return undefined
  // A tombstone under a legacy id may be that of a different comment.
  const others = (await findDuplicates(options, value)).filter(
    ({ id, erased }) => erased === undefined || hasLegacyId || ownIds.includes(id),
  )
  const retry = others.some((other) => isPreferred(other, value))
    ? value
    : (others.find(isUntouched) ?? (await findGuestAttempt(options, value)))
  if (retry === undefined) return undefined
  return options.source.update(`${retry.postId}/${retry.id}`, (current, nowMs) => {
    if (!isUntouched(current)) return current
    const judged = textHash(current.text)
    const clock = nextClock(nowMs, [commentClock(current)])
    return moderate(current, { status: 'deleted', by: systemActors.server, judged, clock })
  })
}

/** A server that cannot verify the session stores a user's comment as that of a guest with the same name. */
async function findGuestAttempt(
  options: Options,
  { account, ...asGuest }: CommentValue,
): Promise<CommentValue | undefined> {
  if (account === undefined) return undefined
  return (await findDuplicates(options, asGuest)).find(
    (other) => other.erased === undefined && isUntouched(other),
  )
}

/** The later duplicate is preferred only if its state would survive another server concurrently deleting it. */
function isPreferred(one: CommentValue, other: CommentValue): boolean {
  const order = one.createdAtMs - other.createdAtMs || compareText(one.id, other.id)
  return order < 0 || isRetracted(one) || !isAsSubmitted(one, 'text')
}

function isUntouched(value: CommentValue): boolean {
  return isAsSubmitted(value, 'text') && isAsSubmitted(value, 'moderation')
}
