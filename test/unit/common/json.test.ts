import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { isSameData } from '../../../src/common/encoding/json.ts'

test('isSameData compares JSON values structurally', async () => {
  await fc.assert(
    fc.property(fc.jsonValue(), fc.jsonValue(), (a, b) => {
      expect(isSameData(a, structuredClone(a))).toBe(true)
      if (isSameData(a, b)) expect(a).toEqual(b)
    }),
  )
})

test('isSameData detects added, missing and changed members at any depth', () => {
  const post = { title: 'Otters', tags: ['river'], by: { name: 'Ann' } }
  expect(isSameData(post, { ...post, tags: ['river', 'sea'] })).toBe(false)
  expect(isSameData(post, { ...post, by: { name: 'Ben' } })).toBe(false)
  expect(isSameData(post, { ...post, extra: undefined })).toBe(false)
  expect(isSameData({ a: undefined }, { b: undefined })).toBe(false)
})

test('isSameData compares maps and dates by identity', () => {
  const map = new Map([['a', 1]])
  expect(isSameData(map, map)).toBe(true)
  expect(isSameData(map, new Map([['a', 2]]))).toBe(false)
  expect(isSameData(new Date(1), new Date(2))).toBe(false)
})
