/** The library upholds the guarantee on a simulated cluster. */

import { expect, onTestFinished, test } from 'vitest'

import { startCluster } from '../../src/testing/index.ts'
import { shortenSettling } from './settling.ts'

const hello = { author: 'Ana', body: 'Hello' }

async function setUp(nodes: number) {
  shortenSettling()
  const cluster = await startCluster({ nodes })
  onTestFinished(() => cluster.stop())
  const [{ store: a }, { store: b }] = cluster.servers
  const fields = { title: 'Post', body: 'One.\n\nTwo.', type: 'note', status: 'published' } as const
  return { cluster, a, b, post: await a.posts.create(fields) }
}

test('edits and comments are accepted without a replica of the post', async () => {
  const { cluster, a, b, post } = await setUp(5)
  await cluster.partitionFromReplicas(cluster.servers[1], post.id)
  const comment = await b.comments.add(post.id, hello)
  expect(comment.status).toBe('pending')
  await b.posts.update(post, { data: { place: 'Pier' } })
  await b.posts.update(post, { body: 'One.\n\nTwo, from B.', data: { place: 'Pier' } })
  await a.posts.update(post, { body: 'One, from A.\n\nTwo.' })
  await cluster.heal()
  await cluster.assertInvariants()
  expect(await a.posts.get(post.id)).toMatchObject({
    body: 'One, from A.\n\nTwo, from B.',
    data: { place: 'Pier' },
    conflicts: [],
  })
  expect((await a.comments.queue()).comments).toEqual([comment])
})

test('an edit of a pending save keeps the text and status that the store could not read', async () => {
  const { cluster, a, b } = await setUp(3)
  await cluster.partition([cluster.servers[0], 'n0'])
  const post = await a.posts.create({ title: 'Unseen', body: 'One.', status: 'published' })
  const pending = await b.posts.update(post, { summary: 'Short' })
  expect(pending).toMatchObject({ body: 'One.', isPending: true, isPublic: false })
  await b.posts.update(pending, { ...pending, body: `${pending.body} Two.` })
  await cluster.heal()
  await cluster.assertInvariants()
  expect(await a.posts.get(post.id)).toMatchObject({
    title: 'Unseen',
    summary: 'Short',
    body: 'One. Two.',
    status: 'published',
    isPending: false,
  })
})

test('retractions survive later writes on the other side of a partition', async () => {
  const { cluster, a, b, post } = await setUp(3)
  const comment = await a.comments.add(post.id, { ...hello, status: 'pending' })
  await cluster.partition([cluster.servers[0], 'n0'])
  await a.comments.moderate(comment, 'deleted', { by: 'ann' })
  await a.posts.update(post, { status: 'draft' }, { by: 'ann' })
  await b.comments.moderate(comment, 'approved')
  await b.posts.update(post, { ...post, title: 'Edited' })
  await cluster.heal()
  await cluster.assertInvariants()
  expect(await b.posts.get(post.id)).toMatchObject({ title: 'Edited', status: 'draft' })
  expect(await b.comments.get(post.id, comment.id)).toMatchObject({ status: 'deleted' })
})

test('server.store rejects calls while its server is down, and works after the restart', async () => {
  const { cluster, a, post } = await setUp(1)
  const { posts } = a
  const expectUnavailable = (outcome: string) =>
    expect(posts.create({ title: 'T' })).rejects.toMatchObject({
      code: 'BLOG_UNAVAILABLE',
      outcome,
    })
  await cluster.pause('s0')
  await expectUnavailable('definite')
  await cluster.resume('s0')
  await Promise.all([expectUnavailable('indefinite'), cluster.kill('s0')])
  await expectUnavailable('definite')
  await a.close()
  await cluster.restart('s0')
  expect(await posts.update(post, { title: 'Restarted' })).toMatchObject({ title: 'Restarted' })
})

test('a resolution that is sent to both sides of a partition applies once, and keeps a retraction', async () => {
  const { cluster, a, b, post } = await setUp(3)
  await a.posts.update(post, { body: 'Uno.\n\nTwo.' })
  const seen = await a.posts.update(post, { body: 'Eins.\n\nTwo.' })
  const resolutions = seen.conflicts.map(({ id }) => ({ id, keep: 'both' as const }))
  await cluster.partition([cluster.servers[0], 'n0'])
  await a.posts.update(await a.posts.resolve(seen, resolutions), { status: 'draft' })
  await b.posts.resolve(seen, resolutions)
  await cluster.heal()
  await cluster.assertInvariants()
  expect(await b.posts.get(post.id)).toMatchObject({
    body: 'Uno.\n\nEins.\n\nTwo.',
    status: 'draft',
    conflicts: [],
  })
})

test('a post from a partition is searchable on its side, and reaches a watcher on the other', async () => {
  const { cluster, a, b } = await setUp(3)
  const pages = b.changes.watch({ since: (await b.changes.list()).next })
  await cluster.partition([cluster.servers[1]], [cluster.servers[0], 'n0'], ['n1', 'n2'])
  const post = await a.posts.create({ title: 'Otters', status: 'published' })
  expect(await a.search({ q: 'otter', kind: 'post' })).toMatchObject({
    posts: [{ id: post.id }],
    incomplete: true,
  })
  const findPost = async () => {
    for await (const { changes } of pages) if (changes.some(({ id }) => id === post.id)) return true
    return false
  }
  const [isFound] = await Promise.all([
    findPost(),
    cluster.advance(5_000).then(() => cluster.heal()),
  ])
  expect(isFound).toBe(true)
})

test('assertInvariants reports a lost write and a lost resolution of a restarted server.store', async () => {
  const cluster = await startCluster({ nodes: 3, servers: 1 })
  onTestFinished(() => cluster.stop())
  const [{ store: a }] = cluster.servers
  const post = await a.posts.create({ title: 'Post', body: 'One.', status: 'published' })
  await a.posts.update(post, { body: 'Uno.' })
  const seen = await a.posts.update(post, { body: 'Eins.' })
  await cluster.advance(1_000)
  await cluster.restart('s0')
  await cluster.partition([cluster.servers[0], 'n0'])
  await a.posts.resolve(seen, [{ id: seen.conflicts[0]!.id, text: 'Chosen.' }])
  const lost = await a.posts.create({ title: 'Lost' })
  await cluster.wipe('n0')
  await cluster.restart('s0')
  await cluster.heal()
  const checked = cluster.assertInvariants()
  await expect(checked).rejects.toThrow('Chosen')
  await expect(checked).rejects.toThrow(`post ${lost.id}`)
})

test('a watcher of server.store has no timeout, fails with its server, and ends with the cluster', async () => {
  const { cluster, a, b } = await setUp(1)
  const watcher = a.changes.watch()
  await watcher.next()
  const waiting = watcher.next()
  await cluster.advance(310_000)
  const { id } = await b.posts.create({ title: 'Late' })
  expect(await waiting).toMatchObject({ value: { changes: [{ id }] } })

  await Promise.all([expect(watcher.next()).rejects.toThrow('s0 is down'), cluster.kill('s0')])
  await expect(a.changes.watch().next()).rejects.toThrow('s0 is down')
  const last = b.changes.watch({ since: 'now' }).next()
  await cluster.stop()
  expect((await last).done).toBe(true)
})
