/** How the form's timestamp and honeypot combine with the spam check. */

import { beforeEach, describe, expect, test } from 'vitest'

import {
  commentStampMsMin,
  commentStampMsMax,
} from '../../../../src/web/http/comments/admission.ts'
import { unsetCheck, type Submission, type Verdict } from '../../../../src/web/spam/spam-check.ts'
import { fillSampleBlog } from '../../../support/sample-blog.ts'
import { openTestApp, type TestApp } from '../../../support/test-app.ts'

let app: TestApp
let verdict: Verdict
let submissions: Submission[]
let ticket: string
let postId: string

const path = '/posts/short/comments'
const typed = { author: 'Ada', email: 'ada@example.org', url: '', body: 'First' }

beforeEach(async () => {
  verdict = { kind: 'ham' }
  submissions = []
  const check = {
    ...unsetCheck,
    state: () => 'well' as const,
    check(submission: Submission) {
      submissions.push(submission)
      return Promise.resolve(verdict)
    },
  }
  app = openTestApp({ spam: { check, mode: 'act' }, trustProxy: 1 })
  const ids = await fillSampleBlog(app.blog)
  postId = ids.get('short') ?? ''
  const html = await (await app.get('/posts/short')).text()
  ticket = /name="ticket" value="([^"]*)"/.exec(html)?.[1] ?? ''
})

const statuses = async (): Promise<readonly string[]> => {
  const { comments } = await app.blog.comments.ofPost(postId, { limit: 10, all: true })
  return comments.map(({ status }) => status)
}

const fetchStamp = async (forTicket = ticket): Promise<Response> =>
  app.get(`${path}/stamp?ticket=${encodeURIComponent(forTicket)}`)

describe('a comment that passes the spam check', () => {
  test('is published if its form timestamp was fetched a few seconds earlier', async () => {
    const stamp = await (await fetchStamp()).text()
    app.clock.advance(commentStampMsMin)
    const sent = await app.form(path, { ticket, ...typed, stamp })
    const location = sent.headers.get('location') ?? ''
    expect(location).toMatch(/^\/posts\/short\?comment=shown#comment-[0-9A-Z]{26}$/)
    expect(await statuses()).toEqual(['approved'])
    expect(await (await app.get('/posts/short')).text()).toContain(`id="${location.split('#')[1]}"`)
  })

  test.each([
    ['a preview', { preview: '1' }],
    ['an error', { author: '' }],
  ])('is published after %s, without JavaScript', async (_what, first) => {
    const page = await app.form(path, { ticket, ...typed, ...first })
    const stamp = /name="stamp" value="([^"]+)"/.exec(await page.text())?.[1] ?? ''
    app.clock.advance(commentStampMsMin)
    await app.form(path, { ticket, ...typed, stamp })
    expect(await statuses()).toEqual(['approved'])
  })

  test('is published as a reply, without JavaScript', async () => {
    const added = await app.blog.comments.add(
      postId,
      { author: 'Grace', body: 'x' },
      { verdict: 'approved' },
    )
    const page = await app.get(`/posts/short?reply=${added?.comment.id ?? ''}`)
    const stamp = /name="stamp" value="([^"]+)"/.exec(await page.text())?.[1] ?? ''
    app.clock.advance(commentStampMsMin)
    await app.form(path, { ticket, ...typed, stamp, parent: added?.comment.id ?? '' })
    expect(await statuses()).toEqual(['approved', 'approved'])
  })

  test.each([
    ['without a stamp', () => ''],
    ['with a forged stamp', () => 'mwtr.xxxxxxxxxxxxxxxxxxxxxxxxxxx'],
    ['too soon', async () => (await fetchStamp()).text()],
  ])('is held for moderation if submitted %s', async (_what, stampOf) => {
    const sent = await app.form(path, { ticket, ...typed, stamp: await stampOf() })
    expect(sent.headers.get('location')).toBe('/posts/short?comment=held#comment-notice')
    expect(await statuses()).toEqual(['pending'])
  })

  test('is held for moderation if its form timestamp has expired', async () => {
    const stamp = await (await fetchStamp()).text()
    app.clock.advance(commentStampMsMax + 1)
    await app.form(path, { ticket, ...typed, stamp })
    expect(await statuses()).toEqual(['pending'])
  })
})

