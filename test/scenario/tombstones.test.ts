/** Deletes while nodes are down: deleted values must not resurrect, and old tombstones must not hide new writes. */

import { afterEach, describe, expect, test } from 'vitest'

import { LabCluster } from '../support/lab-cluster.ts'
import { LabHistory } from '../support/lab-history.ts'
import { expectInvariants } from '../support/lab-invariants.ts'
import { SmallCluster, siblingTexts } from '../support/small-cluster.ts'

const nodes = ['a', 'b', 'c', 'd', 'e']

test('23 kv679_tombstone2: a new value survives when a node that missed the reap returns with its tombstone (N=3, delete mode 10 s)', async () => {
  const cluster = await SmallCluster.open({ nodes, deleteMode: 10_000 })
  const [by, , patsy] = cluster.preflist('k').map(({ node }) => node) as [string, string, string]
  let context
  for (const text of ['bob', 'phil', 'pete']) {
    context = await cluster.put('k', text, context, { by, dw: 3 })
  }
  await cluster.put('k', undefined, context, { by, dw: 3 })
  await cluster.get('k', { r: 3 })
  await cluster.settle()
  cluster.crash(patsy)
  cluster.clock.advance(15_000)
  await cluster.settle()
  const held = await Promise.all(cluster.preflist('k').map((vnode) => cluster.stored(vnode, 'k')))
  expect(held.map(siblingTexts).flat(), 'all others have reaped it').toEqual([])

  await cluster.put('k', 'jon', undefined, { by, dw: 3 })
  await cluster.restart(patsy)
  for (let read = 0; read < 5; read++) {
    expect((await cluster.get('k')).kind).toBe('found')
    await cluster.settle()
  }
  expect(siblingTexts(await cluster.converged('k'))).toContain('jon')
})

describe('25 verify_delete_onreplace, deletewithfailure (delete mode keep, N=3)', () => {
  let cluster: LabCluster
  afterEach(() => cluster.close())

  test('keys deleted while a node is being replaced or is down stay deleted, with three tombstones each', async () => {
    const [a, b, c, d, e] = ['a@lab', 'b@lab', 'c@lab', 'd@lab', 'e@lab'] as const
    cluster = await LabCluster.open({ deleteMode: 'keep', owners: [a, b, c, d] })
    const history = new LabHistory(cluster)
    const keys = Array.from({ length: 60 }, (_, n) => `key-${n}`)
    for (const key of keys) await history.put(0, key, 'v', undefined, { dw: 'all' })
    const deleteAt = async (nodesUp: readonly number[], some: readonly string[]): Promise<void> => {
      for (const [at, key] of some.entries()) {
        const n = nodesUp[at % nodesUp.length] ?? 0
        await history.delete(n, key, await history.read(n, key))
      }
    }
    cluster.reown([a, b, c, e])
    await deleteAt([0, 1, 2, 3, 4], keys.slice(0, 20))
    await expectInvariants(cluster, history)
    expect(cluster.ring().owners).not.toContain(d)
    await cluster.kill(1)
    await deleteAt([0, 2, 4], keys.slice(20, 40))
    await cluster.start(1)
    await expectInvariants(cluster, history)
    for (const [n, key] of keys.entries()) {
      const { texts } = await history.read(n % 5, key, { r: 'all' })
      expect(texts, key).toEqual(n < 40 ? [] : ['v'])
      expect(await cluster.replicas(key)).toHaveLength(3)
    }
  })
})

describe('57 tombstone reaping with a slow node', () => {
  const downtimes = [1_000, 2_000, 5_000, 60_000, 3_600_000]

  /** Whether a deleted key is resurrected by a fallback that was down during the delete. */
  async function isResurrected(deleteMode: 'keep' | number, downtimeMs: number): Promise<boolean> {
    const cluster = await SmallCluster.open({ nodes, deleteMode })
    const late = cluster.preflist('k')[2]!.node
    cluster.stop(late)
    const stored = await cluster.put('k', 'v', undefined, { dw: 3 })
    const fallback = cluster.preflist('k').find(({ role }) => role === 'fallback')!.node
    cluster.up(late)
    cluster.stop(fallback)
    await cluster.get('k', { r: 3 })
    await cluster.settle()
    await cluster.put('k', undefined, stored, { dw: 3 })
    await cluster.get('k', { r: 3 })
    await cluster.settle()
    cluster.clock.advance(downtimeMs)
    await cluster.settle()
    const converged = await cluster.converged('k')
    return siblingTexts(converged).includes('v')
  }

  const findResurrections = async (deleteMode: 'keep' | number): Promise<readonly number[]> => {
    const resurrections = []
    for (const downtimeMs of downtimes)
      if (await isResurrected(deleteMode, downtimeMs)) resurrections.push(downtimeMs)
    return resurrections
  }

  test('delete mode keep never resurrects a key, regardless of downtime', async () => {
    expect(await findResurrections('keep')).toEqual([])
  })

  test("Riak's default delete mode of 3 s resurrects keys if a fallback is down for longer", async () => {
    expect(await findResurrections(3_000)).toEqual([5_000, 60_000, 3_600_000])
  })
})
