/** A mock spam check that records its calls, a sample check record, and the spam counter. */

import { counterType } from '../../buckets/bucket-types.ts'
import type { CheckRecord } from '../../buckets/comments/schema.ts'
import type { RiakKv } from '../../src/riak/riak-kv.ts'
import { spamCounterKey } from '../../src/store/comments/spam-counter.ts'
import type {
  CheckState,
  SpamReportResult,
  SpamCheck,
  Submission,
  Verdict,
} from '../../src/web/spam/spam-check.ts'

/** The record stored with a comment when Akismet is unreachable. */
export function uncheckedRecord(atMs: number): CheckRecord {
  return {
    atMs,
    said: 'unknown',
    reason: 'Akismet is away',
    would: 'pending',
    isLogOnly: false,
    traps: { honeypot: false, stamp: 'good' },
    permalink: 'https://blog.example/posts/talk',
    visitor: { address: '203.0.113.7', userAgent: 'Firefox', referrer: '' },
  }
}

export interface ScriptedCheck extends SpamCheck {
  verdict: Verdict
  answer: SpamReportResult
  is: CheckState
  /** All calls with their submissions, in order. */
  readonly asked: { readonly call: 'check' | 'spam' | 'ham'; readonly of: Submission }[]
}

export function scriptedCheck(): ScriptedCheck {
  const scripted: ScriptedCheck = {
    verdict: { kind: 'ham' },
    answer: 'accepted',
    is: 'well',
    asked: [],
    async check(of) {
      scripted.asked.push({ call: 'check', of })
      return scripted.verdict
    },
    async report(call, of) {
      scripted.asked.push({ call, of })
      return scripted.answer
    },
    verifyKey: async () => ({ kind: 'valid' }),
    state: () => scripted.is,
    rejectionReason: () =>
      scripted.is === 'refused' ? 'Akismet does not take the key' : undefined,
    stop: () => undefined,
  }
  return scripted
}

/** Adds to the default site's count of spam comments. */
export async function countSpam(riak: RiakKv, amount: number): Promise<void> {
  await riak.updateCounter({ type: counterType.type, bucket: 'blog', key: spamCounterKey }, amount)
}
