/** Explicit quorums and the siblings endpoint, on a partitioned three-node embedded cluster. */

import { expect, onTestFinished, test } from 'vitest'

import { startRiak } from '../../../../../src/embedded/testing/index.ts'
import { bucketTypes } from '../../../../../src/testing/bucket-types.ts'
import { blogOn } from '../../../../support/open-blog.ts'
import { connect } from '../../../../support/riak-client.ts'
import { createBlogServer } from '../../../../support/writers.ts'

const patience = { timeout: 20_000 }

async function startServer(pbPort: number) {
  const blog = await blogOn(await connect([`127.0.0.1:${pbPort}`]), { isSingleNode: false })
  onTestFinished(() => blog.stop())
  const { token } = await blog.tokens.create({ name: 'client', scope: 'admin' }, { w: 'all' })
  const app = createBlogServer(blog)
  const send = async (method: string, path: string, body?: object): Promise<Response> =>
    app.request(path, {
      method,
      headers: {
        authorization: `Bearer ${token}`,
        'content-type': 'application/json',
        'idempotency-key': 'one',
        'if-match': '*',
      },
      body: body === undefined ? null : JSON.stringify(body),
    })
  return { blog, app, send }
}

async function startCluster() {
  // In this ring, the first node has a replica of every key.
  const riak = await startRiak({ nodes: 3, ringSize: 8, bucketTypes })
  onTestFinished(() => riak.stop())
  const server = await startServer(riak.nodes[0]!.pbPort)
  const input = { title: 'Boats', body: 'Red', tags: ['sea'], status: 'published' } as const
  const { post } = await server.blog.posts.create(input, { by: 'ann', w: 'all' })
  const added = await server.blog.comments.add(
    post.id,
    { author: 'Ada', body: 'Hi' },
    { verdict: 'approved', w: 'all' },
  )
  await server.blog.settle()
  const commentPath = `/api/comments/${added!.comment.id}`
  return { ...server, riak, post, path: `/api/posts/${post.id}`, commentPath }
}

test('pr=all fails every read during a partition, even after a successful one', async () => {
  const { riak, app, send, path, commentPath } = await startCluster()
  await send('PUT', `${path}/draft`, { fields: {} })
  const reads = [
    ...[path, `${path}/comments`, commentPath, '/api/settings', '/api/posts', '/api/tags/sea'].map(
      (url) => async () => app.request(`${url}?pr=all`),
    ),
    ...['siblings', 'conflicts', 'revisions', 'draft'].map(
      (name) => () => send('GET', `${path}/${name}?pr=all`),
    ),
  ]
  const readAll = () => Promise.all(reads.map(async (read) => (await read()).status))
  await expect.poll(readAll, patience).toEqual(reads.map(() => 200))
  expect((await send('GET', `${path}?pr=4`)).status).toBe(400)
  riak.partition([1], [2, 3])
  expect(await readAll()).toEqual(reads.map(() => 503))
  await expect.poll(async () => (await send('GET', path)).status, patience).toBe(200)
})

test('pw=all fails every write during a partition, even if its value is already stored', async () => {
  const { riak, blog, send, path, commentPath } = await startCluster()
  const token = await blog.tokens.create({ name: 'old', scope: 'read' }, { w: 'all' })
  const writes: readonly [string, string, object?][] = [
    ['POST', '/api/posts', { title: 'New' }],
    ['PATCH', path, { body: 'Blue' }],
    ['POST', `${path}/comments`, { author: 'Bo', body: 'Hello' }],
    ['PATCH', commentPath, { status: 'spam' }],
    ['PUT', `${path}/draft`, { fields: {}, replaces: [] }],
    ['DELETE', `${path}/draft`],
    ['PATCH', '/api/settings', { title: 'New' }],
    ['POST', '/api/tokens', { name: 'new', scope: 'read' }],
    ['DELETE', `/api/tokens/${token.id}`],
    ['DELETE', path],
  ]
  riak.partition([1], [2, 3])
  for (const [method, url, body] of writes) {
    const message = `${method} ${url}`
    expect((await send(method, `${url}?pw=all`, body)).status, message).toBe(503)
    await expect
      .poll(async () => (await send(method, url, body)).status, { ...patience, message })
      .toBeLessThan(300)
    const repeated = await send(method, `${url}?pw=all`, body)
    expect(await repeated.json(), message).toMatchObject({ status: 503, outcome: 'indefinite' })
  }
  await riak.heal()
  for (const [method, url, body] of writes) {
    await expect
      .poll(async () => (await send(method, `${url}?pw=all`, body)).status, patience)
      .toBeLessThan(300)
  }
})

test('the siblings of a post show both sides of a healed partition and their merge', async () => {
  const { riak, blog, send, post, path } = await startCluster()
  const other = await startServer(riak.nodes[1]!.pbPort)
  riak.partition([1], [2, 3])
  const options = { ifMatch: [post.revision], mode: 'change', by: 'ann' } as const
  await blog.posts.save(post.id, { title: 'Ships' }, options)
  await other.blog.posts.save(post.id, { body: 'Blue' }, options)
  await Promise.all([blog.settle(), other.blog.settle()])
  await riak.heal()
  const read = async () =>
    (await (await send('GET', `${path}/siblings?r=all`)).json()) as {
      vclock: string
      siblings: { value: { heads: { fields: { title: string } }[] } }[]
    }
  await expect.poll(read, patience).toMatchObject({ merged: { title: 'Ships', body: 'Blue' } })
  const { vclock, siblings } = await read()
  expect(vclock).toMatch(/^a85h/)
  expect(new Set(siblings.map(({ value }) => value.heads[0]!.fields.title))).toEqual(
    new Set(['Boats', 'Ships']),
  )
})
