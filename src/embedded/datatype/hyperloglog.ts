/**
 * HyperLogLog: estimates the number of distinct elements without storing them.
 *
 *     SHA-1 of an element:  register, `precision` bits │ as many bits: zeros before the first one │ unused
 *     each register keeps the longest run of zeros, plus one
 *
 * Up to a threshold (11,500 at the default precision) this uses linear counting, like Riak. Above it, Riak uses bias
 * correction tables and this module uses Ertl's estimator. Both have an error of about 1%.
 *
 * Source: OpenRiak/hyper src/hyper.erl, hyper_binary.erl; O. Ertl, "New cardinality estimation algorithms for
 * HyperLogLog sketches", arXiv:1702.01284, algorithm 6.
 */

import { createHash } from 'node:crypto'
import {
  atom,
  isAtomNamed,
  TermError,
  tuple,
  tupleElements,
  type Term,
  expectBinary,
  expectTuple,
  expectList,
} from '../terms/external-term.ts'

export interface HyperLogLog {
  /** From 4 to 16. There are 2^precision registers. */
  readonly precision: number
  readonly registers: Uint8Array
}

/** Riak's default of the property `hll_precision`. */
const precisionDefault = 14

/** Linear counting thresholds, indexed by precision − 4. */
const thresholds = [10, 20, 40, 80, 220, 400, 900, 1800, 3100, 6500, 11_500, 20_000, 50_000]

export function emptyHyperLogLog(precision: number = precisionDefault): HyperLogLog {
  return { precision, registers: new Uint8Array(2 ** precision) }
}

export function addToHyperLogLog(
  { precision, registers }: HyperLogLog,
  elements: readonly Uint8Array[],
): HyperLogLog {
  const updated = registers.slice()
  for (const element of elements) {
    const hash = createHash('sha1').update(element).digest().readUInt32BE()
    const slot = hash >>> (32 - precision)
    const zeros = Math.min(Math.clz32(hash << precision), precision)
    updated[slot] = Math.max(updated[slot] ?? 0, zeros + 1)
  }
  return { precision, registers: updated }
}

/** Keeps the larger value of each register, and the lower precision. */
export function mergeHyperLogLogs(a: HyperLogLog, b: HyperLogLog): HyperLogLog {
  const precision = Math.min(a.precision, b.precision)
  const registers = new Uint8Array(2 ** precision)
  for (const from of [a, b]) {
    for (const [index, value] of from.registers.entries()) {
      const slot = index % registers.length
      registers[slot] = Math.max(registers[slot] ?? 0, value)
    }
  }
  return { precision, registers }
}

export function hyperLogLogValue({ precision, registers }: HyperLogLog): number {
  const { length } = registers
  const counts = new Array<number>(precision + 2).fill(0)
  for (const value of registers) {
    // A register merged from a higher precision may exceed the maximum.
    const clamped = Math.min(value, precision + 1)
    counts[clamped] = (counts[clamped] ?? 0) + 1
  }
  const [empty = 0] = counts
  if (empty > 0) {
    const estimate = length * Math.log(length / empty)
    if (estimate <= (thresholds[precision - 4] ?? 0)) return Math.round(estimate)
  }
  let sum = length * tau(1 - (counts[precision + 1] ?? 0) / length)
  for (let value = precision; value >= 1; value--) sum = (sum + (counts[value] ?? 0)) / 2
  sum += length * sigma(empty / length)
  return Math.round((length * length) / (2 * Math.LN2 * sum))
}

function sigma(fraction: number): number {
  let power = fraction
  let weight = 1
  let sum = fraction
  for (let before = -1; before !== sum; weight *= 2) {
    before = sum
    power *= power
    sum += power * weight
  }
  return sum
}

function tau(fraction: number): number {
  if (fraction === 0 || fraction === 1) return 0
  let root = fraction
  let weight = 1
  let sum = 1 - fraction
  for (let before = -1; before !== sum;) {
    before = sum
    root = Math.sqrt(root)
    weight /= 2
    sum -= (1 - root) ** 2 * weight
  }
  return sum / 3
}

/** Bits per register in the dense encoding. */
const registerBits = 6

/** Uses the sparse encoding if few registers are set, otherwise the dense one, as in Riak. */
export function hyperLogLogToTerm({ precision, registers }: HyperLogLog): Term {
  const { length } = registers
  const filled = [...registers.entries()].filter(([, value]) => value > 0)
  const listedMax = Math.floor(length / 40)
  const stored =
    filled.length < Math.max(listedMax, 1)
      ? tuple(
          atom('buffer'),
          filled.map((pair) => tuple(...pair)),
          filled.length,
          precision,
          listedMax,
        )
      : tuple(atom('dense'), packRegisters(registers), [], 0, Math.max(Math.floor(length / 20), 16))
  return tuple(atom('hyper'), precision, tuple(atom('hyper_binary'), stored))
}

function packRegisters(registers: Uint8Array): Uint8Array {
  const bytes = new Uint8Array((registers.length * registerBits) / 8)
  for (const [index, value] of registers.entries()) {
    const bit = index * registerBits
    const shifted = value << (16 - registerBits - (bit % 8))
    const slot = Math.floor(bit / 8)
    bytes[slot] = (bytes[slot] ?? 0) | (shifted >>> 8)
    if ((shifted & 255) !== 0) bytes[slot + 1] = shifted & 255
  }
  return bytes
}

/** @throws {TermError} if the term is not a HyperLogLog. */
export function hyperLogLogFromTerm(term: Term): HyperLogLog {
  const [name, precision, stored] = expectTuple(term, 3)
  const isKnown = typeof precision === 'number' && thresholds[precision - 4] !== undefined
  if (!isAtomNamed(name, 'hyper') || !isKnown) throw new TermError('expected a HyperLogLog')
  const [, form = []] = expectTuple(stored, 2)
  const [kind, first, second] = tupleElements(form)
  const { registers } = emptyHyperLogLog(precision)
  const raise = (slot: number, value: number): void => {
    if (!(value < 2 ** registerBits)) throw new TermError('invalid register value')
    registers[slot] = Math.max(registers[slot] ?? 0, value)
  }
  const isDense = isAtomNamed(kind, 'dense')
  if (isDense)
    for (const [index, value] of unpackRegisters(expectBinary(first)).entries()) raise(index, value)
  for (const pair of expectList(isDense ? second : first)) {
    const [slot, value] = expectTuple(pair, 2)
    raise(Number(slot), Number(value))
  }
  return { precision, registers }
}

function unpackRegisters(bytes: Uint8Array): readonly number[] {
  return Array.from({ length: (bytes.length * 8) / registerBits }, (_, index) => {
    const bit = index * registerBits
    const slot = Math.floor(bit / 8)
    const pair = ((bytes[slot] ?? 0) << 8) | (bytes[slot + 1] ?? 0)
    return (pair >>> (16 - registerBits - (bit % 8))) & 63
  })
}
