/**
 * The CRDTs that exist only inside maps: embedded counters, flags and LWW registers.
 *
 * Unlike a standalone counter (`pn-counter.ts`), an embedded counter records the event that last changed each sum, so
 * that a removed field does not reappear with its old value.
 *
 * Source: basho/riak_dt src/riak_dt_emcntr.erl, riak_dt_od_flag.erl, riak_dt_lwwreg.erl.
 */

import {
  atom,
  isAtomOf,
  TermError,
  tuple,
  type Term,
  binaryOf,
  elementsOf,
  integerOf,
  listOf,
} from '../terms/external-term.ts'
import {
  defer,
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
} from './events.ts'
import { pairsOf } from './stored-terms.ts'
import { latin1, toBytes } from '../../kernel/bytes.ts'

/** The operations of a field type. `S` is its state and `V` the value that clients read. */
export interface FieldType<S, V> {
  /** The Erlang module name that identifies the type in a stored map. */
  readonly module: string
  readonly empty: S
  value(state: S): V
  /** Returns the state with the enclosing map's version vector. */
  within(seen: Events, state: S): S
  update(state: S, by: Term, change: Change): S
  merge(a: S, b: S): S
  toTerm(state: S): Term
  /** @throws {TermError} */
  fromTerm(term: Term): S
}

interface FieldSum {
  readonly event: number
  readonly up: bigint
  readonly down: bigint
}

export interface FieldCounter {
  readonly seen: Events
  readonly sums: ReadonlyMap<string, FieldSum>
}

export const fieldCounter: FieldType<FieldCounter, bigint> = {
  module: 'riak_dt_emcntr',
  empty: { seen: noEvents, sums: new Map() },
  value: ({ sums }) => [...sums.values()].reduce((sum, { up, down }) => sum + up - down, 0n),
  within: (seen, counter) => ({ ...counter, seen }),
  /** @param operation - an integer. */
  update({ seen, sums }, by, { actor, event = 0 }) {
    const amount = integerOf(by)
    const { up, down } = sums.get(actor) ?? { up: 0n, down: 0n }
    const raised =
      amount > 0n ? { event, up: up + amount, down } : { event, up, down: down - amount }
    return {
      seen: mergeEvents(seen, new Map([[actor, event]])),
      sums: new Map([...sums, [actor, raised]]),
    }
  },
  merge(a, b) {
    const sums = new Map<string, FieldSum>()
    for (const [from, other] of [[a, b] as const, [b, a] as const]) {
      for (const [actor, sum] of from.sums) {
        const isKept = other.sums.has(actor) || !hasSeen(other.seen, actor, sum.event)
        const isNewer = sum.event >= (sums.get(actor)?.event ?? 0)
        if (isKept && isNewer) sums.set(actor, sum)
      }
    }
    return { seen: mergeEvents(a.seen, b.seen), sums }
  },
  toTerm({ seen, sums }) {
    const entries = inOrder(sums).map(([actor, { event, up, down }]) =>
      tuple(toBytes(actor), tuple(event, up, down)),
    )
    return tuple(eventsToTerm(seen), entries)
  },
  fromTerm(term) {
    const [seen, sums] = elementsOf(term, 2)
    const read = pairsOf(sums).map(([actor, sum]): [string, FieldSum] => {
      const [event, up, down] = elementsOf(sum, 3)
      if (typeof event !== 'number') throw new TermError('expected an event counter')
      return [latin1(binaryOf(actor)), { event, up: integerOf(up), down: integerOf(down) }]
    })
    return { seen: eventsFromTerm(seen), sums: new Map(read) }
  },
}

/** A flag is enabled while it has at least one dot. */
export interface Flag {
  readonly seen: Events
  readonly dots: Events
  readonly deferred: Deferred
}

export const fieldFlag: FieldType<Flag, boolean> = {
  module: 'riak_dt_od_flag',
  empty: { seen: noEvents, dots: noEvents, deferred: nothingDeferred },
  value: ({ dots }) => dots.size > 0,
  within: (seen, flag) => ({ ...flag, seen }),
  /** @param operation - `enable` or `disable`. */
  update({ seen, dots, deferred }, by, { actor, event = 0, context }) {
    if (isAtomOf(by, 'enable')) {
      const dot = new Map([[actor, event]])
      return { seen: mergeEvents(seen, dot), dots: mergeEvents(dots, dot), deferred }
    }
    if (context === undefined) return { seen, dots: noEvents, deferred }
    return {
      seen,
      dots: unseenDots(dots, context),
      deferred: defer(deferred, seen, context, []),
    }
  },
  merge(a, b) {
    const seen = mergeEvents(a.seen, b.seen)
    const merged = { seen, dots: survivingDots(a, b), deferred: nothingDeferred }
    return [...mergeDeferred(a.deferred, b.deferred).values()].reduce<Flag>(
      (flag, { context }) =>
        fieldFlag.update(flag, atom('disable'), { actor: '', micros: 0, context }),
      merged,
    )
  },
  toTerm({ seen, dots, deferred }) {
    const contexts = inOrder(deferred).map(([, { context }]) => eventsToTerm(context))
    return tuple(eventsToTerm(seen), eventsToTerm(dots), contexts)
  },
  fromTerm(term) {
    const [seen, dots, deferred] = elementsOf(term, 3)
    return {
      seen: eventsFromTerm(seen),
      dots: eventsFromTerm(dots),
      deferred: listOf(deferred).reduce<Deferred>(
        (all, context) => defer(all, noEvents, eventsFromTerm(context), []),
        nothingDeferred,
      ),
    }
  },
}

/** A last-write-wins register. */
export interface Register {
  readonly text: string
  /** Unix time in µs. */
  readonly micros: number
}

export const fieldRegister: FieldType<Register, string> = {
  module: 'riak_dt_lwwreg',
  empty: { text: '', micros: 0 },
  value: ({ text }) => text,
  within: (_seen, register) => register,
  /** An assignment with an older timestamp is ignored, as in Riak. */
  update: (register, by, { micros }) =>
    micros >= register.micros ? { text: latin1(binaryOf(by)), micros } : register,
  merge(a, b) {
    if (a.micros !== b.micros) return a.micros > b.micros ? a : b
    return a.text >= b.text ? a : b
  },
  toTerm: ({ text, micros }) => tuple(toBytes(text), micros),
  fromTerm(term) {
    const [text, micros] = elementsOf(term, 2)
    if (typeof micros !== 'number') throw new TermError('expected a timestamp')
    return { text: latin1(binaryOf(text)), micros }
  },
}
