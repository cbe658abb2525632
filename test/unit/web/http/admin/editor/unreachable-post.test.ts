import { expect, test } from 'vitest'

import type { PostInput } from '../../../../../../src/store/blog/blog.ts'
import { blogOn } from '../../../../../support/open-blog.ts'
import { partitionedBlogs } from '../../../../../support/partitioned-blogs.ts'
import { bulkPublishForm, sentForm } from '../../../../../support/sent-form.ts'
import { createBlogServer, writerAt } from '../../../../../support/writers.ts'

/** Ana opens her post on side A. Side B has the accounts, but no replica of the post. */
async function setUp(role: 'author' | 'editor', fields: PostInput = {}) {
  const sides = await partitionedBlogs(0)
  const a = await blogOn(sides.a.store)
  const ana = await writerAt(createBlogServer(a), a, 'ana', role)
  const ben = await writerAt(createBlogServer(a), a, 'ben', 'author')
  const schema = { type: 'object', title: 'Event', properties: {}, 'x-kind': 'page' } as const
  await a.changeSettings({ kinds: [{ name: 'event', schema }] }, 'ana')
  await sides.heal()
  const b = await blogOn(sides.b.store, { isSingleNode: false })
  await b.settings()
  sides.b.store.setHealth(1, 3)
  const { post } = await a.posts.create(
    { title: 'Post', status: 'published', ...fields },
    { by: 'ana' },
  )
  const path = `/admin/posts/${post.id}`
  const form = sentForm(await (await ana.get(path)).text(), 'id="writing"')
  form.set('body', 'Typed in a partition')
  return {
    sides,
    b,
    id: post.id,
    path,
    form,
    ana: ana.at(createBlogServer(b)),
    ben: ben.at(createBlogServer(b)),
  }
}

test.each(['author', 'editor'] as const)(
  'an %s can autosave and save a post of which no replica is reachable',
  async (role) => {
    const { sides, id, path, form, ana } = await setUp(role)
    expect((await ana.post(`${path}/typing`, form)).status).toBe(200)
    const saved = await ana.post(path, form)
    expect(saved.status).toBe(303)
    expect(await (await ana.get(saved.headers.get('location')!)).text()).toContain('Typed in a')
    sides.b.store.setHealth(3, 3)
    await sides.heal()
    expect(await sides.a.posts.read(id)).toMatchObject({
      body: 'Typed in a partition',
      status: 'published',
      startedBy: 'ana',
      conflicts: [],
    })
  },
)

test('saving an unreachable public post twice with the default button does not unpublish it', async () => {
  const { sides, id, path, form, ana } = await setUp('editor')
  const page = await (await ana.get((await ana.post(path, form)).headers.get('location')!)).text()
  const firstButton = /name="do" value="(\w+)"/.exec(page)![1]!
  const second = sentForm(page, 'id="writing"', { button: ['do', firstButton] })
  second.set('body', 'Saved twice')
  expect((await ana.post(path, second)).status).toBe(303)
  sides.b.store.setHealth(3, 3)
  await sides.heal()
  expect(await sides.a.posts.read(id)).toMatchObject({ body: 'Saved twice', status: 'published' })
  expect(page).toContain('Status unavailable')
})

test('a second Update of an unreachable post stops for a possible overlap, as the first would', async () => {
  const { path, form, ana } = await setUp('editor')
  const page = await (await ana.get((await ana.post(path, form)).headers.get('location')!)).text()
  const second = sentForm(page, 'id="writing"')
  const unsynced = {
    do: 'keep',
    copy: '0-0-1-0000000000000000.AA==',
    synced: 'yes',
    unchecked: 'yes',
  }
  for (const [name, value] of Object.entries(unsynced)) second.set(name, value)
  expect((await ana.post(path, second)).headers.get('location')).toContain('blocked')
})

test.each([
  { kind: 'page', type: 'recipe' },
  { kind: 'page', type: 'event' },
  { kind: 'post', type: 'event' },
] as const)(
  'an unreachable $kind of the type $type keeps its kind through two saves',
  async (fields) => {
    const { sides, id, path, form, ana } = await setUp('editor', fields)
    const page = await (await ana.get((await ana.post(path, form)).headers.get('location')!)).text()
    const second = sentForm(page, 'id="writing"')
    second.set('body', 'Saved twice')
    expect((await ana.post(path, second)).status).toBe(303)
    sides.b.store.setHealth(3, 3)
    await sides.heal()
    expect(await sides.a.posts.read(id)).toMatchObject({ ...fields, body: 'Saved twice' })
  },
)

test('an unreachable draft that gets a content type for pages becomes a page', async () => {
  const { sides, id, path, form, ana } = await setUp('editor', { status: 'draft' })
  form.set('kind', 'event')
  expect((await ana.post(path, form)).status).toBe(303)
  sides.b.store.setHealth(3, 3)
  await sides.heal()
  expect(await sides.a.posts.read(id)).toMatchObject({ kind: 'page', type: 'event' })
})

test('an author cannot save the unreachable post of another author', async () => {
  const { path, form, ben } = await setUp('author')
  form.set('writer', 'ben')
  expect((await ben.post(path, form)).status).toBe(503)
})

test('discarding the changes to an unreachable post fails instead of emptying its working copy', async () => {
  const { path, form, ana } = await setUp('editor')
  form.set('discard', 'yes')
  form.set('was', '')
  expect((await ana.post(path, form)).status).toBe(503)
})

test('retagging or restoring an unreachable post starts no empty working copy', async () => {
  const { b, id } = await setUp('editor')
  const unsettled = { code: 'BLOG_UNSETTLED' }
  await expect(b.workingCopies.setField(id, 'ana', 'tags', () => 'sea')).rejects.toMatchObject(
    unsettled,
  )
  await expect(b.workingCopies.restore(id, 'ana', { tags: 'sea' })).rejects.toMatchObject(unsettled)
  expect(await b.workingCopies.read(id, 'UTC')).toBeUndefined()
})

test('bulk Publish skips a draft whose working copy may be unreachable', async () => {
  const { sides, ana } = await setUp('editor')
  const { post } = await sides.b.posts.create({ title: 'Outline' }, { by: 'ana' })
  const response = await ana.post('/admin/posts', await bulkPublishForm(sides.b, post.id))
  expect(response.status).toBe(303)
  expect((await sides.b.posts.read(post.id))?.status).toBe('draft')
})
