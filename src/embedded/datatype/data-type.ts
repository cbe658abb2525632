/**
 * The Riak data types (CRDTs) and their encoding as object values.
 *
 *     69 │ 2 │ length:32 │ module │ tag │ version │ term       all but counters (`counter-codec.ts`)
 *
 * Invariants: decoding arbitrary bytes returns a data type or `undefined` and never throws; equal states have equal
 * encodings. `data-values.ts` decides which siblings are merged.
 *
 * Source: basho/riak_kv src/riak_kv_crdt.erl, include/riak_kv_types.hrl; basho/riak_dt include/riak_dt_tags.hrl.
 */

import {
  TermError,
  type Term,
  expectBinary,
  expectInteger,
  expectList,
} from '../terms/external-term.ts'
import {
  counterContentType,
  counterModule,
  datatypeTag,
  encodeCounter,
  encodeTyped,
  readCounter,
  readLegacyCounter,
  type CounterForm,
} from './counter-codec.ts'
import { emptyMap, mapFromTerm, mapToTerm, mergeMaps, updateMap, type DataMap } from './data-map.ts'
import { emptySet, mergeSets, setFromTerm, setToTerm, updateSet, type DataSet } from './data-set.ts'
import type { Change } from './version-vector.ts'
import {
  addToHyperLogLog,
  emptyHyperLogLog,
  hyperLogLogFromTerm,
  hyperLogLogToTerm,
  mergeHyperLogLogs,
  type HyperLogLog,
} from './hyperloglog.ts'
import { emptyCounter, incrementCounter, mergeCounters, type PnCounter } from './pn-counter.ts'
import { readTerm } from './stored-terms.ts'
import { latin1, toBytes } from '../../common/encoding/bytes.ts'

type GSet = ReadonlySet<string>

export interface DataStates {
  readonly counter: PnCounter
  /** A counter of Riak 1.4, in a bucket of the default type. */
  readonly old: PnCounter
  readonly set: DataSet
  readonly map: DataMap
  readonly hll: HyperLogLog
  readonly gset: GSet
}

export type DataForm = keyof DataStates

export interface DataType<S> {
  readonly contentType: string
  readonly empty: S
  merge(a: S, b: S): S
  /**
   * @param operation - an integer for a counter, a list of operations for a set or map, otherwise a list of elements.
   * @throws {NotPresentError}
   */
  update(state: S, operation: Term, change: Change): S
  encode(state: S): Buffer
}

/** Module, tag and version of the data types that are stored as a single term. */
const storedAs = {
  set: ['riak_dt_orswot', 75, 1],
  map: ['riak_dt_map', 77, 1],
  hll: ['riak_kv_hll', 86, 1],
  gset: ['riak_dt_gset', 82, 2],
} as const

const counterType = (form: CounterForm): DataType<PnCounter> => ({
  contentType: counterContentType,
  empty: emptyCounter,
  merge: mergeCounters,
  update: (counter, operation, { actor }) =>
    incrementCounter(counter, toBytes(actor), expectInteger(operation)),
  encode: (counter) => encodeCounter(form, counter),
})

export const dataTypes: { readonly [F in DataForm]: DataType<DataStates[F]> } = {
  counter: counterType('counter'),
  old: counterType('old'),
  set: {
    contentType: 'application/riak_set',
    empty: emptySet,
    merge: mergeSets,
    update: updateSet,
    encode: (set) => encodeTyped(storedAs.set, setToTerm(set)),
  },
  map: {
    contentType: 'application/riak_map',
    empty: emptyMap,
    merge: mergeMaps,
    update: updateMap,
    encode: (map) => encodeTyped(storedAs.map, mapToTerm(map)),
  },
  hll: {
    contentType: 'application/riak_hll',
    empty: emptyHyperLogLog(),
    merge: mergeHyperLogLogs,
    update: (hll, operation) => addToHyperLogLog(hll, expectList(operation).map(expectBinary)),
    encode: (hll) => encodeTyped(storedAs.hll, hyperLogLogToTerm(hll)),
  },
  gset: {
    contentType: 'application/riak_gset',
    empty: new Set(),
    merge: (a, b) => new Set([...a, ...b]),
    update: (elements, operation) => new Set([...elements, ...readStrings(operation)]),
    encode: (elements) => encodeTyped(storedAs.gset, [...elements].toSorted().map(toBytes)),
  },
}

/**
 * Returns the initial value of a data type.
 * @param precision - HyperLogLog precision; merging reduces a higher one to it.
 */
export function emptyData(
  form: DataForm,
  precision?: number,
): { readonly value: Uint8Array; readonly contentType: string } {
  const type: DataType<DataStates[DataForm]> = dataTypes[form]
  const empty = form === 'hll' ? emptyHyperLogLog(precision) : type.empty
  return { value: type.encode(empty), contentType: type.contentType }
}

export type Decoded<F extends DataForm = DataForm> = {
  readonly [K in F]: { readonly form: K; readonly state: DataStates[K] }
}[F]

/** @returns undefined if the bytes are not a data type. A client's value may start with the same tag byte. */
export function decodeData(bytes: Uint8Array): Decoded | undefined {
  if (bytes[0] !== datatypeTag) return undefined
  try {
    return readStored(Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length))
  } catch (error) {
    if (error instanceof TermError || error instanceof RangeError) return undefined
    throw error
  }
}

function readStored(bytes: Buffer): Decoded | undefined {
  if (bytes[1] === 1) return { form: 'old', state: readLegacyCounter(bytes.subarray(2)) }
  if (bytes[1] !== 2) return undefined
  const nameEnd = 6 + bytes.readUInt32BE(2)
  const module = latin1(bytes.subarray(6, nameEnd))
  const body = bytes.subarray(nameEnd)
  const hasForm = (form: keyof typeof storedAs): boolean => {
    const [name, tag] = storedAs[form]
    return module === name && body[0] === tag && (body[1] === 1 || body[1] === 2)
  }
  if (module === counterModule) return { form: 'counter', state: readCounter(body) }
  const term = (): Term => readTerm(body.subarray(2))
  if (hasForm('set')) return { form: 'set', state: setFromTerm(term()) }
  if (hasForm('map')) return { form: 'map', state: mapFromTerm(term()) }
  if (hasForm('hll')) return { form: 'hll', state: hyperLogLogFromTerm(term()) }
  if (!hasForm('gset')) return undefined
  return { form: 'gset', state: new Set(readStrings(term())) }
}

function readStrings(term: Term): readonly string[] {
  return expectList(term).map((element) => latin1(expectBinary(element)))
}
