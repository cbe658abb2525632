/**
 * The CRDTs that exist only inside maps: embedded counters, flags and LWW registers.
 *
 * Unlike a standalone counter (`pn-counter.ts`), an embedded counter records the event that last changed each sum, so
 * that a removed field does not reappear with its old value.
 *
 * Source: basho/riak_dt src/riak_dt_emcntr.erl, riak_dt_od_flag.erl, riak_dt_lwwreg.erl.
 */

import { sortedEntries } from '../../common/encoding/text.ts'
import {
  atom,
  isAtomNamed,
  TermError,
  tuple,
  type Term,
  expectBinary,
  expectTuple,
  expectInteger,
  expectList,
} from '../terms/external-term.ts'
import {
  defer,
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
} from './version-vector.ts'
import { readDictionary } from './stored-terms.ts'
import { latin1, toBytes } from '../../common/encoding/bytes.ts'

/** The operations of a field type. `S` is its state and `V` the value that clients read. */
export interface FieldType<S, V> {
  /** The Erlang module name that identifies the type in a stored map. */
  readonly module: string
  readonly empty: S
  value(state: S): V
  /** Returns the state with the enclosing map's version vector. */
  within(clock: VersionVector, state: S): S
  update(state: S, operation: Term, change: Change): S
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
  readonly clock: VersionVector
  readonly sums: ReadonlyMap<string, FieldSum>
}

export const fieldCounter: FieldType<FieldCounter, bigint> = {
  module: 'riak_dt_emcntr',
  empty: { clock: emptyVector, sums: new Map() },
  value: ({ sums }) => [...sums.values()].reduce((sum, { up, down }) => sum + up - down, 0n),
  within: (clock, counter) => ({ ...counter, clock }),
  /** @param operation - an integer. */
  update({ clock, sums }, operation, { actor, event = 0 }) {
    const amount = expectInteger(operation)
    const { up, down } = sums.get(actor) ?? { up: 0n, down: 0n }
    const updated =
      amount > 0n ? { event, up: up + amount, down } : { event, up, down: down - amount }
    return {
      clock: mergeVectors(clock, new Map([[actor, event]])),
      sums: new Map([...sums, [actor, updated]]),
    }
  },
  merge(a, b) {
    const sums = new Map<string, FieldSum>()
    for (const [from, other] of [[a, b] as const, [b, a] as const]) {
      for (const [actor, sum] of from.sums) {
        const survives = other.sums.has(actor) || !hasSeen(other.clock, actor, sum.event)
        const isNewer = sum.event >= (sums.get(actor)?.event ?? 0)
        if (survives && isNewer) sums.set(actor, sum)
      }
    }
    return { clock: mergeVectors(a.clock, b.clock), sums }
  },
  toTerm({ clock, sums }) {
    const entries = sortedEntries(sums).map(([actor, { event, up, down }]) =>
      tuple(toBytes(actor), tuple(event, up, down)),
    )
    return tuple(vectorToTerm(clock), entries)
  },
  fromTerm(term) {
    const [clock, sums] = expectTuple(term, 2)
    const entries = readDictionary(sums).map(([actor, sum]): [string, FieldSum] => {
      const [event, up, down] = expectTuple(sum, 3)
      if (typeof event !== 'number') throw new TermError('expected an event counter')
      return [
        latin1(expectBinary(actor)),
        { event, up: expectInteger(up), down: expectInteger(down) },
      ]
    })
    return { clock: vectorFromTerm(clock), sums: new Map(entries) }
  },
}

/** A flag is enabled while it has at least one dot. */
export interface Flag {
  readonly clock: VersionVector
  readonly dots: VersionVector
  readonly deferred: Deferred
}

export const fieldFlag: FieldType<Flag, boolean> = {
  module: 'riak_dt_od_flag',
  empty: { clock: emptyVector, dots: emptyVector, deferred: nothingDeferred },
  value: ({ dots }) => dots.size > 0,
  within: (clock, flag) => ({ ...flag, clock }),
  /** @param operation - `enable` or `disable`. */
  update({ clock, dots, deferred }, operation, { actor, event = 0, context }) {
    if (isAtomNamed(operation, 'enable')) {
      const dot = new Map([[actor, event]])
      return { clock: mergeVectors(clock, dot), dots: mergeVectors(dots, dot), deferred }
    }
    if (context === undefined) return { clock, dots: emptyVector, deferred }
    return {
      clock,
      dots: unseenDots(dots, context),
      deferred: defer(deferred, clock, context, []),
    }
  },
  merge(a, b) {
    const clock = mergeVectors(a.clock, b.clock)
    const merged = { clock, dots: survivingDots(a, b), deferred: nothingDeferred }
    return [...mergeDeferred(a.deferred, b.deferred).values()].reduce<Flag>(
      (flag, { context }) =>
        fieldFlag.update(flag, atom('disable'), { actor: '', micros: 0, context }),
      merged,
    )
  },
  toTerm({ clock, dots, deferred }) {
    const contexts = sortedEntries(deferred).map(([, { context }]) => vectorToTerm(context))
    return tuple(vectorToTerm(clock), vectorToTerm(dots), contexts)
  },
  fromTerm(term) {
    const [clock, dots, deferred] = expectTuple(term, 3)
    return {
      clock: vectorFromTerm(clock),
      dots: vectorFromTerm(dots),
      deferred: expectList(deferred).reduce<Deferred>(
        (all, context) => defer(all, emptyVector, vectorFromTerm(context), []),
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
  update: (register, operation, { micros }) =>
    micros >= register.micros ? { text: latin1(expectBinary(operation)), micros } : register,
  merge(a, b) {
    if (a.micros !== b.micros) return a.micros > b.micros ? a : b
    return a.text >= b.text ? a : b
  },
  toTerm: ({ text, micros }) => tuple(toBytes(text), micros),
  fromTerm(term) {
    const [text, micros] = expectTuple(term, 2)
    if (typeof micros !== 'number') throw new TermError('expected a timestamp')
    return { text: latin1(expectBinary(text)), micros }
  },
}
