import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { ResponseDecoder } from '../../../src/riak/client/connection.ts'
import { decodeMessage, encodeFrame } from '../../../src/riak/protocol/messages.ts'

/** Encodes a get response with one value. */
function getResponse(value: Uint8Array): Buffer {
  return encodeFrame('RpbGetResp', { content: [{ value }], vclock: Buffer.from('clock') })
}

describe('ResponseDecoder', () => {
  const values = fc.array(fc.uint8Array({ minLength: 1, maxLength: 40 }), { maxLength: 8 })

  test('decodes the same responses however the stream is chunked', async () => {
    await fc.assert(
      fc.property(values, fc.array(fc.nat(60), { maxLength: 60 }), (sent, sizes) => {
        const all = Buffer.concat(sent.map(getResponse))
        const decoder = new ResponseDecoder()
        const decoded: unknown[] = []
        let from = 0
        for (const size of [...sizes, all.length]) {
          decoded.push(...decoder.decode(all.subarray(from, from + size)))
          from = Math.min(all.length, from + size)
        }
        const expected = sent.map((value) => ({
          code: 10,
          message: decodeMessage('RpbGetResp', getResponse(value).subarray(5)),
        }))
        expect(decoded).toEqual(expected)
      }),
    )
  })

  test('does not copy values', () => {
    const chunk = getResponse(Buffer.from('a value'))
    const [response] = new ResponseDecoder().decode(chunk)
    const { content } = response?.message as { content: { value: Buffer }[] }
    chunk.fill('x')
    expect(content[0]?.value.toString()).toBe('xxxxxxx')
  })

  test('returns a multi-megabyte response once its last chunk arrives', () => {
    const decoder = new ResponseDecoder()
    const large = getResponse(Buffer.alloc(4_000_000))
    const size = 65_536
    for (let from = 0; from < large.length - size; from += size) {
      expect(decoder.decode(large.subarray(from, from + size))).toEqual([])
    }
    const last = large.length - (large.length % size || size)
    const [response] = decoder.decode(large.subarray(last))
    const { content } = response?.message as { content: { value: Buffer }[] }
    expect(content[0]?.value.length).toBe(4_000_000)
  })

  test('decodes a response without a body', () => {
    expect(new ResponseDecoder().decode(encodeFrame('RpbPingResp', {}))).toEqual([
      { code: 2, message: null },
    ])
  })

  test('throws on an empty frame or an unknown code', () => {
    expect(() => new ResponseDecoder().decode(Buffer.alloc(4))).toThrow('without a message code')
    expect(() => new ResponseDecoder().decode(Buffer.from([0, 0, 0, 2, 200, 1]))).toThrow(
      'code 200',
    )
  })

  test('rejects an HTTP response immediately', () => {
    const response = Buffer.from('HTTP/1.1 400 Bad Request\r\n\r\n')
    expect(() => new ResponseDecoder().decode(response)).toThrow('not Protocol Buffers')
  })
})
