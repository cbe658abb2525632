/**
 * CRDT building blocks. Each is associative, commutative and idempotent, so siblings can be merged in any order.
 *
 *     unionBy    keyed set union; elements with the same key are merged
 *     later      last-write-wins (LWW) register; ties go to the larger canonical JSON
 *     firstTime  the earlier of two times
 *     joinHeads  version graph: the latest versions and their ancestors
 *
 * Invariant: results depend only on the values, never on order, locale or machine.
 *
 * Source: Shapiro, Preguiça, Baquero, Zawirski 2011, "Conflict-free Replicated Data Types".
 */

import { systemActors } from '../src/common/blog/reserved-names.ts'
import { compareText } from '../src/common/encoding/text.ts'
import { canonicalJson } from './canonical-json.ts'

/** A last-write-wins register. */
export interface Register<T> {
  readonly value: T
  /** Hybrid logical clock of the write, ms. */
  readonly clock: number
  /** Who wrote it. */
  readonly by: string
  /** Set when this write reinstates an older one, as undoing an import does: that write's clock, or 0 for the default. */
  readonly returnsTo?: number
}

type Write = Omit<Register<unknown>, 'value'>

/** The write's clock or, if it reinstates an older write, the clock of that write. */
export function effectiveClock({ clock, by, returnsTo = clock }: Write): number {
  return by === systemActors.importer || by === systemActors.setUp ? returnsTo : clock
}

/** Gives an imported write a new clock if it would otherwise lose only to the undo of an earlier import. */
export function rebaseImportedWrite<T extends Write>(
  known: Write | undefined,
  write: T,
  nowMs: number,
): T {
  if (known === undefined) return write
  const losesToUndo = write.clock > effectiveClock(known) && write.clock < known.clock
  return losesToUndo ? { ...write, clock: nextClock(nowMs, [known.clock]) } : write
}

/** A deterministic tie-breaker: returns the value with the larger canonical JSON. */
export function largerJson<T>(a: T, b: T): T {
  if (Object.is(a, b)) return a
  return canonicalJson(a) >= canonicalJson(b) ? a : b
}

/** Returns the longer array, or the lexicographically larger one if the lengths are equal. */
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
 * @param join - merges two elements with the same key. Must be associative, commutative and idempotent.
 * @param compare - orders the result, so that equal sets are equal arrays. Defaults to key order.
 */
export function unionBy<T>(
  a: readonly T[],
  b: readonly T[],
  getKey: (element: T) => string,
  join: (a: T, b: T) => T,
  compare: (a: T, b: T) => number = (one, other) => compareText(getKey(one), getKey(other)),
): readonly T[] {
  return [...joinedByKey([...a, ...b], getKey, join).values()].sort(compare)
}

/** One element for each key; `join` as for `unionBy`. */
export function joinedByKey<T>(
  elements: readonly T[],
  getKey: (element: T) => string,
  join: (a: T, b: T) => T,
): ReadonlyMap<string, T> {
  const byKey = new Map<string, T>()
  for (const element of elements) {
    const key = getKey(element)
    const other = byKey.get(key)
    byKey.set(key, other === undefined ? element : join(other, element))
  }
  return byKey
}

/** Removes duplicates and sorts. */
export function sortedUnique(elements: readonly string[]): readonly string[] {
  return [...new Set(elements)].sort(compareText)
}

/**
 * The later of two registers.
 * @param strictness - decides at equal clocks: the larger number wins.
 */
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
 * Advances a hybrid logical clock. The result is later than everything the write has seen, even if another server's
 * wall clock is ahead.
 *
 * Source: Kulkarni, Demirbas, Madappa, Avva, Leone 2014, "Logical Physical Clocks".
 *
 * @param nowMs - wall time.
 * @param knownClocks - clocks of what the write is based on.
 * @returns max(now, seen) + 1.
 */
export function nextClock(nowMs: number, knownClocks: readonly number[]): number {
  return Math.min(knownClocks.reduce((max, clock) => Math.max(max, clock), nowMs) + 1, timeMsMax)
}

/** Id, parents and clock, which heads and ancestors both have. */
export interface Lineage {
  readonly id: string
  readonly parents: readonly string[]
  readonly clock: number
  /** Posts only: see `Revision.request`. A stored ancestor may lack it even if its revision has it. */
  readonly request?: string
  /** Posts only: see `Revision.key`. May be missing likewise. */
  readonly key?: string
  /** Posts only: see `Revision.overwrites`. May be missing likewise. */
  readonly overwrites?: Readonly<Record<string, readonly string[]>>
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
 * @param knownAncestors - further ids that are known to be ancestors, from `revisions`.
 */
export function joinHeads<H extends Lineage>(
  a: HeadSet<H, Lineage>,
  b: HeadSet<H, Lineage>,
  joinHead: (a: H, b: H) => H,
  knownAncestors: ReadonlySet<string> = new Set(),
): HeadSet<H, Lineage> {
  const getId = (version: Lineage): string => version.id
  const versions = unionBy(a.heads, b.heads, getId, joinHead, byClock)
  const superseded = unionBy(a.ancestors, b.ancestors, getId, joinLineage, newestFirst)
  const ancestorIds = new Set(knownAncestors)
  for (const version of superseded) {
    ancestorIds.add(version.id)
    for (const parent of version.parents) ancestorIds.add(parent)
  }
  for (const version of versions) for (const parent of version.parents) ancestorIds.add(parent)
  const heads = versions.filter((version) => !ancestorIds.has(version.id))
  // Ids are hashes that include the parents, so only forged data has a cycle. Keep all versions in that case.
  if (heads.length === 0) return { heads: versions, ancestors: superseded }
  const dropped = versions.filter((version) => ancestorIds.has(version.id)).map(toLineage)
  return { heads, ancestors: unionBy(superseded, dropped, getId, joinLineage, newestFirst) }
}

/** Truncates the ancestors to the newest by (clock, id), for storage. */
export function newestAncestors<A extends Lineage>(
  ancestors: readonly A[],
  max: number,
): readonly A[] {
  return ancestors.length <= max ? ancestors : ancestors.toSorted(newestFirst).slice(0, max)
}

export function toLineage({ id, parents, clock, request, key, overwrites }: Lineage): Lineage {
  return {
    id,
    parents,
    clock,
    ...(request !== undefined && { request }),
    ...(key !== undefined && { key }),
    ...(overwrites !== undefined && { overwrites }),
  }
}

/** Equal ids have equal parents; their clocks may differ, and the smaller one is kept. */
export function joinLineage(a: Lineage, b: Lineage): Lineage {
  const parents = largerJson(a.parents, b.parents)
  return withUnknown(a, b, { id: a.id, parents, clock: Math.min(a.clock, b.clock) })
}
