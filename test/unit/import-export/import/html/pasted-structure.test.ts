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
import { annotateText } from '../../../../../src/web/browser/rich-text/content/annotate-text.ts'
import { keepsText } from '../../../../../src/web/browser/rich-text/content/paste-check.ts'
import { parseMarkdown } from '../../../../../src/web/browser/rich-text/markdown/parse.ts'
import { cpuMs } from '../../../../support/cpu-ms.ts'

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
    '| 404 | `a` |\n| --- | --- |',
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

const raised = '$19<span style="position:relative;top:-.5em;font-size:60%">99</span>'
const symbol = '5 <span style="font-family:&quot;Symbol&quot;, serif">m</span>g'

test.each([
  ['<ruby>東<rt>とう</rt></ruby>に', '東とうに', '<ruby>東<rt>とう</rt></ruby>に'],
  ['<code>2<sup>10</sup> a<sub>k</sub></code>', '210 ak', '`2¹⁰ a_(k)`'],
  ['<pre>2<sup>-1</sup></pre>', '2-1', '```\n2⁻¹\n```'],
  [raised, '$1999', '$19<sup>99</sup>'],
  ['<b style="position:relative;top:1px;margin-top:-9px">5</b>', '5', '**5**'],
  [symbol, '5 mg', '5 μg'],
  ['<font face=Symbol>\uf0b3<font face=Arial>a</font></font>', '\uf0b3a', '≥a'],
  ['<b style="font-family:Arial, Symbol">m</b>', 'm', '**m**'],
  ['a<search>b</search>c<listing>d</listing>', 'a\nb\nc\nd', 'a\n\nb\n\nc\n\n```\nd\n```'],
  ['<b>1</b><meter></meter>2<svg><text>3</text></svg>4', '1\n2\n3\n4', '**1** 2 3 4'],
  ['<b>a</b> *** _bc_de_ fgh', 'a *** _bc_de_ fgh', String.raw`**a** \*\*\* \_bc_de\_ fgh`],
])('pasting keeps the meaning of %s', (html, text, markdown) => {
  expectPasted('', html, markdown)
  expect(isAccepted(html, markdown, text)).toBe(true)
})

test.each([
  ['for <input value=4> people', 'for \n4\n people', 'for 4 people'],
  ['for <input value=4> people', 'for people', 'for 4 people'],
  ['<select><option>1<option selected>2</select>kg', '2\nkg', '2 kg'],
  ['<b>a</b><input type=password value=b><input type=hidden value=c>', 'a', '**a**'],
  [
    '<table><tr><td>a<td>b</tr><caption>c</caption></table>',
    'a\tb\nc',
    '| a | b |\n| --- | --- |\n\nc',
  ],
])('pasting converts %s with the plain text %j', (html, text, markdown) => {
  expect(pastedToMarkdown(html)).toBe(markdown)
  expect(isAccepted(html, markdown, text)).toBe(true)
})

test('rejects the initial value of a field that the reader has changed', () => {
  expect(isAccepted('for <input value=4>', 'for 4', 'for\n6')).toBe(false)
})

test.each([
  ['<p>103</p><p>10<sup>3</sup> H<sub>2</sub>O</p>', '103\n\n103 H2O', '103\n\n10³ H₂O'],
  ['2<sup>k + 1</sup> 1<sup>st</sup>', '2k + 1 1st', '2^(k + 1) 1st'],
  ['<i hidden>x</i><del><b>5</b></del><ins>6</ins>', '56', '~~5~~6'],
  ['<del>5</del>6', '~~5~~6', '~~5~~6'],
  ['<ruby>東<rt>とう</rt></ruby>', '東とう', '東(とう)'],
  ['<ol start=4><li>10<sup>3</sup><ul><li>a</ul><li>b</ol>', '103\na\nb', '4. 10³\na\n5. b'],
  ['<ol start=4><li>4<li>b</ol>', '4. 4\n5. b', '4. 4\n5. b'],
  ['<ol><li>1<li>b</ol>', '1.\t1\n2.\tb', '1.\t1\n2.\tb'],
  ['<ol type=a><li>b<li>c</ol>', 'b\nc', 'b\nc'],
  ['<ol><li>b</ol>', 'b', 'b'],
  [raised, '$1999', '$19⁹⁹'],
  [symbol, '5 mg', '5 μg'],
])('the plain text of %s keeps its meaning', (html, text, expected) => {
  expect(annotateText(text, html)).toBe(expected)
})

