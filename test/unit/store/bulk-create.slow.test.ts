/** Bulk imports batch their derived writes without losing any. */

import { describe, expect, test } from 'vitest'
import type { MemoryRiakKv } from '../../support/memory-riak/memory-riak-kv.ts'
import type { Blog, CommentToImport } from '../../../src/store/blog/blog.ts'
import { derivedId } from '../../../src/common/encoding/ids.ts'
import { interceptRiak, lost } from '../../support/intercept-riak.ts'
import { blogOn, memoryRiak } from '../../support/open-blog.ts'
import { rounds } from '../../support/rounds.ts'

const postId = (n: number): string => derivedId('test', 'post', String(n))

const createPost = (blog: Blog, n: number): ReturnType<Blog['posts']['create']> =>
  blog.posts.create(
    { title: `Post ${n}`, slug: `post-${n}`, status: 'published', tags: ['all', `t${n % 7}`] },
    { by: 'import', id: postId(n), isOneOfMany: true },
  )

const buildComment = (
  n: number,
  status: CommentToImport['status'] = 'approved',
): CommentToImport => ({
  id: derivedId('test', 'comment', String(n)),
  parent: null,
  author: 'Ann',
  email: '',
  url: '',
  body: `Comment ${n}`,
  status,
  createdAt: '2020-01-01T00:00:00.000Z',
})

const listed = async (blog: Blog): Promise<number> =>
  (await blog.listings.page({ kind: 'all' }, { limit: 1 })).total

const calls = (riak: MemoryRiakKv): number =>
  Object.values(riak.counts()).reduce((sum, count) => sum + count, 0)

describe('bulk-created posts', () => {
  test('are readable immediately but listed only after listMany', async () => {
    const riak = memoryRiak()
    const blog = await blogOn(riak)
    for (let n = 0; n < 40; n++) await createPost(blog, n)
    expect(await listed(blog)).toBe(0)
    expect(await blog.posts.bySlug('post-7')).toMatchObject({ kind: 'post' })
    await blog.posts.flushListings()
    expect(await listed(blog)).toBe(40)
    expect(await blog.listings.tags()).toHaveLength(8)
    expect((await blog.listings.tags())[0]).toEqual({ tag: 'all', name: 'all', count: 40 })
    expect(await blog.jobs.verify()).toEqual([])
  })

  test('copy their first revision to the history only when it is replaced', async () => {
    const riak = memoryRiak()
    const { post } = await createPost(await blogOn(riak), 1)
    const at = { type: 'revisions', bucket: 'blog', key: `${post.id}/${post.revision}` }
    expect(await riak.get(at)).toBeUndefined()
    const blog = await blogOn(riak)
    expect(await blog.posts.revision(post.id, post.revision)).toMatchObject({ title: 'Post 1' })
    const change = { ifMatch: [post.revision], mode: 'change', by: 'ann' } as const
    await blog.posts.save(post.id, { title: 'Another title' }, change)
    expect(await riak.get(at)).toBeDefined()
    const history = await (await blogOn(riak)).posts.revisions(post.id, { limit: 10 })
    expect(history?.revisions.map(({ title }) => title)).toEqual(['Another title', 'Post 1'])
  })

  test('cost at most five requests each, regardless of listing size', async () => {
    const riak = memoryRiak()
    const blog = await blogOn(riak)
    const costs: number[] = []
    const batch = rounds(80, 250)
    for (let round = 0; round < rounds(2, 4); round++) {
      const before = calls(riak)
      for (let n = 0; n < batch; n++) await createPost(blog, round * batch + n)
      await blog.posts.flushListings()
      costs.push((calls(riak) - before) / batch)
    }
    expect(Math.max(...costs)).toBeLessThanOrEqual(5)
  })

  test('each get exactly one thread, even without comments', async () => {
    const riak = memoryRiak()
    const blog = await blogOn(riak)
    for (let n = 0; n < 4; n++) await createPost(blog, n)
    await blog.comments.importMany(postId(0), [buildComment(1), buildComment(2)])
    await blog.comments.importMany(postId(1), [buildComment(3, 'pending')])
    await blog.comments.importMany(postId(2), [{ ...buildComment(4), body: '' }])
    await blog.posts.flushListings()
    const keys: string[] = []
    for (let n = 0; n < 4; n++) {
      const thread = await riak.get({ type: 'threads', bucket: 'blog', key: postId(n) })
      if (thread !== undefined) keys.push(`${n}: ${thread.siblings.length}`)
    }
    expect(keys).toEqual(['0: 1', '1: 1', '2: 1', '3: 1'])
    const { total } = await blog.comments.ofPost(postId(0), { limit: 10 })
    expect(total).toBe(2)
    expect(await blog.jobs.verify()).toEqual([])
  })

  test('have failed slug claims retried by listMany', async () => {
    const riak = memoryRiak()
    let isUnreachable = true
    const blog = await blogOn(
      interceptRiak(riak, {
        beforePut: ({ type }) => {
          if (isUnreachable && type === 'slugs') throw lost()
        },
      }),
    )
    await createPost(blog, 1)
    await expect(blog.posts.flushListings()).rejects.toThrow('the process died here')
    isUnreachable = false
    await blog.posts.flushListings()
    expect(await blog.posts.bySlug('post-1')).toMatchObject({ kind: 'post' })
    expect(await listed(blog)).toBe(1)
  })

  test('are listed after a lost response and a retry', async () => {
    const riak = memoryRiak()
    let isLost = true
    const blog = await blogOn(
      interceptRiak(riak, {
        afterPut: ({ type }) => {
          if (isLost && type === 'posts') throw lost()
        },
      }),
    )
    await expect(createPost(blog, 1)).rejects.toThrow('the process died here')
    isLost = false
    expect(await createPost(blog, 1)).toMatchObject({ changed: false })
    await blog.posts.flushListings()
    expect(await listed(blog)).toBe(1)
  })

  test('are listed by the next sweep after a crash', async () => {
    const riak = memoryRiak()
    const dying = await blogOn(riak)
    for (let n = 0; n < 20; n++) await createPost(dying, n)
    const blog = await blogOn(riak)
    await blog.sweeper.sweepOnce(0)
    expect(await listed(blog)).toBe(20)
    expect(await blog.jobs.verify()).toEqual([])
  })
})
