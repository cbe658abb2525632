/**
 * Full-bucket listings and jobs during node failures return a complete result or an error, never a partial result.
 *
 * Source: basho/riak_test verify_listkeys, mapred_notfound_failover, mapred_dead_pipe.
 */

import { afterEach, beforeEach, describe, expect, test } from 'vitest'

import { LabCluster, labBucket } from '../support/lab-cluster.ts'
import { LabHistory } from '../support/lab-history.ts'
import { expectInvariants } from '../support/lab-invariants.ts'
import { builtIn, runJob, startJob } from '../support/jobs.ts'
import { text } from '../support/open-embedded.ts'

const keys = Array.from({ length: 60 }, (_, n) => `key-${n}`)
let cluster: LabCluster
let history: LabHistory
beforeEach(async () => {
  cluster = await LabCluster.open()
  history = new LabHistory(cluster)
  for (const [n, key] of keys.entries()) {
    await history.put(n % 5, key, String(n), undefined, { dw: 'all' })
  }
})
afterEach(() => cluster.close())

/** @param meanwhile - runs after the first batch arrives. */
async function listAllKeys(n: number, meanwhile?: () => Promise<void>): Promise<readonly string[]> {
  const found: string[] = []
  for await (const batch of cluster.at(n).node.listKeys(labBucket, {})) {
    if (found.length === 0) await meanwhile?.()
    found.push(...batch.map(text))
  }
  return found.toSorted()
}

describe('37 verify_listkeys', () => {
  test('a listing interrupted by a node failure returns every key once or names the failed node', async () => {
    const all = keys.toSorted()
    const captureError = (error: unknown): unknown => error
    const killed = await listAllKeys(0, () => cluster.kill(2)).catch(captureError)
    if (!Array.isArray(killed)) expect(killed).toMatchObject({ text: '{nodedown,c@lab}' })
    else expect(killed).toEqual(all)
    expect(await listAllKeys(0)).toEqual(all)
    const stopped = await listAllKeys(0, () => cluster.stop(4)).catch(captureError)
    if (!Array.isArray(stopped)) expect(stopped).toMatchObject({ text: '{nodedown,e@lab}' })
    else expect(stopped).toEqual(all)
    for (const n of [0, 1, 3]) expect(await listAllKeys(n)).toEqual(all)
    // Two of five nodes are down. With a third, some keys have no replica left.
    await cluster.stop(3)
    await expect(listAllKeys(0)).rejects.toMatchObject({ text: 'insufficient_vnodes_available' })
    for (const n of [2, 3, 4]) await cluster.start(n)
    expect(await listAllKeys(3)).toEqual(all)
    await expectInvariants(cluster, history)
  })
})

describe('43 mapred', () => {
  const sum = {
    inputs: [labBucket.type, labBucket.bucket].map(text),
    query: [
      { map: builtIn('map_object_value') },
      { reduce: builtIn('reduce_string_to_integer') },
      { reduce: builtIn('reduce_sum') },
    ],
  }
  const expectedSum = [(keys.length * (keys.length - 1)) / 2]
  const jobsLeft = () => cluster.running().map(({ node }) => node.stats()['pipeline_active'])

  test('sums are exact with up to two nodes down, a mid-job kill never yields a partial sum, and no job leaks', async () => {
    expect(Object.values(await runJob(cluster.at(0).node, sum))).toEqual([expectedSum])
    const mapOnly = { ...sum, query: [{ map: builtIn('map_object_value') }] }
    const run = await startJob(cluster.at(0).node, mapOnly)
    const first = await run.next()
    expect(first?.rows).toBeDefined()
    await cluster.kill(2)
    run.abort()
    expect(Object.values(await runJob(cluster.at(0).node, sum))).toEqual([expectedSum])
    const late = runJob(cluster.at(1).node, sum).then(Object.values, () => [expectedSum])
    await cluster.kill(4)
    expect(await late).toEqual([expectedSum])
    for (const n of [0, 1, 3]) {
      expect(Object.values(await runJob(cluster.at(n).node, sum))).toEqual([expectedSum])
    }
    expect(jobsLeft()).toEqual([0, 0, 0])
    for (const n of [2, 4]) await cluster.start(n)
    await expectInvariants(cluster, history)
  })
})
