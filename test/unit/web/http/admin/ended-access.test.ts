/** A username is never reused, and what an account has issued ends with its access. */

import { describe, expect, onTestFinished, test } from 'vitest'

import { closeAuthor } from '../../../../../src/cli/commands/author.ts'
import { OperationError } from '../../../../../src/common/errors.ts'
import type { Blog, PostInput } from '../../../../../src/store/blog/blog.ts'
import {
  callApi,
  createToken,
  cutOffSide,
  openAccountsSite,
  openPost,
  readForm,
  readPreviewLink,
  runCommand,
} from '../../../../support/accounts-site.ts'
import { changeProfile, storePasskey } from '../../../../support/change-account.ts'
import { startCluster } from '../../../../support/start-cluster.ts'
import { findHtmlErrors } from '../../../../support/validate-html.ts'
import { createBlogServer, writerAt, type Writer } from '../../../../support/writers.ts'

const password = 'a few good words'
const newPassword = { password, again: password }
const passkey = { id: 'one', publicKey: 'key', agent: 'w3m', counter: 0 }

const people = (admin: Writer, fields: Record<string, string>) =>
  admin.post('/admin/people', fields)

const readKey = async (page: Promise<Response>): Promise<string> =>
  /\/admin\/join\?key=([\w.-]+)/.exec(await (await page).text())![1]!

const erase = ({ erasures }: Blog, id: string) => erasures.erase({ kind: 'person', id }, 'owner')

describe('a username', () => {
  test.each<[string, (blog: Blog) => Promise<unknown>]>([
    ['closed', ({ authors }) => authors.close('sam', 'owner')],
    ['erased', (blog) => erase(blog, 'sam')],
  ])('is not given to somebody else after its account is %s', async (_, end) => {
    const { blog, owner } = await openAccountsSite()
    await end(blog)
    for (const name of ['sam', 'SAM']) {
      await expect(blog.authors.add({ name, role: 'author' }, 'owner')).rejects.toThrow(
        'former user',
      )
      const page = await people(owner, { do: 'invite', name, role: 'author' })
      expect([page.status, await page.text()]).toEqual([
        422,
        expect.stringContaining('former user'),
      ])
    }
    expect((await blog.authors.read('sam'))?.role ?? 'none').toBe('none')
  })

  test('is not given out while its account may be unreachable', async () => {
    const { blog, b } = await openAccountsSite()
    await blog.authors.add({ name: 'lee', role: 'author' }, 'owner')
    const cutOff = await cutOffSide(b)
    await expect(
      cutOff.authors.add({ name: 'lee', role: 'author' }, 'owner'),
    ).rejects.toMatchObject({
      code: 'BLOG_UNSETTLED',
    })
  })

  test('can be reactivated with its posts, but without its password', async () => {
    const { blog, owner, sam, create } = await openAccountsSite()
    const id = await create({}, 'sam')
    await people(owner, { do: 'close', name: 'sam' })
    const form = await readForm(owner.get('/admin/people'), 'value="reactivate"')
    const fields = { ...Object.fromEntries(form), do: 'reactivate', role: 'author' }
    const key = await readKey(people(owner, fields))
    expect(await blog.authors.verify('sam', 'the words of sam')).toBeUndefined()
    expect(await openPost(sam, id)).toBe(303)
    await sam.post('/admin/join', { key, displayName: 'Sam', ...newPassword })
    expect(await openPost(sam, id)).toBe(200)
  })

  test('cannot be reactivated while it is in use, or after an erasure', async () => {
    const { blog } = await openAccountsSite()
    const reactivate = () =>
      blog.authors.add({ name: 'sam', role: 'admin' }, 'owner', { reactivate: true })
    await expect(reactivate()).rejects.toThrow('already taken')
    await erase(blog, 'sam')
    await expect(reactivate()).rejects.toThrow('former user')
  })
})

/** The administrator `bob` has a passkey, and has issued one of everything. */
async function setUp(skewMs = 0) {
  const site = await openAccountsSite(skewMs)
  const { blog, server, owner, create } = site
  const bob = await writerAt(server, blog, 'bob', 'admin')
  await storePasskey(blog, 'bob', passkey)
  const token = await createToken(bob, 'laptop')
  const made = await callApi(server, token, 'POST /api/tokens', { name: 'child', scope: 'admin' })
  const { token: child } = (await made.json()) as { token: string }
  const id = await create({}, 'bob')
  const link = await readPreviewLink(bob, id)
  const key = await readKey(people(bob, { do: 'invite', name: 'cho', role: 'admin' }))
  const others = [
    await createToken(owner, 'build'),
    (await blog.tokens.create({ name: 'cron', scope: 'admin', createdBy: 'operator' })).token,
  ]
  const othersLink = await readPreviewLink(owner, id)
  const check = async (at = server) => {
    const use = async (each: string) => (await callApi(at, each, 'GET /api/tokens')).status
    const get = async (path: string) => (await at.request(path)).status
    expect([...(await Promise.all(others.map(use))), await get(othersLink)]).toEqual([
      200, 200, 200,
    ])
    return [
      await use(token),
      await use(child),
      await get(link),
      await get(`/admin/join?key=${key}`),
    ]
  }
  expect(await check()).toEqual(working)
  return { ...site, bob, check }
}

