/**
 * The stored form of a comment. Its four parts have different writers, so they are merged independently.
 *
 *     comments/<site>/<post id>/<comment id>   CommentValue: text, moderation decision,
 *                                              spam check result, Akismet report
 */

import { z } from 'zod'

import { clockSchema, hashSchema, timeMsSchema } from '../bucket.ts'
import { retractableSchema, type Retractable } from '../retractable.ts'

export type CommentStatus = 'approved' | 'pending' | 'spam' | 'deleted'

/** What the commenter wrote; readers see the later save. */
export interface CommentText {
  readonly author: string
  readonly email: string
  readonly url: string
  /** Markdown subset, LF line ends. */
  readonly body: string
  /** Hybrid logical clock of the save, ms. */
  readonly clock: number
}

export interface CommentEdit extends Pick<CommentText, 'body' | 'clock'> {
  /** The bodies of earlier edits that the commenter's form did not display. */
  readonly unseen?: readonly string[]
}

/** The decision in effect (`decisions.ts`). */
export interface Moderation {
  readonly status: CommentStatus
  /** The `textHash` of the moderated text. The decision applies to no other text. */
  readonly judged: string
  /**
   * A token or account name, or a reserved name: `check` for the spam check, `server` for other automatic decisions.
   */
  readonly by: string
  readonly clock: number
  /** Set when this decision undoes an import (see `Register.returnsTo`). */
  readonly returnsTo?: number
}

/** Without `judged`, the decision applies to every text of the comment. */
export type Decision = Omit<Moderation, 'judged'> & { readonly judged?: string }

/**
 * The result of checking the form's timestamp, which measures the time taken to fill it in. JSON API requests are
 * `exempt`. Cached pages have no timestamp, so `absent` leads to a spam check rather than a rejection.
 */
export type CommentStamp = 'good' | 'young' | 'old' | 'absent' | 'forged' | 'exempt'

export interface CommentTraps {
  /** The hidden form field was filled in. */
  readonly honeypot: boolean
  readonly stamp: CommentStamp
}

/** The commenter's personal data, which is deleted after a retention period. */
export interface CommentVisitor {
  /** IP address. */
  readonly address: string
  readonly userAgent: string
  readonly referrer: string
}

/** Result of the spam check. */
export interface CheckRecord {
  /** Wall time, ms. */
  readonly atMs: number
  /**
   * Akismet's verdict. `discard` means blatant spam; `unknown` means that Akismet was not called or did not respond.
   */
  readonly said: 'ham' | 'spam' | 'discard' | 'unknown'
  /** Explains an `unknown` verdict to moderators. Otherwise empty. */
  readonly reason: string
  /** The resulting status, by the table in `src/web/spam/README.md`. */
  readonly would: 'approved' | 'pending' | 'spam' | 'discard'
  /** The result was only logged: the comment did not get the status `would`. */
  readonly isLogOnly: boolean
  readonly traps: CommentTraps
  /** The post URL that was sent to Akismet. */
  readonly permalink: string
  /** Null once the retention period has ended. */
  readonly visitor: CommentVisitor | null
}

export interface CommentCheck extends CheckRecord {
  /** Hash of the text that was checked (`textHash`). */
  readonly of: string
  /** That text's clock. */
  readonly clock: number
}

/** The report of a moderator's decision to Akismet (`report.ts`). */
export interface CommentReport {
  readonly want: 'spam' | 'ham'
  /** Hash of the text that the decision is about. */
  readonly of: string
  /** The last report about this text that Akismet has accepted. */
  readonly told: 'spam' | 'ham' | null
  /**
   * `withdrawn`: superseded by a new decision or edit. `given up`: the personal data that Akismet needs has expired.
   */
  readonly state: 'due' | 'withdrawn' | 'given up' | 'done'
  /** The number of attempts started. */
  readonly tries: number
  /** Wall time of the next try, ms. */
  readonly dueMs: number
  /** Clock of the decision. */
  readonly clock: number
}

/** `question` asks the commenter to confirm notifications. `answer` notifies the parent's author of this reply. */
export type CommentEmailKind = 'question' | 'answer'

