import { expect, test } from 'vitest'
import { htmlToMarkdown } from '../../../../../src/import-export/import/html/html-to-markdown.ts'
import { convertDialect } from '../../../../../src/import-export/import/text/dialects.ts'
import { renderPostMarkdown } from '../../../../../src/content/markdown/markdown.ts'

const render = (text: string): string =>
  renderPostMarkdown(convertDialect(text, { hasBalancedHtmlBlocks: true }))

test('an HTML table with blank lines between its cells is not rendered as code', () => {
  const html = render(
    '<table>\n  <tr>\n    <td>\n      Salt\n    </td>\n\n    <td>\n      Oil\n    </td>\n  </tr>\n</table>\n\nEnd',
  )
  expect(html).not.toContain('<code')
  expect(html.match(/<td>/g)).toHaveLength(2)
  expect(html).toContain('<p>End</p>')
})

test.each([
  ['<div markdown="1">\n*Salt*\n</div>', '<em>Salt</em>'],
  ['<div class="note" markdown>\n*Salt*\n</div>', '<em>Salt</em>'],
  [
    '<details markdown="1">\n  <summary>More</summary>\n  *Salt*\n\n  - a\n    - b\n</details>',
    '<summary>More</summary>\n<p><em>Salt</em></p>\n<ul>\n<li>a<ul>',
  ],
])('renders Markdown inside an element with a markdown attribute: %j', (text, part) => {
  expect(render(text)).toContain(part)
  expect(render(text)).not.toContain('markdown')
  expect(renderPostMarkdown(convertDialect(text))).toContain(part)
})

test.each([
  '<hr>',
  '<br>',
  '<p></p>',
  '<p>a</p>',
  '<h2 id="a">a</h2>',
  '<div>\n  <i>a</i>\n</div>',
])('renders the line after %j as Markdown', (html) => {
  expect(render(`One\n\n${html}\n**Salt** [b](/c)`)).toContain('<strong>Salt</strong> <a')
  const fence = `\`\`\`\n${html}\nb\n\`\`\`\n`
  expect(convertDialect(fence, { hasBalancedHtmlBlocks: true })).toBe(fence)
})

test('preserves the indentation of code inside HTML', () => {
  const pre = '<div>\n<pre>\n    a\n\n      b\n</pre>\n</div>'
  expect(convertDialect(pre, { hasBalancedHtmlBlocks: true })).toBe(pre)
  const fence = '```html\n<table>\n\n    <td>\n</table>\n```\n'
  expect(convertDialect(fence, { hasBalancedHtmlBlocks: true })).toBe(fence)
})

test('renders fenced code that directly follows HTML', () => {
  const html = render('<p>So:</p>\n~~~html\n<b>x</b>\n~~~\n\nEnd')
  expect(html).toContain('<pre')
  expect(html).not.toContain('~~~')
})

test('converts a Gist script outside code to a link', () => {
  const script = '<script src="https://gist.github.com/ann/12ab.js?file=a.js"></script>'
  const link = '<a href="https://gist.github.com/ann/12ab">'
  expect(render(`Run this:\n\n${script}\n\nEnd`)).toContain(link)
  expect(htmlToMarkdown(`<p>Run:</p>${script}`)).toContain('https://gist.github.com/ann/12ab')
  expect(convertDialect(`\`${script}\``)).toBe(`\`${script}\``)
})
