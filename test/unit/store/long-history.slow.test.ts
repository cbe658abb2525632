/** Saves whose base is older than the search for a merge base reaches. */

import { beforeAll, expect, test } from 'vitest'

import type { Bucket } from '../../../buckets/bucket.ts'
import { normaliseFields } from '../../../buckets/posts/fields/post-fields.ts'
import { newPost, posts } from '../../../buckets/posts/bucket.ts'
import { makeRevision, revisions, type Revision } from '../../../buckets/posts/schema.ts'
import type { PostInput } from '../../../src/store/blog/blog.ts'
import { overrideLimits } from '../../support/limits.ts'
import type { MemoryRiakKv } from '../../support/memory-riak/memory-riak-kv.ts'
import { blogOn, memoryRiak } from '../../support/open-blog.ts'
import { rounds } from '../../support/rounds.ts'
import { savePost, useHiddenVersions } from '../../support/save-post.ts'

const id = '01HZZZZZZZ0000000000000000'
const scaledLimits = { mergeBaseReadsMax: rounds(100, 2_000), postAncestorsMax: rounds(25, 500) }
const saves = Math.round(scaledLimits.mergeBaseReadsMax * 1.1)
const current = { body: `Score: ${saves}`, summary: '', tags: [], status: 'published' } as const
const initial = { summary: 'Old', tags: ['a', 'b'], aliases: ['x', 'y'], pinned: true }

function buildRevision(parents: readonly string[], clock: number, input: PostInput): Revision {
  const publishedAt = '2020-01-01T00:00:00Z'
  const fields = normaliseFields({ title: 'Live', status: 'published', publishedAt, ...input })
  return makeRevision({ parents, fields, author: 'bot', conflicts: [], clock, savedAtMs: clock })
}

async function store<T>(
  riak: MemoryRiakKv,
  bucket: Bucket<T>,
  key: string,
  value: T,
): Promise<void> {
  const content = { value: bucket.encode(value), contentType: 'application/json', indexes: [] }
  await riak.put({ type: bucket.type, bucket: 'blog', key }, content)
}

const first = buildRevision([], 0, { ...initial, body: 'Score: 0' })
const stale = { ifMatch: [first.id] }
const fixture = memoryRiak()

beforeAll(async () => {
  let head = first
  for (let n = 1; n <= saves; n++) {
    await store(fixture, revisions, `${id}/${head.id}`, head)
    head = buildRevision([head.id], n, { body: `Score: ${n}` })
  }
  await store(fixture, posts, id, newPost(id, head))
})

async function setUp() {
  overrideLimits(scaledLimits)
  const riak = memoryRiak()
  riak.copyFrom(fixture)
  const blog = await blogOn(riak)
  return { riak, blog, post: (await blog.posts.read(id))! }
}

test('a save beyond the history limit keeps the current post and is offered as conflicts', async () => {
  const { blog, post } = await setUp()
  const merged = await savePost(blog, post, { body: 'Stale' }, stale)
  expect(merged).toMatchObject({ ...current, isPending: false })
  expect(await useHiddenVersions(blog, merged)).toMatchObject({
    ...initial,
    body: 'Stale',
    conflicts: [],
  })
})

test('a retraction beyond the history limit applies', async () => {
  const { blog, post } = await setUp()
  const retractions = { status: 'draft', unlisted: true, commentsClosed: true } as const
  expect(await savePost(blog, post, retractions, stale)).toMatchObject({
    ...current,
    ...retractions,
  })
})

test('a client that continues from its own save beyond the history limit merges normally', async () => {
  const { blog, post } = await setUp()
  const saved = (await blog.posts.save(
    id,
    { body: 'Stale' },
    { ...stale, by: 'ana', mode: 'change' },
  ))!
  const { conflicts } = saved.post
  expect(await savePost(blog, post, { title: 'Next' }, { ifMatch: saved.own })).toMatchObject({
    ...current,
    title: 'Next',
    conflicts,
  })
})

test('a save repairs a post that an older release left pending at the history limit', async () => {
  const { riak, blog, post } = await setUp()
  await store(riak, posts, id, newPost(id, buildRevision([first.id], saves + 1, { body: 'Stale' })))
  const repaired = await savePost(blog, post, { title: 'Repaired' }, { ifMatch: '*' })
  expect(repaired).toMatchObject({ ...current, isPending: false, conflicts: [{ field: 'body' }] })
  await blog.settle()
  expect((await blog.listings.page({ kind: 'all' }, { limit: 1 })).entries).toMatchObject([
    { title: 'Repaired' },
  ])
})
