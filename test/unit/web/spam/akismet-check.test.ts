/** Tests the real `akismet-api` package against a local mock server, with a virtual clock. */

import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest'

import {
  createAkismetCheck,
  akismetFailuresMax,
  akismetRefusedMs,
  akismetPauseMsMin,
  akismetPauseMsMax,
} from '../../../../src/web/spam/akismet-check.ts'
import { openAkismetCalls, akismetCheckMs } from '../../../../src/web/spam/akismet-calls.ts'
import type { SpamCheck, Submission } from '../../../../src/web/spam/spam-check.ts'
import { limits } from '../../../../src/common/limits.ts'
import {
  discardWord,
  rightKey,
  spamAuthor,
  spamMail,
  startAkismet,
  type MockAkismet,
  type Behaviour,
} from '../../../support/mock-akismet.ts'
import { recordingLog } from '../../../support/open-blog.ts'
import { until } from '../../../support/program.ts'
import { fakeClock, type FakeClock } from '../../../support/fake-clock.ts'
import { rounds } from '../../../support/rounds.ts'

const submission: Submission = {
  author: 'Ana Lógica',
  email: 'ana@secret.example',
  url: 'https://ana.example/',
  body: 'Well *said* & done = 100 %',
  createdAtMs: Date.parse('2026-11-23T12:00:00Z'),
  permalink: 'https://blog.example/posts/one',
  address: '203.0.113.7',
  userAgent: 'Firefox',
  referrer: 'https://blog.example/',
  isEdit: false,
}

let akismet: MockAkismet
let clock: FakeClock
let log: ReturnType<typeof recordingLog>
let check: SpamCheck

function open(key = rightKey): SpamCheck {
  const calls = openAkismetCalls({ key, blog: 'https://blog.example/', url: akismet.url, clock })
  return createAkismetCheck({ calls, clock, log })
}

beforeEach(async () => {
  akismet = await startAkismet()
  clock = fakeClock()
  log = recordingLog()
  check = open()
})

afterEach(async () => {
  check.stop()
  await akismet.close()
})

const received = (count: number): Promise<true> =>
  until(`Akismet was asked ${count} times`, 20_000, () => akismet.calls.length >= count)

/** Fails enough calls to open the circuit breaker. */
async function tripBreaker(behaviour: Behaviour): Promise<void> {
  akismet.behave(behaviour)
  for (let n = 0; n < akismetFailuresMax; n++) await check.check(submission)
}

