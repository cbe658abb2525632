import { expect, test } from 'vitest'

import { escapeHtml } from '../../../../../../src/common/encoding/text.ts'
import { renderPostMarkdown } from '../../../../../../src/content/markdown/markdown.ts'
import {
  compareVersions,
  parsePassage,
  passageCharsMax,
} from '../../../../../../src/web/http/admin/conflicts/passages.ts'

const render = (source: string) => parsePassage(source, renderPostMarkdown(source, { math: true }))

function compareAll(original: string | undefined, ...texts: string[]) {
  const versions = texts.map(render)
  return versions.map(
    compareVersions(original === undefined ? undefined : render(original), versions, {}),
  )
}

const compare = (text: string, original: string) => compareAll(original, text)[0]!.excerpt
const count = (prefix: string, length: number) =>
  Array.from({ length }, (_, at) => `${prefix}${at}`).join(' ')

test('marks changed words inside formatting, without showing Markdown', () => {
  expect(compare('[Rye](/rye) costs **6** & up', '[Rye](/rye) costs **7** & up')).toEqual({
    text: '<p><u>Rye</u> costs <del><strong>7</strong></del> <ins><strong>6</strong></ins> &amp; up</p>',
    source: '',
  })
})

test.each([
  ['a URL', 'Old [mill](/12)', 'Old [mill](/21)', '/12'],
  ['alt text', 'Old ![rye](/a.png)', 'New ![spelt](/a.png)', 'rye'],
  ['an image', '![](/a.png)', '![](/b.png)', '<img src="/a.png"'],
  ['a comment', 'Old <!-- rye -->', 'New <!-- spelt -->', 'rye'],
  ['formatting', '*Rye* bread', 'Rye *bread*', '<em>.*Rye'],
  ['a link definition', '[mill]: /rye', '[mill]: /oat', 'rye'],
  ['whitespace', 'Rye  bread', 'Rye bread', '␣'],
  ['a formula', 'So $a + b$.', 'So $a - b$.', '<math'],
  ['a heading level', 'Rye\n\n## Oat', 'Rye\n\n### Oat', ''],
])('shows a change of %s', (_, text, original, inserted) => {
  const { text: html, source } = compare(text, original)
  expect([html, source].join()).toMatch(
    inserted ? new RegExp(`<ins>(?:(?!</ins>).)*${inserted}`, 's') : '<del>',
  )
})

test('a passage adds no scripts, ids, links, headings or controls to the page', () => {
  const text =
    '# Title\n\n- [x] [a](/a) `<input>` &lt;a&gt;\n\n<script>1</script><button>b</button>'
  const compared = [...compareAll('Other', text), ...compareAll(text, text, '')]
  const html = compared.flatMap(({ excerpt, result }) => [
    excerpt.text,
    excerpt.source,
    result.text,
    result.source,
  ])
  expect(html.join()).not.toMatch(/<(?:script|a|h\d|input|button)\b| id=/)
})

test('shows no Markdown for a list that only has another item', () => {
  expect(compare('1. a\n2. x\n2. b', '1. a\n2. b').source).toBe('')
})

test('shows six words around a change, and the whole passage in the result', () => {
  const write = (word: string) => `${count('a', 200)} ${word} ${count('b', 200)}`
  const { excerpt, result } = compareAll(write('tank'), write('pump'))[0]!
  expect(excerpt.text).toBe(
    '<p>[…] a194 a195 a196 a197 a198 a199 <del>tank</del> <ins>pump</ins> b0 b1 b2 b3 b4 b5 […] </p>',
  )
  expect(result.text).toBe(`<p>${write('<ins>pump</ins>')}</p>`)
})

test('abridges Chinese text by characters', () => {
  const write = (word: string) => `${'今天天气很好'.repeat(9)}${word}${'我们去了公园'.repeat(9)}`
  expect(compare(write('茶'), write('水')).text).toBe(
    '<p>[…] 今天天气很好今天天气很好<del>水</del> <ins>茶</ins>我们去了公园我们去了公园[…] </p>',
  )
})

test('omits distant list items and table rows, but keeps the numbers and columns of the others', () => {
  const list = (word: string) => `1. ${count('a', 9)}\n2. ${count('b', 9)} ${word}`
  expect(compare(list('x'), list('y')).text).toMatch(/^<ol><li value="2">\[…\] b3/)
  const table = (word: string) => `| A | B |\n|-|-|\n| c | ${count('a', 9)} ${word} |`
  expect(compare(table('x'), table('y')).text).toMatch(/<table><tbody><tr><td><\/td><td>\[…\] a3/)
})

