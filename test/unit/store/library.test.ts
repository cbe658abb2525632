/** The methods of `Store`, on an in-memory node. */

import { afterEach, beforeEach, expect, test } from 'vitest'

import { createStore } from '../../../src/library/create-store.ts'
import type { Post, Store } from '../../../src/library/store.ts'
import { blogOn, memoryRiak, recordingLog } from '../../support/open-blog.ts'
import { OperationError } from '../../../src/common/errors.ts'
import { systemClock } from '../../../src/common/adapters/system-clock.ts'

const hello = { author: 'Ana', body: 'Hello' }
const unknownId = '01ARZ3NDEKTSV4RRFFQ69G5FAV'

let riak: ReturnType<typeof memoryRiak>
let store: Store
let post: Post

beforeEach(async () => {
  const clock = systemClock()
  riak = memoryRiak()
  const blog = await blogOn(riak, { isSingleNode: true, clock })
  store = createStore(blog, {
    clock,
    log: recordingLog(),
    startSearch: () => expect.unreachable('search starts only when it is used'),
    disconnect: () => blog.stop(),
  })
  post = await store.posts.create(
    { title: 'Boats', body: 'Red boats.', tags: ['The Sea'], status: 'published' },
    { by: 'ann' },
  )
})
afterEach(() => store.close())

test('a post is read, listed, counted and announced', async () => {
  const draft = await store.posts.create({ title: 'Trains' })
  expect(await store.posts.get(post.id)).toEqual({ ...post, author: 'ann' })
  expect(await store.posts.siblings(post.id)).toMatchObject({ siblings: [{}], merged: post })
  const { posts, next } = await store.posts.list({ tag: 'the sea', cursor: null })
  expect([[post], null]).toMatchObject([posts, next])
  expect([draft]).toMatchObject((await store.posts.list({ status: 'draft' })).posts)
  expect((await store.posts.list({ before: '2001-01-01' })).posts).toEqual([])
  expect((await store.tags.list()).tags).toEqual([{ tag: 'the-sea', name: 'The Sea', count: 1 }])
  expect((await store.changes.list()).changes.map(({ id }) => id)).toContain(draft.id)
})

test('a canonical URL is validated, and is unchanged by a complete post that lacks it', async () => {
  const canonicalUrl = 'https://first.example/boats'
  const { canonicalUrl: saved, ...older } = await store.posts.update(post, { canonicalUrl })
  expect([post.canonicalUrl, saved]).toEqual(['', canonicalUrl])
  expect(await store.posts.update(older, { ...older, body: 'Blue.' })).toMatchObject({
    canonicalUrl,
  })
  await expect(
    store.posts.update(older, { canonicalUrl: 'ftp://a.example' }),
  ).rejects.toMatchObject({ issues: [{ field: 'canonicalUrl' }] })
})

test('a revision that is passed back is restored', async () => {
  const edited = await store.posts.update(post, { title: 'Ships' })
  const revision = await store.posts.revision(post.id, post.revision)
  expect(await store.posts.update(edited, revision!)).toMatchObject({ id: post.id, title: 'Boats' })
})

test.each([
  [{ published_at: '2090-01-01' }, 'published_at: is unknown; did you mean publishedAt?'],
  [{ isPublic: false }, 'isPublic: is read-only'],
  [{ relations: [{ type: 'cites', to: 'tag:x', note: 'x' }] }, 'relations.0.note: is unknown'],
])('a write with %j is rejected', async (sent, message) => {
  const fields = { title: 'New', ...sent }
  await expect(store.posts.create(fields)).rejects.toThrow(message)
  await expect(store.posts.update(post, fields)).rejects.toThrow(message)
  expect(await store.posts.get(post.id)).toEqual(post)
})

test('a postponed post is neither public nor listed, even if its listing is outdated', async () => {
  const error = new OperationError('BLOG_REFUSED_BY_RIAK', 'injected')
  riak.faults.inject({ call: 'put', type: 'indexes', times: Infinity }, { kind: 'fail', error })
  const saved = await store.posts.update(post, { publishedAt: '2999-01-01T00:00:00Z' })
  expect(saved).toMatchObject({ status: 'published', isPublic: false })
  expect((await store.posts.list()).posts).toEqual([])
})

test('a moderator can undo a decision with its result', async () => {
  const spam = await store.comments.moderate(await store.comments.add(post.id, hello), 'spam')
  expect(await store.comments.moderate(spam, 'approved')).toMatchObject({ status: 'approved' })
})

test('an undefined field in a copied post leaves the stored value unchanged', async () => {
  expect(await store.posts.update(post, { ...post, body: undefined } as never)).toEqual(post)
})

test('modifying a result does not affect later reads', async () => {
  Object.assign((await store.posts.get(post.id))!.tags, ['modified'])
  expect((await store.posts.get(post.id))!.tags).toEqual(['the-sea'])
})