describe('footnotes pasted from a web page', () => {
  const post = 'A[^1] b[^2] c[^1]\n\n[^1]: *one*\n\n    - more\n\n[^2]: two'
  test.each([
    ['a published post', renderPostMarkdown(post).replaceAll('"#', '"https://a.example/p#'), post],
    [
      'Pandoc',
      'a<a href="#fn1" id="fnref1"><sup>1</sup></a><hr>\n<ol><li id="fn1"><p>b<a href="#fnref1">↩︎</a></p></ol>',
      'a[^1]\n\n[^1]: b',
    ],
    [
      'WordPress',
      'a<sup><a href="#c7" id="c7-link">1</a></sup><ol><li id="c7">b <a href="#c7-link">↩︎</a></ol>',
      'a[^1]\n\n[^1]: b',
    ],
    [
      'a note without its reference',
      'a<a href="#fn1">1</a><ol><li id="fn1">b<li id="fn2">c</ol>',
      'a[^1]\n\n[^1]: b\n\n2. c',
    ],
    ['a link to an ordinary item', 'See <a href="#s">1</a><ol><li id="s">b</ol>', 'See 1\n\n1. b'],
  ])('converts %s', expectPasted)
})

test('an import keeps an exponent in inline code', () => {
  expect(htmlToMarkdown('<code>2<sup>10</sup></code>')).toBe('`2`<sup>`10`</sup>')
})

test('an imported formula is not escaped twice after other escaped text', () => {
  const formula = String.raw`$$\sum a_i + \pi b_{j}$$`
  expect(renderPostMarkdown(htmlToMarkdown(`<p>a** ${formula}</p>`)!)).toBe(
    renderPostMarkdown(`a** ${formula}`),
  )
})

test('deep nesting does not multiply the time that a paste takes', () => {
  const html = '<span style="display:block">'.repeat(190) + '<b>a</b> '.repeat(1_500)
  const start = cpuMs()
  expect(pastedToMarkdown(html)?.match(/a/g)).toHaveLength(1_500)
  expect(createPastedPattern(html, '').match(/a/g)).toHaveLength(1_500)
  expect(cpuMs() - start).toBeLessThan(3_000)
})

const span = (style: string, text = ''): string => `<span style="${style}">${text}</span>`
const spanEach = (style: string, text: string): string =>
  text.replace(/./g, (char) => span(style, char))
const column = 'display:inline-block;width:40px'

test.each([
  ['a margin', `${span('margin-right:8px', '3')}250g`, '3 250g'],
  ['a logical margin', `3${span('margin-inline-start:.5em', '-2')}`, '3 -2'],
  ['padding', `${span('padding-right:4px', '3')}250g`, '3 250g'],
  ['a fixed width', `${span(column, '3')}250g`, '3 250g'],
  ['a nested margin', `${span('', span('margin:0 1em', '3'))}250g`, '3 250g'],
  ['an empty spacer', `3${span('display:inline-block;width:8px')}250g`, '3 250g'],
  ['wide margins between letters', spanEach('margin:8px', 'SML'), 'S M L'],
])('keeps text apart that is separated by %s', expectPastedAndImported)

test.each([
  ['a raised drop cap', `${span('font-size:3em;padding-right:4px', 'O')}nce`, 'Once'],
  ['spaced letters', spanEach('margin:0 3px', 'Once'), 'Once'],
  ['a box for each letter', spanEach(column, 'Once'), 'Once'],
  ['a box for each digit', spanEach('display:inline-block;width:1ch', '250'), '250'],
  ['a highlight', `${span('padding:0 4px', 'On')}ce`, 'Once'],
])('does not split a word with %s', (name, html, text) => {
  expectPastedAndImported(name, `<h2>${html}</h2>`, `## ${text}`)
})

const clipped = span('position:absolute;clip:rect(0px, 0px, 0px, 0px)', '7 kg')

test.each([
  ['a copy for screen readers', `${clipped}<span aria-hidden=true>7 kg</span>`, '7 kg'],
  ['the label of an icon', `<b aria-hidden=true>⚖</b> ${clipped}`, '**⚖** 7 kg'],
  ['tasks in brackets', '<ul><li>[x]  <b>a</b><li><p>[ ] b</p></ul>', '- [x] **a**\n- [ ] b'],
  ['brackets in code', '<ul><li><code>[x] a</code></ul>', '- `[x] a`'],
  ['a deletion in code', '<pre><del>5</del>6</pre>', '```\n~~5~~6\n```'],
  [
    'lines of code in a cell',
    '<table><tr><th>a<th>b<tr><td>c<td><pre>if d:\n  e | f</pre></table>',
    '| a | b |\n| --- | --- |\n| c | `if d:`<br>&nbsp;&nbsp;`e \\| f` |',
  ],
])('pasting converts %s', expectPasted)

test('text for a code block has exponents, but no line numbers or marks for deprecated names', () => {
  const html = `<pre><ol><li>2<sup>8</sup><li>${span('text-decoration:line-through', 'f')}</ol></pre>`
  expect(annotateText('28\nf', html, true)).toBe('2⁸\nf')
})
