import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import {
  sumDateCounts,
  countScheduled,
  conditionalDates,
  type DateCount,
} from '../../../buckets/indexes/bucket.ts'

const at = (text: string): number => Date.parse(text)
const nowMs = at('2027-06-15T12:00:00Z')

const dateCounts = fc.tuple(
  fc.integer({ min: at('2027-01-01T00:00:00Z'), max: at('2028-12-31T00:00:00Z') }),
  fc.integer({ min: 1, max: 9 }),
)
const contexts = fc.record({
  month: fc.constantFrom(undefined, '2027-06', '2027-07'),
  nowMs: fc.integer({ min: at('2027-01-01T00:00:00Z'), max: at('2028-12-31T00:00:00Z') }),
})

describe('conditionalDates', () => {
  test('returns the exact dates of scheduled posts for a tag', () => {
    const all: DateCount[] = [
      [nowMs + 1, 1],
      [nowMs, 1],
      [nowMs + 86_400_007, 2],
      [nowMs - 9, 4],
    ]
    expect(conditionalDates(all, { nowMs })).toEqual([
      [nowMs + 1, 1],
      [nowMs + 86_400_007, 2],
    ])
  })

  test('includes posts that fall in another month in some time zone', () => {
    const near = ['2027-05-01T11:59:59Z', '2027-05-31T10:00:00Z', '2027-05-31T23:59:59Z']
    const within = ['2027-05-01T12:00:00Z', '2027-05-31T09:59:59Z']
    const all = [...near, ...within].map((text): DateCount => [at(text), 1])
    const found = conditionalDates(all, { month: '2027-05', nowMs })
    expect(found.map(([ms]) => new Date(ms).toISOString())).toEqual([
      '2027-05-01T11:45:00.000Z',
      '2027-05-31T10:00:00.000Z',
      '2027-05-31T23:45:00.000Z',
    ])
  })

  test('groups thousands of scheduled posts without losing any or counting them early', () => {
    const all = Array.from({ length: 5_000 }, (_, n): DateCount => [nowMs + 1 + n * 60_000, 1])
    const found = conditionalDates(all, { nowMs })
    expect(found.length).toBeLessThan(200)
    expect(found[0]).toEqual([nowMs + 1, 1])
    expect(countScheduled(found, nowMs)).toBe(5_000)
    expect(found.at(-1)?.[0]).toBe(all.at(-1)?.[0])
  })

  test('is idempotent', async () => {
    await fc.assert(
      fc.property(fc.array(dateCounts, { maxLength: 300 }), contexts, (all, when) => {
        const once = conditionalDates(all, when)
        expect(conditionalDates(once, when)).toEqual(once)
        expect(countScheduled(once, when.nowMs)).toBe(countScheduled(all, when.nowMs))
        expect(sumDateCounts(once)).toBeLessThanOrEqual(sumDateCounts(all))
      }),
    )
  })
})
