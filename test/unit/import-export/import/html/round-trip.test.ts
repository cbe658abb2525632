/** Converting HTML to Markdown and rendering it must preserve the visible text and its whitespace. */

import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import {
  renderCommentMarkdown,
  renderPostMarkdown,
} from '../../../../../src/content/markdown/markdown.ts'
import { sanitize } from '../../../../../src/content/markdown/sanitize.ts'
import { htmlToMarkdown } from '../../../../../src/import-export/import/html/html-to-markdown.ts'
import { block, line } from '../../../../support/html-arbitraries.ts'
import { extractVisibleText } from '../../../../support/visible-text.ts'
import { rounds } from '../../../../support/rounds.ts'

const originalText = (html: string): string => extractVisibleText(sanitize(html, 'post'))
const convertedText = (html: string): string =>
  extractVisibleText(renderPostMarkdown(htmlToMarkdown(html) ?? ''))

describe('htmlToMarkdown at element boundaries', () => {
  test.each([
    ['<span>We went to </span><b>Faro</b><span> and back.</span>', 'We went to **Faro** and back.'],
    ['One<b> two</b> three<i> </i>four', 'One **two** three four'],
    ['Look <a href="/x"> here </a>now', 'Look [here](/x) now'],
    ['Type<code> ls </code>now', 'Type `ls` now'],
    ['a<u> b </u>c', 'a <u>b</u> c'],
    ['a&nbsp;<b>b</b>&nbsp;c', 'a\u00a0**b**\u00a0c'],
    ['a<em> <img src="/b.png" alt=""></em> c', 'a *![](/b.png)* c'],
    ['<a href="/x">a<b><code>b</code>c</b>d</a>', '[a<strong>`b`c</strong>d](/x)'],
    ['<b><i>a</i> <i>b</i></b>', '<strong>*a* *b*</strong>'],
    ['<b><s>a <i>b</i></s></b>', '**<del>a *b*</del>**'],
    ['So!<b><a href="/x">y</a></b>', 'So\\!**[y](/x)**'],
  ])('preserves the spacing in %s', (html, markdown) => {
    expect(htmlToMarkdown(html)).toBe(markdown)
  })

  test('does not turn the title of a standalone image into a caption', () => {
    expect(htmlToMarkdown('<p><img src="/a.jpg" title="DSC01" alt="A"></p>')).toBe('![A](/a.jpg)')
  })

  test('renders a www URL without a backslash', () => {
    expect(htmlToMarkdown('See http://www.a.example/b now')).toBe('See http://www.a.example/b now')
    expect(convertedText('<p>http://www.a.example/b?c=1</p>')).toBe('http://www.a.example/b?c=1')
    expect(convertedText('http://a.example/b[www.c.example]')).toBe(
      'http://a.example/b[www.c.example]',
    )
    expect(convertedText('or www.a.example')).toBe('or www.a.example')
  })

  test('ends a bare URL at a line break', () => {
    expect(htmlToMarkdown('http://a.example/b<br>c')).toBe('<http://a.example/b>\\\nc')
    expect(convertedText('http://a.example/b<br>c')).toBe('http://a.example/b c')
  })
})

describe('HTML to Markdown round trip', () => {
  test('preserves the visible text of inline content', async () => {
    await fc.assert(
      fc.property(line, (html) => {
        expect(convertedText(html)).toBe(originalText(html))
      }),
      { numRuns: rounds(100, 300) },
    )
  })

  test.each([
    'un<b>believ</b>able',
    '(a)<i>b</i> c',
    'src/<b>.env</b>',
    '<a href="/x">a<b>b</b> c</a>',
  ])('adds no asterisks to the comment %s', (html) => {
    const markdown = htmlToMarkdown(html, 'comment') ?? ''
    expect(extractVisibleText(renderCommentMarkdown(markdown))).toBe(originalText(html))
  })

  test.each([
    '<b>$</b> my_price <b>$</b>',
    '<b>$</b><a href="/x">&lt;T&gt;<b>$</b> a</a>',
    '<a href="/x">$*]($ a</a>',
  ])('does not take the markup between the dollar signs of %s for a formula', (html) => {
    expect(convertedText(html)).toBe(originalText(html))
  })

  test('preserves the visible text of a comment', async () => {
    await fc.assert(
      fc.property(fc.array(block, { minLength: 1, maxLength: 3 }), (blocks) => {
        const html = blocks.join('\n').replace(/<img[^<>]*>/g, '')
        const markdown = htmlToMarkdown(html, 'comment') ?? ''
        expect(extractVisibleText(renderCommentMarkdown(markdown))).toBe(originalText(html))
      }),
      { numRuns: rounds(100, 300) },
    )
  })

  test('preserves the visible text of block content', async () => {
    await fc.assert(
      fc.property(fc.array(block, { minLength: 1, maxLength: 3 }), (blocks) => {
        const html = blocks.join('\n')
        expect(convertedText(html)).toBe(originalText(html))
      }),
      { numRuns: rounds(100, 300) },
    )
  })
})
