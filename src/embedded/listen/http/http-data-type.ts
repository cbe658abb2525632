/**
 * Data types over HTTP: `/types/T/buckets/B/datatypes/K`, read by GET, changed by POST.
 * Source: basho/riak_kv src/riak_kv_wm_crdt.erl.
 */

import {
  readCrdtResult,
  type DataKind,
  type DataValue,
  readCounterValue,
} from '../../datatype/data-values.ts'
import { structMembers, struct, binaryText, getMember } from '../../mapreduce/proplists.ts'
import type { RiakNode } from '../../node/node.ts'
import { RiakError, type BucketId } from '../../objects/requests.ts'
import type { RiakObject } from '../../objects/riak-object.ts'
import { datatypeProps, readContext } from '../shared/data-requests.ts'
import { asJson, type HttpResource, type HaltStatus } from './http-decisions.ts'
import { writeRiakError, type Reply } from './http-reply.ts'
import { parseBoolean, parseParameters, type ObjectParameters } from './http-object-request.ts'
import { type ParsedRequest, quotePlus } from './http-request.ts'
import { latin1, toBytes } from '../../../common/encoding/bytes.ts'
import { limits } from '../../../common/limits.ts'
import {
  fieldRemoval,
  fieldUpdate,
  type FieldKind,
  type FieldName,
  type MapEntry,
} from '../../datatype/data-map.ts'
import { setOperation } from '../../datatype/data-set.ts'
import { readJson } from '../../mapreduce/json-reader.ts'
import { writeJson } from '../../mapreduce/json-writer.ts'
import {
  atom,
  isInteger,
  isList,
  tuple,
  pairElements,
  type Term,
} from '../../terms/external-term.ts'
import { printTerm } from '../../terms/print-term.ts'
import { jsonText, riakJson } from './http-json.ts'

/** @param key - if undefined, the node generates a key (POST). */
export function dataType(
  node: RiakNode,
  bucketId: BucketId,
  key: Uint8Array | undefined,
  request: ParsedRequest,
): HttpResource {
  const type = latin1(bucketId.type)
  let kind: DataKind = 'counter'
  let parameters: ObjectParameters = {}
  let object: RiakObject | undefined

  const validateBucket = (reply: Reply): HaltStatus => {
    if (type === 'default') {
      const path = `/buckets/${quotePlus(bucketId.bucket)}/counters/${quotePlus(key ?? toBytes(''))}`
      reply.set('Location', path)
      return reply.reject(301, 'Counters in the default bucket-type should use the legacy URL\n')
    }
    const props = datatypeProps(node, bucketId)
    if (props === undefined) return writeRiakError(new RiakError('no_type'), reply, `${type}\n`)
    if (!props.allowMult) return reply.reject(403, 'Bucket must be allow_mult=true\n')
    if (props.datatype === undefined) {
      return reply.reject(403, "Bucket datatype 'undefined' is not a supported type.\n")
    }
    kind = props.datatype
    return undefined
  }

  const render = (): Uint8Array => {
    const { context, ...value } = readCrdtResult(object?.values ?? [], kind)
    const includesContext =
      context !== undefined && request.parameter('include_context') !== 'false'
    const contextJson = includesContext
      ? `,"context":"${Buffer.from(context).toString('base64')}"`
      : ''
    return toBytes(`{"type":"${kind}","value":${dataJson(value)}${contextJson}}`)
  }

  return {
    ...asJson,
    methods: ['GET', 'HEAD', 'POST'],
    render,
    validate: (reply) => {
      const [media = ''] = (request.header('content-type') ?? '').split(';', 1)
      if (request.method === 'POST' && media.trim().toLowerCase() !== 'application/json') return 406
      parameters = parseParameters(request)
      for (const flag of ['include_context', 'returnbody']) parseBoolean(request, flag)
      return validateBucket(reply)
    },
    exists: async (reply) => {
      if (request.method === 'POST') return true
      const found = await node.get(bucketId, key ?? toBytes(''), parameters)
      if (found.kind === 'found') {
        object = found.object
        return true
      }
      if (found.kind === 'deleted') reply.set('X-Riak-Deleted', 'true')
      reply.append(`{"type":"${kind}","error":"notfound"}`)
      return false
    },
    accept: async (reply) => {
      try {
        const { by, context } = parseOperation(kind, request.body)
        const op = { form: kind, by, context: readContext(context) }
        // A vnode must apply the operation, so `asis` is ignored.
        const updated = await node.update(bucketId, key, op, { ...parameters, asis: undefined })
        object = updated.object
        if (key === undefined) {
          const bucket = `/types/${quotePlus(bucketId.type)}/buckets/${quotePlus(bucketId.bucket)}`
          reply.set('Location', `${bucket}/keys/${latin1(updated.key)}`)
        }
        if (request.parameter('returnbody') === 'true') reply.body = render()
        return undefined
      } catch (error) {
        if (error instanceof RiakError) return writeRiakError(error, reply, type)
        if (!(error instanceof BadOperation)) throw error
        return reply.reject(400, error.message)
      }
    },
  }
}

