/**
 * Functions that merge two values. All are associative, commutative and idempotent, and so is everything made
 * of them: siblings can be merged in any order. Pure.
 *
 *     unionBy    sets with keys; elements of the same key are merged
 *     later      a value with a clock ("register"): the later one wins; with equal clocks, the larger canonical JSON
 *     firstTime  the earlier of two times
 *     joinHeads  versions of a text: the latest ones, and their ancestors
 *
 * Invariant: the result depends on the values only, never on order, locale or machine.
 * Not here: which field uses which function (`<folder>/bucket.ts`).
 *
 * Source: Shapiro, Preguiça, Baquero, Zawirski 2011, "Conflict-free Replicated Data Types".
 */

import { ownNames } from '../src/kernel/own-names.ts'
import { compareText } from '../src/kernel/text.ts'
import { canonicalJson } from './canonical-json.ts'

/** A value that is replaced as a whole: the later write wins. */
export interface Register<T> {
  readonly value: T
  /** Hybrid logical clock of the write, ms. */
  readonly clock: number
  /** Who wrote it. */
  readonly by: string
  /** This write takes an import back: the clock of the write from before that, 0 where there was none. */
  readonly returnsTo?: number
}

type Write = Omit<Register<unknown>, 'value'>

/** The clock of the write that counts: taking an import back returns to an earlier one. */
export function countingClock({ clock, by, returnsTo = clock }: Write): number {
  return by === ownNames.importer ? returnsTo : clock
}

/** A write of an import, with a new clock where it would else lose only to the taking back of an import. */
export function importedAgain<T extends Write>(
  known: Write | undefined,
  write: T,
  nowMs: number,
): T {
  if (known === undefined) return write
  const isHeldBack = write.clock > countingClock(known) && write.clock < known.clock
  return isHeldBack ? { ...write, clock: nextClock(nowMs, [known.clock]) } : write
}

/** The one with the larger canonical text: an arbitrary choice, but the same on every server. */
export function largerJson<T>(a: T, b: T): T {
  if (Object.is(a, b)) return a
  return canonicalJson(a) >= canonicalJson(b) ? a : b
}

/** The longer, else the larger byte by byte. */
export function largerBytes(a: Uint8Array, b: Uint8Array): Uint8Array {
  if (a.length !== b.length) return a.length > b.length ? a : b
  for (const [index, byte] of a.entries()) {
    const other = b[index] ?? 0
    if (byte !== other) return byte > other ? a : b
  }
  return a
}

/**
 * Union of two keyed sets.
 *
 * @param join - of two elements of one key; itself associative, commutative and idempotent.
 * @param compare - the order of the result, so that equal sets are equal arrays; else that of the keys.
 */
export function unionBy<T>(
  a: readonly T[],
  b: readonly T[],
  keyOf: (element: T) => string,
  join: (a: T, b: T) => T,
  compare: (a: T, b: T) => number = (one, other) => compareText(keyOf(one), keyOf(other)),
): readonly T[] {
  return [...joinedByKey([...a, ...b], keyOf, join).values()].sort(compare)
}

/** One element for each key; `join` as for `unionBy`. */
export function joinedByKey<T>(
  elements: readonly T[],
  keyOf: (element: T) => string,
  join: (a: T, b: T) => T,
): ReadonlyMap<string, T> {
  const byKey = new Map<string, T>()
  for (const element of elements) {
    const key = keyOf(element)
    const other = byKey.get(key)
    byKey.set(key, other === undefined ? element : join(other, element))
  }
  return byKey
}

/** Sorted, unique. */
export function textSet(elements: readonly string[]): readonly string[] {
  return [...new Set(elements)].sort(compareText)
}

/** The later of two registers. @param strictness - decides at equal clocks: the larger number wins. */
export function later<R extends { readonly clock: number }>(
  a: R,
  b: R,
  strictness: (register: R) => number = () => 0,
): R {
  if (a.clock !== b.clock) return a.clock > b.clock ? a : b
  const difference = strictness(a) - strictness(b)
  if (difference !== 0) return difference > 0 ? a : b
  return largerJson(a, b)
}

/** The earlier of two optional times. */
export function firstTime(a: number | undefined, b: number | undefined): number | undefined {
  if (a === undefined) return b
  return b === undefined ? a : Math.min(a, b)
}

/** The later of two optional times. */
export function lastTime(a: number | undefined, b: number | undefined): number | undefined {
  if (a === undefined) return b
  return b === undefined ? a : Math.max(a, b)
}

/**
 * Adds the fields that this version does not know to a merged value: a newer version wrote them, and they
 * must be kept. If they differ, the larger JSON wins.
 *
 * @param known - the merged known fields.
 */
