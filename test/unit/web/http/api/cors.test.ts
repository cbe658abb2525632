import { describe, expect, test, vi } from 'vitest'

import { OperationError } from '../../../../../src/common/errors.ts'
import { scriptedCheck } from '../../../../support/spam-checks.ts'
import { addAccount, adminToken, openTestApp, startSession } from '../../../../support/test-app.ts'

const origin = 'https://www.example.org'
const comment = { author: 'Ada', body: 'Hello' }
const allowedOrigin = ({ headers }: Response) => headers.get('access-control-allow-origin')

async function openBlog(origins = [origin], options?: Parameters<typeof openTestApp>[0]) {
  const app = openTestApp(options)
  const setOrigins = (commentOrigins: string[]) =>
    app.send('PATCH', '/api/settings', { commentOrigins }, { token: adminToken })
  await setOrigins(origins)
  const { post } = await app.blog.posts.create(
    { title: 'Hi', body: '', status: 'published' },
    { by: 'ann' },
  )
  const path = `/api/posts/${post.id}/comments`
  const send = (method: string, url: string, body?: unknown, headers = {}) =>
    app.send(method, url, body, { token: '', headers: { origin, ...headers } })
  const preflight = (method: string, url: string, from = origin) =>
    send('OPTIONS', url, undefined, { origin: from, 'access-control-request-method': method })
  return { app, path, send, preflight, setOrigins }
}

test('any origin can read public responses and errors, without credentials', async () => {
  const { app, path, send } = await openBlog()
  const responses = [
    await send('GET', '/api/openapi.json'),
    await send('GET', '/api/posts?limit=x'),
    await send('GET', '/api/tokens'),
    await send('GET', '/api/nothing'),
    await send('POST', '/api/search'),
    await send('POST', path, { ...comment, body: 'x'.repeat(2_000_000) }),
  ]
  for (let n = 0; n < 20; n++) await send('POST', path, comment)
  responses.push(await send('POST', path, comment))
  vi.spyOn(app.blog.posts, 'read').mockRejectedValue(new OperationError('BLOG_UNAVAILABLE', 'down'))
  responses.push(await send('GET', path))
  expect(responses.map(({ status }) => status)).toEqual([200, 400, 401, 404, 405, 413, 429, 503])
  for (const response of responses) {
    expect(allowedOrigin(response)).toBe('*')
    expect(response.headers.get('access-control-expose-headers')).toMatch(/ETag.*Retry-After/)
    expect(response.headers.has('access-control-allow-credentials')).toBe(false)
  }
})

test('preflights allow reads from anywhere, comments from listed origins, and no tokens', async () => {
  const { path, preflight } = await openBlog()
  expect(allowedOrigin(await preflight('GET', '/api/posts', 'https://other.example'))).toBe('*')
  const allowed = await preflight('POST', path)
  expect([allowed.status, allowedOrigin(allowed)]).toEqual([204, origin])
  expect(allowed.headers.get('vary')).toContain('origin')
  expect(allowed.headers.get('access-control-allow-headers')).not.toMatch(/authorization|\*/i)
  expect(allowed.headers.has('access-control-allow-credentials')).toBe(false)
  for (const other of [`${origin}.other.example`, `${origin}:8443`, 'null']) {
    expect(allowedOrigin(await preflight('POST', path, other))).toBeNull()
  }
  expect(allowedOrigin(await preflight('POST', '/api/posts'))).toBeNull()
})

describe('commentOrigins', () => {
  test('a forwarded comment is held for moderation until an origin is configured', async () => {
    const spam = { check: scriptedCheck(), mode: 'act' } as const
    const { path, send, preflight, setOrigins } = await openBlog([], { spam })
    expect(allowedOrigin(await preflight('POST', path))).toBeNull()
    expect(await (await send('POST', path, comment)).json()).toMatchObject({ status: 'pending' })
    await setOrigins([origin])
    expect((await send('POST', path, { ...comment, body: 'Listed' })).status).toBe(201)
    expect((await send('POST', path, comment, { origin: 'https://other.example' })).status).toBe(
      403,
    )
  })

  test('a removed origin is rejected even if the browser skips the preflight', async () => {
    const { path, send, setOrigins } = await openBlog()
    expect((await send('POST', path, comment)).status).toBe(202)
    await setOrigins([])
    expect(await (await send('POST', path, comment)).json()).toMatchObject({
      code: 'BLOG_CROSS_SITE',
    })
    expect((await send('POST', path, comment, { origin: 'https://blog.example' })).status).toBe(202)
  })

  test('normalises origins and rejects other values', async () => {
    const { setOrigins } = await openBlog()
    for (const value of [
      '*',
      'null',
      'example.org',
      'https://*.example.org',
      `${origin}/blog`,
      'ftp://example.org',
    ]) {
      expect((await setOrigins([value])).status, value).toBe(422)
    }
    const saved = await setOrigins(['HTTPS://WWW.example.org:443/', origin])
    expect(await saved.json()).toMatchObject({ commentOrigins: [origin] })
  })

  test('a settings form that was opened before a removal does not restore the origin', async () => {
    const { app, setOrigins } = await openBlog()
    await addAccount(app.blog, 'ed', 'admin')
    const session = { ...(await startSession(app.blog, 'ed')), 'sec-fetch-site': 'same-origin' }
    const html = await (await app.get('/admin/settings', session)).text()
    const seenOrigins = /name="seenOrigins" value="([^"]*)"/.exec(html)![1]!
    await setOrigins([])
    const commentOrigins = `${origin}\r\nhttps://new.example`
    await app.form('/admin/settings', { seenOrigins, commentOrigins }, session)
    expect((await app.blog.settings()).commentOrigins).toEqual(['https://new.example'])
  })
})
