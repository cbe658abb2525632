/**
 * Reads terms as riak_dt stores them: optionally compressed, with two dictionary formats.
 *
 *     version 1     [{key, value}, …], sorted
 *     version 2     Erlang's `dict`: {dict, size, …, {{[[key | value], …], …}, …}}
 *
 * Both formats are read. Version 1 is written, because it is canonical and every Riak version reads it.
 *
 * Source: OTP lib/stdlib/src/dict.erl; basho/riak_dt src/riak_dt.erl `to_binary/1`.
 */

import { inflateSync } from 'node:zlib'
import { limits } from '../../common/limits.ts'
import {
  decodeTerm,
  isAtomNamed,
  isImproper,
  isList,
  TermError,
  type Term,
  expectList,
  expectTuple,
} from '../terms/external-term.ts'

/** Each nested map adds twelve levels of term nesting. */
const depthMax = 12 * limits.riakMapDepthMax + 64
const compressedTag = 80

/** @throws {TermError} if the bytes are not a valid term. */
export function readTerm(bytes: Uint8Array): Term {
  return decodeTerm(decompress(bytes), depthMax)
}

/** Erlang's `compressed`: 131, 80, the length, and a zlib stream of the term after its 131. */
function decompress(bytes: Uint8Array): Uint8Array {
  if (bytes[1] !== compressedTag) return bytes
  if (bytes.length < 6) throw new TermError('the term is truncated')
  const length = new DataView(bytes.buffer, bytes.byteOffset).getUint32(2)
  if (length > limits.riakObjectBytesMax) throw new TermError('the term is too long')
  try {
    const body = inflateSync(bytes.subarray(6), { maxOutputLength: length })
    return Buffer.concat([bytes.subarray(0, 1), body])
  } catch (cause) {
    throw new TermError('cannot decompress the term', { cause })
  }
}

/**
 * The pairs of a dictionary in either form.
 * @throws {TermError} on anything else.
 */
export function readDictionary(
  term: Term | undefined,
): readonly (readonly [key: Term, value: Term])[] {
  if (isList(term)) {
    return term.map((pair) => {
      const [key = [], value = []] = expectTuple(pair, 2)
      return [key, value]
    })
  }
  const [name, , , , , , , , segments] = expectTuple(term, 9)
  if (!isAtomNamed(name, 'dict')) throw new TermError('expected a dictionary')
  return expectTuple(segments)
    .flatMap((segment) => expectTuple(segment))
    .flatMap(expectList)
    .map(dictPair)
}

/** Parses `[key | value]`, which is a proper list if the value is itself a list. */
function dictPair(term: Term): readonly [Term, Term] {
  if (isList(term)) {
    const [key, ...value] = term
    if (key !== undefined) return [key, value]
  } else if (isImproper(term)) {
    const [key, ...more] = term.head
    if (key !== undefined) return [key, more.length === 0 ? term.tail : { ...term, head: more }]
  }
  throw new TermError('expected a key-value pair')
}
