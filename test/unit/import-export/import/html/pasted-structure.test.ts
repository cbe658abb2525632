/** Pasted lists, code, formulas and layout. Each result must also pass the editor's check. */

import { describe, expect, test } from 'vitest'

import {
  renderCommentMarkdown,
  renderPostMarkdown,
} from '../../../../../src/content/markdown/markdown.ts'
import {
  createPastedPattern,
  htmlToMarkdown,
  pastedToMarkdown,
} from '../../../../../src/import-export/import/html/pasted.ts'
import { keepsText } from '../../../../../src/web/browser/rich-text/content/paste-check.ts'
import { parseMarkdown } from '../../../../../src/web/browser/rich-text/markdown/parse.ts'

const isAccepted = (html: string, markdown: string, text = ''): boolean =>
  keepsText(createPastedPattern(html, text), parseMarkdown(markdown).children)

function expectPasted(_name: string, html: string, markdown: string): void {
  expect(pastedToMarkdown(html)).toBe(markdown)
  expect(isAccepted(html, markdown)).toBe(true)
}

function expectPastedAndImported(name: string, html: string, markdown: string): void {
  expectPasted(name, html, markdown)
  expect(htmlToMarkdown(html)).toBe(markdown)
}

const word = (marker: string, text: string, level = 1, tag = 'p'): string =>
  `<${tag} style='mso-list:\nl1 level${level} lfo1'><![if !supportLists]><b><span style='mso-list:Ignore'>${marker}<span>&nbsp; </span></span></b><![endif]>${text}</${tag}>\n`
const wordWeb = (start: number, text: string, level = 1, format = `%${level}.`): string =>
  `<div class="ListContainerWrapper"><ol start="${start}"><li data-listid="4" data-leveltext="${format}" data-aria-level="${level}" style="display: block"><p>${text}</p></li></ol></div>`

test.each([
  [
    'styles for other scripts',
    `<p><b style="mso-bidi-font-weight:normal">a</b> <i style="mso-bidi-font-style:normal">b</i> <span style='mso-ansi-font-weight:bold;mso-bidi-font-style:italic;mso-fareast-font-family:"Courier New"'>c</span></p>`,
    '**a** *b* c',
  ],
  ['an interrupted list', `${word('4.', 'a')}<p>b</p>${word('5.', 'c')}`, '4. a\n\nb\n\n5. c'],
  ['a list that restarts', word('1.', 'a') + word('1)', 'b'), '1. a\n\n1) b'],
  ['numbers below bullets', word('Ø', 'a') + word('1.', 'b'), '- a\n\n1. b'],
  ['numbered headings', word('2.', 'a', 1, 'h1') + word('2.1', 'b', 2, 'h2'), '# 2. a\n\n## 2.1 b'],
  [
    'lettered items',
    word('1.', 'a') + word('(c)', 'b', 2) + word('2.', 'd'),
    '1. a\n\n   (c) b\n\n2. d',
  ],
  [
    'an empty numbered item',
    word('1.', 'a') + word('2.', '&nbsp;') + word('3.', 'b'),
    '1. a\n2.\n3. b',
  ],
  ['a skipped level', word('·', 'a') + word('o', 'b', 3), '- a\n  - b'],
  [
    'list elements',
    '<ol start=3><li style="mso-list:l0 level1">a<li style="mso-list:l0 level1">b</ol>',
    '3. a\n4. b',
  ],
  [
    'the lists of its web version',
    wordWeb(1, 'a') + wordWeb(1, 'b', 2) + wordWeb(2, 'c'),
    '1. a\n   1. b\n2. c',
  ],
  [
    'the outline numbers of its web version',
    wordWeb(3, 'a') + wordWeb(2, 'b', 2, '%1.%2'),
    '3. a\n\n   3.2 b',
  ],
])('pasting from Word converts %s', expectPasted)

