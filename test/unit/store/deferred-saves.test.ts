/** With a node down, a save whose base is not found is stored, because the base may be on that node. */

import { describe, expect, onTestFinished, test, vi } from 'vitest'

import type { Blog, PostInput, PostView } from '../../../src/store/blog/blog.ts'
import { ClusterState } from '../../../src/store/objects/cluster-state.ts'
import { blogOn, memoryRiak } from '../../support/open-blog.ts'
import { createPost, savePost } from '../../support/save-post.ts'

const unknownRevision = 'a1'.repeat(32)
const body = 'One.\n\nTwo.\n\nThree.'

const read = async (blog: Blog, id: string) => (await blog.posts.read(id, { seen: [] }))!

const listTitles = async (blog: Blog) =>
  (await blog.listings.page({ kind: 'all' }, { limit: 9 })).entries.map(({ title }) => title)

/** The hidden text of each conflict, by field. */
const readHidden = async (blog: Blog, id: string) =>
  Object.fromEntries(
    (await blog.posts.conflicts(id))!.map(({ field, hidden }) => [field, hidden.text]),
  )

async function withNodeDown(input: PostInput = {}) {
  const riak = memoryRiak()
  const blog = await blogOn(riak, { isSingleNode: false })
  const post = await createPost(blog, { body, ...input })
  await blog.settle()
  riak.setHealth(4, 5)
  // The in-memory Riak has no ring to probe, so the store cannot trace the failure to one node.
  const mayMissWrites = vi.spyOn(ClusterState.prototype, 'mayMissWrites').mockReturnValue(false)
  onTestFinished(() => mayMissWrites.mockRestore())
  const recover = async (id = post.id) => {
    await blog.settle()
    riak.setHealth(5, 5)
    const recovered = await blogOn(riak)
    await recovered.posts.complete(id)
    await recovered.posts.flushListings()
    expect(await recovered.jobs.verify()).toEqual([])
    return recovered
  }
  return { blog, post, mayMissWrites, wrongBase: { ...post, revision: unknownRevision }, recover }
}

describe('beside a save with an unknown base', () => {
  test.each(['the current revision', 'the earlier revision', '*'])(
    'a save on %s reaches readers and listings',
    async (base) => {
      const { blog, post, wrongBase, recover } = await withNodeDown()
      const deferred = await savePost(blog, wrongBase, { summary: 'Deferred' })
      expect(deferred).toMatchObject({ isPending: true, summary: 'Deferred' })

      const current = base === 'the current revision' ? await read(blog, post.id) : post
      const options = base === '*' ? { ifMatch: base as '*' } : {}
      await savePost(blog, current, { title: 'Corrected' }, options)
      const corrected = { title: 'Corrected', summary: '', isPending: false }
      expect(await blog.posts.bySlug('post')).toMatchObject({ post: corrected })
      expect(await listTitles(blog)).toEqual(['Corrected'])

      const recovered = await recover()
      expect(await read(recovered, post.id)).toMatchObject(corrected)
      expect(await readHidden(recovered, post.id)).toEqual({ summary: 'Deferred' })
    },
  )

  test('authors in a partition get the deferred save, until somebody saves another version', async () => {
    const { blog, post, mayMissWrites, wrongBase } = await withNodeDown()
    mayMissWrites.mockReturnValue(true)
    const deferred = await savePost(blog, wrongBase, { summary: 'Deferred', commentsClosed: true })
    expect(await read(blog, post.id)).toEqual(deferred)
    await savePost(blog, post, { title: 'Corrected' })
    expect(await read(blog, post.id)).toMatchObject({ summary: '', commentsClosed: true })
    expect(await listTitles(blog)).toEqual(['Corrected'])
  })

  test('concurrent saves are merged', async () => {
    const { blog, post, wrongBase } = await withNodeDown()
    await savePost(blog, wrongBase, { summary: 'Deferred' })
    await savePost(blog, post, { title: 'Corrected' })
    await savePost(blog, post, { body: 'New.' })
    expect(await blog.posts.read(post.id)).toMatchObject({ title: 'Corrected', body: 'New.' })
  })

  test('a numbered slug is assigned without replacing the deferred save', async () => {
    const { blog, post, wrongBase, recover } = await withNodeDown()
    await createPost(blog, { title: 'Taken' })
    await savePost(blog, wrongBase, { summary: 'Deferred' })
    expect((await savePost(blog, post, { slug: 'taken' })).slug).toBe('taken-2')
    expect(await readHidden(await recover(), post.id)).toEqual({ summary: 'Deferred' })
  })

  test('its author can continue to edit it, and those edits are replayed', async () => {
    const { blog, post, wrongBase, recover } = await withNodeDown()
    const deferred = await savePost(blog, wrongBase, { summary: 'Deferred' })
    await savePost(blog, post, { title: 'Corrected' })
    const continued = await savePost(blog, deferred, { summary: 'Continued' })
    expect(continued).toMatchObject({ isPending: true, summary: 'Continued' })
    expect(await blog.posts.read(post.id, { seen: [deferred.revision] })).toEqual(continued)
    expect(await blog.posts.read(post.id)).toMatchObject({ title: 'Corrected', summary: '' })
    const merged = await read(await recover(), post.id)
    expect(merged).toMatchObject({ title: 'Corrected', summary: 'Continued' })
  })

  test('its text becomes a conflict, and does not reach a post that was published without it', async () => {
    const { blog, post, wrongBase, recover } = await withNodeDown({ status: 'draft' })
    await savePost(blog, wrongBase, { body: 'Private', summary: 'Private', tags: ['private'] })
    await savePost(blog, await read(blog, post.id), { status: 'published' })
    const recovered = await recover()
    const unchanged = { status: 'published', body, summary: '', tags: [] }
    expect(await read(recovered, post.id)).toMatchObject(unchanged)
    const hidden = { body: 'Private', summary: 'Private', tags: 'private' }
    expect(await readHidden(recovered, post.id)).toEqual(hidden)
  })

  test('its publication becomes a conflict, and does not expose later edits of the draft', async () => {
    const { blog, post, wrongBase, recover } = await withNodeDown({ status: 'draft' })
    await savePost(blog, wrongBase, { status: 'published' })
    await savePost(blog, await read(blog, post.id), { body: 'Private' })
    const recovered = await recover()
    expect(await read(recovered, post.id)).toMatchObject({ status: 'draft', body: 'Private' })
    expect(await readHidden(recovered, post.id)).toMatchObject({ status: 'published' })
  })

  test('a post that was already unpublished can be published', async () => {
    const { blog, post, wrongBase, recover } = await withNodeDown()
    const draft = await savePost(blog, post, { status: 'draft' })
    await savePost(blog, wrongBase, { status: 'published' })
    expect((await read(blog, post.id)).status).toBe('draft')
    await savePost(blog, draft, { status: 'published' })
    expect(await listTitles(blog)).toEqual(['Post'])
    expect((await read(await recover(), post.id)).status).toBe('published')
  })
})

