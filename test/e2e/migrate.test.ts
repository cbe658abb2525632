/** `ringpost migrate` from a data folder to a cluster. */
import { existsSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'

import { bucketTypes } from '../../buckets/bucket-types.ts'
import { hashEmail } from '../../buckets/subscribers/reader.ts'
import { siteSecret } from '../../src/assembly/startup/session-secret.ts'
import { startRiak, type RiakOptions } from '../../src/embedded/testing/index.ts'
import { subscriptionLink } from '../../src/web/http/comments/mail-link.ts'
import type { Blog } from '../../src/store/blog/blog.ts'
import { challengeIn, creation, signChallenge } from '../support/authenticator.ts'
import { dumpStore } from '../support/dump-store.ts'
import { fillErasable, word } from '../support/erasable-blog.ts'
import { FormBrowser } from '../support/form-browser.ts'
import { blogOn } from '../support/open-blog.ts'
import {
  createPost,
  createToken,
  run,
  runToEnd,
  openNode,
  serve,
  stage,
  until,
} from '../support/program.ts'
import { runInProcess } from '../support/run-in-process.ts'
import { connect } from '../support/riak-client.ts'
import { fillRichBlog } from '../support/rich-blog.ts'
import { findObjectsContaining } from '../support/stored-bytes.ts'

const { env, path, remember } = stage('migrate')
const password = 'a few good words'
const reader = hashEmail('reader@example.org')
const shared = { RINGPOST_URL: 'https://blog.example', TRUST_PROXY: '1' }

async function startTarget(options: RiakOptions = {}) {
  const types = Object.fromEntries(bucketTypes.map(({ type, props }) => [type, { ...props }]))
  const riak = await startRiak({ bucketTypes: types, ringSize: 8, ...options })
  onTestFinished(() => riak.stop())
  return { nodes: `127.0.0.1:${riak.pbPort}`, ca: riak.ca }
}

async function expectExit(
  code: number,
  args: readonly string[],
  variables = env(),
  input = '',
): Promise<string> {
  const result = await runInProcess(args, variables, { input })
  expect(result.code, result.output).toBe(code)
  return result.output
}

async function addAudience(blog: Blog): Promise<void> {
  const { post } = await blog.posts.create(
    { title: 'Tulips', body: 'Tulips.', status: 'published' },
    { by: 'ana' },
  )
  await blog.workingCopies.open(post.id, post, 'UTC')
  await blog.workingCopies.merge(post.id, 'ana', {
    changes: { title: 'Unsaved' },
    basedOn: [post.revision],
  })
  await blog.newsletter.setEnabled(true, 'ana')
  for (const name of ['reader', 'unconfirmed'])
    await blog.subscribers.requestConfirmation(`${name}@example.org`, 'each')
  await blog.subscribers.choose(reader, 'each', 'reader')
  for (let view = 0; view < 3; view++) blog.views.count('UTC', post.id)
  blog.comments.discard()
  await blog.stop()
}

async function readCounts(blog: Blog) {
  return {
    views: (await blog.views.report('UTC', 2)).posts.map(([, count]) => count),
    spam: (await blog.spamReport())?.killed,
    subscribers: [
      await blog.subscribers.count('each'),
      await blog.subscribers.count('unconfirmed'),
    ],
    erasures: (await blog.erasures.list()).length,
    isNewsletterOn: (await blog.newsletter.read()).isOn,
  }
}

test('migrates two sites despite a kill; passwords, passkeys, tokens and unsubscribe links still work', async () => {
  const { nodes } = await startTarget()
  const target = await connect(nodes.split(','))
  const command = ['migrate', '--to', nodes]
  const old = remember(await serve({ ...env(), ...shared }, openNode))
  const source = await connect([`127.0.0.1:${old.pbPort}`])
  const { blog, id } = await fillErasable(source)
  await fillRichBlog(blog)
  await blog.otherSites.add({ name: 'garden', url: 'https://garden.example' }, 'ana', undefined)
  for (const site of ['blog', 'garden']) await addAudience(await blogOn(source, { site }))
  const { token } = await blog.tokens.create({ name: 'app', scope: 'write' })
  await expectExit(0, ['author', 'add', 'ana', '--role', 'admin'], env(), `${password}\n`)
  const session = new FormBrowser(old.url)
  await session.post('/admin/login', { name: 'ana', password })
  const challenge = await challengeIn(
    await session.post('/admin/account/passkeys', { confirm: password }),
  )
  await session.post('/admin/account/passkeys', { credential: creation(challenge) })

  const killed = remember(run(command, env()))
  await until('a post is copied', 60_000, () =>
    target.get({ type: 'posts', bucket: 'blog', key: id }),
  )
  expect(await killed.kill()).toBe('SIGKILL')
  expect(await expectExit(0, command)).toContain('Not final: the old server is still running')

  await blog.erasures.erase({ kind: 'post', id }, 'ana')
  blog.comments.discard()
  await blog.stop()
  await old.kill('SIGTERM')
  // The server's first sweep races with the fixture, and can leave a count that only its next sweep would correct.
  await expectExit(0, ['index', 'rebuild'])
  const { code, output } = await runToEnd(command, env())
  expect(code, output).toBe(0)
  const secretFile = join(path(), 'data', 'session-secret')
  const secret = readFileSync(secretFile, 'utf8').trim()
  expect(output).toContain('Verified: the target has every object of the source.')
  expect(output).toContain(`export SESSION_SECRET="$(cat ${secretFile})"`)
  expect(output).not.toContain(secret)
  await expect
    .poll(() => findObjectsContaining(target, word), { timeout: 30_000, interval: 2_000 })
    .toEqual([])

  const [first, garden] = [await blogOn(target), await blogOn(target, { site: 'garden' })]
  const counts = { views: [3], subscribers: [1, 1], isNewsletterOn: true }
  expect(await readCounts(first)).toEqual({ ...counts, spam: 4, erasures: 1 })
  expect(await readCounts(garden)).toEqual({ ...counts, spam: 1, erasures: 0 })
  expect(await first.jobs.verify()).toEqual([])

  const { url } = remember(
    await serve({
      ...shared,
      RINGPOST_DATA: join(path(), 'new'),
      RIAK_NODES: nodes,
      SESSION_SECRET: secret,
    }),
  )
  expect((await session.at(url).get('/admin')).status).toBe(200)
  const credential = signChallenge(await challengeIn(await fetch(`${url}/admin/login`)))
  for (const fields of [{ name: 'ana', password }, { credential }])
    expect((await new FormBrowser(url).post('/admin/login', fields)).status).toBe(303)
  const created = await createPost(url, token, { title: 'On the cluster' })
  for (const [site, key] of [
    ['blog', secret],
    ['garden', siteSecret(secret, 'garden')],
  ] as const) {
    const browser = new FormBrowser(url, new Map(), { 'x-forwarded-host': `${site}.example` })
    const response = await browser.post(subscriptionLink(reader, key), {
      'List-Unsubscribe': 'One-Click',
    })
    expect(response.status).toBe(200)
  }

  expect(await expectExit(0, command)).toContain('copied 0, merged 0, deleted 0')
  expect(await first.posts.read(created.id)).toMatchObject({ title: 'On the cluster' })
  for (const site of [first, garden])
    expect((await site.subscribers.read(reader))?.state).toBe('left')
}, 240_000)

test('migrates from a cluster without writing to it, to a target on which a server has run', async () => {
  const [from, to] = [await startTarget(), await startTarget()]
  const source = await connect([from.nodes])
  await fillErasable(source)
  const before = await dumpStore(source, 'exact')
  const { url } = remember(
    await serve({ ...env(), RIAK_NODES: to.nodes, SESSION_SECRET: 's'.repeat(32) }),
  )
  const readHome = async () => (await fetch(url)).text()
  expect(await readHome()).not.toContain('Trout')
  const target = await connect([to.nodes])
  await until('the server stores its settings', 60_000, () =>
    target.get({ type: 'sites', bucket: 'blog', key: 'settings' }),
  )

  const variables = { ...env(), RIAK_NODES: from.nodes, RINGPOST_CENTRE: 'north' }
  expect(await expectExit(2, ['migrate', '--to', from.nodes], variables)).toContain('same store')
  expect(await expectExit(0, ['migrate', '--to', to.nodes], variables)).toContain('Verified')
  await expect.poll(readHome, { timeout: 30_000 }).toContain('Trout')
  expect(await dumpStore(source, 'exact')).toEqual(before)
})

test('migrate explains a missing source and an unusable target, and authenticates over TLS', async () => {
  const bare = await startTarget({ bucketTypes: {} })
  expect(await expectExit(2, ['migrate', '--to', bare.nodes])).toContain('there is no blog in')
  expect(existsSync(join(path(), 'data'))).toBe(false)
  await createToken(env())
  expect(await expectExit(2, ['migrate', '--to', bare.nodes])).toContain('cluster/bucket-types.sh')

  const { nodes, ca } = await startTarget({ security: { users: { blog: { password } } } })
  const command = ['migrate', '--to', nodes]
  writeFileSync(join(path(), 'ca.pem'), ca)
  const login = {
    ...env(),
    TARGET_RIAK_PASSWORD: password,
    TARGET_RIAK_TLS_CA: join(path(), 'ca.pem'),
  }
  expect(await expectExit(1, command)).toContain('cannot connect to the target')
  expect(await expectExit(2, command, login)).toContain('requires TARGET_RIAK_USER')
  expect(await expectExit(0, command, { ...login, TARGET_RIAK_USER: 'blog' })).toContain('Verified')
})

test('export and import list what an export leaves out', async () => {
  await createToken(env())
  for (const name of ['export', 'import']) {
    const output = await expectExit(0, [name, join(path(), 'blog.zip')])
    expect(output).toMatch(/does not include.*passkeys.*view counts.*ringpost migrate/s)
  }
})
