import { expect, test } from 'vitest'

import { parseByteRange } from '../../../../src/web/http/files/media.ts'

const parse = (range: string | undefined, ifRange?: string, length = 100): unknown => {
  const found = parseByteRange({ range, ifRange }, length, 'tag')
  return found.kind === 'part' ? [found.start, found.end] : found.kind
}

test.each([
  ['bytes=0-', [0, 100]],
  ['bytes=10-19', [10, 20]],
  ['bytes=90-1000', [90, 100]],
  ['bytes=-10', [90, 100]],
  ['bytes=-1000', [0, 100]],
  ['Bytes=99-99', [99, 100]],
])('Range %s selects part of the file', (range, expected) => {
  expect(parse(range)).toEqual(expected)
})

test.each(['bytes=100-', 'bytes=100-200', 'bytes=-0'])('Range %s is not satisfiable', (range) => {
  expect(parse(range)).toBe('beyond')
  expect(parse('bytes=0-', undefined, 0)).toBe('beyond')
})

test.each([
  undefined,
  '',
  'bytes=',
  'bytes=-',
  'bytes=5-1',
  'bytes=0-1,5-6',
  'lines=1-2',
  'bytes=a-b',
])('Range %s selects the whole file', (range) => {
  expect(parse(range)).toBe('whole')
})

test('a mismatched If-Range selects the whole file', () => {
  expect(parse('bytes=1-2', '"tag"')).toEqual([1, 3])
  expect(parse('bytes=1-2', '"older"')).toBe('whole')
  expect(parse('bytes=1-2', 'W/"tag"')).toBe('whole')
  expect(parse('bytes=1-2', 'Wed, 21 Oct 2015 07:28:00 GMT')).toBe('whole')
})
