/**
 * Decides the status of a new comment: by the form's honeypot and timestamp first, then by the spam check (table in
 * README.md).
 *
 *     hidden field filled in ─▶ spam, Akismet is not asked
 *     discard ──▶ thrown away, counted      (an edit: spam)
 *     spam ─────▶ spam
 *     ham ──────▶ approved if the form's time stamp is good, else pending
 *     unknown ──▶ pending
 *
 * Invariant: a comment that could not be checked waits for a moderator. In log mode the result is stored, and
 * every comment waits.
 */

import type {
  CheckRecord,
  CommentStamp,
  CommentTraps,
  CommentVisitor,
} from '../../../buckets/comments/schema.ts'
import type { Clock } from '../../common/ports.ts'
import type { Blog, CommentInput } from '../../store/blog/blog.ts'
import type { SpamCheck, Verdict } from './spam-check.ts'

/** The length limit for a commenter's IP address, user agent and referrer. */
export const visitorCharsMax = 500

export interface CommentSender extends CommentVisitor {
  readonly postId: string
  /** The post's public URL. */
  readonly permalink: string
  readonly traps: CommentTraps
  /** The text of a stored comment was edited. */
  readonly isEdit?: boolean
  /** Whether this comment must wait for a moderator even if it passes the check. */
  readonly mustHold?: boolean
}

export interface SpamClassification {
  /** For `discard`, store nothing and respond as usual. The comment has already been counted. */
  readonly verdict: CheckRecord['would']
  /** What `comments.add` and `comments.edit` store. */
  readonly check: CheckRecord
}

export interface SpamClassifier {
  /** Never throws, and resolves within `akismetCheckMs`. */
  judge(input: CommentInput, sender: CommentSender): Promise<SpamClassification>
  /** See `SpamCheck.rejectionReason`. */
  rejectionReason(): string | undefined
}

interface SpamClassifierOptions {
  readonly check: SpamCheck
  /** `log`: check comments, but only store the result. */
  readonly mode: 'act' | 'log'
  readonly clock: Clock
  readonly blog: { readonly comments: Pick<Blog['comments'], 'discard'> }
  /** Language of the blog. */
  readonly language?: () => string
  /** Whether a comment that would be approved must wait for a moderator. */
  readonly mustHold?: () => boolean
  /** Called after each check, for metrics. */
  readonly onChecked: (verdict: Verdict['kind'], tookMs: number) => void
}

/** The form was not filled in too quickly, or there was no form. */
const trusted: ReadonlySet<CommentStamp> = new Set(['good', 'exempt'])

export function createSpamClassifier(options: SpamClassifierOptions): SpamClassifier {
  const { check, mode, clock, blog, language, onChecked } = options

  const runCheck = async (input: CommentInput, sender: CommentSender): Promise<Verdict> => {
    if (sender.traps.honeypot) return { kind: 'unknown', reason: 'a hidden field was filled in' }
    const submission = { ...toSubmission(input, sender, clock.nowMs()), language: language?.() }
    if (check.state() === 'unset') return check.check(submission)
    const startedMs = clock.monotonicMs()
    const verdict = await check.check(submission)
    onChecked(verdict.kind, clock.monotonicMs() - startedMs)
    return verdict
  }

  return {
    async judge(input, sender) {
      const mustHold = sender.mustHold === true || options.mustHold?.() === true
      const result = await runCheck(input, sender)
      const would = chooseStatus(result, sender)
      const isLogOnly = mode === 'log' && !sender.traps.honeypot
      const verdict = isLogOnly || (mustHold && would === 'approved') ? 'pending' : would
      if (verdict === 'discard') blog.comments.discard()
      const record: CheckRecord = {
        atMs: clock.nowMs(),
        said: result.kind,
        reason: result.kind === 'unknown' ? result.reason : '',
        would,
        isLogOnly,
        traps: sender.traps,
        permalink: sender.permalink,
        visitor: toVisitor(sender),
      }
      return { verdict, check: record }
    },

    rejectionReason: () => check.rejectionReason?.(),
  }
}

function chooseStatus(result: Verdict, { traps, isEdit }: CommentSender): CheckRecord['would'] {
  if (traps.honeypot) return 'spam'
  switch (result.kind) {
    case 'ham':
      return trusted.has(traps.stamp) ? 'approved' : 'pending'
    case 'spam':
      return 'spam'
    case 'discard':
      // A stored comment must not disappear without a moderator seeing it.
      return isEdit === true ? 'spam' : 'discard'
    case 'unknown':
      return 'pending'
  }
}

function toSubmission(input: CommentInput, sender: CommentSender, nowMs: number) {
  return {
    author: input.author,
    email: input.email ?? '',
    url: input.url ?? '',
    body: input.body,
    createdAtMs: nowMs,
    permalink: sender.permalink,
    isEdit: sender.isEdit === true,
    ...toVisitor(sender),
  }
}

/** Headers can be long, so they are shortened before they are stored. */
function toVisitor({ address, userAgent, referrer }: CommentSender) {
  const truncate = (text: string): string => text.slice(0, visitorCharsMax).toWellFormed()
  return {
    address: truncate(address),
    userAgent: truncate(userAgent),
    referrer: truncate(referrer),
  }
}
