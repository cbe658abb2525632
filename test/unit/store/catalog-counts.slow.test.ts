/** Tag and month counts with scheduled posts, and tag names. */

import { beforeAll, describe, expect, onTestFinished, test } from 'vitest'
import type { Clock } from '../../../src/common/ports.ts'
import type { MemoryRiakKv } from '../../support/memory-riak/memory-riak-kv.ts'
import type { Blog } from '../../../src/store/blog/blog.ts'
import { overrideLimits } from '../../support/limits.ts'
import { blogOn, memoryRiak } from '../../support/open-blog.ts'
import { until } from '../../support/program.ts'
import { realClock } from '../../support/real-clock.ts'

const dayMs = 86_400_000
const startMs = Date.parse('2030-03-03T08:00:00Z')

/** A clock whose wall time is set by the test. */
function manualClock(): Clock & { wallMs: number } {
  const clock = { ...realClock(), wallMs: startMs, nowMs: () => clock.wallMs }
  return clock
}

async function schedule(blog: Blog, count: number, everyMs: number, tag: string): Promise<void> {
  for (let n = 1; n <= count; n++) {
    const publishedAt = new Date(startMs + n * everyMs).toISOString()
    const summary =
      'A summary as long as people write them, so that a listing is soon cut. '.repeat(4)
    await blog.posts.create(
      { title: `Day ${n}`, body: 'x', summary, status: 'published', publishedAt, tags: [tag] },
      { by: 'ann', isOneOfMany: true },
    )
  }
  await blog.posts.flushListings()
  await blog.settle()
}

async function removeFromCatalog(riak: MemoryRiakKv, key: string, field: RegExp): Promise<void> {
  const at = { type: 'indexes', bucket: 'blog', key }
  const found = (await riak.get(at))!
  const text = new TextDecoder().decode(found.siblings[0]!.value)
  const older = text.replace(field, '')
  expect(older).not.toBe(text)
  const value = new TextEncoder().encode(older)
  const content = { value, contentType: 'application/json', indexes: [] }
  await riak.put(at, content, { context: found.context })
}

/** Rewrites the catalogs in the legacy format, without the dates of scheduled posts. */
async function writeLegacyCatalogs(riak: MemoryRiakKv): Promise<void> {
  for (const key of ['catalog/tags', 'catalog/months'])
    await removeFromCatalog(riak, key, /,"moments":\[(?:\[[^\]]*\],?)*\]/g)
}

describe('catalogs', () => {
  const daily = memoryRiak(manualClock())
  beforeAll(async () => {
    const blog = await blogOn(daily, { clock: manualClock() })
    await schedule(blog, 300, dayMs, 'daily')
    await blog.stop()
  })

  test('count each of 300 scheduled posts from its publication time', async () => {
    const clock = manualClock()
    const blog = await blogOn(daily, { clock })
    for (const [days, count] of [
      [0, 0],
      [1, 1],
      [2, 2],
      [100, 100],
      [300, 300],
    ] as const) {
      clock.wallMs = startMs + days * dayMs
      const expected = count === 0 ? [] : [{ tag: 'daily', name: 'daily', count }]
      expect(await blog.listings.tags()).toEqual(expected)
      const months = await blog.listings.months()
      expect(months.reduce((sum, month) => sum + month.count, 0)).toBe(count)
    }
    await blog.stop()
  })

  test('listing totals include only published posts when hundreds are scheduled', async () => {
    const clock = manualClock()
    const blog = await blogOn(daily, { clock })
    for (const days of [0, 1, 45, 199]) {
      clock.wallMs = startMs + days * dayMs
      const page = (number: number) =>
        blog.listings.page({ kind: 'all' }, { limit: 20, page: number })
      const first = await page(1)
      expect([days, first.total]).toEqual([days, days])
      expect(first.nextPublicationMs).toBe(startMs + (days + 1) * dayMs)
      const second = await page(2)
      expect(second.entries[0]?.title).toBe(days > 20 ? `Day ${days - 20}` : undefined)
    }
    await blog.stop()
  })

  test.each([
    [
      'server startup',
      (blog: Blog) => {
        blog.sweeper.start()
        return Promise.resolve()
      },
    ],
    [
      'a rebuild',
      async (blog: Blog) => {
        await blog.jobs.rebuild()
      },
    ],
  ])('legacy counts pass verification and are recomputed by %s', async (_by, act) => {
    const clock = manualClock()
    const riak = memoryRiak(clock)
    const before = await blogOn(riak, { clock })
    await schedule(before, 3, dayMs, 'soon')
    await before.stop()
    await writeLegacyCatalogs(riak)
    const blog = await blogOn(riak, { clock })
    expect(await blog.jobs.verify()).toEqual([])
    await act(blog)
    await until('the tag is hidden', 20_000, async () => (await blog.listings.tags()).length === 0)
    await blog.settle()
    expect(await blog.listings.months()).toEqual([])
    clock.wallMs += dayMs
    expect(await blog.listings.tags()).toEqual([{ tag: 'soon', name: 'soon', count: 1 }])
    await blog.stop()
  })
})

