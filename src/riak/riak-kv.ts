/**
 * What the program can ask of Riak. `client/connect-riak.ts` implements it over Protocol Buffers.
 *
 * Every call ends within its deadline, with a value or a `StoreError`, whose `outcome` says whether a write may have
 * happened. What is not found is `undefined`.
 */

import type { Location } from '../kernel/location.ts'
import type { JsonValue } from '../kernel/json.ts'

declare const brand: unique symbol

/** Riak's vector clock: a read returns it, and the next write of the object sends it back. Only Riak reads it. */
export type CausalContext = Uint8Array & { readonly [brand]: 'CausalContext' }

/** Riak's words, or a number of vnodes. */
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
  /** A node (`StoreError.node`) that is asked only if no other is free. */
  readonly avoid?: string | undefined
}

export interface GetOptions extends CallOptions {
  readonly r?: Quorum
  readonly pr?: Quorum
  readonly basicQuorum?: boolean
  /** Default true, as in Riak. */
  readonly notFoundOk?: boolean
  /** Without the values: the siblings have empty ones. */
  readonly head?: boolean
  /** For a deleted object, return its context instead of `undefined`. Default true: the next put must cover it. */
  readonly deletedContext?: boolean
  /** What an earlier read found: returned as it is, and not sent again, where the object has not changed since. */
  readonly known?: Fetched
  /** Asks one node after the other until one finds it: a node that is cut off from the others finds only its own. */
  readonly everywhere?: boolean
  /** Asks only the node that owns the key's first replica: what lies on its own disk. Fails while it is away. */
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
  /** Stores on nodes that own the key, and on none that stands in for one that is away. */
  readonly ownersOnly?: boolean
  /**
   * If the connection breaks before the answer, send the same bytes again through another node. Only for values
   * whose merge makes a second copy harmless. Default false: the put fails with the outcome `indefinite`.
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
  /** Entries per page; they are sorted then. */
  readonly maxResults?: number
  readonly continuation?: Uint8Array | undefined
}

export interface IndexPage {
  /** `term` only with `returnTerms`. */
  readonly entries: readonly { readonly key: string; readonly term?: string }[]
  /** For the next page, which may be empty; undefined after the last one. */
  readonly continuation: Uint8Array | undefined
}

/** The bucket properties that the program uses. */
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
export type JobBucket = { readonly type: string; readonly bucket: string } & (
  | { readonly field?: never }
  | { readonly field: string; readonly equals: string }
  | { readonly field: string; readonly from: string; readonly to: string }
)

/** The function of a phase: Erlang on the cluster, or JavaScript (Riak 2.x only). */
export type JobFunction = {
  readonly arg?: JsonValue
  /** Whether its results are part of the answer. Default: only for the last phase. */
  readonly keep?: boolean
} & (
  | { readonly language: 'erlang'; readonly module: string; readonly function: string }
  | { readonly language: 'javascript'; readonly source: string }
  | { readonly language: 'javascript'; readonly name: string }
)

/** A map is called once for each input, at a node that has it; a reduce with batches, and with its own results. */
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

/** One of the nodes in RIAK_NODES. */
export interface NodeHealth {
  /** As in `StoreError.node`. */
  readonly address: string
  readonly isDown: boolean
  /** Why its last probe failed; empty while it is up. */
  readonly reason: string
  /** It answers, but gets no requests: it belongs to another cluster than the others. */
  readonly isStranger?: boolean
}

export interface RiakHealth {
  readonly up: number
  readonly of: number
  /** Monotonic ms. */
  readonly changedAtMs: number
  /** Absent where the backend has no addresses. */
  readonly nodes?: readonly NodeHealth[]
  /** Why the disk of an embedded node took no write; absent once it has taken one. */
  readonly refusal?: string
}

/** How long a node's last answers took, measured here, ms; absent after too few answers. */
export interface NodeTimes {
  readonly address: string
  readonly reads?: AnswerTimes
  readonly writes?: AnswerTimes
}

