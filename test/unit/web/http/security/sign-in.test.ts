/** Session fixation, password guessing and account enumeration. Normal sign-in is covered by `admin/login.test.ts`. */

import { beforeEach, describe, expect, test, vi } from 'vitest'

import { openSetup } from '../../../../../src/assembly/startup/first-account.ts'
import {
  loginTries,
  loginAddressBurst,
  loginAddressRefillMs,
  loginNameBurst,
  loginNameRefillMs,
} from '../../../../../src/web/http/admin/common/login-limit.ts'
import { seededRandom } from '../../../../../src/testing/simulator/world/seeded-random.ts'
import {
  addAccount,
  openTestApp,
  startSession,
  testPassword,
  type TestApp,
} from '../../../../support/test-app.ts'

type StringMap = Readonly<Record<string, string>>

const sameOrigin = { 'sec-fetch-site': 'same-origin' }
const at = (address: string): StringMap => ({ 'x-forwarded-for': address })

let app: TestApp

beforeEach(async () => {
  app = openTestApp({ trustProxy: 1 })
  await addAccount(app.blog, 'ana', 'admin')
  await addAccount(app.blog, 'eve', 'author')
})

const signIn = (fields: StringMap = {}, headers: StringMap = {}): Promise<Response> =>
  app.form(
    '/admin/login',
    { name: 'ana', password: testPassword, ...fields },
    { ...sameOrigin, ...headers },
  )

/** Returns the browser's `Cookie` header after applying the response's cookies. */
function applyCookies(response: Response, before = ''): string {
  const jar = new Map<string, string>()
  const all = [...before.split(';'), ...response.headers.getSetCookie()]
  for (const each of all) {
    const [, name = '', value = ''] = /^\s*([^=]+)=([^;]*)/.exec(each) ?? []
    if (name !== '') jar.set(name, value)
  }
  return [...jar].map(([name, value]) => `${name}=${value}`).join('; ')
}

async function whoIs(cookie: string): Promise<string | undefined> {
  const html = await (await app.get('/admin/account', { cookie })).text()
  return /Your username is <strong>([^<]*)</.exec(html)?.[1]
}

describe('session fixation', () => {
  test.each([
    ['made up', async () => `ringpost_session=${'A'.repeat(43)}`],
    ['a real one of the attacker', async () => (await startSession(app.blog, 'eve')).cookie],
    [
      'an earlier one of the same account',
      async () => (await startSession(app.blog, 'ana')).cookie,
    ],
    [
      'two, of which the second is real',
      async () => `ringpost_session=x; ${(await startSession(app.blog, 'eve')).cookie}`,
    ],
    ['empty', async () => 'ringpost_session='],
    ['with special characters', async () => 'ringpost_session="a b",%0d%0a\\'],
  ])('signing in replaces and invalidates a planted session (%s)', async (_, plant) => {
    const planted = await plant()
    const response = await signIn({}, { cookie: planted })
    expect(response.status).toBe(303)
    const cookies = response.headers
      .getSetCookie()
      .filter((each) => /^__Host-ringpost_session=/.test(each))
    expect(cookies).toHaveLength(1)
    const token = /=([\w-]{43});/.exec(cookies[0] ?? '')?.[1] ?? 'none'
    expect(planted).not.toContain(token)
    expect(await whoIs(`__Host-ringpost_session=${token}`)).toBe('ana')
    // A sibling domain could set the legacy cookie name, so the `__Host-` cookie takes precedence.
    expect(await whoIs(`${planted}; __Host-ringpost_session=${token}`)).toBe('ana')
    expect(await whoIs(planted)).toBeUndefined()
  })

  test('session tokens in URLs and forms are ignored', async () => {
    const { cookie } = await startSession(app.blog, 'eve')
    const token = cookie.split('=')[1] ?? ''
    const response = await signIn({ ringpost_session: token, session: token })
    expect(await whoIs(applyCookies(response))).toBe('ana')
    for (const name of ['ringpost_session', 'session', 'token']) {
      const page = await app.get(`/admin/account?${name}=${token}`)
      expect([page.status, page.headers.getSetCookie()]).toEqual([303, []])
    }
  })

  test('a password change and the initial setup also replace the session', async () => {
    const { cookie } = await startSession(app.blog, 'ana')
    const changed = { old: testPassword, password: 'some other words', again: 'some other words' }
    const response = await app.form('/admin/account/password', changed, { ...sameOrigin, cookie })
    expect(await whoIs(applyCookies(response, cookie))).toBe('ana')
    expect(await whoIs(cookie)).toBeUndefined()

    const { offer, token } = openSetup({
      clock: app.clock,
      random: seededRandom(3),
      onDone: () => Promise.resolve(),
    })
    app = openTestApp({ setup: offer })
    const planted = `ringpost_session=${'B'.repeat(43)}`
    const first = { token, title: 'T', name: 'ana', password: testPassword, again: testPassword }
    const made = await app.form('/admin/setup', first, { ...sameOrigin, cookie: planted })
    expect(await whoIs(applyCookies(made, planted))).toBe('ana')
    expect(await whoIs(planted)).toBeUndefined()
  })
})

