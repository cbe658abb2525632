/** What a front end reads is right, marked incomplete or unavailable, whichever node is down. */

import { expect, onTestFinished, test } from 'vitest'

import { startCluster } from '../../support/start-cluster.ts'
import { shortenSettling } from '../settling.ts'

test('numbered pages, links and authors stay right while a node is down', async () => {
  shortenSettling()
  const cluster = await startCluster({ nodes: 5, servers: 2 })
  onTestFinished(() => cluster.stop())
  const [writer, reader] = cluster.servers
  const publish = (day: number) =>
    writer.store.posts.create({
      ...{ title: `p${day}`, status: 'published', tags: ['sea'], author: 'Ann' },
      publishedAt: `2020-01-${10 + day}`,
    })
  await publish(0)
  let newest = await publish(1)
  for (const [index, node] of ['n0', 'n1', 'n2', 'n3', 'n4'].entries()) {
    await cluster.settle()
    await cluster.kill(node)
    const [previous, count] = [newest, index + 3]
    newest = await publish(count - 1)
    await cluster.advance(10_000)
    const expected = {
      [`/api/posts?limit=1&page=${count}`]: { posts: [{ title: 'p0' }], next: null },
      [`/api/posts/${previous.id}?include=previous,next,related`]: {
        previous: { title: `p${count - 3}` },
        next: { id: newest.id },
        related: { length: Math.min(4, count - 1) },
      },
      '/api/authors': { authors: [{ name: 'Ann', count }] },
    }
    for (const [path, value] of Object.entries(expected)) {
      const response = await reader.fetch(path)
      const json = (await response.json()) as { total?: number; incomplete?: true }
      expect(json, `${path} without ${node}`).toMatchObject(value)
      if (path.includes('page=')) expect(json.incomplete ?? json.total === count).toBe(true)
    }
    await cluster.restart(node)
  }
})
