/**
 * The interface of a spam service, which classifies comments and receives moderators' corrections. It never throws: a
 * failure produces `unknown`, with a reason for moderators.
 */

import type { CommentText, CommentVisitor } from '../../../buckets/comments/schema.ts'

/** A comment as it is sent to the service. */
export interface Submission extends Omit<CommentText, 'clock'>, CommentVisitor {
  readonly createdAtMs: number
  /** The post's public URL. */
  readonly permalink: string
  /** The text of a comment that was checked before was edited. */
  readonly isEdit: boolean
  /** Language of the blog. */
  readonly language?: string | undefined
  /** In a report, the service's original verdict, if it gave one. */
  readonly said?: 'true' | 'false'
}

/** `discard`: certainly spam, which no moderator needs to see. */
export type Verdict =
  | { readonly kind: 'ham' }
  | { readonly kind: 'spam' }
  | { readonly kind: 'discard' }
  | { readonly kind: 'unknown'; readonly reason: string }

/** `refused`: not accepted until somebody corrects the key. `later`: try again. */
export type SpamReportResult = 'accepted' | 'refused' | 'later'

/** `well` means healthy, `unset` no key, `away` unreachable, and `refused` that the key or site was rejected. */
export type CheckState = 'well' | 'unset' | 'away' | 'refused'

export type KeyVerification =
  | { readonly kind: 'valid' }
  | { readonly kind: 'invalid' }
  /** The key exists, but cannot be used here, because of its plan, its limit or its list of sites. */
  | { readonly kind: 'refused'; readonly reason: string }
  | { readonly kind: 'unset' }
  | { readonly kind: 'unknown'; readonly reason: string }

export interface SpamCheck {
  check(submission: Submission): Promise<Verdict>
  report(kind: 'spam' | 'ham', submission: Submission): Promise<SpamReportResult>
  verifyKey(): Promise<KeyVerification>
  /**
   * The service's state as of the last call. `away` and `refused` end after a pause, so that the service is tried
   * again.
   */
  state(): CheckState
  /** Describes the account problem that makes the service reject calls, if there is one. */
  rejectionReason?(): string | undefined
  /** Aborts running calls. Idempotent. */
  stop(): void
}

/** Used without a key: every comment waits for a moderator. */
export const unsetCheck: SpamCheck = {
  check: () => Promise.resolve({ kind: 'unknown', reason: 'no spam check is set up' }),
  report: () => Promise.resolve('later'),
  verifyKey: () => Promise.resolve({ kind: 'unset' }),
  state: () => 'unset',
  rejectionReason: () => undefined,
  stop: () => undefined,
}
