import assert from 'node:assert/strict'
import { test } from 'node:test'
import { startCluster } from 'ringpost/testing'

await test('a node that lost its disk gets its replicas back', async (t) => {
  const cluster = await startCluster({ nodes: 5, servers: 1 })
  t.after(() => cluster.stop())
  const [server] = cluster.servers
  const post = await server.store.posts.create({ title: 'Durable', status: 'published' })
  const holders = async () => (await cluster.replicas(post.id)).map(({ node }) => node)
  const before = await holders()

  await cluster.kill(before[0])
  await cluster.wipe(before[0])
  assert.ok(!(await holders()).includes(before[0]))
  await server.store.comments.add(post.id, { author: 'Ana', body: 'Hi' })
  await cluster.restart(before[0])

  await cluster.assertInvariants()
  assert.deepEqual(await holders(), before)
})
