import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import type { Term } from '../../../../src/embedded/terms/external-term.ts'
import {
  type RowStream,
  type JobContext,
  MemoryBudget,
  type ReduceFunction,
  TurnQueue,
  TimeSlicer,
} from '../../../../src/embedded/mapreduce/flow.ts'
import { reduceBatchSize, runReduce } from '../../../../src/embedded/mapreduce/reduce-phase.ts'
import { jsonToTerm } from '../../../../src/embedded/mapreduce/rows.ts'
import { builtInReduces } from '../../../../src/embedded/mapreduce/built-ins.ts'
import { compareTerms } from '../../../../src/embedded/mapreduce/term-order.ts'
import { fakeClock } from '../../../support/fake-clock.ts'
import type { JsonValue } from '../../../../src/common/encoding/json.ts'

function makeContext(): JobContext {
  const clock = fakeClock()
  return {
    deps: {} as JobContext['deps'],
    timeSlicer: new TimeSlicer(new TurnQueue(clock)),
    memory: new MemoryBudget({ bytes: 0 }),
    remainingMs: () => 1_000,
    keep: () => Promise.resolve(),
  }
}

async function* streamBatches(batches: readonly (readonly JsonValue[])[]): RowStream {
  for (const list of batches) yield { kind: 'values', list }
}

/** Runs one reduce phase; @returns its rows, and the lists it was called with. */
async function reduce(
  batches: readonly (readonly JsonValue[])[],
  call: ReduceFunction,
  arg?: JsonValue,
): Promise<{
  readonly rows: readonly unknown[]
  readonly calls: readonly (readonly JsonValue[])[]
}> {
  const calls: (readonly JsonValue[])[] = []
  const counted: ReduceFunction = (values, input) => {
    calls.push([...values])
    return call(values, input)
  }
  const term: Term = arg === undefined ? { atom: 'none' } : jsonToTerm(arg)
  const phase = {
    kind: 'reduce',
    call: { kind: 'registered', call: counted },
    arg: term,
    isKept: false,
  } as const
  const rows: unknown[] = []
  for await (const batch of runReduce(makeContext(), 0, phase, streamBatches(batches))) {
    rows.push(...batch.list)
  }
  return { rows, calls }
}

const sum: ReduceFunction = (values) => [
  (values as number[]).reduce((all, value) => all + value, 0),
]
const numbers = (count: number): number[] => Array.from({ length: count }, (_, at) => at + 1)

