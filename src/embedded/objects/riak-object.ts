/**
 * A Riak object: a vector clock and its concurrent values (siblings), each with the dot of its write. Pure.
 *
 *     coordinated put of P over S      S absent, or P descends S   P's clock + 1, P's value
 *                                      else                        merged clock + 1, P's value
 *                                                                  (dot = the new event) beside S's
 *     replica put, read merge          the side that descends, else both merged value by value:
 *         with dots      a value is dropped if the other side has seen its event but no longer holds it
 *         without dots   every different value stays
 *     data types                       have no dot and become one (`datatype/data-values.ts`)
 *
 * Invariants: `values` is never empty and sorted, so that equal objects have equal bytes; a merge's clock
 * descends both clocks.
 * Not here: bytes (`object-codec.ts`), actor ids (`vnode/actor.ts`), what a data type is (`datatype/`).
 *
 * Source: basho/riak_kv src/riak_object.erl `update/5`, `syntactic_merge/2`, `reconcile/2`.
 */

import { compareBytes, equalBytes } from '../../common/encoding/bytes.ts'
import {
  descends,
  descendsDot,
  dominates,
  equalVclocks,
  increment,
  mergeVclocks,
  type Dot,
  type Vclock,
} from './vclock.ts'
import { assert } from '../../common/errors.ts'
import { compareText } from '../../common/encoding/text.ts'
import { mergeDataValues, updateDataValues, type DataOp } from '../datatype/data-values.ts'

/** What a client stores, besides the clock. Undefined is the same as absent. */
export interface ObjectContent {
  readonly value: Uint8Array
  readonly contentType?: string | undefined
  readonly charset?: string | undefined
  readonly contentEncoding?: string | undefined
  readonly links?:
    | readonly {
        readonly bucket: Uint8Array
        readonly key: Uint8Array
        readonly tag: Uint8Array
      }[]
    | undefined
  /** In the client's order; names are byte strings. */
  readonly userMeta?:
    | readonly { readonly key: Uint8Array; readonly value: Uint8Array }[]
    | undefined
  /** `_int` values as decimal text. */
  readonly indexes?: readonly { readonly field: string; readonly value: Uint8Array }[] | undefined
}

export interface ObjectValue extends ObjectContent {
  readonly isTombstone: boolean
  /** A base-62 MD5 hash that the node generates for each put. */
  readonly vtag: string
  readonly lastModified: { readonly seconds: number; readonly micros: number }
  /** The write that this value came from (dvv); absent in buckets without dvv. */
  readonly dot: Dot | undefined
}

/** Invariant: `values` is never empty. */
export interface RiakObject {
  readonly vclock: Vclock
  readonly values: readonly ObjectValue[]
}

/** The bucket properties that decide how objects are merged. */
export interface MergeRules {
  readonly allowMult: boolean
  readonly lastWriteWins: boolean
  readonly dvvEnabled: boolean
}

export function isDeleted(object: RiakObject): boolean {
  return object.values.every((value) => value.isTombstone)
}

function compareDates(a: ObjectValue, b: ObjectValue): number {
  const { lastModified: left } = a
  const { lastModified: right } = b
  return left.seconds - right.seconds || left.micros - right.micros
}

/** The order of siblings: by value, then by date, tag and tombstone. */
function compareValues(a: ObjectValue, b: ObjectValue): number {
  const byContent = compareBytes(a.value, b.value) || compareDates(a, b)
  if (byContent !== 0) return byContent
  if (a.vtag !== b.vtag) return compareText(a.vtag, b.vtag)
  return Number(a.isTombstone) - Number(b.isTombstone)
}

/** Every put has a unique vtag and timestamp, so siblings that compare equal come from the same write. */
function isSameValue(a: ObjectValue, b: ObjectValue): boolean {
  return compareValues(a, b) === 0
}

function isSameEvent(a: Dot | undefined, b: Dot | undefined): boolean {
  if (a === undefined || b === undefined) return false
  return a.counter === b.counter && equalBytes(a.actor, b.actor)
}

function distinct(values: readonly ObjectValue[]): readonly ObjectValue[] {
  const unique: ObjectValue[] = []
  for (const value of values.toSorted(compareValues)) {
    const isKnown = unique.some(
      (other) => isSameValue(other, value) || isSameEvent(other.dot, value.dot),
    )
    if (!isKnown) unique.push(value)
  }
  return unique
}

/** A value that the other side has seen and no longer holds was overwritten there. */
function survives(value: ObjectValue, other: RiakObject): boolean {
  const { dot } = value
  if (dot === undefined || !descendsDot(other.vclock, dot)) return true
  return other.values.some((theirs) => isSameEvent(theirs.dot, dot))
}

function mergeValues(a: RiakObject, b: RiakObject, dvvEnabled: boolean): readonly ObjectValue[] {
  const all = [...a.values, ...b.values]
  if (!dvvEnabled) return distinct(all)
  // With equal clocks neither side can have overwritten the other's values; pruned clocks can become equal.
  const clocksAreEqual = descends(a.vclock, b.vclock) && descends(b.vclock, a.vclock)
  if (clocksAreEqual) return distinct(mergeDataValues(all))
  const surviving = [
    ...a.values.filter((value) => survives(value, b)),
    ...b.values.filter((value) => survives(value, a)),
  ]
  // If each side appears to have overwritten the other's siblings, keep them all (riak_kv #1707).
  return distinct(mergeDataValues(surviving.length > 0 ? surviving : all))
}

