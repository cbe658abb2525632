/** Data types over an embedded node's Protocol Buffers port. Expected values and errors are Riak's. */

import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import {
  type MessageName,
  type Messages,
  decodeMessage,
  encodeFrame,
} from '../../../src/riak/protocol/messages.ts'
import type { Message } from '../../../src/riak/protocol/fields.ts'
import { openListeningNode, type ListeningNode } from '../../support/listening-node.ts'
import { pbConnect, type Frame, type PbSocket } from '../../support/pb-socket.ts'

const text = (value: string): Buffer => Buffer.from(value)

let embedded: ListeningNode
let socket: PbSocket

beforeAll(async () => {
  embedded = await openListeningNode()
  const { node } = embedded
  const createType = async (
    type: string,
    props: Record<string, string | boolean>,
  ): Promise<void> => {
    await node.bucketTypes.create(type, new Map(Object.entries(props)))
    await node.bucketTypes.activate(type)
  }
  await createType('counters', { datatype: 'counter' })
  await createType('sets', { datatype: 'set' })
  await createType('maps', { datatype: 'map' })
  await createType('hlls', { datatype: 'hll' })
  await createType('gsets', { datatype: 'gset' })
  await createType('plain', {})
  await createType('single', { allow_mult: false })
  await node.buckets.setProps(
    { type: text('default'), bucket: text('many') },
    new Map([['allow_mult', true]]),
  )
  socket = await pbConnect(embedded.listener.port)
})

afterAll(async () => {
  socket.destroy()
  await embedded.close()
})

async function call<Q extends MessageName>(
  name: Q,
  message: Messages[Q],
  by: PbSocket = socket,
): Promise<Frame> {
  by.send(encodeFrame(name, message))
  const [frame] = await by.read(1)
  return frame!
}

/** Decodes a response, or fails the test with the error text. */
function decodeResponse<A extends MessageName>(name: A, frame: Frame): Messages[A] {
  expect(frame.code === 0 ? decodeError(frame) : '').toBe('')
  return decodeMessage(name, frame.body)
}

function decodeError(frame: Frame): string {
  expect(frame.code).toBe(0)
  const { errmsg } = decodeMessage('RpbErrorResp', frame.body)
  return Buffer.from(errmsg ?? []).toString('latin1')
}

const counterBucket = { bucket: text('b'), type: text('counters') }
const increment = (by?: bigint): Message<'DtOp'> => ({
  counter_op: by === undefined ? {} : { increment: by },
})

async function update(key: string, by?: bigint, more: Partial<Messages['DtUpdateReq']> = {}) {
  const request = {
    ...counterBucket,
    key: text(key),
    op: increment(by),
    return_body: true,
    ...more,
  }
  return decodeResponse('DtUpdateResp', await call('DtUpdateReq', request))
}

async function fetchCounter(key: string): Promise<bigint | undefined> {
  const response = decodeResponse(
    'DtFetchResp',
    await call('DtFetchReq', { ...counterBucket, key: text(key) }),
  )
  expect(response.type).toBe(1)
  expect(response.context).toBeUndefined()
  return response.value?.counter_value
}

