import { describe, expect, test } from 'vitest'

import { mergeKeepingBoth } from '../../../../buckets/text/merge-both.ts'
import { mergeText, sliceLines } from '../../../../buckets/text/merge-text.ts'

const paragraphs: Record<string, string> = {
  a: 'The harbour reopened on Friday.',
  s: 'Our informant works in customs.',
  S: 'Our informant worked in customs.',
  b: 'Ferries run twice a day.',
  c: 'Tickets cost less than before.',
  d: 'Dredging continues until autumn.',
  n: 'A second pier is planned.',
  x: '```bash\ncd site\nnpm test\n```',
  y: '```bash\ncd site\nmake install\n```',
  u: '我们今天在山上看到大海。',
  v: '上海的大人们到今年还在等我看天山。',
  '/': '\n\n',
  ' ': ' ',
}
const essay = (keys: string): string => `${keys.replace(/./g, (key) => paragraphs[key]!)}\n`
const essays = (...keys: string[]): string[] => keys.map(essay)

describe.each([
  ['in order', (a: string, b: string) => [a, b] as const],
  ['swapped', (a: string, b: string) => [b, a] as const],
])('two edits, %s', (_order, arrange) => {
  test.each([
    [
      'different words',
      'Red boats sail at dawn.',
      'Blue boats sail at dawn.',
      'Red boats sail at noon.',
      'Blue boats sail at noon.',
    ],
    [
      'a new item above a ticked one',
      '- [ ] buy milk\n',
      '- [ ] pay rent\n- [ ] buy milk\n',
      '- [x] buy milk\n',
      '- [ ] pay rent\n- [x] buy milk\n',
    ],
    [
      'a renumbered row and its cell',
      '| 1 | Oslo | due |\n| 2 | Lima | due |',
      '| 1 | Cork | due |\n| 2 | Oslo | due |\n| 3 | Lima | due |',
      '| 1 | Oslo | paid |\n| 2 | Lima | due |',
      '| 1 | Cork | due |\n| 2 | Oslo | paid |\n| 3 | Lima | due |',
    ],
    [
      'a last word and an appended sentence',
      'We sail at dawn.',
      'We sail at noon.',
      'We sail at dawn. Bring food.',
      'We sail at noon. Bring food.',
    ],
    [
      'a heading mark and a word',
      'We sail at dawn.',
      '## We sail at dawn.',
      'We sail at noon.',
      '## We sail at noon.',
    ],
    [
      'two Chinese clauses',
      '今天下雨，我们在家。',
      '今天下雪，我们在家。',
      '今天下雨，我们出门。',
      '今天下雪，我们出门。',
    ],
    [
      'rewrapped lines and a word',
      'one two three four\nfive six seven eight',
      'one two\nthree four five six\nseven eight',
      'one two three four\nfive six seven nine',
      'one two\nthree four five six\nseven nine',
    ],
    ['the same insertion and an edit above it', ...essays('s/b', 's/n/b', 'S/n/b', 'S/n/b')],
    [
      'a new line break and the word before it',
      'we need a small boat for\nthe long trip',
      'we need a small\nboat for the long trip',
      'we need a large boat for\nthe long trip',
      'we need a large\nboat for the long trip',
    ],
    ['the same move', ...essays('a/s/b/c/d', 'a/b/c/s/d', 'a/b/c/S/d', 'a/b/c/S/d')],
    ['a split and an edit', ...essays('a b s/d', 'a b/s/d', 'a b S/d', 'a b/S/d')],
    ['a join and an edit', ...essays('a b/s/d', 'a b s/d', 'a b/S/d', 'a b S/d')],
    ['deletions of neighbouring paragraphs', ...essays('a/s/b/c', 'a/b/c', 'a/s/c', 'a/c')],
    [
      'one word inserted at a line break',
      'We voted\nto close it.',
      'We voted not\nto close it.',
      'We voted\nnot to close it.',
      'We voted\nnot to close it.',
    ],
    [
      'a rewrapped quote and a word',
      '> We sail at dawn\n> from the old pier.',
      '> We sail at\n> dawn from the old pier.',
      '> We sail at dawn\n> from the new pier.',
      '> We sail at\n> dawn from the new pier.',
    ],
    [
      'a rewrapped paragraph and its deletion',
      'Hello.\n\nWe sail\nat dawn.',
      'Hello.\n\nWe sail at\ndawn.',
      'Hello.',
      'Hello.',
    ],
    [
      'adjacent lines of code',
      '```\nmake\ntest\n```',
      '```\nbuild\ntest\n```',
      '```\nmake\ncheck\n```',
      '```\nbuild\ncheck\n```',
    ],
    [
      'two quantities',
      'Buy 5 apples and 7 pears.',
      'Buy 6 apples and 7 pears.',
      'Buy 5 apples and 9 pears.',
      'Buy 6 apples and 9 pears.',
    ],
    [
      'adjacent table rows',
      '| Sencha | 1 |\n| Assam | 4 |',
      '| Sencha | 2 |\n| Assam | 4 |',
      '| Sencha | 1 |\n| Assam | 5 |',
      '| Sencha | 2 |\n| Assam | 5 |',
    ],
    [
      'adjacent list items',
      '- Warm the pot\n- Add the leaves',
      '- Warm the teapot\n- Add the leaves',
      '- Warm the pot\n- Weigh the leaves',
      '- Warm the teapot\n- Weigh the leaves',
    ],
    ['an introduction and a postscript', ...essays('a/b', 'n/a/b', 'a/b/d', 'n/a/b/d')],
    ['a postscript and an edit of the last paragraph', ...essays('a/s', 'a/s/n', 'a/S', 'a/S/n')],
    ['adjacent cells', '| tea | 1 | 2 |', '| tea | 3 | 2 |', '| tea | 1 | 4 |', '| tea | 3 | 4 |'],
    [
      'a shared edit, and its opposite elsewhere',
      'The shop is shut.\n\nBring tea.\n\nThe road is free.',
      'The shop is free.\n\nBring tea.\n\nThe road is shut.',
      'The shop is free.\n\nBring tea.\n\nThe road is free.',
      'The shop is free.\n\nBring tea.\n\nThe road is shut.',
    ],
    ['two code blocks with a common line', ...essays('a/b/c', 'a/x/b/c', 'a/b/y/c', 'a/x/b/y/c')],
    [
      'unrelated Chinese insertions with common characters',
      ...essays('a/b/c', 'a/u/b/c', 'a/b/c/v', 'a/u/b/c/v'),
    ],
    [
      'the same rewrite, and one of the next paragraph',
      ...essays('a/b/c/d', 'a/n/c/d', 'a/n/s/d', 'a/n/s/d'),
    ],
    [
      'a last item and a section after its list',
      '- tea\n- jam\n',
      '- tea\n- jam\n- oil\n',
      '- tea\n- jam\n\n## Tools\n',
      '- tea\n- jam\n- oil\n\n## Tools\n',
    ],
    [
      'a last item and a section after a loose list',
      '- tea\n\n- jam',
      '- tea\n\n- jam\n\n- oil',
      '- tea\n\n- jam\n\n## Tools',
      '- tea\n\n- jam\n\n- oil\n\n## Tools',
    ],
    [
      'labelled lines',
      'Serves: 4\nMinutes: 30',
      'Serves: 6\nMinutes: 30',
      'Serves: 4\nMinutes: 45',
      'Serves: 6\nMinutes: 45',
    ],
  ])('merge cleanly: %s', (_name, base, one, other, text) => {
    expect(mergeText(base, ...arrange(one, other))).toEqual({ text, conflicts: [] })
    expect(mergeKeepingBoth(base, ...arrange(one, other))).toEqual({ text, hasOverlap: false })
  })

  test.each([
    [
      'a day and its month',
      'Open on the 3rd of March.',
      'Open on the 31st of March.',
      'Open on the 3rd of April.',
    ],
    [
      'a German date',
      'Bis zum 3. März offen.',
      'Bis zum 31. März offen.',
      'Bis zum 3. April offen.',
    ],
    [
      'an amount and its currency',
      'We got 2 million euros.',
      'We got 3 million euros.',
      'We got 2 million yen.',
    ],
    [
      'swapped columns and a new row',
      '| min | max |\n|-|-|\n| a | b |',
      '| max | min |\n|-|-|\n| b | a |',
      '| min | max |\n|-|-|\n| a | b |\n| c | d |',
    ],
    [
      'one new line written as an edit and as an insertion',
      '- fix the kettle\n- sweep',
      '- fix the gate\n- sweep',
      '- fix the kettle\n- fix the gate\n- sweep',
    ],
    ['a weekday and its date', 'On Friday, 2 May.', 'On Sunday, 2 May.', 'On Friday, 9 May.'],
    ['a range', 'Wait 5 to 9 days.', 'Wait 8 to 9 days.', 'Wait 5 to 6 days.'],
    ['a number in words', 'We sold forty two.', 'We sold sixty two.', 'We sold forty nine.'],
    ['a time with a full-width colon', '九号8：15出发。', '九号9：15出发。', '九号8：40出发。'],
    [
      'a number with a full-width comma',
      '共３，４００人。',
      '共６，４００人。',
      '共３，９００人。',
    ],
    [
      'a ticked item and a similar one elsewhere in its place',
      '- [ ] book the early ferry home\n- [ ] sweep\n- [ ] cook',
      '- [x] book the early ferry home\n- [ ] sweep\n- [ ] cook',
      '- [ ] sweep\n- [ ] cook\n- [ ] book the late ferry home',
    ],
    [
      'one of two equal headings, and a move of its section',
      '# Log\nrain all day\n\n# Log\nsun at last\n\nThe end.',
      '# Storm\nrain all day\n\n# Log\nsun at last\n\nThe end.',
      '# Log\nsun at last\n\nThe end.\n\n# Log\nrain all day',
    ],
    ['one sentence added to two paragraphs', ...essays('a/b/c', 'a n/b/c', 'a/b/c n')],
    [
      'a split before a line, and its replacement',
      'We left.\nIt rained.',
      'We left.\n\nIt rained.',
      'We left.\nBuy tickets early!',
    ],
    ['a decimal', 'Take 1.5 mg daily.', 'Take 2.5 mg daily.', 'Take 1.75 mg daily.'],
    ['a quantity and its unit', 'Take 5 mg daily.', 'Take 500 mg daily.', 'Take 5 g daily.'],
    ['a date', 'We meet on 2026-03-28.', 'We meet on 2026-02-28.', 'We meet on 2026-03-31.'],
    ['a date in words', 'We meet on March 28.', 'We meet on February 28.', 'We meet on March 31.'],
    [
      'a URL',
      'See https://a.example/x now',
      'See https://b.example/x now',
      'See https://a.example/y now',
    ],
    [
      'a name',
      'We fly to San Diego today.',
      'We fly to Don Diego today.',
      'We fly to San Juan today.',
    ],
    ['a Chinese name', '地点是北京市。', '地点是南京市。', '地点是北海市。'],
    [
      'a replaced item and its checkbox',
      '- [ ] buy milk\n- [ ] sweep',
      '- [ ] pay rent\n- [ ] sweep',
      '- [x] buy milk\n- [ ] sweep',
    ],
    [
      'reordered clauses',
      'tea is not ready, soup is not ready',
      'soup is not ready, tea is not ready',
      'tea is not hot, soup is not ready',
    ],
    [
      'one word inserted at two positions',
      'we do think that it is so',
      'we do not think that it is so',
      'we do think that it is not so',
    ],
    [
      'a line that may be new',
      '# Fire\nStatus: open',
      '# Fire\nStatus: closed\n# Flood\nStatus: open',
      '# Fire\nStatus: open, arson',
    ],
    [
      'a new column and a new row',
      '| tea | 1 |\n| jam | 2 |',
      '| tea | kg | 1 |\n| jam | kg | 2 |',
      '| tea | 1 |\n| jam | 2 |\n| oil | 3 |',
    ],
    [
      'two renumberings',
      '1. mix\n2. bake',
      '1. weigh\n2. mix\n3. bake',
      '1. mix\n2. bake\n3. cool',
    ],
    ['a join and a move of one part', ...essays('a s n/b/c/d', 'a s n b/c/d', 'b/c/d/a s n')],
    ['two moves of a paragraph', ...essays('a/s/b/c/d', 'a/b/c/s/d', 'a/b/c/d/s')],
    ['two moves of a sentence', ...essays('a s/b/c/d', 'a/b/c s/d', 'a/b/c/d s')],
    ['one paragraph inserted at two positions', ...essays('a/b/c', 'a/n/b/c', 'a/b/c/n')],
    [
      'a quantity across a line break',
      'Take 5\nmg daily.',
      'Take 500\nmg daily.',
      'Take 5\ng daily.',
    ],
    [
      'a currency before its amount',
      'It costs $ 20 now.',
      'It costs € 20 now.',
      'It costs $ 25 now.',
    ],
    ['a French date', 'le 3 mai 2026', 'le 4 mai 2026', 'le 3 mai 2027'],
    ['a Spanish date', 'el 3 de mayo de 2026', 'el 4 de mayo de 2026', 'el 3 de mayo de 2027'],
    ['an Arabic date', 'في ٣ مايو ٢٠٢٦', 'في ٤ مايو ٢٠٢٦', 'في ٣ مايو ٢٠٢٧'],
    ['a name with a particle', 'Ask Jan van Dam.', 'Ask Piet van Dam.', 'Ask Jan van Loon.'],
    ['two negations', 'It is safe here.', "It isn't safe here.", 'It is unsafe here.'],
    [
      'a Chinese name across a line break',
      '地点是北\n京市。',
      '地点是南\n京市。',
      '地点是北\n海市。',
    ],
    [
      'a quantity in three short lines',
      'Take 5\nmg daily\nwith food',
      'Take 500\nmg daily\nwith food',
      'Take 5\ng daily\nwith food',
    ],
    [
      'a Vietnamese date',
      'ngày 3 tháng 5 năm 2026',
      'ngày 4 tháng 5 năm 2026',
      'ngày 3 tháng 5 năm 2027',
    ],
    ['a join and a code block between its parts', ...essays('a/b', 'a b', 'a/x/b')],
    [
      'a join and a heading mark',
      'We left.\n\nIt rained.',
      'We left. It rained.',
      'We left.\n\n## It rained.',
    ],
    [
      'a split within new emphasis',
      'We left. It rained.',
      '**We left. It rained.**',
      'We left.\n\nIt rained.',
    ],
    [
      'a move out of a new link',
      'We left. It rained. All slept.',
      '[We left. It rained.](/log) All slept.',
      'It rained. All slept. We left.',
    ],
  ])('conflict: %s', (_name, base, one, other) => {
    expect(mergeText(base, ...arrange(one, other)).conflicts).not.toEqual([])
    expect(mergeKeepingBoth(base, ...arrange(one, other)).hasOverlap).toBe(true)
  })

  test.each([
    ['a paragraph', ...essays('a/s/b/c/d', 'a/b/c/d', 'a/b/c/s/d')],
    ['a paragraph past its neighbour', ...essays('a/s/b/c', 'a/b/c', 'a/b/s/c')],
    ['two paragraphs past one', ...essays('a/s/b/c/d', 'a/c/d', 'a/c/s/b/d')],
    ['an edited paragraph', ...essays('a/s/b/c/d', 'a/b/c/d', 'a/b/c/S/d')],
    ['a sentence into another paragraph', ...essays('a s/b/c', 'a/b/c', 'a/b/c s')],
    ['a sentence within its paragraph', ...essays('a s b c', 'a b c', 'a b c s')],
  ])('keep a deletion, with a conflict, if the other moves %s', (_name, base, deleted, moved) => {
    const { text, conflicts } = mergeText(base, ...arrange(deleted, moved))
    expect(text).toBe(deleted)
    const hidden = conflicts.map((each) =>
      sliceLines(moved, each[each.shown === 'later' ? 'earlier' : 'later']),
    )
    expect(hidden.join('')).toContain('informant')
    expect(mergeKeepingBoth(base, ...arrange(deleted, moved)).hasOverlap).toBe(true)
  })
})

