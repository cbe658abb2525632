import { expect, test } from 'vitest'
import { postListings } from '../../../buckets/indexes/bucket.ts'
import { posts } from '../../../buckets/posts/bucket.ts'
import { slugs } from '../../../buckets/slugs/bucket.ts'
import { threads } from '../../../buckets/threads/bucket.ts'
import { OperationError } from '../../../src/common/errors.ts'
import type { Location } from '../../../src/common/cluster/location.ts'
import type { RiakKv } from '../../../src/riak/riak-kv.ts'
import type { Blog, PostInput } from '../../../src/store/blog/blog.ts'
import { interceptRiak } from '../../support/intercept-riak.ts'
import { blogOn, memoryRiak } from '../../support/open-blog.ts'

/** A server that reaches only empty fallbacks for the keys that match. */
function openPartitioned(riak: RiakKv, unreachable: RegExp): Promise<Blog> {
  const fallback = memoryRiak()
  const route = ({ key }: Location) => (unreachable.test(key) ? fallback : riak)
  const partitioned = interceptRiak(riak, {
    put: (_next, at, ...rest) => route(at).put(at, ...rest),
    get: (_next, at, options) =>
      route(at) === fallback && options?.pr !== undefined
        ? Promise.reject(new OperationError('BLOG_QUORUM_UNMET', 'pr_val_unsatisfied'))
        : route(at).get(at, options),
  })
  return blogOn(partitioned, { isSingleNode: false })
}

async function publish(blog: Blog, title: string, fields: PostInput = {}) {
  const input = { title, body: 'Text.', tags: ['riak'], status: 'published', ...fields } as const
  const { post } = await blog.posts.create(input, { by: 'ada' })
  await blog.settle()
  return post
}

const unsettled = { code: 'BLOG_UNSETTLED' }

test('the count of a partial tag listing does not replace the stored count', async () => {
  const riak = memoryRiak()
  const blog = await blogOn(riak)
  for (const title of ['One', 'Two']) await publish(blog, title)
  await publish(await openPartitioned(riak, /^tag\//), 'Three')
  expect(await blog.listings.tags()).toMatchObject([{ tag: 'riak', count: 2 }])
})

test('partial catalogs and listings are unavailable, but the new post is readable', async () => {
  const blog = await openPartitioned(memoryRiak(), /^(?:catalog\/|all$|one$)/)
  await publish(blog, 'One')
  await expect(blog.listings.tags()).rejects.toMatchObject(unsettled)
  await expect(blog.listings.months()).rejects.toMatchObject(unsettled)
  await expect(blog.listings.page({ kind: 'all' }, { limit: 5 })).rejects.toMatchObject(unsettled)
  expect(await blog.posts.bySlug('one')).toMatchObject({ kind: 'post' })
})

test('a write to an unreachable segment neither shortens its page nor lowers the total', async () => {
  const riak = memoryRiak()
  const blog = await blogOn(riak)
  const { id } = await publish(blog, 'One')
  const add = (n: number) =>
    blog.comments.add(
      id,
      { author: `Reader ${n}`, body: 'Long. '.repeat(700) },
      { verdict: 'approved' },
    )
  const oldest = await add(0)
  await Promise.all(Array.from({ length: 19 }, (_, n) => add(n + 1)))
  await blog.settle()
  const partitioned = await openPartitioned(riak, /\/S-/)
  await partitioned.comments.edit(oldest!.comment.id, { body: 'Edited.' }, { verdict: 'approved' })
  await partitioned.settle()
  await expect(partitioned.comments.ofPost(id, { limit: 5 })).rejects.toMatchObject(unsettled)
  expect((await partitioned.comments.counts([id])).get(id)).toBe(20)
})

test('a partial flag that an older server merged into a complete value is ignored, and swept away', async () => {
  const riak = memoryRiak()
  const first = await blogOn(riak)
  const { id } = await publish(first, 'One')
  await first.comments.add(id, { author: 'Bo', body: 'Hello.' }, { verdict: 'approved' })
  await first.settle()
  const locations = [
    { type: posts.type, key: id },
    { type: slugs.type, key: 'one' },
    { type: threads.type, key: id },
    { type: postListings.type, key: 'tag/riak' },
    { type: postListings.type, key: 'catalog/tags' },
  ].map((at) => ({ ...at, bucket: 'blog' }))
  const read = async (at: Location) => {
    const { context, siblings } = (await riak.get(at))!
    return { ...siblings[0]!, context, json: Buffer.from(siblings[0]!.value).toString() }
  }
  for (const at of locations) {
    const { context, json, indexes } = await read(at)
    const value = Buffer.from(json.replace('{', '{"isPartial":true,'))
    await riak.put(at, { value, indexes, contentType: 'application/json' }, { context })
  }

  const blog = await blogOn(riak, { isSingleNode: false })
  expect(await blog.posts.bySlug('one')).toMatchObject({ kind: 'post' })
  expect(await blog.comments.ofPost(id, { limit: 5 })).toMatchObject({ total: 1 })
  expect(await blog.listings.tags()).toHaveLength(1)
  await blog.sweeper.sweepOnce(0)
  for (const at of locations) expect((await read(at)).json).not.toContain('isPartial')
})
