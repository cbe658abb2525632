/** The editor's text operations. */

import * as fc from 'fast-check'
import { expect, test } from 'vitest'

import {
  insertFootnote,
  toggleCode,
  toggleDelimiter,
  togglePrefix,
  wrapInBlock,
} from '../../../../../../src/web/browser/markdown/commands.ts'
import { nextMarker } from '../../../../../../src/web/browser/markdown/lists.ts'
import { countWords, WordCounter } from '../../../../../../src/web/browser/markdown/word-count.ts'
import { findChange } from '../../../../../../src/web/browser/shared/text-change.ts'
import { splitLines, stepsMax } from '../../../../../../buckets/text/hunks.ts'
import { refinePatch, type Patch } from '../../../../../../buckets/text/patches.ts'
import { maskNewLabels } from '../../../../../support/headless-editor.ts'

const replay = (text: string, patches: readonly Patch[]): string =>
  patches.reduceRight((all, [from, to, put]) => all.slice(0, from) + put + all.slice(to), text)

const line = fc.constantFrom('', 'a', 'b', 'one two', 'one too', '😀', '😁', '    code')
const text = fc.array(line, { maxLength: 12 }).map((lines) => lines.join('\n'))

test('findChange turns one text into another without splitting a surrogate pair', async () => {
  await fc.assert(
    fc.property(text, text, (before, after) => {
      const { from, to, insert } = findChange(before, after)
      expect(replay(before, [[from, to, insert]])).toBe(after)
      expect(`${before.slice(from, to)} ${insert}`).not.toMatch(/\p{Surrogate}/u)
    }),
  )
})

test('countWords handles punctuation, numbers and CJK text', () => {
  expect(countWords('It’s a *well-known* fact: 3.14 is π.\n\n')).toBe(7)
  expect(countWords('日本語 text')).toBe(4)
  expect(countWords('![A loaf](/a.jpg) [the mill](https://example.org/a)')).toBe(2)
  expect(countWords('<figure><img src="/a.jpg"><figcaption>Rye</figcaption></figure>')).toBe(0)
  expect(countWords('  \n')).toBe(0)
  expect(countWords('&nbsp;\n\n1. one<br>two[^1]\n- [x] three\n\n```js\n```')).toBe(3)
})

test('the incremental word count equals a complete recount', async () => {
  await fc.assert(
    fc.property(fc.array(text), (versions) => {
      const counter = new WordCounter('')
      for (const [index, version] of versions.entries()) {
        const before = versions[index - 1] ?? ''
        const patches = refinePatch(splitLines, before, [0, before.length, version], {
          steps: stepsMax,
        })
        counter.apply(patches.map(([from, to, insert]) => ({ from, to, insert })))
        expect(counter.total).toBe(countWords(version))
      }
    }),
  )
})

test.each([
  ['- a', '- '],
  ['  9. a', '  10. '],
  ['- [x] done', '- [ ] '],
  ['> said', '> '],
  ['- ', ''],
  ['| a | b |', '|  |  |'],
  ['|  |  |', ''],
  ['-5 degrees', undefined],
  ['**bold** words', undefined],
  ['2026.', undefined],
])('Enter after "%s" inserts "%s" on the next line', (line, next) => {
  expect(nextMarker(line)).toBe(next)
})

test.each([
  ['Bold', 'a «b »c', 'a **«b»** c', toggleDelimiter('**')],
  ['Bold', '**«b»**', '«b»', toggleDelimiter('**')],
  ['Bold', '**b«»**', '**b**«»', toggleDelimiter('**')],
  ['Italic', '**«b»**', '***«b»***', toggleDelimiter('*')],
  ['Italic', '***«b»***', '**«b»**', toggleDelimiter('*')],
  ['Heading 3', '## a«»b', '### a«»b', togglePrefix('### ')],
  ['Paragraph', '#«»# a', '«»a', togglePrefix('')],
  ['List', '«»\na', '- «»\na', togglePrefix('- ')],
  ['Numbered list', '«a\n- b\n»c', '1. «a\n2. b\n»c', togglePrefix('1. ')],
  ['Numbered list', '«a\n1. b\n2. c»', '1. «a\n1. b\n2. c»', togglePrefix('1. ')],
  ['Numbered list', '1. «a\n2. b»', '«a\nb»', togglePrefix('1. ')],
  ['Quote', '«a\n\n- b»', '> «a\n> \n> - b»', togglePrefix('> ')],
  ['Code', 'a «b»', 'a `«b»`', toggleCode],
  ['Code', '«a\nb»\nc', '```\n«a\nb»\n```\n\nc', toggleCode],
  ['Divider', 'a«»', 'a\n\n---\n\n«»', wrapInBlock('---\n\n', '')],
  ['Footnote', 'a[^1] b«»', 'a[^1] b[^new]\n\n[^new]: «»', insertFootnote],
  ['Footnote', 'a\n\n«»', 'a\n\n[^new]\n\n[^new]: «»', insertFootnote],
])('in Markdown mode, %s turns %j into %j', (_name, before, after, command) => {
  const source = before.replace(/[«»]/g, '')
  const { changes, selection } = command(source, {
    from: before.indexOf('«'),
    to: before.indexOf('»') - 1,
  })
  const result = replay(
    source,
    changes.map(({ from, to, insert }) => [from, to, insert]),
  )
  const { anchor, head } = selection
  expect(
    maskNewLabels(
      replay(result, [
        [anchor, anchor, '«'],
        [head, head, '»'],
      ]),
    ),
  ).toBe(after)
})
