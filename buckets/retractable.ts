/**
 * A register in which a retraction wins over every write that has not seen it, regardless of clocks. Pure.
 *
 * It is a multi-value register: each write lists the writes that it replaces, and a merge keeps those that nothing
 * replaces (the heads). The register shows the strictest head; among equally strict heads, the latest.
 *
 *     editor ◀── closed                      heads: closed, admin
 *            ◀── author ◀── admin            value: closed, until a write replaces it
 *
 * Stored form: an LWW register with one more field, `causal`. In a legacy write, that field is missing or outdated.
 * Such a write is assumed to have seen every write with a smaller clock.
 * Size: a write leaves one head and at most `replacedMax` ids. Merging with a copy older than that can restore a
 * reversed retraction, but never loses one.
 *
 * Source: Zawirski, Baquero, Bieniusa, Preguiça, Shapiro 2016, "Eventually Consistent Register Revisited".
 */

import { z } from 'zod'

import { clockSchema, timeDigits } from './bucket.ts'
import { later, nextClock, sortedUnique, unionBy } from './lattice.ts'
import type { Merge } from './merge-rules.ts'

interface Clocked {
  readonly clock: number
}

interface Head<W> {
  /** `<padded clock>.<nonce>`, so ids sort by clock. A legacy write has the padded clock only. */
  readonly id: string
  readonly write: W
}

interface History {
  /** Ids of replaced writes, sorted. */
  readonly replaced: readonly string[]
  /** Clock of the latest legacy write, or 0. Writes with a smaller clock count as replaced. */
  readonly floor: number
}

interface Causal<W> extends History {
  /** Id of the latest head. If it does not match the register's clock, the register is a legacy write. */
  readonly id: string
  /** All heads, sorted by id. Omitted if the register itself is the only one. */
  readonly heads?: readonly Head<W>[]
}

/** The winning write, with the largest clock of all heads. */
export type Retractable<W> = W & { readonly causal?: Causal<W> }

const replacedMax = 32

/** @param write - the schema of one write; it must keep unknown fields. */
export function retractableSchema<W extends Clocked>(
  write: z.ZodType<W>,
): z.ZodType<Retractable<W>> {
  const causal = z.looseObject({
    id: z.string(),
    replaced: z.array(z.string()),
    floor: clockSchema,
    heads: z
      .array(z.object({ id: z.string(), write }))
      .min(1)
      .exactOptional(),
  })
  return z.intersection(write, z.looseObject({ causal: causal.exactOptional() }))
}

/**
 * Creates a write that replaces everything in `previous` and `unread`, and nothing else. Its clock is raised above theirs.
 *
 * @param previous - the register as the writer saw it. Pass `undefined` for a first write, and for one that must not reverse
 *   a retraction (an import, a retry); merge the result with the stored register in that case.
 * @param nonce - distinguishes writes with equal clocks: random, or constant if repeating the write must change nothing.
 * @param unread - the ids of further writes to replace, which the user has seen but the server could not read.
 */
export function writeRetractable<W extends Clocked>(
  previous: Retractable<NoInfer<W>> | undefined,
  write: W,
  nonce: string,
  unread: readonly string[] = [],
): Retractable<W> {
  const { heads, replaced, floor } =
    previous === undefined ? { heads: [], replaced: [], floor: 0 } : unpack<W>(previous)
  const clocks = [
    ...(previous === undefined ? [] : [previous.clock]),
    ...unread.map(parseWriteClock),
  ]
  const clock = clocks.length === 0 ? write.clock : Math.max(write.clock, nextClock(0, clocks))
  const causal = {
    id: `${timeDigits(clock)}.${nonce}`,
    replaced: sortedUnique([...replaced, ...heads.map(({ id }) => id), ...unread]).slice(
      -replacedMax,
    ),
    floor,
  }
  return { ...write, clock, causal }
}

/**
 * Merges two registers; associative, commutative and idempotent.
 *
 * @param strictness - 0 for an ordinary write, larger for a stricter retraction.
 */
export function mergeRetractable<W extends Clocked>(
  a: Retractable<W>,
  b: Retractable<W>,
  strictness: (write: W) => number,
): Retractable<W> {
  const ours = unpack<W>(a)
  const theirs = unpack<W>(b)
  const floor = Math.max(ours.floor, theirs.floor)
  const floorId = timeDigits(floor)
  const replaced = sortedUnique([...ours.replaced, ...theirs.replaced]).filter(
    (id) => id >= floorId,
  )
  const all = unionBy(
    ours.heads,
    theirs.heads,
    ({ id }) => id,
    (one, other) => ({ id: one.id, write: later(one.write, other.write, strictness) }),
  )
  const latest = all.reduce((one, other) => (one.id > other.id ? one : other))
  // An ordinary write can only win while it is the latest, so earlier ones are dropped.
  const heads = all.filter(
    ({ id, write }) =>
      id === latest.id || (strictness(write) > 0 && id >= floorId && !replaced.includes(id)),
  )
  const { write } = heads.reduce((one, other) =>
    strictness(one.write) > strictness(other.write) ? one : other,
  )
  if (latest.id === floorId) return write
  const causal = { id: latest.id, replaced, floor, ...(heads.length > 1 ? { heads } : {}) }
  return { ...write, clock: latest.write.clock, causal }
}

/** `mergeRetractable` as a field's rule (`merge-rules.ts`). */
export function retractable<W extends Clocked>(
  strictness: (write: W) => number,
): Merge<Retractable<W>> {
  return (a, b) => mergeRetractable(a, b, strictness)
}

/** The concurrent writes that the register holds, oldest first. */
export function readHeads<W extends Clocked>(register: Retractable<W>): readonly Head<W>[] {
  return unpack<W>(register).heads
}

/** @returns NaN if `id` is not the id of a write. */
export function parseWriteClock(id: string): number {
  const digits = /^(\d+)(?:\.\S{0,64})?$/.exec(id)?.[1]
  return timeDigits(Number(digits)) === digits ? Number(digits) : NaN
}

/** Whether the register holds the write, or has replaced it. */
export function includesWrite<W extends Clocked>(register: Retractable<W>, id: string): boolean {
  const { heads, replaced, floor } = unpack<W>(register)
  return id < timeDigits(floor) || replaced.includes(id) || heads.some((head) => head.id === id)
}

function unpack<W extends Clocked>(
  register: Retractable<W>,
): History & { readonly heads: readonly Head<W>[] } {
  const { causal, ...fields } = register
  const write = fields as unknown as W
  const legacyId = timeDigits(write.clock)
  if (causal?.id.startsWith(legacyId) !== true) {
    return { heads: [{ id: legacyId, write }], replaced: [], floor: write.clock }
  }
  return { heads: [{ id: causal.id, write }], ...causal }
}
