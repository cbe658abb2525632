/** The attempts of one save count as one edit, wherever and whenever they arrive. */

import { describe, expect, onTestFinished, test } from 'vitest'

import type { Blog, PostView } from '../../../src/store/blog/blog.ts'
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
