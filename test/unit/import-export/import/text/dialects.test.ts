import { describe, expect, test } from 'vitest'
import { convertDialect } from '../../../../../src/import-export/import/text/dialects.ts'

describe('convertDialect with default options', () => {
  test.each([
    ['##A part##\n\n#The whole\n', '## A part\n\n# The whole\n'],
    ['###Learn C#', '### Learn C#'],
    ['> ##A\n\n- ##B', '> ## A\n\n- ## B'],
    ['##A\n\n#oven #bread', '## A\n\n#oven #bread'],
    ['#oven', '#oven'],
    ['#1 is not ##2', '#1 is not ##2'],
    ['```\n##a\n```', '```\n##a\n```'],
  ])('adds the missing space to headings but not to hashtags: %j', (text, expected) => {
    expect(convertDialect(text)).toBe(expected)
  })

  test.each([
    '[TOC]',
    '[[toc]]',
    '[[_TOC_]]',
    '@[TOC](Contents)',
    '* Contents\n{:toc}',
    '1. x\n{: .a toc}',
  ])('removes the table of contents marker %j', (mark) => {
    expect(convertDialect(`${mark}\n\nText`)).toBe('\n\nText')
    expect(convertDialect(`\`\`\`\n${mark}\n\`\`\``)).toContain(mark)
  })

  test.each([
    ['![](photos/my oven.png)', '![](<photos/my oven.png>)'],
    ['![An oven](my oven (2).png "Hot")', '![An oven](<my oven (2).png> "Hot")'],
    ['[b](my notes/b.md)', '[b](<my notes/b.md>)'],
    ['[b](#my part)', '[b](<#my part>)'],
    ['[b](b.md "B")', '[b](b.md "B")'],
    ['[b](<a b.md>)', '[b](<a b.md>)'],
    ['[sic](as he said)', '[sic](as he said)'],
    ['`[b](a/b c)`', '`[b](a/b c)`'],
  ])('brackets only those link targets that contain spaces: %s', (text, expected) => {
    expect(convertDialect(text)).toBe(expected)
  })
})

test.each([
  ['![A](b.png =250x)', '![A](b.png)'],
  ['![](/b.png#left =250x300 "B")', '![](/b.png#left "B")'],
  ['@[card](https://a.example/b)', 'https://a.example/b'],
  ['@[youtube](WRVsOCh907o)', 'https://youtu.be/WRVsOCh907o'],
  ['@[unknown](b)', '@[unknown](b)'],
])('removes image sizes and converts known embed cards: %s', (text, expected) => {
  expect(convertDialect(text)).toBe(expected)
})

test.each([
  ['Done :tada:', 'Done 🎉'],
  ['完成:+1:。', '完成👍。'],
  [':constructor: :nothing: 12:100:30 https://a.example:80:', undefined],
  ['`:tada:`\n\n```\n:tada:\n```', undefined],
])('converts known emoji shortcodes outside code: %j', (text, expected) => {
  expect(convertDialect(text)).toBe(expected ?? text)
})

test.each([
  ['**Note:**bring **salt**', '<strong>Note:</strong>bring **salt**'],
  ['**Salt **and **oil**, 2 ** 3 ** 4', '<strong>Salt</strong> and **oil**, 2 ** 3 ** 4'],
  ['Only**(*10*)**', 'Only<strong>(*10*)</strong>'],
  ['Only**“ten”**.', 'Only<strong>“ten”</strong>.'],
  ['`**Note:**bring` 2 **3 `**/` *** a', '`**Note:**bring` 2 **3 `**/` *** a'],
])("keeps kramdown's bold text between punctuation and letters: %s", (text, expected) => {
  expect(convertDialect(text, { hasBalancedHtmlBlocks: true })).toBe(expected)
  expect(convertDialect(text)).toBe(text)
})

test.each([
  'Feed the **rye\nstarter**, then add **salt** to it.',
  'Ask [**the old\nmiller**](/miller) or [**Eva**](/eva).',
  '> Use **very *cold* water**, not **milk**.',
  '- **Fold\n  twice**;\u00a0**rest** once',
  '**Rye\nbread**s\u00a0**and** rolls',
  '***Rye* bread**, or **wheat**',
  '**黑麦\n面包：**和**盐**',
  '[Flour](/a**b:**c) <a title="**b:**c">d</a>',
  '| A | B |\n| - | - |\n| **a | b **c |',
  '**Rye\nbread:**bake, then **cool',
  '**Rye****bread**, or ****wheat****, or **oats**',
  'Copy src/**/*.js and **rye**, or **wheat**',
])('leaves valid bold text and unrelated asterisks unchanged: %j', (text) => {
  expect(convertDialect(text, { hasBalancedHtmlBlocks: true })).toBe(text)
  expect(convertDialect(text)).toBe(text)
})

