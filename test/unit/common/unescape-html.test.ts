import { expect, test } from 'vitest'

import { renderPostMarkdown } from '../../../src/content/markdown/markdown.ts'
import { unescapeHtml } from '../../../src/common/encoding/text.ts'

test.each(['&constructor;', '&toString;', '&__proto__;', '?a=1&copy=2'])(
  'unescapeHtml leaves %s unchanged',
  (text) => expect(unescapeHtml(text)).toBe(text),
)

test('unescapeHtml decodes named and numeric references once', () => {
  expect(unescapeHtml('&eacute; &#x41; &amp;lt;')).toBe('é A &lt;')
})

test('a heading with a named entity keeps its former anchor', () => {
  const html = renderPostMarkdown('## Caf&eacute; &amp; tea')
  expect(html).toContain('id="cafeacute--tea"')
})