/*
 * Data types as JSON: operations → changes, values → text.
 *
 *     counter   5, "increment", {"decrement":2}
 *     set       {"add":"a","remove_all":["b","c"]}         gset, hll: additions alone
 *     map       {"update":{"NAME_KIND":…},"remove":["NAME_KIND"]}
 *
 * Source: basho/riak_kv src/riak_kv_crdt_json.erl, riak_kv_wm_crdt.erl `check_post_body/2`.
 */

/** The body is not a valid operation. The message becomes the response body. */
class BadOperation extends Error {
  override readonly name = 'BadOperation'
}

const invalid = (kind: string, op: Term): BadOperation =>
  new BadOperation(`Invalid operation on datatype '${kind}': ${writeJson(op)}\n`)

const undecodable = (reason: Term): BadOperation =>
  new BadOperation(`Couldn't decode JSON: ${printTerm(reason)}\n`)

/** @throws BadOperation */
function parseOperation(
  kind: DataKind,
  body: Uint8Array,
): { readonly by: Term; readonly context: Uint8Array | undefined } {
  const parser = readJson(body)
  let step = parser.next()
  while (step.done !== true) step = parser.next()
  const read = step.value
  if (read.kind === 'bad-utf8') throw new BadOperation('Malformed JSON submitted, invalid UTF-8')
  if (read.kind !== 'term') throw undecodable(read.kind === 'invalid' ? read.reason : atom('depth'))
  const pairs = structMembers(read.term)
  if (pairs === undefined) return { by: parseChange(kind, read.term, 1), context: undefined }
  const isContext = (pair: Term): boolean => memberName(pair) === 'context'
  const op = struct(pairs.filter((pair) => !isContext(pair)))
  const contextMember = pairs.find(isContext)
  return {
    by: parseChange(kind, op, 1),
    context: contextMember === undefined ? undefined : parseContext(secondOfPair(contextMember)),
  }
}

function parseContext(term: Term | undefined): Uint8Array {
  const text = binaryText(term) ?? ''
  if (/^(?:[A-Za-z0-9+/]{4})+(?:[A-Za-z0-9+/]{2}==|[A-Za-z0-9+/]{3}=)?$/.test(text)) {
    return Buffer.from(text, 'base64')
  }
  throw undecodable(tuple(atom('invalid_context'), term ?? []))
}

const memberName = (pair: Term | undefined): string => binaryText(pairElements(pair)[0]) ?? ''
const secondOfPair = (pair: Term | undefined): Term | undefined => pairElements(pair)[1]

/** @param depth - the nesting depth of the enclosing map. */
function parseChange(kind: DataKind | FieldKind, op: Term, depth: number): Term {
  switch (kind) {
    case 'counter':
      return parseIncrement(op)
    case 'register':
      return registerValue(op)
    case 'flag': {
      const word = binaryText(op) ?? ''
      if (word === 'enable' || word === 'disable') return atom(word)
      throw invalid(kind, op)
    }
    case 'map':
      return mapSteps(op, depth)
    case 'set':
      return parseSetSteps(kind, op, op).map(([name, elements]) =>
        setOperation(name === 'add' ? 'add_all' : 'remove_all', elements),
      )
    case 'gset':
    case 'hll':
      return parseSetSteps(kind, op, op).flatMap(([name, elements]) => {
        if (name === 'add') return elements
        throw invalid(kind, op)
      })
  }
}

function parseIncrement(op: Term): Term {
  if (isInteger(op)) return op
  const word = binaryText(op) ?? ''
  if (word === 'increment') return 1
  if (word === 'decrement') return -1
  const [pair, ...more] = structMembers(op) ?? []
  const by = secondOfPair(pair)
  if (more.length === 0 && isInteger(by)) {
    if (memberName(pair) === 'increment') return by
    if (memberName(pair) === 'decrement') return -by
  }
  throw invalid('counter', op)
}

function registerValue(op: Term): Term {
  if (op instanceof Uint8Array) return op
  const [pair, ...more] = structMembers(op) ?? []
  const text = secondOfPair(pair)
  const isAssigned = memberName(pair) === 'assign' && more.length === 0
  if (isAssigned && text instanceof Uint8Array) return text
  throw invalid('register', op)
}

type Step = readonly [name: 'add' | 'remove', elements: readonly Uint8Array[]]

/**
 * Parses `add`, `remove`, `add_all`, `remove_all` and `update`.
 * @param rootOp - quoted in error messages.
 */
