/**
 * Bytes ↔ messages: encoders and decoders built by protobufjs from the table in `fields.ts`.
 *
 *     socket ──FrameDecoder──▶ code + body ──decodeMessage──▶ message
 *     message ──encodeFrame──▶ length + code + body ──▶ socket
 *
 * Invariants: decoding copies no `bytes` field (views into the body), keeps no unknown field, and an
 * absent field reads `undefined`; encoding writes fields in ascending order, as Riak does.
 * Not here: what the messages mean (`listen/pb`).
 *
 * Source: basho/riak_pb src/riak_pb_codec.erl.
 */

import protobuf from 'protobufjs/light.js'
import { fieldTable, type FieldSpec, type Message } from './fields.ts'

/** The byte after the length of every frame. Source: basho/riak_pb src/riak_pb_messages.csv. */
export const messageCodes = {
  RpbErrorResp: 0,
  RpbPingReq: 1,
  RpbPingResp: 2,
  RpbGetClientIdReq: 3,
  RpbGetClientIdResp: 4,
  RpbSetClientIdReq: 5,
  RpbSetClientIdResp: 6,
  RpbGetServerInfoReq: 7,
  RpbGetServerInfoResp: 8,
  RpbGetReq: 9,
  RpbGetResp: 10,
  RpbPutReq: 11,
  RpbPutResp: 12,
  RpbDelReq: 13,
  RpbDelResp: 14,
  RpbListBucketsReq: 15,
  RpbListBucketsResp: 16,
  RpbListKeysReq: 17,
  RpbListKeysResp: 18,
  RpbGetBucketReq: 19,
  RpbGetBucketResp: 20,
  RpbSetBucketReq: 21,
  RpbSetBucketResp: 22,
  RpbMapRedReq: 23,
  RpbMapRedResp: 24,
  RpbIndexReq: 25,
  RpbIndexResp: 26,
  RpbResetBucketReq: 29,
  RpbResetBucketResp: 30,
  RpbGetBucketTypeReq: 31,
  RpbSetBucketTypeReq: 32,
  RpbGetBucketKeyPreflistReq: 33,
  RpbGetBucketKeyPreflistResp: 34,
  RpbCounterUpdateReq: 50,
  RpbCounterUpdateResp: 51,
  RpbCounterGetReq: 52,
  RpbCounterGetResp: 53,
  DtFetchReq: 80,
  DtFetchResp: 81,
  DtUpdateReq: 82,
  DtUpdateResp: 83,
  RpbAuthReq: 253,
  RpbAuthResp: 254,
  RpbStartTls: 255,
} as const

/** A ping that only embedded nodes accept. Riak does not assign this code, and responds with "Unknown message code". */
export const embeddedPingCode = 190

/** The name of a top-level message. */
export type MessageName = keyof typeof messageCodes

/** Top-level message types, by name. */
export type Messages = { readonly [M in MessageName]: Message<M> }

const names: ReadonlyMap<number, MessageName> = new Map(
  Object.entries(messageCodes).map(([name, code]) => [code, name as MessageName]),
)

export function nameOfCode(code: number): MessageName | undefined {
  return names.get(code)
}

/** A body that is not a valid message of its code. */
export class MalformedMessageError extends Error {
  constructor(messageName: MessageName, options: ErrorOptions) {
    super(`the body is not a ${messageName}`, options)
    this.name = 'MalformedMessageError'
  }
}

const span64 = 2n ** 64n

/** Reads 64-bit integers as bigint, so that no counter is rounded. */
class BigintReader extends protobuf.BufferReader {
  constructor(bytes: Uint8Array) {
    super(
      Buffer.isBuffer(bytes)
        ? bytes
        : Buffer.from(bytes.buffer, bytes.byteOffset, bytes.byteLength),
    )
    this.discardUnknown = true
  }

  /** Bits beyond 64 are dropped. */
  varint64(): bigint {
    let value = 0n
    for (let weight = 1n; weight < span64; weight *= 128n) {
      const byte = this.pos < this.len ? this.buf[this.pos++] : undefined
      if (byte === undefined) throw new RangeError('a varint ends beyond the message')
      value += BigInt(byte & 0x7f) * weight
      if (byte < 0x80) return value % span64
    }
    throw new RangeError('a varint is longer than ten bytes')
  }
}

