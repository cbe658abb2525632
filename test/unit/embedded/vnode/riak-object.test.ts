import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { descends, mergeVclocks } from '../../../../src/embedded/objects/vclock.ts'
import {
  coordinatedPut,
  enforceAllowMult,
  equalObjects,
  mergeObjects,
  reconcile,
  replicaPut,
  syntacticMerge,
} from '../../../../src/embedded/objects/riak-object.ts'
import type {
  MergeRules,
  ObjectValue,
  RiakObject,
} from '../../../../src/embedded/objects/riak-object.ts'

const dvv: MergeRules = { allowMult: true, lastWriteWins: false, dvvEnabled: true }
const noDvv: MergeRules = { ...dvv, dvvEnabled: false }
const single: MergeRules = { allowMult: false, lastWriteWins: false, dvvEnabled: false }
const lww: MergeRules = { ...single, lastWriteWins: true }

const actor = (n: number): Uint8Array => Uint8Array.of(1, 1, 1, 1, 0, 0, 0, n)
let stamp = 0
/** Creates a value with a unique vtag and timestamp, as the node does for each put. */
function value(text: string, overrides: Partial<ObjectValue> = {}): ObjectValue {
  stamp++
  return {
    value: Buffer.from(text),
    isTombstone: false,
    vtag: `tag${stamp}`,
    lastModified: { seconds: 1_000, micros: stamp },
    dot: undefined,
    ...overrides,
  }
}
const incoming = (text: string, context?: RiakObject): RiakObject => ({
  vclock: context?.vclock ?? [],
  values: [value(text)],
})
const texts = (object: RiakObject): string[] =>
  object.values.map((v) => Buffer.from(v.value).toString())
const put = (
  stored: RiakObject | undefined,
  text: string,
  context: RiakObject | undefined,
  rules = dvv,
  by = actor(1),
): RiakObject => coordinatedPut(stored, incoming(text, context), by, 63_000_000_000, rules)

describe('coordinated put', () => {
  test('assigns the first dot of the actor to a new object', () => {
    const first = put(undefined, 'a', undefined)
    expect(first.vclock).toEqual([{ actor: actor(1), counter: 1, timestamp: 63_000_000_000 }])
    expect(first.values[0]?.dot).toEqual(first.vclock[0])
  })

  test('replaces the stored value when the context covers it', () => {
    const first = put(undefined, 'a', undefined)
    const second = put(first, 'b', first)
    expect(texts(second)).toEqual(['b'])
    expect(second.vclock[0]?.counter).toBe(2)
  })

  test('creates a sibling when there is no context', () => {
    const first = put(undefined, 'a', undefined)
    expect(texts(put(first, 'b', undefined))).toEqual(['a', 'b'])
  })

  test('creates siblings for two writes with the same context, which a later write resolves', () => {
    const first = put(undefined, 'a', undefined)
    const left = put(first, 'b', first)
    const both = put(left, 'c', first)
    expect(texts(both)).toEqual(['b', 'c'])
    expect(texts(put(both, 'd', both))).toEqual(['d'])
  })

  test('keeps at most two siblings for two interleaved writers with DVV (scenario 28)', () => {
    let stored = put(undefined, 'start', undefined)
    let [mary, peter] = [stored, stored]
    for (let round = 0; round < 20; round++) {
      stored = put(stored, `mary ${round}`, mary)
      mary = stored
      stored = put(stored, `peter ${round}`, peter)
      peter = stored
      expect(stored.values.length).toBeLessThanOrEqual(2)
    }
  })

  test('causes sibling explosion for two interleaved writers without DVV (scenario 28)', () => {
    let stored = put(undefined, 'start', undefined, noDvv)
    let [mary, peter] = [stored, stored]
    for (let round = 0; round < 5; round++) {
      stored = put(stored, `mary ${round}`, mary, noDvv)
      mary = stored
      stored = put(stored, `peter ${round}`, peter, noDvv)
      peter = stored
    }
    expect(stored.values.length).toBeGreaterThan(5)
  })

  test('allow_mult=false keeps the newest, and the clock keeps the merged history', () => {
    const first = put(undefined, 'a', undefined, single)
    const second = put(first, 'b', undefined, single, actor(2))
    expect(texts(second)).toEqual(['b'])
    expect(second.vclock.map((entry) => entry.counter)).toEqual([1, 1])
    expect(second.values[0]?.dot).toBeUndefined()
  })

  test('last_write_wins always overwrites the stored value', () => {
    const first = put(undefined, 'a', undefined, lww)
    const second = put(first, 'b', undefined, lww)
    expect(texts(second)).toEqual(['b'])
    expect(second.vclock[0]?.counter).toBe(1)
  })
})

