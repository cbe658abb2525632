/** The shortened wait after a fault (RINGPOST_TEST_SETTLE_SECONDS) must never apply to real Riak, here a stub. */

import { expect, onTestFinished, test } from 'vitest'
import { startRiak } from '../../../src/embedded/testing/index.ts'
import { openStore } from '../../../src/index.ts'
import { ClusterState } from '../../../src/store/objects/cluster-state.ts'
import { fakeClock } from '../../support/fake-clock.ts'
import { connect, stub } from '../../support/riak-client.ts'

const options = { testSettleMs: 10_000, mayStartDown: true }
const reason = 'RINGPOST_TEST_SETTLE_SECONDS (testSettleSeconds) is unsafe on real Riak'

async function startEmbedded() {
  const riak = await startRiak({ ringSize: 8 })
  onTestFinished(() => riak.stop())
  return { riak, address: `127.0.0.1:${riak.pbPort}` }
}

test('an embedded cluster settles after the shortened wait', async () => {
  const riak = await connect([(await startEmbedded()).address], options)
  const clock = fakeClock()
  const cluster = new ClusterState({ riak, clock, isSingleNode: false })
  cluster.record({ kind: 'failed' })
  clock.advance(9_999)
  expect(cluster.isSettled()).toBe(false)
  clock.advance(1)
  expect(cluster.isSettled()).toBe(true)
})

test('connecting with a shortened wait fails if any node is real', async () => {
  const real = await stub()
  const { address } = await startEmbedded()
  await expect(connect([real.address], { testSettleMs: 10_000 })).rejects.toThrow(reason)
  await expect(connect([real.address], options)).rejects.toThrow(reason)
  await expect(connect([address, real.address], options)).rejects.toThrow(real.address)
  expect(real.requests).toEqual([])
})

test('openStore rejects testSettleSeconds on a real node, and outside its range', async () => {
  const nodes = [(await stub()).address]
  await expect(openStore({ nodes, testSettleSeconds: 10 })).rejects.toThrow(reason)
  for (const testSettleSeconds of [9, 301])
    await expect(openStore({ nodes, testSettleSeconds })).rejects.toMatchObject({
      code: 'BLOG_INVALID_INPUT',
    })
})

test.each(['was down at the start', 'replaces an embedded node'])(
  'with a shortened wait, a real node that %s gets no requests',
  async (situation) => {
    const { riak, address } = await startEmbedded()
    if (situation === 'was down at the start') await riak.stop()
    const client = await connect([address], options)
    await riak.stop()
    const real = await stub(riak.pbPort)
    await expect
      .poll(() => client.health().nodes?.[0]?.reason, { timeout: 10_000 })
      .toContain(reason)
    await expect(client.get({ type: 'posts', bucket: 'blog', key: 'k' })).rejects.toThrow(reason)
    expect(real.requests).toEqual([])
  },
)
