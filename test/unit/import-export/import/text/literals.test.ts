import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { readMarkdownPost } from '../../../../../src/import-export/import/markdown/markdown-post.ts'
import type { Site } from '../../../../../src/import-export/import/sites/site.ts'
import { findLinkTargets } from '../../../../../src/import-export/import/text/links.ts'
import { rewriteProse } from '../../../../../src/import-export/import/text/literals.ts'

function convert(body: string, options: Partial<Site> = {}, path = 'a.md'): string {
  const site: Site = {
    detection: { origin: '', text: '' },
    classify: ({ metadata = new Map() }) => ({ kind: 'post', path, metadata }),
    ...options,
  }
  const text = `---\ntitle: A\nsize: 7\n---\n${body}`
  const read = readMarkdownPost({ path, text, nowMs: 0, changedAtMs: 0 }, site)
  if (read.kind !== 'post') throw new Error(read.reason)
  return read.post.body
}

const flag = fc.boolean()
const sites = fc.record({
  isVault: flag,
  isPandoc: flag,
  isLiquid: flag,
  dialect: fc.record({
    hasShortHeadings: flag,
    hasHardBreaks: flag,
    hasHighlights: flag,
    hasBalancedHtmlBlocks: flag,
    isKramdown: flag,
  }),
})

/** Outside code and math, some dialect rewrites each of these. */
const inlineSyntax = [
  ...[':tada:', '==a==', 'a^[bc]', '**a:**b', '<<a>>', 'a^2^', 'a~2~', '[a]{.mark}', '[[a]]'],
  ...[
    '[a](b c.md)',
    '![a|30](b.png)',
    '![a](b.png =2x)',
    '%% a %%',
    "{'a'}",
    '<A b={1} />',
    '{# a #}',
  ],
]
const blockSyntax = [
  ...['|a| = |b|', '##a', '[TOC]', '^', 'a \\\\', '{: .a\n.b}', '::: tip\na\n:::', '#. a', '| a'],
  ...['!!! tip\n    a', '> [!hint] a', '@[youtube](a)', "import a from 'a'", 'a ^b', '<br>\na'],
  ...['a\n\n\n\nb', 'a  ', 'a\n\n    :::c\n    b'],
]
const words = fc
  .array(fc.constantFrom(...inlineSyntax), { minLength: 1, maxLength: 3 })
  .map((parts) => parts.join(' + '))
const lines = fc
  .array(fc.constantFrom(...inlineSyntax, ...blockSyntax), { minLength: 1, maxLength: 5 })
  .map((parts) => parts.join('\n'))

const prefixLines = (text: string, prefix: string): string =>
  text.replace(/^.*$/gm, (line) => (line === '' ? prefix.trimEnd() : prefix + line))

const mdxLiterals = [
  words.map((text) => `\`${text} {{ a }}\``),
  words.map((text) => `$\\pi ${text} {{a}}^{{10}}$`),
  words.map((text) => `\\(\\pi ${text}\\)`),
  lines.map((text) => `\`\`\`\n${text}\n{{ a }}\n\`\`\``),
  lines.map((text) => `~~~~ md\n~~~\n${text}\n~~~~`),
  lines.map((text) => `$$\n\\pi\n${text}\n$$`),
  lines.map((text) => `\\[\n\\pi\n${text}\n\\]`),
  lines.map((text) => `\\begin{flalign}\n${text}\n\\end{flalign}`),
]
const markdownLiterals = [
  ...mdxLiterals,
  words.map((text) => `<code>a ${text}</code>`),
  lines.map((text) => `<pre>\n${text}\n</pre>`),
  lines.map((text) => prefixLines(`a\n${text}`, '    ')),
]

/** The opening line, the prefix of the content before and after conversion, and the closing line. */
const containers = fc.constantFrom<readonly [string, string, string, string]>(
  ['Text', '', '', ''],
  ['> Text', '> ', '> ', ''],
  ['1. One\n   - Two', '     ', '     ', ''],
  ['> - One', '>   ', '>   ', ''],
  ['[^a]: Text', '    ', '    ', ''],
  ['::: tip\nText', '', '> ', ':::'],
  ['!!! tip\n    Text', '    ', '> ', ''],
)

