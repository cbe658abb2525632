import { describe, expect, test } from 'vitest'
import {
  RiakError,
  type NodeGetOptions,
  type NodeIndexQuery,
} from '../../../../src/embedded/objects/requests.ts'
import type { RiakNode } from '../../../../src/embedded/node/node.ts'
import {
  startPbListener,
  pbHeldBytesMax,
  type PbListener,
} from '../../../../src/embedded/listen/pb/pb-listener.ts'
import { limits } from '../../../../src/common/limits.ts'
import {
  type MessageName,
  type Messages,
  decodeMessage,
  encodeFrame,
} from '../../../../src/riak/protocol/messages.ts'
import { fakeNetwork, type FakeNetwork, type Peer } from '../../../support/fake-network.ts'
import { fakeRiakNode } from '../../../support/fake-riak-node.ts'
import { noSuchType } from '../../../../src/embedded/ring/buckets.ts'
import { fakeClock, type FakeClock } from '../../../support/fake-clock.ts'

const bytes = (text: string): Buffer => Buffer.from(text, 'latin1')

interface Fixture {
  readonly network: FakeNetwork
  readonly listener: PbListener
  readonly logged: string[]
  readonly clock: FakeClock
}

async function setUp(node: Partial<RiakNode> = {}): Promise<Fixture> {
  const network = fakeNetwork()
  const clock = fakeClock()
  const logged: string[] = []
  const listener = await startPbListener({
    node: fakeRiakNode(node),
    network,
    clock,
    log: { write: (_level, event) => logged.push(event) },
    host: '127.0.0.1',
    port: 8087,
  })
  return { network, listener, logged, clock }
}

/** Flushes pending microtasks. */
async function settle(): Promise<void> {
  for (let i = 0; i < 50; i++) await Promise.resolve()
}

async function call<Q extends MessageName, A extends MessageName>(
  peer: Peer,
  requestName: Q,
  message: Messages[Q],
  responseName: A,
): Promise<Messages[A]> {
  const before = peer.frames.length
  peer.send(encodeFrame(requestName, message))
  await settle()
  const frame = peer.frames[before]
  expect(frame?.code === 0 ? errorText(frame) : frame?.code).not.toBeUndefined()
  return decodeMessage(responseName, frame?.body ?? new Uint8Array(0))
}

function errorText(frame: { readonly body: Uint8Array } | undefined): string {
  return Buffer.from(
    decodeMessage('RpbErrorResp', frame?.body ?? new Uint8Array(0)).errmsg ?? [],
  ).toString('latin1')
}

async function callForError<Q extends MessageName>(
  peer: Peer,
  requestName: Q,
  message: Messages[Q],
): Promise<string> {
  const before = peer.frames.length
  peer.send(encodeFrame(requestName, message))
  await settle()
  expect(peer.frames[before]?.code).toBe(0)
  return errorText(peer.frames[before])
}

const text = (value: Uint8Array | undefined): string => Buffer.from(value ?? []).toString('latin1')

