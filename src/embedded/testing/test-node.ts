/**
 * One node of a test cluster. It can be killed and restarted, and only `reset` deletes its data.
 *
 *     client ──▶ listeners (kept across `reset`) ──▶ node (replaced by `reset`) ──▶ disk
 */

import { wipeDisk } from '../node/wipe-disk.ts'
import { openPeers, type Peers } from '../peers/peers.ts'
import { openRiakNode, type EmbeddedRiakNode } from '../node/node.ts'
import { startHttpListener } from '../listen/http/http-listener.ts'
import { startPbListener } from '../listen/pb/pb-listener.ts'
import type { JavascriptEngine } from '../javascript/javascript-engine.ts'
import type { ClusterTimers } from '../ring/cluster-timers.ts'
import type {
  Clock,
  Connection,
  Random,
  Disk,
  HttpNetwork,
  Log,
  Network,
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
  /** Restarts a killed node with the same ports and data. */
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
  readonly tls: () => Promise<TlsIdentity>
  /** The delay before responding to a wrong password. */
  readonly authFailureDelayMs: number
  readonly openDisk: (name: string) => Promise<Disk>
  /** Resolves when all running nodes are connected. */
  readonly whenLinked: () => Promise<void>
}

interface Running {
  readonly node: EmbeddedRiakNode
  readonly peers: Peers | undefined
}

export class InProcessNode implements TestNode {
  readonly name: string
  readonly host: string
  pbPort: number
  httpPort: number
  running: Running | undefined
  readonly #deps: TestNodeDeps
  readonly #connections = new Set<Connection>()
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
    this.#deps = deps
  }

  async start(): Promise<void> {
    if (this.running !== undefined) return
    await this.begin()
    await this.#listen()
    await this.#deps.whenLinked()
  }

  async kill(): Promise<void> {
    const closing = this.#close()
    for (const connection of this.#connections) connection.destroy()
    await closing
    await this.end()
  }

  /** Lets in-flight requests finish first. */
  async stop(): Promise<void> {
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
  }

  /** Deletes everything except the ring and bucket types. The node must be stopped. */
  async empty(): Promise<void> {
    const disk = await this.#deps.openDisk(this.name)
    await wipeDisk(disk, false).finally(() => disk.close())
  }

  async #open(): Promise<Running> {
    const { clock, random, log, network, host, timers, cookie, settings, tls } = this.#deps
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
    const cluster = peers && { peers, timers }
    const options = { ...common, ...settings, tls, name: this.name, disk }
    const node = await openRiakNode({ ...options, ...(cluster && { cluster }) })
    return { node, peers }
  }

  async #listen(): Promise<void> {
    const { clock, random, log, httpNetwork, host, authFailureDelayMs } = this.#deps
    const node = this.nodeProxy()
    const common = { node, clock, random, log, host }
    const network = this.#trackConnections(this.#deps.network)
    const pb = await startPbListener({ ...common, network, authFailureDelayMs, port: this.pbPort })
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

  /** Tracks connections so that `kill` can destroy them. */
  #trackConnections(network: Network): Network {
    return {
      listen: (at, accept) =>
        network.listen(at, (connection) => {
          this.#connections.add(connection)
          accept(connection)
        }),
    }
  }

  /** Returns a proxy that forwards to the current node instance. */
  nodeProxy(): EmbeddedRiakNode {
    const current = (): EmbeddedRiakNode => {
      if (this.running === undefined) throw new Error(`${this.name} is not running`)
      return this.running.node
    }
    return new Proxy(current(), {
      get: (_, name) => {
        const node = current()
        const member: unknown = Reflect.get(node, name)
        return typeof member === 'function' ? (member.bind(node) as unknown) : member
      },
    })
  }
}
