import { appendFileSync, readdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import * as fc from 'fast-check'
import { beforeEach, describe, expect, test, vi } from 'vitest'

import { mergeDays, type DayValue } from '../../../buckets/views/bucket.ts'
import { OperationError } from '../../../src/common/errors.ts'
import { fileJournals } from '../../../src/common/adapters/journals.ts'
import type { Blog } from '../../../src/store/blog/blog.ts'
import { mergeLaws } from '../../support/laws.ts'
import { blogOn, memoryRiak } from '../../support/open-blog.ts'
import { freshFolder } from '../../support/program.ts'
import { fakeClock, type FakeClock } from '../../support/fake-clock.ts'
import type { MemoryRiakKv } from '../../support/memory-riak/memory-riak-kv.ts'

describe('daily view tallies', () => {
  const ranking = fc.array(fc.tuple(fc.constantFrom('a', 'b'), fc.nat(3)), { maxLength: 2 })
  const tally = fc.record({
    id: fc.constantFrom('1', '2', '3'),
    total: fc.nat(3),
    posts: ranking,
    referrers: ranking,
  })
  mergeLaws(
    mergeDays,
    fc.array(tally, { maxLength: 4 }).map((tallies): DayValue => ({ schema: 1, tallies })),
  )
})

const eventually = <T>(getValue: () => T) => expect.poll(() => getValue(), { timeout: 30_000 })

let clock: FakeClock
let riak: MemoryRiakKv
/** `rejected`: nothing is stored. `unacknowledged`: the put is stored but times out. */
let putOutcome: 'acknowledged' | 'rejected' | 'unacknowledged'
let puts: number
let largestPut: number
beforeEach(() => {
  clock = fakeClock()
  putOutcome = 'acknowledged'
  puts = 0
  largestPut = 0
  riak = memoryRiak()
  riak.hooks.put = async (next, _at, content) => {
    puts += 1
    largestPut = Math.max(largestPut, content.value.length)
    const stored = putOutcome === 'rejected' ? undefined : await next()
    if (putOutcome === 'acknowledged') return stored
    throw new OperationError('BLOG_TIMEOUT', 'no answer', 'indefinite')
  }
})

const server = (): Promise<Blog> => blogOn(riak, { clock })
const stored = async (days = 1, zone = 'UTC') => (await server()).views.report(zone, days)
const totals = async (days = 1, zone = 'UTC') =>
  (await stored(days, zone)).days.map(({ views }) => views)

function countViews(blog: Blog, times: number, postId?: string, referrer?: string): void {
  for (let view = 0; view < times; view++) blog.views.count('UTC', postId, referrer)
}

test('views from two servers are summed within ten seconds, and idle servers write nothing', async () => {
  const [one, other] = [await server(), await server()]
  countViews(one, 3, 'boats', 'a.example')
  countViews(other, 2, 'boats', 'b.example')
  countViews(other, 1, 'tea')
  clock.advance(10_000)
  await eventually(totals).toEqual([6])
  expect(await stored()).toMatchObject({
    posts: [
      ['boats', 5],
      ['tea', 1],
    ],
    referrers: [
      ['a.example', 3],
      ['b.example', 2],
    ],
  })
  const before = puts
  clock.advance(60_000)
  expect(puts).toBe(before)
})

test.each(['rejected', 'unacknowledged'] as const)(
  'a put that is %s neither loses nor duplicates views',
  async (failure) => {
    const blog = await server()
    putOutcome = failure
    countViews(blog, 5)
    clock.advance(10_000)
    await eventually(() => puts).toBe(3)
    putOutcome = 'acknowledged'
    const putsAfterRetry = () => {
      clock.advance(10_000)
      return puts
    }
    await eventually(putsAfterRetry).toBeGreaterThan(3)
    await eventually(totals).toEqual([5])
    countViews(blog, 2)
    await blog.stop()
    expect(await totals()).toEqual([7])
  },
)

describe('the view journal', () => {
  const log = { write: vi.fn() }
  let folder: string
  beforeEach(() => {
    const { path, remove } = freshFolder('views')
    folder = path
    return remove
  })
  /** Each server has a separate clock. Not advancing it simulates a crash. */
  async function openWithJournal(path: string): Promise<{ blog: Blog; own: FakeClock }> {
    const own = fakeClock()
    const blog = await blogOn(riak, { clock: own })
    blog.views.useJournals(fileJournals(path, log))
    return { blog, own }
  }

  test('recovers each view exactly once after a crash', async () => {
    const first = await openWithJournal(folder)
    countViews(first.blog, 3, 'boats', 'a.example')
    first.own.advance(10_000)
    await eventually(() => readdirSync(folder)).toEqual([])
    countViews(first.blog, 2, 'tea')
    countViews(first.blog, 1, undefined, 'b.example')
    appendFileSync(join(folder, readdirSync(folder)[0]!), 'half a li')
    writeFileSync(join(folder, 'empty'), '')
    putOutcome = 'unacknowledged'
    const second = await openWithJournal(folder)
    countViews(second.blog, 1, 'tea')
    await second.blog.stop()
    putOutcome = 'acknowledged'
    await (await openWithJournal(folder)).blog.stop()
    expect(await stored()).toMatchObject({
      days: [{ views: 7 }],
      posts: [
        ['boats', 3],
        ['tea', 3],
      ],
      referrers: [
        ['a.example', 3],
        ['b.example', 1],
      ],
    })
    expect(readdirSync(folder)).toEqual([])
  })

  test('loses at most the last 10 ms of views under load', async () => {
    const { blog, own } = await openWithJournal(folder)
    countViews(blog, 5_000)
    own.advance(10)
    await (await openWithJournal(folder)).blog.stop()
    expect(await totals()).toEqual([5_000])
  })

  test('logs a disk failure once while counting continues', async () => {
    const file = join(folder, 'file')
    writeFileSync(file, '')
    const { blog } = await openWithJournal(file)
    countViews(blog, 3)
    await blog.stop()
    expect([await totals(), log.write.mock.calls.length]).toEqual([[3], 1])
  })
})

test('each site has its own views', async () => {
  const garden = await blogOn(riak, { clock, site: 'garden' })
  countViews(garden, 2)
  await garden.stop()
  const reopened = await blogOn(riak, { clock, site: 'garden' })
  expect((await reopened.views.report('UTC', 1)).days).toMatchObject([{ views: 2 }])
  expect(await totals()).toEqual([0])
})

test('counted views are discarded if counting is disabled', async () => {
  const blog = await server()
  countViews(blog, 3)
  await (await server()).changeSettings({ views: 'off' }, 'ana')
  await blog.stop()
  expect(await totals()).toEqual([0])
})

test('views are grouped by day in the site time zone, including across midnight', async () => {
  const blog = await server()
  // Midnight in Tokyo is 15:00 UTC.
  clock.advance(2 * 86_400_000 + 15 * 3_600_000 - (clock.nowMs() % 86_400_000) - 1)
  blog.views.count('Asia/Tokyo')
  clock.advance(1)
  blog.views.count('Asia/Tokyo')
  blog.views.count('Asia/Tokyo')
  await blog.stop()
  expect(await totals(3, 'Asia/Tokyo')).toEqual([0, 1, 2])
})

test('fake referrers neither evict real ones nor grow a day without bound across restarts', async () => {
  for (let start = 0; start < 40; start++) {
    const blog = await server()
    for (let spam = 0; spam < 1_000; spam++) {
      countViews(blog, 1, undefined, `${'x'.repeat(80)}${spam}.example`)
      if (spam > 500 && spam % 100 === 0) countViews(blog, 2, undefined, 'real.example')
    }
    await blog.stop()
  }
  expect(await totals()).toEqual([40 * 1_008])
  expect((await stored()).referrers[0]?.[0]).toBe('real.example')
  expect(largestPut).toBeLessThan(280_000)
})
