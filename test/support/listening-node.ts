/** A real embedded node in memory, behind real listeners on free ports. */

import { onTestFinished } from 'vitest'
import { blogTenant } from '../../src/assembly/store/tenant.ts'
import { httpNetwork } from '../../src/common/adapters/http-network.ts'
import { MemoryDisk } from '../../src/common/adapters/memory-disk.ts'
import { systemClock } from '../../src/common/adapters/system-clock.ts'
import { tcpNetwork } from '../../src/common/adapters/tcp-network.ts'
import { startHttpListener } from '../../src/embedded/listen/http/http-listener.ts'
import { startPbListener } from '../../src/embedded/listen/pb/pb-listener.ts'
import type { NodeOptions } from '../../src/embedded/node/node-options.ts'
import { openRiakNode } from '../../src/embedded/node/node.ts'
import type { PropValue } from '../../src/embedded/ring/bucket-props.ts'
import { ensureBucketTypes } from '../../src/embedded/ring/bucket-types.ts'
import { connectRiak } from '../../src/riak/client/connect-riak.ts'
import { seededRandom } from '../../src/testing/simulator/world/seeded-random.ts'
import { fakeClock } from './fake-clock.ts'
import { blogModules, recordingLog } from './open-blog.ts'

interface ListeningOptions extends Partial<Omit<NodeOptions, 'disk' | 'log'>> {
  /** Whether to listen for HTTP as well as Protocol Buffers. */
  readonly hasHttp?: boolean
  readonly bucketTypes?: typeof blogTenant.bucketTypes
  /** The number of clients to connect, each with its own connections. */
  readonly clientCount?: number
}

export type ListeningNode = Awaited<ReturnType<typeof openListeningNode>>
export type HttpNode = Awaited<ReturnType<typeof openHttpNode>>

export async function openListeningNode(options: ListeningOptions = {}) {
  const { hasHttp, bucketTypes, clientCount = 0, ...nodeOptions } = options
  const { name = 'single@127.0.0.1', clock = systemClock(), random = seededRandom(1) } = options
  const disk = new MemoryDisk()
  const log = recordingLog()
  const node = await openRiakNode({ ...nodeOptions, name, disk, clock, random, log })
  if (bucketTypes) await ensureBucketTypes(node.bucketTypes, bucketTypes)
  const common = { node, clock, log, host: '127.0.0.1', port: 0 }
  const listener = await startPbListener({ ...common, network: tcpNetwork() })
  const http = hasHttp
    ? await startHttpListener({ ...common, random, network: httpNetwork({ log }) })
    : undefined
  const nodes = [`127.0.0.1:${listener.port}`]
  const clients = await Promise.all(
    Array.from({ length: clientCount }, (_, at) =>
      connectRiak({ nodes, clock, random: seededRandom(at + 1), log }),
    ),
  )
  async function close(): Promise<void> {
    await Promise.all(clients.map((client) => client.stop()))
    await http?.close()
    await listener.close()
    await node.stop()
  }
  return { node, disk, listener, http, clients, logged: log.lines, close }
}

/** With HTTP, on a fake clock. */
export async function openHttpNode() {
  const clock = fakeClock()
  const opened = await openListeningNode({ clock, hasHttp: true })
  return { ...opened, clock, httpPort: opened.http!.port, pbPort: opened.listener.port }
}

/** With the blog's bucket types and module, and one client for each server. */
export const openPbCluster = (clientCount: number): Promise<ListeningNode> =>
  openListeningNode({ modules: blogModules, bucketTypes: blogTenant.bucketTypes, clientCount })

interface ClusterNodeOptions {
  readonly name?: string
  /** How far the node's clock is ahead. */
  readonly aheadMs?: number
  /** Bucket types to leave out. */
  readonly without?: readonly string[]
  /** Property overrides by bucket type. */
  readonly props?: Readonly<Record<string, Readonly<Record<string, PropValue>>>>
}

/** Stands in for a node of an external cluster until the test ends. Returns its host and port. */
export async function openClusterNode(options: ClusterNodeOptions = {}): Promise<string> {
  const { name = 'riak@10.0.0.1', aheadMs = 0, without = [], props = {} } = options
  const system = systemClock()
  const clock = { ...system, nowMs: () => system.nowMs() + aheadMs }
  const bucketTypes = new Map(
    [...blogTenant.bucketTypes]
      .filter(([type]) => !without.includes(type))
      .map(([type, usual]) => [type, new Map([...usual, ...Object.entries(props[type] ?? {})])]),
  )
  const modules = blogTenant.modules({ name, sync: true })
  const opened = await openListeningNode({ name, clock, modules, bucketTypes })
  onTestFinished(opened.close)
  return `127.0.0.1:${opened.listener.port}`
}
