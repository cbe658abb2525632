/**
 * Vector clocks in Riak's wire and disk format.
 *
 *     [ {actor, {counter, timestamp}}, … ]     as an external term, deflated for clients
 *
 * Invariants: a `Vclock` has one entry per actor, sorted by actor; a merge never decreases a counter. Timestamps are
 * used only for pruning. `vnode/actor.ts` assigns actor IDs.
 *
 * Source: basho/riak_core src/vclock.erl; Lamport 1978, Fidge 1988, Mattern 1989.
 */

import { inflateRawSync } from 'node:zlib'
import { compareBytes, equalBytes } from '../../common/encoding/bytes.ts'
import { limits } from '../../common/limits.ts'
import type { Clock } from '../../common/ports.ts'
import {
  TermError,
  decodeTerm,
  encodeTerm,
  isAtomNamed,
  isList,
  tuple,
  tupleElements,
  type Term,
} from '../terms/external-term.ts'
import { uniqueByActor } from '../datatype/pn-counter.ts'

/** One event: the vnode's actor id (8 or 12 bytes), its counter, and its time (gregorian seconds). */
export interface Dot {
  readonly actor: Uint8Array
  readonly counter: number
  readonly timestamp: number
}

/** At most one entry per actor, sorted by actor. */
export type Vclock = readonly Dot[]

/** Seconds from the year 0 to 1970: Erlang's calendar counts from there. */
export const gregorianEpochSeconds = 62_167_219_200

export function gregorianSeconds(clock: Clock): number {
  return Math.floor(clock.nowMs() / 1_000) + gregorianEpochSeconds
}

/** An invalid vector clock. As in Riak, the reason is `data_error` (zlib) or `badarg` (term decoding). */
export class VclockError extends Error {
  override readonly name = 'VclockError'
  readonly reason: 'data_error' | 'badarg'

  constructor(reason: VclockError['reason'], options?: ErrorOptions) {
    super(reason, options)
    this.reason = reason
  }
}

function findActorEntry(clock: Vclock, actor: Uint8Array): Dot | undefined {
  return clock.find((entry) => equalBytes(entry.actor, actor))
}

/** Whether the clock includes this event. */
export function descendsDot(clock: Vclock, dot: Dot): boolean {
  const entry = findActorEntry(clock, dot.actor)
  return entry !== undefined && entry.counter >= dot.counter
}

/** Whether `a` includes every event of `b`; every clock descends itself and the empty clock. */
export function descends(a: Vclock, b: Vclock): boolean {
  if (a === b) return true
  return b.every((entry) => descendsDot(a, entry))
}

/** Whether `a` includes every event of `b`, and more. */
export function dominates(a: Vclock, b: Vclock): boolean {
  return descends(a, b) && !descends(b, a)
}

/** Equal in every entry, timestamps included: Riak's `equal/2`. */
export function equalVclocks(a: Vclock, b: Vclock): boolean {
  if (a === b) return true
  if (a.length !== b.length) return false
  return a.every((entry, index) => {
    const other = b[index]
    if (other === undefined) return false
    if (entry.counter !== other.counter || entry.timestamp !== other.timestamp) return false
    return equalBytes(entry.actor, other.actor)
  })
}

function later(a: Dot, b: Dot): Dot {
  if (a.counter !== b.counter) return a.counter > b.counter ? a : b
  return a.timestamp >= b.timestamp ? a : b
}

/** The smallest clock that descends both. */
export function mergeVclocks(a: Vclock, b: Vclock): Vclock {
  if (a === b || b.length === 0) return a
  return a.length === 0 ? b : uniqueByActor([...a, ...b], later)
}

/**
 * Adds an event of `actor`.
 * @param timestamp - gregorian seconds.
 */
export function increment(
  clock: Vclock,
  actor: Uint8Array,
  timestamp: number,
): { readonly clock: Vclock; readonly dot: Dot } {
  const counter = (findActorEntry(clock, actor)?.counter ?? 0) + 1
  const dot = { actor, counter, timestamp }
  return { clock: mergeVclocks(clock, [dot]), dot }
}

/** Adds an entry without an event: a vnode that lost data announces its new epoch (kv679). */
export function startEpoch(clock: Vclock, actor: Uint8Array, timestamp: number): Vclock {
  const isKnown = findActorEntry(clock, actor) !== undefined
  return isKnown ? clock : mergeVclocks(clock, [{ actor, counter: 0, timestamp }])
}

/** Bucket properties that limit a clock's size; ages in seconds. */
export interface PruneLimits {
  readonly small: number
  readonly big: number
  readonly young: number
  readonly old: number
}

/**
 * Drops the oldest entries: while there are more than `small` and the oldest is not `young`, one is dropped
 * if there are more than `big` or it is `old`. Loses no value; may make two clocks look concurrent.
 *
 * @param now - gregorian seconds, the start of the put.
 */
