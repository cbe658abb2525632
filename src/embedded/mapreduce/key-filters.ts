/**
 * Key filters: a chain of functions decides for each key whether it is an input.
 *
 *     [["tokenize","-",2],["string_to_int"],["less_than",10]]       key → "2026" → 2026 → true
 *
 * Values are terms: a comparison may get a number or a text, and orders them as Erlang does. A filter
 * that cannot handle its value throws; Riak reports any such error as `function_clause` (`inputs.ts`).
 *
 * Pure. Patterns have a time limit (`query/term-filter.ts`).
 *
 * Source: basho/riak_kv src/riak_kv_mapred_filters.erl.
 */

import { utf8, latin1, toBytes } from '../../common/encoding/bytes.ts'
import {
  atom,
  integer,
  isAtomNamed,
  isFloat,
  isInteger,
  isList,
  type Term,
  isByte,
} from '../terms/external-term.ts'
import { ErlangError } from './job-errors.ts'
import { compareTerms, termId } from './term-order.ts'
import { unquote } from '../../common/encoding/text.ts'
import { printTerm } from '../terms/print-term.ts'
import type { Clock } from '../../common/ports.ts'
import { InvalidQueryError, termFilter } from '../query/term-filter.ts'

/** Compiles a pattern into a time-limited matcher. Returns undefined if the pattern is invalid. */
export type CompilePattern = (pattern: string) => ((text: Uint8Array) => boolean) | undefined

export type KeyFilters =
  /** @throws ErlangError on a key that a function cannot handle. */
  | { readonly kind: 'filters'; readonly accepts: (key: Uint8Array) => boolean }
  | { readonly kind: 'unknown'; readonly name: Term }
  /** Invalid arguments, on which Riak's vnodes crash without replying. */
  | { readonly kind: 'broken' }

type Filter = (value: Term) => Term
type FilterFactory = (args: readonly Term[], pattern: CompilePattern) => Filter

/** Thrown while the filters are built. */
class BrokenFilterError extends Error {
  override readonly name = 'BrokenFilterError'
}

function throwInvalidFilter(): never {
  throw new BrokenFilterError('invalid key filter arguments')
}

function throwFunctionClause(): never {
  throw new ErlangError(atom('function_clause'))
}

function throwBadarg(): never {
  throw new ErlangError(atom('badarg'))
}

const booleanAtom = (value: boolean): Term => atom(String(value))
const isTrue = (term: Term): boolean => isAtomNamed(term, 'true')

/** A filter that compares the value with its argument. */
function comparisonFilter(holds: (value: Term, other: Term) => boolean): FilterFactory {
  return ([other = throwInvalidFilter()]) =>
    (value) =>
      booleanAtom(holds(value, other))
}

/** Exactly equal: 1 is not 1.0. */
const isSame = (a: Term, b: Term): boolean => isFloat(a) === isFloat(b) && compareTerms(a, b) === 0

/** Creates a filter that parses a string matching `format` as a number. */
function numberFilter(format: RegExp, number: (text: string) => Term): FilterFactory {
  return () => (value) => {
    const text = plainText(toCharlist(value)) ?? ''
    return format.test(text) ? number(text) : throwBadarg()
  }
}

const finite = (float: number): Term => (Number.isFinite(float) ? { float } : throwBadarg())

function caseFilter(letters: RegExp, shift: number): FilterFactory {
  // Erlang's `string` changes the case of latin1 letters, byte by byte.
  const change = (text: string): string =>
    text.replace(letters, (char) => String.fromCharCode(char.charCodeAt(0) + shift))
  return () => (value) =>
    toCharlist(value).map((char) =>
      typeof char === 'number' ? change(String.fromCharCode(char)).charCodeAt(0) : char,
    )
}

