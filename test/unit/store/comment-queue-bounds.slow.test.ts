import { expect, test } from 'vitest'

import { newComment, comments as commentBucket } from '../../../buckets/comments/bucket.ts'
import { limits } from '../../../src/common/limits.ts'
import {
  queueSearchBatch,
  queueCountMax,
  queueCountMs,
} from '../../../src/store/objects/index-pagination.ts'
import { overrideLimits } from '../../support/limits.ts'
import type { MemoryRiakKv } from '../../support/memory-riak/memory-riak-kv.ts'
import type { Blog } from '../../../src/store/blog/blog.ts'
import { interceptRiak } from '../../support/intercept-riak.ts'
import { blogOn, memoryRiak } from '../../support/open-blog.ts'
import { fakeClock, type FakeClock } from '../../support/fake-clock.ts'

const postId = '01HZ0000000000000000000000'
const commentId = (n: number): string => `01HZ${String(n).padStart(22, '0')}`

/** Writes spam comments directly, oldest first, skipping derived objects for speed. */
async function fill(riak: MemoryRiakKv, count: number): Promise<void> {
  for (let n = 0; n < count; n++) {
    const body = n === 0 ? 'the needle' : `hay ${n}`
    const text = { author: 'a', email: '', url: '', body, clock: n + 1 }
    const of = { id: commentId(n), postId, parent: null, createdAtMs: n }
    const value = newComment(of, text, { status: 'spam', by: 'check' })
    const content = {
      value: commentBucket.encode(value),
      contentType: 'application/json',
      indexes: commentBucket.indexes(value),
    }
    await riak.put({ type: 'comments', bucket: 'blog', key: `${postId}/${value.id}` }, content)
  }
}

interface Fixture {
  readonly clock: FakeClock
  readonly riak: MemoryRiakKv
  readonly blog: Blog
  /** Time that each read of an object takes. */
  readonly cost: { ms: number }
}

async function setUp(count: number): Promise<Fixture> {
  const clock = fakeClock()
  const riak = memoryRiak(clock)
  await fill(riak, count)
  const cost = { ms: 0 }
  const slow = interceptRiak(riak, {
    beforeGet: () => clock.advance(cost.ms),
  })
  return { clock, riak, blog: await blogOn(slow, { clock }), cost }
}

test('a queue search stops at its read limit and resumes from the cursor', async () => {
  overrideLimits({ queueSearchedMax: 120 })
  const { blog, riak } = await setUp(limits.queueSearchedMax + 100)
  const before = riak.counts()['get']!
  const first = await blog.comments.queue({ status: 'spam', limit: 50, find: 'needle' })
  expect(first.comments).toEqual([])
  expect(first.searched).toBeGreaterThanOrEqual(limits.queueSearchedMax)
  expect(first.searched).toBeLessThan(limits.queueSearchedMax + queueSearchBatch)
  // The margin covers reads of the comments' nonexistent post.
  expect(riak.counts()['get']! - before).toBeLessThan(first.searched + 10)
  const rest = { status: 'spam' as const, limit: 50, find: 'needle', cursor: first.next! }
  const second = await blog.comments.queue(rest)
  expect(second.comments.map(({ id }) => id)).toEqual([commentId(0)])
  expect(second.next).toBeNull()
})

test('a queue search on a slow store stops at its time limit and resumes from the cursor', async () => {
  const { blog, cost } = await setUp(130)
  cost.ms = 50
  const first = await blog.comments.queue({ status: 'spam', limit: 50, find: 'needle' })
  expect(first.next).not.toBeNull()
  expect(first.searched).toBeLessThan(130)
  cost.ms = 0
  const rest = { status: 'spam' as const, limit: 50, find: 'needle', cursor: first.next! }
  expect((await blog.comments.queue(rest)).comments).toHaveLength(1)
})

test('queueCount stops at its limit and sets isMore', async () => {
  const { blog } = await setUp(queueCountMax + 1)
  expect(await blog.comments.queueCount('spam')).toEqual({
    count: queueCountMax,
    isMore: true,
  })
})

test('queueCount is cached for three seconds and invalidated by a local decision', async () => {
  const { blog, riak, clock } = await setUp(3)
  await blog.comments.queueCount('spam')
  const queries = (): number => riak.counts()['queryIndex']!
  const initialQueries = queries()
  clock.advance(queueCountMs - 1)
  await blog.comments.queueCount('spam')
  expect(queries()).toBe(initialQueries)
  clock.advance(1)
  await blog.comments.queueCount('spam')
  expect(queries()).toBe(initialQueries + 1)
  await blog.comments.moderate(commentId(1), 'approved', 'ann')
  expect(await blog.comments.queueCount('spam')).toEqual({ count: 2, isMore: false })
})

test('the queue reports an indexed comment as unread if it is not found while nodes are down', async () => {
  const { blog, riak } = await setUp(2)
  const other = await blogOn(riak, { isSingleNode: false })
  const key = `${postId}/${commentId(1)}`
  const clearFault = riak.faults.inject(
    { call: 'get', type: 'comments', key, times: Infinity },
    { kind: 'not-found' },
  )
  riak.setHealth(1, 3)
  const page = await other.comments.queue({ status: 'spam', limit: 10 })
  expect(page.unread).toEqual([commentId(1)])
  expect(page.comments.map(({ id }) => id)).toEqual([commentId(0)])
  clearFault()
  expect((await blog.comments.queue({ status: 'spam', limit: 10 })).comments).toHaveLength(2)
})
