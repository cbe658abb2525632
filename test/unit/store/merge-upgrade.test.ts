/** Servers of two releases may merge the same heads differently. A save must not revert text that its author never saw. */

import { expect, test } from 'vitest'

import { applyResolutions } from '../../../src/http/admin/merging/resolution.ts'
import type { Blog } from '../../../src/store/blog/blog.ts'
import { blogOn, memoryRiak } from '../../support/open-blog.ts'

const id = '01HZZZZZZZ0000000000000000'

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
  const at = { type: 'posts', bucket: 'blog', key: id }
  const other = memoryRiak()
  const copy = async (from: typeof riak, to: typeof riak) => {
    const { value, contentType } = (await from.get(at, {}))!.siblings[0]!
    await to.put(at, { value, contentType }, {})
  }
  await copy(riak, other)
  const first = await save(blog, earlier, post.revision)
  await expect.poll(() => Date.now()).toBeGreaterThan(Date.parse(first.post.savedAt) + 2)
  const second = await save(await blogOn(other), later, post.revision)
  await copy(other, riak)
  return { riak, blog, joinedIds: [first.post.revision, second.post.revision].sort().join('.') }
}

test('heads that every release merges alike are served under their joined ids', async () => {
  const { blog, joinedIds } = await diverge(
    'Red boats at dawn.',
    'Blue boats at dawn.',
    'Red boats at noon.',
  )
  expect(await blog.posts.read(id)).toMatchObject({
    body: 'Blue boats at noon.',
    revision: joinedIds,
  })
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
