import { describe, expect, test } from 'vitest'

import { resolveSiblings } from '../../../buckets/bucket.ts'
import type { Directory } from '../../../buckets/listings/listing-schema.ts'
import { putEntries, sortKey, sortTime } from '../../../buckets/listings/listing.ts'
import { threads, type ThreadRow } from '../../../buckets/threads/bucket.ts'
import type { Blog } from '../../../src/store/blog/blog.ts'
import { partitionedBlogs } from '../../support/partitioned-blogs.ts'

const hello = { author: 'Ana', body: 'Hello' }
const approved = { verdict: 'approved', postIsKnown: true } as const
const keyed = { ...approved, idempotencyKey: 'key' }

async function setUp(skewMs: number) {
  const sides = await partitionedBlogs(skewMs)
  const { a, heal } = sides
  const { id } = (await a.posts.create({ title: 'Post', status: 'published' }, { by: 'mo' })).post
  await heal()
  const expectThread = async (bodies: readonly string[]): Promise<void> => {
    const { comments, total } = await a.comments.ofPost(id, { limit: 100, all: true })
    expect(comments.map(({ body }) => body)).toEqual(bodies)
    expect([total, (await a.comments.counts([id])).get(id)]).toEqual([bodies.length, bodies.length])
  }
  const rewriteThread = async (change: (thread: Directory<ThreadRow>) => Directory<ThreadRow>) => {
    const at = { type: threads.type, bucket: 'blog', key: id }
    const { siblings, context } = (await a.store.get(at))!
    const next = change(resolveSiblings(threads, siblings).value as Directory<ThreadRow>)
    const content = { value: threads.encode(next), contentType: 'application/json' }
    await a.store.put(at, content, { context })
  }
  return { ...sides, id, expectThread, rewriteThread }
}

/** Adds enough text to split the thread into segments. */
async function fillThread(blog: Blog, postId: string): Promise<string[]> {
  const body = 'x'.repeat(4000)
  const authors = Array.from({ length: 40 }, (_, index) => `Reader ${index}`)
  await Promise.all(authors.map((author) => blog.comments.add(postId, { author, body }, approved)))
  return authors.map(() => body)
}

describe.each([-60_000, 1, 60_000])('with the second clock %i ms ahead', (skewMs) => {
  test('a comment sent to both sides appears once, before and after a rebuild', async () => {
    const { a, b, heal, id, expectThread } = await setUp(skewMs)
    for (const side of [a, b]) await side.comments.add(id, hello, keyed)
    await heal()
    await expectThread(['Hello'])
    expect(await a.jobs.verify()).toEqual([])
    await a.jobs.rebuild()
    await expectThread(['Hello'])
  })

  test('a retry that is held for moderation undoes neither an edit nor its approval', async () => {
    const { a, b, heal, id, expectThread } = await setUp(skewMs)
    const { comment } = (await a.comments.add(id, hello, keyed))!
    await a.comments.edit(comment.id, { body: 'Edited' }, approved)
    await b.comments.add(id, hello, { ...keyed, verdict: 'pending' })
    await heal()
    await expectThread(['Edited'])
  })

  test('a post created and published on both sides is listed and counted once', async () => {
    const { a, b, heal } = await partitionedBlogs(skewMs)
    const post = { title: 'Twice', status: 'published', tags: ['news'] } as const
    for (const side of [a, b]) await side.posts.create(post, { by: 'mo', idempotencyKey: 'key' })
    await heal()
    const ahead = skewMs > 0 ? b : a
    expect(await ahead.jobs.verify()).toEqual([])
    await ahead.jobs.rebuild()
    const page = await ahead.listings.page({ kind: 'tag', tag: 'news' }, { limit: 9 })
    expect(page).toMatchObject({ entries: [{ title: 'Twice' }], total: 1 })
  })
})

test('a retry without a key appears once when it falls into the next deduplication window', async () => {
  const { a, b, heal, id, expectThread } = await setUp(6 * 60_000)
  for (const side of [a, b]) await side.comments.add(id, hello, approved)
  await heal()
  await expectThread(['Hello'])
})

test.each([
  ['before', true],
  ['after', false],
])(
  'a retry in the previous window does not restore a deleted comment when the sides reconnect %s it',
  async (_when, isConnected) => {
    const { a, b, heal, id, expectThread } = await setUp(-6 * 60_000)
    const { comment } = (await a.comments.add(id, hello, approved))!
    await a.comments.moderate(comment.id, 'deleted', 'mo')
    if (isConnected) await heal()
    expect((await b.comments.add(id, hello, approved))?.changed).toBe(!isConnected)
    await heal()
    await expectThread([])
    const { comments } = await a.comments.queue({ status: 'deleted', limit: 9 })
    expect(comments).toMatchObject([{ id: comment.id }])
  },
)

test('a retried comment is counted once when its entries are in different segments', async () => {
  const { a, b, heal, id, expectThread } = await setUp(-60_000)
  const others = await fillThread(a, id)
  for (const side of [a, b]) await side.comments.add(id, hello, keyed)
  await heal()
  await expectThread(['Hello', ...others])
})

describe('a thread damaged by an earlier version', () => {
  async function withSpareEntry(change: { present: boolean; version?: string }) {
    const world = await setUp(0)
    const { comment } = (await world.a.comments.add(world.id, hello, keyed))!
    await world.rewriteThread((thread) => {
      const live = thread.entries[0]!
      const sort = sortKey(sortTime(live.sort) + 5, live.id)
      const removed = change.present ? {} : { clock: live.clock + 1, data: null }
      return putEntries(thread, [{ ...live, sort, ...removed, ...change }])
    })
    return { ...world, comment }
  }

  test('shows a comment whose duplicate entry was removed, without any repair', async () => {
    await (await withSpareEntry({ present: false })).expectThread(['Hello'])
  })

  test('counts a comment with a duplicate entry once, before and after a rebuild', async () => {
    const { a, expectThread } = await withSpareEntry({ present: true })
    await expectThread(['Hello'])
    await a.jobs.rebuild()
    await expectThread(['Hello'])
  })

  test('does not show the duplicate entry of a deleted comment', async () => {
    const { a, comment, expectThread } = await withSpareEntry({ present: true })
    await a.comments.moderate(comment.id, 'deleted', 'mo')
    await expectThread([])
  })

  test('is reported and repaired when a tombstone of another version hides a comment', async () => {
    const { a, comment, expectThread } = await withSpareEntry({ present: false, version: 'other' })
    expect(await a.jobs.verify()).toMatchObject([{ kind: 'missing', id: comment.id }])
    await a.jobs.rebuild()
    await expectThread(['Hello'])
    await a.comments.moderate(comment.id, 'deleted', 'mo')
    await expectThread([])
  })

  test('is reported and repaired when the count of a segment is wrong', async () => {
    const { a, id, expectThread, rewriteThread } = await setUp(0)
    const bodies = await fillThread(a, id)
    await rewriteThread((thread) => ({
      ...thread,
      segments: thread.segments.map((ref) => ({ ...ref, count: ref.count + 1 })),
    }))
    expect(await a.jobs.verify()).toMatchObject([{ kind: 'stale' }])
    await a.jobs.rebuild()
    await expectThread(bodies)
  })
})
