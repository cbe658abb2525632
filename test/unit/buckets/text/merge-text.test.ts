import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'

import {
  diffTokens,
  mapRange,
  stepsMax,
  splitLines,
  splitWords,
  type Hunk,
} from '../../../../buckets/text/hunks.ts'
import { lineMap, sliceLines, mergeText } from '../../../../buckets/text/merge-text.ts'
import { findRegions } from '../../../../buckets/text/regions.ts'
import { seededRandom } from '../../../../src/testing/simulator/world/seeded-random.ts'
import { rounds, variants } from '../../../support/rounds.ts'

/** Few distinct lines, so that edits often overlap. */
const line = fc.constantFrom('', 'a', 'b', 'c d', 'the cat sat', 'the dog sat', 'x')
const text = fc
  .tuple(fc.array(line, { maxLength: 8 }), fc.boolean())
  .map(([lines, isEnded]) => lines.join('\n') + (isEnded && lines.length > 0 ? '\n' : ''))
const tokens = fc.array(fc.constantFrom('a', 'b', 'c', '\n'), { maxLength: 12 })

function replay(
  base: readonly string[],
  side: readonly string[],
  hunks: readonly Hunk[],
): string[] {
  const replayed: string[] = []
  let at = 0
  for (const hunk of hunks) {
    replayed.push(...base.slice(at, hunk.base[0]), ...side.slice(...hunk.side))
    at = hunk.base[1]
  }
  return [...replayed, ...base.slice(at)]
}

describe('splitting', () => {
  test('into lines or words is lossless for any text', async () => {
    await fc.assert(
      fc.property(fc.string({ unit: 'grapheme' }), text, (wild, tame) => {
        for (const some of [wild, tame, wild + '\n' + tame]) {
          expect(splitLines(some).join('')).toBe(some)
          expect(splitWords(some).join('')).toBe(some)
        }
      }),
    )
  })

  test('keeps accents and emoji intact, and splits CJK text by character', () => {
    expect(splitWords("l'été 👩‍💻 東京!")).toEqual(['l', "'", 'été', ' ', '👩‍💻', ' ', '東', '京', '!'])
  })
})

describe('diffTokens', () => {
  test('returns ordered, separate hunks that transform the base into the side', async () => {
    await fc.assert(
      fc.property(tokens, tokens, (base, side) => {
        const hunks = diffTokens(base, side, { steps: stepsMax })!
        expect(replay(base, side, hunks)).toEqual(side)
        for (const [index, hunk] of hunks.entries()) {
          const before = hunks[index - 1]
          if (before !== undefined) expect(before.base[1]).toBeLessThan(hunk.base[0])
        }
      }),
      { numRuns: rounds(100, 500) },
    )
  })

  test('returns undefined when the budget runs out', () => {
    const base = Array.from({ length: 40 }, (_, n) => `a${n % 3}`)
    const side = Array.from({ length: 40 }, (_, n) => `b${n % 3}`)
    const budget = { steps: 100 }
    expect(diffTokens(base, side, budget)).toBeUndefined()
    expect(budget.steps).toBe(0)
  })

  test('mapRange maps a base range to the side, expanding it to whole hunks', () => {
    const hunks: readonly Hunk[] = [
      { base: [1, 1], side: [1, 3] },
      { base: [4, 6], side: [6, 7] },
    ]
    expect(mapRange(hunks, [2, 3])).toEqual([4, 5])
    expect(mapRange(hunks, [5, 6])).toEqual([6, 7])
    expect(mapRange(hunks, [7, 9])).toEqual([8, 10])
    expect(mapRange(hunks, [0, 1])).toEqual([0, 3])
  })
})

describe('findRegions', () => {
  test('every token of each list is in exactly one region, in order', async () => {
    await fc.assert(
      fc.property(tokens, tokens, tokens, (base, earlier, later) => {
        const diff = (side: readonly string[]) => diffTokens(base, side, { steps: stepsMax })!
        const regions = findRegions(base.length, { earlier: diff(earlier), later: diff(later) })
        for (const [name, list] of Object.entries({ base, earlier, later })) {
          const ranges = regions.map((region) => region[name as 'base'])
          expect(ranges.flatMap((range) => list.slice(...range))).toEqual(list)
        }
      }),
      { numRuns: rounds(100, 500) },
    )
  })
})