test.each([
  ['a paragraph', (text: string) => text],
  ['a long list', (text: string) => `- ${text.replace(/ (?=[ab]\d)/g, '\n- ')}`],
  ['code', (text: string) => `~~~\n${text}\n~~~`],
])('marks deleted words that a version restores far from its own change, in %s', (_, format) => {
  const write = (phone: string, day: string) =>
    format(`${count('a', 400)} call${phone} now ${count('b', 400)} ${day}`)
  const [ada, ben] = compareAll(
    write(' 555 0134', 'Friday'),
    write('', 'Friday'),
    write(' 555 0134', 'Monday'),
  )
  expect(ben!.excerpt.text).toContain('call <mark>555 0134</mark> now')
  expect(ben!.result.text).toContain('call <mark>555 0134</mark> now')
  expect([ada!.restored, ben!.restored]).toEqual(['Friday', '555 0134'])
})

test.each([1, 3])(
  'marks deleted words in a paragraph that has moved across %i others',
  (crossed) => {
    const call = (phone: string, day: string) =>
      `${count('c', 60)} call${phone} before ${day}. Bye.`
    const rest = ['x', 'y', 'z']
      .slice(0, crossed)
      .map((each) => `${count(each, 40)}.`)
      .join('\n\n')
    const [ada, ben] = compareAll(
      `${call(' on 555 0134', 'Friday')}\n\n${rest}`,
      `${call('', 'Friday')}\n\n${rest}`,
      `${rest}\n\n${call(' on 555 0134', 'Monday')}`,
    )
    expect([ada!.restored, ben!.restored]).toEqual(['Friday.', 'on 555 0134'])
    expect(ben!.excerpt.text).toMatch(/<mark>on 555 0134<\/mark>.*Monday/)
    expect(ben!.excerpt.text).not.toMatch(/[cxyz]20/)
    expect(ben!.excerpt.source).toBe('')
  },
)

test('marks no heading level if the paragraph above a heading is removed', () => {
  expect(compare('## Oats\n\nSoak.', 'Rye first.\n\n## Oats\n\nSoak.').text).not.toContain('<ins>')
})

test('never omits new or restored words', () => {
  const [old, added] = [count('a', 99), count('b', 99)]
  const { text } = compareAll(old, '', `${old} ${added}`)[1]!.excerpt
  expect(text).toBe(`<p><mark>${old}</mark><ins> ${added}</ins></p>`)
})

test('without an original, marks the words that the other version lacks', () => {
  expect(
    compareAll(undefined, 'A red hat', 'A blue hat').map(({ excerpt }) => excerpt.text),
  ).toEqual(['<p>A <ins>red</ins> hat</p>', '<p>A <ins>blue</ins> hat</p>'])
})

test('a version that is too long to render is compared as Markdown, and stays text', () => {
  const original = render(`${count('a', 30)} rye <b> ${count('b', 30)}`)
  const long = { source: original.source.replace('rye', 'oat') }
  const { excerpt, result } = compareVersions(original, [long], {})(long)
  expect(excerpt.text).toMatch(/a29 <del>rye<\/del> ?<ins>oat<\/ins> &lt;b&gt; b0/)
  expect(excerpt.text).not.toContain('a0 ')
  expect(result.text).toMatch(/a0 .*oat.* b29/)
})

test.each([
  ['list items', '- Rye\n- Oats\n  - Spelt', 'Rye Oats Spelt'],
  ['table cells', '| Rye | Oats |\n|-|-|\n| Five | Six |', 'Rye Oats Five Six'],
  ['lines and paragraphs', 'Rye\\\nOats\n\nSpelt', 'Rye Oats Spelt'],
  ['formatted words', '**Rye** and [oats](/o), un*sal*ted', 'Rye and oats, unsalted'],
])('the quotation of restored %s has the spacing of the text', (_, original, quotation) => {
  expect(compareAll(original, '', original)[1]!.restored).toBe(quotation)
})

test.each(['Rye\n\n&nbsp;', '- Rye\n- &nbsp;'])(
  'shows no code point for the empty block in %j',
  (text) => {
    const { excerpt, result } = compareAll(text.replace(/\n.*$/s, ''), text)[0]!
    expect(excerpt.text).toContain('↵')
    expect(excerpt.text + result.text).not.toContain('U+00A0')
  },
)

test('passages above the size limit are shown as text, without a word diff', () => {
  const write = (word: string) => ({ source: `${'ab '.repeat(passageCharsMax / 3)}${word} <b>` })
  const versions = [write('oat'), write('spelt')]
  const { excerpt, result } = compareVersions(write('rye'), versions, {})(versions[0]!)
  const [old, now] = ['rye', 'oat'].map((word) => escapeHtml(write(word).source))
  expect(excerpt.text === `<del>${old}</del> <ins>${now}</ins>`).toBe(true)
  expect(result.text === now).toBe(true)
})
