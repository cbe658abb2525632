/** Compares encoded requests byte for byte with those of basho-riak-client. */

import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { causalContext } from '../../../src/riak/client/requests.ts'
import type { Command } from '../../../src/riak/client/connection.ts'
import { requireQuietly } from '../../../src/riak/client/basho-connection.ts'
import type { Content, GetOptions, PutOptions, Quorum } from '../../../src/riak/riak-kv.ts'
import * as requests from '../../../src/riak/client/requests.ts'

/** A command of the client, which checks its options with joi. */
type ClientCommand = new (...args: readonly unknown[]) => {
  readonly expectedCode: number
  getRiakMessage(): { readonly header: Buffer; readonly protobuf?: Buffer }
}
interface ClientObject {
  setValue(value: Buffer): this
  setContentType(contentType: string): this
  setUserMeta(pairs: readonly { readonly key: string; readonly value: string }[]): this
  setIndex(field: string, values: readonly string[]): this
}
interface Commands {
  readonly Ping: ClientCommand
  readonly FetchServerInfo: ClientCommand
  readonly KV: Readonly<Record<string, ClientCommand>> & {
    readonly RiakObject: new () => ClientObject
  }
  readonly MR: Readonly<Record<string, ClientCommand>>
  readonly CRDT: Readonly<Record<string, ClientCommand>>
}
const { Commands: client } = requireQuietly('lib/client.js') as { readonly Commands: Commands }

function expectSame(
  command: Command,
  Theirs: ClientCommand | undefined,
  ...args: readonly unknown[]
): void {
  if (Theirs === undefined) throw new Error('the client has no such command')
  const theirs = new Theirs(...args, () => undefined)
  const { header, protobuf = Buffer.alloc(0) } = theirs.getRiakMessage()
  expect(command.getRiakMessage().header).toEqual(Buffer.concat([header, protobuf]))
  expect(command.expectedCode).toBe(theirs.expectedCode)
}

/** Symbolic quorums, as offsets from 2^32. */
const symbolicQuorums = { one: -2, quorum: -3, all: -4, default: -5 }

function quorum(name: string, value: Quorum | undefined): Record<string, number> {
  if (value === undefined) return {}
  return { [name]: typeof value === 'number' ? value : 2 ** 32 + symbolicQuorums[value] }
}

const names = fc.string({ minLength: 1, maxLength: 20, unit: 'grapheme' })
const locations = fc.record({ type: names, bucket: names, key: names })
const quorums = fc.oneof(
  fc.constantFrom('one' as const, 'quorum' as const, 'all' as const, 'default' as const),
  fc.nat(9),
)
const timeouts = fc.integer({ min: 1, max: 60_000 })
const contexts = fc.uint8Array({ minLength: 1, maxLength: 200 }).map(causalContext)
const gets: fc.Arbitrary<GetOptions> = fc.record(
  {
    known: fc.record({ context: contexts, siblings: fc.constant([]) }),
    r: quorums,
    pr: quorums,
    notFoundOk: fc.boolean(),
    basicQuorum: fc.boolean(),
    deletedContext: fc.boolean(),
    head: fc.boolean(),
  },
  { requiredKeys: [] },
)
const puts: fc.Arbitrary<PutOptions> = fc.record(
  {
    w: quorums,
    dw: quorums,
    pw: quorums,
    context: contexts,
    returnBody: fc.boolean(),
    ifNoneMatch: fc.boolean(),
    ifNotModified: fc.boolean(),
  },
  { requiredKeys: [] },
)
const contents = fc.record(
  {
    value: fc.uint8Array({ maxLength: 600 }),
    contentType: names,
    // The client sends all values of one field together.
    indexes: fc
      .array(fc.record({ field: fc.constantFrom('a_bin', 'b_bin'), value: names }))
      .map((entries) =>
        entries.toSorted((a, b) => (a.field < b.field ? -1 : Number(a.field > b.field))),
      ),
    userMeta: fc.dictionary(names, names),
  },
  { requiredKeys: ['value', 'contentType'] },
)

function toClientObject({
  value,
  contentType,
  indexes = [],
  userMeta = {},
}: Content): ClientObject {
  const object = new client.KV.RiakObject().setValue(Buffer.from(value)).setContentType(contentType)
  for (const field of new Set(indexes.map((entry) => entry.field))) {
    const entries = indexes.filter((entry) => entry.field === field)
    object.setIndex(
      field,
      entries.map((entry) => entry.value),
    )
  }
  const pairs = Object.entries(userMeta).map(([key, text]) => ({ key, value: text }))
  return pairs.length === 0 ? object : object.setUserMeta(pairs)
}