type Site = Awaited<ReturnType<typeof setUp>>
type Change = (site: Site) => Promise<unknown>

/** The statuses for a token, its descendant, a preview link and an invitation. */
const working = [200, 200, 200, 200]
const stopped = [401, 401, 404, 410]

const changePassword = (bob: Writer, fields = {}) =>
  bob.post('/admin/account/password', { old: 'the words of bob', ...newPassword, ...fields })

describe('tokens, their descendants, preview links and invitations', () => {
  test.each<[string, Change]>([
    ['closed', ({ owner }) => people(owner, { do: 'close', name: 'bob' })],
    ['demoted', ({ blog }) => blog.authors.setRole('bob', 'editor', 'owner')],
  ])('stop permanently when the account is %s', async (change, end) => {
    const site = await setUp()
    const { authors } = site.blog
    await end(site)
    expect(await site.check()).toEqual(stopped)
    if (change === 'demoted') await authors.setRole('bob', 'admin', 'owner')
    else await authors.add({ name: 'bob', role: 'admin' }, 'owner', { reactivate: true })
    await site.heal()
    expect(await site.check(createBlogServer(site.b))).toEqual(stopped)
  })

  test('stop when the account is erased', async () => {
    const { blog, b, heal, check } = await setUp()
    await erase(blog, 'bob')
    expect(await check()).toEqual(stopped)
    await heal()
    expect(await check(createBlogServer(b))).toEqual(stopped)
  })

  test.each<[string, Change]>([
    ['the operator', ({ blog }) => blog.authors.setPassword('bob', password, 'operator')],
    ['its owner', ({ bob }) => changePassword(bob, { leaked: 'on' })],
    [
      'a reset link',
      async ({ owner, bob }) => {
        const key = await readKey(people(owner, { do: 'link', name: 'bob' }))
        await bob.post('/admin/join', { key, displayName: 'Bob', ...newPassword })
      },
    ],
  ])('stop, as do passkeys, when the account is recovered by %s', async (_, recover) => {
    const site = await setUp()
    await recover(site)
    expect(await site.blog.passkeys.list('bob')).toEqual([])
    expect(await site.check()).toEqual(stopped)
    await site.heal()
    expect(await site.check(createBlogServer(site.b))).toEqual(stopped)
  })

  test('outlast a rejected recovery, a routine password change and signing out', async () => {
    const { blog, b, heal, owner, bob, check } = await setUp()
    expect((await changePassword(bob, { leaked: 'on', old: 'wrong' })).status).toBe(422)
    expect((await changePassword(bob)).status).toBe(303)
    await people(owner, { do: 'link', name: 'bob' })
    await people(owner, { do: 'end', name: 'bob' })
    await blog.authors.setRole('bob', 'admin', 'owner')
    await heal()
    expect(await check(createBlogServer(b))).toEqual(working)
    expect(await blog.passkeys.list('bob')).toHaveLength(1)
  })

  test.each([-60_000, 60_000])(
    'stop although they were issued, and the password changed, beyond a partition (skew %i ms)',
    async (skewMs) => {
      const { blog, b, heal, bob, check } = await setUp(skewMs)
      await heal()
      await blog.authors.setPassword('bob', password, 'operator')
      const late = await createToken(bob.at(createBlogServer(b)), 'late')
      await changeProfile(b, 'bob', { password: 'other good words' })
      await heal()
      expect(await b.tokens.authenticate(late)).toBeUndefined()
      expect(await check(createBlogServer(b))).toEqual(stopped)
    },
  )
})

test('a promotion needs no confirmation, and stops no preview link', async () => {
  const { blog, server, owner, sam, create } = await openAccountsSite()
  const link = await readPreviewLink(sam, await create({}, 'sam'))
  for (const role of ['editor', 'admin']) {
    const seen = (await blog.authors.read('sam'))?.roleVersion ?? ''
    const response = await people(owner, { do: 'role', name: 'sam', role, seen, review: 'on' })
    expect([response.status, (await server.request(link)).status]).toEqual([303, 200])
  }
})

test('with one node down, tokens keep working, and a closure still stops them', async () => {
  const cluster = await startCluster({ nodes: 3, servers: 2 })
  onTestFinished(() => cluster.stop())
  const [{ blog }, other] = cluster.servers
  const { accessId } = await blog.authors.add({ name: 'bob', role: 'admin' }, 'operator')
  const { token } = await blog.tokens.create({
    name: 'ci',
    scope: 'admin',
    createdBy: 'bob',
    accessId,
  })
  const use = async () =>
    (await other.fetch('/api/tokens', { headers: { authorization: `Bearer ${token}` } })).status
  await cluster.kill('n1')
  await cluster.advance(6_000)
  expect(await use()).toBe(200)
  await blog.authors.close('bob', 'operator')
  await cluster.advance(6_000)
  expect(await use()).toBe(401)
})

