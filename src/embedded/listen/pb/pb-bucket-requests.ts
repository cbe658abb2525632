/**
 * Listings, bucket properties, bucket types, preference lists, and server info.
 * Source: basho/riak_kv src/riak_kv_pb_bucket.erl, riak_kv_pb_bucket_key_apl.erl; basho/riak_api
 * src/riak_core_pb_bucket.erl, riak_core_pb_bucket_type.erl, riak_api_basic_pb_service.erl.
 */

import { limits } from '../../../common/limits.ts'
import {
  encodeFrame,
  decodeQuorum,
  encodeQuorum,
  type WireQuorum,
} from '../../../riak/protocol/messages.ts'
import { RiakError, ignoreRiakError } from '../../objects/requests.ts'
import { functionClause } from '../shared/crash-text.ts'
import {
  bucketId,
  decodeRequest,
  rejectEmptyNames,
  typeOrDefault,
  type FrameStream,
  type Handler,
} from './pb-session.ts'
import type { Message } from '../../../riak/protocol/fields.ts'
import type { BucketPropsMap, PropValue } from '../../ring/bucket-props.ts'
import { latin1, noBytes, toBytes } from '../../../common/encoding/bytes.ts'

export const ping: Handler = () => encodeFrame('RpbPingResp', {})

export const serverInfo: Handler = ({ node }) =>
  encodeFrame('RpbGetServerInfoResp', {
    node: toBytes(node.name),
    server_version: toBytes(node.version),
  })

export const listBuckets: Handler = ({ node }, body) => {
  const { type, timeout, stream } = decodeRequest('RpbListBucketsReq', body)
  const batches = node.listBuckets(typeOrDefault(type), { timeoutMs: timeout })
  if (stream === true) {
    return streamBatches(batches, (buckets) =>
      encodeFrame('RpbListBucketsResp', buckets === undefined ? { done: true } : { buckets }),
    )
  }
  return collect(batches).then((buckets) => encodeFrame('RpbListBucketsResp', { buckets }))
}

export const listKeys: Handler = ({ node }, body) => {
  const { bucket, type, timeout } = decodeRequest('RpbListKeysReq', body)
  const batches = node.listKeys(bucketId(type, bucket ?? noBytes), { timeoutMs: timeout })
  return streamBatches(batches, (keys) =>
    encodeFrame('RpbListKeysResp', keys === undefined ? { done: true } : { keys }),
  )
}

type Batches = AsyncIterable<readonly Uint8Array[]>

/** @throws RiakError if the names do not fit in one message. Streams have no such limit. */
async function collect(batches: Batches): Promise<readonly Uint8Array[]> {
  const all: Uint8Array[] = []
  let bytes = 0
  for await (const batch of batches) {
    for (const item of batch) {
      all.push(item)
      bytes += item.length
    }
    if (bytes > limits.pbFrameBytesMax) throw new RiakError(`{too_large,${bytes}}`)
  }
  return all
}

/** Streams one frame per non-empty batch, then a final frame (`encode(undefined)`). */
function streamBatches(
  batches: Batches,
  encode: (batch: readonly Uint8Array[] | undefined) => Buffer,
): FrameStream {
  async function* frames(): AsyncGenerator<Buffer, void> {
    for await (const batch of batches) if (batch.length > 0) yield encode(batch)
    yield encode(undefined)
  }
  return { frames: frames() }
}

export const getBucket: Handler = ({ node }, body) => {
  const { bucket, type } = decodeRequest('RpbGetBucketReq', body)
  if (bucket === undefined) throw noBucket('get_bucket')
  return encodeFrame('RpbGetBucketResp', {
    props: encodeProps(node.buckets.props(bucketId(type, bucket))),
  })
}

export const setBucket: Handler = async ({ node }, body) => {
  const { bucket, type, props } = decodeRequest('RpbSetBucketReq', body)
  if (bucket === undefined) throw noBucket('set_bucket')
  await node.buckets.setProps(bucketId(type, bucket), decodeProps(props)).catch(invalidProps)
  return encodeFrame('RpbSetBucketResp', {})
}

export const resetBucket: Handler = async ({ node }, body) => {
  const { bucket, type } = decodeRequest('RpbResetBucketReq', body)
  if (bucket === undefined) throw noBucket('reset_bucket')
  // Riak reports success for a reset regardless of the outcome.
  await node.buckets.resetProps(bucketId(type, bucket)).catch(ignoreRiakError)
  return encodeFrame('RpbResetBucketResp', {})
}

export const getBucketType: Handler = ({ node }, body) => {
  const { type } = decodeRequest('RpbGetBucketTypeReq', body)
  if (type === undefined) throw new RiakError('Invalid bucket type: undefined')
  return encodeFrame('RpbGetBucketResp', { props: encodeProps(node.buckets.typeProps(type)) })
}

export const setBucketType: Handler = async ({ node }, body) => {
  const { type, props } = decodeRequest('RpbSetBucketTypeReq', body)
  if (type === undefined) invalidProps(new RiakError('undefined'))
  await node.buckets.setTypeProps(type, decodeProps(props)).catch(invalidProps)
  return encodeFrame('RpbSetBucketResp', {})
}

export const preflist: Handler = ({ node }, body) => {
  const request = decodeRequest('RpbGetBucketKeyPreflistReq', body)
  rejectEmptyNames(request)
  const { bucket, key, type } = request
  if (bucket === undefined || key === undefined) throw noBucket('get_apl_ann_with_pnum')
  const entries = node.preflist(bucketId(type, bucket), key)
  return encodeFrame('RpbGetBucketKeyPreflistResp', {
    preflist: entries.map(({ partition, node: name, isPrimary }) => ({
      partition,
      node: toBytes(name),
      primary: isPrimary,
    })),
  })
}

