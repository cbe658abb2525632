/** Sets, maps, HyperLogLogs and G-sets, updated concurrently on three replicas. */

import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { readCrdtResult, updateDataValues } from '../../../../src/embedded/datatype/data-values.ts'
import {
  fieldRemoval,
  fieldUpdate,
  type FieldKind,
} from '../../../../src/embedded/datatype/data-map.ts'
import { setOperation } from '../../../../src/embedded/datatype/data-set.ts'
import {
  dataTypes,
  decodeData,
  type DataForm,
  type DataStates,
} from '../../../../src/embedded/datatype/data-type.ts'
import {
  addToHyperLogLog,
  emptyHyperLogLog,
  hyperLogLogValue,
} from '../../../../src/embedded/datatype/hyperloglog.ts'
import { NotPresentError } from '../../../../src/embedded/datatype/version-vector.ts'
import { atom, integer, type Term } from '../../../../src/embedded/terms/external-term.ts'

const elements = fc.array(
  fc.constantFrom('a', 'b', 'c').map((element) => Buffer.from(element)),
  { minLength: 1, maxLength: 3 },
)
const setChanges: fc.Arbitrary<Term> = fc.array(
  fc.tuple(fc.constantFrom('add_all', 'remove_all'), elements).map((step) => setOperation(...step)),
  { minLength: 1, maxLength: 2 },
)

function fieldChange(depth: number): fc.Arbitrary<Term> {
  const change: { readonly [K in FieldKind]: fc.Arbitrary<Term> } = {
    counter: fc.bigInt({ min: -9n, max: 9n }).map(integer),
    register: fc.constantFrom('v', 'w').map((value) => Buffer.from(value)),
    flag: fc.constantFrom('enable', 'disable').map(atom),
    set: setChanges,
    map: depth === 0 ? fc.constant([]) : fc.array(fieldChange(depth - 1), { maxLength: 2 }),
  }
  return fc
    .tuple(fc.constantFrom(...(Object.keys(change) as FieldKind[])), fc.constantFrom('x', 'y'))
    .chain(([kind, name]) =>
      fc.oneof(
        fc.constant(fieldRemoval({ kind, name })),
        change[kind].map((by) => fieldUpdate({ kind, name }, by)),
      ),
    )
}

const changes = {
  set: setChanges,
  map: fc.array(fieldChange(1), { minLength: 1, maxLength: 3 }),
  gset: elements,
  hll: elements,
} satisfies Partial<Record<DataForm, fc.Arbitrary<Term>>>
type Form = keyof typeof changes

/** Generates three replica states from random updates and merges. Some updates use another replica's context. */
function histories<F extends Form>(form: F): fc.Arbitrary<readonly DataStates[F][]> {
  const { empty, merge, update } = dataTypes[form]
  const replica = fc.nat(2)
  const step = fc.record({ at: replica, from: replica, by: fc.option(changes[form], { freq: 3 }) })
  return fc.array(step, { maxLength: 14 }).map((steps) => {
    const states = [empty, empty, empty]
    for (const [n, { at, from, by }] of steps.entries()) {
      const local = states[at]!
      const remote = states[from]!
      const context = 'clock' in remote ? remote.clock : undefined
      const change = { actor: `actor${at}`, micros: n + 1, context }
      states[at] = by === null ? merge(local, remote) : update(local, by, change)
    }
    return states
  })
}

const stamp = { dot: undefined, vtag: 'tag', lastModified: { seconds: 1, micros: 0 } }

describe.each(Object.keys(changes) as Form[])('%s merge', (form) => {
  const { merge, encode } = dataTypes[form] as (typeof dataTypes)['set']
  const states = histories(form) as fc.Arbitrary<readonly DataStates['set'][]>
  /**
   * Maps are compared by their client-visible value, because their deferred removals may differ (`pairwise_equals` in
   * riak_dt).
   */
  const comparable = (state: DataStates['set']): unknown => {
    const value = encode(state)
    return form === 'map' ? readCrdtResult([{ ...stamp, value }], form) : value.toString('latin1')
  }

  test('is commutative, associative and idempotent, and its result round-trips', async () => {
    await fc.assert(
      fc.property(states, ([a, b, c]) => {
        const all = merge(merge(a!, b!), c!)
        expect(comparable(merge(a!, merge(b!, c!)))).toEqual(comparable(all))
        expect(comparable(merge(merge(c!, b!), a!))).toEqual(comparable(all))
        expect(comparable(merge(a!, a!))).toEqual(comparable(a!))
        const read = decodeData(encode(all))
        expect(read?.form).toBe(form)
        expect(encode(read?.state as DataStates['set']).equals(encode(all))).toBe(true)
      }),
      { numRuns: form === 'hll' ? 5 : 50, seed: 7 },
    )
  })
})

