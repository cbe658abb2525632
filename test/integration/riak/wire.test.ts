/** How the client encodes Protocol Buffers requests and decodes responses. */

import { describe, expect, test } from 'vitest'
import { causalContext } from '../../../src/riak/client/requests.ts'
import type { Message } from '../../../src/riak/protocol/fields.ts'
import type { Messages, MessageName } from '../../../src/riak/protocol/messages.ts'
import { connect, stub } from '../../support/riak-client.ts'
import type { StubRiak } from '../../support/stub-riak.ts'

const at = { type: 'posts', bucket: 'blog', key: 'ключ/1' }
const b = (text: string): Buffer => Buffer.from(text)

function lastRequest<N extends MessageName>(node: StubRiak, name: N): Messages[N] {
  const request = node.requests.filter((other) => other.name === name).at(-1)
  return request!.message as Messages[N]
}

/** Matches a timeout approximately, because the client sends the remaining time. */
const nearly = (ms: number): unknown => expect.closeTo(ms, -3)

describe('request encoding', () => {
  test('a get always sets notfound_ok, basic_quorum, deletedvclock and timeout', async () => {
    const node = await stub()
    const kv = await connect([node.address])
    await kv.get(at)
    expect(lastRequest(node, 'RpbGetReq')).toMatchObject({
      type: b('posts'),
      bucket: b('blog'),
      key: b('ключ/1'),
      notfound_ok: true,
      basic_quorum: false,
      deletedvclock: true,
      head: false,
    })
    expect(lastRequest(node, 'RpbGetReq').timeout).toEqual(nearly(4_000))
    expect(lastRequest(node, 'RpbGetReq').r).toBeUndefined()
    const options = { r: 'quorum', pr: 1, notFoundOk: false, head: true, timeoutMs: 700 } as const
    await kv.get(at, { ...options, basicQuorum: true, deletedContext: false })
    expect(lastRequest(node, 'RpbGetReq')).toMatchObject({
      r: 4_294_967_293,
      pr: 1,
      notfound_ok: false,
      basic_quorum: true,
      deletedvclock: false,
      head: true,
    })
    expect(lastRequest(node, 'RpbGetReq').timeout).toEqual(nearly(700))
  })

  test('firstOwnerOnly and ownersOnly disable the sloppy quorum', async () => {
    const node = await stub()
    const kv = await connect([node.address])
    await kv.get(at, { firstOwnerOnly: true })
    expect(lastRequest(node, 'RpbGetReq')).toMatchObject({ n_val: 1, sloppy_quorum: false })
    await kv.get(at)
    expect(lastRequest(node, 'RpbGetReq').n_val).toBeUndefined()
    const content = { value: b('1'), contentType: 'text/plain' }
    await kv.put(at, content, { ownersOnly: true })
    expect(lastRequest(node, 'RpbPutReq')).toMatchObject({ sloppy_quorum: false })
    await kv.put(at, content)
    expect(lastRequest(node, 'RpbPutReq').sloppy_quorum).toBeUndefined()
  })

  test('a put sends only the given content and options', async () => {
    const node = await stub()
    const kv = await connect([node.address])
    const context = causalContext(Uint8Array.of(9, 8, 7))
    await kv.put(
      at,
      {
        value: Uint8Array.of(0, 255),
        contentType: 'application/json',
        indexes: [
          { field: 'changed_int', value: '9007199254740993' },
          { field: 't_bin', value: 'a' },
          { field: 't_bin', value: 'ü' },
        ],
        userMeta: { m: 'ß' },
      },
      { context, w: 'one', dw: 'all', pw: 0, returnBody: true, ifNotModified: true },
    )
    const sent = lastRequest(node, 'RpbPutReq')
    expect(sent).toMatchObject({
      vclock: b('\u0009\u0008\u0007'),
      w: 4_294_967_294,
      dw: 4_294_967_292,
      pw: 0,
      return_body: true,
      if_not_modified: true,
      timeout: nearly(4_000),
    })
    expect(sent.asis).toBeUndefined()
    const content = sent.content!
    expect(content.value).toEqual(Buffer.from([0, 255]))
    const pairs = (of: Message<'RpbContent'>['indexes']): string[] =>
      (of ?? []).map((pair) => `${String(pair.key)}=${String(pair.value)}`)
    expect(pairs(content.indexes)).toEqual(['changed_int=9007199254740993', 't_bin=a', 't_bin=ü'])
    expect(pairs(content.usermeta)).toEqual(['m=ß'])
  })

  test('a put omits a condition that is false, because Riak 3.4 applies any that is present', async () => {
    const node = await stub()
    const kv = await connect([node.address])
    for (const options of [{}, { ifNotModified: false, ifNoneMatch: false }]) {
      await kv.put(at, { value: Uint8Array.of(1), contentType: 'text/plain' }, options)
      const sent = lastRequest(node, 'RpbPutReq')
      expect([sent.if_not_modified, sent.if_none_match]).toEqual([undefined, undefined])
    }
  })

  test('a delete sends a vector clock only when given a context', async () => {
    const node = await stub()
    const kv = await connect([node.address])
    await kv.delete(at)
    expect(lastRequest(node, 'RpbDelReq').vclock).toBeUndefined()
    await kv.delete(at, { context: causalContext(Uint8Array.of(5)), rw: 2 })
    expect(lastRequest(node, 'RpbDelReq')).toMatchObject({
      vclock: b('\u0005'),
      rw: 2,
      timeout: nearly(4_000),
    })
  })

  test('an index query sends terms as strings and preserves empty bounds and the continuation', async () => {
    const node = await stub()
    node.on('RpbIndexReq', (request) => {
      request.reply('RpbIndexResp', { keys: [], results: [], done: true })
    })
    const kv = await connect([node.address])
    const query = { type: 'posts', bucket: 'blog', field: 't_bin' }
    await kv.queryIndex({
      ...query,
      from: '',
      to: 'z',
      returnTerms: true,
      maxResults: 7,
      continuation: Uint8Array.of(1, 2),
    })
    expect(lastRequest(node, 'RpbIndexReq')).toMatchObject({
      index: b('t_bin'),
      qtype: 1,
      range_min: b(''),
      range_max: b('z'),
      return_terms: true,
      stream: true,
      max_results: 7,
      continuation: b('\u0001\u0002'),
      timeout: nearly(4_000),
    })
    await kv.queryIndex({ ...query, field: 'n_int', equals: '12345678901234567890' })
    expect(lastRequest(node, 'RpbIndexReq')).toMatchObject({
      qtype: 0,
      key: b('12345678901234567890'),
    })
  })

  test('quorum properties are sent as numbers, and unsupported properties are rejected', async () => {
    const node = await stub()
    const kv = await connect([node.address])
    const of = { type: 'posts', bucket: 'blog' }
    await kv.setBucketProps(of, { allow_mult: false, r: 'all', pw: 0, notfound_ok: false })
    const { props } = lastRequest(node, 'RpbSetBucketReq')
    expect(props).toMatchObject({ allow_mult: false, r: 4_294_967_292, pw: 0, notfound_ok: false })
    expect(props?.n_val).toBeUndefined()
    expect(props?.has_precommit).toBeUndefined()
    await expect(kv.setBucketProps(of, { dvv_enabled: true })).rejects.toMatchObject({
      code: 'BLOG_BAD_REQUEST',
      outcome: 'definite',
    })
  })
})

