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

import { sortedEntries } from '../../common/encoding/text.ts'
import {
  atom,
  isAtomNamed,
  tuple,
  type Term,
  expectBinary,
  expectTuple,
  expectList,
} from '../terms/external-term.ts'
import {
  defer,
  deferredFromTerm,
  vectorFromTerm,
  vectorToTerm,
  hasSeen,
  mergeDeferred,
  mergeVectors,
  emptyVector,
  nothingDeferred,
  survivingDots,
  unseenDots,
  type Change,
  type Deferred,
  type VersionVector,
  NotPresentError,
} from './version-vector.ts'
import { readDictionary } from './stored-terms.ts'
import { latin1, toBytes } from '../../common/encoding/bytes.ts'

export interface DataSet {
  readonly clock: VersionVector
  readonly elements: ReadonlyMap<string, VersionVector>
  readonly deferred: Deferred
}

export const emptySet: DataSet = {
  clock: emptyVector,
  elements: new Map(),
  deferred: nothingDeferred,
}

/** Returns the elements in byte order. */
export function setValue(set: DataSet): readonly string[] {
  return sortedEntries(set.elements).map(([element]) => element)
}

export function setOperation(
  kind: 'add_all' | 'remove_all',
  elements: readonly Uint8Array[],
): Term {
  return tuple(atom(kind), elements)
}

/**
 * @param operations - a list of `{add_all,Elements}` and `{remove_all,Elements}`.
 * @throws {NotPresentError} if a missing element is removed without a context.
 */
export function updateSet(set: DataSet, operations: Term, change: Change): DataSet {
  const clock = new Map(set.clock)
  const elements = new Map(set.elements)
  const { actor, context } = change
  let { deferred } = set
  for (const step of expectList(operations)) {
    const [kind, operands] = expectTuple(step, 2)
    const names = expectList(operands).map((element) => latin1(expectBinary(element)))
    const isAddition = isAtomNamed(kind, 'add_all')
    for (const element of names) {
      if (isAddition) {
        const event = change.event ?? (clock.get(actor) ?? 0) + 1
        if (!hasSeen(clock, actor, event)) clock.set(actor, event)
        elements.set(element, new Map([[actor, event]]))
      } else if (context === undefined) {
        if (!elements.delete(element)) throw new NotPresentError(toBytes(element))
      } else {
        const remaining = unseenDots(elements.get(element) ?? emptyVector, context)
        if (remaining.size === 0) elements.delete(element)
        else elements.set(element, remaining)
      }
    }
    if (!isAddition && context !== undefined && names.length > 0) {
      deferred = defer(deferred, clock, context, names)
    }
  }
  return { clock, elements, deferred }
}

export function mergeSets(a: DataSet, b: DataSet): DataSet {
  const elements = new Map<string, VersionVector>()
  for (const element of new Set([...a.elements.keys(), ...b.elements.keys()])) {
    const side = ({ elements: members, clock }: DataSet) => ({
      dots: members.get(element) ?? emptyVector,
      clock,
    })
    const dots = survivingDots(side(a), side(b))
    if (dots.size > 0) elements.set(element, dots)
  }
  const merged = { clock: mergeVectors(a.clock, b.clock), elements, deferred: nothingDeferred }
  return [...mergeDeferred(a.deferred, b.deferred).values()].reduce<DataSet>(
    (set, { context, names }) => {
      const removal = setOperation('remove_all', [...names].map(toBytes))
      return updateSet(set, [removal], { actor: '', micros: 0, context })
    },
    merged,
  )
}

export function setToTerm({ clock, elements, deferred }: DataSet): Term {
  return tuple(
    vectorToTerm(clock),
    sortedEntries(elements).map(([element, dots]) => tuple(toBytes(element), vectorToTerm(dots))),
    sortedEntries(deferred).map(([, { context, names }]) =>
      tuple(vectorToTerm(context), [...names].toSorted().map(toBytes)),
    ),
  )
}

/** @throws {TermError} if the term is not a set. */
export function setFromTerm(term: Term): DataSet {
  const [clock, elements, deferred] = expectTuple(term, 3)
  return {
    clock: vectorFromTerm(clock),
    elements: new Map(
      readDictionary(elements).map(([element, dots]) => [
        latin1(expectBinary(element)),
        vectorFromTerm(dots),
      ]),
    ),
    deferred: deferredFromTerm(deferred, (element) => latin1(expectBinary(element))),
  }
}
