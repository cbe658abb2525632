/** Connects peers in one process, with an in-memory network and a shared fake clock. */

import { onTestFinished, vi } from 'vitest'
import { laboratoryTimers } from '../../src/embedded/ring/cluster-timers.ts'
import { openPeers, type Peers } from '../../src/embedded/peers/peers.ts'
import type { Log } from '../../src/kernel/ports.ts'
import { seededRandom } from '../../src/simulator/world/seeded-random.ts'
import { fakeClock, type FakeClock } from './fake-clock.ts'
import { memoryNetwork } from './memory-network.ts'

export interface PeerWorld {
  readonly clock: FakeClock
  /** Opens a peer that closes when the test ends. @param port - 0 picks a free port. */
  open(self: string, port?: number): Promise<Peers>
  /** Advances the clock in 10 ms steps until the condition holds. */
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
