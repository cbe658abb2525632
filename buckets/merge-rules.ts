/**
 * Combinators that build a record's merge from one rule per field. A field without a rule does not compile.
 *
 *     const mergeReaders = struct<ReaderValue>({
 *       schema: same,
 *       askedMs: optional(Math.max),
 *       erasures: stringSet,
 *     })
 *
 * Invariant: a merge is associative, commutative and idempotent if its rules are. `Math.min`, `Math.max`, `later` and
 * `largerJson` (`lattice.ts`) and `retractable` (`retractable.ts`) are rules too.
 */

import { largerJson, sortedUnique, unionBy } from './lattice.ts'

export type Merge<T> = (a: T, b: T) => T

/** The rule for a collection. An absent one counts as empty, so it also serves an optional field. */
type CollectionMerge<T> = (a?: T, b?: T) => T

/** The rule of an optional field receives `undefined` for the side that lacks it, and may return it to omit the field. */
export type FieldRules<T> = { readonly [Name in keyof Required<T>]: Merge<T[Name]> }

type Fields = Readonly<Record<string, unknown>>

/** Merges each field by its rule. Fields that a newer version added are kept: if they differ, the larger JSON wins. */
export function struct<T extends object>(rules: FieldRules<T>): Merge<T>
/** @param mergeJoint - merges the fields that depend on each other. */
export function struct<T extends object, Joint extends keyof T>(
  rules: FieldRules<Omit<T, Joint>>,
  mergeJoint: (a: T, b: T) => Required<Pick<T, Joint>>,
): Merge<T>
export function struct(
  rules: Readonly<Record<string, Merge<unknown>>>,
  mergeJoint: Merge<Fields> = () => ({}),
): Merge<Fields> {
  const known = Object.entries(rules)
  return (a, b) => {
    const joint = mergeJoint(a, b)
    const merged = new Map<string, unknown>()
    for (const [name, rule] of known) {
      if (a[name] !== undefined || b[name] !== undefined) merged.set(name, rule(a[name], b[name]))
    }
    for (const [name, value] of [...Object.entries(a), ...Object.entries(b)]) {
      if (Object.hasOwn(rules, name) || Object.hasOwn(joint, name)) continue
      merged.set(name, mergeUnknown(merged.get(name), value))
    }
    return {
      ...Object.fromEntries([...merged].filter(([, value]) => value !== undefined)),
      ...joint,
    }
  }
}

/** Keeps a value that only one side has. */
export function optional<T>(merge: Merge<T>): Merge<T | undefined> {
  return (a, b) => {
    if (a === undefined) return b
    return b === undefined ? a : merge(a, b)
  }
}

const mergeUnknown = optional<unknown>(largerJson)

/** Only for a field that cannot differ: the schema version, or the key by which the two values were matched. */
export const same = <T>(a: T, _b: T): T => a

export const or: Merge<boolean> = (a, b) => a || b
export const and: Merge<boolean> = (a, b) => a && b

/** Compares UTF-16 code units. The order differs from that of `largerJson`, so one cannot replace the other. */
export const largerString = <T extends string>(a: T, b: T): T => (a >= b ? a : b)

export const emptyIfDifferent: Merge<string> = (a, b) => (a === b ? a : '')

/** Keeps the whole value with the higher rank. Ties go to the larger JSON. */
export function highest<T>(rank: (value: T) => number): Merge<T> {
  return (a, b) => {
    const difference = rank(a) - rank(b)
    if (difference === 0) return largerJson(a, b)
    return difference > 0 ? a : b
  }
}

/** A grow-only set, sorted. */
export const stringSet: CollectionMerge<readonly string[]> = (a = [], b = []) =>
  sortedUnique([...a, ...b])

/** A grow-only set of records, in which those with the same `key` are merged. Sorted by key, unless `compare` is given. */
export function keyed<Key extends string, T extends Readonly<Record<Key, string>>>(
  key: Key,
  merge: Merge<T>,
  compare?: (a: T, b: T) => number,
): CollectionMerge<readonly T[]> {
  return (a = [], b = []) => unionBy(a, b, (element) => element[key], merge, compare)
}

/** Keeps the first `max` elements. The order of an element must not worsen when it is merged. */
export function bounded<T>(
  max: number,
  merge: CollectionMerge<readonly T[]>,
): CollectionMerge<readonly T[]> {
  return (a, b) => merge(a, b).slice(0, max)
}

/** A grow-only map, in which values with the same key are merged. */
export function map<T>(merge: Merge<T>): CollectionMerge<Readonly<Record<string, T>>> {
  return (a = {}, b = {}) => {
    const merged = new Map(Object.entries(a))
    for (const [key, value] of Object.entries(b)) {
      const other = merged.get(key)
      merged.set(key, other === undefined ? value : merge(other, value))
    }
    return Object.fromEntries(merged)
  }
}
