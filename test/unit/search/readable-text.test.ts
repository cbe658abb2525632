import { describe, expect, test } from 'vitest'

import { prepareMarkdown, readableText } from '../../../src/search/text/readable-text.ts'

describe('readableText', () => {
  test.each([
    ['# Title\n\nA *b* **c** __d__ `e`', 'Title A b c d e'],
    [
      'see [the docs](https://x.example/a_(b) "t") and ![a ring](ring.png)',
      'see the docs and a ring',
    ],
    ['[text][ref]\n\n[ref]: https://x.example', 'text'],
    ['> quoted\n- [x] done\n* item', 'quoted done item'],
    ['> [!NOTE]\n> Mind the gap', 'Mind the gap'],
    ['```js\nlet a = b[0][1]\n```', 'let a = b[0][1]'],
    ['<p class="x">a &amp; <em>b</em></p><!-- no -->', 'a & b'],
    ['Vec<String> is 2*3*4 in snake_case_name', 'Vec<String> is 2*3*4 in snake_case_name'],
    ['| a | b |\n|---|:-:|\n| 1 | 2 |', 'a b 1 2'],
    ['\\[not a link]', '[not a link]'],
    ['$BIGCMS stays', '$BIGCMS stays'],
    ['salt[^1] and oil\n\n[^1]: From the sea', 'salt and oil From the sea'],
    ['oil<sup>[1](#note)</sup> is', 'oil is'],
    ['## Part {#own .x}\n\nText {a}\n{: .lead}', 'Part Text {a}'],
    [`key ${'Ab3/'.repeat(16)}== end`, 'key end'],
  ])('converts %j to plain text', (markdown, text) => {
    expect(readableText(markdown)).toBe(text)
  })
})

test.each([
  ['a <script async>if (b < c) d()</script> e\n\n<STYLE>\np {}\n\n</STYLE>', 'a e'],
  ['`<script>` a `</script>`\n\n    <style>b</style>', '<script> a </script> <style>b</style>'],
  ['- ~~~math\n  \\pi\n  ~~~\n\n<b>a</b>', '… a'],
  ['````\n```math\nalpha\n```\n````', 'alpha'],
  ['Press &#91;Alt+F4\\]', 'Press [Alt+F4]'],
])('the searchable text of %j is %j', (markdown, text) => {
  expect(readableText(prepareMarkdown(markdown))).toBe(text)
})
