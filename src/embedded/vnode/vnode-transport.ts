/**
 * The interface between get and put requests and the vnodes: those of this node (`local-vnodes.ts`) or of the
 * whole cluster (`cluster-vnodes.ts`).
 *
 *     get-fsm ── get ──────────▶ vnodes ── one reply each
 *     put-fsm ── coordinate ───▶ vnode ── received, stored(object) │ failed
 *             ── put ──────────▶ vnode ── received, stored(object) │ failed
 *
 * A request gets no reply if its node fails, so callers need a timeout. A coordinated put also names the other replicas
 * on the coordinator's node. They are written in the same batch, so none can hold a write that the coordinator lacks.
 *
 * Source: basho/riak_kv src/riak_kv_vnode.erl (commands), riak_kv_put_fsm.erl (replies).
 */

import type { DataOp } from '../datatype/data-values.ts'
import type { BucketSettings } from '../ring/bucket-props.ts'
import type { VnodeRef } from '../ring/preflist.ts'
import type { BucketId } from '../objects/requests.ts'
import type { Bkey } from '../objects/disk-keys.ts'
import type { MergeRules, RiakObject } from '../objects/riak-object.ts'

export type GetReply =
  | { readonly kind: 'object'; readonly object: RiakObject }
  | { readonly kind: 'notfound' }
  /** `reason` is Riak's printed error term. */
  | { readonly kind: 'failed'; readonly reason: string }

export type PutEvent =
  /** The vnode has the request (w). */
  | { readonly kind: 'received' }
  /** The write is durable (dw). Includes the object as stored. */
  | { readonly kind: 'stored'; readonly object: RiakObject }
  | { readonly kind: 'failed'; readonly reason: string }

/** The bucket properties that a vnode needs. */
export type VnodeSettings = MergeRules & Pick<BucketSettings, 'prune'>

export interface VnodePut {
  readonly at: Bkey
  readonly object: RiakObject
  readonly settings: VnodeSettings
  /** Gregorian seconds of the put's start: for pruning and the clock's timestamps. */
  readonly startedAt: number
  /** Read repair: limits of size and siblings are not applied, the clock is not pruned. */
  readonly isRepair: boolean
  /** The coordinator changes the data type it holds; the other replicas store its result. */
  readonly dataOp?: DataOp | undefined
  /** The client waits for more receipts than durable writes (W > DW): send `received` as well as `stored`. */
  readonly isReceiptWanted?: boolean | undefined
}

export type OnGetReply<V> = (from: V, reply: GetReply) => void
export type OnPutEvent = (from: VnodeRef, event: PutEvent) => void

export interface VnodeRead {
  readonly vnode: VnodeRef
  readonly at: Bkey
}

export interface VnodeTransport {
  /** Reads one object from several vnodes. Each replies once; local ones may reply synchronously. */
  get<V extends VnodeRef>(to: readonly V[], at: Bkey, on: OnGetReply<V>): void
  /** Reads many objects into memory, each from one vnode, in the order of `reads`. */
  getMany(reads: readonly VnodeRead[]): Promise<readonly GetReply[]>
  put(to: VnodeRef, put: VnodePut, on: OnPutEvent): void
  coordinate(
    to: VnodeRef,
    otherReplicasOnNode: readonly VnodeRef[],
    put: VnodePut,
    on: OnPutEvent,
  ): void
  /** Reaps the tombstone according to the node's delete mode, unless its vector clock has changed. */
  reap(to: VnodeRef, at: Bkey, tombstone: RiakObject): void
}

/** Objects after `after` (exclusive), in order of their keys. */
export interface KeyFold {
  readonly of: BucketId
  readonly from?: Uint8Array | undefined
  readonly to?: Uint8Array | undefined
  readonly after?: Uint8Array | undefined
}

/** Entries of one field in order of (term, key); terms as on the disk. */
export interface TermFold {
  readonly of: BucketId
  readonly field: Uint8Array
  readonly from: Uint8Array
  readonly to: Uint8Array
  readonly after?: FoldedTerm | undefined
}

/** Each bucket of a type once, in order. */
export interface BucketFold {
  readonly type: Uint8Array
  readonly after?: Uint8Array | undefined
}

export interface FoldedTerm {
  readonly term: Uint8Array
  readonly key: Uint8Array
}

/** Ordered folds over a vnode. Call `return()` to cancel one. */
export interface VnodeFolds {
  keys(vnode: VnodeRef, fold: KeyFold): AsyncIterable<Uint8Array, void>
  terms(vnode: VnodeRef, fold: TermFold): AsyncIterable<FoldedTerm, void>
  buckets(vnode: VnodeRef, fold: BucketFold): AsyncIterable<Uint8Array, void>
}
