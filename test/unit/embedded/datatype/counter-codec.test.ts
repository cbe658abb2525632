import { deflateSync } from 'node:zlib'
import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { encodeTerm } from '../../../../src/embedded/terms/external-term.ts'
import { encodeCounter, type CounterForm } from '../../../../src/embedded/datatype/counter-codec.ts'
import { decodeData } from '../../../../src/embedded/datatype/data-type.ts'
import { counterFrom } from '../../../../src/embedded/datatype/pn-counter.ts'

const actor = Buffer.from('0bc324552e321d1700002711', 'hex')
const hex = (bytes: Uint8Array): string => Buffer.from(bytes).toString('hex')

const counters = fc
  .array(
    fc.record({
      actor: fc.uint8Array({ minLength: 8, maxLength: 12 }).map((bytes) => Buffer.from(bytes)),
      up: fc.bigInt({ min: 0n, max: 2n ** 200n }),
      down: fc.bigInt({ min: 0n, max: 2n ** 200n }),
    }),
    { maxLength: 6 },
  )
  .map((entries) => counterFrom(entries.filter(({ up, down }) => up + down > 0n)))

describe('counter codec', () => {
  test('encodes a typed counter as tag, version, module name and term, like riak_kv_crdt', () => {
    const bytes = encodeCounter('counter', [{ actor, up: 5n, down: 0n }])
    const term = `836c0000000168036d0000000c${hex(actor)}610561006a`
    const name = hex(Buffer.from('riak_dt_pncounter'))
    expect(hex(bytes)).toBe(`450200000011${name}4702${term}`)
  })

  test('encodes a legacy counter with separate increments and decrements, like riak_kv_pncounter', () => {
    const bytes = encodeCounter('old', [{ actor, up: 3n, down: 0n }])
    const ups = `4601836c0000000168026d0000000c${hex(actor)}61036a`
    expect(hex(bytes)).toBe(`450147010000001e${ups}000000044601836a`)
  })

  test.each<CounterForm>(['counter', 'old'])('round-trips the %s form', async (form) => {
    await fc.assert(
      fc.property(counters, (counter) => {
        expect(decodeData(encodeCounter(form, counter))).toEqual({ form, state: counter })
      }),
    )
  })

  test('decodes a compressed term', () => {
    const many = Array.from({ length: 40 }, (_, n) => ({
      actor: Buffer.concat([actor.subarray(0, 11), Buffer.of(n)]),
      up: 1n,
      down: 0n,
    }))
    const plain = encodeCounter('counter', many)
    const head = plain.subarray(0, 25)
    const term = encodeTerm(many.map((entry) => ({ tuple: [entry.actor, entry.up, entry.down] })))
    const length = Buffer.alloc(4)
    length.writeUInt32BE(term.length - 1)
    const zipped = deflateSync(term.subarray(1), { level: 1 })
    const bytes = Buffer.concat([head, Buffer.of(131, 80), length, zipped])
    expect(bytes.length).toBeLessThan(plain.length)
    expect(decodeData(bytes)).toEqual({ form: 'counter', state: many })
  })

  test('rejects a compressed term that declares a size of gigabytes', () => {
    const head = encodeCounter('counter', []).subarray(0, 25)
    const claims = Buffer.from('8350ffffffff', 'hex')
    const bytes = Buffer.concat([head, claims, deflateSync(Buffer.alloc(10_000_000))])
    expect(decodeData(bytes)).toBeUndefined()
  })

  test('rejects truncated input and never throws on corrupt input', async () => {
    const typed = encodeCounter('counter', [{ actor, up: 5n, down: 7n }])
    const old = encodeCounter('old', [{ actor, up: 5n, down: 7n }])
    for (const bytes of [typed, old]) {
      for (let end = 0; end < bytes.length; end++) {
        expect(decodeData(bytes.subarray(0, end))).toBeUndefined()
      }
    }
    await fc.assert(
      fc.property(fc.uint8Array({ maxLength: 80 }), fc.nat(60), fc.nat(255), (noise, at, byte) => {
        decodeData(Buffer.concat([Buffer.of(69, 1), noise]))
        decodeData(Buffer.concat([Buffer.of(69, 2), noise]))
        const changed = Buffer.from(typed)
        changed[at % changed.length] = byte
        decodeData(changed)
        return true
      }),
    )
    expect(decodeData(Buffer.from('English text begins with byte 69'))).toBeUndefined()
  })
})
