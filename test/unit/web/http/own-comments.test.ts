import { describe, expect, test } from 'vitest'

import {
  createSenders,
  editableUntilMs,
  ownCommentsCookie,
  readOwnComments,
  ownCommentsMax,
  type OwnComment,
} from '../../../../src/web/http/comments/own-comments.ts'

const nowMs = 1_800_000_000_000
const secret = 'a secret of tests'

const own = (n: number, untilMs = nowMs + 600_000): OwnComment => ({
  id: `01HZZZZZZZ${String(n).padStart(16, '0')}`,
  untilMs,
})

const buildCookie = (list: readonly OwnComment[], options: { secret?: string } = {}): string =>
  ownCommentsCookie(list, { path: '/posts/a', isHttps: true, nowMs, secret, ...options })

const sentBack = (setCookie: string): string => setCookie.split(';')[0] ?? ''

describe('the editable comments cookie', () => {
  test('is scoped to the post and expires with the edit window', () => {
    const set = buildCookie([own(1, nowMs + 100_000), own(2)])
    expect(set).toMatch(/; Max-Age=600; Path=\/posts\/a; HttpOnly; Secure; SameSite=Lax$/)
    const cookie = `theme=dark; ${sentBack(set)}; other=1`
    expect(readOwnComments(cookie, nowMs, secret)).toEqual([own(1, nowMs + 100_000), own(2)])
    expect(readOwnComments(cookie, nowMs + 100_000, secret)).toEqual([own(2)])
    expect(readOwnComments(cookie, nowMs + 600_000, secret)).toEqual([])
  })

  test('omits Secure on a plain HTTP site', () => {
    const set = ownCommentsCookie([own(1)], { path: '/', isHttps: false, nowMs, secret })
    expect(set).not.toContain('Secure')
  })

  test('expires when the comment list is empty', () => {
    expect(buildCookie([])).toMatch(/^ringpost_own=; Max-Age=0; Path=\/posts\/a;/)
  })

  test('keeps only the newest comments', () => {
    const many = Array.from({ length: ownCommentsMax + 3 }, (_each, n) => own(n))
    const read = readOwnComments(sentBack(buildCookie(many)), nowMs, secret)
    expect(read).toEqual(many.slice(3))
  })

  const genuine = sentBack(buildCookie([own(1)]))
  const signature = genuine.slice(genuine.lastIndexOf('.') + 1)
  const later = ((nowMs + 9_000_000) / 1_000).toString(36)
  test.each([
    ['no cookie', undefined],
    ['an empty one', 'ringpost_own='],
    ['no signature', `ringpost_own=${own(1).id}-${later}`],
    ['another id', genuine.replace(own(1).id, own(2).id)],
    ['a longer time', `ringpost_own=${own(1).id}-${later}.${signature}`],
    ['one more comment', genuine.replace('=', `=${own(2).id}-${later}.`)],
    ['half a signature', genuine.slice(0, -5)],
    ['another secret', sentBack(buildCookie([own(1)], { secret: 'another' }))],
    ['nothing but dots', 'ringpost_own=...'],
    ['a megabyte', `ringpost_own=${'A'.repeat(1_000_000)}`],
  ])('is ignored if it is invalid: %s', (_what, cookie) => {
    expect(readOwnComments(cookie, nowMs, secret)).toEqual([])
  })

  test('the edit window starts at creation and is not extended by clock skew', () => {
    const iso = (ms: number): string => new Date(ms).toISOString()
    expect(editableUntilMs(iso(nowMs - 60_000), nowMs)).toBe(nowMs + 540_000)
    expect(editableUntilMs(iso(nowMs + 60_000), nowMs)).toBe(nowMs + 600_000)
  })
})

describe('createSenders', () => {
  const content = { author: 'Ada', body: 'First' }
  const ada = { address: '192.0.2.1', userAgent: 'Browser', email: 'ada@example.org' }

  test('recognises the original sender by IP address, user agent and email address', () => {
    const senders = createSenders()
    senders.note('p', content, ada)
    expect(senders.isFirst('p', content, ada)).toBe(true)
    for (const other of [{ address: '192.0.2.2' }, { userAgent: 'x' }, { email: '' }]) {
      expect(senders.isFirst('p', content, { ...ada, ...other })).toBe(false)
    }
    senders.note('p', content, { ...ada, address: '192.0.2.9' })
    expect(senders.isFirst('p', content, ada)).toBe(true)
    expect(senders.isFirst('q', content, ada)).toBe(false)
  })
})
