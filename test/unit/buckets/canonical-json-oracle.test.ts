import canonicalize from 'canonicalize'
import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { canonicalJson, storedBytes, storedBytesAtMost } from '../../../buckets/canonical-json.ts'

describe('canonical JSON', () => {
  test('equals what the canonicalize package writes (any JSON value)', async () => {
    await fc.assert(
      fc.property(fc.jsonValue({ maxDepth: 4 }), (value) => {
        expect(canonicalJson(value)).toBe(canonicalize(value))
      }),
    )
  })

  test('matches canonicalize for numeric keys, escapes and extreme numbers', () => {
    const values = [
      { 10: 'a', 9: 'b', a: 'c', B: 'd', '\u20ac': 1, '\ud83d\ude00': 2, '\r': 3 },
      ['\u0000\u001f\u007f\u2028\u2029"\\/', '\\ud800 as text', '\ud83d\ude00'],
      [1e21, 1e-7, -0, 0.1, 5e-324, Number.MAX_SAFE_INTEGER, 1e300],
      { kept: null, dropped: undefined },
    ]
    for (const value of values) expect(canonicalJson(value)).toBe(canonicalize(value))
  })

  test('replaces lone surrogates before sorting names', () => {
    expect(canonicalJson({ '\udc00': 1, '\ud800': ['\\\ud800'], '\ue000': 2 })).toBe(
      canonicalize({ '\ufffd': ['\\\ufffd'], '\ue000': 2 }),
    )
  })

  test.each([NaN, Infinity, Symbol('x')])(
    'rejects a value that JSON cannot represent (%s)',
    (value) => {
      expect(() => canonicalJson({ nested: [value] })).toThrow()
    },
  )
})

test('storedBytesAtMost is never less than storedBytes', async () => {
  const characters = fc.constantFrom('\u0001', '"', '\u007f', 'ü', '\u2028', '漢', '😀')
  const texts = fc.string({ unit: characters })
  await fc.assert(
    fc.property(fc.oneof(fc.jsonValue(), fc.dictionary(texts, fc.array(texts))), (value) => {
      expect(storedBytesAtMost(value)).toBeGreaterThanOrEqual(storedBytes(value))
    }),
  )
})