describe('request encoding', () => {
  test('get matches basho-riak-client', async () => {
    await fc.assert(
      fc.property(locations, gets, timeouts, (at, options, timeout) => {
        const { type: bucketType, bucket, key } = at
        expectSame(requests.get(at, options, timeout), client.KV['FetchValue'], {
          bucketType,
          bucket,
          key: Buffer.from(key),
          timeout,
          ...quorum('r', options.r),
          ...quorum('pr', options.pr),
          notFoundOk: options.notFoundOk ?? true,
          useBasicQuorum: options.basicQuorum ?? false,
          returnDeletedVClock: options.deletedContext ?? true,
          headOnly: options.head ?? false,
          ...(options.known && { ifModified: Buffer.from(options.known.context) }),
        })
      }),
    )
  })

  test('put matches basho-riak-client, but omits a condition that is false', async () => {
    type PutMessage = Record<'if_none_match' | 'if_not_modified', boolean | null>
    const Base = client.KV['StoreValue'] as new (
      ...args: readonly unknown[]
    ) => InstanceType<ClientCommand> & { constructPbRequest(): PutMessage }
    class StoreValue extends Base {
      override constructPbRequest(): PutMessage {
        const message = super.constructPbRequest()
        for (const name of ['if_none_match', 'if_not_modified'] as const)
          if (message[name] === false) message[name] = null
        return message
      }
    }
    await fc.assert(
      fc.property(locations, contents, puts, timeouts, (at, content, options, timeout) => {
        const { type: bucketType, bucket, key } = at
        expectSame(requests.put(at, content, options, timeout), StoreValue, {
          bucketType,
          bucket,
          key: Buffer.from(key),
          timeout,
          value: toClientObject(content),
          ...quorum('w', options.w),
          ...quorum('dw', options.dw),
          ...quorum('pw', options.pw),
          returnBody: options.returnBody ?? false,
          ifNoneMatch: options.ifNoneMatch ?? false,
          ifNotModified: options.ifNotModified ?? false,
          ...(options.context && { vclock: Buffer.from(options.context) }),
        })
      }),
    )
  })

  test('encoding a frame does not modify an earlier one', () => {
    const at = { type: 't', bucket: 'b', key: 'k' }
    const frame = (key: string): Buffer =>
      requests.get({ ...at, key }, {}, 4_000).getRiakMessage().header
    const first = frame('k')
    const copy = Buffer.from(first)
    expect(frame('q'.repeat(500))).not.toEqual(first)
    expect(first).toEqual(copy)
    expect(frame('k')).toEqual(copy)
    expect(first.readUInt32BE(0)).toBe(first.length - 4)
  })

  test('all other calls match basho-riak-client', () => {
    const at = { type: 'posts', bucket: 'blög', key: 'a/ö' }
    const target = { bucketType: at.type, bucket: at.bucket }
    const location = { ...target, key: Buffer.from(at.key) }
    const timeout = 4_000
    const { KV, MR, CRDT } = client
    expectSame(requests.ping(), client.Ping)
    expectSame(requests.serverInfo(), client.FetchServerInfo)
    const context = causalContext(Buffer.from('clock'))
    const deletion = { ...location, rw: 2 ** 32 - 3, vclock: Buffer.from('clock'), timeout }
    expectSame(requests.del(at, { rw: 'quorum', context }, timeout), KV['DeleteValue'], deletion)
    expectSame(requests.listKeys(at, timeout), KV['ListKeys'], { ...target, timeout })
    const type = { bucketType: at.type }
    expectSame(requests.listBuckets(at.type, timeout), KV['ListBuckets'], { ...type, timeout })
    expectSame(requests.bucketProps(at), KV['FetchBucketProps'], target)
    expectSame(requests.resetBucketProps(at), KV['ResetBucketProps'], target)
    expectSame(requests.typeProps(at.type), KV['FetchBucketTypeProps'], type)
    expectSame(requests.preflist(at), KV['FetchPreflist'], location)
    expectSame(requests.fetchCounter(at, timeout), CRDT['FetchCounter'], { ...location, timeout })
    const props = { n_val: 3, allow_mult: true, basic_quorum: false, r: 'one', pw: 2 } as const
    const theirs = { nVal: 3, allowMult: true, basicQuorum: false, r: 2 ** 32 - 2, pw: 2 }
    expectSame(requests.setBucketProps(at, props), KV['StoreBucketProps'], { ...target, ...theirs })
    const typed = { ...type, ...theirs }
    expectSame(requests.setTypeProps(at.type, props), KV['StoreBucketTypeProps'], typed)
    for (const increment of [1, 0, -7, 2 ** 40]) {
      const update = { ...location, increment, timeout }
      expectSame(requests.updateCounter(at, increment, timeout), CRDT['UpdateCounter'], update)
    }
    const keys = [at]
    const job = {
      inputs: keys,
      query: [{ map: { language: 'erlang', module: 'm', function: 'f' } }],
    }
    const text = JSON.stringify({
      inputs: [[at.bucket, at.key, null, at.type]],
      query: job.query,
      timeout,
    })
    expectSame(requests.mapReduce(job as never, timeout), MR['MapReduce'], text)
  })

  test('index queries match basho-riak-client', () => {
    const target = { type: 't', bucket: 'b', field: 'tag_bin' }
    const theirs = { bucketType: 't', bucket: 'b', indexName: 'tag_bin', timeout: 9 }
    const Query = client.KV['SecondaryIndexQuery']
    expectSame(requests.queryIndex({ ...target, equals: 'ö' }, 9), Query, {
      ...theirs,
      indexKey: 'ö',
      returnKeyAndIndex: false,
    })
    const page = { from: 'a', to: 'z', returnTerms: true, maxResults: 7 }
    const continuation = Buffer.from('next')
    expectSame(requests.queryIndex({ ...target, ...page, continuation }, 9), Query, {
      ...theirs,
      rangeStart: 'a',
      rangeEnd: 'z',
      returnKeyAndIndex: true,
      maxResults: 7,
      continuation,
    })
  })

  test('firstOwnerOnly sets n_val to 1 and disables sloppy quorum', () => {
    const at = { type: 't', bucket: 'b', key: 'k' }
    const one = requests.get(at, { firstOwnerOnly: true }, 9).getRiakMessage().header
    // sloppy_quorum = 11: false; n_val = 12: 1; then the type.
    expect(one.subarray(-7)).toEqual(Buffer.from([88, 0, 96, 1, 106, 1, 't'.charCodeAt(0)]))
  })
})
