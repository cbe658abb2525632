import { beforeEach, describe, expect, test } from 'vitest'

import type { Blog, PostInput, PostView } from '../../../src/store/blog/blog.ts'
import { blogOn, memoryRiak } from '../../support/open-blog.ts'
import { partitionedBlogs } from '../../support/partitioned-blogs.ts'
import { createPost, savePost } from '../../support/save-post.ts'

let blog: Blog
beforeEach(async () => {
  blog = await blogOn(memoryRiak())
})

const redirect = { kind: 'moved', slug: 'renamed' }
const createRenamed = async (on: Blog, input?: PostInput): Promise<PostView> =>
  savePost(on, await createPost(on, input), { slug: 'renamed' })

describe('the former slug of a public post', () => {
  test.each<PostInput>([
    { status: 'draft' },
    { status: 'draft', slug: 'post' },
    { status: 'draft', slug: 'post', publishedAt: '2001-01-01T00:00:00Z' },
    { status: 'published' },
    { status: 'published', slug: 'post', publishedAt: '2100-01-01T00:00:00Z' },
  ])('keeps redirecting while %j is created, published and deleted', async (input) => {
    await createRenamed(blog)
    let other = await createPost(blog, input)
    expect(other.slug).toBe('post-2')
    for (const status of ['draft', 'published', 'deleted'] as const) {
      other = await savePost(blog, other, { status })
      expect(await blog.posts.bySlug('post')).toMatchObject(redirect)
    }
    expect(await blog.jobs.verify()).toEqual([])
  })

  test('can be given to another public post, which keeps it through deletion', async () => {
    await createRenamed(blog)
    let other = await savePost(blog, await createPost(blog), { slug: 'post' })
    for (const status of ['draft', 'deleted', 'draft', 'published'] as const) {
      other = await savePost(blog, other, { status })
      expect(other.slug).toBe('post')
      expect(await blog.posts.findOwnerId({ slug: 'post' })).toBe(other.id)
    }
  })

  test('stays reserved while the post is unpublished', async () => {
    const post = await savePost(blog, await createRenamed(blog), { status: 'draft' })
    expect((await createPost(blog)).slug).toBe('post-2')
    expect((await savePost(blog, post, { slug: 'post' })).slug).toBe('post')
  })

  test('is skipped when slugs are numbered', async () => {
    await createPost(blog)
    await createRenamed(blog)
    expect((await createPost(blog)).slug).toBe('post-3')
  })

  test.each(['draft', 'deleted'] as const)(
    'redirects after a partition in which a draft claimed it (now %s)',
    async (status) => {
      const { a, b, heal } = await partitionedBlogs(60_000)
      await createRenamed(a)
      const draft = await savePost(b, await createPost(b, { status: 'draft' }), { status })
      await heal()
      expect(await a.posts.bySlug('post')).toMatchObject(redirect)
      const restored = await savePost(a, (await a.posts.read(draft.id))!, { status: 'draft' })
      await savePost(a, restored, { status: 'published' })
      expect(await a.posts.bySlug('post')).toMatchObject(redirect)
    },
  )

  test.each([60_000, -60_000])(
    'stays with a post whose creation was retried beside a draft, on a clock %i ms ahead',
    async (skewMs) => {
      const { a, b, heal } = await partitionedBlogs(skewMs)
      const id = '0'.repeat(26)
      const create = async (on: Blog): Promise<string> =>
        (await on.posts.create({ title: 'Post', status: 'published' }, { by: 'ben', id })).post.slug
      await createPost(b, { status: 'draft' })
      expect([await create(a), await create(b)]).toEqual(['post', 'post-2'])
      await heal()
      expect(await a.posts.findOwnerId({ slug: 'post' })).toBe(id)
      expect((await a.posts.bySlug('post')).kind).toMatch(/^(?:moved|post)$/)
    },
  )

  test('redirects after a partition in which a retry of its creation lost the slug to a draft', async () => {
    const { a, b, heal } = await partitionedBlogs(60_000)
    const create = (on: Blog): Promise<PostView> =>
      on.posts
        .create({ title: 'Post', status: 'published' }, { by: 'ben', id: '0'.repeat(26) })
        .then(({ post }) => post)
    await savePost(a, await create(a), { slug: 'renamed' })
    await createPost(b, { status: 'draft' })
    expect((await create(b)).slug).toBe('post-2')
    await heal()
    expect(await a.posts.findOwnerId({ slug: 'post' })).toBe('0'.repeat(26))
    expect(await a.posts.bySlug('post')).toMatchObject({ kind: 'moved' })
  })
})

