/** Admin pages use the language of the user's browser. */

import { beforeEach, expect, test } from 'vitest'

import {
  addAccount,
  openTestApp,
  startSession,
  type TestApp,
} from '../../../../support/test-app.ts'

let app: TestApp
beforeEach(async () => {
  app = openTestApp()
  await addAccount(app.blog, 'ana', 'admin')
})

/** @param languages - the `Accept-Language` header. */
async function signInPage(languages: string | undefined): Promise<string> {
  const headers = languages === undefined ? {} : { 'accept-language': languages }
  return (await app.get('/admin/login', headers)).text()
}

test('a browser that requests German gets a German page', async () => {
  const page = await signInPage('de-AT,de;q=0.9,en;q=0.8')
  expect(page).toContain('<html lang="de">')
  expect(page).toContain('<h1>Anmelden</h1>')
})

test.each([
  ['nothing', undefined],
  ['English before German', 'en-GB,en;q=0.9,de;q=0.5'],
  ['an unsupported language', 'la'],
  ['anything but German', '*,de;q=0'],
  ['nonsense', ';;q=,,-- ,x'],
])('a browser that requests %s gets an English page', async (_what, languages) => {
  const page = await signInPage(languages)
  expect(page).toContain('<html lang="en">')
  expect(page).toContain('<h1>Sign in</h1>')
})

test('the supported language with the highest quality value wins, regardless of order', async () => {
  expect(await signInPage('en;q=0.4, la, de;q=0.8')).toContain('<html lang="de">')
})

test('an untranslated page declares its language as English', async () => {
  const page = await (await app.get('/api/docs', { 'accept-language': 'de' })).text()
  expect(page).toContain('<html lang="en">')
  expect(page).not.toContain('Zum Inhalt')
})

test('validation errors are localised', async () => {
  const headers = { ...(await startSession(app.blog, 'ana')), 'accept-language': 'de' }
  const sameOrigin = { 'sec-fetch-site': 'same-origin', accept: 'application/json' }
  const fields = { title: 'x'.repeat(1_000), body: '', copy: '', do: 'draft' }
  const begun = await app.get('/admin/posts/new', headers)
  const path = begun.headers.get('location')?.split('?')[0] ?? ''
  const response = await app.form(path, fields, { ...headers, ...sameOrigin })
  expect(await response.json()).toMatchObject({
    errors: [{ field: 'title', message: 'Höchstens 300 Zeichen.' }],
  })
})

test.each(['ana', ''])('the permission error for a post by “%s” is localised', async (author) => {
  const why = 'Это чужой текст; с ролью «автор» можно изменять только свои тексты.'
  const { post } = await app.blog.posts.create({ title: 'Hers', author }, { by: 'ana' })
  await addAccount(app.blog, 'ben', 'author')
  const headers = { ...(await startSession(app.blog, 'ben')), 'accept-language': 'ru' }
  expect(await (await app.get(`/admin/posts/${post.id}`, headers)).text()).toContain(why)
})

test('lists of details use the locale’s comma', async () => {
  await app.blog.tokens.create({ name: 'Backup', scope: 'read', expiresAt: null })
  const headers = { ...(await startSession(app.blog, 'ana')), 'accept-language': 'ja' }
  const page = await (await app.get('/admin/tokens', headers)).text()
  expect(page).toMatch(/<small>\(作成：[^、]+、未使用\)<\/small>/)
})

test('an erasure accepts the localised confirmation word', async () => {
  const { post } = await app.blog.posts.create({ title: 'Reiher' }, { by: 'ana' })
  const sameOrigin = { 'accept-language': 'de', 'sec-fetch-site': 'same-origin' }
  const headers = { ...(await startSession(app.blog, 'ana')), ...sameOrigin }
  const send = (sure: string): Promise<Response> =>
    app.form('/admin/erasing', { do: 'erase', kind: 'post', id: post.id, sure }, headers)
  expect(await (await send('ja')).text()).toContain('Tipp „löschen“')
  expect((await send('Löschen')).status).toBe(303)
  expect(await app.blog.posts.read(post.id)).toBeUndefined()
})

test('a built-in content type gets its labels in the language of the user who adds it', async () => {
  const sameOrigin = { 'accept-language': 'de', 'sec-fetch-site': 'same-origin' }
  const headers = { ...(await startSession(app.blog, 'ana')), ...sameOrigin }
  await app.form('/admin/kinds', { do: 'begin', kind: 'recipe' }, headers)
  const [recipe] = (await app.blog.settings()).kinds
  expect(recipe).toMatchObject({
    name: 'recipe',
    schema: { title: 'Rezept', properties: { recipeIngredient: { title: 'Zutaten' } } },
  })
})
