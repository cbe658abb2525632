/**
 * Fetches and updates Riak data types (CRDTs).
 *
 *     type `default`            Riak 1.4 counters
 *     datatype=…                only operations for that data type are accepted
 *     no datatype               rejected
 *
 * Sets and maps have a causal context, so a removal affects only what the client has observed.
 *
 * See `datatype/` for merging and `quorum/` for replication.
 *
 * Source: basho/riak_kv src/riak_kv_pb_crdt.erl.
 */

import type { Message } from '../../../riak/protocol/fields.ts'
import { encodeFrame } from '../../../riak/protocol/messages.ts'
import {
  readCrdtResult,
  type CrdtResult,
  type DataKind,
  type DataValue,
  readCounterValue,
} from '../../datatype/data-values.ts'
import { isDefaultType } from '../../ring/preflist.ts'
import { RiakError, type NodeGetOptions, type NodePutOptions } from '../../objects/requests.ts'
import { functionClause, printBinary } from '../shared/crash-text.ts'
import { datatypeProps, readContext } from '../shared/data-requests.ts'
import {
  bucketId,
  quorum,
  decodeRequest,
  typeOrDefault,
  writeOptions,
  getOptions,
  type Handler,
  type Session,
} from './pb-session.ts'
import { limits } from '../../../common/limits.ts'
import {
  fieldRemoval,
  fieldUpdate,
  type FieldKind,
  type FieldName,
  type MapEntry,
} from '../../datatype/data-map.ts'
import { setOperation } from '../../datatype/data-set.ts'
import { atom, integer, type Term } from '../../terms/external-term.ts'
import { latin1, noBytes, toBytes } from '../../../common/encoding/bytes.ts'

export const dtFetch: Handler = async (session, body) => {
  const request = decodeRequest('DtFetchReq', body)
  const { bucket, key } = request
  // Riak's decoder requires no field; without a type the request continues below.
  if (request.type !== undefined && isDefaultType(request.type)) {
    const value = await fetchLegacyCounter(session, request, getOptions(request))
    return encodeFetchResponse(
      'counter',
      value === undefined ? undefined : { kind: 'counter', value },
    )
  }
  const datatype = getBucketDatatype(session, request)
  if (datatype === undefined) throw new RiakError('`undefined` is not a supported type')
  if (bucket === undefined || key === undefined) return encodeFetchResponse(datatype, undefined)
  const of = bucketId(request.type, bucket)
  const found = await session.node.get(of, key, getOptions(request))
  if (found.kind !== 'found') return encodeFetchResponse(datatype, undefined)
  const { context, ...value } = readCrdtResult(found.object.values, datatype)
  const isContextWanted = request.include_context !== false
  return encodeFetchResponse(datatype, value, isContextWanted ? context : undefined)
}

function encodeFetchResponse(
  kind: DataKind,
  value: CrdtResult | undefined,
  context?: Uint8Array,
): Buffer {
  return encodeFrame('DtFetchResp', {
    context,
    type: typeNumbers[kind],
    value: value === undefined ? undefined : encodeValue(value),
  })
}

export const dtUpdate: Handler = async (session, body) => {
  const request = decodeRequest('DtUpdateReq', body)
  if (request.type !== undefined && isDefaultType(request.type))
    return updateLegacyCounter(session, request)
  const datatype = getBucketDatatype(session, request)
  const { kind, by } = requireOperation(request.op)
  if (datatype === undefined) {
    throw new RiakError('Bucket datatype `undefined` is not a supported type')
  }
  if (kind !== datatype) {
    throw new RiakError(`Operation type is \`${kind}\` but  bucket type is \`${datatype}\`.`)
  }
  const of = bucketId(request.type, request.bucket ?? noBytes)
  const op = { form: kind, by, context: readContext(request.context) }
  const { key, object } = await session.node.update(of, request.key, op, writeOptions(request))
  const newKey = request.key === undefined ? { key } : {}
  if (request.return_body !== true) return encodeFrame('DtUpdateResp', newKey)
  const { context, ...value } = readCrdtResult(object.values, datatype)
  const contextField = request.include_context === false ? {} : { context }
  return encodeFrame('DtUpdateResp', { ...newKey, ...contextField, ...encodeValue(value) })
}

