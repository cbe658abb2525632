/** Comments can be closed per post, site-wide, or automatically after a number of days. */

import { beforeEach, describe, expect, test, vi } from 'vitest'

import { OperationError } from '../../../../src/common/errors.ts'
import { findHtmlErrors } from '../../../support/validate-html.ts'
import { sentForm } from '../../../support/sent-form.ts'
import { addAccount, openTestApp, startSession, type TestApp } from '../../../support/test-app.ts'

const dayMs = 86_400_000
const path = '/posts/boats'
const typed = { author: 'Ada', body: 'I had <so much> to say.' }

let app: TestApp
let id: string
let ticket: string

const show = async (): Promise<string> => (await app.get(path)).text()
const stored = async (): Promise<number> =>
  (await app.blog.comments.ofPost(id, { limit: 100, all: true })).total
const change = (method: string, fields: object): Promise<Response> =>
  app.send(method, `/api/posts/${id}`, fields, { headers: { 'if-match': '*' } })

beforeEach(async () => {
  const page = Buffer.from(`<a href="https://blog.example${path}">Boats</a>`)
  app = openTestApp({ downloads: { get: () => Promise.resolve(page) } })
  id = (await app.blog.posts.create({ title: 'Boats', status: 'published' }, { by: 'ed' })).post.id
  await app.blog.comments.add(
    id,
    { author: 'Ola', body: 'An early word.' },
    { verdict: 'approved' },
  )
  ticket = /name="ticket" value="([^"]*)"/.exec(await show())?.[1] ?? ''
})

describe.each<[string, () => Promise<unknown>]>([
  ['for the post', () => change('PATCH', { commentsClosed: true })],
  ['for all posts', () => app.blog.changeSettings({ comments: 'closed' }, 'ed')],
  [
    'after 30 days',
    async () => {
      await app.blog.changeSettings({ commentDays: 30 }, 'ed')
      await change('PATCH', { publishedAt: new Date(app.clock.nowMs() - 30 * dayMs).toISOString() })
    },
  ],
])('with comments closed %s', (_how, close) => {
  beforeEach(async () => {
    await close()
  })

  test('shows existing comments without a form or reply links', async () => {
    const html = await show()
    expect(html).toContain('An early word.')
    expect(html).toContain('Comments are closed.')
    expect(html).not.toMatch(/name="ticket"|\?reply=/)
    expect(await findHtmlErrors(html)).toEqual([])
  })

  test('marks the API’s list of comments as closed', async () => {
    const listed = await (await app.get(`/api/posts/${id}/comments`)).json()
    expect(listed).toMatchObject({ comments: [{ author: 'Ola' }], isClosed: true })
  })

  test('rejects a submission with 403 and returns its text', async () => {
    for (const fields of [{ ticket, ...typed }, typed]) {
      const response = await app.form(`${path}/comments`, fields)
      expect(response.status).toBe(403)
      const html = await response.text()
      expect(html).toContain('<h1>Comments are closed.</h1>')
      expect(html).toContain('I had &lt;so much&gt; to say.</textarea>')
    }
    expect(await stored()).toBe(1)
  })

  test('rejects anonymous API comments and webmentions, but accepts a write token', async () => {
    const rejected = await app.send('POST', `/api/posts/${id}/comments`, typed, { token: '' })
    expect(await rejected.json()).toMatchObject({ status: 403, code: 'BLOG_COMMENTS_CLOSED' })
    const mention = { source: 'https://other.example/1', target: `https://blog.example${path}` }
    expect((await app.form('/webmention', mention)).status).toBe(403)
    expect(await stored()).toBe(1)
    expect((await app.send('POST', `/api/posts/${id}/comments`, typed)).status).toBe(201)
  })
})

test('a post accepts comments until the last day has passed', async () => {
  await app.blog.changeSettings({ commentDays: 30 }, 'ed')
  await change('PATCH', { publishedAt: new Date(app.clock.nowMs() - 29.9 * dayMs).toISOString() })
  expect(await show()).toContain('name="ticket"')
  expect(await (await app.get(`/api/posts/${id}/comments`)).json()).not.toHaveProperty('isClosed')
  expect((await app.form(`${path}/comments`, { ticket, ...typed })).status).toBe(303)
})

test('accepts a comment on an unreadable post unless comments are closed site-wide', async () => {
  await change('PATCH', { commentsClosed: true })
  app.blog.posts.read = () => Promise.reject(new OperationError('BLOG_UNSETTLED', 'away'))
  expect((await app.form(`${path}/comments`, { ticket, ...typed })).status).toBe(303)
  await app.blog.changeSettings({ comments: 'closed' }, 'ed')
  expect((await app.form(`${path}/comments`, { ticket, ...typed })).status).toBe(403)
})

test('checking whether comments are closed does not load the sidebar', async () => {
  await change('PATCH', { title: 'Ships' })
  const tags = vi.spyOn(app.blog.listings, 'tags')
  expect((await app.form(`${path}/comments`, { ticket, ...typed })).status).toBe(303)
  expect(tags).not.toHaveBeenCalled()
})

test('a PUT without commentsClosed does not reopen comments', async () => {
  await change('PATCH', { commentsClosed: true })
  const response = await change('PUT', { title: 'Boats', body: 'More.', status: 'published' })
  expect(await response.json()).toMatchObject({ commentsClosed: true })
})

test('the editor can close and reopen comments', async () => {
  await addAccount(app.blog, 'ed', 'admin')
  const headers = { 'sec-fetch-site': 'same-origin', ...(await startSession(app.blog, 'ed')) }
  for (const choice of ['closed', '']) {
    const html = await (await app.get(`/admin/posts/${id}`, headers)).text()
    const form = sentForm(html, 'id="writing"', { button: ['do', 'keep'] })
    form.set('comments', choice)
    await app.form(`/admin/posts/${id}`, form, headers)
    expect((await show()).includes('name="ticket"')).toBe(choice === '')
  }
})

test.each([0, -1, 1.5, Number.NaN])('rejects commentDays = %s', async (commentDays) => {
  await expect(app.blog.changeSettings({ commentDays }, 'ed')).rejects.toThrow('commentDays')
})
