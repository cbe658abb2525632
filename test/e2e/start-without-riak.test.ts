/** A server that starts while Riak is unreachable: stale pages, readiness and recovery. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, test } from 'vitest'
import {
  createPost,
  createToken,
  freePort,
  openNode,
  serve,
  serveUnready,
  stage,
  until,
} from '../support/program.ts'

describe('`ringpost serve` with unreachable RIAK_NODES', () => {
  const sandbox = stage('dark')
  const { path, env, remember, forget } = sandbox

  const settings = async (pbPort: number): Promise<Record<string, string>> => ({
    RIAK_NODES: `127.0.0.1:${pbPort}`,
    RINGPOST_DATA: join(path(), 'pages-server'),
    SESSION_SECRET: 'a secret of thirty-two characters!!',
    PORT: String(await freePort()),
  })

  test('serves stale pages from an earlier run, fails /readyz and recovers when Riak returns', async () => {
    const store = remember(await serve(env(), openNode))
    const token = await createToken(store.env)
    const body = 'A lamp. '.repeat(200)
    await createPost(store.url, token, { title: 'Read in the dark', body })
    const serverEnv = await settings(store.pbPort)
    const first = remember(await serve(serverEnv))
    await until('the front page shows the post', 30_000, async () =>
      (await (await fetch(first.url)).text()).includes('Read in the dark'),
    )
    await until('the home page is cached on disk', 120_000, () =>
      readFileSync(join(path(), 'pages-server', 'pages', 'blog.json'), 'utf8').includes(
        '"key":"/"',
      ),
    )
    // The cache must survive without a graceful shutdown.
    await first.kill('SIGKILL')
    forget(first)
    expect(await store.kill('SIGTERM')).toBe(0)
    forget(store)

    const offlineServer = await serveUnready(sandbox, serverEnv)
    const response = await fetch(offlineServer.url)
    expect([response.status, response.headers.get('ringpost-stale')]).toEqual([200, '1'])
    const text = await response.text()
    expect(text).toContain('Read in the dark')
    expect(text).toMatch(/a cached copy from [A-Z][a-z]+ \d+\w\w, 20\d\d at \d\d:\d\d UTC/)
    const uncached = await fetch(`${offlineServer.url}/tags/lamp`)
    expect([uncached.status, uncached.headers.get('retry-after')]).toEqual([503, '5'])
    const ready = await fetch(`${offlineServer.url}/readyz`)
    expect([ready.status, await ready.json()]).toMatchObject([503, { status: 'store away' }])
    const write = () => createPost(offlineServer.url, token, { title: 'Too early' })
    await expect(write()).rejects.toThrow(/^503: /)

    remember(await serve({ ...store.env, ...env() }, openNode))
    await until('the front page is fresh', 60_000, async () => {
      const latest = await fetch(offlineServer.url)
      return latest.status === 200 && latest.headers.get('ringpost-stale') === null
    })
    expect((await fetch(`${offlineServer.url}/readyz`)).status).toBe(200)
    await write()
  })

  test('returns 503 with an explanation when no page is cached', async () => {
    const offlineServer = await serveUnready(sandbox, await settings(await freePort()))
    const response = await fetch(offlineServer.url)
    expect([response.status, response.headers.get('retry-after')]).toEqual([503, '5'])
    expect(response.headers.get('cache-control')).toContain('no-store')
    expect(await response.text()).toContain('Posts are temporarily unavailable')
    for (const path of ['archive', 'subscribe', 'search?q=lamp', 'sitemap.xml', 'feed.atom']) {
      expect((await fetch(`${offlineServer.url}/${path}`)).status, path).toBe(503)
    }
    expect((await fetch(`${offlineServer.url}/robots.txt`)).status).toBe(200)
  })
})
