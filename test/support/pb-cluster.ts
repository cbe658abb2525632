/** An embedded node on a memory disk behind real Protocol Buffers, with our bucket types. */

import { ringpostModule, ringpostModuleName } from '../../mapreduce/ringpost-mapreduce.ts'
import { blogTenant } from '../../src/assembly/store/tenant.ts'
import { ensureBucketTypes } from '../../src/embedded/ring/bucket-types.ts'
import type { EmbeddedRiakNode } from '../../src/embedded/node/node.ts'
import { seededRandom } from '../../src/testing/simulator/world/seeded-random.ts'
import { connectRiak } from '../../src/riak/client/connect-riak.ts'
import type { RiakKv } from '../../src/riak/riak-kv.ts'
import { MemoryDisk } from '../../src/common/adapters/memory-disk.ts'
import { systemClock } from '../../src/common/adapters/system-clock.ts'
import { openListeningNode } from './listening-node.ts'
import { recordingLog } from './open-blog.ts'

export interface PbCluster {
  /** One client per server, each with its own connections. */
  readonly clients: readonly RiakKv[]
  readonly close: () => Promise<void>
}

/** Also returns the node's `disk`, for inspecting stored bytes. */
export async function openPbCluster(
  count: number,
  name = 'dev1@127.0.0.1',
): Promise<PbCluster & { readonly disk: MemoryDisk; readonly node: EmbeddedRiakNode }> {
  const clock = systemClock()
  const log = recordingLog()
  const disk = new MemoryDisk()
  const modules = new Map([[ringpostModuleName, ringpostModule]])
  const opened = await openListeningNode(name, {
    disk,
    clock,
    random: seededRandom(7),
    log,
    modules,
  })
  const { node, listener } = opened
  await ensureBucketTypes(node.bucketTypes, blogTenant.bucketTypes)
  const nodes = [`127.0.0.1:${listener.port}`]
  const connect = (seed: number): Promise<RiakKv> =>
    connectRiak({ nodes, clock, random: seededRandom(seed), log })
  const clients = await Promise.all(Array.from({ length: count }, (_, n) => connect(n + 1)))
  return {
    clients,
    disk,
    node,
    close: async () => {
      await Promise.all(clients.map((client) => client.stop()))
      await opened.close()
    },
  }
}