describe.each<[PostInput, PostInput]>([
  [{ status: 'draft' }, { status: 'published' }],
  [{ unlisted: true }, { unlisted: false }],
  [{ commentsClosed: true }, { commentsClosed: false }],
  [{ publishedAt: '2100-01-01T00:00:00.000Z' }, { publishedAt: '2001-01-01T00:00:00.000Z' }],
])('a deferred retraction %o', (retraction, reversal) => {
  const isRetracted = (post: PostView | undefined): boolean =>
    Object.entries(retraction).every(([name, value]) => post?.[name as keyof PostView] === value)

  test('applies immediately, and wins over a save that has not seen it', async () => {
    const { blog, post, wrongBase, recover } = await withNodeDown()
    await savePost(blog, wrongBase, retraction)
    expect(await listTitles(blog)).toEqual(retraction.commentsClosed ? ['Post'] : [])
    await savePost(blog, post, { ...reversal, title: 'Corrected' })
    expect(await blog.posts.read(post.id)).toMatchObject({ ...retraction, title: 'Corrected' })
    expect(await read(await recover(), post.id)).toMatchObject(retraction)
  })

  test('is reversed by a save on the current revision, also after recovery', async () => {
    const { blog, post, wrongBase, recover } = await withNodeDown()
    await savePost(blog, wrongBase, retraction)
    await savePost(blog, await read(blog, post.id), reversal)
    expect(isRetracted(await blog.posts.read(post.id))).toBe(false)
    expect(await listTitles(blog)).toEqual(['Post'])
    expect(isRetracted(await read(await recover(), post.id))).toBe(false)
  })

  test('is reversed by a save on its own response, once that is replayed', async () => {
    const { blog, post, wrongBase, recover } = await withNodeDown()
    await savePost(blog, await savePost(blog, wrongBase, retraction), reversal)
    expect(isRetracted(await read(await recover(), post.id))).toBe(false)
  })
})

test('private text in a deferred unpublish is not published by somebody who has not seen it', async () => {
  const { blog, post, wrongBase, recover } = await withNodeDown()
  await savePost(blog, wrongBase, { status: 'draft', summary: 'Private' })
  await savePost(blog, await read(blog, post.id), { status: 'published' })
  expect(await blog.posts.read(post.id)).toMatchObject({ status: 'published', summary: '' })
  const recovered = await recover()
  expect(await read(recovered, post.id)).toMatchObject({ status: 'draft', summary: '' })
  expect(await readHidden(recovered, post.id)).toEqual({ summary: 'Private', status: 'published' })
})

describe('saves to an id that turns out not to exist', () => {
  const id = '01HZ0000000000000000000000'
  const published = { title: 'Mistyped', body, status: 'published' } as const

  test.each<[string, (blog: Blog, base: PostView) => Promise<unknown>]>([
    ['a PUT', (blog, base) => savePost(blog, base, published, { mode: 'replace' })],
    ['a save without a base', (blog, base) => savePost(blog, base, published, { ifMatch: '*' })],
    [
      'two independent saves',
      async (blog, base) => {
        await savePost(blog, base, published)
        await savePost(blog, base, { ...published, summary: 'Again' })
      },
    ],
    [
      'a draft that is then published',
      async (blog, base) =>
        savePost(blog, await savePost(blog, base, { ...published, status: 'draft' }), published),
    ],
  ])('become a draft that can be published: %s', async (_name, send) => {
    const { blog, wrongBase, recover } = await withNodeDown()
    await send(blog, { ...wrongBase, id })
    const recovered = await recover(id)
    const draft = await read(recovered, id)
    expect(draft).toMatchObject({ ...published, status: 'draft', isPending: false })
    expect(await listTitles(recovered)).toEqual(['Post'])
    await savePost(recovered, draft, { status: 'published' })
    expect(await listTitles(recovered)).toContain('Mistyped')
  })
})
