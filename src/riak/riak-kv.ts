/**
 * The Riak client interface. `client/connect-riak.ts` implements it over Protocol Buffers.
 *
 * Every call settles within its deadline, with a value or a `StoreError` whose `outcome` says whether a write may have
 * happened. Missing objects are returned as `undefined`.
 */

import type { StoreErrorCode } from '../common/errors.ts'
import type { BucketLocation, Location } from '../common/cluster/location.ts'
import type { JsonValue } from '../common/encoding/json.ts'

declare const brand: unique symbol

/** Riak's vector clock: a read returns it, and the next write of the object sends it back. Only Riak reads it. */
export type CausalContext = Uint8Array & { readonly [brand]: 'CausalContext' }

/** A symbolic quorum or a number of vnodes. */
export type Quorum = 'one' | 'quorum' | 'all' | 'default' | number

export interface IndexEntry {
  /** Ends in `_bin` or `_int`; lower case. */
  readonly field: string
  /** Decimal text for `_int`. */
  readonly value: string
}

/** The value that a put stores. */
export interface Content {
  readonly value: Uint8Array
  readonly contentType: string
  readonly indexes?: readonly IndexEntry[]
  readonly userMeta?: Readonly<Record<string, string>>
}

/** One of the concurrent values of an object. A tombstone has an empty value. */
export interface Sibling {
  readonly value: Uint8Array
  readonly contentType: string
  readonly indexes: readonly IndexEntry[]
  readonly userMeta: Readonly<Record<string, string>>
  readonly isTombstone: boolean
  /** Riak's vtag, unique to this value. */
  readonly vtag: string
  /** The server's wall clock at the put, in ms. */
  readonly lastModifiedMs: number
}

/** The result of a read: one value, or several concurrent ones. */
export interface Fetched {
  /** Send it with the next put of this object. */
  readonly context: CausalContext
  readonly siblings: readonly Sibling[]
}

export interface CallOptions {
  /** Riak's `timeout`; the call itself ends at most `riakGraceMs` later. Default: `riakTimeoutMsDefault`. */
  readonly timeoutMs?: number
  /**
   * Lets the client raise `timeoutMs` up to this value while all nodes are slow. Set it if a timeout leads to another
   * request.
   */
  readonly maxTimeoutMs?: number
  /** A node (`StoreError.node`) to use only if no other is free. */
  readonly avoid?: string | undefined
}

export interface GetOptions extends CallOptions {
  readonly r?: Quorum
  readonly pr?: Quorum
  readonly basicQuorum?: boolean
  /** Default true, as in Riak. */
  readonly notFoundOk?: boolean
  /** Fetch only metadata. Siblings have empty values. */
  readonly head?: boolean
  /** For a deleted object, return its context instead of `undefined`. Default true: the next put must cover it. */
  readonly deletedContext?: boolean
  /** A previous result, for a conditional get. It is returned as is if the object is unchanged. */
  readonly known?: Fetched
  /** Try each node until one finds the object. A partitioned node sees only its own replicas. */
  readonly everywhere?: boolean
  /** Saves the request that checks, after "not found", that the node has not just left its cluster. */
  readonly skipsMembershipCheck?: boolean
  /** One of many reads for a list. While all connections are busy, other requests are sent first. */
  readonly isBulk?: boolean
  /** Read only the first primary replica. Fails while its node is down. */
  readonly firstOwnerOnly?: boolean
}

export interface PutOptions extends CallOptions {
  /** The context of the read that this value is based on. Without it, the value becomes a sibling of what is stored. */
  readonly context?: CausalContext
  readonly w?: Quorum
  readonly dw?: Quorum
  readonly pw?: Quorum
  /** Return what is stored afterwards, siblings included. */
  readonly returnBody?: boolean
  readonly ifNoneMatch?: boolean
  readonly ifNotModified?: boolean
  /** Write only to primaries, never to fallbacks (`sloppy_quorum=false`). */
  readonly ownersOnly?: boolean
  /** Write only to the first primary replica, whose node then coordinates the put. Fails while that node is down. */
  readonly firstOwnerOnly?: boolean
  /**
   * Retry on another node if the connection breaks. Use it only if a duplicate sibling merges harmlessly. By default,
   * the put fails with the outcome `indefinite`.
   */
  readonly isRepeatable?: boolean
}

export interface DeleteOptions extends CallOptions {
  readonly context?: CausalContext
  readonly rw?: Quorum
}

