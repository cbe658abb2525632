import { beforeEach, describe, expect, test, vi } from 'vitest'

import { loginTries } from '../../../../../src/web/http/admin/common/login-limit.ts'
import { OperationError } from '../../../../../src/common/errors.ts'
import { limits } from '../../../../../src/common/limits.ts'
import { findHtmlErrors } from '../../../../support/validate-html.ts'
import {
  addAccount,
  openTestApp,
  startSession,
  testPassword,
  type TestApp,
} from '../../../../support/test-app.ts'

const sameOrigin = { 'sec-fetch-site': 'same-origin' }
const unavailable = new OperationError('BLOG_UNAVAILABLE', 'no node answers')

/** The whole `Set-Cookie` header. */
function findSetCookie(response: Response, name: string): string | undefined {
  return response.headers.getSetCookie().find((each) => each.startsWith(`${name}=`))
}

/** Converts a `Set-Cookie` header to the request header that a browser would send. */
function toCookieHeader(cookie: string | undefined): { readonly cookie: string } {
  return { cookie: cookie?.split(';')[0] ?? '' }
}

const sessionName = '__Host-ringpost_session'

let app: TestApp
beforeEach(async () => {
  app = openTestApp()
  await addAccount(app.blog, 'ana', 'admin')
})

const signIn = (
  fields: Record<string, string> = {},
  headers: Record<string, string> = {},
): Promise<Response> =>
  app.form(
    '/admin/login',
    { name: 'ana', password: testPassword, ...fields },
    { ...sameOrigin, ...headers },
  )