describe('Protocol Buffers requests', () => {
  test('three pings in one chunk get three responses', async () => {
    const { network } = await setUp()
    const peer = network.connect()
    peer.send(Buffer.from('000000010100000001010000000101', 'hex'))
    expect(peer.received.toString('hex')).toBe('000000010200000001020000000102')
  })

  test('server info returns the node name and version', async () => {
    const { network } = await setUp()
    const peer = network.connect()
    const info = await call(peer, 'RpbGetServerInfoReq', {}, 'RpbGetServerInfoResp')
    expect([text(info.node), text(info.server_version)]).toEqual(['fake@127.0.0.1', '3.2.3'])
  })

  test('the client ID defaults to four zero bytes and is set per connection', async () => {
    const { network } = await setUp()
    const peer = network.connect()
    const first = await call(peer, 'RpbGetClientIdReq', {}, 'RpbGetClientIdResp')
    expect(text(first.client_id)).toBe('\0\0\0\0')
    await call(peer, 'RpbSetClientIdReq', { client_id: bytes('abcd') }, 'RpbSetClientIdResp')
    const second = await call(peer, 'RpbGetClientIdReq', {}, 'RpbGetClientIdResp')
    expect(text(second.client_id)).toBe('abcd')
    const other = await call(network.connect(), 'RpbGetClientIdReq', {}, 'RpbGetClientIdResp')
    expect(text(other.client_id)).toBe('\0\0\0\0')
  })

  test('pipelined requests get responses in order, even if the first is slowest', async () => {
    let release = (): void => undefined
    const gate = new Promise<void>((resolve) => (release = resolve))
    let calls = 0
    const plain = fakeRiakNode()
    const { network } = await setUp({
      put: (of, key, content, options) => plain.put(of, key, content, options),
      get: async (of, key, options) => {
        if (calls++ === 0) await gate
        return plain.get(of, key, options)
      },
    })
    const peer = network.connect()
    const get = encodeFrame('RpbGetReq', { bucket: bytes('raw'), key: bytes('k') })
    const put = encodeFrame('RpbPutReq', {
      bucket: bytes('raw'),
      key: bytes('k'),
      content: { value: bytes('v2') },
    })
    peer.send(Buffer.concat([get, put, get]))
    await settle()
    expect(peer.frames).toEqual([])
    release()
    await settle()
    expect(peer.frames.map(({ code, body }) => [code, body.length > 0])).toEqual([
      [10, false],
      [12, false],
      [10, true],
    ])
  })

  test('put options are decoded as in Riak and passed to the node', async () => {
    const seen: unknown[] = []
    const plain = fakeRiakNode()
    const { network } = await setUp({
      put: (of, key, content, options) => {
        seen.push(of, key, content, options)
        return plain.put(of, key, content, options)
      },
    })
    const response = await call(
      network.connect(),
      'RpbPutReq',
      {
        bucket: bytes('b'),
        type: bytes('posts'),
        content: {
          value: bytes('v'),
          content_type: bytes('text/plain'),
          usermeta: [{ key: bytes('a'), value: bytes('b') }],
          indexes: [{ key: bytes('n_int'), value: bytes('17') }],
        },
        vclock: bytes(''),
        w: 4_294_967_293,
        dw: 1,
        pw: 4_294_967_291,
        if_none_match: true,
        timeout: 0,
      },
      'RpbPutResp',
    )
    expect(text(response.key)).toMatch(/^made/)
    const [of, key, content, options] = seen as [
      { type: Uint8Array },
      undefined,
      { contentType: string; indexes: readonly { field: string }[]; userMeta: readonly unknown[] },
      object,
    ]
    expect(text(of.type)).toBe('posts')
    expect(key).toBeUndefined()
    expect(content).toMatchObject({ contentType: 'text/plain' })
    expect(content.indexes[0]?.field).toBe('n_int')
    expect(content.userMeta).toHaveLength(1)
    expect(options).toEqual({ w: 'quorum', dw: 1, ifNoneMatch: true })
  })

  test('returned content carries vtag, date and clock; return_head leaves the value out', async () => {
    const { network } = await setUp()
    const put = {
      bucket: bytes('b'),
      key: bytes('k'),
      content: { value: bytes('v'), charset: bytes('utf-8') },
    }
    const peer = network.connect()
    const body = await call(peer, 'RpbPutReq', { ...put, return_body: true }, 'RpbPutResp')
    expect(body.key).toBeUndefined()
    expect(body.vclock?.length).toBeGreaterThan(0)
    expect(body.content?.map((c) => [text(c.value), text(c.charset), c.last_mod])).toEqual([
      ['v', 'utf-8', 1_795_419_343],
    ])
    const head = await call(peer, 'RpbPutReq', { ...put, return_head: true }, 'RpbPutResp')
    expect(head.content?.map((c) => [text(c.value), text(c.vtag)])).toEqual([
      ['', '1KI89UurrjIXiRCxnOtPVj'],
    ])
  })

  test('a get with if_modified returns the object only if its vector clock has changed', async () => {
    const { network } = await setUp()
    const peer = network.connect()
    const at = { bucket: bytes('b'), key: bytes('k') }
    const put = { ...at, content: { value: bytes('v') }, return_body: true }
    const { vclock } = await call(peer, 'RpbPutReq', put, 'RpbPutResp')
    const same = await call(peer, 'RpbGetReq', { ...at, if_modified: vclock }, 'RpbGetResp')
    expect([same.unchanged, same.content]).toEqual([true, []])
    await call(peer, 'RpbPutReq', put, 'RpbPutResp')
    const newer = await call(peer, 'RpbGetReq', { ...at, if_modified: vclock }, 'RpbGetResp')
    expect([newer.unchanged, newer.content?.length]).toEqual([undefined, 1])
  })

  test('a tombstone reads as not found, returns its clock with deletedvclock, and is flagged among siblings', async () => {
    const value = {
      value: bytes(''),
      vtag: 'x',
      lastModified: { seconds: 1, micros: 2 },
      dot: undefined,
    }
    const vclock = [{ actor: bytes('12345678'), counter: 1, timestamp: 1 }]
    const { network } = await setUp({
      get: async (_of, key) =>
        text(key) === 'siblings'
          ? {
              kind: 'found',
              object: {
                vclock,
                values: [
                  { ...value, isTombstone: true },
                  { ...value, isTombstone: false },
                ],
              },
            }
          : { kind: 'deleted', object: { vclock, values: [{ ...value, isTombstone: true }] } },
    })
    const peer = network.connect()
    const at = { bucket: bytes('b'), key: bytes('k') }
    const plain = await call(peer, 'RpbGetReq', at, 'RpbGetResp')
    expect([plain.vclock, plain.content]).toEqual([undefined, []])
    const withClock = await call(peer, 'RpbGetReq', { ...at, deletedvclock: true }, 'RpbGetResp')
    expect([withClock.vclock?.length, withClock.content]).toEqual([expect.any(Number), []])
    const both = await call(peer, 'RpbGetReq', { ...at, key: bytes('siblings') }, 'RpbGetResp')
    expect(both.content?.map((c) => c.deleted)).toEqual([true, undefined])
  })

  test('get options reach the node, and a default quorum is omitted', async () => {
    const seen: NodeGetOptions[] = []
    const { network } = await setUp({
      get: async (_of, _key, options) => {
        seen.push(options)
        return { kind: 'notfound' }
      },
    })
    const request = {
      bucket: bytes('b'),
      key: bytes('k'),
      r: 4_294_967_292,
      pr: 4_294_967_291,
      notfound_ok: false,
      basic_quorum: true,
      n_val: 2,
      sloppy_quorum: false,
      node_confirms: 2,
    }
    await call(network.connect(), 'RpbGetReq', request, 'RpbGetResp')
    expect(seen).toEqual([
      {
        r: 'all',
        notFoundOk: false,
        basicQuorum: true,
        nVal: 2,
        sloppyQuorum: false,
        nodeConfirms: 2,
      },
    ])
  })
})

