/** Servers of two releases may merge the same heads differently. A save must not revert text that its author never saw. */

import { assert, expect, test } from 'vitest'

import type { Bucket } from '../../../buckets/bucket.ts'
import { addRevision, mergePosts, posts } from '../../../buckets/posts/bucket.ts'
import { isReference, revisions } from '../../../buckets/posts/schema.ts'
import { mergeRevision, view } from '../../../buckets/posts/view.ts'
import { applyResolutions } from '../../../src/store/blog/conflicts/resolution.ts'
import type { RiakKv } from '../../../src/riak/riak-kv.ts'
import type { Blog } from '../../../src/store/blog/blog.ts'
import { blogOn, memoryRiak } from '../../support/open-blog.ts'

const id = '01HZZZZZZZ0000000000000000'
const boats = ['Red boats at dawn.', 'Blue boats at dawn.', 'Red boats at noon.'] as const
const postAt = { type: 'posts', bucket: 'blog', key: id }

const save = async (blog: Blog, body: string, revision: string) =>
  (await blog.posts.save(
    id,
    { body },
    { ifMatch: revision.split('.'), mode: 'change', by: 'ann' },
  ))!

/** Stores two concurrent saves as siblings. */
async function diverge(base: string, earlier: string, later: string) {
  const riak = memoryRiak()
  const blog = await blogOn(riak)
  const { post } = await blog.posts.create({ title: 'Notes', body: base }, { id, by: 'ann' })
  const other = memoryRiak()
  const copy = async (from: typeof riak, to: typeof riak) => {
    const { value, contentType } = (await from.get(postAt, {}))!.siblings[0]!
    await to.put(postAt, { value, contentType }, {})
  }
  await copy(riak, other)
  const first = await save(blog, earlier, post.revision)
  await expect.poll(() => Date.now()).toBeGreaterThan(Date.parse(first.post.savedAt) + 2)
  const second = await save(await blogOn(other), later, post.revision)
  await copy(other, riak)
  return { riak, blog, joinedIds: [first.post.revision, second.post.revision].sort().join('.') }
}

test('heads that every release merges alike are served under their joined ids', async () => {
  const { blog, joinedIds } = await diverge(...boats)
  expect(await blog.posts.read(id)).toMatchObject({
    body: 'Blue boats at noon.',
    revision: joinedIds,
  })
})

function decode<T>(bucket: Bucket<T>, bytes: Uint8Array): T {
  const parsed = bucket.parse(bytes)
  assert(parsed.kind === 'value')
  return parsed.value
}

const readStored = async (riak: RiakKv) =>
  (await riak.get(postAt))!.siblings.map(({ value }) => decode(posts, value)).reduce(mergePosts)

test.each([
  ['a sweep', (blog: Blog) => blog.sweeper.sweepOnce(0)],
  ['an index rebuild', (blog: Blog) => blog.jobs.rebuild()],
])('%s stores a clean merge as the only head, once', async (_name, repair) => {
  const { riak, blog, joinedIds } = await diverge(...boats)
  // Earlier releases leave both heads in one sibling.
  const { context, siblings } = (await riak.get(postAt))!
  const value = await readStored(riak)
  const content = { ...siblings[0]!, value: posts.encode(value), indexes: posts.indexes(value) }
  await riak.put(postAt, content, { context })
  const before = (await blog.posts.read(id))!

  await repair(blog)
  const { heads } = await readStored(riak)
  expect(heads).toMatchObject([{ parents: joinedIds.split('.'), fields: { body: before.body } }])
  expect(await blog.posts.read(id)).toEqual({ ...before, revision: heads[0]!.id })
  expect(await blog.sweeper.sweepOnce(0)).toMatchObject({ healed: 0 })

  const { post } = await save(blog, 'Red boats at dusk.', joinedIds)
  expect(post).toMatchObject({ body: 'Red boats at dusk.', conflicts: [] })
})

