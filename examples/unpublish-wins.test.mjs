import assert from 'node:assert/strict'
import { test } from 'node:test'
import { startCluster } from 'ringpost/testing'

await test('an unpublish wins over a concurrent edit with a later timestamp', async (t) => {
  const cluster = await startCluster()
  t.after(() => cluster.stop())
  const [a, b] = cluster.servers
  const post = await a.store.posts.create({
    title: 'Leak',
    body: 'Too early.',
    status: 'published',
  })

  cluster.skewClock(b, 60_000)
  await cluster.partition([a, 'n0'])
  await a.store.posts.update(post, { status: 'draft' })
  await b.store.posts.update(post, { body: 'Too early, with details.' })
  assert.equal((await b.fetch('/posts/leak')).status, 200)
  await cluster.heal()

  await cluster.assertInvariants()
  assert.equal((await b.fetch('/posts/leak')).status, 404)
  assert.equal((await a.store.posts.get(post.id)).body, 'Too early, with details.')
})
