/** Clipboard HTML as various applications write it. */

import { expect, test } from 'vitest'

import { pastedToMarkdown } from '../../../../../src/import-export/import/html/pasted.ts'

const googleDocs = `<meta charset='utf-8'><meta charset="utf-8"><b style="font-weight:normal;" id="docs-internal-guid-1f0c">
<h1 dir="ltr" style="line-height:1.38;margin-top:20pt;"><span style="font-size:20pt;font-family:Arial,sans-serif;font-weight:700;font-style:normal;text-decoration:none;">Harbour</span></h1>
<p dir="ltr" style="line-height:1.38;"><span style="font-weight:400;font-style:normal;text-decoration:none;vertical-align:baseline;">We </span><span style="font-weight:700;font-style:normal;">left</span><span style="font-weight:400;"> at </span><span style="font-weight:400;font-style:italic;">noon</span><span style="font-weight:400;">, see </span><a href="https://harbour.example/" style="text-decoration:none;"><span style="font-weight:400;text-decoration:underline;">the tide</span></a><span>.</span></p><br />
<ul style="margin-top:0;"><li dir="ltr" style="list-style-type:disc;font-weight:400;" aria-level="1"><p dir="ltr" role="presentation"><span style="font-weight:400;">rope</span></p></li><ul><li aria-level="2"><p role="presentation"><span>thin</span></p></li></ul></ul>
<div dir="ltr" align="left"><table style="border:none;"><colgroup><col /><col /></colgroup><tbody><tr><td style="border:1px"><p dir="ltr"><span style="font-weight:400;">Day</span></p></td><td><p><span>Wind</span></p></td></tr><tr><td><p>Mon</p></td><td><p>4</p></td></tr></tbody></table></div>
<p><span><span style="border:none;"><img src="https://lh7-rt.googleusercontent.com/docsz/AD_4nX" width="602" height="338" /></span></span></p></b><br class="Apple-interchange-newline">`

const word = `<html xmlns:o="urn:schemas-microsoft-com:office:office"><head><style><!-- p.MsoNormal {margin:0cm;} --></style></head>
<body lang=EN-GB style='tab-interval:36.0pt'><!--StartFragment-->
<p class=MsoTitle>Harbour<o:p></o:p></p>
<h2><b>The
way<o:p></o:p></b></h2>
<p class=MsoNormal>We <b>left</b> at <i>noon</i>, H<sub>2</sub>O.<span style='mso-spacerun:yes'>  </span><o:p></o:p></p>
<p class=MsoNormal><o:p>&nbsp;</o:p></p>
<p class=MsoListParagraphCxSpFirst style='text-indent:-18.0pt;mso-list:l0 level1 lfo1'><![if !supportLists]><span style='font-family:Symbol'><span style='mso-list:Ignore'>·<span style='font:7.0pt "Times New Roman"'>&nbsp;&nbsp; </span></span></span><![endif]>rope<o:p></o:p></p>
<p class=MsoListParagraphCxSpMiddle style='mso-list:l0 level2 lfo1'><![if !supportLists]><span style='mso-list:Ignore'>o<span>&nbsp;</span></span><![endif]>thin<o:p></o:p></p>
<p class=MsoListParagraphCxSpLast style='mso-list:l0 level1 lfo1'><![if !supportLists]><span style='mso-list:Ignore'>·</span><![endif]>sail<o:p></o:p></p>
<p class=MsoNormal>Then:</p>
<p class=MsoListParagraph style='mso-list:l1 level1 lfo2'><![if !supportLists]><span style='mso-list:Ignore'>1.<span>&nbsp;</span></span><![endif]>out</p>
<p class=MsoListParagraph style='mso-list:l1 level1 lfo2'><![if !supportLists]><span style='mso-list:Ignore'>2.<span>&nbsp;</span></span><![endif]>home</p>
<p class=MsoNormal><img width=10 height=10 src="file:///C:/Users/ann/msohtmlclip1/01/clip_image002.png"></p>
<!--EndFragment--></body></html>`

