/** Text that one author removed stays removed, whichever save is later. */

import fc from 'fast-check'
import { describe, expect, test } from 'vitest'

import { ConflictPlacement } from '../../../../buckets/text/conflict-placement.ts'
import { splitLines } from '../../../../buckets/text/hunks.ts'
import { mergeText, sliceLines } from '../../../../buckets/text/merge-text.ts'
import { otherSide } from '../../../../buckets/text/regions.ts'
import { rounds } from '../../../support/rounds.ts'

const mergeInBothOrders = (base: string, one: string, other: string) => [
  mergeText(base, one, other),
  mergeText(base, other, one),
]
const embed = (text: string): string =>
  ['Welcome.', text, 'Goodbye.\n'].filter(Boolean).join('\n\n')
const phone = 'Call Ana on 555-0100 today.'

describe('a deletion and a new line beside it', () => {
  test.each([
    ['a paragraph below', phone, '', `${phone}\n\nBring food.`, 'Bring food.'],
    ['a paragraph above', phone, '', `Bring food.\n\n${phone}`, 'Bring food.'],
    ['a section', '## Old\n\nGone.', '', '## Old\n\nGone.\n\n## New\n\nHere.', '## New\n\nHere.'],
    ['an item', '- tea\n- gin', '- tea', '- tea\n- gin\n- milk', '- tea\n- milk'],
    ['a row', '|A|\n|-|\n|gin|', '|A|\n|-|', '|A|\n|-|\n|gin|\n|tea|', '|A|\n|-|\n|tea|'],
  ])('merge cleanly for %s', (_name, base, one, other, text) => {
    for (const merged of mergeInBothOrders(embed(base), embed(one), embed(other)))
      expect(merged).toEqual({ text: embed(text), conflicts: [] })
  })

  // Brackets enclose the deletion, and braces the insertion.
  test.each([
    ['an item of a deleted list', '- tea[\n\nNever bring:\n\n- gin]{\n- rum}'],
    ['a child of a deleted item', '- tea[\n- gin]{\n  - with ice}\n- milk'],
    ['text below a deleted heading', 'Yes.[\n\n## Rumours]{\n\nWe close.}'],
    ['text below an underlined heading', 'Yes.[\n\nRumours\n---]{\n\nWe close.}'],
    ['text below a bold line', 'Yes.[\n\n**Rumours**]{\n\nWe close.}'],
    ['text below a lead-in', 'Yes.[\n\nThis is false:]{\n\nWe close.}'],
    ['a quote below its source', 'Ana spoke.[\n\nBen disagreed.]{\n\n> We close.}'],
    ['a heading for deleted text', 'Yes.{\n\n## Rumours}[\n\nWe close.]'],
    ['a line of code', '```\nls[\ncd tmp]{\nrm old}\npwd\n```'],
    ['code after a blank line', '```\nls[\n\ncd tmp]{\n\nrm old}\n```'],
    ['the rest of a sentence', 'Yes.\n[We never  \n]{sell gin  \n}Thanks.'],
    ['a repetition of the deleted line', `Yes.[\n\n${phone}]{\n\nAgain, ${phone}}`],
  ])('conflict for %s', (_name, marked) => {
    const omit = (pattern: RegExp): string =>
      embed(marked.replace(pattern, '').replace(/[[\]{}]/g, ''))
    const deleted = omit(/\[.*\]|\{.*\}/gs)
    for (const merged of mergeInBothOrders(omit(/\{.*\}/s), deleted, omit(/$/)))
      expect(merged).toMatchObject({ text: deleted, conflicts: [{}] })
  })
})

test.each([
  ['a deletion to a rewording', phone, '', phone.replace('today', 'tonight')],
  ['a replacement to a rewording', phone, 'Use the form.', phone.replace('today', 'tonight')],
  ['a cut phrase to a rewording', phone, 'Call Ana today.', phone.replace('on', 'at')],
  [
    'a deleted sentence to a new one',
    `Hello there. ${phone}`,
    'Hello there.',
    `Hello there. ${phone} Be brief.`,
  ],
  ['a rewording to a split', '| rye | 100 |', '| rye | 150 |', '| rye | |\n| | 100 |'],
])('a conflict prefers %s', (_name, base, one, other) => {
  for (const merged of mergeInBothOrders(embed(base), embed(one), embed(other)))
    expect(merged).toMatchObject({ text: embed(one), conflicts: [{}] })
})

test('a paragraph disappears if each side deleted one of its two sentences', () => {
  for (const merged of mergeInBothOrders(
    embed(`${phone} Be brief.`),
    embed(phone),
    embed('Be brief.'),
  ))
    expect(merged).toEqual({ text: embed(''), conflicts: [] })
})

