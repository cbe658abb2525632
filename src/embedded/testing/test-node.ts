/**
 * One node of a test cluster. Its data and ports survive a restart.
 *
 *     client ──▶ listeners (kept across `reset`) ──▶ node (replaced by `reset`) ──▶ disk
 */

import { buildReport, type NodeState } from '../commands/node-report.ts'
import type { Tenant } from '../commands/host.ts'
import { InjectedFaults, type Injection } from '../node/injected-faults.ts'
import { VirtualProcess } from './virtual-process.ts'
import { wipeDisk } from '../node/wipe-disk.ts'
import { openPeers, type Peers } from '../peers/peers.ts'
import { openRiakNode, type EmbeddedRiakNode, type RiakNode } from '../node/node.ts'
import { startHttpListener } from '../listen/http/http-listener.ts'
import { startPbListener } from '../listen/pb/pb-listener.ts'
import type { JavascriptEngine } from '../javascript/javascript-engine.ts'
import type { ClusterTimers } from '../ring/cluster-timers.ts'
import type {
  Clock,
  Random,
  Disk,
  HttpNetwork,
  Log,
  PeerNetwork,
  TlsIdentity,
} from '../../common/ports.ts'

export interface TestNode {
  /** The Riak node name, such as `dev1@127.0.0.1`. */
  readonly name: string
  readonly host: string
  readonly pbPort: number
  readonly httpPort: number
  /** Simulates `kill -9`: drops all connections and stops listening. Data is preserved. */
  kill(): Promise<void>
  /** Stops gracefully: in-flight requests finish first. */
  stop(): Promise<void>
  /** Restarts a stopped or killed node with the same ports and data. */
  start(): Promise<void>
}

export interface TestNodeDeps {
  readonly clock: Clock
  readonly random: Random
  readonly log: Log
  readonly network: PeerNetwork
  readonly httpNetwork: HttpNetwork
  readonly host: string
  readonly timers: ClusterTimers
  /** The cluster's shared secret, or undefined for a standalone node. */
  readonly cookie: Uint8Array | undefined
  readonly settings: { readonly ringSize?: number; readonly javascript?: JavascriptEngine }
  readonly tenant: Tenant | undefined
  readonly tls: () => Promise<TlsIdentity>
  /** The delay before responding to a wrong password. */
  readonly authFailureDelayMs: number
  readonly openDisk: (name: string) => Promise<Disk>
  /** Resolves when the running nodes are connected, and know which nodes are down. */
  readonly whenLinked: () => Promise<void>
}

interface Running {
  readonly node: EmbeddedRiakNode
  readonly peers: Peers | undefined
  readonly faults: InjectedFaults
}

export class InProcessNode implements TestNode {
  readonly name: string
  readonly host: string
  pbPort: number
  httpPort: number
  running: Running | undefined
  readonly #deps: TestNodeDeps
  readonly #process = new VirtualProcess()
  /** A partition belongs to the network, so it outlasts a restart. */
  #partitions: readonly Injection[] = []
  /** The node that the listeners use. During a reset it is the stopped one, which rejects requests. */
  #served: RiakNode | undefined
  #peerPort = 0

  #close: () => Promise<void> = () => Promise.resolve()

