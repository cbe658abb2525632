/** Akismet reports, and the merge laws of the check and report registers. */

import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'

import {
  mergeComments,
  newComment,
  textHash,
  comments,
} from '../../../../buckets/comments/bucket.ts'
import {
  claimReport,
  withoutVisitorData,
  mergeChecks,
  mergeReports,
  reportAfterDecision,
  markReportAccepted,
} from '../../../../buckets/comments/report.ts'
import type {
  CommentCheck,
  CommentReport,
  CommentStatus,
  CommentText,
  CommentValue,
} from '../../../../buckets/comments/schema.ts'
import { mergeLaws } from '../../../support/laws.ts'
import { uncheckedRecord } from '../../../support/spam-checks.ts'

const text: CommentText = { author: 'ana', email: '', url: '', body: 'hello', clock: 10 }
const judged = textHash(text)

const check: CommentCheck = { ...uncheckedRecord(9), of: judged, clock: 10 }

const unchecked = newComment({ id: 'c', postId: 'p', parent: null, createdAtMs: 9 }, text, {
  status: 'pending',
  by: 'server',
})

function checked(change: Partial<CommentCheck> = {}): CommentValue {
  return { ...unchecked, check: { ...check, ...change } }
}

/** A moderator's decision at a time; its clock is the time. */
function decide(value: CommentValue, status: CommentStatus, at: number): CommentValue {
  const report = reportAfterDecision(value, { status, judged, clock: at, nowMs: at })
  const moderation = { status, judged, by: 'mo', clock: at }
  return { ...value, moderation, ...(report === undefined ? {} : { report }) }
}

function claimed(value: CommentValue): CommentValue {
  if (value.report === undefined) throw new Error('nothing to claim')
  return { ...value, report: claimReport(value, value.report, { judged, nextTryMs: 99 }) }
}

function accepted(value: CommentValue, sent: CommentReport | undefined): CommentValue {
  if (sent === undefined) throw new Error('nothing was sent')
  const report = markReportAccepted(value, sent, { clock: 1_000, nowMs: 1_000 })
  return report === undefined ? value : { ...value, report }
}

describe('merging spam checks and reports', () => {
  const clock = fc.nat(3)
  const checks = fc.record({
    clock,
    atMs: clock,
    said: fc.constantFrom('ham', 'spam', 'unknown'),
    reason: fc.constant(''),
    would: fc.constant('pending'),
    isLogOnly: fc.boolean(),
    traps: fc.constant({ honeypot: false, stamp: 'good' }),
    permalink: fc.constant(''),
    visitor: fc.constantFrom(null, { address: 'a', userAgent: '', referrer: '' }),
    of: fc.constantFrom(judged, '0'.repeat(64)),
  }) as fc.Arbitrary<CommentCheck>
  const reports = fc.record({
    clock,
    want: fc.constantFrom('spam', 'ham'),
    of: fc.constant(judged),
    told: fc.constantFrom(null, 'spam', 'ham'),
    state: fc.constantFrom('due', 'withdrawn', 'given up', 'done'),
    tries: fc.nat(3),
    dueMs: clock,
  }) as fc.Arbitrary<CommentReport>
  const absent = { nil: undefined }
  const values = fc
    .tuple(fc.option(checks, absent), fc.option(reports, absent))
    .map(([check, report]): CommentValue => ({
      ...checked(),
      ...(check === undefined ? {} : { check }),
      ...(report === undefined ? {} : { report }),
    }))
  mergeLaws(mergeComments, values)

  test('a stale replica does not restore deleted visitor data', () => {
    const original = checked()
    const forgotten = withoutVisitorData(original)
    expect(mergeComments(original, forgotten).check?.visitor).toBeNull()
    expect(mergeChecks(forgotten.check, original.check)?.visitor).toBeNull()
  })

  test('the report of a later decision wins over a completed earlier one', () => {
    const spam = decide(checked(), 'spam', 20)
    const ham = decide(spam, 'approved', 30)
    const done = accepted(claimed(spam), spam.report)
    // The other server writes later, about the earlier decision.
    expect(mergeReports(done.report, ham.report)).toMatchObject({ want: 'ham', state: 'due' })
  })

  test('the more advanced state of a report wins', () => {
    const due = decide(checked(), 'spam', 20)
    const once = claimed(due)
    expect(mergeReports(due.report, once.report)?.tries).toBe(1)
    expect(mergeReports(accepted(once, once.report).report, claimed(once).report)?.state).toBe(
      'done',
    )
  })

  test('both fields round-trip, and stay absent if they were absent', () => {
    const reported = decide(checked(), 'spam', 20)
    const parsed = comments.parse(comments.encode(reported))
    expect(parsed).toEqual({ kind: 'value', value: reported })
    expect(mergeComments(unchecked, unchecked)).toEqual(unchecked)
  })
})

