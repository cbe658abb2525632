import { describe, expect, test } from 'vitest'

import { createRateLimit } from '../../../../src/web/http/request/sender.ts'
import { fakeClock } from '../../../support/fake-clock.ts'

describe('the rate limit', () => {
  test('allows a burst, then one request per refill, for each address', () => {
    const clock = fakeClock()
    const limit = createRateLimit({ clock, burst: 2, refillMs: 10_000, addressesMax: 10 })
    expect([limit.take('a'), limit.take('a'), limit.take('a')]).toEqual([0, 0, 10])
    expect(limit.take('b')).toBe(0)
    clock.advance(4_000)
    expect(limit.take('a')).toBe(6)
    clock.advance(6_000)
    expect([limit.take('a'), limit.take('a')]).toEqual([0, 10])
  })

  test('refunds tokens without exceeding the burst size', () => {
    const clock = fakeClock()
    const limit = createRateLimit({ clock, burst: 2, refillMs: 10_000, addressesMax: 10 })
    for (let n = 0; n < 5; n++) {
      expect(limit.take('a')).toBe(0)
      limit.refund('a')
    }
    limit.refund('a')
    limit.refund('b')
    expect([limit.take('a'), limit.take('a'), limit.take('a')]).toEqual([0, 0, 10])
  })

  test('evicts the least recently seen address', () => {
    const clock = fakeClock()
    const limit = createRateLimit({ clock, burst: 1, refillMs: 10_000, addressesMax: 2 })
    for (const address of ['a', 'b', 'c']) limit.take(address)
    expect(limit.take('c')).toBeGreaterThan(0)
    expect(limit.take('a')).toBe(0)
  })
})
