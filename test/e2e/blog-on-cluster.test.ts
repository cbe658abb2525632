/**
 * Blog servers write to five nodes during a partition and rolling node crashes. No write may be rejected or lost, and
 * the servers must converge.
 */

import { afterEach, describe, expect, test } from 'vitest'

import { convergenceMsMax } from '../../src/testing/simulator/convergence.ts'
import { Laboratory } from '../support/laboratory.ts'
import { createToken, serve, stage, until } from '../support/program.ts'
import { isFullRun } from '../support/rounds.ts'

const sandbox = stage('five-nodes')
let lab: Laboratory | undefined
afterEach(async () => {
  await lab?.killAll()
  lab = undefined
})

interface Post {
  readonly id: string
  readonly slug: string
  readonly title: string
  readonly body: string
  readonly revision: string
}

/** An HTTP client for one blog server. */
class BlogClient {
  readonly url: string
  readonly #token: string
  /** Descriptions of the rejected requests. */
  readonly rejected: string[] = []

  constructor(url: string, token: string) {
    this.url = url
    this.#token = token
  }

  async #send(method: string, path: string, body: object, revision?: string): Promise<unknown> {
    const response = await fetch(this.url + path, {
      method,
      headers: {
        authorization: `Bearer ${this.#token}`,
        'content-type': 'application/json',
        ...(revision === undefined ? {} : { 'if-match': `"${revision}"` }),
      },
      body: JSON.stringify(body),
    })
    const text = await response.text()
    if (!response.ok)
      this.rejected.push(`${method} ${path}: ${response.status} ${text.slice(0, 200)}`)
    return response.ok ? JSON.parse(text) : undefined
  }

  post(title: string): Promise<Post | undefined> {
    const body = 'first line\n\nmiddle\n\nlast line\n'
    const input = { title, body, tags: ['both'], status: 'published' }
    return this.#send('POST', '/api/posts', input) as Promise<Post | undefined>
  }

  /** Sends all fields with the revision that the author saw, as the editor form does. */
  edit(post: Post, from: string, to: string): Promise<unknown> {
    const { id, revision, body } = post
    const fields = { summary: '', aliases: [], ...post, body: body.replace(from, to) }
    return this.#send('PUT', `/api/posts/${id}`, fields, revision)
  }

  comment(post: Post, body: string): Promise<{ readonly id: string } | undefined> {
    const input = { author: 'visitor', body }
    return this.#send('POST', `/api/posts/${post.id}/comments`, input) as Promise<
      { readonly id: string } | undefined
    >
  }

  decide(comment: string, status: string): Promise<unknown> {
    return this.#send('PATCH', `/api/comments/${comment}`, { status })
  }

  async page(path: string): Promise<string> {
    const response = await fetch(this.url + path, { headers: { cookie: 'ringpost_x=1' } })
    return response.ok ? (await response.text()).replaceAll(this.url, '') : `${response.status}`
  }
}

async function startServer(name: string, nodes: readonly string[]): Promise<BlogClient> {
  const env = {
    RIAK_NODES: nodes.join(','),
    RINGPOST_DATA: `${sandbox.path()}/${name}`,
    SESSION_SECRET: 'a secret of thirty-two characters!!',
    RINGPOST_URL: 'http://blog.example',
  }
  const server = sandbox.remember(await serve(env))
  return new BlogClient(server.url, await createToken(env))
}

describe('a blog on five nodes', () => {
  // `simulator/failover.test.ts` covers this on virtual time, and `lab-scripting.test.ts` partitions real nodes.
  test.runIf(isFullRun)(
    'accepts all edits and moderation on a server connected to both sides of a partition',
    async () => {
      const laboratory = await Laboratory.start(`${sandbox.path()}/data`, sandbox.remember)
      lab = laboratory
      const side = await startServer('middle', await laboratory.addresses())
      const written: { readonly post: Post; readonly comment: { readonly id: string } }[] = []
      for (let n = 0; n < 24; n++) {
        const post = await side.post(`Before ${n}`)
        const comment = post && (await side.comment(post, `about ${n}`))
        if (post !== undefined && comment !== undefined) written.push({ post, comment })
      }
      await laboratory.cut([1, 2], [3, 4, 5])
      const writeAll = async (line: string, status: string): Promise<void> => {
        for (const { post, comment } of written) {
          await side.edit(post, line, 'changed')
          await side.decide(comment.id, status)
        }
      }
      await writeAll('middle', 'spam')
      // After detecting the partition, the server reads all replicas before each write.
      await until('the server detects the partition', 60_000, async () => {
        const ready = (await (await fetch(`${side.url}/readyz`)).json()) as { isSettled: boolean }
        return !ready.isSettled
      })
      await writeAll('last line', 'approved')
      expect(side.rejected).toEqual([])
      await laboratory.heal()
    },
  )

  // `simulator/chaos.test.ts` injects the same faults into real processes in the default run.
  test.runIf(isFullRun)(
    'rejects and loses no writes during a partition and rolling crashes, and converges',
    async () => {
      const laboratory = await Laboratory.start(`${sandbox.path()}/data`, sandbox.remember)
      lab = laboratory
      const addresses = await laboratory.addresses()
      const left = await startServer('left', addresses.slice(0, 2))
      const right = await startServer('right', addresses.slice(2))
      const posts: Post[] = []
      for (let n = 0; n < 12; n++) {
        const post = await left.post(`Before ${n}`)
        if (post !== undefined) posts.push(post)
      }
      // Make the second server cache its token before the partition.
      await right.comment(posts[0]!, 'early')

      await laboratory.cut([1, 2], [3, 4, 5])
      for (const post of posts) {
        await left.edit(post, 'first line', 'first line, changed on the left')
        await right.edit(post, 'last line', 'last line, changed on the right')
        await left.comment(post, 'from the left')
        await right.comment(post, 'from the right')
      }
      const newPosts = [await left.post('Born on the left'), await right.post('Born on the right')]
      await laboratory.heal()
      for (const node of [1, 2, 3, 4, 5]) {
        await laboratory.kill(node)
        const side = node <= 2 ? right : left
        const post = await side.post(`Without node ${node}`)
        if (post !== undefined) await side.comment(post, `while ${node} was down`)
        await laboratory.riak('start', String(node))
      }
      expect([...left.rejected, ...right.rejected]).toEqual([])
      await laboratory.settled()

      const paths = [...posts, ...newPosts].map((post) => `/posts/${post?.slug ?? ''}`)
      await until('both servers show all edits and comments', convergenceMsMax, async () => {
        for (const [n, path] of paths.entries()) {
          const [one, two] = await Promise.all([left.page(path), right.page(path)])
          const expected =
            n < posts.length
              ? ['changed on the left', 'changed on the right', 'from the left', 'from the right']
              : ['Born on the']
          const missing = expected.filter((text) => !one.includes(text) || !two.includes(text))
          if (missing.length === 0) continue
          const starts = [one, two].map((page) => page.slice(0, 15)).join(' and ')
          throw new Error(`${path} lacks ${missing.join(', ')}; the responses start with ${starts}`)
        }
        return true
      })
      for (const path of ['/', '/tags/both', '/archive', ...paths]) {
        await until(`${path} is the same on both`, 60_000, async () => {
          const [one, two] = await Promise.all([left.page(path), right.page(path)])
          return one === two && one.includes('</html>')
        })
      }
    },
  )
})