export function prune(clock: Vclock, now: number, limits: PruneLimits): Vclock {
  if (clock.length <= limits.small) return clock
  const byAge = clock.toSorted(
    (a, b) => a.timestamp - b.timestamp || compareBytes(a.actor, b.actor),
  )
  const dropped = new Set<Dot>()
  for (const oldest of byAge) {
    const remaining = clock.length - dropped.size
    const age = now - oldest.timestamp
    if (remaining <= limits.small || age < limits.young) break
    if (remaining <= limits.big && age <= limits.old) break
    dropped.add(oldest)
  }
  return clock.filter((entry) => !dropped.has(entry))
}

export function dotTerm({ actor, counter, timestamp }: Dot): Term {
  return tuple(actor, tuple(counter, timestamp))
}

export function vclockToTerm(clock: Vclock): Term {
  return clock.map(dotTerm)
}

/** @throws {VclockError} if the term is not a vector clock. */
export function vclockFromTerm(term: Term): Vclock {
  if (!isList(term)) throw new VclockError('badarg')
  return uniqueByActor(term.map(dotFromTerm), later)
}

/** @throws {VclockError} */
export function dotFromTerm(term: Term): Dot {
  const [actor, event] = tupleElements(term)
  const [counter, timestamp] = tupleElements(event)
  const isEvent = typeof counter === 'number' && typeof timestamp === 'number' && counter >= 0
  if (!(actor instanceof Uint8Array) || !isEvent) throw new VclockError('badarg')
  return { actor, counter, timestamp }
}

/** Caches encodings, because a cached object's clock is sent many times. */
const encoded = new WeakMap<Vclock, Uint8Array>()

/** @returns the opaque client form, a raw deflate of the term. The buffer is shared and must not be modified. */
export function encodeVclock(clock: Vclock): Uint8Array {
  const cached = encoded.get(clock)
  if (cached !== undefined) return cached
  const bytes = deflateLiterals(encodeTerm(vclockToTerm(clock)))
  encoded.set(clock, bytes)
  return bytes
}

/**
 * Reads a client's clock: deflated, or the plain term `{encode_raw, Clock}`.
 * @throws {VclockError}
 */
export function decodeVclock(bytes: Uint8Array): Vclock {
  const raw = rawClock(bytes)
  if (raw !== undefined) return vclockFromTerm(raw)
  let inflated: Uint8Array
  try {
    // Bound the output to guard against decompression bombs.
    inflated = inflateRawSync(bytes, { maxOutputLength: limits.objectBytesMax })
  } catch {
    throw new VclockError('data_error')
  }
  try {
    return vclockFromTerm(decodeTerm(inflated))
  } catch (error) {
    if (error instanceof TermError) throw new VclockError('badarg', { cause: error })
    throw error
  }
}

function rawClock(bytes: Uint8Array): Term | undefined {
  if (bytes[0] !== 131) return undefined
  try {
    const [method, clock] = tupleElements(decodeTerm(bytes))
    return isAtomNamed(method, 'encode_raw') ? clock : undefined
  } catch {
    // 131 also begins some deflate streams.
    return undefined
  }
}

/*
 * A raw deflate stream of literals only: one final block with the fixed Huffman code.
 *
 * A vector clock is about 40 bytes. A general-purpose compressor takes a hundred times longer to initialise than to
 * compress one, and would save only a few zero bytes. Any inflater can read the result.
 *
 *     1 final · 01 fixed code │ literal 0–143: 8 bits from 00110000 │ 144–255: 9 bits from 110010000
 *                             │ end of block: 7 zero bits           │ codes are sent high bit first
 *
 * Source: RFC 1951 §3.2.3, §3.2.6.
 */
function reverseBits(value: number, count: number): number {
  let reversed = 0
  for (let bit = 0; bit < count; bit++) reversed |= ((value >>> bit) & 1) << (count - 1 - bit)
  return reversed
}

/** The Huffman code of each byte, bit-reversed for output. */
const codes = Uint16Array.from({ length: 256 }, (_, byte) =>
  byte < 144 ? reverseBits(0x30 + byte, 8) : reverseBits(0x190 + byte - 144, 9),
)

function deflateLiterals(bytes: Uint8Array): Uint8Array {
  // A 3-bit header, at most 9 bits per byte, and a 7-bit end marker.
  const out = new Uint8Array(Math.ceil((10 + bytes.length * 9) / 8))
  let bitBuffer = 0b011
  let bitCount = 3
  let index = 0
  for (const byte of bytes) {
    bitBuffer |= (codes[byte] ?? 0) << bitCount
    bitCount += byte < 144 ? 8 : 9
    while (bitCount >= 8) {
      out[index++] = bitBuffer & 255
      bitBuffer >>>= 8
      bitCount -= 8
    }
  }
  for (bitCount += 7; bitCount > 0; bitCount -= 8) {
    out[index++] = bitBuffer & 255
    bitBuffer >>>= 8
  }
  return out.subarray(0, index)
}
