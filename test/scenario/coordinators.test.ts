/** Coordinators that die, or seem to, in the middle of a write. */

import { expect, test } from 'vitest'
import { readCounterValue } from '../../src/embedded/datatype/data-values.ts'
import { SmallCluster, siblingTexts, type SmallClusterOptions } from '../support/small-cluster.ts'

/** Opens a cluster whose first coordinator stores writes but has its outgoing messages dropped. */
async function openWithMutedCoordinator(options: SmallClusterOptions) {
  const cluster = await SmallCluster.open({ nodes: ['a', 'b', 'c', 'd', 'e'], ...options })
  const preflist = cluster.preflist('k')
  const first = preflist[0]!
  const by = cluster.nodes.find((node) => preflist.every((entry) => entry.node !== node))!
  cluster.carry = ({ from }, deliver) => {
    if (from !== first.node) deliver()
  }
  const heal = (): void => {
    cluster.carry = (_, deliver) => deliver()
  }
  return { cluster, first, by, heal }
}

test('58 coordinator retry: a put moves to another coordinator after 3 s, and the value is stored once', async () => {
  const { cluster, first, by, heal } = await openWithMutedCoordinator({})
  const put = cluster.put('k', 'v', undefined, { by, dw: 2 })
  await cluster.settle()
  expect(siblingTexts(await cluster.stored(first, 'k'))).toEqual(['v'])
  cluster.clock.advance(3_000)
  const stored = await put
  heal()
  const converged = await cluster.converged('k')
  expect(siblingTexts(converged)).toEqual(['v'])
  expect(converged?.vclock.length, 'both coordinators are in the vector clock').toBeGreaterThan(
    stored.vclock.length,
  )
})

test('58 coordinator retry: a counter update times out instead of retrying, and is applied once', async () => {
  const { cluster, by, heal } = await openWithMutedCoordinator({ props: { datatype: 'counter' } })
  const update = cluster.count('k', 1, { by, dw: 2, timeoutMs: 10_000 })
  const rejection = expect(update).rejects.toThrow('timeout')
  await cluster.settle()
  cluster.clock.advance(10_000)
  await rejection
  heal()
  const converged = await cluster.converged('k')
  expect(readCounterValue(converged?.values ?? [], 'counter')).toBe(1n)
})
