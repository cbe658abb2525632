/**
 * Bucket and bucket type properties over HTTP.
 *
 * As in Riak, an unknown property or a value of the wrong shape returns a crash page. Invalid values of known
 * properties return JSON with a reason for each.
 *
 * Source: basho/riak_kv src/riak_kv_wm_props.erl, riak_kv_wm_bucket_type.erl, riak_kv_wm_utils.erl
 * `jsonify_bucket_prop/1`, `erlify_bucket_prop/1`.
 */

import { BucketPropsError } from '../../ring/buckets.ts'
import { defaultTypeProps, type BucketPropsMap, type PropValue } from '../../ring/bucket-props.ts'
import { RiakError, type BucketId } from '../../objects/requests.ts'
import type { RiakNode } from '../../node/node.ts'
import { CrashError } from '../shared/crash-text.ts'
import { asJson, type HttpResource } from './http-decisions.ts'
import { riakJson } from './http-json.ts'
import type { ParsedRequest } from './http-request.ts'
import { isJsonObject } from '../../../common/encoding/json.ts'
import { latin1, toBytes } from '../../../common/encoding/bytes.ts'

/** Known properties that are not among the defaults. */
const extraNames =
  'active backend claimant consistent datatype has_postcommit has_precommit hll_precision name ' +
  'rs_extractfun search search_extractor search_index stat_tracked'
const knownNames = new Set([...defaultTypeProps.keys(), ...extraNames.split(' ')])

function noSuchAtom(name: string): CrashError {
  return new CrashError('badarg', ['erlang', 'list_to_existing_atom', `["${name}"]`])
}

/** @throws CrashError for a value that no property can have. */
function parseValue(value: unknown): PropValue {
  if (value === null) return 'null'
  if (typeof value === 'number' || typeof value === 'boolean') return value
  if (typeof value === 'string') return value
  if (Array.isArray(value)) return value.map(parseHook)
  if (typeof value === 'object' && 'mod' in value && 'fun' in value) {
    const { mod, fun } = value
    if (typeof mod === 'string' && typeof fun === 'string') return { mod, fun }
  }
  throw new CrashError('function_clause', ['riak_kv_wm_utils', 'erlify_bucket_prop', 1])
}

/** A commit hook: a module and function, or the name of a JavaScript function. */
function parseHook(value: unknown): PropValue {
  const isNamed = typeof value === 'object' && value !== null && 'name' in value
  return isNamed && typeof value.name === 'string' ? value.name : parseValue(value)
}

/** @returns undefined if the body is not `{"props":{…}}`. */
function parseBody(body: Uint8Array): Readonly<Record<string, unknown>> | undefined {
  try {
    const parsed: unknown = JSON.parse(new TextDecoder('utf-8', { fatal: true }).decode(body))
    const props = isJsonObject(parsed) ? parsed['props'] : undefined
    return isJsonObject(props) ? props : undefined
  } catch {
    return undefined
  }
}

function erlify(props: Readonly<Record<string, unknown>>): BucketPropsMap {
  return new Map(
    Object.entries(props).map(([name, value]): [string, PropValue] => {
      if (!knownNames.has(name)) throw noSuchAtom(name)
      return [name, parseValue(value)]
    }),
  )
}

export function typeExists(node: RiakNode, type: Uint8Array): boolean {
  return latin1(type) === 'default' || isKnown(() => node.buckets.typeProps(type))
}

function isKnown(read: () => BucketPropsMap): boolean {
  try {
    read()
    return true
  } catch (error) {
    if (error instanceof RiakError) return false
    throw error
  }
}

interface PropsOwner {
  readonly noun: string
  readonly methods: readonly string[]
  read(): BucketPropsMap
  write(props: BucketPropsMap): Promise<void>
  reset?(): Promise<void>
  /** The error atom returned when the bucket type cannot be changed. */
  readonly errorAtom: string
}

function propsResource(request: ParsedRequest, owner: PropsOwner): HttpResource {
  let props: Readonly<Record<string, unknown>> | undefined
  return {
    ...asJson,
    methods: owner.methods,
    validate: (reply) => {
      if (request.method !== 'PUT') return undefined
      props = parseBody(request.body)
      if (props !== undefined) return undefined
      return reply.reject(
        400,
        `${owner.noun} PUT must be a JSON object of the form:\n{"props":{...bucket properties...}}`,
      )
    },
    exists: () => isKnown(() => owner.read()),
    render: () => toBytes(riakJson({ props: Object.fromEntries(owner.read()) })),
    acceptsMediaType: (_reply, mediaType) => mediaType === 'application/json',
    accept: async (reply) => {
      try {
        await owner.write(erlify(props ?? {}))
        return undefined
      } catch (error) {
        if (!(error instanceof RiakError)) throw error
        // Reasons are sent as strings, whereas Riak's encoder turns them into arrays of character codes.
        const reasons = error instanceof BucketPropsError ? error.errors : undefined
        const byName = reasons?.map(({ property, reason }) => [property, reason] as const)
        reply.append(riakJson(byName ? Object.fromEntries(byName) : owner.errorAtom))
        return 400
      }
    },
    remove: async () => {
      await owner.reset?.()
      return undefined
    },
  }
}

export function bucketProps(
  node: RiakNode,
  bucketId: BucketId,
  request: ParsedRequest,
  isLegacyPath: boolean,
): HttpResource {
  return propsResource(request, {
    noun: 'bucket',
    methods: isLegacyPath ? ['HEAD', 'GET', 'PUT'] : ['HEAD', 'GET', 'PUT', 'DELETE'],
    read: () => node.buckets.props(bucketId),
    write: (props) => node.buckets.setProps(bucketId, props),
    reset: () => node.buckets.resetProps(bucketId),
    errorAtom: 'no_type',
  })
}

export function typeProps(node: RiakNode, type: Uint8Array, request: ParsedRequest): HttpResource {
  return propsResource(request, {
    noun: 'bucket type',
    methods: ['HEAD', 'GET', 'PUT'],
    read: () => node.buckets.typeProps(type),
    write: (props) => node.buckets.setTypeProps(type, props),
    errorAtom: latin1(type) === 'default' ? 'no_default_update' : 'undefined',
  })
}
