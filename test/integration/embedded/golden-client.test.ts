/**
 * Compares the official client's results on the embedded node with those captured from Riak 3.2.3: objects, siblings,
 * conditions, indexes, properties, counters and errors. Vector clocks and dates are masked, and unsorted query results
 * are compared as sets.
 */

import { createRequire } from 'node:module'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { readCapture } from '../../support/captures.ts'
import { openListeningNode, type ListeningNode } from '../../support/listening-node.ts'

type Call = (
  options: object,
  done: (error: unknown, response: unknown, data?: unknown) => void,
) => void
interface OfficialClient {
  readonly [method: string]: Call
}
interface StoredObject {
  setContentType(type: string): void
  setValue(value: unknown): void
  setBucket(name: string): void
  setBucketType(name: string): void
  setKey(key: string): void
  setUserMeta(pairs: readonly { key: string; value: string }[]): void
  addToIndex(name: string, value: unknown): void
}
interface Official {
  readonly Client: new (
    nodes: readonly string[],
    started: (error: unknown) => void,
  ) => OfficialClient
  readonly Commands: { readonly KV: { readonly RiakObject: new () => StoredObject } }
}

let embedded: ListeningNode
let client: OfficialClient
let official: Official

/** Resolves to the callback's arguments, in the format of the captures. */
function call(method: string, options: object): Promise<readonly unknown[]> {
  return new Promise((resolve, reject) => {
    try {
      client[method]!(options, (error, response, data) => {
        resolve([error ?? null, response ?? null, data ?? null])
      })
    } catch (error) {
      reject(error instanceof Error ? error : new Error(String(error)))
    }
  })
}

function object(parts: {
  readonly value: unknown
  readonly contentType?: string
  readonly indexes?: Readonly<Record<string, unknown>>
  readonly meta?: Readonly<Record<string, string>>
}): StoredObject {
  const instance = new official.Commands.KV.RiakObject()
  instance.setContentType(parts.contentType ?? 'text/plain')
  instance.setValue(parts.value)
  for (const [name, value] of Object.entries(parts.indexes ?? {})) instance.addToIndex(name, value)
  const pairs = Object.entries(parts.meta ?? {}).map(([key, value]) => ({ key, value }))
  if (pairs.length > 0) instance.setUserMeta(pairs)
  return instance
}

const store = (options: object, parts: Parameters<typeof object>[0]) => () =>
  call('storeValue', { ...options, value: object(parts) })
const deferCall = (method: string, options: object) => () => call(method, options)
const text = (value: string) => ({ value })

/** Returns the object's current vector clock. */
async function fetchVclock(location: object): Promise<unknown> {
  const [, found] = await call('fetchValue', location)
  return (found as { readonly values: readonly { getVClock(): unknown }[] }).values[0]!.getVClock()
}

const pb1 = { bucket: 'pb1', key: 'k' }
const siblings = { bucketType: 'sib', bucket: 'pb1', key: 's' }
/** Index queries return all results in one response. */
const idx = { bucket: 'idx', stream: false }

