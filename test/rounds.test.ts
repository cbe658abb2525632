import { expect, test } from 'vitest'
import { isFullRun, pairwise } from './support/rounds.ts'

const values = [0, 1, 2, 3, 4]
const product = values.flatMap((a) => values.flatMap((b) => values.map((c) => [a, b, c] as const)))

test.skipIf(isFullRun)('a pairwise sample has every pair of values in few cases', () => {
  const sample = pairwise(product, (testCase) => testCase)
  const pairs = sample.flatMap(([a, b, c]) => [`${a}${b}_`, `${a}_${c}`, `_${b}${c}`])
  expect(new Set(pairs).size).toBe(3 * 25)
  expect(sample.length).toBeLessThan(40)
})
