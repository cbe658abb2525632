/** Connects peers in one process, with an in-memory network and a shared fake clock. */

import { onTestFinished, vi } from 'vitest'
import { laboratoryTimers } from '../../src/embedded/ring/cluster-timers.ts'
import { openPeers, type Peers } from '../../src/embedded/peers/peers.ts'
import type { Log } from '../../src/common/ports.ts'
import { seededRandom } from '../../src/testing/simulator/world/seeded-random.ts'
import { fakeClock, type FakeClock } from './fake-clock.ts'
import { memoryNetwork } from './memory-network.ts'

export interface PeerFixture {
  readonly clock: FakeClock
  /** Opens a peer that closes when the test ends. @param port - 0 picks a free port. */
  open(self: string, port?: number): Promise<Peers>
  /** Advances the clock in 10 ms steps until the condition holds. */
  until(condition: () => boolean): Promise<void>
}

const silentLog: Log = { write: () => undefined }

export function createPeerFixture(): PeerFixture {
  const clock = fakeClock()
  const network = memoryNetwork()
  let seed = 0
  return {
    clock,
    open: async (self, port = 0) => {
      const random = seededRandom(++seed)
      const options = {
        self,
        cookie: Buffer.from('secret'),
        network,
        clock,
        random,
        log: silentLog,
      }
      const at = { host: '127.0.0.1', port, timers: laboratoryTimers }
      const peers = await openPeers({ ...options, ...at })
      onTestFinished(() => peers.close())
      return peers
    },
    until: (condition) =>
      vi.waitFor(
        () => {
          clock.advance(10)
          if (!condition()) throw new Error('not yet')
        },
        { interval: 1, timeout: 15_000 },
      ),
  }
}
