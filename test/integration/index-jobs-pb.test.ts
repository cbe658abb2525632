/**
 * Index jobs over Protocol Buffers must give the same results with the Erlang module (built into the embedded node),
 * with JavaScript only, and with neither.
 */

import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { ringpostModule, ringpostModuleName } from '../../mapreduce/ringpost-mapreduce.ts'
import { blogTenant } from '../../src/assembly/store/tenant.ts'
import { ensureBucketTypes } from '../../src/embedded/ring/bucket-types.ts'
import { openJavascriptEngine } from '../../src/embedded/javascript/open-javascript-engine.ts'
import { startPbListener } from '../../src/embedded/listen/pb/pb-listener.ts'
import { openRiakNode } from '../../src/embedded/node/node.ts'
import { seededRandom } from '../../src/testing/simulator/world/seeded-random.ts'
import { connectRiak } from '../../src/riak/client/connect-riak.ts'
import type { RiakKv } from '../../src/riak/riak-kv.ts'
import { MemoryDisk } from '../../src/common/adapters/memory-disk.ts'
import { systemClock } from '../../src/common/adapters/system-clock.ts'
import { tcpNetwork } from '../../src/common/adapters/tcp-network.ts'
import { workerThreads } from '../../src/common/adapters/worker-threads.ts'
import type { Blog } from '../../src/store/blog/blog.ts'
import { blogOn, recordingLog } from '../support/open-blog.ts'
import { rounds } from '../support/rounds.ts'

const postCount = rounds(30, 150)
const inJavascript = 'javascript'
const byReading = 'objects are read one by one'

describe.each([
  { what: 'the Erlang module', hasModule: true, runsJavascript: false, fallbacks: [] },
  { what: 'only JavaScript', hasModule: false, runsJavascript: true, fallbacks: [inJavascript] },
  {
    what: 'neither',
    hasModule: false,
    runsJavascript: false,
    fallbacks: [inJavascript, byReading],
  },
])('index jobs on a cluster that supports $what', ({ hasModule, runsJavascript, fallbacks }) => {
  const log = recordingLog()
  let riak: RiakKv
  let blog: Blog
  const closers: (() => Promise<unknown>)[] = []

  beforeAll(async () => {
    const clock = systemClock()
    const network = tcpNetwork()
    const quiet = recordingLog()
    const engine = openJavascriptEngine({ clock, log: quiet, threads: workerThreads() })
    closers.unshift(() => engine.close())
    const node = await openRiakNode({
      name: 'dev1@127.0.0.1',
      disk: new MemoryDisk(),
      ringSize: 8,
      clock,
      random: seededRandom(7),
      log: quiet,
      ...(hasModule && { modules: new Map([[ringpostModuleName, ringpostModule]]) }),
      ...(runsJavascript && { javascript: engine }),
    })
    closers.unshift(() => node.stop())
    await ensureBucketTypes(node.bucketTypes, blogTenant.bucketTypes)
    const at = { host: '127.0.0.1', port: 0 }
    const listener = await startPbListener({ node, network, clock, log: quiet, ...at })
    closers.unshift(() => listener.close())
    const nodes = [`127.0.0.1:${listener.port}`]
    riak = await connectRiak({ nodes, clock, random: seededRandom(1), log: quiet })
    closers.unshift(() => riak.stop())
    blog = await blogOn(riak, { clock, log })
    closers.unshift(() => blog.stop())
    await fillBlog(blog)
  })
  afterAll(async () => {
    for (const close of closers) await close()
  })

  test('verify finds no differences with one job per page and logs each fallback once', async () => {
    const before = riak.counts()
    expect(await blog.jobs.verify()).toEqual([])
    const after = riak.counts()
    // One job each for posts, comments and slugs, plus the rejected attempts.
    expect(after['mapReduce']! - before['mapReduce']!).toBeLessThanOrEqual(3 + fallbacks.length)
    const fallbackEvent = 'the cluster does not support index jobs in this language'
    expect(log.lines.map(({ event }) => event)).toEqual(fallbacks.map(() => fallbackEvent))
    expect(log.lines.map(({ fields }) => fields['next'])).toEqual(fallbacks)
    const reads = after['get']! - before['get']!
    if (fallbacks.includes(byReading)) expect(reads).toBeGreaterThan(2 * postCount)
    else expect(reads).toBeLessThan(postCount)
  })

  test('verify reports deleted index objects, and rebuild restores them', async () => {
    const at = (type: string, key: string) => ({ type, bucket: 'blog', key })
    const deleted = [at('indexes', 'tag/even'), at('slugs', 'post-7'), at('indexes', 'all')]
    for (const each of deleted) {
      await riak.delete(each, { context: (await riak.get(each))!.context })
    }
    const differences = await blog.jobs.verify()
    const objects = new Set(differences.map(({ object }) => object))
    for (const { type, key } of deleted) expect(objects).toContain(`${type}/blog/${key}`)
    const { posts } = await blog.jobs.rebuild()
    expect(posts).toBe(postCount)
    expect(await blog.jobs.verify()).toEqual([])
    expect((await blog.listings.page({ kind: 'all' }, { limit: 1 })).total).toBe(postCount - 1)
  })
})

/** Creates posts with non-ASCII text. Every third has a comment, one is edited and one is deleted. */
async function fillBlog(blog: Blog): Promise<void> {
  const ids: string[] = []
  for (let n = 0; n < postCount; n++) {
    const { post } = await blog.posts.create(
      {
        title: n === 7 ? 'Post 7' : `Öffentlich 😀 ${n}`,
        body: 'text '.repeat(50),
        status: 'published',
        publishedAt: new Date(Date.UTC(2015, n % rounds(2, 12), 1 + (n % 28))).toISOString(),
        tags: [n % 2 === 0 ? 'even' : 'odd', 'مدونة'],
      },
      { by: 'ann' },
    )
    ids.push(post.id)
    if (n % 3 === 0) {
      const verdict = n % 2 === 0 ? 'approved' : 'pending'
      await blog.comments.add(post.id, { author: 'a', body: `c ${n}` }, { verdict })
    }
  }
  const change = { ifMatch: '*', by: 'ann', mode: 'change' } as const
  await blog.posts.save(ids[1]!, { tags: ['odd', 'moved'] }, change)
  await blog.posts.save(ids[2]!, { status: 'deleted' }, change)
  await blog.settle()
}