describe('the tokens that will stop', () => {
  const listNamed = (html: string) =>
    ['laptop', 'child', 'cron'].filter((name) => html.includes(`<strong>${name}</strong>`))

  test('are named on every page that can end the access', async () => {
    const { server, owner, bob, check } = await setUp()
    const key = await readKey(people(owner, { do: 'link', name: 'bob' }))
    for (const page of [
      await people(owner, { do: 'close', name: 'bob', review: 'on' }),
      await people(owner, { do: 'role', name: 'bob', role: 'editor', review: 'on' }),
      await people(owner, { do: 'link', name: 'bob' }),
      await owner.post('/admin/erasing', { do: 'find', who: 'bob' }),
      await server.request(`/admin/join?key=${key}`),
      await bob.get('/admin/account'),
    ]) {
      const html = await page.text()
      expect(listNamed(html)).toEqual(['laptop', 'child'])
      expect(await findHtmlErrors(html)).toEqual([])
    }
    expect(await check()).toEqual(working)
  })

  test('include one that is named after the user only if they are erased', async () => {
    const { blog, owner } = await openAccountsSite()
    const { token } = await blog.tokens.create({
      name: 'SAM',
      scope: 'read',
      createdBy: 'operator',
    })
    await blog.authors.close('sam', 'owner')
    expect(await blog.tokens.authenticate(token)).toBeDefined()
    const page = await owner.post('/admin/erasing', { do: 'find', who: 'sam' })
    expect(await page.text()).toContain('<strong>SAM</strong>')
    await erase(blog, 'sam')
    expect(await blog.tokens.authenticate(token)).toBeUndefined()
  })

  test.each(['close', 'role'])('do not prevent "%s" if they cannot be listed', async (action) => {
    const { blog, owner, check } = await setUp()
    const error = new OperationError('BLOG_TIMEOUT', 'no response')
    const seen = (await blog.authors.read('bob'))?.roleVersion ?? ''
    blog.store.faults.inject({ call: 'queryIndex', type: 'tokens' }, { kind: 'fail', error })
    const page = await people(owner, {
      do: action,
      name: 'bob',
      role: 'editor',
      seen,
      review: 'on',
    })
    expect(await page.clone().text()).toContain('Some API tokens may be missing')
    await owner.post('/admin/people', await readForm(page, 'id="confirm-loss"'))
    expect(await check()).toEqual(stopped)
  })

  test('are named by `author close`', async () => {
    const { blog } = await setUp()
    const { stderr } = await runCommand(blog, (command) => closeAuthor(command, 'bob'))
    expect(stderr.map((line) => line.split('\t').slice(-2).join(': ')).sort()).toEqual([
      'child: stopped with the access of bob',
      'laptop: stopped with the access of bob',
    ])
  })
})

test('removing a passkey ends every session and app, but stops no API token', async () => {
  const { blog, bob, check } = await setUp()
  const account = (await blog.authors.read('bob'))!
  const { token: session } = await blog.sessions.start(account, { agent: 'another browser' })
  const app = (await blog.apps.grant(account, { client: 'app', grants: ['update'] }))!
  const server = createBlogServer(blog)
  const asked = bob.post('/admin/account/passkeys', { remove: passkey.id, review: 'on' })
  await bob.post(
    '/admin/account/passkeys',
    Object.fromEntries(await readForm(asked, 'confirm-loss')),
  )
  expect(await blog.passkeys.list('bob')).toEqual([])
  expect([
    (await bob.get('/admin')).status,
    (await server.request('/admin', { headers: { cookie: `ringpost_session=${session}` } })).status,
    (await callApi(server, app.token, 'GET /micropub?q=config')).status,
  ]).toEqual([303, 303, 401])
  expect(await check()).toEqual(working)
})

describe.each(['deleted', 'published'] as const)(
  'the preview link of a post that was %s',
  (status) => {
    const save = ({ posts }: Blog, id: string, input: PostInput) =>
      posts.save(id, input, { by: 'owner', ifMatch: '*', mode: 'change' })

    test('does not work when it is a draft again', async () => {
      const { blog, server, owner, create } = await openAccountsSite()
      const id = await create()
      const link = await readPreviewLink(owner, id)
      await save(blog, id, { body: 'Edited.' })
      expect((await server.request(link)).status).toBe(200)
      await save(blog, id, { status })
      await save(blog, id, { status: 'draft' })
      expect((await server.request(link)).status).toBe(404)
      expect((await server.request(await readPreviewLink(owner, id))).status).toBe(200)
    })

    test('while it was unreachable does not work either', async () => {
      const { blog, b, heal, server, owner, create } = await openAccountsSite()
      const cutOff = await cutOffSide(b)
      const id = await create()
      const link = await readPreviewLink(owner, id)
      const ifMatch = [(await blog.posts.read(id))!.revision]
      const options = { by: 'owner', mode: 'change' } as const
      const { own } = (await cutOff.posts.save(id, { status }, { ...options, ifMatch }))!
      await cutOff.posts.save(id, { status: 'draft' }, { ...options, ifMatch: own })
      b.store.setHealth(3, 3)
      await heal()
      expect(await blog.posts.read(id)).toMatchObject({ status: 'draft' })
      expect((await server.request(link)).status).toBe(404)
    })
  },
)
