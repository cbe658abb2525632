/** A snapshot or private draft can have text in common with the working copy that their merge base lacks. */

import * as fc from 'fast-check'
import { expect, test } from 'vitest'

import { mergeTexts } from '../../../src/store/working-copies/overlaps/merge-texts.ts'
import { rounds } from '../../support/rounds.ts'

function merge(base: string, ours: string, theirs: string) {
  const side = (body: string) => ({
    changes: { title: '', body },
    writers: [],
    base: { heads: [] },
    version: '',
  })
  const { texts, overlaps } = mergeTexts(side(base).changes, side(ours), side(theirs))
  return { text: texts.body, hasOverlap: overlaps.length > 0 }
}

test.each([
  ['', 'Figs are red.\n\nCorn is sweet. Dill too.', 'Figs are green.\n\nCorn is sweet.'],
  ['', 'Alpha.\n\nBeta.\n\nGamma. One.', 'First.\n\nBeta.\n\nGamma.'],
  ['It ends.', 'It ends. Figs are red. Dill too.', 'It ends. Figs are green.'],
  ['We all saw', 'We all saw three red figs today', 'We all saw three green figs'],
])('%j with two versions of one insertion, %j and %j, is an overlap', (base, one, other) => {
  expect(merge(base, one, other).hasOverlap).toBe(true)
  expect(merge(base, other, one).hasOverlap).toBe(true)
})

test('two insertions at one position are both kept and reported, as between saves', () => {
  const [ours, theirs] = ['The tide is low at noon.', 'The ferry is late again today.']
  expect(merge('Boats\n', `Boats\n${ours}\n`, `Boats\n${theirs}\n`)).toEqual({
    text: `Boats\n${ours}\n${theirs}\n`,
    hasOverlap: true,
  })
})

test('a merge that repeats a shared insertion of three or more words reports an overlap', async () => {
  const sentence = fc.tuple(
    fc.integer({ min: 3, max: 8 }),
    fc.constantFrom(' ', '. ', '.\n', '.\n\n'),
  )
  const passage = (minLength: number) => fc.array(sentence, { minLength, maxLength: 4 })
  const passages = fc.tuple(passage(0), passage(1), passage(1))
  await fc.assert(
    fc.property(passages, fc.nat(), (shapes, position) => {
      let count = 0
      const [base = '', shared = '', later = ''] = shapes.map((shape) =>
        shape
          .map(([length, end]) => Array.from({ length }, () => `W${count++}x`).join(' ') + end)
          .join(''),
      )
      const words = shared.match(/\w+/g)!
      const edited = shared.replace(words[position % words.length]!, 'Edited')
      const { text, hasOverlap } = merge(base, base + shared + later, base + edited)
      const merged = text.match(/\w+/g)!
      expect(hasOverlap || new Set(merged).size === merged.length, text).toBe(true)
    }),
    { seed: 1, numRuns: rounds(80, 300) },
  )
})
