/** Vector clock growth and wall clock skew. */

import { afterEach, describe, expect, test, vi } from 'vitest'
import { seededRandom } from '../../src/testing/simulator/world/seeded-random.ts'
import { expectAccounted, expectInvariants } from '../support/lab-invariants.ts'
import { LabCluster, waitOptions } from '../support/lab-cluster.ts'
import { LabHistory, type Attempt } from '../support/lab-history.ts'
import { SmallCluster, siblingTexts } from '../support/small-cluster.ts'

const nodes = ['a', 'b', 'c', 'd', 'e']

test('27 verify_vclock_prune: pruning bounds vector clocks and loses no acknowledged write while nodes fail (6 seeds)', async () => {
  const limit = 3
  const props = { small_vclock: limit, big_vclock: limit, young_vclock: 0, old_vclock: 1 }
  for (let seed = 1; seed <= 6; seed++) {
    const random = seededRandom(seed)
    const randomInt = (count: number): number => random.uint32() % count
    const cluster = await SmallCluster.open({ nodes, props })
    const attempts: Attempt[] = []
    for (let round = 0; round < 60; round++) {
      const downNode = nodes[randomInt(5)] ?? 'a'
      if (randomInt(3) === 0) cluster.stop(downNode)
      const by = cluster.preflist('k')[randomInt(3)]!.node
      const found = await cluster.get('k', { r: 2 })
      const context = found.kind === 'found' && randomInt(4) > 0 ? found.object : undefined
      const value = `v${round}`
      const acknowledged = await cluster.put('k', value, context, { by, dw: 2 })
      attempts.push({ key: 'k', text: value, replaces: siblingTexts(context), acknowledged })
      const coordinator = cluster.preflist('k').find(({ node }) => node === by)!
      expect((await cluster.stored(coordinator, 'k'))?.vclock.length).toBeLessThanOrEqual(limit)
      cluster.clock.advance(5_000)
      await cluster.settle()
      cluster.up(downNode)
    }
    expectAccounted(`k, seed ${seed}`, attempts, (await cluster.converged('k'))?.values ?? [])
  }
})

test.each([
  ['at most two siblings with dotted version vectors', true, 2],
  ['one sibling per write without dotted version vectors', false, 40],
])(
  '28 sibling_explosion: interleaved writes from two clients produce %s',
  async (_, dots, maxSiblings) => {
    const cluster = await SmallCluster.open({ nodes, props: { dvv_enabled: dots } })
    const [left, right] = cluster.preflist('k').map(({ node }) => node) as [string, string]
    const seen = new Map<string, Awaited<ReturnType<typeof cluster.put>>>()
    let siblings = 0
    for (let round = 0; round < 20; round++) {
      for (const by of [left, right]) {
        const value = `${by} ${round}`
        const stored = await cluster.put('k', value, seen.get(by), { by, dw: 3 })
        seen.set(by, stored)
        siblings = Math.max(siblings, stored.values.length)
      }
    }
    expect(siblings).toBe(maxSiblings)
    await cluster.converged('k')
  },
)

describe('56 wall clocks jump independently by up to an hour', () => {
  const hourMs = 3_600_000
  let cluster: LabCluster
  afterEach(() => cluster.close())

  test('no acknowledged write is lost', async () => {
    cluster = await LabCluster.open()
    const history = new LabHistory(cluster)
    const random = seededRandom(56)
    const randomInt = (count: number): number => random.uint32() % count
    for (let round = 0; round < 200; round++) {
      const [n, key] = [randomInt(5), `key-${randomInt(10)}`]
      cluster.clockSkewMs.set(cluster.names[randomInt(5)] ?? '', randomInt(2 * hourMs) - hourMs)
      const seen = randomInt(4) === 0 ? undefined : await history.read(n, key)
      if (seen?.vclock !== undefined && randomInt(8) === 0) await history.delete(n, key, seen)
      else await history.put(n, key, `v${round}`, seen)
    }
    await expectInvariants(cluster, history)
  })

  test('with allow_mult off, a node with a slow clock loses a concurrent write but not a causally later one', async () => {
    cluster = await LabCluster.open({ props: { allow_mult: false } })
    const history = new LabHistory(cluster)
    const all = { dw: 'all' } as const
    await history.put(0, 'k', 'first', undefined, all)
    cluster.clockSkewMs.set('b@lab', -hourMs)
    await history.put(1, 'k', 'second, blind', undefined, all)
    const seen = await history.read(2, 'k')
    expect(seen.texts).toEqual(['first'])
    await history.put(1, 'k', 'third', seen, all)
    await vi.waitFor(async () => {
      expect((await history.read(2, 'k', { r: 'all' })).texts).toEqual(['third'])
    }, waitOptions)
    await expectInvariants(cluster)
  })
})
