/**
 * `riak-admin bucket-type list | status | create | activate | update`, with the same output as Riak.
 *
 * See `ring/` for property validation and the lifecycle of a type.
 *
 * Source: basho/riak_kv src/riak_kv_console.erl.
 */

import { describePropError, type BucketPropsMap, type PropValue } from '../ring/bucket-props.ts'
import type { BucketTypeChange, BucketTypes } from '../ring/bucket-types.ts'
import { failed, ok, usage, type ConsoleResult } from './result.ts'
import { printAtom, printTerm } from '../terms/print-term.ts'
import { tryParseJson, isJsonObject } from '../../common/encoding/json.ts'
import helpTexts from './help-texts.json' with { type: 'json' }

/** @param argv - the arguments after `bucket-type`. */
export async function bucketType(
  types: BucketTypes,
  argv: readonly string[],
): Promise<ConsoleResult> {
  const [subcommand, type, json, ...more] = argv
  if (more.length > 0) return usage(...helpTexts.bucketType)
  if (subcommand === 'list' && type === undefined) return list(types)
  if (type === undefined) return usage(...helpTexts.bucketType)
  if (subcommand === 'create') return create(types, type, json ?? '')
  if (subcommand === 'update' && json !== undefined) return update(types, type, json)
  if (json !== undefined) return usage(...helpTexts.bucketType)
  if (subcommand === 'status') return status(types, type)
  if (subcommand === 'activate') return activate(types, type)
  return usage(...helpTexts.bucketType)
}

function list(types: BucketTypes): ConsoleResult {
  const lines = types.list().map(({ type, active }) => `${type} (${active ? '' : 'not '}active)`)
  return ok(...lines)
}

const unknown = (type: string): ConsoleResult =>
  failed([`${type} is not an existing bucket type`], '{error,undefined}')

const notReady = (type: string, lines: readonly string[] = []): ConsoleResult =>
  failed([`${type} has been created but cannot be activated yet`, ...lines], '{error,not_ready}')

async function status(types: BucketTypes, type: string): Promise<ConsoleResult> {
  const found = await types.status(type)
  if (found.kind === 'undefined') return unknown(type)
  const props = [...found.props].map(([name, value]) => `${name}: ${printProp(name, value)}`)
  const lines = ['', ...props]
  switch (found.kind) {
    case 'created':
      return notReady(type, lines)
    case 'ready':
      return ok(`${type} has been created and may be activated`, ...lines)
    case 'active':
      return ok(`${type} is active`, ...lines)
  }
}

async function create(types: BucketTypes, type: string, json: string): Promise<ConsoleResult> {
  const parsed = readProps(json)
  if (parsed.kind !== 'props') return failed([`Cannot create bucket type ${type}: ${parsed.kind}`])
  const change = await types.create(type, parsed.props)
  if (change.kind !== 'done') {
    return failed([`Error creating bucket type ${type}:`, formatErrors(change, 'already_active')])
  }
  if (types.anyActivated()) return ok(`${type} created`)
  return ok(
    `${type} created`,
    '',
    `WARNING: After activating ${type}, nodes in this cluster`,
    'can no longer be downgraded to a version of Riak prior to 2.0',
  )
}

async function activate(types: BucketTypes, type: string): Promise<ConsoleResult> {
  const isFirst = !types.anyActivated()
  const change = await types.activate(type)
  if (change.kind === 'refused' && change.reason === 'not_ready') return notReady(type)
  if (change.kind !== 'done') return unknown(type)
  if (!isFirst) return ok(`${type} has been activated`)
  return ok(
    `${type} has been activated`,
    '',
    'WARNING: Nodes in this cluster can no longer be',
    'downgraded to a version of Riak prior to 2.0',
  )
}

async function update(types: BucketTypes, type: string, json: string): Promise<ConsoleResult> {
  const parsed = readProps(json)
  if (parsed.kind === 'invalid json') {
    return failed([`Cannot update bucket type: ${type}: invalid json`])
  }
  // Riak says "create" for an update, too.
  if (parsed.kind !== 'props') return failed([`Cannot create bucket type ${type}: ${parsed.kind}`])
  const change = await types.update(type, parsed.props)
  if (change.kind === 'done') return ok(`${type} updated`)
  return failed([`Error updating bucket type ${type}:`, formatErrors(change, 'no_default_update')])
}

/** @param defaultTypeError - the atom that Riak returns when the type is `default`. */
function formatErrors(
  change: Exclude<BucketTypeChange, { readonly kind: 'done' }>,
  defaultTypeError: string,
): string {
  if (change.kind === 'invalid') return change.errors.map(describePropError).join('\n')
  return change.reason === 'default_type' ? defaultTypeError : change.reason
}

/*
 * Bucket properties as riak-admin reads and prints them: JSON in, Erlang terms out.
 * Source: basho/riak_kv src/riak_kv_console.erl `bucket_type_print_props/1`, riak_kv_wm_utils.erl
 * `erlify_bucket_prop/1`.
 */

/** String properties that are binaries in Riak. All other strings are atoms. */
const binaries = new Set(['search_index', 'backend'])

const binary = (text: string): string => printTerm(Buffer.from(text))

/** Formats a property value as an Erlang term. */
function printProp(name: string, value: PropValue): string {
  if (typeof value === 'number' || typeof value === 'boolean') return String(value)
  if (typeof value === 'string') return binaries.has(name) ? binary(value) : printAtom(value)
  if (!('mod' in value)) return `[${value.map(printHook).join(',')}]`
  const call = `${printAtom(value.mod)},${printAtom(value.fun)}`
  return name === 'linkfun' ? `{modfun,${call}}` : `{${call}}`
}

function printHook(hook: PropValue): string {
  if (typeof hook === 'object' && 'mod' in hook) {
    return `{struct,[{<<"mod">>,${binary(hook.mod)}},{<<"fun">>,${binary(hook.fun)}}]}`
  }
  return `{struct,[{<<"name">>,${binary(typeof hook === 'string' ? hook : '')}}]}`
}

type ReadProps =
  | { readonly kind: 'props'; readonly props: BucketPropsMap }
  | { readonly kind: 'invalid json' }
  | { readonly kind: 'no props field found in json' }

/** Parses `{"props":{…}}`. An empty string means no properties. */
function readProps(json: string): ReadProps {
  if (json === '') return { kind: 'props', props: new Map() }
  const parsed = tryParseJson(json)
  if (!isJsonObject(parsed)) return { kind: 'invalid json' }
  const { props } = parsed
  if (!isJsonObject(props)) return { kind: 'no props field found in json' }
  const entries = Object.entries(props).map(([name, value]) => [name, toValue(value)] as const)
  return { kind: 'props', props: new Map(entries) }
}

/** A value with no Erlang equivalent becomes a JSON string, which then fails validation. */
function toValue(value: unknown): PropValue {
  if (typeof value === 'number' || typeof value === 'boolean' || typeof value === 'string') {
    return value
  }
  if (Array.isArray(value)) return value.map(toValue)
  if (isJsonObject(value)) {
    const { mod, fun, name } = value
    if (typeof mod === 'string' && typeof fun === 'string') return { mod, fun }
    if (typeof name === 'string') return name
  }
  return JSON.stringify(value)
}
