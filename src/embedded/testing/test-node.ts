/**
 * One node of a Riak for tests: it can be killed and started again, and loses what it stores only by `reset`.
 *
 *     client ──▶ listeners, which stay ──▶ the node, which `renew` replaces ──▶ disk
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
} from '../../kernel/ports.ts'

export interface TestNode {
  /** As Riak names it, such as `dev1@127.0.0.1`. */
  readonly name: string
  readonly host: string
  readonly pbPort: number
  readonly httpPort: number
  /** `kill -9`: its connections break, and no more are taken. Its disk stays. */
  kill(): Promise<void>
  /** After `kill`: the same ports, the same disk. */
  start(): Promise<void>
}

export interface NodeWorld {
  readonly clock: Clock
  readonly random: Random
  readonly log: Log
  readonly network: PeerNetwork
  readonly httpNetwork: HttpNetwork
  readonly host: string
  readonly timers: ClusterTimers
  /** Shared by the nodes of a cluster. Absent: the node is a cluster of its own. */
  readonly cookie: Uint8Array | undefined
  readonly settings: { readonly ringSize?: number; readonly javascript?: JavascriptEngine }
  readonly tls: () => Promise<TlsIdentity>
  /** How long the answer to a wrong password takes. */
  readonly refusalMs: number
  readonly openDisk: (name: string) => Promise<Disk>
  /** Resolves when the nodes that run reach each other. */
  readonly whenLinked: () => Promise<void>
}

interface Running {
  readonly node: EmbeddedRiakNode
  readonly peers: Peers | undefined
}

export class OwnNode implements TestNode {
  readonly name: string
  readonly host: string
  pbPort: number
  httpPort: number
  running: Running | undefined
  readonly #world: NodeWorld
  readonly #connections = new Set<Connection>()
  #peerPort = 0

  #close: () => Promise<void> = () => Promise.resolve()

  constructor(
    name: string,
    world: NodeWorld,
    ports: { readonly pb: number; readonly http: number },
  ) {
    this.name = name
    this.host = world.host
    this.pbPort = ports.pb
    this.httpPort = ports.http
    this.#world = world
  }

  async start(): Promise<void> {
    if (this.running !== undefined) return
    await this.begin()
    await this.#listen()
    await this.#world.whenLinked()
  }

  async kill(): Promise<void> {
    const closing = this.#close()
    for (const connection of this.#connections) connection.destroy()
    await closing
    await this.end()
  }

  /** Lets requests under way be answered. */
  async stop(): Promise<void> {
    await this.#close()
    await this.end()
  }

  /** The node ends; its listeners stay for the next one. */
  async end(): Promise<void> {
    const running = this.running
    this.running = undefined
    await running?.node.stop()
    await running?.peers?.close()
  }

  async begin(): Promise<void> {
    this.running = await this.#open()
  }

  /** While it does not run: only its ring and bucket types are left. */
  async empty(): Promise<void> {
    const disk = await this.#world.openDisk(this.name)
    await wipeDisk(disk, false).finally(() => disk.close())
  }

  async #open(): Promise<Running> {
    const { clock, random, log, network, host, timers, cookie, settings, tls } = this.#world
    const disk = await this.#world.openDisk(this.name)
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
    const { clock, random, log, httpNetwork, host, refusalMs } = this.#world
    const node = this.anyNode()
    const common = { node, clock, random, log, host }
    const network = this.#breakable(this.#world.network)
    const pb = await startPbListener({ ...common, network, refusalMs, port: this.pbPort })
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

  /** Remembers its connections, so that `kill` can break them. */
  #breakable(network: Network): Network {
    return {
      listen: (at, accept) =>
        network.listen(at, (connection) => {
          this.#connections.add(connection)
          accept(connection)
        }),
    }
  }

  /** Whichever node runs when a request comes. */
  anyNode(): EmbeddedRiakNode {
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
