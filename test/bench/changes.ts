/** Measures the change feed: `tsx test/bench/changes.ts [POSTS]`. The in-memory node runs in the same process. */

import assert from 'node:assert/strict'

import { startRiak } from '../../src/embedded/testing/index.ts'
import { connectRiak, openBlog } from '../../src/index.ts'
import { mapConcurrent } from '../../src/kernel/async.ts'
import { bucketTypes } from '../../src/testing/index.ts'

const count = Number(process.argv[2] ?? 2_000)
const node = await startRiak({ bucketTypes })
const riak = await connectRiak({ nodes: [`${node.host}:${node.pbPort}`] })
const blog = await openBlog({ riak, site: 'blog' })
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
for (let n = 0, { next } = second; n < 21; n++) {
  idle.push((await sync(next)).ms)
  await publish(count + n)
  const result = await sync(next)
  assert.ok(result.changes > 0)
  changed.push(result.ms)
  next = result.next
}
const median = (times: number[]) => times.toSorted((a, b) => a - b)[10]
console.table({
  'first sync, which creates the feed': { ms: first.ms, changes: first.changes },
  'later full sync': { ms: second.ms, changes: second.changes },
  'idle poll': { ms: median(idle) },
  'poll after a save': { ms: median(changed) },
})
await blog.stop()
await riak.stop()
await node.stop()
