/**
 * The state machine for reporting moderation decisions to Akismet. `src/web/spam` sends the reports.
 *
 *     decision ──differs from Akismet's verdict──▶ due ──about to be sent──▶ due, tries + 1 ──▶ done
 *                                                   └─▶ withdrawn (new decision or text), given up
 *
 * Invariants: a report carries the clock of its decision, so the later decision wins on every server. With equal
 * clocks, the more advanced state wins. A stale replica cannot restore a deleted IP address or user agent.
 *
 * Source: Akismet API, comment check, submit spam, submit ham.
 */

import { later } from '../lattice.ts'
import type { BucketIndex } from '../bucket.ts'
import type { CommentCheck, CommentReport, CommentStatus, CommentValue } from './schema.ts'

/** Indexes comments with an unsent report by its due time (ms). */
export const reportField = 'report_int'
/** Indexes comments that still hold an IP address and user agent by the time of the spam check (ms). */
export const visitorField = 'visitor_int'

const progress: Readonly<Record<CommentReport['state'], number>> = {
  due: 0,
  withdrawn: 1,
  'given up': 2,
  done: 3,
}
/** An upper bound on attempts, used to combine state and attempts into one rank. */
const triesMax = 1_000_000

export function mergeChecks(
  a: CommentCheck | undefined,
  b: CommentCheck | undefined,
): CommentCheck | undefined {
  if (a === undefined || b === undefined) return a ?? b
  return later(a, b, ({ visitor }) => (visitor === null ? 1 : 0))
}

export function mergeReports(
  a: CommentReport | undefined,
  b: CommentReport | undefined,
): CommentReport | undefined {
  if (a === undefined || b === undefined) return a ?? b
  return later(a, b, ({ state, tries }) => progress[state] * triesMax + Math.min(tries, triesMax))
}

/** Index entries, stored with the comment, so that no report is lost in a crash. */
export function checkIndexes({ check, report }: CommentValue): readonly BucketIndex[] {
  return [
    ...(report?.state === 'due' ? [{ field: reportField, value: String(report.dueMs) }] : []),
    ...(check === undefined || check.visitor === null
      ? []
      : [{ field: visitorField, value: String(check.atMs) }]),
  ]
}

/**
 * Returns a comment's report after a moderation decision, or undefined if there is nothing to report.
 *
 * No report is needed if the decision agrees with Akismet, or if Akismet never saw the comment. Reversing a decision
 * withdraws an unsent report; if the report may have been sent, the opposite is reported. Deleting spam is not reported
 * as ham.
 *
 * @param decision - `judged` is the hash of the moderated text.
 */
export function reportAfterDecision(
  { check, report }: Pick<CommentValue, 'check' | 'report'>,
  decision: {
    readonly status: CommentStatus
    readonly judged: string
    readonly clock: number
    readonly nowMs: number
  },
): CommentReport | undefined {
  const { status, judged, clock, nowMs } = decision
  const before = report?.of === judged ? report : undefined
  if (status === 'deleted') return report
  const want = status === 'approved' ? 'ham' : status === 'spam' ? 'spam' : undefined
  const mayBeSent = before?.state === 'due' && before.tries > 0
  if (mayBeSent && (want === undefined || want === before.want)) return report
  const told = before?.told ?? null
  const akismetVerdict = told ?? readVerdict(check, judged)
  const canReport = check?.of === judged && check.visitor !== null
  const needsReport = canReport && want !== undefined && (mayBeSent || want !== akismetVerdict)
  if (needsReport) return { want, of: judged, told, state: 'due', tries: 0, dueMs: nowMs, clock }
  return before?.state === 'due' ? { ...before, state: 'withdrawn', clock } : report
}

/** Leases a report before sending it: it becomes due again if the sender crashes. `judged` is the current text hash. */
export function claimReport(
  { check, moderation }: Pick<CommentValue, 'check' | 'moderation'>,
  report: CommentReport,
  { judged, nextTryMs }: { readonly judged: string; readonly nextTryMs: number },
): CommentReport {
  // The text was edited since: only a decision about the new text is reported.
  if (report.of !== judged) return { ...report, state: 'withdrawn' }
  // The approval lost to a concurrent decision.
  if (report.want === 'ham' && moderation.status === 'spam')
    return { ...report, state: 'withdrawn' }
  if (check?.of !== judged || check.visitor === null) return { ...report, state: 'given up' }
  return { ...report, tries: report.tries + 1, dueMs: nextTryMs }
}

/**
 * Updates the report after Akismet has accepted it.
 *
 * @param sent - the submitted report. Its clock identifies the decision.
 * @param options.clock - used for a correcting report if another server has reversed the decision meanwhile.
 */
export function markReportAccepted(
  value: Pick<CommentValue, 'check' | 'moderation' | 'report'>,
  sent: Pick<CommentReport, 'want' | 'clock'>,
  { clock, nowMs }: { readonly clock: number; readonly nowMs: number },
): CommentReport | undefined {
  const { report, moderation } = value
  if (report === undefined) return undefined
  if (report.clock === sent.clock) return { ...report, told: sent.want, state: 'done' }
  if (report.state !== 'withdrawn') return report
  const accepted: CommentReport = { ...report, told: sent.want, state: 'done', clock }
  const { status, judged } = moderation
  return reportAfterDecision(
    { ...value, report: accepted },
    { status, judged, clock: clock + 1, nowMs },
  )
}

/** Deletes the IP address and user agent. A pending report needs them, so it is abandoned. */
export function withoutVisitorData(value: CommentValue): CommentValue {
  const { check, report } = value
  if (check === undefined) return value
  return {
    ...value,
    check: { ...check, visitor: null },
    ...(report?.state === 'due' ? { report: { ...report, state: 'given up' as const } } : {}),
  }
}

function readVerdict(check: CommentCheck | undefined, judged: string): 'spam' | 'ham' | undefined {
  if (check?.of !== judged || check.said === 'unknown') return undefined
  return check.said === 'ham' ? 'ham' : 'spam'
}
