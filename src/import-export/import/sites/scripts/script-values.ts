/** What static analysis knows about an expression: the values that it may have. */

import { isTable, type MetadataValue } from '../../front-matter/parse-metadata.ts'
import { readDate } from '../../text/dates.ts'
import type { FunctionNode } from './script-syntax.ts'

export type Primitive = string | number | boolean | null | undefined

export type Value =
  | { readonly kind: 'unknown'; readonly isTruthy?: true }
  | { readonly kind: 'primitive'; readonly value: Primitive }
  /** A string whose unknown parts are `*`. */
  | { readonly kind: 'pattern'; readonly pattern: string; readonly isTruthy?: true }
  | { readonly kind: 'date'; readonly value: number }
  | { readonly kind: 'regexp'; readonly pattern: string; readonly flags: string }
  | { readonly kind: 'list'; readonly items: readonly Values[] }
  | {
      readonly kind: 'object'
      /** The known keys. There may be others. */
      readonly keys: readonly string[]
      /** @returns no values if the key is absent. */
      readonly get: (key: string) => Values
      /** Set if the object is a function. */
      readonly closure?: Closure | undefined
    }

/** Alternatives, of which one applies. */
export type Values = readonly Value[]

export interface Closure {
  readonly node: FunctionNode
  readonly frame: Frame
}

/** The arguments of the enclosing functions, as far as they are known. */
export type Frame = ReadonlyMap<FunctionNode, readonly Values[]>

/** Undefined if it may be either. */
export type Truth = boolean | undefined

/** Anything larger is unknown, so that a script cannot double a value in each line. */
const alternativesMax = 100
const itemsMax = 1_000
const stringCharsMax = 5_000

export const unknown: Values = [{ kind: 'unknown' }]
export const unknownString: Values = [{ kind: 'pattern', pattern: '*' }]
export const unset: Values = [{ kind: 'primitive', value: undefined }]

export const fromPrimitive = (value: Primitive): Values =>
  typeof value === 'string' && value.length > stringCharsMax
    ? unknownString
    : [{ kind: 'primitive', value }]

export const fromTruth = (truth: Truth): Values =>
  (truth === undefined ? [true, false] : [truth]).flatMap(fromPrimitive)

export const fromItems = (items: readonly Values[]): Values =>
  items.length > itemsMax ? unknown : [{ kind: 'list', items }]

export const fromTime = (value: number): Values => [{ kind: 'date', value }]

export const createObject = (
  get: (key: string) => Values,
  keys: readonly string[] = [],
): Values => [{ kind: 'object', keys, get }]

/** @param other - the value of any other key. */
export const fromRecord = (record: Readonly<Record<string, Values>>, other: Values = []): Values =>
  createObject((key) => (Object.hasOwn(record, key) && record[key]) || other, Object.keys(record))

/** Restores the types that YAML gives to scalars. */
export function fromMetadata(value: MetadataValue | undefined): Values {
  if (value === undefined) return []
  if (isTable(value))
    return createObject((key) => fromMetadata(value.get(key.toLowerCase())), [...value.keys()])
  if (typeof value !== 'string') return fromItems(value.map(fromMetadata))
  if (/^(?:true|false)$/i.test(value)) return fromPrimitive(/^t/i.test(value))
  const date = /^\d{4}-\d\d-\d\d(?:$|[T ]\d)/.test(value) ? readDate(value) : undefined
  if (date !== undefined) return fromTime(Date.parse(date.iso))
  return fromPrimitive(/^-?\d+(?:\.\d+)?$/.test(value) ? Number(value) : value)
}

/** Removes duplicates. */
export function simplify(values: Values): Values {
  if (values.length < 2) return values
  const distinct = new Map(
    values.map((item) => [item.kind === 'primitive' && item !== absent ? item.value : item, item]),
  )
  return distinct.size > alternativesMax ? unknown : [...distinct.values()]
}

/** Applies an operation to each pair of alternatives. */
export const combine = (
  left: Values,
  right: Values,
  operate: (a: Value, b: Value) => Values,
): Values =>
  left.length * right.length > alternativesMax
    ? unknown
    : simplify(left.flatMap((a) => right.flatMap((b) => operate(a, b))))

