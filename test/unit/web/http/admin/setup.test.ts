import { beforeEach, describe, expect, test } from 'vitest'

import { openSetup, setupLinkMs } from '../../../../../src/assembly/startup/first-account.ts'
import { OperationError } from '../../../../../src/common/errors.ts'
import { seededRandom } from '../../../../../src/testing/simulator/world/seeded-random.ts'
import { findHtmlErrors } from '../../../../support/validate-html.ts'
import { addAccount, openTestApp, type TestApp } from '../../../../support/test-app.ts'
import { fakeClock, type FakeClock } from '../../../../support/fake-clock.ts'

const sameOrigin = { 'sec-fetch-site': 'same-origin', origin: 'null' }
const password = 'a few good words'

let app: TestApp
let clock: FakeClock
let token: string
let done: number
beforeEach(() => {
  clock = fakeClock()
  done = 0
  const opened = openSetup({
    clock,
    random: seededRandom(7),
    onDone: () => {
      done += 1
      return Promise.resolve()
    },
  })
  token = opened.token
  app = openTestApp({ setup: opened.offer })
})

const show = (given = token): Promise<Response> => app.get(`/admin/setup?token=${given}`)
const send = (fields: Record<string, string> = {}): Promise<Response> =>
  app.form(
    '/admin/setup',
    { token, title: 'My blog', name: 'Rusty', password, again: password, ...fields },
    sameOrigin,
  )

