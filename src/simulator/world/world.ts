/**
 * Blog servers and Riak nodes in one thread, on virtual time and a simulated network.
 *
 *     Hono app ─▶ Blog ─▶ Riak client ─▶ Protocol Buffers ─▶ node ◀─ peer frames ─▶ node ─▶ disk
 */

import { assert } from '../../kernel/errors.ts'
import type { Log, Random } from '../../kernel/ports.ts'
import { BlogServer } from './blog-server.ts'
import { ExternalServices } from './external-services.ts'
import { Host } from './host.ts'
import { Network } from './network.ts'
import { RiakCluster } from './riak-cluster.ts'
import { Scheduler } from './scheduler.ts'
import { seededRandom } from './seeded-random.ts'

export interface Topology {
  readonly seed: number
  readonly nodes: number
  readonly servers: number
  readonly ringSize: number
}

export class World {
  readonly scheduler: Scheduler = new Scheduler()
  readonly services: ExternalServices = new ExternalServices()
  readonly network: Network
  readonly cluster: RiakCluster
  readonly servers: BlogServer[] = []
  /** When connectivity last changed: a partition, a crash, a lost message, or the recovery from one. */
  disruptedAtMs: number = -Infinity
  readonly #topology: Topology
  readonly #random: Random
  readonly #createLog: (host: string) => Log

  constructor(topology: Topology, createLog: (host: string) => Log) {
    this.#topology = topology
    this.#random = seededRandom(topology.seed)
    this.#createLog = createLog
    this.network = new Network(this.scheduler, seededRandom(this.#random.uint32()))
    this.cluster = new RiakCluster({
      scheduler: this.scheduler,
      network: this.network,
      ringSize: topology.ringSize,
      createHost: (name) => this.#createHost(name),
    })
  }

  get hosts(): readonly Host[] {
    return [...this.cluster.members, ...this.servers].map(({ host }) => host)
  }

  server(index: number): BlogServer {
    const server = this.servers[index]
    assert(server !== undefined, 'the plan names an existing server')
    return server
  }

  async start(): Promise<void> {
    const { network, services, cluster } = this
    await cluster.form(this.#topology.nodes)
    const nodes = cluster.members.map(({ host }) => host.name)
    for (let index = 0; index < this.#topology.servers; index++) {
      const host = this.#createHost(`s${index}`)
      const server = new BlogServer({ index, host, network, nodes, services })
      this.servers.push(server)
      await server.start()
    }
  }

  noteDisruption(durationMs = 0): void {
    this.disruptedAtMs = Math.max(this.disruptedAtMs, this.scheduler.nowMs + durationMs)
  }

  reachesNode(server: BlogServer): boolean {
    return this.cluster.members.some(
      ({ host }) =>
        host.isRunning &&
        server.nodes.includes(host.name) &&
        this.network.isConnected(server.host.name, host.name),
    )
  }

  /** Ends every fault. */
  async recover(): Promise<void> {
    this.noteDisruption()
    this.network.heal()
    for (const host of this.hosts) host.skewMs = 0
    for (const node of this.cluster.members) await this.cluster.start(node)
    for (const server of this.servers) await server.start()
    await this.cluster.finishTransfers()
  }

  #createHost(name: string): Host {
    return new Host({
      name,
      scheduler: this.scheduler,
      seed: this.#random.uint32(),
      log: this.#createLog(name),
      causalClock: Array<number>(this.#topology.servers).fill(0),
    })
  }
}
