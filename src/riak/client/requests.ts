/**
 * Encodes each call as a frame and decodes its response. Malformed responses throw.
 *
 * `notfound_ok` and the timeout are always sent: without them, Riak waits for a minute.
 */

import { OperationError } from '../../common/errors.ts'
import type { Location } from '../../common/cluster/location.ts'
import type { Message } from '../protocol/fields.ts'
import {
  type Messages,
  embeddedPingCode,
  messageCodes,
  type MessageName,
  encodeFrame,
  encodeQuorum,
  decodeQuorum,
} from '../protocol/messages.ts'
import type { PbRequest } from './connection.ts'
import { utf8, noBytes } from '../../common/encoding/bytes.ts'
import { type JsonValue, tryParseJson } from '../../common/encoding/json.ts'
import type * as kv from '../riak-kv.ts'

type Bucket = Pick<Location, 'type' | 'bucket'>

/** Results of a job, as JSON; 1,000 posts with a hundred tags take some 15 MB. */
export const jobResultBytesMax = 33_554_432

/** A request with a single, possibly empty, response message. */
function single<N extends MessageName, A extends MessageName, T>(
  name: N,
  message: Messages[N],
  response: A,
  decode: (response: Messages[A]) => T,
): PbRequest<T> {
  const header = encodeFrame(name, message)
  return {
    name,
    expectedCode: messageCodes[response],
    getRiakMessage: () => ({ header }),
    receive: (received) => ({ value: decode(received ?? {}) }),
  }
}

/**
 * A request with a streamed response, whose last message has `done` set.
 * @param extract - returns one message's items.
 */
function streamed<N extends MessageName, A extends MessageName, T>(
  name: N,
  message: Messages[N],
  response: A,
  extract: (part: Messages[A]) => readonly T[],
): PbRequest<readonly T[]> {
  const items: T[] = []
  return {
    ...single(name, message, response, nothing),
    receive: (part) => {
      if (part === null) throw new Error('empty message in a streamed response')
      for (const item of extract(part as Messages[A])) items.push(item)
      return (part as { done?: boolean }).done === true ? { value: items } : undefined
    },
  }
}

const nothing = (): undefined => undefined
const bytes = (text: string): Uint8Array => Buffer.from(text)
const texts = (names: readonly Uint8Array[] = []): string[] => names.map((name) => utf8(name))

function optionalQuorum(quorum: kv.Quorum | undefined): number | undefined {
  return quorum === undefined ? undefined : encodeQuorum(quorum)
}

/** `get` and `put` inline these fields, because a message built with a spread is ten times slower to encode. */
function encodeBucket(target: Bucket): { readonly type: Uint8Array; readonly bucket: Uint8Array } {
  return { type: bytes(target.type), bucket: bytes(target.bucket) }
}

export function ping(): PbRequest<void> {
  return single('RpbPingReq', {}, 'RpbPingResp', nothing)
}

export function pingEmbedded(): PbRequest<void> {
  return { ...ping(), getRiakMessage: () => ({ header: Buffer.of(0, 0, 0, 1, embeddedPingCode) }) }
}

export function serverInfo(): PbRequest<{ readonly node: string; readonly version: string }> {
  return single('RpbGetServerInfoReq', {}, 'RpbGetServerInfoResp', (info) => ({
    node: utf8(info.node),
    version: utf8(info.server_version),
  }))
}

export function get(
  at: Location,
  options: kv.GetOptions,
  timeout: number,
): PbRequest<kv.Fetched | undefined> {
  const isFirstOwnerOnly = options.firstOwnerOnly === true
  const message = {
    type: bytes(at.type),
    bucket: bytes(at.bucket),
    key: bytes(at.key),
    r: optionalQuorum(options.r),
    pr: optionalQuorum(options.pr),
    basic_quorum: options.basicQuorum ?? false,
    notfound_ok: options.notFoundOk ?? true,
    if_modified: options.known?.context,
    head: options.head ?? false,
    deletedvclock: options.deletedContext ?? true,
    timeout,
    sloppy_quorum: isFirstOwnerOnly ? false : undefined,
    n_val: isFirstOwnerOnly ? 1 : undefined,
  }
  return single('RpbGetReq', message, 'RpbGetResp', (response) =>
    response.unchanged === true ? options.known : decodeFetched(response),
  )
}

