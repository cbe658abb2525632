/** A client fails over to a server that lacks its base, and then corrects its pending save. */

import { describe, expect, onTestFinished, test, vi } from 'vitest'

import { applyEdit } from '../../../buckets/posts/edit.ts'
import { defaultFields } from '../../../buckets/posts/fields/post-fields.ts'
import { withoutMetadata, type Edit } from '../../../buckets/posts/schema.ts'
import type { Blog, PostInput, SaveOptions } from '../../../src/store/blog/blog.ts'
import { ClusterState } from '../../../src/store/objects/cluster-state.ts'
import { blogOn } from '../../support/open-blog.ts'
import { partitionedBlogs, splitOff } from '../../support/partitioned-blogs.ts'
import { createPost, savePost, useHiddenVersions } from '../../support/save-post.ts'

const body = 'One.\n\nTwo.\n\nThree.'
const withNumber = (text: string) => `${text}\n\nCall 555 0100.`

async function failOver(
  fault: 'one node down' | 'a partition' | 'no replica' = 'one node down',
  input: PostInput = {},
) {
  const sides = await partitionedBlogs()
  const { a } = sides
  const post = await createPost(a, { body, ...input })
  if (fault !== 'no replica') await sides.heal()
  const b = await blogOn(sides.b.store, { isSingleNode: false })
  sides.b.store.setHealth(2, 3)
  // The in-memory Riak has no ring to probe, so the store cannot trace the failure to one node.
  const spy = vi.spyOn(ClusterState.prototype, 'mayMissWrites')
  spy.mockReturnValue(fault !== 'one node down')
  onTestFinished(() => spy.mockRestore())
  const unreadable = await savePost(a, post, { language: 'de' })
  const overwrite = (input: PostInput, options: Partial<SaveOptions> = {}) =>
    savePost(b, post, input, { ifMatch: '*', ...options })
  const heal = async () => {
    await b.settle()
    sides.b.store.setHealth(3, 3)
    await sides.heal()
    const merged = (await a.posts.read(post.id))!
    expect(await sides.b.posts.read(post.id)).toEqual(merged)
    return merged
  }
  return { a, b, sides, post, unreadable, overwrite, heal }
}

describe.each(['one node down', 'a partition', 'no replica'] as const)(
  'with %s, If-Match: *',
  (fault) => {
    test('removes what its pending save added, in the fields that it names', async () => {
      const { b, unreadable, overwrite, heal } = await failOver(fault)
      const added = { body: withNumber(body), summary: '555', tags: ['Phone'], pinned: true }
      await savePost(b, unreadable, { ...added, title: 'Kept', type: 'note', data: { n: 555 } })
      const removed = { body, summary: '', tags: [] }
      await overwrite({ ...removed, pinned: false, type: '' })
      const merged = await heal()
      expect(merged).toMatchObject({ ...removed, title: 'Kept', language: 'de' })
      expect([merged.pinned, merged.type, merged.data].filter(Boolean)).toEqual([])
    })

    test('removes what a save on the pending response added', async () => {
      const { b, unreadable, overwrite, heal } = await failOver(fault)
      const pending = await savePost(b, unreadable, { body: `${body} More.` })
      await savePost(b, pending, { body: withNumber(pending.body), summary: 'Kept' })
      await overwrite({ body: pending.body })
      expect(await heal()).toMatchObject({ body: pending.body, summary: 'Kept' })
    })

    test('keeps the pending change of another custom field', async () => {
      const item = { type: 'note', data: { a: 1, b: 1, c: 1 } }
      const { b, unreadable, overwrite, heal } = await failOver(fault, item)
      await savePost(b, unreadable, { data: { a: 2 } }, { dataKeys: ['a', 'b'] })
      await overwrite({ data: { d: 3 } }, { dataKeys: ['d'] })
      const { data, conflicts } = await heal()
      expect([data, conflicts]).toEqual([{ a: 2, c: 1, d: 3 }, []])
    })

    test('overwrites several pending saves', async () => {
      const { b, unreadable, overwrite, heal } = await failOver(fault)
      await savePost(b, unreadable, { body: withNumber(body) })
      await savePost(b, unreadable, { body: `Zero.\n\n${body}` })
      await overwrite({ body })
      expect(await heal()).toMatchObject({ body })
    })
  },
)

test.each(['before', 'after'])(
  'custom fields can be changed on a pending response without a type, %s its replay',
  async (when) => {
    const item = { type: 'note', data: { a: 1, b: 1, c: 1 } }
    const { a, b, unreadable, heal } = await failOver('no replica', item)
    const pending = await savePost(b, unreadable, { data: { a: 2 } }, { dataKeys: ['a'] })
    if (when === 'after') await heal()
    await savePost(
      when === 'after' ? a : b,
      pending,
      { title: 'New', data: { d: 3 } },
      { dataKeys: ['b', 'd'] },
    )
    const { data, conflicts } = await heal()
    expect([data, conflicts]).toEqual([{ a: 2, c: 1, d: 3 }, []])
  },
)

