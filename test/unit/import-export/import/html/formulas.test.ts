import { expect, test } from 'vitest'
import {
  renderCommentMarkdown,
  renderPostMarkdown,
} from '../../../../../src/content/markdown/markdown.ts'
import { escapeFormulas } from '../../../../../src/content/syntax/escape-formulas.ts'
import { extractVisibleText } from '../../../../support/visible-text.ts'

test.each([
  'Let $x_{i}^{*}$ and $y_{j}^{*}$ be, as $\\hat{y}_i = \\sum_j w_{ij}$.',
  '$$\n\\begin{matrix} a & b \\\\ c & d \\end{matrix}\n$$',
  '$$\\{a\\} \\, b_1 * c_1 * d$$, and $a < b$',
  '$$\na\n= b\n- c\n+ d\n$$',
])('keeps Markdown from changing a formula: %s', (text) => {
  const typed = text.replace(/\s+/g, ' ')
  const renderAsTex = (source: string): string =>
    extractVisibleText(
      renderPostMarkdown(source).replace(/<math .*?x-tex">([^<]*).*?<\/math>/gs, '$$$$$1$$$$'),
    )
  const trimmed = typed.replace(/^\$\$ (.*) \$\$$/, '$$$$$1$$$$')
  expect(renderAsTex(text)).toBe(trimmed)
  expect(extractVisibleText(renderCommentMarkdown(text))).toBe(typed)
  // Older imports stored formulas already escaped.
  expect(renderAsTex(escapeFormulas(text))).toBe(trimmed)
})

test('escapes formulas inside a list', () => {
  const text = '1. So:\n\n    - $a_1*b*c$\n    $$\n    a*b*c\n    $$\n'
  expect(escapeFormulas(text)).toBe('1. So:\n\n    - $a_1\\*b\\*c$\n    $$\na\\*b\\*c\n$$\n')
})

test('escapes formulas inside a blockquote, but not its markers', () => {
  const text = '> So:\n> $$\n> a_1\n> - b_1\n> $$\n'
  expect(escapeFormulas(text)).toBe('> So:\n> $$\n> a_1\n> \\- b_1\n> $$\n')
})

test.each([
  'It costs $5 and *not* $6, nor *US$7*.',
  '`$a_1 * b_1 * c$` and\n\n```sh\necho "$a * $b *"\n```\n',
  'As code:\n\n    if ($a ~* (b|^$)) {\n\tif ($a ~* (b|^$)) {\n',
  "**echo '$?'** shows “$?”, and $* all",
  'In ${a_1}*/b*/${c}',
  'From **$5** to **$6**, [see $x](a_b_c) and $y.',
])('leaves text that is not a formula unchanged: %s', (text) => {
  expect(escapeFormulas(text)).toBe(text)
})

test('escapeFormulas handles many dollar signs in linear time', () => {
  for (const part of ['$a ', '$$', '$a_', '$ \n', '$a` '])
    expect(escapeFormulas(part.repeat(100_000))).toHaveLength(part.length * 100_000)
}, 5_000)
