/**
 * Data types among an object's values: the vnode merges them, so that no client ever sees two. Pure.
 *
 *     merge    values without a dot that are data types ──▶ one of each form; other values stay
 *     update   all data types, with or without a dot ──▶ one of each form, one of them changed
 *
 * A client's value has the dot of its write; a data type has none, because it comes from many writes. So a
 * merge never decodes a value with a dot, and what a client stores stays as it is.
 *
 * Not here: what a data type is (`data-type.ts`), when values are merged (`objects/riak-object.ts`).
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
import { type Events, encodeContext } from './events.ts'
import { latin1 } from '../../kernel/bytes.ts'
import { mapValue, type MapEntry } from './data-map.ts'
import { setValue } from './data-set.ts'
import { hyperLogLogValue } from './hyperloglog.ts'
import { counterValue } from './pn-counter.ts'

/** The fields of an object's value that a merge needs. */
export interface DataCarrier {
  readonly value: Uint8Array
  readonly contentType?: string | undefined
  readonly dot: unknown
  readonly vtag: string
  readonly lastModified: { readonly seconds: number; readonly micros: number }
}

/** A change of the data type of one form, in the terms of `data-type.ts`. */
export interface DataOp {
  readonly form: DataForm
  readonly by: Term
  /** What the client has seen, for removals. */
  readonly context?: Events | undefined
}

/** A data type, and the newest of the values that it was merged from: that one's tag and date are shown. */
interface MergedData<V> {
  readonly form: DataForm
  readonly state: DataStates[DataForm]
  readonly newest: V
}

/** @returns the values themselves where there is nothing to merge. */
export function mergeDataValues<V extends DataCarrier>(values: readonly V[]): readonly V[] {
  const mayBe = (value: V): boolean => value.dot === undefined && value.value[0] === datatypeTag
  if (values.filter(mayBe).length < 2) return values
  const { merged, others } = readData(values, mayBe)
  return [...others, ...merged.map(write)]
}

/**
 * Changes the data type of `op`'s form.
 *
 * @param actor - whose changes these are: nobody else makes any under this name.
 * @param values - at least one of that form among them (an empty one where there was none).
 * @throws {NotPresentError} where something to remove is absent and there is no context.
 */
export function updateDataValues<V extends DataCarrier>(
  values: readonly V[],
  actor: Uint8Array,
  { form, by, context }: DataOp,
): readonly V[] {
  const { merged, others } = readData(values, isTagged)
  const changed = merged.map((one) => {
    if (one.form !== form) return one
    const { seconds, micros } = one.newest.lastModified
    const change = { actor: latin1(actor), micros: seconds * 1e6 + micros, context }
    return { ...one, state: typeOf(form).update(one.state, by, change) }
  })
  return [...others, ...changed.map(write)]
}

/** @returns an empty one where no value has this form, as Riak reads it. */
export function dataIn<F extends DataForm>(values: readonly DataCarrier[], form: F): DataStates[F] {
  const { merged } = readData(values, isTagged)
  const one = merged.find((each): each is typeof each & Decoded<F> => each.form === form)
  return one?.state ?? dataTypes[form].empty
}

function isTagged({ value }: DataCarrier): boolean {
  return value[0] === datatypeTag
}

/** A state is given to the type of its own form alone. */
function typeOf(form: DataForm): DataType<DataStates[DataForm]> {
  return dataTypes[form]
}

/** One data type of each form, merged, and all other values. */
function readData<V extends DataCarrier>(
  values: readonly V[],
  isAsked: (value: V) => boolean,
): { readonly merged: readonly MergedData<V>[]; readonly others: readonly V[] } {
  const merged = new Map<DataForm, MergedData<V>>()
  const others: V[] = []
  for (const value of values) {
    const read = isAsked(value) ? decodeData(value.value) : undefined
    if (read === undefined) {
      others.push(value)
      continue
    }
    const { form, state } = read
    const before = merged.get(form)
    if (before === undefined) merged.set(form, { form, state, newest: value })
    else {
      const newest = isNewer(value, before.newest) ? value : before.newest
      merged.set(form, { form, state: typeOf(form).merge(before.state, state), newest })
    }
  }
  return { merged: [...merged.values()], others }
}

function write<V extends DataCarrier>({ form, state, newest }: MergedData<V>): V {
  const type = typeOf(form)
  return { ...newest, value: type.encode(state), contentType: type.contentType, dot: undefined }
}

/** Compares dates, and where they are equal tags: so the order in which values are met does not matter. */
function isNewer(a: DataCarrier, b: DataCarrier): boolean {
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

/** Elements are texts of one character a byte, sorted. */
export type DataValue =
  | { readonly kind: 'counter'; readonly value: bigint }
  | { readonly kind: 'set' | 'gset'; readonly value: readonly string[] }
  | { readonly kind: 'hll'; readonly value: number }
  | { readonly kind: 'map'; readonly value: readonly MapEntry[] }

export type DataAnswer = DataValue & { readonly context?: Uint8Array }

/** @param values - of an object; where none has this form, the answer is an empty one. */
export function answerData(values: readonly DataCarrier[], kind: DataKind): DataAnswer {
  switch (kind) {
    case 'counter':
      return { kind, value: counterIn(values, kind) }
    case 'hll':
      return { kind, value: hyperLogLogValue(dataIn(values, kind)) }
    case 'gset':
      return { kind, value: [...dataIn(values, kind)].toSorted() }
    case 'set': {
      const set = dataIn(values, kind)
      return { kind, value: setValue(set), ...contextOf(set.seen) }
    }
    case 'map': {
      const map = dataIn(values, kind)
      return { kind, value: mapValue(map), ...contextOf(map.seen) }
    }
  }
}

/** A counter alone; 0 where no value is one of this form. */
export function counterIn(values: readonly DataCarrier[], form: CounterForm): bigint {
  return counterValue(dataIn(values, form))
}

function contextOf(seen: Events): { readonly context?: Uint8Array } {
  return seen.size === 0 ? {} : { context: encodeContext(seen) }
}
