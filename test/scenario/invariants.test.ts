/** Tests the invariant checker by injecting each fault directly on disk, with repair disabled. */

import { afterEach, beforeEach, expect, test } from 'vitest'

import { indexKey, objectKey } from '../../src/embedded/objects/disk-keys.ts'
import { LabCluster, labBucket } from '../support/lab-cluster.ts'
import { LabHistory } from '../support/lab-history.ts'
import { expectInvariants } from '../support/lab-invariants.ts'
import { bytes } from '../support/open-embedded.ts'

const at = { ...labBucket, key: bytes('k') }
const never = 600_000
const shortWait = { timeout: 200, interval: 50 }

let cluster: LabCluster
let history: LabHistory
let primaries: readonly { readonly partition: number; readonly node: string }[]
beforeEach(async () => {
  cluster = await LabCluster.open({ timers: { exchangeTickMs: never, handoffTickMs: never } })
  history = new LabHistory(cluster)
  await history.put(0, 'k', 'v', undefined, { dw: 'all' })
  primaries = cluster.at(0).node.preflist(labBucket, at.key)
})
afterEach(() => cluster.close())

const getDisk = (name: string | undefined) =>
  cluster.at(cluster.names.indexOf(name ?? '')).disk.kept

test('the invariant checker detects a missing replica and a misplaced one', async () => {
  const [first] = primaries
  const key = objectKey(first?.partition ?? 0, at)
  const value = await getDisk(first?.node).get(key)
  if (value === undefined) throw new Error('expected a stored replica')
  await getDisk(first?.node).write([{ kind: 'del', key }])
  await expect(expectInvariants(cluster, history, shortWait)).rejects.toThrow('to deeply equal')
  const nonOwner = cluster.names.find((name) => primaries.every(({ node }) => node !== name))
  await getDisk(first?.node).write([{ kind: 'put', key, value }])
  await getDisk(nonOwner).write([{ kind: 'put', key, value }])
  await expect(expectInvariants(cluster, history, shortWait)).rejects.toThrow('to deeply equal')
})

test('the invariant checker detects a lost acknowledged value and a value that no client wrote', async () => {
  const [attempt] = history.attempts
  if (attempt === undefined) throw new Error('expected one recorded put')
  history.attempts.push({ ...attempt, text: 'w' })
  await expect(expectInvariants(cluster, history)).rejects.toThrow('that are lost')
  history.attempts.length = 0
  history.attempts.push({ ...attempt, text: 'x', acknowledged: undefined })
  await expect(expectInvariants(cluster, history)).rejects.toThrow('nobody wrote')
})

test('the invariant checker detects an orphaned index entry', async () => {
  const entry = { field: bytes('f_bin'), term: bytes('x') }
  const key = indexKey(primaries[0]?.partition ?? 0, at, entry)
  await getDisk(primaries[0]?.node).write([{ kind: 'put', key, value: bytes('') }])
  await expect(expectInvariants(cluster, history)).rejects.toThrow('index entries')
})
