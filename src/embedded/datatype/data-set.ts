/**
 * The set CRDT (ORSWOT). An addition wins over a concurrent removal.
 *
 *     version vector │ element → dots of its additions │ deferred removals
 *
 * An element is present while it has a dot. A removal drops the dots covered by its context, and is deferred until this
 * replica has seen all of them.
 *
 * Source: basho/riak_dt src/riak_dt_orswot.erl; Bieniusa et al., "An Optimized Conflict-free Replicated Set",
 * INRIA RR-8083 (2012).
 */

import {
  atom,
  isAtomOf,
  tuple,
  type Term,
  binaryOf,
  elementsOf,
  listOf,
} from '../terms/external-term.ts'
import {
  defer,
  deferredFromTerm,
  eventsFromTerm,
  eventsToTerm,
  hasSeen,
  inOrder,
  mergeDeferred,
  mergeEvents,
  noEvents,
  nothingDeferred,
  survivingDots,
  unseenDots,
  type Change,
  type Deferred,
  type Events,
  NotPresentError,
} from './events.ts'
import { pairsOf } from './stored-terms.ts'
import { latin1, toBytes } from '../../kernel/bytes.ts'

export interface DataSet {
  readonly seen: Events
  readonly elements: ReadonlyMap<string, Events>
  readonly deferred: Deferred
}

export const emptySet: DataSet = {
  seen: noEvents,
  elements: new Map(),
  deferred: nothingDeferred,
}

/** Returns the elements in byte order. */
export function setValue(set: DataSet): readonly string[] {
  return inOrder(set.elements).map(([element]) => element)
}

export function setStep(kind: 'add_all' | 'remove_all', elements: readonly Uint8Array[]): Term {
  return tuple(atom(kind), elements)
}

/**
 * @param operations - a list of `{add_all,Elements}` and `{remove_all,Elements}`.
 * @throws {NotPresentError} if a missing element is removed without a context.
 */
export function updateSet(set: DataSet, by: Term, change: Change): DataSet {
  const seen = new Map(set.seen)
  const elements = new Map(set.elements)
  const { actor, context } = change
  let { deferred } = set
  for (const step of listOf(by)) {
    const [kind, named] = elementsOf(step, 2)
    const names = listOf(named).map((element) => latin1(binaryOf(element)))
    const isAddition = isAtomOf(kind, 'add_all')
    for (const element of names) {
      if (isAddition) {
        const event = change.event ?? (seen.get(actor) ?? 0) + 1
        if (!hasSeen(seen, actor, event)) seen.set(actor, event)
        elements.set(element, new Map([[actor, event]]))
      } else if (context === undefined) {
        if (!elements.delete(element)) throw new NotPresentError(toBytes(element))
      } else {
        const left = unseenDots(elements.get(element) ?? noEvents, context)
        if (left.size === 0) elements.delete(element)
        else elements.set(element, left)
      }
    }
    if (!isAddition && context !== undefined && names.length > 0) {
      deferred = defer(deferred, seen, context, names)
    }
  }
  return { seen, elements, deferred }
}

export function mergeSets(a: DataSet, b: DataSet): DataSet {
  const elements = new Map<string, Events>()
  for (const element of new Set([...a.elements.keys(), ...b.elements.keys()])) {
    const side = ({ elements: of, seen }: DataSet) => ({ dots: of.get(element) ?? noEvents, seen })
    const dots = survivingDots(side(a), side(b))
    if (dots.size > 0) elements.set(element, dots)
  }
  const merged = { seen: mergeEvents(a.seen, b.seen), elements, deferred: nothingDeferred }
  return [...mergeDeferred(a.deferred, b.deferred).values()].reduce<DataSet>(
    (set, { context, names }) => {
      const removal = setStep('remove_all', [...names].map(toBytes))
      return updateSet(set, [removal], { actor: '', micros: 0, context })
    },
    merged,
  )
}

export function setToTerm({ seen, elements, deferred }: DataSet): Term {
  return tuple(
    eventsToTerm(seen),
    inOrder(elements).map(([element, dots]) => tuple(toBytes(element), eventsToTerm(dots))),
    inOrder(deferred).map(([, { context, names }]) =>
      tuple(eventsToTerm(context), [...names].toSorted().map(toBytes)),
    ),
  )
}

/** @throws {TermError} if the term is not a set. */
export function setFromTerm(term: Term): DataSet {
  const [seen, elements, deferred] = elementsOf(term, 3)
  return {
    seen: eventsFromTerm(seen),
    elements: new Map(
      pairsOf(elements).map(([element, dots]) => [latin1(binaryOf(element)), eventsFromTerm(dots)]),
    ),
    deferred: deferredFromTerm(deferred, (element) => latin1(binaryOf(element))),
  }
}
