import fc from 'fast-check'
import { describe, expect, test } from 'vitest'

import { Vocabulary } from '../../../src/search/index/vocabulary.ts'

/** A reference implementation of optimal string alignment distance. */
function distance(a: string, b: string): number {
  const rows = Array.from({ length: a.length + 1 }, (_, i) =>
    Array.from({ length: b.length + 1 }, (__, j) => (i === 0 ? j : j === 0 ? i : 0)),
  )
  const at = (i: number, j: number): number => rows[i]?.[j] ?? Infinity
  for (let i = 1; i <= a.length; i++) {
    for (let j = 1; j <= b.length; j++) {
      const change = at(i - 1, j - 1) + (a[i - 1] === b[j - 1] ? 0 : 1)
      const isSwap = i > 1 && j > 1 && a[i - 1] === b[j - 2] && a[i - 2] === b[j - 1]
      const row = rows[i] ?? []
      row[j] = Math.min(at(i - 1, j) + 1, at(i, j - 1) + 1, change)
      if (isSwap) row[j] = Math.min(at(i, j), at(i - 2, j - 2) + 1)
    }
  }
  return at(a.length, b.length)
}

const words = fc.array(
  fc.string({ unit: fc.constantFrom(...Array.from('abcz7é索')), minLength: 1, maxLength: 9 }),
)

describe('fuzzy vocabulary lookup', () => {
  test('returns exactly the words within the edit distance', () => {
    fc.assert(
      fc.property(words, fc.integer({ min: 1, max: 2 }), (known, max) => {
        const vocabulary = new Vocabulary()
        for (const word of known) vocabulary.number(word)
        for (const query of known.slice(0, 5).map((word) => word.replaceAll('7', 'a'))) {
          const near = vocabulary.near(query, max)
          const expected = [...new Set(known)]
            .map((word): [string, number] => [word, distance(query, word)])
            .filter(([, steps]) => steps > 0 && steps <= max)
          expect(new Map(near.map((each) => [each.word, each.distance]))).toEqual(new Map(expected))
          expect(near).toHaveLength(expected.length)
        }
      }),
    )
  })

  test('allows one digit per edit', () => {
    const near = new Vocabulary(['base64', 'base128']).near('base', 2)
    expect(near.map(({ word }) => word)).toEqual(['base64'])
  })

  test('works on a vocabulary restored from a word list', () => {
    const saved = new Vocabulary(['receive', 'ring'])
    expect(saved.near('recieve', 2)).toEqual([{ term: 0, word: 'receive', distance: 1 }])
  })
})
