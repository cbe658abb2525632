import { describe, expect, test } from 'vitest'
import { memorySlope } from '../../bench/memory.ts'

const buildSamples = (mibAt: (minutes: number) => number): { minutes: number; mib: number }[] =>
  Array.from({ length: 61 }, (_, n) => ({ minutes: n / 6, mib: mibAt(n / 6) }))

describe('memorySlope', () => {
  test('returns linear growth in MiB per minute', () => {
    expect(memorySlope(buildSamples((minutes) => 500 + 3 * minutes))).toBeCloseTo(3)
    expect(memorySlope(buildSamples(() => 500))).toBeCloseTo(0)
  })

  test('ignores growth during warm-up', () => {
    expect(
      memorySlope(buildSamples((minutes) => (minutes < 3 ? 200 + 100 * minutes : 500))),
    ).toBeCloseTo(0)
  })

  test('stays near zero for oscillating memory use', () => {
    const wave = buildSamples((minutes) => 500 + 40 * Math.sin(minutes * 12))
    expect(Math.abs(memorySlope(wave))).toBeLessThan(2)
  })
})
