import { describe, expect, test } from 'vitest'
import { OperationError, QuorumUnmetError } from '../../../src/common/errors.ts'
import type { MemoryRiakKv } from '../../support/memory-riak/memory-riak-kv.ts'
import type { Blog } from '../../../src/store/blog/blog.ts'
import { interceptRiak } from '../../support/intercept-riak.ts'
import { blogOn, memoryRiak } from '../../support/open-blog.ts'
import { createPost, savePost } from '../../support/save-post.ts'

const by = { by: 'ann' }

/** Makes puts of this type fail after they are stored, as many times as passed to `fail`. */
async function failing(
  riak: MemoryRiakKv,
  type: string,
  failure: () => Error,
): Promise<{ readonly blog: Blog; readonly fail: (times: number) => void }> {
  let remaining = 0
  const blog = await blogOn(
    interceptRiak(riak, {
      afterPut: (at) => {
        if (at.type === type && remaining-- > 0) throw failure()
      },
    }),
  )
  return {
    blog,
    fail: (times) => {
      remaining = times
    },
  }
}

const failures: readonly (readonly [what: string, make: () => Error])[] = [
  [
    'node_confirms was not met',
    () => new QuorumUnmetError({ operation: 'write', required: 2, answered: 1 }),
  ],
  ['the response timed out', () => new OperationError('BLOG_TIMEOUT', 'put', 'indefinite')],
  ['the connection broke', () => new OperationError('BLOG_UNAVAILABLE', 'put', 'indefinite')],
]

describe.each(failures)('a write that was stored although %s', (_, failure) => {
  test('succeeds on retry and yields a single value', async () => {
    const riak = memoryRiak()
    const { blog, fail } = await failing(riak, 'posts', failure)
    fail(1)
    const { post, merge } = await blog.posts.create({ title: 'Once' }, by)
    expect([merge, post.revision.split('.').length]).toEqual(['none', 1])
    await blog.settle()
    const at = { type: 'posts', bucket: 'blog', key: post.id }
    const stored = (await riak.get(at))?.siblings.map(({ value }) =>
      new TextDecoder().decode(value),
    )
    // Identical siblings count as one value, and the next write resolves them.
    expect(new Set(stored).size).toBe(1)
    await blog.posts.save(post.id, { body: 'b' }, { ...by, ifMatch: '*', mode: 'change' })
    expect((await riak.get(at))?.siblings).toHaveLength(1)
  })

  test('is reported as indefinite, and retrying with the same key creates no duplicate post', async () => {
    const riak = memoryRiak()
    const { blog, fail } = await failing(riak, 'posts', failure)
    const keyed = { ...by, idempotencyKey: 'k' }
    const input = { title: 'Once', status: 'published' } as const
    fail(3)
    await expect(blog.posts.create(input, keyed)).rejects.toMatchObject({ outcome: 'indefinite' })
    const other = await blogOn(riak)
    const { post } = await other.posts.create(input, keyed)
    await other.settle()
    expect(post.revision.split('.')).toHaveLength(1)
    const page = await other.listings.page({ kind: 'all' }, { limit: 9 })
    expect(page.entries.map(({ id }) => id)).toEqual([post.id])
    expect(await other.jobs.verify()).toEqual([])
  })

  test.each([
    ['publishes', 'draft', 'published', 1],
    ['unpublishes', 'published', 'draft', 0],
  ] as const)('%s the post on retry, without a sweep', async (_name, from, status, listed) => {
    const { blog, fail } = await failing(memoryRiak(), 'posts', failure)
    const post = await createPost(blog, { status: from })
    await blog.settle()
    const save = () => savePost(blog, post, { status, slug: 'moved' })
    fail(3)
    await expect(save()).rejects.toMatchObject({ outcome: 'indefinite' })
    await save()
    await blog.settle()
    expect((await blog.listings.page({ kind: 'all' }, { limit: 9 })).entries).toHaveLength(listed)
    expect(await blog.jobs.verify()).toEqual([])
  })

  test.each([['k'], [undefined]])(
    'creates no duplicate comment when retried on another server (key %s)',
    async (idempotencyKey) => {
      const riak = memoryRiak()
      const { blog, fail } = await failing(riak, 'comments', failure)
      const { post } = await blog.posts.create({ title: 'Talk', status: 'published' }, by)
      await blog.settle()
      const input = { author: 'bob', body: 'hello' }
      const options = {
        verdict: 'approved' as const,
        ...(idempotencyKey === undefined ? {} : { idempotencyKey }),
      }
      fail(3)
      await expect(blog.comments.add(post.id, input, options)).rejects.toMatchObject({
        outcome: 'indefinite',
      })
      const other = await blogOn(riak)
      await other.comments.add(post.id, input, options)
      await other.settle()
      await other.sweeper.sweepOnce(0)
      expect(await other.comments.ofPost(post.id, { limit: 9 })).toMatchObject({ total: 1 })
      expect(await other.jobs.verify()).toEqual([])
    },
  )
})
