/** A coverage query that outlasts an ownership transfer reads the rest of a partition from its new owner. */

import { afterEach, expect, test, vi } from 'vitest'

import { LabCluster, labBucket, waitOptions } from '../support/lab-cluster.ts'
import { bytes, text } from '../support/open-embedded.ts'

const keys = Array.from({ length: 150 }, (_, n) => `key-${n}`)
let cluster: LabCluster
afterEach(() => cluster.close())

/** Moves three quarters of the partitions after the first batch, and waits until the old owner has deleted them. */
async function listDuringHandoff<Entry>(list: () => AsyncIterable<readonly Entry[]>) {
  cluster = await LabCluster.open({ nodes: 4, owners: ['a@lab'] })
  await Promise.all(keys.map((key) => cluster.put(0, key, 'v', { w: 'all', dw: 'all' })))
  const found: Entry[] = []
  for await (const batch of list()) {
    if (found.length === 0) {
      cluster.reown(cluster.names)
      await vi.waitFor(async () => {
        expect((await cluster.at(0).disk.objects()).length).toBeLessThan(keys.length)
      }, waitOptions)
    }
    found.push(...batch)
  }
  return found
}

test.for([
  ['the old owner', 0],
  ['another node', 1],
] as const)('a key listing on %s is complete after its partitions have moved', async ([, at]) => {
  const found = await listDuringHandoff(() => cluster.at(at).node.listKeys(labBucket, {}))
  expect(found.map(text).toSorted()).toEqual(keys.toSorted())
})

test('a sorted index query continues after the last entry of a partition that moves', async () => {
  const found = await listDuringHandoff(() =>
    cluster.at(0).node.index({
      of: labBucket,
      field: bytes('$bucket'),
      match: { kind: 'equals', value: labBucket.bucket },
      returnTerms: false,
      paginationSort: true,
    }),
  )
  expect(found.map(({ key }) => text(key))).toEqual(keys.toSorted())
})