/** Merges clocks and values. Commutative, associative and idempotent with dots. */
export function mergeObjects(a: RiakObject, b: RiakObject, dvvEnabled: boolean): RiakObject {
  return {
    vclock: mergeVclocks(a.vclock, b.vclock),
    values: mergeValues(a, b, dvvEnabled),
  }
}

/** How a replica merges an incoming object: the newer of the two, or both together. */
export function syntacticMerge(
  current: RiakObject,
  incoming: RiakObject,
  dvvEnabled: boolean,
): RiakObject {
  const isNew = descends(incoming.vclock, current.vclock)
  const isOld = descends(current.vclock, incoming.vclock)
  if (isOld && !isNew) return current
  if (isNew && !isOld) return incoming
  if (isNew && isOld && hasSameValues(current, incoming)) return current
  return mergeObjects(current, incoming, dvvEnabled)
}

export function hasSameValues(a: RiakObject, b: RiakObject): boolean {
  if (a.values.length !== b.values.length) return false
  return a.values.every((value, index) => {
    const other = b.values[index]
    return other !== undefined && isSameValue(value, other)
  })
}

export function equalObjects(a: RiakObject, b: RiakObject): boolean {
  return a === b || (equalVclocks(a.vclock, b.vclock) && hasSameValues(a, b))
}

/** Returns the most recent sibling. Ties prefer a live value to a tombstone, then follow sibling order. */
function newest(values: readonly ObjectValue[]): ObjectValue {
  const [first, ...rest] = values
  assert(first !== undefined, 'an object has a value')
  return rest.reduce((best, value) => {
    const order =
      compareDates(value, best) ||
      Number(best.isTombstone) - Number(value.isTombstone) ||
      compareValues(value, best)
    return order > 0 ? value : best
  }, first)
}

/** Without `allow_mult` only the newest value stays, with the merged clock. */
export function enforceAllowMult(object: RiakObject, allowMult: boolean): RiakObject {
  if (allowMult || object.values.length === 1) return object
  return { vclock: object.vclock, values: [newest(object.values)] }
}

/** Merges one or more replicas into the object returned to the client. */
export function reconcile(objects: readonly RiakObject[], rules: MergeRules): RiakObject {
  const [first] = objects
  // Fast path: identical replicas are decoded to the same instance.
  if (first !== undefined && objects.every((object) => object === first)) {
    return enforceAllowMult(first, rules.allowMult)
  }
  const frontier = objects.filter(
    (object) => !objects.some((other) => dominates(other.vclock, object.vclock)),
  )
  const merged = frontier.reduce((a, b) => syntacticMerge(a, b, rules.dvvEnabled))
  return enforceAllowMult(merged, rules.allowMult)
}

function withDot(value: ObjectValue, dot: Dot, rules: MergeRules): ObjectValue {
  return { ...value, dot: rules.dvvEnabled ? dot : undefined }
}

/**
 * The object that the coordinating vnode stores for a client's put.
 *
 * @param stored - the vnode's own copy.
 * @param incoming - the client's clock and its one value.
 * @param actor - the event's actor, never used by another vnode (`vnode/actor.ts`).
 * @param timestamp - gregorian seconds of the put's start.
 */
export function coordinatedPut(
  stored: RiakObject | undefined,
  incoming: RiakObject,
  actor: Uint8Array,
  timestamp: number,
  rules: MergeRules,
): RiakObject {
  assert(incoming.values.length === 1, 'a client puts one value')
  const isOverwrite =
    stored === undefined || rules.lastWriteWins || descends(incoming.vclock, stored.vclock)
  if (isOverwrite) {
    const { clock, dot } = increment(incoming.vclock, actor, timestamp)
    return {
      vclock: clock,
      values: incoming.values.map((value) => withDot(value, dot, rules)),
    }
  }
  const history = mergeVclocks(incoming.vclock, stored.vclock)
  const { clock, dot } = increment(history, actor, timestamp)
  const dotted = {
    vclock: incoming.vclock,
    values: incoming.values.map((value) => withDot(value, dot, rules)),
  }
  const merged = { vclock: clock, values: mergeValues(dotted, stored, rules.dvvEnabled) }
  return enforceAllowMult(merged, rules.allowMult)
}

/**
 * Returns the object that the coordinating vnode stores for a CRDT update. The stored value is merged, never
 * overwritten.
 *
 * @param incoming - an empty vector clock and an empty CRDT, which is the initial value for a new key.
 * @throws {NotPresentError} if a missing element is removed without a context.
 */
export function coordinatedUpdate(
  stored: RiakObject | undefined,
  incoming: RiakObject,
  actor: Uint8Array,
  timestamp: number,
  rules: MergeRules,
  op: DataOp,
): RiakObject {
  const merged = coordinatedPut(stored, incoming, actor, timestamp, rules)
  return { ...merged, values: distinct(updateDataValues(merged.values, actor, op)) }
}

/** The object that any other vnode stores: after a put, a repair or a handoff. */
export function replicaPut(
  stored: RiakObject | undefined,
  incoming: RiakObject,
  rules: MergeRules,
): RiakObject {
  if (stored === undefined || rules.lastWriteWins) return incoming
  const merged = syntacticMerge(stored, incoming, rules.dvvEnabled)
  return enforceAllowMult(merged, rules.allowMult)
}