describe('a set', () => {
  const { empty, merge, update, encode } = dataTypes.set
  const by = (kind: 'add_all' | 'remove_all', ...names: string[]): Term => [
    setOperation(
      kind,
      names.map((name) => Buffer.from(name)),
    ),
  ]
  const readSet = (set: DataStates['set']) =>
    readCrdtResult([{ ...stamp, value: encode(set) }], 'set').value
  const both = update(empty, by('add_all', 'x', 'y'), { actor: 'a', micros: 1 })

  test('keeps an element that is added while another replica removes it', () => {
    const added = update(both, by('add_all', 'x'), { actor: 'a', micros: 2 })
    const removed = update(both, by('remove_all', 'x', 'y'), {
      actor: 'b',
      micros: 2,
      context: both.clock,
    })
    expect(readSet(removed)).toEqual([])
    expect(readSet(merge(added, removed))).toEqual(['x'])
  })

  test('defers a removal until the addition in its context arrives', () => {
    const removed = update(empty, by('remove_all', 'x'), {
      actor: 'b',
      micros: 2,
      context: both.clock,
    })
    expect(readSet(merge(removed, both))).toEqual(['y'])
  })

  test('rejects removing a missing element without a context', () => {
    const removal = (): unknown => update(both, by('remove_all', 'zzz'), { actor: 'a', micros: 2 })
    expect(removal).toThrow(new NotPresentError(Buffer.from('zzz')))
    expect(removal).toThrow('{precondition,{not_present,<<"zzz">>}}')
  })
})

test('a map field that is concurrently updated and removed keeps only the update', () => {
  const { empty, merge, update, encode } = dataTypes.map
  const adding = (element: string): Term => [
    fieldUpdate({ kind: 'set', name: 'tags' }, [setOperation('add_all', [Buffer.from(element)])]),
  ]
  const first = update(empty, adding('old'), { actor: 'a', micros: 1 })
  const updated = update(first, adding('new'), { actor: 'a', micros: 2 })
  const removal = [fieldRemoval({ kind: 'set', name: 'tags' })]
  const removed = update(first, removal, { actor: 'b', micros: 2, context: first.clock })
  const value = encode(merge(removed, updated))
  expect(readCrdtResult([{ ...stamp, value }], 'map').value).toEqual([
    { kind: 'set', name: 'tags', value: ['new'] },
  ])
})

test('a HyperLogLog matches Riak exactly at low cardinalities, and within 1% at high ones', () => {
  const estimate = (count: number, precision?: number): number => {
    const added = Array.from({ length: count }, (_, n) => Buffer.from(`e${n + 1}`))
    return hyperLogLogValue(addToHyperLogLog(emptyHyperLogLog(precision), added))
  }
  expect([1, 300, 5_000, 11_000].map((count) => estimate(count))).toEqual([1, 301, 5_008, 11_148])
  expect(estimate(100, 10)).toBe(103)
  expect(Math.abs(estimate(50_000) - 49_877)).toBeLessThan(500)
})

test('decodeData never throws on corrupt input', async () => {
  const inner = [fieldUpdate({ kind: 'counter', name: 'n' }, 5)]
  const fields = [fieldUpdate({ kind: 'map', name: 'm' }, inner)]
  const change = { actor: 'actor', micros: 1 }
  const encodings = [
    dataTypes.map.encode(dataTypes.map.update(dataTypes.map.empty, fields, change)),
    dataTypes.hll.encode(addToHyperLogLog(emptyHyperLogLog(4), [Buffer.from('x')])),
  ]
  await fc.assert(
    fc.property(
      fc.constantFrom(...encodings),
      fc.nat(),
      fc.nat(255),
      fc.boolean(),
      (encoded, at, byte, truncate) => {
        const offset = at % encoded.length
        const changed = Buffer.from(truncate ? encoded.subarray(0, offset) : encoded)
        if (!truncate) changed[offset] = byte
        const form = decodeData(changed)?.form
        expect([undefined, 'map', 'hll']).toContain(form)
      },
    ),
    { numRuns: 300 },
  )
})

test('updateDataValues leaves other data types and plain siblings unchanged', () => {
  const plain = { ...stamp, value: Buffer.from('E, a text'), dot: 1 }
  const set = { ...stamp, value: dataTypes.set.encode(dataTypes.set.empty) }
  const gset = { ...stamp, value: dataTypes.gset.encode(new Set(['a'])) }
  const by = [Buffer.from('b')]
  const values = updateDataValues([plain, set, gset], Buffer.from('actor'), { form: 'gset', by })
  expect(values).toHaveLength(3)
  expect(values).toContain(plain)
  expect(readCrdtResult(values, 'gset').value).toEqual(['a', 'b'])
  expect(readCrdtResult(values, 'set').value).toEqual([])
})
