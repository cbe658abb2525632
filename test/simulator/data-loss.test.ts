/** A wiped node that does not repair itself. `unit/store/data-loss.test.ts` covers each feature in that phase. */

import { expect, onTestFinished, test } from 'vitest'

import { startCluster } from '../support/start-cluster.ts'
import { settlingMs, shortenSettling } from './settling.ts'

test('subscribers that a wiped node omits are reported as incomplete, and get their newsletter after the refill', async () => {
  shortenSettling()
  const cluster = await startCluster({ servers: 1 })
  onTestFinished(() => cluster.stop())
  const [server] = cluster.servers
  const { blog } = server
  const emails = Array.from({ length: 10 }, (_, index) => `reader${index}@example.org`)
  for (const email of emails)
    await blog.subscribers.importOne({ email, state: 'each', createdMs: undefined })
  await blog.newsletter.setEnabled(true, 'admin')
  const headers = { authorization: `Bearer ${server.token}` }
  const list = async (): Promise<unknown> =>
    (await server.fetch('/api/subscribers?state=each', { headers })).json()
  // The server writes and records its first disk canaries.
  await cluster.advance(140_000)

  await cluster.wipe('n0', { repair: false })
  await cluster.advance(settlingMs + 30_000)
  expect(blog.ring.state()).toMatchObject({ isSettled: true, incompleteNodes: ['riak@n0'] })
  expect(await list()).toMatchObject({ incomplete: true })
  await expect(cluster.settle()).rejects.toThrow('n0 has lost data (call refill)')
  await server.createPost({ title: 'Boats' })
  await cluster.waitFor(() => cluster.emails.length > 0)
  await cluster.advance(10_000)
  expect(cluster.emails.length).toBeLessThan(emails.length)

  await cluster.refill('n0')
  await cluster.assertInvariants()
  expect(await list()).not.toHaveProperty('incomplete')
  await cluster.waitFor(() => cluster.emails.length >= emails.length)
  expect(cluster.emails.map(({ to }) => to).sort()).toEqual(emails)
})
