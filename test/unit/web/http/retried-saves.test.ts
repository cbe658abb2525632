/** Every client's save counts as one edit if it is retried. */

import { expect, test } from 'vitest'

import type { Blog } from '../../../../src/store/blog/blog.ts'
import { apiToken, metaWeblogClient, micropubClient } from '../../../support/app-client.ts'
import { partitionedBlogs } from '../../../support/partitioned-blogs.ts'
import { createPost, savePost } from '../../../support/save-post.ts'
import { sentForm } from '../../../support/sent-form.ts'
import {
  createBlogServer,
  submitAndConfirm,
  writerAt,
  type Server,
} from '../../../support/writers.ts'

const body = 'Boats.\n\nNets.'
const longer = 'Boats.\n\nCall 555 0100.\n\nNets.'

async function setUp() {
  const { a, b, heal } = await partitionedBlogs(1_001)
  const draft = await createPost(a, { body, status: 'draft' })
  const [server, token] = [createBlogServer(a), await apiToken(a)]
  const read = async (blog: Blog) => (await blog.posts.read(draft.id))!
  /** Sends a request to both sides of a partition, and removes its text on the second. */
  const retryAndRemove = async (
    send: (to: Server) => Promise<unknown>,
    beforeRetry?: () => Promise<unknown>,
  ) => {
    await heal()
    await send(server)
    await beforeRetry?.()
    await send(createBlogServer(b))
    for (const side of [a, b]) expect((await read(side)).body).toContain('555 0100')
    await savePost(b, await read(b), { body })
    await heal()
    return read(a)
  }
  return { a, b, draft, server, token, read, retryAndRemove }
}

test.each(['PUT', 'PATCH', 'DELETE'])(
  'a %s with an idempotency key does not undo later edits',
  async (method) => {
    const { a, draft, server, token, read } = await setUp()
    const send = async () =>
      server.request(`/api/posts/${draft.id}`, {
        method,
        headers: {
          authorization: `Bearer ${token}`,
          'content-type': 'application/json',
          'if-match': '*',
          'idempotency-key': 'one',
        },
        body: method === 'DELETE' ? null : JSON.stringify({ title: 'Post', body: longer }),
      })
    expect((await send()).status).toBe(200)
    const { revision } = await savePost(a, await read(a), { body, status: 'published' })
    expect(await (await send()).json()).toMatchObject({ body, revision })
  },
)

test('a create that is retried across a partition does not restore removed text', async () => {
  const { a, b, heal } = await partitionedBlogs(1_001)
  const create = ({ posts }: Blog) =>
    posts.create(
      { title: 'Post', body: longer, status: 'published' },
      { by: 'ana', idempotencyKey: 'one' },
    )
  await create(a)
  const { id } = await savePost(b, (await create(b)).post, { body })
  await heal()
  expect(await a.posts.read(id)).toMatchObject({ body, conflicts: [] })
})

test.each([
  ['publishes', 'publish', {}],
  ['gets another slug on the second server', 'draft', { slug: 'post-2' }],
])('a retried editor form that %s does not restore removed text', async (_name, action, change) => {
  const { a, b, draft, server, retryAndRemove } = await setUp()
  const writer = await writerAt(server, a, 'ana')
  const path = `/admin/posts/${draft.id}`
  const form = sentForm(await (await writer.get(path)).text(), 'id="writing"')
  form.set('body', longer)
  form.set('do', action)
  const post = await retryAndRemove(
    (to) => submitAndConfirm(writer.at(to), path, form),
    () => savePost(b, draft, change),
  )
  expect(post).toMatchObject({ body, conflicts: [] })
  await b.store.replicateTo(a.store, ({ type }) => type === 'sites')
  expect((await a.workingCopies.open(draft.id, post, 'UTC')).copy.values.body).toBe(body)
})

test('a retried Micropub update does not restore removed text', async () => {
  const { draft, token, retryAndRemove } = await setUp()
  const url = `https://blog.example/admin/posts/${draft.id}`
  const replace = { content: [longer], 'post-status': ['published'] }
  const post = await retryAndRemove((to) =>
    micropubClient(to, token).send({ action: 'update', url, replace }),
  )
  expect(post).toMatchObject({ body, status: 'published', conflicts: [] })
})

test('a retried MetaWeblog edit of a stale revision does not restore removed text', async () => {
  const { a, draft, server, token, retryAndRemove } = await setUp()
  await metaWeblogClient(server, token)('getPost', draft.id)
  await savePost(a, draft, { title: 'Renamed' })
  const post = await retryAndRemove((to) =>
    metaWeblogClient(to, token)('editPost', draft.id, { title: 'Post', description: longer }, true),
  )
  expect(post).toMatchObject({ body, title: 'Renamed', status: 'published' })
})
