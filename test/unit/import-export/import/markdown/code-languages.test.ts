/** Code whose first line names its language, as Pelican, Nikola and MkDocs read it. */

import { expect, test } from 'vitest'
import { readMarkdownPost } from '../../../../../src/import-export/import/markdown/markdown-post.ts'

const convert = (text: string): string => {
  const read = readMarkdownPost({ path: 'a.md', text: `# A\n\n${text}`, nowMs: 0, changedAtMs: 0 })
  return read.kind === 'post' ? read.post.body : read.reason
}

test.each([
  ['So:\n\n    :::python\n    if a:\n        b()\n\n    c()\n\nEnd', 'python'],
  ['So:\n\n    #!python\n    if a:\n        b()\n\n    c()\n\nEnd', 'python'],
  ['So:\n\n\t:::c++ hl_lines="1 2"\n\tif a:\n\t    b()\n\n\tc()\n\nEnd', 'c++ hl_lines="1 2"'],
])('converts %j to a fenced block in its declared language', (text, language) => {
  expect(convert(text)).toBe(`So:\n\n\`\`\`${language}\nif a:\n    b()\n\nc()\n\`\`\`\n\nEnd`)
})

test('does not mistake a shebang or a nested callout for a language line', () => {
  const script = 'So:\n\n    #!/bin/sh\n    ls'
  expect(convert(script)).toBe(script)
  expect(convert('1. One\n\n    :::tip\n    Two\n    :::')).toContain('> [!TIP]\n')
})
