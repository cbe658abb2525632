import { describe, expect, test } from 'vitest'
import {
  ratio,
  formatComparison,
  formatJson,
  formatNumber,
  formatTable,
  sortResults,
} from '../../bench/report.ts'
import { pairRounds } from '../../bench/statistics.ts'
import type { TableResult } from '../../bench/report.ts'

const gets: TableResult = {
  name: 'riak.get.c64',
  value: 12_345.678_9,
  unit: 'ops/s',
  p50: 1.234_567_89,
  p99: 20,
  floor: 50_000,
  cpuMicros: 80.4,
}
const merge: TableResult = {
  name: 'store.merge',
  value: 0.5,
  unit: 'ms',
  p50: 0.5,
  p99: 1,
  floor: 0.1,
}

describe('benchmark report', () => {
  test('computes the ratio to the baseline for both rates and durations', () => {
    expect(ratio(gets)).toBeCloseTo(0.247, 3)
    expect(ratio(merge)).toBeCloseTo(0.2)
    expect(ratio({ value: 2, unit: 's', floor: 1 })).toBe(0.5)
    expect(ratio({ value: 900, unit: 'requests/s', floor: 900 })).toBe(1)
  })

  test('sorts results by benchmark and keeps every size', () => {
    const small = { ...gets, name: 'size.home@10' }
    const large = { ...gets, name: 'size.home@10000' }
    expect(sortResults([small, merge, large], ['store.merge', 'size.home'])).toEqual([
      merge,
      small,
      large,
    ])
  })

  test('writes a JSON results array with exactly six fields in order', () => {
    const parsed = JSON.parse(formatJson([gets, merge])) as { results: object[] }
    expect(Object.keys(parsed)).toEqual(['results'])
    for (const result of parsed.results) {
      expect(Object.keys(result)).toEqual(['name', 'value', 'unit', 'p50', 'p99', 'floor'])
    }
    expect(parsed.results[0]).toEqual({
      name: 'riak.get.c64',
      value: 12_345.7,
      unit: 'ops/s',
      p50: 1.234_57,
      p99: 20,
      floor: 50_000,
    })
  })

  test('writes an empty JSON array when there are no results', () => {
    expect(formatJson([])).toBe('{"results":[]}')
  })

  test('formats numbers with three significant digits and thousands separators', () => {
    expect(formatNumber(12_345.6)).toBe('12,346')
    expect(formatNumber(99.96)).toBe('100')
    expect(formatNumber(1.2345)).toBe('1.23')
    expect(formatNumber(0.000_123_4)).toBe('0.000123')
    expect(formatNumber(Number.NaN)).toBe('-')
  })

  test('formats a table with a heading and one aligned row per result', () => {
    const lines = formatTable([gets, merge]).split('\n')
    expect(lines).toEqual([
      'name           value  unit   p50 ms  p99 ms   floor  ratio  spread  CPU µs',
      'riak.get.c64  12,346  ops/s    1.23      20  50,000   0.25   1 run    80.4',
      'store.merge      0.5  ms        0.5       1     0.1   0.20   1 run',
    ])
  })

  test('shows the quartiles of the per-round ratios, which ignore an outlier and shared slowdowns', () => {
    const rounds = pairRounds([50, 4, 60, 1, 70], [100, 10, 100, 100, 100])
    expect(formatTable([{ ...gets, ...rounds }])).toContain('0.50  0.40–0.60')
    expect(formatTable([{ ...merge, ...rounds }])).toContain('2.00  1.67–2.50')
  })
})

const compare = (current: readonly TableResult[], other: readonly TableResult[]) =>
  formatComparison({ results: current, failures: [] }, { results: other, failures: [] }, 'main~1')

describe('formatComparison', () => {
  const slower: TableResult = { ...gets, value: 6_172.8, p99: 40, cpuMicros: 160.8 }

  test('shows ratios above 1 when this build is faster, for both rates and durations', () => {
    const { text, isComplete } = compare([gets, merge], [slower, { ...merge, value: 1 }])
    expect(isComplete).toBe(true)
    expect(text.split('\n').slice(0, 3)).toEqual([
      'name            this  other  unit   p99  other  CPU µs  other  speed ×  CPU ×',
      'riak.get.c64  12,346  6,173  ops/s   20     40    80.4    161     2.00   2.00',
      'store.merge      0.5      1  ms       1      1                    2.00',
    ])
    expect(text).toContain('Nothing is slower than at main~1.')
  })

  test('lists regressions, using CPU time when available', () => {
    const { text } = compare([slower, { ...merge, value: 1 }], [gets, merge])
    expect(text).toContain('riak.get.c64 takes 2.00 × the CPU time that it takes at main~1.')
    expect(text).toContain('store.merge takes 2.00 × the time that it takes at main~1.')
  })

  test('compares memory by size, because growth can be negative', () => {
    const memory = { name: 'load.memory', unit: 'MiB/min', p99: 900, floor: 0 } as const
    const current = { ...memory, value: 7, p50: 750 }
    const compareWith = (p50: number) => compare([current], [{ ...memory, value: -3, p50 }]).text
    expect(compareWith(760)).toContain('Nothing is slower')
    expect(compareWith(500)).toContain(
      'load.memory takes 1.50 × the memory that it takes at main~1.',
    )
  })

  test('lists benchmarks that ran in only one build', () => {
    const { text, isComplete } = compare([gets, merge], [gets])
    expect(text).toContain('store.merge was measured in only one build.')
    expect(text).not.toContain('Nothing is slower')
    expect(isComplete).toBe(false)
  })

  test('reports a failed suite with its build and error instead of claiming success', () => {
    const failures = [{ names: ['page.home.cached', 'page.post.cached'], reason: 'Error: no port' }]
    const { text, isComplete } = formatComparison(
      { results: [gets], failures: [] },
      { results: [gets], failures },
      'main~1',
    )
    expect(text).toContain(
      'page.home.cached, page.post.cached: not measured at main~1: Error: no port',
    )
    expect(text).not.toContain('Nothing is slower')
    expect(isComplete).toBe(false)
  })

  test('prints a message without a table when there are no results', () => {
    expect(compare([], [])).toEqual({ text: 'Nothing was compared.', isComplete: false })
  })
})
