import { describe, expect, test } from 'vitest'

import type { CommentStamp } from '../../../../buckets/comments/schema.ts'
import {
  createSpamClassifier,
  visitorCharsMax,
  type CommentSender,
  type SpamClassification,
} from '../../../../src/web/spam/classifier.ts'
import { unsetCheck, type Verdict } from '../../../../src/web/spam/spam-check.ts'
import { scriptedCheck } from '../../../support/spam-checks.ts'
import { fakeClock } from '../../../support/fake-clock.ts'

const sender: CommentSender = {
  postId: 'p',
  permalink: 'https://blog.example/posts/one',
  address: '203.0.113.7',
  userAgent: 'Firefox',
  referrer: '',
  traps: { honeypot: false, stamp: 'good' },
}

function setUp(mode: 'act' | 'log' = 'act') {
  const check = scriptedCheck()
  let discarded = 0
  const heard: string[] = []
  const classifier = createSpamClassifier({
    check,
    mode,
    clock: fakeClock(),
    blog: { comments: { discard: () => (discarded += 1) } },
    onChecked: (outcome) => heard.push(outcome),
  })
  const of = (
    verdict: Verdict,
    change: Partial<CommentSender> = {},
  ): Promise<SpamClassification> => {
    check.verdict = verdict
    return classifier.judge({ author: 'ana', body: 'hello' }, { ...sender, ...change })
  }
  return { check, of, heard, discarded: () => discarded }
}

const stamped = (stamp: CommentStamp): Partial<CommentSender> => ({
  traps: { honeypot: false, stamp },
})
const ham: Verdict = { kind: 'ham' }

describe('the spam classifier', () => {
  test.each<[Verdict['kind'], CommentStamp, string]>([
    ['ham', 'good', 'approved'],
    ['ham', 'exempt', 'approved'],
    ['ham', 'absent', 'pending'],
    ['ham', 'young', 'pending'],
    ['ham', 'old', 'pending'],
    ['ham', 'forged', 'pending'],
    ['spam', 'good', 'spam'],
    ['spam', 'absent', 'spam'],
    ['discard', 'good', 'discard'],
    ['unknown', 'good', 'pending'],
    ['unknown', 'exempt', 'pending'],
  ])('maps the verdict %s with the form timestamp %s to %s', async (kind, stamp, verdict) => {
    const { of } = setUp()
    const outcome: Verdict = kind === 'unknown' ? { kind, reason: 'Akismet is away' } : { kind }
    const result = await of(outcome, stamped(stamp))
    expect(result.verdict).toBe(verdict)
    expect(result.check).toMatchObject({ said: kind, would: verdict, isLogOnly: false })
    expect(result.check.reason).toBe(kind === 'unknown' ? 'Akismet is away' : '')
  })

  test('marks a filled honeypot as spam without calling Akismet', async () => {
    const { of, check, heard } = setUp()
    const result = await of(ham, { traps: { honeypot: true, stamp: 'good' } })
    expect(result).toMatchObject({ verdict: 'spam', check: { said: 'unknown' } })
    expect(result.check.reason).toContain('hidden field')
    expect(check.asked).toEqual([])
    expect(heard).toEqual([])
  })

  test('counts discarded comments and never discards an edit', async () => {
    const { of, check, discarded } = setUp()
    expect((await of({ kind: 'discard' })).verdict).toBe('discard')
    expect(discarded()).toBe(1)
    expect((await of({ kind: 'discard' }, { isEdit: true })).verdict).toBe('spam')
    expect(discarded()).toBe(1)
    expect(check.asked.map(({ of: { isEdit } }) => isEdit)).toEqual([false, true])
  })

  test('records the verdict and holds the comment in log-only mode', async () => {
    const { of, check, discarded, heard } = setUp('log')
    for (const kind of ['ham', 'spam', 'discard'] as const) {
      const result = await of({ kind })
      expect(result.verdict).toBe('pending')
      expect(result.check).toMatchObject({
        said: kind,
        would: kind === 'ham' ? 'approved' : kind,
        isLogOnly: true,
      })
    }
    expect(check.asked).toHaveLength(3)
    expect(heard).toEqual(['ham', 'spam', 'discard'])
    expect(discarded()).toBe(0)
    // Log-only mode does not disable the honeypot.
    const trapped = await of(ham, { traps: { honeypot: true, stamp: 'good' } })
    expect(trapped).toMatchObject({ verdict: 'spam', check: { isLogOnly: false } })
  })

  test('holds comments and records no metric without a key', async () => {
    const heard: string[] = []
    const classifier = createSpamClassifier({
      check: unsetCheck,
      mode: 'act',
      clock: fakeClock(),
      blog: { comments: { discard: () => undefined } },
      onChecked: (outcome) => heard.push(outcome),
    })
    const result = await classifier.judge({ author: 'ana', body: 'hello' }, sender)
    expect(result).toMatchObject({
      verdict: 'pending',
      check: { said: 'unknown', reason: 'no spam check is set up' },
    })
    expect(heard).toEqual([])
  })

  test('accepts a custom check that does not implement rejectionReason()', () => {
    const { rejectionReason, ...check } = scriptedCheck()
    expect(rejectionReason).toBeDefined()
    const blog = { comments: { discard: () => undefined } }
    const clock = fakeClock()
    const classifier = createSpamClassifier({
      check,
      mode: 'act',
      clock,
      blog,
      onChecked: () => undefined,
    })
    expect(classifier.rejectionReason()).toBeUndefined()
  })

  test('truncates the user agent and referrer before storing or sending them', async () => {
    const { of, check } = setUp()
    const result = await of(ham, { userAgent: 'x'.repeat(10_000), referrer: 'y'.repeat(10_000) })
    expect(result.check.visitor?.userAgent).toHaveLength(visitorCharsMax)
    expect(check.asked[0]?.of.referrer).toHaveLength(visitorCharsMax)
  })
})
