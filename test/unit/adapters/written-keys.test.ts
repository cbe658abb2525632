import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { WrittenKeys } from '../../../src/common/adapters/level-disk.ts'

test('WrittenKeys has no false negatives', async () => {
  await fc.assert(
    fc.property(fc.array(fc.uint8Array({ maxLength: 80 })), (keys) => {
      const written = new WrittenKeys()
      for (const key of keys) written.add(key)
      expect(keys.every((key) => written.mayHave(key))).toBe(true)
    }),
    { numRuns: 30 },
  )
})

test('WrittenKeys has few false positives with a million similar keys', () => {
  const key = (n: number): Uint8Array => Buffer.from(`o\0posts\0blog\0entry-${n}`)
  const written = new WrittenKeys()
  for (let n = 0; n < 1_000_000; n++) written.add(key(n))
  let falsePositives = 0
  for (let n = 1_000_000; n < 1_100_000; n++) if (written.mayHave(key(n))) falsePositives += 1
  expect(falsePositives).toBeLessThan(500)
})
