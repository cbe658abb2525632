import { afterEach, beforeEach, describe, expect, test } from 'vitest'

import type { Blog, PostInput } from '../../../../../../src/store/blog/blog.ts'
import { appToken, metaWeblogClient, micropubClient } from '../../../../../support/app-client.ts'
import type { MemoryRiakKv } from '../../../../../support/memory-riak/memory-riak-kv.ts'
import { blogOn, memoryRiak } from '../../../../../support/open-blog.ts'
import { bulkPublishForm, sentForm } from '../../../../../support/sent-form.ts'
import { splitOff } from '../../../../../support/partitioned-blogs.ts'
import {
  createBlogServer,
  openEditorSession,
  plainText,
  submitAndConfirm,
  writerAt,
  type Server,
  type Writer,
} from '../../../../../support/writers.ts'

let riak: MemoryRiakKv
let blog: Blog
let server: Server
let cleo: Writer

beforeEach(async () => {
  riak = memoryRiak()
  blog = await blogOn(riak, { isSingleNode: true })
  server = createBlogServer(blog)
  cleo = await writerAt(server, blog, 'cleo', 'contributor')
})
afterEach(() => blog.stop())

const byEditor = { ifMatch: '*', mode: 'change', by: 'ada' } as const
const create = async (input: PostInput = {}) =>
  (await blog.posts.create({ title: 'Bread', body: 'Flour', ...input }, { by: 'cleo' })).post
const readPage = async (writer: Writer, path: string) => (await writer.get(path)).text()

describe('a contributor', () => {
  test('submits a draft, which an editor finds and publishes', async () => {
    const { id } = await create()
    const path = `/admin/posts/${id}`
    const html = await readPage(cleo, path)
    expect(html).not.toContain('value="publish"')
    await cleo.post(path, sentForm(html, 'id="writing"', { button: ['do', 'submit'] }))
    const ada = await writerAt(server, blog, 'ada')
    expect(await readPage(ada, '/admin')).toContain('Posts awaiting review: 1')
    expect(plainText(await readPage(ada, '/admin/posts?shelf=review'))).toContain('Bread')
    await submitAndConfirm(ada, '/admin/posts', await bulkPublishForm(blog, id))
    expect(await blog.posts.read(id)).toMatchObject({ status: 'published' })
    expect(await blog.posts.read(id)).not.toHaveProperty('inReview')
  })

  test('cannot publish from the editor, in bulk, from the history or by crossposting', async () => {
    const { id, revision } = await create({ status: 'published' })
    const was = (await blog.posts.save(id, { status: 'deleted' }, byEditor))!.post.revision
    const form = { title: 'Bread', kind: 'post', do: 'publish', copy: '', audience: 'web' }
    for (const [path, fields] of [
      [`/admin/posts/${blog.posts.freshId()}`, form],
      [`/admin/posts/${id}`, { ...form, was }],
      ['/admin/posts', { do: 'published', every: id }],
      ['/admin/library', {}],
    ] as const) {
      expect([path, (await cleo.post(path, fields)).status]).toEqual([path, 403])
    }
    await cleo.post(`/admin/posts/${id}/history`, { restore: revision })
    expect(await blog.posts.read(id)).toMatchObject({ status: 'draft' })
    expect((await blog.adminPosts.count('published')).count).toBe(0)
  })

  test.each([null, '2998-01-01T00:00:00Z'])(
    'cannot change their post once it is published (date: %s)',
    async (publishedAt) => {
      const { id, revision: was } = await create()
      for (const title of ['Rye', 'Spelt'])
        await blog.posts.save(id, { title }, { ...byEditor, ifMatch: [was] })
      const { post } = (await blog.posts.save(id, { status: 'published', publishedAt }, byEditor))!
      const path = `/admin/posts/${id}`
      for (const action of ['keep', 'draft', 'delete', 'submit']) {
        const response = await cleo.post(path, {
          title: 'Mine',
          body: 'Unreviewed text',
          kind: 'post',
          was,
          copy: '',
          do: action,
        })
        expect([action, response.status]).toEqual([action, 403])
        expect(await response.text()).toContain('Unreviewed text')
      }
      for (const action of ['tag', 'draft', 'deleted'])
        await cleo.post('/admin/posts', { do: action, tag: 'new', every: id })
      await cleo.post(`${path}/history`, { restore: was })
      expect(await readPage(cleo, `${path}/conflicts`)).not.toContain('name="resolve"')
      const choice = {
        was: post.revision,
        live: 'yes',
        [`answer-${post.conflicts[0]!.id}`]: 'hidden',
      }
      expect((await cleo.post(`${path}/conflicts`, choice)).status).toBe(403)
      expect((await blog.posts.read(id))?.revision).toBe(post.revision)
    },
  )

  test('submits for review from an app, and cannot publish with its token', async () => {
    const token = await appToken(server, cleo, 'create update delete')
    const call = metaWeblogClient(server, token)
    await micropubClient(server, token).send('content=Note')
    const id = (await call('newPost', 'blog', { title: 'Bread' }, true)) as string
    expect((await blog.adminPosts.count('review')).count).toBe(2)
    await call('getPost', id)
    expect(
      await call('editPost', id, { title: 'Bread', post_status: 'publish' }, true),
    ).toMatchObject({ faultString: expect.stringContaining('Contributors cannot') as string })
    await blog.posts.save(id, { status: 'published' }, byEditor)
    expect(await call('editPost', id, { title: 'Changed' }, true)).toMatchObject({
      faultString: expect.stringContaining('Contributors cannot') as string,
    })
    const headers = { authorization: `Bearer ${token}` }
    expect((await server.request('/api/posts', { method: 'POST', headers })).status).toBe(401)
    expect((await cleo.get('/admin/tokens')).status).toBe(403)
  })

  test('who saves while an editor publishes across a partition leaves a draft with a conflict', async () => {
    const { id } = await create()
    const { other, heal } = await splitOff(riak)
    await other.posts.save(id, { status: 'published' }, byEditor)
    const session = await openEditorSession(cleo, id)
    session.type('body', () => 'Unreviewed text')
    await session.press('keep')
    await heal()
    expect(await blog.posts.read(id)).toMatchObject({
      status: 'draft',
      body: 'Unreviewed text',
      conflicts: [{ field: 'status' }],
    })
  })

  test('is stored as a closed account', async () => {
    const stored = await riak.get({ type: 'authors', bucket: 'blog', key: 'cleo' })
    expect(JSON.parse(new TextDecoder().decode(stored?.siblings[0]?.value))).toMatchObject({
      role: { value: 'none' },
    })
  })

  test.each([-60_000, 60_000])(
    'wins over a concurrent promotion and loses to account deactivation (clock skew %i ms)',
    async (skewMs) => {
      const names = ['closed', 'promoted']
      for (const name of names) await blog.authors.add({ name, role: 'author' }, 'ada')
      const { other, heal } = await splitOff(riak, skewMs)
      for (const name of names) await other.authors.setRole(name, 'contributor', 'ada')
      await blog.authors.close('closed', 'ada')
      await blog.authors.setRole('promoted', 'admin', 'ada')
      await heal()
      expect((await blog.authors.read('closed'))?.role).toBe('none')
      expect((await blog.authors.read('promoted'))?.role).toBe('contributor')
    },
  )
})
