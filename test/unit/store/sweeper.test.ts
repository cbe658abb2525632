import { afterEach, describe, expect, test } from 'vitest'
import type { CausalContext } from '../../../src/riak/riak-kv.ts'
import { limits } from '../../../src/kernel/limits.ts'
import type { Location } from '../../../src/kernel/location.ts'
import type { MemoryRiakKv } from '../../support/memory-riak/memory-riak-kv.ts'
import type { Blog } from '../../../src/store/blog/blog.ts'
import { forgetIndex } from '../../support/forget-index.ts'
import { interceptRiak, lost } from '../../support/intercept-riak.ts'
import { blogOn, memoryRiak, recordingLog } from '../../support/open-blog.ts'
import { realClock } from '../../support/real-clock.ts'
import { createVirtualClock, type VirtualClock } from '../../support/virtual-clock.ts'

const stops: (() => Promise<void>)[] = []
afterEach(async () => {
  for (const stop of stops.splice(0)) await stop()
})

/** Lets every promise that is ready run, a few times over. */
async function turns(count = 200): Promise<void> {
  for (let turn = 0; turn < count; turn++) await new Promise((next) => setImmediate(next))
}

async function pass(clock: VirtualClock, ms: number): Promise<void> {
  for (let at = 0; at < ms; at += 1_000) {
    clock.advance(1_000)
    await turns(4)
  }
  await turns()
}

interface Stage {
  readonly clock: VirtualClock
  readonly riak: MemoryRiakKv
  /** A server that crashes before writing any derived object. */
  readonly dying: Blog
  readonly open: () => Promise<Blog>
}

function stage(): Promise<Stage> {
  const clock = createVirtualClock()
  const riak = memoryRiak(clock)
  const crashing = interceptRiak(riak, {
    beforePut: ({ type }) => {
      if (['slugs', 'indexes', 'threads'].includes(type)) throw lost()
    },
  })
  const open = async (): Promise<Blog> => {
    const blog = await blogOn(riak, { clock })
    stops.push(async () => {
      blog.sweeper.stop().catch(() => undefined)
      await pass(clock, 5_000)
    })
    return blog
  }
  return blogOn(crashing, { clock }).then((dying) => ({ clock, riak, dying, open }))
}

async function leaveBehind({ dying }: Stage): Promise<string> {
  const { post } = await dying.posts.create(
    { title: 'Left behind', status: 'published', tags: ['x'] },
    { by: 'ann' },
  )
  await dying.comments.add(post.id, { author: 'a', body: 'b' }, { verdict: 'approved' })
  return post.id
}

async function isFullyDerived(blog: Blog, id: string): Promise<boolean> {
  const tags = await blog.listings.tags()
  const thread = await blog.comments.ofPost(id, { limit: 5 })
  const answer = await blog.posts.bySlug('left-behind')
  return tags.length === 1 && thread.total === 1 && answer.kind === 'post'
}

interface StoredListing {
  readonly segments: readonly { readonly id: string }[]
  readonly entries: readonly unknown[]
}

