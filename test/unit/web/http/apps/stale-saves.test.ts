/** Apps send no base revision. In these tests they read from one server and save to another. */

import { afterAll, beforeAll, beforeEach, describe, expect, test, vi } from 'vitest'

import type { Blog, PostInput } from '../../../../../src/store/blog/blog.ts'
import {
  apiToken,
  metaWeblogClient,
  micropubClient,
  type MetaWeblogClient,
  type MicropubClient,
} from '../../../../support/app-client.ts'
import { blogOn, memoryRiak } from '../../../../support/open-blog.ts'
import { createBlogServer, type Server } from '../../../../support/writers.ts'
import { OperationError } from '../../../../../src/common/errors.ts'

const original = 'The ferry leaves at six.\n\nBring a coat.\n\nTickets are sold on board.'
const byAnn = (body: string): string => body.replace('at six', 'at seven from pier two')
const byApp = (body: string): string => body.replace('on board', 'online')
const publish = { 'post-status': ['published'] }
const unpublish = { 'post-status': ['draft'] }

let blog: Blog
let other: Blog
let servers: readonly [Server, Server]
let reader: MicropubClient
let writer: MicropubClient
let xmlRead: MetaWeblogClient
let xmlWrite: MetaWeblogClient
let id: string
let url: string

beforeAll(async () => {
  const riak = memoryRiak()
  blog = await blogOn(riak, { isSingleNode: true })
  other = await blogOn(riak, { isSingleNode: true })
  servers = [createBlogServer(blog), createBlogServer(other)]
})
afterAll(() => Promise.all([blog.stop(), other.stop()]))
beforeEach(async () => {
  const token = await apiToken(blog)
  reader = micropubClient(servers[0], token)
  writer = micropubClient(servers[1], token)
  xmlRead = metaWeblogClient(servers[0], token)
  xmlWrite = metaWeblogClient(servers[1], token)
  const fields = {
    title: 'Ferry',
    slug: blog.posts.freshId(),
    body: original,
    status: 'published',
  } as const
  id = (await blog.posts.create(fields, { by: 'ann' })).post.id
  url = `https://blog.example/admin/posts/${id}`
})

const annSaves = (input: PostInput) =>
  blog.posts.save(id, input, { ifMatch: '*', mode: 'change', by: 'ann' })
const read = () => reader.source(url)
const update = (change: object) => writer.send({ action: 'update', url, ...change })
const saveBody = (body: string, more: object = {}) =>
  update({ replace: { content: [body], ...more } })
const editPost = (description: string, more = {}) =>
  xmlWrite('editPost', id, { title: 'Ferry', description, ...more }, true)
const expectPost = async (fields: object): Promise<void> => {
  expect(await blog.posts.read(id)).toMatchObject(fields)
}
/** The record of this read does not reach the server that handles the save. */
const readUnrecorded = async (): Promise<void> => {
  await micropubClient(servers[0], await apiToken(blog)).source(url)
}

/** Applies to the next save. */
function simulatePartition(): void {
  const holder = blog.apps.holder.bind(blog.apps)
  vi.spyOn(other.apps, 'holder').mockImplementationOnce(async (token) => ({
    ...(await holder(token))!,
    mayMissAccesses: true,
  }))
}

describe("another author's edit", () => {
  test.each([
    ['replacement', byAnn],
    ['insertion', (body: string) => `Update: it rains.\n\n${body}`],
    ['deletion', (body: string) => body.replace(' at six', '')],
  ])('survives a re-read just before a stale save: %s', async (_, edit) => {
    await read()
    await annSaves({ body: edit(original), title: 'Night ferry', summary: 'Times' })
    await read()
    await update({ replace: { content: [byApp(original)], name: ['Ferry'] }, delete: ['summary'] })
    await expectPost({
      body: byApp(edit(original)),
      title: 'Night ferry',
      summary: 'Times',
      conflicts: [],
    })
  })

  test.each(['getRecentPosts', 'getPost'])('survives repeated polling with %s', async (method) => {
    await xmlRead('getPost', id)
    let body = original
    for (let round = 0; round < 8; round++) {
      body = `Update ${round}.\n\n${body}`
      await annSaves({ body })
      await xmlRead(method, id, 1)
    }
    await editPost(byApp(original))
    await expectPost({ body: byApp(body), conflicts: [] })
  })

  test('becomes a conflict when the app rewrites everything', async () => {
    await read()
    await annSaves({ body: 'Cancelled' })
    await read()
    await saveBody('Sold out')
    await expectPost({ conflicts: [{ field: 'body' }] })
  })

  test('can be revised without a conflict by an app that has loaded it', async () => {
    await read()
    await annSaves({ body: byAnn(original) })
    await read()
    const body = byAnn(original).replace('two', 'three')
    await saveBody(body)
    await expectPost({ body, conflicts: [] })
  })

  test('survives a save from an older window of the same app', async () => {
    await read()
    await annSaves({ body: byAnn(original) })
    await read()
    await saveBody(byAnn(original).replace('coat', 'hat'))
    await saveBody(byApp(original))
    await expectPost({ body: byApp(byAnn(original)).replace('coat', 'hat') })
  })

  test('survives when the read was not recorded', async () => {
    await readUnrecorded()
    await annSaves({ body: byAnn(original) })
    await saveBody(byApp(original))
    await expectPost({ body: byApp(byAnn(original)) })
  })

  test('survives when only the second read was recorded during a partition', async () => {
    await readUnrecorded()
    await annSaves({ body: byAnn(original), status: 'draft' })
    await read()
    simulatePartition()
    await saveBody(byApp(original), publish)
    await expectPost({ body: byApp(byAnn(original)), status: 'draft' })
  })
})