describe('errors that leave the connection open', () => {
  test.each([
    ['RpbGetReq', 'Bucket cannot be zero-length', { bucket: bytes(''), key: bytes('k') }],
    ['RpbGetReq', 'Key cannot be zero-length', { bucket: bytes('b'), key: bytes('') }],
    ['RpbPutReq', 'Type cannot be zero-length', { bucket: bytes('b'), type: bytes('') }],
    ['RpbGetBucketTypeReq', 'Invalid bucket type: <<"nosuch">>', { type: bytes('nosuch') }],
    ['RpbSetBucketReq', 'Invalid bucket properties: [{n_val,not_integer}]', { bucket: bytes('b') }],
    ['RpbIndexReq', 'Invalid equality query undefined', { bucket: bytes('b'), qtype: 0 }],
    [
      'RpbIndexReq',
      'Invalid range query: <<"a">> -> undefined',
      { bucket: bytes('b'), qtype: 1, range_min: bytes('a') },
    ],
    ['DtFetchReq', 'Error no bucket type `undefined`', {}],
    ['RpbAuthReq', 'Unknown message code: 253', { user: bytes('u') }],
    ['RpbStartTls', 'Security not enabled; STARTTLS not allowed.', {}],
  ] as const)('%s: %s', async (name, errorMessage, message) => {
    const { network } = await setUp()
    const peer = network.connect()
    expect(await callForError(peer, name, message)).toBe(errorMessage)
    await call(peer, 'RpbPingReq', {}, 'RpbPingResp')
    expect(peer.frames.at(-1)?.code).toBe(2)
  })

  test.each(['no_type', '{r_val_unsatisfied,2,1}', 'timeout', 'overload'])(
    'the node error %s is forwarded verbatim',
    async (errorMessage) => {
      const { network } = await setUp({ get: () => Promise.reject(new RiakError(errorMessage)) })
      const peer = network.connect()
      const at = { bucket: bytes('b'), key: bytes('k') }
      expect(await callForError(peer, 'RpbGetReq', at)).toBe(errorMessage)
      expect(peer.isEnded).toBe(false)
    },
  )

  test('the error for an unknown bucket type reaches the client', async () => {
    const noType = (): never => {
      throw noSuchType(bytes('X'))
    }
    const { network } = await setUp({
      listKeys: noType,
      listBuckets: noType,
      buckets: { ...fakeRiakNode().buckets, props: noType },
    })
    const peer = network.connect()
    const of = { bucket: bytes('b'), type: bytes('X') }
    for (const name of ['RpbListKeysReq', 'RpbGetBucketReq'] as const) {
      expect(await callForError(peer, name, of)).toBe("No bucket-type named 'X'")
    }
    const errorMessage = await callForError(peer, 'RpbListBucketsReq', { type: bytes('X') })
    expect(errorMessage).toBe("No bucket-type named 'X'")
  })

  test('a get or delete without a key finds nothing, as in Riak', async () => {
    const { network } = await setUp()
    const peer = network.connect()
    peer.send(Buffer.from('00000006090a03726177' + '000000060d0a03726177', 'hex'))
    await settle()
    expect(peer.received.toString('hex')).toBe('000000010a' + '000000010e')
  })
})

