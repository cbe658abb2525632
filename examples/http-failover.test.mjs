import assert from 'node:assert/strict'
import { test } from 'node:test'
import { startCluster } from 'ringpost/testing'

await test('an HTTP client retries on another server without creating a duplicate', async (t) => {
  const cluster = await startCluster()
  t.after(() => cluster.stop())
  const [a, b] = cluster.servers
  const publish = ({ url, token }) =>
    fetch(`${url}/api/posts`, {
      method: 'POST',
      headers: {
        authorization: `Bearer ${token}`,
        'content-type': 'application/json',
        'idempotency-key': 'launch',
      },
      body: JSON.stringify({ title: 'Launch', status: 'published' }),
    })

  assert.equal((await publish(a)).status, 201)
  await Promise.all([cluster.kill(a), cluster.pause('n0')])
  await assert.rejects(publish(a))
  assert.ok((await publish(b)).ok)
  await Promise.all([cluster.restart(a), cluster.resume('n0')])

  await cluster.assertInvariants()
  const { posts } = await (await fetch(`${a.url}/api/posts`)).json()
  assert.equal(posts.length, 1)
})
