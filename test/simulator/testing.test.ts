/** `ringpost/testing`, used from vitest. */

import { setTimeout } from 'node:timers/promises'
import { describe, expect, onTestFinished, test, vi } from 'vitest'

import { startRiak } from '../../src/embedded/testing/index.ts'
import { createApp, openStore } from '../../src/index.ts'
import { bucketTypes, InvariantError, type ClusterOptions } from '../../src/testing/index.ts'
import { startCluster, type TestCluster } from '../support/start-cluster.ts'
import { shortenSettling } from './settling.ts'

const hello = { author: 'Ana', body: 'Hello' }
const approved = { verdict: 'approved' } as const

async function setUp(options: ClusterOptions<2> = {}) {
  shortenSettling()
  const cluster = await startCluster(options)
  onTestFinished(() => cluster.stop())
  const [a, b] = cluster.servers
  const post = await a.createPost({ title: 'Post', body: 'One.\n\nTwo.' })
  return { cluster, a, b, post }
}

async function violatedRules(cluster: Pick<TestCluster, 'assertInvariants'>): Promise<string[]> {
  const error = await cluster.assertInvariants().catch((thrown: unknown) => thrown)
  expect(error).toBeInstanceOf(InvariantError)
  return (error as InvariantError).violations.map(({ rule }) => rule)
}

describe('assertInvariants', () => {
  /** Side A retracts over HTTP and through the store. Side B writes later. */
  async function retractInPartition(options: ClusterOptions<2>) {
    const fixture = await setUp(options)
    const { cluster, a, b, post } = fixture
    const { comment } = (await a.blog.comments.add(post.id, hello, approved))!
    await cluster.partition([a, 'n0'])
    await a.blog.comments.moderate(comment.id, 'deleted', 'mo')
    const response = await fetch(`${a.url}/api/posts/${post.id}`, {
      method: 'PATCH',
      headers: {
        authorization: `Bearer ${a.token}`,
        'content-type': 'application/json',
        'if-match': `"${post.revision}"`,
      },
      body: JSON.stringify({ status: 'draft', body: 'Apples.\n\nTwo.' }),
    })
    expect(response.status).toBe(200)
    await b.blog.comments.edit(comment.id, { body: 'Edited' }, approved)
    await b.editPost(post, { status: 'published', body: 'Pears.\n\nTwo.' })
    await cluster.heal()
    return { ...fixture, comment }
  }

  test('reports lost saves and undone retractions with lastWriteWins', async () => {
    const { cluster } = await retractInPartition({ lastWriteWins: true })
    expect(await violatedRules(cluster)).toEqual(
      expect.arrayContaining([
        '"post is public" stays retracted',
        '"comment is public" stays retracted',
        "an acknowledged save is in the post's history",
        'saved text is in the post or a conflict',
      ]),
    )
  })

  test('accepts conflicts, their resolution, deliberate reversals and erasures', async () => {
    const { cluster, a, b, post, comment } = await retractInPartition({})
    await cluster.assertInvariants()
    const resolves = (await b.blog.posts.conflicts(post.id))!.map(({ id }) => id)
    expect(resolves).not.toEqual([])
    await b.blog.posts.save(
      post.id,
      { status: 'published' },
      { ifMatch: '*', mode: 'change', by: 'mo', resolves },
    )
    await b.blog.comments.moderate(comment.id, 'approved', 'mo')
    await cluster.assertInvariants()
    for (const target of [
      { kind: 'comment', id: comment.id },
      { kind: 'post', id: post.id },
    ] as const) {
      await a.blog.erasures.erase(target, 'mo')
      await cluster.assertInvariants()
    }
  })

  test('accepts a single node, even with an object that has only one replica', async () => {
    const { cluster } = await setUp({ nodes: 1 })
    const client = await cluster.connect()
    const content = { value: Buffer.from('One'), contentType: 'text/plain' }
    await client.put({ type: 'default', bucket: 'b', key: 'k' }, content, { firstOwnerOnly: true })
    await cluster.assertInvariants()
  })

  test('reports a post and a comment whose only disk was wiped', async () => {
    const cluster = await startCluster({ nodes: 1, servers: 1 })
    onTestFinished(() => cluster.stop())
    const [server] = cluster.servers
    const post = await server.createPost({ title: 'Post', body: 'Text.' })
    await server.blog.comments.add(post.id, hello, approved)
    await cluster.wipe('n0')
    expect(await violatedRules(cluster)).toEqual(
      expect.arrayContaining([
        '"post exists" holds until it is retracted',
        '"comment exists" holds until it is retracted',
      ]),
    )
  })
})