describe('response decoding', () => {
  test('decodes vtags, timestamps, large integers and tombstone siblings', async () => {
    const node = await stub()
    node.on('RpbGetReq', (request) => {
      request.reply('RpbGetResp', {
        vclock: b('clock'),
        content: [
          {
            value: b('text'),
            content_type: b('text/plain'),
            vtag: b('4U75iEPre4IcBdgvS0db578'),
            last_mod: 1_795_418_259,
            last_mod_usecs: 279_238,
            indexes: [{ key: b('n_int'), value: b('9007199254740993') }],
            usermeta: [{ key: b('__proto__'), value: b('x') }],
          },
          { value: b(''), vtag: b('t2'), deleted: true },
        ],
      })
    })
    const kv = await connect([node.address])
    const found = await kv.get(at)
    expect(Buffer.from(found!.context).toString()).toBe('clock')
    expect(found!.siblings[0]).toMatchObject({
      contentType: 'text/plain',
      vtag: '4U75iEPre4IcBdgvS0db578',
      lastModifiedMs: 1_795_418_259_279,
      indexes: [{ field: 'n_int', value: '9007199254740993' }],
      isTombstone: false,
    })
    expect(Object.entries(found!.siblings[0]!.userMeta)).toEqual([['__proto__', 'x']])
    expect(found!.siblings[1]).toMatchObject({ isTombstone: true, vtag: 't2' })
    expect(found!.siblings[1]!.value).toEqual(new Uint8Array(0))
  })

  test('treats a vector clock without content as a tombstone', async () => {
    const node = await stub()
    node.on('RpbGetReq', (request) => request.reply('RpbGetResp', { vclock: b('clock') }))
    const kv = await connect([node.address])
    const found = await kv.get(at)
    expect(found!.siblings).toHaveLength(1)
    expect(found!.siblings[0]!.isTombstone).toBe(true)
  })

  test('collects index results from all chunks and uses the final continuation', async () => {
    const node = await stub()
    node.on('RpbIndexReq', (request) => {
      request.reply('RpbIndexResp', { results: [{ key: b('t1'), value: b('k1') }] })
      request.reply('RpbIndexResp', { results: [{ key: b('t2'), value: b('k2') }] })
      request.reply('RpbIndexResp', { continuation: b('next'), done: true })
    })
    const kv = await connect([node.address])
    const query = { type: 'posts', bucket: 'b', field: 't_bin', from: 'a', to: 'z', maxResults: 2 }
    const page = await kv.queryIndex({ ...query, returnTerms: true })
    expect(page.entries).toEqual([
      { key: 'k1', term: 't1' },
      { key: 'k2', term: 't2' },
    ])
    expect(Buffer.from(page.continuation!).toString()).toBe('next')
  })

  test('reassembles a 1 MiB response and one that arrives byte by byte', async () => {
    const node = await stub()
    const value = Buffer.alloc(1_048_576, 'x')
    node.on('RpbGetReq', (request) => {
      request.reply('RpbGetResp', { vclock: b('c'), content: [{ value }] })
    })
    const kv = await connect([node.address])
    const found = await kv.get(at)
    expect(Buffer.compare(found!.siblings[0]!.value, value)).toBe(0)
    node.on('RpbGetReq', (request) => {
      const frame = Buffer.from('0000000b0a0a030a01611203636c6b', 'hex')
      let sent = 0
      const drip = setInterval(() => {
        request.socket.write(frame.subarray(sent, ++sent))
        if (sent === frame.length) clearInterval(drip)
      }, 2)
    })
    const dripped = await kv.get(at)
    expect(Buffer.from(dripped!.context).toString()).toBe('clk')
  })
})
