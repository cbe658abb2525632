/** Merges comments: the latest text, check and report win; decisions follow `decisions.ts`; an erasure wins over all. */

import { systemActors } from '../../src/common/blog/reserved-names.ts'
import { commentType } from '../bucket-types.ts'
import {
  jsonCodec,
  erasedPrefix,
  newestFirstTerm,
  type Bucket,
  type BucketIndex,
} from '../bucket.ts'
import { canonicalBytes, hashId } from '../canonical-json.ts'
import { largerJson, lastTime, later, withUnknown } from '../lattice.ts'
import { isRetracted, mergeDecisions, writeDecision } from './decisions.ts'
import { mergeEdits, writeEdit } from './edits.ts'
import { checkIndexes, mergeChecks, mergeReports } from './report.ts'
import {
  commentSchema,
  type CommentStatus,
  type CommentText,
  type CommentValue,
  type Moderation,
} from './schema.ts'
import { mergeSubmissionTimes, pickOverSubmission } from './submissions.ts'

export function mergeComments(a: CommentValue, b: CommentValue): CommentValue {
  const identity = {
    id: a.id >= b.id ? a.id : b.id,
    postId: a.postId >= b.postId ? a.postId : b.postId,
    ...mergeSubmissionTimes(a, b),
  }
  const erased = lastTime(a.erased, b.erased)
  if (erased !== undefined) return erasedComment(identity, erased)
  const check = mergeChecks(a.check, b.check)
  const report = mergeReports(a.report, b.report)
  const text = pickOverSubmission(a, b, 'text')?.text ?? later(a.text, b.text)
  const {
    decisions: _decisions,
    edits: _edits,
    ...merged
  } = withUnknown<Omit<CommentValue, 'moderation'>>(a, b, {
    schema: 1,
    ...identity,
    parent: largerJson(a.parent, b.parent),
    text,
    // Leave absent fields out: `undefined` is not stored.
    ...(check === undefined ? {} : { check }),
    ...(report === undefined ? {} : { report }),
  })
  return { ...merged, ...mergeEdits(a, b), ...mergeDecisions(a, b, textHash(text)) }
}

/** Memoised, because almost every operation on a comment needs its hash. */
const textHashes = new WeakMap<Omit<CommentText, 'clock'>, string>()

/** Identifies the content that a moderation decision applies to: author, email, URL and body. */
export function textHash(text: Omit<CommentText, 'clock'>): string {
  const cached = textHashes.get(text)
  if (cached !== undefined) return cached
  const { author, email, url, body } = text
  const hash = hashId({ author, email, url, body })
  textHashes.set(text, hash)
  return hash
}

/** Returns `pending` if the text has changed since the last moderation decision. */
export function effectiveStatus(value: CommentValue): CommentStatus {
  const { moderation, text } = value
  return moderation.judged === textHash(text) ? moderation.status : 'pending'
}

/** Clock of the last edit or decision, ms. */
export function commentClock(value: CommentValue): number {
  return Math.max(value.text.clock, value.moderation.clock)
}

/** Version of the comment's thread entry. Grows with every edit and decision. */
export function commentVersion(value: CommentValue): string {
  const padded = (clock: number): string => String(clock).padStart(16, '0')
  const content = hashId([value.text, value.moderation]).slice(0, 16)
  return `${padded(value.text.clock)}.${padded(value.moderation.clock)}.${content}`
}

/** The clocks in a `commentVersion`; undefined for any other string. */
export function parseCommentVersion(
  version: string,
): readonly [text: number, moderation: number] | undefined {
  const match = /^(\d{16})\.(\d{16})\./.exec(version)
  return match === null ? undefined : [Number(match[1]), Number(match[2])]
}

/** Strips any content that a stored comment still holds beside `erased`. */
export function withoutErased(value: CommentValue): CommentValue {
  return value.erased === undefined ? value : erasedComment(value, value.erased)
}

export function newComment(
  identity: Pick<CommentValue, 'id' | 'postId' | 'parent' | 'createdAtMs'>,
  text: CommentText,
  verdict: { readonly status: CommentStatus; readonly by: string },
): CommentValue {
  const judged = textHash(text)
  const moderation: Moderation = { ...verdict, judged, clock: text.clock }
  return { schema: 1, ...identity, text, moderation }
}

/** Replaces the text. An edited comment is `pending` until it is moderated again. */
export function editText(
  value: CommentValue,
  text: CommentText,
  displayedVersion?: string,
): CommentValue {
  const edited = {
    ...value,
    text: { ...value.text, ...text },
    edits: writeEdit(value, text, displayedVersion),
  }
  if (!isRetracted(value)) return edited
  // This edit has seen the retraction, so the retraction now applies only to the previous text.
  return moderate(edited, { ...value.moderation, clock: text.clock }, 'edit')
}

/**
 * Records a decision about the text with the hash `decision.judged`, which may not be the current text.
 *
 * @param nonce - as for `writeRetractable`: random for a person's decision.
 */
