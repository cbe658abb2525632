import * as fc from 'fast-check'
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
  async (_, format) => {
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
    await fc.assert(law, { numRuns: rounds(25, 5_000) })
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

/** `{base|earlier|later}` collides, and `[old|new]` is an edit by one side. */
test.each([
  'The ferry leaves[| from the north pier] at 9. A ticket costs {$30|$35|$40}.',
  'We open at [8|7]. A ticket costs {$30|$35|$40}.',
  'We sail to [Oslo|Bergen]. It costs {$30|$35|$40}.',
  'We sail to {Oslo|Rome|Bern}. It costs [$30|$35].',
  'A ticket costs {30|35|40} euros. [12|8] seats are left.',
  'It costs {5|6|7}. We open at [six|ten].',
  'It costs {5|6|7}.[ We open at six.|]',
  'It costs {5|6|7}.[| We open at six.]',
  '[We open at 8. |]A ticket costs {$30|$35|$40}.',
  'A ticket costs {$30|$35|$40}.[| 12 seats are left.]',
  '[Soup is served all day. |]{12|8|9} seats are left.',
  '- Take plan [B|C]. It costs {5|6|7}. Ask for [Ann|Bob]. She knows.',
  'Tickets cost {100|150|200} euros… Dogs are [welcome|banned].',
  'Tickets cost {100|150|200} euros. iPhones are [welcome|banned].',
  'Tickets cost {100|150|200} euros.[^1] Dogs are [welcome|banned].',
  'It costs {5|6|7} euros [at the pier.](https://example.com/pier) Dogs are [welcome|banned].',
  'Sie sagte: „Es kostet {100|150|200} Euro.“ Hunde sind [erlaubt|verboten].',
  '> We open at [8|7].\n> A ticket for the ferry costs {$30|$35|$40}.',
])('either choice keeps the edit of a neighbouring sentence in "%s"', (pattern) => {
  const write = (disputed: number, isEdited: boolean): string =>
    pattern
      .replace(/\{(.*?)\}/g, (_, all: string) => all.split('|')[disputed]!)
      .replace(/\[([^[\]]*)\|(.*?)\]/g, isEdited ? '$2' : '$1')
  for (const editor of sides) {
    const versions = {
      base: write(0, false),
      earlier: write(1, editor === 'earlier'),
      later: write(2, editor === 'later'),
    }
    expect(mergeChoices(versions)).toEqual({ earlier: write(1, true), later: write(2, true) })
  }
})

test('either choice keeps the edits that the two authors made on each side of "at 9."', () => {
  const write = (price: number, hour: number, verb: string): string =>
    `A ticket costs ${price} euros. We open at ${hour}. ${verb} a coat.`
  const choices = mergeChoices({
    base: write(100, 9, 'Bring'),
    earlier: write(150, 10, 'Bring'),
    later: write(200, 9, 'Please bring'),
  })
  expect(choices).toEqual({
    earlier: write(150, 10, 'Please bring'),
    later: write(200, 10, 'Please bring'),
  })
})

test.each([
  ['Wir fahren am 3. März ab.', 'Wir fahren am 4. März ab.', 'Wir fahren am 3. April ab.'],
  ['Wir fahren am 3. März ab.', 'Wir fahren am 4. April ab.', 'Wir fahren am 5. März ab.'],
  ['Wir fahren am 3. März ab.', 'Wir fahren am Montag.', 'Wir fahren am 5. März ab.'],
  ['Wir fahren am 3. 5. 2026.', 'Wir fahren am 4. 6. 2026.', 'Wir fahren am 7. 5. 2026.'],
  ['We sail on Jan. 5 at noon.', 'We sail on Feb. 6 at noon.', 'We sail on Jan. 7 at noon.'],
  ['Für 10 Euro am 3. März.', 'Für 15 Euro am 31. März.', 'Für 20 Euro am 3. Februar.'],
  ['Am 3. März für 10 Euro.', 'Am 31. März für 15 Euro.', 'Am 3. Februar für 20 Euro.'],
  [
    'The red one is for Mr. Smith.',
    'The blue one is for Mrs. Smith.',
    'The big one is for Mr. Jones.',
  ],
  ['Please ask Dr. Smith.', 'Please ask Ann.', 'Please ask Prof. Smith.'],
])('a choice does not assemble a date or name from "%s" and "%s"', (base, earlier, later) => {
  expect(mergeChoices({ base, earlier, later })).toEqual({ earlier, later })
})

test('a choice does not cut a sentence at an abbreviation that another sentence repeats', () => {
  const choices = mergeChoices({
    base: 'Call Dr. Lee on deck 5. Please ask Dr. Smith about cabins. 12 seats are left.',
    earlier: 'Call Dr. Lee on deck 6. Please ask Dr. Smith about cabins. 12 seats are left.',
    later: 'Call Dr. Lee on deck 7. 12 seats are left.',
  })
  expect(choices.earlier).toMatch(/deck 6\.( Please ask Dr\. Smith about cabins\.)? 12 seats/)
})

test('a choice keeps the clean merge of a sentence with an abbreviation', () => {
  const write = (adverb: string, name: string, price: number): string =>
    `For a cabin on the night ferry, please ask Dr. ${name} very ${adverb}. It costs ${price} euros.`
  const versions = {
    base: write('soon', 'Smith', 5),
    earlier: write('soon', 'Jones', 6),
    later: write('politely', 'Smith', 7),
  }
  expect(mergeChoices(versions)).toEqual({
    earlier: write('politely', 'Jones', 6),
    later: write('politely', 'Jones', 7),
  })
})
