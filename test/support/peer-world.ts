/** Nodes' links in one process: a network in memory, and one clock that tests move. */

import { onTestFinished, vi } from 'vitest'
import { laboratoryTimers } from '../../src/embedded/ring/cluster-timers.ts'
import { openPeers, type Peers } from '../../src/embedded/peers/peers.ts'
import type { Log } from '../../src/kernel/ports.ts'
import { seededRandom } from '../../src/simulator/world/seeded-random.ts'
import { fakeClock, type FakeClock } from './fake-clock.ts'
import { memoryNetwork } from './memory-network.ts'

export interface PeerWorld {
  readonly clock: FakeClock
  /** Closed when the test ends. @param port - 0: any free one. */
  open(self: string, port?: number): Promise<Peers>
  /** Moves the clock on until it holds, 10 ms a turn. */
  until(holds: () => boolean): Promise<void>
}

const quiet: Log = { write: () => undefined }

export function peerWorld(): PeerWorld {
  const clock = fakeClock()
  const network = memoryNetwork()
  let seed = 0
  return {
    clock,
    open: async (self, port = 0) => {
      const random = seededRandom(++seed)
      const options = { self, cookie: Buffer.from('secret'), network, clock, random, log: quiet }
      const at = { host: '127.0.0.1', port, timers: laboratoryTimers }
      const peers = await openPeers({ ...options, ...at })
      onTestFinished(() => peers.close())
      return peers
    },
    until: (holds) =>
      vi.waitFor(
        () => {
          clock.advance(10)
          if (!holds()) throw new Error('not yet')
        },
        { interval: 1, timeout: 15_000 },
      ),
  }
}
