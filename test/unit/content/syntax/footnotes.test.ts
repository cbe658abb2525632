import * as fc from 'fast-check'
import { expect, test } from 'vitest'

import { renderPostMarkdown } from '../../../../src/content/markdown/markdown.ts'
import { removeUnusedFootnotes } from '../../../../src/content/syntax/footnotes.ts'
import { rounds } from '../../../support/rounds.ts'
import { extractVisibleText } from '../../../support/visible-text.ts'

test.each([
  ['A\n\n[^a]: b\n\n    c\n\n[^d]: e\n', 'A\n'],
  ['[^a]: b\n\nA', 'A'],
  ['A\n[^a]: b\nc\n\nB', 'A\n\nB'],
  ['A[^b]\n\n[^a]: c\n\n[^b]: d\n\n[^b]: e', 'A[^b]\n\n[^b]: d'],
  ['A\n\n[^a]: b[^c]\n[^c]: d[^a]', 'A'],
  ['> A\n>\n> [^a]: b\n> c\n\nB', '> A\n>\n> \n\nB'],
  ['1. A\n\n[^a]: b\n\n1. B', '1. A\n\n<!-- -->\n\n1. B'],
  ['[A]\n\n[^b]: [c]\n\n    [a]: /a\n    [c]: /c', '[A]\n\n\n[a]: /a'],
])('removing the unused footnotes of %j gives %j', (text, expected) => {
  expect(removeUnusedFootnotes(text)).toBe(expected)
})

/** Each `@` becomes a label, and each `%` a unique word. */
const blocks = [
  ...['% text', '%[^@]', '## %[^@]', '- %[^@]', '1. %', '> %[^@]', '| % |\n|---|\n| %[^@] |'],
  ...['% `[^@]`', '% \\[^@]', '% <!-- [^@] -->', '<div>%[^@]</div>', '```\n[^@]: % a\n```'],
  ...['[^@]: % a', '[^@]: %[^@] a', '[^@]: % a\n%', '[^@]:\n    % a', '[^@]: % a\n\n    %[^@]'],
  ...['[^@]: % a\n\n    ```\n    %\n    ```', '> [^@]: % a', '- %\n\n  [^@]: % a', '---'],
  ...['[^@]: % a\n[^@]: % a', '%\n[^@]: % a', '- [^@]: % a', '[%[^@]](/a)', '%\n: %[^@]'],
]

test('removes exactly the footnotes that the page does not show', async () => {
  const labels = fc.iterator(fc.constantFrom('a', 'b', 'c'))
  const parts = fc.array(fc.constantFrom(...blocks), { maxLength: 7 })
  const listMarkers = (text: string) => text.match(/w\d+/g)?.sort()
  const readPage = (text: string) => extractVisibleText(renderPostMarkdown(text))
  await fc.assert(
    fc.property(parts, labels, (chosen, label) => {
      const text = chosen
        .join('\n\n')
        .replace(/[@%]/g, (slot, at: number) =>
          slot === '%' ? `w${at}x` : String(label.next().value),
        )
      const result = removeUnusedFootnotes(text)
      expect(readPage(result), text).toBe(readPage(text))
      expect(listMarkers(result), text).toEqual(listMarkers(readPage(text)))
    }),
    { numRuns: rounds(200, 2_000) },
  )
})
