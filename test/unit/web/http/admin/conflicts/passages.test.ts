import { expect, test } from 'vitest'

import { renderPostMarkdown } from '../../../../../../src/content/markdown/markdown.ts'
import {
  markDifferences,
  parsePassage,
} from '../../../../../../src/web/http/admin/conflicts/passages.ts'

const render = (source: string) => parsePassage(source, renderPostMarkdown(source, { math: true }))
const compare = (text: string, other: string) => markDifferences(render(text), [render(other)])

test('marks differing words inside formatting, without showing Markdown', () => {
  expect(compare('[Rye](/rye) costs **6** & up', '[Rye](/rye) costs **7** & up')).toEqual({
    html: '<p><u>Rye</u> costs <strong><mark>6</mark></strong> &amp; up</p>\n',
  })
})

test.each([
  ['a URL', 'Old [mill](/12)', 'New [mill](/21)'],
  ['alt text', 'Old ![rye](/a.png)', 'New ![spelt](/a.png)'],
  ['a comment', 'Old <!-- rye -->', 'New <!-- spelt -->'],
  ['formatting', '*Rye* bread', 'Rye *bread*'],
  ['a link definition', '[mill]: /rye', ''],
])('also shows the Markdown of passages that differ in %s', (_, text, other) => {
  expect(compare(text, other).source).toContain('<mark>')
})

test('renders a formula, and marks its differences in the Markdown', () => {
  const { html, source } = compare('So $a + b$.', 'So $a - b$.')
  expect(html).toMatch(/^<p>So <math.*<\/math>\.<\/p>/s)
  expect(source).toContain('<mark>+</mark>')
})

test('a passage adds no scripts, ids, links, headings or controls to the page', () => {
  const text = '# Title\n\n- [x] [a](/a) `<input>`\n\n<script>1</script><button>b</button>'
  const { html, source } = compare(text, 'Other')
  expect([html, source].join()).not.toMatch(/<(?:script|a|h\d|input|button)\b| id=/)
})

test('shows no Markdown for a list that only has another item', () => {
  expect(compare('1. a\n2. x\n2. b', '1. a\n2. b').source).toBeUndefined()
})

test.each([
  ['paragraph', 'Rye is \n\ndark.', 'Rye is dark.'],
  ['list item', '- Rye is\n- dark.', '- Rye is dark.'],
])('shows no Markdown for a split %s', (_, split, joined) => {
  expect(compare(split, joined).source).toBeUndefined()
  expect(compare(joined, split).source).toBeUndefined()
})

test('abridges the unchanged paragraphs of a long passage', () => {
  const { html } = compare(
    'a b c d e f g h X'.replaceAll(' ', '\n\n'),
    'a b c d e f g h'.replaceAll(' ', '\n\n'),
  )
  expect(html.replace(/<.*?>|\n/g, '')).toBe('a[…]hX')
})
