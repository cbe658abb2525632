/** The options of a node: its ports to the world, its settings, and its cluster. */

import type { Clock, Random, Disk, Log, TlsIdentity } from '../../kernel/ports.ts'
import type { ClusterTimers } from '../ring/cluster-timers.ts'
import type { HandoffRing } from '../handoff/handoff-manager.ts'
import type { JavascriptEngine } from '../javascript/javascript-engine.ts'
import type { RegisteredModules } from '../mapreduce/flow.ts'
import type { Peers } from '../peers/peers.ts'
import type { RingCluster } from '../ring/membership.ts'

/** The version of Riak that this node imitates. */
export const riakVersion = '3.2.3'

export interface NodeOptions {
  /** In Erlang's form, e.g. `dev1@127.0.0.1`; the disk remembers the first name and refuses others. */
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
  /** What happens to a tombstone that all replicas hold; a number: it is removed after so many ms. Default 3,000. */
  readonly deleteMode?: 'keep' | 'immediate' | number
  /** Most requests at once; further ones are answered `overload`. Default 50,000, as Riak's `fsm_limit`. */
  readonly fsmLimit?: number
  /** Objects that were read or written stay in memory up to this size; 0: none do. Default `keptCopiesBytesMax`. */
  readonly keptBytes?: number
  /** Functions that jobs may name by module, beside Riak's own. */
  readonly modules?: RegisteredModules
  /** Runs JavaScript phases; absent: `riak.javascript=off`. The node does not close it. */
  readonly javascript?: JavascriptEngine
  /** For clients that begin TLS. Absent: they cannot, and `security enable` is refused. */
  readonly tls?: () => Promise<TlsIdentity>
  /** Absent: this node is a cluster of its own. */
  readonly cluster?: NodeCluster
}

/** A node's connection to the others of its cluster. */
export interface NodeCluster {
  /** The node does not close them. */
  readonly peers: Peers
  readonly timers: ClusterTimers
  /** Finds the address of a node that is no member. */
  readonly directory?: RingCluster['directory']
  readonly isAlone?: RingCluster['isAlone'] | undefined
  /** Called when the cluster has removed this node: its process may end. */
  readonly onRemoved?: () => void
  /** For tests; default: the ring that the members gossip. */
  readonly ring?: HandoffRing
}

/** With the ring that places requests. */
export interface OpenedOptions extends Omit<NodeOptions, 'cluster'> {
  readonly cluster: (NodeCluster & { readonly ring: HandoffRing }) | undefined
}