describe('the sweeper', () => {
  test('completes the writes of a crashed process within a minute of startup', async () => {
    const on = await stage()
    const id = await leaveBehind(on)
    const blog = await on.open()
    expect(await isFullyDerived(blog, id)).toBe(false)
    blog.sweeper.start()
    await pass(on.clock, 60_000)
    expect(await isFullyDerived(blog, id)).toBe(true)
  })

  test('does not read the threads of an erased post', async () => {
    const on = await stage()
    const id = await leaveBehind(on)
    const erased = (await on.open()).erasures.erase({ kind: 'post', id }, 'ann')
    await pass(on.clock, 5_000)
    await erased
    const read: string[] = []
    const riak = interceptRiak(on.riak, { beforeGet: ({ type }) => void read.push(type) })
    const { sweeper } = await blogOn(riak, { clock: on.clock })
    const swept = sweeper.sweepOnce(0)
    await pass(on.clock, 5_000)
    await swept
    expect(read).toContain('comments')
    expect(read).not.toContain('threads')
  })

  test('resumes from the watermark after long downtime', async () => {
    const on = await stage()
    const before = await on.open()
    before.sweeper.start()
    await before.posts.create({ title: 'Earlier', status: 'published' }, { by: 'ann' })
    await pass(on.clock, 120_000)
    const id = await leaveBehind(on)
    await before.sweeper.stop()
    await pass(on.clock, 1_000)
    on.clock.advance(30 * 86_400_000)
    const blog = await on.open()
    blog.sweeper.start()
    await pass(on.clock, 60_000)
    expect(await isFullyDerived(blog, id)).toBe(true)
  })

  test('stops immediately during a slow index query', async () => {
    const on = await stage()
    await leaveBehind(on)
    const asked: string[] = []
    const slow = interceptRiak(on.riak, {
      beforeQuery: async (field) => {
        if (field === '$bucket') return
        asked.push(field)
        await new Promise(() => undefined)
      },
    })
    const { sweeper } = await blogOn(slow, { clock: on.clock })
    sweeper.start()
    await pass(on.clock, 5_000)
    expect(asked).toHaveLength(1)
    const stopped = sweeper.stop().then(() => 'stopped')
    await turns()
    expect(await Promise.race([stopped, Promise.resolve('still waits')])).toBe('stopped')
  })

  test('stops after the current batch', async () => {
    const on = await stage()
    const count = 3 * limits.sweepBatch
    for (let n = 0; n < count; n++) {
      await on.dying.posts.create({ title: `Post ${n}`, status: 'published' }, { by: 'ann' })
    }
    const read = new Set<string>()
    let stopped: Promise<void> | undefined
    const riak = interceptRiak(on.riak, {
      beforeGet: ({ type, key }) => {
        if (type !== 'posts') return
        read.add(key)
        stopped ??= sweeper.stop()
      },
    })
    const { sweeper } = await blogOn(riak, { clock: on.clock })
    const swept = sweeper.sweepOnce(0)
    await pass(on.clock, 30_000)
    await Promise.all([swept, stopped])
    expect(read.size).toBe(limits.sweepBatch)
  })

  test.each([
    ['no posts after an exclusive import into an empty store', true, false, 0],
    ['all imported posts after a non-exclusive import', false, false, 20],
    ['all posts after an exclusive import that followed a crash', true, true, 21],
  ])('at startup rechecks %s', async (_, isAlone, isLeft, looked) => {
    const on = await stage()
    if (isLeft) await leaveBehind(on)
    const importer = await blogOn(on.riak, { clock: on.clock, isAlone })
    await importer.importRuns.begin()
    for (let n = 0; n < 20; n++) {
      const options = { by: 'import', isOneOfMany: true }
      await importer.posts.create({ title: `Post ${n}`, status: 'published' }, options)
    }
    // A save's clock is slightly ahead of the wall time.
    on.clock.advance(5)
    await importer.importRuns.end()
    on.clock.advance(60_000)
    const read = new Set<string>()
    const server = await blogOn(
      interceptRiak(on.riak, {
        beforeGet: ({ type, key }) => {
          if (type === 'posts') read.add(key)
        },
      }),
      { clock: on.clock },
    )
    server.sweeper.start()
    await pass(on.clock, 10_000)
    expect(read.size).toBe(looked)
    const { total } = await server.listings.page({ kind: 'all' }, { limit: 1 })
    expect(total).toBe(isLeft ? 21 : 20)
    server.sweeper.stop().catch(() => undefined)
    await pass(on.clock, 5_000)
  })

  test('backfills the admin post list index at startup', async () => {
    const { riak, clock, open } = await stage()
    const before = await open()
    const { post } = await before.posts.create({ title: 'Old' }, { by: 'ann' })
    await forgetIndex(riak, { type: 'posts', bucket: 'blog', key: post.id }, 'desk_bin')
    clock.advance(30 * 86_400_000)
    const blog = await open()
    expect((await blog.desk.page({ shelf: 'draft', limit: 5 })).posts).toEqual([])
    blog.sweeper.start()
    await pass(clock, 10_000)
    expect((await blog.desk.page({ shelf: 'draft', limit: 5 })).posts).toHaveLength(1)
  })

  test('completes the writes of another, crashed server within two minutes', async () => {
    const on = await stage()
    const blog = await on.open()
    blog.sweeper.start()
    await pass(on.clock, 30_000)
    const id = await leaveBehind(on)
    await pass(on.clock, 120_000)
    expect(await isFullyDerived(blog, id)).toBe(true)
  })

  test('runs while a node is down, even without a tag catalog', async () => {
    const on = await stage()
    const id = await leaveBehind(on)
    const blog = await blogOn(on.riak, { clock: on.clock, isSingleNode: false })
    on.riak.setHealth(1, 2)
    blog.sweeper.start()
    await pass(on.clock, 60_000)
    await blog.sweeper.stop()
    expect(await isFullyDerived(blog, id)).toBe(true)
  })

  test('writes nothing and reads little on an idle store', async () => {
    const on = await stage()
    const blog = await on.open()
    for (let n = 0; n < 20; n++) {
      await blog.posts.create({ title: `Post ${n}`, status: 'published' }, { by: 'ann' })
    }
    blog.sweeper.start()
    await pass(on.clock, 180_000)
    const before = on.riak.counts()
    await pass(on.clock, 600_000)
    const after = on.riak.counts()
    expect(after['put']).toBe(before['put'])
    // About ten sweeps of two index queries each, without rereading derived sources.
    expect(after['get']! - before['get']!).toBeLessThan(20)
    expect(after['queryIndex']! - before['queryIndex']!).toBeGreaterThan(10)
  })

  test('finds nothing to repair in a segmented listing with a leftover duplicate entry', async () => {
    const riak = memoryRiak()
    const first = await blogOn(riak)
    const long = 'A summary that fills a segment soon. '.repeat(20)
    for (let n = 0; n < 400; n++) {
      await first.posts.create(
        { title: `Post ${n}`, summary: long, tags: ['many'], status: 'published' },
        { by: 'ann' },
      )
    }
    await first.settle()
    const at = (key: string): Location => ({ type: 'indexes', bucket: 'blog', key })
    const stored = async (key: string): Promise<StoredListing & { context: CausalContext }> => {
      const found = (await riak.get(at(key)))!
      const text = new TextDecoder().decode(found.siblings[0]!.value)
      return { ...(JSON.parse(text) as StoredListing), context: found.context }
    }
    const { segments } = await stored('tag/many')
    expect(segments.length).toBeGreaterThan(2)
    // Simulate an interrupted split, which leaves a duplicate entry in the neighbouring segment.
    const keys = segments.slice(0, 2).map(({ id }) => `tag/many/S-${id}`)
    const older = await stored(keys[0]!)
    const { context, ...younger } = await stored(keys[1]!)
    const value = { ...younger, entries: [older.entries.at(-1), ...younger.entries] }
    await riak.put(
      at(keys[1]!),
      { value: new TextEncoder().encode(JSON.stringify(value)), contentType: 'application/json' },
      { context },
    )

    const second = await blogOn(riak)
    const before = riak.counts()['put']
    const swept = await second.sweeper.sweepOnce(0)
    expect(swept).toEqual({ seen: 400, healed: 0 })
    await second.settle()
    // Only the sweep watermark may be written.
    expect(riak.counts()['put']! - before!).toBeLessThanOrEqual(1)
  })

  test('merges siblings after a partition heals and updates derived objects', async () => {
    const riak = memoryRiak()
    const blog = await blogOn(riak)
    const { post } = await blog.posts.create(
      { title: 'Two sides', body: 'a\n\nb\n', status: 'published', tags: ['base'] },
      { by: 'ann' },
    )
    // The other side of a partition: it wrote without having seen this side's last save.
    const at = { type: 'posts', bucket: 'blog', key: post.id }
    const old = (await riak.get(at))!
    const apart = memoryRiak(realClock(), 2)
    const other = await blogOn(apart)
    await apart.put(at, { ...old.siblings[0]!, contentType: 'application/json' })
    await other.posts.save(
      post.id,
      { body: 'a\n\nb2\n', tags: ['base', 'other'] },
      { ifMatch: [post.revision], by: 'bob', mode: 'change' },
    )
    await blog.posts.save(
      post.id,
      { body: 'a1\n\nb\n' },
      { ifMatch: [post.revision], by: 'ann', mode: 'change' },
    )
    const theirs = (await apart.get(at))!.siblings[0]!
    await riak.put(at, { ...theirs })
    for (const key of await apart.listKeys({ type: 'revisions', bucket: 'blog' })) {
      const copy = (await apart.get({ type: 'revisions', bucket: 'blog', key }))!.siblings[0]!
      await riak.put({ type: 'revisions', bucket: 'blog', key }, { ...copy })
    }
    expect((await riak.get(at))?.siblings).toHaveLength(2)
    expect((await blog.sweeper.sweepOnce(0)).healed).toBe(1)
    expect((await riak.get(at))?.siblings).toHaveLength(1)
    expect((await blog.posts.read(post.id))?.body).toBe('a1\n\nb2\n')
    expect((await blog.listings.tags()).map(({ tag }) => tag)).toEqual(['base', 'other'])
    expect(await blog.sweeper.sweepOnce(0)).toEqual({ seen: 1, healed: 0 })
    await other.stop()
    await blog.stop()
  })

  test('notifies search of an older edit that another server merged after recovery', async () => {
    const clock = createVirtualClock()
    const riak = memoryRiak(clock)
    const here = await blogOn(riak, { clock, isSingleNode: false })
    const input = { title: 'Old', status: 'published', tags: ['sea'] } as const
    const { post } = await here.posts.create(input, { by: 'ann' })
    await pass(clock, 5_000)
    let handOver = (): void => undefined
    const handoff = new Promise<void>((resolve) => (handOver = resolve))
    const there = await blogOn(interceptRiak(riak, { beforePut: () => handoff }), { clock })
    const save = { ifMatch: [post.revision], by: 'ann', mode: 'change' } as const
    riak.setHealth(1, 2)
    const older = there.posts.save(post.id, { body: 'From there.' }, save)
    await pass(clock, 1_000)
    await here.posts.save(post.id, { title: 'From here' }, save)
    await pass(clock, 1_000)
    const told: string[] = []
    here.walk.onSeen((news) => told.push(`${news.post.title}: ${news.post.body}`))
    here.sweeper.start()
    await pass(clock, 120_000)
    expect(told).toEqual([])

    riak.setHealth(2, 2)
    handOver()
    await older
    await there.sweeper.sweepOnce(0)
    await pass(clock, 90_000)
    await here.sweeper.stop()
    expect(told.at(-1)).toBe('From here: From there.')
  })

  test('continues past an unreadable source without advancing the watermark', async () => {
    const on = await stage()
    const id = await leaveBehind(on)
    const log = recordingLog()
    const at = { type: 'posts', bucket: 'blog', key: '01HZ0000000000000000000000' }
    const indexes = [{ field: 'changed_int', value: String(on.clock.nowMs()) }]
    const value = new TextEncoder().encode('garbage')
    await on.riak.put(at, { value, contentType: 'application/json', indexes })
    const blog = await blogOn(on.riak, { clock: on.clock, log })
    blog.sweeper.start()
    await pass(on.clock, 60_000)
    expect(await isFullyDerived(blog, id)).toBe(true)
    expect(log.lines.map(({ event }) => event)).toContain('failed to rederive a post or comment')
    const stopping = blog.sweeper.stop()
    await pass(on.clock, 2_000)
    await stopping
    const mark = { type: 'indexes', bucket: 'blog', key: 'sweep/mark' }
    expect(await on.riak.get(mark)).toBeUndefined()
  })
})
