/** CPU time budgets for pathological posts, comments and passwords. */

import { expect, test } from 'vitest'
import { preventFalseFormulas } from '../../../src/content/syntax/escape-formulas.ts'
import { findCode } from '../../../src/content/syntax/markdown-code.ts'
import { cpuMs } from '../../support/cpu-ms.ts'
import {
  renderCommentMarkdown,
  renderPostMarkdown,
} from '../../../src/content/markdown/markdown.ts'
import { readableText } from '../../../src/search/text/readable-text.ts'
import {
  passwordCharsChecked,
  findPasswordWeakness,
} from '../../../src/common/adapters/password-strength.ts'
import { passwordCharsMax } from '../../../src/store/blog/input/account-input.ts'

const userInputs = ['sunniva', 'Sunniva Berg', 'kestrel.w@mail.example', 'Harbour Notes']

test('renders 300 nested footnotes', () => {
  const source = Array.from({ length: 300 }, (_, n) => `${' '.repeat(4 * n)}[^${n}]: x[^${n + 1}]`)
  const start = cpuMs()
  expect(renderPostMarkdown(`a[^0]\n\n${source.join('\n\n')}`)).toContain('fn-1')
  expect(cpuMs() - start).toBeLessThan(2_000)
})

test.each(['*a_', '[', '![', '<b>', '`a', '> ', '- '])(
  'renders a 32 kB comment that repeats %s',
  (piece) => {
    const source = piece.repeat(Math.floor(32_768 / piece.length))
    const start = cpuMs()
    const html = renderCommentMarkdown(source)
    // This takes under 300 ms. Rendering the worst case as Markdown would take 10 s.
    expect(cpuMs() - start).toBeLessThan(3_000)
    expect(html).toContain('<')
  },
)

test.each(['`', '`` ` ', '- ', '> - a\n', '\t', ' ', '-|', '<a b="', '<pre>\n\n', '\\[a'])(
  'finds the code and brackets in 200 kB that repeat %j',
  (piece) => {
    const source = `\`a\`\n${piece.repeat(200_000 / piece.length)}x`
    const start = cpuMs()
    findCode(source)
    findCode(source, 'imported')
    preventFalseFormulas(source)
    expect(cpuMs() - start).toBeLessThan(2_000)
  },
)

test('numbers 10,000 identical headings', () => {
  const start = cpuMs()
  expect(renderPostMarkdown('# x\n'.repeat(10_000))).toContain('id="x-9999"')
  expect(cpuMs() - start).toBeLessThan(5_000)
})

test.each([
  '[',
  '](a(',
  '<a ',
  '* ',
  ' ',
  '`',
  '_a',
  '![[',
  '<!--',
  '[a] [',
  '-|: ',
  '>> ',
  '\\',
  '[x](',
  '[x](()',
  '&amp',
  '[^a',
  '{:',
  '# a {:',
  '\n# {',
  '<sup>[',
  '[^a]: b\n',
  '[a](b "',
  '<a b="',
])('extracts search text from a post that repeats %j', (piece) => {
  const startMs = cpuMs()
  readableText(piece.repeat(65_536 / piece.length))
  expect(cpuMs() - startMs).toBeLessThan(1_000)
})

test('limits the cost of checking a password of maximum length', () => {
  const tricks = 'p4$$w0rd@1!|'
  const timed = (length: number): number => {
    const start = process.cpuUsage()
    findPasswordWeakness(tricks.repeat(30).slice(0, length), userInputs)
    return process.cpuUsage(start).user / 1_000
  }
  timed(passwordCharsChecked)
  const short = timed(passwordCharsChecked)
  // Only the two ends are checked. Checking everything takes sixty times as long.
  expect(timed(passwordCharsMax)).toBeLessThan(12 * short + 100)
})
