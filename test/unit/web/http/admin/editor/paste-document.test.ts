import { expect, test } from 'vitest'

import {
  canStaySource,
  planEscapes,
} from '../../../../../../src/web/browser/rich-text/content/paste-blocks.ts'
import { applyChanges } from '../../../../../../src/web/browser/rich-text/markdown/changes.ts'

const start = '## Notes\n\n* [a](/a) is\nwrapped\n\nText.\n\n'
const paste = (text: string) => [start + text, { from: 0, to: start.length + text.length }] as const

test.each([
  ['3. **a**\n2. b\n1. c', '3\\. **a**  \n2\\. b  \n1\\. c'],
  ['1. a\n1. b\n3. c', '1\\. a  \n1\\. b  \n3\\. c'],
  ['1. Mai\n\n3. Mai', '1\\. Mai\n\n3\\. Mai'],
  ['*Only* 12*8*3 or w*h', '*Only* 12\\*8\\*3 or w\\*h'],
  ['D:\\My Files\\.cache', 'D:\\My Files\\\\.cache'],
  ['\\\\nas\\a\\_b', '\\\\\\\\nas\\a\\\\\\_b'],
  ['__init__.py', '\\_\\_init\\_\\_.py'],
  ['- > 8 kg\n- # of beds\n- 2. Mai', '- \\> 8 kg\n- \\# of beds\n- 2\\. Mai'],
])('a pasted document gets only backslashes for %j, unless it is from a post', (text, escaped) => {
  expect(canStaySource(...paste(text))).toBe(false)
  expect(applyChanges(start + text, planEscapes(...paste(text))!.changes)).toBe(start + escaped)
  expect(canStaySource(...paste(text), true)).toBe(true)
})

test.each([
  '1. a\n2. b\n2. c\n3. d\n5. e',
  '- 1. a\n  2. b',
  '```\n3. a\n2. 2*3*4\n- > 5\n```',
  '<div>\n2*3*4\n# of beds\n</div>',
  'C:\\\\Users\\\\a and a\\_b',
  '2*3, __bold__ and __NOTE__',
  '> 5 stars',
])('a pasted document with %j stays as it is', (text) => {
  expect(canStaySource(...paste(text))).toBe(true)
})
