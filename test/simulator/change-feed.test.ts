import { expect, onTestFinished, test } from 'vitest'

import { startCluster } from '../support/start-cluster.ts'

test('the change feed reports writes while a node stays down, and then goes quiet', async () => {
  const cluster = await startCluster({ nodes: 3, servers: 2 })
  onTestFinished(() => cluster.stop())
  const [a, b] = cluster.servers
  let since: string | undefined
  const sync = async (): Promise<string[]> => {
    const page = await b.blog.changeLog.read({ audience: 'public', since, limit: 100 })
    since = page.next
    return [...page.changes.map(({ action }) => action), ...(page.hasMore ? await sync() : [])]
  }
  const publishedAt = '2020-01-01T00:00:00Z'
  const post = await a.createPost({ title: 'Boats', status: 'published', publishedAt })
  expect(await sync()).toEqual(['created'])

  await cluster.kill('n0')
  await a.editPost(post, { status: 'draft' })
  expect(await sync()).toContain('deleted')
  await cluster.advance(70_000)
  expect(await sync()).toEqual([])
})