/** Exact (`equals`) or inclusive range (`from`…`to`) query on `x_bin`, `x_int`, `$key` or `$bucket`. */
export interface IndexQuery extends CallOptions {
  readonly type: string
  readonly bucket: string
  readonly field: string
  readonly equals?: string
  readonly from?: string
  readonly to?: string
  readonly returnTerms?: boolean
  /** The page size. Paginated results are sorted. */
  readonly maxResults?: number
  readonly continuation?: Uint8Array | undefined
}

export interface IndexPage {
  /** `term` only with `returnTerms`. */
  readonly entries: readonly { readonly key: string; readonly term?: string }[]
  /** For the next page, which may be empty; undefined after the last one. */
  readonly continuation: Uint8Array | undefined
}

/** The bucket properties that Ringpost uses. */
export interface BucketProps {
  readonly n_val?: number
  readonly allow_mult?: boolean
  readonly last_write_wins?: boolean
  readonly dvv_enabled?: boolean
  readonly notfound_ok?: boolean
  readonly basic_quorum?: boolean
  readonly r?: Quorum
  readonly w?: Quorum
  readonly dw?: Quorum
  readonly rw?: Quorum
  readonly pr?: Quorum
  readonly pw?: Quorum
  readonly datatype?: string
}

export interface PreflistEntry {
  /** From 0 to the size of the ring - 1. */
  readonly partition: number
  readonly node: string
  readonly isPrimary: boolean
}

/** All objects of a bucket, or those that an index query finds: an exact term, or an inclusive range. */
export type JobBucket = BucketLocation &
  (
    | { readonly field?: never }
    | { readonly field: string; readonly equals: string }
    | { readonly field: string; readonly from: string; readonly to: string }
  )

/** The function of a phase: Erlang on the cluster, or JavaScript (Riak 2.x only). */
export type JobFunction = {
  readonly arg?: JsonValue
  /** Whether to return this phase's results. By default, true only for the last phase. */
  readonly keep?: boolean
} & (
  | { readonly language: 'erlang'; readonly module: string; readonly function: string }
  | { readonly language: 'javascript'; readonly source: string }
  | { readonly language: 'javascript'; readonly name: string }
)

/** A map runs once per input, on a node that holds it. A reduce runs on batches, including its own output. */
export type MapReducePhase = { readonly map: JobFunction } | { readonly reduce: JobFunction }

/** The map function also gets `keyData`; for a missing object an Erlang function gets nothing else, not even the key. */
export type JobKey = Location & { readonly keyData?: JsonValue }

/** A MapReduce job. It reads only one replica of each input, which may be missing or old. */
export interface MapReduceJob extends CallOptions {
  /** At least one object, or a bucket. */
  readonly inputs: readonly JobKey[] | JobBucket
  /** At least one. */
  readonly query: readonly MapReducePhase[]
}

/** A seed, which is an entry of RIAK_NODES, or a member that was found through one. */
export interface NodeHealth {
  /** As in `StoreError.node`. */
  readonly address: string
  readonly isDown: boolean
  /** Why its last probe failed; empty while it is up. */
  readonly reason: string
  /** The node responds but is excluded, because it belongs to a different cluster. */
  readonly isForeignNode?: boolean
  /** @internal The ring member whose name led to this address. Absent for a seed. */
  readonly member?: string
}

export interface RiakHealth {
  readonly up: number
  readonly of: number
  /** Monotonic ms. */
  readonly changedAtMs: number
  /** Absent where the backend has no addresses. */
  readonly nodes?: readonly NodeHealth[]
  /** @internal Seeds that are no member's address, such as one that has left. They are not in `nodes`. */
  readonly unusedSeeds?: readonly NodeHealth[]
  /** Why an embedded node's disk is not writable. Cleared by the next successful write. */
  readonly rejectionReason?: string
}

/** A node's recent latencies in ms, measured by the client. Absent if there are too few samples. */
export interface NodeTimes {
  readonly address: string
  readonly reads?: LatencySummary
  readonly writes?: LatencySummary
}

export interface LatencySummary {
  readonly median: number
  /** The 95th percentile. */
  readonly slow: number
}

