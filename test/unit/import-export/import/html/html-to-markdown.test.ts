import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { htmlToMarkdown } from '../../../../../src/import-export/import/html/html-to-markdown.ts'
import { htmlToLine } from '../../../../../src/import-export/import/html/html-tree.ts'
import { renderPostMarkdown } from '../../../../../src/content/markdown/markdown.ts'

const escaped = (text: string): string => text.replace(/&/g, '&amp;').replace(/</g, '&lt;')

describe('htmlToMarkdown', () => {
  test('escapes text that looks like Markdown syntax', async () => {
    const word = fc.constantFrom(
      ...[
        '*',
        '_',
        '**a**',
        '#',
        '-',
        '1.',
        '>',
        '[x]',
        '(y)',
        '`',
        '~~',
        '<b>',
        '&amp;',
        '|',
        '\\',
        '!',
        '+',
      ],
      ...['a_b', '$BIGCMS', '===', '---', 'import x', '[^1]', 'word'],
    )
    await fc.assert(
      fc.property(
        fc.array(fc.array(word, { minLength: 1, maxLength: 6 }), { minLength: 1 }),
        (lines) => {
          const html = lines.map((tokens) => `<p>${escaped(tokens.join(' '))}</p>`).join('\n')
          const rendered = htmlToLine(renderPostMarkdown(htmlToMarkdown(html) ?? ''))
          expect(rendered).toBe(htmlToLine(html))
        },
      ),
      { numRuns: 300 },
    )
  })

  test.each([
    ['a<b>b</b>c', 'a**b**c'],
    ['a<b>(b)</b>c', 'a<strong>(b)</strong>c'],
    ['<b> x </b>y', '**x** y'],
    ['<p><cite>Ann<br></cite></p>', '*Ann*'],
    ['<p><em><br>a<br />b<br></em> c</p>', '*a\\\nb*\\\nc'],
    ['<p>a\\<br><b><br>b</b></p>', 'a\\\\\\\n\\\n**b**'],
    ['Hi!<a href="/x">y</a>', 'Hi\\![y](/x)'],
    ['<pre>a\n\n```\nb</pre>', '````\na\n\n```\nb\n````'],
    ['H<sub>2</sub>O', 'H<sub>2</sub>O'],
    ['<table><tr><td>a</td><td>b|c</td></tr></table>', '|   |   |\n| --- | --- |\n| a | b\\|c |'],
    ['<ul><li>a<ul><li>b</li></ul></li></ul>', '- a\n  - b'],
    ['<script>x</script><p>y</p>', 'y'],
    [
      '<span class="katex"><span><math><semantics><mi>x</mi><mo>*</mo><annotation>x*</annotation></semantics></math></span><span class="katex-html">x*</span></span>',
      '<math><semantics><mi>x</mi><mo>&#42;</mo></semantics></math>',
    ],
    ['Within <head>, not below', 'Within , not below'],
  ])('converts %s to %s', (html, markdown) => {
    expect(htmlToMarkdown(html)).toBe(markdown)
  })

  test('returns undefined for 5,000 levels of nesting', () => {
    expect(htmlToMarkdown(`${'<div>'.repeat(5_000)}x`)).toBeUndefined()
  })
})

test('htmlToMarkdown keeps images inside preformatted text', () => {
  expect(htmlToMarkdown('<pre>a\n<a href="b.png"><img src="b.png" alt="B"></a></pre>')).toBe(
    '```\na\n```\n\n![B](b.png)',
  )
})
