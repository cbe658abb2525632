/** A minimal `RiakNode` for listener tests that stores one value per key in memory. */

import type { RiakNode } from '../../src/embedded/node/node.ts'
import { RiakError, type BucketId } from '../../src/embedded/objects/requests.ts'
import type { RiakObject } from '../../src/embedded/objects/riak-object.ts'

function objectId(of: BucketId, key: Uint8Array): string {
  return [of.type, of.bucket, key].map((part) => Buffer.from(part).toString('latin1')).join('/')
}

export function fakeRiakNode(overrides: Partial<RiakNode> = {}): RiakNode {
  const objects = new Map<string, RiakObject>()
  let counter = 0
  return {
    name: 'fake@127.0.0.1',
    version: '3.2.3',
    get: async (of, key) => {
      const object = objects.get(objectId(of, key))
      return object === undefined ? { kind: 'notfound' } : { kind: 'found', object }
    },
    put: async (of, key = Buffer.from(`made${++counter}`), content, options) => {
      const object: RiakObject = {
        vclock: [{ actor: Buffer.from('actor_id'), counter: ++counter, timestamp: 63_000_000_000 }],
        values: [
          {
            ...content,
            isTombstone: false,
            vtag: '1KI89UurrjIXiRCxnOtPVj',
            lastModified: { seconds: 1_795_419_343, micros: 945_861 },
            dot: undefined,
          },
        ],
      }
      objects.set(objectId(of, key), object)
      const isReturned = options.returnBody === true || options.returnHead === true
      return { key, object: isReturned ? object : undefined }
    },
    update: () => Promise.reject(new RiakError('no data types here')),
    delete: (of, key) =>
      Promise.resolve(objects.delete(objectId(of, key)) ? 'deleted' : 'notfound'),
    listKeys: async function* () {
      yield [Buffer.from('a'), Buffer.from('b')]
    },
    listBuckets: async function* () {
      yield [Buffer.from('posts')]
    },
    index: async function* () {
      yield []
      return undefined
    },
    mapReduce: {
      createTimeSlicer: () => {
        throw new RiakError('no jobs here')
      },
      start: () => {
        throw new RiakError('no jobs here')
      },
      stop: () => undefined,
    },
    buckets: {
      props: () => new Map([['n_val', 3]]),
      setProps: () => Promise.reject(new RiakError('[{n_val,not_integer}]')),
      resetProps: () => Promise.resolve(),
      typeProps: () => {
        throw new RiakError('Invalid bucket type: <<"nosuch">>')
      },
      setTypeProps: () => Promise.resolve(),
    },
    preflist: () => [{ partition: 43, node: 'fake@127.0.0.1', isPrimary: true }],
    stats: () => ({}),
    stop: () => Promise.resolve(),
    ...overrides,
  }
}