describe('list numbers', () => {
  test.each([
    ['a countdown', '<ol reversed><li>a<li><p>b</p></ol>', '2\\. a\n\n1\\. b'],
    ['a tie', '<ol><li>a<li value=1>b<li>c</ol>', '1\\. a\n\n1\\. b\n\n2\\. c'],
    ['letters', '<ol type=A start=26><li>a<li>b</ol>', 'Z. a\n\nAA. b'],
    ['Roman numerals', '<ol start=14><li style="list-style-type:lower-roman">a</ol>', 'xiv. a'],
    [
      'a list of headings',
      '<ol start=2><li><h3>a</h3>b</ol><ul><li><h3>c</h3><li>d</ul>',
      '### 2. a\n\nb\n\n### c\n\n- d',
    ],
    [
      'a list in a cell',
      '<table><tr><td>a<td><ol start=5><li>b<li>c</ol></table>',
      '| a | 5. b<br>6. c |\n| --- | --- |',
    ],
  ])('are pasted as text for %s', expectPasted)

  test.each([
    ['a first item with a value', '<ol><li value=7>a<li>b</ol>', '7. a\n8. b'],
    ['a list between items', '<ol><li>a</li><ul><li>b</ul><li>c</ol>', '1. a\n   - b\n2. c'],
    ['a nested list that continues', '<ul><li>a<ol start=4><li>b</ol></ul>', '- a\n\n  4. b'],
    [
      'adjacent lists',
      '<ol><li>a</ol><div><ol><li>b</ol><ol start=9><li>c</ol></div>',
      '1. a\n\n1) b\n\n9. c',
    ],
  ])('are kept for %s', expectPastedAndImported)

  test('that Markdown would change are imported as HTML, and as text in a comment', () => {
    const html = '<ol reversed type=i><li><b>a</b><li>b</ol>'
    expect(renderPostMarkdown(htmlToMarkdown(html) ?? '').replaceAll('\n', '')).toBe(
      '<ol type="i"><li value="2"><p><strong>a</strong></p></li><li value="1"><p>b</p></li></ol>',
    )
    expect(renderCommentMarkdown(htmlToMarkdown(html, 'comment') ?? '')).toMatch(
      />ii\. <strong>a.*>i\. b/s,
    )
  })
})

test.each([
  [
    'Pygments',
    '<table><tr><td class=linenos><pre>8\n9\n10</pre><td class=code><pre>a\n\n  7\n</pre></table>',
    '',
  ],
  [
    'Rouge',
    '<pre><code class=language-c><table><tr><td class="rouge-gutter gl"><pre class=lineno>1\n2\n3\n</pre><td class=rouge-code><pre>a\n\n  7\n</pre></table></code></pre>',
    'c',
  ],
  [
    'Chroma',
    `<pre>${['a', '', '  7'].map((line, at) => `<span style="display:flex"><span class=ln>${at}</span><span>${line}\n</span></span>`).join('')}</pre>`,
    '',
  ],
  [
    'Prism',
    '<pre class="line-numbers language-c"><div class=token-line>a<br></div><div class=token-line><br></div><div class=token-line>  7<br></div></pre>',
    'c',
  ],
  [
    'Shiki',
    '<pre><code style="display:grid"><span data-line>a</span><span data-line></span><span data-line>  7</span></code></pre>',
    '',
  ],
  [
    'Hexo',
    '<figure class="highlight c"><table><tr><td class=code><pre><span class=line>a</span><br><span class=line></span><br><span class=line>  7</span><br></pre></table></figure>',
    'c',
  ],
  [
    'GitHub',
    `<table>${['a', '\n', '  7'].map((line) => `<tr><td class=blob-num></td><td class=blob-code>${line}</td></tr>`).join('\n')}</table>`,
    '',
  ],
  [
    'ChatGPT',
    '<pre><div><div><span>c</span><button>Copy</button></div><div><code>a\n\n  7</code></div></div></pre>',
    'c',
  ],
])('code from %s keeps its lines, without numbers or buttons', (name, html, language) => {
  expectPastedAndImported(name, html, `\`\`\`${language}\na\n\n  7\n\`\`\``)
})

test.each([
  [
    'a number beside code',
    '<table><tr><td>404<td><pre>a</pre></table>',
    '| 404 | a |\n| --- | --- |',
  ],
  [
    'a button in a sentence',
    '<p><b>Press</b> the <button class=copy>Copy</button> key</p>',
    '**Press** the Copy key',
  ],
  ['a tag that spans elements', '<b>a</b> <span>&lt;</span><span>br&gt;</span>', '**a** \\<br>'],
  [
    'a heading without its permalink',
    '<h2>C#<a href="https://a.example/#c">#</a> 12</h2>',
    '## C# 12',
  ],
  [
    'a formula in a caption',
    '<figure><img src=a.png><figcaption>For <math><mi>π</mi></math></figcaption></figure>',
    '![](pasted:0)\n\nFor $$\\pi$$',
  ],
  ['emphasis that ends inside a bold word', '<b>an <i>un</i>do</b>', '<strong>an *un*do</strong>'],
  [
    'short paragraphs apart beside a spacer or a lettered list',
    '<p>x</p><p>y</p><span style="display:block"></span><ol type=a><li>z</ol>',
    'x\n\ny\n\na. z',
  ],
])('pasting keeps %s', expectPasted)