test.each([
  ['**Rye\nbread**, **Note:**bake', '**Rye\nbread**, <strong>Note:</strong>bake'],
  ['**A *b*:**c **d:**e', '<strong>A *b*:</strong>c <strong>d:</strong>e'],
  [
    '[**Note:**bake](/a) ~~so **b **c~~',
    '[<strong>Note:</strong>bake](/a) ~~so <strong>b</strong> c~~',
  ],
  ['- a **b\n- **[C](/c):**d', '- a **b\n- <strong>[C](/c):</strong>d'],
  ['| **A:**b |\n| - |', '| <strong>A:</strong>b |\n| - |'],
  ['<div>**A:**b</div>', '<div><strong>A:</strong>b</div>'],
  ['**Note:**see **this**, or foo**bar**', '<strong>Note:</strong>see **this**, or foo**bar**'],
  ['**黑麦 **和**小麦 **和**盐**', '<strong>黑麦</strong> 和<strong>小麦</strong> 和**盐**'],
  ['a**"b"**c, d**"e"**f', 'a<strong>"b"</strong>c, d<strong>"e"</strong>f'],
  ['*a **b:**c d*', '*a <strong>b:</strong>c d*'],
  ['**https://a.example/b:**c', '<strong>https://a.example/b:</strong>c'],
  ['2**3\n**A:**b', '2**3\n<strong>A:</strong>b'],
])('converts only the bold text that would show its asterisks: %j', (text, expected) => {
  expect(convertDialect(text, { hasBalancedHtmlBlocks: true })).toBe(expected)
})

test.each([
  ['==黑麦\n面包==和==盐==', '<mark>黑麦\n面包</mark>和<mark>盐</mark>'],
  ['==(a = 1)==/==(b)==', '<mark>(a = 1)</mark>/<mark>(b)</mark>'],
  ['- ==a\n- b==\n\nTitle\n==\n==c\n\nd==', undefined],
  ['##A\n\n# Learn C#', '## A\n\n# Learn C#'],
  ['Salt^[see \\] here] \\^[not this]', 'Salt[^note-1] \\^[not this]\n\n[^note-1]: see \\] here\n'],
  ["[Rye](/rye 'Eva\\'s best/worst')", undefined],
])('pairs other markers with their own closing marker: %j', (text, expected) => {
  expect(convertDialect(text, { hasHighlights: true })).toBe(expected ?? text)
})

test('moves inline footnotes to the end', () => {
  const text = 'Salt^[From the [sea](/s).] and 油^[植物] `^[ab]` x^[2] ^[a-z]\n'
  expect(convertDialect(text)).toBe(
    'Salt[^note-1] and 油[^note-2] `^[ab]` x^[2] ^[a-z]\n\n[^note-1]: From the [sea](/s).\n\n[^note-2]: 植物\n',
  )
})

test('converts Hashnode embeds and aligned images', () => {
  const text = '%[https://a.example/b]\n\n![A](https://a.example/c.png align="left") 5 %[x]'
  expect(convertDialect(text)).toBe('https://a.example/b\n\n![A](https://a.example/c.png) 5 %[x]')
  expect(convertDialect(`\`\`\`\n${text}\n\`\`\``)).toContain(text)
})

test('converts a standalone video to an embed and keeps its title', () => {
  const videos = '![Boat|300](https://youtu.be/x)\n\n[https://a.example/b](https://a.example/b)'
  expect(convertDialect(videos)).toBe('![Boat](https://youtu.be/x)\n\nhttps://a.example/b')
  expect(convertDialect('![300](https://youtu.be/x)')).toBe('https://youtu.be/x')
  const others = '![](https://a.example/b.png)\n\n[b](https://a.example/b)'
  expect(convertDialect(others)).toBe(others)
})

describe('convertDialect with hard breaks', () => {
  const lines = (text: string): string => convertDialect(text, { hasHardBreaks: true })

  test('turns newlines in paragraphs into line breaks', () => {
    expect(lines('Roses are red,\nviolets  \nare\n\nblue.')).toBe(
      'Roses are red,  \nviolets  \nare\n\nblue.',
    )
    expect(lines('> a\n> b\n\n- c\n  d\n- e')).toBe('> a  \n> b\n\n- c  \n  d\n- e')
  })

  test.each([
    '# A\nb\n***\n- c\n1. d\n> e',
    '| a | b |\n| --- | --- |\n| 1 | 2 |',
    'a | b\n--- | ---\n1 | 2',
    '<div>\na\nb\n</div>',
    'a\n```\nb\nc\n```\nd',
    '$$\na\nb\n$$',
    'Title\n===\n\n    a\n    b',
    '[a]: /a\n[b]: /b',
  ])('leaves other blocks unchanged: %j', (text) => {
    expect(lines(text)).toBe(text)
  })
})

test('highlights ==text== but not comparisons', () => {
  const options = { hasHighlights: true }
  expect(convertDialect('so ==very== good', options)).toBe('so <mark>very</mark> good')
  expect(convertDialect('a==b or c==d, ==== and `==e==`', options)).toBe(
    'a==b or c==d, ==== and `==e==`',
  )
})

test('keeps bold text that ends in a non-breaking space', () => {
  expect(convertDialect('**Flour:\u00a0**rye')).toBe('<strong>Flour:</strong>\u00a0rye')
  for (const text of ['**Flour: **rye', '**a *b* c**,\u00a0**d**'])
    expect(convertDialect(text)).toBe(text)
})

test('escapes a vertical bar in code only if it would add a cell to the row', () => {
  const table = '| Keys | Use |\n| --- | --- |\n| ` | ` |\n'
  expect(convertDialect(`${table}| \`ls | wc\` | Count |`)).toBe(
    `${table}| \`ls \\| wc\` | Count |`,
  )
})
