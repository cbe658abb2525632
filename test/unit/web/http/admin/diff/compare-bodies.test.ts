import * as fc from 'fast-check'
import { expect, test } from 'vitest'

import { unescapeHtml } from '../../../../../../src/common/encoding/text.ts'
import { compareMarkdown } from '../../../../../support/compare-markdown.ts'
import { rounds } from '../../../../../support/rounds.ts'

/** The HTML of the changed rows. */
async function compare(before: string, after: string) {
  const rows = (await compareMarkdown(before, after)).filter((row) => row.type === 'changed')
  const join = (part: 'formatted' | 'source') => rows.map((row) => row[part]?.inline).join('')
  return { formatted: join('formatted'), source: join('source') }
}

/** The visible text, with changes in the notation of `git diff --word-diff`. */
const toText = (html: string): string =>
  unescapeHtml(
    html
      .replace(/<del>(.*?)<\/del>/gs, '[-$1-]')
      .replace(/<ins>(.*?)<\/ins>/gs, '{+$1+}')
      .replace(/<[^>]*>/g, ''),
  )

test.each([
  ['a digit', '**Rye** costs 6 [here](/a)', '6', '5', 'Rye costs [-6-] {+5+} here'],
  ['a decimal', 'It costs 1.60', '60', '50', 'It costs [-1.60-] {+1.50+}'],
  ['punctuation', 'Rye is good', 'good', '"good"!', 'Rye is {+"+}good{+"!+}'],
  ['formatting', 'Rye is good', 'is', '**is**', 'Rye [-is-] {+is+} good'],
  ['a link’s URL', 'Our [shop](/a).', '/a', '/b', 'Our shop[- /a-] {+ /b+}.'],
  ['a new link', 'Our shop.', 'shop', '[shop](/a)', 'Our [-shop-] {+shop /a+}.'],
  ['an image’s URL', '![Rye](/a.png)', '/a', '/b', '[- /a.png-] {+ /b.png+} Alt text: Rye'],
  ['alt text', '![Rye](/a.png)', 'Rye', 'Oat', '[- Alt text: Rye-] {+ Alt text: Oat+}'],
  ['a caption', '![](/a.png "In May")', 'May', 'June', 'In [-May-] {+June+}'],
  [
    'an embed',
    'https://vimeo.com/123456',
    '6',
    '7',
    'Video on Vimeo[- https://vimeo.com/123456-] {+ https://vimeo.com/123457+}',
  ],
  ['a heading level', '## Rye', '##', '###', 'Rye[- H2-] {+ H3+}'],
  ['a task', '- [ ] Mix', '[ ]', '[x]', '[-☐-] {+☑+} Mix'],
  ['code', '```js\nlet a\n\nb = 6\n```', '6', '5', 'let a\n\nb = [-6-] {+5+}\n'],
  ['a cell', '|a|b|\n|-|-|\n|6|5|', '6|5', '5|4', 'ab[-6-] {+5+}[-5-] {+4+}'],
  [
    'text beside a reference link',
    'Old [mill][m]\n\n[m]: /a',
    'Old',
    'New',
    '[-Old-] {+New+} mill',
  ],
  ['Japanese', '今日は**晴れ**です', '今', '明', '[-今-] {+明+}日は晴れです'],
  ['Arabic', 'السعر **ستة** دنانير', 'ستة', 'خمسة', 'السعر [-ستة-] {+خمسة+} دنانير'],
  ['a zero-width space', 'Rye', 'y', 'y\u200b', '[-Rye-] {+Ry[U+200B]e+}'],
])('shows an edit as formatted text only: %s', async (_, body, from, to, expected) => {
  const { formatted, source } = await compare(body, body.replace(from, to))
  expect([toText(formatted), source]).toEqual([expected, ''])
})

