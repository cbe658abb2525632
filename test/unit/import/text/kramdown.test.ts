import { expect, test } from 'vitest'
import { convertDialect } from '../../../../src/import/text/dialects.ts'
import { renderPostMarkdown } from '../../../../src/http/markdown/markdown.ts'

const render = (text: string): string =>
  renderPostMarkdown(convertDialect(text, { isKramdown: true, hasBalancedHtmlBlocks: true }))

test('converts kramdown tables without a header or with extra separators', () => {
  const plain = render('Rye:\n\n| one | 1 |\n| two | 2 |\n')
  expect(plain).toContain('<tr><td>one</td><td>1</td></tr>')
  expect(plain).not.toMatch(/<th|<\/td><td><\/td>|---/)
  const framed = render(
    '|------+-----|\n| Rye  | Sum |\n|:-----|----:|\n| one  | 1   |\n|------+-----|\n| two  | 2   |\n|======+=====|\n| all  | 3   |\n',
  )
  expect(framed.match(/<tr>/g)).toHaveLength(4)
  expect(framed).toContain('<th scope="col">Rye</th>')
  expect(framed).toContain('<td class="to-right">2</td>')
  const usual = '| Rye | Sum |\n| --- | --- |\n| one | 1 |\n'
  expect(convertDialect(usual, { isKramdown: true })).toBe(usual)
})

test.each([
  ['One\\\\\ntwo', '<p>One<br />two</p>\n'],
  ['She said <<Bake it>>.', '<p>She said «Bake it».</p>\n'],
  ['{::options toc_levels="2" /}\n\nOne\n^\ntwo', '<p>One</p>\n<p>two</p>\n'],
  ['{::nomarkdown}<b>One</b>{:/nomarkdown}', '<p><b>One</b></p>\n'],
  ['`a\\\\`\n\n```\na <<b>>\\\\\nc\n```', /<code>a\\\\<\/code>[^]*&lt;&lt;b&gt;&gt;\\\\\nc/],
])('renders %j as kramdown does', (text, html) => {
  if (typeof html === 'string') expect(render(text)).toBe(html)
  else expect(render(text)).toMatch(html)
})

test('leaves double backslashes in formulas unchanged', () => {
  const text = '$$\na \\\\\nb\n$$\n\n\\begin{align}\na \\\\\nb\n\\end{align}\n'
  expect(convertDialect(text, { isKramdown: true })).toBe(text)
})
