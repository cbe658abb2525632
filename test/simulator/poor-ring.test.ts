import { expect, onTestFinished, test } from 'vitest'

import { selectRuns } from '../../src/testing/simulator/cli/select-runs.ts'
import { planSchema } from '../../src/testing/simulator/model/plan.ts'
import { poorClaim } from '../../src/testing/simulator/world/poor-claim.ts'
import { World } from '../../src/testing/simulator/world/world.ts'
import { TimeDriver } from '../../src/testing/time-driver.ts'
import { threeNodeOwners } from '../support/fake-ring.ts'

test('the poor ring of 64 partitions equals Riak’s default claim on three nodes', () => {
  const owners = Array<string>(64).fill('1')
  expect(poorClaim({ owners, members: ['1', '2', '3'] })).toEqual(threeNodeOwners.v2)
})

test.each([
  { poorRing: false, repeating: 2 },
  { poorRing: true, repeating: 8 },
])(
  '$repeating of 16 simulated preflists have two replicas on one node if poorRing is $poorRing',
  async ({ poorRing, repeating }) => {
    const topology = { seed: 1, nodes: 3, servers: 0, ringSize: 16, poorRing }
    const world = new World(topology, () => ({ write: () => undefined }))
    const time = new TimeDriver(world.scheduler)
    onTestFinished(() => time.stop(new Error('finished')))
    await time.call(
      () => 'the start',
      () => world.start(),
    )
    const { owners } = world.cluster.members[0]!.riak!.membership.state()
    const preflists = owners.map((_, at) => new Set([...owners, ...owners].slice(at, at + 3)))
    expect(preflists.filter(({ size }) => size < 3)).toHaveLength(repeating)
  },
)

test('--poor-ring selects three nodes, and is part of the saved plan and the replay command', async () => {
  const [createRun] = await selectRuns({ seed: 2, poorRing: true })
  const { plan, args } = createRun!()
  expect(planSchema.parse(plan)).toMatchObject({ nodes: 3, poorRing: true })
  expect(args).toContain('--poor-ring')
  await expect(selectRuns({ nodes: 5, poorRing: true })).rejects.toThrow('needs 3 nodes')
})
