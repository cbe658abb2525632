/** The library upholds the guarantee on a simulated cluster. */

import { expect, onTestFinished, test } from 'vitest'

import { createStore } from '../../src/library/create-store.ts'
import { startCluster } from '../../src/testing/index.ts'
import { systemClock } from '../../src/common/adapters/system-clock.ts'

const hello = { author: 'Ana', body: 'Hello' }

async function setUp(nodes: number) {
  const cluster = await startCluster({ nodes })
  onTestFinished(() => cluster.stop())
  const [a, b] = cluster.servers.map(({ blog }) =>
    createStore(blog, systemClock(), () => Promise.resolve()),
  )
  const fields = { title: 'Post', body: 'One.\n\nTwo.', type: 'note', status: 'published' } as const
  return { cluster, a: a!, b: b!, post: await a!.posts.create(fields) }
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
