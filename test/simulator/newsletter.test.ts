/** Newsletters during faults: each post reaches every subscriber once, and nobody who had unsubscribed. */

import { describe, expect, onTestFinished, test } from 'vitest'

import { hashEmail } from '../../buckets/subscribers/reader.ts'
import { createFaults } from '../../src/testing/faults.ts'
import { World } from '../../src/testing/simulator/world/world.ts'
import { TimeDriver } from '../../src/testing/time-driver.ts'
import { isFullRun, variants } from '../support/rounds.ts'
import { exposeBlog } from '../support/start-cluster.ts'

const minuteMs = 60_000
/** One poll, and the time to send. */
const promptlyMs = 70_000

/** Starts two servers, of which `s0` holds the lease. On a poor ring, half of the keys have two primaries on one node. */
async function startNewsletter(nodes: number, seed: number, poorRing = nodes === 3) {
  const topology = { seed, nodes, servers: 2, ringSize: 16, poorRing }
  const world = new World(topology, () => ({ write: () => undefined }))
  const time = new TimeDriver(world.scheduler)
  onTestFinished(() => time.stop(new Error('finished')))
  const run = <T>(work: () => Promise<T>) => time.call(() => 'the cluster', work)
  await run(() => world.start())
  const faults = createFaults(world, time)
  const sender = exposeBlog(world.server(0), time)
  const other = exposeBlog(world.server(1), time)
  const subscribed = Array.from({ length: 24 }, (_, n) => `r${n}-${seed}@example.org`)
  for (const email of subscribed)
    await sender.blog.subscribers.importOne({ email, state: 'each', createdMs: undefined })
  await faults.kill('s1')
  await sender.blog.newsletter.setEnabled(true, 'ada')
  await time.sleep(minuteMs)
  await faults.restart('s1')

  const expected: string[] = []
  const listSent = () => world.services.emails.map(({ subject, to }) => `${subject}: ${to}`)
  return {
    ...faults,
    advance: (ms: number) => time.sleep(ms),
    /** Applies to the nodes that are running. */
    setHandoff: (outbound: boolean) =>
      run(() =>
        world.cluster.members
          .find(({ host }) => host.isRunning)!
          .riak!.healing.handoffSettings({ outbound }),
      ),
    /** Through `s1`. */
    async unsubscribe(count: number) {
      for (const email of subscribed.splice(0, count))
        await other.blog.subscribers.choose(hashEmail(email), 'left', '')
    },
    async publish(title: string, delayMs = 0) {
      const dueMs = world.server(0).host.wallClockMs + delayMs
      await sender.createPost({ title, body: 'Text.', publishedAt: new Date(dueMs).toISOString() })
      expected.push(...subscribed.map((email) => `${title}: ${email}`))
    },
    /** Compares all emails so far. */
    async expectDelivery(withinMs: number) {
      for (let ms = 0; ms < withinMs && listSent().length < expected.length; ms += 5_000)
        await time.sleep(5_000)
      expect(listSent().sort()).toEqual(expected.toSorted())
    },
  }
}

test('the newsletter waits if only the link between two nodes fails, with a server at each end', async () => {
  const blog = await startNewsletter(3, 3)
  // Riak hands off only idle fallbacks.
  await blog.setHandoff(false)
  await blog.partition(['s0'], ['n1', 'n2'])
  await blog.partition(['s1'], ['n0', 'n2'])
  // These two have all primaries of `ring/trouble`.
  await blog.partition(['n0'], ['n1'])
  await blog.unsubscribe(12)
  await blog.publish('Link')
  await blog.advance(6 * minuteMs)
  await blog.heal()
  await blog.setHandoff(true)
  await blog.expectDelivery(6 * minuteMs)
})

