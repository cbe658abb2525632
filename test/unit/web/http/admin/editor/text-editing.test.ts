/** The editor's text operations. */

import fc from 'fast-check'
import { describe, expect, test } from 'vitest'

import {
  countWords,
  trailingEmptyItem,
  nextMarker,
  nextCell,
} from '../../../../../../src/web/browser/markdown/syntax.ts'
import { findChange } from '../../../../../../src/web/browser/shared/text-change.ts'
import {
  computePatches,
  type Patch,
} from '../../../../../../src/web/http/admin/editor/text-patches.ts'

const replay = (text: string, patches: readonly Patch[]): string =>
  patches.reduceRight((all, [from, to, put]) => all.slice(0, from) + put + all.slice(to), text)

const line = fc.constantFrom('', 'a', 'b', 'one two', 'one too', '😀', '😁', '    code')
const text = fc.array(line, { maxLength: 12 }).map((lines) => lines.join('\n'))

describe('text patches', () => {
  test('turn the submitted text into the stored text', () => {
    fc.assert(
      fc.property(text, text, (sent, stored) => {
        expect(replay(sent, computePatches(sent, stored))).toBe(stored)
      }),
    )
  })

  test('never split a surrogate pair', () => {
    fc.assert(
      fc.property(text, text, (sent, stored) => {
        for (const [from, to, put] of computePatches(sent, stored)) {
          expect(put).not.toMatch(/\p{Surrogate}/u)
          expect(sent.slice(from, to)).not.toMatch(/\p{Surrogate}/u)
        }
      }),
    )
  })

  test('cover only the changed characters', () => {
    const sent = 'one\ntwo\nthree\nfour\n'
    expect(computePatches(sent, 'one\n2wo\nthree\nfour more\n')).toEqual([
      [4, 5, '2'],
      [18, 18, ' more'],
    ])
    expect(computePatches(sent, sent)).toEqual([])
  })
})

test('findChange turns one text into another without splitting a surrogate pair', () => {
  fc.assert(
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
  expect(countWords('  \n')).toBe(0)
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
  ['Bring:\n- rope\n- ', 'Bring:\n- rope\n'],
  ['1. rope\n  2. ', '1. rope\n'],
  ['It was in\n2024.', 'It was in\n2024.'],
  ['a - ', 'a - '],
])('inserting an image after %j removes only an empty list marker', (text, left) => {
  expect(text.replace(trailingEmptyItem, '')).toBe(left)
})

test('Tab moves between table cells, skips the separator row and exits at both ends', () => {
  const table = 'Before\n\n| one | t\\|wo |\n| --- | --- |\n|  | four |\n\n| other | table |\n'
  const walk = (from: string, step: number): string[] => {
    const seen: string[] = []
    let at = table.indexOf(from)
    for (let cell = nextCell(table, at, step); cell; cell = nextCell(table, at, step)) {
      seen.push(table.slice(...cell))
      at = cell[1]
    }
    return seen
  }
  expect(walk('one', 1)).toEqual(['t\\|wo', '', 'four'])
  expect(walk('four', -1)).toEqual(['', 't\\|wo', 'one'])
  expect(walk('Before', 1)).toEqual([])
})
