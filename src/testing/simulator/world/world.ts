/**
 * Blog servers and Riak nodes in one thread, on virtual time and a simulated network.
 *
 *     Hono app ─▶ Blog ─▶ Riak client ─▶ Protocol Buffers ─▶ node ◀─ peer frames ─▶ node ─▶ disk
 */

import type { Log, Random } from '../../../common/ports.ts'
import { AbsenceOracle } from './absence-oracle.ts'
import { BlogServer, type ServerOptions } from './blog-server.ts'
import { collectBucketTypes, type CustomTypes } from './bucket-types.ts'
import { StandaloneClient, type ClientHost, type ClientHostOptions } from './client-host.ts'
import { ExternalServices } from './external-services.ts'
import { Host } from './host.ts'
import { Network } from './network.ts'
import type { Quorums } from './quorums.ts'
import { RiakCluster } from './riak-cluster.ts'
import { Scheduler } from './scheduler.ts'
import { seededRandom } from './seeded-random.ts'
import { System, type ObjectRef, type Server } from './system.ts'

export interface Topology {
  readonly seed: number
  readonly nodes: number
  readonly servers: number
  readonly ringSize: number
  /** While the cluster has three nodes, half of the preflists have two replicas on one node. */
  readonly poorRing?: boolean | undefined
  /** Sets `allow_mult=false`, so that Riak keeps only the newest of several concurrent values. */
  readonly lastWriteWins?: boolean | undefined
  readonly quorums?: Quorums | undefined
  /** Each server follows the ring from one seed. Otherwise it is pinned to the first members. */
  readonly hasOneSeed?: boolean | undefined
  /** Otherwise the servers store the list of additional sites, but neither poll it nor serve them. */
  readonly servesAdditionalSites?: boolean
}

export class World extends System<BlogServer> {
  readonly failureDetectionMs = 15_000
  readonly scheduler: Scheduler = new Scheduler()
  readonly services: ExternalServices = new ExternalServices()
  readonly network: Network
  readonly cluster: RiakCluster
  readonly #absence = new AbsenceOracle(this)
  readonly #clients: StandaloneClient[] = []
  readonly #topology: Topology
  readonly #random: Random
  readonly #createLog: (host: string) => Log

  constructor(topology: Topology, createLog: (host: string) => Log) {
    super()
    this.#topology = topology
    this.#random = seededRandom(topology.seed)
    this.#createLog = createLog
    this.network = new Network(this.scheduler, seededRandom(this.#random.uint32()))
    this.cluster = new RiakCluster({
      scheduler: this.scheduler,
      network: this.network,
      ringSize: topology.ringSize,
      poorRing: topology.poorRing,
      createHost: (name) => this.#createHost(name),
    })
  }

  override get clientHosts(): readonly (ClientHost & Server)[] {
    return [...this.servers, ...this.#clients]
  }

  get hosts(): readonly Host[] {
    return [...this.cluster.members, ...this.clientHosts].map(({ host }) => host)
  }

  /** @param onOpen - receives each server's store, again after every restart. */
  async start(
    onOpen: ServerOptions['onOpen'] = () => undefined,
    customTypes?: CustomTypes,
  ): Promise<void> {
    if (customTypes)
      this.cluster.replicaLog.customTypes = new Set(['default', ...Object.keys(customTypes)])
    const { nodes, hasOneSeed } = this.#topology
    await this.cluster.form(nodes, collectBucketTypes(this.#topology, customTypes))
    for (let index = 0; index < this.#topology.servers; index++) {
      // The first node never leaves, so it is the last choice.
      const seed = hasOneSeed === true ? `n${(index + 1) % nodes}` : undefined
      const server = this.#createServer(`s${index}`, { index, seed, onOpen, runsWorkers: true })
      this.servers.push(server)
      await server.start()
    }
  }

  async startClient(): Promise<StandaloneClient> {
    const client = new StandaloneClient({
      ...this.#createHostOptions(`c${this.#clients.length}`),
      index: this.clientHosts.length,
    })
    this.#clients.push(client)
    await client.start()
    return client
  }

  /** Starts a server with an empty data folder, for reading only. It has no workers, which could repair what a check looks for. */
  async startFreshServer(): Promise<BlogServer> {
    const server = this.#createServer('fresh', {
      index: 0,
      onOpen: () => undefined,
      runsWorkers: false,
    })
    await server.start()
    return server
  }

  mustBeAvailable(server: BlogServer): boolean {
    // Fixed quorums opt out of the guarantee.
    if (this.#topology.quorums !== undefined) return false
    return this.cluster.members.some(
      ({ host, riak }) =>
        host.isRunning &&
        // A node that has handed off its last partition, or has not received one yet, cannot store anything.
        riak?.membership.ring().owners.includes(riak.name) === true &&
        server.nodes.includes(host.name) &&
        this.network.isConnected(server.host.name, host.name),
    )
  }

  mayLookAbsent(server: BlogServer, object: ObjectRef): boolean {
    return this.#absence.mayLookAbsent(server, object)
  }

  override noteDisruption(durationMs?: number): void {
    this.#absence.recordPartition()
    super.noteDisruption(durationMs)
  }

  async recover(): Promise<void> {
    this.noteDisruption()
    this.network.heal()
    for (const host of this.hosts) host.skewMs = 0
    for (const node of this.cluster.members)
      await (node.needsRefill === true ? this.cluster.refill(node) : this.cluster.start(node))
    for (const client of this.clientHosts) await client.start()
    await this.cluster.finishTransfers()
  }

  #createServer(
    name: string,
    options: Pick<ServerOptions, 'index' | 'seed' | 'onOpen' | 'runsWorkers'>,
  ): BlogServer {
    return new BlogServer({
      ...options,
      ...this.#createHostOptions(name),
      services: this.services,
      servesAdditionalSites: this.#topology.servesAdditionalSites === true,
    })
  }

  #createHostOptions(name: string): Omit<ClientHostOptions, 'index'> {
    return {
      host: this.#createHost(name),
      network: this.network,
      nodes: this.cluster.members.map(({ host }) => host.name),
      quorums: this.#topology.quorums,
    }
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
