import { expect, test } from 'vitest'

import type { Entry, Listing } from '../../../buckets/listings/listing-schema.ts'
import { segmentKey, sortKey } from '../../../buckets/listings/listing.ts'
import { unindexedKeys } from '../../../src/riak/index-pages.ts'
import type { RiakKv } from '../../../src/riak/riak-kv.ts'
import type { Blog } from '../../../src/store/blog/blog.ts'
import { recheckDelayMs } from '../../../src/store/maintenance/index-verify.ts'
import { useIndexRanges } from '../../support/index-ranges.ts'
import { interceptRiak } from '../../support/intercept-riak.ts'
import { overrideLimits } from '../../support/limits.ts'
import { blogOn, memoryRiak } from '../../support/open-blog.ts'
import { patientClock } from '../../support/patient-clock.ts'

useIndexRanges(4)

async function setUp(postCount: number) {
  const riak = memoryRiak()
  const clock = patientClock()
  const after: typeof clock.after = (ms, task) => clock.after(ms === recheckDelayMs ? 0 : ms, task)
  const reads: string[] = []
  const watched = interceptRiak(riak, {
    beforeGet: (at) => void reads.push(`${at.type}/${at.key}`),
  })
  const blog = await blogOn(watched, { clock: { ...clock, after } })
  const created = await Promise.all(
    Array.from({ length: postCount }, (_, n) => {
      const publishedAt = new Date(Date.UTC(2015, 0, 5, 0, n)).toISOString()
      const fields = { title: `Post ${n}`, summary: 'x'.repeat(250), publishedAt }
      return blog.posts.create({ ...fields, status: 'published' }, { by: 'ann' })
    }),
  )
  await blog.settle()
  return { riak, blog, reads, ids: created.map(({ post }) => post.id) }
}

type Entries = readonly Entry<unknown>[]

/** @returns the previous value. */
async function editEntries(
  riak: RiakKv,
  type: string,
  key: string,
  edit: (entries: Entries) => Entries,
) {
  const at = { type, bucket: 'blog', key }
  const { siblings, context } = (await riak.get(at))!
  const listing = JSON.parse(Buffer.from(siblings[0]!.value).toString()) as Listing<unknown>
  const value = Buffer.from(JSON.stringify({ ...listing, entries: edit(listing.entries) }))
  await riak.put(at, { ...siblings[0]!, value }, { context })
  return listing
}

async function expectRepair(blog: Blog, expected: readonly string[]): Promise<void> {
  const found = (await blog.jobs.verify()).map(({ kind, id }) => `${kind} ${id}`)
  expect(found.sort()).toEqual(expected.toSorted())
  await blog.jobs.rebuild()
  expect(await blog.jobs.verify()).toEqual([])
}

test('an intact listing is read once, however many ranges of posts there are', async () => {
  const { riak, blog, reads } = await setUp(20)
  await editEntries(riak, 'indexes', 'author/ann', () => [])
  reads.length = 0
  expect(await blog.jobs.verify()).toHaveLength(20)
  expect(reads.filter((key) => key === 'indexes/all')).toHaveLength(1)
})

test('finds a tombstone that hides an entry in another segment, and reports a miscounted segment once', async () => {
  overrideLimits({ segmentBytesMax: 16_384 })
  const { riak, blog, ids } = await setUp(40)
  const id = ids[0]!
  const directory = await editEntries(riak, 'indexes', 'all', (entries) => {
    const sort = sortKey(Date.UTC(2016, 0), id)
    const clock = Math.max(...entries.map((entry) => entry.clock)) + 600_000
    return [...entries, { id, sort, clock, version: 'other', present: false, data: null }]
  })
  await expectRepair(blog, [`missing ${id}`])

  const [first] = directory.kind === 'directory' ? directory.segments : []
  const lost = ids.slice(1, 11)
  await editEntries(riak, 'indexes', segmentKey('all', first!.id), (entries) =>
    entries.filter((entry) => !lost.includes(entry.id)),
  )
  await expectRepair(blog, ['stale ', ...lost.map((each) => `missing ${each}`)])
})

test('finds two entries whose versions were swapped', async () => {
  const { riak, blog, ids } = await setUp(2)
  await editEntries(riak, 'indexes', 'all', (entries) =>
    entries.map((entry, n) => ({ ...entry, clock: 1, version: entries[1 - n]!.version })),
  )
  await expectRepair(
    blog,
    ids.map((id) => `stale ${id}`),
  )
})

test.each([3, 4, 9])(
  'reports each missing and orphaned entry once in threads of %i comments',
  async (count) => {
    const { riak, blog, ids } = await setUp(3)
    const orphans = ['0'.repeat(26), `7${'Z'.repeat(25)}`]
    const expected: string[] = []
    for (const postId of ids) {
      for (let n = 0; n < count; n++)
        await blog.comments.add(postId, { author: 'a', body: `c ${n}` }, { verdict: 'approved' })
      await blog.settle()
      const { entries } = await editEntries(riak, 'threads', postId, ([first]) =>
        orphans.map((id) => ({ ...first!, id, sort: sortKey(0, id) })),
      )
      expected.push(
        ...entries.map(({ id }) => `missing ${id}`),
        ...orphans.map((id) => `extra ${id}`),
      )
    }
    await expectRepair(blog, expected)
  },
)

test('unindexedKeys finds the unindexed keys of a large bucket in which some keys have two entries', async () => {
  const keys = Array.from({ length: 45_000 }, (_, n) => `k${String(n).padStart(5, '0')}`)
  const missing = ['k00000', 'k20000', 'k44999']
  const indexed = [
    ...keys.filter((key) => !missing.includes(key)).reverse(),
    ...keys.slice(5_000, 5_100),
  ]
  const riak = interceptRiak(memoryRiak(), {
    queryIndex(_next, { field, continuation }) {
      const all = field === '$bucket' ? keys : indexed
      const end = Number(continuation?.toString() ?? 0) + 1_000
      const entries = all.slice(end - 1_000, end).map((key) => ({ key }))
      return { entries, continuation: end < all.length ? Buffer.from(String(end)) : undefined }
    },
  })
  const index = [{ field: 'desk_bin', from: 'a', to: 'z' }]
  expect(await unindexedKeys(riak, { type: 'posts', bucket: 'blog' }, index)).toEqual(missing)
})