export function put(
  at: Location,
  content: kv.Content,
  options: kv.PutOptions,
  timeout: number,
): PbRequest<kv.Fetched | undefined> {
  const isFirstOwnerOnly = options.firstOwnerOnly === true
  const message = {
    type: bytes(at.type),
    bucket: bytes(at.bucket),
    key: bytes(at.key),
    vclock: options.context,
    content: contentMessage(content),
    w: optionalQuorum(options.w),
    dw: optionalQuorum(options.dw),
    pw: optionalQuorum(options.pw),
    return_body: options.returnBody ?? false,
    return_head: false,
    // Riak 3.4 applies a condition that is present, even if it is false.
    if_not_modified: options.ifNotModified === true ? true : undefined,
    if_none_match: options.ifNoneMatch === true ? true : undefined,
    timeout,
    sloppy_quorum: options.ownersOnly === true || isFirstOwnerOnly ? false : undefined,
    n_val: isFirstOwnerOnly ? 1 : undefined,
  }
  return single('RpbPutReq', message, 'RpbPutResp', message.return_body ? decodeFetched : nothing)
}

export function del(at: Location, options: kv.DeleteOptions, timeout: number): PbRequest<void> {
  const { context: vclock, rw } = options
  const message = {
    ...encodeBucket(at),
    key: bytes(at.key),
    vclock,
    rw: optionalQuorum(rw),
    timeout,
  }
  return single('RpbDelReq', message, 'RpbDelResp', nothing)
}

export function listKeys(target: Bucket, timeout: number): PbRequest<readonly string[]> {
  const message = { ...encodeBucket(target), timeout }
  return streamed('RpbListKeysReq', message, 'RpbListKeysResp', (part) => texts(part.keys))
}

export function listBuckets(type: string, timeout: number): PbRequest<readonly string[]> {
  const message = { type: bytes(type), timeout, stream: true }
  return streamed('RpbListBucketsReq', message, 'RpbListBucketsResp', (part) => texts(part.buckets))
}

const exact = 0
const range = 1

export function queryIndex(query: kv.IndexQuery, timeout: number): PbRequest<kv.IndexPage> {
  const { equals, from = '', to = '', returnTerms = false } = query
  const terms =
    equals === undefined
      ? { qtype: range, range_min: bytes(from), range_max: bytes(to) }
      : { qtype: exact, key: bytes(equals) }
  const message = {
    ...encodeBucket(query),
    index: bytes(query.field),
    ...terms,
    // For an exact query Riak returns no terms: they are added below.
    return_terms: returnTerms && equals === undefined,
    stream: true,
    max_results: query.maxResults,
    continuation: query.continuation,
    timeout,
  }
  let continuation: Uint8Array | undefined
  const entry = (key: string, term: string) => (returnTerms ? { key, term } : { key })
  const request = streamed('RpbIndexReq', message, 'RpbIndexResp', (part) => {
    const { results = [], keys, continuation: next = noBytes } = part
    if (next.length > 0) continuation = Uint8Array.from(next)
    return [
      ...results.map((pair) => entry(utf8(pair.value), utf8(pair.key))),
      ...texts(keys).map((key) => entry(key, equals ?? '')),
    ]
  })
  const receive = (part: unknown) => {
    const all = request.receive(part)
    return all && { value: { entries: all.value, continuation } }
  }
  return { ...request, receive }
}

export function bucketProps(target: Bucket): PbRequest<kv.BucketProps> {
  return single('RpbGetBucketReq', encodeBucket(target), 'RpbGetBucketResp', decodeProps)
}

export function setBucketProps(target: Bucket, props: kv.BucketProps): PbRequest<void> {
  const message = { ...encodeBucket(target), props: propsMessage(props) }
  return single('RpbSetBucketReq', message, 'RpbSetBucketResp', nothing)
}

export function resetBucketProps(target: Bucket): PbRequest<void> {
  return single('RpbResetBucketReq', encodeBucket(target), 'RpbResetBucketResp', nothing)
}

