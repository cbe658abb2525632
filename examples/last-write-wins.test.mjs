import assert from 'node:assert/strict'
import { test } from 'node:test'
import { startCluster } from 'ringpost/testing'

await test('with allow_mult=false, Riak loses an edit and the checks report it', async (t) => {
  const cluster = await startCluster({ lastWriteWins: true })
  t.after(() => cluster.stop())
  const [a, b] = cluster.servers
  const post = await a.store.posts.create({ title: 'Fruit', body: 'One.\n\nTwo.' })

  await cluster.partition([a, 'n0'])
  await a.store.posts.update(post, { body: 'One apple.\n\nTwo.' })
  await b.store.posts.update(post, { body: 'One.\n\nTwo pears.' })
  assert.ok((await cluster.replicas(post.id)).some(({ state }) => state === 'diverged'))
  await cluster.heal()

  await assert.rejects(cluster.assertInvariants(), {
    name: 'InvariantError',
    message:
      /saved text is in the post or a conflict\s+"apple" from write #2 on s0.*\n.*replaced by write #3 on s1/,
  })
})
