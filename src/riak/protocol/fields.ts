/**
 * Riak's Protocol Buffers schema: field numbers, wire types and the derived TypeScript types.
 *
 * A table replaces Riak's .proto files, so that types can be derived from it and nothing is parsed at startup.
 *
 * Proto2 semantics apply. An absent field is `undefined`, even if the schema marks it as required (Riak does not check
 * either: a get without a key returns "not found"). Repeated fields are always present after decoding and optional when
 * encoding. `bytes` fields are views into their frame, so copy any that outlive it. Quorums are uint32, with four
 * symbolic values at the top of the range (`encodeQuorum`).
 *
 * Source: basho/riak_pb src/riak.proto, riak_kv.proto, riak_dt.proto.
 */

/** Enums are `uint32`. `sint64` uses ZigZag encoding. */
interface Scalars {
  readonly bytes: Uint8Array
  readonly uint32: number
  readonly bool: boolean
  readonly sint64: bigint
  readonly uint64: bigint
}

/** Field → its number, and a scalar or the name of another message. */
export const fieldTable = {
  RpbErrorResp: {
    errmsg: [1, 'bytes'],
    /** Riak always sends 0, so only `errmsg` identifies the error. */
    errcode: [2, 'uint32'],
  },
  RpbPingReq: {},
  RpbPingResp: {},
  RpbGetClientIdReq: {},
  RpbGetClientIdResp: { client_id: [1, 'bytes'] },
  RpbSetClientIdReq: { client_id: [1, 'bytes'] },
  RpbSetClientIdResp: {},
  RpbGetServerInfoReq: {},
  RpbGetServerInfoResp: { node: [1, 'bytes'], server_version: [2, 'bytes'] },
  RpbGetReq: {
    bucket: [1, 'bytes'],
    key: [2, 'bytes'],
    r: [3, 'uint32'],
    pr: [4, 'uint32'],
    basic_quorum: [5, 'bool'],
    notfound_ok: [6, 'bool'],
    if_modified: [7, 'bytes'],
    head: [8, 'bool'],
    deletedvclock: [9, 'bool'],
    /** Milliseconds. */
    timeout: [10, 'uint32'],
    sloppy_quorum: [11, 'bool'],
    n_val: [12, 'uint32'],
    type: [13, 'bytes'],
    node_confirms: [14, 'uint32'],
  },
  RpbGetResp: {
    content: [1, 'RpbContent', 'repeated'],
    vclock: [2, 'bytes'],
    unchanged: [3, 'bool'],
  },
  RpbPutReq: {
    bucket: [1, 'bytes'],
    key: [2, 'bytes'],
    vclock: [3, 'bytes'],
    content: [4, 'RpbContent'],
    w: [5, 'uint32'],
    dw: [6, 'uint32'],
    return_body: [7, 'bool'],
    pw: [8, 'uint32'],
    if_not_modified: [9, 'bool'],
    if_none_match: [10, 'bool'],
    return_head: [11, 'bool'],
    timeout: [12, 'uint32'],
    asis: [13, 'bool'],
    sloppy_quorum: [14, 'bool'],
    n_val: [15, 'uint32'],
    type: [16, 'bytes'],
    node_confirms: [17, 'uint32'],
  },
  RpbPutResp: {
    content: [1, 'RpbContent', 'repeated'],
    vclock: [2, 'bytes'],
    /** Set only if the node generated the key. */
    key: [3, 'bytes'],
  },
  RpbDelReq: {
    bucket: [1, 'bytes'],
    key: [2, 'bytes'],
    rw: [3, 'uint32'],
    vclock: [4, 'bytes'],
    r: [5, 'uint32'],
    w: [6, 'uint32'],
    pr: [7, 'uint32'],
    pw: [8, 'uint32'],
    dw: [9, 'uint32'],
    timeout: [10, 'uint32'],
    sloppy_quorum: [11, 'bool'],
    n_val: [12, 'uint32'],
    type: [13, 'bytes'],
  },
  RpbDelResp: {},
  RpbListBucketsReq: { timeout: [1, 'uint32'], stream: [2, 'bool'], type: [3, 'bytes'] },
  RpbListBucketsResp: { buckets: [1, 'bytes', 'repeated'], done: [2, 'bool'] },
  RpbListKeysReq: { bucket: [1, 'bytes'], timeout: [2, 'uint32'], type: [3, 'bytes'] },
  RpbListKeysResp: { keys: [1, 'bytes', 'repeated'], done: [2, 'bool'] },
  RpbGetBucketReq: { bucket: [1, 'bytes'], type: [2, 'bytes'] },
  RpbGetBucketResp: { props: [1, 'RpbBucketProps'] },
  RpbSetBucketReq: { bucket: [1, 'bytes'], props: [2, 'RpbBucketProps'], type: [3, 'bytes'] },
  RpbSetBucketResp: {},
  RpbMapRedReq: { request: [1, 'bytes'], content_type: [2, 'bytes'] },
  RpbMapRedResp: { phase: [1, 'uint32'], response: [2, 'bytes'], done: [3, 'bool'] },
  RpbIndexReq: {
    bucket: [1, 'bytes'],
    index: [2, 'bytes'],
    /** eq 0, range 1. */
    qtype: [3, 'uint32'],
    /** The term of an exact query. */
    key: [4, 'bytes'],
    range_min: [5, 'bytes'],
    range_max: [6, 'bytes'],
    return_terms: [7, 'bool'],
    stream: [8, 'bool'],
    max_results: [9, 'uint32'],
    continuation: [10, 'bytes'],
    timeout: [11, 'uint32'],
    type: [12, 'bytes'],
    term_regex: [13, 'bytes'],
    pagination_sort: [14, 'bool'],
    cover_context: [15, 'bytes'],
    return_body: [16, 'bool'],
  },
  RpbIndexResp: {
    keys: [1, 'bytes', 'repeated'],
    /** Pairs of term (in `key`) and key (in `value`). */
    results: [2, 'RpbPair', 'repeated'],
    continuation: [3, 'bytes'],
    done: [4, 'bool'],
  },
  RpbResetBucketReq: { bucket: [1, 'bytes'], type: [2, 'bytes'] },
  RpbResetBucketResp: {},
  RpbGetBucketTypeReq: { type: [1, 'bytes'] },
  RpbSetBucketTypeReq: { type: [1, 'bytes'], props: [2, 'RpbBucketProps'] },
  RpbGetBucketKeyPreflistReq: { bucket: [1, 'bytes'], key: [2, 'bytes'], type: [3, 'bytes'] },
  RpbGetBucketKeyPreflistResp: { preflist: [1, 'RpbBucketKeyPreflistItem', 'repeated'] },
  RpbCounterUpdateReq: {
    bucket: [1, 'bytes'],
    key: [2, 'bytes'],
    amount: [3, 'sint64'],
    w: [4, 'uint32'],
    dw: [5, 'uint32'],
    pw: [6, 'uint32'],
    returnvalue: [7, 'bool'],
    node_confirms: [8, 'uint32'],
  },
  RpbCounterUpdateResp: { value: [1, 'sint64'] },
  RpbCounterGetReq: {
    bucket: [1, 'bytes'],
    key: [2, 'bytes'],
    r: [3, 'uint32'],
    pr: [4, 'uint32'],
    basic_quorum: [5, 'bool'],
    notfound_ok: [6, 'bool'],
    node_confirms: [7, 'uint32'],
  },
  RpbCounterGetResp: { value: [1, 'sint64'] },
  DtFetchReq: {
    bucket: [1, 'bytes'],
    key: [2, 'bytes'],
    type: [3, 'bytes'],
    r: [4, 'uint32'],
    pr: [5, 'uint32'],
    basic_quorum: [6, 'bool'],
    notfound_ok: [7, 'bool'],
    timeout: [8, 'uint32'],
    sloppy_quorum: [9, 'bool'],
    n_val: [10, 'uint32'],
    /** Missing means true. */
    include_context: [11, 'bool'],
    node_confirms: [12, 'uint32'],
  },
  DtFetchResp: {
    context: [1, 'bytes'],
    /** COUNTER 1, SET 2, MAP 3, HLL 4, GSET 5. */
    type: [2, 'uint32'],
    /** Absent if the object was not found. */
    value: [3, 'DtValue'],
  },
  DtUpdateReq: {
    bucket: [1, 'bytes'],
    key: [2, 'bytes'],
    type: [3, 'bytes'],
    context: [4, 'bytes'],
    op: [5, 'DtOp'],
    w: [6, 'uint32'],
    dw: [7, 'uint32'],
    pw: [8, 'uint32'],
    return_body: [9, 'bool'],
    timeout: [10, 'uint32'],
    sloppy_quorum: [11, 'bool'],
    n_val: [12, 'uint32'],
    include_context: [13, 'bool'],
    node_confirms: [14, 'uint32'],
  },
  DtUpdateResp: {
    key: [1, 'bytes'],
    context: [2, 'bytes'],
    counter_value: [3, 'sint64'],
    set_value: [4, 'bytes', 'repeated'],
    map_value: [5, 'MapEntry', 'repeated'],
    hll_value: [6, 'uint64'],
    gset_value: [7, 'bytes', 'repeated'],
  },
  RpbAuthReq: { user: [1, 'bytes'], password: [2, 'bytes'] },
  RpbAuthResp: {},
  RpbStartTls: {},
  RpbPair: { key: [1, 'bytes'], value: [2, 'bytes'] },
  RpbModFun: { module: [1, 'bytes'], function: [2, 'bytes'] },
  RpbCommitHook: { modfun: [1, 'RpbModFun'], name: [2, 'bytes'] },
  RpbBucketProps: {
    n_val: [1, 'uint32'],
    allow_mult: [2, 'bool'],
    last_write_wins: [3, 'bool'],
    precommit: [4, 'RpbCommitHook', 'repeated'],
    /** Distinguishes an empty `precommit` list from an absent one. */
    has_precommit: [5, 'bool'],
    postcommit: [6, 'RpbCommitHook', 'repeated'],
    has_postcommit: [7, 'bool'],
    chash_keyfun: [8, 'RpbModFun'],
    linkfun: [9, 'RpbModFun'],
    old_vclock: [10, 'uint32'],
    young_vclock: [11, 'uint32'],
    big_vclock: [12, 'uint32'],
    small_vclock: [13, 'uint32'],
    pr: [14, 'uint32'],
    r: [15, 'uint32'],
    w: [16, 'uint32'],
    pw: [17, 'uint32'],
    dw: [18, 'uint32'],
    rw: [19, 'uint32'],
    basic_quorum: [20, 'bool'],
    notfound_ok: [21, 'bool'],
    backend: [22, 'bytes'],
    search: [23, 'bool'],
    /** FALSE 0, REALTIME 1, FULLSYNC 2, TRUE 3. */
    repl: [24, 'uint32'],
    search_index: [25, 'bytes'],
    datatype: [26, 'bytes'],
    consistent: [27, 'bool'],
    write_once: [28, 'bool'],
    hll_precision: [29, 'uint32'],
  },
  RpbContent: {
    value: [1, 'bytes'],
    content_type: [2, 'bytes'],
    charset: [3, 'bytes'],
    content_encoding: [4, 'bytes'],
    vtag: [5, 'bytes'],
    links: [6, 'RpbLink', 'repeated'],
    /** Unix seconds. */
    last_mod: [7, 'uint32'],
    last_mod_usecs: [8, 'uint32'],
    usermeta: [9, 'RpbPair', 'repeated'],
    indexes: [10, 'RpbPair', 'repeated'],
    deleted: [11, 'bool'],
  },
  RpbLink: { bucket: [1, 'bytes'], key: [2, 'bytes'], tag: [3, 'bytes'] },
  RpbBucketKeyPreflistItem: {
    /** Partition id, 0 ≤ id < ring size. */
    partition: [1, 'uint32'],
    node: [2, 'bytes'],
    primary: [3, 'bool'],
  },
  MapField: {
    name: [1, 'bytes'],
    /** COUNTER 1, SET 2, REGISTER 3, FLAG 4, MAP 5. */
    type: [2, 'uint32'],
  },
  MapEntry: {
    field: [1, 'MapField'],
    counter_value: [2, 'sint64'],
    set_value: [3, 'bytes', 'repeated'],
    register_value: [4, 'bytes'],
    flag_value: [5, 'bool'],
    map_value: [6, 'MapEntry', 'repeated'],
  },
  DtValue: {
    counter_value: [1, 'sint64'],
    set_value: [2, 'bytes', 'repeated'],
    map_value: [3, 'MapEntry', 'repeated'],
    hll_value: [4, 'uint64'],
    gset_value: [5, 'bytes', 'repeated'],
  },
  CounterOp: {
    /** Missing means 1. */
    increment: [1, 'sint64'],
  },
  SetOp: { adds: [1, 'bytes', 'repeated'], removes: [2, 'bytes', 'repeated'] },
  GSetOp: { adds: [1, 'bytes', 'repeated'] },
  HllOp: { adds: [1, 'bytes', 'repeated'] },
  MapUpdate: {
    field: [1, 'MapField'],
    counter_op: [2, 'CounterOp'],
    set_op: [3, 'SetOp'],
    register_op: [4, 'bytes'],
    /** ENABLE 1, DISABLE 2. */
    flag_op: [5, 'uint32'],
    map_op: [6, 'MapOp'],
  },
  MapOp: { removes: [1, 'MapField', 'repeated'], updates: [2, 'MapUpdate', 'repeated'] },
  DtOp: {
    counter_op: [1, 'CounterOp'],
    set_op: [2, 'SetOp'],
    map_op: [3, 'MapOp'],
    hll_op: [4, 'HllOp'],
    gset_op: [5, 'GSetOp'],
  },
} as const

type FieldTable = typeof fieldTable

export type FieldSpec = readonly [
  id: number,
  type: keyof Scalars | keyof FieldTable,
  rule?: 'repeated',
]

type FieldValue<T> = T extends keyof Scalars
  ? Scalars[T]
  : T extends keyof FieldTable
    ? Message<T>
    : never

/** The type of any message in the table, including nested ones: `Message<'RpbContent'>`. */
export type Message<M extends keyof FieldTable> = {
  readonly [F in keyof FieldTable[M]]?:
    | (FieldTable[M][F] extends readonly [number, infer T, 'repeated']
        ? readonly FieldValue<T>[]
        : FieldTable[M][F] extends readonly [number, infer T]
          ? FieldValue<T>
          : never)
    | undefined
}
