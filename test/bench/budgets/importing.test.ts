/**
 * CPU time budgets for converting pathological markup during an import. Where CI shortens an input, its budget shrinks
 * further, so that quadratic time still exceeds it.
 */

import { expect, test } from 'vitest'
import { cpuMs } from '../../support/cpu-ms.ts'
import { convertMdx } from '../../../src/import-export/import/markdown/mdx.ts'
import { convertCallouts } from '../../../src/import-export/import/markdown/callouts.ts'
import { convertDialect } from '../../../src/import-export/import/text/dialects.ts'
import { rewriteProse } from '../../../src/import-export/import/text/literals.ts'
import { convertPluginShortcodes } from '../../../src/import-export/import/old-blog/plugin-shortcodes.ts'
import { restToMarkdown } from '../../../src/import-export/import/rest/rest-to-markdown.ts'
import { rounds } from '../../support/rounds.ts'

test.each(['<A {', '<A "', "<A '", '<A>', '</A>', '<A x={', '{/*', '{"', '<A b="c" ', '`<A>'])(
  'converts MDX that repeats %j',
  (piece) => {
    const before = cpuMs()
    convertMdx(piece.repeat(rounds(100_000, 200_000)), [])
    expect(cpuMs() - before).toBeLessThan(rounds(1_250, 5_000))
  },
)

test('converts thousands of unclosed admonitions', () => {
  const startMs = cpuMs()
  rewriteProse('::: tip\n'.repeat(20_000), convertCallouts)
  rewriteProse('!!! tip\n    a\n'.repeat(10_000), convertCallouts)
  expect(cpuMs() - startMs).toBeLessThan(5_000)
})

test.each([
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
])('converts a post from another Markdown dialect that repeats %j', (part) => {
  const startMs = cpuMs()
  const all = { hasShortHeadings: true, hasHardBreaks: true, hasHighlights: true }
  convertDialect(part.repeat(rounds(25_000, 100_000)), all)
  expect(cpuMs() - startMs).toBeLessThan(rounds(1_000, 5_000))
})

test('converts thousands of unclosed HTML blocks', () => {
  const startMs = cpuMs()
  convertDialect('<div>\n\n    a\n'.repeat(50_000), { hasBalancedHtmlBlocks: true })
  expect(cpuMs() - startMs).toBeLessThan(2_000)
})

test('removes thousands of malformed shortcodes', () => {
  const startMs = cpuMs()
  for (const part of ['[a', '[a b=', '[/a', '[a_b] ', '[a b="1"] ', '[a b="1" '])
    convertPluginShortcodes(part.repeat(rounds(70_000, 200_000)), () => [])
  convertPluginShortcodes(`[a${' b=1'.repeat(100_000)} c]`, () => [])
  expect(cpuMs() - startMs).toBeLessThan(rounds(2_000, 10_000))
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
  restToMarkdown(part.repeat(rounds(50_000, 100_000) / part.length))
  expect(cpuMs() - from).toBeLessThan(rounds(2_500, 10_000))
})
