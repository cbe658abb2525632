/**
 * A save can be based on a revision that the post object does not record: a merge that a read computed, or a save whose
 * replicas were lost. The post's earlier ancestors are then not connected to its heads.
 */
import { describe, expect, test } from 'vitest'

import type { PostInput, PostView } from '../../../src/store/blog/blog.ts'
import { interceptRiak, lost } from '../../support/intercept-riak.ts'
import { blogOn, memoryRiak } from '../../support/open-blog.ts'

const by = 'anna'

/** Creates a post with a deferred save, which has been replayed. */
async function setUp() {
  const riak = memoryRiak()
  const blog = await blogOn(riak)
  const body = 'one\n\ntwo\n\nthree'
  const { post } = await blog.posts.create({ title: 'Trip', body, status: 'published' }, { by })
  const at = { type: 'posts', bucket: 'blog', key: post.id }

  async function save(base: PostView, input: PostInput, server = blog): Promise<PostView> {
    const ifMatch = base.revision.split('.')
    const saved = await server.posts.save(post.id, input, { by, ifMatch, mode: 'change' })
    await server.settle()
    return saved!.post
  }
  const edit = (base: PostView, word: string, server = blog) =>
    save(base, { body: base.body.replace(word, `${word} edited`) }, server)
  const read = async () => (await blog.posts.read(post.id))!

  /** @returns the id of the unrecorded revision. */
  async function saveAfterGap(input: PostInput): Promise<string> {
    const before = (await riak.get(at))!
    const unrecorded = await save(await read(), input)
    const { context } = (await riak.get(at))!
    await riak.put(at, before.siblings[0]!, { context })
    await save(unrecorded, { title: `${unrecorded.title}!` })
    return unrecorded.revision
  }

  await save(post, { summary: 'First' })
  const withoutRevisions = interceptRiak(riak, {
    beforeGet({ type }) {
      if (type === 'revisions') throw lost()
    },
  })
  const deferred = await edit(post, 'one', await blogOn(withoutRevisions, { isSingleNode: false }))
  expect(deferred.isPending).toBe(true)
  await save(await read(), { summary: 'Second' })
  return { riak, deferred, edit, read, saveAfterGap }
}

describe('a save based on a deferred save whose replay precedes an unrecorded revision', () => {
  test('is merged, also after a second unrecorded revision', async () => {
    const { deferred, edit, read, saveAfterGap } = await setUp()
    await saveAfterGap({ body: 'first\n\ntwo\n\nthree' })
    await edit(deferred, 'two')
    expect(await read()).toMatchObject({ isPending: false, body: 'first\n\ntwo edited\n\nthree' })
    await saveAfterGap({ summary: 'Third' })
    await edit(deferred, 'three')
    expect(await read()).toMatchObject({
      isPending: false,
      title: 'Trip!!',
      summary: 'Third',
      body: 'first\n\ntwo edited\n\nthree edited',
      conflicts: [],
    })
  })

  test('does not undo a retraction in that revision', async () => {
    const { deferred, edit, read, saveAfterGap } = await setUp()
    await saveAfterGap({ status: 'draft' })
    await edit(deferred, 'two')
    expect(await read()).toMatchObject({ isPending: false, status: 'draft', conflicts: [] })
  })

  test('keeps both edits if that revision is permanently lost', async () => {
    const { riak, deferred, edit, saveAfterGap } = await setUp()
    const id = await saveAfterGap({ body: 'one edited\n\ntwo\n\nthree edited' })
    await riak.delete({ type: 'revisions', bucket: 'blog', key: `${deferred.id}/${id}` })
    const { isPending, body, conflicts } = await edit(deferred, 'two', await blogOn(riak))
    expect(isPending).toBe(false)
    expect(JSON.stringify([body, conflicts])).toContain('two edited')
    expect(JSON.stringify([body, conflicts])).toContain('three edited')
  })
})