describe('a slug that the editor replaced in a draft', () => {
  const inEditor = { together: { mark: 'version', writers: [] } }

  test('redirects if an API client replaced it instead', async () => {
    await savePost(blog, await createRenamed(blog, { status: 'draft' }), { status: 'published' })
    expect(await blog.posts.bySlug('post')).toMatchObject(redirect)
  })

  test('does not resolve once the post is published or deleted', async () => {
    const draft = await createPost(blog, { status: 'draft' })
    let post = await savePost(blog, draft, { slug: 'renamed' }, inEditor)
    for (const status of ['published', 'deleted'] as const) {
      post = await savePost(blog, post, { status })
      expect(await blog.posts.bySlug('post')).toEqual({ kind: 'none' })
    }
    // Publishing apps identify a draft by the URL that they were given.
    expect(await blog.posts.findOwnerId({ slug: 'post' })).toBe(post.id)
  })

  test('does not resolve if the rename was merged with another edit', async () => {
    const draft = await createPost(blog, { status: 'draft' })
    await savePost(blog, draft, { tags: ['other'] })
    await savePost(blog, draft, { slug: 'renamed', status: 'published' }, inEditor)
    expect(await blog.posts.bySlug('post')).toEqual({ kind: 'none' })
  })

  test('redirects if it was public before the post was unpublished and its date cleared', async () => {
    const draft = await savePost(blog, await createPost(blog), {
      status: 'draft',
      publishedAt: null,
    })
    await savePost(blog, await savePost(blog, draft, { slug: 'renamed' }, inEditor), {
      status: 'published',
    })
    expect(await blog.posts.bySlug('post')).toMatchObject(redirect)
  })

  test('redirects if the post was published concurrently, as on the other side of a partition', async () => {
    const draft = await createPost(blog, { status: 'draft' })
    await savePost(blog, draft, { slug: 'renamed' }, inEditor)
    await savePost(blog, draft, { status: 'published' })
    expect(await blog.posts.bySlug('post')).toMatchObject(redirect)
  })
})

test('the former slug of a draft is free', async () => {
  await createRenamed(blog, { status: 'draft' })
  expect((await createPost(blog, { status: 'draft' })).slug).toBe('post')
})

test('a deleted post is restored at its URL although a draft has the same title', async () => {
  const post = await savePost(blog, await createPost(blog), { status: 'deleted' })
  await createPost(blog, { status: 'draft' })
  expect((await savePost(blog, post, { status: 'published' })).slug).toBe('post')
})

test('a draft cannot take the id-based URL of a public post', async () => {
  const slug = (await createRenamed(blog)).id.toLowerCase()
  await createPost(blog, { status: 'draft', slug })
  expect(await blog.posts.bySlug(slug)).toMatchObject(redirect)
})

test('a draft cannot take the alias of a public post', async () => {
  const aliases = ['old.html']
  await createRenamed(blog, { aliases })
  await blog.posts.create({ title: 'Draft', aliases }, { by: 'ben', id: '0'.repeat(26) })
  expect(await blog.posts.byAlias('old.html')).toMatchObject(redirect)
})

describe('publishing a draft that has a numbered slug', () => {
  const status = 'published'
  let original: PostView
  beforeEach(async () => {
    original = await savePost(blog, await createPost(blog), { status: 'deleted' })
  })
  const createDraft = (input?: PostInput) => createPost(blog, { status: 'draft', ...input })

  test.each<[PostInput, PostInput]>([
    [{}, { status }],
    [{ title: 'Other', slug: 'post' }, { status }],
    [{ publishedAt: '2001-01-01T00:00:00Z' }, { status }],
    [{}, { status, slug: 'post-2' }],
    [{}, { status, publishedAt: '2100-01-01T00:00:00Z' }],
  ])('takes the slug of a deleted post (created with %j, saved with %j)', async (input, change) => {
    const draft = await savePost(blog, await createDraft(input), { body: 'Edited' })
    expect(draft.slug).toBe('post-2')
    const post = await savePost(blog, draft, change)
    expect(post.slug).toBe('post')
    for (const slug of ['post', 'post-2'])
      expect(await blog.posts.findOwnerId({ slug })).toBe(post.id)
    const retried = await savePost(blog, draft, change)
    expect(retried).toMatchObject({ slug: 'post', conflicts: [] })
    expect(await blog.jobs.verify()).toEqual([])
  })

  test('keeps it, without another revision, if the deleted post was restored', async () => {
    const draft = await createDraft()
    await savePost(blog, original, { status })
    const saved = (await blog.posts.save(
      draft.id,
      { status },
      { by: 'ana', ifMatch: '*', mode: 'change' },
    ))!
    expect(saved.post).toMatchObject({ slug: 'post-2', revision: saved.own[0] })
  })

  test('keeps a number that the author chose', async () => {
    const renamed = await savePost(blog, await createDraft(), { slug: 'post-7' })
    for (const draft of [renamed, await createDraft({ slug: 'post-8' })])
      expect((await savePost(blog, draft, { status })).slug).toBe(draft.slug)
  })

  test('keeps it if the post has been public there', async () => {
    const owner = await createPost(blog)
    let post = await createPost(blog)
    await savePost(blog, owner, { status: 'deleted' })
    for (const change of [
      { body: 'Edited' },
      { status: 'draft', publishedAt: null },
      { status },
    ] as const)
      post = await savePost(blog, post, change)
    expect(post.slug).toBe('post-2')
  })
})
