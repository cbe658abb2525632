/** The cost of background work on a healthy cluster does not grow with servers or webhooks. */

import { expect, test } from 'vitest'

import { World } from '../../src/simulator/world/world.ts'
import { TimeDriver } from '../../src/testing/time-driver.ts'
import { countRequests } from '../support/count-requests.ts'

const by = 'ann'
const published = { status: 'published', publishedAt: '2020-01-01T00:00:00Z' } as const

/** @returns the coverage queries of one minute without writes, in which every server has readers. */
function countQueries(servers: number, webhooks: number): Promise<number> {
  const world = new World({ seed: 1, nodes: 3, servers, ringSize: 8 }, () => ({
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

  const measure = async (): Promise<number> => {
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
    await serve(30_000)
    const { coverage } = await count(() => serve(60_000))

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
    return coverage
  }
  return time.call(() => 'the measurement', measure).finally(stop)
}

test('eight servers with five webhooks make at most 1.5 times the coverage queries of one with one', async () => {
  const few = await countQueries(1, 1)
  expect(few).toBeGreaterThan(0)
  expect(await countQueries(8, 5)).toBeLessThanOrEqual(1.5 * few)
})
