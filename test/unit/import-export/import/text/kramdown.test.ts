import { expect, test } from 'vitest'
import { convertDialect } from '../../../../../src/import-export/import/text/dialects.ts'
import { renderPostMarkdown } from '../../../../../src/content/markdown/markdown.ts'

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

test.each([
  'So:\n\n$$\n|u| + |v| \\ge |u + v|\n$$\n',
  '$$\n|u| = 1\n\n|v| = 2\n$$\n',
  'The length of the vector is written\n|v| in most books.\n',
  '|v| is the length,\nin most books.\n',
])('does not turn %j into a table', (text) => {
  expect(convertDialect(text, { isKramdown: true })).toBe(text)
})

test('does not end a table cell at a vertical bar in code or math', () => {
  const html = render('| `ls | wc` | $$|z|^2$$ |\n| a | b |\n')
  expect(html).toContain('<td><code>ls | wc</code></td><td><math')
  expect(html.match(/<td>/g)).toHaveLength(4)
})

test.each([
  ['[Rye](/rye){:target="_blank"\n  rel="me"} sells', '[Rye](/rye) sells'],
  ['> *Rye*{:\n> .grain title="a\n> b"}', '> *Rye*'],
  ['## Rye\n{: .wide\n#grain}', '## Rye {#grain}'],
  ['{:lead: .big\n.grey}\n\nRye', 'Rye'],
  ['{::options a="1"\nb="2" /}\n\n<<Bake\nit>>', '«Bake\nit»'],
])('reads the wrapped syntax in %j', (text, equivalent) => {
  expect(render(text)).toBe(render(equivalent))
})

test('keeps one table across a separator with a single vertical bar', () => {
  expect(render('| a | b\n|----\n| c | d\n|====\n| e | f\n').match(/<tr>/g)).toHaveLength(3)
})
