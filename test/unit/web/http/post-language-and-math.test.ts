import { beforeEach, expect, test } from 'vitest'

import { formatPostFile, parsePostFile } from '../../../../src/import-export/export/post-file.ts'
import type { PostInput } from '../../../../src/store/blog/blog.ts'
import { confirmIfAsked, sentForm } from '../../../support/sent-form.ts'
import { addAccount, openTestApp, startSession, type TestApp } from '../../../support/test-app.ts'

let app: TestApp
beforeEach(() => {
  app = openTestApp()
})

const german = { title: 'Kreis', body: 'Ein "Kreis": $r^2$', language: 'de', math: true }
const read = async (path: string): Promise<string> => (await app.get(path)).text()
const create = async (input: PostInput) =>
  (await app.blog.posts.create({ status: 'published', ...input }, { by: 'ed' })).post

test('pages, feeds and exports have the language and the math of a post', async () => {
  const post = await create(german)
  expect(await read('/posts/kreis')).toMatch(
    /<html lang="de">.*<body [^>]*lang="en".*„Kreis“: <math/s,
  )
  expect(await read('/')).toMatch(/<article class="entry" lang="de">.*„Kreis“/s)
  expect(await read('/feed.atom')).toMatch(/<entry xml:lang="de">.*&lt;math/s)
  expect(await read('/feed.rss')).toContain('<dc:language>de</dc:language>')
  expect(JSON.parse(await read('/feed.json'))).toMatchObject({ items: [{ language: 'de' }] })
  expect(parsePostFile(formatPostFile(post))).toMatchObject({ fields: german })
})

test('the API validates the language, and a PUT keeps omitted settings', async () => {
  const invalid = await app.send('POST', '/api/posts', { ...german, language: 'german' })
  expect(invalid.status).toBe(422)
  const created = await app.send('POST', '/api/posts', { ...german, language: 'de-at' })
  const { id } = (await created.json()) as { id: string }
  const put = await app.send(
    'PUT',
    `/api/posts/${id}`,
    { title: 'A', body: '$b$' },
    { headers: { 'if-match': '*' } },
  )
  expect(await put.json()).toMatchObject({ language: 'de-AT', math: true })
})

test('a language conflict is stored under a field name that older servers accept', async () => {
  const { id, revision } = await create(german)
  const options = { by: 'ed', mode: 'change', ifMatch: [revision] } as const
  await app.blog.posts.save(id, { language: 'fr' }, options)
  const saved = await app.blog.posts.save(id, { language: 'it' }, options)
  expect(saved?.post.conflicts).toMatchObject([{ field: 'kind', part: 'language' }])
})

test('links a translation whose relation names no language', async () => {
  await create({ title: 'Circle' })
  await create({ ...german, relations: [{ type: 'translation-of', to: 'post:circle' }] })
  expect(await read('/posts/circle')).toContain('href="/posts/kreis" lang="de"')
  expect(await read('/posts/kreis')).toContain('href="/posts/circle" lang="en"')
})

test.each([
  ['/de/index.xml', '/tags/de/feed.rss'],
  ['/de/atom.xml', '/tags/de/feed.atom'],
  ['/de/', '/tags/de'],
  ['/en/index.xml', '/feed.rss'],
  ['/js/index.xml', null],
])('the language URL %s redirects to %s', async (path, target) => {
  await create({ ...german, tags: ['de'] })
  expect((await app.get(path)).headers.get('location')).toBe(target)
})

test('the feed of a language redirects temporarily while that language has no tag', async () => {
  expect((await app.get('/de/index.xml')).status).toBe(302)
  await create({ ...german, tags: ['de'] })
  expect((await app.get('/de/index.xml')).status).toBe(301)
})

test.each([
  ['enables math when TeX is first typed', 'Plain', true],
  ['leaves math off in a post that already had TeX', '$a^2$', false],
])('the editor %s', async (_name, body, hasMath) => {
  await addAccount(app.blog, 'ed', 'admin')
  const headers = { 'sec-fetch-site': 'same-origin', ...(await startSession(app.blog, 'ed')) }
  const { id } = await create({ title: 'Area', body, status: 'draft' })
  const form = sentForm(await (await app.get(`/admin/posts/${id}`, headers)).text(), 'id="writing"')
  form.set('body', 'Now $b^2$')
  const preview = await (await app.form(`/admin/preview/${id}`, form, headers)).text()
  expect(preview.includes('<math')).toBe(hasMath)
  form.set('do', 'publish')
  const send = (fields: URLSearchParams) => app.form(`/admin/posts/${id}`, fields, headers)
  await confirmIfAsked(await send(form), send)
  expect(await read('/posts/area')).toContain(hasMath ? 'Now <math' : 'Now $b^2$')
})
