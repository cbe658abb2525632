/** A form that displayed an autosave has text in common with the working copy that their merge base lacks. */

import fc from 'fast-check'
import { expect, test } from 'vitest'

import { mergeKeepingBoth } from '../../../../buckets/text/merge-both.ts'

test.each([
  ['', 'Figs are red.\n\nCorn is sweet. Dill too.', 'Figs are green.\n\nCorn is sweet.'],
  ['', 'Alpha.\n\nBeta.\n\nGamma. One.', 'First.\n\nBeta.\n\nGamma.'],
  ['It ends.', 'It ends. Figs are red. Dill too.', 'It ends. Figs are green.'],
  ['We all saw', 'We all saw three red figs today', 'We all saw three green figs'],
])('%j with two versions of one insertion, %j and %j, is an overlap', (base, one, other) => {
  expect(mergeKeepingBoth(base, one, other).hasOverlap).toBe(true)
  expect(mergeKeepingBoth(base, other, one).hasOverlap).toBe(true)
})

test('unrelated insertions with a few common words merge cleanly', () => {
  const [ours, theirs] = ['The tide is low at noon.', 'The ferry is late again today.']
  expect(mergeKeepingBoth('Boats\n', `Boats\n${ours}\n`, `Boats\n${theirs}\n`)).toEqual({
    text: `Boats\n${ours}\n${theirs}\n`,
    hasOverlap: false,
  })
})

test('a merge that repeats a shared insertion of three or more words reports an overlap', () => {
  const sentence = fc.tuple(
    fc.integer({ min: 3, max: 8 }),
    fc.constantFrom(' ', '. ', '.\n', '.\n\n'),
  )
  const passage = (minLength: number) => fc.array(sentence, { minLength, maxLength: 4 })
  const passages = fc.tuple(passage(0), passage(1), passage(1))
  fc.assert(
    fc.property(passages, fc.nat(), (shapes, position) => {
      let count = 0
      const [base = '', shared = '', later = ''] = shapes.map((shape) =>
        shape
          .map(([length, end]) => Array.from({ length }, () => `W${count++}x`).join(' ') + end)
          .join(''),
      )
      const words = shared.match(/\w+/g)!
      const edited = shared.replace(words[position % words.length]!, 'Edited')
      const { text, hasOverlap } = mergeKeepingBoth(base, base + shared + later, base + edited)
      const merged = text.match(/\w+/g)!
      expect(hasOverlap || new Set(merged).size === merged.length, text).toBe(true)
    }),
    { seed: 1, numRuns: 300 },
  )
})
