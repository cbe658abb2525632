import { beforeAll, beforeEach, describe, expect, test, vi } from 'vitest'

import { hasRole } from '../../../../../src/common/blog/roles.ts'
import { adminRoutes } from '../../../../../src/web/http/admin/routes.ts'
import { OperationError } from '../../../../../src/common/errors.ts'
import type { Role } from '../../../../../src/store/blog/blog.ts'
import { isFullRun, variants } from '../../../../support/rounds.ts'
import { findHtmlErrors } from '../../../../support/validate-html.ts'
import {
  addAccount,
  openTestApp,
  startSession,
  writeToken,
  type TestApp,
} from '../../../../support/test-app.ts'

const sameOrigin = { 'sec-fetch-site': 'same-origin' }
const roles: readonly Role[] = ['contributor', 'author', 'editor', 'admin']

/** The post used for routes with an `:id`. */
const postId = '01HZZZZZZZ0000000000000000'

type Session = { readonly cookie: string }

/** All tests share this blog, and none may write to it. */
let app: TestApp
const sessions = new Map<Role, Session>()
const as = (role: Role): Session => sessions.get(role)!
beforeAll(async () => {
  app = openTestApp()
  for (const role of roles) {
    await addAccount(app.blog, `an-${role}`, role)
    sessions.set(role, await startSession(app.blog, `an-${role}`))
  }
  // The post belongs to both its creator and the user that it was handed over to.
  const options = { by: 'an-author', id: postId }
  await app.blog.posts.create({ title: 'Own text' }, options)
  await app.blog.posts.handOver(postId, 'an-contributor', [])
  await app.blog.settle()
})

/** A blog whose store does not respond, and a session that it has not read yet. */
let unavailable: { readonly app: TestApp; readonly session: Session }
beforeAll(async () => {
  const other = openTestApp()
  await addAccount(other.blog, 'ann', 'admin')
  unavailable = { app: other, session: await startSession(other.blog, 'ann') }
  other.blog.riak.faults.fail({}, new OperationError('BLOG_TIMEOUT', 'no answer'))
})

function countWrites(): readonly (number | undefined)[] {
  const counts = app.blog.riak.counts()
  return [counts['put'], counts['delete'], counts['updateCounter']]
}

beforeEach(() => {
  const before = countWrites()
  return async () => {
    await app.blog.settle()
    expect(countWrites(), 'writes to the store').toEqual(before)
  }
})

/** The routes, with `:id` replaced by a real post id. */
const routes = adminRoutes.map((route) => ({
  ...route,
  path: route.path.replace(/:id\{.*\}(?=\/|$)/, postId),
}))
const gets = routes.filter(({ get }) => get !== undefined)
const posts = routes.filter(({ post }) => post !== undefined)
const uploads = routes.filter(({ upload }) => upload !== undefined)

describe.each(gets)('GET $path', ({ path, role: needed }) => {
  test('redirects to the login page without a session', async () => {
    const response = await app.get(path)
    expect(response.status).toBe(303)
    expect(response.headers.get('location')).toMatch(/^\/admin\/login/)
    expect(response.headers.get('cache-control')).toBe('private, no-store')
  })

  test.each(roles)('returns the page or 403 as appropriate for the role %s', async (role) => {
    const session = as(role)
    let response = await app.get(path, session)
    // Some routes redirect, such as the one for a new post.
    if (response.status === 303)
      response = await app.get(response.headers.get('location')!, session)
    expect(response.status).toBe(hasRole(role, needed) ? 200 : 403)
    expect(response.headers.get('cache-control')).toBe('private, no-store')
    // Some routes serve scripts and do not return HTML.
    if (response.headers.get('content-type')?.startsWith('text/html') !== true) return
    const html = await response.text()
    expect(html).toContain('<meta name="robots" content="noindex">')
    // Validation is slow. The roles in between see a part of the same page, and all routes share one 403 page.
    if (isFullRun || role === needed || role === 'admin' || path === '/admin/settings')
      expect(await findHtmlErrors(html)).toEqual([])
  })
})

