/** Coverage queries stay complete while a wiped or replacement node lacks its replicas. */

import { afterEach, expect, test, vi } from 'vitest'
import { wipeDisk } from '../../src/embedded/node/wipe-disk.ts'
import type { EmbeddedRiakNode } from '../../src/embedded/node/node.ts'
import { LabCluster, labBucket, waitOptions } from '../support/lab-cluster.ts'
import { LabDisk } from '../support/lab-disk.ts'
import { bytes } from '../support/open-embedded.ts'

const count = 300
let cluster: LabCluster
afterEach(() => cluster.close())

async function countKeys(node: EmbeddedRiakNode): Promise<number> {
  let found = 0
  for await (const batch of node.listKeys(labBucket, {})) found += batch.length
  return found
}

/** Waits for the join first, because a partition's new owner may briefly lack a write to its old owner. */
async function fill(): Promise<void> {
  const { node } = cluster.at(0)
  await vi.waitFor(() => {
    const pending = cluster.running().flatMap((each) => each.node.membership.state().transfers)
    expect(pending).toEqual([])
  }, waitOptions)
  for (let n = 0; n < count; n++) {
    await node.put(labBucket, bytes(`k${n}`), { value: bytes('v') }, { w: 'all', dw: 'all' })
  }
}

/** Disable anti-entropy, which would restore the replicas immediately. */
const timers = { exchangeTickMs: 3_600_000 }

/** Collects the key counts seen on node `from` until node `at` participates in coverage queries. */
async function countsUntilCovered(from: number, at: number): Promise<ReadonlySet<number>> {
  const counts = new Set<number>()
  const { node, peers } = cluster.at(from)
  await vi.waitFor(async () => {
    counts.add(await countKeys(node))
    expect(peers.isCovering(cluster.names[at] ?? '')).toBe(true)
  }, waitOptions)
  return counts.add(await countKeys(node))
}

test('a wiped node is excluded from coverage queries until its replicas are restored', async () => {
  cluster = await LabCluster.form({ nodes: 5, timers })
  await fill()
  await cluster.stop(1)
  const disk = new LabDisk(cluster.at(1).disk)
  await wipeDisk(disk)
  await cluster.start(1, disk)
  expect(await countsUntilCovered(0, 1)).toEqual(new Set([count]))
  expect(await countKeys(cluster.at(1).node)).toBe(count)
})

test('the node that force-replaces a dead one is excluded from coverage queries until it has its replicas', async () => {
  cluster = await LabCluster.alone({ nodes: 6, timers })
  await cluster.join(0, 1, 2, 3, 4)
  await cluster.makeType()
  await fill()
  const [first = '', dead = ''] = cluster.names
  await cluster.stop(1)
  const { membership } = cluster.at(0).node
  await vi.waitFor(async () => {
    expect(await membership.down(dead)).toBe('done')
  }, waitOptions)
  expect(await cluster.at(5).node.membership.join(first)).toBe('done')
  const change = { kind: 'force-replace', by: cluster.names[5] ?? '' } as const
  expect(await membership.callClaimant({ op: 'stage', node: dead, change })).toEqual({
    kind: 'done',
  })
  await cluster.commit(0)
  await vi.waitFor(() => expect(membership.ring().owners).toContain(cluster.names[5]), waitOptions)
  expect(await countsUntilCovered(0, 5)).toEqual(new Set([count]))
})