export function typeProps(type: string): PbRequest<kv.BucketProps> {
  return single('RpbGetBucketTypeReq', { type: bytes(type) }, 'RpbGetBucketResp', decodeProps)
}

export function setTypeProps(type: string, props: kv.BucketProps): PbRequest<void> {
  const message = { type: bytes(type), props: propsMessage(props) }
  return single('RpbSetBucketTypeReq', message, 'RpbSetBucketResp', nothing)
}

export function preflist(at: Location): PbRequest<readonly kv.PreflistEntry[]> {
  const message = { ...encodeBucket(at), key: bytes(at.key) }
  return single('RpbGetBucketKeyPreflistReq', message, 'RpbGetBucketKeyPreflistResp', (response) =>
    (response.preflist ?? []).map(({ partition = 0, node, primary = false }) => ({
      partition,
      node: utf8(node),
      isPrimary: primary,
    })),
  )
}

/** The result is that of the last phase that keeps its results. */
export function mapReduce(job: kv.MapReduceJob, timeout: number): PbRequest<readonly JsonValue[]> {
  const { query } = job
  const inputs = 'bucket' in job.inputs ? bucketInputs(job.inputs) : job.inputs.map(keyInput)
  const message = {
    request: bytes(JSON.stringify({ inputs, query, timeout })),
    content_type: bytes('application/json'),
  }
  const resultPhase = query.findLastIndex(
    (phase, at) => ('map' in phase ? phase.map : phase.reduce).keep ?? at === query.length - 1,
  )
  let size = 0
  return streamed('RpbMapRedReq', message, 'RpbMapRedResp', ({ phase = 0, response }) => {
    size += response?.length ?? 0
    if (size <= jobResultBytesMax)
      return response && phase === resultPhase ? decodeRows(response) : []
    const reason = `mapReduce: more than ${jobResultBytesMax} bytes of results`
    throw new OperationError('BLOG_TOO_LARGE', reason)
  })
}

/** Numbers beyond 2^53 are rounded. */
export function fetchCounter(at: Location, timeout: number): PbRequest<number | undefined> {
  const message = { ...encodeBucket(at), key: bytes(at.key), timeout }
  return single('DtFetchReq', message, 'DtFetchResp', ({ value }) => {
    if (value === undefined) return undefined
    if (value.counter_value === undefined) throw new Error('counter response without a value')
    return Number(value.counter_value)
  })
}

export function updateCounter(at: Location, increment: number, timeout: number): PbRequest<number> {
  const op = { counter_op: { increment: BigInt(increment) } }
  const message = { ...encodeBucket(at), key: bytes(at.key), op, return_body: true, timeout }
  return single('DtUpdateReq', message, 'DtUpdateResp', ({ counter_value }) => {
    if (counter_value !== undefined) return Number(counter_value)
    const reason = 'updateCounter: the update was acknowledged without the counter'
    throw new OperationError('BLOG_REFUSED_BY_RIAK', reason, 'indefinite')
  })
}

function contentMessage({
  value,
  contentType,
  indexes,
  userMeta,
}: kv.Content): Message<'RpbContent'> {
  return {
    value,
    content_type: bytes(contentType),
    indexes: indexes?.map((entry) => ({ key: bytes(entry.field), value: bytes(entry.value) })),
    usermeta:
      userMeta &&
      Object.entries(userMeta).map(([key, text]) => ({ key: bytes(key), value: bytes(text) })),
  }
}

/** An input of a job: `["b","k"]`, or with a bucket type `["b","k",keydata,"t"]`. */
function keyInput({ type, bucket, key, keyData }: kv.JobKey): readonly unknown[] {
  if (type !== 'default') return [bucket, key, keyData ?? null, type]
  return keyData === undefined ? [bucket, key] : [bucket, key, keyData]
}

function bucketInputs(target: kv.JobBucket): unknown {
  const bucket = target.type === 'default' ? target.bucket : [target.type, target.bucket]
  if (target.field === undefined) return bucket
  return 'equals' in target
    ? { bucket, index: target.field, key: target.equals }
    : { bucket, index: target.field, start: target.from, end: target.to }
}

