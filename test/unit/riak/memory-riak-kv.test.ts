import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { OperationError } from '../../../src/common/errors.ts'
import { seededRandom } from '../../../src/testing/simulator/world/seeded-random.ts'
import { MemoryRiakKv, type MemoryRiakOptions } from '../../support/memory-riak/memory-riak-kv.ts'
import type { Content, Fetched } from '../../../src/riak/riak-kv.ts'
import { fakeClock, type FakeClock } from '../../support/fake-clock.ts'
import { memoryRiak } from '../../support/open-blog.ts'

const at = { type: 'posts', bucket: 'blog', key: 'k' }

function open(options: Partial<MemoryRiakOptions> = {}): { kv: MemoryRiakKv; clock: FakeClock } {
  const clock = fakeClock()
  return { kv: new MemoryRiakKv({ clock, random: seededRandom(1), ...options }), clock }
}

function text(value: string): Content {
  return { value: new TextEncoder().encode(value), contentType: 'text/plain' }
}

function values(found: Fetched | undefined): string[] {
  return (found?.siblings ?? []).map((s) => new TextDecoder().decode(s.value)).sort()
}

describe('MemoryRiakKv causality', () => {
  test('siblings are the writes that no later write had seen (any order of readers and writers)', async () => {
    const step = fc.record({ writer: fc.nat(2), isRead: fc.boolean() })
    await fc.assert(
      fc.property(fc.array(step, { maxLength: 25 }), async (steps) => {
        const { kv } = open()
        const contexts = new Map<number, Fetched['context']>()
        const known = new Map<number, Set<string>>()
        let model = new Set<string>()
        let serial = 0
        for (const { writer, isRead } of steps) {
          if (isRead) {
            const found = await kv.get(at)
            if (found === undefined) continue
            contexts.set(writer, found.context)
            known.set(writer, new Set(values(found)))
            continue
          }
          const context = contexts.get(writer)
          const value = `v${serial++}`
          await kv.put(at, text(value), context === undefined ? {} : { context })
          const seen = known.get(writer) ?? new Set()
          model = new Set([...[...model].filter((v) => !seen.has(v)), value])
        }
        expect(values(await kv.get(at))).toEqual([...model].sort())
      }),
    )
  })

  test('a context from before a reaped tombstone does not cover later writes', async () => {
    const { kv } = open({ reaps: true })
    await kv.put(at, text('old'))
    const old = await kv.get(at)
    await kv.delete(at)
    expect(await kv.get(at)).toBeUndefined()
    await kv.put(at, text('new'))
    await kv.put(at, text('late'), { context: old!.context })
    expect(values(await kv.get(at))).toEqual(['late', 'new'])
  })

  test('the 101st sibling is rejected', async () => {
    const { kv } = open()
    for (let i = 0; i < 100; i++) await kv.put(at, text(`v${i}`))
    await expect(kv.put(at, text('one more'))).rejects.toMatchObject({
      code: 'BLOG_REFUSED_BY_RIAK',
    })
    expect((await kv.get(at))!.siblings).toHaveLength(100)
  })
})

describe('MemoryRiakKv fault injection', () => {
  const boom = new OperationError('BLOG_UNAVAILABLE', 'gone')

  test('failNext fails one put, which stores nothing', async () => {
    const { kv } = open()
    kv.faults.failNext('put', boom)
    await expect(kv.put(at, text('a'))).rejects.toBe(boom)
    expect(await kv.get(at)).toBeUndefined()
    await kv.put(at, text('b'))
    expect(values(await kv.get(at))).toEqual(['b'])
  })

  test('a lost response is an indefinite timeout, and the value is stored', async () => {
    const { kv } = open()
    kv.faults.inject({ call: 'put', type: 'posts' }, { kind: 'lose-answer' })
    await expect(kv.put(at, text('a'))).rejects.toMatchObject({
      code: 'BLOG_TIMEOUT',
      outcome: 'indefinite',
    })
    expect(values(await kv.get(at))).toEqual(['a'])
  })

  test('a put delayed past its deadline times out but is still stored', async () => {
    const { kv, clock } = open()
    kv.faults.inject({ call: 'put' }, { kind: 'delay', delayMs: 500 })
    const put = kv.put(at, text('a'), { timeoutMs: 100 })
    const refused = expect(put).rejects.toMatchObject({ code: 'BLOG_TIMEOUT' })
    clock.advance(100)
    await refused
    expect(await kv.get(at)).toBeUndefined()
    clock.advance(400)
    await expect.poll(async () => values(await kv.get(at))).toEqual(['a'])
  })

  test('a not-found fault hides an object until it is removed', async () => {
    const { kv } = open()
    await kv.put(at, text('a'))
    const withdraw = kv.faults.inject(
      { call: 'get', key: (key) => key === 'k', times: Infinity },
      { kind: 'not-found' },
    )
    expect(await kv.get(at)).toBeUndefined()
    expect(await kv.get(at)).toBeUndefined()
    withdraw()
    expect(values(await kv.get(at))).toEqual(['a'])
  })

  test('skip lets earlier puts succeed before the fault applies', async () => {
    const { kv } = open()
    kv.faults.inject({ call: 'put', skip: 1, times: Infinity }, { kind: 'fail', error: boom })
    await kv.put(at, text('first'))
    await expect(kv.put({ ...at, key: 'l' }, text('second'))).rejects.toBe(boom)
  })

  test('calls fail as unavailable while no node is up', async () => {
    const { kv, clock } = open()
    clock.advance(7)
    kv.setHealth(0, 3)
    await expect(kv.get(at)).rejects.toMatchObject({ code: 'BLOG_UNAVAILABLE' })
    expect(kv.health()).toEqual({ up: 0, of: 3, changedAtMs: 7 })
    kv.setHealth(3, 3)
    expect(await kv.get(at)).toBeUndefined()
  })
})

describe('MemoryRiakKv values', () => {
  test('are copied on put and get', async () => {
    const { kv } = open()
    const content = text('abc')
    await kv.put(at, content)
    content.value.fill(0)
    const first = await kv.get(at)
    first!.siblings[0]!.value.fill(0)
    expect(values(await kv.get(at))).toEqual(['abc'])
  })
})

test('replication replaces older values and keeps concurrent ones, also between copies of a store', async () => {
  const [a, b] = [memoryRiak(), memoryRiak()]
  const key = { type: 'posts', bucket: 'blog', key: 'k' }
  const overwrite = async (riak: MemoryRiakKv, value: string) => {
    const context = (await riak.get(key))?.context
    await riak.put(
      key,
      { value: Buffer.from(value), contentType: 'text/plain' },
      context && { context },
    )
  }
  const read = async (riak: MemoryRiakKv) =>
    (await riak.get(key))?.siblings.map(({ value }) => Buffer.from(value).toString())
  await overwrite(a, 'base')
  b.copyFrom(a)
  await overwrite(b, 'b')
  await overwrite(a, 'a1')
  await overwrite(a, 'a2')
  await a.exchangeWith(b)
  for (const riak of [a, b]) expect(await read(riak)).toEqual(['a2', 'b'])
  await overwrite(b, 'merged')
  expect(await a.exchangeWith(b)).toBe(1)
  for (const riak of [a, b]) expect(await read(riak)).toEqual(['merged'])
})
