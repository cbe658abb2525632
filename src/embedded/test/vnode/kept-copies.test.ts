import { describe, expect, test } from 'vitest'
import { encodeObject } from '../../objects/object-codec.ts'
import type { RiakObject } from '../../objects/riak-object.ts'
import { ReplicaCache } from '../../vnode/backend.ts'
import { objectOf } from '../../../../test/support/one-value.ts'

function textOf(copies: readonly (RiakObject | undefined)[] | undefined): string[] | undefined {
  return copies?.map((copy) => Buffer.from(copy?.values[0]?.value ?? []).toString())
}

describe('ReplicaCache', () => {
  test('hits for cached partitions in any order, and misses for others', () => {
    const kept = new ReplicaCache(100_000)
    kept.beginRead('k', [1, 2, 3])([objectOf('a'), undefined, objectOf('b')])
    expect(textOf(kept.get('k', [3, 1]))).toEqual(['b', 'a'])
    expect(textOf(kept.get('k', [2]))).toEqual([''])
    expect(kept.get('k', [1, 4])).toBeUndefined()
    expect(kept.get('other', [1])).toBeUndefined()
  })

  test('replaces an entry on write, and evicts it if the outcome is unknown', () => {
    const kept = new ReplicaCache(100_000)
    kept.beginRead('k', [1, 2, 3])([objectOf('a'), objectOf('a'), objectOf('a')])
    kept.recordWrite('k', { partitions: [1, 2], bytes: encodeObject(objectOf('b')) })
    expect(textOf(kept.get('k', [1, 2]))).toEqual(['b', 'b'])
    expect(kept.get('k', [3])).toBeUndefined()
    kept.recordWrite('k', undefined)
    expect(kept.get('k', [1])).toBeUndefined()
  })

  test('does not cache a read that overlapped a write', () => {
    const kept = new ReplicaCache(100_000)
    const keep = kept.beginRead('k', [1])
    kept.recordWrite('k', { partitions: [1], bytes: encodeObject(objectOf('new')) })
    keep([objectOf('old')])
    expect(textOf(kept.get('k', [1]))).toEqual(['new'])
  })

  test('evicts entries to stay within its byte limit', () => {
    const kept = new ReplicaCache(100_000)
    for (let n = 0; n < 100; n++) kept.beginRead(`k${n}`, [1])([objectOf('x'.repeat(5_000))])
    const left = Array.from({ length: 100 }, (_, n) => kept.get(`k${n}`, [1])).filter(Boolean)
    expect(left.length).toBeGreaterThan(5)
    expect(left.length).toBeLessThan(20)
  })
})