/** Updates a legacy counter through `DtUpdateReq`. Only increments are valid. */
async function updateLegacyCounter(
  session: Session,
  request: Message<'DtUpdateReq'>,
): Promise<Buffer> {
  if (requireOperation(request.op).kind !== 'counter') {
    throw new RiakError('"non-counter operation on default bucket"')
  }
  const by = request.op?.counter_op?.increment ?? 1n
  const { w, dw, pw } = request
  const options = { w: quorum(w), dw: quorum(dw), pw: quorum(pw) }
  const value = await incrementLegacyCounter(session, request, by, options)
  return encodeFrame('DtUpdateResp', request.return_body === true ? { counter_value: value } : {})
}

/** @returns undefined for a bucket without a data type. */
function getBucketDatatype(
  { node }: Session,
  request: { readonly type?: Uint8Array | undefined; readonly bucket?: Uint8Array | undefined },
): DataKind | undefined {
  const noType = new RiakError(`Error no bucket type \`${printBinary(request.type)}\``)
  if (request.type === undefined) throw noType
  const of = { type: typeOrDefault(request.type), bucket: request.bucket ?? noBytes }
  const props = datatypeProps(node, of)
  if (props === undefined) throw noType
  if (!props.allowMult) throw new RiakError('"Bucket must be allow_mult=true"')
  return props.datatype
}

/** @throws CrashError for an update without an operation, as in Riak. */
function requireOperation(
  op: Message<'DtOp'> | undefined,
): NonNullable<ReturnType<typeof decodeOperation>> {
  const operation = op === undefined ? undefined : decodeOperation(op)
  if (operation !== undefined) return operation
  const printed =
    op === undefined ? 'undefined' : '{dtop,undefined,undefined,undefined,undefined,undefined}'
  throw functionClause('riak_pb_dt_codec', 'decode_operation', `[${printed},[]]`)
}

/*
 * Data types in Protocol Buffers: operations ↔ changes, values ↔ messages.
 * Source: basho/riak_pb src/riak_pb_dt_codec.erl.
 */

/** Protocol enum values for top-level types and map fields. */
const typeNumbers: { readonly [K in DataKind]: number } = {
  counter: 1,
  set: 2,
  map: 3,
  hll: 4,
  gset: 5,
}
const fieldNumbers: { readonly [K in FieldKind]: number } = {
  counter: 1,
  set: 2,
  register: 3,
  flag: 4,
  map: 5,
}
const fieldKinds = new Map(
  Object.entries(fieldNumbers).map(([kind, number]) => [number, kind as FieldKind]),
)
const enable = 1

/** Returns the operation's data type and change, or undefined if it is empty. */
function decodeOperation(
  op: Message<'DtOp'>,
): { readonly kind: DataKind; readonly by: Term } | undefined {
  const { counter_op, set_op, hll_op, gset_op, map_op } = op
  if (counter_op !== undefined) return { kind: 'counter', by: decodeIncrement(counter_op) }
  if (set_op !== undefined) return { kind: 'set', by: setSteps(set_op) }
  if (hll_op !== undefined) return { kind: 'hll', by: hll_op.adds ?? [] }
  if (gset_op !== undefined) return { kind: 'gset', by: gset_op.adds ?? [] }
  return map_op === undefined ? undefined : { kind: 'map', by: mapSteps(map_op, 1) }
}

function decodeIncrement({ increment = 1n }: Message<'CounterOp'>): Term {
  return integer(increment)
}

function setSteps({ adds = [], removes = [] }: Message<'SetOp'>): Term {
  return [setOperation('add_all', adds), setOperation('remove_all', removes)]
}

/** @throws RiakError if maps are nested too deeply. */
function mapSteps({ removes = [], updates = [] }: Message<'MapOp'>, depth: number): Term {
  if (depth > limits.riakMapDepthMax) throw new RiakError(`{too_deep,${depth}}`)
  return [
    ...removes.map((field) => fieldRemoval(decodeField(field))),
    ...updates.map((update) => {
      const field = decodeField(update.field)
      const by = decodeFieldOperation(field.kind, update, depth)
      if (by === undefined) throw functionClause('riak_pb_dt_codec', 'decode_map_update', '2')
      return fieldUpdate(field, by)
    }),
  ]
}

