/** Variations of the node failures in `e2e/failover.test.ts`, and two servers that share a cluster. */

import { expect, onTestFinished, test } from 'vitest'

import { limits } from '../../src/common/limits.ts'
import { pageStaleMs } from '../../src/web/http/cache/page-cache.ts'
import { startCluster, type TestServer } from '../support/start-cluster.ts'

/** A cookie bypasses the page cache. */
const uncached = { headers: { cookie: 'ringpost_x=1' } }

async function start<Servers extends number>(nodes: number, servers: Servers) {
  const cluster = await startCluster({ nodes, servers })
  onTestFinished(() => cluster.stop())
  return cluster
}

async function publish(server: TestServer, count: number) {
  const posts = []
  for (let n = 0; n < count; n++)
    posts.push(
      await server.createPost({ title: `Post ${n}.`, body: `Text of ${n}.`, tags: [`tag-${n}`] }),
    )
  await server.blog.settle()
  return posts
}

const callApi = (server: TestServer, method: string, path: string, body: object, headers = {}) =>
  server.fetch(`/api${path}`, {
    method,
    headers: {
      authorization: `Bearer ${server.token}`,
      'content-type': 'application/json',
      ...headers,
    },
    body: JSON.stringify(body),
  })

/** Reads the pages of `publish`. Each must have its content, or be a 503. @returns the number of 503s. */
async function countUnavailablePages(
  server: TestServer,
  posts: readonly { readonly slug: string; readonly title: string }[],
): Promise<number> {
  const pages = [
    ...posts.flatMap(({ slug, title }, n) => [
      { path: `/posts/${slug}`, text: title },
      { path: `/tags/tag-${n}`, text: title },
    ]),
    // These omit the posts that cannot be read.
    ...['/', '/feed.atom'].map((path) => ({ path, text: 'Text of ' })),
    { path: '/archive', text: `${posts.length} posts` },
  ]
  const statuses = await Promise.all(
    pages.map(async ({ path, text }) => {
      const response = await server.fetch(path, uncached)
      expect(response.status, path).toBeOneOf([200, 503])
      if (response.ok) expect(await response.text(), path).toContain(text)
      return response.status
    }),
  )
  return statuses.filter((status) => status === 503).length
}

test('a server that starts while a node hangs serves reads and writes', async () => {
  const cluster = await start(3, 1)
  const [server] = cluster.servers
  const posts = await publish(server, 2)
  const isUp = () =>
    server.fetch('/healthz').then(
      ({ ok }) => ok,
      () => false,
    )
  await cluster.kill(server)
  const detected = Promise.all([cluster.pause('n0'), cluster.restart(server)])
  await cluster.waitFor(
    async () => (await isUp()) && (await countUnavailablePages(server, posts)) === 0,
    30_000,
  )
  expect((await callApi(server, 'POST', '/posts', { title: 'Beside it' })).status).toBe(201)
  await detected
})

test('a server that starts after a node has returned without its data never returns 404 for a post', async () => {
  const cluster = await start(3, 2)
  const [first, second] = cluster.servers
  await cluster.kill(second)
  const posts = await publish(first, 12)
  // The sweep would repair recent posts.
  await cluster.advance(140_000)
  await cluster.kill('n0')
  await cluster.wipe('n0', { repair: false })
  await cluster.restart('n0')
  await cluster.restart(second)
  const replicas = await Promise.all(posts.map(({ id }) => cluster.replicas(id)))
  // A quorum of empty replicas reports such a post as not found.
  expect(replicas.map(({ length }) => length)).toContain(1)

  await countUnavailablePages(second, posts)
  await cluster.refill('n0')
  await cluster.waitFor(async () => (await countUnavailablePages(second, posts)) === 0, 60_000)
})

test('false not-found responses cause no empty pages or 404s when nodes outside RIAK_NODES stop', async () => {
  const cluster = await start(2, 1)
  const [server] = cluster.servers
  const unlisted = [await cluster.join(), await cluster.join(), await cluster.join()]
  const posts = await publish(server, 12)
  await cluster.settle()
  const replicas = await Promise.all(posts.map(({ id }) => cluster.replicas(id)))
  expect(replicas.some((each) => each.every(({ node }) => unlisted.includes(node)))).toBe(true)
  // Refresh the server's view of the ring just before it becomes outdated.
  expect((await server.fetch('/posts/nothing')).status).toBe(404)

  const detected = Promise.all(unlisted.map((node) => cluster.kill(node)))
  await countUnavailablePages(server, posts)
  await detected
  expect(await countUnavailablePages(server, posts)).toBeGreaterThan(0)
})

test('a server that reaches both sides of a partition accepts all edits and moderation', async () => {
  const cluster = await start(5, 1)
  const [server] = cluster.servers
  const written = await Promise.all(
    (await publish(server, 8)).map(async (post) => {
      const comment = { author: 'Ada', body: 'Hello.' }
      const response = await callApi(server, 'POST', `/posts/${post.id}/comments`, comment)
      return { post, comment: (await response.json()) as { readonly id: string } }
    }),
  )
  const writeAll = (body: string, status: string) =>
    Promise.all(
      written.map(async ({ post: { id, title, revision }, comment }) => {
        const ifMatch = { 'if-match': `"${revision}"` }
        const responses = [
          await callApi(server, 'PATCH', `/posts/${id}`, { body }, ifMatch),
          await callApi(server, 'PATCH', `/comments/${comment.id}`, { status }),
        ]
        for (const response of responses) expect(response.status, title).toBe(200)
      }),
    )

  const detected = cluster.partition(['n0', 'n1'], ['n2', 'n3', 'n4'])
  await writeAll('Changed.', 'spam')
  await detected
  // The server now reads all replicas before each write.
  expect(await (await server.fetch('/readyz')).json()).toMatchObject({ isSettled: false })
  await writeAll('Changed again.', 'approved')
})

test("two servers accept each other's tokens, form tickets and cookies, and show each other's writes within seconds", async () => {
  const cluster = await start(3, 2)
  const [first, second] = cluster.servers
  for (const [from, to] of [cluster.servers, [second, first] as const]) {
    await to.fetch('/')
    const title = `By ${from.name}`
    const created = await callApi(from, 'POST', '/posts', { title, status: 'published' })
    expect(created.status).toBe(201)
    await cluster.waitFor(
      async () => (await (await to.fetch('/')).text()).includes(title),
      limits.pageFreshMs + pageStaleMs,
    )
  }

  // The ticket identifies the post regardless of the URL.
  const page = await (await first.fetch('/posts/by-s0')).text()
  const [, ticket = ''] = /name="ticket" value="([^"]*)"/.exec(page) ?? []
  const send = (formTicket: string): Promise<Response> =>
    second.fetch('/posts/no-such-post/comments', {
      method: 'POST',
      body: new URLSearchParams({ author: 'Ada', body: 'Across.', ticket: formTicket }),
    })
  expect((await send(`${ticket}x`)).status).toBe(404)
  const sent = await send(ticket)
  expect(sent.status).toBe(303)

  const [cookie = ''] = (sent.headers.get('set-cookie') ?? '').split(';')
  const html = await (await first.fetch('/posts/by-s0', { headers: { cookie } })).text()
  expect(html).toContain('held for moderation')
  expect(html).toContain('Across.')
})
