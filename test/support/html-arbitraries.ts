/**
 * Generates messy HTML like that of other CMSs: stray whitespace, nested elements and text that looks like Markdown.
 */

import * as fc from 'fast-check'

const whitespace = fc.constantFrom('', '', ' ', ' ', '  ', '\n', '&nbsp;', ' &nbsp;')
const word = fc.constantFrom(
  ...['Porto', 'and', 'é', 'x', '2', 'snake_case', '漢字', 'שלום', '🎉', '\u200b', "it's"],
  ...['(so)', '.', ',', '…', '“q”', '-', '#', '!', '*', '**', '_', '__', '~', '~~', '`', '|', '1.'],
  ...[
    '[x]',
    '](',
    '&lt;T&gt;',
    '&amp;amp;',
    '\\',
    '$',
    '+',
    ':',
    'http://a.example/b_c',
    '=',
    '--',
  ],
)
const words = fc
  .array(fc.tuple(whitespace, word, whitespace), { minLength: 1, maxLength: 3 })
  .map((all) => all.flat().join(''))
const inlineTags = fc.constantFrom(
  ...['b', 'strong', 'i', 'em', 'span', 'code', 'sub', 'u', 's', 'del', 'small', 'mark', 'font'],
  ...['kbd', 'cite', 'tt', 'q', 'abbr', 'big'],
)

/** `line` generates inline content. `block` generates paragraphs, lists, tables and bare inline content. */
export const { line, block } = fc.letrec<{ piece: string; line: string; block: string }>((tie) => ({
  piece: fc.oneof(
    { maxDepth: 4, depthSize: 'small' },
    words,
    whitespace,
    fc.constantFrom('<br>', '<br /> ', ' <br>', '<img src="a.png" alt="">', '<wbr>', '<b></b>'),
    fc.tuple(inlineTags, tie('line')).map(([name, inner]) => `<${name}>${inner}</${name}>`),
    tie('line').map((inner) => `<a href="/to">${inner.replace(/<\/?a\b[^>]*>/g, '')}</a>`),
  ),
  line: fc.array(tie('piece'), { minLength: 1, maxLength: 4 }).map((all) => all.join('')),
  block: fc.oneof(
    { maxDepth: 3, depthSize: 'small' },
    tie('line'),
    fc
      .tuple(fc.constantFrom('p', 'p', 'div', 'h3', 'center'), tie('line'))
      .map(([name, inner]) => `<${name}>${inner}</${name}>`),
    tie('line').map((inner) => `<table><tr><td>${inner}</td><td>end</td></tr></table>`),
    fc
      .tuple(
        fc.constantFrom('blockquote', 'div', 'b', 'span'),
        fc.array(tie('block'), { maxLength: 3 }),
      )
      .map(([name, inner]) => `<${name}>${inner.join('')}</${name}>`),
    fc
      .tuple(fc.constantFrom('ul', 'ol'), fc.array(tie('block'), { minLength: 1, maxLength: 3 }))
      .map(
        ([name, items]) =>
          `<${name}>${items.map((each) => `<li>${each}</li>`).join('\n')}</${name}>`,
      ),
  ),
}))
