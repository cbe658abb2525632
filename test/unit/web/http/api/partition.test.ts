/** One partition through every layer: the HTTP API, the store, the client and a three-node embedded cluster. */

import { expect, onTestFinished, test } from 'vitest'

import { bucketTypes } from '../../../../../src/testing/bucket-types.ts'
import { startRiak } from '../../../../../src/embedded/testing/index.ts'
import { blogOn } from '../../../../support/open-blog.ts'
import { until, type CreatedPost } from '../../../../support/program.ts'
import { connect } from '../../../../support/riak-client.ts'
import { createBlogServer } from '../../../../support/writers.ts'

const timeoutMs = 20_000

async function startServer(pbPort: number) {
  const blog = await blogOn(await connect([`127.0.0.1:${pbPort}`]), { isSingleNode: false })
  onTestFinished(() => blog.stop())
  const { token } = await blog.tokens.create({ name: `client-${pbPort}`, scope: 'write' })
  const app = createBlogServer(blog)

  /** Retries after a 503, as API clients must. */
  async function request(method: string, post: CreatedPost, body?: string): Promise<CreatedPost> {
    const response = await until(`${method} is accepted`, timeoutMs, async () => {
      const attempt = await app.request(`/api/posts/${post.id}`, {
        method,
        headers: {
          authorization: `Bearer ${token}`,
          'content-type': 'application/json',
          'if-match': `"${post.revision}"`,
        },
        body: body === undefined ? null : JSON.stringify({ body }),
      })
      if (attempt.status === 503) throw new Error(await attempt.text())
      return attempt
    })
    expect(response.status).toBe(200)
    return (await response.json()) as CreatedPost
  }
  const get = (path: string) => app.request(path, { headers: { authorization: `Bearer ${token}` } })
  return { blog, request, get }
}

test('merges edits from both sides of a partition after it heals', async () => {
  const riak = await startRiak({
    nodes: 3,
    ringSize: 8,
    bucketTypes,
  })
  onTestFinished(() => riak.stop())
  const minority = await startServer(riak.nodes[0]!.pbPort)
  const majority = await startServer(riak.nodes[1]!.pbPort)
  const input = { title: 'Boats', body: 'first\n\nmiddle\n\nlast', status: 'published' } as const
  const { post } = await minority.blog.posts.create(input, { by: 'ann' })
  await minority.blog.settle()
  for (const server of [minority, majority]) await server.request('GET', post)

  riak.partition([1], [2, 3])
  for (const [server, body] of [
    [minority, 'FIRST\n\nmiddle\n\nlast'],
    [majority, 'first\n\nmiddle\n\nLAST'],
  ] as const) {
    // The response would include the other edit if the sides could reach each other.
    expect(await server.request('PATCH', post, body)).toMatchObject({ body })
  }
  // The other side may have a working copy.
  expect((await minority.get(`/api/posts/${post.id}/working-copy`)).status).toBe(503)

  await riak.heal()
  for (const server of [minority, majority]) {
    await expect
      .poll(() => server.request('GET', post), { timeout: timeoutMs })
      .toMatchObject({ body: 'FIRST\n\nmiddle\n\nLAST' })
  }
})