describe('replica put', () => {
  test('the newer object wins, whichever is stored', () => {
    const old = put(undefined, 'a', undefined)
    const fresh = put(old, 'b', old)
    expect(replicaPut(old, fresh, dvv)).toBe(fresh)
    expect(replicaPut(fresh, old, dvv)).toBe(fresh)
    expect(replicaPut(fresh, fresh, dvv)).toBe(fresh)
    expect(replicaPut(undefined, fresh, dvv)).toBe(fresh)
  })

  test('concurrent objects become siblings; a value the other has overwritten is not revived', () => {
    const base = put(undefined, 'a', undefined)
    const left = put(base, 'b', base, dvv, actor(1))
    const right = put(base, 'c', base, dvv, actor(2))
    expect(texts(replicaPut(left, right, dvv))).toEqual(['b', 'c'])
    const concurrent = put(base, 'd', undefined, dvv, actor(2))
    expect(texts(replicaPut(left, concurrent, dvv))).toEqual(['b', 'd'])
  })

  test('last_write_wins always stores the incoming object', () => {
    const first = put(undefined, 'a', undefined)
    const second = put(first, 'b', first)
    expect(replicaPut(second, first, lww)).toBe(first)
  })

  test('keeps both values when each clock covers the other dot (scenario 29, riak_kv #1707)', () => {
    const firstDot = (n: number) => ({ actor: actor(n), counter: 1, timestamp: 1 })
    const clock = [firstDot(1), firstDot(2)]
    const a = { vclock: clock, values: [value('a', { dot: firstDot(1) })] }
    const b = { vclock: clock, values: [value('b', { dot: firstDot(2) })] }
    expect(texts(mergeObjects(a, b, true))).toEqual(['a', 'b'])
    const repair = reconcile([a, b], dvv)
    expect(equalObjects(replicaPut(a, repair, dvv), repair), 'after one repair').toBe(true)
  })
})

describe('enforceAllowMult with allow_mult=false', () => {
  const at = (micros: number, overrides: Partial<ObjectValue> = {}) =>
    value('x', { lastModified: { seconds: 1, micros }, ...overrides })
  test('keeps the most recent sibling', () => {
    const values = [at(1), at(3), at(2)]
    expect(enforceAllowMult({ vclock: [], values }, false).values).toEqual([values[1]])
  })
  test('prefers a live value to a tombstone with the same timestamp', () => {
    const values = [at(1, { isTombstone: true }), at(1)]
    expect(enforceAllowMult({ vclock: [], values }, false).values).toEqual([values[1]])
  })
  test('breaks remaining ties independently of sibling order', () => {
    const values = [at(1, { vtag: 'a' }), at(1, { vtag: 'b' }), at(1, { vtag: 'c' })]
    const pick = (list: ObjectValue[]) => enforceAllowMult({ vclock: [], values: list }, false)
    expect(pick(values).values).toEqual(pick(values.toReversed()).values)
  })
})

/**
 * Random histories on three vnodes: writes with a context read from any vnode, blind writes, and merges. `play`
 * collects every intermediate object.
 */
