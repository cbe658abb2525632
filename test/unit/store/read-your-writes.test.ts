import { expect, test } from 'vitest'

import type { Fetched } from '../../../src/riak/riak-kv.ts'
import type { Blog, PostInput, PostView } from '../../../src/store/blog/blog.ts'
import { interceptRiak } from '../../support/intercept-riak.ts'
import { overrideLimits } from '../../support/limits.ts'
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

const save = async ({ posts }: Blog, base: PostView, input: PostInput) =>
  (await posts.save(base.id, input, { ifMatch: [base.revision], mode: 'change', by: 'ana' }))!

test.each([1, 3])(
  'an unchanged save returns its base from a replica that lacks the last %i saves',
  async (count) => {
    const { writer, reader, miss } = await setUp()
    let { post } = await writer.posts.create({ title: 'One', body: 'old' }, { by: 'ana' })
    await miss(post)
    for (let n = 0; n < count; n++) post = (await save(writer, post, { body: `new ${n}` })).post
    const { body, revision } = post
    expect(await save(reader, post, { body })).toMatchObject({
      post: { body, revision },
      concurrentSaves: [],
    })
  },
)

test('an unchanged save stores a base that the post has lost, and keeps a concurrent edit', async () => {
  const riak = memoryRiak()
  const blog = await blogOn(riak)
  const { post } = await blog.posts.create({ title: 'One', body: 'old' }, { by: 'ana' })
  const location = { type: 'posts', bucket: 'blog', key: post.id }
  const [old] = (await riak.get(location))!.siblings
  const lost = (await save(blog, post, { body: 'new' })).post
  await riak.put(location, old!, { context: (await riak.get(location))!.context })
  expect((await save(blog, post, { title: 'Two' })).post.body).toBe('old')

  await save(blog, lost, { body: 'new' })
  expect(await blog.posts.read(post.id)).toMatchObject({ title: 'Two', body: 'new' })
  expect((await save(blog, lost, { body: 'new' })).changed).toBe(false)
})

test('an unchanged save writes nothing if its base is older than the stored ancestors', async () => {
  overrideLimits({ postAncestorsMax: 2, mergeBaseReadsMax: 4 })
  const blog = await blogOn(memoryRiak())
  const { post: first } = await blog.posts.create({ title: 'One', body: 'old' }, { by: 'ana' })
  let post = first
  for (let n = 0; n < 20; n++) post = (await save(blog, post, { body: `new ${n}` })).post
  expect(await save(blog, first, { body: 'old' })).toMatchObject({ changed: false, post })
})
