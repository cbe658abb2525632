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

import { utf8 } from '../../common/encoding/bytes.ts'
import {
  atom,
  isAtom,
  isAtomNamed,
  isFloat,
  isList,
  isTuple,
  tuple,
  pairElements,
  tupleElements,
  type Term,
} from '../terms/external-term.ts'
import { writeJson } from './json-writer.ts'
import { getMember, struct, structMembers } from './proplists.ts'
import type { JsonValue } from '../../common/encoding/json.ts'

export type Rows =
  | { readonly kind: 'terms'; readonly list: readonly Term[] }
  | { readonly kind: 'values'; readonly list: readonly JsonValue[] }
  /** One JSON text for each value. */
  | { readonly kind: 'texts'; readonly list: readonly string[] }

export function jsonToTerm(value: JsonValue): Term {
  if (typeof value === 'string') return Buffer.from(value)
  if (typeof value === 'number') return Number.isSafeInteger(value) ? value : { float: value }
  if (value === null) return atom('null')
  if (typeof value === 'boolean') return atom(String(value))
  if (isJsonList(value)) return value.map(jsonToTerm)
  const props = Object.entries(value).map(([name, member]) =>
    tuple(Buffer.from(name), jsonToTerm(member)),
  )
  return struct(props)
}

function isJsonList(value: JsonValue): value is readonly JsonValue[] {
  return Array.isArray(value)
}

/** Tuples become lists: the key of an input is `[bucket, key]`. */
export function termToJson(term: Term): JsonValue {
  if (typeof term === 'number') return term
  if (typeof term === 'bigint') return Number(term)
  if (term instanceof Uint8Array) return utf8(term)
  if (isFloat(term)) return term.float
  if (isAtom(term)) return atomToJson(term.atom)
  if (isList(term)) return term.map(termToJson)
  const props = structMembers(term)
  if (props !== undefined) return propsToJson(props)
  if (isTuple(term)) return flatKey(term.tuple).map(termToJson)
  return null
}

function atomToJson(name: string): JsonValue {
  if (name === 'true' || name === 'false') return name === 'true'
  return name === 'null' || name === 'undefined' ? null : name
}

function propsToJson(props: readonly Term[]): JsonValue {
  const pairs = props.map(pairElements).flatMap(([name, value]) => {
    return value === undefined ? [] : [[nameText(name ?? []), termToJson(value)] as const]
  })
  return Object.fromEntries(pairs)
}

function nameText(name: Term): string {
  const json = termToJson(name)
  return typeof json === 'string' ? json : JSON.stringify(json)
}

/** `{{{T,B},K},D}` becomes `[B,K,D,T]`, `{{B,K},D}` becomes `[B,K,D]`, as jobs write inputs. */
function flatKey(elements: readonly Term[]): readonly Term[] {
  const [first, data] = pairElements({ tuple: elements })
  const [bucket, key] = pairElements(first)
  if (bucket === undefined || key === undefined || data === undefined) return elements
  if (!isTuple(bucket)) return [bucket, key, data]
  const [type, name] = bucket.tuple
  return type === undefined || name === undefined ? elements : [name, key, data, type]
}

export function asTerms(rows: Rows): readonly Term[] {
  if (rows.kind === 'terms') return rows.list
  if (rows.kind === 'values') return rows.list.map(jsonToTerm)
  return rows.list.map((text) => fromNotFound(jsonToTerm(JSON.parse(text) as JsonValue)))
}

export function asValues(rows: Rows): readonly JsonValue[] {
  if (rows.kind === 'values') return rows.list
  if (rows.kind === 'terms') return rows.list.map((term) => termToJson(toNotFound(term)))
  return rows.list.map((text) => JSON.parse(text) as JsonValue)
}

export function asTexts(rows: Rows): readonly string[] {
  if (rows.kind === 'texts') return rows.list
  if (rows.kind === 'values') return rows.list.map((value) => JSON.stringify(value))
  return rows.list.map((term) => termText(toNotFound(term)))
}

/** A pair that Riak's JSON encoder cannot express becomes a list. */
function termText(term: Term): string {
  return isTuple(term) && structMembers(term) === undefined
    ? JSON.stringify(termToJson(term))
    : writeJson(term)
}

/** Turns `{not_found, {Bucket, Key}, KeyData}`, the result of JavaScript maps for a missing key, into an object. */
export function toNotFound(term: Term): Term {
  const [tag, bkey, keyData, more] = tupleElements(term)
  const [bucket, key] = tupleElements(bkey)
  if (!isAtomNamed(tag, 'not_found') || keyData === undefined || more !== undefined) return term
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
  const members = structMembers(getMember(structMembers(term) ?? [], 'not_found') ?? []) ?? []
  const names = ['bucket', 'key', 'keydata', 'bucket_type']
  const [bucket, key, data, type] = names.map((name) => getMember(members, name))
  if (bucket === undefined || key === undefined || data === undefined) return term
  const bkey = tuple(type === undefined ? bucket : tuple(type, bucket), key)
  return tuple(atom('not_found'), bkey, data)
}

/** The size of a longer batch is extrapolated from this many rows. */
const sampledRows = 200

/** The approximate size of a batch in memory, in bytes. */
export function estimateRowBytes(rows: Rows): number {
  const { list } = rows
  let bytes = 0
  const count = Math.min(list.length, rows.kind === 'texts' ? list.length : sampledRows)
  for (let index = 0; index < count; index++) {
    const row = list[index]
    if (typeof row === 'string') bytes += row.length
    else
      bytes +=
        rows.kind === 'values'
          ? estimateJsonBytes(row as JsonValue)
          : estimateTermBytes(row as Term)
  }
  return count === 0 ? 0 : Math.round((bytes / count) * list.length)
}

const wordBytes = 16

function estimateTermBytes(term: Term): number {
  if (term instanceof Uint8Array) return wordBytes + term.length
  if (typeof term !== 'object' || isAtom(term) || isFloat(term)) return wordBytes
  return childTerms(term).reduce<number>((sum, part) => sum + estimateTermBytes(part), wordBytes)
}

function childTerms(term: Term & object): readonly Term[] {
  if (isTuple(term)) return term.tuple
  if (isList(term)) return term
  return 'head' in term ? term.head : []
}

function estimateJsonBytes(value: JsonValue): number {
  if (typeof value === 'string') return wordBytes + value.length
  if (value === null || typeof value !== 'object') return wordBytes
  const parts: readonly JsonValue[] = Object.values(value)
  return parts.reduce<number>((sum, part) => sum + estimateJsonBytes(part), wordBytes)
}