export const getOnly = (values: Values = []): Value | undefined =>
  values.length === 1 ? values[0] : undefined

export function asString(values: Values | undefined): string | undefined {
  const only = getOnly(values)
  return only?.kind === 'primitive' && typeof only.value === 'string' ? only.value : undefined
}

export const getClosure = (value: Value | undefined): Closure | undefined =>
  value?.kind === 'object' ? value.closure : undefined

export const isNullish = (item: Value): boolean =>
  item.kind === 'primitive' && (item.value ?? null) === null

/**
 * Whether the test has the same result for all alternatives, and which.
 * @param ifTruthy - the result for an unknown but truthy value.
 */
export function testAll(values: Values, test: (value: Value) => Truth, ifTruthy?: boolean): Truth {
  const results = values.map((value) =>
    value.kind === 'unknown' ? value.isTruthy && ifTruthy : test(value),
  )
  return results.every((result) => result === results[0]) ? results[0] : undefined
}

export const isTruthy = (values: Values): Truth =>
  testAll(
    values,
    (item) => {
      if (item.kind === 'pattern') return /[^*]/.test(item.pattern) || item.isTruthy
      return item.kind !== 'primitive' || Boolean(item.value)
    },
    true,
  )

export const isExactly = (values: Values, expected: boolean | undefined): Truth =>
  testAll(
    values,
    (item) => item.kind === 'primitive' && item.value === expected,
    expected === true ? undefined : false,
  )

export const negate = (truth: Truth): Truth => (truth === undefined ? undefined : !truth)

export const isAnyTrue = (truths: readonly Truth[]): Truth =>
  truths.includes(true) || (truths.includes(undefined) ? undefined : false)

/** @param getFallback - supplies the value if the key is absent. */
export function getProperty(
  values: Values,
  key: string,
  getFallback = (): Values => unset,
): Values {
  const found = values.map((item): Values => {
    if (item.kind === 'object') return item.get(key)
    if (item.kind === 'list')
      return key === 'length' ? fromPrimitive(item.items.length) : (item.items[Number(key)] ?? [])
    if (item.kind !== 'primitive') return unknown
    if (typeof item.value !== 'string') return []
    return key === 'length'
      ? fromPrimitive(item.value.length)
      : /^\d/.test(key)
        ? fromPrimitive(item.value[Number(key)])
        : []
  })
  const present = found.flat()
  if (present.length === 0) return getFallback()
  // A key that only some alternatives have must not hide the fallback.
  const isPartial = found.some(({ length }) => length === 0) || present.includes(absent)
  if (!isPartial) return simplify(present)
  const fallback = getFallback()
  return [
    ...simplify([...present.filter((item) => item !== absent), ...fallback]),
    ...(fallback.length === 0 ? [absent] : []),
  ]
}

/** The alternative in which an object lacks the key. */
export const absent: Value = { kind: 'primitive', value: undefined }

/** An unknown spread or key supplies a value for every name. */
export const hasUnknownKeys = (object: Value): boolean =>
  getProperty([object], '', () => []).length > 0

export const listKeys = (values: Values): readonly string[] =>
  [...new Set(values.flatMap((item) => (item.kind === 'object' ? item.keys : [])))].slice(
    0,
    itemsMax,
  )

/** The items of lists. Any other value counts as its own item. */
export const listItems = (values: Values): Values =>
  values.flatMap((item) => (item.kind === 'list' ? item.items.flat() : [item]))

export const concatLists = (left: Values, right: Values): Values =>
  combine(left, right, (a, b) =>
    a.kind === 'list' && b.kind === 'list' ? fromItems([...a.items, ...b.items]) : unknown,
  )

export const concatStrings = (left: Values, right: Values): Values =>
  combine(left, right, (a, b) => {
    const pattern = toPattern(a) + toPattern(b)
    if (a.kind === 'primitive' && b.kind === 'primitive') return fromPrimitive(pattern)
    return pattern.length > stringCharsMax ? unknownString : [{ kind: 'pattern', pattern }]
  })

export const toPattern = (item: Value): string =>
  item.kind === 'primitive' ? String(item.value) : item.kind === 'pattern' ? item.pattern : '*'
