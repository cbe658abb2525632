/** Node options: injected ports, settings and cluster configuration. */

import type { Clock, Random, Disk, Log, TlsIdentity } from '../../common/ports.ts'
import type { ClusterTimers } from '../ring/cluster-timers.ts'
import type { HandoffRing } from '../handoff/handoff-manager.ts'
import type { JavascriptEngine } from '../javascript/javascript-engine.ts'
import type { RegisteredModules } from '../mapreduce/flow.ts'
import type { Peers } from '../peers/peers.ts'
import type { RingCluster } from '../ring/membership.ts'

/** The version of Riak that this node imitates. */
export const riakVersion = '3.2.3'

export interface NodeOptions {
  /** An Erlang node name such as `dev1@127.0.0.1`. A disk can only be reopened under its original name. */
  readonly name: string
  /** The node closes it in `stop()`. */
  readonly disk: Disk
  readonly clock: Clock
  readonly random: Random
  readonly log: Log
  /** Partitions, a power of two; fixed when a disk is first opened. Default 64. */
  readonly ringSize?: number
  /** `storage.sync`: an acknowledged write survives a power cut. Default false. */
  readonly sync?: boolean
  /** Riak's `delete_mode`. A number is the delay in ms before a tombstone is reaped. Default 3,000. */
  readonly deleteMode?: 'keep' | 'immediate' | number
  /** Maximum concurrent requests; further ones fail with `overload`. Default 50,000, like Riak's `fsm_limit`. */
  readonly fsmLimit?: number
  /** Size of the object cache; 0 disables it. Default 24 MiB. */
  readonly objectCacheBytes?: number
  /** MapReduce modules available in addition to the built-in one. */
  readonly modules?: RegisteredModules
  /** Runs JavaScript phases, which are disabled if it is absent. The node does not close it. */
  readonly javascript?: JavascriptEngine
  /** The node's TLS identity. Without one, TLS is unavailable and `security enable` fails. */
  readonly tls?: () => Promise<TlsIdentity>
  /** If absent, the node runs standalone. */
  readonly cluster?: NodeCluster
}

/** A node's connection to the others of its cluster. */
export interface NodeCluster {
  /** The node does not close them. */
  readonly peers: Peers
  readonly timers: ClusterTimers
  /** Resolves the address of a node that is not a member. */
  readonly directory?: RingCluster['directory']
  readonly chooseClaim?: RingCluster['chooseClaim']
  readonly isAlone?: RingCluster['isAlone'] | undefined
  /** Called when the cluster has removed this node: its process may end. */
  readonly onRemoved?: () => void
  /** Overrides the gossiped ring in tests. */
  readonly ring?: HandoffRing
}

/** Node options with the ring resolved. */
export interface ResolvedNodeOptions extends Omit<NodeOptions, 'cluster'> {
  readonly cluster: (NodeCluster & { readonly ring: HandoffRing }) | undefined
}