test.each([
  ['-3', '3'],
  ['3', '+3'],
  ['.5', '5'],
  ['1,250', '1.250'],
  ['1 250 000', '1 280 000'],
  ['$5', '€5'],
  ['-$5', '$5'],
  ['5%', '5'],
  ['5 €', '6 €'],
  ['−3 °C', '−3 °F'],
  ['1.5kg', '1.5g'],
  ['1/2', '1/4'],
  ['3-5', '3-6'],
  ['١.٥', '١.٦'],
])('compares %s and %s as complete numbers, in text and in code', async (from, to) => {
  for (const body of ['It is N, or so.', '```\nIt is N, or so.\n```']) {
    const { formatted } = await compare(body.replace('N', from), body.replace('N', to))
    expect(toText(formatted).trim()).toBe(`It is [-${from}-] {+${to}+}, or so.`)
  }
})

test.each([',', ' -', '"'])('highlights a lone deleted punctuation mark: %s', async (mark) => {
  const { formatted } = await compare(`**Eat${mark} Ann**`, '**Eat Ann**')
  expect(formatted).toContain('<del><span class="punctuation">')
})

test('pairs an edited list item with its old version, and keeps the numbers', async () => {
  const { formatted } = await compare('1. Sift\n1. Mix it well\n1. Bake', '1. Mix it fast\n1. Bake')
  expect(formatted).toBe(
    '<ol><li value="1"><del>Sift</del></li><li value="1">Mix it <del>well</del> <ins>fast</ins></li><li value="2">Bake</li></ol>',
  )
})

test('shows the Markdown if the spacing beside a replaced word changes', async () => {
  expect(toText((await compare('Old mill', 'New\nmill')).source)).toBe('[-Old -] {+New\n+}mill')
})

/** `WORD` is visible text, and `SLOT` may not be. */
const templates = [
  'WORD is *very* **SLOT** and ~~old~~ `a  b` &amp; more\\!',
  'WORD is [here](/SLOT "Title") and <https://a.example/b>',
  'WORD is ![SLOT](/a.png) here  \nand there',
  '![Rye](/SLOT.png "WORD in May")',
  '![WORD film](https://vimeo.com/123456?a=SLOT)',
  '### The WORD one {#SLOT}',
  '- [ ] a WORD b\n- [x] SLOT\n  1. one\n  2. two',
  '> [!NOTE]\n> The WORD is SLOT',
  '```js SLOT\nlet WORD = 1\n\n  b()\n```',
  'WORD is $a + \\phantom{SLOT}$',
  '| a | b |\n| :-- | --: |\n| WORD | c | SLOT |',
  'WORD is so[^n]\n\n[^n]: Says SLOT',
  'WORD is so\n\n[^unused]: SLOT',
  'WORD is [here][l]\n\n[l]: /SLOT',
  'WORD is <!-- SLOT --> so',
  '<div title="SLOT">a WORD b</div>',
  '<figure><img src="/a.png" id="SLOT"><figcaption>a WORD b</figcaption></figure>',
  'WORD is <script>SLOT</script>',
  'مرحبا WORD 今日は SLOT',
]
const template = fc.constantFrom(...templates)

test('marks every replaced value, wherever it is in the Markdown', async () => {
  const blocks = fc.array(fc.tuple(template, fc.boolean()), { minLength: 1, maxLength: 4 })
  await fc.assert(
    fc.property(blocks, async (chosen) => {
      const build = (version: string) =>
        chosen
          .map(([text, editsWord], at) =>
            text.replace('SLOT', `${version}${at}`).replace('WORD', editsWord ? version : 'same'),
          )
          .join('\n\n')
      const { formatted, source } = await compare(build('old'), build('new'))
      const readMarked = (pattern: RegExp) =>
        toText((formatted + source).match(pattern)?.join() ?? '')
      for (const at of chosen.keys()) {
        expect(readMarked(/<del>.*?<\/del>/gs)).toContain(`old${at}`)
        expect(readMarked(/<ins>.*?<\/ins>/gs)).toContain(`new${at}`)
      }
    }),
  )
})