describe('a comment that fails the spam check', () => {
  test('is stored as spam but appears pending to its sender', async () => {
    verdict = { kind: 'spam' }
    const sent = await app.form(path, { ticket, ...typed })
    expect(sent.headers.get('location')).toBe('/posts/short?comment=held#comment-notice')
    const cookie = (sent.headers.get('set-cookie') ?? '').split(';')[0] ?? ''
    const own = await (await app.get('/posts/short', { cookie })).text()
    expect(own).toContain('held for moderation')
    expect(own).not.toMatch(/\bspam\b/i)
    expect(await statuses()).toEqual(['spam'])
  })

  test('is discarded if it is blatant spam, with the usual response', async () => {
    verdict = { kind: 'discard' }
    const sent = await app.form(path, { ticket, ...typed })
    expect([sent.status, sent.headers.get('location')]).toEqual([
      303,
      '/posts/short?comment=held#comment-notice',
    ])
    expect(await statuses()).toEqual([])
  })
})

test('the spam check receives the comment, client details and permalink', async () => {
  await app.form(
    path,
    { ticket, ...typed },
    { 'x-forwarded-for': '192.0.2.7', 'user-agent': 'Browser', referer: 'https://blog.example/' },
  )
  expect(submissions).toMatchObject([
    {
      ...typed,
      permalink: 'https://blog.example/posts/short',
      address: '192.0.2.7',
      userAgent: 'Browser',
      referrer: 'https://blog.example/',
      isEdit: false,
    },
  ])
})

test('an edited comment is checked again and unpublished if it is spam', async () => {
  const stamp = await (await fetchStamp()).text()
  app.clock.advance(commentStampMsMin)
  const sent = await app.form(path, { ticket, ...typed, stamp })
  const cookie = (sent.headers.get('set-cookie') ?? '').split(';')[0] ?? ''
  const id = /comment-(\w+)$/.exec(sent.headers.get('location') ?? '')?.[1] ?? ''
  const edit = `${path}/${id}/edit`
  const form = await (await app.get(edit, { cookie })).text()
  const editStamp = /name="stamp" value="([^"]+)"/.exec(form)?.[1] ?? ''
  app.clock.advance(commentStampMsMin)
  const saved = await app.form(edit, { body: 'Second', stamp: editStamp }, { cookie })
  expect(submissions.at(-1)).toMatchObject({ body: 'Second', isEdit: true })
  expect(saved.headers.get('location')).toBe(`/posts/short?comment=shown#comment-${id}`)
  verdict = { kind: 'discard' }
  await app.form(edit, { body: 'Buy now', stamp: editStamp }, { cookie })
  expect(await statuses()).toEqual(['spam'])
  expect(await (await app.get('/posts/short')).text()).not.toContain('Buy now')
})

describe('the form timestamp', () => {
  test('is served with no-store', async () => {
    const response = await fetchStamp()
    expect([response.status, response.headers.get('cache-control')]).toEqual([
      200,
      'private, no-store',
    ])
    expect(response.headers.get('content-type')).toBe('text/plain; charset=utf-8')
  })

  test('requires a valid ticket', async () => {
    for (const forged of ['', 'x', `${postId}.forged`]) {
      expect((await fetchStamp(forged)).status).toBe(404)
    }
  })

  test('never appears in a cached page', async () => {
    for (const page of ['/posts/short', '/posts/everything', '/posts/short?utm_source=x']) {
      expect(await (await app.get(page)).text()).toContain('name="stamp" value=""')
    }
  })
})
