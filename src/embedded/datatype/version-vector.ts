/**
 * Version vectors for CRDTs: the latest event counter seen from each actor.
 *
 * Actors, names and elements are byte strings. They are held as Latin-1 strings, which work as `Map` keys and sort in
 * byte order.
 *
 *     [ {actor, counter}, … ]     the causal context sent to clients, as an external term
 *
 * The enclosing object has its own vector clock, with timestamps (`objects/vclock.ts`).
 *
 * Source: basho/riak_dt src/riak_dt_vclock.erl.
 */

import {
  encodeTerm,
  TermError,
  tuple,
  tupleElements,
  type Term,
  expectList,
  atom,
} from '../terms/external-term.ts'
import { readDictionary, readTerm } from './stored-terms.ts'
import { latin1, toBytes } from '../../common/encoding/bytes.ts'
import { sortedEntries } from '../../common/encoding/text.ts'
import { printTerm } from '../terms/print-term.ts'

/** Maps each actor to the counter of its latest event, which is at least 1. */
export type VersionVector = ReadonlyMap<string, number>

export const emptyVector: VersionVector = new Map()

/** The actor, time and causal context of a CRDT update. */
export interface Change {
  readonly actor: string
  /** The event assigned by an enclosing map. If absent, each addition gets a new event. */
  readonly event?: number
  /** Unix time in µs, for registers. */
  readonly micros: number
  /** If absent, the client is assumed to have seen everything. */
  readonly context?: VersionVector | undefined
}

export function hasSeen(events: VersionVector, actor: string, event: number): boolean {
  return (events.get(actor) ?? 0) >= event
}

/** Whether `a` has seen every event in `b`. */
function vectorDescends(a: VersionVector, b: VersionVector): boolean {
  for (const [actor, event] of b) if (!hasSeen(a, actor, event)) return false
  return true
}

export function mergeVectors(a: VersionVector, b: VersionVector): VersionVector {
  const merged = new Map(a)
  for (const [actor, event] of b) if (!hasSeen(merged, actor, event)) merged.set(actor, event)
  return merged
}

/** Returns the events that both have seen (the greatest lower bound). */
export function intersectVectors(a: VersionVector, b: VersionVector): VersionVector {
  const common = new Map<string, number>()
  for (const [actor, event] of a) {
    const other = b.get(actor)
    if (other !== undefined) common.set(actor, Math.min(event, other))
  }
  return common
}

export function unseenDots(dots: VersionVector, clock: VersionVector): VersionVector {
  return new Map([...dots].filter(([actor, event]) => !hasSeen(clock, actor, event)))
}

/** One replica's view of a set element or flag. */
export interface Side {
  readonly dots: VersionVector
  readonly clock: VersionVector
}

/** A dot survives if both sides have it, or if the other side has not seen it and so cannot have removed it. */
export function survivingDots(a: Side, b: Side): VersionVector {
  const survives =
    (other: Side) =>
    ([actor, event]: readonly [string, number]): boolean =>
      other.dots.get(actor) === event || !hasSeen(other.clock, actor, event)
  return mergeVectors(
    new Map([...a.dots].filter(survives(b))),
    new Map([...b.dots].filter(survives(a))),
  )
}

/** Removals that wait for events this replica has not seen: each context, with the names to remove. */
export type Deferred = ReadonlyMap<
  string,
  { readonly context: VersionVector; readonly names: ReadonlySet<string> }
>

export const nothingDeferred: Deferred = new Map()

/**
 * Defers a removal if `clock` does not cover its context.
 * @param names - empty to remove the entire value.
 */
export function defer(
  deferred: Deferred,
  clock: VersionVector,
  context: VersionVector,
  names: Iterable<string>,
): Deferred {
  if (vectorDescends(clock, context)) return deferred
  const id = JSON.stringify(sortedEntries(context))
  return mergeDeferred(deferred, new Map([[id, { context, names: new Set(names) }]]))
}

export function mergeDeferred(a: Deferred, b: Deferred): Deferred {
  if (b.size === 0) return a
  const merged = new Map(a)
  for (const [id, { context, names }] of b) {
    merged.set(id, { context, names: new Set([...(a.get(id)?.names ?? []), ...names]) })
  }
  return merged
}

/** @throws {TermError} if the term is not a dictionary from contexts to lists. */
export function deferredFromTerm(
  term: Term | undefined,
  readName: (removed: Term) => string,
): Deferred {
  return readDictionary(term).reduce<Deferred>((deferred, [context, removed]) => {
    const names = expectList(removed).map(readName)
    return defer(deferred, emptyVector, vectorFromTerm(context), names)
  }, nothingDeferred)
}

export function vectorToTerm(events: VersionVector): Term {
  return sortedEntries(events).map(([actor, event]) => tuple(toBytes(actor), event))
}

/** @throws {TermError} if the term is not a version vector. */
export function vectorFromTerm(term: Term | undefined): VersionVector {
  const events = new Map<string, number>()
  for (const pair of expectList(term)) {
    const [actor, event] = tupleElements(pair)
    if (!(actor instanceof Uint8Array) || typeof event !== 'number' || event < 0) {
      throw new TermError('expected an actor and a counter')
    }
    const name = latin1(actor)
    if (!hasSeen(events, name, event)) events.set(name, event)
  }
  return events
}

/** Encodes the causal context that a client sends back with a removal. */
export function encodeContext(events: VersionVector): Uint8Array {
  return encodeTerm(vectorToTerm(events))
}

/** @throws {TermError} if the bytes are not a valid context. */
export function decodeContext(bytes: Uint8Array): VersionVector {
  return vectorFromTerm(readTerm(bytes))
}

/** Thrown when a client removes a missing element or field without a causal context. */
export class NotPresentError extends Error {
  /** Riak's error text: `{precondition,{not_present,…}}`. */
  readonly text: string

  /** @param removed - an element, or the name and module of a field. */
  constructor(removed: Term) {
    const text = printTerm(tuple(atom('precondition'), tuple(atom('not_present'), removed)))
    super(text)
    this.name = 'NotPresentError'
    this.text = text
  }
}
