/**
 * The first steps of every get and put: resolves the bucket's settings and the key's preflist, and validates the
 * quorums before any vnode is contacted.
 *
 * Source: basho/riak_kv src/riak_kv_get_fsm.erl `validate_quorum/7`, riak_kv_put_fsm.erl `validate_options/1`.
 */

import { limits } from '../../common/limits.ts'
import type { BucketSettings, QuorumName } from '../ring/bucket-props.ts'
import type { Buckets } from '../ring/buckets.ts'
import {
  firstPrimary,
  hashKey,
  activePreflist,
  activePrimaries,
  countPrimaries,
  countNodes,
  type IsUp,
  type PreflistEntry,
} from '../ring/preflist.ts'
import type { Ring } from '../ring/ring.ts'
import {
  RiakError,
  type NodeGetOptions,
  type NodePutOptions,
  type QuorumOption,
  type ReplicaOptions,
} from '../objects/requests.ts'
import type { Bkey } from '../objects/disk-keys.ts'
import type { WriteQuorum } from './put-core.ts'
import type { ReadQuorum } from './get-core.ts'

/** Riak's default for requests without a timeout. */
export const timeoutMsDefault = 60_000

export interface Cluster {
  readonly ring: Ring
  readonly isUp: IsUp
  readonly buckets: Buckets
}

export interface Placement {
  readonly settings: BucketSettings
  /** The request's `n_val`, at most the bucket's N. */
  readonly n: number
  readonly preflist: readonly PreflistEntry[]
}

/** @throws RiakError `no_type`, `key_too_large`, `unavailable`, or `{n_val_violation,…}`. */
export function resolvePlacement(cluster: Cluster, at: Bkey, options: ReplicaOptions): Placement {
  if (at.key.length > limits.keyBytesMax) throw new RiakError('key_too_large')
  const settings = cluster.buckets.settings(at)
  if (settings === undefined) throw new RiakError('no_type')
  if (settings.requestFailure !== undefined) throw new RiakError(settings.requestFailure)
  const n = resolveN(options.nVal, settings)
  const { ring, isUp } = cluster
  const first = firstPrimary(hashKey(at, at.key, settings.keyFun), ring.size)
  const list = options.sloppyQuorum === false ? activePrimaries : activePreflist
  return { settings, n, preflist: list(ring, first, n, isUp) }
}

function requireAtMost(n: number, ...values: readonly number[]): void {
  for (const value of values) if (value > n) throw new RiakError(`{n_val_violation,${n}}`)
}

/** @throws RiakError in Riak's order: r, pr, primaries, vnodes, nodes. */
export function checkRead(placement: Placement, options: NodeGetOptions): ReadQuorum {
  const { settings, n, preflist } = placement
  const r = resolveQuorum('r', options.r, settings, n)
  requireAtMost(n, r)
  const pr = resolveQuorum('pr', options.pr, settings, n)
  requireAtMost(n, pr)
  const up = countPrimaries(preflist)
  if (pr > up) throw new RiakError(`{pr_val_unsatisfied,${pr},${up}}`)
  if (r > preflist.length) throw new RiakError(`{insufficient_vnodes,${preflist.length},need,${r}}`)
  const nodeConfirms = resolveQuorum('node_confirms', options.nodeConfirms, settings, n)
  const nodes = countNodes(preflist)
  if (nodeConfirms > nodes) {
    throw new RiakError(`{insufficient_nodes,${nodes},need,${nodeConfirms}}`)
  }
  return {
    n: preflist.length,
    r,
    pr,
    nodeConfirms,
    basicQuorum: options.basicQuorum ?? settings.basicQuorum,
    notFoundOk: options.notFoundOk ?? settings.notFoundOk,
    rules: settings,
  }
}

/** @throws RiakError in Riak's order: symbolic quorum values, N, primaries, vnodes, hooks. */
export function checkWrite(placement: Placement, options: NodePutOptions): WriteQuorum {
  const { settings, n, preflist } = placement
  const pw = resolveQuorum('pw', options.pw, settings, n)
  const nodeConfirms = resolveQuorum('node_confirms', options.nodeConfirms, settings, n)
  const w = resolveQuorum('w', options.w, settings, n)
  // The coordinator stores before the others, so at least one durable write always happens.
  const dw = Math.max(1, resolveQuorum('dw', options.dw, settings, n))
  requireAtMost(n, pw, nodeConfirms, w, dw)
  if (preflist.length === 0) throw new RiakError('all_nodes_down')
  const up = countPrimaries(preflist)
  if (pw > up) throw new RiakError(`{pw_val_unsatisfied,${pw},${up}}`)
  const needed = Math.max(1, w, dw, pw)
  if (preflist.length < needed) {
    throw new RiakError(`{insufficient_vnodes,${preflist.length},need,${needed}}`)
  }
  // Replication and restores bypass hooks, since their objects were accepted before.
  if (settings.putFailure !== undefined && options.asis !== true) {
    throw new RiakError(settings.putFailure)
  }
  return { n: preflist.length, w, dw, pw, nodeConfirms }
}

/*
 * Quorum values: one = 1 · quorum = ⌊N/2⌋+1 · all = N · default = the bucket's property · a number is itself
 *
 * Source: basho/riak_kv src/riak_kv_util.erl `expand_rw_value/4`.
 */

/**
 * @param requested - undefined or `default` selects the bucket property.
 * @throws RiakError for an unknown symbolic value.
 */
export function resolveQuorum(
  name: QuorumName,
  requested: QuorumOption | undefined,
  settings: BucketSettings,
  n: number,
): number {
  const value =
    requested === undefined || requested === 'default' ? settings.quorums[name] : requested
  if (typeof value === 'number') return value
  if (value === 'one') return 1
  if (value === 'quorum') return Math.floor(n / 2) + 1
  if (value === 'all') return n
  throw new RiakError(`{${name}_val_violation,${value}}`)
}

/**
 * Returns the number of replicas for a request, which is at most the bucket's N.
 * @throws RiakError `{n_val_violation,N}`
 */
export function resolveN(requested: number | undefined, settings: BucketSettings): number {
  if (requested === undefined) return settings.nVal
  if (requested < 1 || requested > settings.nVal)
    throw new RiakError(`{n_val_violation,${requested}}`)
  return requested
}
