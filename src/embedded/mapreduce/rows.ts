/**
 * The results that pass between phases: a batch of values, in the form in which their phase made them.
 *
 *     built-in functions      terms      ─┐
 *     registered functions    JSON values ├─▶ next phase, or the client's text
 *     JavaScript              JSON texts ─┘
 *
 * They are converted only for a phase of another kind; the client gets them as they are.
 *
 * Pure. Source: basho/riak_kv src/riak_kv_mapred_json.erl `jsonify_not_found/1`.
 */

import { utf8 } from '../../kernel/bytes.ts'
import {
  atom,
  isAtom,
  isAtomOf,
  isFloat,
  isList,
  isTuple,
  tuple,
  pairOf,
  tupleElements,
  type Term,
} from '../terms/external-term.ts'
import { writeJson } from './json-writer.ts'
import { memberOf, struct, structOf } from './props.ts'
import type { JsonValue } from '../../kernel/json.ts'

export type Rows =
  | { readonly kind: 'terms'; readonly list: readonly Term[] }
  | { readonly kind: 'values'; readonly list: readonly JsonValue[] }
  /** One JSON text for each value. */
  | { readonly kind: 'texts'; readonly list: readonly string[] }

export function termOfJson(value: JsonValue): Term {
  if (typeof value === 'string') return Buffer.from(value)
  if (typeof value === 'number') return Number.isSafeInteger(value) ? value : { float: value }
  if (value === null) return atom('null')
  if (typeof value === 'boolean') return atom(String(value))
  if (isJsonList(value)) return value.map(termOfJson)
  const props = Object.entries(value).map(([name, of]) => tuple(Buffer.from(name), termOfJson(of)))
  return struct(props)
}

function isJsonList(value: JsonValue): value is readonly JsonValue[] {
  return Array.isArray(value)
}

/** Tuples become lists: the key of an input is `[bucket, key]`. */
export function jsonOfTerm(term: Term): JsonValue {
  if (typeof term === 'number') return term
  if (typeof term === 'bigint') return Number(term)
  if (term instanceof Uint8Array) return utf8(term)
  if (isFloat(term)) return term.float
  if (isAtom(term)) return jsonOfAtom(term.atom)
  if (isList(term)) return term.map(jsonOfTerm)
  const props = structOf(term)
  if (props !== undefined) return jsonOfProps(props)
  if (isTuple(term)) return flatKey(term.tuple).map(jsonOfTerm)
  return null
}

function jsonOfAtom(name: string): JsonValue {
  if (name === 'true' || name === 'false') return name === 'true'
  return name === 'null' || name === 'undefined' ? null : name
}

function jsonOfProps(props: readonly Term[]): JsonValue {
  const pairs = props.map(pairOf).flatMap(([name, value]) => {
    return value === undefined ? [] : [[nameText(name ?? []), jsonOfTerm(value)] as const]
  })
  return Object.fromEntries(pairs)
}

function nameText(name: Term): string {
  const json = jsonOfTerm(name)
  return typeof json === 'string' ? json : JSON.stringify(json)
}

/** `{{{T,B},K},D}` becomes `[B,K,D,T]`, `{{B,K},D}` becomes `[B,K,D]`, as jobs write inputs. */
function flatKey(elements: readonly Term[]): readonly Term[] {
  const [first, data] = pairOf({ tuple: elements })
  const [bucket, key] = pairOf(first)
  if (bucket === undefined || key === undefined || data === undefined) return elements
  if (!isTuple(bucket)) return [bucket, key, data]
  const [type, name] = bucket.tuple
  return type === undefined || name === undefined ? elements : [name, key, data, type]
}

export function asTerms(rows: Rows): readonly Term[] {
  if (rows.kind === 'terms') return rows.list
  if (rows.kind === 'values') return rows.list.map(termOfJson)
  return rows.list.map((text) => fromNotFound(termOfJson(JSON.parse(text) as JsonValue)))
}

export function asValues(rows: Rows): readonly JsonValue[] {
  if (rows.kind === 'values') return rows.list
  if (rows.kind === 'terms') return rows.list.map((term) => jsonOfTerm(toNotFound(term)))
  return rows.list.map((text) => JSON.parse(text) as JsonValue)
}

export function asTexts(rows: Rows): readonly string[] {
  if (rows.kind === 'texts') return rows.list
  if (rows.kind === 'values') return rows.list.map((value) => JSON.stringify(value))
  return rows.list.map((term) => termText(toNotFound(term)))
}

/** A pair that Riak's JSON cannot express becomes a list. */
function termText(term: Term): string {
  return isTuple(term) && structOf(term) === undefined
    ? JSON.stringify(jsonOfTerm(term))
    : writeJson(term)
}

/** Turns `{not_found, {Bucket, Key}, KeyData}`, the result of JavaScript maps for a missing key, into an object. */
export function toNotFound(term: Term): Term {
  const [tag, bkey, keyData, more] = tupleElements(term)
  const [bucket, key] = tupleElements(bkey)
  if (!isAtomOf(tag, 'not_found') || keyData === undefined || more !== undefined) return term
  if (bucket === undefined || key === undefined) return term
  const name = (text: string): Term => Buffer.from(text)
  const [type, typed] = tupleElements(bucket)
  const members = [
    ...(type === undefined ? [] : [tuple(name('bucket_type'), type)]),
    tuple(name('bucket'), typed ?? bucket),
    tuple(name('key'), key),
    tuple(name('keydata'), keyData),
  ]
  return struct([tuple(name('not_found'), struct(members))])
}

/** The inverse of `toNotFound`, for objects returned by a JavaScript reduce. */
function fromNotFound(term: Term): Term {
  const members = structOf(memberOf(structOf(term) ?? [], 'not_found') ?? []) ?? []
  const names = ['bucket', 'key', 'keydata', 'bucket_type']
  const [bucket, key, data, type] = names.map((name) => memberOf(members, name))
  if (bucket === undefined || key === undefined || data === undefined) return term
  const bkey = tuple(type === undefined ? bucket : tuple(type, bucket), key)
  return tuple(atom('not_found'), bkey, data)
}

/** The size of a longer batch is extrapolated from this many rows. */
const weighedRows = 200

/** The approximate size of a batch in memory, in bytes. */
export function weightOf(rows: Rows): number {
  const { list } = rows
  let bytes = 0
  const count = Math.min(list.length, rows.kind === 'texts' ? list.length : weighedRows)
  for (let at = 0; at < count; at++) {
    const row = list[at]
    if (typeof row === 'string') bytes += row.length
    else bytes += rows.kind === 'values' ? weighJson(row as JsonValue) : weighTerm(row as Term)
  }
  return count === 0 ? 0 : Math.round((bytes / count) * list.length)
}

const wordBytes = 16

function weighTerm(term: Term): number {
  if (term instanceof Uint8Array) return wordBytes + term.length
  if (typeof term !== 'object' || isAtom(term) || isFloat(term)) return wordBytes
  return partsOf(term).reduce<number>((sum, part) => sum + weighTerm(part), wordBytes)
}

function partsOf(term: Term & object): readonly Term[] {
  if (isTuple(term)) return term.tuple
  if (isList(term)) return term
  return 'head' in term ? term.head : []
}

function weighJson(value: JsonValue): number {
  if (typeof value === 'string') return wordBytes + value.length
  if (value === null || typeof value !== 'object') return wordBytes
  const parts: readonly JsonValue[] = Object.values(value)
  return parts.reduce<number>((sum, part) => sum + weighJson(part), wordBytes)
}
