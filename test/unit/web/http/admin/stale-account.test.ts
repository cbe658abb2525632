import { expect, test } from 'vitest'

import { consent, redeem } from '../../../../support/app-client.ts'
import { partitionedBlogs } from '../../../../support/partitioned-blogs.ts'
import { createBlogServer, writerAt } from '../../../../support/writers.ts'

/** Only side `a` knows of the demotion. Tests store credentials of the demoted account on `b`. */
async function setUp() {
  const { a, b, heal } = await partitionedBlogs(0)
  await a.authors.add({ name: 'ana', role: 'admin' }, 'mo')
  await heal()
  const account = (await a.authors.setRole('ana', 'author', 'mo'))!
  const post = async (path: string, fields: Record<string, string>, session = '') =>
    createBlogServer(b).request(path, {
      method: 'POST',
      headers: { cookie: `ringpost_session=${session}`, 'sec-fetch-site': 'same-origin' },
      body: new URLSearchParams(fields),
    })
  return { a, b, heal, account, post }
}

test('signing out revokes a session that is newer than the reachable account', async () => {
  const { a, b, heal, account, post } = await setUp()
  const { token } = await b.sessions.start(account, { agent: '' })
  await post('/admin/logout', {}, token)
  await heal()
  expect(await a.sessions.authenticate(token)).toBeUndefined()
})

test.each(['/indieauth/revoke', '/admin/apps'])(
  'POST %s revokes an app token that is newer than the reachable account',
  async (path) => {
    const { a, b, heal, account, post } = await setUp()
    const granted = (await b.apps.grant(account, { client: 'app', grants: ['create'] }))!
    const session = await b.sessions.start((await b.authors.read('ana'))!, { agent: '' })
    await post(path, { do: 'end', ...granted }, session.token)
    await heal()
    expect(await a.apps.holder(granted.token)).toBeUndefined()
  },
)

test('reusing a code revokes its token even if the reachable account does not match', async () => {
  const { a, b, heal } = await partitionedBlogs(0)
  const server = createBlogServer(a)
  const callback = await consent(await writerAt(server, a, 'ana', 'author'))
  expect((await redeem(server, callback)).status).toBe(200)
  expect((await redeem(createBlogServer(b), callback)).status).toBe(400)
  await heal()
  expect(await a.tokens.list()).toEqual([])
})

test('a replica that is older than the form rejects a promotion and accepts a demotion', async () => {
  const { a, b, heal, account } = await setUp()
  const options = { seen: account.roleVersion }
  await expect(b.authors.setRole('ana', 'editor', 'mo', options)).rejects.toThrow('role')
  await b.authors.setRole('ana', 'contributor', 'mo', options)
  await heal()
  expect((await a.authors.read('ana'))?.role).toBe('contributor')
})

test('an invitation does not duplicate a displayed account that the replica lacks', async () => {
  const { a, b } = await partitionedBlogs(0)
  await a.authors.add({ name: 'ana', role: 'author' }, 'mo')
  const options = { seen: (await a.authors.close('ana', 'mo'))?.roleVersion }
  const invite = (name: string) => b.authors.add({ name, role: 'author' }, 'mo', options)
  await expect(invite('ana')).rejects.toThrow('role')
  await expect(invite('bob')).resolves.toMatchObject({ name: 'bob' })
})