describe('the name of a tag whose listing has segments', () => {
  async function setUp() {
    // The directory keeps 3 posts.
    overrideLimits({ listingPosts: 1 })
    const riak = memoryRiak()
    const blog = await blogOn(riak)
    onTestFinished(() => blog.stop())
    const ids: string[] = []
    const publish = async (tags: readonly string[], isOneOfMany = false): Promise<void> => {
      for (const tag of tags) {
        const publishedAt = new Date(ids.length * dayMs).toISOString()
        const fields = { title: tag, tags: [tag], status: 'published', publishedAt } as const
        ids.push((await blog.posts.create(fields, { by: 'ann', isOneOfMany })).post.id)
      }
      await blog.posts.flushListings()
      await blog.settle()
    }
    const edit = async (index: number, input: Parameters<Blog['posts']['save']>[1]) => {
      await blog.posts.save(ids[index]!, input, { ifMatch: '*', mode: 'change', by: 'ann' })
      await blog.settle()
    }
    const readName = async () => (await blog.listings.tags())[0]?.name
    return { riak, blog, publish, edit, readName }
  }
  const lowerCase = (count: number) => Array.from({ length: count }, () => 'javascript')

  test.each([
    ['saved', false],
    ['imported', true],
  ])('stays when newer posts are %s in lower case', async (_how, isImport) => {
    const { blog, publish, readName } = await setUp()
    await publish(['JavaScript', ...lowerCase(5)], isImport)
    expect(await readName()).toBe('JavaScript')
    await blog.sweeper.sweepOnce(0)
    expect(await blog.jobs.rebuild()).toMatchObject({ written: 0 })
    expect(await readName()).toBe('JavaScript')
  })

  test('follows edits of older posts', async () => {
    const { publish, edit, readName } = await setUp()
    await publish(['JavaScript', ...lowerCase(5)])
    await edit(1, { tags: ['JAVASCRIPT'] })
    expect(await readName()).toBe('JAVASCRIPT')
    await edit(1, { status: 'draft' })
    expect(await readName()).toBe('JavaScript')
    await edit(0, { status: 'deleted' })
    expect(await readName()).toBe('javascript')
  })

  test('ignores posts beyond the newest `segmentBytesMax` of entries', async () => {
    const { blog, publish, readName } = await setUp()
    overrideLimits({ segmentBytesMax: 2_048 })
    await publish(['JavaScript', ...lowerCase(4)], true)
    expect(await readName()).toBe('JavaScript')
    await publish(lowerCase(3))
    await blog.sweeper.sweepOnce(0)
    expect(await readName()).toBe('javascript')
  })

  test.each([
    ['a sweep', (blog: Blog) => blog.sweeper.sweepOnce(0)],
    ['a rebuild', (blog: Blog) => blog.jobs.rebuild()],
  ])(
    'passes verification if an earlier release lost it, and is restored by %s',
    async (_by, act) => {
      const { riak, blog, publish, readName } = await setUp()
      await publish(['JavaScript', ...lowerCase(5)], true)
      await removeFromCatalog(riak, 'catalog/tags', /,"name":"JavaScript"/)
      expect(await blog.jobs.verify()).toEqual([])
      await act(blog)
      await blog.settle()
      expect(await readName()).toBe('JavaScript')
    },
  )
})
