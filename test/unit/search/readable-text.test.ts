import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, test } from 'vitest'

import { leadText } from '../../../src/content/markdown/html-fragments.ts'
import { renderPostMarkdown } from '../../../src/content/markdown/markdown.ts'
import { prepareSource } from '../../../src/search/engine.ts'
import { readableText } from '../../../src/search/text/readable-text.ts'
import { corpusPath } from '../../support/corpus.ts'
import { createTestEngine, searchable } from '../../support/search-posts.ts'
import { extractVisibleText } from '../../support/visible-text.ts'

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
  ['4\\*5, \\_a\\_ and \\\\*b*', '4*5, _a_ and \\b'],
  ['Press &#91;Alt+F4\\]', 'Press [Alt+F4]'],
])('the searchable text of %j is %j', (markdown, text) => {
  expect(readableText(markdown)).toBe(text)
})

const render = (markdown: string): string =>
  renderPostMarkdown(markdown, { highlightsSyntax: false })

/** Includes the alternative text of images. */
const readPage = (html: string): string =>
  extractVisibleText(html.replace(/<img [^>]*?alt="([^"]*)"[^>]*>/g, '$1'))

/** All the text that a snippet can be taken from. */
const readPassages = (text: string): string =>
  prepareSource({ id: 'a', version: 1, title: '', text })
    .text.passages.map(({ shown }) => shown.text)
    .join(' ')

/** Whether the page, the index and the snippets have the word. */
const locate = (word: string, text: string): boolean[] => [
  readPage(render(text)).includes(word),
  createTestEngine(searchable('a', { text })).find(word).total > 0,
  readPassages(text).includes(word),
]

test.each([
  ['an unused footnote', '[^a]: One\notter\n\n    Another otter'],
  ['a footnote that only an unused one refers to', '[^a]: See[^b]\n\n[^b]: An otter'],
  ['a repeated footnote', 'A[^a]\n\n[^a]: One\n\n[^a]: An otter'],
  ['a footnote label', 'A[^otter]\n\n[^otter]: <div>One</div>'],
  ['a link definition on three lines', '[otter]:\n  /otter\n  "An otter"'],
  ['a link definition in a quote', '> [a]: /b\n> [otter]:/otter'],
  ['a link definition used as a comment', '- [//]: # (an otter)'],
  ['a link label', 'a[b\nc][Otter]\n\n[otter]: /a'],
  ['the URL of a linked image', '[![a](/b.png)](/otter)'],
  ['the URL of a link with brackets', '[a [b] `]`\nc](/otter "An :) otter")'],
  ['a link title longer than a passage', `[a](/b "${'otter '.repeat(400)}")`],
  ['a comment with tags', 'A <!-- <b>otter</b> -> otter --> b'],
  ['a comment longer than a passage', `<!--\n${'otter\n\n'.repeat(400)}-->`],
  ['a processing instruction', '<?xml otter?>'],
  ['a template element', '<template>\n\nAn `otter`\n\n</template>'],
  ['the fallback of a video', '<video src="https://a.example/b.mp4">An otter</video>'],
  ['an attribute', '<x-a b="otter"><span title="a > otter">c</span></x-a>'],
  ['MDX syntax', "import A from './otter'\n\n<Box otter>\n\na"],
  ['an abbreviation', '*[AB]: An otter'],
  ['an attribute list', '*a*{.otter} b{: .otter}\n\nA {#otter}\n===\n\n{.otter}'],
  ['the options of a nested code block', '> ```js otter\n> a\n> ```'],
  ['a cell beyond the last column', '| a |\n|---|\n| b | otter |'],
])('search neither finds nor quotes %s', (_, markdown) => {
  const text = `Start.\n\n${markdown}\n\nA heron.`
  expect(locate('otter', text)).toEqual([false, false, false])
  expect(locate('heron', text)).toEqual([true, true, true])
})

test.each([
  'A[^a]\n\n[^a]: B[^b]\n\n[^b]: otter',
  '`<!-- otter -->`',
  '```\n[^a]: otter\n```',
  '\\<!-- otter -->',
  'A <!-- b\n\notter -->',
  'a<b\n\notter > c',
  'The <title> of an otter',
  '[Update]: an otter came',
  '[a][otter]',
  '[a](an otter)',
  '<b>o</b>tt&#101;r',
  '<https://a.example/otter>',
])('search finds and quotes the visible text of %j', (text) => {
  expect(locate('otter', text)).toEqual([true, true, true])
})

test('the index, snippets and excerpts of real posts have only words of their pages', ({
  skip,
}) => {
  const [folder, wordpress] = [corpusPath('nodejs-blog'), corpusPath('theme-preview.xml')]
  if (folder === undefined || wordpress === undefined) return skip('TEST_CORPUS is not set')
  const items = readFileSync(wordpress, 'utf8').matchAll(/<content:encoded><!\[CDATA\[(.*?)\]\]>/gs)
  const bodies = readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .filter((name) => /\.mdx?$/.test(name))
    .map((name) => readFileSync(join(folder, name), 'utf8').replace(/^---\n.*?\n---\n/s, ''))
    .concat(Array.from(items, ([, body = '']) => body))
  const listDistinctWords = (text: string) =>
    new Set(
      text
        .normalize('NFKC')
        .toLowerCase()
        .match(/\p{L}+/gu),
    )
  const exposed = bodies.flatMap((body) => {
    const html = render(body)
    // Markup can split or join words.
    const page = readPage(html)
      .normalize('NFKC')
      .toLowerCase()
      .replace(/[^\p{L} ]/gu, '')
    const quoted = listDistinctWords(
      [readableText(body), readPassages(body), leadText(html)].join(' '),
    )
    const words = [...quoted].filter((word) => !page.includes(word))
    return words.length === 0 ? [] : `${body.trim().slice(0, 40)}: ${words.join(' ')}`
  })
  expect(bodies.length).toBeGreaterThan(1_000)
  expect(exposed).toEqual([])
}, 240_000)
