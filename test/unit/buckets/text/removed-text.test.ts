/** Text that one author removed stays removed, whichever save is later. */

import * as fc from 'fast-check'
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

/** The merged text, and for each conflict a function that applies its hidden side. */
function listChoices(base: string, earlier: string, later: string) {
  const texts = { earlier, later }
  const { text, conflicts } = mergeText(base, earlier, later)
  const choices = conflicts.map((conflict) => {
    const [shown, hidden] = [conflict.shown, otherSide(conflict.shown)].map((side) => ({
      text: texts[side],
      range: conflict[side],
    }))
    const [from, to] = new ConflictPlacement(text).find(shown!, hidden)!
    return (current: string): string =>
      splitLines(current)
        .toSpliced(from, to - from, sliceLines(hidden!.text, hidden!.range))
        .join('')
  })
  return { text, choices }
}

/** The text after choosing the hidden side of each conflict on its own. */
function chooseHidden(base: string, earlier: string, later: string): string[] {
  const { text, choices } = listChoices(base, earlier, later)
  return choices.map((choose) => choose(text))
}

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

/** In both orders, readers see the deleting side, and one choice gives the other. */
function expectOneConflict(base: string, deleted: string, other: string): void {
  for (const { text } of mergeInBothOrders(base, deleted, other)) expect(text).toBe(deleted)
  expect(chooseHidden(base, deleted, other)).toEqual([other])
  expect(chooseHidden(base, other, deleted)).toEqual([other])
}

describe('removed words that the other side put elsewhere', () => {
  const link = 'Read [our notes](https://example.com/private) first.'
  const write = (line: string, end = ''): string =>
    embed([line, 'It rained.', end].filter(Boolean).join('\n\n'))

  describe.each([
    ['a new line', phone, 'Call Ana today.', 'Phone: 555-0100'],
    ['a footnote', phone, 'Call Ana[^1] today.', '[^1]: 555-0100'],
    ['a link definition', link, 'Read [our notes][1] first.', '[1]: https://example.com/private'],
    ['a sentence with the name', phone, 'Call us on 555-0100 today.', 'Your host will be Ana.'],
    ['a rewrite', phone, 'Any questions?', 'Our office answers 555-0100 from Monday to Friday.'],
    ['a quoted copy', phone, phone, `> ${phone}`],
  ])('in %s', (_name, line, rest, end) => {
    test.each([
      ['deleted', ''],
      ['replaced', 'Use the form.'],
    ])('are hidden if their line was %s', (_edit, replacement) => {
      expectOneConflict(write(line), write(replacement), write(rest, end))
    })
  })

  test('are hidden in an existing sentence', () => {
    const other = write('Call Ana tonight.', 'Ring us now on 555-0100.')
    expectOneConflict(write(phone, 'Ring us now.'), write('', 'Ring us now.'), other)
  })

  test.each([
    ['555-0100', ' '],
    ['555-0100', '\n\n'],
    ['AB12x', '\n\n'],
    ['ana@example.com', '\n\n'],
  ])('are hidden if a new sentence keeps only %s, after %j', (value, gap) => {
    const [first, last] = ['We start from the station.', 'Pack light boots.']
    expectOneConflict(
      write(`${first} Ask our guide on ${value} for a map. ${last}`),
      write(`${first} ${last}`),
      write(`${first} ${last}${gap}Anybody who gets lost should try ${value} and then wait.`),
    )
  })

  test('are new text if the deleting side still uses them', () => {
    const [base, other] = [write('Ana booked it.'), write('Ana booked.', 'Enjoy it.')]
    for (const { text } of mergeInBothOrders(base, write(''), other))
      expect(text).toBe(write('', 'Enjoy it.'))
  })
})

describe('a line that was deleted from a block', () => {
  const items = ['- Rye bread', '- Goat cheese', '- Plum jam']
  const list = items.join('\n')
  const table = '| Kind | Food |\n|---|---|\n| Rye | bread |\n| Goat | cheese |\n| Plum | jam |'
  const fence = (lines: string): string => `\`\`\`\n${lines}\n\`\`\``
  const code = fence('login(key)\nload()\nsave()')

  describe.each([
    ['reworded', items.map((item) => `${item} too`).join('\n')],
    ['numbered', items.map((item, at) => item.replace('-', `${at + 1}.`)).join('\n')],
    ['converted to a table', table],
  ])('that the other side moved and %s', (_name, block) => {
    test.each([0, 1, 2])('is restored at the new position, as line %i', (at) => {
      const base = embed(`${list}\n\nIt rained.`)
      const [one, other] = [base.replace(`${items[at]}\n`, ''), embed(`It rained.\n\n${block}`)]
      for (const { text, choices } of [
        listChoices(base, one, other),
        listChoices(base, other, one),
      ]) {
        expect(text).not.toContain(items[at]!.split(' ')[1])
        expect(choices.reduceRight((current, choose) => choose(current), text)).toBe(other)
      }
    })
  })

  test.each([
    ['a table without its header', list, table],
    ['a list that starts at 2', list, '1. Rye bread\n2. Goat cheese\n3. Plum jam'],
    ['items without their parent', list, `- Food\n${list.replaceAll('-', '  -')}`],
    ['an unmatched closing tag', list, `<details>\n\n${list}\n\n</details>`],
    ['an unmatched brace', code, fence('try {\nlogin(key)\nload()\nsave()\n} catch {}')],
    ['half of an indented block', code, fence('try:\n  login(key)\n  load()\n  save()\nexcept: 0')],
  ])('does not leave %s', (_name, base, other) => {
    expectOneConflict(embed(base), embed(base.replace(/.*(?:Rye|login).*\n/, '')), embed(other))
  })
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

  test('readers see each line that both kept once, and no other line of the base', async () => {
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
    await fc.assert(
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
      { numRuns: rounds(60, 5_000) },
    )
  })
})