const plainProps = [
  'n_val',
  'allow_mult',
  'last_write_wins',
  'notfound_ok',
  'basic_quorum',
] as const
const quorumProps = ['r', 'w', 'dw', 'rw', 'pr', 'pw'] as const

/** @throws OperationError `BLOG_BAD_REQUEST` for a property that Protocol Buffers cannot carry. */
function propsMessage(props: kv.BucketProps): Message<'RpbBucketProps'> {
  for (const name of ['dvv_enabled', 'datatype'] as const) {
    if (props[name] !== undefined) {
      throw new OperationError(
        'BLOG_BAD_REQUEST',
        `${name} cannot be set over Protocol Buffers (use riak-admin bucket-type, or HTTP)`,
      )
    }
  }
  return Object.fromEntries([
    ...plainProps.map((name) => [name, props[name]] as const),
    ...quorumProps.map((name) => [name, optionalQuorum(props[name])] as const),
  ])
}

/** Brands a vector clock received from Riak. */
export function causalContext(vclock: Uint8Array): kv.CausalContext {
  return vclock as kv.CausalContext
}

/** Views the bytes as a plain Uint8Array, because `Buffer.slice` does not copy. */
function toUint8Array({ buffer, byteOffset, byteLength }: Uint8Array): Uint8Array {
  return new Uint8Array(buffer, byteOffset, byteLength)
}

function decodeSibling(content: Message<'RpbContent'>): kv.Sibling {
  const { value = noBytes, indexes = [], usermeta = [] } = content
  const { last_mod: seconds = 0, last_mod_usecs: micros = 0 } = content
  return {
    value: toUint8Array(value),
    contentType: utf8(content.content_type),
    indexes: indexes.map((pair) => ({ field: utf8(pair.key), value: utf8(pair.value) })),
    // `fromEntries`, not assignments: `__proto__` may be a name.
    userMeta: Object.fromEntries(usermeta.map((pair) => [utf8(pair.key), utf8(pair.value)])),
    isTombstone: content.deleted === true,
    vtag: utf8(content.vtag),
    lastModifiedMs: seconds * 1_000 + Math.floor(micros / 1_000),
  }
}

/** For a deleted object Riak may send only the context. */
const bareTombstone: kv.Sibling = {
  value: noBytes,
  contentType: '',
  indexes: [],
  userMeta: {},
  isTombstone: true,
  vtag: '',
  lastModifiedMs: 0,
}

/** A response without a vector clock means "not found". */
function decodeFetched({ vclock, content = [] }: Message<'RpbPutResp'>): kv.Fetched | undefined {
  if (vclock === undefined) {
    if (content.length > 0) throw new Error('object without a vector clock')
    return undefined
  }
  // A copy: a view would keep the whole message in memory.
  const context = causalContext(Uint8Array.from(vclock))
  return { context, siblings: content.length === 0 ? [bareTombstone] : content.map(decodeSibling) }
}

function decodeProps({ props }: Message<'RpbGetBucketResp'>): kv.BucketProps {
  if (props === undefined) throw new Error('bucket response without properties')
  const decoded: Record<string, unknown> = {}
  for (const name of plainProps) if (props[name] !== undefined) decoded[name] = props[name]
  for (const name of quorumProps) {
    const value = props[name]
    if (value !== undefined) decoded[name] = decodeQuorum(value)
  }
  if (props.datatype !== undefined) decoded['datatype'] = utf8(props.datatype)
  return decoded
}

/**
 * Decodes the rows in one message of a MapReduce response.
 *
 * @throws OperationError `BLOG_UNREADABLE_VALUE` if they are not a list. Riak turns a list of pairs into an object with
 *   repeated names, of which JSON.parse would keep only one, and an error into `{"error":"notfound"}`.
 */
function decodeRows(response: Uint8Array): readonly JsonValue[] {
  const json = utf8(response)
  const rows = tryParseJson(json)
  if (Array.isArray(rows)) return rows as readonly JsonValue[]
  const problem = rows === undefined ? 'not valid JSON' : 'not a list'
  const excerpt = json.length > 100 ? `${json.slice(0, 100)}…` : json
  throw new OperationError(
    'BLOG_UNREADABLE_VALUE',
    `mapReduce: the results of a phase are ${problem}: ${excerpt}`,
  )
}
