import { beforeEach, expect, test } from 'vitest'

import { changeProfile } from '../../../../support/change-account.ts'
import { findHtmlErrors } from '../../../../support/validate-html.ts'
import {
  addAccount,
  openTestApp,
  startSession,
  testPassword,
  type TestApp,
} from '../../../../support/test-app.ts'

const sameOrigin = { 'sec-fetch-site': 'same-origin' }
const password = 'another good password'

const eventually = <T>(poll: () => T) => expect.poll(poll, { timeout: 30_000 })

let app: TestApp
let emails: { readonly to: string; readonly text: string }[]
beforeEach(async () => {
  emails = []
  app = openTestApp({
    trustProxy: 1,
    sendEmail: ({ text }, to) => Promise.resolve(void emails.push({ to, text })),
  })
  await addAccount(app.blog, 'ana', 'admin')
  await addAccount(app.blog, 'bob', 'author')
})

const requestReset = (name: string, headers: Record<string, string> = {}) =>
  app.form('/admin/forgotten', { name }, { ...sameOrigin, ...headers })

async function mailedKey(name = 'ana'): Promise<string> {
  const before = emails.length
  await requestReset(name, { host: 'other.example', 'x-forwarded-host': 'other.example' })
  await eventually(() => emails.length).toBeGreaterThan(before)
  const link = /^https:\/\/blog\.example\/admin\/reset\?key=(\S+)$/m.exec(emails.at(-1)?.text ?? '')
  return link?.[1] ?? 'no link to the public address'
}

const reset = (key: string, path = '/admin/reset') =>
  app.form(path, { key, password, again: password }, sameOrigin)

test.each(['Ana', 'ANA@example.org'])(
  'the reset link for %s works once and revokes other sessions',
  async (name) => {
    const session = await startSession(app.blog, 'ana')
    const key = await mailedKey(name)
    expect(emails.map(({ to }) => to)).toEqual(['ana@example.org'])
    for (const path of ['/admin/forgotten', `/admin/reset?key=${key}`]) {
      expect(await findHtmlErrors(await (await app.get(path)).text())).toEqual([])
    }
    expect((await reset(key, '/admin/join')).status).toBe(410)
    expect((await reset(key)).status).toBe(303)
    expect((await app.blog.authors.verify('ana', password))?.displayName).toBe('Ana')
    expect((await app.get('/admin', session)).status).toBe(303)
    expect((await reset(key)).status).toBe(410)
  },
)

test('a reset link expires after 30 minutes or when the email address changes', async () => {
  const old = await mailedKey()
  app.clock.advance(1_800_001)
  expect((await reset(old)).status).toBe(410)
  const key = await mailedKey()
  await changeProfile(app.blog, 'ana', { email: 'new@example.org' })
  expect((await reset(key)).status).toBe(410)
})

test('a reset request gets the same response for every name, before the account lookup', async () => {
  await app.blog.authors.close('bob', 'ana')
  await app.get('/admin/forgotten')
  const gate = new EventTarget()
  const opened = new Promise<void>((resolve) => gate.addEventListener('open', () => resolve()))
  app.blog.riak.hooks = { beforeGet: () => opened, beforeQuery: () => opened }
  for (const name of ['nobody', 'nobody@example.org', 'bob', 'ana']) {
    const response = await requestReset(name)
    expect([response.status, response.headers.get('location')]).toEqual([
      303,
      '/admin/forgotten?done=sent',
    ])
  }
  gate.dispatchEvent(new Event('open'))
  await eventually(() => emails.map(({ to }) => to)).toEqual(['ana@example.org'])
})

test('password resets are limited to five requests per IP address and three emails per account', async () => {
  const statuses: number[] = []
  for (let time = 0; time < 6; time++) {
    statuses.push((await requestReset('ana', { 'x-forwarded-for': '192.0.2.1' })).status)
  }
  expect(statuses).toEqual([303, 303, 303, 303, 303, 429])
  await requestReset('bob')
  await eventually(() => emails.at(-1)?.to).toBe('bob@example.org')
  expect(emails).toHaveLength(4)
})

test('changing the email address requires the password, but changing the display name does not', async () => {
  const session = { ...sameOrigin, ...(await startSession(app.blog, 'ana')) }
  const save = async (email: string, current: string) =>
    (await app.form('/admin/account', { displayName: 'Anna', email, current }, session)).status
  expect(await save('ana@example.org', '')).toBe(303)
  expect(await save('new@example.org', '')).toBe(422)
  expect((await app.blog.authors.read('ana'))?.email).toBe('ana@example.org')
  expect(await save('new@example.org', testPassword)).toBe(303)
  expect((await app.blog.authors.read('ana'))?.email).toBe('new@example.org')
})

test('without email, the reset page shows the CLI command instead of a form', async () => {
  const html = await (await openTestApp().get('/admin/forgotten')).text()
  expect(html).toContain('ringpost author password NAME')
  expect(html).not.toContain('<form')
})

test('the dashboard asks for an email address if the account has none', async () => {
  const session = await startSession(app.blog, 'ana')
  const dashboard = async () => (await app.get('/admin', session)).text()
  expect(await dashboard()).not.toContain('Add an email address')
  await changeProfile(app.blog, 'ana', { email: '' })
  expect(await dashboard()).toContain('Add an email address')
})