describe('the sign-in rate limit', () => {
  const watchPasswordChecks = () => vi.spyOn(app.blog.authors, 'verify').mockClear()

  /** @returns the number of attempts whose password was verified. */
  async function countVerified(
    guesses: Iterable<readonly [fields: StringMap, headers: StringMap]>,
  ): Promise<number> {
    const verify = watchPasswordChecks()
    for (const [fields, headers] of guesses) {
      const { status } = await signIn({ password: 'a wrong guess', ...fields }, headers)
      expect([401, 429]).toContain(status)
    }
    return verify.mock.calls.length
  }

  test('allows five attempts per account and IP address, regardless of other input', async () => {
    const count = await countVerified(
      Array.from({ length: 60 }, (_, n) => [
        { name: n % 2 === 0 ? ' ANA ' : 'ana', next: `/admin?${n}`, password: `guess ${n}` },
        {
          ...at('203.0.113.9'),
          'user-agent': `Browser ${n}`,
          cookie: `ringpost_session=${n}; ringpost_known=${n}`,
          'x-real-ip': `10.0.0.${n}`,
          'client-ip': `10.0.0.${n}`,
        },
      ]),
    )
    expect(count).toBe(loginTries)
    // The correct password is rate-limited too, so it reveals nothing.
    const right = await signIn({}, at('203.0.113.9'))
    expect([right.status, right.headers.getSetCookie()]).toEqual([429, []])
  })

  test('counts concurrent attempts', async () => {
    const verify = watchPasswordChecks()
    const all = Array.from({ length: 40 }, (_, n) =>
      signIn({ password: `guess ${n}` }, at('203.0.113.9')),
    )
    const statuses = (await Promise.all(all)).map(({ status }) => status)
    expect(statuses.filter((status) => status === 401)).toHaveLength(loginTries)
    expect(verify).toHaveBeenCalledTimes(loginTries)
  })

  test('allows one IP address 30 attempts across accounts, then one every ten seconds', async () => {
    const spray = function* (count: number): Generator<readonly [StringMap, StringMap]> {
      for (let n = 0; n < count; n++) yield [{ name: `name-${n}` }, at('203.0.113.9')]
    }
    expect(await countVerified(spray(100))).toBe(loginAddressBurst)
    app.clock.advance(loginAddressRefillMs)
    expect(await countVerified(spray(10))).toBe(1)
  })

  test('allows one account 100 attempts across IP addresses, then one every six seconds', async () => {
    const everywhere = function* (count: number): Generator<readonly [StringMap, StringMap]> {
      for (let n = 0; n < count; n++) yield [{}, at(`10.${n >> 8}.${n & 255}.1`)]
    }
    expect(await countVerified(everywhere(300))).toBe(loginNameBurst)
    app.clock.advance(loginNameRefillMs)
    expect(await countVerified(everywhere(10))).toBe(1)
  })

  test('treats an IPv6 /64 as one address', async () => {
    const count = await countVerified(
      Array.from({ length: 50 }, (_, n) => [
        {},
        at(`2001:db8:0:1:${n.toString(16)}:${(n * 7).toString(16)}::${n.toString(16)}`),
      ]),
    )
    expect(count).toBe(loginTries)
  })

  test('ignores forged X-Forwarded-For entries', async () => {
    const count = await countVerified(
      Array.from({ length: 50 }, (_, n) => [{}, at(`10.0.${n}.1, 203.0.113.9`)]),
    )
    expect(count).toBe(loginTries)
  })

  test('also applies to the change password form', async () => {
    const { cookie } = await startSession(app.blog, 'ana')
    const verify = watchPasswordChecks()
    for (let n = 0; n < 30; n++) {
      const guess = { old: `guess ${n}`, password: 'some other words', again: 'some other words' }
      await app.form('/admin/account/password', guess, { ...sameOrigin, cookie })
    }
    expect(verify).toHaveBeenCalledTimes(loginTries)
  })
})

