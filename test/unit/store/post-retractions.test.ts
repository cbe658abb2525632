import { describe, expect, test } from 'vitest'

import type { Blog, PostInput, PostView } from '../../../src/store/blog/blog.ts'
import { blogOn } from '../../support/open-blog.ts'
import { partitionedBlogs } from '../../support/partitioned-blogs.ts'
import { pairwise } from '../../support/rounds.ts'

const by = 'ana'
const body = 'One.\n\nTwo.\n\nThree.'
const future = '2100-01-01T00:00:00.000Z'

async function save(
  blog: Blog,
  base: PostView,
  input: PostInput,
  ifMatch?: '*',
): Promise<PostView> {
  const options = { by, ifMatch: ifMatch ?? base.revision.split('.'), mode: 'change' } as const
  return (await blog.posts.save(base.id, input, options))!.post
}

const listed = async (blog: Blog) =>
  (await blog.listings.page({ kind: 'all' }, { limit: 9 })).entries

/** The post exists on side A only. `isolate` opens a server on side B that knows that nodes are unreachable. */
async function setUp(status: 'draft' | 'published', skewMs = 0) {
  const sides = await partitionedBlogs(skewMs)
  const create = (blog: Blog) =>
    blog.posts.create({ title: 'Post', body, status }, { by, idempotencyKey: 'key' })
  const { post } = await create(sides.a)
  const isolate = async (): Promise<Blog> => {
    const server = await blogOn(sides.b.store, { isSingleNode: false })
    sides.b.store.setHealth(1, 3)
    return server
  }
  const healed = async (): Promise<PostView> => {
    sides.b.store.setHealth(3, 3)
    await sides.heal()
    const merged = (await sides.a.posts.read(post.id))!
    expect(await sides.b.posts.read(post.id)).toEqual(merged)
    expect(await sides.a.jobs.verify()).toEqual([])
    return merged
  }
  return { ...sides, post, create, isolate, healed }
}

test('a save on an unreadable base can return fields to their initial values', async () => {
  const { a, post, heal, isolate, healed } = await setUp('draft')
  const published = await save(a, post, { status: 'published', body: `${body}\n\nSecret.` })
  await heal()
  const b = await isolate()
  await save(b, await save(a, published, { title: 'New' }), { status: 'draft', body })
  await b.settle()
  expect(await listed(b)).toEqual([])
  expect(await healed()).toMatchObject({ status: 'draft', title: 'New', body, conflicts: [] })
})

test('an edit based on an unpublish that has not replicated yet is shown only to authors', async () => {
  const { a, post, heal, isolate, healed } = await setUp('published')
  await heal()
  const b = await isolate()
  await save(b, await save(a, post, { status: 'draft' }), { body: 'Notes' })
  expect(await b.posts.bySlug('post')).toMatchObject({ post: { body } })
  expect(await b.posts.read(post.id, { seen: [] })).toMatchObject({ body: 'Notes' })
  expect(await healed()).toMatchObject({ status: 'draft', body: 'Notes' })
})

test('an edit based on a publication that has not replicated yet does not unpublish the post', async () => {
  const { a, post, heal, isolate, healed } = await setUp('published')
  const draft = await save(a, post, { status: 'draft' })
  await heal()
  const b = await isolate()
  await save(b, await save(a, draft, { status: 'published' }), { body: 'Edited' })
  await save(b, draft, { pinned: true })
  expect(await healed()).toMatchObject({ status: 'published', body: 'Edited', conflicts: [] })
})

test('a side without a replica stores partial saves, and serves no placeholders', async () => {
  const { post, isolate, healed } = await setUp('published')
  const b = await isolate()
  const response = await save(b, post, { summary: 'Short' })
  for (const options of [{}, { seen: [] }]) {
    await expect(b.posts.read(post.id, options)).rejects.toMatchObject({ code: 'BLOG_UNSETTLED' })
  }
  await save(b, response, { title: response.title, body: response.body, pinned: true })
  expect(await healed()).toMatchObject({
    title: 'Post',
    slug: 'post',
    body,
    summary: 'Short',
    pinned: true,
    status: 'published',
    conflicts: [],
  })
})

test('a save without a base revision does not replace a save that its author could not read', async () => {
  const { post, isolate, healed } = await setUp('published')
  const b = await isolate()
  await save(b, post, { title: 'First' })
  await save(b, post, { title: 'Second' }, '*')
  expect((await healed()).conflicts).toMatchObject([{ field: 'title' }])
})

test('an unpublish without a base revision applies from a side without a replica', async () => {
  const { post, isolate, healed } = await setUp('published')
  await save(await isolate(), post, { status: 'draft' }, '*')
  expect(await healed()).toMatchObject({ status: 'draft', title: 'Post', slug: 'post', body })
})

