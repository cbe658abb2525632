import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'

import { diffTexts, type DiffPiece, type DiffBlock } from '../../../../buckets/text/diff.ts'
import { sliceLines } from '../../../../buckets/text/merge-text.ts'
import { rounds } from '../../../support/rounds.ts'

const line = fc.constantFrom('', 'a', 'b', 'c d', 'the cat sat', 'the dog sat on a mat', 'x')
const text = fc.oneof(
  fc.array(line, { maxLength: 8 }).map((lines) => lines.join('\n')),
  fc.string({ unit: 'grapheme' }),
)

const joined = (blocks: readonly DiffBlock[], without: DiffPiece['kind']): string =>
  blocks
    .flatMap(({ pieces }) => pieces)
    .flatMap((piece) => (piece.kind === without ? [] : [piece.text]))
    .join('')

/** `[-gone-]{+new+}`, as git writes word differences. */
const formatDiff = (before: string, after: string): string =>
  diffTexts(before, after)
    .flatMap(({ pieces }) => pieces)
    .map((piece) =>
      piece.kind === 'gone'
        ? `[-${piece.text}-]`
        : piece.kind === 'new'
          ? `{+${piece.text}+}`
          : piece.text,
    )
    .join('')

describe('diffTexts', () => {
  test('preserves both texts, even when the budget runs out', async () => {
    await fc.assert(
      fc.property(text, text, fc.constantFrom(0, 1, 9, 500_000), (before, after, steps) => {
        const found = diffTexts(before, after, steps)
        expect(joined(found, 'new')).toBe(before)
        expect(joined(found, 'gone')).toBe(after)
        let [beforeAt, afterAt] = [0, 0]
        for (const block of found) {
          expect([block.before[0], block.after[0]]).toEqual([beforeAt, afterAt])
          ;[beforeAt, afterAt] = [block.before[1], block.after[1]]
          const alike = sliceLines(before, block.before) === sliceLines(after, block.after)
          expect(alike).toBe(!block.isChanged)
        }
      }),
      { numRuns: rounds(150, 500) },
    )
  })

  test('marks changed words rather than whole lines', () => {
    expect(formatDiff('One.\nThe quick fox jumps.\nTwo.', 'One.\nThe slow fox jumps.\nTwo.')).toBe(
      'One.\nThe [-quick-]{+slow+} fox jumps.\nTwo.',
    )
  })

  test('shows a rewritten sentence as one change', () => {
    expect(
      formatDiff('The cat of my aunt sat there.', 'The dogs from our village ran there.'),
    ).toBe('The [-cat of my aunt sat-]{+dogs from our village ran+} there.')
  })

  test('keeps changes to separate list items apart', () => {
    expect(formatDiff('- red\n- green\n', '- blue\n- yellow\n')).toBe(
      '- [-red-]{+blue+}\n- [-green-]{+yellow+}\n',
    )
  })
})
