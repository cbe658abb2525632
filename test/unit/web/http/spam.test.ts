/** Spam checking for API and form comments. */

import { beforeEach, describe, expect, test } from 'vitest'

import { commentBurstMax, previewBurstMax } from '../../../../src/web/http/request/sender.ts'
import { scriptedCheck, type ScriptedCheck } from '../../../support/spam-checks.ts'
import { openTestApp, writeToken, type TestApp } from '../../../support/test-app.ts'
import { metricsHeaders } from '../../../support/metrics-token.ts'

let check: ScriptedCheck
let app: TestApp
let path: string

beforeEach(async () => {
  check = scriptedCheck()
  app = openTestApp({ spam: { check, mode: 'act' }, trustProxy: 1 })
  const input = { title: 'One', body: 'x', slug: 'one', status: 'published' } as const
  const { post } = await app.blog.posts.create(input, { by: 'ann' })
  path = `/api/posts/${post.id}/comments`
})

const headers = {
  'x-forwarded-for': '6.6.6.6, 203.0.113.7:4711',
  'user-agent': 'curl',
  referer: 'https://blog.example/posts/one',
}

async function post(
  body: object,
  token = '',
): Promise<{ status: number; made: Record<string, unknown> }> {
  const response = await app.send('POST', path, body, { token, headers })
  return { status: response.status, made: (await response.json()) as Record<string, unknown> }
}

const comment = { author: 'Ana', email: 'ana@example.org', body: 'Hi' }

describe('a comment over the API', () => {
  test('is sent to Akismet with client details and published if it is ham', async () => {
    expect(await post(comment)).toMatchObject({ status: 201, made: { status: 'approved' } })
    expect(check.asked).toMatchObject([
      {
        call: 'check',
        of: {
          author: 'Ana',
          email: 'ana@example.org',
          body: 'Hi',
          address: '203.0.113.7',
          userAgent: 'curl',
          referrer: 'https://blog.example/posts/one',
          permalink: 'https://blog.example/posts/one',
        },
      },
    ])
  })

  test('is stored as spam but reported as pending if Akismet flags it', async () => {
    check.verdict = { kind: 'spam' }
    const { status, made } = await post(comment)
    expect([status, made['status']]).toEqual([202, 'pending'])
    expect((await app.blog.comments.read(String(made['id'])))?.status).toBe('spam')
    expect((await app.get(`/api/comments/${String(made['id'])}`)).status).toBe(404)
  })

  test('is counted but not stored if Akismet says to discard it', async () => {
    check.verdict = { kind: 'discard' }
    const { status, made } = await post(comment)
    expect([status, made['status']]).toEqual([202, 'pending'])
    expect(made).toMatchObject({ author: 'Ana', body: 'Hi', parent: null })
    await app.blog.settle()
    expect(await app.blog.spamReport()).toEqual({ killed: 1 })
    expect(await app.blog.comments.read(String(made['id']))).toBeUndefined()
    expect(await app.blog.riak.listKeys({ type: 'comments', bucket: 'blog' })).toEqual([])
  })

  test('is spam without an Akismet call if the honeypot is filled', async () => {
    const { status, made } = await post({ ...comment, contact_me_by_fax: 'yes' })
    expect(status).toBe(202)
    expect((await app.blog.comments.read(String(made['id'])))?.status).toBe('spam')
    expect(check.asked).toEqual([])
  })

  test('is approved without a spam check if it has a write token', async () => {
    expect((await post({ ...comment, contact_me_by_fax: 'yes' }, writeToken)).status).toBe(201)
    expect(check.asked).toEqual([])
  })

  test('is rate-limited before the spam check', async () => {
    for (let n = 0; n < commentBurstMax; n++) await post({ ...comment, body: `n${n}` })
    expect((await post(comment)).status).toBe(429)
    expect(check.asked).toHaveLength(commentBurstMax)
  })
})

describe('a form comment', () => {
  test('has a separate preview rate limit that keeps the text', async () => {
    const preview = { preview: '1', body: 'a long thought' }
    for (let n = 0; n < previewBurstMax; n++) {
      expect((await send(preview)).status).toBe(200)
    }
    const rejected = await send(preview)
    expect(rejected.status).toBe(429)
    expect(await rejected.text()).toContain('a long thought</textarea>')
    expect((await send({})).status).toBe(303)
  })

  const send = (fields: Record<string, string>): Promise<Response> =>
    app.form('/posts/one/comments', { author: 'Ana', body: 'Hi', ...fields }, headers)
  const stored = async (): Promise<readonly { status: string }[]> => {
    const { comments } = await app.blog.comments.ofPost(path.split('/')[3] ?? '', {
      limit: 10,
      all: true,
    })
    return comments
  }

  test('is held without a form timestamp, even if Akismet accepts it', async () => {
    const sent = await send({})
    expect(sent.headers.get('location')).toContain('comment=held')
    expect(await stored()).toMatchObject([{ status: 'pending' }])
    expect(check.asked).toHaveLength(1)
  })

  test('gets the same response whether it is held, spam or discarded', async () => {
    const held = await send({ body: 'held' })
    check.verdict = { kind: 'spam' }
    const spam = await send({ body: 'spam' })
    check.verdict = { kind: 'discard' }
    const discarded = await send({ body: 'discard' })
    const trapped = await send({ body: 'trapped', contact_me_by_fax: '1' })
    for (const response of [spam, discarded, trapped]) {
      expect([response.status, response.headers.get('location')]).toEqual([
        held.status,
        held.headers.get('location'),
      ])
    }
    // The clock stands still, so they are in the order of their ids.
    const statuses = (await stored()).map(({ status }) => status)
    expect(statuses.sort()).toEqual(['pending', 'spam', 'spam'])
  })
})

test('/metrics reports spam verdicts and durations', async () => {
  await post(comment)
  check.verdict = { kind: 'unknown', reason: 'Akismet is away' }
  await post({ ...comment, body: 'two' })
  const metrics = await (await app.get('/metrics', metricsHeaders)).text()
  expect(metrics).toContain('ringpost_spam_checks_total{site="blog",said="ham"} 1')
  expect(metrics).toContain('ringpost_spam_checks_total{site="blog",said="unknown"} 1')
  expect(metrics).toContain('ringpost_spam_check_seconds_count 2')
  // An unknown value has no sample, instead of 0.
  expect(metrics).not.toMatch(/^ringpost_spam_reports_due\{/m)
})