const libreOffice = `<!DOCTYPE html><html><head><meta name="generator" content="LibreOffice 7.4.7.2 (Linux)"/><style type="text/css">p { line-height: 115% }</style></head><body lang="en-GB" link="#000080" dir="ltr"><h2 class="western">The way</h2>
<p style="line-height: 100%; margin-bottom: 0cm">We <b>left</b> at
<i>noon</i>.</p>
<ol><li><p style="margin-bottom: 0cm">out</p></li><li><p>home</p></li></ol>
</body></html>`

test.each([
  [
    'Google Docs',
    googleDocs,
    '# Harbour\n\nWe **left** at *noon*, see [the tide](https://harbour.example/).\n\n- rope\n  - thin\n\n' +
      '| Day | Wind |\n| --- | --- |\n| Mon | 4 |\n\n![](pasted:0)',
  ],
  [
    'Word',
    word,
    '# Harbour\n\n## The way\n\nWe **left** at *noon*, H<sub>2</sub>O.\n\n- rope\n  - thin\n- sail\n\nThen:\n\n1. out\n2. home\n\n![](pasted:0)',
  ],
  ['LibreOffice', libreOffice, '## The way\n\nWe **left** at *noon*.\n\n1. out\n2. home'],
  [
    'part of a sentence on a web page',
    `<meta charset='utf-8'><span style="color: rgb(0, 0, 0); font-family: Georgia; font-weight: 400; white-space: normal;">a </span><code style="font-family: monospace;">b*c</code><span style="font-style: normal;"> d</span>`,
    'a `b*c` d',
  ],
  [
    'a blog post',
    `<h2 id="way">The <a href="https://a.example/b#way">way</a></h2><p><time datetime="2026-12-22">Tuesday</time>, <a href="https://a.example/#c">c</a></p>`,
    '## The way\n\nTuesday, [c](https://a.example/#c)',
  ],
  [
    'a spreadsheet',
    `<google-sheets-html-origin><style>td {border: 1px}</style><table><colgroup><col width="100"/></colgroup><tbody><tr><td>Day</td><td>Wind</td></tr><tr><td>Mon</td><td>4|5</td></tr></tbody></table></google-sheets-html-origin>`,
    '| Day | Wind |\n| --- | --- |\n| Mon | 4\\|5 |',
  ],
])('converts HTML pasted from %s to Markdown', (_program, html, markdown) => {
  expect(pastedToMarkdown(html)).toBe(markdown)
})

test.each([
  ['one unformatted line', '<meta charset="utf-8"><span style="color:red">2 * 3 * 4 _a_</span>'],
  [
    'lines from a code editor',
    '<div style="color: #333;font-family: Menlo, monospace;white-space: pre;"><div><span>if (a) {</span></div><div>  b()</div></div>',
  ],
  ['very deep nesting', '<b>'.repeat(100_000)],
])('falls back to plain text when pasting %s', (_what, html) => {
  expect(pastedToMarkdown(html)).toBeUndefined()
})

test.each([
  [
    'a tracked deletion',
    '<p>It was <span class=msoDel><del cite="mailto:Eva">awful</del></span><span class=msoIns><ins cite="mailto:Eva">fine</ins></span>.</p>',
    'It was fine.',
  ],
  [
    'a tracked insertion without a reviewer',
    '<p><b>It</b> was <span class=msoIns><ins>fine</ins></span>.</p>',
    '**It** was fine.',
  ],
  [
    'a deleted list item',
    `<p style='mso-list:l0 level1'>Stays</p><p style='mso-list:l0 level1'><del cite="mailto:Eva">Goes</del></p>`,
    '- Stays',
  ],
  [
    'a comment',
    `<p><a style='mso-comment-reference:E_1'>Prices</a><span class=MsoCommentReference><a class=msocomanchor href="#_msocom_1">[E1]</a></span> rose.</p>
     <div style='mso-element:comment-list'><hr class=msocomoff><div><p>Is this true?</p></div></div>`,
    'Prices rose.',
  ],
])('omits %s from Word', (_name, html, markdown) => {
  expect(pastedToMarkdown(html)?.trim()).toBe(markdown)
})

