/**
 * A counter that replicas can change apart: for each actor the sum of its increments and of its decrements. Pure.
 *
 *     [ actor │ up │ down ]…      value = Σ up − Σ down
 *
 * Only the vnode that owns an actor raises its two numbers, so of two copies the larger is the newer,
 * and a merge is the larger of each.
 *
 * Invariants: one entry an actor, ascending by actor, so that equal counters have equal bytes; numbers
 * never fall. They are bigint: an Erlang integer has no end.
 * Not here: bytes (`counter-codec.ts`), objects and their siblings (`data-values.ts`).
 *
 * Source: basho/riak_dt src/riak_dt_pncounter.erl; Shapiro et al., INRIA RR-7506 (2011), §3.1.3.
 */

import { compareBytes, equalBytes } from '../../kernel/bytes.ts'

export interface CounterEntry {
  /** The vnode's actor id, as in the object's clock. */
  readonly actor: Uint8Array
  /** Sum of what was added, ≥ 0. */
  readonly up: bigint
  /** Sum of what was taken away, ≥ 0. */
  readonly down: bigint
}

/** At most one entry an actor, ascending by actor. */
export type PnCounter = readonly CounterEntry[]

export const emptyCounter: PnCounter = []

export function counterValue(counter: PnCounter): bigint {
  return counter.reduce((sum, { up, down }) => sum + up - down, 0n)
}

/** @param by - negative: a decrement; 0 changes nothing and adds no entry. */
export function incrementCounter(counter: PnCounter, actor: Uint8Array, by: bigint): PnCounter {
  if (by === 0n) return counter
  const { up = 0n, down = 0n } = counter.find((entry) => equalBytes(entry.actor, actor)) ?? {}
  const raised = by > 0n ? { actor, up: up + by, down } : { actor, up, down: down - by }
  return mergeCounters(counter, [raised])
}

/** Commutative, associative, idempotent. */
export function mergeCounters(a: PnCounter, b: PnCounter): PnCounter {
  return counterFrom([...a, ...b])
}

/** Takes entries in any order, and keeps the larger numbers of each actor. */
export function counterFrom(entries: readonly CounterEntry[]): PnCounter {
  return oneByActor(entries, larger)
}

function larger(a: CounterEntry, b: CounterEntry): CounterEntry {
  return {
    actor: a.actor,
    up: a.up > b.up ? a.up : b.up,
    down: a.down > b.down ? a.down : b.down,
  }
}

/**
 * One entry an actor, ascending by actor: of counters, and of the clocks of objects.
 * @param keep - the entry to keep of two with the same actor.
 */
export function oneByActor<E extends { readonly actor: Uint8Array }>(
  entries: readonly E[],
  keep: (a: E, b: E) => E,
): readonly E[] {
  const single: E[] = []
  for (const entry of entries.toSorted((a, b) => compareBytes(a.actor, b.actor))) {
    const last = single.at(-1)
    if (last === undefined || !equalBytes(last.actor, entry.actor)) single.push(entry)
    else single[single.length - 1] = keep(last, entry)
  }
  return single
}
