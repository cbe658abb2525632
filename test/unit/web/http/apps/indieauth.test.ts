import { afterAll, beforeAll, expect, test, vi } from 'vitest'

import type { Blog } from '../../../../../src/store/blog/blog.ts'
import {
  appToken,
  consent,
  consentPath,
  micropubClient,
  redeem,
} from '../../../../support/app-client.ts'
import { findHtmlErrors } from '../../../../support/validate-html.ts'
import { blogOn, memoryRiak } from '../../../../support/open-blog.ts'
import { sentForm } from '../../../../support/sent-form.ts'
import {
  plainText,
  createBlogServer,
  writerAt,
  type Server,
  type Writer,
} from '../../../../support/writers.ts'

const riak = memoryRiak()
let blog: Blog
let other: Blog
let server: Server
let second: Server
let ann: Writer
beforeAll(async () => {
  blog = await blogOn(riak, { isSingleNode: true })
  other = await blogOn(riak, { isSingleNode: true })
  server = createBlogServer(blog)
  second = createBlogServer(other)
  ann = await writerAt(server, blog, 'ann', 'admin')
})
afterAll(() => Promise.all([blog.stop(), other.stop()]))

const statusWith = async (token: string): Promise<number> =>
  (await micropubClient(second, token).query('q=config')).status

test('an app discovers the IndieAuth endpoints and gets a token that is listed and revocable', async () => {
  const home = await (await server.request('/')).text()
  const link = (rel: string): string =>
    new RegExp(`<link rel="${rel}" href="([^"]+)"`).exec(home)![1]!
  expect(link('micropub')).toBe('https://blog.example/micropub')
  const metadata = (await (await server.request(link('indieauth-metadata'))).json()) as Record<
    string,
    string
  >
  expect(metadata).toMatchObject({
    authorization_endpoint: link('authorization_endpoint'),
    token_endpoint: link('token_endpoint'),
  })
  const redirect = await server.request(
    `${link('authorization_endpoint')}?${consentPath().split('?')[1]}`,
  )
  expect(redirect.headers.get('location')).toBe(consentPath())
  expect(await findHtmlErrors(await (await ann.get(consentPath())).text())).toEqual([])

  const callback = await consent(ann, { scope: 'create profile undelete' })
  expect(Object.fromEntries(callback.searchParams)).toMatchObject({
    from: 'blog',
    state: 'a state & more',
    iss: metadata['issuer'],
  })
  const granted = (await (await redeem(second, callback)).json()) as { access_token: string }
  expect(granted).toMatchObject({
    token_type: 'Bearer',
    scope: 'create delete',
    me: 'https://blog.example/',
  })
  expect(await statusWith(granted.access_token)).toBe(200)
  for (const path of ['/admin/tokens', '/admin/apps']) {
    expect(plainText(await (await ann.get(path)).text())).toContain('https://app.example/')
  }
  const body = new URLSearchParams({ token: granted.access_token })
  expect(
    (await server.request(metadata['revocation_endpoint']!, { method: 'POST', body })).status,
  ).toBe(200)
  expect(await statusWith(granted.access_token)).toBe(401)
  expect(await blog.tokens.list()).toEqual([])
})

test('“Deny” gives the app no code', async () => {
  const { searchParams } = await consent(ann, {}, 'deny')
  expect([searchParams.get('error'), searchParams.get('code')]).toEqual(['access_denied', null])
})

test('reusing an authorization code revokes its token, and two servers cannot both redeem it', async () => {
  const callback = await consent(ann)
  const { access_token: token } = (await (await redeem(server, callback)).json()) as {
    access_token: string
  }
  expect((await redeem(second, callback)).status).toBe(400)
  expect(await statusWith(token)).toBe(401)

  const raced = await consent(ann)
  const responses = await Promise.all([redeem(server, raced), redeem(second, raced)])
  expect(responses.filter(({ ok }) => ok).length).toBeLessThan(2)
})

test('an authorization code is bound to its client and verifier, and expires after ten minutes', async () => {
  const callback = await consent(ann)
  const code = callback.searchParams.get('code')!
  for (const wrong of [
    { code_verifier: 'another' },
    { code_verifier: '' },
    { client_id: 'https://other.example/' },
    { redirect_uri: 'https://app.example/back' },
    { code: `${code}.again` },
    { code: `A${code}` },
  ]) {
    expect(await (await redeem(server, callback, wrong)).json()).toMatchObject({
      error: 'invalid_grant',
    })
  }
  const later = vi.spyOn(Date, 'now').mockReturnValue(Date.now() + 601_000)
  expect((await redeem(server, callback).finally(() => later.mockRestore())).status).toBe(400)
  expect((await redeem(server, callback)).status).toBe(200)
})

test('an app without PKCE can sign in', async () => {
  const callback = await consent(ann, { code_challenge: '', scope: 'post' })
  expect((await redeem(server, callback)).status).toBe(400)
  expect(await (await redeem(server, callback, { code_verifier: '' })).json()).toMatchObject({
    scope: 'create',
  })
})