test.each([true, false])(
  'an app can revert and rewrite its own text (re-reading: %s)',
  async (rereads) => {
    await read()
    for (const body of [
      byApp(original),
      original,
      'One',
      'Two',
      'Three',
      'One',
      'Four',
      original,
      'Two',
    ]) {
      await saveBody(body)
      await expectPost({ body, conflicts: [] })
      if (rereads) await read()
    }
  },
)

describe('explicit operations apply to the current post', () => {
  test.each([{}, { content: [byApp(original)] }])('status, sent with %j', async (text) => {
    await annSaves({ status: 'draft' })
    await read()
    await annSaves({ status: 'published', body: byAnn(original) })
    await update({ replace: { ...text, ...unpublish } })
    await expectPost({ status: 'draft', conflicts: [] })
    await saveBody(byApp(original), publish)
    await expectPost({ status: 'published', body: byApp(byAnn(original)), conflicts: [] })
  })

  test.each([
    [{ delete: { category: ['new'] } }, []],
    [{ delete: ['category'] }, []],
    [{ add: { category: ['old'] } }, ['new', 'old']],
    [{ replace: { category: ['old'] } }, ['old']],
  ])('tags: %j', async (change, tags) => {
    await annSaves({ tags: ['old'] })
    await read()
    await annSaves({ tags: ['new'] })
    await update(change)
    await expectPost({ tags })
  })

  test('adding a status replaces it, and deleting it does not publish', async () => {
    await update({ add: unpublish })
    await update({ delete: ['post-status'] })
    await expectPost({ status: 'draft' })
  })
})

describe.each<[string, PostInput, object]>([
  ['unpublishing', { status: 'draft' }, publish],
  ['unlisting', { unlisted: true }, { visibility: ['public'] }],
  [
    'postponing',
    { publishedAt: '2999-01-01T00:00:00.000Z' },
    { published: ['2020-01-01T00:00:00Z'] },
  ],
])('%s', (_, retraction, reversal) => {
  test.each(['recorded', 'repeated', 'unrecorded'])(
    'survives stale saves and retries after a read that was %s',
    async (kind) => {
      await (kind === 'unrecorded' ? readUnrecorded() : read())
      await annSaves(retraction)
      if (kind === 'repeated') await read()
      for (const body of [byApp(original), byApp(original), `${byApp(original)} Soon.`]) {
        expect((await saveBody(body, reversal)).ok).toBe(true)
        await expectPost({ ...retraction, body })
      }
    },
  )

  test('can be reversed only after the app has read it', async () => {
    await read()
    await annSaves(retraction)
    await update({ add: { category: ['boats'] } })
    expect((await update({ replace: reversal })).status).toBe(409)
    await expectPost(retraction)
    await read()
    await update({ replace: reversal })
    expect(await blog.posts.read(id)).not.toMatchObject(retraction)
  })
})

test('having read an earlier draft does not allow reversing a later unpublish', async () => {
  await annSaves({ status: 'draft' })
  await read()
  await annSaves({ status: 'published' })
  await annSaves({ status: 'draft' })
  await saveBody(byApp(original), publish)
  await expectPost({ status: 'draft', body: byApp(original) })
})

test('getRecentPosts and the getPost after a save do not let a stale editor republish', async () => {
  const retracted = { status: 'draft', commentsClosed: true } as const
  await xmlRead('getPost', id)
  await annSaves(retracted)
  await xmlRead('getRecentPosts', 'blog', 1)
  for (const body of [byApp(original), `${byApp(original)} Soon.`]) {
    await editPost(body, { mt_allow_comments: 1 })
    await expectPost({ ...retracted, body })
    await xmlRead('getPost', id)
  }
})

test('a MetaWeblog app that reopens an unpublished post can edit and publish it', async () => {
  await xmlRead('getPost', id)
  await annSaves({ status: 'draft' })
  await xmlRead('getPost', id)
  await editPost(byApp(original))
  await expectPost({ status: 'published', body: byApp(original) })
})

test('undelete restores a draft although a stale save of the published post came later', async () => {
  await read()
  await annSaves({ status: 'draft' })
  await saveBody(byApp(original))
  for (const action of ['delete', 'undelete']) await writer.send({ action, url })
  await expectPost({ status: 'draft' })
})

test.each(['the app', 'another author'])(
  'editing a post that %s has republished leaves it published',
  async (who) => {
    await annSaves({ status: 'draft' })
    await read()
    await annSaves(who === 'the app' ? { tags: ['boats'] } : { status: 'published' })
    await read()
    if (who === 'the app') await update({ replace: publish })
    await saveBody(byApp(original))
    await expectPost({ status: 'published', body: byApp(original), conflicts: [] })
  },
)

test.each(['published', 'draft'] as const)(
  'text read across a partition conflicts with the edits that it lacks (%s post)',
  async (status) => {
    await annSaves({ body: byAnn(original) })
    await read()
    await saveBody(byAnn(original).replace('coat', 'hat'))
    await annSaves({ status })
    simulatePartition()
    await saveBody(byApp(original), publish)
    await expectPost({ status, body: byApp(original) })
    expect(JSON.stringify(await blog.posts.conflicts(id))).toContain('pier two')
  },
)

test('an edit conflicts with an own save that it lacks, if that save cannot be compared', async () => {
  await read()
  await saveBody(byAnn(original))
  await annSaves({ summary: 'Times' })
  simulatePartition()
  const unreachable = new OperationError('BLOG_UNSETTLED', 'some nodes are unreachable')
  const spy = vi.spyOn(other.posts, 'revision').mockRejectedValue(unreachable)
  await saveBody(byApp(original)).finally(() => spy.mockRestore())
  await expectPost({ body: byApp(original) })
  expect(JSON.stringify(await blog.posts.conflicts(id))).toContain('pier two')
})
