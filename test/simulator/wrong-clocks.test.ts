/** A server or node whose clock is wrong by days, on a simulated cluster. */

import { describe, expect, onTestFinished, test } from 'vitest'

import { startCluster } from '../support/start-cluster.ts'

const [minuteMs, dayMs] = [60_000, 86_400_000]

async function setUp(nodes: number) {
  const warnings: string[] = []
  const cluster = await startCluster({
    nodes,
    servers: 2,
    log({ level, event }) {
      if (level === 'warn') warnings.push(event)
    },
  })
  onTestFinished(() => cluster.stop())
  const [a, b] = cluster.servers
  const reader = { email: 'ana@example.org', state: 'each', createdMs: undefined } as const
  await a.blog.subscribers.importOne(reader)
  await a.blog.newsletter.setEnabled(true, 'ana')
  await cluster.advance(5_000)
  return { cluster, a, b, warnings }
}

test('a server whose clock is ahead sends no scheduled post early, and reports it', async () => {
  const { cluster, a, b, warnings } = await setUp(1)
  const { updatedAt } = await a.createPost({ title: 'Draft', status: 'draft' })
  const publishedAt = new Date(Date.parse(updatedAt) + dayMs).toISOString()
  await a.createPost({ title: 'Embargoed', body: 'Text.', publishedAt })
  const findState = () =>
    b.blog.jobRunner.statuses().find(({ name }) => name === 'email-newsletter')?.state
  cluster.skewClock(b, 3 * dayMs)
  await cluster.advance(3 * minuteMs)
  expect(cluster.emails).toEqual([])
  expect(findState()).toBe('paused')
  expect(warnings.filter((event) => event.includes('clock is ahead of'))).toHaveLength(1)
  const headers = { authorization: 'Bearer simulated' }
  expect(await (await b.fetch('/metrics', { headers })).text()).toMatch(
    /^ringpost_clock_skew_seconds 259\d{3}\b/m,
  )
  cluster.skewClock(b, 0)
  await cluster.waitFor(() => findState() !== 'paused', 2 * minuteMs)
})

test.each([3, -3])(
  'a post saved by a server that is off by %i days has the correct date',
  async (days) => {
    const { cluster, a, b } = await setUp(3)
    cluster.skewClock(b, days * dayMs)
    const posts = [await b.createPost({ title: 'One' }), await a.createPost({ title: 'Two' })]
    const [first = NaN, second = NaN] = posts.map(({ publishedAt }) =>
      Date.parse(publishedAt ?? ''),
    )
    expect(Math.abs(second - first)).toBeLessThan(minuteMs)
  },
)

test('a minority of nodes with a wrong clock does not stop email', async () => {
  const { cluster, a, b, warnings } = await setUp(3)
  cluster.skewClock('n0', -3 * dayMs)
  // A server measures the clocks when it starts.
  for (const server of [a, b]) await cluster.restart(server)
  await a.createPost({ title: 'News', body: 'Text.' })
  await cluster.waitFor(() => cluster.emails.length === 1, 10 * minuteMs)
  expect(warnings.filter((event) => event.includes('system clock'))).toEqual([])
})

describe('a server that reaches only one node dates a post correctly', () => {
  async function expectCorrectDate({ a, b }: Awaited<ReturnType<typeof setUp>>) {
    const isolated = await b.createPost({ title: 'One' })
    const other = await a.createPost({ title: 'Two' })
    const errorMs = Date.parse(isolated.publishedAt ?? '') - Date.parse(other.publishedAt ?? '')
    expect(Math.abs(errorMs)).toBeLessThan(minuteMs)
  }

  test.each([
    ['its own', 3],
    ['its own', -3],
    ["the node's", 3],
    ["the node's", -3],
  ])('after restarts with %s clock off by %i days', async (owner, days) => {
    const hosts = await setUp(3)
    const { cluster, b } = hosts
    await cluster.partition([b, 'n0'])
    cluster.skewClock(owner === 'its own' ? b : 'n0', days * dayMs)
    // The second process reads the probes that the first one wrote.
    for (let restarts = 0; restarts < 2; restarts++) {
      await cluster.restart(b)
      await cluster.advance(20_000)
    }
    await expectCorrectDate(hosts)
  })

  test('if it started with a wrong clock before the partition', async () => {
    const hosts = await setUp(3)
    const { cluster, b } = hosts
    cluster.skewClock(b, 3 * dayMs)
    await cluster.restart(b)
    await cluster.advance(5_000)
    await cluster.partition([b, 'n0'])
    await cluster.advance(2 * minuteMs)
    await expectCorrectDate(hosts)
  })
})