describe('the Akismet check', () => {
  test('sends all comment fields, with the key in the request body', async () => {
    expect(await check.check(submission)).toEqual({ kind: 'ham' })
    const [call] = akismet.calls
    expect(call?.name).toBe('comment-check')
    expect(call?.userAgent).toMatch(/^Ringpost \| Akismet-api\//)
    expect(call?.fields).toEqual({
      api_key: rightKey,
      blog: 'https://blog.example/',
      blog_charset: 'UTF-8',
      user_ip: '203.0.113.7',
      user_agent: 'Firefox',
      referrer: 'https://blog.example/',
      permalink: 'https://blog.example/posts/one',
      comment_type: 'comment',
      comment_author: 'Ana Lógica',
      comment_author_email: 'ana@secret.example',
      comment_author_url: 'https://ana.example/',
      comment_content: 'Well *said* & done = 100 %',
      comment_date_gmt: '2026-11-23T12:00:00.000Z',
    })
  })

  test('distinguishes spam from discardable spam', async () => {
    expect(await check.check({ ...submission, author: spamAuthor })).toEqual({ kind: 'spam' })
    expect(await check.check({ ...submission, email: spamMail })).toEqual({ kind: 'spam' })
    const worst = { ...submission, body: `buy ${discardWord}` }
    expect(await check.check(worst)).toEqual({ kind: 'discard' })
  })

  test('sends recheck_reason for an edited comment', async () => {
    await check.check({ ...submission, isEdit: true })
    await check.check(submission)
    expect(akismet.calls.map(({ fields }) => fields['recheck_reason'])).toEqual(['edit', undefined])
  })

  test('submits spam and ham reports', async () => {
    expect(await check.report('spam', submission)).toBe('accepted')
    expect(await check.report('ham', submission)).toBe('accepted')
    expect(akismet.calls.map(({ name }) => name)).toEqual(['submit-spam', 'submit-ham'])
    expect(akismet.calls[0]?.fields).toMatchObject({ user_ip: '203.0.113.7', api_key: rightKey })
  })

  test('verifies the key and logs an invalid one only once', async () => {
    expect(await check.verifyKey()).toEqual({ kind: 'valid' })
    const wrong = open('not-the-key')
    expect(await wrong.verifyKey()).toEqual({ kind: 'invalid' })
    for (let n = 0; n < 3; n++) {
      expect(await wrong.check(submission)).toMatchObject({ kind: 'unknown' })
      expect(await wrong.report('spam', submission)).toBe('refused')
      clock.advance(akismetRefusedMs)
    }
    expect(log.lines.filter(({ level }) => level === 'error')).toHaveLength(1)
    expect(wrong.state()).toBe('well')
    wrong.stop()
  })

  test('pauses calls after an invalid key and retries later', async () => {
    const wrong = open('not-the-key')
    for (let n = 0; n < 10; n++) await wrong.check(submission)
    expect(akismet.calls).toHaveLength(1)
    expect(wrong.state()).toBe('refused')
    clock.advance(akismetRefusedMs)
    await wrong.check(submission)
    expect(akismet.calls).toHaveLength(2)
    wrong.stop()
  })
})

describe('the Akismet check with account alerts and errors', () => {
  const held = async (): Promise<string> => {
    const verdict = await check.check(submission)
    return verdict.kind === 'unknown' ? verdict.reason : `taken for ${verdict.kind}`
  }
  const errors = (): readonly string[] =>
    log.lines.filter(({ level }) => level === 'error').map(({ event }) => event)

  // These bodies look like verdicts, but signal account problems.
  test.each([
    ['a suspended key', 'false', { 'x-akismet-error': 'suspended' }, 'suspended the key'],
    [
      'a key suspended for overuse',
      'false',
      { 'x-akismet-error': 'suspended', 'x-akismet-alert-code': '10009' },
      'suspended for overuse',
    ],
    [
      'an unknown alert code',
      'false',
      { 'x-akismet-error': 'status', 'x-akismet-alert-code': '19999' },
      'alert 19999',
    ],
    ['a wrong key', 'invalid', {}, 'does not take the key'],
    ['an exceeded plan limit', 'invalid', { 'x-akismet-alert-code': '10508' }, 'limit of the plan'],
    [
      'a site removed from the key',
      'invalid',
      { 'x-akismet-alert-code': '10403' },
      'taken it from this site',
    ],
    ['a report with a suspended key', 'Invalid key', {}, 'suspended the key'],
  ])('holds comments and logs once for %s', async (_what, body, headers, expected) => {
    akismet.respondWith({ body, headers })
    expect(await held()).toContain(expected)
    expect(await held()).toContain(expected)
    expect(akismet.calls).toHaveLength(1)
    expect(check.state()).toBe('refused')
    expect(check.rejectionReason?.()).toContain(expected)
    expect(errors()).toEqual([expect.stringContaining(expected)])

    clock.advance(akismetRefusedMs)
    expect(await check.report('spam', submission)).toBe('refused')
    akismet.respondWith(undefined)
    clock.advance(akismetRefusedMs)
    expect(await check.check(submission)).toEqual({ kind: 'ham' })
    expect(check.rejectionReason?.()).toBeUndefined()
  })

  test('distinguishes an unpaid key from an invalid one', async () => {
    akismet.respondWith({ body: 'invalid', headers: { 'x-akismet-alert-code': '10402' } })
    const result = await check.verifyKey()
    expect(result.kind === 'refused' && result.reason).toContain('not paid for')
  })

  test('holds a comment with a missing field without blaming the key', async () => {
    akismet.respondWith({ body: 'true', headers: { 'x-akismet-error': 'missing-required-field' } })
    expect(await held()).toContain('missing-required-field')
    akismet.respondWith({ body: 'Missing required field: user_ip.' })
    for (let n = 0; n < 5; n++) expect(await held()).toContain('misses something')
    expect([check.state(), check.rejectionReason?.()]).toEqual(['well', undefined])
  })

  test('holds ham that needs a recheck, but accepts a spam verdict', async () => {
    akismet.respondWith({ body: 'false', headers: { 'x-akismet-recheck-after': '120' } })
    expect(await held()).toBe('Akismet is not sure yet')
    akismet.respondWith({ body: 'true', headers: { 'x-akismet-recheck-after': '120' } })
    expect(await check.check(submission)).toEqual({ kind: 'spam' })
    akismet.respondWith({ body: 'false', headers: { 'x-akismet-recheck-after': '0' } })
    expect(await check.check(submission)).toEqual({ kind: 'ham' })
  })

  test('logs an alert once and still uses the verdict', async () => {
    akismet.respondWith({ body: 'false', headers: { 'x-akismet-alert-code': '10502' } })
    expect(await check.check(submission)).toEqual({ kind: 'ham' })
    expect(await check.check(submission)).toEqual({ kind: 'ham' })
    expect(log.lines.map(({ level, event }) => [level, event])).toEqual([
      ['warn', expect.stringContaining('second month')],
    ])
  })

  test.each([
    ['pt-BR', 'pt'],
    ['zh-Hans', 'zh'],
    ['gsw', undefined],
  ])('sends only an ISO 639-1 code for the language %s', async (language, code) => {
    await check.check({ ...submission, language })
    expect(akismet.calls[0]?.fields['blog_lang']).toBe(code)
  })

  test('sends the language with a check and the original verdict with a report', async () => {
    await check.check({ ...submission, language: 'nb' })
    await check.report('ham', { ...submission, said: 'true' })
    expect(
      akismet.calls.map(({ fields }) => [fields['blog_lang'], fields['comment_check_response']]),
    ).toEqual([
      ['nb', undefined],
      [undefined, 'true'],
    ])
  })
})

describe('the Akismet check during failures', () => {
  test.each<[Behaviour, string]>([
    ['resets', 'cannot be reached'],
    ['truncates', ''],
    ['fails', 'status 500'],
    ['too many', 'status 429'],
    ['redirects', 'status 307'],
    ['portal', 'makes no sense'],
    ['floods', 'makes no sense'],
    ['empty', 'makes no sense'],
  ])('returns unknown without throwing for the failure mode "%s', async (behaviour, reason) => {
    akismet.behave(behaviour)
    const verdict = await check.check(submission)
    expect(verdict.kind).toBe('unknown')
    expect(verdict.kind === 'unknown' && verdict.reason).toContain(reason)
    expect(await check.report('ham', submission)).toBe('later')
    expect((await check.verifyKey()).kind).toBe('unknown')
    // Following a redirect would leak the commenter's address.
    expect(akismet.calls).toHaveLength(3)
  })

  test.each<Behaviour>(['hangs', 'half'])(
    'times out and closes the connection for the failure mode "%s',
    async (behaviour) => {
      akismet.behave(behaviour)
      const pending = check.check(submission)
      await received(1)
      clock.advance(akismetCheckMs)
      expect(await pending).toEqual({
        kind: 'unknown',
        reason: 'Akismet did not answer within 3 s',
      })
      await until('its connection is closed', 20_000, () => akismet.connections() === 0)
    },
  )

  test('reports a refused connection without leaking request data', async () => {
    await akismet.close()
    const verdict = await check.check(submission)
    expect(verdict).toEqual({ kind: 'unknown', reason: 'Akismet cannot be reached (ECONNREFUSED)' })
  })

  test('fails fast while the breaker is open, then recovers after one probe', async () => {
    await tripBreaker('fails')
    expect(check.state()).toBe('away')
    const before = akismet.calls.length
    expect(await check.check(submission)).toEqual({ kind: 'unknown', reason: 'Akismet is away' })
    expect(akismet.calls).toHaveLength(before)

    clock.advance(akismetPauseMsMin)
    akismet.behave('hangs')
    const probe = check.check(submission)
    await received(before + 1)
    expect(await check.check(submission)).toEqual({ kind: 'unknown', reason: 'Akismet is away' })
    akismet.release()
    expect(await probe).toEqual({ kind: 'ham' })

    akismet.behave('well')
    expect(await check.check(submission)).toEqual({ kind: 'ham' })
    expect(log.lines.map(({ event }) => event)).toEqual([
      'Akismet is unavailable: comments are held until it recovers',
      'Akismet has recovered',
    ])
  })

  test('backs off exponentially up to a minute', async () => {
    await tripBreaker('fails')
    const pauses: number[] = []
    for (let n = 0; n < 8; n++) {
      let waited = 0
      while (check.state() === 'away') {
        clock.advance(1_000)
        waited += 1_000
      }
      pauses.push(waited)
      await check.check(submission)
    }
    expect(pauses).toEqual([2_000, 4_000, 8_000, 16_000, 32_000, 60_000, 60_000, 60_000])
  })

  test('holds comments beyond the concurrency limit without opening more connections', async () => {
    akismet.behave('hangs')
    const all = Array.from({ length: 50 }, () => check.check(submission))
    await received(limits.akismetCallsMax)
    expect(akismet.connections()).toBe(limits.akismetCallsMax)
    akismet.release()
    const verdicts = await Promise.all(all)
    expect(verdicts.filter(({ kind }) => kind === 'ham')).toHaveLength(limits.akismetCallsMax)
    expect(verdicts.filter(({ kind }) => kind === 'unknown')).toHaveLength(
      50 - limits.akismetCallsMax,
    )
    await until('few connections are kept', 20_000, () => akismet.connections() <= 2)
  })

  test('leaks no connections after many mixed failures', async () => {
    const warn = vi.spyOn(console, 'warn')
    const kinds: Behaviour[] = ['resets', 'truncates', 'fails', 'portal', 'floods', 'redirects']
    for (let n = 0; n < rounds(60, 300); n++) {
      akismet.behave(kinds[n % kinds.length] ?? 'fails')
      expect((await check.check(submission)).kind).toBe('unknown')
      clock.advance(akismetPauseMsMax)
    }
    await until('the connections are closed', 20_000, () => akismet.connections() <= 2)
    check.stop()
    await until('all are closed', 20_000, () => akismet.connections() === 0)
    // Superagent must not print warnings.
    expect(warn).not.toHaveBeenCalled()
    warn.mockRestore()
  })

  test('aborts a running call at shutdown', async () => {
    akismet.behave('hangs')
    const pending = check.check(submission)
    await received(1)
    check.stop()
    expect(await pending).toEqual({ kind: 'unknown', reason: 'the server stops' })
    await until('its connection is closed', 20_000, () => akismet.connections() === 0)
  })

  test('logs neither the key nor comment data', async () => {
    for (const behaviour of ['fails', 'resets', 'portal', 'truncates', 'well'] as const) {
      akismet.behave(behaviour)
      await check.check(submission)
      clock.advance(akismetPauseMsMax)
    }
    await open('another-wrong-key').check(submission)
    const logged = JSON.stringify(log.lines)
    expect(log.lines.length).toBeGreaterThan(2)
    for (const secret of [rightKey, 'wrong-key', 'ana@secret', '203.0.113.7', 'Well *said*']) {
      expect(logged).not.toContain(secret)
    }
  })
})
