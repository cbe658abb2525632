/**
 * An object as bytes: Riak's own binary form, version 1.
 *
 * Pure. All numbers are big-endian.
 *
 *     53 │ 1 │ clock length:32 │ clock term │ values:32 │ value…
 *     value:  length:32 │ 1, bytes │ length:32 │ metadata
 *     metadata:  mega:32 │ seconds:32 │ micros:32 │ length:8 │ vtag │ deleted:8 │ pair…
 *     pair:  length:32 │ 1, name │ length:32 │ 1, bytes  or  0, external term
 *
 * Invariants: equal objects have equal bytes; whatever the bytes are, reading them gives an object or
 * an `ObjectCodecError`, nothing else. Values are views into the bytes read.
 *
 * Source: basho/riak_kv src/riak_object.erl `to_binary/2`, `binary_to_object/3`.
 */

import { ByteFieldsError, ByteReader, ByteWriter } from '../terms/byte-fields.ts'
import {
  decodeTerm,
  encodeTerm,
  tuple,
  type Term,
  expectList,
  expectBinary,
  expectTuple,
} from '../terms/external-term.ts'
import { vclockFromTerm, vclockToTerm, dotTerm, dotFromTerm } from './vclock.ts'
import type { ObjectValue, RiakObject } from './riak-object.ts'
import { utf8 } from '../../common/encoding/bytes.ts'

/** Thrown for bytes that are not a valid version 1 object. */
export class ObjectCodecError extends Error {
  override readonly name = 'ObjectCodecError'
}

const magic = 53
const version = 1
const rawTag = 1
const termTag = 0

export function encodeObject({ vclock, values }: RiakObject): Buffer {
  const clock = encodeTerm(vclockToTerm(vclock))
  const head = new ByteWriter().uint8(magic).uint8(version).block(clock).uint32(values.length)
  const parts = values.flatMap((value) => {
    const metadata = encodeMetadata(value)
    const before = new ByteWriter(5).uint32(value.value.length + 1).uint8(rawTag)
    return [before.done(), value.value, new ByteWriter(4).uint32(metadata.length).done(), metadata]
  })
  // Allocate the exact size, because the buffer may be cached.
  return Buffer.concat([head.done(), ...parts])
}

function encodeMetadata(value: ObjectValue): Buffer {
  const { vtag, lastModified, links = [], userMeta = [], indexes = [], dot } = value
  const { seconds, micros } = lastModified
  const writer = new ByteWriter()
  writer.uint32(Math.floor(seconds / 1_000_000)).uint32(seconds % 1_000_000)
  writer.uint32(micros).uint8(vtag.length).raw(Buffer.from(vtag, 'latin1'))
  writer.uint8(value.isTombstone ? 1 : 0)
  const tagged = (typeTag: number, bytes: Uint8Array): void => {
    writer.uint32(bytes.length + 1).uint8(typeTag)
    writer.raw(bytes)
  }
  const pair = (name: string, data: string | Term | undefined): void => {
    if (data === undefined || (Array.isArray(data) && data.length === 0)) return
    tagged(rawTag, Buffer.from(name))
    if (typeof data === 'string') tagged(rawTag, Buffer.from(data))
    else tagged(termTag, encodeTerm(data))
  }
  pair('content-type', value.contentType)
  pair('charset', value.charset)
  pair('content-encoding', value.contentEncoding)
  pair('Links', links.map(linkTerm))
  pair('X-Riak-Meta', userMeta.map(metaTerm))
  pair('index', indexes.map(indexTerm))
  pair('dot', dot && dotTerm(dot))
  return writer.done()
}

type Entry<Name extends 'links' | 'userMeta' | 'indexes'> = NonNullable<ObjectValue[Name]>[number]

export const linkTerm = ({ bucket, key, tag }: Entry<'links'>): Term =>
  tuple(tuple(bucket, key), tag)
export const metaTerm = ({ key, value }: Entry<'userMeta'>): Term => tuple(key, value)
const indexTerm = ({ field, value }: Entry<'indexes'>): Term => tuple(Buffer.from(field), value)

/** @returns undefined if the bytes are not a valid object. */
export function tryDecodeObject(bytes: Uint8Array): RiakObject | undefined {
  try {
    return decodeObject(bytes)
  } catch {
    return undefined
  }
}

/** @throws {ObjectCodecError} */
export function decodeObject(bytes: Uint8Array): RiakObject {
  try {
    return readObject(new ByteReader(bytes))
  } catch (cause) {
    if (cause instanceof ObjectCodecError) throw cause
    const isTruncated = cause instanceof ByteFieldsError
    const message = isTruncated ? 'the object is truncated' : 'a part of the object is unreadable'
    throw new ObjectCodecError(message, { cause })
  }
}

function readObject(reader: ByteReader): RiakObject {
  if (reader.uint8() !== magic || reader.uint8() !== version) {
    throw new ObjectCodecError('not an object of version 1')
  }
  const vclock = vclockFromTerm(decodeTerm(reader.block()))
  const count = reader.uint32()
  if (count === 0) throw new ObjectCodecError('the object has no values')
  const values: ObjectValue[] = []
  for (let n = 0; n < count; n++) values.push(readValue(reader))
  if (reader.remaining() > 0) throw new ObjectCodecError('bytes after the object')
  return { vclock, values }
}

function readValue(reader: ByteReader): ObjectValue {
  const tagged = reader.block()
  if (tagged[0] !== rawTag) throw new ObjectCodecError('the value is not a binary')
  const meta = new ByteReader(reader.block())
  const seconds = meta.uint32() * 1_000_000 + meta.uint32()
  const micros = meta.uint32()
  const vtag = meta.latin1(meta.uint8())
  const isTombstone = meta.uint8() === 1
  const lastModified = { seconds, micros }
  // Fill in one mutable object: copying it at the end would cost more than the parsing.
  const value: Mutable = {
    value: tagged.subarray(1),
    isTombstone,
    vtag,
    lastModified,
    dot: undefined,
  }
  while (meta.remaining() > 0) {
    // Its first byte is a tag.
    const name = meta.latin1(meta.uint32()).slice(1)
    const content = meta.block().subarray(1)
    if (name === 'dot') value.dot = dotFromTerm(decodeTerm(content))
    else readPair(value, name, content)
  }
  return value
}

type Mutable = { -readonly [K in keyof ObjectValue]: ObjectValue[K] }

function readPair(value: Mutable, name: string, bytes: Buffer): void {
  if (name === 'content-type') value.contentType = bytes.toString()
  else if (name === 'charset') value.charset = bytes.toString()
  else if (name === 'content-encoding') value.contentEncoding = bytes.toString()
  else if (name === 'Links') {
    value.links = decodeTuples(bytes).map(([target, tag]) => {
      const [bucket, key] = expectTuple(target)
      return { bucket: expectBinary(bucket), key: expectBinary(key), tag: expectBinary(tag) }
    })
  } else if (name === 'X-Riak-Meta') {
    value.userMeta = decodeTuples(bytes).map(([key, data]) => ({
      key: expectBinary(key),
      value: expectBinary(data),
    }))
  } else if (name === 'index') {
    value.indexes = decodeTuples(bytes).map(([field, data]) => ({
      field: utf8(expectBinary(field)),
      value: expectBinary(data),
    }))
  } else throw new ObjectCodecError(`unknown metadata ${name}`)
}

function decodeTuples(bytes: Uint8Array): readonly (readonly Term[])[] {
  return expectList(decodeTerm(bytes)).map((element) => expectTuple(element))
}