test('overlapping edits are a conflict until a save resolves it', async () => {
  await store.posts.update(post, { body: 'Blue boats.' })
  const merged = await store.posts.update(post, { body: 'Green boats.' })
  expect(await store.posts.conflicts(post.id)).toMatchObject([
    { ...merged.conflicts[0], hidden: { text: 'Blue boats.' }, shown: { text: 'Green boats.' } },
  ])
  const resolves = merged.conflicts.map(({ id }) => id)
  const resolved = await store.posts.update(merged, { body: 'Teal boats.', resolves })
  expect(await store.posts.delete(resolved)).toMatchObject({ status: 'deleted', conflicts: [] })
})

test('deleting a post from a stale revision keeps the later edit as a draft', async () => {
  await store.posts.update(post, { title: 'Ships' })
  expect(await store.posts.delete(post)).toMatchObject({
    title: 'Ships',
    status: 'draft',
    isPublic: false,
  })
})

test('only an idempotency key makes equal comments one', async () => {
  for (const options of [{}, {}, { idempotencyKey: 'k' }, { idempotencyKey: 'k' }])
    await store.comments.add(post.id, hello, options)
  expect((await store.comments.list(post.id)).comments).toHaveLength(3)
  const other = await store.comments.add(
    post.id,
    { ...hello, body: 'Bye' },
    { idempotencyKey: 'k' },
  )
  expect(other.body).toBe('Bye')
  const { next } = await store.comments.list(post.id, { limit: 3 })
  expect((await store.comments.list(post.id, { cursor: next })).comments).toHaveLength(1)
})

test('approving a comment needs its current revision', async () => {
  const comment = await store.comments.add(post.id, { ...hello, status: 'pending' })
  await store.comments.moderate({ id: comment.id, postId: post.id }, 'spam')
  await expect(store.comments.moderate(comment, 'approved')).rejects.toMatchObject({
    code: 'BLOG_COMMENT_CHANGED',
  })
  const [current] = (await store.comments.queue({ status: 'spam' })).comments
  expect(await store.comments.moderate(current!, 'approved')).toMatchObject({ status: 'approved' })
})

test("a comment cannot be read, moderated or listed with another post's id", async () => {
  const other = await store.posts.create({ title: 'Trains', status: 'published' })
  const comment = await store.comments.add(post.id, hello)
  await store.comments.add(post.id, hello)
  const { next: cursor } = await store.comments.list(post.id, { limit: 1 })
  for (const postId of [other.id, unknownId, post.slug, '']) {
    expect(await store.comments.get(postId, comment.id)).toBeUndefined()
    await expect(store.comments.moderate({ ...comment, postId }, 'spam')).rejects.toMatchObject({
      code: 'BLOG_NOT_FOUND',
    })
    expect((await store.comments.list(postId, { cursor })).comments).toEqual([])
  }
  expect(await store.comments.get(post.id, comment.id)).toEqual(comment)
})

test("a post cannot be updated from another post's revision", async () => {
  const { id } = await store.posts.create({ title: 'Trains' })
  await expect(store.posts.update({ ...post, id }, { title: 'T' })).rejects.toMatchObject({
    code: 'BLOG_NOT_A_REVISION',
  })
})

test('a read of an unknown id is undefined, and a write is rejected', async () => {
  expect(await store.posts.get(unknownId)).toBeUndefined()
  expect(await store.comments.get(post.id, unknownId)).toBeUndefined()
  for (const write of [
    () => store.posts.delete({ ...post, id: unknownId }),
    () => store.comments.add(unknownId, hello),
    () => store.comments.moderate({ id: unknownId, postId: post.id }, 'spam'),
  ])
    await expect(write()).rejects.toMatchObject({ code: 'BLOG_NOT_FOUND' })
})

test.each([
  ['content', () => store.posts.create({ title: 'T', content: 'Text' } as never)],
  ['unlisted', () => store.posts.update(post, { unlisted: 'true' } as never)],
  ['base', () => store.posts.update(post.id as never, { title: 'T' })],
  ['by', () => store.posts.delete(post, { by: 'merge' })],
  ['type', () => store.posts.update(post, { data: { a: 'b' } })],
  ['id', () => store.posts.conflicts(post as never)],
  ['id', () => store.posts.update(post, { ...post, id: unknownId } as Post)],
  ['base', () => store.posts.delete(store.posts.get(post.id) as never)],
  ['slug', () => store.posts.list({ slug: undefined } as never)],
  ['limit', () => store.posts.list({ limit: 0 })],
])('an invalid argument is rejected with its name: %s', async (name, call) => {
  await expect(call()).rejects.toMatchObject({
    code: 'BLOG_INVALID_INPUT',
    issues: [{ field: name }],
  })
})

test('a closed store rejects calls', async () => {
  await store.close()
  await expect(store.tags.list()).rejects.toThrow('the store is closed')
})