test('replicas() shows fallbacks and divergence in a partition, and siblings after it', async () => {
  const { cluster, a, b, post } = await setUp()
  await cluster.partition([a, 'n0'])
  await a.editPost(post, { title: 'A' })
  await b.editPost(post, { title: 'B' })
  expect(await cluster.replicas(post.id)).toContainEqual(
    expect.objectContaining({ node: 'n0', isPrimary: false, state: 'diverged' }),
  )
  await Promise.all([cluster.kill(a), cluster.kill(b), cluster.heal()])
  await cluster.waitFor(async () =>
    (await cluster.replicas(post.id)).every(({ state }) => state === 'siblings'),
  )
  const [replica] = await cluster.replicas(post.id)
  const titles = replica!.siblings.flatMap(({ heads }) => heads.map(({ fields }) => fields?.title))
  expect(titles.toSorted()).toEqual(['A', 'B'])
})

test('a one-way partition delivers a write but not its response', async () => {
  const { cluster, a, b } = await setUp()
  const detected = cluster.partitionOneWay(cluster.nodes, [a])
  a.blog.comments.discard()
  await expect(a.createPost({ title: 'Lost' })).rejects.toMatchObject({
    code: expect.stringMatching(/^BLOG_/),
  })
  await detected
  expect(await b.blog.spamReport()).toEqual({ killed: 1 })
})

test('a paused node stores nothing until it resumes', async () => {
  const { cluster, a, post } = await setUp()
  const { node } = (await cluster.replicas(post.id))[0]!
  const state = async () => (await cluster.replicas(post.id))[0]!.state
  await cluster.pause(node)
  await a.editPost(post, { title: 'New' })
  expect(await state()).toBe('stale')
  await cluster.resume(node)
  await cluster.waitFor(async () => (await state()) === 'current')
})

test('a paused server responds after it resumes, unless the client gives up', async () => {
  const { cluster, a, post } = await setUp({ nodes: 1 })
  await cluster.pause(a)
  const response = a.fetch('/posts/post')
  await expect(a.fetch('/', { signal: AbortSignal.timeout(20) })).rejects.toThrow('timeout')
  await expect(a.readPost(post.id)).rejects.toThrow('s0 is paused')
  expect(await Promise.race([response, cluster.advance(5_000)])).toBeUndefined()
  await cluster.resume(a)
  expect((await response).status).toBe(200)
})

test('a kill rejects calls in flight, and the same handles work after a restart', async () => {
  const { cluster, a, post } = await setUp({ nodes: 1 })
  const { posts, postScan } = a.blog
  await Promise.all([expect(posts.read(post.id)).rejects.toThrow('s0 is down'), cluster.kill(a)])
  await expect(posts.read(post.id)).rejects.toThrow('s0 is down')
  await expect(fetch(a.url)).rejects.toThrow('fetch failed')
  await cluster.restart(a)
  expect(await posts.read(post.id)).toEqual(post)
  const scanned = []
  for await (const page of postScan.changedSince(0)) scanned.push(...page)
  expect(scanned).toMatchObject([{ id: post.id }])
  await a.editPost(post, { slug: 'moved' })
  const { headers } = await fetch(`${a.url}/posts/post`, { redirect: 'manual' })
  expect(new URL(headers.get('location')!, a.url).href).toBe(`${a.url}/posts/moved`)
})

