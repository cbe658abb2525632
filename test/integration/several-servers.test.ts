/**
 * Background work (sweeps, rebuilds and sibling resolution) must be safe on three servers at once, and must write
 * nothing to an idle store.
 */

import { describe, expect, onTestFinished, test } from 'vitest'
import { posts as postBucket } from '../../buckets/posts/bucket.ts'
import { isSiblingLimit } from '../../src/store/objects/sibling-stats.ts'
import type { RiakKv } from '../../src/riak/riak-kv.ts'
import type { Blog } from '../../src/store/blog/blog.ts'
import { blogOn, memoryRiak } from '../support/open-blog.ts'
import { openPbCluster } from '../support/listening-node.ts'
import { variants } from '../support/rounds.ts'
import { interceptRiak } from '../support/intercept-riak.ts'

type Open = (count: number) => Promise<{ clients: readonly RiakKv[]; close: () => Promise<void> }>

const backends: readonly (readonly [name: string, open: Open])[] = [
  [
    'in memory',
    (count) => {
      const riak = memoryRiak()
      const clients = Array.from({ length: count }, () => riak)
      return Promise.resolve({ clients, close: () => Promise.resolve() })
    },
  ],
  ['an embedded node over Protocol Buffers', openPbCluster],
]

const types = ['posts', 'comments', 'slugs', 'threads', 'indexes', 'revisions'] as const
const by = { by: 'ann' }
const postsPerServer = 8
const approved = { verdict: 'approved' } as const

async function countSiblings(riak: RiakKv): Promise<number[]> {
  const counts: number[] = []
  for (const type of types) {
    for (const key of await riak.listKeys({ type, bucket: 'blog' })) {
      const found = await riak.get({ type, bucket: 'blog', key }, { head: true })
      counts.push(found?.siblings.length ?? 0)
    }
  }
  return counts
}

/** Writes posts and comments while running background work on the same server. */
async function runWorkload(blog: Blog, serverIndex: number, isRebuilding: boolean): Promise<void> {
  const ids: string[] = []
  const write = async (): Promise<void> => {
    for (let n = 0; n < postsPerServer; n++) {
      const { post } = await blog.posts.create(
        // All servers compete for the same slugs.
        { title: `Post ${n}`, status: 'published', tags: ['all', `t${n % 3}`] },
        by,
      )
      ids.push(post.id)
      await blog.comments.add(post.id, { author: `a${serverIndex}`, body: `c${n}` }, approved)
      const postId = ids[Math.floor(n / 2)]!
      await blog.posts.save(
        postId,
        { body: `by ${serverIndex}` },
        { ...by, ifMatch: '*', mode: 'change' },
      )
    }
  }
  let isWriting = true
  // Pause between runs, because the in-memory backend would otherwise starve the writer.
  const repeat = async (work: () => Promise<unknown>): Promise<void> => {
    while (isWriting) {
      await work()
      await new Promise((next) => setTimeout(next, 20))
    }
  }
  const writing = write().finally(() => {
    isWriting = false
  })
  const rebuilding = isRebuilding ? repeat(() => blog.jobs.rebuild()) : undefined
  await Promise.all([writing, repeat(() => blog.sweeper.sweepOnce(0)), rebuilding])
}

