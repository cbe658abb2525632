/** Scenario 11: nodes die while partitions change their owner. */

import { setTimeout as pause } from 'node:timers/promises'

import { afterEach, expect, test, vi } from 'vitest'

import { LabCluster, waitOptions } from '../support/lab-cluster.ts'
import { LabHistory } from '../support/lab-history.ts'
import { expectInvariants } from '../support/lab-invariants.ts'

const keys = Array.from({ length: 60 }, (_, n) => `key-${n}`)
let cluster: LabCluster
let isWriting = false
afterEach(async () => {
  isWriting = false
  await cluster.close()
})

/** Waits until `count` nodes own partitions and no transfer is pending. */
const waitForOwners = (count: number): Promise<void> =>
  vi.waitFor(() => {
    expect(new Set(cluster.ring().owners).size).toBe(count)
    expect(cluster.running().flatMap(({ node }) => node.membership.transfers())).toEqual([])
  }, waitOptions)

test('11: killing the joining node and a sender during handoff loses no writes and resurrects no overwritten values', async () => {
  cluster = await LabCluster.alone({ timers: { handoffConcurrency: 1 } })
  await cluster.join(0, 1, 2, 3)
  await cluster.makeType()
  await waitForOwners(4)
  const history = new LabHistory(cluster)
  isWriting = true
  const client = async (n: number): Promise<void> => {
    for (let round = 0; isWriting; round++) {
      // Throttle to a realistic request rate.
      await pause(10)
      const key = keys[(n + 3 * round) % keys.length] ?? ''
      // A request involving a dead node times out, and its write may or may not be applied.
      const shortTimeout = { timeoutMs: 2_000 }
      const seen = await history.read(n, key, shortTimeout).catch(() => undefined)
      if (seen)
        await history.put(n, key, `${n} ${round}`, seen, shortTimeout).catch(() => undefined)
    }
  }
  const clients = Promise.all([0, 2].map(client))
  expect(await cluster.at(4).node.membership.join('a@lab')).toBe('done')
  await cluster.commit(0)
  await cluster.kill(4)
  await cluster.start(4)
  await vi.waitFor(async () => {
    expect(await cluster.at(4).disk.objects()).not.toEqual([])
  }, waitOptions)
  await cluster.kill(4)
  await cluster.kill(1)
  await cluster.start(1)
  await cluster.start(4)
  isWriting = false
  await clients
  await waitForOwners(5)
  await expectInvariants(cluster, history)
  for (const key of keys) {
    const { texts } = await history.read(4, key, { r: 'all' })
    const replaced = history.attempts
      .filter((attempt) => attempt.key === key && attempt.acknowledged !== undefined)
      .flatMap(({ replaces }) => replaces)
    expect(texts.filter((each) => replaced.includes(each))).toEqual([])
  }
})