describe.each(posts)('POST $path', ({ path, role: needed }) => {
  test('rejects cross-site requests before reading the session', async () => {
    const session = as('admin')
    using authenticate = vi.spyOn(app.blog.sessions, 'authenticate')
    for (const headers of [
      {},
      { 'sec-fetch-site': 'cross-site' },
      { 'sec-fetch-site': 'same-site' },
      { 'sec-fetch-site': 'none' },
      { origin: 'https://evil.example' },
      { origin: 'null' },
    ]) {
      const response = await app.form(path, { x: '1' }, { ...session, ...headers })
      expect(response.status).toBe(403)
    }
    expect(authenticate).not.toHaveBeenCalled()
  })

  test('preserves the input and writes nothing without a session', async () => {
    const response = await app.form(
      path,
      { about: 'long & <dear>', 'data.event.tokens': '3' },
      sameOrigin,
    )
    expect(response.status).toBe(401)
    const html = await response.text()
    expect(html).toContain('name="about" value="long &amp; &lt;dear&gt;"')
    expect(html).toContain(`action="${path}"`)
  })

  test('never echoes a password', async () => {
    const typed = { old: 'secret 1', password: 'secret 2', again: 'secret 3' }
    const html = await (await app.form(path, typed, sameOrigin)).text()
    expect(html).toContain('re-enter the passwords')
    expect(html).not.toContain('secret')
  })

  test.each(roles.filter((role) => !hasRole(role, needed)))(
    'returns 403 for the role %s',
    async (role) => {
      const response = await app.form(path, {}, { ...sameOrigin, ...as(role) })
      expect(response.status).toBe(403)
    },
  )

  test('preserves the input when the store is unavailable', async () => {
    const headers = { ...sameOrigin, ...unavailable.session }
    const response = await unavailable.app.form(path, { about: 'long' }, headers)
    expect([response.status, response.headers.get('retry-after')]).toEqual([503, '5'])
    expect(await response.text()).toContain('name="about" value="long"')
  })
})

// The page differs between routes only in the form's action.
test.each(variants(2, posts))(
  'POST $path without a session returns valid HTML',
  async ({ path }) => {
    for (const typed of [
      { about: 'long & <dear>', 'data.event.tokens': '3' },
      { old: '1', password: '2', again: '3' },
    ])
      expect(await findHtmlErrors(await (await app.form(path, typed, sameOrigin)).text())).toEqual(
        [],
      )
  },
)

describe.each(uploads)('POST $path, with files', ({ path }) => {
  /** @returns the response, and whether the request body was read. */
  const send = async (headers: Record<string, string>, to = app): Promise<[Response, boolean]> => {
    let isRead = false
    const body = new ReadableStream<Uint8Array>(
      {
        pull(controller) {
          isRead = true
          controller.close()
        },
      },
      { highWaterMark: 0 },
    )
    const request = { method: 'POST', headers, body, duplex: 'half' } as RequestInit
    return [await to.fetch(new Request(`https://blog.example${path}`, request)), isRead]
  }

  test('does not read the body of a cross-site or unauthenticated request', async () => {
    const session = as('admin')
    const [forged, wasRead] = await send({ ...session, 'sec-fetch-site': 'cross-site' })
    expect([forged.status, wasRead]).toEqual([403, false])
    const [page, isRead] = await send(sameOrigin)
    expect([page.status, isRead]).toEqual([401, false])
    const html = await page.text()
    expect(html).toContain('select them again')
    expect(await findHtmlErrors(html)).toEqual([])
  })

  test('returns problem+json to an unauthenticated script', async () => {
    const [response] = await send({ ...sameOrigin, accept: 'application/json' })
    expect([response.status, response.headers.get('content-type')]).toEqual([
      401,
      'application/problem+json',
    ])
  })

  test('returns 503 with Retry-After when the store is unavailable', async () => {
    const [response] = await send({ ...sameOrigin, ...unavailable.session }, unavailable.app)
    expect([response.status, response.headers.get('retry-after')]).toEqual([503, '5'])
    expect(await findHtmlErrors(await response.text())).toEqual([])
  })
})

describe('admin access control', () => {
  test('also applies to unknown admin paths', async () => {
    const response = await app.form('/admin/nothing', {}, { 'sec-fetch-site': 'cross-site' })
    expect(response.status).toBe(403)
    const missing = await app.get('/admin/nothing')
    expect([missing.status, missing.headers.get('cache-control')]).toEqual([
      404,
      'private, no-store',
    ])
  })

  test('links only to the pages that each role may open', async () => {
    for (const role of roles) {
      const html = await (await app.get('/admin', as(role))).text()
      for (const route of adminRoutes.filter(({ menu }) => menu !== undefined)) {
        // This server has one site.
        const isOffered = route.path !== '/admin/library' && hasRole(role, route.role)
        expect(html.includes(`href="${route.path}"`)).toBe(isOffered)
      }
    }
  })

  test('rejects API tokens, just as the API rejects sessions', async () => {
    expect((await app.get('/admin', { authorization: `Bearer ${writeToken}` })).status).toBe(303)
    const response = await app.send(
      'POST',
      '/api/posts',
      { title: 'x' },
      {
        token: '',
        headers: { ...sameOrigin, ...as('admin') },
      },
    )
    expect(response.status).toBe(401)
  })
})
