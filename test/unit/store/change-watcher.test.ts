/** The change watcher reports writes whose timestamps are old: clock skew, or late replication. */

import { beforeEach, expect, test } from 'vitest'

import type { Blog, StoreChange } from '../../../src/store/blog/blog.ts'
import { fakeClock, type FakeClock } from '../../support/fake-clock.ts'
import type { MemoryRiakKv } from '../../support/memory-riak/memory-riak-kv.ts'
import { onChange } from '../../support/on-change.ts'
import { blogOn, memoryRiak } from '../../support/open-blog.ts'
import { publishAndSettle, saveAndSettle } from '../../support/save-post.ts'

let clock: FakeClock
let riak: MemoryRiakKv
let follower: Blog
let events: StoreChange[]

const openBlog = (skewMs = 0) => blogOn(riak, { clock: clock.skewed(skewMs), isSingleNode: false })

beforeEach(async () => {
  clock = fakeClock()
  riak = memoryRiak(clock)
  follower = await openBlog()
  events = []
  onChange(follower, (change) => events.push(change))
})

async function follow(ms: number): Promise<readonly StoreChange[]> {
  follower.changes.isCurrent()
  await clock.elapse(ms, 200)
  return events.splice(0)
}

const addComment = (blog: Blog, id: string, body: string) =>
  clock.drive(blog.comments.add(id, { author: 'Ada', body }, { verdict: 'approved' }))

test.each([30_000, 600_000, 36_000_000])(
  'reports writes stamped %i ms ago within a second',
  async (ageMs) => {
    const late = await openBlog(-ageMs)
    const id = await publishAndSettle(clock, late, { title: 'Boats' })
    await follow(12_000)
    await addComment(late, id, 'Well said.')
    await saveAndSettle(clock, late, id, { status: 'draft' })
    const kinds = (await follow(1_000)).map(({ kind }) => kind)
    expect(new Set(kinds)).toEqual(new Set(['post', 'comment']))
  },
)

test('reports a late write behind more than 100 newer ones within 15 seconds, and then nothing', async () => {
  const [late, writer] = [await openBlog(-600_000), await openBlog()]
  const [quiet, busy] = [
    await publishAndSettle(clock, late, { title: 'Quiet' }),
    await publishAndSettle(clock, writer, { title: 'Busy' }),
  ]
  for (let n = 0; n < 110; n++) await addComment(writer, busy, `Comment ${n}`)
  await follow(20_000)
  await addComment(late, quiet, 'Well said.')
  expect(await follow(15_000)).toContainEqual({ kind: 'comment', postId: quiet })
  await follow(20_000)
  expect(await follow(20_000)).toEqual([])
})

test('does not report writes from before the server started', async () => {
  await publishAndSettle(clock, await openBlog(-600_000), { title: 'Boats' })
  expect(await follow(20_000)).toEqual([])
})
