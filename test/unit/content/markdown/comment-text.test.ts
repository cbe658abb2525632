import { expect, test } from 'vitest'

import { renderCommentMarkdown } from '../../../../src/content/markdown/markdown.ts'
import { escapeMarkdown } from '../../../../src/content/syntax/escape-markdown.ts'
import { unescapeHtml } from '../../../../src/common/encoding/text.ts'

const r = String.raw
const render = (source: string): string => unescapeHtml(renderCommentMarkdown(source))

test.each([
  '¯\\_(ツ)_/¯',
  '¯\\_(ツ)_/¯ and ¯\\_(ツ)_/¯',
  r`Open C:\maps\_new or C:\_old`,
  r`\\server\share\_a_\b and .\src\*.ts or .\lib\*.ts`,
  r`Match \d+\.\d+ or \w\<b>`,
  'Edit __init__.py and pkg/__main__.py',
  "if __name__ == '__main__': print(a.__dict__, __FILE__)",
  'Ignore src/*.js,lib/*.ts and src/**/*.css',
  '1999. What a year',
  '08. April',
  '9. - 11. April',
  '+ 1',
  '9. 4. 2027',
  'A box of 40*25*3 cm, 2**3**2 or 1_000_000',
  '^_^ thanks ^_^ or -_- and >_<',
])('a comment shows %s as typed, and also after an import', (text) => {
  expect(render(text)).toBe(`<p>${text}</p>\n`)
  expect(render(escapeMarkdown(text))).toBe(`<p>${text}</p>\n`)
})

test.each([
  ['_one_, __two words__', '<em>one</em>, <strong>two words</strong>'],
  ['_this_/_that_, *a*/*b*', '<em>this</em>/<em>that</em>, <em>a</em>/<em>b</em>'],
  [r`\*not\* snake\_case`, '*not* snake_case'],
  [r`**C:\maps\_new**`, r`<strong>C:\maps\_new</strong>`],
])('a comment still applies the Markdown in %s', (source, html) => {
  expect(render(source)).toBe(`<p>${html}</p>\n`)
})

test.each([
  ['9. a\n23. *b*', '<ol><li value="9">a</li><li value="23"><em>b</em></li></ol>'],
  ['2) a\n\n1) b', '<ol><li value="2"><p>a</p></li><li value="1"><p>b</p></li></ol>'],
  ['> 5. a\n> 5. b', '<blockquote><ol><li value="5">a</li><li value="5">b</li></ol></blockquote>'],
  ['1. Juli\n1. Mai', '<ol><li value="1">Juli</li><li value="1">Mai</li></ol>'],
  ['4. a\n5. b', '<ol start="4"><li>a</li><li>b</li></ol>'],
  ['1. a\n1. b', '<ol><li>a</li><li>b</li></ol>'],
])('a comment numbers the lines of %j as intended', (source, html) => {
  expect(render(source).replaceAll('\n', '')).toBe(html)
})

test('a comment keeps the signs of its pros and cons', () => {
  expect(render('+ light\n- small').match(/[+-] \w+/g)).toEqual(['+ light', '- small'])
  expect(render('+ light\n+ small')).toContain('<li>small</li>')
})

test.each(['```diff\n- old\n+ new\n```', '~~~\n+ 1\n~~~', '```\n+ unclosed'])(
  'the signs in the code block %j do not affect a list in the same comment',
  (code) => {
    expect(render(`- tea\n- jam\n\n${code}`)).toContain('<li>jam</li>')
    expect(render(`+ light\n- small\n\n${code}`)).not.toContain('<li>')
  },
)
