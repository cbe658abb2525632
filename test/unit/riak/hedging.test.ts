import { describe, expect, test } from 'vitest'
import {
  HedgingPolicy,
  LatencyHistogram,
  riakLateMsMin,
  riakLateMsMax,
} from '../../../src/riak/client/hedging.ts'
import { fakeClock, type FakeClock } from '../../support/fake-clock.ts'
import type { Timer } from '../../../src/common/ports.ts'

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

function setUp(): {
  readonly clock: FakeClock
  readonly late: HedgingPolicy
  readonly called: string[]
  /** Records `count` responses from `node`, each taking `ms`. */
  answers(node: number, ms: number, count?: number): void
  ask(name: string): Timer
} {
  const clock = fakeClock()
  const called: string[] = []
  const late = new HedgingPolicy(clock)
  return {
    clock,
    late,
    called,
    answers: (node, ms, count = 100) => {
      for (let n = 0; n < count; n++) late.recordLatency('get', `n${node}`, ms)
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
      const w = setUp()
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

  test('forgets the latency of a node that is no longer in use', () => {
    const w = setUp()
    w.answers(0, 1)
    w.late.retain(['n1'])
    w.answers(1, 900)
    w.ask('a')
    w.clock.advance(5_000)
    expect(w.called).toEqual([`a at ${riakLateMsMax}`])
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
      while (late.tryAcquire('get')) count++
      return count
    }
    expect(allowed()).toBe(64)
    for (let n = 0; n < 1_000; n++) late.refill()
    expect(allowed()).toBeGreaterThanOrEqual(49)
    for (let n = 0; n < 1_000_000; n++) late.refill()
    expect(allowed()).toBe(64)
  })

  const read = { kind: 'get', timeoutMs: 400, maxTimeoutMs: 15_000 } as const

  test('keeps short timeouts and the whole burst while any node is fast', () => {
    const w = setUp()
    w.answers(0, 5)
    for (const node of [1, 2]) w.answers(node, 900)
    for (let n = 0; n < 1_000; n++) w.late.recordTimeout(read, `n${1 + (n % 2)}`)
    expect(w.late.chooseTimeoutMs(read)).toBe(400)
    for (let n = 0; n < 64; n++) expect(w.late.tryAcquire('get')).toBe(true)
  })

  test('keeps short timeouts if requests get either a fast response or none', () => {
    const w = setUp()
    for (let n = 0; n < 1_000; n++) {
      w.late.recordTimeout(read, `n${n % 3}`)
      expect(w.late.chooseTimeoutMs(read)).toBe(400)
      w.answers((n + 1) % 3, 5, 1)
    }
  })

  test('raises timeouts if requests to the last fast node time out', () => {
    const w = setUp()
    w.answers(0, 5)
    for (const node of [1, 2]) w.answers(node, 900)
    w.late.recordTimeout(read, 'n0')
    expect(w.late.chooseTimeoutMs(read)).toBeGreaterThan(8_000)
  })

  test('raises timeouts while all nodes are slow, to the maximum once retries have used up the budget', () => {
    const w = setUp()
    for (const node of [0, 1, 2]) w.answers(node, 500)
    expect(w.late.chooseTimeoutMs(read)).toBeCloseTo(5_000, -1)
    expect(w.late.chooseTimeoutMs({ kind: 'get', timeoutMs: 400 })).toBe(400)
    expect(w.late.chooseTimeoutMs({ ...read, kind: 'put' })).toBe(400)
    for (let n = 0; n < 64; n++) w.late.recordTimeout(read, 'n0')
    expect(w.late.chooseTimeoutMs(read)).toBe(15_000)
    w.answers(0, 5, 4)
    expect(w.late.chooseTimeoutMs(read)).toBe(400)
  })

  test('hedges no read while gets are slow on all nodes, whatever the latency of index queries', () => {
    const w = setUp()
    for (const node of [0, 1, 2]) w.late.recordLatency('queryIndex', `n${node}`, 900)
    expect(w.late.tryAcquire('queryIndex')).toBe(true)
    for (const node of [0, 1, 2]) w.answers(node, 500)
    expect([w.late.tryAcquire('get'), w.late.tryAcquire('queryIndex')]).toEqual([false, false])
  })

  test('counts a cluster as slow for 30 s after the last attempts of reads time out', () => {
    const w = setUp()
    for (const node of [0, 1, 2])
      w.late.recordTimeout({ kind: 'get', timeoutMs: 4_000 }, `n${node}`)
    expect(w.late.chooseTimeoutMs(read)).toBeGreaterThan(3_000)
    w.clock.advance(30_000)
    expect(w.late.chooseTimeoutMs(read)).toBe(400)
  })
})