describe('mergeText', () => {
  test('applies a one-sided or identical change without a conflict', async () => {
    await fc.assert(
      fc.property(text, text, (base, a) => {
        for (const merged of [
          mergeText(base, a, base),
          mergeText(base, base, a),
          mergeText(base, a, a),
        ]) {
          expect(merged).toEqual({ text: a, conflicts: [] })
        }
      }),
      { numRuns: rounds(100, 500) },
    )
  })

  test('finds conflicts in the same places, or the same clean result, with the sides swapped', async () => {
    await fc.assert(
      fc.property(text, text, text, (base, a, b) => {
        const [one, other] = [mergeText(base, a, b), mergeText(base, b, a)]
        // Adjacent conflicts are joined only if they show the same side, so their exact ranges depend on the order.
        for (const {
          base: [from, to],
        } of one.conflicts)
          expect(other.conflicts.some(({ base }) => base[0] <= to && from <= base[1])).toBe(true)
        if (one.conflicts.length === 0) expect(other).toEqual(one)
      }),
      {
        numRuns: rounds(150, 1_000),
        examples: [['the dog sat\nc d\n\nc d\nx', 'c d', 'c d\nb\nx\n\nx\nthe dog sat']],
      },
    )
  })

  test('merging the result once more with either side changes nothing', async () => {
    await fc.assert(
      fc.property(text, text, text, (base, a, b) => {
        const { text: merged } = mergeText(base, a, b)
        expect(mergeText(b, merged, b).text).toBe(merged)
        expect(mergeText(merged, merged, merged).text).toBe(merged)
      }),
    )
  })

  test('the ranges of a conflict name the lines of each side', async () => {
    await fc.assert(
      fc.property(text, text, text, (base, a, b) => {
        for (const conflict of mergeText(base, a, b).conflicts) {
          const [ours, theirs] = [sliceLines(a, conflict.earlier), sliceLines(b, conflict.later)]
          expect(ours).not.toBe(theirs)
          const [shown, other] = conflict.shown === 'later' ? [theirs, a] : [ours, b]
          // A moved line is left out if the other side deleted it.
          const isDeleted = (each: string) =>
            base.split('\n').includes(each) && !other.split('\n').includes(each)
          // The merge can drop blank lines at the start or end of a conflict.
          const lines = shown.trim()
          if (!lines.split('\n').some(isDeleted))
            expect(mergeText(base, a, b).text).toContain(lines)
        }
      }),
      {
        examples: [
          ['the dog sat', 'a', '\n'],
          ['x\n\nb', '', 'the cat sat\n\nb'],
        ],
      },
    )
  })

  test.each([
    ['edits far apart', '1\n2\n3\n', 'A\n2\n3\n', '1\n2\nB\n', 'A\n2\nB\n', 0],
    ['edits on adjacent lines', '1\n2\n3\n', 'A\n2\n3\n', '1\nB\n3\n', 'A\nB\n3\n', 0],
    [
      'an insertion below a changed line',
      '1\n2\n3\n',
      '1\n2\nA\n3\n',
      '1\nB\n3\n',
      '1\nB\nA\n3\n',
      0,
    ],
    [
      'an insertion right before a changed word',
      '- 1\n- 2\n',
      '- 1\n- A\n- 2\n',
      '- 1\n- B\n',
      '- 1\n- A\n- B\n',
      0,
    ],
    ['two insertions at one place', '1\n2\n', '1\nA\n2\n', '1\nB\n2\n', '1\nB\n2\n', 1],
    ['two appended lines', 'a\n', 'a\nb\n', 'a\nc\n', 'a\nc\n', 1],
    ['a removal and an edit of the same line', '1\n2\n3\n', '1\n3\n', '1\nB\n3\n', '1\nB\n3\n', 1],
    ['a removal right before a changed word', '1\n2\n3\n', '1\n3\n', '1\n2\nC\n', '1\nC\n', 0],
    [
      'a removal above an edited line',
      '1\n2\nThe 3\n',
      '1\nThe 3\n',
      '1\n2\nThe C\n',
      '1\nThe C\n',
      0,
    ],
    ['identical removals', '1\n2\n3\n', '1\n3\n', '1\n3\n', '1\n3\n', 0],
    ['edits to different words of a line', 'a b c d\n', 'A b c d\n', 'a b c D\n', 'A b c D\n', 0],
    ['edits to the same word', 'a b c d\n', 'a x c d\n', 'a y c d\n', 'a y c d\n', 1],
    ['a last line without a newline', 'a\nb', 'A\nb', 'a\nb\nc', 'A\nb\nc', 0],
    ['additions to an empty base', '', 'a\n', 'b\n', 'b\n', 1],
  ])('handles %s', (_which, base, earlier, later, expected, conflicts) => {
    const merged = mergeText(base, earlier, later)
    expect(merged.text).toBe(expected)
    expect(merged.conflicts).toHaveLength(conflicts)
  })

  test('reports a conflict instead of interleaving two rewritten sentences', () => {
    const base = 'The quick fox ran over the hill and then it slept in the sun.\n'
    const earlier = 'A slow dog ran under the bridge and then we walked home.\n'
    const later = 'The quick fox went over a mountain or maybe they hid from rain.\n'
    expect(mergeText(base, earlier, later)).toMatchObject({ text: later, conflicts: [{}] })
  })

  test('combines a moved paragraph with an edit to another', () => {
    const base = 'p one is here\n\np two is here\n\np three is here\n'
    const moved = 'p two is here\n\np one is here\n\np three is here\n'
    const edited = 'p one is here\n\np two is here\n\np three stays here\n'
    expect(mergeText(base, moved, edited)).toEqual({
      text: 'p two is here\n\np one is here\n\np three stays here\n',
      conflicts: [],
    })
  })
})