test('custom fields that a pending response without a type cannot hold are not acknowledged', async () => {
  const { b, unreadable, heal } = await failOver('no replica', { type: 'note', data: { a: 1 } })
  const pending = await savePost(b, unreadable, { title: 'First' })
  const change = { title: 'Second', data: { d: 3 } }
  const options = { dataKeys: ['d'] }
  await expect(savePost(b, pending, change, options)).rejects.toThrow('type: must be sent')
  await savePost(b, pending, { ...change, type: 'note' }, options)
  expect(await heal()).toMatchObject({ title: 'Second', data: { a: 1, d: 3 } })
})

test('a pending PUT of 0.6.0 still resets the fields that it omits', () => {
  const fields = {
    ...defaultFields,
    status: 'published',
    slug: 'a',
    type: 'note',
    data: { a: 1 },
  } as const
  const edit: Edit = {
    base: [],
    input: { title: 'B' },
    mode: 'replace',
    resolves: [],
    retracts: [],
    nonce: '',
  }
  const saved = applyEdit({ fields, conflicts: [] }, edit, { author: 'ana', savedAtMs: 0 })
  expect(withoutMetadata(saved.fields)).toEqual({ ...defaultFields, title: 'B', slug: 'a' })
})

describe('a save that overwrites a pending one', () => {
  test('keeps only the pending changes as conflicts, from which they can be restored', async () => {
    const { a, b, unreadable, overwrite, heal } = await failOver()
    await savePost(b, unreadable, { body: withNumber(body), summary: 'Pending', title: 'Same' })
    const edited = body.replace('One', 'First')
    await overwrite({ body: edited, summary: '', title: 'Same' })
    const merged = await heal()
    expect(merged.conflicts.map(({ field }) => field).sort()).toEqual(['body', 'summary'])
    const restored = { body: withNumber(edited), summary: 'Pending', conflicts: [] }
    expect(await useHiddenVersions(a, merged)).toMatchObject(restored)
  })

  test('has no conflict if it includes the pending changes', async () => {
    const { b, unreadable, overwrite, heal } = await failOver()
    await savePost(b, unreadable, { body: withNumber(body) })
    const edited = withNumber(body.replace('One', 'First'))
    await overwrite({ body: edited })
    expect(await heal()).toMatchObject({ body: edited, conflicts: [] })
  })

  test('can name the current revision, if it only repeats its values', async () => {
    const { b, post, unreadable, heal } = await failOver()
    await savePost(b, unreadable, { body: withNumber(body) })
    await savePost(b, (await b.posts.read(post.id, { seen: [] }))!, { body })
    expect(await heal()).toMatchObject({ body, conflicts: [{ field: 'body' }] })
  })

  test('keeps the fields that a PUT omits', async () => {
    const { b, unreadable, overwrite, heal } = await failOver()
    await savePost(b, unreadable, { summary: 'Call 555 0100.' })
    await overwrite({ title: 'Post', body, status: 'published' }, { mode: 'replace' })
    expect(await heal()).toMatchObject({ summary: 'Call 555 0100.', language: 'de' })
  })

  test('merges with concurrent and later edits of the same field', async () => {
    const { a, b, unreadable, overwrite, heal } = await failOver()
    await savePost(a, unreadable, { body: body.replace('One', 'First') }, { by: 'ben' })
    await savePost(b, unreadable, { body: withNumber(body) })
    const corrected = await overwrite({ body: body.replace('Two', 'Typo') })
    await savePost(b, corrected, { body: body.replace('Two', 'Second') })
    expect(await heal()).toMatchObject({ body: 'First.\n\nSecond.\n\nThree.' })
  })

  test('wins although another server has already replayed the pending save', async () => {
    const { a, b, sides, post, unreadable, overwrite, heal } = await failOver()
    const pending = await savePost(b, unreadable, { title: 'Kept' })
    await savePost(b, pending, { body: withNumber(body) })
    await b.settle()
    await sides.b.store.replicateTo(sides.a.store)
    const replayed = (await a.posts.read(post.id))!
    await savePost(a, replayed, { body: `Zero.\n\n${replayed.body}` }, { by: 'ben' })
    await overwrite({ body })
    expect(await heal()).toMatchObject({ title: 'Kept', body: `Zero.\n\n${body}` })
  })

  test('is not undone by late retries of the pending save', async () => {
    const { a, b, unreadable, overwrite, heal } = await failOver()
    await savePost(b, unreadable, { body: withNumber(body) })
    await overwrite({ body })
    for (const server of [a, b]) await savePost(server, unreadable, { body: withNumber(body) })
    expect(await heal()).toMatchObject({ body })
  })

  test('keeps what another user saved on the pending response', async () => {
    const { b, unreadable, overwrite, heal } = await failOver()
    const pending = await savePost(b, unreadable, { body: withNumber(body) })
    await savePost(b, pending, { body: `Zero.\n\n${pending.body}` }, { by: 'ben' })
    await overwrite({ body })
    expect(await heal()).toMatchObject({ body: `Zero.\n\n${body}` })
  })

  test('stores one revision, however often it is repeated', async () => {
    const { b, unreadable, overwrite } = await failOver()
    await savePost(b, unreadable, { body: withNumber(body) })
    const { revision } = await overwrite({ body })
    expect(await overwrite({ body })).toMatchObject({ revision, isPending: false })
  })

  test('is shown, with a concurrent edit, if the pending base was wrong', async () => {
    const { a, b, post, overwrite, heal } = await failOver()
    const wrongBase = { ...post, revision: 'a1'.repeat(32) }
    const pending = await savePost(b, wrongBase, { body: `${body} More.` })
    await savePost(b, pending, { body: withNumber(pending.body) })
    await overwrite({ body })
    await savePost(a, post, { body: `Zero.\n\n${body}` }, { by: 'ben' })
    expect(await heal()).toMatchObject({ body: `Zero.\n\n${body}`, language: 'de' })
  })
})