test('createApp accepts server.store, and its app works again after a restart', async () => {
  const { cluster, a } = await setUp({ nodes: 1 })
  const publicUrl = 'https://example.org/blog'
  const app = await createApp(a.store, { publicUrl, secret: 's'.repeat(32) })
  const readPage = async () => (await app.fetch(new Request(`${publicUrl}/posts/post`))).text()
  expect(await readPage()).toContain('<p>Two.</p>')
  await cluster.kill(a)
  await expect(readPage()).rejects.toMatchObject({ code: 'BLOG_UNAVAILABLE' })
  await cluster.restart(a)
  expect(await readPage()).toContain('<p>Two.</p>')
  await app.close()
})

test('time passes while a test awaits a real timer, and calls work under fake timers', async () => {
  const { a, post } = await setUp({ nodes: 1 })
  await setTimeout(1_500)
  vi.useFakeTimers()
  onTestFinished(() => void vi.useRealTimers())
  const { savedAt } = await a.editPost(post, { title: 'Later' })
  expect(Date.parse(savedAt) - Date.parse(post.savedAt)).toBeGreaterThan(200)
})

test('emails and webhook attempts are visible to the test', async () => {
  const { cluster, a } = await setUp({ newsletter: true })
  const url = 'https://hooks.example.org'
  const statuses = [503]
  expect(() => cluster.receiveWebhooks(url, 503 as never)).toThrow('such as () => 500')
  const webhooks = cluster.receiveWebhooks(url, () => statuses.pop() ?? 200)
  const response = await a.fetch('/api/webhooks', {
    method: 'POST',
    headers: { authorization: `Bearer ${a.token}`, 'content-type': 'application/json' },
    body: JSON.stringify({ url, events: ['post.created'] }),
  })
  expect(response.status).toBe(201)
  await a.blog.subscribers.importOne({
    email: 'ben@example.org',
    state: 'each',
    createdMs: undefined,
  })
  await cluster.advance(10_000)
  const { id } = await a.createPost({ title: 'News', body: 'Text.' })
  await cluster.waitFor(() => webhooks.length > 1 && cluster.emails.length > 0, 1_800_000)
  expect(cluster.emails).toMatchObject([{ to: 'ben@example.org', subject: 'News' }])
  expect(webhooks.map(({ body }) => body).join()).toContain(id)
  expect(new Set(webhooks.map(({ headers }) => headers['webhook-id'])).size).toBeLessThan(
    webhooks.length,
  )
})

test('responses are delayed or dropped until the heal', async () => {
  const { cluster, a, b, post } = await setUp()
  const isSlow = (server: typeof a) =>
    Promise.race([
      server.readPost(post.id).then(() => false),
      cluster.advance(150).then(() => true),
    ])
  await cluster.delayResponses(a, 200)
  expect([await isSlow(a), await isSlow(b)]).toEqual([true, false])
  await expect(cluster.settle()).rejects.toThrow('delayed or dropped (call heal)')
  await Promise.all(cluster.nodes.map((node) => cluster.delayResponses(node, 200)))
  expect(await isSlow(b)).toBe(true)
  await cluster.heal()
  await cluster.dropResponses(a)
  await expect(a.editPost(post, { title: 'A' })).rejects.toMatchObject({ code: 'BLOG_UNAVAILABLE' })
  await b.editPost(post, { title: 'B' })
  await cluster.heal()
  expect(await isSlow(a)).toBe(false)
})

test('dropResponses with options affects only the selected writes of a client or node', async () => {
  const cluster = await startCluster({ nodes: 1, servers: 0, bucketTypes: { carts: {} } })
  onTestFinished(() => cluster.stop())
  const [first, second] = [await cluster.connect(), await cluster.connect()]
  const at = { type: 'carts', bucket: 'shop', key: 'ann' }
  const content = { value: Buffer.from('tea'), contentType: 'text/plain' }
  await cluster.dropResponses('c0', { key: 'ann', count: 1 })
  await expect(cluster.settle()).rejects.toThrow('delayed or dropped (call heal)')
  await second.put(at, content)
  await first.put({ ...at, key: 'ben' }, content)
  await expect(first.put(at, content)).rejects.toMatchObject({ outcome: 'indefinite' })
  await first.put(at, content)
  await cluster.dropResponses('n0', { type: 'carts' })
  await expect(second.put(at, content)).rejects.toMatchObject({ outcome: 'indefinite' })
  expect((await second.get(at))?.siblings).toHaveLength(4)
})

