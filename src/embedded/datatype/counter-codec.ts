/**
 * A counter as an object's value, in the two forms that Riak stores.
 *
 * Pure. Numbers are big-endian, terms in Erlang's external format.
 *
 *     typed   69 │ 2 │ length:32 │ "riak_dt_pncounter" │ 71 │ 2 │ [{actor, up, down}]
 *     old     69 │ 1 │ 71 │ 1 │ length:32 │ 70, 1, [{actor, up}] │ length:32 │ 70, 1, [{actor, down}]
 *
 * Bucket types with `datatype=counter` have the typed form, buckets of the default type the old one (Riak 1.4).
 * This node reads both compressed and uncompressed terms. It writes uncompressed ones, which Riak also reads.
 *
 * Source: basho/riak_kv src/riak_kv_crdt.erl, riak_kv_pncounter.erl, riak_kv_gcounter.erl;
 * basho/riak_dt src/riak_dt_pncounter.erl, riak_dt.erl.
 */

import {
  TermError,
  encodeTerm,
  type Term,
  expectList,
  expectTuple,
  expectBinary,
  expectInteger,
} from '../terms/external-term.ts'
import { counterFrom, mergeCounters, type CounterEntry, type PnCounter } from './pn-counter.ts'
import { readTerm } from './stored-terms.ts'
import { ByteWriter } from '../terms/byte-fields.ts'

export type CounterForm = 'counter' | 'old'

export const counterContentType = 'application/riak_counter'

/** The first byte of every data type's value. */
export const datatypeTag = 69
export const counterModule = 'riak_dt_pncounter'
const counterTag = 71
const sumTag = 70

/** Encodes any data type in the typed form. */
export function encodeTyped(
  [module, tag, version]: readonly [module: string, tag: number, version: number],
  term: Term,
): Buffer {
  const name = Buffer.from(module)
  const head = Buffer.of(datatypeTag, 2, 0, 0, 0, name.length)
  return Buffer.concat([head, name, Buffer.of(tag, version), encodeTerm(term)])
}

export function encodeCounter(form: CounterForm, counter: PnCounter): Buffer {
  if (form === 'counter') {
    const term = counter.map(({ actor, up, down }) => ({ tuple: [actor, up, down] }))
    return encodeTyped([counterModule, counterTag, 2], term)
  }
  const ups = encodeSums(counter, ({ up }) => up)
  const downs = encodeSums(counter, ({ down }) => down)
  return new ByteWriter()
    .raw(Buffer.of(datatypeTag, 1, counterTag, 1))
    .block(ups)
    .block(downs)
    .done()
}

function encodeSums(counter: PnCounter, getSum: (entry: CounterEntry) => bigint): Buffer {
  const present = counter.filter((entry) => getSum(entry) > 0n)
  const term = present.map((entry) => ({ tuple: [entry.actor, getSum(entry)] }))
  return Buffer.concat([Buffer.of(sumTag, 1), encodeTerm(term)])
}

/**
 * @param bytes - the bytes after the module name.
 * @throws {TermError}
 */
export function readCounter(bytes: Buffer): PnCounter {
  const isCurrentVersion = bytes[0] === counterTag && bytes[1] === 2
  return isCurrentVersion ? readEntries(bytes.subarray(2), 3) : readLegacyCounter(bytes)
}

/**
 * Reads the legacy format, which stores increments and decrements separately, like version 1 of the typed form.
 * @throws {TermError}
 */
export function readLegacyCounter(bytes: Buffer): PnCounter {
  if (bytes[0] !== counterTag || bytes[1] !== 1) throw new TermError('expected a counter')
  const upsEnd = 6 + bytes.readUInt32BE(2)
  const downsEnd = upsEnd + 4 + bytes.readUInt32BE(upsEnd)
  if (downsEnd !== bytes.length) throw new TermError('trailing bytes after the counter')
  const ups = readSums(bytes.subarray(6, upsEnd))
  const downs = readSums(bytes.subarray(upsEnd + 4))
  return mergeCounters(
    ups,
    downs.map(({ actor, up }) => ({ actor, up: 0n, down: up })),
  )
}

function readSums(bytes: Buffer): PnCounter {
  if (bytes[0] !== sumTag || bytes[1] !== 1) throw new TermError('expected a G-counter')
  return readEntries(bytes.subarray(2), 2)
}

/** @param arity - 2 for `{actor, up}` entries, or 3 for `{actor, up, down}`. */
function readEntries(bytes: Buffer, arity: 2 | 3): PnCounter {
  const entries = expectList(readTerm(bytes)).map((entry) => {
    const [actor, up, down = 0] = expectTuple(entry, arity)
    return { actor: expectBinary(actor), up: readSum(up), down: readSum(down) }
  })
  return counterFrom(entries)
}

function readSum(term: Term | undefined): bigint {
  const sum = expectInteger(term)
  if (sum < 0n) throw new TermError('expected a non-negative sum')
  return sum
}