describe('crash responses', () => {
  const column = (count: number): string => ' '.repeat(count)

  test("an undecodable body gets Riak's error text and closes the connection", async () => {
    const { network } = await setUp()
    const peer = network.connect()
    peer.send(Buffer.from('0000000509ffffffff' + '0000000101', 'hex'))
    await settle()
    expect(peer.frames).toHaveLength(1)
    expect(errorText(peer.frames[0])).toMatch(
      new RegExp(
        '^Error processing incoming message: error:\\{gpb_error,\n' +
          `${column(42)}\\{decoding_failure,\n` +
          `${column(43)}\\{<<"ÿÿÿÿ">>,rpbgetreq,\n` +
          `${column(44)}\\{error,function_clause,\n` +
          `${column(45)}\\[\\{ri`,
      ),
    )
    expect(peer.isEnded).toBe(true)
  })

  test('a response code sent as a request closes the connection', async () => {
    const { network } = await setUp()
    const peer = network.connect()
    peer.send(Buffer.from('0000000102', 'hex'))
    expect(errorText(peer.frames[0])).toMatch(
      new RegExp(
        '^Error processing incoming message: error:function_clause:' +
          '\\[\\{riak_api_basic_pb_service,\n' +
          `${column(59)}decode,\n${column(59)}\\[2,<<>>\\],\n`,
      ),
    )
    expect(peer.isEnded).toBe(true)
  })

  test('an index field that is neither _bin nor _int closes the connection', async () => {
    const { network } = await setUp({
      index: async function* () {
        yield []
        throw new RiakError('{unknown_field_type,<<"foo">>}')
      },
    })
    const peer = network.connect()
    const query = { bucket: bytes('b'), index: bytes('foo'), qtype: 0, key: bytes('all') }
    const errorMessage = await callForError(peer, 'RpbIndexReq', query)
    expect(errorMessage).toMatch(
      new RegExp(
        '^Error processing incoming message: error:function_clause:\\[\\{riak_api_pb_server,\n' +
          `${column(59)}send_error,\n${column(59)}\\[\\{unknown_field_type,\n${column(61)}<<"foo">>\\},\n`,
      ),
    )
    expect(peer.isEnded).toBe(true)
  })

  test("a non-numeric value for an integer index gets Riak's error text", async () => {
    const { network } = await setUp({
      index: async function* () {
        yield []
        throw new RiakError('{field_parsing_failed,{<<"n_int">>,<<"abc">>}}')
      },
    })
    const query = { bucket: bytes('b'), index: bytes('n_int'), qtype: 0, key: bytes('abc') }
    const errorMessage = await callForError(network.connect(), 'RpbIndexReq', query)
    expect(errorMessage).toContain(
      `\n${column(59)}[{field_parsing_failed,\n${column(61)}{<<"n_int">>,\n${column(62)}<<"abc">>}},\n` +
        `${column(60)}{state,\n${column(61)}{gen_tcp,inet}`,
    )
  })

  test('an internal error leaks no details', async () => {
    const { network, logged } = await setUp({
      get: () => Promise.reject(new TypeError('secret at /home/someone/file.ts')),
    })
    const peer = network.connect()
    const errorMessage = await callForError(peer, 'RpbGetReq', {
      bucket: bytes('b'),
      key: bytes('k'),
    })
    expect(errorMessage).toMatch(/^Error processing incoming message: error:badarg:\[/)
    expect(errorMessage).not.toMatch(/home|secret|TypeError|\.ts/)
    expect(peer.isEnded).toBe(true)
    expect(logged).toEqual(['a Protocol Buffers request crashed'])
  })

  test('a zero-length frame closes the connection without a response', async () => {
    const { network } = await setUp()
    const peer = network.connect()
    peer.send(Buffer.from('00000000', 'hex'))
    expect([peer.received.length, peer.isEnded]).toEqual([0, true])
  })

  test.each(['7fffffff', 'ffffffff', '474554202f20485454502f312e310d0a0d0a'])(
    'an invalid frame length gets an error, and later input is discarded (%s)',
    async (hex) => {
      const { network, listener } = await setUp()
      const peer = network.connect()
      peer.send(Buffer.from(hex, 'hex'))
      peer.send(Buffer.from('0000000101', 'hex'))
      expect(peer.frames.map(errorText)).toEqual(['Invalid message packet, reason: invalid'])
      expect(peer.isEnded).toBe(false)
      for (let i = 0; i < 100; i++) peer.send(Buffer.alloc(65_536))
      expect(listener.heldBytes).toBe(0)
    },
  )
})

describe('streams', () => {
  const keys = (count: number): RiakNode['listKeys'] =>
    async function* () {
      for (let i = 0; i < count; i++) yield [Buffer.from(`key${i}`.padEnd(100, '.'))]
    }

  test('list keys skips empty batches and ends with done', async () => {
    const { network } = await setUp({
      listKeys: async function* () {
        yield []
        yield [Buffer.from('kd')]
      },
    })
    const peer = network.connect()
    peer.send(encodeFrame('RpbListKeysReq', { bucket: bytes('raw') }))
    await settle()
    expect(peer.received.toString('hex')).toBe('00000005120a026b6400000003121001')
  })

  test('list buckets returns one response, or a stream if requested', async () => {
    const { network } = await setUp()
    const peer = network.connect()
    peer.send(encodeFrame('RpbListBucketsReq', {}))
    await settle()
    peer.send(encodeFrame('RpbListBucketsReq', { stream: true }))
    await settle()
    expect(peer.frames.map(({ body }) => body.toString('hex'))).toEqual([
      '0a05706f737473',
      '0a05706f737473',
      '1001',
    ])
  })

  test('a bucket list too large for one message is rejected, and its iterator is closed', async () => {
    let isReleased = false
    const { network } = await setUp({
      listBuckets: async function* () {
        try {
          for (;;) yield [Buffer.alloc(limits.pbFrameBytesMax / 4)]
        } finally {
          isReleased = true
        }
      },
    })
    const peer = network.connect()
    expect(await callForError(peer, 'RpbListBucketsReq', {})).toMatch(/^\{too_large,\d+\}$/)
    expect([isReleased, peer.isEnded]).toEqual([true, false])
  })

  test('a slow reader applies backpressure and still receives all 1,000 batches', async () => {
    let produced = 0
    const { network } = await setUp({
      listKeys: async function* () {
        for (; produced < 1_000; produced++) yield [Buffer.alloc(100)]
      },
    })
    const peer = network.connect(1_000)
    peer.send(encodeFrame('RpbListKeysReq', { bucket: bytes('raw') }))
    await settle()
    expect(produced).toBeLessThan(20)
    expect(peer.waitingBytes).toBeLessThan(2_000)
    while (peer.waitingBytes > 0) {
      peer.take()
      await settle()
    }
    expect(peer.frames).toHaveLength(1_001)
  })

  test('a request sent mid-stream gets an error and closes the connection and the iterator', async () => {
    let isReleased = false
    const { network } = await setUp({
      listKeys: async function* () {
        try {
          for (;;) yield [Buffer.alloc(100)]
        } finally {
          isReleased = true
        }
      },
    })
    const peer = network.connect(1_000)
    peer.send(encodeFrame('RpbListKeysReq', { bucket: bytes('raw') }))
    await settle()
    peer.send(encodeFrame('RpbPingReq', {}))
    await settle()
    peer.take()
    const errorMessage = 'Cannot send another request while one is in progress'
    expect(errorText(peer.frames.at(-1))).toBe(errorMessage)
    expect([peer.isEnded, isReleased]).toEqual([true, true])
  })

  test('a request pipelined with a stream request is handled after the stream', async () => {
    const { network } = await setUp({ listKeys: keys(3) })
    const peer = network.connect()
    const list = encodeFrame('RpbListKeysReq', { bucket: bytes('raw') })
    peer.send(Buffer.concat([list, encodeFrame('RpbPingReq', {})]))
    await settle()
    expect(peer.frames.map(({ code }) => code)).toEqual([18, 18, 18, 18, 2])
  })

  test('an error ends the stream but leaves the connection open', async () => {
    const { network } = await setUp({
      listKeys: async function* () {
        yield [Buffer.from('a')]
        throw new RiakError('timeout')
      },
    })
    const peer = network.connect()
    peer.send(encodeFrame('RpbListKeysReq', { bucket: bytes('raw') }))
    await settle()
    expect(peer.frames.map(({ code }) => code)).toEqual([18, 0])
    expect(errorText(peer.frames[1])).toBe('timeout')
    await call(peer, 'RpbPingReq', {}, 'RpbPingResp')
  })

  test('a client disconnect closes the iterator', async () => {
    let isReleased = false
    const { network, listener } = await setUp({
      listKeys: async function* () {
        try {
          for (;;) yield [Buffer.alloc(100)]
        } finally {
          isReleased = true
        }
      },
    })
    const peer = network.connect(1_000)
    peer.send(encodeFrame('RpbListKeysReq', { bucket: bytes('raw') }))
    await settle()
    peer.close()
    await settle()
    expect([isReleased, listener.connections]).toEqual([true, 0])
  })

  test('a client that stops reading is disconnected after a timeout', async () => {
    const { network, listener, clock } = await setUp({ listKeys: keys(1_000) })
    const peer = network.connect(1_000)
    peer.send(encodeFrame('RpbListKeysReq', { bucket: bytes('raw') }))
    await settle()
    clock.advanceToNextTimer()
    await settle()
    expect([peer.isDestroyed, listener.connections]).toEqual([true, 0])
  })
})

describe('secondary indexes', () => {
  function recording(
    found: readonly (readonly [string, string])[],
    continuation?: string,
  ): {
    readonly node: Partial<RiakNode>
    readonly seen: NodeIndexQuery[]
  } {
    const seen: NodeIndexQuery[] = []
    return {
      seen,
      node: {
        index: async function* (query) {
          seen.push(query)
          yield found.map(([term, key]) => ({ term: bytes(term), key: bytes(key) }))
          return continuation === undefined ? undefined : bytes(continuation)
        },
      },
    }
  }

  test('an exact query returns only keys, even with return_terms', async () => {
    const { node, seen } = recording([['all', 'k5']])
    const { network } = await setUp(node)
    const response = await call(
      network.connect(),
      'RpbIndexReq',
      {
        bucket: bytes('idx'),
        index: bytes('tag_bin'),
        qtype: 0,
        key: bytes('all'),
        return_terms: true,
      },
      'RpbIndexResp',
    )
    expect(response.keys?.map(text)).toEqual(['k5'])
    expect([response.results, response.done, response.continuation]).toEqual([
      [],
      undefined,
      undefined,
    ])
    expect(seen[0]?.returnTerms).toBe(false)
    expect(seen[0]?.match.kind).toBe('equals')
  })

  test('a streamed range query with terms matches the captured frames', async () => {
    const { node } = recording([['2', 'k2']])
    const { network } = await setUp(node)
    const peer = network.connect()
    peer.send(Buffer.from('00000019190a0369647812056e5f696e7418012a013132013338014001', 'hex'))
    await settle()
    expect(peer.frames.map(({ body }) => body.toString('hex'))).toEqual([
      '12070a013212026b32',
      '2001',
    ])
  })

  test('the continuation is in the response, or in the last frame of a stream', async () => {
    const { node, seen } = recording([['1', 'k1']], 'g2gCYQJtAAAAAmsy')
    const { network } = await setUp(node)
    const peer = network.connect()
    const query = {
      bucket: bytes('idx'),
      index: bytes('n_int'),
      qtype: 1,
      range_min: bytes('1'),
      range_max: bytes('5'),
      max_results: 2,
    }
    const page = await call(peer, 'RpbIndexReq', query, 'RpbIndexResp')
    expect(text(page.continuation)).toBe('g2gCYQJtAAAAAmsy')
    const next = { ...query, stream: true, continuation: page.continuation }
    peer.send(encodeFrame('RpbIndexReq', next))
    await settle()
    const last = decodeMessage('RpbIndexResp', peer.frames.at(-1)!.body)
    expect([last.done, text(last.continuation)]).toEqual([true, 'g2gCYQJtAAAAAmsy'])
    expect(seen[1]).toMatchObject({ maxResults: 2, paginationSort: true })
  })

  test('$bucket and $key have no terms to return', async () => {
    const { node, seen } = recording([['x', 'k1']])
    const { network } = await setUp(node)
    const query = {
      bucket: bytes('idx'),
      index: bytes('$key'),
      qtype: 1,
      range_min: bytes('a'),
      range_max: bytes('z'),
      return_terms: true,
    }
    const response = await call(network.connect(), 'RpbIndexReq', query, 'RpbIndexResp')
    expect([response.keys?.map(text), seen[0]?.returnTerms]).toEqual([['k1'], false])
  })

  test('a result too large for one message is rejected, and its iterator is closed', async () => {
    let isReleased = false
    const { network } = await setUp({
      index: async function* () {
        try {
          for (;;) yield Array.from({ length: 1_000 }, () => ({ term: undefined, key: big }))
        } finally {
          isReleased = true
        }
      },
    })
    const big = Buffer.alloc(limits.pbFrameBytesMax / 4_000)
    const peer = network.connect()
    const query = { bucket: bytes('b'), index: bytes('$bucket'), qtype: 0, key: bytes('b') }
    peer.send(encodeFrame('RpbIndexReq', query))
    await settle()
    expect(errorText(peer.frames[0])).toMatch(/^\{too_large,\d+\}$/)
    expect(isReleased).toBe(true)
  })
})

describe('resource limits', () => {
  test('reading pauses while a request is in flight, then resumes', async () => {
    let release = (): void => undefined
    const gate = new Promise<void>((resolve) => (release = resolve))
    const { network, listener } = await setUp({
      get: async () => {
        await gate
        return { kind: 'notfound' }
      },
    })
    const peer = network.connect()
    const get = encodeFrame('RpbGetReq', { bucket: bytes('b'), key: bytes('k') })
    peer.send(get)
    for (let i = 0; i < 1_000; i++) peer.send(get)
    expect(peer.isPaused).toBe(true)
    expect(listener.heldBytes).toBeLessThan(100)
    release()
    await settle()
    while (peer.frames.length < 1_001) await settle()
    expect(peer.frames).toHaveLength(1_001)
    expect(listener.heldBytes).toBe(0)
  })

  test('connections beyond the limit are closed until a slot is free', async () => {
    const { network, listener, logged } = await setUp()
    const peers = Array.from({ length: limits.pbConnectionsMax }, () => network.connect())
    expect(listener.connections).toBe(limits.pbConnectionsMax)
    expect(network.connect().isDestroyed).toBe(true)
    expect(network.connect().isDestroyed).toBe(true)
    expect(logged).toEqual(['rejecting connections: connection limit reached'])
    peers[0]?.close()
    const next = network.connect()
    await call(next, 'RpbPingReq', {}, 'RpbPingResp')
    expect(next.isDestroyed).toBe(false)
  })

  test('the largest partial request is rejected when the buffer limit is exceeded', async () => {
    const { network, listener } = await setUp()
    const small = network.connect()
    small.send(Buffer.from('00000009090a', 'hex'))
    const half = Buffer.alloc(limits.pbFrameBytesMax)
    half.writeUInt32BE(limits.pbFrameBytesMax, 0)
    const hogs = [1, 2, 3, 4, 5].map(() => {
      const hog = network.connect()
      hog.send(half.subarray(0, half.length - 100))
      return hog
    })
    expect(hogs.filter((hog) => hog.isEnded)).toHaveLength(1)
    expect(listener.heldBytes).toBeLessThanOrEqual(pbHeldBytesMax)
    small.send(Buffer.from('0372617712016b', 'hex'))
    await settle()
    expect(small.received.toString('hex')).toBe('000000010a')
  })

  test('close finishes in-flight requests, closes idle connections and rejects new ones', async () => {
    let release = (): void => undefined
    const gate = new Promise<void>((resolve) => (release = resolve))
    const { network, listener } = await setUp({
      get: async () => {
        await gate
        return { kind: 'notfound' }
      },
    })
    const idle = network.connect()
    const busy = network.connect()
    busy.send(encodeFrame('RpbGetReq', { bucket: bytes('b'), key: bytes('k') }))
    let isClosed = false
    const closed = listener.close().then(() => (isClosed = true))
    await settle()
    expect([idle.isDestroyed, busy.isEnded, isClosed]).toEqual([true, false, false])
    expect(network.connect().isDestroyed).toBe(true)
    release()
    await settle()
    expect([busy.frames.length, busy.isEnded]).toEqual([1, true])
    busy.close()
    await closed
    expect(() => network.connect()).toThrow('nobody listens')
  })
})
