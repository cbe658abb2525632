import { describe, expect, test } from 'vitest'

import {
  scanStore,
  checkObjectsMax,
  type TypeFacts,
} from '../../../../../src/cli/commands/checks/scan-store.ts'
import { OperationError } from '../../../../../src/common/errors.ts'
import { limits } from '../../../../../src/common/limits.ts'
import { seededRandom } from '../../../../../src/testing/simulator/world/seeded-random.ts'
import type { MemoryRiakKv } from '../../../../support/memory-riak/memory-riak-kv.ts'
import type { RiakKv } from '../../../../../src/riak/riak-kv.ts'
import { interceptRiak } from '../../../../support/intercept-riak.ts'
import { blogOn, memoryRiak } from '../../../../support/open-blog.ts'
import { fillRichBlog } from '../../../../support/rich-blog.ts'
import { fakeClock } from '../../../../support/fake-clock.ts'
import { overrideLimits } from '../../../../support/limits.ts'

const content = { value: Buffer.from('{}'), contentType: 'application/json' }
const formatKey = (at: number): string => `k${String(at).padStart(5, '0')}`

async function seedStore(count: number, type = 'posts'): Promise<MemoryRiakKv> {
  const riak = memoryRiak()
  for (let at = 0; at < count; at++) {
    await riak.put({ type, bucket: 'blog', key: formatKey(at) }, content)
  }
  return riak
}

async function scanType(
  riak: RiakKv,
  isFullScan = false,
  clock = fakeClock(),
  bucketType = 'posts',
): Promise<TypeFacts | undefined> {
  const facts = await scanStore({
    riak,
    site: 'blog',
    clock,
    random: seededRandom(3),
    isFullScan,
  })
  return facts.find(({ type }) => type === bucketType)
}

describe('scanStore', () => {
  test('checks every mutable object and finds the one with many siblings', async () => {
    const riak = await seedStore(600)
    const crowded = { type: 'posts', bucket: 'blog', key: formatKey(300) }
    for (let more = 1; more < 50; more++) await riak.put(crowded, content)
    const result = await scanType(riak)
    expect(result).toMatchObject({ keys: 600, checked: 600, isComplete: true })
    expect(result?.siblings).toEqual([{ key: formatKey(300), count: 50 }])
  })

  test('samples 500 immutable objects, including the newest, after the mutable ones', async () => {
    const read: string[] = []
    const riak = await seedStore(600, 'revisions')
    await riak.put({ type: 'posts', bucket: 'blog', key: 'a post' }, content)
    const large = interceptRiak(riak, { beforeGet: ({ key }) => void read.push(key) })
    const result = await scanType(large, false, fakeClock(), 'revisions')
    expect(result).toMatchObject({ keys: 600, checked: checkObjectsMax, isComplete: true })
    const newest = Array.from({ length: checkObjectsMax / 2 }, (_, at) => formatKey(599 - at))
    expect(read).toEqual(expect.arrayContaining(newest))
    expect(read[0]).toBe('a post')
    expect(new Set(read).size).toBe(checkObjectsMax + 1)
  })

  test('parses every kind of value that a blog stores', async () => {
    const riak = memoryRiak()
    const blog = await blogOn(riak)
    await fillRichBlog(blog)
    await blog.stop()
    const clock = fakeClock()
    const facts = await scanStore({
      riak,
      site: 'blog',
      clock,
      random: seededRandom(3),
      isFullScan: true,
    })
    expect(
      facts.flatMap(({ type, unreadable }) => unreadable.map((each) => ({ type, ...each }))),
    ).toEqual([])
  })

  test('reports a subscriber whose fields are corrupt', async () => {
    const riak = memoryRiak()
    const key = `subscribers/${'a'.repeat(64)}`
    const value = Buffer.from('{"schema":1,"email":42}')
    await riak.put({ type: 'sites', bucket: 'blog', key }, { ...content, value })
    const result = await scanType(riak, true, fakeClock(), 'sites')
    expect(result?.unreadable).toEqual([
      { key, reason: expect.stringContaining('email') as string },
    ])
  })

  test('checks every object with --all', async () => {
    expect(await scanType(await seedStore(600), true)).toMatchObject({ keys: 600, checked: 600 })
  })

  test('sorts objects by sibling count and reports tombstones and unreadable values', async () => {
    const riak = await seedStore(3)
    const at = (key: string) => ({ type: 'posts', bucket: 'blog', key })
    for (let more = 1; more < 4; more++) await riak.put(at(formatKey(0)), content)
    for (let more = 1; more < 30; more++) await riak.put(at(formatKey(1)), content)
    const found = await riak.get(at(formatKey(2)))
    // A delete concurrent with a put leaves a tombstone sibling.
    await riak.put(at(formatKey(2)), content)
    await riak.delete(at(formatKey(2)), { context: found!.context })
    const result = await scanType(riak)
    expect(result?.siblings).toEqual([
      { key: formatKey(1), count: 30 },
      { key: formatKey(0), count: 4 },
      { key: formatKey(2), count: 2 },
    ])
    expect(result?.tombstones).toEqual([formatKey(2)])
    // The values of an object with many siblings are not parsed.
    expect(result?.unreadable.map(({ key }) => key)).toEqual([formatKey(0), formatKey(2)])
  })

  test('stops at the time limit and reports how many objects it checked', async () => {
    const clock = fakeClock()
    let gets = 0
    const slow = interceptRiak(await seedStore(100), {
      beforeGet: () => {
        gets++
        clock.advance(limits.checkScanMs / 20)
      },
    })
    const result = await scanType(slow, false, clock)
    expect(result?.checked).toBeLessThan(40)
    expect(gets).toBeLessThan(60)
  })

  test('still checks some objects when listing keys is slow', async () => {
    const clock = fakeClock()
    overrideLimits({ sweepPageKeys: 10 })
    const riak = await seedStore(60)
    const slow = interceptRiak(riak, { beforeQuery: () => clock.advance(limits.checkScanMs / 16) })
    const result = await scanType(slow, false, clock)
    expect(result?.isComplete).toBe(false)
    expect(result?.checked).toBeGreaterThan(0)
  })

  test('records a node failure instead of throwing', async () => {
    const failing = interceptRiak(await seedStore(5), {
      beforeGet: () => {
        throw new OperationError('BLOG_TIMEOUT', 'no answer')
      },
    })
    expect(await scanType(failing)).toMatchObject({ checked: 0, failure: 'no answer' })
  })
})