describe('an edit of a version that was read after the pending save', () => {
  test.each(['change', 'replace'] as const)(
    'overwrites a pending addition, in %s mode',
    async (mode) => {
      const { b, post, unreadable, heal } = await failOver()
      await savePost(b, unreadable, { body: withNumber(body), pinned: true })
      const current = (await b.posts.read(post.id, { seen: [] }))!
      await savePost(b, current, { title: 'By Ben' }, { by: 'ben' })
      const edited = { body: `Zero.\n\n${body}`, status: 'published' } as const
      await savePost(b, current, { ...edited, title: 'Post', pinned: false }, { mode })
      expect(await heal()).toMatchObject({
        ...edited,
        title: 'By Ben',
        pinned: true,
        conflicts: [{ field: 'body' }],
      })
    },
  )

  test('merges cleanly with a pending removal', async () => {
    const { b, post, unreadable, heal } = await failOver()
    await savePost(b, unreadable, { body: 'One.\n\nTwo.\n\nRedacted.' })
    await savePost(b, (await b.posts.read(post.id, { seen: [] }))!, { body: `Zero.\n\n${body}` })
    expect(await heal()).toMatchObject({
      body: 'Zero.\n\nOne.\n\nTwo.\n\nRedacted.',
      conflicts: [],
    })
  })
})

test('an edit of an older version merges cleanly with a pending addition', async () => {
  const { b, post, unreadable, heal } = await failOver()
  await savePost(b, unreadable, { body: withNumber(body) })
  await savePost(b, post, { body: `Zero.\n\n${body}` })
  expect(await heal()).toMatchObject({ body: withNumber(`Zero.\n\n${body}`), conflicts: [] })
})

test("If-Match: * does not overwrite another user's pending save, which it could not read", async () => {
  const { b, unreadable, overwrite, heal } = await failOver()
  await savePost(b, unreadable, { body: withNumber(body) })
  await overwrite({ body: `Zero.\n\n${body}` }, { by: 'ben' })
  expect(await heal()).toMatchObject({ body: withNumber(`Zero.\n\n${body}`), conflicts: [] })
})

describe('text that a pending response showed from another pending save stays removed', () => {
  const expected = { title: 'New', summary: 'Later', body, conflicts: [] }
  const saveAgain = async (blog: Blog, id: string) =>
    savePost(blog, (await blog.posts.read(id, { seen: [] }))!, { summary: 'Later' })

  test('if the base of that save arrives last', async () => {
    const { a, b, sides, post, unreadable, heal } = await failOver('a partition')
    await a.settle()
    const earlier = await splitOff(a.store)
    const last = await savePost(a, unreadable, { math: true })
    await savePost(b, last, { body: withNumber(body) })
    const retitled = await savePost(b, unreadable, { title: 'New' })
    expect(retitled.body).toBe(withNumber(body))
    await savePost(b, retitled, { body })
    await earlier.store.replicateTo(sides.b.store)
    await saveAgain(b, post.id)
    expect(await heal()).toMatchObject(expected)
  })

  test('if the removal is on a replica that lacks that save', async () => {
    const { a, b, sides, post, unreadable, heal } = await failOver('a partition')
    await savePost(b, unreadable, { body: withNumber(body) })
    const retitled = await savePost(b, unreadable, { title: 'New' })
    const { store } = await splitOff(a.store)
    const crossed = await blogOn(store, { isSingleNode: false })
    store.setHealth(2, 3)
    await savePost(crossed, retitled, { body })
    await b.settle()
    await sides.b.store.replicateTo(store, ({ type }) => type === 'revisions')
    await saveAgain(crossed, post.id)
    await crossed.settle()
    await store.replicateTo(a.store)
    expect(await heal()).toMatchObject(expected)
  })
})
