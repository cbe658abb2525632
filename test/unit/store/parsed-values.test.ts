import { describe, expect, test } from 'vitest'
import type { Bucket } from '../../../buckets/bucket.ts'
import { slugs } from '../../../buckets/slugs/bucket.ts'
import { causalContext } from '../../../src/riak/client/requests.ts'
import type { Fetched, Sibling } from '../../../src/riak/riak-kv.ts'
import type { MergedObject } from '../../../src/store/objects/merged-object.ts'
import { isParsedFrom, ParsedValueCache } from '../../../src/store/objects/parsed-value-cache.ts'

const bucket: Bucket<unknown> = slugs
const other: Bucket<unknown> = { ...slugs }

/** Builds a read result of the given size. */
function read(clock: string, vtag: string, byteLength = 10) {
  const context = causalContext(new TextEncoder().encode(clock))
  const only: Sibling = {
    value: new Uint8Array(byteLength),
    contentType: 'application/json',
    indexes: [],
    userMeta: {},
    isTombstone: false,
    vtag,
    lastModifiedMs: 0,
  }
  const fetched: Fetched = { context, siblings: [only] }
  const found: MergedObject<unknown> = {
    context,
    value: { claims: [] },
    siblings: 1,
    isUniform: true,
    tombstones: 0,
    unreadable: [],
    byteLength,
    indexes: [],
  }
  return { fetched, found, only }
}

function addToCache(values: ParsedValueCache, key: string, byteLength = 10): MergedObject<unknown> {
  const { found, only } = read(key, key, byteLength)
  values.set(key, { bucket, vtag: only.vtag, found, readAtMs: 0 })
  return found
}

describe('ParsedValueCache', () => {
  test('hits only for the same key, vector clock, vtag and codec', () => {
    const values = new ParsedValueCache(1_000)
    const first = read('clock', 'tag')
    values.set('a', { bucket, vtag: 'tag', found: first.found, readAtMs: 0 })
    const lookUp = (codec: Bucket<unknown>, key: string, clock: string, vtag: string) => {
      const known = values.get(codec, key)
      return known && isParsedFrom(known, read(clock, vtag).fetched) ? known.found : undefined
    }
    expect(lookUp(bucket, 'a', 'clock', 'tag')).toBe(first.found)
    expect(lookUp(bucket, 'a', 'clock', 'other tag')).toBeUndefined()
    expect(lookUp(bucket, 'a', 'later clock', 'tag')).toBeUndefined()
    expect(lookUp(bucket, 'b', 'clock', 'tag')).toBeUndefined()
    expect(lookUp(other, 'a', 'clock', 'tag')).toBeUndefined()
    expect(values.get(other, 'a')).toBeUndefined()
  })

  test('evicts the least recently used value at its byte limit', () => {
    const values = new ParsedValueCache(100)
    const first = addToCache(values, 'k0')
    for (let n = 1; n < 10; n++) addToCache(values, `k${n}`)
    expect(values.get(bucket, 'k0')?.found).toBe(first)
    const last = addToCache(values, 'k10')
    expect(values.get(bucket, 'k1')).toBeUndefined()
    expect(values.get(bucket, 'k0')?.found).toBe(first)
    expect(values.get(bucket, 'k10')?.found).toBe(last)
  })

  test('does not let one large value evict the others', () => {
    const values = new ParsedValueCache(100)
    const small = addToCache(values, 'small')
    addToCache(values, 'large', 50)
    expect(values.get(bucket, 'large')).toBeUndefined()
    expect(values.get(bucket, 'small')?.found).toBe(small)
  })
})
