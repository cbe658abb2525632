/**
 * A comment as it is stored. Its four parts are merged separately, because different people write them at the
 * same time.
 *
 *     comments/<site>/<post id>/<comment id>   CommentValue: text (its author's), moderation (ours),
 *                                              check (the spam check's), report (what Akismet is told)
 */

import { z } from 'zod'

import { clockSchema, hashSchema, timeMsSchema } from '../bucket.ts'
import { retractableSchema, type Retractable } from '../retractable.ts'

export type CommentStatus = 'approved' | 'pending' | 'spam' | 'deleted'

/** What the commenter wrote; the later save wins. */
export interface CommentText {
  readonly author: string
  readonly email: string
  readonly url: string
  /** Markdown subset, LF line ends. */
  readonly body: string
  /** Hybrid logical clock of the save, ms. */
  readonly clock: number
}

/** The decision in effect (`decisions.ts`). */
export interface Moderation {
  readonly status: CommentStatus
  /** Hash of the text that was judged (`textHash`). For any other text the decision does not count. */
  readonly judged: string
  /** Name of a token or account, or one of `ownNames`: `check` for the spam check, `server` where nobody decided. */
  readonly by: string
  readonly clock: number
  /** It takes an import back (`Register.returnsTo`). */
  readonly returnsTo?: number
}

/** Without `judged`, the decision applies to every text of the comment. */
export type Decision = Omit<Moderation, 'judged'> & { readonly judged?: string }

/**
 * The time stamp in the comment form, which shows how long it took to fill it in. `exempt`: there is no form
 * (JSON API). `absent`: cached pages have no stamp, so such a comment is checked, not refused.
 */
export type CommentStamp = 'good' | 'young' | 'old' | 'absent' | 'forged' | 'exempt'

export interface CommentTraps {
  /** The hidden form field was filled in. */
  readonly honeypot: boolean
  readonly stamp: CommentStamp
}

/** Personal data of the commenter, deleted after `visitorKeptMs`. */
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
  /** Akismet's answer; `discard`: certainly spam. `unknown`: it was not asked, or gave no answer. */
  readonly said: 'ham' | 'spam' | 'discard' | 'unknown'
  /** Why it is `unknown`, for moderators; else empty. */
  readonly reason: string
  /** The resulting status, by the table in `src/spam/README.md`. */
  readonly would: 'approved' | 'pending' | 'spam' | 'discard'
  /** The result was only logged: the comment did not get the status `would`. */
  readonly isLogOnly: boolean
  readonly traps: CommentTraps
  /** Public address of the post, as it was sent to Akismet. */
  readonly permalink: string
  /** Null after it was deleted. */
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
  /** `withdrawn`: another decision or text came. `given up`: the personal data that Akismet needs were deleted. */
  readonly state: 'due' | 'withdrawn' | 'given up' | 'done'
  /** How often it was sent, or about to be sent. */
  readonly tries: number
  /** Wall time of the next try, ms. */
  readonly dueMs: number
  /** Clock of the decision. */
  readonly clock: number
}

/** `question`: to its writer, whether they want mail. `answer`: to whoever it answers. */
export type CommentLetter = 'question' | 'answer'

export interface CommentValue {
  readonly schema: 1
  readonly id: string
  readonly postId: string
  /** Comment id it answers, or null. */
  readonly parent: string | null
  /** Wall time of the first save, ms. */
  readonly createdAtMs: number
  /** Times of all submissions, ascending, if more than one was stored (`submissions.ts`). */
  readonly submittedAtMs?: readonly number[]
  readonly text: CommentText
  readonly moderation: Moderation
  /** The register behind `moderation`; absent until the first decision after submission. */
  readonly decisions?: Retractable<Decision>
  /** Absent: it was not checked, because it came with a token or by an import. */
  readonly check?: CommentCheck
  readonly report?: CommentReport
  /** Who was signed in when it was written; readers see that an author wrote it. */
  readonly account?: string
  /** Its writer wants mail when somebody answers it. */
  readonly wantsAnswers?: true
  /** Clock of its author's notification choice for this post when it was written, or 0. Only a later opt-out applies. */
  readonly seenOptOut?: number
  /** Ids of the erasures of its author that it was written after, and that therefore do not apply to it. */
  readonly seenErasures?: readonly string[]
  /** From when on readers are to be told of it by mail, ms; null: it is done (`notePublished`). */
  readonly tellAtMs?: number | null
  /** The letter about it that needs not be sent any more, while the other one waits. */
  readonly mailed?: CommentLetter
  /** Clock of its erasure: nothing else is left of the comment (`erasedComment`). */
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
  erased: clockSchema.optional(),
}) as z.ZodType<CommentValue>
