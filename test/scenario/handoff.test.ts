/** Scenarios 12 and 14: restarts and corruption during handoff. */

import { afterEach, describe, expect, test, vi } from 'vitest'

import { objectKey } from '../../src/embedded/objects/disk-keys.ts'
import { LabCluster, waitOptions, type LabMember } from '../support/lab-cluster.ts'
import type { StoredReplica } from '../support/lab-disk.ts'
import { LabHistory } from '../support/lab-history.ts'
import { expectInvariants } from '../support/lab-invariants.ts'
import { bytes } from '../support/open-embedded.ts'

const keys = Array.from({ length: 60 }, (_, n) => `key-${n}`)
const all = { w: 'all', dw: 'all' } as const
let cluster: LabCluster
afterEach(() => cluster.close())

/** Returns the replicas that nodes hold as fallbacks. */
async function hints(): Promise<readonly (StoredReplica & { readonly member: LabMember })[]> {
  const { owners } = cluster.ring()
  const held = cluster.running().map(async (member) => {
    const objects = await member.disk.objects()
    return objects.map((object) => ({ ...object, member }))
  })
  return (await Promise.all(held))
    .flat()
    .filter(({ partition, member }) => owners[partition] !== member.peers.self)
}

/** Writes every key while the fourth node is down. */
async function writeWithOneNodeDown(): Promise<LabHistory> {
  cluster = await LabCluster.open({ nodes: 4 })
  const history = new LabHistory(cluster)
  await cluster.stop(3)
  for (const [n, key] of keys.entries()) await history.put(n % 3, key, `v${n}`, undefined, all)
  expect((await hints()).length).toBeGreaterThan(0)
  return history
}

test('12: hinted handoff completes after the fallback nodes are stopped or killed and restarted', async () => {
  const history = await writeWithOneNodeDown()
  const before = (await hints()).length
  await cluster.stop(0)
  await cluster.start(0)
  for (const n of [1, 2]) {
    await cluster.kill(n)
    await cluster.start(n)
  }
  expect((await hints()).length).toBe(before)
  await cluster.start(3)
  await expectInvariants(cluster, history)
})

describe('14: corrupt objects on the sending node', () => {
  const damage = async ({ member, partition, at }: Awaited<ReturnType<typeof hints>>[number]) => {
    const key = objectKey(partition, at)
    await member.disk.kept.write([{ kind: 'put', key, value: bytes('damaged') }])
  }

  test('hinted handoff delivers the intact objects and leaves nothing to retry', async () => {
    const history = await writeWithOneNodeDown()
    const hinted = await hints()
    await Promise.all(hinted.filter((_, n) => n % 5 === 0).map(damage))
    await cluster.start(3)
    await expectInvariants(cluster, history)
  })

  test('ownership handoff completes, and reads repair the corrupt replicas', async () => {
    cluster = await LabCluster.alone({ nodes: 4, objectCacheBytes: 0 })
    await cluster.join(0, 1, 2)
    await cluster.makeType()
    const history = new LabHistory(cluster)
    for (const [n, key] of keys.entries()) await history.put(n % 3, key, `v${n}`, undefined, all)
    const member = cluster.at(1)
    const held = await member.disk.objects()
    await Promise.all(held.map((object) => damage({ ...object, member })))
    await cluster.join(0, 3)
    await vi.waitFor(() => expect(new Set(cluster.ring().owners).size).toBe(4), waitOptions)
    for (const [n, key] of keys.entries()) {
      expect((await history.read(3, key, { r: 'all' })).texts).toEqual([`v${n}`])
    }
    await expectInvariants(cluster, history)
  })
})
