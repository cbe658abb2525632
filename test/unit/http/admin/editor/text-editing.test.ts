/** The editor's text operations, including applying server patches while the user keeps typing. */

import fc from 'fast-check'
import { describe, expect, test } from 'vitest'

import { computePatches, type Patch } from '../../../../../src/http/admin/editor/text-patches.ts'

interface TextScript {
  readonly moved: (
    sent: string,
    now: string,
    patches: readonly Patch[],
  ) => readonly Patch[] | undefined
  readonly countWords: (text: string) => number
  readonly markLines: (text: string, kind: string) => string
  readonly bareItem: RegExp
  readonly nextMark: (line: string) => string | undefined
  readonly nextCell: (text: string, at: number, step: number) => [number, number] | undefined
}
const file = new URL('../../../../../src/http/assets/editor/text.js', import.meta.url).href
const { moved, countWords, markLines, bareItem, nextMark, nextCell } = (await import(
  file
)) as TextScript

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

describe('rebasing patches over text typed during a save', () => {
  const sent = 'first\nsecond\nthird\n'

  test('applies changes that do not overlap', () => {
    const stored = 'FIRST\nsecond\nthird\nlast\n'
    const now = 'first\nsecond, and more\nthird\n'
    const patches = moved(sent, now, computePatches(sent, stored))!
    expect(replay(now, patches)).toBe('FIRST\nsecond, and more\nthird\nlast\n')
  })

  test('gives up when the changes overlap', () => {
    const stored = 'first\nSECOND\nthird\n'
    expect(
      moved(
        sent,
        'first\nsecond and\nthird\n'.replace('second', 'sec0nd'),
        computePatches(sent, stored),
      ),
    ).toBeUndefined()
    const atTheEnd = [[sent.length, sent.length, 'theirs']] as const
    expect(moved(sent, `${sent}mine`, atTheEnd)).toBeUndefined()
  })

  test('never loses a character from either side', () => {
    const typing = fc.record({
      at: fc.nat(),
      cut: fc.nat(3),
      put: fc.constantFrom('X', 'XX\n', ''),
    })
    fc.assert(
      fc.property(text, text, typing, (from, stored, { at, cut, put }) => {
        const position = at % (from.length + 1)
        const now = from.slice(0, position) + put + from.slice(position + cut)
        const patches = computePatches(from, stored)
        const rebased = moved(from, now, patches)
        if (rebased === undefined) return
        const both = replay(now, rebased)
        const typed = (all: string): number => all.split('X').length - 1
        expect(typed(both)).toBe(typed(now))
        expect(both.length).toBe(stored.length + now.length - from.length)
      }),
    )
  })
})

test('countWords handles punctuation, numbers and CJK text', () => {
  expect(countWords('It’s a *well-known* fact: 3.14 is π.\n\n')).toBe(7)
  expect(countWords('日本語 text')).toBe(4)
  expect(countWords('  \n')).toBe(0)
})

test.each([
  ['heading', ['Way', '## Way', '### Way', 'Way']],
  ['list', ['a\n\nb', '- a\n\n- b', 'a\n\nb']],
  ['numbers', ['- a\n- b', '1. a\n2. b', 'a\nb']],
  ['quote', ['a\n\nb', '> a\n> \n> b', 'a\n\nb']],
])('the "%s" button cycles through its formats', (kind, [first = '', ...steps]) => {
  const seen: string[] = []
  for (let now = first; seen.length < steps.length;) seen.push((now = markLines(now, kind)))
  expect(seen).toEqual(steps)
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
  expect(nextMark(line)).toBe(next)
})

test.each([
  ['Bring:\n- rope\n- ', 'Bring:\n- rope\n'],
  ['1. rope\n  2. ', '1. rope\n'],
  ['It was in\n2024.', 'It was in\n2024.'],
  ['a - ', 'a - '],
])('inserting an image after %j removes only an empty list marker', (text, left) => {
  expect(text.replace(bareItem, '')).toBe(left)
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
