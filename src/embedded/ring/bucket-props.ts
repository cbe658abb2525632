/**
 * Bucket properties: names, defaults and validation.
 *
 * A bucket's own properties override those of its type. Typed buckets do not inherit from the default type.
 *
 * Invariant: a map that passes `validateProps` resolves to `BucketSettings` without further checks. See
 * `bucket-types.ts` for the type lifecycle and `buckets.ts` for storage.
 *
 * Source: basho/riak_core src/riak_core_bucket_props.erl, riak_kv src/riak_kv_bucket.erl.
 */

import { sortedEntries } from '../../common/encoding/text.ts'
import type { MergeRules } from '../objects/riak-object.ts'
import { printTerm } from '../terms/print-term.ts'
import { atom, tuple, type Term } from '../terms/external-term.ts'
import type { PruneLimits } from '../objects/vclock.ts'
import { toBytes } from '../../common/encoding/bytes.ts'

/** A number, boolean, string, {module,function} pair or list of hooks. */
export type PropValue =
  | number
  | boolean
  | string
  | { readonly mod: string; readonly fun: string }
  | readonly PropValue[]

/** In the order in which Riak shows them. */
export type BucketPropsMap = ReadonlyMap<string, PropValue>

/** A validation error for one property. */
export interface PropError {
  readonly property: string
  /** A Riak error atom (`not_integer`, `not_boolean`, `not_valid_quorum`) or a whole sentence. */
  readonly reason: string
}

/** Resolved properties, as requests use them. */
export interface BucketSettings extends MergeRules {
  readonly nVal: number
  readonly notFoundOk: boolean
  readonly basicQuorum: boolean
  /** Symbolic or numeric values of `r`, `w`, `dw`, `rw`, `pr`, `pw` and `node_confirms`. */
  readonly quorums: Readonly<Record<QuorumName, string | number>>
  readonly prune: PruneLimits
  readonly keyFun: KeyFun
  /** The error for all requests, set if the bucket requires strong consistency, which is unsupported. */
  readonly requestFailure: string | undefined
  /** The error for all puts, set if the bucket has a precommit hook, which this node cannot load. */
  readonly putFailure: string | undefined
}

/** What is hashed to place an object: bucket and key, or the bucket alone. */
export type KeyFun = 'chash_std_keyfun' | 'chash_bucketonly_keyfun'

/** In the order in which HTTP reports invalid values. */
export const quorumNames = ['r', 'w', 'dw', 'rw', 'pw', 'node_confirms', 'pr'] as const
export type QuorumName = (typeof quorumNames)[number]

const shared: readonly (readonly [string, PropValue])[] = [
  ['basic_quorum', false],
  ['big_vclock', 50],
  ['chash_keyfun', { mod: 'riak_core_util', fun: 'chash_std_keyfun' }],
  ['dw', 'quorum'],
  ['last_write_wins', false],
  ['linkfun', { mod: 'riak_kv_wm_link_walker', fun: 'mapreduce_linkfun' }],
  ['n_val', 3],
  ['node_confirms', 0],
  ['notfound_ok', true],
  ['old_vclock', 86_400],
  ['postcommit', []],
  ['pr', 0],
  ['precommit', []],
  ['pw', 0],
  ['r', 'quorum'],
  ['rw', 'quorum'],
  ['small_vclock', 50],
  ['sync_on_write', 'backend'],
  ['w', 'quorum'],
  ['young_vclock', 20],
]

export function sortedProps(props: Iterable<readonly [string, PropValue]>): BucketPropsMap {
  return new Map(sortedEntries(props))
}

export const defaultTypeProps: BucketPropsMap = sortedProps([
  ...shared,
  ['allow_mult', false],
  ['dvv_enabled', false],
  ['repl', true],
  ['write_once', false],
])

/** Riak lists a new type's properties in reverse order until its first update. */
export const newTypeProps: BucketPropsMap = new Map(
  [...sortedProps([...shared, ['allow_mult', true], ['dvv_enabled', true]])].reverse(),
)