/** @returns undefined if the operation does not match the field type. */
function decodeFieldOperation(
  kind: FieldKind,
  { counter_op, set_op, register_op, flag_op, map_op }: Message<'MapUpdate'>,
  depth: number,
): Term | undefined {
  switch (kind) {
    case 'counter':
      return counter_op && decodeIncrement(counter_op)
    case 'set':
      return set_op && setSteps(set_op)
    case 'register':
      return register_op
    case 'flag':
      return flag_op === undefined ? undefined : atom(flag_op === enable ? 'enable' : 'disable')
    case 'map':
      return map_op && mapSteps(map_op, depth + 1)
  }
}

function decodeField(field: Message<'MapField'> | undefined): FieldName {
  const kind = fieldKinds.get(field?.type ?? 0)
  if (kind === undefined) throw functionClause('riak_pb_dt_codec', 'decode_type', '1')
  return { kind, name: latin1(field?.name ?? noBytes) }
}

function encodeValue(value: DataValue): Message<'DtValue'> {
  switch (value.kind) {
    case 'counter':
      return { counter_value: value.value }
    case 'set':
      return { set_value: value.value.map(toBytes) }
    case 'gset':
      return { gset_value: value.value.map(toBytes) }
    case 'hll':
      return { hll_value: BigInt(value.value) }
    case 'map':
      return { map_value: value.value.map(encodeEntry) }
  }
}

function encodeEntry(entry: MapEntry): Message<'MapEntry'> {
  const field = { name: toBytes(entry.name), type: fieldNumbers[entry.kind] }
  switch (entry.kind) {
    case 'counter':
      return { field, counter_value: entry.value }
    case 'set':
      return { field, set_value: entry.value.map(toBytes) }
    case 'register':
      return { field, register_value: toBytes(entry.value) }
    case 'flag':
      return { field, flag_value: entry.value }
    case 'map':
      return { field, map_value: entry.value.map(encodeEntry) }
  }
}

/*
 * The counters of Riak 1.4: in buckets of the default type with `allow_mult`.
 * Source: basho/riak_kv src/riak_kv_pb_counter.erl.
 */

/** A request may omit the bucket or the key. */
type BucketAndKey = Pick<Message<'RpbCounterGetReq'>, 'bucket' | 'key'>

export const counterGet: Handler = async (session, body) => {
  const request = decodeRequest('RpbCounterGetReq', body)
  const value = await fetchLegacyCounter(session, request, getOptions(request))
  return encodeFrame('RpbCounterGetResp', value === undefined ? {} : { value })
}

export const counterUpdate: Handler = async (session, body) => {
  const request = decodeRequest('RpbCounterUpdateReq', body)
  const value = await incrementLegacyCounter(
    session,
    request,
    request.amount ?? 0n,
    writeOptions(request),
  )
  return encodeFrame('RpbCounterUpdateResp', request.returnvalue === true ? { value } : {})
}

/** @returns undefined if the counter does not exist. */
async function fetchLegacyCounter(
  { node }: Session,
  { bucket, key }: BucketAndKey,
  options: NodeGetOptions,
): Promise<bigint | undefined> {
  if (bucket === undefined || key === undefined) return undefined
  const found = await node.get(bucketId(undefined, bucket), key, options)
  return found.kind === 'found' ? readCounterValue(found.object.values, 'old') : undefined
}

async function incrementLegacyCounter(
  { node }: Session,
  { bucket, key }: BucketAndKey,
  by: bigint,
  options: NodePutOptions,
): Promise<bigint> {
  if (bucket === undefined) throw functionClause('riak_core_bucket', 'get_bucket', '[undefined]')
  const of = bucketId(undefined, bucket)
  if (datatypeProps(node, of)?.allowMult !== true) {
    // Printed as a term, hence the quotes.
    throw new RiakError(`"Counters require bucket property 'allow_mult=true'"`)
  }
  if (key === undefined) {
    const args = `[${printBinary(bucket)},undefined,<<>>,"application/riak_counter"]`
    throw functionClause('riak_object', 'new', args)
  }
  const { object } = await node.update(of, key, { form: 'old', by }, options)
  return readCounterValue(object.values, 'old')
}