describe('a reduce phase', () => {
  test('is called with twenty inputs, then with its own output and the next twenty', async () => {
    const { rows, calls } = await reduce([numbers(45)], sum)
    expect(calls.map(({ length }) => length)).toEqual([20, 21, 6])
    expect(calls[1]![0]).toBe(210)
    expect(rows).toEqual([1_035])
  })

  test('is not called again if the last batch was full (40 inputs)', async () => {
    const { calls } = await reduce([numbers(40)], sum)
    expect(calls.map(({ length }) => length)).toEqual([20, 21])
  })

  test('is called once with an empty list if there are no inputs', async () => {
    const { rows, calls } = await reduce([], sum)
    expect(calls).toEqual([[]])
    expect(rows).toEqual([0])
  })

  test('is called once with all inputs (reduce_phase_only_1)', async () => {
    const { calls } = await reduce([numbers(30), numbers(70)], sum, { reduce_phase_only_1: true })
    expect(calls.map(({ length }) => length)).toEqual([100])
  })

  test('honours reduce_phase_batch_size', async () => {
    const { calls } = await reduce([numbers(7)], sum, { reduce_phase_batch_size: 3 })
    expect(calls.map(({ length }) => length)).toEqual([3, 4, 2])
  })

  test.each<[string, JsonValue, number]>([
    ['defaults to 20', {}, 20],
    ['an explicit size is used', { reduce_phase_batch_size: 5 }, 5],
    [
      'reduce_phase_only_1 overrides the size',
      { reduce_phase_batch_size: 5, reduce_phase_only_1: true },
      Infinity,
    ],
    ['a string means unlimited', { reduce_phase_batch_size: 'x' }, Infinity],
    ['a non-boolean reduce_phase_only_1 is ignored', { reduce_phase_only_1: 'yes' }, 20],
    ['a non-object argument is ignored', 'abc', 20],
  ])('batch size: %s', (_name, arg, expected) => {
    expect(reduceBatchSize(jsonToTerm(arg))).toBe(expected)
  })

  test('produces the same sum for any batching of the inputs', async () => {
    const batches = fc.array(fc.array(fc.integer({ min: -1_000, max: 1_000 }), { maxLength: 30 }), {
      maxLength: 6,
    })
    await fc.assert(
      fc.property(batches, fc.integer({ min: 1, max: 50 }), async (input, size) => {
        const { rows } = await reduce(input, sum, { reduce_phase_batch_size: size })
        expect(rows).toEqual([input.flat().reduce((all, value) => all + value, 0)])
      }),
      { numRuns: 60 },
    )
  })

  test('receives every input exactly once', async () => {
    const lists = fc.array(fc.array(fc.nat(), { maxLength: 40 }), { maxLength: 5 })
    await fc.assert(
      fc.property(lists, async (input) => {
        const { rows } = await reduce(input, (values) => values)
        expect(rows).toEqual(input.flat())
      }),
      { numRuns: 60 },
    )
  })

  test('releases its reserved memory when it ends', async () => {
    const total = { bytes: 0 }
    const context = { ...makeContext(), memory: new MemoryBudget(total) }
    const call: ReduceFunction = (values) => {
      expect(total.bytes).toBeGreaterThan(0)
      return values
    }
    const phase = {
      kind: 'reduce',
      call: { kind: 'registered', call },
      arg: { atom: 'none' },
      isKept: false,
    } as const
    for await (const { list } of runReduce(context, 0, phase, streamBatches([numbers(50)]))) {
      expect(list).toHaveLength(50)
    }
    expect(total.bytes).toBe(0)
  })
})

describe('the functions of riak_kv_mapreduce on long lists', () => {
  const clock = fakeClock()
  const turns = new TimeSlicer(new TurnQueue(clock))

  test('reduce_sort sorts thousands of values', async () => {
    const list = Array.from({ length: 12_345 }, (_, at) => (at * 7_919) % 12_345)
    const sorted = await builtInReduces.get('reduce_sort')!(list, turns)
    expect(sorted).toEqual(list.toSorted((a, b) => a - b))
  })

  test('reduce_set_union removes duplicates', async () => {
    const list = Array.from({ length: 5_000 }, (_, at) => Buffer.from(`k${at % 70}`))
    const set = await builtInReduces.get('reduce_set_union')!(list, turns)
    expect(set).toHaveLength(70)
  })

  test('reduce_plist_sum sums values by key', async () => {
    const list = [
      ['a', 1],
      ['b', 2],
      ['a', 3],
    ].map(([name, value]): Term => ({
      tuple: [Buffer.from(String(name)), Number(value)],
    }))
    const sums = await builtInReduces.get('reduce_plist_sum')!(list, turns)
    expect(sums).toEqual([{ tuple: [Buffer.from('a'), 4] }, { tuple: [Buffer.from('b'), 2] }])
  })
})

describe("Erlang's order of terms", () => {
  test('sorts numbers, atoms, tuples, lists and binaries in that order', () => {
    const terms: readonly Term[] = [
      1,
      { float: 1.5 },
      2n ** 70n,
      { atom: 'a' },
      { tuple: [1] },
      { tuple: [1, 0] },
      [],
      [1],
      [1, 2],
      Buffer.from('a'),
      Buffer.from('ab'),
    ]
    for (const [at, a] of terms.entries()) {
      for (const [other, b] of terms.entries()) {
        expect(Math.sign(compareTerms(a, b))).toBe(Math.sign(at - other))
      }
    }
  })
})
