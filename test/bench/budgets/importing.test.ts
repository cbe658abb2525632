/** CPU time budgets for converting pathological markup during an import. */

import { expect, test } from 'vitest'
import { cpuMs } from '../../support/cpu-ms.ts'
import { convertMdx } from '../../../src/import-export/import/markdown/mdx.ts'
import { convertCallouts } from '../../../src/import-export/import/markdown/callouts.ts'
import { convertDialect } from '../../../src/import-export/import/text/dialects.ts'
import { rewriteProse } from '../../../src/import-export/import/text/literals.ts'
import { convertPluginShortcodes } from '../../../src/import-export/import/old-blog/plugin-shortcodes.ts'
import { restToMarkdown } from '../../../src/import-export/import/rest/rest-to-markdown.ts'

test.each(['<A {', '<A "', "<A '", '<A>', '</A>', '<A x={', '{/*', '{"', '<A b="c" ', '`<A>'])(
  'converts MDX that repeats %j',
  (piece) => {
    const before = cpuMs()
    convertMdx(piece.repeat(200_000), [])
    expect(cpuMs() - before).toBeLessThan(5_000)
  },
)

test('converts thousands of unclosed admonitions', () => {
  const startMs = cpuMs()
  rewriteProse('::: tip\n'.repeat(20_000), convertCallouts)
  rewriteProse('!!! tip\n    a\n'.repeat(10_000), convertCallouts)
  expect(cpuMs() - startMs).toBeLessThan(5_000)
})

test('converts long, repetitive posts from other Markdown dialects', () => {
  const startMs = cpuMs()
  const all = { hasShortHeadings: true, hasHardBreaks: true, hasHighlights: true }
  for (const part of [
    '![](a',
    '@[a](',
    '](a b',
    '](',
    '==a',
    '#a',
    '* toc\n',
    'a\n',
    ' '.repeat(50),
    '](a (b ',
  ])
    convertDialect(part.repeat(100_000), all)
  expect(cpuMs() - startMs).toBeLessThan(10_000)
})

test('converts thousands of unclosed HTML blocks', () => {
  const startMs = cpuMs()
  convertDialect('<div>\n\n    a\n'.repeat(50_000), { hasBalancedHtmlBlocks: true })
  expect(cpuMs() - startMs).toBeLessThan(2_000)
})

test('removes thousands of malformed shortcodes', () => {
  const startMs = cpuMs()
  for (const part of ['[a', '[a b=', '[/a', '[a_b] ', '[a b="1"] ', '[a b="1" '])
    convertPluginShortcodes(part.repeat(200_000), () => [])
  convertPluginShortcodes(`[a${' b=1'.repeat(100_000)} c]`, () => [])
  expect(cpuMs() - startMs).toBeLessThan(10_000)
})

test.each([
  '`',
  '``',
  '*',
  '**',
  '|',
  '|a',
  '[a',
  ':a:`',
  '\\',
  '.. a::\n',
  '- ',
  '- a\n',
  '== ==\na\n',
  '+-+-+\n',
  '.. _a',
  'a.a',
  '`a <',
])('converts reStructuredText that repeats %j', (part) => {
  const from = cpuMs()
  restToMarkdown(part.repeat(100_000 / part.length))
  expect(cpuMs() - from).toBeLessThan(10_000)
})
