import { describe, expect, test } from 'vitest'
import {
  jobInputs,
  jobPhases,
  parsePostRows,
  parseSlugRows,
  parseThreadRows,
} from '../../../mapreduce/job.ts'
import { mapCases } from '../../support/mapreduce-cases.ts'

const target = { type: 'posts', bucket: 'blog' }
const hash = 'a'.repeat(64)
const listingRow = ['tag/x', '08641427846399999:P', 'P', 5, hash, 1] as const
const claim = ['slug', 'x', 'P', 1, null] as const
const unresolvedRow = ['unresolved', 'posts', 'blog', 'k'] as const

describe('jobs', () => {
  test('pass the key, type and bucket so that Erlang can identify a missing object', () => {
    expect(jobInputs(target, ['k', 'ключ'])).toEqual([
      { type: 'posts', bucket: 'blog', key: 'k', keyData: 'k' },
      { type: 'posts', bucket: 'blog', key: 'ключ', keyData: 'ключ' },
    ])
    expect(jobPhases('erlang', 'map_posts', target)).toEqual([
      {
        map: {
          language: 'erlang',
          module: 'ringpost_mapreduce',
          function: 'map_posts',
          arg: ['posts', 'blog'],
        },
      },
    ])
  })

  test('include the function source in a JavaScript phase', () => {
    const phases = jobPhases('javascript', 'map_threads', { type: 'comments', bucket: 'blog' })
    const source = expect.stringMatching(/^function \([^]*\}$/)
    expect(phases).toEqual([{ map: { language: 'javascript', source, arg: ['comments', 'blog'] } }])
  })
})

describe('parsing job results', () => {
  test('separates listing rows, claims and unresolved rows', () => {
    expect(parsePostRows([unresolvedRow, listingRow, claim, listingRow])).toEqual({
      rows: [listingRow, listingRow],
      claims: [claim],
      unresolved: [unresolvedRow],
      unknown: [],
    })
    expect(parseSlugRows([claim, unresolvedRow])).toEqual({
      rows: [claim],
      unresolved: [unresolvedRow],
      unknown: [],
    })
    expect(parseThreadRows([listingRow, unresolvedRow])).toEqual({
      rows: [listingRow],
      unresolved: [unresolvedRow],
      unknown: [],
    })
  })

  test('treats not_found results as unresolved', () => {
    const typed = { not_found: { bucket_type: 'posts', bucket: 'blog', key: 'k', keydata: 'k' } }
    const plain = { not_found: { bucket: 'blog', key: 'k', keydata: 'undefined' } }
    expect(parsePostRows([typed, plain])).toEqual({
      rows: [],
      claims: [],
      unresolved: [unresolvedRow, ['unresolved', 'default', 'blog', 'k']],
      unknown: [],
    })
    expect(parseThreadRows([{ not_found: { bucket: 1 } }]).unknown).toHaveLength(1)
  })

  test.each<readonly [string, unknown]>([
    ['an object', { 'tag/x': 'P' }],
    ['nothing', null],
    ['a number', 7],
    ['an empty list', []],
    ['a pair', ['a', 'b']],
    ['a truncated row', listingRow.slice(0, 5)],
    ['a row with extra elements', [...listingRow, 1, 2]],
    ['a non-string listing name', [1, ...listingRow.slice(1)]],
    ['a malformed sort key', ['tag/x', 'soon:P', ...listingRow.slice(2)]],
    ['an empty post id', ['tag/x', listingRow[1], '', 5, hash, 1]],
    ['a negative clock', ['tag/x', listingRow[1], 'P', -1, hash, 1]],
    ['a string clock', ['tag/x', listingRow[1], 'P', '5', hash, 1]],
    ['a boolean presence flag', ['tag/x', listingRow[1], 'P', 5, hash, true]],
    ['a claim of another kind', ['address', 'x', 'P', 1, null]],
    ['a claim without its time', ['slug', 'x', 'P', null, null]],
    ['an unresolved row without a key', ['unresolved', 'posts', 'blog', null]],
    ['a Riak error', { error: 'notfound' }],
  ])('reports %s as unknown', (_what, result) => {
    expect(parsePostRows([result])).toEqual({
      rows: [],
      claims: [],
      unresolved: [],
      unknown: [JSON.stringify(result)],
    })
  })

  test('reports rows from the wrong map function as unknown', () => {
    expect(parseThreadRows([claim]).unknown).toEqual([JSON.stringify(claim)])
    expect(parseSlugRows([listingRow]).unknown).toEqual([JSON.stringify(listingRow)])
  })

  test('truncates long unknown results', () => {
    const [shown = ''] = parsePostRows([['x'.repeat(1_000)]]).unknown
    expect(shown.length).toBeLessThan(250)
  })

  test('parses every row of the golden table', () => {
    for (const { name, rows } of mapCases) {
      for (const map of ['map_posts', 'map_tags', 'map_months'] as const) {
        expect(parsePostRows(rows[map]).unknown, name).toEqual([])
      }
      expect(parseThreadRows(rows.map_threads).unknown, name).toEqual([])
      expect(parseSlugRows(rows.map_slugs).unknown, name).toEqual([])
    }
  })
})
