/**
 * Anti-entropy restores silently lost replicas and their index entries without any reads.
 *
 * Source: basho/riak_test verify_aae, tictacaae_nodedown, partition_repair, verify_2i_aae, verify_2i_handoff.
 */

import { afterEach, beforeEach, expect, test, vi } from 'vitest'

import { partitionRange } from '../../src/embedded/objects/disk-keys.ts'
import { LabCluster, labBucket, waitOptions, type LabOptions } from '../support/lab-cluster.ts'
import { LabDisk } from '../support/lab-disk.ts'
import { LabHistory } from '../support/lab-history.ts'
import { expectInvariants } from '../support/lab-invariants.ts'
import { bytes, text } from '../support/open-embedded.ts'

vi.setConfig({ testTimeout: 120_000 })
const keys = Array.from({ length: 50 }, (_, n) => `key-${n}`)
let cluster: LabCluster
let history: LabHistory
beforeEach(() => open())
afterEach(() => cluster.close())

async function open(options?: LabOptions): Promise<void> {
  cluster = await LabCluster.open(options)
  history = new LabHistory(cluster)
}

async function fill(): Promise<void> {
  for (const [n, key] of keys.entries()) {
    const indexes = [{ field: 'n_int', value: bytes(String(n)) }]
    await history.put(n % 5, key, `v${n}`, undefined, { dw: 'all', indexes })
  }
}

/** Deletes one vnode's objects and index entries. */
async function wipeVnode(disk: LabDisk, partition: number): Promise<void> {
  for (const kind of ['o', 'i'] as const) {
    for await (const [key] of disk.kept.scan(partitionRange(kind, partition))) {
      await disk.kept.write([{ kind: 'del', key }])
    }
  }
}

const ownedPartitions = (n: number): readonly number[] =>
  [...cluster.ring().owners.keys()].filter((id) => cluster.ring().owners[id] === cluster.names[n])

/** Waits until every node has completed this many more rounds of exchanges. */
async function waitForExchanges(times: number): Promise<void> {
  const count = () =>
    cluster.running().map(({ node }) => {
      const counts = node.healing.entropyReport().map(({ repaired }) => repaired.exchanges)
      return counts.reduce((sum, each) => sum + each, 0)
    })
  const before = count()
  await vi.waitFor(() => {
    for (const [n, exchanges] of count().entries()) {
      expect(exchanges).toBeGreaterThan((before[n] ?? 0) + times * exchangesPerRound)
    }
  }, waitOptions)
}
/** Each of a node's 13 vnodes compares what it shares with its neighbours. */
const exchangesPerRound = 50

test('40 verify_aae: replicas converge after a missed write and after losing objects, hash trees or both', async () => {
  await cluster.close()
  await open({ timers: { treeExpiryMs: 1_000 } })
  await fill()
  await history.put(0, 'once', 'v', undefined, { nVal: 1 })
  await vi.waitFor(async () => {
    expect(await cluster.replicas('once')).toHaveLength(3)
  }, waitOptions)
  for (const partition of ownedPartitions(1)) await wipeVnode(cluster.at(1).disk, partition)
  await cluster.kill(2)
  await cluster.start(2)
  await cluster.lose(3)
  await expectInvariants(cluster, history)
})

test('41 tictacaae_nodedown: anti-entropy does not write to fallbacks while a node is down', async () => {
  await fill()
  await waitForExchanges(1)
  await cluster.stop(2)
  const written = () => cluster.running().map(({ node }) => node.stats()['vnode_puts_total'])
  const before = written()
  await waitForExchanges(3)
  expect(written()).toEqual(before)
  await cluster.start(2)
  await expectInvariants(cluster, history)
})

test('42 partition_repair: two wiped vnodes are fully restored from their neighbours', async () => {
  await fill()
  await cluster.kill(2)
  const disk = new LabDisk(cluster.at(2).disk)
  const before = await disk.objects()
  for (const partition of ownedPartitions(2).slice(0, 2)) await wipeVnode(disk, partition)
  expect((await disk.objects()).length).toBeLessThan(before.length)
  await cluster.start(2, disk)
  await expectInvariants(cluster, history)
  expect(await disk.objects()).toHaveLength(before.length)
})

test('39 verify_2i_aae, 2i_handoff: indexes are complete on every node after a disk loss and handoff', async () => {
  await cluster.close()
  await open({ owners: ['a@lab', 'b@lab', 'c@lab', 'd@lab'] })
  await fill()
  await cluster.lose(1)
  cluster.reown(cluster.names)
  await expectInvariants(cluster, history)
  expect(new Set(cluster.ring().owners).size).toBe(5)
  const match = { kind: 'range', from: bytes('10'), to: bytes('29') } as const
  const query = { of: labBucket, field: bytes('n_int'), match, returnTerms: false }
  for (const { node } of cluster.members) {
    const found: string[] = []
    for await (const batch of node.index(query)) found.push(...batch.map(({ key }) => text(key)))
    expect(found.toSorted()).toEqual(keys.slice(10, 30))
  }
})
