/** What readers see while two edits of hard-wrapped prose conflict. */

import * as fc from 'fast-check'
import { expect, test } from 'vitest'

import { mergeKeepingBoth } from '../../../../buckets/text/merge-both.ts'
import { mergeText, sliceLines } from '../../../../buckets/text/merge-text.ts'
import { unwrap, wrap } from '../../../../src/testing/simulator/model/merge-oracle/documents.ts'
import { generatePair } from '../../../../src/testing/simulator/model/merge-oracle/edits.ts'
import { rounds } from '../../../support/rounds.ts'

const vocabulary =
  'the a is not open closed safe wise bridge ferry river road to in at of our old new long late today crosses leaves carries north south market harbour winter'
const word = fc.constantFrom(...vocabulary.split(' '))
const words = fc.array(word, { minLength: 4, maxLength: 14 })
const width = fc.integer({ min: 26, max: 80 })
const options = { numRuns: rounds(20, 600) }

/** Paragraphs of sentences of words. Each sentence starts with a name that identifies it. */
type Essay = readonly (readonly (readonly string[])[])[]
const createName = (...at: number[]): string =>
  `Item${String.fromCharCode(...at.map((each) => 97 + each))}`
const essay = fc
  .array(fc.array(words, { minLength: 1, maxLength: 4 }), {
    minLength: 2,
    maxLength: 20,
    size: 'max',
  })
  .map((all): Essay =>
    all.map((sentences, p) => sentences.map((each, s) => [createName(p, s), ...each])),
  )

const write = (all: Essay, columns: number): string =>
  wrap(
    `${all.map((sentences) => sentences.map((each) => `${each.join(' ')}.`).join(' ')).join('\n\n')}\n`,
    columns,
  )
const listSentences = (text: string): string[] =>
  unwrap(text)
    .trim()
    .split(/(?<=\.)\s+/)

function reword(all: Essay, paragraph: number, at: number, next: readonly string[]): Essay {
  const sentences = all[paragraph]!
  const sentence = sentences[at % sentences.length]!
  const edited = sentence.toSpliced(1 + (at % (sentence.length - 1)), 1, ...next)
  return all.with(paragraph, sentences.with(at % sentences.length, edited))
}

test('a conflict across a line break shows one whole sentence', () => {
  const [one, other] = ['it is not\nwise to swim', 'it is\npleasant to swim']
  expect(mergeText('it is\nsafe to swim', one, other).text).toBe(other)
  expect(mergeText('it is\nsafe to swim', other, one).text).toBe(one)
})

test.each([
  ['We asked Prof. Smith today.', 'We asked Capt. Smith today.', 'We asked Prof. Jones today.'],
  ['insure the old piano', 'insure the damp lantern', 'clean the old piano'],
])('neither a save nor the editor silently combines two rewordings of "%s"', (...texts) => {
  expect(mergeText(...texts).conflicts).toHaveLength(1)
  expect(mergeKeepingBoth(...texts).hasOverlap).toBe(true)
})

test.each([
  ['雪是白的\n', '雪也是白的\n', '天很蓝\n'],
  ['Grass is green.\n\nSnow is white.\n', 'Grass is green.\nso\nSnow is white.\n', 'or grey\n'],
])('the editor repeats no text if a line is appended while %j is edited', (base, ours, line) => {
  expect(mergeKeepingBoth(base, ours, base + line).text).toBe(ours + line)
})

test('the editor restores only the deleted line that the other side has edited', () => {
  const base = 'Snow is white and\nvery cold\nin winter\n'
  const ours = 'A new opening with many other words that is\nvery cold\n'
  expect(mergeKeepingBoth(base, ours, base.replace('winter', 'winter months'))).toEqual({
    text: `${ours}in winter months\n`,
    hasOverlap: true,
  })
})

