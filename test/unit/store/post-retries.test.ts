/** The attempts of one save count as one edit, wherever and whenever they arrive. */

import { describe, expect, onTestFinished, test } from 'vitest'

import type { Blog, PostInput, PostView, SaveOptions } from '../../../src/store/blog/blog.ts'
import { partitionedBlogs } from '../../support/partitioned-blogs.ts'
import { exportsFolder, newBlog, runTestExport, runTestRestore } from '../../support/round-trip.ts'
import { createPost, savePost } from '../../support/save-post.ts'

const body = 'Boats.\n\nNets.'
const longer = 'Boats.\n\nCall 555 0100.\n\nNets.'
const publication = { title: 'Post', body: longer, status: 'published' } as const
const keyed = { ifMatch: '*', idempotencyKey: 'one' } as const

const read = async (blog: Blog, { id }: PostView) => (await blog.posts.read(id))!

async function partitionDraft(skewMs = 1_001) {
  const sides = await partitionedBlogs(skewMs)
  const draft = await createPost(sides.a, { body, status: 'draft' })
  await sides.heal()
  return { ...sides, draft }
}

describe.each([1_001, -1_001])(
  'a save retried across a partition, with a skew of %i ms,',
  (skewMs) => {
    test.each([
      ['PATCH', {}],
      ['PUT', { mode: 'replace' }],
      ['any base and an idempotency key', keyed],
    ] as const)(
      'does not restore removed text, and keeps the earlier date: %s',
      async (_name, options) => {
        const { a, b, heal, draft } = await partitionDraft(skewMs)
        const first = await savePost(a, draft, publication, options)
        await savePost(b, draft, { summary: 'From b' })
        const retry = await savePost(b, draft, publication, options)
        await savePost(b, retry, { body })
        await heal()
        const { publishedAt } = skewMs > 0 ? first : retry
        expect(await read(a, draft)).toMatchObject({
          body,
          publishedAt,
          summary: 'From b',
          conflicts: [],
        })
        expect(await read(b, draft)).toEqual(await read(a, draft))
      },
    )

    test.each([
      { publishedAt: '2001-01-01T00:00:00.000Z' },
      { status: 'draft' },
      { status: 'deleted' },
    ] as const)('does not conflict with a later change to %o', async (change) => {
      const { a, b, heal, draft } = await partitionDraft(skewMs)
      await savePost(a, draft, publication)
      await savePost(b, await savePost(b, draft, publication), change)
      await heal()
      expect(await read(a, draft)).toMatchObject({ ...change, conflicts: [] })
    })
  },
)

test('a retried unpublish with an idempotency key preserves another unpublish in its base', async () => {
  const { a, b, heal, draft } = await partitionDraft()
  await savePost(a, await savePost(a, draft, { status: 'draft' }, keyed), publication)
  await savePost(b, draft, { status: 'draft' })
  await savePost(b, draft, { status: 'draft' }, keyed)
  await heal()
  expect((await read(a, draft)).status).toBe('draft')
})

test.each([
  ['is a new retraction without an idempotency key', undefined, 'draft'],
  ['has no effect with the same idempotency key', 'one', 'published'],
])('a repeated unpublish %s', async (_name, idempotencyKey, status) => {
  const { blog } = await newBlog()
  const post = await createPost(blog)
  const unpublish = () => savePost(blog, post, { status: 'draft' }, { idempotencyKey })
  await savePost(blog, await unpublish(), { status: 'published' })
  expect((await unpublish()).status).toBe(status)
})

test.each([
  ['key', {}, { idempotencyKey: 'two' }],
  ['user', {}, { by: 'ben' }],
  ['input', { summary: 'Other' }, {}],
])('a save with another %s is not a retry', async (_name, input, options) => {
  const { blog } = await newBlog()
  const post = await createPost(blog, { body })
  await savePost(blog, await savePost(blog, post, publication, keyed), { body })
  const saved = await savePost(blog, post, { ...publication, ...input }, { ...keyed, ...options })
  expect(saved.body).toBe(longer)
})

test('a retry is recognised after an export and restore', async () => {
  const [{ blog }, { blog: restored }] = [await newBlog(), await newBlog()]
  const folder = exportsFolder()
  onTestFinished(() => folder.remove())
  const post = await createPost(blog, { body })
  const { revision } = await savePost(blog, await savePost(blog, post, publication, keyed), {
    body,
  })
  await runTestExport(blog, folder.at('export'))
  await runTestRestore(restored, folder.at('export'))
  expect(await savePost(restored, post, publication, keyed)).toMatchObject({ body, revision })
})

test('joined ids keep standing for the text of earlier releases, which count a retry twice', async () => {
  const { a, b, heal, draft } = await partitionDraft()
  const first = await savePost(a, draft, publication)
  const removal = await savePost(b, await savePost(b, draft, publication), { body })
  await heal()
  expect((await read(a, draft)).revision).not.toContain('.')
  const ifMatch = [first.revision, removal.revision]
  const saved = await a.posts.save(
    draft.id,
    { title: 'New' },
    { ifMatch, mode: 'change', by: 'ana' },
  )
  expect((await a.posts.revision(draft.id, saved!.own[0]!))?.body).toBe(longer)
  expect(saved?.post.title).toBe('New')
})