test('a code without scopes identifies a non-administrator once, by a personal profile URL', async () => {
  const eve = await writerAt(server, blog, 'eve', 'editor')
  const callback = await consent(eve, { scope: '' })
  expect((await redeem(server, callback)).status).toBe(400)
  const me = 'https://blog.example/?account=eve'
  expect(await (await redeem(server, callback, {}, '/indieauth/authorize')).json()).toEqual({ me })
  expect((await redeem(server, callback, {}, '/indieauth/authorize')).status).toBe(400)
  expect(await (await server.request(me)).text()).toContain('rel="indieauth-metadata"')
})

test.each([
  { client_id: 'an app' },
  { redirect_uri: 'javascript:alert(1)' },
  { redirect_uri: 'https://app.example@other.example/' },
  { code_challenge_method: 'plain' },
  { response_type: 'token' },
])('an authorization request with %o is rejected without a redirect', async (fields) => {
  const response = await ann.get(consentPath(fields))
  expect(response.status).toBe(400)
  expect(await response.text()).toContain(Object.keys(fields)[0])
})

test('the consent page warns when the redirect URI has a different origin than the app', async () => {
  const consentText = async (redirect_uri: string): Promise<string> =>
    plainText(await (await ann.get(consentPath({ redirect_uri }))).text())
  expect(await consentText('writer://signed-in')).toContain('writer://signed-in')
  expect(await consentText('https://app.example/back')).not.toContain('/back')
})

test('an app token is limited to its scopes and rejected by the JSON API', async () => {
  const token = await appToken(server, ann, 'draft')
  const app = micropubClient(server, token)
  const url = await app.create('content=Only+a+draft&post-status=published')
  expect(url).toContain('/admin/posts/')
  const rejected = [
    await app.send({ action: 'update', url, replace: { 'post-status': ['published'] } }),
    await app.send({ action: 'delete', url }),
    await app.query(`q=source&url=${url}`),
  ]
  for (const response of rejected)
    expect(await response.json()).toMatchObject({ error: 'insufficient_scope' })
  const editing = micropubClient(server, await appToken(server, ann, 'draft update'))
  const update = async (replace: object): Promise<number> =>
    (await editing.send({ action: 'update', url, replace })).status
  expect(await update({ content: ['Still a draft'] })).toBe(204)
  expect(await update({ 'post-status': ['published'] })).toBe(401)
  const headers = { authorization: `Bearer ${token}` }
  expect((await server.request('/api/posts?status=draft', { headers })).status).toBe(401)
})

test('an author’s app token covers only their posts and is revoked with their sessions', async () => {
  const bob = await writerAt(server, blog, 'bob', 'author')
  const hers = await micropubClient(server, await appToken(server, ann, 'create')).create(
    'content=Hers',
  )
  const page = await (await bob.post('/admin/apps', { do: 'create', name: 'Desk' })).text()
  const token = /ringpost_app_[\w-]{43}/.exec(page)![0]
  const app = micropubClient(server, token)
  const his = await app.create('content=His')
  expect((await app.send({ action: 'update', url: his, add: { category: ['own'] } })).status).toBe(
    204,
  )
  expect((await app.send({ action: 'delete', url: hers })).status).toBe(403)
  expect((await app.query(`q=source&url=${hers}`)).status).toBe(403)
  expect(await (await app.query('q=source')).json()).toMatchObject({
    items: [{ properties: { url: [his] } }],
  })

  const { id } = (await blog.tokens.list()).find(({ name }) => name === 'ann')!
  await bob.post('/admin/apps', { do: 'end', id })
  await blog.authors.setPassword('bob', 'other words of bob', 'bob')
  expect(await statusWith(token)).toBe(401)
  const left = await blog.tokens.list()
  expect(left.map(({ name }) => name)).not.toContain('bob')
  expect(left.map((each) => each.id)).toContain(id)
})

test('resubmitting the app token form shows the same token, until it is revoked', async () => {
  const form = sentForm(await (await ann.get('/admin/apps')).text(), 'class="narrow"')
  const create = async (name: string): Promise<string | undefined> => {
    form.set('name', name)
    return /ringpost_app_[\w-]{43}/.exec(await (await ann.post('/admin/apps', form)).text())?.[0]
  }
  const token = (await create('Phone'))!
  expect(await create('Phone')).toBe(token)
  expect(await create('Tablet')).not.toBe(token)
  await blog.tokens.revoke((await blog.apps.holder(token))!.id)
  expect(await create('Phone')).toBeUndefined()
})

test('redeeming a code for the profile URL never stores a valid token', async () => {
  const callback = await consent(ann)
  const put = vi.spyOn(riak, 'put')
  await redeem(server, callback, {}, '/indieauth/authorize')
  const values = put.mock.calls.map(([, { value }]) => Buffer.from(value).toString())
  put.mockRestore()
  expect(values.filter((value) => value.includes('redemptions'))).toEqual([
    expect.stringContaining('revokedAtMs'),
  ])
})
