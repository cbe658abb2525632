import { expect, test } from 'vitest'

import { renderCommentMarkdown } from '../../../../src/content/markdown/markdown.ts'
import { escapeMarkdown } from '../../../../src/content/syntax/escape-markdown.ts'
import { unescapeHtml } from '../../../../src/common/text.ts'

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
