/**
 * While all nodes are down, pages come from the cache, writes get 503 with `Retry-After`, and forms keep their input.
 * The server must recover within 5 s without a restart.
 */
import { beforeEach, expect, test } from 'vitest'
import { startCluster, type TestCluster, type TestServer } from '../support/start-cluster.ts'

const recoveryTargetMs = 5_000

const commentFields = {
  author: 'Ada "Q" <Lovelace>',
  email: 'ada@example.org',
  url: 'https://ada.example/?a=1&b=2',
  body: 'First line,\n  *second* & last.',
  parent: '',
}

let cluster: TestCluster<1>
let server: TestServer
beforeEach(async () => {
  cluster = await startCluster({ servers: 1 })
  server = cluster.servers[0]
  return () => cluster.stop()
})

const killAllNodes = () => Promise.all(cluster.nodes.map((node) => cluster.kill(node)))

const submitForm = (path: string, fields: Record<string, string>): Promise<Response> =>
  server.fetch(path, { method: 'POST', body: new URLSearchParams(fields) })

const write = (title: string, key: string): Promise<Response> =>
  server.fetch('/api/posts', {
    method: 'POST',
    headers: {
      authorization: `Bearer ${server.token}`,
      'content-type': 'application/json',
      'idempotency-key': key,
    },
    body: JSON.stringify({ title, body: 'Text.', tags: ['story'], status: 'published' }),
  })

/** @returns the slug. */
async function publish(title: string): Promise<string> {
  const { slug } = await server.createPost({ title, body: 'Text.', tags: ['story'] })
  await server.blog.settle()
  return slug
}

/** Restarts all nodes. `check` must finish within the recovery target, in virtual time. */
async function expectRecovery(check: () => Promise<void>): Promise<void> {
  const events: string[] = []
  await Promise.all([
    ...cluster.nodes.map((node) => cluster.restart(node)),
    cluster.advance(recoveryTargetMs).then(() => events.push('deadline')),
    check().then(() => events.push('recovered')),
  ])
  expect(events).toEqual(['recovered', 'deadline'])
}

test('serves stale pages, returns 503 for writes, preserves form input and recovers without a restart', async () => {
  const slug = await publish('Seen before')
  const unseen = await publish('Written and read elsewhere')
  const cachedPaths = [
    '/',
    `/posts/${slug}`,
    '/tags',
    '/tags/story',
    '/archive',
    '/feed.atom',
    '/feed.rss',
  ]
  for (const path of [...cachedPaths, '/feed.json', '/sitemap.xml', '/about'])
    await server.fetch(path)
  const page = await (await server.fetch(`/posts/${slug}`)).text()
  const ticket = /name="ticket" value="([^"]*)"/.exec(page)?.[1] ?? ''
  expect(ticket).not.toBe('')

  const detected = killAllNodes()
  await cluster.waitFor(async () => (await server.fetch('/readyz')).status === 503, 10_000)
  await detected
  expect((await server.fetch('/healthz')).status).toBe(200)

  // Cached pages are served stale.
  for (const path of cachedPaths) {
    await cluster.waitFor(
      async () => (await server.fetch(path)).headers.get('ringpost-stale') === '1',
      20_000,
    )
    const response = await server.fetch(path)
    const text = await response.text()
    expect([path, response.status]).toEqual([path, 200])
    expect(text).toContain(path === '/archive' || path === '/tags' ? 'story' : 'Seen before')
    if (!path.startsWith('/feed')) expect(text).toContain('a cached copy')
    expect(response.headers.get('cache-control')).toBe('private, no-cache')
    const etag = response.headers.get('etag') ?? ''
    const again = await server.fetch(path, { headers: { 'if-none-match': etag } })
    expect([path, again.status]).toEqual([path, 304])
  }
  const visitor = await server.fetch(`/posts/${slug}`, { headers: { cookie: 'ringpost_x=1' } })
  expect([visitor.status, visitor.headers.get('ringpost-stale')]).toEqual([200, '1'])

  // Uncached pages return 503.
  for (const path of ['/posts/never-seen', `/posts/${unseen}/comments.atom`, '/archive/2016']) {
    for (const method of ['GET', 'HEAD']) {
      const response = await server.fetch(path, { method })
      expect([path, response.status]).toEqual([path, 503])
      expect(response.headers.get('retry-after')).toMatch(/^\d+$/)
      expect(response.headers.get('cache-control')).toContain('no-store')
      if (method === 'GET') expect(await response.text()).toMatch(/temporarily unavailable/i)
    }
  }

  // API writes return 503.
  const rejected = await write('While away', 'the-key')
  expect(rejected.status).toBe(503)
  expect(rejected.headers.get('retry-after')).toMatch(/^\d+$/)
  expect(rejected.headers.get('content-type')).toBe('application/problem+json')
  expect(((await rejected.json()) as { code: string }).code).toBe('BLOG_UNAVAILABLE')

  // The comment form keeps its input without JavaScript.
  for (const fields of [
    { ...commentFields, ticket },
    { ...commentFields, ticket: '' },
    { ...commentFields, ticket, preview: '1' },
  ]) {
    const response = await submitForm(`/posts/${slug}/comments`, fields)
    const text = await response.text()
    expect(response.status).toBe(503)
    expect(response.headers.get('retry-after')).toMatch(/^\d+$/)
    expect(text).toContain('value="Ada &quot;Q&quot; &lt;Lovelace&gt;"')
    expect(text).toContain('value="ada@example.org"')
    expect(text).toContain('value="https://ada.example/?a=1&amp;b=2"')
    expect(text).toContain('>First line,\n  *second* &amp; last.</textarea>')
    expect(text).toContain(`action="/posts/${slug}/comments"`)
  }

  await expectRecovery(async () => {
    await cluster.waitFor(async () => (await write('After the outage', 'after')).status === 201)
    for (const path of ['/', `/posts/${slug}`, '/feed.atom']) {
      await cluster.waitFor(async () => {
        const response = await server.fetch(path)
        return response.status === 200 && !response.headers.has('ringpost-stale')
      })
    }
    const uncached = await server.fetch(`/posts/${slug}`, { headers: { cookie: 'ringpost_x=1' } })
    expect([uncached.status, uncached.headers.get('ringpost-stale')]).toEqual([200, null])
  })

  // Retries must not create duplicates.
  for (let n = 0; n < 2; n++) {
    const sent = await submitForm(`/posts/${slug}/comments`, { ...commentFields, ticket })
    expect(sent.status).toBe(303)
    const posted = await write('While away', 'the-key')
    expect(posted.status).toBe(201)
  }
  const headers = { authorization: `Bearer ${server.token}` }
  const queue = await server.fetch('/api/comments?status=pending', { headers })
  const held = (await queue.json()) as { readonly comments: readonly { readonly body: string }[] }
  expect(held.comments.map(({ body }) => body)).toEqual([commentFields.body])
  await cluster.waitFor(async () => {
    const listed = await (await server.fetch('/api/posts?view=summary&limit=100')).text()
    return listed.split('"title":"While away"').length - 1 === 1
  }, 30_000)
})

test('a server that started during the outage serves reads and writes within 5 s of its end', async () => {
  const slug = await publish('From before')
  await killAllNodes()
  await cluster.restart(server)
  expect((await server.fetch(`/posts/${slug}`)).status).toBe(503)
  await expectRecovery(async () => {
    await cluster.waitFor(async () => {
      const response = await server.fetch(`/posts/${slug}`)
      return response.status === 200 && (await response.text()).includes('From before')
    })
    expect((await write('After the outage', 'after')).status).toBe(201)
  })
})
