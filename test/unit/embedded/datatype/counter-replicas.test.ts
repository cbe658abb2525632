/** Counters on a three-node ring with unreachable, wiped and stale replicas. */

import * as fc from 'fast-check'
import { beforeEach, describe, expect, test } from 'vitest'
import { encodeCounter } from '../../../../src/embedded/datatype/counter-codec.ts'
import {
  readCounterValue,
  mergeDataValues,
  updateDataValues,
  type CrdtSibling,
} from '../../../../src/embedded/datatype/data-values.ts'
import { counterFrom } from '../../../../src/embedded/datatype/pn-counter.ts'
import { SmallCluster, found } from '../../../support/small-cluster.ts'

let cluster: SmallCluster
beforeEach(async () => {
  cluster = await SmallCluster.open({ props: { datatype: 'counter' } })
})

const read = async (r?: number): Promise<bigint> =>
  readCounterValue(found(await cluster.get('k', r === undefined ? {} : { r })).values, 'counter')
const replicaValues = (): Promise<(bigint | undefined)[]> =>
  Promise.all(
    cluster.preflist('k').map(async (vnode) => {
      const object = await cluster.stored(vnode, 'k')
      return object && readCounterValue(object.values, 'counter')
    }),
  )
const names = (): string[] => cluster.preflist('k').map(({ node }) => node)

describe('a counter on three replicas', () => {
  test('is byte-identical on all replicas after an increment', async () => {
    await cluster.count('k', 5, { dw: 3 })
    const bytes = await Promise.all(cluster.preflist('k').map((vnode) => cluster.bytes(vnode, 'k')))
    expect(bytes[0]?.length).toBeGreaterThan(0)
    expect(bytes[1]).toEqual(bytes[0])
    expect(bytes[2]).toEqual(bytes[0])
  })

  test('sums increments from different coordinators without siblings', async () => {
    for (const [n, by] of names().entries()) await cluster.count('k', 10 ** n, { by, dw: 3 })
    expect(await replicaValues()).toEqual([111n, 111n, 111n])
    expect(found(await cluster.get('k')).values.length).toBe(1)
  })

  test('sums concurrent increments from different coordinators', async () => {
    const work = names().flatMap((by) =>
      Array.from({ length: 20 }, () => cluster.count('k', 1, { by, dw: 3 })),
    )
    await Promise.all(work)
    expect(await read(3)).toBe(60n)
    expect(found(await cluster.get('k', { r: 3 })).values.length).toBe(1)
  })

  test('accepts increments while a replica is down, and read-repairs it afterwards', async () => {
    await cluster.count('k', 5, { dw: 3 })
    const downNode = names()[2]!
    cluster.stop(downNode)
    await cluster.count('k', 2, { dw: 2 })
    await cluster.settle()
    cluster.up(downNode)
    expect(await replicaValues()).toEqual([7n, 7n, 5n])
    expect(await read(3)).toBe(7n)
    await cluster.settle()
    expect(await read(3)).toBe(7n)
    expect(await replicaValues()).toEqual([7n, 7n, 7n])
  })

  test('sums the increments from both sides of a partition without siblings', async () => {
    await cluster.count('k', 100, { dw: 3 })
    const [one, two, three] = names() as [string, string, string]
    cluster.stop(one)
    await cluster.count('k', 1, { by: two })
    cluster.up(one)
    cluster.stop(two)
    cluster.stop(three)
    await cluster.count('k', 10, { by: one })
    cluster.up(two)
    cluster.up(three)
    expect(await read(3)).toBe(111n)
    expect(found(await cluster.get('k', { r: 3 })).values.length).toBe(1)
  })

  test('neither loses nor duplicates increments after the coordinator is wiped', async () => {
    const [first] = names()
    await cluster.count('k', 5, { by: first!, dw: 3 })
    await cluster.wipe(first!)
    await cluster.count('k', 2, { by: first!, dw: 3 })
    expect(await read(3)).toBe(7n)
    await cluster.settle()
    expect(await read(3)).toBe(7n)
    expect(await replicaValues()).toEqual([7n, 7n, 7n])
  })

  test('keeps an acknowledged increment across a restart', async () => {
    await cluster.count('k', 5, { dw: 3 })
    for (const node of names()) await cluster.restart(node)
    expect(await read(3)).toBe(5n)
  })
})

describe('counter siblings', () => {
  const actor = (n: number): Uint8Array => Buffer.of(1, 1, 1, 1, 0, 0, 0, n)
  const dot = { actor: actor(9), counter: 1, timestamp: 1 }
  const sibling = (value: Uint8Array, micros: number, overrides: object = {}): CrdtSibling => ({
    value,
    dot: undefined,
    vtag: `tag${micros}`,
    lastModified: { seconds: 1, micros },
    ...overrides,
  })
  const counter = (form: 'counter' | 'old', who: number, up: number, micros = up): CrdtSibling =>
    sibling(encodeCounter(form, [{ actor: actor(who), up: BigInt(up), down: 0n }]), micros)

  test('merge into one value with the vtag of the newest', () => {
    const merged = mergeDataValues([counter('counter', 1, 5), counter('counter', 2, 7)])
    expect(merged.length).toBe(1)
    expect(readCounterValue(merged, 'counter')).toBe(12n)
    expect(merged[0]).toMatchObject({ vtag: 'tag7', contentType: 'application/riak_counter' })
  })

  test('are not merged with a dotted client value that looks like a counter', () => {
    const client = { ...counter('counter', 2, 7), dot }
    const values = [counter('counter', 1, 5), client]
    expect(mergeDataValues(values)).toEqual(values)
  })

  test('are all merged by an increment, which leaves other values unchanged', () => {
    const other = sibling(Buffer.from('E, a text'), 3)
    const updated = updateDataValues(
      [other, counter('counter', 1, 5), { ...counter('counter', 2, 7), dot }],
      actor(1),
      { form: 'counter', by: -20n },
    )
    expect(updated.length).toBe(2)
    expect(updated).toContain(other)
    expect(readCounterValue(updated, 'counter')).toBe(-8n)
  })

  test('stay separate if one is a legacy counter and the other is typed', () => {
    const values = [counter('counter', 1, 5), counter('old', 1, 7)]
    expect(mergeDataValues(values).length).toBe(2)
    expect(readCounterValue(values, 'old')).toBe(7n)
    expect(readCounterValue([], 'old')).toBe(0n)
  })

  test('merge to the same bytes in any order', async () => {
    const entries = fc.array(fc.record({ who: fc.nat(3), up: fc.nat(50), micros: fc.nat(3) }), {
      minLength: 2,
      maxLength: 6,
    })
    await fc.assert(
      fc.property(entries, (generated) => {
        const values = generated.map(({ who, up, micros }) =>
          sibling(
            encodeCounter(
              'counter',
              counterFrom([{ actor: actor(who), up: BigInt(up), down: 1n }]),
            ),
            micros,
          ),
        )
        expect(mergeDataValues(values.toReversed())).toEqual(mergeDataValues(values))
      }),
    )
  })
})