export interface AnswerTimes {
  readonly median: number
  /** 95 of 100 answers were quicker. */
  readonly slow: number
}

export interface RiakKv {
  ping(options?: CallOptions): Promise<void>
  serverInfo(options?: CallOptions): Promise<{ readonly node: string; readonly version: string }>
  get(at: Location, options?: GetOptions): Promise<Fetched | undefined>
  /** @returns what is stored now if `returnBody`, else `undefined`. */
  put(at: Location, content: Content, options?: PutOptions): Promise<Fetched | undefined>
  delete(at: Location, options?: DeleteOptions): Promise<void>
  /** All keys, those of tombstones included. Only for tests and small buckets: Riak reads every key of the type. */
  listKeys(
    of: { readonly type: string; readonly bucket: string },
    options?: CallOptions,
  ): Promise<readonly string[]>
  listBuckets(type: string, options?: CallOptions): Promise<readonly string[]>
  queryIndex(query: IndexQuery): Promise<IndexPage>
  bucketProps(of: { readonly type: string; readonly bucket: string }): Promise<BucketProps>
  setBucketProps(
    of: { readonly type: string; readonly bucket: string },
    props: BucketProps,
  ): Promise<void>
  resetBucketProps(of: { readonly type: string; readonly bucket: string }): Promise<void>
  /** @throws OperationError `BLOG_NO_BUCKET_TYPE` where the type is unknown or not active. */
  typeProps(type: string): Promise<BucketProps>
  setTypeProps(type: string, props: BucketProps): Promise<void>
  preflist(at: Location, options?: CallOptions): Promise<readonly PreflistEntry[]>
  /**
   * `timeoutMs` is `jobTimeoutMsDefault` by default.
   *
   * @returns the results of the last phase that keeps them, in any order.
   * @throws JobRefusedError with a `reason`, where the cluster cannot run it or a phase fails;
   *   OperationError `BLOG_TOO_LARGE` over `jobAnswerBytesMax`, `BLOG_UNREADABLE_VALUE` for results
   *   that are no list (Riak makes an object of a list of pairs), `BLOG_TIMEOUT`.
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
  /** How many nodes are usable, and since when (monotonic ms): so the store knows whether to believe "not found". */
  health(): RiakHealth
  /** For each node; absent if the backend has no addresses. */
  times?(): readonly NodeTimes[]
  /** Requests sent so far, by kind. */
  counts(): Readonly<Record<string, number>>
  /** Idempotent; afterwards nothing keeps the process alive. */
  stop(): Promise<void>
}

/** How the program signs in to a cluster whose security is on (`riak admin security enable`). */
export interface RiakLogin {
  readonly user: string
  /** Empty where the certificate or the address of this machine is enough. */
  readonly password: string
  /** The authorities that may have signed the nodes' certificates (PEM). Default: those that Node.js knows. */
  readonly ca?: string
  /** Our own certificate and its key (PEM), for nodes that ask for one. */
  readonly certificate?: { readonly cert: string; readonly key: string }
  /** Also talk without TLS to a node whose security is off: for the hour in which it is switched on. */
  readonly mayBePlain: boolean
}

/**
 * The kinds of requests, as `counts()` names them. Without an answer, a write may have changed something. A short read
 * that is late is asked of a second node.
 */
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

/** The counts before the first request. */
export const noCalls = Object.fromEntries(
  Object.keys(callKinds).map((kind) => [kind, 0]),
) as Readonly<Record<CallKind, number>>

/** Why a connection failed, where neither the system nor TLS has a code for it. `doctor` picks its advice by these. */
export const connectFailures = {
  otherProtocol: 'it speaks HTTP or something else, not Protocol Buffers',
  securityOff: 'its security is off, and RIAK_USER is for nodes where it is on',
  signInRefused: 'may not sign in',
} as const
