import { expect, onTestFinished, test } from 'vitest'

import { jobTable } from '../../src/common/jobs/job-table.ts'
import { startCluster } from '../support/start-cluster.ts'

test('a server starts every job in the table that its configuration and work require', async () => {
  const cluster = await startCluster({ nodes: 3, servers: 1 })
  onTestFinished(() => cluster.stop())
  const [{ blog }] = cluster.servers
  await blog.webhooks.create({ url: 'https://hooks.example.org' })
  blog.views.count('UTC')
  await cluster.advance(5_000)

  const started = blog.jobRunner.statuses().filter(({ state }) => state !== 'stopped')
  const others = Object.keys(jobTable).filter((job) => !started.some(({ name }) => name === job))
  expect(others).toEqual([
    // No work yet
    'report-index-job',
    'drop-legacy-documents',
    // No additional sites
    'update-crossposts',
    'poll-sites',
    // Not simulated
    'sync-search-index',
    'index-recent-posts',
    'read-search-status',
    'write-heartbeat',
  ])
})
