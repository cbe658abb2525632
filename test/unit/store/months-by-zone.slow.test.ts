/** Month listings follow the site's time zone, although they are stored by UTC. */

import * as fc from 'fast-check'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import type { Clock } from '../../../src/common/ports.ts'
import { monthIn } from '../../../src/common/time/time-zone.ts'
import type { MemoryRiakKv } from '../../support/memory-riak/memory-riak-kv.ts'
import type { Blog } from '../../../src/store/blog/blog.ts'
import { requests } from '../../support/filled-blog.ts'
import { blogOn, memoryRiak } from '../../support/open-blog.ts'
import { realClock } from '../../support/real-clock.ts'
import { rounds } from '../../support/rounds.ts'

const wall = { nowMs: 0 }
const clock: Clock = { ...realClock(), nowMs: () => wall.nowMs }
const zones = [
  'UTC',
  'Asia/Tokyo',
  'America/New_York',
  'Pacific/Kiritimati',
  'Etc/GMT+12',
  'Asia/Kathmandu',
]
const beganMs = Date.parse('2029-10-30T00:07:00Z')
/** Dense enough to split months into segments and put posts on both sides of every boundary. */
const everyMs = 97 * 60_000
const count = 700
/** The number of posts already published when they are written. The rest are scheduled. */
const initiallyPublished = 580
const writtenMs = beganMs + initiallyPublished * everyMs
const times = Array.from({ length: count }, (_, n) => beganMs + n * everyMs)

let riak: MemoryRiakKv
let blog: Blog

beforeAll(async () => {
  wall.nowMs = writtenMs
  riak = memoryRiak(clock)
  blog = await blogOn(riak, { clock })
  for (const atMs of times) {
    const publishedAt = new Date(atMs).toISOString()
    const post = { title: publishedAt, body: 'x', status: 'published', publishedAt } as const
    await blog.posts.create(post, { by: 'ann', isOneOfMany: true })
  }
  await blog.posts.flushListings()
  await blog.settle()
}, 120_000)
afterAll(() => blog.stop())

describe('months in a time zone', () => {
  test('count and paginate exactly the published posts of each local month', async () => {
    const cases = fc.record({
      timeZone: fc.constantFrom(...zones),
      nowMs: fc.integer({ min: writtenMs, max: beganMs + (count + 5) * everyMs }),
      page: fc.integer({ min: 1, max: 12 }),
    })
    await fc.assert(
      fc.property(cases, async ({ timeZone, nowMs, page }) => {
        wall.nowMs = nowMs
        const expected = new Map<string, string[]>()
        for (const atMs of times.filter((each) => each <= nowMs)) {
          const month = monthIn(timeZone, atMs)
          expected.set(month, [new Date(atMs).toISOString(), ...(expected.get(month) ?? [])])
        }
        const months = await blog.listings.months(timeZone)
        expect(months).toEqual(
          [...expected].map(([month, posts]) => ({ month, count: posts.length })).reverse(),
        )
        for (const { month } of months) {
          const name = { kind: 'month', month, timeZone } as const
          const found = await blog.listings.page(name, { limit: 40, page })
          const posts = expected.get(month) ?? []
          expect(found.total).toBe(posts.length)
          expect(found.entries.map(({ title }) => title)).toEqual(
            posts.slice((page - 1) * 40, page * 40),
          )
          expect(found.next === null).toBe(page * 40 >= posts.length)
        }
      }),
      { numRuns: rounds(20, 40) },
    )
  }, 120_000)

  test('cost a constant number of reads, including two for the boundary segments', async () => {
    wall.nowMs = beganMs + count * everyMs
    for (const page of [1, 2, 9]) {
      const name = { kind: 'month', month: '2029-11', timeZone: 'Asia/Tokyo' } as const
      const cost = await requests(riak, () => blog.listings.page(name, { limit: 30, page }))
      expect(cost).toBeLessThanOrEqual(6)
    }
    expect(await requests(riak, () => blog.listings.months('Asia/Tokyo'))).toBe(1)
  })
})
