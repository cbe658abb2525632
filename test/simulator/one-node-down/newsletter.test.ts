import { expect, onTestFinished, test } from 'vitest'

import { startCluster } from '../../../src/testing/index.ts'

test('with one of five nodes down, every subscriber gets a post once and without a pause', async () => {
  const cluster = await startCluster({ nodes: 5, servers: 2 })
  onTestFinished(() => cluster.stop())
  const [server] = cluster.servers
  const { newsletter, subscribers } = server.blog
  const emails = Array.from({ length: 10 }, (_, n) => `r${n}@example.org`)
  for (const email of emails)
    await subscribers.importOne({ email, state: 'each', createdMs: undefined })
  await newsletter.setEnabled(true, 'ada')
  await cluster.kill('n1')
  await server.createPost({ title: 'Bread', body: 'Text.' })
  await cluster.advance(150_000)
  expect(cluster.emails.map(({ to }) => to).sort()).toEqual(emails)
  expect((await newsletter.read()).nodeWait?.isStalled).not.toBe(true)
})
