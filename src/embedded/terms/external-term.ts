/**
 * The subset of Erlang's external term format used by vector clocks, continuations and MapReduce jobs.
 *
 *     131 | tag | …        97 byte · 98 int32 · 110/111 big · 70 float · 100/115/118/119 atom
 *                          109 binary · 104/105 tuple · 106 [] · 107 list of bytes · 108 list · 116 map
 *
 * `encodeTerm` produces the same bytes as `term_to_binary` in OTP 25. The decoder checks every length and bounds the
 * nesting depth. It rejects pids, references, funs, bit strings and compressed terms.
 *
 * Source: Erlang/OTP "External Term Format" (erts user's guide).
 */

import { ByteWriter, ByteFieldsError, ByteReader } from './byte-fields.ts'
import { assert } from '../../common/errors.ts'
import { toBatches } from '../../common/concurrency/async.ts'

export interface Atom {
  readonly atom: string
}
export interface Tuple {
  readonly tuple: readonly Term[]
}
/** An Erlang float. It is wrapped to distinguish `1.0` from `1`. */
export interface Float {
  readonly float: number
}
/** A list that does not end in `[]`: `[a,b|tail]`; `head` is not empty. */
export interface Improper {
  readonly head: readonly Term[]
  readonly tail: Term
}
export interface TermMap {
  readonly map: readonly (readonly [key: Term, value: Term])[]
}
/** Integers beyond 2^53 are bigint; binaries are bytes; arrays are proper lists. */
export type Term =
  | number
  | bigint
  | Uint8Array
  | Atom
  | Tuple
  | Float
  | Improper
  | TermMap
  | readonly Term[]

/** A malformed or unsupported term. */
export class TermError extends Error {
  override readonly name = 'TermError'
}

/** A term that has an unsupported type, such as a pid, or is nested too deeply. */
export class UnsupportedTermError extends TermError {}

/** Reference, port, pid, export, bit string, compressed term, fun. */
const unsupportedTags: ReadonlySet<number> = new Set([
  77, 80, 88, 89, 90, 99, 101, 102, 103, 112, 113, 114, 117, 120,
])

/** The default nesting limit, which keeps a malicious term from overflowing the stack. */
const depthMaxDefault = 64
const utf8 = new TextDecoder('utf-8', { fatal: true })

export function atom(name: string): Atom {
  return { atom: name }
}

export function tuple(...elements: readonly Term[]): Tuple {
  return { tuple: elements }
}

/** Converts text to an Erlang string, which is a list of bytes. */
export function chars(text: string): readonly number[] {
  return [...Buffer.from(text)]
}

/** Returns a number if the value is a safe integer, otherwise the bigint. */
export function integer(value: bigint): number | bigint {
  const narrow = Number(value)
  return Number.isSafeInteger(narrow) ? narrow : value
}

export function isInteger(term: Term | undefined): term is number | bigint {
  return typeof term === 'number' || typeof term === 'bigint'
}

export function isTuple(term: Term | undefined): term is Tuple {
  return typeof term === 'object' && 'tuple' in term
}

/** Returns an empty array if the term is not a tuple. */
export function tupleElements(term: Term | undefined): readonly Term[] {
  return isTuple(term) ? term.tuple : []
}

/** Returns the elements of a 2-tuple, or an empty array for any other term. */
export function pairElements(term: Term | undefined): readonly [Term, Term] | readonly [] {
  const elements = tupleElements(term)
  return elements.length === 2 ? (elements as readonly [Term, Term]) : []
}

/* Checked accessors, which throw `TermError` if the term has a different type. */

/** @param size - the required arity, if any. */
export function expectTuple(term: Term | undefined, size?: number): readonly Term[] {
  if (!isTuple(term)) throw new TermError('expected a tuple')
  if (size !== undefined && term.tuple.length !== size)
    throw new TermError(`expected a tuple of size ${size}`)
  return term.tuple
}

export function expectList(term: Term | undefined): readonly Term[] {
  if (!isList(term)) throw new TermError('expected a list')
  return term
}

