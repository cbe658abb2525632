import { expect, test } from 'vitest'

import type { Fetched } from '../../../src/riak/riak-kv.ts'
import type { Blog, PostView } from '../../../src/store/blog/blog.ts'
import { interceptRiak } from '../../support/intercept-riak.ts'
import { blogOn, memoryRiak } from '../../support/open-blog.ts'

interface StaleFixture {
  readonly writer: Blog
  /** Reads posts from replicas that lack every save since `miss` was called. */
  readonly reader: Blog
  readonly miss: (post: PostView) => Promise<void>
  readonly catchUp: () => void
}

async function setUp(): Promise<StaleFixture> {
  const riak = memoryRiak()
  let old: Fetched | undefined
  const stale = interceptRiak(riak, {
    get: (next, { type }) => (type === 'posts' && old ? old : next()),
  })
  return {
    writer: await blogOn(riak),
    reader: await blogOn(stale),
    miss: async (post) => {
      old = await riak.get({ type: 'posts', bucket: 'blog', key: post.id })
    },
    catchUp: () => {
      old = undefined
    },
  }
}

test('an author reads their own save from a stale replica, marked isSpreading', async () => {
  const { writer, reader, miss, catchUp } = await setUp()
  const { post } = await writer.posts.create({ title: 'One', body: 'old' }, { by: 'ana' })
  await miss(post)
  const saved = (await writer.posts.save(
    post.id,
    { body: 'new' },
    { ifMatch: [post.revision], mode: 'change', by: 'ana' },
  ))!.post
  const seen = { seen: [saved.revision] }
  expect((await reader.posts.read(post.id))?.body).toBe('old')
  expect(await reader.posts.read(post.id, seen)).toMatchObject({
    body: 'new',
    revision: saved.revision,
    isSpreading: true,
  })
  catchUp()
  const now = await reader.posts.read(post.id, seen)
  expect(now).toMatchObject({ body: 'new', revision: saved.revision })
  expect(now?.isSpreading).toBeUndefined()
})

test('a read ignores unknown revisions in the `seen` option', async () => {
  const { writer } = await setUp()
  const { post } = await writer.posts.create({ title: 'One', body: 'old' }, { by: 'ana' })
  const seen = { seen: ['f'.repeat(64), 'nonsense'] }
  expect(await writer.posts.read(post.id, seen)).toEqual(post)
  expect(await writer.posts.read('01HZZZZZZZ0000000000000009', seen)).toBeUndefined()
})
