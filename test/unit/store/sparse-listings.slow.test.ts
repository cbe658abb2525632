/** Listings whose segments are mostly tombstones. Small segments stand in for thousands of removed entries. */

import { beforeEach, describe, expect, test } from 'vitest'
import { canonicalBytes } from '../../../buckets/canonical-json.ts'
import type { Directory } from '../../../buckets/listings/listing-schema.ts'
import { parseJsonBytes } from '../../../src/common/encoding/json.ts'
import type { Blog } from '../../../src/store/blog/blog.ts'
import { paginateByIndex } from '../../../src/store/objects/index-pagination.ts'
import { realClock } from '../../support/real-clock.ts'
import { interceptRiak } from '../../support/intercept-riak.ts'
import { blogOn, memoryRiak } from '../../support/open-blog.ts'
import { overrideLimits } from '../../support/limits.ts'
import { createPost, savePost } from '../../support/save-post.ts'

beforeEach(() => {
  overrideLimits({ segmentBytesMax: 1_024 })
})

const toIds = (items: readonly { readonly id: string }[]): string[] => items.map(({ id }) => id)

/** A thread with `gap` rejected comments before each approved one, and after the last. */
async function createThread(
  approvedCount: number,
  gap: number,
  status: 'spam' | 'deleted' = 'spam',
) {
  const riak = memoryRiak()
  const blog = await blogOn(riak)
  const { id: postId } = await createPost(blog)
  const added = await Promise.all(
    Array.from({ length: approvedCount * (gap + 1) + gap }, async (_, n) => {
      const input = { author: 'Ida', body: `Comment ${n}` }
      return (await blog.comments.add(postId, input, { verdict: 'pending' }))!.comment
    }),
  )
  const ids = added
    .map((comment) => blog.comments.cursorAt(comment))
    .sort()
    .map((cursor) => cursor.slice(-26))
  const approved = ids.filter((_, n) => n % (gap + 1) === gap)
  await Promise.all(
    ids.map((id) =>
      blog.comments.moderate(id, approved.includes(id) ? 'approved' : status, 'ana', { postId }),
    ),
  )
  await blog.settle()
  const at = { type: 'threads', bucket: 'blog', key: postId }
  const readDirectory = async (): Promise<Directory<unknown>> =>
    parseJsonBytes((await riak.get(at))!.siblings[0]!.value) as Directory<unknown>
  const setCounts = async (count: number): Promise<void> => {
    const directory = await readDirectory()
    const segments = directory.segments.map((ref) =>
      ref.count === count ? ref : { ...ref, count, clock: Date.now() + 1_000 },
    )
    const value = canonicalBytes({ ...directory, segments })
    await riak.put(
      at,
      { value, contentType: 'application/json' },
      { context: (await riak.get(at))!.context },
    )
  }
  const list = async (request: Partial<Parameters<Blog['comments']['ofPost']>[1]> = {}) => {
    const { comments, ...page } = await blog.comments.ofPost(postId, { limit: 20, ...request })
    return { ...page, ids: toIds(comments) }
  }
  return { riak, blog, postId, ids, approved, readDirectory, setCounts, list }
}

describe('a thread with many rejected comments', () => {
  test('shows all approved comments in both orders, without reading every segment', async () => {
    overrideLimits({ segmentBytesMax: 64 })
    const { riak, approved, list, readDirectory, setCounts } = await createThread(6, 14)
    // The default size of a page, with the small segments that are stored.
    overrideLimits({ segmentBytesMax: 65_536 })
    expect((await readDirectory()).segments.length).toBeGreaterThan(6 + 24)
    let reads = 0
    riak.hooks.beforeGet = ({ type }) => void (reads += Number(type === 'threads'))

    expect(await list()).toEqual({ ids: approved, next: null, total: 6 })
    expect(reads).toBeLessThanOrEqual(1 + 6 + 24)
    expect((await list({ order: 'newest first' })).ids).toEqual(approved.toReversed())

    const first = await list({ limit: 4 })
    expect(first.ids).toEqual(approved.slice(0, 4))
    expect(await list({ cursor: first.next! })).toMatchObject({
      ids: approved.slice(4),
      next: null,
    })

    await setCounts(0)
    expect(await list()).toEqual({ ids: approved, next: null, total: 6 })
  })

  test('shows approved comments to moderators after the held ones were deleted', async () => {
    const { approved, list } = await createThread(3, 10, 'deleted')
    expect(await list({ all: true })).toMatchObject({ ids: approved, next: null })
  })

  test.each([0, 50])('shows all comments if each segment has the stale count %i', async (count) => {
    const { approved, list, setCounts } = await createThread(3, 10)
    await setCounts(count)
    expect(await list()).toMatchObject({ ids: approved, next: null })
  })

  test('counts a comment that is approved while another server empties its segment', async () => {
    const { riak, blog, postId, ids, readDirectory } = await createThread(0, 12)
    await blog.comments.moderate(ids[0]!, 'approved', 'ana')
    await blog.settle()
    const client = interceptRiak(riak)
    const other = await blogOn(client)
    const third = await blogOn(riak)
    client.hooks.beforePut = async ({ type, key }) => {
      if (type !== 'threads' || key !== postId) return
      client.hooks = {}
      await third.comments.moderate(ids[1]!, 'approved', 'bo')
      await third.settle()
    }

    await other.comments.moderate(ids[0]!, 'deleted', 'ana')
    await other.settle()

    expect((await readDirectory()).segments[0]?.count).toBe(1)
  })
})

