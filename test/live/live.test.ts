/**
 * Runs all live tests against an existing cluster. Outage tests come last, because the store distrusts "not found" for
 * five minutes afterwards.
 */

import { describe, inject } from 'vitest'
import { riakKvContract } from '../contract/riak-kv.contract.ts'
import { defineAdministrationSuite } from '../integration/administration-suite.ts'
import { defineQueueSuite } from '../integration/queue-suite.ts'
import { defineStoreSuite } from '../integration/store-suite.ts'
import type { ClusterConnections } from '../support/two-servers.ts'
import { goldenCases, describeGoldenTable, describeAlteredCases } from '../support/golden-rows.ts'
import type { RiakKv } from '../../src/riak/riak-kv.ts'
import { describeFullOutage } from './full-outage.ts'
import { describeBlog } from './blog.ts'
import { connectTo, forceAllReplicas, defaultToAllReplicas } from './connection.ts'
import { describeModeration } from './moderation.ts'
import { describeNodeOutage } from './node-loss.ts'
import { describeRestore } from './restore.ts'
import { describeRollingUpgrade } from './rolling-upgrade.ts'

const live = inject('live')
const { name, names, nodes } = live

/** Connects to a single node. The index wraps around in smaller clusters. */
const connectOne = (node: number) => connectTo([nodes[node % nodes.length]!])

/** Connects to two different nodes. @param wrap - applied to each connection. */
async function twoConnections(
  wrap: (riak: RiakKv) => RiakKv = (riak) => riak,
): Promise<ClusterConnections> {
  const [first, second] = (await Promise.all([connectOne(0), connectOne(1)])).map(wrap)
  const close = async (): Promise<void> => {
    await Promise.all([first!.stop(), second!.stop()])
  }
  return { first: first!, second: second!, isSingleNode: live.members.length === 1, close }
}

describe(`on ${name}`, () => {
  riakKvContract({
    name: 'the cluster',
    buckets: `${names}contract`,
    supports: {
      reaping: live.reaping,
      settingTypes: "the cluster's bucket types must not be modified",
      jobs: live.contractJobs,
      javascriptOff:
        live.languages.join() === 'erlang' || 'this cluster runs JavaScript, or no jobs',
      counters: true,
    },
    open: async () => {
      const kv = defaultToAllReplicas(await connectTo(nodes))
      return { kv, close: () => kv.stop() }
    },
  })

  defineStoreSuite('two connections', () => twoConnections(), `${names}story`)
  // An index query reads one replica per key, so writes must reach all replicas before they are listed.
  const openIndexed = (): Promise<ClusterConnections> => twoConnections(forceAllReplicas)
  defineQueueSuite('two connections', openIndexed, `${names}queue`)
  defineAdministrationSuite('two connections', openIndexed, `${names}moderators`)

  console.log(
    `live  golden table: ${[`${goldenCases} objects`, ...describeAlteredCases()].join('; ')}`,
  )
  describeGoldenTable(
    'the cluster',
    async () => {
      const riak = await connectTo(nodes)
      return { riak, close: () => riak.stop() }
    },
    live.languages,
    `${names}golden`,
  )

  describeBlog(live)
  describeRollingUpgrade(live)
  describeModeration(live)
  describeNodeOutage(live)
  describeFullOutage(live)
  describeRestore(live)
})
