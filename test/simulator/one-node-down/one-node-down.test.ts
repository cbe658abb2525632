/** Runs the same activity on a healthy cluster and on one with a node down, and compares what users get. */

import { describe, expect, test } from 'vitest'

import { startCluster } from '../../support/start-cluster.ts'
import { isFullRun, variants } from '../../support/rounds.ts'
import { settlingMs, shortenSettling } from '../settling.ts'
import { BlogActivity } from './blog-activity.ts'
import type { Transcript } from './transcript.ts'

const [minuteMs, dayMs] = [60_000, 86_400_000]
/** Users may notice the failure for this long. */
const firstMinutesMs = settlingMs + minuteMs

interface Outage {
  readonly duration: string
  readonly nodes: readonly string[]
  /** The idle time before each round of activity. */
  readonly pausesMs: readonly number[]
  /** Whether only the wall clocks advance while the blog is idle, which costs no CPU time. */
  readonly skipsPauses: boolean
}

const outages: readonly Outage[] = [
  {
    duration: 'an hour',
    nodes: variants(1, ['n0', 'n1', 'n2', 'n3', 'n4']),
    pausesMs: isFullRun ? [0, 31 * minuteMs] : [50 * minuteMs],
    skipsPauses: !isFullRun,
  },
  { duration: 'a week', nodes: ['n2'], pausesMs: [dayMs, 2 * dayMs, 4 * dayMs], skipsPauses: true },
]

async function runBlog({ pausesMs, skipsPauses }: Outage, downNode?: string): Promise<Transcript> {
  shortenSettling()
  const cluster = await startCluster({ nodes: 5, servers: 2 })
  let skewMs = 0
  const idle = async (ms: number): Promise<void> => {
    if (!skipsPauses) return cluster.advance(ms)
    skewMs += ms
    for (const host of [...cluster.nodes, ...cluster.servers]) cluster.skewClock(host, skewMs)
    // A server ignores a jump of its clock until the nodes have confirmed it.
    await cluster.advance(5_000)
  }
  try {
    const activity = new BlogActivity(cluster)
    await activity.setUp()
    await cluster.advance(20_000)
    await (downNode === undefined ? cluster.advance(15_000) : cluster.kill(downNode))
    // One server has seen the node fail. The other has never reached it.
    await cluster.restart('s1')
    await (downNode === undefined ? idle(firstMinutesMs) : cluster.advance(firstMinutesMs))
    for (const pauseMs of pausesMs) {
      await idle(pauseMs)
      await activity.runRound()
    }
    return activity.transcript
  } finally {
    await cluster.stop()
  }
}

describe.each(variants(1, outages))('a blog on five nodes, for $duration', (outage) => {
  let healthy: Promise<Transcript> | undefined
  const runHealthy = () => (healthy ??= runBlog(outage))

  test('gives users the expected responses and emails while every node is up', async () => {
    expect((await runHealthy()).failures).toEqual([])
  })

  test.each(outage.nodes)(
    'gives users the same responses, emails and webhooks while %s is down',
    async (node) => {
      const expected = await runHealthy()
      const actual = await runBlog(outage, node)
      const report = actual.listDifferences(expected)
      if (report.length > 0) expect.fail(`- healthy, + ${node} down\n\n${report.join('\n\n')}`)
      expect(actual.failures).toEqual([])
    },
  )
})
