/** Merges comments: the latest text, check and report win; decisions follow `decisions.ts`; an erasure wins over all. */

import { ownNames } from '../../src/kernel/own-names.ts'
import { commentType } from '../bucket-types.ts'
import { jsonCodec, erasedShelf, newestFirst, type Bucket, type BucketIndex } from '../bucket.ts'
import { canonicalBytes, hashId } from '../canonical-json.ts'
import { largerJson, lastTime, later, withUnknown } from '../lattice.ts'
import { isRetracted, mergeDecisions, writeDecision } from './decisions.ts'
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
  const of = {
    id: a.id >= b.id ? a.id : b.id,
    postId: a.postId >= b.postId ? a.postId : b.postId,
    ...mergeSubmissionTimes(a, b),
  }
  const erased = lastTime(a.erased, b.erased)
  if (erased !== undefined) return erasedComment(of, erased)
  const check = mergeChecks(a.check, b.check)
  const report = mergeReports(a.report, b.report)
  const text = pickOverSubmission(a, b, 'text')?.text ?? later(a.text, b.text)
  const { decisions: _outdated, ...merged } = withUnknown<Omit<CommentValue, 'moderation'>>(a, b, {
    schema: 1,
    ...of,
    parent: largerJson(a.parent, b.parent),
    text,
    // Leave absent fields out: `undefined` is not stored.
    ...(check === undefined ? {} : { check }),
    ...(report === undefined ? {} : { report }),
  })
  return { ...merged, ...mergeDecisions(a, b, textHash(text)) }
}

/** Hashes of texts that were computed before, because every use of a comment needs its hash. */
const textHashes = new WeakMap<Omit<CommentText, 'clock'>, string>()

/** Identifies the text that was judged: name, addresses and words, without the time. */
export function textHash(text: Omit<CommentText, 'clock'>): string {
  const known = textHashes.get(text)
  if (known !== undefined) return known
  const { author, email, url, body } = text
  const made = hashId({ author, email, url, body })
  textHashes.set(text, made)
  return made
}

/** The status that counts: `pending` if the decision was about another text than the current one. */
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

/** The value as it is written and read: a text that an older program has put back is left out again. */
export function withoutErased(value: CommentValue): CommentValue {
  return value.erased === undefined ? value : erasedComment(value, value.erased)
}

export function newComment(
  of: Pick<CommentValue, 'id' | 'postId' | 'parent' | 'createdAtMs'>,
  text: CommentText,
  verdict: { readonly status: CommentStatus; readonly by: string },
): CommentValue {
  const judged = textHash(text)
  const moderation: Moderation = { ...verdict, judged, clock: text.clock }
  return { schema: 1, ...of, text, moderation }
}

/** Replaces the text. A changed text is `pending` until it is judged. */
export function editText(value: CommentValue, text: CommentText): CommentValue {
  const edited = { ...value, text: { ...value.text, ...text } }
  if (!isRetracted(value)) return edited
  // This edit has seen the retraction, which from now on covers the previous text only.
  return moderate(edited, { ...value.moderation, clock: text.clock }, 'edit')
}

/**
 * Stores a decision about the text `judged`, which may not be the current one.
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

/** Whether a server has deleted the comment as a second copy of another. No moderation list shows it. */
export function isDuplicate(value: CommentValue): boolean {
  return value.decisions?.by === ownNames.server && effectiveStatus(value) === 'deleted'
}

export const queueField = 'queue_bin'

/**
 * Index term (`queue_bin`) of a comment, for the moderation queue: status, then time, newest first (`newestFirst`).
 *
 * The time is that of the first save, so an edit does not move a comment within its status.
 */
export function queueTerm(value: CommentValue): string {
  const status = isDuplicate(value) ? 'duplicate' : effectiveStatus(value)
  const shelf = value.erased === undefined ? status : erasedShelf
  return newestFirst(shelf, value.createdAtMs, value.id)
}

/**
 * Indexes: `changed_int` for the sweeper; `id_bin` to find the key `<post>/<comment>` by the comment's id;
 * `queue_bin` (`queueTerm`) for the moderation queue; `report_int` and `visitor_int` (`report.ts`) for unsent
 * reports, and for personal data to delete; `tell_int` (`tellIndexes`) for mail to readers.
 */
export const comments: Bucket<CommentValue> = {
  ...commentType,
  ...jsonCodec('comment', commentSchema.transform(withoutErased)),
  encode: (value) => canonicalBytes(withoutErased(value)),
  merge: mergeComments,
  tombstone: 'deletion',
  indexes: (value) => [
    { field: 'changed_int', value: String(commentClock(value)) },
    { field: 'id_bin', value: value.id },
    { field: queueField, value: queueTerm(value) },
    ...checkIndexes(value),
    ...tellIndexes(value, effectiveStatus(value)),
  ],
}

/**
 * What is stored in the place of an erased comment: its post, when it was written, and when it was erased. Pure.
 *
 * Invariants: the value wins every merge (`bucket.ts`), and has neither a word nor a hash of the comment.
 * Programs from before erasing read it as an empty, deleted comment, and keep `erased`.
 */

const nothing = { author: '', email: '', url: '', body: '' }
/** The same for all erased comments: their decision is about the empty text. */
const judged = hashId(nothing)

/** @param clock - of the erasure; later than every edit and decision. */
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
    text: { ...nothing, clock },
    moderation: { status: 'deleted', judged, by: '', clock },
    erased: clock,
  }
}

/**
 * Which comments somebody may have to be told of by mail, and when. Pure.
 *
 *     first published ─▶ tellAtMs: now ──no mail server──▶ tellAtMs: later ──▶ tellAtMs: null
 *
 * A merge keeps the larger JSON of two values: null, else the later time. So servers that do not know the field merge it
 * as this one does (`withUnknown`). `mailed` is merged in the same way.
 * Not here: who is told (`src/mail/answer-mail.ts`).
 */

/** Index of published comments that somebody may have to be told of: from when on, ms. */
export const tellField = 'tell_int'

export function tellIndexes(
  { tellAtMs }: CommentValue,
  status: CommentStatus,
): readonly BucketIndex[] {
  const isDue = typeof tellAtMs === 'number' && status === 'approved'
  return isDue ? [{ field: tellField, value: String(tellAtMs) }] : []
}

/** Notes that a comment is published, the first time only. */
export function notePublished(
  value: CommentValue,
  status: CommentStatus,
  nowMs: number,
): CommentValue {
  const concernsNobody = value.parent === null && value.wantsAnswers !== true
  if (status !== 'approved' || value.tellAtMs !== undefined || concernsNobody) return value
  return { ...value, tellAtMs: nowMs }
}

/** For a copy of the blog: it must write to nobody. */
export function withoutMail(value: CommentValue): CommentValue {
  const {
    wantsAnswers: _wish,
    seenOptOut: _optOut,
    tellAtMs: _time,
    mailed: _letter,
    ...rest
  } = value
  return rest
}