test('an edit of any character changes the comparison, also beside a visible edit', async () => {
  const character = fc.constantFrom('', ...Array.from(' \n*_~`#<>|\\[]()!"-+=:$&x7\u200b'))
  const edit = fc.tuple(fc.nat(), fc.nat(1), character)
  await fc.assert(
    fc.property(
      template,
      fc.boolean(),
      edit,
      async (text, editsWord, [position, length, inserted]) => {
        const before = `${text}\n\nEnd`
        const reworded = editsWord ? before.replace('WORD', 'TERM') : before
        const at = position % text.length
        const edited = reworded.slice(0, at) + inserted + reworded.slice(at + length)
        fc.pre(edited !== reworded)
        const readMarks = async (after: string) => {
          const { formatted, source } = await compare(before, after)
          return (formatted + source).replace(/<img[^>]*>/g, '').match(/<(del|ins)>.*?<\/\1>/gs)
        }
        expect(await readMarks(edited)).not.toEqual(await readMarks(reworded))
      },
    ),
    { numRuns: rounds(100, 300) },
  )
})

test('adds no scripts, links, ids, headings or controls to the page', async () => {
  const text =
    '# T\n\n[a](/a "<input>") ![<input>](/b) `<input>`\n\n<script>1</script><button>b</button>'
  const { formatted, source } = await compare('', text)
  expect(formatted + source).not.toMatch(/<(?:script|a|h\d|input|button)\b| id=/)
})

test('does not show the author’s strikethrough as a deletion', async () => {
  const { formatted } = await compare('~~a~~ <ins>b</ins> c', '~~a~~ <ins>b</ins> d')
  expect(formatted).toBe('<p><s>a</s> b <del>c</del> <ins>d</ins></p>')
})

const repeat = (count: number, line: string): string =>
  Array.from({ length: count }, (_, at) => line.replace('N', String(at))).join('')

test('renders only the changed block and its neighbours', async () => {
  const [body, rendered] = [repeat(5_000, 'Line N.\n\n'), new Set<string>()]
  const rows = await compareMarkdown(body, body.replace(' 70.', ' x.'), (each) =>
    rendered.add(each),
  )
  expect([...rendered]).toEqual(['Line 69.', 'Line 70.', 'Line x.', 'Line 71.'])
  expect(rows.map((row) => (row.type === 'omitted' ? row.lines : row.type))).toEqual([
    69,
    'context',
    'changed',
    'context',
    4_928,
  ])
})

test.each([
  ['list', repeat(600, '- Line N.\n')],
  ['table', `|a|\n|-|\n${repeat(600, '|Line N.|\n')}`],
  ['code block', repeat(600, '    Line N.\n')],
  ['paragraph', repeat(600, 'Line N. ')],
])('collapses the unchanged parts of a long %s', async (_, body) => {
  const { formatted } = await compare(body, body.replace('300', 'x'))
  expect(toText(formatted)).toMatch(/\[…\].*299.*\[-300-\] \{\+x\+\}.*301.*\[…\]/s)
  expect(formatted.length).toBeLessThan(body.length / 3)
})

test('shows the changes beyond the rendering budget as Markdown, and omits none', async () => {
  const body = repeat(500, 'Same N.\n\nOld.\n\n')
  const { formatted, source } = await compare(body, body.replaceAll('Old', 'New'))
  expect(source).not.toBe('')
  expect((formatted + source).match(/<ins>New/g)).toHaveLength(500)
})

test('shows a callout as a box, and a change of its type in the title', async () => {
  expect((await compare('> [!NOTE]\n> Rye', '> [!TIP]\n> Rye')).formatted).toBe(
    '<blockquote class="callout"><p class="heading"><del>Note</del> <ins>Tip</ins></p><p>Rye</p></blockquote>',
  )
})
