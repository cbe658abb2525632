/** The cost of background work does not grow with servers or webhooks, or while one node is down. */

import { expect, test } from 'vitest'

import { limits } from '../../src/common/limits.ts'
import { smallestRingSize } from '../../src/testing/simulator/world/ring-size.ts'
import { World } from '../../src/testing/simulator/world/world.ts'
import { TimeDriver } from '../../src/testing/time-driver.ts'
import { countRequests, type RequestCounts } from '../support/count-requests.ts'
import { overrideLimits } from '../support/limits.ts'
import { rounds } from '../support/rounds.ts'

const by = 'ann'
const published = { status: 'published', publishedAt: '2020-01-01T00:00:00Z' } as const

/** @returns the requests of one minute without writes, in which every server has readers. */
function measureMinute(options: {
  servers: number
  webhooks: number
  nodes?: number
  isNodeDown?: boolean
}): Promise<RequestCounts> {
  const { servers, webhooks, nodes = 3, isNodeDown = false } = options
  const world = new World({ seed: 1, nodes, servers, ringSize: smallestRingSize(nodes) }, () => ({
    write: () => undefined,
  }))
  const count = countRequests(world)
  const time = new TimeDriver(world.scheduler)
  const stop = (): void => time.stop(new Error('the measurement has finished'))
  const readEverywhere = (): Promise<string[]> =>
    Promise.all(world.servers.map(async (server) => (await server.fetch('/archive', {}))[1]))
  const serve = async (ms: number): Promise<void> => {
    for (let leftMs = ms; leftMs > 0; leftMs -= 10_000) {
      await readEverywhere()
      await world.scheduler.sleep(10_000)
    }
  }

  const measure = async (): Promise<RequestCounts> => {
    await world.start()
    const { blog } = world.server(0)
    await blog.changeSettings({ title: 'Harbour' }, by)
    const { post } = await blog.posts.create({ title: 'Boats', ...published }, { by })
    const received = new Set<string>()
    for (let n = 0; n < webhooks; n++) {
      const url = `https://receiver.example.com/${n}`
      world.services.webhookReceivers.set(url, ({ body }) => {
        if (body.includes(post.id)) received.add(url)
        return Promise.resolve(200)
      })
      await blog.webhooks.create({ url, includePrivate: n % 2 === 1 })
    }
    if (isNodeDown) {
      world.cluster.members[0]!.host.crash()
      await world.scheduler.sleep(world.failureDetectionMs + limits.unsettledMs)
    }
    await serve(30_000)
    const counts = await count(() => serve(60_000))

    // The saving must not come from missing changes.
    const countShown = async () =>
      (await readEverywhere()).filter((page) => page.includes('Boats')).length
    expect(await countShown()).toBe(servers)
    received.clear()
    const edit = { ifMatch: '*', mode: 'change', by } as const
    await world.server(servers - 1).blog.posts.save(post.id, { status: 'draft' }, edit)
    await world.scheduler.sleep(1_300)
    expect(await countShown()).toBe(0)
    await world.scheduler.sleep(5_000)
    expect(received.size).toBe(webhooks)
    return counts
  }
  return time.call(() => 'the measurement', measure).finally(stop)
}

test('several servers with several webhooks make at most 1.5 times the coverage queries of one with one', async () => {
  const few = await measureMinute({ servers: 1, webhooks: 1 })
  const many = await measureMinute({ servers: rounds(4, 8), webhooks: rounds(4, 5) })
  expect(few.coverage).toBeGreaterThan(0)
  expect(many.coverage).toBeLessThanOrEqual(1.5 * few.coverage)
})

test('with one of five nodes down, several servers make at most 1.5 times the requests of a healthy cluster', async () => {
  overrideLimits({ unsettledMs: 20_000 })
  const topology = { nodes: 5, servers: rounds(2, 3), webhooks: 1 }
  const healthy = await measureMinute(topology)
  const outage = await measureMinute({ ...topology, isNodeDown: true })
  for (const kind of ['coverage', 'gets', 'puts'] as const)
    expect(outage[kind] / healthy[kind], kind).toBeLessThanOrEqual(1.5)
})