const noBucket = (name: string): Error => functionClause('riak_core_bucket', name, '[undefined]')

const invalidPrefix = 'Invalid bucket properties: '

/** Rethrows a node error with the prefix that Riak uses over Protocol Buffers. */
function invalidProps(error: unknown): never {
  if (!(error instanceof RiakError)) throw error
  const isFormatted =
    error.text.startsWith(invalidPrefix) || error.text.startsWith('No bucket-type')
  throw isFormatted ? error : new RiakError(`${invalidPrefix}${error.text}`)
}

/*
 * Bucket properties: the protocol's `RpbBucketProps` ↔ the node's map.
 *
 * Protocol Buffers has no field for `node_confirms`, `sync_on_write` and `dvv_enabled`: as in Riak, its clients can
 * neither read nor set them.
 *
 * Source: basho/riak_pb src/riak_pb_codec.erl `encode_bucket_props/1`, `decode_bucket_props/1`.
 */

/** Indexed by the protocol's numbers. */
const replModes: readonly PropValue[] = [false, 'realtime', 'fullsync', true]

const numberProps = [
  'n_val',
  'old_vclock',
  'young_vclock',
  'big_vclock',
  'small_vclock',
  'hll_precision',
] as const
const booleanProps = [
  'allow_mult',
  'last_write_wins',
  'basic_quorum',
  'notfound_ok',
  'search',
  'consistent',
  'write_once',
] as const
const textProps = ['backend', 'search_index', 'datatype'] as const
const quorumProps = ['pr', 'r', 'w', 'pw', 'dw', 'rw'] as const
const modFunProps = ['chash_keyfun', 'linkfun'] as const
const hookProps = ['precommit', 'postcommit'] as const

/** The properties that the client sent, by name. */
export function decodeProps(props: Message<'RpbBucketProps'> = {}): BucketPropsMap {
  const decodeFields = <N extends keyof typeof props>(
    names: readonly N[],
    decode: (value: NonNullable<(typeof props)[N]>) => PropValue | undefined,
  ): (readonly [string, PropValue])[] =>
    names.flatMap((name) => {
      const value = props[name] === undefined ? undefined : decode(props[name])
      return value === undefined ? [] : [[name, value]]
    })
  const hooks = hookProps.filter((name) => props[`has_${name}`] === true)
  return new Map([
    ...decodeFields([...numberProps, ...booleanProps], (value) => value),
    ...hooks.map((name) => [name, decodeHooks(props[name])] as const),
    ...decodeFields(modFunProps, decodeModFun),
    ...decodeFields(textProps, latin1),
    ...decodeFields(quorumProps, decodeQuorum),
    ...decodeFields(['repl'], (mode) => replModes[mode]),
  ])
}

/** Omits values whose type does not match their field. */
export function encodeProps(props: BucketPropsMap): Message<'RpbBucketProps'> {
  const fields = <N extends keyof Message<'RpbBucketProps'>>(
    names: readonly N[],
    encode: (value: PropValue) => Message<'RpbBucketProps'>[N],
  ): (readonly [string, unknown])[] =>
    names.flatMap((name) => {
      const value = props.get(name)
      const field = value === undefined ? undefined : encode(value)
      return field === undefined ? [] : [[name, field]]
    })
  const hooks = fields(hookProps, (value) =>
    Array.isArray(value) ? encodeHooks(value) : undefined,
  )
  return Object.fromEntries([
    ...fields(numberProps, (value) => (typeof value === 'number' ? value : undefined)),
    ...fields(booleanProps, (value) => (typeof value === 'boolean' ? value : undefined)),
    ...fields(textProps, (value) => (typeof value === 'string' ? toBytes(value) : undefined)),
    ...fields(quorumProps, (value) => (isQuorum(value) ? encodeQuorum(value) : undefined)),
    ...fields(modFunProps, (value) => (isModFun(value) ? encodeModFun(value) : undefined)),
    ...fields(['repl'], (mode) => (replModes.includes(mode) ? replModes.indexOf(mode) : undefined)),
    ...hooks,
    ...hooks.map(([name]) => [`has_${name}`, true] as const),
  ])
}

interface ModFun {
  readonly mod: string
  readonly fun: string
}

function isModFun(value: PropValue | undefined): value is ModFun {
  return typeof value === 'object' && 'mod' in value
}

function isQuorum(value: PropValue | undefined): value is WireQuorum {
  if (typeof value === 'number') return true
  return value === 'one' || value === 'quorum' || value === 'all' || value === 'default'
}

function encodeModFun({ mod, fun }: ModFun): Message<'RpbModFun'> {
  return { module: toBytes(mod), function: toBytes(fun) }
}

function decodeModFun({ module, function: fun }: Message<'RpbModFun'>): ModFun {
  return { mod: latin1(module ?? toBytes('undefined')), fun: latin1(fun ?? toBytes('undefined')) }
}

/** A hook is a module and function, or a string that names a JavaScript function. */
function encodeHooks(hooks: readonly PropValue[]): readonly Message<'RpbCommitHook'>[] {
  return hooks.flatMap((hook): readonly Message<'RpbCommitHook'>[] => {
    if (isModFun(hook)) return [{ modfun: encodeModFun(hook) }]
    return typeof hook === 'string' ? [{ name: toBytes(hook) }] : []
  })
}

function decodeHooks(hooks: readonly Message<'RpbCommitHook'>[] | undefined): readonly PropValue[] {
  return (hooks ?? []).flatMap(({ modfun, name }): readonly PropValue[] => {
    if (modfun !== undefined) return [decodeModFun(modfun)]
    return name === undefined ? [] : [latin1(name)]
  })
}
