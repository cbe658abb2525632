import { beforeEach, describe, expect, test } from 'vitest'

import { SegmentedLru, pagePromotionMs } from '../../../../src/web/http/cache/segmented-lru.ts'

interface Value {
  readonly text: string
  readonly bytes: number
  readonly sinceMs: number
}

const later = pagePromotionMs

let removed: string[]
let lru: SegmentedLru<Value>
beforeEach(() => {
  removed = []
  // The protected segment may take 75 bytes.
  lru = new SegmentedLru<Value>(100, (key, { text }) => removed.push(`${key}:${text}`))
})

const put = (key: string, bytes = 10, text = 'v1'): void => {
  lru.set(key, { text, bytes, sinceMs: 0 })
}
/** Adds an entry and promotes it. */
const putProtected = (key: string, bytes = 10): void => {
  put(key, bytes)
  lru.get(key, later)
}

describe('SegmentedLru', () => {
  test('returns a value until it is deleted', () => {
    put('a')
    expect([lru.peek('a')?.text, lru.get('a', 0)?.text]).toEqual(['v1', 'v1'])
    lru.delete('a')
    expect([lru.peek('a'), lru.get('a', 0)]).toEqual([undefined, undefined])
    expect(removed).toEqual(['a:v1'])
    lru.delete('a')
    expect(removed).toEqual(['a:v1'])
  })

  test('evicts the least recently used entry when probation has used the remaining space', () => {
    for (const key of ['x', 'y', 'z']) putProtected(key, 25)
    for (const key of ['a', 'b']) put(key)
    lru.get('a', 0)
    put('c')
    expect(['a', 'b', 'c'].map((key) => lru.peek(key)?.text)).toEqual(['v1', undefined, 'v1'])
    expect(removed).toEqual(['b:v1'])
  })

  test('gives new entries the space that the protected segment does not use', () => {
    for (let n = 0; n < 10; n++) put(`k${n}`)
    expect(removed).toEqual([])
  })

  test('does not update recency on peek', () => {
    for (const key of ['x', 'y', 'z']) putProtected(key, 25)
    for (const key of ['a', 'b']) put(key)
    lru.peek('a')
    put('c')
    expect(lru.peek('a')).toBeUndefined()
  })

  test('promotes an entry only on a later request, which protects it from a scan', () => {
    put('moment')
    lru.get('moment', later - 1)
    putProtected('regular')
    expect([...lru.protectedKeys()]).toEqual(['regular'])
    for (let n = 0; n < 50; n++) {
      put(`crawled ${n}`)
      lru.get(`crawled ${n}`, later - 1)
    }
    expect([lru.peek('moment'), lru.peek('regular')?.text]).toEqual([undefined, 'v1'])
    // Promotion does not count as a removal.
    expect(removed).not.toContain('regular:v1')
  })

  test('demotes an entry to probation when the protected segment is full', () => {
    for (let n = 0; n < 8; n++) putProtected(`r${n}`)
    expect([...lru.protectedKeys()]).toHaveLength(7)
    expect([lru.peek('r0')?.text, removed]).toEqual(['v1', []])
    for (const key of ['w', 'x', 'y', 'z']) put(key)
    expect([lru.peek('r0'), removed]).toEqual([undefined, ['r0:v1', 'w:v1']])
  })

  test('never exceeds its byte limit', () => {
    const keys = Array.from({ length: 40 }, (_, n) => `k${n % 23}`)
    for (const [n, key] of keys.entries()) {
      put(key, 1 + ((n * 7) % 20))
      lru.get(keys[(n * 5) % keys.length] ?? '', n % 2 === 0 ? later : 0)
      const held = [...new Set(keys)].map((each) => lru.peek(each)?.bytes ?? 0)
      expect(held.reduce((sum, bytes) => sum + bytes, 0)).toBeLessThanOrEqual(100)
    }
  })

  test('replaces a value within its current segment', () => {
    put('a')
    put('a', 10, 'v2')
    putProtected('b')
    put('b', 10, 'v2')
    expect(['a', 'b'].map((key) => lru.peek(key)?.text)).toEqual(['v2', 'v2'])
    expect(removed).toEqual(['a:v1', 'b:v1'])
    expect([...lru.protectedKeys()]).toEqual(['b'])
  })

  test('rejects an oversized value without evicting others', () => {
    put('a')
    put('huge', 101)
    expect([lru.peek('huge'), lru.peek('a')?.text]).toEqual([undefined, 'v1'])
  })
})
