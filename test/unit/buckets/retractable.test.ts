import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { z } from 'zod'

import { registerSchema } from '../../../buckets/bucket.ts'
import { later, type Register } from '../../../buckets/lattice.ts'
import {
  mergeRetractable,
  retractableSchema,
  writeRetractable,
  type Retractable,
} from '../../../buckets/retractable.ts'
import { rounds } from '../../support/rounds.ts'

/** The value is its own strictness. */
type Level = Retractable<Register<number>>

const merge = (a: Level, b: Level): Level => mergeRetractable(a, b, ({ value }) => value)
const write = (seen: Level | undefined, value: number, clock: number, nonce = ''): Level =>
  writeRetractable(seen, { value, clock, by: 'ana' }, nonce)
const initial: Level = { value: 0, clock: 1, by: 'ana' }

const replica = fc.constantFrom(0, 1, 2)
const steps = (...kinds: readonly string[]) =>
  fc.array(
    fc.record({
      kind: fc.constantFrom(...kinds),
      at: replica,
      from: replica,
      value: fc.nat(2),
      clock: fc.integer({ min: 2, max: 9 }),
    }),
    { maxLength: 20, size: 'max' },
  )

describe('a retractable register', () => {
  it('shows the strictest write that no other write has seen', async () => {
    const property = fc.property(steps('write', 'merge'), (history) => {
      const start = { register: initial, known: new Set<number>(), replaced: new Set<number>() }
      const replicas: [typeof start, typeof start, typeof start] = [start, start, start]
      for (const [index, { kind, at, from, value, clock }] of history.entries()) {
        const [ours, theirs] = [replicas[at], replicas[from]]
        replicas[at] =
          kind === 'write'
            ? {
                register: write(ours.register, value, clock, String(index)),
                known: new Set([...ours.known, index]),
                replaced: ours.known,
              }
            : {
                register: merge(ours.register, theirs.register),
                known: new Set([...ours.known, ...theirs.known]),
                replaced: new Set([...ours.replaced, ...theirs.replaced]),
              }
        const { register, known, replaced } = replicas[at]
        const heads = history.filter((_, step) => known.has(step) && !replaced.has(step))
        expect(register.value).toBe(Math.max(0, ...heads.map((head) => head.value)))
      }
    })
    await fc.assert(property, { seed: 1, numRuns: rounds(100, 300) })
  })

  it('obeys the merge laws and its schema when older servers write too', async () => {
    const schema = retractableSchema(registerSchema(z.number()))
    const property = fc.property(steps('write', 'merge', 'blind', 'legacy'), (history) => {
      const replicas: [Level, Level, Level] = [initial, initial, initial]
      for (const { kind, at, from, value, clock } of history) {
        const ours = replicas[at]
        if (kind === 'merge') replicas[at] = merge(ours, replicas[from])
        else if (kind === 'legacy') replicas[at] = { value, clock: ours.clock + 1, by: 'old' }
        else replicas[at] = write(kind === 'blind' ? undefined : ours, value, clock, String(from))
      }
      const [a, b, c] = replicas
      expect(merge(a, a)).toEqual(a)
      expect(merge(a, b)).toEqual(merge(b, a))
      expect(merge(merge(a, b), c)).toEqual(merge(a, merge(b, c)))
      expect(schema.parse(merge(a, b))).toEqual(merge(a, b))
    })
    await fc.assert(property, { seed: 1, numRuns: rounds(250, 1_000) })
  })

  it('stays small and keeps a retraction through 1,000 concurrent writes', () => {
    let other = initial
    for (let step = 1; step <= 1000; step++) other = write(other, step % 2, 100 + step)
    const merged = merge(write(initial, 1, 2), other)
    expect(merged.value).toBe(1)
    expect(JSON.stringify(merged).length).toBeLessThan(1_000)
  })

  it('accepts a reversal by an older server that copies the outdated causal field', () => {
    const merged = merge(write(initial, 1, 2), write(initial, 0, 50))
    expect(merge(merged, { ...merged, value: 0, clock: 51 }).value).toBe(0)
  })

  it('keeps a merged retraction when an older server merges the losing write again', () => {
    const loser = write(initial, 0, 50)
    expect(later(merge(write(initial, 1, 2), loser), loser, ({ value }) => value).value).toBe(1)
  })
})