export function expectBinary(term: Term | undefined): Uint8Array {
  if (!(term instanceof Uint8Array)) throw new TermError('expected a binary')
  return term
}

export function expectInteger(term: Term | undefined): bigint {
  if (!isInteger(term)) throw new TermError('expected an integer')
  return BigInt(term)
}

export function isAtom(term: Term | undefined): term is Atom {
  return typeof term === 'object' && 'atom' in term
}

export function isAtomNamed(term: Term | undefined, name: string): boolean {
  return isAtom(term) && term.atom === name
}

export function isFloat(term: Term | undefined): term is Float {
  return typeof term === 'object' && 'float' in term
}

export function isImproper(term: Term): term is Improper {
  return typeof term === 'object' && 'tail' in term
}

export function isTermMap(term: Term): term is TermMap {
  // `in` would also find the method `map` of an array.
  return typeof term === 'object' && !Array.isArray(term) && Object.hasOwn(term, 'map')
}

export function isList(term: Term | undefined): term is readonly Term[] {
  return Array.isArray(term)
}

/** @returns the version byte 131 and the term. */
export function encodeTerm(term: Term): Uint8Array {
  const writer = new ByteWriter().uint8(131)
  write(term, writer)
  return new Uint8Array(writer.done())
}

function write(term: Term, writer: ByteWriter): void {
  if (isInteger(term)) {
    writeInteger(term, writer)
  } else if (term instanceof Uint8Array) {
    writer.uint8(109).block(term)
  } else if (isList(term)) {
    writeList(term, writer)
  } else if (isTuple(term)) {
    writeCount(104, term.tuple.length, writer)
    for (const element of term.tuple) write(element, writer)
  } else if (isAtom(term)) {
    writeAtom(term.atom, writer)
  } else if (isFloat(term)) {
    assert(Number.isFinite(term.float), 'Erlang has no infinite float')
    writer.uint8(70).double(term.float)
  } else if (isImproper(term)) {
    writer.uint8(108).uint32(term.head.length)
    for (const element of [...term.head, term.tail]) write(element, writer)
  } else {
    writer.uint8(116).uint32(term.map.length)
    for (const pair of term.map) for (const part of pair) write(part, writer)
  }
}

/** @param tag - the tag for a one-byte count. `tag + 1` has a four-byte count. */
function writeCount(tag: 104 | 110, count: number, writer: ByteWriter): void {
  if (count < 256) writer.uint8(tag).uint8(count)
  else writer.uint8(tag + 1).uint32(count)
}

export function isByte(term: Term): term is number {
  return typeof term === 'number' && Number.isInteger(term) && term >= 0 && term <= 255
}

function writeList(list: readonly Term[], writer: ByteWriter): void {
  if (list.length > 0 && list.length <= 65_535 && list.every(isByte)) {
    writer.uint8(107).uint16(list.length).raw(list)
    return
  }
  if (list.length > 0) writer.uint8(108).uint32(list.length)
  for (const element of list) write(element, writer)
  writer.uint8(106)
}

function writeAtom(name: string, writer: ByteWriter): void {
  assert(name.length <= 255 || Array.from(name).length <= 255, 'an atom has at most 255 characters')
  const isLatin1 = /^[\0-\xff]*$/.test(name)
  const bytes = Buffer.from(name, isLatin1 ? 'latin1' : 'utf8')
  writer.uint8(isLatin1 ? 100 : 118).uint16(bytes.length)
  writer.raw(bytes)
}

function writeInteger(value: number | bigint, writer: ByteWriter): void {
  if (typeof value === 'number')
    assert(Number.isSafeInteger(value), 'a number must be a safe integer')
  if (value >= 0 && value <= 255) {
    writer.uint8(97).uint8(Number(value))
  } else if (value >= -0x80000000 && value <= 0x7fffffff) {
    writer.uint8(98).uint32(Number(value) >>> 0)
  } else {
    const hex = (value < 0 ? -value : value).toString(16)
    // The least significant byte comes first.
    const magnitude = Buffer.from(hex.length % 2 === 0 ? hex : `0${hex}`, 'hex').reverse()
    writeCount(110, magnitude.length, writer)
    writer.uint8(value < 0 ? 1 : 0).raw(magnitude)
  }
}

