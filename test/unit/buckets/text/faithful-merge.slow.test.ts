import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'

import { mergeKeepingBoth } from '../../../../buckets/text/merge-both.ts'
import { mergeText, sliceLines } from '../../../../buckets/text/merge-text.ts'
import { generatePair } from '../../../../src/testing/simulator/model/merge-oracle/edits.ts'
import {
  classify,
  isAmbiguous,
} from '../../../../src/testing/simulator/model/merge-oracle/oracle.ts'
import { rounds } from '../../../support/rounds.ts'

describe('generated edits', () => {
  /** Pairs that exercise rare rules: repeated headings, and unchanged lines with a doubtful match. */
  const rareSeeds = [
    12_880, 17_293, 102_863, 105_244, 111_094, 115_342, 133_224, 136_198, 144_387, 303_174, 305_132,
    307_844,
  ]
  const pairs = [...Array(400).keys(), ...rareSeeds]
    .map((seed) => generatePair(seed))
    .filter((pair) => !isAmbiguous(pair))

  test('never merge wrongly, and mostly without a conflict', () => {
    const verdicts = pairs.map((pair) => {
      const { text, conflicts } = mergeText(...pair.texts)
      return classify(pair, conflicts.length === 0 ? text : undefined)
    })
    expect(pairs.filter((_, at) => verdicts[at] === 'wrong').map(({ texts }) => texts)).toEqual([])
    expect(verdicts.filter((verdict) => verdict === 'correct').length).toBeGreaterThan(
      0.6 * pairs.length,
    )
  })

  test('show last-write-wins to be wrong', () => {
    const wrong = pairs.slice(0, 50).filter((pair) => classify(pair, pair.texts[2]) === 'wrong')
    expect(wrong.length).toBeGreaterThan(44)
  })
})

test('a new word is in the merged text or a conflict, and in a merged working copy exactly once', async () => {
  const part = fc.constantFrom(
    'cat',
    'the',
    'dog sat',
    'Oslo',
    '12',
    'end.',
    '\n',
    '\n',
    '\n\n',
    '\n-',
    '雨。',
  )
  const splices = fc.array(fc.tuple(fc.nat(20), fc.nat(4), fc.nat(20), fc.boolean()), {
    minLength: 1,
    maxLength: 3,
  })
  await fc.assert(
    fc.property(
      fc.array(part, { maxLength: 24, size: 'max' }),
      splices,
      splices,
      (parts, first, second) => {
        const join = (list: readonly string[]): string => list.join(' ').replace(/ *\n */g, '\n')
        const [earlier = '', later = ''] = [first, second].map((list, side) => {
          const edited: string[] = [...parts]
          for (const [step, [from, length, to, isMove]] of list.entries()) {
            const removed = edited.splice(from, length)
            edited.splice(to, 0, ...(isMove ? removed : [`new${side}${step}`]))
          }
          return join(edited)
        })
        const { text, conflicts } = mergeText(join(parts), earlier, later)
        const reported = conflicts.map(
          (each) => sliceLines(earlier, each.earlier) + sliceLines(later, each.later),
        )
        const combined = mergeKeepingBoth(join(parts), earlier, later).text
        for (const word of `${earlier} ${later}`.match(/new\d\d/g) ?? []) {
          expect(text + reported.join('')).toContain(word)
          expect(text.split(word).length).toBeLessThanOrEqual(2)
          expect(combined.split(word)).toHaveLength(2)
        }
      },
    ),
    { numRuns: rounds(120, 500) },
  )
})
