/**
 * Running nodes whose disks are slow, stalled or full.
 *
 * Source: basho/riak_test verify_api_timeouts, overload, verify_readonly.
 */

import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest'
import { vnodeQueueMax } from '../../src/embedded/vnode/local-vnodes.ts'
import { LabCluster, labBucket } from '../support/lab-cluster.ts'
import { LabHistory } from '../support/lab-history.ts'
import { expectInvariants } from '../support/lab-invariants.ts'
import { bytes, text } from '../support/open-embedded.ts'
import { SmallCluster, found, siblingTexts } from '../support/small-cluster.ts'

vi.setConfig({ testTimeout: 60_000 })
let cluster: LabCluster
let history: LabHistory
beforeEach(async () => {
  cluster = await LabCluster.open({ objectCacheBytes: 0 })
  history = new LabHistory(cluster)
})
afterEach(() => cluster.close())

const keys = Array.from({ length: 30 }, (_, n) => `key-${n}`)

async function listAllKeys(n: number, timeoutMs?: number): Promise<readonly string[]> {
  const found: string[] = []
  const options = timeoutMs === undefined ? {} : { timeoutMs }
  for await (const batch of cluster.at(n).node.listKeys(labBucket, options)) {
    found.push(...batch.map(text))
  }
  return found.toSorted()
}

describe('33 verify_api_timeouts', () => {
  test('requests time out while all disks stall, a timed-out write may still apply, and the cluster recovers', async () => {
    for (const key of keys) await history.put(0, key, 'before', undefined, { dw: 'all' })
    const [seen, other] = [await history.read(0, 'key-1'), await history.read(0, 'key-2')]
    const resume = cluster.members.map(({ disk }) => disk.stall())
    const timeoutMs = 100
    const timeoutError = { text: 'timeout' }
    const match = { kind: 'equals', value: bytes('x') } as const
    const query = { of: labBucket, field: bytes('f_bin'), match, returnTerms: false, timeoutMs }
    await Promise.all([
      expect(history.read(1, 'key-1', { timeoutMs })).rejects.toMatchObject(timeoutError),
      expect(history.put(2, 'key-1', 'late', seen, { timeoutMs })).rejects.toMatchObject(
        timeoutError,
      ),
      expect(history.delete(3, 'key-2', other, { timeoutMs })).rejects.toMatchObject(timeoutError),
      expect(listAllKeys(3, timeoutMs)).rejects.toMatchObject(timeoutError),
      expect(cluster.at(4).node.index(query).next()).rejects.toMatchObject(timeoutError),
    ])
    for (const resumeDisk of resume) resumeDisk()
    await expect.poll(async () => (await history.read(1, 'key-1')).texts).toEqual(['late'])
    expect(await listAllKeys(3)).toEqual(keys.toSorted())
    await expectInvariants(cluster, history)
  })
})

test('34 overload: a stuck vnode has a bounded queue, other vnodes keep responding, and it recovers', async () => {
  const small = await SmallCluster.open({ nodes: ['a', 'b', 'c', 'd', 'e'] })
  const [stuck, by] = small.preflist('k').map(({ node }) => node) as [string, string]
  const before = await small.put('k', 'before', undefined, { dw: 3 })
  await small.settle()
  const resume = small.disk(stuck).stall()
  const waiting = Array.from({ length: vnodeQueueMax }, () => small.get('k', { r: 3, by }))
  await expect(small.get('k', { r: 3, by })).rejects.toThrow('overload')
  const others = () =>
    small.get('k', { r: 2, by }).then((read) => siblingTexts(found(read)), String)
  await expect.poll(others).toEqual(['before'])
  await expect(small.put('k', 'refused', before, { dw: 3, by })).rejects.toThrow('overload')
  await small.put('k', 'meanwhile', found(await small.get('k', { by })), { by: stuck })
  resume()
  for (const read of await Promise.all(waiting)) expect(read.kind).toBe('found')
  expect(siblingTexts(await small.converged('k'))).toEqual(['meanwhile'])
})

test('35 verify_readonly: a node with a full disk blocks no writes and catches up once space is free', async () => {
  const full = cluster.at(2)
  full.disk.fill(true)
  for (const [n, key] of keys.entries()) {
    await history.put(n % 5, key, 'first')
    await history.put((n + 2) % 5, key, 'second', await history.read((n + 1) % 5, key))
  }
  full.disk.fill(false)
  await expectInvariants(cluster, history)
})
