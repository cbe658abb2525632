/** Fills an in-memory blog with many posts and counts Riak requests. */

import type { MemoryRiakKv } from './memory-riak/memory-riak-kv.ts'
import type { Clock } from '../../src/common/ports.ts'
import type { Blog } from '../../src/store/blog/blog.ts'
import { blogOn, memoryRiak } from './open-blog.ts'

export interface Filled {
  readonly riak: MemoryRiakKv
  readonly blog: Blog
}

/** Creates posts, by default ten hours apart, from 2001 onwards, tagged `all` and one of `t0` to `t9`. */
export async function fill(
  posts: number,
  { apartMs = 36_000_000, ...options }: { readonly clock?: Clock; readonly apartMs?: number } = {},
): Promise<Filled> {
  const riak = memoryRiak()
  const blog = await blogOn(riak, options)
  let next = 0
  const author = async (): Promise<void> => {
    for (let n = next++; n < posts; n = next++) {
      const publishedAt = new Date(Date.parse('2001-01-01') + n * apartMs).toISOString()
      await blog.posts.create(
        {
          title: `Post ${n}`,
          body: `Body ${n}`,
          status: 'published',
          publishedAt,
          tags: ['all', `t${n % 10}`],
        },
        { by: 'ann' },
      )
    }
  }
  await Promise.all(Array.from({ length: 400 }, author))
  await blog.settle()
  return { riak, blog }
}

/** Counts the Riak requests that `work` sends. */
export async function requests(riak: MemoryRiakKv, work: () => Promise<unknown>): Promise<number> {
  const total = (): number => Object.values(riak.counts()).reduce((sum, n) => sum + n, 0)
  const before = total()
  await work()
  return total() - before
}
