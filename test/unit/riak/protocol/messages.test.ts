import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import {
  messageCodes,
  type MessageName,
  decodeMessage,
  encodeFrame,
  MalformedMessageError,
  decodeQuorum,
  encodeQuorum,
} from '../../../../src/riak/protocol/messages.ts'
import { anyMessage, type Values } from '../../../support/hostile/frames.ts'
import { encodeBody, messageNameOf } from '../../../support/pb-messages.ts'

const bytes = (text: string): Buffer => Buffer.from(text)
const plain: Values = {
  bytes: () => fc.uint8Array({ maxLength: 9 }).map((some) => Buffer.from(some)),
  numbers: fc.nat(0xffffffff),
}

describe('messages against bytes captured from Riak 3.2.3', () => {
  test('a put encodes to the captured bytes', () => {
    const frame = encodeFrame('RpbPutReq', {
      bucket: bytes('raw'),
      key: bytes('k'),
      content: { value: bytes('v'), content_type: bytes('text/plain') },
      return_body: true,
    })
    expect(frame.toString('hex')).toBe(
      '0000001c0b0a0372617712016b220f0a0176120a746578742f706c61696e3801',
    )
  })

  test('a get response decodes and re-encodes to the same bytes', () => {
    const body = Buffer.from(
      '0a260a0276322a163455373569455072653449634264677653306462353738cfd98fd80640c5dd3912276bce61606060cc60ca05523cdc875542f5f4565c6060d09f92c194c89cc7ca703ea3e2095f1600',
      'hex',
    )
    const response = decodeMessage('RpbGetResp', body)
    expect(response.content).toHaveLength(1)
    const content = response.content?.[0]
    expect(Buffer.from(content?.value ?? []).toString()).toBe('v2')
    expect(Buffer.from(content?.vtag ?? []).toString()).toBe('4U75iEPre4IcBdgvS0db578'.slice(0, 22))
    expect(content?.last_mod).toBe(1795419343)
    expect(content?.last_mod_usecs).toBe(945861)
    expect(encodeBody('RpbGetResp', response).toString('hex')).toBe(body.toString('hex'))
  })

  test('symbolic quorums in bucket properties are decoded', () => {
    const props = decodeMessage(
      'RpbGetBucketResp',
      Buffer.from(
        '0a8b010803100118002801380142220a0e7269616b5f636f72655f7574696c121063686173685f7374645f6b657966756e4a2b0a167269616b5f6b765f776d5f6c696e6b5f77616c6b657212116d61707265647563655f6c696e6b66756e5080a305581460326832700078fdffffff0f8001fdffffff0f8801009001fdffffff0f9801fdffffff0fa00100a80101',
        'hex',
      ),
    ).props
    expect(decodeQuorum(props?.r ?? 0)).toBe('quorum')
    expect(props?.pr).toBe(0)
    expect(props?.notfound_ok).toBe(true)
    expect(props?.precommit).toEqual([])
    expect(props?.backend).toBeUndefined()
  })

  test('counters use ZigZag encoding and decode to bigint', () => {
    expect(encodeFrame('DtUpdateResp', { counter_value: 5n }).toString('hex')).toBe(
      '0000000353180a',
    )
    const fetched = decodeMessage('DtFetchResp', Buffer.from('10011a02080a', 'hex'))
    expect(fetched.value?.counter_value).toBe(5n)
    const lowest = -(2n ** 63n)
    const body = encodeBody('RpbCounterUpdateReq', { amount: lowest })
    expect(decodeMessage('RpbCounterUpdateReq', body).amount).toBe(lowest)
  })

  test('a counter is truncated to 64 bits', () => {
    const sent = (value: bigint): bigint | undefined =>
      decodeMessage('DtUpdateResp', encodeBody('DtUpdateResp', { counter_value: value }))
        .counter_value
    expect(sent(2n ** 63n - 1n)).toBe(2n ** 63n - 1n)
    expect(sent(-(2n ** 63n))).toBe(-(2n ** 63n))
    expect(sent(2n ** 64n + 5n)).toBe(5n)
    expect(sent(2n ** 63n)).toBe(0n)
  })
})

describe('messages', () => {
  test('an absent field is distinct from 0, false and empty bytes', () => {
    const absent = decodeMessage('RpbGetReq', new Uint8Array(0))
    expect([absent.timeout, absent.head, absent.key]).toEqual([undefined, undefined, undefined])
    const body = encodeBody('RpbGetReq', { timeout: 0, head: false, key: bytes('') })
    const present = decodeMessage('RpbGetReq', body)
    expect([present.timeout, present.head, present.key?.length]).toEqual([0, false, 0])
  })

  test('a value is a view into the body, not a copy', () => {
    const body = encodeBody('RpbGetResp', { content: [{ value: bytes('x'.repeat(100)) }] })
    const value = decodeMessage('RpbGetResp', body).content?.[0]?.value
    expect(value?.buffer).toBe(body.buffer)
  })

  test('unknown fields are skipped and not kept', () => {
    const known = encodeBody('RpbListKeysReq', { bucket: bytes('b') })
    const unknown = Buffer.from('fa0f03616263', 'hex')
    const message = decodeMessage('RpbListKeysReq', Buffer.concat([known, unknown]))
    expect(encodeBody('RpbListKeysReq', message)).toEqual(known)
  })

  test('message codes map back to their names', () => {
    for (const [name, code] of Object.entries(messageCodes)) expect(messageNameOf(code)).toBe(name)
    expect(messageNameOf(27)).toBeUndefined()
    expect(messageNameOf(200)).toBeUndefined()
  })

  test('symbolic and numeric quorums round-trip', () => {
    for (const word of ['one', 'quorum', 'all', 'default', 0, 1, 3] as const) {
      expect(decodeQuorum(encodeQuorum(word))).toBe(word)
    }
  })

  test('random bytes throw only MalformedMessageError', async () => {
    const names = Object.keys(messageCodes) as MessageName[]
    expect(() => decodeMessage('RpbGetReq', Buffer.from('ffffffff', 'hex'))).toThrow(
      MalformedMessageError,
    )
    await fc.assert(
      fc.property(fc.constantFrom(...names), fc.uint8Array({ maxLength: 60 }), (name, body) => {
        try {
          decodeMessage(name, body)
        } catch (error) {
          expect(error).toBeInstanceOf(MalformedMessageError)
        }
      }),
    )
  })

  test('random messages of every type round-trip', async () => {
    const names = Object.keys(messageCodes) as MessageName[]
    await fc.assert(
      fc.property(
        fc
          .constantFrom(...names)
          .chain((name) => fc.tuple(fc.constant(name), anyMessage(name, 3, plain))),
        ([name, message]) => {
          const body = encodeBody(name, message)
          const again = encodeBody(name, decodeMessage(name, body))
          expect(again.toString('hex')).toBe(body.toString('hex'))
          expect(decodeMessage(name, body)).toMatchObject(message)
        },
      ),
      { numRuns: 300 },
    )
  })
})