test('a stale edit of a deleted post creates a draft with a conflict', async () => {
  const { a, post, healed } = await setUp('published')
  await save(a, await save(a, post, { status: 'draft', body: 'Notes' }), { status: 'deleted' })
  await save(a, post, { title: 'Stale' })
  expect(await healed()).toMatchObject({
    status: 'draft',
    title: 'Stale',
    body: 'Notes',
    conflicts: [{ field: 'status' }],
  })
})

test('a deletion on a stale base hides the post', async () => {
  const { a, post } = await setUp('published')
  await save(a, post, { title: 'New' })
  expect(await save(a, post, { status: 'deleted' })).toMatchObject({ status: 'draft' })
})

const skews = [-60_001, 60_001]

describe.each(skews)('with the second clock %i ms ahead', (skewMs) => {
  test('a stale save to a post with two heads records overwritten text as a conflict', async () => {
    const { a, b, post, heal } = await setUp('published', skewMs)
    await heal()
    const [early, late] = skewMs > 0 ? [a, b] : [b, a]
    const first = await save(early, post, { body: body.replace('One', 'First') })
    await save(early, first, { body: body.replace('One', 'Precious') })
    await save(late, post, { body: body.replace('Three', 'Elsewhere') })
    await heal()
    await save(late, first, { body: body.replace('One', 'Stale') })
    expect(await late.posts.conflicts(post.id)).toMatchObject([{ hidden: { text: 'Precious.\n' } }])
  })

  test('a retried create neither restores nor overwrites a deleted post', async () => {
    const { a, b, post, create, healed } = await setUp('published', skewMs)
    await save(a, post, { status: 'deleted', body: 'Edited' })
    await create(b)
    expect(await healed()).toMatchObject({ status: 'deleted', body: 'Edited', conflicts: [] })
  })

  test.each<PostInput>([{ status: 'draft' }, { status: 'published', publishedAt: future }])(
    'a post with %j does not take the slug of a public post',
    async (hidden) => {
      const { a, b, post, healed } = await setUp('published', skewMs)
      const { id } = (await b.posts.create({ title: 'Post', ...hidden }, { by })).post
      expect((await healed()).slug).toBe('post')
      expect(await a.posts.bySlug('post')).toMatchObject({ post: { id: post.id } })
      expect((await a.posts.read(id))?.slug).toBe('post-2')
    },
  )
})

const retractions: readonly (readonly [retract: PostInput, reverse: PostInput])[] = [
  [{ status: 'draft' }, { status: 'published' }],
  [{ status: 'deleted' }, { status: 'published' }],
  [{ unlisted: true }, { unlisted: false }],
  [{ commentsClosed: true }, { commentsClosed: false }],
  [{ publishedAt: future }, { publishedAt: '2001-01-01T00:00:00.000Z' }],
]

type Scenario = (skewMs: number, retract: PostInput, reverse: PostInput) => Promise<void>

const repeatRetraction =
  (isReversedFirst: boolean): Scenario =>
  async (skewMs, retract, reverse) => {
    const { a, b, post, heal, healed } = await setUp('published', skewMs)
    const base = await save(a, post, retract)
    await heal()
    await save(
      a,
      isReversedFirst ? await save(a, base, { ...reverse, pinned: true }) : base,
      retract,
    )
    await save(b, base, reverse)
    expect(await healed()).toMatchObject(retract)
  }

const scenarios: Record<string, Scenario> = {
  async 'survives the same retraction and its reversal on the other side, and can then be reversed'(
    skewMs,
    retract,
    reverse,
  ) {
    const { a, b, post, heal, healed } = await setUp('published', skewMs)
    await heal()
    await save(a, await save(a, post, retract), reverse)
    await save(b, post, retract)
    const merged = await healed()
    expect(merged).toMatchObject(retract)
    expect(await save(a, merged, reverse)).not.toMatchObject(retract)
  },
  'takes effect even if the base revision already contains it': repeatRetraction(false),
  'takes effect again after it was reversed on the same side': repeatRetraction(true),
}

const cases = skews.flatMap((skewMs) =>
  retractions.flatMap(([retract, reverse]) =>
    Object.keys(scenarios).map((name) => [retract, name, skewMs, reverse] as const),
  ),
)

test.each(pairwise(cases, ([retract, name, skewMs]) => [JSON.stringify(retract), name, skewMs]))(
  'the retraction %j %s, with the second clock %i ms ahead',
  (retract, name, skewMs, reverse) => scenarios[name]!(skewMs, retract, reverse),
)
