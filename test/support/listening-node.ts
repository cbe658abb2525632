/** A real embedded node in memory, behind a real Protocol Buffers listener on a free port. */

import { startPbListener, type PbListener } from '../../src/embedded/listen/pb/pb-listener.ts'
import { openRiakNode, type EmbeddedRiakNode } from '../../src/embedded/node/node.ts'
import type { NodeOptions } from '../../src/embedded/node/node-options.ts'
import { seededRandom } from '../../src/testing/simulator/world/seeded-random.ts'
import { MemoryDisk } from '../../src/common/adapters/memory-disk.ts'
import { systemClock } from '../../src/common/adapters/system-clock.ts'
import { tcpNetwork } from '../../src/common/adapters/tcp-network.ts'

export interface ListeningNode {
  readonly node: EmbeddedRiakNode
  readonly listener: PbListener
  readonly logged: readonly { readonly level: string; readonly event: string }[]
  close(): Promise<void>
}

export async function openListeningNode(
  name = 'single@127.0.0.1',
  options: Partial<NodeOptions> = {},
): Promise<ListeningNode> {
  const logged: { level: string; event: string }[] = []
  const {
    log = { write: (level, event) => logged.push({ level, event }) },
    clock = systemClock(),
    disk = new MemoryDisk(),
    random = seededRandom(1),
  } = options
  const node = await openRiakNode({ ...options, name, disk, clock, random, log })
  const network = tcpNetwork()
  const listener = await startPbListener({ node, network, clock, log, host: '127.0.0.1', port: 0 })
  return {
    node,
    listener,
    logged,
    close: async () => {
      await listener.close()
      await node.stop()
    },
  }
}
