import { describe, expect, test } from 'vitest'
import { encodeObject } from '../../../../src/embedded/objects/object-codec.ts'
import type { RiakObject } from '../../../../src/embedded/objects/riak-object.ts'
import { ReplicaCache } from '../../../../src/embedded/vnode/backend.ts'
import { singleValueObject } from '../../../support/one-value.ts'

function replicaTexts(
  replicas: readonly (RiakObject | undefined)[] | undefined,
): string[] | undefined {
  return replicas?.map((replica) => Buffer.from(replica?.values[0]?.value ?? []).toString())
}

describe('ReplicaCache', () => {
  test('hits for cached partitions in any order, and misses for others', () => {
    const cache = new ReplicaCache(100_000)
    cache.beginRead('k', [1, 2, 3])([singleValueObject('a'), undefined, singleValueObject('b')])
    expect(replicaTexts(cache.get('k', [3, 1]))).toEqual(['b', 'a'])
    expect(replicaTexts(cache.get('k', [2]))).toEqual([''])
    expect(cache.get('k', [1, 4])).toBeUndefined()
    expect(cache.get('other', [1])).toBeUndefined()
  })

  test('replaces an entry on write, and evicts it if the outcome is unknown', () => {
    const cache = new ReplicaCache(100_000)
    cache.beginRead(
      'k',
      [1, 2, 3],
    )([singleValueObject('a'), singleValueObject('a'), singleValueObject('a')])
    cache.recordWrite('k', { partitions: [1, 2], bytes: encodeObject(singleValueObject('b')) })
    expect(replicaTexts(cache.get('k', [1, 2]))).toEqual(['b', 'b'])
    expect(cache.get('k', [3])).toBeUndefined()
    cache.recordWrite('k', undefined)
    expect(cache.get('k', [1])).toBeUndefined()
  })

  test('does not cache a read that overlapped a write', () => {
    const cache = new ReplicaCache(100_000)
    const finishRead = cache.beginRead('k', [1])
    cache.recordWrite('k', { partitions: [1], bytes: encodeObject(singleValueObject('new')) })
    finishRead([singleValueObject('old')])
    expect(replicaTexts(cache.get('k', [1]))).toEqual(['new'])
  })

  test('evicts entries to stay within its byte limit', () => {
    const cache = new ReplicaCache(100_000)
    for (let n = 0; n < 100; n++)
      cache.beginRead(`k${n}`, [1])([singleValueObject('x'.repeat(5_000))])
    const remaining = Array.from({ length: 100 }, (_, n) => cache.get(`k${n}`, [1])).filter(Boolean)
    expect(remaining.length).toBeGreaterThan(5)
    expect(remaining.length).toBeLessThan(20)
  })
})