/** Generates a long post: half of the lines are blank, some repeat, and the rest are unique. */
function longText(seed: number, lines: number): string[] {
  const random = seededRandom(seed)
  return Array.from({ length: lines }, (_, n) => {
    const roll = random.uint32() % 10
    return roll < 5 ? '' : roll < 7 ? `- item ${random.uint32() % 20}` : `sentence ${n} of it`
  })
}

/** Change, remove and add lines, `perMille` of them. */
function edit(lines: readonly string[], seed: number, perMille: number): string[] {
  const random = seededRandom(seed)
  return lines.flatMap((line, n) => {
    if (random.uint32() % 1_000 >= perMille) return [line]
    const kind = random.uint32() % 3
    return kind === 0 ? [] : kind === 1 ? [`${seed} changed ${n}`] : [line, `${seed} new ${n}`]
  })
}

describe('6,000 half-blank lines, both sides changed', () => {
  const base = longText(1, 6_000)

  test.each([10, 100, 300])(
    'are compared within a tenth of the budget (%i of 1,000 lines changed on each side)',
    (perMille) => {
      const [earlier, later] = [edit(base, 2, perMille), edit(base, 3, perMille)]
      for (const side of [earlier, later]) {
        const budget = { steps: stepsMax }
        expect(diffTokens(base, side, budget)).toBeDefined()
        expect(stepsMax - budget.steps).toBeLessThan(stepsMax / 10)
      }
    },
  )

  test.each(variants(1, [100, 10, 300]))(
    'lose no change in a merge (%i of 1,000 lines changed on each side)',
    (perMille) => {
      const [earlier, later] = [edit(base, 2, perMille), edit(base, 3, perMille)]
      const merged = mergeText(base.join('\n'), earlier.join('\n'), later.join('\n'))
      const perSide = (text: string, seed: number): number =>
        text.split('\n').filter((line) => line.startsWith(`${seed} `)).length
      // Every change is shown, or is on the hidden side of a conflict.
      const hidden = merged.conflicts.flatMap((each) =>
        each.shown === 'later' ? earlier.slice(...each.earlier) : later.slice(...each.later),
      )
      const all = [merged.text, ...hidden].join('\n')
      expect(perSide(all, 2)).toBe(perSide(earlier.join('\n'), 2))
      expect(perSide(all, 3)).toBe(perSide(later.join('\n'), 3))
      expect(perSide(merged.text, 2)).toBeGreaterThan(perSide(earlier.join('\n'), 2) / 5)
    },
  )

  test('give one conflict and show the later side if both are fully rewritten', () => {
    const blankish = (mark: string): string =>
      Array.from({ length: 6_000 }, (_, n) => (n % 2 === 0 ? '' : `${mark}${n % 7}`)).join('\n')
    const [start, earlier, later] = [blankish('s'), blankish('e'), blankish('l')]
    const merged = mergeText(start, earlier, later)
    expect(merged.text).toBe(later)
    expect(merged.conflicts).toEqual([
      { base: [1, 6_000], earlier: [1, 6_000], later: [1, 6_000], shown: 'later' },
    ])
  })
})

test('lineMap finds the corresponding lines in an edited text', () => {
  expect(lineMap('a\nb\nc\n', 'new\na\nB\nc\n')?.([1, 2])).toEqual([2, 3])
  expect(lineMap('a\nb\nc\n', 'new\na\nB\nc\n')?.([2, 3])).toEqual([3, 4])
})

describe('a note that one side adds', () => {
  const base = 'One.\n\nTwo.\n\nThree.\n\nFour.\n'

  test.each([
    ['cites', `${base}\n[^a]: SECRET\n`, base.replace('One.', 'One.[^a]')],
    ['fences', base.replace('Three.', '<!-- SECRET -->\n\nThree.'), `\`\`\`\n${base}\`\`\`\n`],
  ])('conflicts with an edit that %s it', (_, noted, edited) => {
    for (const merged of [mergeText(base, noted, edited), mergeText(base, edited, noted)]) {
      expect(merged.text).toBe(edited)
      expect(merged.conflicts).toHaveLength(1)
    }
  })

  test('conflicts without undoing the deletions of either side', () => {
    const noted = `${base.replace('Two.\n\n', '')}\n[^a]: SECRET\n`
    const long = (text: string) => text.replace('Three.', 'Three.\n\nMid.\n\nGone.\n\nMore.')
    const cited = long(base).replace('Gone.\n\n', '').replace('Three.', 'Three.[^a]')
    expect(mergeText(long(base), long(noted), cited).text).toBe(cited.replace('Two.\n\n', ''))
  })

  test('merges with other edits, and with the citation of a note that both have seen', () => {
    const noted = `${base}\n[^a]: Source.\n`
    const add = (body: string) => body.replace('Three.', '<!-- SECRET -->\n\nThree.')
    const cited = noted.replace('One.', 'One.[^a]')
    expect(mergeText(noted, add(noted), cited)).toEqual({ text: add(cited), conflicts: [] })
  })
})
