/** `changes.*`: the change feed at each blog size, on an in-memory node in this process. The baseline is the smallest blog. */

import assert from 'node:assert/strict'

import { mapConcurrent } from '../../src/common/concurrency/async.ts'
import { median } from './statistics.ts'
import type { Context, Suite } from './suite.ts'

const names = ['changes.first', 'changes.sync', 'changes.idle', 'changes.poll'] as const
const sizesDefault = [1_000, 10_000]

/** In ms: per post for a full sync, and per request for a poll. */
type Times = Record<(typeof names)[number], number>

async function measureFeed({ cleanUp, timedRounds }: Context, count: number): Promise<Times> {
  const { startRiak } = await import('../../src/embedded/testing/index.ts')
  const { systemMachine } = await import('../../src/assembly/startup/machine.ts')
  const { connectRiak } = await import('../../src/riak/client/connect-riak.ts')
  const { openBlog } = await import('../../src/store/open-blog.ts')
  const { bucketTypes } = await import('../../src/testing/index.ts')
  const node = await startRiak({ bucketTypes })
  cleanUp(() => node.stop())
  const machine = systemMachine('warn')
  const riak = await connectRiak({ ...machine, nodes: [`${node.host}:${node.pbPort}`] })
  cleanUp(() => riak.stop())
  const blog = await openBlog({ ...machine, riak, site: 'blog' })
  cleanUp(() => blog.stop())
  await blog.ring.start()

  const publish = (n: number) =>
    blog.posts.create({ title: `Post ${n}`, status: 'published' }, { by: 'ann', isOneOfMany: true })

  async function sync(since?: string): Promise<{ next: string; changes: number; ms: number }> {
    const startedMs = performance.now()
    for (let changes = 0, cursor = since; ;) {
      const page = await blog.changeLog.read({ audience: 'public', since: cursor, limit: 1_000 })
      changes += page.changes.length
      cursor = page.next
      if (!page.hasMore) return { next: cursor, changes, ms: performance.now() - startedMs }
    }
  }

  await mapConcurrent([...Array(count).keys()], 16, publish)
  const first = await sync()
  const second = await sync()
  assert.equal(second.changes, count)
  const idle: number[] = []
  const changed: number[] = []
  for (let round = 0, { next } = second; round < timedRounds; round++) {
    idle.push((await sync(next)).ms)
    await publish(count + round)
    const result = await sync(next)
    assert.ok(result.changes > 0)
    changed.push(result.ms)
    next = result.next
  }
  return {
    'changes.first': first.ms / count,
    'changes.sync': second.ms / count,
    'changes.idle': median(idle),
    'changes.poll': median(changed),
  }
}

export const changesSuite: Suite = {
  names,
  isExtra: true,

  async run(context) {
    let smallest: Times | undefined
    for (const count of context.sizes.length === 0 ? sizesDefault : context.sizes) {
      context.logProgress(`changes: ${count} posts`)
      const times = await measureFeed(context, count)
      smallest ??= times
      for (const name of names.filter(context.wants)) {
        const [value, floor] = [times[name], smallest[name]]
        context.addResult({
          name: `${name}@${count}`,
          value,
          unit: 'ms',
          p50: value,
          p99: value,
          floor,
        })
      }
    }
  },
}