test('a conflict shows each sentence once, as one side wrote it', async () => {
  await fc.assert(
    fc.property(
      essay,
      fc.nat(99),
      words,
      fc.tuple(width, width, width),
      (base, at, added, widths) => {
        const sides = [reword(base, 0, at, ['this', ...added]), reword(base, 0, at, ['that'])]
        const [old = '', one = '', other = ''] = [base, ...sides].map((each, index) =>
          write(each, widths[index]!),
        )
        for (const [earlier, later] of [
          [one, other],
          [other, one],
        ] as const) {
          const { text, conflicts } = mergeText(old, earlier, later)
          expect(conflicts).not.toEqual([])
          expect(listSentences(text)).toEqual(listSentences(later))
          for (const conflict of conflicts)
            expect(text).toContain(sliceLines(later, conflict.later))
        }
      },
    ),
    options,
  )
})

test('edits of different sentences merge, however their paragraph is rewrapped', async () => {
  await fc.assert(
    fc.property(essay, fc.nat(99), fc.tuple(width, width, width), (base, at, widths) => {
      fc.pre(base[0]!.length > 1)
      const [one, other] = [reword(base, 0, at, ['this']), reword(base, 0, at + 1, ['that'])]
      const { text, conflicts } = mergeText(
        write(base, widths[0]),
        write(one, widths[1]),
        write(other, widths[2]),
      )
      expect(conflicts).toEqual([])
      expect(unwrap(text)).toBe(unwrap(write(reword(one, 0, at + 1, ['that']), 80)))
    }),
    options,
  )
})

test('any edit of the body merges cleanly with an edit of the heading above it', async () => {
  await fc.assert(
    fc.property(fc.nat(), (seed) => {
      const [base, edited] = generatePair(seed).texts
      const [old, renamed] = ['# Harbour notes\n\n', '# Harbour diary\n\n']
      expect(mergeText(old + base, old + edited, renamed + base)).toEqual({
        text: renamed + edited,
        conflicts: [],
      })
    }),
    options,
  )
})

test('a conflict hides no edit of another paragraph', async () => {
  await fc.assert(
    fc.property(
      essay,
      fc.nat(99),
      fc.nat(99),
      word,
      width,
      (base, at, elsewhere, next, columns) => {
        const unrelated = reword(base, 1 + (elsewhere % (base.length - 1)), elsewhere, [next])
        const [earlier, later] = [reword(unrelated, 0, at, ['this']), reword(base, 0, at, ['that'])]
        const { text } = mergeText(
          write(base, columns),
          write(earlier, columns),
          write(later, columns),
        )
        expect(unwrap(text)).toBe(unwrap(write(reword(unrelated, 0, at, ['that']), columns)))
      },
    ),
    options,
  )
})

test('an edit within a deleted section conflicts only in its own paragraph', () => {
  const base = 'Hello.\n\nWe left early.\n\nIt rained all day.\n\nNobody came.\n\nGoodbye.\n'
  expect(
    mergeText(base, 'Hello.\n\nGoodbye.\n', base.replace('all day', 'all week')),
  ).toMatchObject({
    text: 'Hello.\n\nGoodbye.\n',
    conflicts: [{ shown: 'earlier', later: [4, 6] }],
  })
})

test.each([
  [
    'a removed fence',
    'Run:\n\n```\nls\n```\n\nStop.',
    'Run:\n\nls\n\nStop.',
    'Run:\n\n```sh\nls\n```\n\nStop.',
  ],
  ['another kind of fence', '```\nls\n```', '~~~\nls\n~~~', '```sh\nls\n```'],
  [
    'emphasis',
    'We left early.\nIt rained.',
    '**We left early.\nIt rained.**',
    'They left early.\nIt rained.',
  ],
  [
    'a wrapped heading',
    'How we crossed the sea',
    '## How we crossed the sea',
    'How we crossed\nthe sea',
  ],
])('a conflict shows all or none of %s', (_name, base, one, other) => {
  expect(mergeText(base, one, other)).toMatchObject({ text: other, conflicts: [{}] })
  expect(mergeText(base, other, one)).toMatchObject({ text: one, conflicts: [{}] })
})
