/**
 * Generates Protocol Buffers fuzz input: random bytes, valid messages with extreme values, and mutated messages. All
 * use the `fuzz` buckets.
 */

import * as fc from 'fast-check'
import { fieldTable, type FieldSpec } from '../../../src/riak/protocol/fields.ts'
import { messageCodes, type MessageName, encodeFrame } from '../../../src/riak/protocol/messages.ts'
import { anyJob } from './jobs.ts'

const texts = (...words: string[]): fc.Arbitrary<Buffer> =>
  fc.constantFrom(...words).map((word) => Buffer.from(word))

/** These never include the blog's bucket types. */
const types = texts('fuzz', 'fuzz', 'fuzzcounters', 'default', 'nosuch', '')
const buckets = texts('fuzz', 'fuzz', 'fuzz', 'fuzz2', '', 'fuzz\u0000\u0001')
const keys = fc.oneof(
  { weight: 6, arbitrary: texts('k1', 'k2', 'k3', 'big', 'none') },
  { weight: 1, arbitrary: fc.nat(70_000).map((length) => Buffer.alloc(length, 'k')) },
)
const someBytes = fc.oneof(
  {
    weight: 5,
    arbitrary: texts('a', 'k1', 'tag_bin', 'n_int', '$key', '$bucket', '12', '-1', 'é'),
  },
  { weight: 3, arbitrary: fc.uint8Array({ maxLength: 40 }).map((bytes) => Buffer.from(bytes)) },
  { weight: 1, arbitrary: fc.nat(300_000).map((length) => Buffer.alloc(length, 'x')) },
)
/** Small numbers, symbolic quorum values and boundary values. Very long timeouts are harmless. */
const numbers = fc.oneof(
  { weight: 6, arbitrary: fc.nat(5) },
  { weight: 2, arbitrary: fc.integer({ min: 4_294_967_290, max: 4_294_967_295 }) },
  { weight: 1, arbitrary: fc.nat(0xffffffff) },
)

export interface Values {
  readonly bytes: (field: string) => fc.Arbitrary<Buffer>
  readonly numbers: fc.Arbitrary<number>
}

const extremeValues: Values = {
  bytes: (field) => {
    if (field === 'type') return types
    if (field === 'bucket') return buckets
    return field === 'key' ? fc.oneof(keys, someBytes) : someBytes
  },
  numbers,
}

/** Generates a message of the given type, nested at most `depth` levels. */
export function anyMessage(
  name: keyof typeof fieldTable,
  depth: number,
  values: Values,
): fc.Arbitrary<object> {
  const generateField = (field: string, [, type]: FieldSpec): fc.Arbitrary<unknown> => {
    if (type === 'bytes') return values.bytes(field)
    if (type === 'uint32') return values.numbers
    if (type === 'bool') return fc.boolean()
    if (type === 'sint64') return fc.bigInt({ min: -(2n ** 63n), max: 2n ** 63n - 1n })
    if (type === 'uint64') return fc.bigInt({ min: 0n, max: 2n ** 64n - 1n })
    return depth === 0 ? fc.constant({}) : anyMessage(type, depth - 1, values)
  }
  const fields = Object.entries(fieldTable[name] as Readonly<Record<string, FieldSpec>>)
  const parts = fields.map(([field, spec]) => {
    const value = generateField(field, spec)
    const isList = spec[2] === 'repeated'
    return [field, isList ? fc.array(value, { minLength: 1, maxLength: 4 }) : value] as const
  })
  return fc.record(Object.fromEntries(parts), { requiredKeys: [] })
}

const requests = (Object.keys(messageCodes) as MessageName[]).filter(
  (name) => name.endsWith('Req') && name !== 'RpbMapRedReq',
)

/** Any well-formed request. */
const anyRequest: fc.Arbitrary<Buffer> = fc
  .constantFrom(...requests)
  .chain((name) =>
    anyMessage(name, 3, extremeValues).map((message) => encodeFrame(name, message as never)),
  )

const anyJobFrame: fc.Arbitrary<Buffer> = fc
  .record({
    request: anyJob,
    content_type: texts('application/json', 'application/json', 'application/x-erlang-binary', 'x'),
  })
  .map((message) => encodeFrame('RpbMapRedReq', message))

/** A frame with a correct length and a random body. */
const anyNoise: fc.Arbitrary<Buffer> = fc
  .tuple(fc.oneof(fc.constantFrom(...Object.values(messageCodes)), fc.nat(255)), noise(200))
  .map(([code, body]) => framed(code, body))

export function noise(maxLength: number): fc.Arbitrary<Buffer> {
  return fc.uint8Array({ maxLength }).map((bytes) => Buffer.from(bytes))
}

export function framed(code: number, body: Uint8Array): Buffer {
  const frame = Buffer.alloc(5 + body.length)
  frame.writeUInt32BE(body.length + 1, 0)
  frame[4] = code
  frame.set(body, 5)
  return frame
}

/** Overwrites, removes or duplicates bytes, without correcting the frame length. */
export function mutated(original: fc.Arbitrary<Buffer>): fc.Arbitrary<Buffer> {
  const change = fc.record({ at: fc.nat(), byte: fc.nat(255), how: fc.nat(3), count: fc.nat(20) })
  return fc
    .tuple(original, fc.array(change, { minLength: 1, maxLength: 6 }))
    .map(([bytes, changes]) =>
      changes.reduce<Buffer>((before, { at, byte, how, count }) => {
        if (before.length === 0) return before
        const offset = at % before.length
        if (how === 0)
          return Buffer.concat([before.subarray(0, offset), before.subarray(offset + count)])
        if (how === 1) {
          return Buffer.concat([before.subarray(0, offset + count), before.subarray(offset)])
        }
        const changed = Buffer.from(before)
        changed[offset] = how === 2 ? byte : (changed[offset] ?? 0) ^ (1 << (byte & 7))
        return changed
      }, bytes),
    )
}

export function fixFrameLength(bytes: Buffer): Buffer {
  return bytes.length < 6 ? bytes : framed(bytes[4] ?? 0, bytes.subarray(5))
}

/** The input for one connection: one to four frames of any of these kinds. */
export const hostileFrames: fc.Arbitrary<Buffer> = fc
  .array(
    fc.oneof(
      { weight: 4, arbitrary: anyRequest },
      { weight: 4, arbitrary: mutated(anyRequest).map(fixFrameLength) },
      { weight: 2, arbitrary: mutated(anyRequest) },
      { weight: 2, arbitrary: anyNoise },
      { weight: 2, arbitrary: anyJobFrame },
      { weight: 1, arbitrary: mutated(anyJobFrame).map(fixFrameLength) },
      { weight: 1, arbitrary: noise(3_000) },
    ),
    { minLength: 1, maxLength: 4 },
  )
  .map((frames) => Buffer.concat(frames))