const tokenize: FilterFactory =
  ([separators = throwInvalidFilter(), wanted = throwInvalidFilter()]) =>
  (value) => {
    const tokens = splitTokens(toCharlist(value), toCharlist(separators))
    const found = typeof wanted === 'number' && wanted > 0 ? tokens[wanted - 1] : undefined
    return found === undefined ? throwFunctionClause() : (textBytes(found) ?? throwBadarg())
  }

const urldecode: Filter = (value) => {
  // Decoding stops at the first query parameter delimiter.
  const text = plainText(toCharlist(value))?.split(/[&;]/)[0]
  return text === undefined ? toCharlist(value) : codes(unquote(text))
}

const between: FilterFactory = ([
  low = throwInvalidFilter(),
  high = throwInvalidFilter(),
  ...more
]) => {
  const [inclusive = booleanAtom(true)] = more.length === 1 ? more : []
  if (!isTrue(inclusive) && !isAtomNamed(inclusive, 'false')) throwInvalidFilter()
  return (value) => {
    const above = compareTerms(value, low)
    const below = compareTerms(value, high)
    return booleanAtom(isTrue(inclusive) ? above >= 0 && below <= 0 : above > 0 && below < 0)
  }
}

const matches: FilterFactory = ([source = throwInvalidFilter()], pattern) => {
  const isMatch = pattern(latin1(textBytes(source) ?? throwInvalidFilter())) ?? throwInvalidFilter()
  return (value) => booleanAtom(isMatch(textBytes(value) ?? throwBadarg()))
}

const setMember: FilterFactory = (args) => {
  const members = new Set(args.map((arg) => termId(toCharlist(arg))))
  return (value) => booleanAtom(members.has(termId(toCharlist(value))))
}

const similarTo: FilterFactory = ([
  other = throwInvalidFilter(),
  maxDistance = throwInvalidFilter(),
]) => {
  const ids = charIds(toCharlist(other))
  return (value) =>
    booleanAtom(compareTerms(levenshtein(charIds(toCharlist(value)), ids), maxDistance) <= 0)
}

/** @param from - returns the offset at which the argument must occur in the value. */
function substringFilter(from: (spareChars: number) => number): FilterFactory {
  return ([part = throwInvalidFilter()]) => {
    const wanted = charIds(toCharlist(part))
    return (value) => {
      const ids = charIds(toCharlist(value))
      const start = from(ids.length - wanted.length)
      return booleanAtom(wanted.every((id, index) => id === ids[start + index]))
    }
  }
}

type Predicate = (value: Term) => boolean

/** Combines several chains; each must return true or false. */
function logical(combine: (chains: readonly Predicate[], value: Term) => boolean): FilterFactory {
  return (args, pattern) => {
    const chains = args.map((chain) => compilePredicate(chain, pattern))
    return (value) => booleanAtom(combine(chains, value))
  }
}

function compilePredicate(exprs: Term, pattern: CompilePattern): Predicate {
  const chain = compose(isList(exprs) ? exprs : throwInvalidFilter(), pattern)
  return (value) => {
    const found = chain(value)
    if (isTrue(found)) return true
    return isAtomNamed(found, 'false') ? false : throwFunctionClause()
  }
}

const neither = logical((chains, value) => !chains.some((chain) => chain(value)))