const datatypes: readonly PropValue[] = ['counter', 'set', 'gset', 'hll', 'map']
/** Set by the node itself; a client's value for them is dropped. */
const internal = new Set(['name', 'active', 'claimant'])
const booleans = new Set([
  'allow_mult',
  'basic_quorum',
  'dvv_enabled',
  'last_write_wins',
  'notfound_ok',
  'stat_tracked',
  'write_once',
])
const positiveProps = new Set(['n_val', 'small_vclock', 'big_vclock', 'old_vclock', 'r', 'w', 'rw'])
const nonNegativeProps = new Set(['young_vclock', 'pr', 'pw', 'dw', 'node_confirms'])

/** @returns why the property cannot have this value. */
function validateValue(name: string, value: PropValue): string | undefined {
  if (booleans.has(name)) return typeof value === 'boolean' ? undefined : 'not_boolean'
  if (name === 'datatype') return datatypes.includes(value) ? undefined : unsupported(value)
  const isWithin = (min: number, max = Infinity): boolean =>
    Number.isSafeInteger(value) && Number(value) >= min && Number(value) <= max
  if (name === 'hll_precision') return isWithin(4, 16) ? undefined : 'not_integer'
  if (!positiveProps.has(name) && !nonNegativeProps.has(name)) return undefined
  if (isWithin(positiveProps.has(name) ? 1 : 0)) return undefined
  if (!quorumNames.some((quorum) => quorum === name)) return 'not_integer'
  return value === 'one' || value === 'quorum' || value === 'all' ? undefined : 'not_valid_quorum'
}

function unsupported(datatype: PropValue): string {
  const text = typeof datatype === 'object' ? JSON.stringify(datatype) : String(datatype)
  return `${text} not supported for bucket datatype property`
}

/** Rejects changes to properties that are immutable once the type is active. */
function checkImmutable(
  name: string,
  value: PropValue,
  before: BucketPropsMap,
): string | undefined {
  const old = before.get(name)
  if (name === 'datatype' && value !== old) return unsupported(value)
  const isChanged = value !== (old ?? false)
  if (name === 'write_once' && isChanged) return 'Write once property cannot be modified'
  if (name === 'consistent' && isChanged) return 'Consistent property cannot be modified'
  const isRaised = name === 'hll_precision' && typeof old === 'number' && Number(value) > old
  return isRaised ? 'hll_precision can only be decreased' : undefined
}

function* checkCombinations(props: BucketPropsMap): Generator<PropError> {
  const is = (name: string): boolean => props.get(name) === true
  if (is('last_write_wins') && is('dvv_enabled')) {
    yield {
      property: 'dvv_enabled',
      reason: 'If last_write_wins is true, dvv_enabled must be false',
    }
  }
  if (is('write_once') && is('consistent')) {
    yield { property: 'consistent', reason: 'Write once buckets must not be consistent=true' }
  }
  if (is('write_once') && props.has('datatype')) {
    yield { property: 'datatype', reason: 'Write once buckets must not have datatype defined' }
  }
  if (props.has('datatype') && !is('allow_mult')) {
    yield { property: 'allow_mult', reason: 'Data Type buckets must be allow_mult=true' }
  }
}

/**
 * Validates a change of properties.
 *
 * @param phase - `create` for an inactive type; `update` for active types and buckets, where `datatype`, `write_once`
 *   and `consistent` are immutable.
 * @param before - the current properties, including defaults.
 * @returns the coerced properties, or all errors in the client's order.
 */
