/**
 * Request options, results and errors, shared by all layers below `node/node.ts`.
 *
 * Source: basho/riak_kv src/riak_client.erl, riak_object.erl.
 */

import type { RiakObject } from './riak-object.ts'

/** The default type is named `default`, and its buckets are hashed without a type. */
export interface BucketId {
  readonly type: Uint8Array
  readonly bucket: Uint8Array
}

export type QuorumOption = number | 'one' | 'quorum' | 'all' | 'default'

/** A failed request. `text` is the Erlang term or sentence, as a Protocol Buffers client reads it in `errmsg`. */
export class RiakError extends Error {
  /** Printed term, e.g. `{r_val_unsatisfied,2,1}`, `timeout`, `no_type`, `overload`. */
  readonly text: string

  constructor(text: string) {
    super(text)
    this.name = 'RiakError'
    this.text = text
  }
}

/** In all options, undefined is the same as absent. */
type Options<Name extends string, Value> = { readonly [N in Name]?: Value | undefined }

/** Options of requests that list keys or buckets. */
export type ListOptions = Options<'timeoutMs', number>

/** Options common to get, put and delete. */
export type ReplicaOptions = Options<'timeoutMs' | 'nVal', number> &
  Options<'sloppyQuorum', boolean>

export type NodeGetOptions = ReplicaOptions &
  Options<'r' | 'pr' | 'nodeConfirms', QuorumOption> &
  Options<'basicQuorum' | 'notFoundOk', boolean>

export interface NodePutOptions
  extends
    ReplicaOptions,
    Options<'w' | 'dw' | 'pw' | 'nodeConfirms', QuorumOption>,
    Options<'returnBody' | 'returnHead' | 'ifNotModified' | 'ifNoneMatch' | 'asis', boolean> {
  /** Stores a tombstone. This is the content's `deleted` field, which inter-cluster replication sets. */
  readonly isDeleted?: boolean | undefined
  /** The client's context; the node decodes it. As in Riak, undecodable bytes are an internal error. */
  readonly vclock?: Uint8Array | undefined
}

export type NodeDeleteOptions = ReplicaOptions &
  Options<'rw' | 'r' | 'w' | 'pr' | 'pw' | 'dw', QuorumOption> &
  Options<'vclock', Uint8Array>

/** A 2i query; `$key` and `$bucket` are fields too. Range is inclusive at both ends. */
export interface NodeIndexQuery {
  readonly of: BucketId
  readonly field: Uint8Array
  readonly match:
    | { readonly kind: 'equals'; readonly value: Uint8Array }
    | { readonly kind: 'range'; readonly from: Uint8Array; readonly to: Uint8Array }
  readonly returnTerms: boolean
  /** PCRE-like filter on the term; `_bin` and `$key` only. */
  readonly termRegex?: string | undefined
  readonly maxResults?: number | undefined
  readonly continuation?: Uint8Array | undefined
  readonly paginationSort?: boolean | undefined
  readonly timeoutMs?: number | undefined
}

export interface NodeIndexResult {
  readonly term: Uint8Array | undefined
  readonly key: Uint8Array
}

/** Result of a get: the object (perhaps only tombstones), or not-found. */
export type NodeGetResult =
  | { readonly kind: 'found'; readonly object: RiakObject }
  | { readonly kind: 'deleted'; readonly object: RiakObject }
  | { readonly kind: 'notfound' }

/** A `catch` handler that turns a `RiakError` into undefined and rethrows anything else. */
export function ignoreRiakError(error: unknown): undefined {
  if (!(error instanceof RiakError)) throw error
  return undefined
}