describe('signing in', () => {
  test('returns to the admin page that required it', async () => {
    const rejected = await app.get('/admin/account?x=1')
    expect([rejected.status, rejected.headers.get('location')]).toEqual([
      303,
      '/admin/login?next=%2Fadmin%2Faccount%3Fx%3D1',
    ])
    const login = await (await app.get('/admin/login?next=%2Fadmin%2Faccount%3Fx%3D1')).text()
    expect(login).toContain('name="next" value="/admin/account?x=1"')
    const response = await signIn({ next: '/admin/account?x=1' })
    expect([response.status, response.headers.get('location')]).toEqual([303, '/admin/account?x=1'])
    const page = await app.get(
      '/admin/account',
      toCookieHeader(findSetCookie(response, sessionName)),
    )
    expect([page.status, page.headers.get('cache-control')]).toEqual([200, 'private, no-store'])
    expect(await page.text()).toContain('Your username is <strong>ana</strong>')
  })

  test('explains the username format when given a display name', async () => {
    expect(await (await signIn({ name: 'Лена' })).text()).toContain('letters a to z')
    expect(await (await signIn({ name: 'nobody' })).text()).toContain(
      'Incorrect username or password.',
    )
  })

  test('over plain HTTP on an HTTPS blog links to the secure URL', async () => {
    const at = async (origin: string): Promise<Response> =>
      app.form(
        '/admin/login',
        { name: 'ana', password: testPassword },
        { origin, host: new URL(origin).host },
      )
    const rejected = await at('http://192.168.1.5:3000')
    expect([rejected.status, rejected.headers.getSetCookie()]).toEqual([403, []])
    const html = await rejected.text()
    expect(html).toContain('href="https://blog.example/admin/login"')
    expect(html).toContain('RINGPOST_URL=http://192.168.1.5:3000')
    expect(await findHtmlErrors(html)).toEqual([])
    // Browsers treat loopback hosts as secure.
    for (const origin of ['https://blog.example', 'http://127.0.0.1:3000', 'http://localhost']) {
      expect([origin, (await at(origin)).status]).toEqual([origin, 303])
    }
  })

  test('sets an HttpOnly, SameSite cookie that is Secure over HTTPS', async () => {
    expect(findSetCookie(await signIn(), sessionName)).toMatch(
      /^__Host-ringpost_session=[\w-]{43}; Max-Age=7776000; Path=\/; HttpOnly; Secure; SameSite=Lax$/,
    )
    app = openTestApp({ publicUrl: 'http://127.0.0.1:3000' })
    await addAccount(app.blog, 'ana', 'admin')
    expect(findSetCookie(await signIn(), 'ringpost_session')).toMatch(/SameSite=Lax$/)
  })

  test.each([{ origin: 'https://blog.example' }, { 'x-forwarded-proto': 'https, http' }])(
    'sets and deletes Secure cookies for %j while the public URL is plain HTTP',
    async (headers) => {
      app = openTestApp({ publicUrl: 'http://127.0.0.1:3000' })
      await addAccount(app.blog, 'ana', 'admin')
      const plain = toCookieHeader(findSetCookie(await signIn(), 'ringpost_session'))
      expect((await app.get('/admin', { ...headers, ...plain })).status).toBe(200)
      const response = await signIn({}, { ...headers, ...plain })
      const cookies = response.headers.getSetCookie()
      expect(cookies.filter((cookie) => cookie.includes('; Secure'))).toHaveLength(3)
      // The cookie alone shows that the browser uses HTTPS.
      const session = toCookieHeader(findSetCookie(response, sessionName))
      const signedOut = await app.form(
        '/admin/logout',
        {},
        { 'sec-fetch-site': 'same-origin', ...session },
      )
      expect(findSetCookie(signedOut, sessionName)).toMatch(/=; Max-Age=0;.*; Secure/)
    },
  )

  test('never redirects to another site', async () => {
    for (const next of ['//evil.example', '/\\evil.example', 'https:evil.example', '/%2f%2fevil']) {
      const response = await signIn({ next })
      expect(response.headers.get('location')).toBe('/admin')
    }
    const { cookie } = await startSession(app.blog, 'ana')
    const known = await app.get('/admin/login?next=%2F%2Fevil.example', { cookie })
    expect(known.headers.get('location')).toBe('/admin')
  })

  test('starts a new session and invalidates a planted or previous one', async () => {
    const planted = 'A'.repeat(43)
    const first = await signIn({}, { cookie: `ringpost_session=${planted}` })
    const session = findSetCookie(first, sessionName)
    expect(session).not.toContain(planted)
    const second = await signIn({}, toCookieHeader(session))
    expect(findSetCookie(second, sessionName)).not.toBe(session)
    expect((await app.get('/admin', { cookie: `ringpost_session=${planted}` })).status).toBe(303)
    expect((await app.get('/admin', toCookieHeader(session))).status).toBe(303)
    const { cookie } = toCookieHeader(findSetCookie(second, sessionName))
    expect((await app.get('/admin', { cookie })).status).toBe(200)
  })

  test('responds identically to a wrong password and an unknown username', async () => {
    const password = await signIn({ password: 'not this one' })
    const name = await signIn({ name: 'nobody' })
    expect([password.status, name.status]).toEqual([401, 401])
    // RFC 9110 §11.6.1 requires this header. These schemes do not trigger a browser dialog.
    for (const { headers } of [
      password,
      name,
      await app.send('POST', '/api/posts', {}, { token: '' }),
    ]) {
      expect(headers.get('www-authenticate')).toMatch(/^(?:Session|Bearer) realm="ringpost"$/)
    }
    const [first, second] = [await password.text(), await name.text()]
    expect(first).toContain('value="ana"')
    expect(first).not.toContain('not this one')
    expect(first).toBe(second.replace('value="nobody"', 'value="ana"'))
    expect(findSetCookie(password, sessionName)).toBeUndefined()
    expect(await findHtmlErrors(first)).toEqual([])
  })

  test('escapes markup in the username', async () => {
    const html = await (await signIn({ name: '"><script>alert(1)</script>' })).text()
    expect(html).toContain('value="&quot;&gt;&lt;script&gt;alert(1)&lt;/script&gt;"')
  })

  test('returns 429 with Retry-After after too many attempts, preserving the username', async () => {
    for (let tries = 0; tries < loginTries; tries++) await signIn({ password: 'wrong' })
    const verify = vi.spyOn(app.blog.authors, 'verify')
    const rejected = await signIn()
    expect([rejected.status, rejected.headers.get('retry-after')]).toEqual([429, '15'])
    const html = await rejected.text()
    expect(html).toContain('Wait 15 seconds')
    expect(html).toContain('value="ana"')
    expect(verify).not.toHaveBeenCalled()
    app.clock.advance(15_000)
    expect((await signIn()).status).toBe(303)
    expect(verify).toHaveBeenCalledOnce()
  })

  test('still works from another IP address or a known device after many failed guesses', async () => {
    app = openTestApp({ trustProxy: 1 })
    await addAccount(app.blog, 'ana', 'admin')
    const at = (address: string): Record<string, string> => ({ 'x-forwarded-for': address })
    const before = await signIn({}, at('10.0.0.1'))
    const device = toCookieHeader(findSetCookie(before, 'ringpost_known'))
    for (let tries = 0; tries < 20; tries++) await signIn({ password: 'wrong' }, at('10.0.0.1'))
    expect((await signIn({}, at('10.0.0.2'))).status).toBe(303)
    expect((await signIn({}, at('10.0.0.1'))).status).toBe(429)
    expect((await signIn({}, { ...at('10.0.0.1'), ...device })).status).toBe(303)
  })

  test('ignores a forged device cookie or one for another account', async () => {
    await addAccount(app.blog, 'ben', 'author')
    const ben = toCookieHeader(findSetCookie(await signIn({ name: 'ben' }), 'ringpost_known'))
    for (let tries = 0; tries < loginTries; tries++) await signIn({ password: 'wrong' })
    const forged = { cookie: `ringpost_known=${'A'.repeat(22)}.${'A'.repeat(27)}` }
    expect((await signIn({}, ben)).status).toBe(429)
    expect((await signIn({}, forged)).status).toBe(429)
  })

  test('returns 503 without counting the attempt when the store is unavailable', async () => {
    await app.blog.authors.read('ana')
    app.blog.riak.faults.fail({ call: 'get', type: 'authors' }, unavailable)
    for (let tries = 0; tries < loginTries + 1; tries++) {
      const response = await signIn()
      expect([response.status, response.headers.get('retry-after')]).toEqual([503, '5'])
      const html = await response.text()
      expect(html).toContain('value="ana"')
      expect(html).not.toContain(testPassword)
    }
    app.blog.riak.faults.clear()
    expect((await signIn()).status).toBe(303)
  })

  test('rejects a cross-site form', async () => {
    const verify = vi.spyOn(app.blog.authors, 'verify')
    const response = await signIn({}, { 'sec-fetch-site': 'cross-site' })
    expect(response.status).toBe(403)
    expect(response.headers.getSetCookie()).toEqual([])
    expect(verify).not.toHaveBeenCalled()
  })

  test('redirects a user who is already signed in', async () => {
    const response = await app.get(
      '/admin/login?next=/admin/account',
      await startSession(app.blog, 'ana'),
    )
    expect([response.status, response.headers.get('location')]).toEqual([303, '/admin/account'])
  })

  test('rejects an oversized body', async () => {
    const response = await signIn({ password: 'x'.repeat(limits.loginFormBytesMax) })
    expect(response.status).toBe(413)
  })
})

