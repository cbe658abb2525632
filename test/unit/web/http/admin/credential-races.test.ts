import { beforeEach, describe, expect, test, vi } from 'vitest'

import { challengeIn, creation } from '../../../../support/authenticator.ts'
import { blogOn, memoryRiak } from '../../../../support/open-blog.ts'
import { patientClock } from '../../../../support/patient-clock.ts'
import { cheapPasswords } from '../../../../../src/testing/simulator/world/cheap-passwords.ts'
import { createBlogServer, writerAt } from '../../../../support/writers.ts'

const old = 'the original password'
const owners = 'the password that the owner set'
const submitted = { password: 'the submitted password', again: 'the submitted password' }

async function setUp() {
  const riak = memoryRiak()
  // Cached sessions never expire on this clock.
  const clock = { ...patientClock(), monotonicMs: () => 0 }
  const passwords = cheapPasswords()
  const blog = await blogOn(riak, { isSingleNode: true, clock, passwords })
  const other = await blogOn(riak, { isSingleNode: true, passwords: cheapPasswords() })
  const server = createBlogServer(blog)
  const admin = await writerAt(server, blog, 'mo', 'admin')
  const account = await blog.authors.add({ name: 'ana', role: 'author', password: old }, 'mo')
  const { token } = await blog.sessions.start(account, { agent: '' })
  const headers = { cookie: `ringpost_session=${token}`, 'sec-fetch-site': 'same-origin' }
  const page = await (await admin.post('/admin/people', { do: 'link', name: 'ana' })).text()
  return {
    other,
    passwords,
    key: /join\?key=([\w.-]+)/.exec(page)![1]!,
    post: async (path: string, fields: Record<string, string>) =>
      server.request(path, { method: 'POST', headers, body: new URLSearchParams(fields) }),
  }
}

let site: Awaited<ReturnType<typeof setUp>>
beforeEach(async () => {
  site = await setUp()
})

function setPasswordDuringHash(password: string): void {
  vi.spyOn(site.passwords, 'hash').mockImplementationOnce(async (text) => {
    await site.other.authors.setPassword('ana', password, 'ana')
    return cheapPasswords().hash(text)
  })
}

describe.each(['/admin/account/password', '/admin/join'])('POST %s', (path) => {
  const submit = () => site.post(path, { old, key: site.key, ...submitted })

  test('does not replace a password that another server set during the request', async () => {
    setPasswordDuringHash(owners)
    expect((await submit()).status).toBe(422)
    expect(await site.other.authors.verify('ana', owners)).toBeDefined()
  })

  test('signs the user in if a double submission has just set the same password', async () => {
    setPasswordDuringHash(submitted.password)
    expect((await submit()).headers.get('set-cookie')).toMatch(/session=[\w-]{43}/)
  })
})

test('an email change fails if another server replaces the password during its check', async () => {
  vi.spyOn(site.passwords, 'verify').mockImplementationOnce(async (...args) => {
    await site.other.authors.setPassword('ana', owners, 'ana')
    return cheapPasswords().verify(...args)
  })
  const response = await site.post('/admin/account', { email: 'new@example.org', current: old })
  expect([response.status, (await site.other.authors.read('ana'))?.email]).toEqual([422, ''])
})

test('a cached session cannot add a passkey after another server has changed the password', async () => {
  const path = '/admin/account/passkeys'
  const credential = creation(await challengeIn(await site.post(path, { confirm: old })))
  await site.other.authors.setPassword('ana', owners, 'ana')
  expect((await site.post(path, { credential })).status).toBe(422)
  expect(await site.other.passkeys.list('ana')).toEqual([])
})

test('an invitation form with a rejected password does not change the profile', async () => {
  await site.post('/admin/join', { key: site.key, displayName: 'New', password: 'x', again: 'x' })
  expect((await site.other.authors.read('ana'))?.displayName).toBe('ana')
})