describe.each(variants(1, backends))('three servers on one store (%s)', (_, open) => {
  test('concurrent writes, sweeps and rebuilds lose nothing, bound siblings and reach a fixed point', async () => {
    const { clients, close } = await open(3)
    onTestFinished(close)
    const servers = await Promise.all(clients.map((riak) => blogOn(riak)))
    await Promise.all(servers.map((blog, at) => runWorkload(blog, at, at > 0)))
    for (const blog of servers) await blog.settle()
    const riak = clients[0]!
    expect(Math.max(...(await countSiblings(riak)))).toBeLessThan(20)
    // One periodic sweep per server resolves the remaining siblings.
    for (const blog of servers) await blog.sweeper.sweepOnce(0)
    for (const blog of servers) await blog.settle()
    await servers[0]!.jobs.rebuild()
    expect(await servers[1]!.jobs.verify()).toEqual([])
    const page = await servers[2]!.listings.page({ kind: 'all' }, { limit: 500 })
    expect(page.entries).toHaveLength(3 * postsPerServer)
    expect(new Set(page.entries.map(({ slug }) => slug)).size).toBe(3 * postsPerServer)
    const counts = await servers[2]!.comments.counts(page.entries.map(({ id }) => id))
    expect([...counts.values()]).toEqual(page.entries.map(() => 1))
    const puts = (): number =>
      [...new Set(clients)].reduce((sum, each) => sum + (each.counts()['put'] ?? 0), 0)
    const before = puts()
    for (const blog of servers) {
      expect((await blog.sweeper.sweepOnce(0)).healed).toBe(0)
      expect((await blog.jobs.rebuild()).written).toBe(0)
    }
    expect(puts()).toBe(before)
  })

  test('an object at the sibling limit is readable, and the next write resolves it', async () => {
    const { clients, close } = await open(1)
    onTestFinished(close)
    const riak = clients[0]!
    const blog = await blogOn(riak)
    const { post } = await blog.posts.create({ title: 'Split', status: 'published' }, by)
    await blog.settle()
    const at = { type: 'posts', bucket: 'blog', key: post.id }
    const { siblings } = (await riak.get(at))!
    const [only] = siblings
    const content = { value: only!.value, contentType: 'application/json', indexes: only!.indexes }
    for (let n = 0; n < 99; n++) await riak.put(at, content)
    const rejected = await riak.put(at, content).catch((error: unknown) => error)
    expect(isSiblingLimit(rejected)).toBe(true)
    expect((await blog.posts.read(post.id))?.title).toBe('Split')
    expect(blog.siblings()).toMatchObject({ largest: 100, refused: 0 })
    // Cause a blind put: the create is retried while a read misses the post.
    const parsed = postBucket.parse(only!.value)
    expect(parsed.kind).toBe('value')
    const other = await blogOn(missFirstRead(riak, post.id))
    const again = await other.posts.create({ title: 'Split', body: 'b' }, { ...by, id: post.id })
    expect(again.post.revision.split('.')).toHaveLength(2)
    expect(other.siblings()).toMatchObject({ refused: 1 })
    expect((await riak.get(at))?.siblings).toHaveLength(1)
  })

  test('a sweep and a rebuild resolve 50 siblings of a listing, thread, slug and post', async () => {
    const { clients, close } = await open(1)
    onTestFinished(close)
    const riak = clients[0]!
    const blog = await blogOn(riak)
    const { post } = await blog.posts.create(
      { title: 'Split', status: 'published', tags: ['x'] },
      by,
    )
    await blog.comments.add(post.id, { author: 'a', body: 'b' }, approved)
    await blog.settle()
    const locations = [
      { type: 'indexes', key: 'tag/x' },
      { type: 'threads', key: post.id },
      { type: 'slugs', key: 'split' },
      { type: 'posts', key: post.id },
    ].map((location) => ({ ...location, bucket: 'blog' }))
    for (const at of locations) {
      const [only] = (await riak.get(at))!.siblings
      const { value, indexes } = only!
      // Make the siblings differ, because identical ones need no repair.
      const text = new TextDecoder().decode(value)
      for (let n = 0; n < 49; n++) {
        const changed = new TextEncoder().encode(text.replace(/\}$/, `,"x${n}":${n}}`))
        await riak.put(at, { value: changed, contentType: 'application/json', indexes })
      }
    }
    expect(await blog.comments.ofPost(post.id, { limit: 5 })).toMatchObject({ total: 1 })
    await blog.sweeper.sweepOnce(0)
    await blog.jobs.rebuild()
    for (const at of locations)
      expect([at.type, (await riak.get(at))!.siblings.length]).toEqual([at.type, 1])
    expect(await blog.jobs.verify()).toEqual([])
  })
})

/** Makes the first read of this post return not found. */
function missFirstRead(riak: RiakKv, key: string): RiakKv {
  const intercepted = interceptRiak(riak)
  intercepted.faults.inject({ call: 'get', type: 'posts', key }, { kind: 'not-found' })
  return intercepted
}
