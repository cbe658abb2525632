import { describe, expect, test } from 'vitest'
import {
  HedgingPolicy,
  LatencyHistogram,
  riakLateMsMin,
  riakLateMsMax,
} from '../../../src/riak/client/hedging.ts'
import { fakeClock, type FakeClock } from '../../support/fake-clock.ts'
import type { Timer } from '../../../src/kernel/ports.ts'

describe('LatencyHistogram', () => {
  test('estimates quantiles within 20%', () => {
    const latency = new LatencyHistogram()
    for (let ms = 1; ms <= 100; ms++) latency.add(ms)
    for (const share of [0.5, 0.9, 0.97]) {
      const ms = latency.quantile(share)!
      expect(ms).toBeGreaterThanOrEqual(share * 100)
      expect(ms).toBeLessThan(share * 100 * 1.2)
    }
  })

  test('returns undefined with fewer than 16 samples', () => {
    const latency = new LatencyHistogram()
    for (let n = 0; n < 15; n++) latency.add(3)
    expect(latency.quantile(0.9)).toBeUndefined()
    latency.add(3)
    expect(latency.quantile(0.9)).toBeGreaterThanOrEqual(3)
  })

  test('decays old samples', () => {
    const latency = new LatencyHistogram()
    for (let n = 0; n < 100_000; n++) latency.add(1_000)
    for (let n = 0; n < 10_000; n++) latency.add(2)
    expect(latency.quantile(0.97)).toBeLessThan(3)
  })

  test('clamps extreme values', () => {
    const latency = new LatencyHistogram()
    for (let n = 0; n < 20; n++) latency.add(n % 2 === 0 ? 0 : 1e9)
    expect(latency.quantile(0.4)).toBe(0.25)
    expect(latency.quantile(0.9)).toBeGreaterThan(60_000)
  })
})

function setUp(nodeCount = 3): {
  readonly clock: FakeClock
  readonly late: HedgingPolicy
  readonly called: string[]
  /** Records `count` responses from `node`, each taking `ms`. */
  answers(node: number, ms: number, count?: number): void
  ask(name: string): Timer
} {
  const clock = fakeClock()
  const called: string[] = []
  const late = new HedgingPolicy(clock, nodeCount)
  return {
    clock,
    late,
    called,
    answers: (node, ms, count = 100) => {
      for (let n = 0; n < count; n++) late.recordLatency('get', node, ms)
    },
    ask: (name) => late.watch('get', () => called.push(`${name} at ${clock.monotonicMs()}`)),
  }
}

describe('HedgingPolicy', () => {
  test('fires after the threshold unless the timer is cancelled', () => {
    const w = setUp()
    for (const node of [0, 1, 2]) w.answers(node, 60)
    w.ask('a')
    w.clock.advance(10)
    const b = w.ask('b')
    w.ask('c')
    w.clock.advance(20)
    b.cancel()
    w.clock.advance(29)
    expect(w.called).toEqual([])
    w.clock.advance(200)
    expect(w.called).toHaveLength(2)
    expect(w.called[0]).toMatch(/^a at (6|7)\d/)
    expect(w.called[1]).toMatch(/^c at (7|8)\d/)
    expect(w.clock.pending).toBe(0)
  })

  test('uses the latency of the median node as the threshold, within bounds', () => {
    const lateAfter = (...usualMs: readonly number[]): number => {
      const w = setUp(usualMs.length)
      usualMs.forEach((ms, node) => w.answers(node, ms))
      w.ask('a')
      w.clock.advance(5_000)
      return Number(w.called[0]?.split(' ').at(-1))
    }
    expect(lateAfter(1, 1, 1)).toBe(riakLateMsMin)
    expect(lateAfter(40, 50, 400)).toBeLessThan(60)
    expect(lateAfter(50, 400)).toBeLessThan(60)
    expect(lateAfter(900, 900, 900)).toBe(riakLateMsMax)
  })

  test('uses the maximum threshold until it has enough samples', () => {
    const w = setUp()
    w.ask('a')
    w.clock.advance(riakLateMsMax - 1)
    expect(w.called).toEqual([])
    w.clock.advance(2)
    expect(w.called).toEqual([`a at ${riakLateMsMax}`])
  })

  test('allows a burst of 64 hedges, then one per 20 requests', () => {
    const { late } = setUp()
    const allowed = (): number => {
      let count = 0
      while (late.tryAcquire()) count++
      return count
    }
    expect(allowed()).toBe(64)
    for (let n = 0; n < 1_000; n++) late.refill()
    expect(allowed()).toBeGreaterThanOrEqual(49)
    for (let n = 0; n < 1_000_000; n++) late.refill()
    expect(allowed()).toBe(64)
  })
})