// With seed 3, the first node to fail has two primaries of the unsubscribe that was acknowledged just before.
describe.each(variants(1, [3, 1, 2]))('with seed %i, the newsletter', (seed) => {
  const failing = `n${seed % 3}`

  test('is sent five minutes after one of three nodes fails, and promptly from then on', async () => {
    const blog = await startNewsletter(3, seed)
    await blog.unsubscribe(3)
    await blog.kill(failing)
    await blog.unsubscribe(3)
    await blog.publish('Failure')
    await blog.expectDelivery(5 * minuteMs + 10_000)

    await blog.unsubscribe(3)
    await blog.publish('Outage')
    await blog.expectDelivery(promptlyMs)

    await blog.setHandoff(false)
    await blog.unsubscribe(6)
    await blog.restart(failing)
    await blog.publish('Return')
    await blog.expectDelivery(promptlyMs)
  })

  test('is sent promptly during growth and after restarts in turn', async () => {
    const blog = await startNewsletter(3, seed)
    for (const title of ['Four nodes', 'Five nodes']) {
      await Promise.all([blog.join(), blog.unsubscribe(2)])
      await blog.publish(title)
      await blog.expectDelivery(promptlyMs)
    }
    for (const node of ['n0', 'n1', 'n2', 'n3', 'n4']) {
      await blog.setHandoff(false)
      await blog.kill(node)
      await blog.unsubscribe(3)
      await blog.restart(node)
    }
    await blog.publish('Restarted')
    await blog.expectDelivery(promptlyMs)
  })

  test('is sent promptly with one of five nodes down', async () => {
    const blog = await startNewsletter(5, seed)
    await blog.kill(failing)
    await blog.unsubscribe(6)
    await blog.publish('Outage')
    await blog.expectDelivery(promptlyMs)
  })

  test.each(
    variants(1, [
      { observer: 'only another server', side: ['s1', 'n4'] },
      { observer: 'the sender', side: ['s1', 'n3', 'n4'] },
    ]),
  )('waits for unsubscribes on fallbacks if $observer saw several nodes down', async ({ side }) => {
    const blog = await startNewsletter(5, seed)
    await blog.setHandoff(false)
    await blog.partition(side)
    await blog.unsubscribe(18)
    await blog.heal()
    // Servers read each other's reports once a minute.
    await blog.advance(minuteMs)
    await blog.publish('Healed')
    await blog.advance(promptlyMs)
    await blog.setHandoff(true)
    await blog.expectDelivery(4 * minuteMs)
  })

  // In CI, `unit/store/mail-quorum.test.ts` covers the rules behind the remaining tests.
  test.runIf(isFullRun)('waits if a second node fails before handoff to the first', async () => {
    const blog = await startNewsletter(3, seed)
    const second = `n${(seed + 1) % 3}`
    await blog.setHandoff(false)
    await blog.kill(failing)
    await blog.unsubscribe(18)
    await Promise.all([blog.restart(failing), blog.advance(9_000).then(() => blog.kill(second))])
    await blog.publish('Second failure')
    await blog.advance(2 * minuteMs)
    await blog.setHandoff(true)
    await blog.expectDelivery(4 * minuteMs)
  })

  test.runIf(isFullRun).each([
    { nodes: 2, sides: [['s1', 'n0']] },
    // On this ring, `n0` can serve index queries alone, so only the lack of evidence stops its server.
    { nodes: 3, sides: [['s1', 'n0']], poorRing: false },
    { nodes: 3, sides: [['s0', failing]] },
    { nodes: 3, sides: [[failing], ['n0', 'n1', 'n2'].filter((node) => node !== failing)] },
    {
      nodes: 3,
      sides: [
        ['s0', failing],
        ['s1', `n${(seed + 1) % 3}`],
      ],
    },
  ])(
    'is sent once while $nodes nodes are partitioned at $sides',
    async ({ nodes, sides, poorRing }) => {
      const blog = await startNewsletter(nodes, seed, poorRing)
      await blog.unsubscribe(3)
      await blog.publish('Scheduled', minuteMs)
      await blog.partition(...sides)
      await blog.advance(8 * minuteMs)
      await blog.heal()
      await blog.advance(7 * minuteMs)
      await blog.expectDelivery(0)
    },
  )
})
