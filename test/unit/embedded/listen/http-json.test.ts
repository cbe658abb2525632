import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import {
  ListJson,
  jsonText,
  prettyJson,
  riakJson,
} from '../../../../src/embedded/listen/http/http-json.ts'

const text = fc.string({ unit: 'binary' })

describe('Riak-style JSON encoding', () => {
  test('produces compact ASCII that round-trips', async () => {
    await fc.assert(
      fc.property(fc.jsonValue({ stringUnit: 'binary' }), (value) => {
        const json = riakJson(value)
        expect(JSON.parse(json)).toEqual(JSON.parse(JSON.stringify(value)))
        expect(json).toMatch(/^[ -~]*$/)
      }),
    )
    expect(riakJson({ été: '\u007f\u0001/"\\\u{1f600}' })).toBe(
      '{"\\u00e9t\\u00e9":"\\u007f\\u0001/\\"\\\\\\ud83d\\ude00"}',
    )
  })

  test('encodes a list identically regardless of batching', async () => {
    await fc.assert(
      fc.property(
        fc.array(fc.array(text)),
        fc.option(text, { nil: undefined }),
        (batches, more) => {
          const after = more === undefined ? {} : { continuation: more }
          const body = new ListJson({ a: 1 }, 'keys')
          for (const batch of batches) body.add(batch)
          const expected = riakJson({ a: 1, keys: batches.flat(), ...after })
          expect(Buffer.from(body.finish(after)).toString()).toBe(expected)
        },
      ),
    )
    expect(Buffer.from(new ListJson({}, 'keys').finish()).toString()).toBe('{"keys":[]}')
  })

  test('preserves the value when pretty-printing', async () => {
    await fc.assert(
      fc.property(fc.jsonValue(), (value) => {
        expect(JSON.parse(prettyJson(riakJson(value)))).toEqual(JSON.parse(JSON.stringify(value)))
      }),
    )
    expect(prettyJson('{"a":[1,"b,:[\\""],"c":[]}')).toBe(
      '{\n    "a": [\n        1,\n        "b,:[\\""\n    ],\n    "c": [\n        \n    ]\n}',
    )
  })

  test('throws for a name that is not valid UTF-8', () => {
    expect(jsonText(Buffer.from('\u00e9t\u00e9'))).toBe('\u00e9t\u00e9')
    expect(() => jsonText(Buffer.from([0xff]))).toThrow()
  })
})
