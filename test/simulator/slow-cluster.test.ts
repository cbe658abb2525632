/** A slow cluster is not sent more requests, and a frozen node does not delay writes. */

import { expect, test } from 'vitest'

import { World } from '../../src/testing/simulator/world/world.ts'
import { TimeDriver } from '../../src/testing/time-driver.ts'
import { countRequests } from '../support/count-requests.ts'

const by = 'ann'
const authors = 4

interface Fixture {
  readonly world: World
  /** Each author saves a post of their own this many times. @returns the duration of each save in ms. */
  readonly edit: (times: number) => Promise<number[]>
  readonly count: ReturnType<typeof countRequests>
}

function simulate(nodes: number, scenario: (fixture: Fixture) => Promise<void>): Promise<void> {
  const world = new World({ seed: 1, nodes, servers: 1, ringSize: 16 }, () => ({
    write: () => undefined,
  }))
  const count = countRequests(world, (request) => /^(?:posts|revisions)\//.test(request))
  const time = new TimeDriver(world.scheduler)
  const run = async (): Promise<void> => {
    await world.start()
    const { blog } = world.server(0)
    // Background reads grow with the elapsed time, which differs between the runs that are compared.
    await blog.sweeper.stop()
    const ids: string[] = []
    for (let n = 0; n < authors; n++)
      ids.push((await blog.posts.create({ title: `Post ${n}` }, { by })).post.id)
    let version = 0
    const edit = async (times: number): Promise<number[]> => {
      const durations: number[] = []
      const save = async (id: string): Promise<void> => {
        for (let n = 0; n < times; n++) {
          const [body, startedMs] = [`Version ${++version}`, world.scheduler.nowMs]
          const saved = await blog.posts.save(id, { body }, { by, ifMatch: '*', mode: 'change' })
          expect(saved?.post.body).toBe(body)
          durations.push(world.scheduler.nowMs - startedMs)
        }
      }
      await Promise.all(ids.map(save))
      return durations
    }
    await scenario({ world, edit, count })
  }
  return time.call(() => 'the scenario', run).finally(() => time.stop(new Error('finished')))
}

test('while all nodes are slow, saves succeed with at most a tenth more requests', () =>
  simulate(3, async ({ world, edit, count }) => {
    const countEdits = async (times: number): Promise<number> => {
      const { gets, puts } = await count(() => edit(times))
      return gets + puts
    }
    const perRound = await countEdits(1)
    // A put then takes about two seconds.
    for (const node of world.cluster.names) world.network.delayMessages(node, '*', 700)
    // Until the first slow responses arrive, this looks like a failed node.
    expect(await countEdits(2)).toBeLessThanOrEqual(3 * 2 * perRound)
    expect(await countEdits(15)).toBeLessThanOrEqual(1.1 * 15 * perRound)
  }))

test.each([3, 5])('no save takes 1.5 s while one of %i nodes is frozen', (nodes) =>
  simulate(nodes, async ({ world, edit }) => {
    await edit(5)
    world.cluster.members[1]!.host.pause()
    const durations = await edit(25)
    // Several requests of one save can each reach the frozen node. Without hedging, one put alone would wait 3 s.
    expect(Math.max(...durations)).toBeLessThan(1_500)
  }),
)
