/**
 * The PN-counter CRDT: a sum of increments and a sum of decrements for each actor.
 *
 *     [ actor │ up │ down ]…      value = Σ up − Σ down
 *
 * Only the vnode that owns an actor increases its sums, so a merge takes the maximum of each.
 *
 * Invariants: there is one entry per actor, sorted by actor, so equal counters have equal encodings; sums never
 * decrease. They are bigints because Erlang integers are unbounded. See also `counter-codec.ts` and `data-values.ts`.
 *
 * Source: basho/riak_dt src/riak_dt_pncounter.erl; Shapiro et al., INRIA RR-7506 (2011), §3.1.3.
 */

import { compareBytes, equalBytes } from '../../common/encoding/bytes.ts'

export interface CounterEntry {
  /** The vnode's actor id, as in the object's clock. */
  readonly actor: Uint8Array
  /** Sum of increments, ≥ 0. */
  readonly up: bigint
  /** Sum of decrements, ≥ 0. */
  readonly down: bigint
}

/** At most one entry per actor, sorted by actor. */
export type PnCounter = readonly CounterEntry[]

export const emptyCounter: PnCounter = []

export function counterValue(counter: PnCounter): bigint {
  return counter.reduce((sum, { up, down }) => sum + up - down, 0n)
}

/** @param amount - negative to decrement. Zero adds no entry. */
export function incrementCounter(counter: PnCounter, actor: Uint8Array, amount: bigint): PnCounter {
  if (amount === 0n) return counter
  const { up = 0n, down = 0n } = counter.find((entry) => equalBytes(entry.actor, actor)) ?? {}
  const updated =
    amount > 0n ? { actor, up: up + amount, down } : { actor, up, down: down - amount }
  return mergeCounters(counter, [updated])
}

/** Commutative, associative, idempotent. */
export function mergeCounters(a: PnCounter, b: PnCounter): PnCounter {
  return counterFrom([...a, ...b])
}

/** Builds a counter from entries in any order, keeping the largest sums for each actor. */
export function counterFrom(entries: readonly CounterEntry[]): PnCounter {
  return uniqueByActor(entries, larger)
}

function larger(a: CounterEntry, b: CounterEntry): CounterEntry {
  return {
    actor: a.actor,
    up: a.up > b.up ? a.up : b.up,
    down: a.down > b.down ? a.down : b.down,
  }
}

/**
 * Sorts counter or vector clock entries by actor and removes duplicates.
 * @param keep - combines two entries that have the same actor.
 */
export function uniqueByActor<E extends { readonly actor: Uint8Array }>(
  entries: readonly E[],
  keep: (a: E, b: E) => E,
): readonly E[] {
  const unique: E[] = []
  for (const entry of entries.toSorted((a, b) => compareBytes(a.actor, b.actor))) {
    const last = unique.at(-1)
    if (last === undefined || !equalBytes(last.actor, entry.actor)) unique.push(entry)
    else unique[unique.length - 1] = keep(last, entry)
  }
  return unique
}
