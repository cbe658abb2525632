/**
 * Serialises job results as a JSON array or object, in ASCII-only chunks.
 *
 * As in Riak, a list that starts with a pair is written as an object, and any later non-pair is an error. JSON values
 * are written unchanged. Long elements are split so that they do not block the thread.
 *
 * Pure. Source: mochiweb src/mochijson2.erl; basho/riak_kv src/riak_kv_mapred_json.erl
 * `jsonify_bkeys/2`, `jsonify_not_found/1`.
 */

import { isUtf8 } from 'node:buffer'
import { atom, isAtom, isTuple, tupleElements, type Term } from '../terms/external-term.ts'
import { ErlangError } from './job-errors.ts'
import { asciiJson, isProplist, writeJson } from './json-writer.ts'
import { toNotFound, type Rows } from './rows.ts'

/** Chunk size, in characters for text and in bytes for binaries. */
const chunkChars = 65_536

/** Writes the key of an input as `[B,K]`, `[B,K,D]` or `[B,K,D,T]`. */
function bkeyRow(term: Term): Term {
  const [first, data] = tupleElements(term)
  if (first === undefined || data === undefined) return term
  if (!isTuple(first)) return [first, data]
  const [bucket, key] = first.tuple
  if (bucket === undefined || key === undefined) return term
  const hasNoKeyData = isAtom(data) && data.atom === 'undefined'
  if (!isTuple(bucket)) return hasNoKeyData ? [bucket, key] : [bucket, key, data]
  const [type, name] = bucket.tuple
  return [name ?? [], key, hasNoKeyData ? atom('null') : data, type ?? []]
}

/** Converts rows to the format that clients receive. */
export function presentRows(rows: Rows, hasPhases: boolean): Rows {
  if (rows.kind !== 'terms') return rows
  const list = rows.list.map((term) => (hasPhases ? toNotFound(term) : bkeyRow(term)))
  return { kind: 'terms', list }
}

/** Splits rows into runs of pairs and non-pairs, which cannot share a message. */
export function* splitMixed(rows: Rows): Generator<Rows, void, undefined> {
  if (rows.kind !== 'terms') {
    yield rows
    return
  }
  let from = 0
  for (let offset = 1; offset <= rows.list.length; offset++) {
    const isEnd = offset === rows.list.length
    if (!isEnd && isPair(rows.list[offset]) === isPair(rows.list[offset - 1])) continue
    yield { kind: 'terms', list: rows.list.slice(from, offset) }
    from = offset
  }
}

function isPair(term: Term | undefined): boolean {
  return term !== undefined && isProplist([term])
}

export class ListWriter {
  #count = 0
  #isObject = false

  /** @returns the closing bracket, or `[]` if nothing was written. */
  end(): string {
    if (this.#count === 0) return '[]'
    return this.#isObject ? '}' : ']'
  }

  /**
   * @param rows - from `presentRows`.
   * @returns chunks of JSON. Each element includes its leading bracket or comma.
   * @throws ErlangError if a row cannot be serialised, or a non-pair follows a pair.
   */
  *elements(rows: Rows): Generator<string, void, undefined> {
    if (rows.kind === 'terms') {
      for (const term of rows.list) yield* this.#term(term)
      return
    }
    for (const row of rows.list) {
      if (this.#isObject) throw notAPair()
      yield* toChunks(
        this.#opening() + (rows.kind === 'texts' ? (row as string) : JSON.stringify(row)),
      )
    }
  }

  *#term(term: Term): Generator<string, void, undefined> {
    const isMember = isPair(term)
    if (this.#count === 0) this.#isObject = isMember
    if (!this.#isObject) {
      yield this.#opening()
      if (term instanceof Uint8Array && term.length > chunkChars && isUtf8(term))
        yield* longString(term)
      else yield* toChunks(writeJson(term))
      return
    }
    if (!isMember) throw notAPair()
    // An object with one member, without its brackets.
    yield this.#opening()
    yield* toChunks(writeJson([term]).slice(1, -1))
  }

  #opening(): string {
    const isFirst = this.#count++ === 0
    return isFirst ? (this.#isObject ? '{' : '[') : ','
  }
}

function notAPair(): ErlangError {
  return new ErlangError(atom('function_clause'))
}

function* toChunks(text: string): Generator<string, void, undefined> {
  // Each half of a surrogate pair is escaped separately, so the text can be split anywhere.
  for (let offset = 0; offset < text.length; offset += chunkChars)
    yield asciiJson(text.slice(offset, offset + chunkChars))
}

/** Writes a large string in chunks, split at character boundaries. */
function* longString(bytes: Uint8Array): Generator<string, void, undefined> {
  yield '"'
  for (let offset = 0; offset < bytes.length;) {
    let end = Math.min(bytes.length, offset + chunkChars)
    while (end < bytes.length && ((bytes[end] ?? 0) & 0xc0) === 0x80) end--
    const text = Buffer.from(bytes.subarray(offset, end)).toString()
    yield asciiJson(JSON.stringify(text).slice(1, -1))
    offset = end
  }
  yield '"'
}
