/**
 * Which events a data type has seen: for each actor the number of its last one.
 *
 * Pure. Actors, names and elements are byte strings, held as texts of one character a byte: they can be keys of a
 * `Map`, and sort as their bytes do.
 *
 *     [ {actor, number}, … ]     as an external term, the context that a client gives back
 *
 * Not here: the clock of the object around it, which also has times (`objects/vclock.ts`).
 *
 * Source: basho/riak_dt src/riak_dt_vclock.erl.
 */

import {
  encodeTerm,
  TermError,
  tuple,
  tupleElements,
  type Term,
  listOf,
  atom,
} from '../terms/external-term.ts'
import { pairsOf, readTerm } from './stored-terms.ts'
import { latin1, toBytes } from '../../kernel/bytes.ts'
import { compareText } from '../../kernel/text.ts'
import { printTerm } from '../terms/print-term.ts'

/** Number of each actor's last event, ≥ 1. */
export type Events = ReadonlyMap<string, number>

export const noEvents: Events = new Map()

/** Who changes a data type, when, and what the client had seen. */
export interface Change {
  readonly actor: string
  /** The event, where a map around it has made one; else each addition is an event of its own. */
  readonly event?: number
  /** Unix time in µs, for registers. */
  readonly micros: number
  /** Without it, everything counts as seen. */
  readonly context?: Events | undefined
}

export function hasSeen(events: Events, actor: string, event: number): boolean {
  return (events.get(actor) ?? 0) >= event
}

/** Whether `a` has seen all that `b` has. */
export function includesEvents(a: Events, b: Events): boolean {
  for (const [actor, event] of b) if (!hasSeen(a, actor, event)) return false
  return true
}

export function mergeEvents(a: Events, b: Events): Events {
  const merged = new Map(a)
  for (const [actor, event] of b) if (!hasSeen(merged, actor, event)) merged.set(actor, event)
  return merged
}

/** What both have seen. */
export function commonEvents(a: Events, b: Events): Events {
  const common = new Map<string, number>()
  for (const [actor, event] of a) {
    const other = b.get(actor)
    if (other !== undefined) common.set(actor, Math.min(event, other))
  }
  return common
}

export function unseenDots(dots: Events, seen: Events): Events {
  return new Map([...dots].filter(([actor, event]) => !hasSeen(seen, actor, event)))
}

/** Something that stays as long as one of its additions does. */
export interface Side {
  readonly dots: Events
  readonly seen: Events
}

/** A dot stays where both sides have it, or where the other side has not seen it: then it was not removed there. */
export function survivingDots(a: Side, b: Side): Events {
  const stays =
    (other: Side) =>
    ([actor, event]: readonly [string, number]): boolean =>
      other.dots.get(actor) === event || !hasSeen(other.seen, actor, event)
  return mergeEvents(new Map([...a.dots].filter(stays(b))), new Map([...b.dots].filter(stays(a))))
}

/** Removals of events that have not arrived yet: each context, and what is removed then. */
export type Deferred = ReadonlyMap<
  string,
  { readonly context: Events; readonly names: ReadonlySet<string> }
>

export const nothingDeferred: Deferred = new Map()

/** Adds a removal where `seen` lacks a part of its context. @param names - none: the whole value. */
export function defer(
  deferred: Deferred,
  seen: Events,
  context: Events,
  names: Iterable<string>,
): Deferred {
  if (includesEvents(seen, context)) return deferred
  const id = JSON.stringify(inOrder(context))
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

/** @throws {TermError} where the term is no dictionary of contexts and lists. */
export function deferredFromTerm(
  term: Term | undefined,
  readName: (removed: Term) => string,
): Deferred {
  return pairsOf(term).reduce<Deferred>((deferred, [context, removed]) => {
    const names = listOf(removed).map(readName)
    return defer(deferred, noEvents, eventsFromTerm(context), names)
  }, nothingDeferred)
}

/** Sorts entries by name, as Erlang does. */
export function inOrder<V>(entries: ReadonlyMap<string, V>): readonly (readonly [string, V])[] {
  return [...entries].toSorted(([a], [b]) => compareText(a, b))
}

export function eventsToTerm(events: Events): Term {
  return inOrder(events).map(([actor, event]) => tuple(toBytes(actor), event))
}

/** @throws {TermError} where the term lists no events. */
export function eventsFromTerm(term: Term | undefined): Events {
  const events = new Map<string, number>()
  for (const pair of listOf(term)) {
    const [actor, event] = tupleElements(pair)
    if (!(actor instanceof Uint8Array) || typeof event !== 'number' || event < 0) {
      throw new TermError('no event')
    }
    const name = latin1(actor)
    if (!hasSeen(events, name, event)) events.set(name, event)
  }
  return events
}

/** What a client gives back with a removal. */
export function encodeContext(events: Events): Uint8Array {
  return encodeTerm(eventsToTerm(events))
}

/** @throws {TermError} on bytes that are no context. */
export function decodeContext(bytes: Uint8Array): Events {
  return eventsFromTerm(readTerm(bytes))
}

/** A removal of what is not there, by a client that did not say what it had seen. */
export class NotPresentError extends Error {
  /** In Riak's words: `{precondition,{not_present,…}}`. */
  readonly text: string

  /** @param removed - an element, or the name and module of a field. */
  constructor(removed: Term) {
    const text = printTerm(tuple(atom('precondition'), tuple(atom('not_present'), removed)))
    super(text)
    this.name = 'NotPresentError'
    this.text = text
  }
}