test.each([
  ['a.md', markdownLiterals],
  ['a.mdx', mdxLiterals],
])(
  'no dialect changes code or math in %s, and the text around it is converted',
  async (path, literals) => {
    await fc.assert(
      fc.property(
        sites,
        fc.oneof(...literals),
        containers,
        (site, literal, [open, from, to, close]) => {
          const source = `:tada:\n\n${open}\n${prefixLines(`\n${literal}\n\nText`, from)}\n${close}\n\n:tada:`
          const body = convert(source, site, path)
          expect(body).toContain(`\n${prefixLines(literal, to)}\n`)
          expect(body).toMatch(/^🎉[^]*🎉$/)
        },
      ),
      { seed: 1, numRuns: 300 },
    )
  },
)

test('restores the lines that a rewrite does not change', async () => {
  const unit = fc.constantFrom(
    ...'`|```|$|$$|\\pi|\n|\n\n|    |\t|> |- |<pre>|</pre>|§|1'.split('|'),
  )
  await fc.assert(
    fc.property(fc.string({ unit, maxLength: 40, size: 'max' }), (text) => {
      expect(rewriteProse(text, (masked) => `A\n${masked}`)).toBe(`A\n${text}`)
    }),
    { seed: 1, numRuns: 300 },
  )
})

test.each([
  'From $5 :tada: to $9',
  '\\(so :tada: \\)',
  'A \\` :tada: `b`',
  '- a ` :tada:\n- b `',
  '- a\n\n    :tada:',
  'a\n    :tada:',
  '<div>\n\n    :tada:\n</div>',
  '> ```\n> a\n\n:tada:',
  'The <code> tag :tada: <code>a</code>',
])('converts the prose in %j', (text) => {
  expect(convert(text)).toBe(text.replace(':tada:', '🎉'))
})

test.each([
  ['$$n = {{ page.size }}$$', '$$n = 7$$'],
  ['$$ {% raw %}\\frac{{a}}{b}{% endraw %} $$', '$$ \\frac{{a}}{b} $$'],
  ['$$a^2{% comment %}b{% endcomment %}$$', '$$a^2$$'],
  [
    '{% highlight md %}\n![[a.png]] <A b={1} />\n{% endhighlight %}',
    '```md\n![[a.png]] <A b={1} />\n```',
  ],
  ['<div>\n  <pre>\n  a\n  </pre>\n</div>', '<div>\n<pre>\n  a\n  </pre>\n</div>'],
  ['::: details `<b>`\na\n:::', '<summary>`&lt;b&gt;`</summary>'],
])('converts the markup around the code or formula in %j', (text, expected) => {
  expect(convert(text, { isLiquid: true, dialect: { hasBalancedHtmlBlocks: true } })).toContain(
    expected,
  )
})

test('aligns the columns of a pandoc table that contains code', () => {
  const table = 'Code     Use\n-------  ---\n`a^2^`   b^2^\n'
  expect(convert(table, { isPandoc: true })).toContain('| `a^2^` | b<sup>2</sup> |')
})

test('finds no links in formulas or nested code', () => {
  const text = '$\\phi[f](x)$ [a](b)\n\n    [c](d)\n\n> ~~~\n> [e](f)\n> ~~~'
  expect([...findLinkTargets(text)]).toEqual(['b'])
})

test('converts a tab-indented callout and keeps the tabs in its code', () => {
  expect(convert('!!! tip\n\n\tRun:\n\n\t```\n\tall:\n\t\tcc\n\t```')).toContain(
    '> [!TIP]\n> Run:\n>\n> ```\n> all:\n> \tcc\n> ```',
  )
})

test('keeps indented code and nested lists in a collapsible callout', () => {
  const content = 'Run:\n\n    a *b*\n\n- c\n    - d'
  expect(
    convert(`??? tip\n${prefixLines(content, '    ')}`, {
      dialect: { hasBalancedHtmlBlocks: true },
    }),
  ).toContain(content)
})

test('converts an MDX CodeBlock to fenced code, unless it is an example', () => {
  const source =
    '<CodeBlock language="jsx" title="a.js">\n{`f(\n  <B c={\\`d\\`} />)`}\n</CodeBlock>'
  expect(convert(source, {}, 'a.mdx')).toContain('```jsx title="a.js"\nf(\n  <B c={`d`} />)\n```')
  expect(convert(`~~~\n${source}\n~~~`, {}, 'a.mdx')).toContain(source)
})