describe('signing out', () => {
  test('revokes the session and deletes the cookie', async () => {
    const session = await startSession(app.blog, 'ana')
    const response = await app.form('/admin/logout', {}, { ...sameOrigin, ...session })
    expect(response.headers.get('location')).toBe('/admin/login?signed=out')
    expect(findSetCookie(response, sessionName)).toMatch(
      /^__Host-ringpost_session=; Max-Age=0; Path=\/;/,
    )
    expect((await app.get('/admin', session)).status).toBe(303)
    expect(await (await app.get('/admin/login?signed=out')).text()).toContain('You are signed out.')
  })

  test('rejects GET and cross-site requests', async () => {
    const session = await startSession(app.blog, 'ana')
    expect((await app.get('/admin/logout', session)).status).toBe(405)
    for (const headers of [
      {},
      { 'sec-fetch-site': 'cross-site' },
      { origin: 'https://evil.example' },
    ]) {
      expect((await app.form('/admin/logout', {}, { ...session, ...headers })).status).toBe(403)
    }
    expect((await app.get('/admin', session)).status).toBe(200)
  })

  test('deletes the cookie and warns that the session remains when the store is unavailable', async () => {
    const session = await startSession(app.blog, 'ana')
    app.blog.riak.faults.fail({ call: 'put', type: 'tokens' }, unavailable)
    const response = await app.form('/admin/logout', {}, { ...sameOrigin, ...session })
    expect(response.headers.get('location')).toBe('/admin/login?signed=here')
    expect(findSetCookie(response, sessionName)).toContain('Max-Age=0')
  })
})

describe('a session cookie with the legacy name', () => {
  test('stays valid, and is deleted on the next sign-in or sign-out', async () => {
    const session = await startSession(app.blog, 'ana')
    expect(session.cookie).toMatch(/^ringpost_session=/)
    expect((await app.get('/admin', session)).status).toBe(200)
    for (const response of [
      await signIn({}, session),
      await app.form('/admin/logout', {}, { ...sameOrigin, ...session }),
    ]) {
      expect(findSetCookie(response, 'ringpost_session')).toMatch(
        /^ringpost_session=; Max-Age=0; Path=\/;/,
      )
    }
    expect(findSetCookie(await signIn(), 'ringpost_session')).toBeUndefined()
  })
})

describe('a public page', () => {
  test('links to the admin area for signed-in users without affecting the cached page', async () => {
    const shared = await (await app.get('/')).text()
    const response = await app.get('/', await startSession(app.blog, 'ana'))
    expect(response.headers.get('cache-control')).toBe('private, no-store')
    const html = await response.text()
    expect(html).toContain('<a href="/admin">Ana</a>')
    expect(await findHtmlErrors(html)).toEqual([])
    expect(shared).not.toContain('href="/admin"')
    expect(await (await app.get('/')).text()).toBe(shared)
  })

  test('still renders when the session is invalid or cannot be read', async () => {
    const session = await startSession(app.blog, 'ana')
    app.blog.riak.faults.fail({ call: 'get', type: 'tokens' }, unavailable)
    const response = await app.get('/', session)
    expect(response.status).toBe(200)
    expect(await response.text()).not.toContain('href="/admin"')
    app.blog.riak.faults.clear()
    const stale = await app.get('/', { cookie: `ringpost_session=${'A'.repeat(43)}` })
    expect(await stale.text()).not.toContain('href="/admin"')
  })
})