/**
 * @returns the one term that the bytes hold; its binaries are views into them.
 * @throws {TermError}
 */
export function decodeTerm(bytes: Uint8Array, depthMax: number = depthMaxDefault): Term {
  try {
    const reader = new TermReader(bytes, depthMax)
    if (reader.uint8() !== 131) throw new TermError('not an external term')
    const term = reader.term(0)
    if (reader.remaining() > 0) throw new TermError('bytes after the term')
    return term
  } catch (error) {
    throw error instanceof ByteFieldsError ? new TermError('the term is truncated') : error
  }
}

class TermReader extends ByteReader {
  private readonly source: Uint8Array
  private readonly depthMax: number

  constructor(bytes: Uint8Array, depthMax: number) {
    super(bytes)
    this.source = bytes
    this.depthMax = depthMax
  }

  term(depth: number): Term {
    if (depth > this.depthMax) throw new UnsupportedTermError('the term is too deep')
    const tag = this.uint8()
    switch (tag) {
      case 97:
        return this.uint8()
      case 98:
        return this.uint32() | 0
      case 110:
        return this.big(this.uint8())
      case 111:
        return this.big(this.uint32())
      case 100:
        return { atom: this.latin1(this.uint16()) }
      case 115:
        return { atom: this.latin1(this.uint8()) }
      case 118:
        return { atom: this.utf8(this.uint16()) }
      case 119:
        return { atom: this.utf8(this.uint8()) }
      case 109: {
        const { length } = this.block()
        const end = this.source.length - this.remaining()
        return this.source.subarray(end - length, end)
      }
      case 104:
        return { tuple: this.elements(this.uint8(), depth) }
      case 105:
        return { tuple: this.elements(this.uint32(), depth) }
      case 106:
        return []
      case 107:
        return [...this.raw(this.uint16())]
      case 70:
        return this.float()
      case 108:
        return this.list(depth)
      case 116:
        return { map: toBatches(this.elements(2 * this.uint32(), depth), 2) as TermMap['map'] }
      default:
        throw new (unsupportedTags.has(tag) ? UnsupportedTermError : TermError)(
          `unknown tag ${tag}`,
        )
    }
  }

  private float(): Float {
    const float = this.double()
    if (!Number.isFinite(float)) throw new TermError('the float is not finite')
    return { float }
  }

  private list(depth: number): Term {
    const head = this.elements(this.uint32(), depth)
    const tail = this.term(depth + 1)
    if (isList(tail) && tail.length === 0) return head
    if (head.length === 0) throw new TermError('a list without elements')
    return isList(tail) ? [...head, ...tail] : { head, tail }
  }

  private utf8(length: number): string {
    try {
      return utf8.decode(this.raw(length))
    } catch {
      throw new TermError('an atom that is not UTF-8')
    }
  }

  private elements(count: number, depth: number): Term[] {
    // Each element takes at least one byte, so reject an impossible count before allocating.
    if (count > this.remaining()) throw new TermError('the term is truncated')
    const elements: Term[] = []
    for (let n = 0; n < count; n++) elements.push(this.term(depth + 1))
    return elements
  }

  private big(length: number): number | bigint {
    const sign = this.uint8()
    const magnitude = this.raw(length)
    if (length > 0 && length <= 6) return magnitude.readUIntLE(0, length) * (sign === 1 ? -1 : 1)
    // Parsing a huge number takes quadratic time, and no field of Riak's is that long.
    if (length > 4_096) throw new TermError('an integer is too long')
    const hex = Buffer.from(magnitude).reverse().toString('hex')
    return integer(BigInt(`0x0${hex}`) * (sign === 1 ? -1n : 1n))
  }
}
