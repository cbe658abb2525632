/** Decides from the real replicas and routes whether a server may report an existing object as missing. */

import type { BlogServer } from './blog-server.ts'
import type { Network } from './network.ts'
import { replicaCount, type ClusterNode, type RiakCluster } from './riak-cluster.ts'
import type { ObjectRef, System } from './system.ts'

/** A node's "not found" is no evidence for this long after it has returned, joined or been cut off. */
export const recoveryMs = 300_000

type ObservedWorld = System<BlogServer> & {
  readonly network: Network
  readonly cluster: RiakCluster
}

export class AbsenceOracle {
  readonly #world: ObservedWorld
  /** By the names of a server and a node. */
  readonly #cutOffAtMs = new Map<string, number>()

  constructor(world: ObservedWorld) {
    this.#world = world
  }

  /** Call it before connectivity changes. A partition counts once the nodes, and then the servers, can have detected it. */
  recordPartition(): void {
    const { servers, cluster, scheduler, disruptedAtMs, failureDetectionMs } = this.#world
    if (scheduler.nowMs - disruptedAtMs < 2 * failureDetectionMs) return
    for (const server of servers)
      for (const node of cluster.members.filter((each) => !this.#isReachable(server, each)))
        this.#cutOffAtMs.set(`${server.name} ${node.host.name}`, scheduler.nowMs)
  }

  /**
   * True if a majority of the object's primaries lack it, on distinct reachable nodes that have not failed recently, and
   * its replicas are all unreachable or on fallbacks that have yet to hand them off.
   */
  mayLookAbsent(server: BlogServer, object: ObjectRef): boolean {
    const { cluster, scheduler, disruptedAtMs, failureDetectionMs } = this.#world
    const holders = cluster.replicaLog.findNodes(object)
    const hasReplica = ({ host }: ClusterNode): boolean => holders.includes(host.name)
    // Until then, a node that has returned may still count as down.
    const isDetected = scheduler.nowMs - disruptedAtMs >= failureDetectionMs
    const majority = Math.min(Math.ceil(replicaCount / 2), cluster.members.length)
    // Nodes can disagree about the ring while its membership changes.
    return this.#listCoordinators(server).some((coordinator) => {
      const owners = cluster.findOwners(coordinator, server.blog.site, object)
      const reachable = owners.filter((node) => this.#isReachable(server, node))
      if (isDetected && reachable.some(hasReplica)) return false
      const lacking = reachable.filter((node) => !hasReplica(node))
      return lacking.filter((node) => !this.#hasFailedRecently(server, node)).length >= majority
    })
  }

  #listCoordinators({ name, nodes, seed }: BlogServer): readonly ClusterNode[] {
    const { cluster, network } = this.#world
    return cluster.members.filter(
      ({ host }) =>
        host.isRunning &&
        (seed !== undefined || nodes.includes(host.name)) &&
        network.isConnected(name, host.name),
    )
  }

  #isReachable(server: BlogServer, { host }: ClusterNode): boolean {
    const reachesHost = (coordinator: ClusterNode): boolean =>
      this.#world.network.isConnected(coordinator.host.name, host.name)
    return host.isRunning && this.#listCoordinators(server).some(reachesHost)
  }

  /** A server may be unable to learn of a failure that ended before it was running, or between two of its probes. */
  #hasFailedRecently(server: BlogServer, { host }: ClusterNode): boolean {
    const cutOffAtMs = this.#cutOffAtMs.get(`${server.name} ${host.name}`) ?? -Infinity
    const sinceMs = Math.max(server.host.startedAtMs, this.#world.scheduler.nowMs - recoveryMs)
    const isBrief = host.startedAtMs - host.crashedAtMs < this.#world.failureDetectionMs
    return Math.max(isBrief ? -Infinity : host.startedAtMs, cutOffAtMs) > sinceMs
  }
}
