/**
 * Merges the CRDT siblings of an object on the vnode, so that clients see a single value.
 *
 *     merge    values without a dot that are data types ──▶ one of each form; other values stay
 *     update   all data types, with or without a dot ──▶ one of each form, one of them changed
 *
 * A client's value carries the dot of its write. A CRDT has no dot, because it combines many writes. A merge never
 * decodes a dotted value, so client data is never altered.
 *
 * See `data-type.ts` for the CRDTs, and `objects/riak-object.ts` for when siblings are merged.
 *
 * Source: basho/riak_kv src/riak_kv_crdt.erl `update/3`, `merge_value/2`; riak_object.erl `fold_contents/3`.
 */

import type { Term } from '../terms/external-term.ts'
import { datatypeTag, type CounterForm } from './counter-codec.ts'
import {
  dataTypes,
  decodeData,
  type DataForm,
  type DataStates,
  type DataType,
  type Decoded,
} from './data-type.ts'
import { type VersionVector, encodeContext } from './version-vector.ts'
import { latin1 } from '../../common/encoding/bytes.ts'
import { mapValue, type MapEntry } from './data-map.ts'
import { setValue } from './data-set.ts'
import { hyperLogLogValue } from './hyperloglog.ts'
import { counterValue } from './pn-counter.ts'

/** The fields of a sibling that a merge needs. */
export interface CrdtSibling {
  readonly value: Uint8Array
  readonly contentType?: string | undefined
  readonly dot: unknown
  readonly vtag: string
  readonly lastModified: { readonly seconds: number; readonly micros: number }
}

/** A CRDT operation. See `DataType.update` for the format of `by`. */
export interface DataOp {
  readonly form: DataForm
  readonly by: Term
  /** The client's causal context, used for removals. */
  readonly context?: VersionVector | undefined
}

/** A merged CRDT and the newest sibling it came from, which supplies the vtag and modification time. */
interface MergedData<V> {
  readonly form: DataForm
  readonly state: DataStates[DataForm]
  readonly newest: V
}

/** @returns the input unchanged if there is nothing to merge. */
export function mergeDataValues<V extends CrdtSibling>(values: readonly V[]): readonly V[] {
  const isCandidate = (value: V): boolean =>
    value.dot === undefined && value.value[0] === datatypeTag
  if (values.filter(isCandidate).length < 2) return values
  const { merged, others } = readData(values, isCandidate)
  return [...others, ...merged.map(write)]
}

/**
 * Applies an operation to the CRDT of the matching form.
 *
 * @param actor - an actor ID that only the caller uses.
 * @param values - must include a CRDT of that form, which may be empty.
 * @throws {NotPresentError} if a missing element is removed without a context.
 */
export function updateDataValues<V extends CrdtSibling>(
  values: readonly V[],
  actor: Uint8Array,
  { form, by, context }: DataOp,
): readonly V[] {
  const { merged, others } = readData(values, isTagged)
  const changed = merged.map((crdt) => {
    if (crdt.form !== form) return crdt
    const { seconds, micros } = crdt.newest.lastModified
    const change = { actor: latin1(actor), micros: seconds * 1e6 + micros, context }
    return { ...crdt, state: getDataType(form).update(crdt.state, by, change) }
  })
  return [...others, ...changed.map(write)]
}

/** @returns an empty CRDT if no sibling has this form, as in Riak. */
function readCrdtState<F extends DataForm>(values: readonly CrdtSibling[], form: F): DataStates[F] {
  const { merged } = readData(values, isTagged)
  const crdt = merged.find(
    (candidate): candidate is typeof candidate & Decoded<F> => candidate.form === form,
  )
  return crdt?.state ?? dataTypes[form].empty
}

function isTagged({ value }: CrdtSibling): boolean {
  return value[0] === datatypeTag
}

/** The return type is widened: callers must only pass it states of this form. */
function getDataType(form: DataForm): DataType<DataStates[DataForm]> {
  return dataTypes[form]
}

/** Returns one merged CRDT per form, and the remaining siblings. */
function readData<V extends CrdtSibling>(
  values: readonly V[],
  shouldDecode: (value: V) => boolean,
): { readonly merged: readonly MergedData<V>[]; readonly others: readonly V[] } {
  const merged = new Map<DataForm, MergedData<V>>()
  const others: V[] = []
  for (const value of values) {
    const decoded = shouldDecode(value) ? decodeData(value.value) : undefined
    if (decoded === undefined) {
      others.push(value)
      continue
    }
    const { form, state } = decoded
    const before = merged.get(form)
    if (before === undefined) merged.set(form, { form, state, newest: value })
    else {
      const newest = isNewer(value, before.newest) ? value : before.newest
      merged.set(form, { form, state: getDataType(form).merge(before.state, state), newest })
    }
  }
  return { merged: [...merged.values()], others }
}

function write<V extends CrdtSibling>({ form, state, newest }: MergedData<V>): V {
  const type = getDataType(form)
  return { ...newest, value: type.encode(state), contentType: type.contentType, dot: undefined }
}

/** Compares modification times and breaks ties by vtag, so that the result does not depend on sibling order. */
function isNewer(a: CrdtSibling, b: CrdtSibling): boolean {
  const order =
    a.lastModified.seconds - b.lastModified.seconds || a.lastModified.micros - b.lastModified.micros
  return order === 0 ? a.vtag > b.vtag : order > 0
}

/*
 * A data type as clients read it: its value, and the context that a removal needs.
 * Source: basho/riak_kv src/riak_kv_crdt.erl `value/2`, `crdt_value/2`.
 */

/** The values of the bucket property `datatype`. */
export const dataKinds = ['counter', 'set', 'gset', 'hll', 'map'] as const
export type DataKind = (typeof dataKinds)[number]

/** Set elements are sorted Latin-1 strings. */
export type DataValue =
  | { readonly kind: 'counter'; readonly value: bigint }
  | { readonly kind: 'set' | 'gset'; readonly value: readonly string[] }
  | { readonly kind: 'hll'; readonly value: number }
  | { readonly kind: 'map'; readonly value: readonly MapEntry[] }

export type CrdtResult = DataValue & { readonly context?: Uint8Array }

/** @param values - an object's siblings. The result is empty if none has this form. */
export function readCrdtResult(values: readonly CrdtSibling[], kind: DataKind): CrdtResult {
  switch (kind) {
    case 'counter':
      return { kind, value: readCounterValue(values, kind) }
    case 'hll':
      return { kind, value: hyperLogLogValue(readCrdtState(values, kind)) }
    case 'gset':
      return { kind, value: [...readCrdtState(values, kind)].toSorted() }
    case 'set': {
      const set = readCrdtState(values, kind)
      return { kind, value: setValue(set), ...contextField(set.clock) }
    }
    case 'map': {
      const map = readCrdtState(values, kind)
      return { kind, value: mapValue(map), ...contextField(map.clock) }
    }
  }
}

/** Returns the counter's value, or 0 if no sibling has this form. */
export function readCounterValue(values: readonly CrdtSibling[], form: CounterForm): bigint {
  return counterValue(readCrdtState(values, form))
}

function contextField(clock: VersionVector): { readonly context?: Uint8Array } {
  return clock.size === 0 ? {} : { context: encodeContext(clock) }
}
