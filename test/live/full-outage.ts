/**
 * Stops and restarts all nodes under a running server. It must serve cached pages, reject writes with `Retry-After`,
 * and recover without a restart.
 */

import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { createToken, freshFolder, serve, until, type RunningServer } from '../support/program.ts'
import { serverEnv } from './blog.ts'
import type { LiveCluster } from './cluster.ts'
import { createNodeControl } from './node-control.ts'

/** The worst-case time for a real node to start or stop. */
const nodeTimeoutMs = 180_000
/** The recovery target is 5 s. This timeout allows for a busy machine. */
const recoveryTimeoutMs = 50_000
const recoveryTargetMs = 5_000
const quietMs = 4_000

export function describeFullOutage(live: LiveCluster): void {
  describe.skipIf(typeof live.power === 'string')('outage of all nodes', () => {
    const folder = freshFolder('live-gone')
    let server: RunningServer
    let headers: Record<string, string>

    beforeAll(async () => {
      const env = serverEnv(live, `${live.names}gone`, folder.path)
      const token = await createToken(env)
      server = await serve(env)
      headers = { authorization: `Bearer ${token}`, 'content-type': 'application/json' }
    })
    afterAll(async () => {
      await server.kill('SIGTERM')
      folder.remove()
    })

    const write = (title: string): Promise<Response> =>
      fetch(`${server.url}/api/posts`, {
        method: 'POST',
        headers: { ...headers, 'idempotency-key': title },
        body: JSON.stringify({ title, body: 'Text.', status: 'published' }),
      })
    const fetchStatus = async (path: string, cookie = ''): Promise<number> =>
      (await fetch(server.url + path, { headers: cookie === '' ? {} : { cookie } })).status
    const bypassCookie = 'ringpost_x=1'
    /**
     * Waits until the page shows the title and its ETag has been stable long enough for pending invalidations to
     * finish.
     */
    const waitUntilCached = async (path: string, title: string): Promise<void> => {
      let last = { etag: '', sinceMs: 0 }
      await until(`${path} is cached`, 60_000, async () => {
        const response = await fetch(server.url + path)
        const hasTitle = response.ok && (await response.text()).includes(title)
        const etag = hasTitle ? (response.headers.get('etag') ?? '') : ''
        if (etag !== last.etag) last = { etag, sinceMs: performance.now() }
        return etag !== '' && performance.now() - last.sinceMs > quietMs
      })
    }

    test('serves cached pages, returns 503 with Retry-After otherwise, and recovers with all acknowledged writes', async () => {
      const control = createNodeControl(live)
      const nodes = live.nodes.map((_, node) => node)
      for (const title of ['kept', 'uncached']) expect((await write(title)).status).toBe(201)
      for (const path of ['/', '/posts/kept'])
        await waitUntilCached(path, path === '/' ? 'uncached' : 'kept')

      await Promise.all(nodes.map((node) => control.stop(node)))
      await until(
        'the server detects the outage',
        nodeTimeoutMs,
        async () => (await fetchStatus('/readyz')) === 503,
      )
      expect(await fetchStatus('/healthz')).toBe(200)
      for (const path of ['/', '/posts/kept']) {
        const cachedPage = await fetch(server.url + path)
        expect(cachedPage.status, path).toBe(200)
        expect(await cachedPage.text()).toContain('kept')
      }
      const rejected = await write('refused')
      expect(rejected.status).toBe(503)
      expect(rejected.headers.get('retry-after')).toMatch(/^\d+$/)
      expect(rejected.headers.get('content-type')).toContain('application/problem+json')
      const page = await fetch(`${server.url}/posts/uncached`)
      expect(page.status).toBe(503)
      expect(page.headers.get('retry-after')).toMatch(/^\d+$/)
      expect(await page.text()).toContain('<h1')

      await Promise.all(nodes.map((node) => control.start(node)))
      await Promise.all(nodes.map((node) => control.isUp(node, nodeTimeoutMs)))
      const upAt = performance.now()
      await until('a write is accepted', recoveryTimeoutMs, async () => (await write('after')).ok)
      const writtenMs = performance.now() - upAt
      await until('uncached pages are served again', recoveryTimeoutMs, async () => {
        const paths = ['/posts/kept', '/posts/uncached', '/posts/after']
        const statuses = await Promise.all(paths.map((path) => fetchStatus(path, bypassCookie)))
        return statuses.every((status) => status === 200)
      })
      const normalMs = performance.now() - upAt
      console.log(
        `live  all nodes back: a write after ${Math.round(writtenMs)} ms, ` +
          `every page after ${Math.round(normalMs)} ms`,
      )
      if (live.isTimed) expect(normalMs).toBeLessThan(recoveryTargetMs)
      expect(server.child.exitCode).toBe(null)
      expect(await fetchStatus('/readyz')).toBe(200)
    })
  })
}
