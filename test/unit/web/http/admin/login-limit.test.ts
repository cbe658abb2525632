import { beforeEach, describe, expect, test } from 'vitest'

import {
  createLoginLimit,
  loginTries,
  loginForgetMs,
  loginAddressRefillMs,
  loginNameBurst,
  type LoginAttempt,
  type LoginLimit,
} from '../../../../../src/web/http/admin/common/login-limit.ts'
import { fakeClock, type FakeClock } from '../../../../support/fake-clock.ts'

const ana: LoginAttempt = { addressGroup: '10.0.0.1', name: 'ana', device: undefined }

describe('the login rate limit', () => {
  let clock: FakeClock
  let limit: LoginLimit
  beforeEach(() => {
    clock = fakeClock()
    limit = createLoginLimit({ clock })
  })
  const guess = (times: number, attempt: LoginAttempt = ana): number[] =>
    Array.from({ length: times }, () => limit.take(attempt))

  test('allows five attempts, then doubles the delay up to 15 minutes', () => {
    expect(guess(loginTries)).toEqual([0, 0, 0, 0, 0])
    const waits: number[] = []
    for (let round = 0; round < 8; round++) {
      const wait = limit.take(ana)
      waits.push(wait)
      clock.advance(wait * 1_000)
      expect(limit.take(ana)).toBe(0)
    }
    expect(waits).toEqual([15, 30, 60, 120, 240, 480, 900, 900])
  })

  test('does not extend the delay for attempts made during it', () => {
    guess(loginTries)
    expect(limit.take(ana)).toBe(15)
    clock.advance(10_000)
    expect(guess(3)).toEqual([5, 5, 5])
    clock.advance(5_000)
    expect(limit.take(ana)).toBe(0)
  })

  test('counts concurrent attempts before they complete', () => {
    expect(guess(20).filter((wait) => wait === 0)).toHaveLength(loginTries)
  })

  test('resets an hour after the last failure, or after a correct password', () => {
    guess(loginTries)
    clock.advance(loginForgetMs)
    expect(guess(loginTries)).toEqual([0, 0, 0, 0, 0])
    clock.advance(15_000)
    expect(limit.take(ana)).toBe(0)
    limit.recordSuccess(ana)
    expect(guess(loginTries)).toEqual([0, 0, 0, 0, 0])
  })

  test('does not count refunded attempts', () => {
    for (let round = 0; round < 50; round++) {
      expect(limit.take(ana)).toBe(0)
      limit.refund(ana)
    }
  })

  test('does not lock out other IP addresses', () => {
    guess(500)
    expect(limit.take({ ...ana, addressGroup: '10.0.0.2' })).toBe(0)
  })

  test('delays other users of an IP address by only seconds when many names are tried', () => {
    for (let n = 0; n < 500; n++) limit.take({ ...ana, name: `guess-${n}` })
    const wait = limit.take({ ...ana, name: 'ben' })
    expect(wait).toBeGreaterThan(0)
    expect(wait).toBeLessThanOrEqual(loginAddressRefillMs / 1_000)
    expect(limit.take({ addressGroup: '10.0.0.1', name: 'ben', device: 'known' })).toBe(0)
  })

  test('slows distributed guessing of one name, except on a known device', () => {
    const passed = Array.from({ length: 5_000 }, (_, n) =>
      limit.take({ ...ana, addressGroup: `10.1.${n >> 8}.${n & 255}` }),
    ).filter((wait) => wait === 0)
    expect(passed).toHaveLength(loginNameBurst)
    expect(limit.take({ ...ana, addressGroup: '10.9.9.9' })).toBeGreaterThan(0)
    expect(limit.take({ ...ana, addressGroup: '10.9.9.9', device: 'known' })).toBe(0)
  })

  test('counts attempts from a known device separately', () => {
    const known = { ...ana, device: 'known' }
    expect(guess(loginTries + 1, known).at(-1)).toBe(15)
    expect(limit.take(ana)).toBe(0)
  })
})
