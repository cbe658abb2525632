import { describe, expect, test } from 'vitest'

import {
  deepenHeadings,
  excerpt,
  leadText,
  plainText,
  rebase,
  splitBlocks,
} from '../../../../src/content/markdown/html-fragments.ts'
import { renderPostMarkdown } from '../../../../src/content/markdown/markdown.ts'
import { makeText, seeded } from '../../../bench/blog-data.ts'

describe('splitBlocks', () => {
  test('splits HTML into complete top-level elements', () => {
    const html = '<p>a <em>b</em><br /></p>\n<hr />\n<ul><li><p>c</p></li></ul>\ntail'
    expect(splitBlocks(html)).toEqual([
      '<p>a <em>b</em><br /></p>',
      '\n<hr />',
      '\n<ul><li><p>c</p></li></ul>',
      '\ntail',
    ])
  })

  test('preserves all content of a 170 kB post', () => {
    const html = renderPostMarkdown(makeText(170_000, seeded(1)))
    const blocks = splitBlocks(html)
    expect(blocks.length).toBeGreaterThan(20)
    expect(blocks.join('').trim()).toBe(html.trim())
  })
})

describe('rebase', () => {
  test('resolves fragments and relative URLs, and keeps absolute ones', () => {
    const html =
      '<h2 id="x">t</h2><a href="#x">1</a><a href="y?a=1&amp;b=2">2</a><a href="/z">3</a>' +
      '<a href="https://e.example/">4</a><a href="mailto:a@b">5</a><img src="../i.png" alt="" />'
    expect(rebase(html, '/posts/p')).toBe(
      '<h2>t</h2><a href="/posts/p#x">1</a><a href="/posts/y?a=1&amp;b=2">2</a><a href="/z">3</a>' +
        '<a href="https://e.example/">4</a><a href="mailto:a@b">5</a><img src="/i.png" alt="" />',
    )
    expect(rebase('<img src="a.png" srcset="a.png 1x, /b.png 2x">', 'https://b.example/p/q')).toBe(
      '<img src="https://b.example/p/a.png" srcset="https://b.example/p/a.png 1x, https://b.example/b.png 2x">',
    )
    expect(rebase('<a href="/z">3</a>', 'https://blog.example/posts/p')).toBe(
      '<a href="https://blog.example/z">3</a>',
    )
  })
})

describe('rebase of headings', () => {
  test('removes heading ids and self-links', () => {
    const html = renderPostMarkdown('## One `two`\n\ntext')
    expect(html).toContain('<a class="self" href="#one-two">One <code>two</code></a>')
    expect(rebase(html, '/posts/p')).toBe('<h2>One <code>two</code></h2>\n<p>text</p>\n')
  })
})

describe('headings and excerpts', () => {
  test('deepened headings stop at h6', () => {
    expect(deepenHeadings('<h2>a</h2><h6>b</h6>')).toBe('<h3>a</h3><h6>b</h6>')
  })

  test('leadText uses the first paragraphs and skips headings and code', () => {
    expect(leadText('<h2>Head</h2><pre>code</pre><p>The &amp; text</p>')).toBe('The & text')
    expect(plainText('<p>a</p><p>b</p>')).toBe('a b')
  })

  test('an excerpt ends between words', () => {
    expect(excerpt('one two three', 9)).toBe('one two…')
    expect(excerpt('short', 9)).toBe('short')
  })
})

test.each([
  ['Meet on ~~Monday~~ Friday.', 'Meet on Friday.'],
  ['## Kit\n\n### Hives\n\n- Smoker\n- Veil\n  - Spare', 'Smoker · Veil · Spare'],
  ['Bring:\n\n- a smoker\n- a veil\n\nThen wait.', 'Bring: a smoker · a veil · Then wait.'],
  ['Bees.\n\n- Smoker\n\n- Veil\n\nHoney.', 'Bees. Honey.'],
  ['- Smoker\n\nShop: https://bees.example/shop', 'Smoker'],
  [`${'- [A section](#a)\n'.repeat(40)}\nBees.`, 'Bees.'],
  ['**Spring**\n\nBees fly.\n\n**Really.**', 'Bees fly. Really.'],
  ['Dear all\n\nBees fly.', 'Dear all · Bees fly.'],
  ['![](/a.png)\n\n*Taken by [Mo](/mo)*\n\nBees.\n\n*So many.*', 'Bees. So many.'],
  ['![](/a.png)\n*The hive*\n\nBees.', 'Bees.'],
  ['![](/a.png)\n\nPhoto by Mo on Flickr\n\nBees.', 'Bees.'],
  ['![](/a.png)\n\n*Apis* is a *genus*.', 'Apis is a genus.'],
  ['<figure><img src="/a.png"><figcaption><p>Mo</p></figcaption></figure>\n\nBees.', 'Bees.'],
  ['https://vimeo.com/1\n\n> [!NOTE]\n> Bees sting.', 'Bees sting.'],
  ['![](/a.png "The hive")', 'The hive'],
  [
    '![](/a.png)\n\nPhotos by the dozen lay there.\n\nBees.',
    'Photos by the dozen lay there. Bees.',
  ],
  ['## One\n\n## Two', 'One · Two'],
  ['<strike>A <s>b</s> c</strike> D', 'D'],
  [`${'~~Wrong.~~\n\n'.repeat(4)}## Update\n\nRight.`, 'Right.'],
  [
    'Guess.\n\n<details><summary>Hint</summary>\n\nThe butler.\n\n</details>\n\nDone.',
    'Guess. Done.',
  ],
  ['<details><summary>A</summary><details open><summary>B</summary>C</details>D</details>', 'A'],
  ['<details open><summary>Hint</summary>Shown</details>', 'Hint Shown'],
  ['<ruby>東<rp>(</rp><rt>ひがし</rt><rp>)</rp></ruby>へ', '東へ'],
  ['2<sup>16</sup> m s<sup>-1</sup> of CO<sub>2</sub>', '2¹⁶ m s⁻¹ of CO₂'],
  [
    '2<sup>*n*</sup>, 2<sup>n+1</sup>, 10<sup>0.5</sup>, x<sub>i</sub>y',
    '2^n, 2^(n+1), 10^(0.5), x_(i)y',
  ],
  ['2<sup>2<sup>3</sup></sup>', '2^(2³)'],
  [
    'The 4<sup>th</sup> Acme<sup>®</sup> fair <sub>small print</sub>',
    'The 4th Acme® fair small print',
  ],
])('the excerpt of %j is %j', (markdown, text) => {
  expect(leadText(renderPostMarkdown(markdown))).toBe(text)
})
