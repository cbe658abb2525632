/**
 * Recreates the captured three-node cluster with embedded nodes. Node names and partition owners match, so every key
 * has the same primaries.
 */

import { startHttpListener } from '../../src/embedded/listen/http/http-listener.ts'
import { startPbListener } from '../../src/embedded/listen/pb/pb-listener.ts'
import { ringIndex } from '../../src/embedded/ring/preflist.ts'
import { makeRing } from '../../src/embedded/ring/ring.ts'
import { seededRandom } from '../../src/testing/simulator/world/seeded-random.ts'
import { httpNetwork } from '../../src/common/adapters/http-network.ts'
import { tcpNetwork } from '../../src/common/adapters/tcp-network.ts'
import { dev } from './captured-rings.ts'
import { readCapture } from './captures.ts'
import { LabCluster } from './lab-cluster.ts'
import { realClock } from './real-clock.ts'

const log = { write: () => undefined }
const names = [dev(1), dev(2), dev(3)]

/** Derives the owners from the pending transfers of the first join. All other partitions stayed on dev1. */
export function capturedOwners(): readonly string[] {
  const report = readCapture('admin-cluster/10-ring-status-during')
  const owners = Array.from({ length: 64 }, () => dev(1))
  let next = ''
  for (const line of report.split('\n')) {
    const [, name, value = ''] = /^(Next Owner|Index): (\d+|\S+)$/.exec(line) ?? []
    if (name === 'Next Owner') next = value
    if (name === 'Index') owners[Number(BigInt(value) / ringIndex(1, 64))] = next
  }
  return owners
}

export interface NodePorts {
  readonly http: number
  readonly pb: number
}

export class CapturedCluster {
  readonly lab: LabCluster
  readonly #listeners: ({ readonly ports: NodePorts; close(): Promise<void> } | undefined)[] = []

  private constructor(lab: LabCluster) {
    this.lab = lab
  }

  static async open(): Promise<CapturedCluster> {
    const ring = makeRing(capturedOwners(), dev(1))
    // No anti-entropy exchange ran during the capture.
    const timers = { exchangeTickMs: 1e9 }
    const cluster = new CapturedCluster(await LabCluster.open({ names, ring, timers }))
    for (const n of names.keys()) await cluster.#listen(n)
    return cluster
  }

  async #listen(n: number): Promise<void> {
    const { node } = this.lab.at(n)
    const shared = {
      node,
      clock: realClock(),
      random: seededRandom(n + 7),
      log,
      host: '127.0.0.1',
      port: 0,
    }
    const http = await startHttpListener({ ...shared, network: httpNetwork({ log }) })
    const pb = await startPbListener({ ...shared, network: tcpNetwork() })
    this.#listeners[n] = {
      ports: { http: http.port, pb: pb.port },
      close: async () => {
        await http.close()
        await pb.close()
      },
    }
  }

  /** @param n - 1 to 3, as in the nodes' names. */
  ports(n: number): NodePorts {
    const listener = this.#listeners[n - 1]
    if (listener === undefined) throw new Error(`dev${n} is down`)
    return listener.ports
  }

  /** @param count - as in `riak-admin transfer-limit`. 0 disables handoff. */
  async setTransferLimit(count: number): Promise<void> {
    await this.lab.at(0).node.healing.handoffSettings({ limit: count })
  }

  /** `bin/riak stop`. */
  async stop(n: number): Promise<void> {
    await this.#listeners[n - 1]?.close()
    this.#listeners[n - 1] = undefined
    await this.lab.stop(n - 1)
  }

  async start(n: number): Promise<void> {
    await this.lab.start(n - 1)
    await this.#listen(n - 1)
  }

  async close(): Promise<void> {
    for (const listener of this.#listeners) await listener?.close()
    await this.lab.close()
  }
}
