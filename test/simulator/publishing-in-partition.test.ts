/** A post is published on one side of a partition, and a load balancer sends its readers to the other. */
import { afterEach, beforeEach, expect, test } from 'vitest'
import { startCluster, type TestCluster } from '../support/start-cluster.ts'
import { settlingMs, shortenSettling } from './settling.ts'

/** Its primaries are on three different nodes, so each side of the partition has a replica. */
const id = '01M844EHTR90K7P5B7Y4XW2D6D'
const draft = { title: 'Ferry', body: 'At noon.', status: 'draft' } as const

let cluster: TestCluster<2>

beforeEach(async () => {
  shortenSettling()
  cluster = await startCluster({ nodes: 3, servers: 2 })
})
afterEach(() => cluster.stop())

test.each([
  { reader: 'minority', isDraftShared: true, phase: 'early', status: 503 },
  { reader: 'majority', isDraftShared: true, phase: 'early', status: 404 },
  { reader: 'majority', isDraftShared: false, phase: 'late', status: 404 },
])(
  'the $reader holds comments $phase in a partition, while the page is a $status',
  async ({ reader, isDraftShared, phase, status }) => {
    const [writer, other] = cluster.servers
    const create = async () => (await writer.blog.posts.create(draft, { id, by: 'ann' })).post
    const shared = isDraftShared ? await create() : undefined
    await cluster.partition([reader === 'minority' ? other : writer, 'n2'])
    await cluster.advance(phase === 'early' ? settlingMs / 5 : settlingMs + 60_000)
    await writer.editPost(shared ?? (await create()), { status: 'published' })
    const page = await (await writer.fetch('/posts/ferry')).text()
    const ticket = /name="ticket" value="([^"]+)"/.exec(page)![1]!
    expect((await other.fetch('/posts/ferry')).status).toBe(status)

    const submit = (fields: Record<string, string>) =>
      other.fetch('/posts/ferry/comments', {
        method: 'POST',
        headers: { 'sec-fetch-site': 'same-origin' },
        body: new URLSearchParams({ author: 'Reader', ...fields }),
      })
    const accepted = await submit({ body: 'By form', ticket })
    expect(accepted.status).toBe(303)
    const next = await other.fetch(accepted.headers.get('location')!)
    expect((await next.text()).includes('id="comment-notice"')).toBe(status === 404)
    expect((await submit({ body: 'Without a ticket' })).status).toBe(503)
    await other.fetch(`/api/posts/${id}/comments`, {
      method: 'POST',
      headers: { 'content-type': 'application/json' },
      body: JSON.stringify({ author: 'Reader', body: 'By API' }),
    })

    await cluster.heal()
    await cluster.settle()
    const { comments } = await writer.blog.comments.ofPost(id, { all: true, limit: 10 })
    expect(comments.map((each) => `${each.body}: ${each.status}`).sort()).toEqual([
      'By API: pending',
      'By form: pending',
    ])
  },
)