describe('a listing of posts', () => {
  const createPosts = (blog: Blog, length: number, tags: readonly string[] = []) =>
    Promise.all(
      Array.from({ length }, (_, n) => {
        const publishedAt = new Date(Date.UTC(2020, 0, 20, -n)).toISOString()
        return createPost(blog, { title: `Post ${n}`, author: 'ana', tags, publishedAt })
      }),
    )

  test('has full pages after most posts were deleted or unpublished', async () => {
    const blog = await blogOn(memoryRiak())
    const posts = await createPosts(blog, 36, ['sea'])
    const remaining = toIds(posts.filter((_, n) => n % 6 === 5))
    await Promise.all(
      posts
        .filter(({ id }) => !remaining.includes(id))
        .map((post, n) => savePost(blog, post, { status: n % 2 === 0 ? 'draft' : 'deleted' })),
    )
    await blog.settle()

    for (const name of [
      { kind: 'all' },
      { kind: 'tag', tag: 'sea' },
      { kind: 'author', author: 'ana' },
      { kind: 'month', month: '2020-01' },
      { kind: 'month', month: '2020-01', timeZone: 'Europe/Oslo' },
    ] as const) {
      const read = async (at: { limit: number; page?: number }) =>
        toIds((await blog.listings.page(name, at)).entries)
      expect(await read({ limit: 4, page: 1 })).toEqual(remaining.slice(0, 4))
      expect(await read({ limit: 4, page: 2 })).toEqual(remaining.slice(4))
      expect(await read({ limit: 3 })).toEqual(remaining.slice(0, 3))
    }
    expect(toIds((await blog.listings.query({ limit: 3 })).posts)).toEqual(remaining.slice(0, 3))
    const admin = await blog.adminPosts.page({ statusFilter: 'published', limit: 6 })
    expect(toIds(admin.posts).sort()).toEqual(remaining.toSorted())
  })

  test('returns each post once if new dates empty many segments between two pages', async () => {
    const blog = await blogOn(memoryRiak())
    overrideLimits({ segmentBytesMax: 64 })
    const posts = await createPosts(blog, 30)
    await blog.settle()
    let page = await blog.listings.query({ limit: 1 })
    const found = toIds(page.posts)
    await Promise.all(posts.map((post) => savePost(blog, post, { publishedAt: '2021-01-01' })))
    await blog.settle()

    while (page.next !== null) {
      page = await blog.listings.query({ limit: 100, cursor: page.next })
      found.push(...toIds(page.posts))
    }

    expect(found).toEqual(toIds(posts))
  })
})

test('an index page skips 200 deleted objects with few queries', async () => {
  const riak = memoryRiak()
  const entries = Array.from({ length: 201 }, (_, n) => ({ key: `${n}`, term: `all/${1_000 + n}` }))
  let queries = 0
  riak.hooks.queryIndex = async (next, query) => {
    queries++
    const rest = entries.filter(({ term }) => 'from' in query && term >= query.from)
    return { ...(await next()), entries: rest.slice(0, query.maxResults) }
  }

  const { found } = await paginateByIndex({
    riak,
    clock: realClock(),
    index: { type: 'media', bucket: 'blog', field: 'library_bin' },
    prefix: 'all',
    limit: 1,
    isSearch: false,
    read: ({ key }) => Promise.resolve(key === '200' ? key : 'nothing'),
  })

  expect(found).toEqual(['200'])
  expect(queries).toBeLessThan(15)
})