describe('pasted formulas', () => {
  const glyph = (name: string, code: string): string =>
    `<mjx-${name}><mjx-c class="mjx-c${code}"></mjx-c></mjx-${name}>`

  test.each([
    [
      'KaTeX',
      '<span class=katex><math><semantics><mi>x</mi><annotation encoding="application/x-tex">\\bar x_* % mean\n+1</annotation></semantics></math><span class=katex-html>x</span></span>',
      '\\bar x_* +1',
    ],
    [
      'Wikipedia',
      '<img class=mwe-math-fallback-image-inline src="https://a.example/1" alt="{\\displaystyle e^{x}}">',
      'e^{x}',
    ],
    [
      'MathJax 2',
      '<span class=MathJax data-mathml="<math><msqrt><mn>2</mn></msqrt></math>"><nobr>√2</nobr></span>',
      '\\sqrt{2}',
    ],
    [
      'MathJax 3',
      `<mjx-container><mjx-math><mjx-msubsup>${glyph('mi', '1D465')}<mjx-script>${glyph('mn', '32')}${glyph('mn', '31')}</mjx-script></mjx-msubsup></mjx-math></mjx-container>`,
      'x_{1}^{2}',
    ],
    ['a single operator', '<math><mo>+</mo></math>', '\\textstyle +'],
    ['TeX that was not typeset', '<span>$$\\sum_{i}<br>a*b$$</span>', '\\sum_{i} a*b'],
  ])('become TeX for %s', (name, html, tex) => {
    expectPasted(name, `<p>So ${html} holds.</p>`, `So $$${tex}$$ holds.`)
  })

  test.each([
    '\\binom{m}{3}',
    '\\sum_{k=0}^{12}\\alpha k^{2}',
    '\\left(\\frac{1}{\\sqrt[3]{x}}\\right)',
    '\\hat{y}\\le 5\\%',
    '\\left[\\begin{matrix} 1 & 2 \\\\ 3 & 4 \\end{matrix}\\right]',
  ])('are rebuilt from a post that Chromium copied without annotations: %s', (tex) => {
    const html = renderPostMarkdown(`$$${tex}$$`).replace(/<annotation.*<\/annotation>/, '')
    expectPasted(tex, html, `$$${tex}$$`)
  })
})

test.each([
  [
    'a span shown as a block',
    'Room 4<span style="display:block"></span>12 seats',
    'Room 4\n\n12 seats',
  ],
  ['a flex row', '<p style="display:flex"><b>4</b><span>12</span>seats</p>', '**4** 12 seats'],
  [
    'a flex column',
    '<div style="display:flex;flex-direction:column"><span>4</span><span>12</span></div>',
    '4\n\n12',
  ],
  ['a margin', '<h2><span style="margin:0 8px 0 0">4</span>12</h2>', '## 4 12'],
  ['blocks in a heading', '<h2><div>4</div><div>12</div></h2>', '## 4 12'],
  [
    'a drop cap',
    '<h2><span style="float:left;display:block;margin-right:6px">O</span>nce</h2>',
    '## Once',
  ],
  ['a heading role', '<div role=heading aria-level=3>a</div>', '### a'],
  [
    'a checkbox role',
    '<ul><li role=checkbox aria-checked=false><img src=box.png aria-roledescription=Kästchen><p>a</p></ul>',
    '- [ ] a',
  ],
  ['a checkbox in a paragraph', '<ul><li><p><input type=checkbox checked> a</p></ul>', '- [x] a'],
  ['the tasks of a post', renderPostMarkdown('- [x] a\n- [ ] b'), '- [x] a\n- [ ] b'],
])('pasting and importing convert %s', expectPastedAndImported)

test('the check requires the text of a collapsed section, which the plain text lacks', () => {
  const html = '<details><summary>More</summary>12 seats</details>'
  expect(isAccepted(html, 'More\n\n12 seats', 'More')).toBe(true)
  expect(isAccepted(html, 'More\n\n13 seats', 'More')).toBe(false)
})

test.each(['no-gutters', 'line-numbers', 'mathjax_ignore'])(
  'the check rejects a changed word inside the class %s',
  (name) => {
    expect(isAccepted(`<div class="${name}">12 seats</div>`, '13 seats')).toBe(false)
  },
)
