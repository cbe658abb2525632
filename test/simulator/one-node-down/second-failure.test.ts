import { expect, onTestFinished, test } from 'vitest'

import { ignoreUnsettled } from '../../../src/common/errors.ts'
import { startCluster } from '../../support/start-cluster.ts'

test('a node that restarts between two probes gives no evidence while another is down', async () => {
  const cluster = await startCluster({ nodes: 3, servers: 1 })
  onTestFinished(() => cluster.stop())
  const { posts } = cluster.servers[0].blog
  const countAbsent = async (): Promise<number> => {
    const slugs = Array.from({ length: 12 }, (_, n) => `unused-${n}`)
    const results = await Promise.all(
      slugs.map((slug) => posts.bySlug(slug).catch(ignoreUnsettled)),
    )
    return results.filter((result) => result?.kind === 'none').length
  }
  await cluster.kill('n2')
  expect(await countAbsent()).toBeGreaterThan(0)
  await Promise.all([cluster.kill('n1'), cluster.advance(300).then(() => cluster.restart('n1'))])
  expect(await countAbsent()).toBe(0)
})
