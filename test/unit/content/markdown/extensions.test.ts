import { expect, test } from 'vitest'

import { renderPost } from '../../../../src/content/markdown/markdown.ts'

/** Enables each optional extension. */
const allMarkers = '<pre/> ~ <B/> <? { : *[ [^'
/** The prefixes of a container's first and further lines. */
const containers = [
  ['', ''],
  ['>', '>'],
  ['- ', '  '],
  ['1.\t', '\t'],
] as const

test.each([
  '<div><PRE>a\n\n*b*</PRE></div>',
  '~a~ ~~b~~',
  'a\n<Chart />',
  'a\n</Box>',
  'import\t"a"',
  '<?= a',
  '*a*{.b}',
  'a\n: b',
  'a\n\n:\tb',
  'A\n*[A]: b',
  'a[^b]\n[^b]: c',
])('skipping unused Markdown extensions does not change the HTML of %j', (text) => {
  for (const [first, further] of containers) {
    const source = first + text.replaceAll('\n', `\n${further}`)
    expect(renderPost(`<!-- a -->\n\n${source}`)).toEqual(
      renderPost(`<!-- ${allMarkers} -->\n\n${source}`),
    )
  }
})

test.each([
  [
    'a link definition with tabs',
    '[a][1]\n\n[1]:\t/b\t"C"\t\n[2]:\t/d',
    '<a href="/b" title="C">a</a>',
  ],
  ['uppercase details', '<DETAILS>\n*a*\n</DETAILS>', '<details><p><em>a</em></p></details>'],
  ['an uppercase image', '<IMG SRC="/a.png">', '<img src="/a.png"'],
  ['uppercase preformatted text', '<PRE>\n*a*\n</PRE>', '<pre>*a*</pre>'],
  ['an attribute list in a code element', 'Use <code>a{: .b}</code>', '<code>a{: .b}</code>'],
  [
    'text struck out by a style',
    '<span style="text-decoration: line-through">a</span> <span>b</span>',
    '<s>a</s> <span>b</span>',
  ],
])('renders %s', (_name, source, html) => {
  expect(renderPost(source).html.replaceAll('\n', '')).toContain(html)
})