class BigintWriter extends protobuf.BufferWriter {
  /** Larger values are truncated to 64 bits, which is also all that a decoder keeps of Riak's big integers. */
  varint64(value: bigint): this {
    const bytes: number[] = []
    let rest = BigInt.asUintN(64, value)
    for (; rest > 0x7fn; rest /= 128n) bytes.push(Number(rest % 128n) | 0x80)
    this.raw(Uint8Array.of(...bytes, Number(rest)))
    return this
  }
}

// protobufjs declares these as Long; the generated code only passes the value through.
Object.assign(BigintReader.prototype, {
  uint64(this: BigintReader): bigint {
    return this.varint64()
  },
  sint64(this: BigintReader): bigint {
    const zigzag = this.varint64()
    return zigzag % 2n === 0n ? zigzag / 2n : -(zigzag + 1n) / 2n
  },
})
Object.assign(BigintWriter.prototype, {
  uint64(this: BigintWriter, value: bigint): BigintWriter {
    return this.varint64(value)
  },
  sint64(this: BigintWriter, value: bigint): BigintWriter {
    return this.varint64(value < 0n ? -2n * value - 1n : 2n * value)
  },
})

/** Length (4 bytes, big endian) and code. */
const frameHeaderBytes = 5
const emptyHeader = new Uint8Array(frameHeaderBytes)

/** protobufjs compiles each encoder and decoder on first use, so startup compiles none. */
function buildTypes(): ReadonlyMap<MessageName, protobuf.Type> {
  const root = new protobuf.Root()
  for (const [name, fields] of Object.entries(fieldTable)) {
    const type = new protobuf.Type(name)
    for (const [field, spec] of Object.entries(fields as Readonly<Record<string, FieldSpec>>)) {
      type.add(new protobuf.Field(field, ...spec))
    }
    root.add(type)
  }
  root.resolveAll()
  for (const name of Object.keys(fieldTable)) {
    for (const field of root.lookupType(name).fieldsArray) {
      // An absent field must not read as a default: `timeout` unset and `timeout` 0 differ.
      if (!field.repeated) field.defaultValue = undefined
    }
  }
  const names = Object.keys(messageCodes) as MessageName[]
  return new Map(names.map((name) => [name, root.lookupType(name)]))
}

const types = buildTypes()

function lookupType(name: MessageName): protobuf.Type {
  const type = types.get(name)
  if (type === undefined) throw new TypeError(`unknown message type ${name}`)
  return type
}

/** Encodes the length, code and body. The caller owns the returned buffer. */
export function encodeFrame<N extends MessageName>(name: N, message: Messages[N]): Buffer {
  const writer = new BigintWriter()
  writer.raw(emptyHeader)
  lookupType(name).encode(message, writer)
  // `finish()` would copy the bytes; the writer is not used again, so its buffer can be returned.
  const { buf, pos } = writer
  const frame = Buffer.from(buf.buffer, buf.byteOffset, pos)
  frame.writeUInt32BE(frame.length - 4, 0)
  frame[4] = messageCodes[name]
  return frame
}

/**
 * @param body - the frame after its code. The result's `bytes` fields are views into it.
 * @throws MalformedMessageError for any invalid body.
 */
export function decodeMessage<N extends MessageName>(name: N, body: Uint8Array): Messages[N] {
  try {
    return lookupType(name).decode(new BigintReader(body))
  } catch (error) {
    throw new MalformedMessageError(name, { cause: error })
  }
}

// Symbolic quorums are encoded at the top of the uint32 range (riak_pb_kv_codec.erl `encode_quorum/1`).

const symbolicQuorums = {
  one: 4_294_967_294,
  quorum: 4_294_967_293,
  all: 4_294_967_292,
  default: 4_294_967_291,
} as const

type QuorumName = keyof typeof symbolicQuorums
export type WireQuorum = number | QuorumName

const quorumNames = new Map(
  Object.entries(symbolicQuorums).map(([name, number]) => [number, name as QuorumName]),
)

export function decodeQuorum(value: number): WireQuorum {
  return quorumNames.get(value as (typeof symbolicQuorums)[QuorumName]) ?? value
}

/** @param value - a number in [0, 2^32 - 6], or a symbolic quorum. */
export function encodeQuorum(value: WireQuorum): number {
  return typeof value === 'number' ? value : symbolicQuorums[value]
}