const filterFactories: ReadonlyMap<string, FilterFactory> = new Map<string, FilterFactory>([
  ['int_to_string', () => (value) => (isInteger(value) ? toBytes(String(value)) : throwBadarg())],
  ['string_to_int', numberFilter(/^[+-]?\d+$/, (text) => integer(BigInt(text)))],
  [
    'float_to_string',
    () => (input) => (isFloat(input) ? toBytes(floatText(input.float)) : throwBadarg()),
  ],
  // An Erlang float needs a fractional part, so "1" is invalid.
  [
    'string_to_float',
    numberFilter(/^[+-]?\d+\.\d+(?:[eE][+-]?\d+)?$/, (text) => finite(Number(text))),
  ],
  ['to_upper', caseFilter(/[a-z\u00e0-\u00f6\u00f8-\u00fe]/g, -32)],
  ['to_lower', caseFilter(/[A-Z\u00c0-\u00d6\u00d8-\u00de]/g, 32)],
  ['tokenize', tokenize],
  ['urldecode', () => urldecode],
  ['greater_than', comparisonFilter((a, b) => compareTerms(a, b) > 0)],
  ['less_than', comparisonFilter((a, b) => compareTerms(a, b) < 0)],
  ['greater_than_eq', comparisonFilter((a, b) => compareTerms(a, b) >= 0)],
  ['less_than_eq', comparisonFilter((a, b) => compareTerms(a, b) <= 0)],
  ['between', between],
  ['matches', matches],
  ['neq', comparisonFilter((a, b) => !isSame(a, b))],
  ['eq', comparisonFilter(isSame)],
  ['set_member', setMember],
  ['similar_to', similarTo],
  ['starts_with', substringFilter(() => 0)],
  ['ends_with', substringFilter((spareChars) => spareChars)],
  ['and', logical((chains, value) => chains.every((chain) => chain(value)))],
  ['or', logical((chains, value) => chains.some((chain) => chain(value)))],
  ['not', ([chain = throwInvalidFilter()], pattern) => neither([chain], pattern)],
])

function compose(exprs: readonly Term[], pattern: CompilePattern): Filter {
  const chain = exprs.map((expr) => {
    const [name, ...args] = isList(expr) ? expr : throwInvalidFilter()
    const factory = name instanceof Uint8Array ? filterFactories.get(utf8(name)) : undefined
    return factory === undefined ? throwInvalidFilter() : factory(args, pattern)
  })
  if (chain.length === 0) return () => booleanAtom(true)
  return (value) => chain.reduce((passed, filter) => filter(passed), value)
}

/** @param exprs - in Riak, the node validates the top-level filter names and the vnodes validate the rest. */
export function compileKeyFilters(exprs: readonly Term[], pattern: CompilePattern): KeyFilters {
  for (const expr of exprs) {
    const [name] = isList(expr) ? expr : []
    if (name === undefined) return { kind: 'broken' }
    const isKnown = name instanceof Uint8Array && filterFactories.has(utf8(name))
    if (!isKnown) return { kind: 'unknown', name }
  }
  try {
    const chain = compose(exprs, pattern)
    return { kind: 'filters', accepts: (key) => isTrue(chain(key)) }
  } catch (error) {
    if (error instanceof BrokenFilterError) return { kind: 'broken' }
    throw error
  }
}

/** The filter's function in Riak's own module, as errors print it. */
export function filterName(name: string): string {
  return /^(?:and|or|not)$/.test(name) ? `logical_${name}` : name
}

/*
 * Key filters represent strings as Erlang charlists. Other values become a one-element list containing their printed
 * form, so the atom `true` does not equal the string `"true"`.
 *
 *     <<"ab">> ─▶ [97,98]      12 ─▶ [49,50]      true ─▶ ["true"]
 *
 * Pure. Source: basho/riak_kv src/riak_kv_mapred_filters.erl `to_string/1`; OTP `string`.
 */

type Chars = readonly Term[]

/** Converts a Latin-1 string to a charlist. */
const codes = (text: string): readonly number[] => [...Buffer.from(text, 'latin1')]

function toCharlist(value: Term): Chars {
  if (value instanceof Uint8Array) return [...value]
  if (isInteger(value)) return codes(String(value))
  if (isFloat(value)) return codes(floatText(value.float))
  return isList(value) ? value : [codes(printTerm(value))]
}

/** `float_to_list/1`: 20 digits, and an exponent of two or more. */
function floatText(float: number): string {
  return float.toExponential(20).replace(/e([+-])(\d)$/, 'e$10$2')
}

/** The text, if it consists of bytes only; else undefined. */
function plainText(chars: Chars): string | undefined {
  return chars.every(isByte) ? latin1(Uint8Array.from(chars)) : undefined
}