/** The calls to replay, by capture file and name, in captured order. Other captures are out of scope here. */
const calls: Readonly<Record<string, Readonly<Record<string, () => Promise<readonly unknown[]>>>>> =
  {
    'pb/client': {
      ping: () => callWithoutOptions('ping'),
      store2: store(
        { bucket: 'pb1', key: 'k2' },
        {
          value: { z: 1 },
          contentType: 'application/json',
          indexes: { n_int: 7, tag_bin: 't' },
          meta: { Who: 'me' },
        },
      ),
      fetch: deferCall('fetchValue', { bucket: 'pb1', key: 'k2' }),
      'fetch-missing': deferCall('fetchValue', { bucket: 'pb1', key: 'none' }),
      'fetch-badtype': deferCall('fetchValue', { bucketType: 'nosuch', bucket: 'pb1', key: 'k' }),
      'fetch-r5': deferCall('fetchValue', { ...pb1, r: 5 }),
      'store-w5': store({ ...pb1, w: 5 }, text('v')),
      'store-nokey': store({ bucket: 'pb1' }, text('v')),
      del: deferCall('deleteValue', pb1),
      'fetch-deleted': deferCall('fetchValue', pb1),
      '2i': deferCall('secondaryIndexQuery', {
        ...idx,
        bucket: 'pb1',
        indexName: 'tag_bin',
        indexKey: 't',
      }),
      '2i-range': deferCall('secondaryIndexQuery', {
        ...idx,
        indexName: 'n_int',
        rangeStart: 1,
        rangeEnd: 3,
        returnKeyAndIndex: true,
      }),
      '2i-page': deferCall('secondaryIndexQuery', {
        ...idx,
        indexName: 'n_int',
        rangeStart: 1,
        rangeEnd: 3,
        maxResults: 2,
      }),
      '2i-badfield': deferCall('secondaryIndexQuery', { ...idx, indexName: 'foo', indexKey: 'x' }),
      props: deferCall('fetchBucketProps', { bucket: 'pb1' }),
      'props-type': deferCall('fetchBucketTypeProps', { bucketType: 'sib' }),
      'props-badtype': deferCall('fetchBucketTypeProps', { bucketType: 'nosuch' }),
      storeprops: deferCall('storeBucketProps', { bucket: 'pb2', allowMult: true }),
      counter: deferCall('updateCounter', { ...counterAt('n'), increment: 2 }),
      'counter-fetch': deferCall('fetchCounter', counterAt('n')),
      'counter-wrongtype': deferCall('updateCounter', { ...counterAt('n', 'sets'), increment: 2 }),
      'counter-notdt': deferCall('updateCounter', { ...counterAt('n', 'sib'), increment: 2 }),
      search: deferCall('search', { indexName: 'x', q: '*:*' }),
      fetchIndex: deferCall('fetchIndex', {}),
      storeIndex: deferCall('storeIndex', { indexName: 'x' }),
      fetchSchema: deferCall('fetchSchema', { schemaName: 'x' }),
      big52: store({ bucket: 'pb1', key: 'big' }, text('x'.repeat(52_600_000))),
      ifnonematch: store({ bucket: 'pb1', key: 'fresh', ifNoneMatch: true }, text('v')),
      'ifnotmodified-novclock': store({ bucket: 'pb1', key: 'k2', ifNotModified: true }, text('v')),
      pw3: store({ bucket: 'pb1', key: 'k3', pw: 3 }, text('v')),
    },
    'pb/client-2': {
      store: store(
        { ...pb1, returnBody: true, convertToJs: false },
        { value: { a: 1 }, contentType: 'application/json' },
      ),
      'ifnonematch-existing': store({ ...pb1, ifNoneMatch: true }, text('v')),
      'ifnotmodified-fresh': async () =>
        call('storeValue', {
          ...pb1,
          ifNotModified: true,
          vclock: await fetchVclock(pb1),
          value: object({ value: { a: 2 }, contentType: 'application/json' }),
        }),
      'ifnotmodified-stale': store({ ...pb1, ifNotModified: true }, text('v')),
      headOnly: deferCall('fetchValue', { ...pb1, headOnly: true }),
      '2i-badfield': deferCall('secondaryIndexQuery', { ...idx, indexName: 'foo', indexKey: 'x' }),
      '2i-badint': deferCall('secondaryIndexQuery', {
        ...idx,
        indexName: 'n_int',
        indexKey: 'abc',
      }),
      'store-badindex': store(pb1, { value: 'v', indexes: { bad: 'x' } }),
      emptykey: deferCall('fetchValue', { bucket: 'pb1', key: Buffer.alloc(0) }),
      'delete-missing': deferCall('deleteValue', { bucket: 'pb1', key: 'never' }),
    },
  }

function counterAt(key: string, bucketType = 'counters'): object {
  return { bucketType, bucket: 'pb1', key }
}

/** These take their callback first. */
function callWithoutOptions(method: 'ping' | 'stop'): Promise<readonly unknown[]> {
  return new Promise((resolve) => {
    const done = (error: unknown, response: unknown): void =>
      resolve([error ?? null, response ?? null])
    client[method]!(done, () => undefined)
  })
}

