import { readFileSync } from 'node:fs'
import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { atom, decodeTerm, tuple } from '../../../../src/embedded/terms/external-term.ts'
import { prettyTerm } from '../../../../src/embedded/terms/pretty-term.ts'
import {
  readJson,
  mapReduceJsonValuesMax,
  mapReduceEscapedBytesMax,
  type JsonParseResult,
} from '../../../../src/embedded/mapreduce/json-reader.ts'
import { ErlangError } from '../../../../src/embedded/mapreduce/job-errors.ts'
import { jsonIolist, writeJson } from '../../../../src/embedded/mapreduce/json-writer.ts'
import { asTerms, termToJson, jsonToTerm } from '../../../../src/embedded/mapreduce/rows.ts'
import type { JsonValue } from '../../../../src/common/encoding/json.ts'

const golden = JSON.parse(
  readFileSync(new URL('../../../golden/mochijson2.json', import.meta.url), 'utf8'),
) as {
  readonly decoded: readonly { readonly json: string; readonly term: string }[]
  readonly encoded: readonly {
    readonly term: string
    readonly text: string
    readonly iolist: string
  }[]
}

function readCounting(text: string | Uint8Array): { result: JsonParseResult; stops: number } {
  const reading = readJson(Buffer.from(text))
  for (let stops = 0; ; stops++) {
    const step = reading.next()
    if (step.done === true) return { result: step.value, stops }
  }
}

const read = (text: string | Uint8Array): JsonParseResult => readCounting(text).result

/**
 * Formats a result for comparison with mochijson2. Syntax error details are omitted, since ours give a line and column
 * instead.
 */
function formatResult(result: JsonParseResult): string {
  if (result.kind === 'term') return prettyTerm(result.term)
  return result.kind === 'bad-utf8' ? 'invalid_utf8' : result.kind
}

describe('readJson', () => {
  test.each(golden.decoded)('matches mochijson2 on $json', (sample) => {
    expect(formatResult(read(sample.json))).toBe(
      sample.term.startsWith("{'EXIT'") ? 'invalid' : sample.term,
    )
  })

  test('reports the line and column of a syntax error', () => {
    expect(read('{"a": 1,\n  "b" 2}')).toEqual({
      kind: 'invalid',
      reason: tuple(atom('syntax_error'), tuple(atom('line'), 2), tuple(atom('column'), 8)),
    })
  })

  test('round-trips arbitrary JSON through writeJson', async () => {
    await fc.assert(
      fc.property(fc.json({ maxDepth: 5 }), (text) => {
        const result = read(text)
        // A lone surrogate is an error in Riak; JSON.parse lets it pass.
        if (result.kind !== 'term') return
        expect(JSON.parse(writeJson(result.term))).toEqual(JSON.parse(text))
      }),
    )
  })

  test('never throws on arbitrary bytes', async () => {
    const bytes = fc.oneof(
      fc.uint8Array({ maxLength: 60 }),
      fc.string({
        unit: fc.constantFrom(...Array.from('[]{},:"\\u0123 eE.+-truefalsnl')),
        maxLength: 40,
      }),
    )
    await fc.assert(
      fc.property(bytes, (input) => {
        expect(['term', 'invalid', 'bad-utf8', 'too-large']).toContain(read(input).kind)
      }),
    )
  })

  test('yields periodically while parsing a long document', () => {
    const text = JSON.stringify(
      Array.from({ length: 5_000 }, (_, at) => ['bucket', `key ${at}`, at]),
    )
    const { result, stops } = readCounting(text)
    expect(stops).toBeGreaterThan(5)
    expect(result.kind === 'term' && writeJson(result.term)).toBe(text)
  })

  test('rejects a million nested brackets without overflowing the stack', () => {
    expect(read('['.repeat(1_000_000)).kind).toBe('too-large')
    expect(read('{"a":'.repeat(1_000_000)).kind).toBe('too-large')
  })

  test('rejects a document with too many values', () => {
    const zeros = `[${'0,'.repeat(mapReduceJsonValuesMax)}0]`
    expect(read(zeros).kind).toBe('too-large')
  })

  test('rejects oversized numbers and escaped strings', () => {
    expect(read('1'.repeat(100_000)).kind).toBe('too-large')
    expect(read(`"\\n${'x'.repeat(mapReduceEscapedBytesMax + 10)}"`).kind).toBe('too-large')
  })
})

describe('writeJson', () => {
  for (const { term: encoded, text, iolist } of golden.encoded) {
    const term = decodeTerm(Buffer.from(encoded, 'base64'))
    test(`matches mochijson2 on ${prettyTerm(term)}`, () => {
      const crash = { EXIT: 'exit', CLAUSE: 'error' }[text]
      if (crash !== undefined) {
        expect(() => writeJson(term)).toThrow(ErlangError)
        try {
          writeJson(term)
        } catch (error) {
          expect((error as ErlangError).class).toBe(crash)
        }
        return
      }
      expect(writeJson(term)).toBe(Buffer.from(text, 'latin1').toString('latin1'))
      expect(prettyTerm(jsonIolist(term))).toBe(iolist)
    })
  }

  test('includes the offending non-pair in the error, since clients match on it', () => {
    const exhausted = tuple(atom('struct'), [atom('preflist_exhausted')])
    expect(() => writeJson(exhausted)).toThrow(
      expect.objectContaining({
        reason: atom('function_clause'),
        stackTerms: [atom('preflist_exhausted')],
      }),
    )
  })

  test('writes only ASCII and preserves JSON values', async () => {
    await fc.assert(
      fc.property(fc.jsonValue({ maxDepth: 3 }), (value) => {
        const json = value as JsonValue
        const text = writeJson(jsonToTerm(json))
        expect(text).toMatch(/^[\x00-\x7e]*$/)
        // Riak's strings are UTF-8: half a surrogate pair becomes the replacement character.
        const plain = JSON.parse(
          JSON.stringify(json).replace(/\\ud[89a-f]../g, '\ufffd'),
        ) as JsonValue
        expect(JSON.parse(text)).toEqual(plain)
      }),
    )
  })
})

describe('rows between phases', () => {
  test('a key converts to [bucket, key], followed by any key data and bucket type', () => {
    const [b, k, d, t] = ['b', 'k', 'd', 't'].map((text) => Buffer.from(text))
    expect(termToJson(tuple(b!, k!))).toEqual(['b', 'k'])
    expect(termToJson(tuple(tuple(b!, k!), d!))).toEqual(['b', 'k', 'd'])
    expect(termToJson(tuple(tuple(tuple(t!, b!), k!), d!))).toEqual(['b', 'k', 'd', 't'])
  })

  test('a JavaScript not_found object converts to an Erlang tuple', () => {
    const text = '{"not_found":{"bucket":"b","key":"k","keydata":"undefined"}}'
    const [term] = asTerms({ kind: 'texts', list: [text] })
    expect(prettyTerm(term!)).toBe('{not_found,{<<"b">>,<<"k">>},<<"undefined">>}')
  })
})
