/**
 * The interface of a spam check: it judges comments, and gets reports where moderators decided otherwise. It
 * never throws; if the service fails, the result is `unknown`, with a reason for moderators.
 *
 * Not here: what becomes of the comment (`judge.ts`), Akismet (`akismet-check.ts`).
 */

import type { CommentText, CommentVisitor } from '../../buckets/comments/schema.ts'

/** A comment as it is sent to the service. */
export interface Submission extends Omit<CommentText, 'clock'>, CommentVisitor {
  readonly createdAtMs: number
  /** Public address of its post. */
  readonly permalink: string
  /** The text of a comment that was checked before was edited. */
  readonly isEdit: boolean
  /** Language of the blog. */
  readonly language?: string | undefined
  /** A report has the service's answer when the comment was checked; absent: it gave none. */
  readonly said?: 'true' | 'false'
}

/** `discard`: certainly spam, which no moderator needs to see. */
export type Verdict =
  | { readonly kind: 'ham' }
  | { readonly kind: 'spam' }
  | { readonly kind: 'discard' }
  | { readonly kind: 'unknown'; readonly reason: string }

/** `refused`: not accepted until somebody corrects the key. `later`: try again. */
export type ReportAnswer = 'accepted' | 'refused' | 'later'

/** `unset`: there is no key. `away`: the service does not answer. `refused`: it refuses the key, or this site. */
export type CheckState = 'well' | 'unset' | 'away' | 'refused'

export type KeyAnswer =
  | { readonly kind: 'valid' }
  | { readonly kind: 'invalid' }
  /** The key exists, but cannot be used here, because of its plan, its limit or its list of sites. */
  | { readonly kind: 'refused'; readonly reason: string }
  | { readonly kind: 'unset' }
  | { readonly kind: 'unknown'; readonly reason: string }

export interface SpamCheck {
  check(submission: Submission): Promise<Verdict>
  report(kind: 'spam' | 'ham', submission: Submission): Promise<ReportAnswer>
  verifyKey(): Promise<KeyAnswer>
  /** What the last call showed. `away` and `refused` end after a pause, so that the service is tried again. */
  state(): CheckState
  /** Why the service refuses calls until somebody corrects that, in words for them; undefined: it does not. */
  refusal?(): string | undefined
  /** Ends running calls. Idempotent. */
  stop(): void
}

/** Used without a key: every comment waits for a moderator. */
export const unsetCheck: SpamCheck = {
  check: () => Promise.resolve({ kind: 'unknown', reason: 'no spam check is set up' }),
  report: () => Promise.resolve('later'),
  verifyKey: () => Promise.resolve({ kind: 'unset' }),
  state: () => 'unset',
  refusal: () => undefined,
  stop: () => undefined,
}
