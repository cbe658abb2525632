import { beforeEach, expect, test } from 'vitest'

import { findHtmlErrors } from '../../../support/validate-html.ts'
import { addAccount, openTestApp, startSession, type TestApp } from '../../../support/test-app.ts'

const path = '/posts/bread'
const sameOrigin = { 'sec-fetch-site': 'same-origin' }

let app: TestApp
let mira: { readonly cookie: string }
beforeEach(async () => {
  app = openTestApp()
  await addAccount(app.blog, 'mira', 'author')
  mira = await startSession(app.blog, 'mira')
  await app.blog.posts.create(
    { title: 'Bread', slug: 'bread', status: 'published' },
    { by: 'mira' },
  )
})

const send = (fields: Record<string, string>, headers: Record<string, string>): Promise<Response> =>
  app.form(`${path}/comments`, fields, headers)
const read = async (headers?: Record<string, string>): Promise<string> => {
  const html = await (await app.get(path, headers)).text()
  expect(await findHtmlErrors(html)).toEqual([])
  return html
}

test('the comment form omits the author fields for a signed-in user', async () => {
  const html = await read(mira)
  expect(html).toContain('Signed in as <b>Mira</b>')
  expect(html).not.toContain('name="email"')
  expect(await read()).toContain('name="email"')
})

test('a signed-in user’s comment is published immediately with their name and a badge', async () => {
  const response = await send(
    { author: 'Somebody', body: 'Rye, mostly.' },
    { ...mira, ...sameOrigin },
  )
  expect(response.headers.get('location')).toContain('?comment=shown')
  const html = await read()
  expect(html).toMatch(/Mira<\/b> <span class="badge">Author<\/span>.*Rye, mostly\./s)
  expect(html).not.toContain('Somebody')
})

test('a signed-in user’s comment stays published after an edit', async () => {
  const sent = await send({ body: 'Rye, mostly.' }, { ...mira, ...sameOrigin })
  const [cookie = ''] = (sent.headers.getSetCookie()[0] ?? '').split(';')
  const id = /comment-(\w+)/.exec(sent.headers.get('location') ?? '')?.[1] ?? ''
  const both = { cookie: `${mira.cookie}; ${cookie}`, ...sameOrigin }
  await app.form(`${path}/comments/${id}/edit`, { body: 'Rye, always.' }, both)
  expect(await read()).toContain('Rye, always.')
})

test('an anonymous comment using an author’s name gets no badge', async () => {
  await send({ author: 'Mira', body: 'I am her.' }, sameOrigin)
  expect((await app.blog.comments.queue({ status: 'pending', limit: 9 })).comments).toHaveLength(1)
  expect(await read()).not.toContain('class="badge"')
})

test('rejects a signed-in comment without proof of same origin', async () => {
  const response = await send({ body: 'Forged.' }, { ...mira, 'sec-fetch-site': 'none' })
  expect(response.status).toBe(403)
})