test('repair leaves both heads of a conflict', async () => {
  const { blog, joinedIds } = await diverge('Red boats.', 'Blue boats.', 'Green boats.')
  await blog.sweeper.sweepOnce(0)
  expect((await blog.posts.read(id))?.revision).toBe(joinedIds)
})

test.each([
  ['before', false],
  ['after', true],
])('another release’s merge stays if it arrives %s this release’s', async (_name, hasOurs) => {
  const { riak, blog } = await diverge('It is safe.', 'It was safe.', 'It seems safe.')
  const value = await readStored(riak)
  const baseId = value.heads[0]!.parents[0]!
  const base = await riak.get({ type: 'revisions', bucket: 'blog', key: `${id}/${baseId}` })
  const ours = view(value, new Map([[baseId, decode(revisions, base!.siblings[0]!.value)]]))!
  const body = 'It was and seems safe.'
  const theirs = { ...ours, fields: { ...ours.fields, body }, conflicts: [] }
  for (const head of value.heads) {
    if (isReference(head)) continue
    const at = { type: 'revisions', bucket: 'blog', key: `${id}/${head.id}` }
    await riak.put(at, { value: revisions.encode(head), contentType: 'application/json' })
  }
  for (const merged of hasOurs ? [ours, theirs] : [theirs]) {
    const stored = posts.encode(addRevision(value, mergeRevision(merged)))
    await riak.put(postAt, { value: stored, contentType: 'application/json' })
  }
  expect(await blog.posts.read(id)).toMatchObject({ body, conflicts: [] })
  await blog.sweeper.sweepOnce(0)
  expect((await readStored(riak)).heads).toMatchObject([{ fields: { body }, conflicts: [] }])
})

test('a merge that earlier releases compute differently is served as a stored revision', async () => {
  const { riak, blog } = await diverge(
    'Take 1.5 mg daily.',
    'Take 2.5 mg daily.',
    'Take 1.75 mg daily.',
  )
  const post = (await blog.posts.read(id))!
  expect(post).toMatchObject({ body: 'Take 1.75 mg daily.', conflicts: [{ field: 'body' }] })
  expect(
    await riak.get({ type: 'revisions', bucket: 'blog', key: `${id}/${post.revision}` }, {}),
  ).toBeDefined()
  expect((await (await blogOn(riak)).posts.read(id))?.revision).toBe(post.revision)
})

test('a save based on an earlier release’s merge keeps the text that this merge hid', async () => {
  const seen = 'Intro.\nBlue boats sail.\n'
  const { blog, joinedIds } = await diverge(
    'Intro.\nRed boats sail.\n',
    'Intro.\nA new line.\nRed boats sail.\n',
    seen,
  )
  const { post } = await save(blog, `${seen}\nThe end.\n`, joinedIds)
  const hidden = (await blog.posts.conflicts(id))!.map((conflict) => conflict.hidden.text)
  expect(post.body).toContain('The end.')
  expect(post.body + hidden.join('')).toContain('A new line.')
})

test.each([
  [
    'a move that lost to a deletion',
    'One.\n\nTwo.\n\nThree.\n\nFour.\n',
    'One.\n\nThree.\n\nFour.\n',
    'One.\n\nThree.\n\nFour.\n\nTwo.\n',
    'One.\n\nThree.\n\nFour.\n\nTwo.\n',
  ],
  [
    'a line above a merged insertion',
    'The sky is blue.',
    'The sky is red.\n\nMore.',
    'The sky is grey.',
    'The sky is red.\n\nMore.',
  ],
])('an author can choose the hidden version of %s', async (_name, base, earlier, later, body) => {
  const { blog } = await diverge(base, earlier, later)
  const conflicts = (await blog.posts.conflicts(id))!
  const choices = new Map(
    conflicts.map((each) => [each.id, { resolution: 'hidden' as const, customText: '' }]),
  )
  expect(applyResolutions((await blog.posts.read(id))!, conflicts, choices).input).toEqual({ body })
})
