import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import type { Term } from '../../../../src/embedded/terms/external-term.ts'
import { ErlangError } from '../../../../src/embedded/mapreduce/job-errors.ts'
import {
  compileKeyFilters,
  levenshtein,
  createPatternCompiler,
} from '../../../../src/embedded/mapreduce/key-filters.ts'
import { jsonToTerm } from '../../../../src/embedded/mapreduce/rows.ts'
import { systemClock } from '../../../../src/common/adapters/system-clock.ts'
import type { JsonValue } from '../../../../src/common/encoding/json.ts'

const pattern = createPatternCompiler(systemClock())

function compile(exprs: readonly JsonValue[]) {
  return compileKeyFilters(
    exprs.map((expr): Term => jsonToTerm(expr)),
    pattern,
  )
}

function accepts(exprs: readonly JsonValue[], key: string): boolean {
  const filters = compile(exprs)
  if (filters.kind !== 'filters') throw new Error(filters.kind)
  return filters.accepts(Buffer.from(key))
}

describe('key filters', () => {
  test.each<[string, JsonValue[], string, boolean]>([
    [
      'tokenize is one-based and skips empty tokens',
      [
        ['tokenize', '-', 2],
        ['eq', 'b'],
      ],
      'a--b-c',
      true,
    ],
    [
      'tokenize accepts several separators',
      [
        ['tokenize', '-_', 3],
        ['eq', 'c'],
      ],
      'a-b_c',
      true,
    ],
    ['string_to_int parses a key', [['string_to_int'], ['less_than', 10]], '9', true],
    ['numbers are compared as numbers', [['string_to_int'], ['less_than', 10]], '11', false],
    [
      'int_to_string reverses string_to_int',
      [['string_to_int'], ['int_to_string'], ['eq', '7']],
      '7',
      true,
    ],
    ['string_to_float parses a key', [['string_to_float'], ['greater_than', 6.5]], '6.75', true],
    [
      'float_to_string prints twenty decimal places',
      [['string_to_float'], ['float_to_string'], ['eq', '1.50000000000000000000e+00']],
      '1.5',
      true,
    ],
    [
      'similar_to treats an atom as a single character',
      [
        ['eq', '5'],
        ['similar_to', 'tru', 3],
      ],
      '5',
      true,
    ],
    [
      'similar_to does not compare the letters of an atom',
      [
        ['eq', '5'],
        ['similar_to', 'tru', 2],
      ],
      '5',
      false,
    ],
    [
      'starts_with does not match the first letter of an atom',
      [
        ['eq', '5'],
        ['starts_with', 't'],
      ],
      '5',
      false,
    ],
    [
      'starts_with matches an atom against itself',
      [
        ['eq', '5'],
        ['starts_with', true],
      ],
      '5',
      true,
    ],
    [
      'tokenize returns an atom as one token',
      [
        ['eq', '5'],
        ['tokenize', '-', 1],
        ['eq', 'true'],
      ],
      '5',
      true,
    ],
    [
      'to_upper leaves an atom unchanged',
      [['eq', '5'], ['to_upper'], ['matches', 'rue']],
      '5',
      true,
    ],
    [
      'or short-circuits at the first true operand',
      [['or', [['neq', '1']], [['to_upper']]]],
      '5',
      true,
    ],
    ['between is inclusive by default', [['string_to_int'], ['between', 2, 4]], '4', true],
    ['between can exclude its bounds', [['string_to_int'], ['between', 2, 4, false]], '4', false],
    ['a string is greater than any number', [['greater_than', 5]], '1', true],
    ['greater_than_eq accepts an equal key', [['greater_than_eq', 'm']], 'm', true],
    ['less_than_eq rejects a greater key', [['less_than_eq', 'm']], 'n', false],
    ['matches accepts a matching key', [['matches', '^a.c$']], 'abc', true],
    ['matches rejects other keys', [['matches', '^a.c$']], 'abcd', false],
    ['to_upper converts the key to upper case', [['to_upper'], ['starts_with', 'AB']], 'abc', true],
    ['to_lower converts the key to lower case', [['to_lower'], ['ends_with', 'bc']], 'ABC', true],
    [
      'to_upper returns a charlist, which never equals a binary',
      [['to_upper'], ['eq', 'ABC']],
      'abc',
      false,
    ],
    [
      'urldecode decodes plus signs and percent escapes',
      [['urldecode'], ['starts_with', 'a b/']],
      'a+b%2fc',
      true,
    ],
    ['set_member accepts a member', [['set_member', 'a', 'b']], 'b', true],
    ['set_member rejects a non-member', [['set_member', 'a', 'b']], 'c', false],
    [
      'similar_to accepts a key within the edit distance',
      [['similar_to', 'newark', 1]],
      'newerk',
      true,
    ],
    [
      'similar_to rejects a key beyond the edit distance',
      [['similar_to', 'newark', 1]],
      'nowerk',
      false,
    ],
    [
      'and accepts a key that passes both chains',
      [['and', [['starts_with', 'a']], [['ends_with', 'z']]]],
      'abz',
      true,
    ],
    [
      'or accepts a key that passes one chain',
      [['or', [['starts_with', 'x']], [['ends_with', 'z']]]],
      'abz',
      true,
    ],
    ['not inverts a chain', [['not', [['eq', 'a']]]], 'a', false],
    ['a chain without a predicate accepts nothing', [['to_upper']], 'a', false],
    ['neq accepts a different key', [['neq', 'a']], 'b', true],
  ])('%s', (_title, exprs, key, expected) => {
    expect(accepts(exprs, key)).toBe(expected)
  })

  test('an unknown filter name is reported', () => {
    expect(compile([['nosuch', 'x']])).toMatchObject({ kind: 'unknown' })
  })

  test.each<[string, JsonValue[]]>([
    ['between with one bound', [['between', 1]]],
    ['eq without an argument', [['eq']]],
    ['an invalid pattern', [['matches', '(']]],
    ['an unknown name inside and', [['and', [['nosuch']]]]],
    ['not with a non-list operand', [['not', 'x']]],
  ])('invalid arguments are detected at compile time (%s)', (_name, exprs) => {
    expect(compile(exprs)).toEqual({ kind: 'broken' })
  })

  test('a filter throws on a key that it cannot process', () => {
    expect(() => accepts([['string_to_int'], ['eq', 1]], 'abc')).toThrow(ErlangError)
    expect(() => accepts([['string_to_float'], ['eq', 1]], '1')).toThrow(ErlangError)
    expect(() =>
      accepts(
        [
          ['tokenize', '-', 9],
          ['eq', 'x'],
        ],
        'a-b',
      ),
    ).toThrow(ErlangError)
  })

  test('catastrophic backtracking fails with an error', () => {
    const key = `${'a'.repeat(60)}!`
    expect(() => accepts([['matches', '^(a+)+$']], key)).toThrow(ErlangError)
  })

  test('Levenshtein distance is symmetric, zero for equal strings and bounded by their lengths', async () => {
    const text = fc.uint8Array({ maxLength: 12 })
    await fc.assert(
      fc.property(text, text, (a, b) => {
        const distance = levenshtein(a, b)
        expect(distance).toBe(levenshtein(b, a))
        expect(levenshtein(a, a)).toBe(0)
        expect(distance).toBeLessThanOrEqual(Math.max(a.length, b.length))
        expect(distance).toBeGreaterThanOrEqual(Math.abs(a.length - b.length))
      }),
    )
  })

  test('Levenshtein distance rejects oversized strings', () => {
    const long = new Uint8Array(5_000)
    expect(() => levenshtein(long, long)).toThrow(ErlangError)
  })
})
