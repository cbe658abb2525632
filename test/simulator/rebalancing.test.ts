/** What users and operators see while nodes join or recover. */

import { expect, onTestFinished, test } from 'vitest'

import { startCluster } from '../support/start-cluster.ts'
import { settlingMs, shortenSettling } from './settling.ts'

test('growth is logged once as rebalancing, and token lists say that they may be incomplete', async () => {
  shortenSettling()
  const events: string[] = []
  const cluster = await startCluster({
    servers: 1,
    log: ({ host, level, event }) => {
      if (host === 's0' && level !== 'debug') events.push(event)
    },
  })
  onTestFinished(() => cluster.stop())
  const [server] = cluster.servers
  const { slug } = await server.createPost({ title: 'Boats' })
  const readStatus = async (path: string) => (await server.fetch(path)).status
  const headers = { authorization: `Bearer ${server.token}` }
  const listTokens = async (): Promise<unknown> =>
    (await server.fetch('/api/tokens', { headers })).json()
  expect(await readStatus('/')).toBe(200)
  events.length = 0

  await cluster.join()
  await cluster.advance(settlingMs / 10)
  expect([await readStatus(`/posts/${slug}`), await readStatus('/posts/a')]).toEqual([200, 503])
  expect(await listTokens()).toMatchObject({ incomplete: true })

  await cluster.settle()
  await cluster.advance(10_000)
  expect(await readStatus('/posts/b')).toBe(404)
  expect(await listTokens()).not.toHaveProperty('incomplete')
  expect(events.filter((event) => /rebalancing|failed|down|could not/.test(event))).toEqual([
    expect.stringContaining('is rebalancing'),
    'the cluster has finished rebalancing',
  ])
})

test('each outage logs its first unconfirmed lookup, and their number once it has settled', async () => {
  shortenSettling()
  const levels: string[] = []
  let lookups = 0
  const summaries: unknown[] = []
  const cluster = await startCluster({
    servers: 1,
    log: ({ level, event, fields }) => {
      if (event === 'a request failed') levels.push(level)
      if (/request failed|sidebar/.test(event)) lookups++
      if (event === 'the cluster has settled') summaries.push(fields)
    },
  })
  onTestFinished(() => cluster.stop())
  const [server] = cluster.servers
  for (const requests of [3, 2]) {
    await Promise.all([cluster.kill('n1'), cluster.kill('n2')])
    await Promise.all([cluster.restart('n1'), cluster.restart('n2')])
    for (let n = 0; n < requests; n++)
      expect((await server.fetch(`/posts/unknown-${n}`)).status).toBe(503)
    await cluster.advance(settlingMs + 10_000)
    expect(summaries.splice(0)).toEqual([{ unconfirmedLookups: lookups, failedRequests: requests }])
    lookups = 0
    expect(levels.splice(0).join()).toMatch(/^warn(,debug)+$/)
  }
})

test('a server that starts without a reachable node warns about one request, and at most one other read', async () => {
  const warnings: string[] = []
  const cluster = await startCluster({
    nodes: 1,
    servers: 1,
    log: ({ level, event, fields }) => {
      const isUnavailable = String(fields['error']).includes('no Riak node is reachable')
      if (level === 'warn' && isUnavailable && /request|be read/.test(event)) warnings.push(event)
    },
  })
  onTestFinished(() => cluster.stop())
  const [server] = cluster.servers
  await cluster.kill('n0')
  await cluster.restart(server)
  for (const path of ['/', '/tags', '/posts/a', '/feed.atom', '/api/posts'])
    expect((await server.fetch(path)).status).toBe(503)
  expect(warnings.filter((event) => event === 'a request failed')).toHaveLength(1)
  expect(warnings.length).toBeLessThanOrEqual(2)
})