describe('reportAfterDecision', () => {
  test.each<[said: CommentCheck['said'], status: CommentStatus, want: string | undefined]>([
    ['ham', 'spam', 'spam'],
    ['ham', 'approved', undefined],
    ['spam', 'approved', 'ham'],
    ['spam', 'spam', undefined],
    ['discard', 'approved', 'ham'],
    ['discard', 'spam', undefined],
    ['unknown', 'spam', 'spam'],
    ['unknown', 'approved', 'ham'],
    ['spam', 'pending', undefined],
    ['spam', 'deleted', undefined],
  ])('with verdict %s and new status %s, reports %s', (said, status, want) => {
    expect(decide(checked({ said }), status, 20).report?.want).toBe(want)
  })

  test('reports nothing without visitor data, or if a different text was checked', () => {
    expect(decide(checked({ visitor: null }), 'spam', 20).report).toBeUndefined()
    expect(decide(checked({ of: '0'.repeat(64) }), 'spam', 20).report).toBeUndefined()
  })

  test('reports nothing for a comment that was never checked', () => {
    expect(decide(unchecked, 'spam', 20).report).toBeUndefined()
  })

  test('a reversal withdraws an unsent report and corrects a sent one', () => {
    const spam = decide(checked({ said: 'ham' }), 'spam', 20)
    expect(decide(spam, 'approved', 30).report).toMatchObject({ state: 'withdrawn' })
    expect(decide(spam, 'pending', 30).report).toMatchObject({ state: 'withdrawn' })
    const done = accepted(claimed(spam), spam.report)
    expect(done.report).toMatchObject({ state: 'done', told: 'spam' })
    expect(decide(done, 'approved', 30).report).toMatchObject({ state: 'due', want: 'ham' })
  })

  test('a reversal corrects a report that may have been sent', () => {
    const sending = claimed(decide(checked({ said: 'ham' }), 'spam', 20))
    expect(decide(sending, 'approved', 30).report).toMatchObject({ state: 'due', want: 'ham' })
    // Holding or deleting is not a verdict, so the in-flight report continues.
    expect(decide(sending, 'pending', 30).report).toEqual(sending.report)
    expect(decide(sending, 'deleted', 30).report).toEqual(sending.report)
  })

  test('corrects a report that one server withdrew while another sent it', () => {
    const spam = decide(checked({ said: 'ham' }), 'spam', 20)
    const withdrawn = decide(spam, 'approved', 30)
    const merged = mergeComments(withdrawn, claimed(spam))
    expect(merged.report?.state).toBe('withdrawn')
    expect(accepted(merged, spam.report).report).toMatchObject({
      state: 'due',
      want: 'ham',
      told: 'spam',
    })
  })

  test('deleting spam keeps the spam report', () => {
    const spam = decide(checked(), 'spam', 20)
    expect(decide(spam, 'deleted', 30).report).toEqual(spam.report)
  })
})

describe('claimReport', () => {
  test('counts the attempt and schedules a retry', () => {
    const spam = decide(checked(), 'spam', 20)
    expect(claimed(spam).report).toMatchObject({ state: 'due', tries: 1, dueMs: 99, clock: 20 })
  })

  test('withdraws the report if the comment was edited', () => {
    const { report, ...value } = decide(checked(), 'spam', 20)
    const next = claimReport(value, report!, { judged: '0'.repeat(64), nextTryMs: 99 })
    expect(next.state).toBe('withdrawn')
  })

  test('abandons the report if the visitor data was deleted', () => {
    const spam = decide(checked(), 'spam', 20)
    expect(withoutVisitorData(spam).report?.state).toBe('given up')
    expect(
      claimReport({ ...spam, check: { ...check, visitor: null } }, spam.report!, {
        judged,
        nextTryMs: 99,
      }).state,
    ).toBe('given up')
  })
})