test('keeps the strikethrough text of a web page', () => {
  expect(pastedToMarkdown('<p>Now <del>ten</del> five</p>')?.trim()).toBe('Now ~~ten~~ five')
})

test('does not turn pasted brackets into a formula', () => {
  expect(pastedToMarkdown('<b>Mice</b> [k=3] [1]')).toBe('**Mice** &#91;k=3\\] \\[1\\]')
})

const boat = '<img alt="Boat" src="data:image/png;base64,AA==">'
const docsLine = (text: string): string =>
  `<p><span style="white-space:pre-wrap">${text}</span></p>`

test.each([
  [
    'a figure with a formatted caption',
    `<figure><div><picture>${boat}</picture></div><figcaption>By <a href="https://a.example">Jo</a></figcaption></figure>`,
    '<figure><img src="pasted:0" alt="Boat"><figcaption>By <a href="https://a.example">Jo</a></figcaption></figure>',
  ],
  [
    'a linked image with a WordPress caption',
    `<div class="wp-caption"><a href="https://a.example">${boat}</a><p class="wp-caption-text">May</p></div>`,
    '[![Boat](pasted:0 "May")](https://a.example)',
  ],
  [
    'a figure with text',
    `<figure>${boat}<p>Credit</p><figcaption>May</figcaption></figure>`,
    '![Boat](pasted:0)\n\nCredit\n\nMay',
  ],
  [
    'merged cells',
    '<table><tr><th colspan=2>a</th><th>b</th></tr><tr><td rowspan=2>c</td><td>d</td><td>e</td></tr><tr><td>f</td><td>g</td></tr></table>',
    '| a |  | b |\n| --- | --- | --- |\n| c | d | e |\n|  | f | g |',
  ],
  [
    'a table with a caption and blocks in its cells',
    `<table><caption>Gear</caption><tr><td><ul><li>a</li><li>b</li></ul></td><td><p>${boat}</p></td></tr></table>`,
    'Gear\n\n| a<br>b | ![Boat](pasted:0) |\n| --- | --- |',
  ],
  [
    'a Word footnote',
    `<p>a<a href="#_ftn4" name="_ftnref4">[4]</a></p><div style='mso-element:footnote-list'><br><hr><div><p><a href="#_ftnref4" name="_ftn4">[4]</a> b</p></div></div>`,
    'a[^1]\n\n[^1]: b',
  ],
  ['a layout table', '<table><tr><td><h2>a</h2><p>b</p></td></tr></table>', '## a\n\nb'],
  [
    'a table with huge spans',
    '<table><tr><td colspan=99999>a</td><td>b</td></tr></table>',
    'a\n\nb',
  ],
  [
    'a collapsed section',
    `<details><summary>a</summary>${boat}</details>`,
    'a\n\n![Boat](pasted:0)',
  ],
  [
    'a frame',
    '<p>a</p><iframe src="//player.vimeo.com/video/1"></iframe>',
    'a\n\nhttps://player.vimeo.com/video/1',
  ],
  ['an image that the editor has numbered', '<img src="pasted:3">', '![](pasted:3)'],
  [
    'a poem from a word processor',
    `${docsLine('a')}${docsLine('  b')}<br>${docsLine('c')}${docsLine('d')}`,
    'a\\\n&nbsp;&nbsp;b\n\nc\\\nd',
  ],
  ['a poem from a web page', '<p>\n  <i>&nbsp; a</i><br>\n  b</p>', '&nbsp;&nbsp;*a*\\\nb'],
])('converts %s to what the editor shows as formatted text', (_name, html, markdown) => {
  expect(pastedToMarkdown(html)).toBe(markdown)
})

test('keeps one level of the nested emphasis in a caption from Ghost', () => {
  const html = '<figure><img src="a.png"><figcaption><i><em>Dawn</em></i></figcaption></figure>'
  expect(pastedToMarkdown(html)).toContain('<figcaption><em>Dawn</em></figcaption>')
})
