import { beforeEach, expect, test } from 'vitest'

import { OperationError } from '../../../../src/common/errors.ts'
import { findHtmlErrors } from '../../../support/validate-html.ts'
import { extractVisibleText } from '../../../support/visible-text.ts'
import { addAccount, openTestApp, startSession, type TestApp } from '../../../support/test-app.ts'

const reader = {
  'user-agent': 'Mozilla/5.0 (X11; Linux x86_64; rv:128.0) Gecko/20100101 Firefox/128.0',
}

let app: TestApp
let postId: string
beforeEach(async () => {
  app = openTestApp()
  await addAccount(app.blog, 'ana', 'admin')
  const post = { title: 'Boats <b>', slug: 'boats', status: 'published' } as const
  postId = (await app.blog.posts.create(post, { by: 'ana' })).post.id
})

const today = () => app.blog.views.report('UTC', 1)
const total = async () => (await today()).days[0]?.views
const overview = async () => (await app.get('/admin', await startSession(app.blog, 'ana'))).text()

test('counts a view for rendered, cached, 304 and personalised pages, without a cookie', async () => {
  const made = await app.get('/posts/boats', reader)
  expect(made.headers.get('set-cookie')).toBeNull()
  await app.get('/posts/boats?utm_source=x', reader)
  const again = { ...reader, 'if-none-match': made.headers.get('etag') ?? '' }
  expect((await app.get('/posts/boats', again)).status).toBe(304)
  await app.get('/posts/boats', { ...reader, cookie: 'ringpost_edit=1' })
  await app.get('/', reader)
  expect(await today()).toMatchObject({ days: [{ views: 5 }], posts: [[postId, 4]] })
})

test('counts a view while the sidebar is unreadable', async () => {
  app.blog.riak.faults.fail({ key: 'catalog/tags' }, new OperationError('BLOG_UNAVAILABLE', 'away'))
  await app.get('/posts/boats', reader)
  expect(await total()).toBe(1)
})

test('does not count bots, prefetches, iframes, HEAD, errors, feeds or signed-in users', async () => {
  for (const headers of [
    {},
    { 'user-agent': 'Mozilla/5.0 (compatible; Googlebot/2.1)' },
    { 'user-agent': 'curl/8.5.0' },
    { ...reader, 'sec-purpose': 'prefetch;prerender' },
    { ...reader, purpose: 'prefetch' },
    { ...reader, 'sec-fetch-dest': 'iframe' },
    { ...reader, ...(await startSession(app.blog, 'ana')) },
  ]) {
    expect((await app.get('/posts/boats', headers)).status).toBe(200)
  }
  for (const path of ['/posts/boats', '/tags']) {
    await app.fetch(new Request(`https://blog.example${path}`, { method: 'HEAD', headers: reader }))
  }
  for (const path of ['/posts/none', '/pages/boats', '/feed.atom', '/admin/login']) {
    await app.get(path, reader)
  }
  expect(await total()).toBe(0)
})

test('records only the domain of an external referrer', async () => {
  for (const referer of [
    'https://www.news.example/item?user=ana',
    'https://news.example:8443/',
    'https://blog.example/archive',
    'http://192.0.2.7/',
    'http://anas-laptop/',
    'https://ana:secret@mail.example/',
    'https://<b>.example/',
  ]) {
    await app.get('/', { ...reader, referer })
  }
  expect(await today()).toMatchObject({ days: [{ views: 7 }], referrers: [['news.example', 2]] })
})

test('the dashboard shows view counts as text and omits erased posts', async () => {
  await app.get('/posts/boats', { ...reader, referer: 'https://news.example/' })
  const html = await overview()
  expect(await findHtmlErrors(html)).toEqual([])
  expect(extractVisibleText(html)).toMatch(
    /1 view .*Top posts Boats <b> 1 Referrers news\.example 1/,
  )
  await app.blog.erasures.erase({ kind: 'post', id: postId }, 'ana')
  expect(extractVisibleText(await overview())).toMatch(/1 view (?!.*Boats)/)
})

test('the dashboard shows an unlisted post only to users who can edit it', async () => {
  await app.blog.posts.save(postId, { unlisted: true }, { by: 'ana', ifMatch: '*', mode: 'change' })
  await app.get('/posts/boats', reader)
  expect(await overview()).toContain('/posts/boats')
  await addAccount(app.blog, 'bob', 'author')
  const html = await (await app.get('/admin', await startSession(app.blog, 'bob'))).text()
  expect(html).not.toContain('/posts/boats')
})

test('views are neither counted nor shown when the setting is off', async () => {
  await app.get('/', reader)
  const session = { ...(await startSession(app.blog, 'ana')), 'sec-fetch-site': 'same-origin' }
  await app.form('/admin/settings', { views: 'off' }, session)
  await app.get('/', reader)
  await app.get('/', reader)
  expect(await overview()).not.toContain('id="views"')
  const form = new URLSearchParams('views=off&views=on')
  form.set('seen', await app.blog.settingsVersion())
  await app.form('/admin/settings', form, session)
  await app.get('/', reader)
  expect(await total()).toBe(2)
})
