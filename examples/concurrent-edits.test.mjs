import assert from 'node:assert/strict'
import { test } from 'node:test'
import { startCluster } from 'ringpost/testing'

await test('edits on both sides of a partition are merged', async (t) => {
  const cluster = await startCluster({ nodes: 3, servers: 2 })
  t.after(() => cluster.stop())
  const [a, b] = cluster.servers
  const post = await a.store.posts.create({ title: 'Boats', body: 'One.\n\nTwo.' })

  await cluster.partition([a, 'n0'], [b, 'n1', 'n2'])
  await a.store.posts.update(post, { body: 'One, from A.\n\nTwo.' })
  await b.store.posts.update(post, { body: 'One.\n\nTwo, from B.' })
  await cluster.heal()

  await cluster.assertInvariants()
  assert.equal((await b.store.posts.get(post.id)).body, 'One, from A.\n\nTwo, from B.')
})