export function withUnknown<T extends object>(a: T, b: T, known: T): T {
  const merged: Record<string, unknown> = {}
  const sides = [a, b] as readonly Readonly<Record<string, unknown>>[]
  for (const side of sides) {
    for (const [name, value] of Object.entries(side)) {
      if (Object.hasOwn(known, name)) continue
      merged[name] = Object.hasOwn(merged, name) ? largerJson(merged[name], value) : value
    }
  }
  return { ...(merged as Partial<T>), ...known }
}

/** Largest time that a Date can hold, ms. Larger clocks are not parsed, so `+ 1` is always exact. */
export const timeMsMax = 8_640_000_000_000_000

/**
 * The clock of a write: the time now, or later if that is needed to be after everything the write is based on, also
 * where another server's wall clock is ahead.
 *
 * Source: Kulkarni, Demirbas, Madappa, Avva, Leone 2014, "Logical Physical Clocks".
 *
 * @param nowMs - wall time.
 * @param seen - clocks of what the write is based on.
 * @returns max(now, seen) + 1.
 */
export function nextClock(nowMs: number, seen: readonly number[]): number {
  return Math.min(seen.reduce((most, clock) => Math.max(most, clock), nowMs) + 1, timeMsMax)
}

/** Id, parents and clock, which heads and ancestors both have. */
export interface Lineage {
  readonly id: string
  readonly parents: readonly string[]
  readonly clock: number
}

export interface HeadSet<H extends Lineage, A extends Lineage> {
  readonly heads: readonly H[]
  readonly ancestors: readonly A[]
}

/** Ascending by (clock, id). */
export function byClock(a: Lineage, b: Lineage): number {
  return a.clock - b.clock || compareText(a.id, b.id)
}

/** Descending by (clock, id). */
export function newestFirst(a: Lineage, b: Lineage): number {
  return byClock(b, a)
}

/**
 * Merges the versions of a text. The latest versions, which no other one replaces, are its "heads"; a text
 * has several after concurrent saves.
 *
 *     r1 ◀── r2 ◀── r3      heads: r3, r4        an edge points to a parent
 *       ◀──── r4            ancestors: r1, r2
 *
 * The merged heads are all heads of both sides, except those known to be ancestors: because a side lists them
 * as ancestors, or because any known version names them as a parent. Both sets only grow, so the order of
 * merging does not matter.
 *
 * Invariants: a head is removed only if it is known to be an ancestor. Merging never shortens the list of
 * ancestors, because then the result would depend on the order: `newestAncestors` shortens it when a value is
 * written. Older ancestors are found in the bucket `revisions`.
 * Not here: the text that several heads show (`posts/view.ts`).
 *
 * Source: Almeida, Shoker, Baquero 2018, "Delta state replicated data types".
 *
 * @param joinHead - merges two copies of one head; keeps the smaller clock.
 * @param extraProofs - further ids that are known to be ancestors, from `revisions`.
 */
export function joinHeads<H extends Lineage>(
  a: HeadSet<H, Lineage>,
  b: HeadSet<H, Lineage>,
  joinHead: (a: H, b: H) => H,
  extraProofs: ReadonlySet<string> = new Set(),
): HeadSet<H, Lineage> {
  const idOf = (version: Lineage): string => version.id
  const versions = unionBy(a.heads, b.heads, idOf, joinHead, byClock)
  const superseded = unionBy(a.ancestors, b.ancestors, idOf, joinLineage, newestFirst)
  const proven = new Set(extraProofs)
  for (const version of superseded) {
    proven.add(version.id)
    for (const parent of version.parents) proven.add(parent)
  }
  for (const version of versions) for (const parent of version.parents) proven.add(parent)
  const heads = versions.filter((version) => !proven.has(version.id))
  // Ids are hashes that include the parents, so there is no cycle, unless it was forged: keep all versions
  // then.
  if (heads.length === 0) return { heads: versions, ancestors: superseded }
  const dropped = versions.filter((version) => proven.has(version.id)).map(lineageOf)
  return { heads, ancestors: unionBy(superseded, dropped, idOf, joinLineage, newestFirst) }
}

/** The newest ancestors by (clock, id): the list as it is written. */
export function newestAncestors<A extends Lineage>(
  ancestors: readonly A[],
  most: number,
): readonly A[] {
  return ancestors.length <= most ? ancestors : ancestors.toSorted(newestFirst).slice(0, most)
}

function lineageOf(version: Lineage): Lineage {
  return { id: version.id, parents: version.parents, clock: version.clock }
}

/** Equal ids have equal parents; their clocks may differ, and the smaller one is kept. */
function joinLineage(a: Lineage, b: Lineage): Lineage {
  const parents = largerJson(a.parents, b.parents)
  return withUnknown(a, b, { id: a.id, parents, clock: Math.min(a.clock, b.clock) })
}