test('a node joins, and a server can then be partitioned from the replicas of a post', async () => {
  const { cluster, a, b, post } = await setUp({ nodes: 4 })
  expect([await cluster.join()]).toEqual(cluster.nodes.slice(4))
  const holders = await cluster.partitionFromReplicas(a, post.id)
  expect(new Set(holders)).toEqual(
    new Set((await cluster.replicas(post.id)).map(({ node }) => node)),
  )
  await expect(a.readPost(post.id)).rejects.toThrow('may exist')
  await a.editPost(post, { title: 'Edited' })
  expect(await b.readPost(post.id)).toMatchObject({ title: 'Post' })
  await cluster.heal()
  await cluster.restart('n4')
  await cluster.assertInvariants()
})

test('misuse is rejected with an explanation', async () => {
  const { cluster, a, post } = await setUp()
  await Promise.all([cluster.kill('n1'), cluster.partition(['n2'])])
  const cases: [() => Promise<unknown>, string | RegExp][] = [
    [() => startCluster({ nodes: 0 }), /invalid options.*nodes/s],
    [() => startCluster({ node: 3 } as never), 'Unrecognized key: "node"'],
    [() => cluster.kill('n3'), 'unknown host "n3": the cluster has n0, n1, n2, s0, s1'],
    [() => cluster.pause('n1'), 'n1 is down: call restart() first'],
    [() => cluster.resume(a), 's0 is not paused'],
    [() => cluster.wipe('s0'), 'only nodes can be wiped'],
    [() => cluster.partition('n0' as never), 'must be a non-empty array'],
    [() => cluster.partition([a], ['s0']), 'lists s0 twice'],
    [() => cluster.partition([...cluster.nodes, ...cluster.servers]), 'no host on the other side'],
    [() => cluster.settle(), 'partitioned (call heal) and n1 is down (call restart)'],
    [() => cluster.join(), 'cannot join while the network is partitioned'],
    [() => cluster.dropResponses(a, 0.5), 'percentage from 0 to 100'],
    [() => cluster.dropResponses(a, { count: 0 }), 'count must be a positive integer'],
    [() => cluster.dropResponses(a, { type: 'post' }), 'there is no bucket type "post"'],
    [() => cluster.partitionFromReplicas('n0', post.id), 'takes a server'],
    [() => cluster.partitionFromReplicas(a, 'none'), 'no node has a post'],
    [() => cluster.advance(NaN), 'number of milliseconds'],
    [() => cluster.waitFor(() => false, 500), 'not met within 500 virtual ms'],
    [() => cluster.replicas(post as never), 'the id of a post'],
    [() => a.fetch('posts'), 'takes a path'],
  ]
  for (const [call, message] of cases) await expect(call()).rejects.toThrow(message)
})

test('stop rejects pending and later calls', async () => {
  const { cluster, a, post } = await setUp({ nodes: 1 })
  const stopped = 'the cluster was stopped'
  await Promise.all([expect(cluster.advance(1e9)).rejects.toThrow(stopped), cluster.stop()])
  await expect(a.readPost(post.id)).rejects.toThrow(stopped)
  await expect(cluster.heal()).rejects.toThrow(stopped)
})

test('openStore works on startRiak with bucketTypes, and reports missing bucket types otherwise', async () => {
  async function createPost(options: Parameters<typeof startRiak>[0]) {
    const node = await startRiak(options)
    onTestFinished(() => node.stop())
    const store = await openStore({ nodes: [`${node.host}:${node.pbPort}`] })
    onTestFinished(() => store.close())
    return store.posts.create({ title: 'Hello' })
  }
  await expect(createPost({})).rejects.toThrow('bucketTypes from ringpost/testing')
  expect(await createPost({ bucketTypes })).toMatchObject({ title: 'Hello' })
})