describe('the setup link', () => {
  test('uses the browser’s time zone until an import sets another', async () => {
    await send({ zone: 'Europe/Berlin' })
    expect((await app.blog.settings()).timeZone).toBe('Europe/Berlin')
    const guess = { isGuess: true }
    await app.blog.changeSettings({ timeZone: 'Asia/Tokyo' }, 'import', guess)
    await app.blog.changeSettings({ timeZone: 'Asia/Seoul' }, 'import', guess)
    expect((await app.blog.settings()).timeZone).toBe('Asia/Tokyo')
  })

  test('keeps the time zone of imported posts', async () => {
    await app.blog.posts.create({ title: 'Tea', status: 'published' }, { by: 'import' })
    await app.blog.importLog.begin('site', 1)
    await send({ zone: 'America/Chicago' })
    expect((await app.blog.settings()).timeZone).toBe('UTC')
  })

  test('keeps the language of a blog that already has one, and does not ask for it', async () => {
    expect(await (await show()).text()).toContain('name="language"')
    await app.blog.changeSettings({ language: 'en-GB' }, 'operator')
    expect(await (await show()).text()).not.toContain('name="language"')
    await send({ language: 'fr' })
    expect((await app.blog.settings()).language).toBe('en-GB')
  })

  test('selects the front page layout', async () => {
    await send()
    expect((await app.blog.settings()).look).toEqual({ home: 'front' })
  })

  test('keeps the appearance of a blog that already has one', async () => {
    await app.blog.changeSettings({ look: { preset: 'letter' } }, 'operator')
    await send()
    expect((await app.blog.settings()).look).toEqual({ preset: 'letter' })
  })

  test('creates the first account, sets the title and opens the editor', async () => {
    const page = await show()
    expect([page.status, page.headers.get('referrer-policy')]).toEqual([200, 'strict-origin'])
    expect(page.headers.get('cache-control')).toBe('private, no-store')
    expect(await findHtmlErrors(await page.text())).toEqual([])

    const response = await send()
    const next = response.headers.get('location') ?? ''
    expect([response.status, next]).toEqual([303, '/admin/posts/new?first'])
    const cookie = response.headers.getSetCookie()[0]?.split(';')[0] ?? ''
    expect(await (await app.get('/admin', { cookie })).text()).toContain('Hello, Rusty')
    const editor = (await app.get(next, { cookie })).headers.get('location') ?? ''
    const html = await (await app.get(editor, { cookie })).text()
    expect(html).toContain('<strong>My blog</strong> is ready')
    expect(html).toContain('href="/admin/import"')
    expect(await findHtmlErrors(html)).toEqual([])
    expect(await app.blog.authors.verify('rusty', password)).toMatchObject({ role: 'admin' })
    expect((await app.blog.settings()).title).toBe('My blog')
    expect(done).toBe(1)
  })

  test('validates and stores the owner’s email address', async () => {
    expect(await (await show()).text()).toContain('name="email"')
    expect((await send({ email: 'rusty' })).status).toBe(422)
    await send({ email: 'rusty@example.org' })
    expect((await app.blog.authors.read('rusty'))?.email).toBe('rusty@example.org')
  })

  test('returns 410 for GET and POST after it is used', async () => {
    await send()
    expect((await show()).status).toBe(410)
    expect((await send({ name: 'eve' })).status).toBe(410)
    expect(await app.blog.authors.list()).toHaveLength(1)
  })

  test('creates one account when submitted twice concurrently', async () => {
    const responses = await Promise.all([send({ name: 'one' }), send({ name: 'two' })])
    expect(responses.map(({ status }) => status).sort()).toEqual([303, 410])
    expect(await app.blog.authors.list()).toHaveLength(1)
  })

  test('expires after an hour', async () => {
    clock.advance(setupLinkMs - 1)
    expect((await show()).status).toBe(200)
    clock.advance(1)
    expect((await show()).status).toBe(410)
    expect((await send()).status).toBe(410)
    expect(await app.blog.authors.list()).toEqual([])
  })

  test('rejects a wrong or missing token', async () => {
    const other = openSetup({
      clock,
      random: seededRandom(8),
      onDone: () => Promise.resolve(),
    }).token
    for (const wrong of ['', token.slice(1), `${token}x`, other]) {
      expect((await show(wrong)).status).toBe(403)
      expect((await send({ token: wrong })).status).toBe(403)
    }
    expect(await app.blog.authors.list()).toEqual([])
  })

  test('becomes invalid once an account is created with the CLI', async () => {
    await addAccount(app.blog, 'ana', 'author')
    expect((await show()).status).toBe(410)
    expect((await send()).status).toBe(410)
    expect(await app.blog.authors.list()).toHaveLength(1)
  })

  test.each([
    ['the passwords differ', { again: 'mistyped' }, 'The passwords do not match.'],
    ['the password is short', { password: 'short', again: 'short' }, 'Use at least 10 characters'],
    ['there is no title', { title: ' ' }, 'Must not be empty.'],
  ])(
    'stays valid and preserves all input except passwords when %s',
    async (_what, fields, message) => {
      const response = await send(fields)
      expect([response.status, response.headers.get('referrer-policy')]).toEqual([
        422,
        'strict-origin',
      ])
      const html = await response.text()
      expect(html).toContain(message)
      expect(html).toContain('value="Rusty"')
      expect(html).not.toContain(password)
      expect(await findHtmlErrors(html)).toEqual([])
      expect((await send()).status).toBe(303)
    },
  )

  test('reports all errors together and focuses the first', async () => {
    const html = await (await send({ name: ' ', password: 'short', again: 'x' })).text()
    expect(html.match(/class="error"/g)).toHaveLength(3)
    expect(html).toMatch(/<input id="name"[^>]* autofocus/)
  })

  test('asks for a username for a non-Latin name, which becomes the display name', async () => {
    expect(await (await show()).text()).toContain('<div id="own-account" hidden')
    const html = await (await send({ name: 'Лена' })).text()
    expect(html).toContain('value="Лена"')
    expect(html).toMatch(/<div id="own-account"><.*<input id="account"[^>]* autofocus/)
    expect(await findHtmlErrors(html)).toEqual([])

    expect((await send({ name: 'Лена', account: 'lena' })).status).toBe(303)
    expect(await app.blog.authors.verify('lena', password)).toMatchObject({ displayName: 'Лена' })
  })

  test('preselects the browser’s language and saves the chosen one', async () => {
    const headers = { 'accept-language': 'he-IL,en;q=0.8' }
    const page = await (await app.get(`/admin/setup?token=${token}`, headers)).text()
    expect(page).toContain('<option value="he" selected="">עברית</option>')
    await send({ language: 'ja' })
    expect((await app.blog.settings()).language).toBe('ja')
  })

  test('stays valid after a store failure', async () => {
    const unavailable = new OperationError('BLOG_UNAVAILABLE', 'no node answers')
    app.blog.riak.faults.fail({ call: 'put', type: 'authors' }, unavailable)
    expect((await send()).status).toBe(503)
    app.blog.riak.faults.clear()
    expect((await send()).status).toBe(303)
  })

  test('creates the account and redirects to login if the session cannot be stored', async () => {
    app.blog.riak.faults.fail(
      { call: 'put', type: 'tokens' },
      new OperationError('BLOG_TIMEOUT', 'no answer'),
    )
    const response = await send()
    expect(response.headers.get('location')).toBe('/admin/login?signed=ready')
    expect(await app.blog.authors.list()).toHaveLength(1)
  })

  test('returns 404 if setup is not enabled', async () => {
    app = openTestApp()
    expect((await show()).status).toBe(404)
    expect((await send()).status).toBe(404)
  })

  test('has a 128-bit token that no public page reveals', async () => {
    expect(Buffer.from(token, 'base64url')).toHaveLength(16)
    for (const path of ['/', '/admin/login', '/nothing']) {
      expect(await (await app.get(path)).text()).not.toContain(token)
    }
    expect(await (await app.get('/admin/login')).text()).toContain('No account yet?')
  })

  test('does not hide the password reset, because a command may have created an account', async () => {
    expect(await (await app.get('/admin/login')).text()).toContain('Forgot your password?')
  })
})
