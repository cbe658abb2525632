import * as fc from 'fast-check'
import { expect, test } from 'vitest'

import { restToMarkdown } from '../../../../../src/import-export/import/rest/rest-to-markdown.ts'
import { parseCsv } from '../../../../../src/import-export/import/text/csv.ts'

test.each([
  ['a, "b, c", d', ',', [['a', 'b, c', 'd']]],
  ['"Rye" and salt\t5" tin\n', '\t', [['"Rye" and salt', '5" tin']]],
  ['\ta\t\tb', '\t', [['', 'a', '', 'b']]],
  [
    '"open,b\nc,d',
    ',',
    [
      ['"open', 'b'],
      ['c', 'd'],
    ],
  ],
  ['"a, b" , c', ',', [['a, b', 'c']]],
  ['a\r\nb\nc\rd', ',', [['a'], ['b'], ['c'], ['d']]],
])('parseCsv keeps every cell of %j', (text, separator, rows) => {
  expect(parseCsv(text, separator)).toEqual(rows)
})

test('parseCsv loses no text from malformed input', async () => {
  const text = fc.string({ unit: fc.constantFrom('a', 'b', '"', ',', '\t', ' ', '\n') })
  const letters = (value: string): string => value.replace(/[^ab]/g, '')
  const property = fc.property(text, fc.constantFrom(',', '\t'), (csv, separator) => {
    expect(letters(parseCsv(csv, separator).join())).toBe(letters(csv))
  })
  await fc.assert(property, { seed: 1, numRuns: 500 })
})

test('a reST csv-table keeps its title, quoted cells and inline markup', () => {
  const table = '.. csv-table:: Loaves\n   :header: "Name", "Taste"\n\n   "Rye", "sour, *dark*"\n'
  expect(restToMarkdown(table)).toMatch(
    /Loaves[^]*\| Name \| Taste \|[^]*\| Rye \| sour, \*dark\* \|/,
  )
  expect(restToMarkdown('.. csv-table::\n   :delim: ;\n\n   a;b\n   1,5;2\n')).toContain(
    '| 1,5 | 2 |',
  )
})