export interface RiakKv {
  ping(options?: CallOptions): Promise<void>
  serverInfo(options?: CallOptions): Promise<{ readonly node: string; readonly version: string }>
  get(at: Location, options?: GetOptions): Promise<Fetched | undefined>
  /** @returns the stored object if `returnBody` is set, otherwise `undefined`. */
  put(at: Location, content: Content, options?: PutOptions): Promise<Fetched | undefined>
  delete(at: Location, options?: DeleteOptions): Promise<void>
  /** All keys, those of tombstones included. Only for tests and small buckets: Riak reads every key of the type. */
  listKeys(of: BucketLocation, options?: CallOptions): Promise<readonly string[]>
  listBuckets(type: string, options?: CallOptions): Promise<readonly string[]>
  queryIndex(query: IndexQuery): Promise<IndexPage>
  bucketProps(of: BucketLocation): Promise<BucketProps>
  setBucketProps(of: BucketLocation, props: BucketProps): Promise<void>
  resetBucketProps(of: BucketLocation): Promise<void>
  /** @throws OperationError `BLOG_NO_BUCKET_TYPE` where the type is unknown or not active. */
  typeProps(type: string): Promise<BucketProps>
  setTypeProps(type: string, props: BucketProps): Promise<void>
  preflist(at: Location, options?: CallOptions): Promise<readonly PreflistEntry[]>
  /**
   * `timeoutMs` is `jobTimeoutMsDefault` by default.
   *
   * @returns the results of the last phase with `keep`, in any order.
   * @throws JobRefusedError if the cluster cannot run the job or a phase fails.
   * @throws OperationError `BLOG_TOO_LARGE` above `jobResultBytesMax`, `BLOG_UNREADABLE_VALUE` if the results are not a
   *   list (Riak turns a list of pairs into an object), or `BLOG_TIMEOUT`.
   */
  mapReduce(job: MapReduceJob): Promise<readonly JsonValue[]>
  /**
   * Add `amount` (a safe integer, may be negative) to a Riak counter. It is sent only once: after an `indefinite`
   * failure it may or may not have been counted.
   *
   * @returns the new value.
   */
  updateCounter(at: Location, amount: number, options?: CallOptions): Promise<number>
  /** @returns undefined if the counter does not exist. */
  fetchCounter(at: Location, options?: CallOptions): Promise<number | undefined>
  /** How many nodes are usable, and since when. The store uses this to decide whether to trust "not found". */
  health(): RiakHealth
  /** @internal When each Riak node last disconnected or reconnected, by its name, in monotonic ms. */
  connectionChanges?(): ReadonlyMap<string, number>
  /** @internal Reads the ring now, and resolves once each new member has been tried. */
  followRing?(): Promise<void>
  /** Latencies per node. Absent if the backend has no addresses. */
  times?(): readonly NodeTimes[]
  /**
   * Subscribes to completed calls, for metrics.
   * @returns the unsubscribe function.
   */
  onCall?(listener: (call: CompletedCall) => void): () => void
  /** @internal See `ConnectOptions.testSettleMs`. */
  readonly testSettleMs?: number | undefined
  /** Requests sent so far, by kind. */
  counts(): Readonly<Record<string, number>>
  /** Idempotent; afterwards nothing keeps the process alive. */
  stop(): Promise<void>
}

/** Credentials for a cluster with security enabled (`riak admin security enable`). */
export interface RiakLogin {
  readonly user: string
  /** Empty for certificate or trusted-address authentication. */
  readonly password: string
  /** The CAs trusted for node certificates (PEM). Defaults to those of Node.js. */
  readonly ca?: string
  /** The client certificate and key (PEM), for nodes that require one. */
  readonly certificate?: { readonly cert: string; readonly key: string }
  /** Allow plaintext connections to nodes without security. Intended for use while enabling it. */
  readonly mayBePlain: boolean
}

/** The call types, as named by `counts()`. A write may take effect without a response. Short reads are hedged. */
export const callKinds = {
  ping: 'read',
  serverInfo: 'read',
  get: 'short read',
  put: 'write',
  delete: 'write',
  listKeys: 'read',
  listBuckets: 'read',
  queryIndex: 'short read',
  bucketProps: 'read',
  setBucketProps: 'write',
  resetBucketProps: 'write',
  typeProps: 'read',
  setTypeProps: 'write',
  preflist: 'short read',
  mapReduce: 'read',
  fetchCounter: 'short read',
  updateCounter: 'write',
} as const

export type CallKind = keyof typeof callKinds

export interface CompletedCall {
  readonly kind: CallKind
  /** Includes queueing and retries. */
  readonly durationMs: number
  /** Undefined if the call succeeded. */
  readonly errorCode: StoreErrorCode | undefined
}

/** The counts before the first request. */
export const noCalls = Object.fromEntries(
  Object.keys(callKinds).map((kind) => [kind, 0]),
) as Readonly<Record<CallKind, number>>