export interface CommentValue {
  readonly schema: 1
  readonly id: string
  readonly postId: string
  /** The id of the comment that this one replies to, or null. */
  readonly parent: string | null
  /** Wall time of the first save, ms. */
  readonly createdAtMs: number
  /** Times of all submissions, ascending, if more than one was stored (`submissions.ts`). */
  readonly submittedAtMs?: readonly number[]
  readonly text: CommentText
  /** The register behind `text` (`edits.ts`); absent until the first edit. */
  readonly edits?: Retractable<CommentEdit>
  readonly moderation: Moderation
  /** The register behind `moderation`; absent until the first decision after submission. */
  readonly decisions?: Retractable<Decision>
  /** Absent for imported and token-authenticated comments, which skip the spam check. */
  readonly check?: CommentCheck
  readonly report?: CommentReport
  /** The account that was signed in. Such comments are shown as written by an author. */
  readonly account?: string
  /** The commenter asked to be emailed about replies. */
  readonly wantsAnswers?: true
  /**
   * The clock of the author's notification preference for this post at the time of writing, or 0. Only a later opt-out
   * applies.
   */
  readonly seenOptOut?: number
  /** Ids of the author's erasures that preceded this comment, and therefore do not apply to it. */
  readonly seenErasures?: readonly string[]
  /** When its notifications are due (ms), or null once they are sent. See `scheduleNotification`. */
  readonly tellAtMs?: number | null
  /** The notification that is already handled while the other is still pending. */
  readonly mailed?: CommentEmailKind
  /** No email to moderators is outstanding. See `awaitsModeratorEmail`. */
  readonly moderatorsEmailed?: true
  /** The clock of the erasure, if this value is a tombstone (`erasedComment`). */
  readonly erased?: number
}

const statusSchema: z.ZodType<CommentStatus> = z.enum(['approved', 'pending', 'spam', 'deleted'])

const decisionSchema = z.looseObject({
  status: statusSchema,
  judged: hashSchema.exactOptional(),
  by: z.string(),
  clock: clockSchema,
  returnsTo: clockSchema.exactOptional(),
})

const checkSchema = z.looseObject({
  atMs: timeMsSchema,
  said: z.enum(['ham', 'spam', 'discard', 'unknown']),
  reason: z.string(),
  would: z.enum(['approved', 'pending', 'spam', 'discard']),
  isLogOnly: z.boolean(),
  traps: z.looseObject({
    honeypot: z.boolean(),
    stamp: z.enum(['good', 'young', 'old', 'absent', 'forged', 'exempt']),
  }),
  permalink: z.string(),
  visitor: z
    .looseObject({ address: z.string(), userAgent: z.string(), referrer: z.string() })
    .nullable(),
  of: hashSchema,
  clock: clockSchema,
})

const reportSchema = z.looseObject({
  want: z.enum(['spam', 'ham']),
  of: hashSchema,
  told: z.enum(['spam', 'ham']).nullable(),
  state: z.enum(['due', 'withdrawn', 'given up', 'done']),
  tries: z.int().min(0),
  dueMs: timeMsSchema,
  clock: clockSchema,
})

export const commentSchema: z.ZodType<CommentValue> = z.looseObject({
  schema: z.literal(1),
  id: z.string().min(1),
  postId: z.string().min(1),
  parent: z.string().nullable(),
  createdAtMs: timeMsSchema,
  submittedAtMs: z.array(timeMsSchema).exactOptional(),
  text: z.looseObject({
    author: z.string(),
    email: z.string(),
    url: z.string(),
    body: z.string(),
    clock: clockSchema,
  }),
  edits: retractableSchema<CommentEdit>(
    z.looseObject({
      body: z.string(),
      clock: clockSchema,
      unseen: z.array(z.string()).exactOptional(),
    }),
  ).exactOptional(),
  moderation: decisionSchema.extend({ judged: hashSchema }),
  decisions: retractableSchema<Decision>(decisionSchema).exactOptional(),
  check: checkSchema.optional(),
  report: reportSchema.optional(),
  account: z.string().optional(),
  wantsAnswers: z.literal(true).exactOptional(),
  seenOptOut: clockSchema.exactOptional(),
  seenErasures: z.array(z.string()).exactOptional(),
  tellAtMs: timeMsSchema.nullable().exactOptional(),
  mailed: z.enum(['question', 'answer']).exactOptional(),
  moderatorsEmailed: z.literal(true).exactOptional(),
  erased: clockSchema.optional(),
}) as z.ZodType<CommentValue>