function parseSetSteps(kind: DataKind, op: Term, rootOp: Term): readonly Step[] {
  const pairs = structMembers(op) ?? (op === rootOp || !isList(op) ? undefined : op)
  if (pairs === undefined) throw invalid(kind, rootOp)
  return pairs.flatMap((pair): readonly Step[] => {
    const name = memberName(pair)
    const value = secondOfPair(pair)
    if (name === 'update' && value !== undefined) return parseSetSteps(kind, value, rootOp)
    const [, verb, all] = /^(add|remove)(_all)?$/.exec(name) ?? []
    const elements = all === undefined ? [value] : isList(value) ? value : []
    const isValid = elements.every((element) => element instanceof Uint8Array)
    const isListed = all === undefined || isList(value)
    if (verb === undefined || !isValid || !isListed) throw invalid(kind, rootOp)
    return [[verb === 'add' ? 'add' : 'remove', elements]]
  })
}

function mapSteps(op: Term, depth: number): Term {
  if (depth > limits.riakMapDepthMax) throw undecodable(tuple(atom('too_deep'), depth))
  const pairs = structMembers(op)
  if (pairs === undefined) throw invalid('map', op)
  for (const pair of pairs) {
    const name = memberName(pair)
    if (name !== 'update' && name !== 'remove') throw invalid('map', toBytes(name))
  }
  const removed = getMember(pairs, 'remove') ?? []
  const updated = getMember(pairs, 'update')
  const updates = updated === undefined ? [] : structMembers(updated)
  if (updates === undefined) throw undecodable(tuple(atom('badmatch'), updated ?? []))
  const removes = removed instanceof Uint8Array ? [removed] : removed
  if (!isList(removes)) throw invalid('map', op)
  return [
    ...removes.map((name) => fieldRemoval(parseFieldName(binaryText(name) ?? ''))),
    ...updates.map((pair) => {
      const field = parseFieldName(memberName(pair))
      return fieldUpdate(field, parseChange(field.kind, secondOfPair(pair) ?? [], depth + 1))
    }),
  ]
}

const fieldName = /^(.*)_(counter|set|register|flag|map)$/

function parseFieldName(text: string): FieldName {
  const [, name, kind] = fieldName.exec(text) ?? []
  if (name === undefined) throw new BadOperation(`Invalid map field name '${text}'\n`)
  return { name, kind: kind as FieldKind }
}

/**
 * Encodes the value as JSON.
 * @throws CrashError if a string is not UTF-8, as Riak's encoder does.
 */
function dataJson(value: DataValue | MapEntry): string {
  switch (value.kind) {
    case 'map': {
      const fields = value.value.map((entry) => {
        const name = jsonText(toBytes(`${entry.name}_${entry.kind}`))
        return `${riakJson(name)}:${dataJson(entry)}`
      })
      return `{${fields.join(',')}}`
    }
    case 'set':
    case 'gset':
      return riakJson(value.value.map((element) => jsonText(toBytes(element))))
    case 'register':
      return riakJson(jsonText(toBytes(value.value)))
    case 'counter':
    case 'hll':
    case 'flag':
      return String(value.value)
  }
}

/*
 * The counters of Riak 1.4 over HTTP: `/buckets/B/counters/K`, a number as plain text.
 * Source: basho/riak_kv src/riak_kv_wm_counter.erl.
 */

export function counter(
  node: RiakNode,
  bucketId: BucketId,
  key: Uint8Array,
  request: ParsedRequest,
): HttpResource {
  let options: ObjectParameters = {}
  let object: RiakObject | undefined
  const render = (): Uint8Array => toBytes(String(readCounterValue(object?.values ?? [], 'old')))
  return {
    methods: ['GET', 'POST'],
    types: () => ['text/plain'],
    render,
    validate: async () => {
      const isChange = request.method === 'POST'
      if (isChange && !/^[+-]?\d{1,40}$/.test(latin1(request.body))) return 400
      // Legacy counters support neither `timeout` nor `asis`.
      options = { ...parseParameters(request), timeoutMs: undefined, asis: undefined }
      if (isChange) return undefined
      const found = await node.get(bucketId, key, options)
      if (found.kind !== 'found') throw new RiakError('notfound')
      object = found.object
      return undefined
    },
    accept: async (reply) => {
      if (datatypeProps(node, bucketId)?.allowMult !== true) {
        reply.append("Counters require bucket property 'allow_mult=true'")
        return 409
      }
      const op = { form: 'old', by: BigInt(latin1(request.body).replace('+', '')) } as const
      object = (await node.update(bucketId, key, op, options)).object
      if (request.parameter('returnvalue') === 'true') reply.body = render()
      return undefined
    },
  }
}