describe('a sentence that ends like an abbreviation', () => {
  const [short, first, second] = [
    'We met in Graz.',
    'It rained all day.',
    'Nobody came to the show.',
  ]

  test('is not repeated if both sides insert it at different positions', () => {
    const [one, other] = [`${short} ${first} ${second}`, `${first} ${short} ${second}`]
    expect(mergeText(`${first} ${second}`, one, other)).toMatchObject({
      text: other,
      conflicts: [{}],
    })
  })

  test('stays before a sentence that was added to the paragraph that it joined', () => {
    const rest = `${first} ${second}`
    for (const { text } of mergeInBothOrders(
      `${short}\n\n${rest}`,
      `${short} ${rest}`,
      `${short}\n\nWhy go there? ${rest}`,
    ))
      expect(text).toMatch(/^We met/)
  })
})

describe('if both sides removed lines', () => {
  /** Each letter is a line, and a capital is a rewording of it. */
  const writeLine = (letter: string): string =>
    `Line_ one_ ${letter < 'a' ? 'new' : 'old'}_ two_ end_.`.replaceAll('_', letter.toLowerCase())
  const layouts = {
    prose: (lines: string[]) => lines.join('\n\n'),
    list: (lines: string[]) => lines.map((line, at) => `${at + 1}. ${line}`).join('\n'),
    table: (lines: string[]) => ['Name', '---', ...lines].map((line) => `| ${line} |`).join('\n'),
    code: (lines: string[]) => ['```', ...lines, '```'].join('\n'),
  }
  const write = (layout: keyof typeof layouts, letters: string): string =>
    embed(layouts[layout](letters.split('').map(writeLine)))

  /** The text after choosing the hidden side of each conflict on its own. */
  function chooseHidden(base: string, earlier: string, later: string): string[] {
    const texts = { earlier, later }
    const { text, conflicts } = mergeText(base, earlier, later)
    return conflicts.map((conflict) => {
      const [shown, hidden] = [conflict.shown, otherSide(conflict.shown)].map((side) => ({
        text: texts[side],
        range: conflict[side],
      }))
      const [from, to] = new ConflictPlacement(text).find(shown!, hidden)!
      return splitLines(text)
        .toSpliced(from, to - from, sliceLines(hidden!.text, hidden!.range))
        .join('')
    })
  }

  describe.each(['prose', 'table', 'code'] as const)('of %s', (layout) => {
    test.each([
      ['overlapping replacements', 'abc', 'xc', 'ay', 'y', ['xc']],
      ['deletions of lines that the other reworded', 'abcd', 'aBd', 'aCd', 'ad', ['aBd', 'aCd']],
    ])('%s show neither, and can be resolved', (_name, base, one, other, shown, choices) => {
      const texts = [write(layout, base), write(layout, one), write(layout, other)] as const
      expect(mergeText(...texts).text).toBe(write(layout, shown))
      expect(chooseHidden(...texts)).toEqual(choices.map((each) => write(layout, each)))
    })
  })

  test('neither of two similar sections is shown', () => {
    const [one, other] = ['## The piano in Brno\n- tune it', '## The piano in Lima\n- sell that']
    for (const { text } of mergeInBothOrders(embed(`${one}\n\n${other}`), embed(one), embed(other)))
      expect(text).toBe(embed(''))
  })

  test('a new item is hidden with its deleted lead-in', () => {
    const long = 'This long paragraph has many more words than the list below it.'
    const [base, one, other] = [
      `${long}\n\nShared.\n\nNever bring:\n\n- gin`,
      long,
      'Never bring:\n\n- gin\n- rum',
    ]
    for (const { text, conflicts } of mergeInBothOrders(embed(base), embed(one), embed(other))) {
      expect(text).toBe(embed(''))
      expect(conflicts).not.toEqual([])
    }
  })

  test('readers see each line that both kept once, and no other line of the base', () => {
    const base = 'abcdef'
    const edits = (added: string) =>
      fc
        .array(
          fc.tuple(fc.nat(5), fc.nat(2), fc.nat(5), fc.constantFrom('delete', 'replace', 'move')),
          { minLength: 1, maxLength: 3 },
        )
        .map((steps) => {
          const letters = base.split('')
          for (const [step, [from, count, to, kind]] of steps.entries()) {
            const cut = letters.splice(from, count, ...(kind === 'replace' ? [added[step]!] : []))
            if (kind === 'move') letters.splice(to, 0, ...cut)
          }
          return letters.join('')
        })
    fc.assert(
      fc.property(
        fc.constantFrom('prose', 'list', 'table', 'code'),
        edits('pqr'),
        edits('xyz'),
        (layout, one, other) => {
          const { text } = mergeText(write(layout, base), write(layout, one), write(layout, other))
          const kept = base.split('').filter((each) => one.includes(each) && other.includes(each))
          expect(text.match(/(?<=Line)[a-f]/g)?.sort() ?? []).toEqual(kept)
        },
      ),
      { numRuns: rounds(150, 5_000) },
    )
  })
})
