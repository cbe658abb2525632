/** A server that starts while Riak is unreachable: stale pages, readiness and recovery. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, test } from 'vitest'
import {
  createPost,
  createToken,
  freePort,
  serve,
  serveUnready,
  stage,
  until,
} from '../support/program.ts'

describe('`ringpost serve` with unreachable RIAK_NODES', () => {
  const own = stage('dark')
  const { path, env, remember, forget } = own

  const settings = async (pbPort: number): Promise<Record<string, string>> => ({
    RIAK_NODES: `127.0.0.1:${pbPort}`,
    RINGPOST_DATA: join(path(), 'pages-server'),
    SESSION_SECRET: 'a secret of thirty-two characters!!',
    PORT: String(await freePort()),
  })

  test('serves stale pages from an earlier run, fails /readyz and recovers when Riak returns', async () => {
    const store = remember(await serve(env()))
    const token = await createToken(store.env)
    const body = 'A lamp. '.repeat(200)
    await createPost(store.url, token, { title: 'Read in the dark', body })
    const given = await settings(store.pbPort)
    const first = remember(await serve(given))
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

    const dark = await serveUnready(own, given)
    const answer = await fetch(dark.url)
    expect([answer.status, answer.headers.get('ringpost-stale')]).toEqual([200, '1'])
    const text = await answer.text()
    expect(text).toContain('Read in the dark')
    expect(text).toMatch(/a cached copy from [A-Z][a-z]+ \d+\w\w, 20\d\d at \d\d:\d\d UTC/)
    const unseen = await fetch(`${dark.url}/tags/lamp`)
    expect([unseen.status, unseen.headers.get('retry-after')]).toEqual([503, '5'])
    const ready = await fetch(`${dark.url}/readyz`)
    expect([ready.status, await ready.json()]).toMatchObject([503, { status: 'store away' }])

    remember(await serve({ ...store.env, ...env() }))
    await until('the front page is fresh', 60_000, async () => {
      const now = await fetch(dark.url)
      return now.status === 200 && now.headers.get('ringpost-stale') === null
    })
    expect((await fetch(`${dark.url}/readyz`)).status).toBe(200)
  })

  test('returns 503 with an explanation when no page is cached', async () => {
    const dark = await serveUnready(own, await settings(await freePort()))
    const answer = await fetch(dark.url)
    expect([answer.status, answer.headers.get('retry-after')]).toEqual([503, '5'])
    expect(answer.headers.get('cache-control')).toContain('no-store')
    expect(await answer.text()).toContain('Posts are temporarily unavailable')
    for (const path of ['archive', 'subscribe', 'search?q=lamp', 'sitemap.xml']) {
      expect((await fetch(`${dark.url}/${path}`)).status, path).toBe(503)
    }
    expect((await fetch(`${dark.url}/robots.txt`)).status).toBe(200)
  })
})
