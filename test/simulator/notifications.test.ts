/** What sitemaps, emails and webhooks report after faults, on a simulated cluster. */

import { expect, onTestFinished, test } from 'vitest'

import { startCluster, type TestCluster } from '../support/start-cluster.ts'
import { settlingMs, shortenSettling } from './settling.ts'

const [minuteMs, hourMs] = [60_000, 3_600_000]

async function setUp(nodes: number) {
  const cluster = await startCluster({ nodes, servers: 2 })
  onTestFinished(() => cluster.stop())
  const [a, b] = cluster.servers
  // Without a tag catalog, an unsettled cluster cannot confirm that there are no tags.
  const post = await a.createPost({ title: 'Old', body: 'Text.', tags: ['boats'] })
  await cluster.advance(5_000)
  return { cluster, a, b, post }
}

/** Lets wall time pass on every host without simulating it. */
function skipTime(cluster: TestCluster<2>, ms: number): void {
  for (const host of [...cluster.servers, ...cluster.nodes]) cluster.skewClock(host, ms)
}

test('a site without static pages serves its sitemap while a node is down', async () => {
  const { cluster, b } = await setUp(4)
  await cluster.kill('n3')
  await cluster.advance(minuteMs)
  expect((await b.blog.health()).isSettled).toBe(false)
  const response = await b.fetch('/sitemap-site.xml')
  expect(response.status).toBe(200)
  expect(await response.text()).toContain('/tags/boats')
})

test('a post from the minority side of a long partition reaches each subscriber once', async () => {
  shortenSettling()
  const { cluster, a, b } = await setUp(5)
  const emails = ['ana@example.org', 'ben@example.org']
  for (const email of emails)
    await a.blog.subscribers.importOne({ email, state: 'each', createdMs: undefined })
  await a.blog.newsletter.setEnabled(true, 'ana')
  await cluster.partition([a, 'n3', 'n4'], [b, 'n0', 'n1', 'n2'])
  const minority = await a.createPost({ title: 'Minority', body: 'Text.' })
  await cluster.advance(2 * minuteMs)
  await b.createPost({ title: 'Majority', body: 'Text.' })
  await cluster.advance(2 * minuteMs)
  skipTime(cluster, hourMs)
  await cluster.waitFor(() => cluster.emails.length === 2, 5 * minuteMs)
  await cluster.heal()
  await cluster.waitFor(() => cluster.emails.length >= 4, 15 * minuteMs)
  await cluster.advance(2 * minuteMs)
  expect(cluster.emails.map(({ subject, to }) => `${subject} ${to}`).sort()).toEqual(
    ['Majority', 'Minority'].flatMap((subject) => emails.map((to) => `${subject} ${to}`)),
  )
  expect(await b.blog.deliveries.read(minority.id)).toEqual({ sent: 2, pending: 0, failed: 0 })
})

test('a comment from the minority side of a week-long partition is emailed to a moderator once', async () => {
  shortenSettling()
  const { cluster, a, b, post } = await setUp(5)
  const password = 'a long and unusual password'
  await a.blog.authors.add(
    { name: 'ana', role: 'admin', email: 'ana@example.org', password },
    'ana',
  )
  await cluster.advance(2 * minuteMs)
  await cluster.partition([a, 'n3', 'n4'], [b, 'n0', 'n1', 'n2'])
  // As from the comment form, since either side may lack a replica of the post.
  const held = { verdict: 'pending', postIsKnown: true } as const
  await a.blog.comments.add(post.id, { author: 'Mia', body: 'Minority' }, held)
  await cluster.advance(minuteMs)
  skipTime(cluster, 7 * 24 * hourMs)
  await b.blog.comments.add(post.id, { author: 'Max', body: 'Majority' }, held)
  const listQuotes = () => cluster.emails.flatMap(({ text }) => text.match(/(?<=^> ).*/gm) ?? [])
  await cluster.waitFor(() => listQuotes().includes('Majority'), 10 * minuteMs)
  await cluster.heal()
  await cluster.waitFor(() => listQuotes().includes('Minority'), 20 * minuteMs)
  await cluster.advance(2 * minuteMs)
  expect(listQuotes()).toEqual(['Majority', 'Minority'])
  for (const { blog } of [a, b]) expect(await blog.moderatorEmails.unsent()).toEqual([])
})

test('an outage and a join cause one resync, and repeat each webhook event once unless repeats are off', async () => {
  shortenSettling()
  const { cluster, a } = await setUp(4)
  const url = 'https://hooks.example.org'
  const received = cluster.receiveWebhooks(url)
  await a.blog.webhooks.create({ url })
  const withoutRepeats = cluster.receiveWebhooks(`${url}/once`)
  await a.blog.webhooks.create({ url: `${url}/once`, repeats: false })
  await cluster.advance(10_000)
  await cluster.kill('n3')
  await cluster.advance(0.4 * settlingMs)
  const posts = 5
  // The current time could be a whole second, and the feed repeats such a post as scheduled.
  const publishedAt = '2026-01-01T00:00:00Z'
  for (let n = 0; n < posts; n++) await a.createPost({ title: `Post ${n}`, publishedAt })
  await cluster.waitFor(() => received.length >= posts, 2 * minuteMs)
  await cluster.restart('n3')
  await cluster.advance(0.4 * settlingMs)
  await cluster.join()
  await cluster.settle()
  await cluster.advance(2 * minuteMs)

  const resyncs = received.filter(({ body }) => body.includes('site.resync'))
  const ids = received
    .filter((each) => !resyncs.includes(each))
    .map(({ headers }) => headers['webhook-id'])
  const counts = [...new Set(ids)].map((id) => ids.filter((each) => each === id).length)
  expect(counts).toEqual(Array.from({ length: posts }, () => 2))
  expect(resyncs).toHaveLength(1)
  expect(withoutRepeats.map(({ body }) => (JSON.parse(body) as { type: string }).type)).toEqual([
    ...Array.from({ length: posts }, () => 'post.created'),
    'site.resync',
  ])
})