const histories = fc.array(
  fc.record({
    kind: fc.constantFrom('write', 'blind', 'merge'),
    from: fc.nat(2),
    to: fc.nat(2),
  }),
  { minLength: 1, maxLength: 14 },
)
function play(steps: readonly { kind: string; from: number; to: number }[]): {
  all: RiakObject[]
  last: (RiakObject | undefined)[]
  acked: RiakObject[]
} {
  const last: (RiakObject | undefined)[] = [undefined, undefined, undefined]
  const all: RiakObject[] = []
  const acked: RiakObject[] = []
  for (const [n, { kind, from, to }] of steps.entries()) {
    const source = last[from]
    if (kind === 'merge' && source === undefined) continue
    const next =
      kind === 'merge' && source !== undefined
        ? replicaPut(last[to], source, dvv)
        : put(last[to], `v${n}`, kind === 'write' ? source : undefined, dvv, actor(to))
    if (kind !== 'merge') acked.push(next)
    last[to] = next
    all.push(next)
  }
  return { all, last, acked }
}

describe('object merge laws', () => {
  test('syntactic merge is idempotent, commutative and associative', async () => {
    await fc.assert(
      fc.property(histories, fc.nat(), fc.nat(), fc.nat(), (steps, i, j, k) => {
        const { all } = play(steps)
        const pick = (n: number): RiakObject | undefined => all[n % Math.max(1, all.length)]
        const [a, b, c] = [pick(i), pick(j), pick(k)]
        if (a === undefined || b === undefined || c === undefined) return
        const merge = (x: RiakObject, y: RiakObject): RiakObject => syntacticMerge(x, y, true)
        expect(equalObjects(merge(a, a), a)).toBe(true)
        expect(equalObjects(merge(a, b), merge(b, a))).toBe(true)
        expect(equalObjects(merge(merge(a, b), c), merge(a, merge(b, c)))).toBe(true)
      }),
      { numRuns: 500 },
    )
  })

  test('a merge has at least one value and descends from both inputs', async () => {
    await fc.assert(
      fc.property(histories, (steps) => {
        const { all } = play(steps)
        for (const a of all) {
          for (const b of all) {
            const merged = syntacticMerge(a, b, true)
            expect(merged.values.length).toBeGreaterThan(0)
            expect(descends(merged.vclock, mergeVclocks(a.vclock, b.vclock))).toBe(true)
          }
        }
      }),
      { numRuns: 50 },
    )
  })

  test('an acknowledged value survives unless a later write has seen it', async () => {
    await fc.assert(
      fc.property(histories, (steps) => {
        const { last, acked, all } = play(steps)
        const replicas = last.filter((object) => object !== undefined)
        if (replicas.length === 0) return
        const end = reconcile(replicas, dvv)
        for (const object of acked) {
          // Its own value is the one whose dot the put's clock ends with.
          for (const sibling of object.values) {
            const survives = end.values.some((v) => v.vtag === sibling.vtag)
            const { dot } = sibling
            const isSeen = all.some(
              (later) =>
                dot !== undefined &&
                descends(later.vclock, [dot]) &&
                !later.values.some((v) => v.vtag === sibling.vtag),
            )
            expect(survives || isSeen).toBe(true)
          }
        }
      }),
      { numRuns: 200 },
    )
  })

  test('replicas converge regardless of merge order', async () => {
    await fc.assert(
      fc.property(histories, fc.iterator(fc.nat()), (steps, random) => {
        const { last } = play(steps)
        const replicas = last.filter((object) => object !== undefined)
        const shuffled = replicas
          .map((object) => ({ object, at: Number(random.next().value) }))
          .toSorted((a, b) => a.at - b.at)
          .map(({ object }) => object)
        if (replicas.length === 0) return
        expect(equalObjects(reconcile(replicas, dvv), reconcile(shuffled, dvv))).toBe(true)
      }),
    )
  })
})