describe('account enumeration', () => {
  test('sign-in responses are identical for existing, closed and unknown accounts', async () => {
    await addAccount(app.blog, 'ben', 'author')
    await app.blog.authors.close('ben', 'operator')
    const collectResponses = async (name: string): Promise<readonly unknown[]> => {
      const responses: unknown[] = []
      for (let tries = 0; tries <= loginTries; tries++) {
        const response = await signIn(
          { name, password: 'wrong' },
          at(`10.1.1.${name.charCodeAt(0)}`),
        )
        const html = (await response.text()).replaceAll(`value="${name}"`, '')
        responses.push([response.status, [...response.headers], html])
      }
      return responses
    }
    const known = await collectResponses('ana')
    // The names have equal lengths, so `Content-Length` is equal too.
    for (const name of ['ben', 'zoe', 'a-b']) expect(await collectResponses(name)).toEqual(known)
  })

  test('public pages do not expose an author’s email address', async () => {
    const { post } = await app.blog.posts.create(
      { title: 'T', slug: 't', body: 'x', status: 'published' },
      { by: 'ana' },
    )
    const paths = ['/', '/posts/t', '/feed.atom', '/feed.json', `/api/posts/${post.id}`]
    for (const path of paths) {
      expect(await (await app.get(path)).text(), path).not.toContain('ana@example.org')
    }
  })
})

describe('sign-in through a proxy that is not configured', () => {
  async function attempt(peer: string, forwarded: string, password: string): Promise<number> {
    const request = new Request('https://blog.example/admin/login', {
      method: 'POST',
      headers: { ...sameOrigin, ...at(forwarded) },
      body: new URLSearchParams({ name: 'ana', password }),
    })
    return (await app.fetch(request, { incoming: { socket: { remoteAddress: peer } } })).status
  }

  test.each([
    ['127.0.0.1', {}, 303],
    ['::1', {}, 303],
    ['::ffff:127.0.0.1', {}, 303],
    ['10.0.0.1', {}, 429],
    ['127.0.0.1', { trustProxy: 0 }, 429],
  ])(
    'from %s with %j gives the owner %i after a stranger’s guesses',
    async (peer, options, status) => {
      app = openTestApp(options)
      await addAccount(app.blog, 'ana', 'admin')
      for (let n = 0; n < loginTries; n++) await attempt(peer, `10.1.1.${n}, 192.0.2.7`, 'a guess')
      expect(await attempt(peer, '192.0.2.7', testPassword)).toBe(429)
      expect(await attempt(peer, '198.51.100.20', testPassword)).toBe(status)
    },
  )

  test('still limits a username if the addresses are forged', async () => {
    app = openTestApp()
    for (let n = 0; n < loginNameBurst; n++) await attempt('127.0.0.1', `192.0.2.${n}`, 'a guess')
    expect(await attempt('127.0.0.1', '198.51.100.20', 'a guess')).toBe(429)
  })
})
