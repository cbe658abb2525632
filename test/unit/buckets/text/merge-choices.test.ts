import fc from 'fast-check'
import { expect, test } from 'vitest'

import { mergeChoices } from '../../../../buckets/text/merge-choices.ts'
import { rounds } from '../../../support/rounds.ts'

const sentences = [
  ['The ferry leaves the north pier at WORD every morning.', 'dawn', 'noon', 'nine'],
  ['A return ticket costs WORD euros for adults.', '14', '12', '18'],
  ['Call the WORD on 555 0142 if you lose anything.', 'purser', 'office', 'captain'],
  ['Bicycles travel on the WORD deck without charge.', 'lower', 'upper', 'open'],
  ['Crossings are cancelled when WORD closes our harbour.', 'fog', 'ice', 'wind'],
  ['Hot WORD is served until we reach the island.', 'soup', 'coffee', 'food'],
] as const

const layouts = {
  paragraph: (all: string[]) => all.join(' '),
  'list item': (all: string[]) => `- ${all.join(' ')}\n`,
  'wrapped paragraph': (all: string[]) => all.join(' ').replace(/(.{1,44})(?: |$)/g, '$1\n'),
}

const sides = ['earlier', 'later'] as const
const edit = fc.record({
  by: fc.constantFrom(...sides),
  action: fc.constantFrom('keep', 'reword', 'delete'),
})

test.each(Object.entries(layouts))(
  'either choice in a %s keeps every edit of the sentences that do not collide',
  (_, format) => {
    const order = fc.shuffledSubarray([...sentences], { minLength: 3 })
    const edits = fc.array(edit, { minLength: sentences.length, maxLength: sentences.length })
    const law = fc.property(order, edits, fc.nat(), (chosen, all, index) => {
      const write = (authors: readonly string[], disputed: 1 | 2 | 3) =>
        format(
          chosen.flatMap((words, at) => {
            if (at === index % chosen.length) return words[0].replace('WORD', words[disputed])
            const { by, action } = all[at]!
            if (authors.includes(by) && action === 'delete') return []
            return words[0].replace(
              'WORD',
              words[authors.includes(by) && action === 'reword' ? 2 : 1],
            )
          }),
        )
      const versions = {
        base: write([], 1),
        earlier: write(['earlier'], 2),
        later: write(['later'], 3),
      }
      const { earlier, later } = mergeChoices(versions)
      const unwrap = (text: string) => text.replace(/\n(?=\S)/g, ' ')
      expect([earlier, later].map(unwrap)).toEqual([write(sides, 2), write(sides, 3)].map(unwrap))
    })
    fc.assert(law, { numRuns: rounds(100, 5_000) })
  },
)

test.each([
  ['a deleted paragraph', 'It costs 5 today. Call us.', '', 'It costs 6 today. Call us.'],
  ['a table row', '| Rye | 5 | fresh |', '| Rye | 6 | stale |', '| Rye | 7 | fresh |'],
  [
    'edits that merge',
    'It costs 5. We open at six.',
    'It costs 6. We open at six.',
    'It costs 5. We open at ten.',
  ],
  [
    'a move',
    'Rye costs 5 today. We open at six.\n\nPark behind the mill.\n\nCards are welcome.',
    'Park behind the mill.\n\nCards are welcome.\n\nRye costs 6 today. We open at six.',
    'Rye costs 7 today. We open at ten.\n\nPark behind the mill.\n\nCards are welcome.',
  ],
])('the choices for %s are the whole sides', (_, base, earlier, later) => {
  expect(mergeChoices({ base, earlier, later })).toEqual({ earlier, later })
})