export function validateProps(
  phase: 'create' | 'update',
  before: BucketPropsMap,
  props: BucketPropsMap,
):
  | { readonly kind: 'valid'; readonly props: BucketPropsMap }
  | { readonly kind: 'invalid'; readonly errors: readonly PropError[] } {
  const accepted = new Map<string, PropValue>()
  const errors: PropError[] = []
  for (const [name, rawValue] of props) {
    if (internal.has(name)) continue
    const isBooleanString = booleans.has(name) && (rawValue === 'true' || rawValue === 'false')
    const value = isBooleanString ? rawValue === 'true' : rawValue
    const fixed = phase === 'update' ? checkImmutable(name, rawValue, before) : undefined
    const reason = fixed ?? validateValue(name, value)
    if (reason === undefined) accepted.set(name, value)
    else errors.push({ property: name, reason })
  }
  const isHyperLogLog = phase === 'create' && accepted.get('datatype') === 'hll'
  if (isHyperLogLog && !accepted.has('hll_precision')) accepted.set('hll_precision', 14)
  errors.push(...checkCombinations(new Map([...before, ...accepted])))
  return errors.length > 0 ? { kind: 'invalid', errors } : { kind: 'valid', props: accepted }
}

/** Maps Riak's validation atoms to riak-admin's messages. */
const reasonMessages = new Map([
  ['not_integer', 'must be an integer'],
  ['not_boolean', 'should be "true" or "false"'],
  ['not_valid_quorum', 'must be an integer or (one|quorum|all)'],
])

/** Formats errors for Protocol Buffers: `[{n_val,not_integer}]`. */
export function printPropErrors(errors: readonly PropError[]): string {
  const term = (reason: string): Term =>
    reasonMessages.has(reason) ? atom(reason) : [...toBytes(reason)]
  return printTerm(errors.map(({ property, reason }) => tuple(atom(property), term(reason))))
}

/** As riak-admin prints it under `Error creating bucket type T:`. */
export function describePropError({ property, reason }: PropError): string {
  return reasonMessages.has(reason) ? `${property} ${reasonMessages.get(reason)}` : reason
}

/**
 * This node cannot run Erlang modules, so a hook fails as on a Riak node that lacks its module.
 *
 * Source: basho/riak_kv src/riak_kv_put_fsm.erl `invoke_hook/2`, `decode_precommit/2`.
 */
function hookFailure(props: BucketPropsMap): string | undefined {
  const hooks = props.get('precommit')
  const [hook] = Array.isArray(hooks) ? (hooks as readonly PropValue[]) : []
  if (hook === undefined) return undefined
  const { mod, fun } = typeof hook === 'object' && 'mod' in hook ? hook : {}
  const reason =
    mod === undefined || fun === undefined
      ? tuple(atom('invalid_hook_def'), atom('no_hook'))
      : tuple(atom('hook_crashed'), tuple(atom(mod), atom(fun), atom('error'), atom('undef')))
  return printTerm(tuple(atom('precommit_fail'), reason))
}

/** @param props - with all defaults. */
export function resolveBucketSettings(props: BucketPropsMap): BucketSettings {
  const number = (name: string, fallback: number): number => {
    const value = props.get(name)
    return typeof value === 'number' ? value : fallback
  }
  const quorums = quorumNames.map((name) => {
    const value = props.get(name)
    return [name, typeof value === 'string' ? value : number(name, 0)]
  })
  const keyFun = props.get('chash_keyfun')
  const isBucketOnly =
    typeof keyFun === 'object' && 'fun' in keyFun && keyFun.fun === 'chash_bucketonly_keyfun'
  // Write-once puts skip the read, so they replace any existing value.
  const isWriteOnce = props.get('write_once') === true
  return {
    nVal: number('n_val', 3),
    allowMult: props.get('allow_mult') === true && !isWriteOnce,
    lastWriteWins: props.get('last_write_wins') === true || isWriteOnce,
    dvvEnabled: props.get('dvv_enabled') === true && !isWriteOnce,
    notFoundOk: props.get('notfound_ok') !== false,
    basicQuorum: props.get('basic_quorum') === true,
    quorums: Object.fromEntries(quorums) as BucketSettings['quorums'],
    prune: {
      small: number('small_vclock', 50),
      big: number('big_vclock', 50),
      young: number('young_vclock', 20),
      old: number('old_vclock', 86_400),
    },
    keyFun: isBucketOnly ? 'chash_bucketonly_keyfun' : 'chash_std_keyfun',
    requestFailure: props.get('consistent') === true ? 'unavailable' : undefined,
    putFailure: hookFailure(props),
  }
}