describe('a counter (80–83)', () => {
  test('that was never incremented has a type but no value', async () => {
    expect(await fetchCounter('absent')).toBeUndefined()
  })

  test('increments and decrements, by 1 by default', async () => {
    expect((await update('k', 5n)).counter_value).toBe(5n)
    expect((await update('k')).counter_value).toBe(6n)
    expect((await update('k', -10n)).counter_value).toBe(-4n)
    expect(await fetchCounter('k')).toBe(-4n)
  })

  test('incremented by 0 exists with the value 0', async () => {
    expect((await update('zero', 0n)).counter_value).toBe(0n)
    expect(await fetchCounter('zero')).toBe(0n)
  })

  test('update returns no value without return_body, and generates a missing key', async () => {
    const quiet = await update('quiet', 1n, { return_body: false })
    expect(quiet.counter_value).toBeUndefined()
    expect(quiet.key).toBeUndefined()
    const created = await update('', 7n, { key: undefined })
    expect(Buffer.from(created.key ?? []).toString()).toMatch(/^[0-9A-Za-z]{20,27}$/)
    expect(await fetchCounter(Buffer.from(created.key ?? []).toString())).toBe(7n)
  })

  test('is exact beyond 2^53 and accepts 64-bit increments and decrements', async () => {
    await update('large', 2n ** 62n)
    expect((await update('large', 2n ** 62n - 1n)).counter_value).toBe(2n ** 63n - 1n)
    await update('large', -(2n ** 63n))
    expect(await fetchCounter('large')).toBe(-1n)
    // Intermediate values exceed 64 bits and must not be truncated.
    for (const by of [2n ** 62n, 2n ** 62n, 2n ** 62n, -(2n ** 62n), -(2n ** 63n)]) {
      await update('large', by)
    }
    expect(await fetchCounter('large')).toBe(-1n)
  })

  test('sums exactly when 64 clients each increment three hot keys 100 times', async () => {
    const clients = await Promise.all(
      Array.from({ length: 64 }, () => pbConnect(embedded.listener.port)),
    )
    const keys = ['hot0', 'hot1', 'hot2']
    await Promise.all(
      clients.map(async (client, clientIndex) => {
        for (let n = 0; n < 100; n++) {
          const key = text(keys[(clientIndex + n) % 3]!)
          const request = {
            ...counterBucket,
            key,
            op: increment(BigInt(clientIndex)),
            return_body: false,
          }
          decodeResponse('DtUpdateResp', await call('DtUpdateReq', request, client))
        }
        client.destroy()
      }),
    )
    const sums = await Promise.all(keys.map(fetchOnNewConnection))
    expect(sums.reduce((sum, value) => sum + value, 0n)).toBe(100n * ((63n * 64n) / 2n))
  })

  test('reads as one application/riak_counter value with a plain get, and can be deleted', async () => {
    await update('seen', 3n)
    await update('seen', 4n)
    const location = { ...counterBucket, key: text('seen') }
    const read = decodeResponse('RpbGetResp', await call('RpbGetReq', location))
    expect(read.content?.length).toBe(1)
    expect(String(read.content?.[0]?.content_type)).toBe('application/riak_counter')
    expect(Buffer.from(read.content?.[0]?.value ?? []).subarray(0, 2)).toEqual(Buffer.of(69, 2))
    decodeResponse('RpbDelResp', await call('RpbDelReq', { ...location, vclock: read.vclock }))
    expect(await fetchCounter('seen')).toBeUndefined()
    expect((await update('seen', 1n)).counter_value).toBe(1n)
  })

  test('keeps counting alongside a plain sibling, which is preserved', async () => {
    await update('mixed', 3n)
    const location = { ...counterBucket, key: text('mixed') }
    const content = { value: text('raw'), content_type: text('text/plain') }
    decodeResponse('RpbPutResp', await call('RpbPutReq', { ...location, content }))
    expect((await update('mixed', 2n)).counter_value).toBe(5n)
    const read = decodeResponse('RpbGetResp', await call('RpbGetReq', location))
    expect(read.content?.map((value) => String(value.content_type)).toSorted()).toEqual([
      'application/riak_counter',
      'text/plain',
    ])
  })

  test('reads as 0 if the key holds only a plain value, as in Riak', async () => {
    const location = { ...counterBucket, key: text('raw-only') }
    decodeResponse(
      'RpbPutResp',
      await call('RpbPutReq', { ...location, content: { value: text('E') } }),
    )
    expect(await fetchCounter('raw-only')).toBe(0n)
  })
})

async function fetchOnNewConnection(key: string): Promise<bigint> {
  const client = await pbConnect(embedded.listener.port)
  const frame = await call('DtFetchReq', { ...counterBucket, key: text(key) }, client)
  client.destroy()
  return decodeResponse('DtFetchResp', frame).value?.counter_value ?? 0n
}

