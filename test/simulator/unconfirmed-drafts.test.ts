/** Drafts and credentials on five nodes, through a server that has not written them. */
import { afterEach, beforeEach, expect, test } from 'vitest'
import { ignoreUnsettled } from '../../src/common/errors.ts'
import { startCluster, type TestCluster } from '../support/start-cluster.ts'
import { settlingMs, shortenSettling } from './settling.ts'

const notice = 'recent changes may be missing'
let cluster: TestCluster<2>
let headers: { cookie: string }
let drafts: { id: string; link: string }[]

const toApiPath = (link: string): string =>
  link.replace(/^\/preview\/(\w+)/, '/api/posts/$1/preview')

async function get(path: string): Promise<{ status: number; html: string }> {
  const response = await cluster.servers[1].fetch(path, { headers })
  return { status: response.status, html: await response.text() }
}

function isolateSecondServer(): Promise<void> {
  return cluster.partition([cluster.servers[1], 'n3', 'n4'])
}

beforeEach(async () => {
  shortenSettling()
  cluster = await startCluster({ nodes: 5, servers: 2 })
  const [writer] = cluster.servers
  const { authors, posts, sessions, workingCopies } = writer.blog
  const ana = await authors.add({ name: 'ana', role: 'admin' }, 'owner')
  headers = { cookie: `ringpost_session=${(await sessions.start(ana, { agent: '' })).token}` }
  drafts = []
  for (let n = 0; n < 10; n++) {
    // The ids determine the replicas. Some of these working copies have none on the isolated nodes.
    const [id, title] = [`01JP000000000000000000000${n}`, `D${n}`]
    await posts.create({ title, body: 'Removed' }, { id, by: 'ana' })
    await workingCopies.merge(id, 'ana', { changes: { title, body: 'Rewritten' }, basedOn: [] })
    const html = await (await writer.fetch(`/admin/posts/${id}`, { headers })).text()
    drafts.push({ id, link: /\/preview\/\w+\?key=[\w.-]+/.exec(html)![0] })
  }
  await get('/admin/account')
})
afterEach(() => cluster.stop())

test('in a partition, an outdated draft has a notice and its preview link returns 503', async () => {
  await isolateSecondServer()
  let outdated = 0
  for (const { id, link } of drafts) {
    const [preview, editor] = [await get(link), await get(`/admin/posts/${id}`)]
    expect(preview.html.includes('Removed')).toBe(false)
    expect((await get(toApiPath(link))).status).toBe(preview.status)
    if (editor.status === 503 || editor.html.includes('Rewritten')) continue
    outdated++
    expect(preview.status).toBe(503)
    expect(editor.html).toContain(notice)
    expect((await get(`/admin/preview/${id}`)).html).toContain(notice)
  }
  expect(outdated).toBeGreaterThan(0)
})

test('a server that is cut off from a reset returns 503 for the old preview link', async () => {
  await isolateSecondServer()
  const [writer] = cluster.servers
  const statuses = new Set<number>()
  for (const { id, link } of drafts) {
    await writer.blog.posts.resetPreviewLinks(id).catch(ignoreUnsettled)
    // Otherwise, the writer lacks a majority of the primaries.
    if ((await writer.fetch(link)).status !== 404) continue
    for (const path of [link, toApiPath(link)]) statuses.add((await get(path)).status)
  }
  expect([...statuses]).toEqual([503])
})

test('with one node down, drafts have no notice and unknown credentials are rejected', async () => {
  await cluster.kill('n2')
  await cluster.advance(settlingMs + 30_000)
  for (const path of drafts.flatMap(({ id, link }) => [
    link,
    toApiPath(link),
    `/admin/posts/${id}`,
  ])) {
    const { html } = await get(path)
    expect(html).toContain('Rewritten')
    expect(html).not.toContain(notice)
  }
  const { tokens, authors, posts } = cluster.servers[1].blog
  const blank = await get(`/admin/posts/${posts.freshId()}?new`)
  expect([blank.status, blank.html.includes(notice)]).toEqual([200, false])
  expect(await tokens.authenticate(`ringpost_${'x'.repeat(43)}`)).toBeUndefined()
  expect(await authors.verify('nobody', 'any password')).toBeUndefined()
})

test('an idle server rejects tokens that were revoked before a partition', async () => {
  const [writer, idle] = cluster.servers
  const create = (name: string) => writer.blog.tokens.create({ name, scope: 'admin' })
  const tokens = await Promise.all(drafts.map(({ id }) => create(id)))
  for (const { token } of tokens) await idle.blog.tokens.authenticate(token)
  await cluster.advance(70_000)
  for (const { id } of tokens) await writer.blog.tokens.revoke(id)
  await cluster.advance(5_000)
  await isolateSecondServer()
  for (const { token } of tokens) expect(await idle.blog.tokens.authenticate(token)).toBeUndefined()
})

test('signing out does not claim success for a session that only a cut-off node has', async () => {
  const [main, isolated] = cluster.servers
  const ana = (await main.blog.authors.read('ana'))!
  await cluster.partition([isolated, 'n4'])
  await cluster.advance(settlingMs + 60_000)
  const { token } = await isolated.blog.sessions.start(ana, { agent: '' })
  await expect(main.blog.sessions.signOut(token)).rejects.toMatchObject({ code: 'BLOG_UNSETTLED' })
  const known = await main.blog.sessions.start(ana, { agent: '' })
  await main.blog.sessions.signOut(known.token)
  await expect(main.blog.sessions.signOut(known.token)).resolves.toBeUndefined()
})