/** The bytes of a binary or an `iolist`; undefined for anything else. */
function textBytes(value: Term): Uint8Array | undefined {
  if (!isList(value)) return value instanceof Uint8Array ? value : undefined
  const parts = value.map((char) => (isByte(char) ? Uint8Array.of(char) : textBytes(char)))
  return parts.every((part) => part !== undefined) ? Buffer.concat(parts) : undefined
}

/** Maps each character to a value that can be compared with `===`. */
function charIds(chars: Chars): readonly (number | string)[] {
  return chars.map((char) => (typeof char === 'number' ? char : termId(char)))
}

/** The parts between separators, without empty ones. */
function splitTokens(chars: Chars, separators: Chars): readonly Chars[] {
  const ends = new Set(charIds(separators))
  const ids = charIds(chars)
  const tokens: Term[][] = [[]]
  for (const [index, char] of chars.entries()) {
    if (ends.has(ids[index] ?? '')) tokens.push([])
    else tokens.at(-1)?.push(char)
  }
  return tokens.filter((token) => token.length > 0)
}

/*
 * Levenshtein distance, with a size limit because it takes quadratic time. Characters may be arbitrary terms, which no
 * library supports.
 * Source: V. Levenshtein, "Binary codes capable of correcting deletions, insertions and reversals", 1966.
 */

/** Limits one comparison to a few milliseconds. */
const stepsMax = 1_000_000

type Characters = Uint8Array | readonly (number | string)[]

/** @throws ErlangError `system_limit` if the strings are too long. */
export function levenshtein(a: Characters, b: Characters): number {
  if (a.length * b.length > stepsMax) throw new ErlangError(atom('system_limit'))
  let above = Array.from({ length: b.length + 1 }, (_, index) => index)
  for (const [row, char] of a.entries()) {
    const line = [row + 1]
    for (const [index, other] of b.entries()) {
      const changed = (above[index] ?? 0) + (char === other ? 0 : 1)
      line.push(Math.min(changed, (above[index + 1] ?? 0) + 1, (line[index] ?? 0) + 1))
    }
    above = line
  }
  return above[b.length] ?? 0
}

/*
 * Patterns of key filters, with a time limit.
 *
 * A pattern with few open repetitions and no repeated group takes at most quadratic time, so for short texts it
 * runs directly. Any other runs under the time limit of `../query/term-filter.ts`.
 *
 * Source: basho/riak_kv src/riak_kv_mapred_filters.erl `matches/1`.
 */

/** The longest input that may be matched without a time limit. */
const shortBytes = 512
const openRepetitionsMax = 2

function isCheapPattern(pattern: string): boolean {
  // Removes escapes and classes, which contain no repetition.
  const bare = pattern.replace(/\\[^]/g, 'x').replace(/\[\^?\]?[^\]]*\]/g, 'x')
  const open = bare.match(/[*+]|\{\d*,\d*\}/g)?.length ?? 0
  return open <= openRepetitionsMax && !/\)[*+?{]/.test(bare) && !/\\[1-9]/.test(pattern)
}

/** Patterns match bytes as Latin-1 characters. */
export function createPatternCompiler(clock: Clock): CompilePattern {
  return (text) => {
    const filter = unlessInvalid(() => termFilter(text, clock))
    const plain = filter && isCheapPattern(text) ? new RegExp(text) : undefined
    const isMatch = (input: Uint8Array): boolean => {
      if (plain !== undefined && input.length <= shortBytes) return plain.test(latin1(input))
      const found = unlessInvalid(() => filter?.([input])[0])
      if (found === undefined) throw new ErlangError(atom('match_limit'))
      return found
    }
    return filter && isMatch
  }
}

function unlessInvalid<T>(work: () => T): T | undefined {
  try {
    return work()
  } catch (error) {
    if (error instanceof InvalidQueryError) return undefined
    throw error
  }
}
