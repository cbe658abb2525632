/**
 * Serialises Erlang terms as JSON with Riak's escapes and float format, which differ from those of `JSON.stringify`.
 *
 *     <<"a">> → "a"   none → "none"   [{a,1},{a,2}] → {"a":1,"a":2}   {struct,[]} → {}
 *     {a,b} → crash   <<255>> → crash   é → \u00e9
 *
 * A list whose first element is a pair becomes an object, even with repeated names: Riak cannot tell the two
 * apart. A term that has no JSON form is an `ErlangError`.
 *
 * `writeJson` returns a string. `jsonIolist` returns the iolist that Riak builds, which appears in its error messages.
 *
 * Source: mochiweb src/mochijson2.erl `encode/1`, mochinum.erl `digits/1` (3.x).
 */

import { isUtf8 } from 'node:buffer'
import { utf8 } from '../../common/encoding/bytes.ts'
import {
  atom,
  chars,
  isAtom,
  isFloat,
  isInteger,
  isList,
  tuple,
  pairElements,
  type Term,
} from '../terms/external-term.ts'
import { decimalText } from '../terms/print-term.ts'
import { ErlangError } from './job-errors.ts'
import { structMembers } from './proplists.ts'

const reservedTags = new Set(['struct', 'array', 'json'])

/** Whether Riak writes this list as an object: its first element is a pair. */
export function isProplist(list: readonly Term[]): boolean {
  const [name] = pairElements(list[0])
  return name !== undefined && !(isAtom(name) && reservedTags.has(name.atom))
}

/** Escapes everything beyond ASCII. */
export function asciiJson(text: string): string {
  if (!/[^\u0000-\u007e]/.test(text)) return text
  return text.replace(
    /[\u007f-\uffff]/g,
    (unit) => `\\u${unit.charCodeAt(0).toString(16).padStart(4, '0')}`,
  )
}

function jsonString(bytes: Uint8Array): string {
  if (!isUtf8(bytes)) throw functionClauseError()
  return asciiJson(JSON.stringify(utf8(bytes)))
}

/** Like `digits/1` of mochinum: writes a few zeros out, and uses an exponent for many. */
function jsonFloat(value: number): string {
  if (value === 0) return Object.is(value, -0) ? '-0.0' : '0.0'
  const [mantissa = '', exponent = ''] = Math.abs(value).toExponential().split('e')
  const digits = mantissa.replace('.', '')
  const scale = Number(exponent)
  const isPlain = scale >= -6 && scale + 1 - digits.length < 6
  const sign = value < 0 ? '-' : ''
  if (isPlain) return sign + decimalText(digits, scale)
  const rest = digits.slice(1) || '0'
  return `${sign}${digits[0] ?? ''}.${rest}e${scale < 0 ? '-' : '+'}${Math.abs(scale)}`
}

function functionClauseError(...stackTerms: readonly Term[]): ErlangError {
  return new ErlangError(atom('function_clause'), 'error', stackTerms)
}

function badTerm(term: Term): ErlangError {
  return new ErlangError(tuple(atom('json_encode'), tuple(atom('bad_term'), term)), 'exit')
}

/** @throws ErlangError */
export function writeJson(term: Term): string {
  if (isInteger(term)) return String(term)
  if (term instanceof Uint8Array) return jsonString(term)
  if (isAtom(term)) return writeAtom(term.atom)
  if (isFloat(term)) return jsonFloat(term.float)
  if (isList(term))
    return isProplist(term) ? writeObject(term) : `[${term.map(writeJson).join(',')}]`
  const props = structMembers(term)
  if (props !== undefined) return writeObject(props)
  throw badTerm(term)
}

function writeAtom(name: string): string {
  if (name === 'true' || name === 'false' || name === 'null') return name
  return asciiJson(JSON.stringify(name))
}

function writeObject(props: readonly Term[]): string {
  const members = props.map((prop) => {
    const [name, value] = pairElements(prop)
    if (name === undefined || value === undefined) throw functionClauseError(prop)
    return `${writeName(name)}:${writeJson(value)}`
  })
  return `{${members.join(',')}}`
}

function writeName(name: Term): string {
  if (name instanceof Uint8Array) return jsonString(name)
  if (isInteger(name)) return `"${name}"`
  if (isAtom(name)) return asciiJson(JSON.stringify(name.atom))
  const text = isList(name) ? charlistToString(name) : undefined
  if (text === undefined) throw functionClauseError()
  return asciiJson(JSON.stringify(text))
}

function charlistToString(list: readonly Term[]): string | undefined {
  const isText = list.every(
    (code) => typeof code === 'number' && Number.isInteger(code) && code >= 0 && code <= 0x10ffff,
  )
  return isText ? String.fromCodePoint(...(list as readonly number[])) : undefined
}

/**
 * Returns the JSON as the iolist that Riak builds.
 * @throws ErlangError
 */
export function jsonIolist(term: Term): Term {
  if (isInteger(term)) return chars(String(term))
  if (term instanceof Uint8Array) return iolistString(term)
  if (isAtom(term)) {
    const word = writeAtom(term.atom)
    return word.startsWith('"') ? iolistString(term) : Buffer.from(word)
  }
  if (isFloat(term)) return chars(jsonFloat(term.float))
  if (isList(term)) return isProplist(term) ? iolistObject(term) : iolistArray(term)
  const props = structMembers(term)
  if (props !== undefined) return iolistObject(props)
  throw badTerm(term)
}

/** Each escaped character is a list of its own; characters beyond U+FFFF are two. */
function escapedChars(text: string): readonly Term[] {
  const parts = text.match(/\\ud[89ab]..\\u....|\\u....|[^]/g) ?? []
  return parts.map((part) => {
    if (part.length === 1) return part.charCodeAt(0)
    return part.length === 6 ? chars(part) : [chars(part.slice(0, 6)), chars(part.slice(6))]
  })
}

function iolistArray(list: readonly Term[]): Term {
  if (list.length === 0) return Buffer.from('[]')
  // In Riak the opening bracket is a string of one character, the closing one a character.
  return [0x5b, ...list.flatMap((element, index) => [...comma(index), jsonIolist(element)]), 0x5d]
}

const comma = (index: number): readonly Term[] => (index === 0 ? [] : [0x2c])

function iolistObject(props: readonly Term[]): Term {
  if (props.length === 0) return Buffer.from('{}')
  const members = props.flatMap((prop, index) => {
    const [name, value] = pairElements(prop)
    if (name === undefined || value === undefined) throw functionClauseError(prop)
    return [...comma(index), iolistString(name), 0x3a, jsonIolist(value)]
  })
  return [0x7b, ...members, 0x7d]
}

/** Plain text stays as it is, between quotes; other text becomes a list of escaped characters. */
function iolistString(term: Term): Term {
  const text = writeName(term)
  if (text.includes('\\')) return escapedChars(text)
  const plain = isAtom(term) ? Buffer.from(term.atom) : isInteger(term) ? chars(String(term)) : term
  return [0x22, plain, 0x22]
}