export function moderate(value: CommentValue, decision: Moderation, nonce = ''): CommentValue {
  const { returnsTo: _replaced, ...previous } = value.moderation
  return {
    ...value,
    ...writeDecision(value, { ...previous, ...decision }, textHash(value.text), nonce),
  }
}

/** Whether a server has deleted the comment as a duplicate of another. No moderation list shows it. */
export function isDuplicate(value: CommentValue): boolean {
  return value.decisions?.by === systemActors.server && effectiveStatus(value) === 'deleted'
}

export const queueField = 'queue_bin'

/**
 * The `queue_bin` index term for the moderation queue: sorted by status, then newest first.
 *
 * It uses the creation time, so editing a comment does not change its position.
 */
export function queueTerm(value: CommentValue): string {
  const status = isDuplicate(value) ? 'duplicate' : effectiveStatus(value)
  const prefix = value.erased === undefined ? status : erasedPrefix
  return newestFirstTerm(prefix, value.createdAtMs, value.id)
}

/**
 * Secondary indexes: `changed_int` for the sweeper, `id_bin` to look up a comment by id, `queue_bin` for the moderation
 * queue, `report_int` for unsent spam reports, `visitor_int` for expiring personal data, and `tell_int` for pending
 * reply notifications.
 */
export const comments: Bucket<CommentValue> = {
  ...commentType,
  ...jsonCodec('comment', commentSchema.transform(withoutErased)),
  encode: (value) => canonicalBytes(withoutErased(value)),
  merge: mergeComments,
  indexes: (value) => [
    { field: 'changed_int', value: String(commentClock(value)) },
    { field: 'id_bin', value: value.id },
    { field: queueField, value: queueTerm(value) },
    ...checkIndexes(value),
    ...notificationIndexes(value, effectiveStatus(value)),
  ],
}

const emptyText = { author: '', email: '', url: '', body: '' }
const judged = hashId(emptyText)

/**
 * The tombstone that replaces an erased comment. It wins every merge and contains neither content nor a hash of it.
 * It is stored as an empty, deleted comment with the field `erased`.
 *
 * @param clock - the erasure's clock, which must be later than every edit and decision.
 */
export function erasedComment(
  {
    id,
    postId,
    createdAtMs,
    submittedAtMs,
  }: Pick<CommentValue, 'id' | 'postId' | 'createdAtMs' | 'submittedAtMs'>,
  clock: number,
): CommentValue {
  return {
    schema: 1,
    id,
    postId,
    parent: null,
    createdAtMs,
    ...(submittedAtMs === undefined ? {} : { submittedAtMs }),
    text: { ...emptyText, clock },
    moderation: { status: 'deleted', judged, by: '', clock },
    erased: clock,
  }
}

/**
 * Indexes approved comments with a pending email notification by its due time (ms).
 *
 *     first approved ─▶ tellAtMs: now ──mail server down──▶ tellAtMs: later ──▶ tellAtMs: null
 *
 * A merge keeps the larger JSON value: null, otherwise the later time. Servers that do not know the field therefore
 * merge it identically (`withUnknown`). The same applies to `mailed`.
 */
export const notificationDueField = 'tell_int'

function notificationIndexes(
  { tellAtMs }: CommentValue,
  status: CommentStatus,
): readonly BucketIndex[] {
  const isDue = typeof tellAtMs === 'number' && status === 'approved'
  return isDue ? [{ field: notificationDueField, value: String(tellAtMs) }] : []
}

/** Schedules notifications when a comment is approved for the first time. */
export function scheduleNotification(
  value: CommentValue,
  status: CommentStatus,
  nowMs: number,
): CommentValue {
  const hasNoRecipients = value.parent === null && value.wantsAnswers !== true
  if (status !== 'approved' || value.tellAtMs !== undefined || hasNoRecipients) return value
  return { ...value, tellAtMs: nowMs }
}

/**
 * Whether moderators have yet to hear of a reader's comment that is published or held. Nobody is emailed about an
 * imported comment, or one that a person has moderated.
 */
export function awaitsModeratorEmail(value: CommentValue): boolean {
  const { by } = value.moderation
  const status = effectiveStatus(value)
  return (
    value.moderatorsEmailed === undefined &&
    value.account === undefined &&
    (by === systemActors.check || by === systemActors.server) &&
    (status === 'pending' || status === 'approved')
  )
}

/** Merges preserve the field (`withUnknown`). It does not change `changed_int`. */
export function withModeratorsEmailed(value: CommentValue): CommentValue {
  return awaitsModeratorEmail(value) ? { ...value, moderatorsEmailed: true } : value
}

/** Removes the notification state, so that a restored export sends no email. */
export function withoutNotificationState(value: CommentValue): CommentValue {
  const {
    wantsAnswers: _wantsReplies,
    seenOptOut: _optOut,
    tellAtMs: _time,
    mailed: _mailed,
    moderatorsEmailed: _emailed,
    ...rest
  } = value
  return rest
}
