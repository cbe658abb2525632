import * as fc from 'fast-check'
import { expect, test } from 'vitest'

import { rounds } from './rounds.ts'

/**
 * Tests the three laws that make a merge independent of the order in which siblings arrive.
 *
 * @param values - the inputs. The idempotence test merges them first, because merging normalises their order.
 */
export function mergeLaws<T>(
  merge: (a: T, b: T) => T,
  values: fc.Arbitrary<T>,
  numRuns = rounds(60, 200),
): void {
  const canonical = values.map((value) => merge(value, value))

  test('is idempotent: merge(a, a) = a', async () => {
    await fc.assert(
      fc.property(canonical, (a) => {
        expect(merge(a, a)).toEqual(a)
      }),
      { numRuns },
    )
  })

  test('is commutative: merge(a, b) = merge(b, a)', async () => {
    await fc.assert(
      fc.property(values, values, (a, b) => {
        expect(merge(a, b)).toEqual(merge(b, a))
      }),
      { numRuns },
    )
  })

  test('is associative: merge(merge(a, b), c) = merge(a, merge(b, c))', async () => {
    await fc.assert(
      fc.property(values, values, values, (a, b, c) => {
        expect(merge(merge(a, b), c)).toEqual(merge(a, merge(b, c)))
      }),
      { numRuns },
    )
  })
}
