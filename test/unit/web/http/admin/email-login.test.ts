import { beforeEach, expect, test, vi } from 'vitest'

import { loginTries } from '../../../../../src/web/http/admin/common/login-limit.ts'
import { OperationError } from '../../../../../src/common/errors.ts'
import { changeProfile } from '../../../../support/change-account.ts'
import {
  addAccount,
  openTestApp,
  testPassword,
  type TestApp,
} from '../../../../support/test-app.ts'

const known = 'ana@example.org'
const unknown = 'eve@example.org'

let app: TestApp
beforeEach(async () => {
  app = openTestApp()
  await addAccount(app.blog, 'ana', 'admin')
})

const signIn = (name: string, password = testPassword, headers = {}): Promise<Response> =>
  app.form('/admin/login', { name, password }, { 'sec-fetch-site': 'same-origin', ...headers })

async function useUpAttempts(name: string): Promise<void> {
  for (let n = 0; n < loginTries; n++) expect((await signIn(name, 'wrong')).status).toBe(401)
}

test('sign-in accepts an email address in any case', async () => {
  expect((await signIn(' ANA@Example.org ')).status).toBe(303)
})

test('known and unknown email addresses get the same error page', async () => {
  const read = async (name: string) =>
    (await (await signIn(name, 'wrong')).text()).replace(name, '')
  expect(await read(known)).toContain('Incorrect email address or password.')
  expect(await read(unknown)).toBe(await read(known))
})

test('an unknown email address is rejected with another account’s password', async () => {
  expect((await signIn(unknown)).status).toBe(401)
})

test.each([known, unknown])('sign-in as %s is rate-limited', async (name) => {
  await useUpAttempts(name)
  expect((await signIn(name.toUpperCase())).status).toBe(429)
})

test.each([
  ['ana', known],
  [known, 'ana'],
])('failed attempts as %s also block %s, without a revealing 429', async (first, second) => {
  await useUpAttempts(first)
  expect((await signIn(second)).status).toBe(401)
  app.clock.advance(15_000)
  expect((await signIn(second)).status).toBe(303)
})

test('a known device can sign in by email address despite others’ failed attempts', async () => {
  const cookie = (await signIn('ana')).headers.getSetCookie().at(-1)?.split(';')[0]
  await useUpAttempts(known)
  expect((await signIn(known, testPassword, { cookie })).status).toBe(303)
})

test('a replaced email address stops working immediately', async () => {
  await signIn(known)
  await changeProfile(app.blog, 'ana', { email: 'new@example.org' })
  expect((await signIn(known)).status).toBe(401)
})

test('a shared email address signs in the oldest account', async () => {
  await app.blog.authors.read('ana')
  app.clock.advance(1_000)
  const password = 'another good password'
  await app.blog.authors.add({ name: 'abe', role: 'author', email: known, password }, 'ana')
  expect((await signIn(known, password)).status).toBe(401)
  expect((await signIn(known)).status).toBe(303)
})

test('sign-in suggests the username if the accounts cannot be listed', async () => {
  const error = new OperationError('BLOG_UNAVAILABLE', 'index query failed')
  app.blog.riak.faults.fail({ call: 'queryIndex', type: 'authors' }, error)
  const response = await signIn(known)
  expect(response.status).toBe(503)
  expect(await response.text()).toContain('with your username')
  expect((await signIn('ana')).status).toBe(303)
})

test('an email address is not reported as incorrect while nodes are down', async () => {
  vi.spyOn(app.blog.ring, 'isSteady').mockReturnValue(false)
  for (const name of [known, unknown]) expect((await signIn(name, 'wrong')).status).toBe(503)
  expect((await signIn(known)).status).toBe(303)
})
