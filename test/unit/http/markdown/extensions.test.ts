import { expect, test } from 'vitest'

import { renderPost } from '../../../../src/http/markdown/markdown.ts'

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
    expect(renderPost(`<!-- -->\n\n${source}`)).toEqual(
      renderPost(`<!-- ${allMarkers} -->\n\n${source}`),
    )
  }
})