describe('sets, maps, HyperLogLogs and grow-only sets (80–83)', () => {
  const at = (type: string) => ({ bucket: text('b'), type: text(type), key: text('k') })
  const change = async (type: string, op: Message<'DtOp'>, context?: Uint8Array) =>
    decodeResponse(
      'DtUpdateResp',
      await call('DtUpdateReq', { ...at(type), op, context, return_body: true }),
    )
  const fetch = async (type: string) =>
    decodeResponse('DtFetchResp', await call('DtFetchReq', at(type)))
  const strings = (of: readonly Uint8Array[] = []): string[] => of.map((each) => String(each))

  test('a removal with a context preserves later additions', async () => {
    const { context } = await change('sets', { set_op: { adds: [text('b'), text('a')] } })
    await change('sets', { set_op: { adds: [text('a')] } })
    const removes = [text('a'), text('b')]
    const left = await change('sets', { set_op: { removes } }, context)
    expect(strings(left.set_value)).toEqual(['a'])
    const read = await fetch('sets')
    expect(read.type).toBe(2)
    expect(strings(read.value?.set_value)).toEqual(['a'])
    expect(read.context).toEqual(left.context)
    const alone = await call('DtFetchReq', { ...at('sets'), include_context: false })
    expect(decodeResponse('DtFetchResp', alone).context).toBeUndefined()
  })

  test('a map supports every field type, sorts fields by name and removes them', async () => {
    const field = (name: string, type: number) => ({ name: text(name), type })
    const inner = { updates: [{ field: field('n', 3), register_op: text('deep') }] }
    const updates = [
      { field: field('views', 1), counter_op: { increment: 7n } },
      { field: field('tags', 2), set_op: { adds: [text('x')] } },
      { field: field('title', 3), register_op: text('Hi') },
      { field: field('public', 4), flag_op: 1 },
      { field: field('in', 5), map_op: inner },
    ]
    const { map_value, context } = await change('maps', { map_op: { updates } })
    expect(map_value?.map((entry) => String(entry.field?.name))).toEqual([
      ...['in', 'public', 'tags', 'title', 'views'],
    ])
    expect(String(map_value?.[0]?.map_value?.[0]?.register_value)).toBe('deep')
    expect(map_value?.[1]?.flag_value).toBe(true)
    expect(map_value?.[4]?.counter_value).toBe(7n)
    const removes = updates.slice(1).map((update) => update.field)
    await change('maps', { map_op: { removes } }, context)
    const { value } = await fetch('maps')
    expect(value?.map_value?.map((entry) => String(entry.field?.name))).toEqual(['views'])
  })

  test('a HyperLogLog counts distinct elements and a grow-only set lists them, both without a context', async () => {
    const adds = [text('b'), text('a'), text('b')]
    const counterBucket = await change('hlls', { hll_op: { adds } })
    expect(counterBucket).toMatchObject({ hll_value: 2n, context: undefined })
    const grown = await change('gsets', { gset_op: { adds } })
    expect(strings(grown.gset_value)).toEqual(['a', 'b'])
    expect(grown.context).toBeUndefined()
  })
})

describe('data type errors that leave the connection open', () => {
  const adds = { adds: [text('x')] }
  test.each<[string, MessageName, Messages['DtUpdateReq'], string]>([
    [
      'a set operation on counters',
      'DtUpdateReq',
      { ...counterBucket, key: text('k'), op: { set_op: adds } },
      'Operation type is `set` but  bucket type is `counter`.',
    ],
    [
      'a map operation on counters',
      'DtUpdateReq',
      { ...counterBucket, key: text('k'), op: { map_op: {} } },
      'Operation type is `map` but  bucket type is `counter`.',
    ],
    [
      'an increment in a set',
      'DtUpdateReq',
      { bucket: text('b'), key: text('k'), type: text('sets'), op: increment() },
      'Operation type is `counter` but  bucket type is `set`.',
    ],
    [
      'removing an absent set element without a context',
      'DtUpdateReq',
      {
        bucket: text('b'),
        key: text('k'),
        type: text('sets'),
        op: { set_op: { removes: [text('x')] } },
      },
      '{precondition,{not_present,<<"x">>}}',
    ],
    [
      'a removal with an invalid context',
      'DtUpdateReq',
      {
        bucket: text('b'),
        key: text('k'),
        type: text('sets'),
        context: text('none'),
        op: { set_op: { removes: [text('x')] } },
      },
      'invalid_context',
    ],
    [
      'an increment where there is no data type',
      'DtUpdateReq',
      { bucket: text('b'), key: text('k'), type: text('plain'), op: increment() },
      'Bucket datatype `undefined` is not a supported type',
    ],
    [
      'a fetch where there is no data type',
      'DtFetchReq',
      { bucket: text('b'), key: text('k'), type: text('plain') },
      '`undefined` is not a supported type',
    ],
    [
      'an increment where siblings are not allowed',
      'DtUpdateReq',
      { bucket: text('b'), key: text('k'), type: text('single'), op: increment() },
      '"Bucket must be allow_mult=true"',
    ],
    [
      'an unknown bucket type',
      'DtUpdateReq',
      { bucket: text('b'), key: text('k'), type: text('nosuch'), op: increment() },
      'Error no bucket type `<<"nosuch">>`',
    ],
    [
      'a set operation in the default type',
      'DtUpdateReq',
      { bucket: text('many'), key: text('k'), type: text('default'), op: { set_op: adds } },
      '"non-counter operation on default bucket"',
    ],
    [
      'w greater than n_val',
      'DtUpdateReq',
      { ...counterBucket, key: text('k'), op: increment(), w: 4 },
      '{n_val_violation,3}',
    ],
    [
      'r greater than n_val',
      'DtFetchReq',
      { ...counterBucket, key: text('k'), r: 5 } as Messages['DtFetchReq'],
      '{n_val_violation,3}',
    ],
  ])('%s', async (_, name, message, expected) => {
    expect(decodeError(await call(name, message))).toBe(expected)
    expect((await call('RpbPingReq', {})).code).toBe(2)
  })

  test('an update without an operation crashes its own connection, as in Riak', async () => {
    const connection = await pbConnect(embedded.listener.port)
    connection.send(encodeFrame('DtUpdateReq', { ...counterBucket, key: text('k') }))
    const [response] = await connection.closed
    expect(decodeError(response!)).toMatch(
      /^Error processing incoming message: error:function_clause/,
    )
  })
})

