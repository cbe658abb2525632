/** Network partitions between nodes, with clients writing on every side. */

import { afterEach, expect, test, vi } from 'vitest'
import { readCounterValue } from '../../src/embedded/datatype/data-values.ts'
import { seededRandom } from '../../src/testing/simulator/world/seeded-random.ts'
import { LabCluster, labBucket } from '../support/lab-cluster.ts'
import { LabHistory } from '../support/lab-history.ts'
import { expectInvariants } from '../support/lab-invariants.ts'
import { bytes } from '../support/open-embedded.ts'

vi.setConfig({ testTimeout: 60_000 })
let cluster: LabCluster
afterEach(() => cluster.close())

test('52 Jepsen counter: under partitions and kills, acknowledged increments apply exactly once and others at most once', async () => {
  cluster = await LabCluster.open({ props: { datatype: 'counter', allow_mult: true } })
  const key = bytes('k')
  let acknowledged = 0
  let indeterminate = 0
  let isOver = false
  let killed: number | undefined
  const op = { form: 'counter', by: 1n } as const
  const client = async (home: number): Promise<void> => {
    while (!isOver) {
      const { node } = cluster.at(home === killed ? (home + 1) % 5 : home)
      await node.update(labBucket, key, op, { timeoutMs: 500 }).then(
        () => acknowledged++,
        () => indeterminate++,
      )
      // Yield, because a write with two local replicas can complete without an event loop turn.
      await new Promise((resolve) => setImmediate(resolve))
    }
  }
  const clients = Promise.all([0, 1, 2, 3, 4].map(client))
  const waitForProgress = async (): Promise<void> => {
    const before = acknowledged
    await expect.poll(() => acknowledged, { timeout: 20_000 }).toBeGreaterThan(before + 50)
  }
  for (const n of [0, 2, 4]) {
    cluster.part(n, (n + 1) % 5)
    await waitForProgress()
    await cluster.heal()
    killed = n
    await cluster.kill(n)
    await waitForProgress()
    await cluster.start(n)
    killed = undefined
  }
  isOver = true
  await clients
  await expectInvariants(cluster)
  for (const { node } of cluster.members) {
    const found = await node.get(labBucket, key, { r: 'all' })
    const value = Number(
      readCounterValue(found.kind === 'found' ? found.object.values : [], 'counter'),
    )
    expect(value).toBeGreaterThanOrEqual(acknowledged)
    expect(value).toBeLessThanOrEqual(acknowledged + indeterminate)
  }
})

test('53 swizzle-clog: nodes isolated one by one keep accepting writes and converge after reconnecting', async () => {
  cluster = await LabCluster.open()
  const history = new LabHistory(cluster)
  const random = seededRandom(53)
  const keys = Array.from({ length: 20 }, (_, n) => `key-${n}`)
  let writes = 0
  const writeAll = async (): Promise<void> => {
    for (const key of keys) {
      const n = random.uint32() % 5
      await history.put(n, key, `v${writes++}`, await history.read(n, key))
    }
  }
  for (const isolated of [[1], [1, 3], [1, 3, 4], [1, 4], [4], []]) {
    cluster.isolate(...isolated)
    await cluster.linked()
    await writeAll()
  }
  await expectInvariants(cluster, history)
})
