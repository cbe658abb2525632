import * as fc from 'fast-check'
import { describe, expect, test, vi } from 'vitest'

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

describe('vocabulary lookup by prefix', () => {
  test('returns exactly the longer words, including those added since the last lookup', async () => {
    await fc.assert(
      fc.property(words, (endings) => {
        const vocabulary = new Vocabulary()
        for (const ending of endings) {
          vocabulary.number(`re${ending}`)
          const prefix = `re${ending.charAt(0)}`
          expect(vocabulary.findByPrefix(prefix).map((term) => vocabulary.word(term))).toEqual(
            vocabulary.words.filter((word) => word.startsWith(prefix) && word !== prefix).sort(),
          )
        }
      }),
    )
  })

  test('does not scan the words that share only the first two letters', () => {
    const vocabulary = new Vocabulary(Array.from({ length: 1_000 }, (_, n) => `re${n}`))
    vocabulary.findByPrefix('re1')
    const reads = vi.spyOn(vocabulary, 'word')
    expect(vocabulary.findByPrefix('re42')).toHaveLength(10)
    expect(reads.mock.calls.length).toBeLessThan(30)
  })
})

describe('vocabulary lookup by stem', () => {
  test('stems words again only after a word is added', () => {
    const vocabulary = new Vocabulary(['walked', 'wall'])
    vocabulary.findByStems(['walk'], 'en', true)
    const reads = vi.spyOn(vocabulary, 'word')
    expect(vocabulary.findByStems(['walk'], 'en', true)).toEqual([0])
    expect(reads).not.toHaveBeenCalled()
    vocabulary.number('walking')
    expect(vocabulary.findByStems(['walk'], 'en', true)).toEqual([0, 2])
  })

  test('uses a spelling that was added since the last lookup', () => {
    const vocabulary = new Vocabulary(['chanterent'])
    expect(vocabulary.findByStems(['chant'], 'fr', true)).toEqual([])
    vocabulary.addSpelling(0, 'chantèrent')
    expect(vocabulary.findByStems(['chant'], 'fr', true)).toEqual([0])
  })

  test('does not reuse the result for another language or without the scan', () => {
    const vocabulary = new Vocabulary(['bacalah', 'dibaca'])
    expect(vocabulary.findByStems(['baca'], 'en', false)).toEqual([])
    expect(vocabulary.findByStems(['baca'], 'id', false)).toEqual([0])
    expect(vocabulary.findByStems(['baca'], 'id', true)).toEqual([0, 1])
  })
})

describe('fuzzy vocabulary lookup', () => {
  test('returns exactly the words within the edit distance', async () => {
    await fc.assert(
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
