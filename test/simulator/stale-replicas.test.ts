/** Writes that depend on a stored value, while its replicas are stale or unreachable. */
import { afterEach, expect, test } from 'vitest'

import { startCluster, type TestCluster } from '../support/start-cluster.ts'
import { settlingMs, shortenSettling } from './settling.ts'

let cluster: TestCluster<2>
afterEach(() => cluster.stop())

const upload = (server: 0 | 1, n: number) =>
  cluster.servers[server].blog.media.put({
    bytes: Buffer.from(`%PDF-1.4 ${n}`),
    name: 'map.pdf',
    contentType: 'application/pdf',
    by: 'ana',
  })

test('uploading again and resending are accepted while one of three nodes is down', async () => {
  shortenSettling()
  cluster = await startCluster({ nodes: 3, servers: 2 })
  const { subscribers } = cluster.servers[0].blog
  // Enough keys that some have two primaries on the failed node.
  const count = 40
  for (let n = 0; n < count; n++) {
    await upload(0, n)
    await subscribers.importOne({ email: `${n}@example.org`, state: 'each', createdMs: 1 })
  }
  await cluster.kill('n1')
  for (const waitMs of [0, 20_000, settlingMs + 60_000]) {
    await cluster.advance(waitMs)
    for (let n = 0; n < count; n++) expect((await upload(0, n)).isNew).toBe(false)
    expect(await subscribers.resend({ id: 'post', atMs: 1, isMailed: true })).toBe(0)
  }
})

test('a server that is cut off accepts a first upload, but not one that may have to reverse a deletion', async () => {
  shortenSettling()
  cluster = await startCluster({ nodes: 3, servers: 2 })
  const { file } = await upload(0, 1)
  await cluster.partition([cluster.servers[1], 'n2'])
  await cluster.advance(settlingMs / 5)
  await cluster.servers[0].blog.media.remove(file.hash, 'ana')
  await expect(upload(1, 1)).rejects.toMatchObject({ code: 'BLOG_UNSETTLED' })
  expect((await upload(1, 2)).isNew).toBe(true)
  await cluster.heal()
  await cluster.settle()
  expect((await upload(1, 1)).isNew).toBe(true)
})