test('an edit follows a moved paragraph, and notifies an author who is typing in it', () => {
  const [base = '', edited = '', moved = '', text] = essays(
    'a/s/b/c/d',
    'a/S/b/c/d',
    'a/b/c/s/d',
    'a/b/c/S/d',
  )
  expect(mergeText(base, edited, moved)).toEqual({ text, conflicts: [] })
  expect(mergeText(base, moved, edited)).toEqual({ text, conflicts: [] })
  expect(mergeKeepingBoth(base, moved, edited)).toEqual({ text, hasOverlap: false })
  expect(mergeKeepingBoth(base, edited, moved)).toEqual({ text, hasOverlap: true })
})

test('two moves of a paragraph are one conflict, so that resolving it cannot drop the paragraph', () => {
  expect(
    mergeText(essay('a/s/b/c/d'), essay('a/b/c/s/d'), essay('a/b/c/d/s')).conflicts,
  ).toHaveLength(1)
})

test('an edit follows a sentence that changed places with a similar one', () => {
  const merged = mergeText(
    'Oslo has not paid. Lima has not paid.',
    'Lima has not paid. Oslo has not paid.',
    'Oslo has paid. Lima has not paid.',
  )
  expect(merged).toEqual({ text: 'Lima has not paid. Oslo has paid.', conflicts: [] })
})
