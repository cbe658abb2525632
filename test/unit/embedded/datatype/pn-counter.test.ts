import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import {
  counterFrom,
  counterValue,
  emptyCounter,
  incrementCounter,
  mergeCounters,
} from '../../../../src/embedded/datatype/pn-counter.ts'
import type { PnCounter } from '../../../../src/embedded/datatype/pn-counter.ts'
import { mergeLaws } from '../../../support/laws.ts'

const actor = (n: number): Uint8Array => Uint8Array.of(7, 7, 7, 7, 0, 0, 0, n)
const amounts = fc.bigInt({ min: -(2n ** 63n), max: 2n ** 63n - 1n })

const counters: fc.Arbitrary<PnCounter> = fc
  .array(
    fc.record({
      actor: fc.integer({ min: 0, max: 4 }).map(actor),
      up: fc.bigInt({ min: 0n, max: 2n ** 70n }),
      down: fc.bigInt({ min: 0n, max: 2n ** 70n }),
    }),
    { maxLength: 8 },
  )
  .map(counterFrom)

describe('mergeCounters', () => {
  mergeLaws(mergeCounters, counters)
})

describe('PN-counter', () => {
  test('equals the sum of all increments, regardless of actor and order', async () => {
    const steps = fc.array(fc.tuple(fc.integer({ min: 0, max: 4 }), amounts), { maxLength: 30 })
    await fc.assert(
      fc.property(steps, (increments) => {
        const counter = increments.reduce<PnCounter>(
          (before, [actorId, amount]) => incrementCounter(before, actor(actorId), amount),
          emptyCounter,
        )
        expect(counterValue(counter)).toBe(increments.reduce((sum, [, amount]) => sum + amount, 0n))
        expect(counterFrom(counter.toReversed())).toEqual(counter)
      }),
    )
  })

  test('counts each concurrent increment exactly once after merging', async () => {
    const steps = fc.array(
      fc.tuple(fc.integer({ min: 0, max: 2 }), amounts, fc.integer({ min: 0, max: 2 })),
      { maxLength: 30 },
    )
    await fc.assert(
      fc.property(steps, (increments) => {
        // Replica i counts as actor i; after each step it may take in another replica's state.
        const replicas: PnCounter[] = [emptyCounter, emptyCounter, emptyCounter]
        for (const [actorId, amount, from] of increments) {
          replicas[actorId] = incrementCounter(replicas[actorId]!, actor(actorId), amount)
          replicas[actorId] = mergeCounters(replicas[actorId], replicas[from]!)
        }
        const all = replicas.reduce(mergeCounters)
        expect(counterValue(all)).toBe(increments.reduce((sum, [, amount]) => sum + amount, 0n))
      }),
    )
  })

  test('an increment of 0 changes nothing', () => {
    expect(incrementCounter(emptyCounter, actor(1), 0n)).toBe(emptyCounter)
  })
})
