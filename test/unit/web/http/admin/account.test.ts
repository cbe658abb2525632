import { beforeEach, describe, expect, test } from 'vitest'

import { loginTries } from '../../../../../src/web/http/admin/common/login-limit.ts'
import { OperationError } from '../../../../../src/common/errors.ts'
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
const newPassword = 'another good password'

let app: TestApp
let session: { readonly cookie: string }
beforeEach(async () => {
  app = openTestApp()
  await addAccount(app.blog, 'ana', 'author')
  session = await startSession(app.blog, 'ana')
})

const send = (path: string, fields: Record<string, string>): Promise<Response> =>
  app.form(path, fields, { ...sameOrigin, ...session })
const changePassword = (fields: Record<string, string> = {}): Promise<Response> =>
  send('/admin/account/password', {
    old: testPassword,
    password: newPassword,
    again: newPassword,
    ...fields,
  })

describe('the account page', () => {
  test('is valid HTML and shows the profile and sessions', async () => {
    await startSession(app.blog, 'ana')
    const html = await (await app.get('/admin/account', session)).text()
    expect(await findHtmlErrors(html)).toEqual([])
    expect(html).toContain('value="ana@example.org"')
    expect(html.match(/aria-label="Sign out /g)).toHaveLength(1)
    expect(html.match(/\(this session\)/g)).toHaveLength(1)
    expect(html).not.toContain(session.cookie.split('=')[1])
  })

  test('updates the profile', async () => {
    const fields = { displayName: 'Ana <Lind>', email: 'lind@example.org', url: '' }
    const response = await send('/admin/account', { ...fields, current: testPassword })
    expect([response.status, response.headers.get('location')]).toEqual([
      303,
      '/admin/account?done=profile',
    ])
    const html = await (await app.get('/admin/account?done=profile', session)).text()
    expect(html).toContain('value="Ana &lt;Lind&gt;"')
    expect(html).toContain('Profile updated.')
  })

  test('renders without the session list when that cannot be read', async () => {
    app.blog.riak.faults.fail({ call: 'queryIndex', type: 'tokens' }, unavailable)
    const response = await app.get('/admin/account', session)
    expect(response.status).toBe(200)
    expect(await response.text()).toContain('Sessions could not be loaded.')
  })
})

describe('changing the password', () => {
  test('revokes all sessions and starts a new one', async () => {
    const other = await startSession(app.blog, 'ana')
    const response = await changePassword()
    expect([response.status, response.headers.get('location')]).toEqual([
      303,
      '/admin/account?done=password',
    ])
    const cookie = response.headers.getSetCookie()[0]?.split(';')[0] ?? ''
    expect((await app.get('/admin', { cookie })).status).toBe(200)
    for (const ended of [other, session]) expect((await app.get('/admin', ended)).status).toBe(303)
    expect(await app.blog.authors.verify('ana', newPassword)).toBeDefined()
  })

  test.each([
    ['the old password is wrong', { old: 'wrong' }, 'Incorrect password.'],
    ['the confirmation differs', { again: 'mistyped here' }, 'The passwords do not match.'],
    [
      'the new password is too short',
      { password: 'short', again: 'short' },
      'Use at least 10 characters',
    ],
  ])('fails with a field error when %s', async (_what, fields, message) => {
    const response = await changePassword(fields)
    expect(response.status).toBe(422)
    const html = await response.text()
    expect(html).toContain(message)
    expect(await findHtmlErrors(html)).toEqual([])
    expect(await app.blog.authors.verify('ana', testPassword)).toBeDefined()
  })

  test('is rate-limited like the login page', async () => {
    for (let tries = 0; tries < loginTries; tries++) await changePassword({ old: 'wrong' })
    const response = await changePassword()
    expect(response.status).toBe(429)
    expect(await app.blog.authors.verify('ana', testPassword)).toBeDefined()
  })
})

describe('sessions', () => {
  test('can be revoked individually, only by their owner', async () => {
    const other = await startSession(app.blog, 'ana')
    await addAccount(app.blog, 'ben', 'admin')
    const ben = await startSession(app.blog, 'ben')
    const html = await (await app.get('/admin/account', session)).text()
    const id = /name="end" value="([0-9a-f]{64})"/.exec(html)?.[1] ?? ''
    await app.form('/admin/account/sessions', { end: id }, { ...sameOrigin, ...ben })
    expect((await app.get('/admin', other)).status).toBe(200)
    const response = await send('/admin/account/sessions', { end: id })
    expect(response.headers.get('location')).toBe('/admin/account?done=session#sessions')
    expect((await app.get('/admin', other)).status).toBe(303)
    expect((await app.get('/admin', session)).status).toBe(200)
  })

  test('can all be revoked together', async () => {
    const other = await startSession(app.blog, 'ana')
    const response = await send('/admin/account/sessions', { end: 'all' })
    expect(response.headers.get('location')).toBe('/admin/login?signed=ended')
    for (const ended of [other, session]) expect((await app.get('/admin', ended)).status).toBe(303)
  })
})
