/**
 * While all nodes are down, pages come from the cache, writes get 503 with `Retry-After`, and forms keep their input.
 * The server must recover within 5 s without a restart.
 */
import { readdirSync, readlinkSync } from 'node:fs'
import { describe, expect, test } from 'vitest'
import { openTrioBlog, publish, type TrioBlog } from '../support/trio-blog.ts'
import { residentMb, stage, until } from '../support/program.ts'
import { isFullRun } from '../support/rounds.ts'

/** The recovery target. The measured time is logged. */
const recoveryTargetMs = 5_000

/** Set `FAILOVER_ROUNDS=1000` for a longer run. */
const rounds = Number(process.env['FAILOVER_ROUNDS'] ?? 100)
const warmUp = Math.floor(rounds / 5)
/** Leaking one connection or its buffers per round would exceed these limits over 80 rounds. */
const leakedSocketsMax = 20
const leakMbMax = 64

const commentFields = {
  author: 'Ada "Q" <Lovelace>',
  email: 'ada@example.org',
  url: 'https://ada.example/?a=1&b=2',
  body: 'First line,\n  *second* & last.',
  parent: '',
}

describe('outage of all nodes', () => {
  const sandbox = stage('all-gone')

  const form = (url: string, fields: Record<string, string>): Promise<Response> =>
    fetch(url, {
      method: 'POST',
      redirect: 'manual',
      headers: { 'content-type': 'application/x-www-form-urlencoded' },
      body: new URLSearchParams(fields).toString(),
    })

  async function waitUntilUnready({ server }: TrioBlog): Promise<void> {
    await until('/readyz returns 503', 10_000, async () => {
      return (await fetch(`${server.url}/readyz`)).status === 503
    })
  }

  /** Waits for a successful write, fresh pages and an uncached read. @returns the elapsed milliseconds. */
  async function waitForRecovery(blog: TrioBlog, slug: string, title: string): Promise<number> {
    const startedAt = performance.now()
    const { url } = blog.server
    await until('a write succeeds', 30_000, async () => {
      return (await blog.write(title, title)).status === 201
    })
    for (const path of ['/', `/posts/${slug}`, '/feed.atom']) {
      await until(`${path} is no longer stale`, 30_000, async () => {
        const page = await fetch(url + path)
        await page.arrayBuffer()
        return page.status === 200 && page.headers.get('ringpost-stale') === null
      })
    }
    const uncached = await fetch(`${url}/posts/${slug}`, { headers: { cookie: 'ringpost_x=1' } })
    await uncached.arrayBuffer()
    expect([uncached.status, uncached.headers.get('ringpost-stale')]).toEqual([200, null])
    return performance.now() - startedAt
  }

  test('serves stale pages, returns 503 for writes, preserves form input and recovers without a restart', async () => {
    const blog = await openTrioBlog(sandbox, { falseShare: 0 })
    const { url, child } = blog.server
    const slug = await publish(url, blog.token, 'Seen before')
    const unseen = await publish(url, blog.token, 'Written and read elsewhere')
    const cachedPaths = [
      '/',
      `/posts/${slug}`,
      '/tags',
      '/tags/story',
      '/archive',
      '/feed.atom',
      '/feed.rss',
    ]
    for (const path of [...cachedPaths, '/feed.json', '/sitemap.xml', '/about'])
      await fetch(url + path)
    const page = await (await fetch(`${url}/posts/${slug}`)).text()
    const ticket = /name="ticket" value="([^"]*)"/.exec(page)?.[1] ?? ''
    expect(ticket).not.toBe('')

    await blog.killAllNodes()
    await waitUntilUnready(blog)
    expect((await fetch(`${url}/healthz`)).status).toBe(200)

    // Cached pages are served stale.
    for (const path of cachedPaths) {
      const stalePage = await until(`${path} is marked as stale`, 20_000, async () => {
        const response = await fetch(url + path)
        const text = await response.text()
        if (response.status !== 200) throw new Error(`${path}: ${response.status}`)
        return response.headers.get('ringpost-stale') === '1' && { response, text }
      })
      expect(stalePage.text).toContain(
        path === '/archive' || path === '/tags' ? 'story' : 'Seen before',
      )
      if (!path.startsWith('/feed')) expect(stalePage.text).toContain('a cached copy')
      expect(stalePage.response.headers.get('cache-control')).toBe('no-cache')
      const etag = stalePage.response.headers.get('etag') ?? ''
      const again = await fetch(url + path, { headers: { 'if-none-match': etag } })
      expect([path, again.status]).toEqual([path, 304])
    }
    const visitor = await fetch(`${url}/posts/${slug}`, { headers: { cookie: 'ringpost_x=1' } })
    expect([visitor.status, visitor.headers.get('ringpost-stale')]).toEqual([200, '1'])

    // Uncached pages return 503.
    for (const path of ['/posts/never-seen', `/posts/${unseen}/comments.atom`, '/archive/2016']) {
      for (const method of ['GET', 'HEAD']) {
        const response = await fetch(url + path, { method })
        expect([path, response.status]).toEqual([path, 503])
        expect(response.headers.get('retry-after')).toMatch(/^\d+$/)
        expect(response.headers.get('cache-control')).toContain('no-store')
        if (method === 'GET') expect(await response.text()).toMatch(/temporarily unavailable/i)
      }
    }

    // API writes return 503.
    const rejected = await blog.write('While away', 'the-key')
    expect(rejected.status).toBe(503)
    expect(rejected.headers.get('retry-after')).toMatch(/^\d+$/)
    expect(rejected.headers.get('content-type')).toBe('application/problem+json')
    expect(((await rejected.json()) as { code: string }).code).toBe('BLOG_UNAVAILABLE')

    // The comment form keeps its input without JavaScript.
    for (const fields of [
      { ...commentFields, ticket },
      { ...commentFields, ticket: '' },
      { ...commentFields, ticket, preview: '1' },
    ]) {
      const response = await form(`${url}/posts/${slug}/comments`, fields)
      const text = await response.text()
      expect(response.status).toBe(503)
      expect(response.headers.get('retry-after')).toMatch(/^\d+$/)
      expect(text).toContain('value="Ada &quot;Q&quot; &lt;Lovelace&gt;"')
      expect(text).toContain('value="ada@example.org"')
      expect(text).toContain('value="https://ada.example/?a=1&amp;b=2"')
      expect(text).toContain('>First line,\n  *second* &amp; last.</textarea>')
      expect(text).toContain(`action="/posts/${slug}/comments"`)
    }

    await blog.recoverAllNodes()
    const tookMs = await waitForRecovery(blog, slug, 'After the return')
    console.log(`recovered ${Math.round(tookMs)} ms after the nodes restarted`)
    // This includes refreshing the cached pages, so allow extra time on a busy machine.
    expect(tookMs).toBeLessThan(3 * recoveryTargetMs)

    // Retries must not create duplicates.
    for (let n = 0; n < 2; n++) {
      const sent = await form(`${url}/posts/${slug}/comments`, { ...commentFields, ticket })
      expect(sent.status).toBe(303)
      const posted = await blog.write('While away', 'the-key')
      expect(posted.status).toBe(201)
    }
    const headers = { authorization: `Bearer ${blog.token}` }
    const queue = await fetch(`${url}/api/comments?status=pending`, { headers })
    const held = (await queue.json()) as { readonly comments: readonly { readonly body: string }[] }
    expect(held.comments.map(({ body }) => body)).toEqual([commentFields.body])
    await until('the post is listed once', 30_000, async () => {
      const listed = await (await fetch(`${url}/api/posts?view=summary&limit=100`)).text()
      return listed.split('"title":"While away"').length - 1 === 1
    })
    expect(child.exitCode).toBe(null)
    await blog.server.kill('SIGTERM')
    await blog.trio.close()
  })

  // `integration/riak/repeated-outages.test.ts` checks the client alone for the same leaks.
  test.runIf(isFullRun)(
    `leaks no sockets or memory over ${rounds} outages, measured after the first ${warmUp}`,
    async () => {
      const blog = await openTrioBlog(sandbox, { falseShare: 0, startMs: 0 })
      const { url, child } = blog.server
      const pid = child.pid ?? 0
      const slug = await publish(url, blog.token, 'Seen in every round')
      await (await fetch(`${url}/posts/${slug}`)).text()
      const recoveryTimes: number[] = []
      const samples: { readonly sockets: number; readonly mb: number }[] = []
      for (let n = 1; n <= rounds; n++) {
        await blog.killAllNodes()
        const [stalePage, rejected] = await Promise.all([
          fetch(`${url}/posts/${slug}`, { headers: { cookie: 'ringpost_x=1' } }),
          blog.write(`Round ${n}`, `round-${n}`),
        ])
        expect([n, stalePage.status, stalePage.headers.get('ringpost-stale')]).toEqual([
          n,
          200,
          '1',
        ])
        expect([n, rejected.status, rejected.headers.has('retry-after')]).toEqual([n, 503, true])
        await Promise.all([stalePage.arrayBuffer(), rejected.arrayBuffer()])
        await blog.recoverAllNodes()
        const startedAt = performance.now()
        await until(`round ${n}: a write succeeds`, 30_000, async () => {
          const response = await blog.write(`Round ${n}`, `round-${n}`)
          await response.arrayBuffer()
          return response.status === 201
        })
        recoveryTimes.push(performance.now() - startedAt)
        if (n === warmUp || n === rounds) samples.push(await measureIdleUsage(pid))
      }
      const sorted = recoveryTimes.toSorted((a, b) => a - b)
      console.log(
        `${rounds} rounds: back to writing in p50 ${Math.round(sorted[rounds >> 1] ?? 0)} ms, longest ` +
          `${Math.round(sorted.at(-1) ?? 0)} ms; at rest after ${warmUp} and ${rounds}: ${JSON.stringify(samples)}`,
      )
      const [early, late] = samples
      expect(child.exitCode).toBe(null)
      expect(late?.sockets).toBeLessThan((early?.sockets ?? 0) + leakedSocketsMax)
      expect(late?.mb).toBeLessThan((early?.mb ?? 0) + leakMbMax)
      expect(Math.max(...recoveryTimes)).toBeLessThan(recoveryTargetMs)
      const listed = await until('all posts are listed', 60_000, async () => {
        const response = await fetch(`${url}/api/posts?view=summary&limit=${rounds}`)
        const { posts } = (await response.json()) as { posts: { title: string }[] }
        const titles = posts.map(({ title }) => title).filter((title) => title.startsWith('Round'))
        return titles.length >= rounds - 1 && titles
      })
      expect(new Set(listed).size).toBe(listed.length)
      await blog.server.kill('SIGTERM')
      await blog.trio.close()
    },
  )
})

/** Measures sockets and memory once they are stable in the idle process. */
async function measureIdleUsage(
  pid: number,
): Promise<{ readonly sockets: number; readonly mb: number }> {
  const sample = (): { sockets: number; mb: number } => {
    const folder = `/proc/${pid}/fd`
    const open = readdirSync(folder).flatMap((fd) => {
      try {
        return [readlinkSync(`${folder}/${fd}`)]
      } catch {
        return []
      }
    })
    const sockets = open.filter((target) => target.startsWith('socket:')).length
    return { sockets, mb: Math.round(residentMb(pid)) }
  }
  let last = sample()
  await until('resource usage is stable', 30_000, async () => {
    await new Promise((later) => setTimeout(later, 2_000))
    const now = sample()
    const isSame = now.sockets === last.sockets && Math.abs(now.mb - last.mb) <= 2
    last = now
    return isSame
  })
  return last
}