function capturedLines(path: string): ReadonlyMap<string, readonly unknown[]> {
  const lines = Buffer.from(readCapture(path), 'latin1').toString().split('\n')
  const found = lines.flatMap((line): [string, readonly unknown[]][] => {
    const [, name, response] = /^(\S+) (\[.*\])$/.exec(line) ?? []
    return name === undefined || response === undefined
      ? []
      : [[name, JSON.parse(response) as readonly unknown[]]]
  })
  return new Map(found)
}

/** Masks run-specific values and unwraps captured error messages. */
function comparable(response: readonly unknown[]): unknown {
  const plain = JSON.parse(JSON.stringify(response, asText)) as readonly [string | null, unknown]
  const [error, value] = plain
  if (error !== null) return { error: normaliseError(error) }
  return JSON.parse(JSON.stringify(value), mask) as unknown
}

/** Buffers were captured as strings. `toJSON` has already run when this replacer is called. */
function asText(_key: string, value: unknown): unknown {
  const isBytes = typeof value === 'object' && value !== null && 'type' in value && 'data' in value
  if (!isBytes || value.type !== 'Buffer') return value
  return Buffer.from(value.data as number[]).toString()
}

function normaliseError(error: string): readonly string[] {
  const quoted = /^ERR (?:undefined )?(".*")$/s.exec(error)?.[1]
  const message = quoted === undefined ? error : (JSON.parse(quoted) as string)
  // Crash text is compared only up to the server's state dump.
  const lines = message.split('\n')
  const end = lines.findIndex((line) => line.includes('{state,'))
  return end === -1 ? [message.replace(/52\d{6}/, '<large>')] : lines.slice(0, end)
}

function mask(key: string, value: unknown): unknown {
  if (value === null || value === undefined) return value
  if (key === 'vclock') return 'clock'
  if (key === 'lastModified') return typeof value
  if (key === 'generatedKey') return typeof value
  if (key === 'vtag') return undefined
  if (key === 'continuation') return 'g2gCYQJtAAAAAmsy'
  if (key === 'values' && Array.isArray(value))
    return value.map((one) => JSON.stringify(one)).sort()
  return value
}

describe('the official client against the embedded node', () => {
  beforeAll(async () => {
    embedded = await openListeningNode()
    const { bucketTypes } = embedded.node
    for (const [type, props] of [
      ['sib', []],
      ['counters', [['datatype', 'counter'] as const]],
      ['sets', [['datatype', 'set'] as const]],
    ] as const) {
      await bucketTypes.create(type, new Map(props))
      await bucketTypes.activate(type)
    }
    official = createRequire(import.meta.url)('basho-riak-client') as Official
    client = await new Promise<OfficialClient>((resolve, reject) => {
      const instance: OfficialClient = new official.Client(
        [`127.0.0.1:${embedded.listener.port}`],
        (error) => {
          if (error === undefined || error === null) resolve(instance)
          else reject(new Error(JSON.stringify(error)))
        },
      )
    })
    for (let n = 1; n <= 5; n++) {
      const value = object({ value: 'v', indexes: { n_int: n } })
      await call('storeValue', { bucket: 'idx', key: `k${n}`, value })
    }
  })

  afterAll(async () => {
    await callWithoutOptions('stop')
    await embedded.close()
  })

  for (const [file, named] of Object.entries(calls)) {
    const captured = capturedLines(file)
    for (const [name, run] of Object.entries(named)) {
      test(`${file} ${name}`, async () => {
        expect(captured.has(name)).toBe(true)
        expect(comparable(await run())).toEqual(comparable(captured.get(name)!))
      })
    }
  }

  test('two writes without a context create two siblings, and a third with returnBody returns all three', async () => {
    for (const value of ['a', 'b']) await store(siblings, { value })()
    const [, found] = await call('fetchValue', siblings)
    const { values } = found as { readonly values: readonly { readonly value: Buffer }[] }
    expect(values.map(({ value }) => String(value)).toSorted()).toEqual(['a', 'b'])
    const [, stored] = await store({ ...siblings, returnBody: true }, { value: 'c' })()
    expect((stored as { readonly values: readonly unknown[] }).values.length).toBe(3)
  })
})
