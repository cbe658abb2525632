/** Black-box test of a Riak outage, with the server and the node in separate containers. */
import { describe, expect, onTestFinished, test } from 'vitest'
import type { StartedTestContainer } from 'testcontainers'
import { until } from '../support/program.ts'
import { checkoutMount, startEngine } from './engine.ts'
import { createBucketTypes, riakImage, startRealRiak } from './real-riak.ts'
import { metricsHeaders, metricsToken } from '../support/metrics-token.ts'

const riakName = riakImage ?? 'an embedded node'

/** Longer than a Riak request may take, and than the 5 s after which the change feed repeats an event. */
const stableMs = 6_000

/** Index writes can outlast a save, and evict the home page when they finish. Waits until it is no longer evicted. */
async function waitUntilHomeIsCached(url: string, text: string): Promise<void> {
  let last = { misses: '', sinceMs: 0 }
  await until('the home page stays cached', 60_000, async () => {
    expect(await (await fetch(`${url}/`)).text()).toContain(text)
    const metrics = await (await fetch(`${url}/metrics`, { headers: metricsHeaders })).text()
    const [misses] = /^ringpost_page_cache_total\{result="miss"\} \d+$/m.exec(metrics)!
    if (misses !== last.misses) last = { misses, sinceMs: performance.now() }
    return performance.now() - last.sinceMs >= stableMs
  })
}

describe(`container failover on ${riakName}`, () => {
  const cli = ['/usr/bin/node', `${checkoutMount.target}/bin/ringpost.js`]

  test('serves cached pages and rejects writes with 503 while Riak is down, and loses no acknowledged post', async ({
    skip,
  }) => {
    const engine = await startEngine()
    if (typeof engine === 'string') {
      if (riakImage !== undefined) throw new Error(`cannot test RIAK_IMAGE: ${engine}`)
      console.log(`skipped: ${engine}`)
      return skip()
    }
    const started: StartedTestContainer[] = []
    onTestFinished(async () => {
      for (const container of started.reverse()) await container.stop({ timeout: 1_000 })
      await engine.stop()
    })
    const { GenericContainer, Wait } = await import('testcontainers')
    // This container owns the network namespace, so the others share a loopback interface but can be killed separately.
    const net = await new GenericContainer(engine.image)
      .withCommand(['/usr/bin/node', '-e', 'console.log("up"); setInterval(() => {}, 1e6)'])
      .withBindMounts([checkoutMount])
      .withExposedPorts(3000)
      .withWaitStrategy(Wait.forLogMessage('up'))
      .start()
    started.push(net)
    const volume = engine.volume('data')
    const settings = engine.volume('settings')
    const startRiak = async (): Promise<StartedTestContainer> => {
      const container = new GenericContainer(riakImage ?? engine.image).withNetworkMode(
        `container:${net.getId()}`,
      )
      const riak =
        riakImage === undefined
          ? await container
              .withCommand([...cli, 'riak', 'start', '--riak-open', '--data', '/data'])
              .withBindMounts([checkoutMount, { source: volume, target: '/data', mode: 'rw' }])
              .withWaitStrategy(Wait.forLogMessage(/8087/))
              .start()
          : await startRealRiak(container, { data: volume, settings })
      started.push(riak)
      return riak
    }
    const riak = await startRiak()
    if (riakImage !== undefined) {
      const types = await net.exec([...cli, 'riak', 'bucket-types'])
      await createBucketTypes(riak, types.stdout)
    }
    const tokenResult = await net.exec(
      [...cli, 'token', 'create', '--name', 'test', '--scope', 'write'],
      {
        env: {
          RIAK_NODES: '127.0.0.1:8087',
          RINGPOST_DATA: '/tmp/token',
          SESSION_SECRET: 'thirty-two characters of a secret',
        },
      },
    )
    const token = tokenResult.stdout.trimEnd().split('\n').at(-1) ?? ''
    expect(tokenResult.exitCode, tokenResult.output).toBe(0)

    const server = await new GenericContainer(engine.image)
      .withNetworkMode(`container:${net.getId()}`)
      .withEnvironment({
        RIAK_NODES: '127.0.0.1:8087',
        HOST: '0.0.0.0',
        SESSION_SECRET: 'thirty-two characters of a secret',
        RINGPOST_DATA: '/tmp/server',
        RINGPOST_METRICS_TOKEN: metricsToken,
      })
      .withBindMounts([checkoutMount])
      .withCommand([...cli, 'serve'])
      .withWaitStrategy(Wait.forLogMessage(/3000/))
      .start()
    started.push(server)
    const url = `http://${net.getHost()}:${net.getMappedPort(3000)}`
    await until('the server is ready', 30_000, async () => (await fetch(`${url}/readyz`)).ok)

    const headers = { authorization: `Bearer ${token}`, 'content-type': 'application/json' }
    const write = (title: string): Promise<Response> =>
      fetch(`${url}/api/posts`, {
        method: 'POST',
        headers,
        body: JSON.stringify({ title, body: 'Text.', status: 'published' }),
      })
    expect((await write('Before the crash')).status).toBe(201)
    await waitUntilHomeIsCached(url, 'Before the crash')

    await riak.stop({ timeout: 0, remove: true })
    started.splice(started.indexOf(riak), 1)

    const home = await until('the home page is served without the store', 30_000, async () => {
      const response = await fetch(`${url}/`)
      return response.ok && response
    })
    expect(await home.text()).toContain('Before the crash')
    const rejected = await until('a write is rejected', 30_000, async () => {
      const response = await write('While away')
      return response.status === 503 && response
    })
    expect(rejected.headers.get('retry-after')).toMatch(/^\d+$/)
    expect((await fetch(`${url}/healthz`)).status).toBe(200)
    expect((await fetch(`${url}/readyz`)).status).toBe(503)

    await startRiak()
    const after = await until('a write is accepted again', 60_000, async () => {
      const response = await write('After the return')
      return response.status === 201 && response
    })
    expect(after.status).toBe(201)
    await until('both acknowledged posts are on the home page', 60_000, async () => {
      const page = await (await fetch(`${url}/`)).text()
      return page.includes('Before the crash') && page.includes('After the return')
    })
  })
})