test.each(['RpbCounterUpdateResp', 'RpbCounterGetResp', 'DtFetchResp', 'DtUpdateResp'] as const)(
  "%s sent as a request closes the connection with its service's crash text",
  async (name) => {
    const connection = await pbConnect(embedded.listener.port)
    connection.send(encodeFrame(name, {}))
    const [response] = await connection.closed
    expect(decodeError(response!)).toMatch(/function_clause:\[\{riak_kv_pb_(counter|crdt),/)
  },
)

describe('counters of Riak 1.4 (50–53)', () => {
  const location = (key: string, bucket = 'many') => ({ bucket: text(bucket), key: text(key) })
  const raise = async (key: string, amount: bigint): Promise<bigint | undefined> => {
    const request = { ...location(key), amount, returnvalue: true }
    return decodeResponse('RpbCounterUpdateResp', await call('RpbCounterUpdateReq', request)).value
  }
  const fetchValue = async (key: string): Promise<bigint | undefined> =>
    decodeResponse('RpbCounterGetResp', await call('RpbCounterGetReq', location(key))).value

  test('work in a default-type bucket with allow_mult, and have no value when absent', async () => {
    expect(await fetchValue('old')).toBeUndefined()
    expect(await raise('old', 3n)).toBe(3n)
    expect(await raise('old', -5n)).toBe(-2n)
    expect(await fetchValue('old')).toBe(-2n)
    const quiet = await call('RpbCounterUpdateReq', { ...location('old'), amount: 1n })
    expect(quiet).toEqual({ code: 51, body: Buffer.alloc(0) })
    expect(await fetchValue('old')).toBe(-1n)
  })

  test('are also accessible through data type requests with the type `default`', async () => {
    await raise('both', 3n)
    const at = { ...location('both'), type: text('default') }
    const request = { ...at, op: increment(4n), return_body: true }
    const updated = decodeResponse('DtUpdateResp', await call('DtUpdateReq', request))
    expect(updated).toMatchObject({ counter_value: 7n, key: undefined })
    const read = decodeResponse('DtFetchResp', await call('DtFetchReq', at))
    expect(read.value?.counter_value).toBe(7n)
    const plain = decodeResponse('RpbGetResp', await call('RpbGetReq', location('both')))
    expect(plain.content?.map(({ value }) => value?.[1])).toEqual([1])
  })

  test('are rejected in a bucket without allow_mult', async () => {
    const request = { ...location('k', 'one'), amount: 1n }
    expect(decodeError(await call('RpbCounterUpdateReq', request))).toBe(
      `"Counters require bucket property 'allow_mult=true'"`,
    )
  })
})
