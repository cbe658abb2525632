/** Five nodes are split 2 | 3, and a server on the small side writes to objects whose replicas are all on the other. */
import { afterAll, beforeAll, expect, test } from 'vitest'
import type { PostView } from '../../src/store/blog/blog.ts'
import { startCluster, type TestCluster, type TestServer } from '../support/start-cluster.ts'

const side = ['n3', 'n4']
let cluster: TestCluster<1>
let server: TestServer
const near: PostView[] = []
const far: PostView[] = []
let deleted: PostView, closed: PostView, live: PostView
let ticket: string

let visitors = 0
function send(method: string, path: string, json?: object, headers = {}): Promise<Response> {
  return server.fetch(path, {
    method,
    headers: {
      'content-type': 'application/json',
      'x-forwarded-for': `192.0.2.${++visitors}`,
      ...headers,
    },
    body: json ? JSON.stringify(json) : null,
  })
}
const auth = () => ({ authorization: `Bearer ${server.token}` })
const status = async (path: string) => (await server.fetch(path)).status
const text = async (path: string, headers = {}) => (await server.fetch(path, { headers })).text()

async function create(title: string): Promise<PostView> {
  const input = { title, body: 'Text.', tags: [title, 'common'], status: 'published' } as const
  return (await server.blog.posts.create(input, { by: 'owner', idempotencyKey: title })).post
}

const comment = ({ id }: PostView, body: string) =>
  server.blog.comments.add(
    id,
    { author: 'Ada', body },
    { verdict: 'approved', idempotencyKey: body },
  )

/** The reachable posts for which another object is unreachable. */
async function findUnavailable(path: (post: PostView) => string): Promise<readonly PostView[]> {
  const found: PostView[] = []
  for (const post of near) if ((await status(path(post))) === 503) found.push(post)
  expect(found).not.toEqual([])
  return found
}
const threadPath = ({ id }: PostView) => `/api/posts/${id}/comments`
const tagPath = ({ title }: PostView) => `/api/tags/${title}`
const postPath = ({ slug }: PostView) => `/posts/${slug}`

beforeAll(async () => {
  cluster = await startCluster({ nodes: 5, servers: 1 })
  server = cluster.servers[0]
  for (let n = 0; near.length < 16 || far.length < 5; n++) {
    const post = await create(`topic${n}x`)
    await comment(post, 'Old comment')
    const removed = await comment(post, 'Removed comment')
    await server.blog.comments.moderate(removed!.comment.id, 'deleted', 'owner')
    const isNear = (await cluster.replicas(post.id)).some(({ node }) => side.includes(node))
    ;(isNear ? near : far).push(post)
  }
  ;[deleted, closed, live] = far as [PostView, PostView, PostView]
  ticket = /name="ticket" value="([^"]+)/.exec(await text(postPath(closed)))![1]!
  await server.editPost(closed, { commentsClosed: true })
  for (const post of [deleted, far[3]!]) await server.editPost(post, { status: 'deleted' })
  await send('GET', '/api/settings', undefined, auth())
  await cluster.settle()
  await cluster.partition([server, ...side])
}, 120_000)
afterAll(() => cluster.stop())

test('stale saves of an unreachable deleted post are shown to authors only', async () => {
  const first = await server.editPost(deleted, { summary: 'From an old tab' })
  await server.editPost(first, { body: '' })
  await cluster.advance(5_000)
  expect(await status(postPath(deleted))).toBe(503)
  expect(await status(`/api/posts/${deleted.id}`)).toBe(503)
  for (const path of ['/api/posts?limit=100', '/api/tags/common?limit=100', '/api/search?q=tab'])
    expect(await text(path)).not.toContain(deleted.id)
  expect(await text(`/api/posts/${deleted.id}`, auth())).toContain('From an old tab')
})

test('a retried creation does not republish an unreachable deleted post', async () => {
  const { id } = await create(far[3]!.title)
  expect(await status(`/api/posts/${id}`)).toBe(503)
})

test('deleting an unreachable post takes effect immediately, also in listings', async () => {
  const post = far[4]!
  expect(await text('/api/tags/common?limit=100')).toContain(post.id)
  await server.editPost(post, { status: 'deleted' })
  await cluster.advance(5_000)
  expect(await status(`/api/posts/${post.id}`)).toBe(410)
  expect(await text('/api/tags/common?limit=100')).not.toContain(post.id)
})

test('comments on an unreachable post are held, by API, by form and after an edit', async () => {
  expect((await send('POST', threadPath(closed), { author: 'Bo', body: 'Too late' })).status).toBe(
    202,
  )
  const stamp = await text(`${postPath(closed)}/comments/stamp?ticket=${ticket}`)
  await cluster.advance(5_000)
  const body = new URLSearchParams({ author: 'Cy', body: 'Too late', ticket, stamp })
  const response = await server.fetch(`${postPath(closed)}/comments`, { method: 'POST', body })
  expect(response.headers.get('location')).toContain('comment=held')

  const cookie = response.headers.get('set-cookie')!.split(';')[0]!
  const id = /([0-9A-Z]{26})-/.exec(cookie)![1]!
  const edited = await server.fetch(`${postPath(closed)}/comments/${id}/edit`, {
    method: 'POST',
    headers: { cookie },
    body: new URLSearchParams({ body: 'Too late, again', stamp }),
  })
  expect(edited.headers.get('location')).toContain('comment=held')
})

test('a draft does not turn the URL of a public post into a 404', async () => {
  for (const post of await findUnavailable(postPath)) {
    await server.createPost({ title: post.title, body: 'Draft.', status: 'draft' })
    expect(await status(postPath(post))).toBe(503)
  }
})

test('neither a save nor a comment makes an unreachable thread look complete', async () => {
  for (const post of await findUnavailable(threadPath)) {
    await server.editPost(post, { summary: 'Edited' })
    await comment(post, 'New comment')
    expect(await status(threadPath(post))).toBe(503)
  }
})

test('a retry does not republish an unreachable deleted comment', async () => {
  for (const post of near) {
    await comment(post, 'Removed comment')
    expect(await text(threadPath(post))).not.toContain('Removed comment')
  }
})

test('a new post does not make an unreachable tag look complete', async () => {
  for (const post of await findUnavailable(tagPath)) {
    await server.createPost({ title: `More ${post.title}`, body: 'Text.', tags: [post.title] })
    await cluster.advance(2_000)
    expect(await status(tagPath(post))).toBe(503)
    expect(await status(`/tags/${post.title}`)).toBe(503)
  }
})

test('posts that are created on the small side are readable there, with their comments', async () => {
  for (let n = 0; n < 24; n++) {
    const title = `new${n}`
    const post =
      n % 2 === 0
        ? await create(title)
        : await server.editPost(
            await server.createPost({ title, body: 'Text.', status: 'draft' }),
            { status: 'published' },
          )
    await comment(post, 'First comment')
    expect(await text(postPath(post))).toContain('First comment')
  }
})

test('partial values are served again after the heal, before the cluster has settled', async () => {
  await server.editPost(live, { body: 'Zeppelin.' })
  await cluster.heal()
  await cluster.waitFor(
    async () => (await text('/api/search?q=zeppelin')).includes(live.id),
    180_000,
  )
  for (const post of near) {
    expect(await text(threadPath(post))).toContain('Old comment')
    expect(await text(tagPath(post))).toContain(post.id)
  }
  expect(await status('/api/tags/new0')).toBe(200)
  expect(await text(threadPath(closed))).not.toContain('Too late')
  await cluster.assertInvariants()
}, 120_000)
