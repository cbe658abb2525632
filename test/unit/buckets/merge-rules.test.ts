import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'

import { canonicalJson } from '../../../buckets/canonical-json.ts'
import {
  and,
  bounded,
  emptyIfDifferent,
  highest,
  keyed,
  largerString,
  map,
  optional,
  or,
  same,
  stringSet,
  struct,
} from '../../../buckets/merge-rules.ts'

interface Item {
  readonly id: string
  readonly count: number
}

interface Sample {
  readonly schema: 1
  readonly name: string
  readonly owner: string
  readonly isChanged: boolean
  readonly isMailed: boolean
  readonly atMs?: number
  readonly tags?: readonly string[]
  readonly items: readonly Item[]
  readonly counts: Readonly<Record<string, number>>
}

const merge = struct<Sample>({
  schema: same,
  name: largerString,
  owner: emptyIfDifferent,
  isChanged: or,
  isMailed: and,
  atMs: optional(Math.min),
  tags: bounded(2, stringSet),
  items: keyed(
    'id',
    highest<Item>(({ count }) => count),
  ),
  counts: map(Math.max),
})

const text = fc.constantFrom('', 'a', 'b', 'constructor')
const small = fc.integer({ min: -1, max: 2 })
const samples = fc
  .record(
    {
      schema: fc.constant(1 as const),
      name: text,
      owner: text,
      isChanged: fc.boolean(),
      isMailed: fc.boolean(),
      atMs: small,
      tags: fc.array(text),
      items: fc.array(fc.record({ id: text, count: small, future: small })),
      counts: fc.dictionary(text, small),
      future: small,
    },
    { requiredKeys: ['schema', 'name', 'owner', 'isChanged', 'isMailed', 'items', 'counts'] },
  )
  .map((value) => merge(value, value))

describe('struct', () => {
  test('is commutative, associative and idempotent with every combinator', async () => {
    await fc.assert(
      fc.property(samples, samples, samples, (a, b, c) => {
        expect(canonicalJson(merge(a, b))).toBe(canonicalJson(merge(b, a)))
        expect(canonicalJson(merge(merge(a, b), c))).toBe(canonicalJson(merge(a, merge(b, c))))
        expect(canonicalJson(merge(a, a))).toBe(canonicalJson(a))
      }),
    )
  })

  test('keeps unknown fields, choosing the larger JSON', () => {
    const mergeItems = struct<Item>({ id: same, count: Math.min })
    const a = { id: 'x', count: 1, both: 9, constructor: 'a' }
    const b = { id: 'x', count: 2, both: 10, empty: null }
    expect(mergeItems(a, b)).toStrictEqual({ ...a, empty: null })
  })

  test('omits a field that neither side has, or whose rule returns undefined', () => {
    const mergeFlags = struct<{ tags?: readonly string[]; flag?: true }>({
      tags: stringSet,
      flag: (a, b) => a && b,
    })
    expect(mergeFlags({ flag: true }, {})).toStrictEqual({})
  })

  test('merges joint fields together', () => {
    const mergeItems = struct<Item & { atMs: number }, keyof Item>({ atMs: Math.min }, (a, b) => {
      const { id, count } = a.count > b.count ? a : b
      return { id, count }
    })
    const merged = mergeItems({ id: 'a', count: 2, atMs: 7 }, { id: 'b', count: 1, atMs: 5 })
    expect(merged).toStrictEqual({ id: 'a', count: 2, atMs: 5 })
  })

  test('requires a matching rule for every field at compile time', () => {
    // @ts-expect-error A required field has no rule.
    const withoutCount = struct<Item>({ id: same })
    // @ts-expect-error An optional field has no rule.
    struct<{ atMs?: number }>({})
    // @ts-expect-error The rule of an optional field must accept an absent value.
    struct<{ atMs?: number }>({ atMs: Math.max })
    // @ts-expect-error Joint fields have no merge function.
    struct<Item, 'count'>({ id: same })
    // The mistake that the compiler prevents: as JSON, 9 is larger than 10.
    expect(withoutCount({ id: 'x', count: 9 }, { id: 'x', count: 10 }).count).toBe(9)
  })
})