describe('one idempotency key for several saves without a base', () => {
  async function setUp(input: PostInput = {}) {
    const { blog } = await newBlog()
    const post = await createPost(blog, input)
    const send = async (change: PostInput, options: Partial<SaveOptions> = {}) =>
      (await blog.posts.save(post.id, change, { by: 'ana', mode: 'change', ...keyed, ...options }))!
    return { blog, post, send }
  }

  test.each<[PostInput, PostInput]>([
    [{ status: 'draft' }, { status: 'published' }],
    [{ commentsClosed: true }, { commentsClosed: false }],
    [{ title: 'One' }, { title: 'Two' }],
  ])('applies %o again after %o, and recognises its retry', async (first, second) => {
    const { blog, send } = await setUp()
    await send(first)
    await send(second)
    const again = await send(first)
    expect(again).toMatchObject({ changed: true, post: first })
    expect(again.isReplay).toBeUndefined()

    const post = await savePost(blog, again.post, second, { by: 'ben' })
    expect(await send(first)).toMatchObject({ isReplay: true, own: again.own, post })
  })

  test('applies every one of several alternating edits', async () => {
    const { send } = await setUp()
    for (const title of ['One', 'Two', 'One', 'Two', 'One', 'Three', 'One'])
      expect((await send({ title })).post.title).toBe(title)
  })

  test.each<[PostInput, PostInput]>([
    [{ status: 'published' }, { status: 'draft' }],
    [{ status: 'draft' }, { status: 'deleted' }],
    [{ unlisted: false, title: 'Listed' }, { unlisted: true }],
    [{ publishedAt: '2001-01-01T00:00:00.000Z' }, { publishedAt: '2100-01-01T00:00:00.000Z' }],
  ])('does not repeat %o to reverse %o', async (first, retraction) => {
    const { send } = await setUp({ status: 'draft' })
    await send(first)
    await send(retraction)
    expect(await send(first)).toMatchObject({ isReplay: true, post: retraction })
  })

  test('applies only the retractions of repeated input that would also reverse one', async () => {
    const { send } = await setUp()
    const first = { status: 'draft', unlisted: false, title: 'One' } as const
    await send(first)
    await send({ status: 'published', unlisted: true, title: 'Two' })
    const { post } = await send(first)
    expect(post).toMatchObject({ status: 'draft', unlisted: true, title: 'Two' })
    expect(await send(first)).toMatchObject({ isReplay: true, post })
  })

  test('unpublishes again after other input that changed nothing', async () => {
    const { blog, send } = await setUp()
    const { post } = await send({ status: 'draft' })
    const { revision } = await savePost(blog, post, { status: 'published' }, { by: 'ben' })
    expect((await send({ status: 'published' })).post.revision).toBe(revision)
    expect((await send({ status: 'draft' })).post.status).toBe('draft')
  })

  test('unpublishes again after other input that was replayed', async () => {
    const { blog, send } = await setUp({ status: 'draft' })
    await send({ status: 'published' })
    const { post } = await send({ status: 'draft' })
    expect(await send({ status: 'published' })).toMatchObject({ isReplay: true, post })
    await savePost(blog, post, { status: 'published' }, { by: 'ben' })
    expect((await send({ status: 'draft' })).post.status).toBe('draft')
  })

  test('still replays a save if only another user or key has had other input', async () => {
    const { send } = await setUp()
    await send({ title: 'One' })
    await send({ title: 'Two' }, { by: 'ben' })
    await send({ title: 'Three' }, { idempotencyKey: 'two' })
    expect(await send({ title: 'One' })).toMatchObject({ isReplay: true, post: { title: 'Three' } })
  })

  test('still replays a save that names its base', async () => {
    const { post, send } = await setUp()
    const named = { ifMatch: [post.revision] }
    await send({ title: 'One' }, named)
    await send({ title: 'Two' })
    expect(await send({ title: 'One' }, named)).toMatchObject({ post: { title: 'Two' } })
  })

  test('counts the repeated save once if it is retried across a partition', async () => {
    const { a, b, heal, draft } = await partitionDraft()
    await savePost(a, draft, { body: longer }, keyed)
    await savePost(a, draft, { body }, keyed)
    await heal()
    await savePost(a, draft, { body: longer }, keyed)
    await savePost(b, draft, { summary: 'From b' })
    const retry = await savePost(b, draft, { body: longer }, keyed)
    expect(retry.body).toBe(longer)
    await savePost(b, retry, { body })
    await heal()
    expect(await read(a, draft)).toMatchObject({ body, summary: 'From b', conflicts: [] })
  })
})