  constructor(
    name: string,
    deps: TestNodeDeps,
    ports: { readonly pb: number; readonly http: number },
  ) {
    this.name = name
    this.host = deps.host
    this.pbPort = ports.pb
    this.httpPort = ports.http
    this.#deps = {
      ...deps,
      clock: this.#process.wrapClock(deps.clock),
      network: this.#process.wrapNetwork(deps.network),
      httpNetwork: this.#process.wrapHttp(deps.httpNetwork),
    }
  }

  get state(): 'up' | 'paused' | 'down' {
    if (this.running === undefined) return 'down'
    return this.#process.isPaused ? 'paused' : 'up'
  }

  inspect(): NodeState {
    const { name, host, state, running } = this
    if (running === undefined) return { name, state, file: undefined, report: undefined }
    const file = {
      pid: process.pid,
      pb: { host, port: this.pbPort },
      http: { host, port: this.httpPort },
    }
    const report =
      state === 'up' ? buildReport(running.node, running.peers, running.faults) : undefined
    return { name, state, file, report }
  }

  inject(injection: Injection): void {
    const [kind] = injection
    if (kind === 'heal') this.#partitions = []
    if (kind === 'cut' || kind === 'block') this.#partitions = [...this.#partitions, injection]
    this.running?.faults.inject(injection)
  }

  pause(): void {
    this.#process.pause()
  }

  resume(): void {
    this.#process.resume()
  }

  async start(): Promise<void> {
    if (this.running !== undefined) return
    await this.begin()
    await this.#listen().catch(async (error: unknown) => {
      await this.stop()
      throw error
    })
    await this.#deps.whenLinked()
  }

  async kill(): Promise<void> {
    const closing = Promise.all([this.#close(), this.running?.peers?.close()])
    this.#process.disconnect()
    await this.stop()
    await closing
    await this.#deps.whenLinked()
  }

  async stop(): Promise<void> {
    this.resume()
    this.inject(['delay', '0'])
    await this.#close()
    await this.end()
  }

  /** Stops the node but leaves the listeners open for its replacement. */
  async end(): Promise<void> {
    const running = this.running
    this.running = undefined
    await running?.node.stop()
    await running?.peers?.close()
  }

  async begin(): Promise<void> {
    this.running = await this.#open()
    this.#served = this.running.faults.wrap(this.running.node)
  }

  /**
   * Deletes everything except the ring and bucket types. The node must be stopped.
   * @returns the number of records deleted.
   */
  async empty({ needsRepair }: { readonly needsRepair: boolean }): Promise<number> {
    const disk = await this.#deps.openDisk(this.name)
    return wipeDisk(disk, needsRepair).finally(() => disk.close())
  }

  async #open(): Promise<Running> {
    const { clock, random, log, network, host, timers, cookie, settings, tls, tenant } = this.#deps
    const disk = await this.#deps.openDisk(this.name)
    const common = { clock, random, log }
    const peers =
      cookie &&
      (await openPeers({
        ...common,
        self: this.name,
        cookie,
        network,
        host,
        timers,
        port: this.#peerPort,
      }))
    this.#peerPort = peers?.address.port ?? 0
    const faults = new InjectedFaults(clock, peers)
    for (const partition of this.#partitions) faults.inject(partition)
    const modules = tenant?.modules({ name: this.name, sync: false })
    const cluster = peers && { peers, timers }
    const options = { ...common, ...settings, tls, name: this.name, disk }
    const node = await openRiakNode({
      ...options,
      ...(cluster && { cluster }),
      ...(modules && { modules }),
    })
    return { node, peers, faults }
  }

  async #listen(): Promise<void> {
    const { clock, random, log, network, httpNetwork, host, authFailureDelayMs } = this.#deps
    const node = this.#createProxy()
    const common = { node, clock, random, log, host }
    const pb = await startPbListener({ ...common, network, authFailureDelayMs, port: this.pbPort })
    this.#close = () => pb.close()
    const http = await startHttpListener({
      ...common,
      network: httpNetwork,
      port: this.httpPort,
    })
    this.pbPort = pb.port
    this.httpPort = http.port
    this.#close = async () => {
      await Promise.all([pb.close(), http.close()])
    }
  }

  /** Returns a proxy that forwards to the current node instance. */
  #createProxy(): RiakNode {
    const current = (): RiakNode => {
      if (this.#served === undefined) throw new Error(`${this.name} has not started`)
      return this.#served
    }
    return new Proxy(current(), { get: (_, name): unknown => Reflect.get(current(), name) })
  }
}
