/** Blog servers that start during a node outage, and two servers that share a cluster. */
import { describe, expect, test } from 'vitest'

import { pageStaleMs } from '../../src/web/http/cache/page-cache.ts'
import { limits } from '../../src/common/limits.ts'
import { serve, serveUnready, stage, until } from '../support/program.ts'
import { isFullRun, rounds } from '../support/rounds.ts'
import { openClusterBlog, publish, clusterServerEnv, writePost } from '../support/cluster-blog.ts'

const sandbox = stage('servers')

describe('a server that starts during an outage', () => {
  // `simulator/full-outage.test.ts` and `start-without-riak.test.ts` cover this in the default run.
  test.runIf(isFullRun)(
    'returns 503 pages while all nodes are down and then recovers',
    async () => {
      const blog = await openClusterBlog(sandbox)
      const slug = await publish(blog.server.url, blog.token, 'From before')
      await blog.server.kill('SIGTERM')
      sandbox.forget(blog.server)
      await blog.killAllNodes()
      const server = await serveUnready(sandbox, blog.env)
      expect((await fetch(`${server.url}/readyz`)).status).toBe(503)
      for (const path of ['/', `/posts/${slug}`, '/feed.atom']) {
        const response = await fetch(server.url + path)
        expect([path, response.status]).toEqual([path, 503])
        expect(response.headers.get('retry-after')).toMatch(/^\d+$/)
        expect(await response.text()).toMatch(/temporarily unavailable/i)
      }
      expect((await writePost(server.url, blog.token, 'Too early', 'early')).status).toBe(503)
      await blog.recoverAllNodes()
      await until('the post is served', 30_000, async () => {
        const response = await fetch(`${server.url}/posts/${slug}`)
        return (await response.text()).includes('From before') && response.status === 200
      })
      const posted = await writePost(server.url, blog.token, 'Too early', 'early')
      expect(posted.status).toBe(201)
      expect(server.child.exitCode).toBe(null)
      await server.kill('SIGTERM')
    },
  )

  test('serves reads and writes while one node hangs', async () => {
    const blog = await openClusterBlog(sandbox)
    const slug = await publish(blog.server.url, blog.token, 'From before')
    await blog.server.kill('SIGTERM')
    sandbox.forget(blog.server)
    blog.cluster.freeze(0)
    const server = await serveUnready(sandbox, blog.env)
    const startedAt = performance.now()
    await until('the post is served', 30_000, async () => {
      const response = await fetch(`${server.url}/posts/${slug}`)
      return response.status === 200 && (await response.text()).includes('From before')
    })
    await until('a write succeeds', 30_000, async () => {
      return (await writePost(server.url, blog.token, 'Beside a silent node', 'k')).status === 201
    })
    console.log(
      `with a hung node: first read and write ${Math.round(performance.now() - startedAt)} ms after startup`,
    )
    await server.kill('SIGTERM')
  })

  test('never returns 404 for an existing post after a node restarts without its data', async () => {
    const blog = await openClusterBlog(sandbox, { falseShare: 0.5, recoveryMs: 20_000 })
    const slugs: string[] = []
    for (let n = 0; n < 12; n++) {
      slugs.push(await publish(blog.server.url, blog.token, `Post number ${n}`))
    }
    await blog.cluster.kill(2)
    await until('the first server detects the failure', 10_000, async () => {
      const ready = (await (await fetch(`${blog.server.url}/readyz`)).json()) as {
        isSettled: boolean
      }
      return !ready.isSettled
    })
    await blog.cluster.start(2, { isEmpty: true })
    const second = await serveUnready(sandbox, clusterServerEnv(blog.cluster, sandbox, 'second'))
    const statuses = new Map<number, number>()
    for (let round = 0; round < 20 && blog.cluster.isDegraded; round++) {
      for (const slug of slugs) {
        const response = await fetch(`${second.url}/posts/${slug}`, {
          headers: { cookie: 'ringpost_x=1' },
          redirect: 'manual',
        })
        await response.arrayBuffer()
        statuses.set(response.status, (statuses.get(response.status) ?? 0) + 1)
      }
    }
    console.log(`pages of a server that started after the return: ${JSON.stringify([...statuses])}`)
    expect([...statuses.keys()].filter((status) => status !== 200 && status !== 503)).toEqual([])
    expect(blog.cluster.falseNotFounds).toBeGreaterThan(0)
    expect(statuses.size).toBeGreaterThan(0)
    for (const slug of slugs) {
      await until(`${slug} is readable again`, 60_000, async () => {
        const { status } = await fetch(`${second.url}/posts/${slug}`)
        expect([200, 503]).toContain(status)
        return status === 200
      })
    }
    await second.kill('SIGTERM')
    await blog.server.kill('SIGTERM')
  })
})

describe('two servers on the same nodes', () => {
  test("accept each other's tokens, form tickets and cookies, and show each other's writes within seconds", async () => {
    const blog = await openClusterBlog(sandbox)
    const { server: first, cluster } = blog
    const second = sandbox.remember(await serve(clusterServerEnv(cluster, sandbox, 'second')))
    const slug = await publish(first.url, blog.token, 'By the first')

    // Use one token on both servers and measure the propagation delay.
    const shows = async (url: string, path: string, text: string): Promise<boolean> =>
      (await (await fetch(url + path)).text()).includes(text)
    await until('the second server shows the post', 30_000, () =>
      shows(second.url, '/', 'By the first'),
    )
    const delaysMs: number[] = []
    for (let n = 0; n < rounds(1, 3); n++) {
      const [from, to] = n % 2 === 0 ? [first, second] : [second, first]
      expect((await writePost(from.url, blog.token, `Crossing ${n}`)).status).toBe(201)
      const startedAt = performance.now()
      await until(`the other shows crossing ${n}`, limits.pageFreshMs + pageStaleMs, () =>
        shows(to.url, '/', `Crossing ${n}`),
      )
      delaysMs.push(Math.round(performance.now() - startedAt))
    }
    console.log(`on the other server's front page after ${delaysMs.join(', ')} ms`)

    // Submit the first server's form to the second. The ticket identifies the post regardless of the URL.
    const page = await (await fetch(`${first.url}/posts/${slug}`)).text()
    const ticket = /name="ticket" value="([^"]*)"/.exec(page)?.[1] ?? ''
    const send = (formTicket: string): Promise<Response> =>
      fetch(`${second.url}/posts/no-such-post/comments`, {
        method: 'POST',
        redirect: 'manual',
        headers: { 'content-type': 'application/x-www-form-urlencoded' },
        body: new URLSearchParams({
          author: 'Ada',
          body: 'Across.',
          ticket: formTicket,
        }).toString(),
      })
    expect((await send(`${ticket}x`)).status).toBe(404)
    const sent = await send(ticket)
    expect(sent.status).toBe(303)

    // The first server accepts the second's cookie and shows the pending comment to its author.
    const cookie = (sent.headers.get('set-cookie') ?? '').split(';')[0] ?? ''
    const held = await fetch(`${first.url}/posts/${slug}`, { headers: { cookie } })
    const html = await held.text()
    expect(html).toContain('held for moderation')
    expect(html).toContain('Across.')
    await first.kill('SIGTERM')
    await second.kill('SIGTERM')
  })
})
